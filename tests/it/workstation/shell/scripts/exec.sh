### in the place of the shell
echo a; exec echo b; echo no
### a command that is not there
exec nofile; echo no
### a file that may not run
touch f; exec ./f; echo no
### with variables
x=1 exec sh -c 'echo $x'
### only redirections
exec 2>&1; echo a >&2
### in a subshell
(exec echo a; echo no); echo on
### a script without a first line
echo 'echo "script $1"' > f; chmod +x f; ./f a
### a script with one
printf '#!/bin/sh\necho "$0 $# $1"\n' > f; chmod +x f; ./f a b
### an interpreter that is not there
printf '#!/nope\necho a\n' > f; chmod +x f; ./f 2>/dev/null; echo $?
### the environment
A=1 env | grep ^A=; env -i B=2 /bin/sh -c 'echo "[$A] $B"'
### eval
x='echo a;'; eval "$x" echo b; eval 'y=5'; echo $y; eval; echo $?; eval false; echo $?
### eval of nonsense
eval "if fi"; echo on
### eval of an open quote
eval "echo 'a"; echo on
### command
echo() { printf 'mine\n'; }; command echo a; command -v nofile; echo $?
### where a program is (not busybox)
command -v ls
### command of a special builtin
command . ./nofile 2>/dev/null; printf 'on\n'
### kinds of commands
type cd if nofile; echo $?
### a function's kind
f() { :; }; command -v f cd; type cd
