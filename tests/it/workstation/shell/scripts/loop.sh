### for over words
for i in a "b c" d; do echo "$i"; done; echo $i
### for over nothing
for i in; do echo no; done; echo "$? [$i]"
### for over the parameters
set -- x y; for i do echo $i; done; for i; do echo $i; done
### while and until
i=0; while [ $i -lt 3 ]; do echo $i; i=$((i+1)); done; until [ $i -eq 0 ]; do i=$((i-1)); done; echo $i
### break and continue
for i in 1 2 3 4 5; do [ $i = 2 ] && continue; [ $i = 4 ] && break; echo $i; done
### out of two loops
for i in a b; do for j in 1 2; do [ $j = 2 ] && continue 2; echo $i$j; done; done; for i in a b; do for j in 1 2; do break 2; done; done; echo $i$j
### more levels than there are
for i in 1 2; do echo $i; break 9; done; echo out
### the status of a loop
for i in 1; do false; done; echo $?; while false; do :; done; echo $?; until true; do false; done; echo $?
### a loop with redirections
for i in 1 2; do echo $i; done > f; while read x; do echo "<$x>"; done < f
### break outside a loop
break; echo $?
### break by zero
for i in 1 2; do break 0; done; echo $?
### lines of a loop
for i in 1 2
do
  echo $i
done
### counting as in C
for ((i=0; i<3; i++)); do [ $i = 1 ] && continue; echo $i; done
### a loop in the background
for i in 1 2; do echo $i; done & wait; echo done
### a bad name
for 1a in x; do echo x; done; echo $?
### braces that count
for i in {1..3}; do echo $i; done
### if, elif, else
for i in 1 2 3; do if [ $i = 1 ]; then echo one; elif [ $i = 2 ]; then echo two; else echo more; fi; done
### the status of an if
if false; then :; fi; echo $?; if true; then false; fi; echo $?
