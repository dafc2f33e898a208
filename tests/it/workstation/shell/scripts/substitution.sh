### the output, without its last line ends
x=$(printf 'a\nb\n\n\n'); echo "[$x]"; echo $x
### backquotes
echo `echo a; echo b` `echo \`echo deep\`` "`echo "x  y"`"
### in quotes and out of them
x="$(echo 'a  b')"; echo "$x" $x; echo "$(echo "$(echo "a  b")")"
### the status
x=$(exit 3); echo $?; echo $(exit 4); echo $?; x=$(true) y=$(false); echo $?
### nothing
echo [$()] [$( )] [``]
### a case inside
echo $(case a in a) echo x;; esac)
### a comment inside
echo $(echo a # b )
)
### a file
echo line > f; echo $(cat f) $(cat nofile 2>/dev/null)
### errors go on
x=$(echo a >&2; echo b); echo "$x"
### variables stay inside
x=1; y=$(x=2; echo $x); echo $x $y
### a subshell inside
echo $( (echo a; echo b) | wc -l )
### as a command
$(echo echo a b); $(true); echo $?; $(false); echo $?
### the status of an empty command with a substitution
a=$(exit 3) $nope; echo $?
### processes as files
cat <(echo a) <(echo b)
### a loop over the output of a process
while read x; do n="$n$x"; done < <(echo 1; echo 2); echo $n
