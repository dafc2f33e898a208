### wait for one
sleep 1 & p=$!; (exit 7) & wait $!; echo $?; wait $p; echo $?
### wait for all
for i in 1 2; do sleep $i & done; wait; echo $?
### a child that is none
wait 99999; echo $?
### not a number
wait abc; echo $?
### killed while in the background
sleep 5 & kill $!; wait $!; echo $?
### killed hard while in the background
sleep 5 & kill -9 $!; wait $!; echo $?
### several children, several codes
(exit 1) & a=$!; (exit 2) & b=$!; wait $a; echo $?; wait $b; echo $?; wait $a $b 2>/dev/null; echo $?
### the order of things
(sleep 2; echo two) & (sleep 1; echo one) & echo zero; wait; echo end
### standard input of the background is empty
cat & wait; echo $?
### whichever ends first (not busybox)
sleep 3 & (sleep 1; exit 4) & wait -n; echo $?; kill %1 2>/dev/null; wait 2>/dev/null
### the number of a job
sleep 3 & kill %1; wait %1; echo $?
### without job control
fg; echo $?
### a list in the background
false || sleep 1 && echo ok & wait $!; echo $?
### an orphan runs on
(sleep 1; echo late) & (exit 0); wait
### wait twice for the same
(exit 3) & p=$!; wait $p; echo $?; wait $p 2>/dev/null; echo $?
