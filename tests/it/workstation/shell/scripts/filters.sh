### sort by fields
printf 'b 2\na 10\nc 1\n' > f; sort -k2 -n f; sort -k 2n f; sort -k2,2nr f; sort -t' ' -k1,1r f; sort -rn -k2 f
### sort numbers, sizes, uniquely
printf '10\n9\n2\n10\n' | sort -n; printf '10\n9\n10\n' | sort -nu; printf 'a:3\nb:1\n' | sort -t: -k2; printf 'b\nB\na\n' | sort
### uniq
printf 'a\na\nb\n' > f; uniq f; uniq -c f; uniq -d f; uniq -u f; sort f | uniq -c | sort -rn | head -n1
### cut
printf 'a:b:c:d\nx\n' > f; cut -d: -f2 f; cut -d: -f2- f; cut -d: -f1,3 f; cut -d: -f-2 f; cut -c1-3 f; cut -d: -s -f1 f
### tr
echo 'Hello World' | tr 'a-z' 'A-Z'; echo 'a  b   c' | tr -s ' '; echo 'a1b2' | tr -d '[:digit:]'; echo 'a1b2' | tr -cd '[:alnum:]'; echo; echo 'a b' | tr '[:lower:]' '[:upper:]'
### head and tail
seq 9 > f; head -n2 f; tail -n2 f; tail -n +8 f; head -c3 f; tail -c3 f; head -3 f
### of several files
echo 1 > a; echo 2 > b; head -n1 a b; tail -n1 a b
### a last line without an end
printf 'a\nb' > f; cat f; echo; sort f; grep b f; wc -l f
### zeros
head -c 5 /dev/zero | wc -c
### all but the last
seq 5 | head -n -2; seq 3 | head -n -5; seq 2 > f; seq 3 > g; head -n -1 f g
### numbers side by side
seq -s, 3; seq -w 8 11; seq -s ' ' 5 -2 1; seq 3 1; echo $?
### what tells one content from another
printf hi | sha256sum; printf hi > f; sha256sum f f
### a count of last lines may have a minus
seq 20 | tail -n -3
### bytes from a position on
seq 5 > f; tail -c +3 f; tail -c +0 f; tail -c +99 f; tail -c -3 f; seq 3000 | tail -c +13880
### characters are counted
echo 'ab c' > f; wc -m f; wc -m < f; wc -lwm f; wc -mc f
### cut by bytes
echo abcdef | cut -b 2-3,5; echo 'héa' | cut -b 2 | od -An -tx1
### tr deletes one set and squeezes the other
echo aabbccdd | tr -ds a c; echo cacbb | tr -ds a c
