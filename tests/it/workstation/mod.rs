//! Scripts on the workstation, and what they print.

mod bash;
mod bash_corners;
mod basics;
mod breaking;
mod certificates;
mod docker;
mod docker_build;
mod docker_gaps;
mod exercises;
mod helm;
mod internet;
mod killercoda;
mod kube_system;
mod kubeconfig;
mod kubectl;
mod minikube;
mod node_tools;
mod options;
mod packages;
mod parsers;
mod sh_in_lesson;
#[cfg(unix)] // It starts them by links, and ends them by signals.
mod shell;
mod ssh;
mod stand_ins;
mod tools;
mod tools_mistakes;
mod vim;

use podlab_cluster::workstation::ScriptInput;
use podlab_cluster::{Cluster, Input};
use podlab_scenario::{Run, catalog};

use crate::harness::{Memo, booted, wait_until};

/// One control-plane node and two workers, ready for Pods.
fn cluster() -> Cluster {
    booted(1, 2, 30)
}

/// The cluster of the empty sandbox.
pub(crate) fn empty_sandbox() -> Cluster {
    static STARTED: Memo<Cluster> = Memo::new();
    STARTED.get("", || Run::open(catalog::empty_sandbox().unwrap(), 1).unwrap().cluster().clone())
}

/// What a script prints in the empty sandbox, as `podlab sh --in empty-sandbox` would run it.
#[track_caller]
pub(crate) fn run(script: &str) -> String {
    sh(&mut empty_sandbox(), script)
}

/// What a script prints on both streams, followed by `[exit N]` unless it succeeds.
#[must_use = "look at the output"]
#[track_caller]
pub(crate) fn sh(cluster: &mut Cluster, text: &str) -> String {
    let number = (1..).find(|number| cluster.workstation().script(*number).is_none()).unwrap();
    let script = ScriptInput { number, text: text.to_owned(), ..ScriptInput::default() };
    cluster.submit(Input::Script(script));
    wait_until(cluster, |cluster| {
        cluster.workstation().script(number).is_some_and(|script| script.exit_code().is_some())
    });

    let script = cluster.workstation().script(number).unwrap();
    let output = String::from_utf8_lossy(script.output());
    match script.exit_code().unwrap() {
        0 => output.into_owned(),
        code => format!("{output}[exit {code}]\n"),
    }
}

#[test]
fn sed_reads_the_escapes_in_its_texts() {
    let script = r"echo q | sed -e '$a x\n\ty' -e 's/$/\r/'; echo | sed 'r file'";
    let printed = sh(&mut cluster(), script);

    assert!(printed.starts_with("q\r\nx\n\ty\n"), "{printed:?}");
    assert!(printed.contains("podlab does not model the command `r'"), "{printed:?}");
}

#[test]
fn filters_keep_bytes_that_are_not_utf8() {
    let cluster = &mut cluster();
    for filter in
        ["sed s/a/c/", "grep -a a", "awk 1", "tr a c", "head -1", "tail -1", "sort", "uniq", "rev"]
    {
        let script = format!(r"printf 'x\351ya\n' | {filter} | tr -d ac | od -An -tx1");
        let expected = if filter == "rev" { " 79 e9 78 0a\n" } else { " 78 e9 79 0a\n" };
        assert_eq!(sh(cluster, &script), expected, "{filter}");
    }

    let in_place = r"printf 'a\351\r\n' > f; sed -i s/a/b/ f; od -An -tx1 f";
    assert_eq!(sh(cluster, in_place), " 62 e9 0d 0a\n");
    assert_eq!(sh(cluster, r"sed -i 's/\r$//' f; od -An -tx1 f"), " 62 e9 0a\n");
}

#[test]
fn variables_and_arguments_keep_bytes_that_are_not_utf8() {
    let cluster = &mut cluster();
    for script in [
        r#"v=$(printf 'x\351y'); echo "$v""#,
        r#"v=$(printf 'x\351y'); printf '%s\n' "$v""#,
        r#"printf 'x\351y\n' | { read -r v; cat <<<"$v"; }"#,
        r#"printf 'x\351y\n' | { mapfile -t v; echo "${v[0]}"; }"#,
        r#"printf -v v 'x\351y'; echo "$v""#,
        r"printf 'x\351y' | xargs",
        r"echo $'x\xe9y'",
        r"printf 'echo x\351y\n' > latin.sh; bash latin.sh",
    ] {
        let dump = sh(cluster, &format!("{{ {script}; }} | od -An -tx1"));
        assert_eq!(dump, " 78 e9 79 0a\n", "{script}");
    }

    // U+10FEE9 is what podlab itself holds in place of the byte 0xE9.
    let private = r#"echo "$(printf '\364\217\273\251')" | sed s/a/b/ | od -An -tx1"#;
    assert_eq!(sh(cluster, private), " f4 8f bb a9 0a\n");
}

#[test]
fn chgrp_changes_the_group() {
    let script = "touch f; chgrp 1234 f; stat -c %g f; chgrp nosuch f; true";
    assert_eq!(sh(&mut cluster(), script), "1234\nchgrp: invalid group: 'nosuch'\n");
}
