### a loop that does nothing
while :; do :; done
### a loop that forks
while :; do (:); done
### a bomb
f() { f | f & }; f; wait
### a function that calls itself
f() { f; }; f
### a function that calls itself in a substitution
f() { x=$(f); }; f
### a text that doubles
x=aaaaaaaaaaaaaaaa; while :; do x=$x$x; done
### a list that doubles
set -- a b; while :; do set -- "$@" "$@"; done
### endless output
yes | cat > /dev/null
### endless output into a variable
x=$(yes)
### endless output into a file
yes > /tmp/f
### eval that evaluates itself
x='eval "$x"'; eval "$x"
### a file that reads itself
echo '. /tmp/s' > /tmp/s; . /tmp/s
### a trap that signals itself
trap 'kill -TERM $$' TERM; kill $$; while :; do :; done
### two that signal each other
trap 'kill -USR1 $p' USR1; (trap 'kill -USR1 $PPID' USR1; while :; do :; done) & p=$!; kill -USR1 $p; wait
### a pattern with many stars
x=$(printf 'a%.0s' 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22 23 24 25 26 27 28 29 30); case $x in a*a*a*a*a*a*a*a*a*a*a*a*a*a*a*b) echo no;; esac
### braces of braces
echo {a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b} {1..999999999}
### a very wide column
printf '%999999999d' 1; printf '%*d' 999999999 1; printf '%.999999999f' 1
### many numbers
seq 1 999999999 | tail -n 1
### many arguments
set -- $(seq 1 100000); echo $#; for i; do :; done
### a here-document in a loop
while :; do cat <<E
$x
E
x=a$x
done
### exec for ever
echo 'exec sh /tmp/s' > /tmp/s; exec sh /tmp/s
### a deep expression
x='x'; echo $((x)); y='(y)'; echo $((y)); echo $((((((((((((((((((((((((((((((1))))))))))))))))))))))))))))))
### replacements that grow
x=aaaaaaaaaa; while :; do x=${x//a/aaaaaaaaaa}; done
### kill everybody
kill -9 -1; kill 0
### a descriptor after the other
i=3; while :; do eval "exec $i> /tmp/f"; i=$((i+1)); done
### sort what never ends
yes | sort
### a pipe into itself
echo a > /tmp/f; cat < /tmp/f >> /tmp/f; cat /tmp/f | tee -a /tmp/f > /dev/null
### an option of sed in two bytes
echo a | sed 's/a/b/é'
### a pattern of sed without a sign
echo a | sed '\'; echo a | sed '\é'
### the name of an array that is gone
awk 'function f(p) { g = p; return p } function k(  l) { f(l) } BEGIN { k(); g[1] = 2; x = f(y); x[1] = 3; print g[1] x[1] }'
### a break that nothing surrounds
awk 'BEGIN { break; print 1 }'; awk 'END { print 1; next }' < /dev/null
### very many places
awk 'BEGIN { OFMT = "%.70000f"; CONVFMT = "%.99999g"; print 0.5, (0.5 "") }'; stat -c %99999s /etc/passwd | wc -c
### a range of very many lines
seq 5 | sed -n '2,+18446744073709551615p'
