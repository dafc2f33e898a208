### variables stay inside
x=1; (x=2; echo $x); echo $x
### the folder stays inside
mkdir d; (cd d; touch f); ls; ls d
### the status comes out
(exit 5); echo $?; (false); echo $?; (true) && echo yes
### exit ends only the subshell
(echo a; exit 3; echo b); echo $?
### groups share everything
{ x=5; echo in; }; echo $x
### traps are forgotten
trap 'echo bye' EXIT; (echo in); echo out
### a trap of its own
(trap 'echo inner' EXIT; echo in); echo out
### parentheses in parentheses
( (echo a); (echo b) ); ((echo c)); echo d
### a subshell in the background
(sleep 1; echo late) & echo early; wait
### the process number is that of the first shell
a=$$; b=$(echo $$); [ $a = $b ] && echo same
