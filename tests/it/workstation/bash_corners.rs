//! bash's statuses, arrays and parsing. The expected output is that of bash 5.2.

use insta::assert_snapshot;

use super::run;

#[test]
fn the_first_expression_of_a_counting_loop_may_be_zero_under_set_e() {
    let script = r#"count() { for ((n = 0; n < 2; n++)); do echo "round $n"; done; }
export -f count; bash -ec 'count; echo done'
(set -e; count; echo done)"#;
    assert_snapshot!(run(script), @r#"
    round 0
    round 1
    done
    round 0
    round 1
    done
    "#);
}

#[test]
fn an_error_in_an_expression_ends_a_counting_loop() {
    let script = r#"for ((n = 1 / 0; n < 2; n++)); do echo never; done 2>/dev/null; echo $?
for ((n = 0; n < 2; n += 1 / 0)); do echo once; done 2>/dev/null; echo $?"#;
    assert_snapshot!(run(script), @r#"
    1
    once
    1
    "#);
}

#[test]
fn assignments_and_tests_replace_pipestatus() {
    let script = r#"bash -c 'echo "<${PIPESTATUS[*]}>"'
true | false; first=${PIPESTATUS[0]}; echo "$first <${PIPESTATUS[1]}>"
true | true; [[ -z full ]]; echo "${PIPESTATUS[*]}""#;
    assert_snapshot!(run(script), @r#"
    <>
    0 <>
    1
    "#);
}

#[test]
fn a_negation_suspends_set_e_only_if_it_is_on_already() {
    let script = r#"check() { set -e; grep -q x /dev/null; echo checked; }
(! check; echo after); echo $?
(set -e; ! check; echo after)"#;
    assert_snapshot!(run(script), @r#"
    1
    checked
    after
    "#);
}

#[test]
fn a_subshell_that_ends_a_pipeline_runs_the_err_trap_twice() {
    let script = r#"bash -c 'trap "echo failed \$?" ERR; echo | (exit 4); echo | { exit 5; }; :'"#;
    assert_snapshot!(run(script), @r#"
    failed 4
    failed 4
    failed 5
    "#);
}

#[test]
fn an_interactive_command_goes_on_after_an_unset_parameter() {
    let script = r#"bash --norc -ic $': ${REGION?}; echo skipped\necho next' 2>/dev/null"#;
    assert_snapshot!(run(script), @r#"next"#);
}

#[test]
fn the_output_of_a_process_substitution_outlasts_the_last_command() {
    let script = r#"seq 7 9 > >(tac)"#;
    assert_snapshot!(run(script), @r#"
    9
    8
    7
    "#);
}

#[test]
fn a_script_that_logs_through_tee_loses_no_output() {
    let script = r#"exec > >(tee log); echo starting; seq 2"#;
    assert_snapshot!(run(script), @r#"
    starting
    1
    2
    "#);
}

#[test]
fn an_associative_array_has_the_order_of_its_hash_table() {
    let script = r#"declare -A port=([web]=80 [db]=5432 [cache]=6379 [queue]=5672)
echo "${!port[@]}"; declare -p port; echo "${port[@]:2:2}"
declare -A many; for n in {1..2100}; do many[pod-$n]=; done; set -- "${!many[@]}"; echo $1 $2 $3"#;
    assert_snapshot!(run(script), @r#"
    db queue web cache
    declare -A port=([db]="5432" [queue]="5672" [web]="80" [cache]="6379" )
    5672 80
    pod-1688 pod-1689 pod-1686
    "#);
}

#[test]
fn an_empty_subscript_is_a_bad_substitution() {
    let script = r#"zones=(a b); (echo "${zones[]}"); echo $?"#;
    assert_snapshot!(run(script), @r#"
    bash: line 1: ${zones[]}: bad substitution
    1
    "#);
}

#[test]
fn a_list_before_a_command_is_passed_as_text() {
    let script = r#"last=443; PORTS=(80   $last [9]=*) printenv PORTS"#;
    assert_snapshot!(run(script), @r#"(80 443 [9]=*)"#);
}

#[test]
fn indirection_through_arrays_is_lenient() {
    let script = r#"declare -A tags=([app]=web); echo "<${!tags}>"
blank=(''); name='blank[@]'; echo "<${!name:-none}> <${blank[@]:-none}>""#;
    assert_snapshot!(run(script), @r#"
    <>
    <> <none>
    "#);
}

#[test]
fn several_empty_fields_are_not_null() {
    let script = r#"blanks=('' '' ''); IFS=; echo ${blanks[*]:+unquoted} "<${blanks[*]:+quoted}>""#;
    assert_snapshot!(run(script), @r#"unquoted <>"#);
}

#[test]
fn braces_are_expanded_before_the_name_of_a_variable_is_read() {
    let script = r#"node=n node1=first; echo $node{1,2}. ${node}{1,2} "$node"{1,2} $node{,.bak}"#;
    assert_snapshot!(run(script), @r#"first. . n1 n2 n1 n2 n n.bak"#);
}

#[test]
fn a_sequence_of_letters_passes_a_backslash_and_a_backquote() {
    let script = r#"printf '<%s>' {Z..a}; echo; (echo {Z..a}.txt) 2>/dev/null; echo $?"#;
    assert_snapshot!(run(script), @r#"
    <Z><[><><]><^><_><`><a>
    1
    "#);
}

#[test]
fn a_syntax_error_between_backquotes_fails_only_the_substitution() {
    let script = r#"echo "Run `kubectl logs <pod>` next"; { text=`done`; } 2>/dev/null; echo $?"#;
    assert_snapshot!(run(script), @r#"
    bash: command substitution: line 1: syntax error near unexpected token `newline'
    bash: command substitution: line 1: `kubectl logs <pod>'
    Run  next
    2
    "#);
}

#[test]
fn a_line_continuation_may_split_a_parameter() {
    let script = r#"stage=prod; echo $\
{stage} $st\
age"#;
    assert_snapshot!(run(script), @r#"prod prod"#);
}

#[test]
fn brackets_in_a_regular_expression_are_those_of_posix() {
    let script = r#"check() { [[ $1 =~ $2 ]]; echo -n "$? "; }
check '[' '^[][]$'; check '\' '^[\.]$'; check '&' '^[a&&b]$'; check - '^[[:digit:]_-]$'; check , '^[+--]$'; check - '[[.-.]]'; check a '[a'
[[ 5 =~ ^["0-9"]$ ]]; echo $?"#;
    assert_snapshot!(run(script), @r#"0 0 0 0 0 0 2 0"#);
}

#[test]
fn arithmetic_assigns_nothing_before_a_stray_character() {
    let script = r#"size=1; ((size = 2.5)); echo $size
((size = 2 * / 3)); echo $?"#;
    assert_snapshot!(run(script), @r#"
    bash: line 1: ((: size = 2.5: syntax error: invalid arithmetic operator (error token is ".5")
    1
    bash: line 2: ((: size = 2 * / 3: syntax error: operand expected (error token is "/ 3")
    1
    "#);
}

#[test]
fn printf_drops_a_time_that_is_too_long() {
    let script = r#"printf "<%($(printf '%130s')%Y)T>\n" 0"#;
    assert_snapshot!(run(script), @r#"<>"#);
}

#[test]
fn a_substitution_in_a_quoted_subscript_is_named_as_not_modelled() {
    let output = run("declare -A seen=([root]=1); unset 'seen[$(whoami)]'; echo $?");
    assert!(output.starts_with("podlab: its bash does not model a substitution"), "{output}");
}

#[test]
fn a_function_runs_the_err_trap_that_it_sets() {
    let script = r#"inner() { false; :; }; main() { trap 'echo cleanup' ERR; inner; test -e missing; echo end; }; main"#;
    assert_snapshot!(run(script), @r"
    cleanup
    end
    ");
}

#[test]
fn local_with_a_dash_puts_the_options_back() {
    let script = r#"strict() { local - step=1; set -e; echo $step; }; strict; false; echo alive"#;
    assert_snapshot!(run(script), @r"
    1
    alive
    ");
}

#[test]
fn indirection_may_begin_at_a_positional_parameter() {
    let script = r#"HOST=db; show() { echo "${!1} ${!2:-unset} ${!#}"; }; show HOST PORT last"#;
    assert_snapshot!(run(script), @"db unset last");
}

#[test]
fn a_subshell_knows_which_variables_are_local() {
    let script = r#"other=2
f() { local a=1; local | cat; (local a; echo "[$a]"); local -p other 2>/dev/null; echo $?; }
f"#;
    assert_snapshot!(run(script), @r#"
    declare -- a="1"
    [1]
    1
    "#);
}

#[test]
fn wait_gives_the_status_of_a_process_substitution() {
    let script = r#"cat <(echo read; exit 3); first=$!
echo written > >(sleep 2; cat; exit 4); wait $!; echo $?
wait $first; echo $?; jobs"#;
    assert_snapshot!(run(script), @r"
    read
    written
    4
    3
    ");
}

#[test]
fn an_array_without_an_element_zero_names_no_variable() {
    let script = r#"declare -A map=([p]=q); echo "[${!map@a}][${!map:-default}][${!map}]""#;
    assert_snapshot!(run(script), @"[][default][]");
}

#[test]
fn a_replacement_never_matches_a_negated_bracket_unless_it_has_a_star() {
    let script = r#"text='a]b'; echo ${text//[^]]/z} ${text//[^]]*/z} ${text#[^]]}"#;
    assert_snapshot!(run(script), @"a]b z ]b");
}

#[test]
fn a_here_document_inside_an_alias_is_named_as_not_modelled() {
    let output = run("shopt -s expand_aliases\nalias show='cat <<END\ntext\nEND\n'\nshow");
    assert!(output.contains("a here-document inside an alias"), "{output}");
}

#[test]
fn a_local_that_a_called_function_has_unset_can_be_made_local_again() {
    let script = "drop() { unset x; }; f() { local x=1; drop; local x=2; }; x=outer; f; echo $x";
    assert_snapshot!(run(script), @"outer");
}

#[test]
fn a_directory_as_input_fails_only_when_a_builtin_reads_it() {
    let script = r#"line=old; read line < /tmp; echo $? $line
while read line; do :; done < /tmp; echo $?
readarray pods < /tmp; echo $? ${#pods[@]}"#;
    assert_snapshot!(run(script), @r#"
    bash: line 1: read: read error: 0: Is a directory
    1 old
    bash: line 2: read: read error: 0: Is a directory
    0
    0 0
    "#);
}

#[test]
fn a_descriptor_that_is_moved_to_a_free_number_for_a_builtin_stays_closed() {
    let script = r#"try() { exec 4>&- 5>log; eval "$1"; echo 2>/dev/null >&5; echo "$1: $?"; }
try 'true 4>&5-'; try '{ :; } 4>&5-'; try 'true >&5-'; try '(:) 4>&5-'; try 'sleep 0 4>&5-'"#;
    assert_snapshot!(run(script), @r#"
    true 4>&5-: 1
    { :; } 4>&5-: 1
    true >&5-: 0
    (:) 4>&5-: 0
    sleep 0 4>&5-: 0
    "#);
}

#[test]
fn arithmetic_takes_a_text_that_is_marked_for_translation() {
    let script = r#"(( size = $"7" )); echo $(( size + $"1" ))"#;
    assert_snapshot!(run(script), @"8");
}

#[test]
fn unset_expands_the_subscript_of_a_plain_variable() {
    let script = r#"a=1 b=2 first=0; unset 'a["first"]' 'b[$first]'; echo $? ${a-gone} ${b-gone}"#;
    assert_snapshot!(run(script), @"0 gone gone");
}
