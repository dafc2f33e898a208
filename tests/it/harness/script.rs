//! Scripts in the language of a lesson's solutions, played in a bare cluster.

use podlab_cluster::{Cluster, Input};
use podlab_scenario::command::Command;

use super::{kubectl, kubectl_ok};

/// Returns each line with its output. The line `problems` lists what the etcd view would complain
/// of.
#[must_use = "look at the transcript, or call `play_ok`"]
pub(crate) fn play(cluster: &mut Cluster, script: &str) -> String {
    let mut transcript = String::new();
    for line in script.trim().lines().map(str::trim) {
        transcript += &format!("$ {line}\n");
        if line == "problems" {
            for problem in cluster.control_plane_problems() {
                transcript += &format!("{problem:?}\n");
            }
            continue;
        }

        match Command::parse(line).unwrap() {
            Command::Kubectl(line) => transcript += &kubectl(cluster, &line),
            other => wait_or_inject(cluster, other),
        }
    }
    transcript
}

/// Plays a script that sets a test up. If a command fails, so does the test.
#[track_caller]
pub(crate) fn play_ok(cluster: &mut Cluster, script: &str) {
    for line in script.trim().lines().map(str::trim) {
        match Command::parse(line).unwrap() {
            Command::Kubectl(line) => kubectl_ok(cluster, &line),
            other => wait_or_inject(cluster, other),
        }
    }
}

fn wait_or_inject(cluster: &mut Cluster, command: Command) {
    match command {
        Command::Wait(span) => cluster.run_until(cluster.now() + span),
        Command::Fault(fault) => cluster.submit(Input::Fault(fault)),
        other => panic!("`{other}` needs a lesson"),
    }
}
