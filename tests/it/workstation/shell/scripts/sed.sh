### replacements
printf 'one two one\n' | sed 's/one/1/'; printf 'one two one\n' | sed 's/one/1/g; s/two/[&]/'; printf 'a/b\n' | sed 's|/|-|'
echo 'aaa' | sed 's/a/b/2'; echo 'Hello' | sed 's/hello/bye/I'
### groups
echo 'john smith' | sed 's/\(.*\) \(.*\)/\2 \1/'; echo 'john smith' | sed -E 's/(\w+) (\w+)/\2, \1/'
### addresses
seq 5 | sed -n '2p'; seq 5 | sed -n '2,4p'; seq 5 | sed -n '$p'; seq 5 | sed '2,4d'; seq 5 | sed '$d'; seq 5 | sed -n '/3/,$p'; seq 6 | sed -n '/2/,/4/p'
seq 5 | sed '2!d'; seq 6 | sed -n '2,+2p'
### several scripts
echo abc | sed -e 's/a/1/' -e 's/b/2/'; echo abc | sed 's/a/1/;s/c/3/'
### insert, append, change
printf 'b\n' | sed 'i a'; printf 'a\n' | sed 'a b'; printf 'a\nb\n' | sed '/a/c x'
### quit and numbers
seq 9 | sed 3q; printf 'a\nb\n' | sed -n '$='; printf 'a\nb\n' | sed =
### what only GNU's knows (not busybox)
echo 'aaaa' | sed 's/a/b/2g'; seq 6 | sed -n '1~2p'; echo a | sed 'q5'; echo $?
### groups of commands
seq 4 | sed -n '2,3{s/^/x/;p}'; printf 'a\nb\n' | sed '/a/{s/a/1/
s/$/!/
}'
### the hold space and the next line
seq 4 | sed 'N;s/\n/ /'; seq 3 | sed -n '1!G;h;$p'; seq 4 | sed 'n;d'; printf 'a\nb\n' | sed 'x;$G'
### branches
echo 'aaa' | sed ':a;s/aa/a/;ta'; printf 'a\nb\nc\n' | sed ':a;N;$!ba;s/\n/,/g'
### letters for letters
echo hello | sed 'y/el/ip/'
### in place
printf 'port=80\n' > c; sed -i 's/80/8080/' c; cat c; sed -i.bak 's/8080/1/' c; cat c c.bak
### mistakes
echo a | sed 's/a/b'; echo $?; echo a | sed k; echo $?
### an empty pattern is the last one
echo foo | sed '/foo/s//bar/'
### from the first line on (not busybox)
printf 'a\nb\na\n' | sed '0,/a/d'; printf 'a\nb\na\n' | sed '1,/a/d'
### what is wrong with a script (not busybox)
echo a | sed 's/a/b/é'; echo a | sed '\'; echo a | sed 's/a/b/gq'
