### retries
n=0; until [ $n -ge 3 ]; do n=$((n+1)); echo "try $n"; [ $n = 2 ] && break; sleep 1; done; echo "after $n"
### a configuration with defaults
: "${PORT:=8080}" "${HOST:=0.0.0.0}"; echo "listening on $HOST:$PORT"
### the first argument decides
set -- -v; if [ "${1#-}" != "$1" ]; then set -- server "$@"; fi; echo "$@"
### a file of settings
printf 'A=1\n# no\nB=two words\n' > f; while IFS='=' read -r k v; do case $k in \#*|'') continue;; esac; echo "$k is $v"; done < f
### a template
NAME=web; sed "s/@NAME@/$NAME/" <<E
server_name @NAME@;
E
### several servers under one shell
server() { trap 'echo "$1 ends"; exit 0' TERM; while :; do sleep 1; done; }
server a & a=$!; server b & b=$!
(sleep 2; kill $a; sleep 2; kill $b) &
wait $a; echo $?; wait $b; echo $?
### a lock
if mkdir lock 2>/dev/null; then echo mine; fi; mkdir lock 2>/dev/null || echo taken; rmdir lock; ls
### the number of lines
printf 'a\nb\n' > f; n=$(wc -l < f); echo $((n+0)); [ "$n" -eq 2 ] && echo two
### logs with a time
log() { echo "$(date +%Y | grep -c 20) $*"; }; log started; log "a  b"
### errors to standard error, and out
die() { echo "error: $*" >&2; exit 1; }; [ -f config ] || die "no config"; echo no
### a script as an entrypoint
cat > entry.sh <<'E'
#!/bin/sh
set -e
echo "migrate"
exec "$@"
E
chmod +x entry.sh; ./entry.sh echo served "a b"; ./entry.sh false; echo $?
### a temporary folder that goes
d=$(mktemp -d); trap 'rm -rf "$d"; echo cleaned' EXIT; [ -d "$d" ] && echo made; exit 2
### cleaning up after a signal
cleanup() { echo cleanup; trap - EXIT; exit 143; }; trap cleanup TERM EXIT; (sleep 1; kill -TERM $$) & sleep 2; echo no
### a health check
check() { [ -e ready ] && return 0; return 1; }; check; echo $?; touch ready; check && echo healthy
### waiting for a file
(sleep 2; echo done > flag) & while [ ! -f flag ]; do sleep 1; done; sleep 1; cat flag
### a counter in a file
echo 0 > n; for i in 1 2 3; do echo $(($(cat n) + 1)) > n; done; cat n
### arguments with spaces through a function
run() { "$@"; }; run echo "a  b" 'c'; run false || echo failed
### a list of words
for pair in a=1 b=2; do k=${pair%%=*}; v=${pair#*=}; echo "$k:$v"; done
