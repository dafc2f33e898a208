### arguments and status
f() { echo "$# $1"; return 3; }; f a b; echo $?; f; echo $?
### the caller's parameters come back
set -- x y; f() { set -- 1; echo $1; }; f; echo $1 $#
### local variables
x=1; f() { local x=2; echo $x; g; }; g() { echo "g$x"; x=3; }; f; echo $x
### local without a value
x=1; f() { local x; echo "[$x]"; x=2; }; f; echo $x
### local outside a function
local x; echo $?
### recursion
fac() { if [ $1 -le 1 ]; then echo 1; else echo $(($1 * $(fac $(($1-1))))); fi; }; fac 6
### a function hides a command
ls() { echo mine; }; ls; unset -f ls; command ls -d /
### redirections of a function
f() { echo out; echo err >&2; } 2>&1; f | sort
### a function in a subshell body
f() ( x=2; echo $x; exit 4 ); x=1; f; echo $? $x
### return without a number
f() { false; return; }; f; echo $?
### return of a bad number
f() { return abc; }; f; echo $?
### return outside
return 3; echo on
### the keyword function
function shutdown { echo bye; }
shutdown
### variables before a function
f() { echo $x; }; x=1 f; echo "[$x]"
### a function that is not there
f; echo $?
### a definition has no status of its own
false; f() { :; }; echo $?
### arguments with blanks
f() { for i; do echo "[$i]"; done; }; f "a b" '' c; f "$@"; g() { f "$@"; }; g "x  y" z
### a function redefined while it runs
f() { f() { echo new; }; echo old; }; f; f
