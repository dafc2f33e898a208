### names, one below the other
touch b a .c; mkdir d; ls; ls -a; ls -A; ls -r
### folders and files together
mkdir x y; touch x/1 y/2 f; ls f x y; ls -d x; ls nope x; echo $?
### all the way down
mkdir -p a/b/c; touch a/1 a/b/2; ls -R; ls -R a
### a long list
umask 022; mkdir d; echo hello > f; ln -s f l; chmod 640 f; ls -l | awk '{print $1, $5, $9, $10, $11}' | grep -v '^d'; ls -l f | cut -c 1-10
### special bits
mkdir s t u; chmod 1777 t; chmod 2755 s; chmod 2700 u; ls -ld s t u | cut -c 1-10
### by size
echo 1 > a; echo 123456 > b; echo 123 > c; ls -S; ls -Sr
### a link to a folder
mkdir d; touch d/x; ln -s d l; ls l; ls -l l | awk '{print $9, $10, $11}'
### what is not there
ls nope; echo $?
### sizes in other units
head -c 5000 /dev/zero > f; du -k f; du -h f; du -m f
### where links lead
mkdir d; touch d/f; ln -s d/f l; readlink l; readlink f; echo $?; readlink -f l; readlink -f d/../l; realpath l
### times
date -u -d @0; date -u -d @86400 +%Y-%m-%d; date -u -d '2026-03-04 05:06:07' +%s; date -u -d @1767225600 -Iseconds; date -u -R -d @1767225600; date -d nonsense; echo $?
### times in other words (not busybox)
date -u -d '2026-03-04 05:06:07 UTC' +%H; date -u -d '2026-03-04T05:06:07Z' '+%e %b'; date -u -d @5 '+%s %N %3N'
### a file of a size
truncate -s 5 f; wc -c < f; truncate -s 0 f; wc -c < f; fallocate -l 4k g; wc -c < g
