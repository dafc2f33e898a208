### expanded
x=1; cat <<E
a $x `echo b` \$x \\ "q" 'r' ${x:-"y z"} $((x+1))
E
### not expanded
cat <<'E'
a $x `y` \$z
E
### tabs taken away
cat <<-E
	one
		two
	E
echo on
### two at once
cat <<A; cat <<B
a
A
b
B
### into a loop
while read a b; do echo "$b-$a"; done <<E
1 2 3
4 5
E
### in a function
f() { cat <<E
<$1>
E
}; f x; f y
### without its end
cat <<E
a
### in a substitution
x=$(cat <<E
a
b
E
); echo "$x"
### into a pipe
cat <<E | tr a b
aa
E
### with a backslash at the end of a line
cat <<E
a \
b
E
### a string
cat <<< "a $HOME"
### an empty one
cat <<E
E
echo on
