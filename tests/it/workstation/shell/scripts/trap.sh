### a trap waits for the foreground command
trap 'echo T' TERM; (sleep 1; kill -TERM $$) & sleep 3; echo after; wait
### wait is interrupted at once
trap 'echo T' TERM; (sleep 1; kill -TERM $$; sleep 3) & wait $!; echo $?; wait; echo $?
### a child that is told
trap 'kill -TERM $c; wait $c; echo child $?; exit 5' TERM; sleep 50 & c=$!; (sleep 1; kill -TERM $$) & wait $c
### without exit the script goes on
trap 'echo T' TERM; sleep 50 & c=$!; (sleep 1; kill -TERM $$) & wait $c; echo "goes on $?"; kill $c
### the end
trap 'echo bye $?' EXIT; exit 3
### the end after an error
trap 'echo bye' EXIT; set -e; false; echo no
### exit in the trap of the end
trap 'exit 7' EXIT; exit 3
### a signal to itself
trap 'echo U' USR1; kill -USR1 $$; echo on
### several signals
for s in INT TERM; do trap "echo got $s" $s; done; kill -INT $$; kill $$; echo on
### ignored
trap '' TERM; kill $$; echo alive; sh -c 'kill $$; echo child too'
### default again
trap 'echo T' TERM; trap - TERM; (kill -TERM $$); sleep 1; echo no
### the list of traps
trap 'echo "a b"' EXIT; trap "echo 'x'" INT; trap; trap - EXIT INT; trap
### a signal that is none
trap 'echo x' FOO; echo $?
### by number and with its prefix
trap 'echo two' 2; kill -2 $$; trap 'echo sig' SIGTERM; echo $?
### an error trap
trap 'echo failed $?' ERR; false; true; echo on
### the status inside a trap
trap 'echo $?; exit' TERM; false; kill -TERM $$; echo no
### a trap that makes no sense
trap 'if fi' USR1; kill -USR1 $$; echo on
### a trap that makes no sense at the end
trap 'if fi' EXIT; echo a
### a trap in a function
f() { trap 'echo bye' EXIT; echo in; }; f; echo out
### the seeds' own handler
function shutdown { echo stopping; exit 0; }
trap shutdown SIGTERM SIGINT
(sleep 1; kill -TERM $$) &
while true; do sleep 1; done
### the same as POSIX has it
shutdown() { echo stopping; exit 0; }
trap shutdown TERM INT
(sleep 1; kill -TERM $$) &
while true; do sleep 1; done
### a trap is changed by another
trap 'trap "echo second" TERM; echo first' TERM; kill $$; kill $$; echo on
### a trap during read
trap 'echo T' TERM; (sleep 1; kill -TERM $$; sleep 1; echo line) | { read x; echo "$x"; }
