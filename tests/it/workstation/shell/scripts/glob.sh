### names that fit
touch a.txt b.txt c.log .hidden; echo *.txt; echo *; echo .h*; echo ?.log; echo [ab].*
### nothing fits
echo *.nope "*.txt"; ls *.nope 2>/dev/null; echo $?
### in folders
mkdir -p d/e; touch d/1 d/2 d/e/3; echo d/*; echo */*/*; echo d/[12]; echo d/
### a pattern in a variable
touch x1 x2; p='x*'; for f in $p; do echo $f; done; for f in "$p"; do echo "$f"; done
### switched off
touch a; set -f; echo *; set +f; echo *
### not in assignments
touch a b; x=*; echo "$x"; echo $x
### classes
touch 1a a1 B_; echo [0-9]* [!0-9]* [[:upper:]]*
### with blanks in names
touch 'a b' c; for f in *; do echo "[$f]"; done
### braces
echo a{b,c}d {1..4} {a..c} x{,y}
