### echo and its options
echo -n a; echo; echo -e 'a\tb' '\x41' '\0101'; echo 'a\tb\\n'; echo -E 'a\n'; echo -x; echo -- a; echo -ne 'x\n'
### echo that stops
echo 'a\cb'; echo; echo -e 'a\cb'; echo
### numbers
printf '%d %5d|%-5d|%05d %+d %x %X %o %i\n' 1 2 3 4 5 255 255 8 9
### texts
printf '%s|%5s|%-5s|%.2s|%c|%b|%%\n' a b c def ghi 'x\ty'
### again for more arguments
printf '%s-%d\n' x 5 y 6 z; printf 'a%sb\n'; printf '%s\n' a b c
### escapes in the format
printf 'a\tb\nc\\d\101\n'
### with decimals
printf '%.2f %5.1f %e %g\n' 3.14159 2.55 1234.5 0.0001
### not a number
printf '%d\n' abc; echo $?
### hexadecimal and octal numbers
printf '%d %d %d\n' 0x10 010 "'A"
### widths from arguments
printf '%*d|%-*s|\n' 5 42 4 ab
### into a variable
printf -v x '%03d' 7; echo "$x"
### quoted for a shell
printf '%q\n' 'a b'
### nothing
printf; echo $?
### a letter that is none
printf '%z\n' 1; echo $?
