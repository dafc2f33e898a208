### letters and values
while getopts ab:c o -a -b val -c rest; do echo "$o ${OPTARG-none} $OPTIND"; done; echo $o $OPTIND
### together
set -- -abval -c x; while getopts ab:c o; do echo "$o ${OPTARG-none}"; done; shift $((OPTIND-1)); echo "$@"
### a letter that is none
while getopts a o -x -a; do echo "$o"; done
### quietly
while getopts :ab: o -x -b; do echo "$o $OPTARG"; done
### a value is missing
while getopts b: o -b; do echo "$o"; done
### the end of options
while getopts ab o -a -- -b; do echo $o; done; echo $OPTIND
### again from the start
set -- -a; getopts a o; OPTIND=1; getopts a o; echo $o; getopts a o; echo $?
### without arguments
getopts; echo $?
