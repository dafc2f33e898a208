### words
echo 'a b  c d' | { read x y; echo "[$x][$y]"; }
### fewer words
echo a | { read x y; echo "[$x][$y]"; }
### blanks around
echo '  a b  ' | { read x; echo "[$x]"; }
### other separators
echo 'a:b::c' | { IFS=: read w x y z; echo "[$w][$x][$y][$z]"; }
### a separator at the end
echo 'a:b:' | { IFS=: read x y; echo "[$x][$y]"; }; echo 'a:b:c:' | { IFS=: read x y; echo "[$x][$y]"; }
### backslashes
printf 'a\\b\\\nc\n' | { read x; echo "$x"; }; printf 'a\\b\n' | { read -r x; echo "$x"; }; printf 'a\\ b c\n' | { read x y; echo "[$x][$y]"; }
### the end
printf 'a' | { read x; echo "$? $x"; }; read x < /dev/null; echo $?
### nothing kept back
printf '1\n2\n3\n' | { read a; cat; }
### a whole line
echo '  a b ' | { IFS= read -r x; echo "[$x]"; }
### line after line
printf 'a\nb' > f; while read x; do echo $x; done < f; echo "$x"; while read x || [ -n "$x" ]; do echo $x; done < f
### a name that is none
echo a | { read 1a; echo $?; }
### no name
echo 'a b' | { read; echo "$? $REPLY"; }
### a limit of characters
echo abc | { read -n 2 x; echo $x; }
### a list of lines
printf 'a\nb c\n' > f; mapfile -t l < f; echo "${#l[@]} ${l[1]}"
### a prompt is for people
echo a | { read -p 'name? ' x; echo $x; }
