### errexit
set -e; true; (exit 0); false || true; if false; then :; fi; echo on; false; echo no
### errexit and functions that are asked
set -e; f() { false; echo in; }; f || echo or; f && echo and; if f; then echo if; fi; ! f; echo on; f; echo no
### errexit and loops
set -e; while false; do :; done; until true; do :; done; echo on; for i in 1; do false; done; echo no
### errexit and lists
set -e; false && true; echo on; true && false; echo no
### errexit and pipes
set -e; false | true; echo on; true | false; echo no
### errexit and subshells
set -e; (false; echo in) || echo or; (false); echo no
### errexit and substitutions
set -e; echo $(false; echo on); x=$(false; echo on); echo "[$x]"; x=$(false); echo no
### errexit and exports
set -e; export x=$(false); echo on
### nounset
set -u; echo ${nope-ok}; x=; echo "[$x]"; (echo $nope); echo $?; echo $nope; echo no
### nounset and parameters
set -u; echo $# "$@" $*; (echo $1); echo $?
### nounset and lengths
set -u; (echo ${#nope}); echo $?
### allexport
set -a; x=1; sh -c 'echo $x'; set +a; y=2; sh -c 'echo "[$y]"'
### the letters
set -e; case $- in *e*) echo e;; esac; set +e; case $- in *e*) ;; *) echo none;; esac; set -eu; echo $-
### parameters
set -- a b; echo $#; set c; echo $1 $#; set --; echo $#; set - x y; echo $1 $#
### an option that is none
set -Z; echo $?
### an option with a name that is none
set -o nope; echo $?
### options by name
set -o errexit -o nounset; set +o errexit; false; echo on; echo $nope
### noexec
set -n; echo no
### verbose errexit in a condition
set -e; if ! false; then echo on; fi; [ a = b ] || echo or; x=$([ a = b ]) || echo no
### what is on
set -f; set +o | grep noglob; set -o | grep noglob | tr -s ' \t' ' '
