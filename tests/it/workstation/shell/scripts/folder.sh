### there and back
mkdir -p a/b; cd a/b; cd ..; ls; cd -  > /dev/null; ls; cd ../..; ls
### where it was
mkdir a; cd /tmp; cd /; cd -; pwd; echo $OLDPWD; cd /tmp; cd - > /dev/null 2>/dev/null
### not there
cd /nope; echo $?
### home
HOME=/; cd; pwd
### a file
touch f; cd f; echo $?
### by its variable
cd /tmp; echo $PWD; cd /; echo $PWD
