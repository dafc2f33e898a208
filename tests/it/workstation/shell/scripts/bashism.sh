### lists
a=(x "y z" w); echo "${a[1]}" ${#a[@]} "${a[@]:1}"; a+=(v); for i in "${a[@]}"; do echo "$i"; done; echo "${!a[@]}"; unset 'a[0]'; echo "${a[@]}"
### maps
declare -A m; m[one]=1; m[two]=2; echo ${m[one]} ${#m[@]}
### changed values
x='hello world'; echo ${x/o/0} ${x//o/0} ${x:6} ${x:0:5} ${x: -3} ${x^} ${x^^} ${x/#he/HE} ${x/%ld/LD}
### by the name of another
x=1; y=x; echo ${!y}
### let
let x=1+2 y=x*2; echo $x $y
### double parentheses
x=3; (( x > 2 )) && echo yes; (( x++ )); echo $x; ((0)); echo $?
### appended
x=a; x+=b; echo $x
### time that passes
SECONDS=0; sleep 0; echo $SECONDS
### local lists
f() { local a=(1 2); echo ${#a[@]}; }; f; echo "[${a[@]}]"
### declare
declare x=1; declare -r y=2; declare -x z=3; declare -p x y z
### name of the function
f() { echo ${FUNCNAME[0]}; }; f
### read into a list
IFS=, read -ra a <<< "1,2,3"; echo ${a[2]}
### join
a=(1 2 3); IFS=,; echo "${a[*]}"
### builtin runs no program
touch f; builtin ls; echo $?; builtin; echo $?; builtin echo a
