### texts
[ a = a ] && echo 1; [ a = b ] || echo 2; [ a != b ] && echo 3; [ -z "" ] && echo 4; [ -n "" ] || echo 5; [ x ] && echo 6; [ "" ] || echo 7
### numbers
[ 1 -lt 2 ] && echo 1; [ 2 -le 2 ] && echo 2; [ 3 -gt 4 ] || echo 3; [ 5 -ge 5 ] && echo 4; [ 6 -eq 6 ] && echo 5; [ 07 -eq 7 ] && echo 6; [ -1 -lt 0 ] && echo 7
### and, or, not
[ a = a -a b = b ] && echo 1; [ a = b -o b = b ] && echo 2; [ ! a = b ] && echo 3; [ ! -f nope -a -d / ] && echo 4
### parentheses
[ \( a = b -o a = a \) -a 1 -eq 1 ] && echo 1; [ ! \( a = a \) ] || echo 2
### files
touch f; mkdir d; echo x > g; ln -s f l; for t in e f d s r w x L h; do for n in f d g l nope; do [ -$t $n ] && printf "$t:$n "; done; done; echo
### which file is newer (not busybox)
touch a; sleep 1; touch b; [ b -nt a ] && echo newer; [ a -ot b ] && echo older; [ a -nt nope ] && echo there
### words that look like operators
[ -f = -f ] && echo 1; [ ! = ! ] && echo 2; [ "(" = "(" ] && echo 3; [ -n ] && echo 4; [ ! ] && echo 5
### a number that is none
[ 1 -eq a ]; echo $?
### an empty number
x=; [ "$x" -eq 1 ]; echo $?
### an operator is missing
[ a b ]; echo $?
### the wrong operator
[ a b c ]; echo $?
### too much
[ 1 = 1 = 1 ]; echo $?
### the bracket is missing
[ 1 -eq 1; echo $?
### an unquoted empty variable
x=; [ $x = a ]; echo $?
### test by its name
test -d / && echo dir; test 1 -eq 2; echo $?; test; echo $?
### double brackets
[[ abc == a* && ! -f nope ]] && echo yes; echo $?
### double brackets with an expression
[[ v1.23 =~ ^v([0-9]+)\.([0-9]+)$ ]] && echo "${BASH_REMATCH[1]}-${BASH_REMATCH[2]}"
