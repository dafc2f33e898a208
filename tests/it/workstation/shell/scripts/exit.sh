### a code
exit 3
### a large code
exit 300
### the last status
false; exit
### a negative code
exit -1
### not a number
exit abc
### the status of the last command
true; false
### a command that is not there
nofile
### one that is not there, by its path
./nofile
### one that may not run
touch f; ./f
### a folder
/tmp
### an empty name
""; echo $?
### an empty variable
$nope; echo $?
### nothing

### a comment only
# nothing
### no permission
touch f; ./f; echo $?; /tmp; echo $?
### on through errors
nofile; ./nofile; cd /nope; echo $?
