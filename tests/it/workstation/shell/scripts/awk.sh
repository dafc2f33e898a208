### fields and the last of them
printf 'one two three\nfour five\n' | awk '{ print $2, $NF, NF }'
### a pattern alone
printf 'web 200\ndb 500\nweb 404\n' | awk '/^web/'
printf 'web 200\ndb 500\nweb 404\n' | awk '$2 >= 400 && $1 != "db"'
### -F with a sign, a pattern and a tab
printf 'a:b:c\n' | awk -F: '{ print $2 }'
printf 'a1b22c\n' | awk -F '[0-9]+' '{ print $1 "-" $2 "-" $3 }'
printf 'a\tb c\n' | awk -F '\t' '{ print $2 }'
printf 'a|b\n' | awk -F'|' '{ print $2 }'
### begin and end
printf '3\n4\n5\n' | awk 'BEGIN { print "sum" } { s += $1 } END { print s, s / NR }'
### counts by key
printf 'a\nb\na\nc\na\nb\n' | awk '{ n[$1]++ } END { for (k in n) print n[k], k }'
### the order of numbers as keys
awk 'BEGIN { for (i = 1; i <= 12; i++) a[i]; for (k in a) printf "%s ", k; print "" }'
### the order of words as keys
awk 'BEGIN { split("nginx redis postgres mysql node java go envoy", a); for (k in a) b[a[k]]; for (k in b) printf "%s ", k; print "" }'
### variables from outside
awk -v who=world -v n=3 'BEGIN { print "hello " who, n + 1 }'
echo x | awk '{ print v $0 }' v=1 -
### printf
awk 'BEGIN { printf "%d|%5d|%-5d|%05d|%x|%o\n", 42.9, 42, 42, 42, 255, 8 }'
awk 'BEGIN { printf "%.2f|%8.3f|%e|%g|%g\n", 3.14159, 2.5, 12345.678, 0.0001, 1e10 }'
awk 'BEGIN { printf "%s|%10s|%-10s|%.2s|%c%c|%%\n", "abc", "abc", "abc", "abc", "xyz", 65 }'
### numbers as text
awk 'BEGIN { print 1 / 3, 100000, 1e6, 0.1 + 0.2, 3.0, -0, 1e-5, 17 / 0.3, 1e300 }'
### texts as numbers
awk 'BEGIN { print "3x" + 1, "x" + 1, " 12 " + 1, "1e2" + 1, ".5" + 1, +"", -"3" }'
### comparing
printf '10 9\nabc abd\n1.0 1\n' | awk '{ print ($1 < $2), ($1 == $2), ($1 "" < $2 "") }'
awk 'BEGIN { print (10 < 9), ("10" < "9"), ("a" < "b"), (x == 0), (x == "") }'
### operators
awk 'BEGIN { print 1 + 2 * 3, (1 + 2) * 3, 7 % 3, -7 % 3, 2 - -1, !0, !1, !"", !"a" }'
awk 'BEGIN { x = 5; x += 2; x *= 3; x -= 1; x /= 4; x %= 4; print x; print x++, x, ++x, x--, --x }'
awk 'BEGIN { print 1 " " 2, 1 " " -1, "a" "b" == "ab", 1 == 1 ? "yes" : "no" }'
awk 'BEGIN { print (1 && 0) (1 || 0) (0 || 0), 1 && "0", 1 && "" }'
### matching
awk 'BEGIN { print ("foobar" ~ /o+b/), ("foobar" ~ "^bar"), ("a.c" ~ /a\.c/), ("abc" ~ /a\.c/), ("x" !~ /y/) }'
printf 'Error: disk\nok\nERROR\n' | awk 'tolower($0) ~ /error/ { n++ } END { print n }'
awk 'BEGIN { print match("foobar", /o+/), RSTART, RLENGTH; print match("x", /y/), RSTART, RLENGTH }'
### classes and braces
printf 'a1\nB2\n_3\n' | awk '/^[[:alpha:]]/ { print } /^[^[:alnum:]]/ { print "other " $0 }'
printf 'a]b\na-b\n' | awk '/[]]/ { print "bracket" } /[a-]-/ { print "dash" }'
### length, substr, index
awk 'BEGIN { print length("hello"), length(""), length(12345) }'
echo hello | awk '{ print length, length() }'
awk 'BEGIN { s = "hello"; print substr(s, 0, 1) "|" substr(s, 1.5, 2) "|" substr(s, 2, -1) "|" substr(s, 2.5, 1.5) }'
awk 'BEGIN { s = "hello"; print substr(s, 2, 3) "|" substr(s, 4) "|" substr(s, 0, 3) "|" substr(s, -1) "|" substr(s, 9) "|" index(s, "ll") index(s, "z") }'
### upper and lower
awk 'BEGIN { print toupper("abC"), tolower("ABc") }'
### sub and gsub
echo 'foo bar foo' | awk '{ gsub(/foo/, "[&]"); print; sub(/bar/, "\\&"); print }'
echo 'a.b.c' | awk '{ n = gsub(/\./, "/"); print n, $0 }'
echo 'a b c' | awk '{ gsub("b", "x", $2); print; print $2 }'
awk 'BEGIN { s = "aaa"; print gsub(/x*/, "-", s), s; t = "hello"; gsub(/l/, "", t); print t }'
### split
awk 'BEGIN { n = split("a:b:c", p, ":"); print n, p[1], p[3]; n = split("  x  y ", q); print n, q[1], q[2]; print split("", r), length(r) }'
awk 'BEGIN { n = split("2026-01-31", d, /-/); print d[3] "." d[2] "." d[1] }'
### fields that change
echo 'a b c' | awk '{ $2 = "X"; print; print NF }'
echo 'a b c' | awk '{ $5 = "e"; print; print NF }'
echo 'a b c d' | awk '{ NF = 2; print; $0 = "x y"; print $2, NF }'
echo 'a b c' | awk 'BEGIN { OFS = "-" } { $1 = $1; print; print $1, $3 }'
### every field in a loop
echo 'a b c' | awk '{ for (i = NF; i > 0; i--) printf "%s%s", $i, (i > 1 ? " " : "\n") }'
### loops
awk 'BEGIN { while (i < 3) { i++; if (i == 2) continue; print i } do { print "do " i; i-- } while (i > 1); for (;;) { if (++n > 4) break }; print n }'
### functions
awk 'function max(a, b) { return a > b ? a : b } BEGIN { print max(3, 7), max("b", "a") }'
awk 'function f(n) { return n < 2 ? 1 : n * f(n - 1) } BEGIN { print f(10) }'
awk 'function fill(a, n,  i) { for (i = 1; i <= n; i++) a[i] = i * i } BEGIN { fill(sq, 4); print sq[4], i == "" }'
### arrays
awk 'BEGIN { a["x"] = 1; print ("x" in a), ("y" in a); delete a["x"]; print ("x" in a); a[1, 2] = 3; print ((1, 2) in a); for (k in a) { split(k, p, SUBSEP); print p[1], p[2] } }'
awk 'BEGIN { a[1]; a[2]; delete a; n = 0; for (k in a) n++; print n }'
### ranges of lines
printf '1\nstart\n2\nend\n3\n' | awk '/start/, /end/'
printf '1\n2\n3\n4\n5\n' | awk 'NR == 2, NR == 4 { print "line", $0 }'
### next and exit
printf '1\n2\n3\n' | awk '$1 == 2 { next } { print } END { print "end" }'
printf '1\n2\n3\n' | awk '$1 == 2 { exit 3 } { print } END { print "end" }'; echo $?
### files
echo one > a; echo two > b; awk '{ print FILENAME, FNR, NR, $0 }' a b
echo one > a; printf 'two\nthree\n' > b; awk 'NR == FNR { seen[$1]; next } !($1 in seen)' a b
awk '{ print }' nope; echo $?
### getline
printf '1\n2\n3\n4\n' | awk '{ getline; print } END { print NR }'
printf 'a\nb\n' > f; awk 'BEGIN { while ((getline line < "f") > 0) print "got " line; close("f"); getline < "f"; print $0; print (getline x < "nope") }'
awk 'BEGIN { "echo 5" | getline n; print n + 1; while (("printf \"a\\nb\\n\"" | getline l) > 0) print l }'
### output into files and commands
awk 'BEGIN { print "x" > "out"; print "y" > "out"; close("out"); while ((getline l < "out") > 0) print l }'
awk 'BEGIN { print "a" > "f"; close("f"); print "b" >> "f" }'; cat f
awk 'BEGIN { print "b\na" | "sort"; close("sort"); print "done" }'
printf 'c\na\nb\n' | awk '{ print | "sort" } END { print "end" }'
### system
awk 'BEGIN { print "before"; r = system("echo inside; exit 3"); print r }'
### a program in a file
printf 'BEGIN { x = 1 }\n# a remark\n{ print x, $1 }\n' > p.awk; echo hi | awk -f p.awk
### several lines in a program
awk 'BEGIN {
  a = 1
  if (a == 1)
    print "one"
  else
    print "other"
  if (a == 2) print "two"; else print "not two"
}'
### records in paragraphs
printf 'a b\nc\n\n\nd\ne f\n' | awk 'BEGIN { RS = "" } { print NR ": " $1 "," $NF "," NF }'
printf 'a;b;c' | awk 'BEGIN { RS = ";" } { print NR, $0 }'
### the separators of the output
printf 'a b\nc d\n' | awk 'BEGIN { OFS = ","; ORS = ";\n" } { print $1, $2 }'
### a mistake in the program
awk 'BEGIN { print 1 + }'; echo $?
### a function that is not there (not busybox)
awk 'BEGIN { f(1) }'; echo $?
### too few values (not busybox)
awk 'BEGIN { printf "%s %s\n", "a" }'; echo $?
### dividing by zero (not busybox)
awk 'BEGIN { print 1 / 0, log(0) }'
### powers and roots (not busybox)
awk 'BEGIN { print 2 ^ 10, 2 ^ -1, 2 ^ 3 ^ 2, -2 ^ 2, sqrt(16), int(3.9), int(-3.9), exp(0), log(1), atan2(0, -1) }'
### numbers that mawk prints alike before and since it has 64 bits (not busybox)
awk 'BEGIN { print 2147483647, -2147483647, 2 ^ 70 }'
### what people do with kubectl
printf 'NAME READY STATUS\nweb-1 1/1 Running\nweb-2 0/1 CrashLoopBackOff\n' | awk 'NR > 1 && $3 != "Running" { print $1 }'
printf 'web-1 12m 40Mi\nweb-2 30m 8Mi\n' | awk '{ cpu += $2; mem += $3 } END { printf "%dm %dMi\n", cpu, mem }'
### a program without input
awk 'BEGIN { print "only" }' < /dev/null; awk 'END { print NR }' < /dev/null
### patterns with alternatives
printf 'GET /a\nPOST /b\nPUT /c\n' | awk '/^(GET|PUT) / { print $2 }'
### a group in print
awk 'BEGIN { print(1)(2); print (1, 2); print (1 > 2) ? "a" : "b" }'
### statements in the wrong place (not busybox)
awk 'BEGIN { break }'; awk 'BEGIN { if (1) continue }'; awk 'END { next }'; awk 'function f() { nextfile } { f() }'; awk '{ return 1 }'
### an array is no value
awk 'function f(p) { g = p; return p } function k(  l) { f(l) } BEGIN { k(); x = f(y); print "[" g x "]" }'
### an empty separator splits into characters
awk 'BEGIN { n = split("abc", a, ""); print n, a[1], a[3]; print split("", a, "") }'; echo abc | awk -F '' '{ print NF, $2 }'
