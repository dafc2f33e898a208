### exported
x=1; sh -c 'echo "[$x]"'; export x; sh -c 'echo "[$x]"'; x=2; sh -c 'echo "[$x]"'; export y=3 z; sh -c 'echo $y'
### for one command
x=1; x=2 sh -c 'echo $x'; echo $x; x=5 :; echo $x
### read-only
readonly r=1; echo $r; r=2; echo no
### read-only in a subshell
readonly r=1; (r=2); echo $?
### read-only before a command
readonly r=1; r=2 true; echo $?
### read-only and exported
readonly r=1; export r=2; echo $?
### read-only and taken away
readonly r=1; unset r; echo $?
### read-only and local
f() { readonly r=1; local r=2; echo in; }; f; echo $?
### taken away
x=1; unset x; echo "[${x-gone}]"; unset nope; echo $?
### the lists
export B='a b'; export -p | grep B=; readonly C=2; readonly -p | grep C=
### names that are none
export 1a=2; echo $?
### shift
set -- a b c; shift; echo $1 $#; shift 2; echo $#; shift; echo $?
### too much to shift
shift 5; echo $?
### shift by a word
shift x; echo $?
### not split after export
v='a b'; export x=$v; echo "$x"; export y="$v" z=$x; echo $z
### aliases are kept
alias ll='ls -l'; alias ll; unalias ll; alias ll; echo $?
