### in time
timeout 5 echo hi; echo $?; timeout 5 sh -c 'exit 3'; echo $?
### a command that is not there
timeout 1 nope; echo $?
### no number
timeout x ls; echo $?
