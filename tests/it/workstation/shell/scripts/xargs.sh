### words become arguments
printf 'a b\nc "d e" f\\ g\n' | xargs; printf '1 2 3 4 5' | xargs -n 2 echo x
### a placeholder
printf 'a b\nc\n' | xargs -I{} echo '<{}>'; printf 'a\nb\n' | xargs -I % sh -c 'echo % %'
### nothing to do
printf '' | xargs echo none; printf '' | xargs -r echo none
### zero bytes
printf 'a\0b c\0' | xargs -0 -n1 echo
### what the commands return
echo a | xargs false; echo $?; echo a | xargs sh -c 'exit 255'; echo $?; echo a | xargs nope; echo $?
### a command that is killed
echo a | xargs sh -c 'kill -9 $$'; echo $?
### shown before it runs
echo a b c | xargs -t -n2 echo
### a quote without an end
echo "it's" | xargs; echo $?
### in the end a list on one line
seq 3 | xargs; seq 5 | xargs -n 2 | wc -l
### as many at once as possible
seq 4 | xargs -P 0 -n 1 echo | sort
