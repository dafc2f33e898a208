### in the same shell
echo 'x=5; echo in $x' > f; . ./f; echo $x
### arguments
echo 'echo "$# $1"' > f; set -- a; . ./f; . ./f b c; echo $1
### return
echo 'echo a; return 3; echo b' > f; . ./f; echo $?
### a file that is not there
. ./nofile; echo on
### a name that is nowhere
. nofile.sh; echo on
### nonsense in a file
echo 'if fi' > f; . ./f; echo on
### complaints name the file
printf '\nnofile\n' > f; . ./f; echo $?
### functions from a file
echo 'greet() { echo "hi $1"; }' > lib.sh; . ./lib.sh; greet you
### exit in a file
echo 'exit 4' > f; . ./f; echo no
### by its other name
echo 'echo in' > f; source ./f; echo $?
