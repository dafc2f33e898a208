### out, append, in
echo a > f; echo b >> f; cat < f; cat f | wc -l | tr -d ' '
### the order counts
{ echo o; echo e >&2; } > f 2>&1; cat f; { echo o; echo e >&2; } 2>&1 > g | cat; cat g
### other descriptors
exec 3> f; echo a >&3; exec 3>&-; cat f; echo b >&3; echo $?
### reading from one
echo line > f; exec 4< f; read x <&4; echo $x; exec 4<&-
### a folder that is not there
echo a > /nope/x; echo $?
### a file that is not there
cat < nofile; echo $?
### a folder as a file
echo a > /; echo $?
### for the shell itself
exec > f; echo hidden; exec > /dev/null; echo gone
### of a special builtin
: < nofile; echo $?
### of exec
exec < nofile; echo $?
### empty files
> f; cat f; : > g; ls
### both
{ echo a; echo b >&2; } &> f; cat f
### swapped
{ echo o; echo e >&2; } 3>&1 1>&2 2>&3 3>&- 2>/dev/null; echo on
### for one command only
echo a > f > g; cat f g; echo b 2> h
### nowhere
echo a > /dev/null; echo $?; cat /dev/null; echo b > /dev/stderr
### a name with blanks
f='a b'; echo x > "$f"; ls; echo y >> $f; ls
### without clobbering
set -C; echo a > f; echo b > f; echo $?; echo c >| f; cat f
### read and write
echo abc > f; exec 5<> f; read x <&5; echo $x; echo def >&5; cat f
