### single quotes keep everything
echo 'a  $b `c` \d "e"'
### double quotes keep blanks
x=1; echo "a  $x  \$x \`y\` \"z\" \\ \a"
### backslashes outside quotes
echo a\ \ b \$x \* \\ \a
### quotes in the middle of a word
echo a'b'"c"d\e; echo 'it'\''s' "it's" 'say "hi"'
### lines that go on
echo one \
two; echo "three \
four"; echo 'five \
six'
### quotes over several lines
echo "a
b" 'c
d'
### an empty word counts
set -- '' "" a; echo $#
### quoted command names
'echo' a; "ec"ho b; \echo c
### a hash inside a word is no comment
echo a#b # comment
echo "# no comment" '#' \# x
### dollar-single quotes are not for everybody
echo $'a\tb'
### backslash at the end of a quoted text
x='a\'; echo "$x" 'b\\'
### special characters that are quoted mean nothing
echo 'a;b' "c&d" e\|f '(' ")" "<" \> '{' }
