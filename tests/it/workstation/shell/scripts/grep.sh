### plain and basic
printf 'a.b\naxb\n' | grep 'a\.b'; printf 'aab\nab\n' | grep 'a\{2\}'; printf 'x+y\nxxy\n' | grep 'x+y'; echo $?
### extended
printf 'GET\nPUT\nPOST\n' | grep -E '^(GET|PUT)$'; printf 'ab12\nab\n' | grep -E '[[:digit:]]{2}'
### counts, numbers, names
printf 'a\nb\na\n' > f; cp f g; grep -c a f; grep -n a f; grep a f g; grep -h a f g; grep -c a f g; grep -l b f g
### files without a match (not busybox)
echo a > f; cp f g; grep -L x f g; echo $?
### around a match
seq 9 | grep -A1 3; seq 9 | grep -B1 3; seq 9 | grep -C1 5; seq 20 | grep -A1 '[38]$'
### inverted, quiet, whole words and lines
printf 'a\nab\nb a\n' | grep -v b; printf 'a\n' | grep -q a; echo $?; printf 'ab\na b\n' | grep -w a; printf 'ab\na\n' | grep -x a; printf 'Ab\n' | grep -i aB
### only what matches
echo 'ip 10.0.0.1 and 10.0.0.2' | grep -oE '[0-9]+(\.[0-9]+){3}'
### several patterns
printf 'a\nb\nc\n' | grep -e a -e c; printf 'a\nb\n' | grep -F 'a
b'
### folders
mkdir -p d/e; echo needle > d/e/f; echo hay > d/g; grep -r needle d; grep -rl needle d
### a limit
seq 9 | grep -m2 .
### a file that is not there
grep a nope; echo $?; grep -s a nope; echo $?
### a limit, and what follows
printf 'a\nb\na\nc\n' > f; grep -m1 -A1 a f; grep -m1 -A3 b f; cp f g; grep -m1 -A1 a f g
### braces that are no bounds (not busybox)
echo 'x{y' | grep -E 'x{y'; echo '{' | grep -E '{'; echo 'a{1' | grep -E 'a{1'; echo aa | grep -E '^a{2}$'; echo aaa | grep -E '^a{,3}$'; echo aa | grep '^a\{,3\}$'
### a missing file is an error under each of its names
egrep a nope 2>/dev/null; echo $?; fgrep a nope 2>/dev/null; echo $?
