### deaths that are told
sh -c 'kill -9 $$'; echo $?
### a plain end
sh -c 'kill $$'; echo $?
### an interrupt
sh -c 'kill -INT $$'; echo $?
### a hangup
sh -c 'kill -HUP $$'; echo $?
### memory that is not there
sh -c 'kill -SEGV $$'; echo $?
### a pipe without a reader
sh -c 'kill -PIPE $$'; echo $?
### user signals
sh -c 'kill -USR1 $$'; echo $?
### is it there
kill -0 $$; echo $?; kill -0 99999 2>/dev/null; echo $?
### nobody of that number
kill 99999; echo $?
### not a number
kill abc; echo $?
### a signal that is none
kill -FOO $$; echo $?
### by name and number
sleep 9 & kill -s TERM $!; wait $! 2>/dev/null; echo $?; sleep 9 & kill -15 $!; wait $! 2>/dev/null; echo $?
### the name of a number
kill -l 15; kill -l 9; kill -l 137
### nobody
kill; echo $?
### the shell itself
kill -KILL $$; echo no
### several
sleep 9 & a=$!; sleep 9 & b=$!; kill $a $b; wait $a 2>/dev/null; echo $?; wait $b 2>/dev/null; echo $?
