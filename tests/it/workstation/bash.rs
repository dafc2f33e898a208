//! bash.

use insta::assert_snapshot;

use super::run;

#[test]
fn a_syntax_error_ends_a_script_on_standard_input() {
    let script = r#"printf 'echo a\nfi\necho b\n' | bash; echo $?
printf 'fi\necho b\n' | dash; echo $?"#;
    assert_snapshot!(run(script), @r#"
    a
    bash: line 2: syntax error near unexpected token `fi'
    bash: line 2: `fi'
    2
    dash: 1: Syntax error: "fi" unexpected
    2
    "#);
}

#[test]
fn a_failed_redirection_of_a_compound_command_is_a_failure() {
    let script = r#"bash -ec 'while read l; do :; done < missing; echo on' 2>/dev/null; echo $?
bash -ec '{ :; } < missing || echo tested; echo on' 2>/dev/null
dash -ec 'if :; then :; fi < missing; echo on' 2>/dev/null; echo $?"#;
    assert_snapshot!(run(script), @r#"
    1
    tested
    on
    2
    "#);
}

#[test]
fn assignments_before_a_command_are_made_from_left_to_right() {
    let script = r#"NS=old; NS=a CMD="-n $NS" printenv CMD; echo $NS
dash -c 'A=1 B=$A printenv B'
f() { unset NS; echo $NS; }; NS=temporary f"#;
    assert_snapshot!(run(script), @r#"
    -n a
    old
    1
    old
    "#);
}

#[test]
fn arithmetic_sees_unset_and_dynamic_variables() {
    let script = r#"bash -uc 'echo $((count + 1)); echo on'
bash -uc '(( n++ )); echo on'
bash -uc 'echo $((0 && n)) $((BASH_VERSINFO[0])) $((EPOCHSECONDS > 0)); [[ n -eq 0 ]]; echo on'
bash -c 'echo $((2**-1))' 2>/dev/null || echo refused
echo $[2+3] $((64#_)) $((16#FF))"#;
    assert_snapshot!(run(script), @r#"
    bash: line 1: count: unbound variable
    bash: line 1: n: unbound variable
    0 5 1
    bash: line 1: n: unbound variable
    refused
    5 63 255
    "#);
}

#[test]
fn replacements_read_quotes_slashes_and_ampersands() {
    let script = r#"s='["a","b"]'; echo "${s//[\[\]\"]/}"
p=a/b/c; echo ${p////_} "${p/a/'z'}" "${p//[ac]/<&>}" "${p/b/\&}" "${p/#a/&&}"
v='x\y-z'; echo "${v/\\/_}" "${v//[x\-z]/.}" "${none:-"{}"}""#;
    assert_snapshot!(run(script), @r#"
    a,b
    a_b_c z/b/c <a>/b/<c> a/&/c aa/b/c
    x_y-z .\y.. {}
    "#);
}

#[test]
fn printf_pads_and_reads_escapes() {
    let script = r#"printf '%02x %.3o %u %E %b %.2b\n' 10 8 -1 1.5 '\101\0102' abc
printf "%'d\n" 12"#;
    assert_snapshot!(run(script), @r#"
    0a 010 18446744073709551615 1.500000E+00 AB ab
    12
    "#);
}

#[test]
fn associative_arrays_take_pairs_and_expand_subscripts() {
    let script = r#"declare -A m=(a 1 b 2); k=a
[ -v 'm[$k]' ] && echo ${m[a]} ${m[b]}
unset 'm[$k]'; echo "${!m[*]}"
: ${m[c]=3}; declare m[$k]=4; echo ${m[c]} ${m[a]} m[$k]=x"#;
    assert_snapshot!(run(script), @r#"
    1 2
    b
    3 4 m[a]=x
    "#);
}

#[test]
fn operators_apply_to_each_element_of_a_list() {
    let script = r#"a=(x 'y z'); e=(); s=([3]=c [7]=d [9]=e)
echo "${a[*]@Q}" "${a[*]/#/-}" "${s[@]:4:1}" "${s[@]: -1}"
set -- "${e[@]+"${e[@]}"}"; echo $#
t=abc; echo "[${t: -5}]" "[${none@Q}]""#;
    assert_snapshot!(run(script), @r#"
    'x' 'y z' -x -y z d e
    0
    [] []
    "#);
}

#[test]
fn the_rarer_parameter_operators_work() {
    let script = r#"declare -r x=aBc; APP_A=1 APP_B=2
echo ${x~~} ${x^^[a]} ${x@a} ${x@P} "${x@A}" ${!APP_@}
f() { echo ${x~~} ${!APP_*} ${x@a}; [[ -n $x ]]; }; declare -f f | tail -n 3"#;
    assert_snapshot!(run(script), @r#"
    AbC ABc r aBc declare -r x='aBc' APP_A APP_B
        echo ${x~~} ${!APP_*} ${x@a};
        [[ -n $x ]]
    }
    "#);
}

#[test]
fn the_err_trap_knows_the_line_and_the_command() {
    let script = r#"cat > s <<'END'
trap 'echo "$LINENO: $BASH_COMMAND"' ERR
true | false
[ a = b ]
test -z x
f() { return 1; }
f
set -E
(false; true)
END
bash s; bash < s"#;
    assert_snapshot!(run(script), @r#"
    2: false
    3: [ a = b ]
    4: test -z x
    6: return 1
    8: false
    2: false
    3: [ a = b ]
    4: test -z x
    6: return 1
    8: false
    "#);
}

#[test]
fn tracing_shows_conditional_expressions() {
    let script = r#"bash -xc 'a=x; [[ $a == "x"* && ! -z $a ]]; [[ $b ]]; :'"#;
    assert_snapshot!(run(script), @r#"
    + a=x
    + [[ x == \x* ]]
    + [[ ! -z x ]]
    + [[ -n '' ]]
    + :
    "#);
}

#[test]
fn return_ends_a_subshell_of_a_function() {
    let script = r#"f() { echo a | while read p; do return 3; done; echo $?; x=$(false || return 7); echo $?; }; f
g() ( local v=4; return $v ); g; echo $?"#;
    assert_snapshot!(run(script), @r#"
    3
    7
    4
    "#);
}

#[test]
fn both_streams_go_to_a_file_whose_name_is_expanded() {
    let script = r#"log=out; { echo a; echo b >&2; } >& $log; cat out
bash -Cc 'echo c &> out'"#;
    assert_snapshot!(run(script), @r#"
    a
    b
    bash: line 1: out: cannot overwrite existing file
    [exit 1]
    "#);
}

#[test]
fn tests_know_negative_numbers_and_mode_bits() {
    let script = r#"touch f; chmod u+s f
[[ -1 -lt 0 && b>a ]] && [ -a f ] && [ -u f ] && [ ! -g f ] && [ ! -k f ] && [ -G f ] && echo yes
[ -o nounset ] || [ -d "" ] || echo no"#;
    assert_snapshot!(run(script), @r#"
    yes
    no
    "#);
}

#[test]
fn cd_checks_its_way_and_follows_its_options() {
    let script = r#"mkdir -p d/e; ln -s d/e l
cd nope/.. 2>/dev/null || echo refused
(cd -P l; basename "$PWD"); (CDPATH=$PWD/d; cd e >/dev/null; basename "$PWD")"#;
    assert_snapshot!(run(script), @r#"
    refused
    e
    e
    "#);
}

#[test]
fn builtins_take_two_dashes() {
    let script = r#"echo 'echo "$1"' > lib; eval -- echo a; source -- ./lib b
(trap 'echo bye' EXIT; echo "$(trap -p)")
HOME=/h; echo {~,/opt}/bin"#;
    assert_snapshot!(run(script), @r#"
    a
    b
    trap -- 'echo bye' EXIT
    bye
    /h/bin /opt/bin
    "#);
}

#[test]
fn compound_commands_know_their_lines() {
    let script = r#"cat > s <<'E'
trap 'echo failed in $LINENO' ERR
[[ a == b ]]
(( 0 ))
( exit 1 )
case $LINENO in 5) echo five;; esac
for ((i = LINENO; i < 7; i++)); do echo $i; done
f() {
  [[ $LINENO == 8 ]] && echo eight
}
f
E
bash s; bash < s | tail -n1"#;
    assert_snapshot!(run(script), @r#"
    failed in 2
    failed in 3
    failed in 4
    five
    6
    eight
    eight
    "#);
}

#[test]
fn an_alias_with_a_last_blank_reaches_over_a_continued_line() {
    let script = r#"cat > s <<'E'
shopt -s expand_aliases
alias say='echo ' web=nginx
say \
  web
E
bash s"#;
    assert_snapshot!(run(script), @r#"
    nginx
    "#);
}

#[test]
fn a_declared_array_has_no_value_yet() {
    let script =
        r#"declare -a list; declare -A map; declare -p list map; list=(); declare -p list"#;
    assert_snapshot!(run(script), @r#"
    declare -a list
    declare -A map
    declare -a list=()
    "#);
}

#[test]
fn printf_keeps_numbers_in_their_range() {
    let script = r#"printf '%u %d\n' 18446744073709551615 -9223372036854775808
bash -c 'printf %d 9223372036854775808 >/dev/null; echo $?'
printf '%#.0f %#g %#.3g %.*f\n' 7 0.5 100 -1 2.5"#;
    assert_snapshot!(run(script), @r#"
    18446744073709551615 -9223372036854775808
    bash: line 1: printf: warning: 9223372036854775808: Numerical result out of range
    0
    7. 0.500000 100. 2.500000
    "#);
}

#[test]
fn builtins_refuse_what_bash_refuses() {
    let script = r#"exec 2>/dev/null
trap -1 EXIT; echo $?; trap 07 EXIT; echo $?
bash -c 'wait %none; echo $?'
word=a; unset 'word[1]'; echo $?; unset 'word[0]'; echo ${word-gone}
getopts n: a-b -n web; echo $? $OPTARG $OPTIND
bash -c 'UID=1000; echo on'; echo $?"#;
    assert_snapshot!(run(script), @r#"
    2
    0
    127
    1
    gone
    1 web 3
    1
    "#);
}

#[test]
fn let_takes_parentheses_and_sees_unset_variables() {
    let script = r#"let size=( 2 + 3 )*4; echo $size
bash -uc 'let total=count+1; echo on'"#;
    assert_snapshot!(run(script), @r#"
    20
    bash: line 1: count: unbound variable
    [exit 127]
    "#);
}

#[test]
fn options_show_in_the_flags_and_in_the_list() {
    let script = r#"echo 'set -E; echo $-' | bash; echo 'echo $-' | dash
bash -c 'set -o emacs; set -o vi; set +o | grep -E "emacs|vi$"'"#;
    assert_snapshot!(run(script), @r#"
    hBEs
    s
    set +o emacs
    set -o vi
    "#);
}

#[test]
fn words_in_braces_expand_as_in_bash() {
    let script = r#"HOME=/h; search=${none-~/a:~/b}; echo "$search" "${none-'}'}"
pod_a=1 pod_b=2; IFS=; printf '<%s>\n' ${!pod_*}"#;
    assert_snapshot!(run(script), @r#"
    /h/a:/h/b '}'
    <pod_apod_b>
    "#);
}

#[test]
fn only_pwd_tells_a_new_shell_of_a_link() {
    let script = r#"mkdir real; ln -s real link; cd link
bash -c 'basename "$PWD"'; env -u PWD bash -c 'basename "$PWD"'"#;
    assert_snapshot!(run(script), @r#"
    link
    real
    "#);
}

#[test]
fn a_signal_that_podlab_lacks_is_named() {
    let script = r#"trap 'echo bye' URG EXIT; echo $?"#;
    assert_snapshot!(run(script), @r#"
    podlab does not model the signal URG
    0
    bye
    "#);
}

#[test]
fn a_failed_redirection_of_a_compound_command_names_its_last_line() {
    let script = r#"printf 'set -e\nfor n in 1; do\n  :\ndone < missing\necho on\n' > s; bash s; echo $?
printf 'set -e\n{\n  :\n} < missing\necho on\n' | bash; echo $?"#;
    assert_snapshot!(run(script), @r#"
    s: line 4: missing: No such file or directory
    1
    bash: line 4: missing: No such file or directory
    1
    "#);
}

#[test]
fn printf_pads_numbers_in_every_base() {
    let script = r#"printf '%02X %.3x %04o %.3X\n' 10 10 8 10"#;
    assert_snapshot!(run(script), @"0A 00a 0010 00A");
}

#[test]
fn earlier_redirections_apply_to_the_error_of_a_later_one() {
    let script = r#"cat 2>/dev/null < missing; dash -c 'cat 2>/dev/null < missing'
{ :; } 2>log < missing; echo logged >&2; cat log"#;
    assert_snapshot!(run(script), @r#"
    logged
    bash: line 2: missing: No such file or directory
    "#);
}
