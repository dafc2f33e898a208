//! Scripts on the workstation, and what they print.

mod basics;
mod certificates;
mod docker;
mod docker_build;
mod exercises;
mod helm;
mod internet;
mod killercoda;
mod kubeconfig;
mod kubectl;
mod options;
mod sh_in_lesson;
mod ssh;
mod stand_ins;

use podlab::cluster::workstation::ScriptInput;
use podlab::cluster::{Cluster, Input};

use crate::harness::{booted, wait_until};

/// One control-plane node and two workers, ready for Pods.
fn cluster() -> Cluster {
    booted(1, 2, 30)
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
