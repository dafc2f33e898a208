### commands
set -x; x='a b'; echo "$x" '' c; [ a = a ]; y=$x; true
### substitutions
set -x; echo $(echo a); x=$(echo b)
### subshells and pipes
set -x; (echo a); f() { echo $1; }; f b
### constructs
set -x; for i in 1 2; do :; done; case a in a) ;; esac; if true; then :; fi
### quotes
set -x; : "it's" 'a"b' '*' '$x' 'a;b' a=b
### another prompt
PS4='> '; set -x; echo a
### off again
set -x; echo a; set +x; echo b
### variables before a command
set -x; a=1 b='x y' true
### exports and redirections
set -x; export A=1; echo a > f; cat < f
