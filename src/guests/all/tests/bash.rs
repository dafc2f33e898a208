//! The idioms of bash that courses and their scripts use, against what the real bash printed.

use super::bench::Bench;
use super::tools::{config, exec};

fn run(script: &str) -> String {
    let mut bench = Bench::new();
    let id = bench.start(config("ubuntu:24.04", &["sleep", "1000"]));
    exec(&mut bench, id, &["bash", "-c", &format!("cd $(mktemp -d); {script}")])
}

#[test]
fn scripts_print_what_the_real_bash_printed() {
    let recorded = include_str!("bash_recorded.txt").replace("\r\n", "\n");
    let mut differences = String::new();
    for case in recorded.split("\n\n$ ").skip(1) {
        let (script, expected) = case.trim_end().split_once('\n').unwrap();
        let ours = run(script);
        if ours != expected {
            differences += &format!("$ {script}\n  real: {expected:?}\n  ours: {ours:?}\n");
        }
    }
    assert!(differences.is_empty(), "{differences}");
}

#[test]
fn what_is_not_modelled_says_so() {
    insta::assert_snapshot!(run("shopt -s lastpipe; trap : DEBUG; enable -n echo; mapfile -C f"), @r"
    podlab: its bash does not model the option lastpipe
    podlab: its bash does not model the DEBUG trap
    podlab: its bash does not model enable
    podlab: its mapfile has no callbacks
    [exit 1]
    ");
}

#[test]
fn wait_says_that_it_cannot_choose_among_jobs() {
    let note = "podlab: its wait -n takes no arguments, and waits for any job";
    assert_eq!(run("(exit 3) & wait -n $!"), format!("{note}\n[exit 3]"));
}

#[test]
fn subscripts_and_references_cannot_recurse_without_end() {
    for script in [
        "a[0]='a[a[0]]'; echo $((a[0]))",
        "declare -n a=b b=a; a=1; echo $a ${a[@]}; unset a",
        "declare -i n; x='n=x'; n=x; echo $n",
        "command_not_found_handle() { nope; }; nope",
    ] {
        assert!(run(script).contains("[exit "), "{script}");
    }
}

#[test]
fn a_slice_of_a_list_selects_elements() {
    let script = r#"a=(aa bb cc); set -- dd ee ff; x=${a[*]:1}; y=${a[@]:1}
        echo "${a[*]:0:2}|${a[@]:1}|$x|$y|${*:2:1}"; IFS=,; echo "${a[*]: -2}""#;
    assert_eq!(run(script), "aa bb|bb cc|bb cc|bb cc|ee\nbb,cc\n[exit 0]");
}

#[test]
fn extended_patterns_neither_explode_nor_fail_in_silence() {
    let script = "x=$(printf %05000d 0); [[ $x == +(0|00)1 || ${x::60} == *(*(0)*(0))1 ]]";
    assert_eq!(run(script), "[exit 1]");

    let too_complex = "bash: line 1: this extended pattern is too complex for podlab\n[exit 2]";
    assert_eq!(run("[[ $(printf %05000d 0) == *!(a)b ]]"), too_complex);
    assert_eq!(run("p=$(printf '@(%.0s' {1..99}); [[ a == $p ]]"), too_complex);
}

#[test]
fn a_function_with_a_very_long_line_in_a_here_document_is_printed() {
    let script = r#"eval "f() { cat <<E"$'\n'EOF$(printf %09000d {1..8})$'\nE\n}'; eval "$(declare -f f)"; f | wc -c"#;
    assert_eq!(run(script), "72004\n[exit 0]");
}

#[test]
fn aliases_count_towards_the_limit_of_variables() {
    let script = "x=$(printf %050000d {1..40}); for i in {1..18}; do alias a$i=$x; done";
    assert!(run(script).ends_with("[exit 137]"));
}
