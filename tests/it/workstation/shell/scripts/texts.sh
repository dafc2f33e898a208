### lines side by side
printf 'a\nb\nc\n' > a; printf '1\n2\n3\n' > b
paste a b; paste -d, a b a; paste -s a b; paste -sd+ b; paste - - < a; paste nope a; echo $?
### side by side with texts of different lengths
printf 'a\nb\nc\n' > a; printf '1\n' > b
paste a b; paste b a; paste -d, a b a
### folded lines
echo "hello big world and more" | fold -s -w 10
printf 'abcdefg\n12\n' | fold -w3; printf 'a\tb\tc' | fold -w 9; fold nope; echo $?; echo a | fold -w 0; echo $?
### numbered lines
printf 'a\n\nb\n' > a
nl a; nl -ba a; nl -ba -w3 -s: a; nl -v5 -i2 a; printf 'x' | nl; nl -bn a; nl nope; echo $?
### from the end
printf 'ab\ncd\nef' > a
rev a; echo; tac a; echo; tac a a; rev nope; echo $?; tac nope; echo $?
### checksums
printf hi > a
md5sum a; sha1sum a; sha512sum a; printf hi | md5sum; md5sum a nope; echo $?
### the first byte that differs
printf 'a\nb\nc\n' > a; printf 'a\nx\nc\n' > b; printf 'a\nb' > c; : > e
cmp a b; echo $?; cmp -s a b; echo $?; cmp a a; echo $?; cmp a c; echo $?; cmp a e; echo $?; cmp -l a b; cmp a nope; echo $?
### what has to change (not busybox)
printf 'a\nb\nc\nd\n' > a; printf 'a\nx\nc\nd\ne\n' > b; printf 'a\nb\nc\nd' > n
diff a b; echo $?; diff a a; echo $?; diff a n; diff b a; diff -q a b; diff -s a a; diff a nope; echo $?; cat a | diff - b
diff -u a b | tail -n +3; diff -U1 a b | tail -n +3; diff -u a n | tail -n +3
### what has to change, with some context
seq 1 30 > a; seq 1 30 | sed 's/^7$/seven/; /^20$/d; s/^29$/29\nand more/' > b
diff -u a b | tail -n +3; diff -q a b; echo $?; diff -U0 a b | tail -n +3
### changes that are none
printf 'a b\nC\n' > a; printf 'a  b\nc\n' > b
diff -bi a b; echo $?; diff -w a b > /dev/null; echo $?; diff -wi a b; echo $?
### folders that differ (not busybox)
mkdir -p d1/s d2/s; echo 1 > d1/f; echo 2 > d2/f; touch d1/only; echo q > d2/s/k
diff -r d1 d2; echo $?; diff d1 d2; diff -rq d1 d2; diff -rN d1 d2; diff d1/f d2; diff d1 d2/f
### lines in both (not busybox)
printf 'a\nb\nd\n' > a; printf 'b\nc\nd\n' > b
comm a b; comm -12 a b; comm -3 a b; comm -23 a b; comm a nope; echo $?; printf 'b\na\n' | comm - a 2> /dev/null; echo $?
### lines with the same key (not busybox)
printf '1 x\n2 y\n3 z\n' > a; printf '1 A\n3 C\n3 D\n4 E\n' > b
join a b; join -a1 a b; join -v1 a b; join -v2 a b; join -a1 -a2 -e NULL -o 0,1.2,2.2 a b; join -t' ' -o 1.2,2.2 a b
printf 'x:1\ny:2\n' > c; printf '1:one\n2:two\n' > d; join -t: -1 2 -2 1 c d; join nope a; echo $?
### pieces (not busybox)
seq 1 5 > a
split -l 2 a; ls x*; cat xaa xac; rm x*; split -b 3 a p_; ls p_*; rm p_*; split -l 1 -d a n_; ls n_*; rm n_*
seq 1 3 | split -l1 - z; ls z*; split nope; echo $?; split -n 2 a q; cat qaa; split -a1 -l2 a w; ls w*
### grep in some of the files (not busybox)
mkdir -p d/skip d/s; echo hit > d/a.yaml; echo hit > d/b.txt; echo hit > d/s/c.yaml; echo hit > d/skip/d.yaml
grep -r --include='*.yaml' hit d | sort; grep -r --include '*.txt' hit d; grep -r --exclude='*.yaml' hit d; grep -rl --exclude-dir=skip --include='*.yaml' hit d | sort
### owners that nobody knows
touch a
chown nobody_knows a; echo $?; chown root:nobody_knows a; echo $?; chown :nobody_knows a; echo $?; chown root a; chown root: a; echo $?
