### by name and kind
mkdir -p a/b c; echo hi > a/x.txt; echo yo > a/b/y.log; touch e; ln -s a l
find . -name '*.txt'; find . -type f | sort; find . -type d | sort; find . -type l
find a -name x.txt -o -name y.log | sort; find . -iname 'X*'
### how deep
mkdir -p a/b/c; find a -maxdepth 1; find a -mindepth 2
### negated and grouped
mkdir d; touch d/a d/b.x; find d ! -name a -type f; find d \( -name a -o -name b.x \) -type f | sort
### empty and by size
mkdir d; touch d/none; echo text > d/some; find d -empty; find d -type f -size +0; find d -size -1 -type f
### exec for each and for all
mkdir d; echo 1 > d/a; find d -type f -exec cat {} \; ; find d -type f -exec echo got {} +; find d -type f -exec false \; ; echo $?
### a command that is not there
touch a; find a -exec nope {} \;; echo $?
### print0 with xargs
mkdir d; echo x > 'd/a b'; find d -type f -print0 | xargs -0 cat
### prune
mkdir -p d/skip d/keep; touch d/skip/a d/keep/b; find d -name skip -prune -o -type f -print
### a path that is not there
find nope; echo $?
### permissions
touch a b; chmod 600 a; chmod 755 b; find . -perm 600; find . -type f -perm -100
### depth and delete (not busybox)
mkdir -p d/e; touch d/e/f; find d -depth; find d -delete; ls
### an option that is not there (not busybox)
find . -nope; echo $?
### a plus that ends nothing (not busybox)
mkdir d; find d -exec expr 1 + 1 \;
