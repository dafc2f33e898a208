### the mask of new files
umask; umask 027; umask; umask -S; touch f; mkdir d; ls -ld f d | cut -c1-10
### by letters
umask u=rwx,g=rx,o=; umask; umask 0; touch f; ls -l f | cut -c1-10
### a mask that is none
umask 999; echo $?
### open files
ulimit -n 100; ulimit -n
### a limit that is none
ulimit -Q; echo $?
### a mask in a subshell
(umask 077; umask); umask
