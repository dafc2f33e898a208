### a word out of place
if fi
### a parenthesis out of place
echo a; )
### no end of if
if true; then echo
### the wrong end
while true; do echo; fi
### an open quote
echo "abc
### an open single quote
echo 'abc
### an open backquote
echo `abc
### an open substitution
echo $(abc
### an open brace
echo ${x
### an open group
{ echo a;
### an open subshell
( echo a
### nothing after and
echo a &&
### two semicolons
;;
### a semicolon alone
;
### a pipe first
| echo
### an empty function
f() { }
### nothing after then
if true; then fi
### no file
echo >
### two redirections
echo > >
### no in
case x y
### do is missing
for x in a; echo; done
### a name that is no name
a b() { :; }
### lines before the mistake have run
echo one
echo two
if fi
echo three
### a mistake on the line of a command
echo one; done
### an open arithmetic
echo $((1+
### esac twice
case x in a) echo;; esac esac
### a bad substitution
echo a; echo ${x!y}; echo b
### a list in a shell that knows none
a=(1 2 3); echo ${a[1]} ${#a[@]}
### a brace that is no word
}
### the end in the middle of a loop
for i in 1 2; do
echo $i
### the background twice
echo a & & echo b
