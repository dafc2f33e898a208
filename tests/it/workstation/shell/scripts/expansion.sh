### defaults, with and without the colon
x=; echo "[${x:-e}][${x-e}][${x:+s}][${x+s}][${nope:-e}][${nope-e}][${nope+s}]"
### an assignment inside an expansion
echo ${y:=new} $y; : ${z:=a b}; echo "$z"; echo ${z:=other}
### prefixes and suffixes, short and long
x=aXbXc; echo ${x%X*} ${x%%X*} ${x#*X} ${x##*X} "${x#"a"}" ${x%"X"*} ${x%nope}
### a path taken apart
f=/var/log/app.tar.gz; echo ${f##*/} ${f%/*} ${f%%.*} ${f#*.} ${f##*.}
### lengths
x=hello; set -- a b c; echo ${#x} ${#} $# ${#nope} ${#1}
### positional parameters beyond nine
set -- a b c d e f g h i j k; echo $1 $10 ${10} ${11}; shift 9; echo $1 $#
### all parameters, quoted and not
set -- a "b c" ''; for i in "$@"; do echo "<$i>"; done; for i in $@; do echo "<$i>"; done; for i in "$*"; do echo "<$i>"; done
### all parameters next to text
set -- a b; for i in "x$@y"; do echo "[$i]"; done; set --; for i in "$@" x"$@" "$*"; do echo "[$i]"; done
### an empty value makes no word unless quoted
x=; for i in $x "" "$x" a$x; do echo "[$i]"; done
### a default that is several words
for i in "${x:-a b}" ${x:-a   b} ${x:-"a  b"} ${x:-a "b c" d}; do echo "[$i]"; done
### quotes inside braces inside quotes
x=; echo "${x:-'a'}" "${x:-"a  b"}" ${x:-'a  b'} "${x:+b}" "${x:-a\}b}"
### nested defaults
echo ${a:-${b:-${c:-deep}}}; b=x; echo ${a:-${b}y}
### splitting at other characters
IFS=:; x=a:b:c; set -- $x; echo $# $2; echo "$*"; y=$*; echo "$y"
### blanks around a separator belong to it
IFS=' :'; x=' a : b  c:: d'; for i in $x; do echo "[$i]"; done
### a separator at the start and at the end
IFS=,; x=,a,,b,; for i in $x; do echo "[$i]"; done
### an empty IFS splits nothing
IFS=; x='a b'; for i in $x; do echo "[$i]"; done; set -- 1 2; echo "$*"
### the result of an expansion is no pattern when quoted
touch aa ab; x='a*'; echo $x "$x" '$x'; set -f; echo $x
### tilde
HOME=/home/me; echo ~ ~/a "~" a~ ~nobodyhere; x=~/c:~/d; echo $x
### the status survives an assignment
false; x=1; echo $?; false; x=$(true); echo $?; x=$(exit 3); echo $?
### special parameters
set -- a; echo $# $? $1 "$0" | sed 's/.*sh/sh/'; echo $$ | grep -c .; sleep 0 & echo $! | grep -c .
### a dollar alone
echo $ a$ "$" "a$" $% "$/"
### an unset parameter that must be set
echo ${nope?}; echo on
### the same with a message
echo ${nope:?is missing}; echo on
### the same in a subshell
(echo ${nope:?is missing}); echo $?
### a pattern taken from a variable
p='*.'; f=a.b.c; echo ${f#$p} ${f##$p} ${f#"$p"}
### assignments see earlier ones
a=1 b=$a; echo $b; a=5 b=$a; echo $a $b; unset a; a=7 b=$a; echo $b
### words joined without a blank
a=x b=y; echo $a$b ${a}_$b "$a"'$b'"$b"
