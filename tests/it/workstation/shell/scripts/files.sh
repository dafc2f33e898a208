### a file is not lost when it stays where it is (not busybox)
echo x > m; mv m m; cat m; mv m .; cat m; cp m m; cat m; mkdir d; mv d d; ls
### a folder does not fit into itself (not busybox)
mkdir -p a/b; echo x > a/f; mv a a/b; echo $?; ls a
### folders are copied with what is in them
mkdir -p a/b to; echo x > a/f; echo y > a/b/g; cp -r a to; cp -r a to; ls to to/a to/a/b; cp -r a other; cat other/b/g
### the contents of a folder are copied
mkdir -p a/b to; echo x > a/f; cp -r a/. to; ls to
### what is not there is neither copied nor moved (not busybox)
cp nope x; mv nope x; echo a > f; cp f no/x; mv f no/x; chmod +x nope; cat f; mkdir d; cp d e
### with -R everything below changes as well
mkdir -p a/b; touch a/f a/b/g; chmod -R 700 a; stat -c '%a %n' a a/b a/f a/b/g; chmod -R u-x,g+r a/f a/b/g; stat -c %a a/f
### a link that is there
ln -s a l; ln -s b l; echo $?; readlink l; ln -sf b l; readlink l
### a variable that is not set is no folder (not busybox)
mkdir d; cd d; touch f; rm -rf "$nothing"; rm "$nothing"; mkdir "$nothing"; mv "$nothing" ../x; ls
### tar selects members by whole names
mkdir -p d/a d/ab; touch d/a/x d/ab/y d/a.txt; tar cf t.tar d; tar tf t.tar d/a; tar tf t.tar d/a/; tar tf t.tar d/a.txt
