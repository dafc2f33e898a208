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
