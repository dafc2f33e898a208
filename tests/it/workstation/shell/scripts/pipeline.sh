### from one to the next
echo abc | tr a-z A-Z | cat
### the status is that of the last
true | false; echo $?; false | true; echo $?; ! true | false; echo $?
### a pipe into read
echo a b | while read x y; do echo "$y $x"; done; echo "[$x]"
### a group in a pipe
{ echo 1; echo 2; } | { read a; read b; echo $b$a; }
### nobody reads
yes | head -n 2; echo $?
### everything runs together
sleep 1 | sleep 1; echo done
### pipefail
set -o pipefail; false | true; echo $?
### errors into the pipe
nope 2>&1 | sed 's/.*nope/nope/'
### both into the pipe
{ echo a; echo b >&2; } |& sort
### over a line end
echo a |
cat &&
echo b
### lists
true && echo 1 || echo 2; false && echo 3 || echo 4; false || false || echo 5; true || echo 6 && echo 7
### the statuses of a pipeline
false | true | false; echo "${PIPESTATUS[@]}"
### not twice
! false; echo $?; ! ! true; echo $?
