### a format
echo hello > f; chmod 640 f; stat -c '%s %a %A %F %n' f; mkdir -m 750 d; stat -c '%a %A %F' d; ln -s f l; stat -c '%F %N' l
### a file that is not there
stat nope; echo $?
### an empty one
touch e; stat -c '%F' e
