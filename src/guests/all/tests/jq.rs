//! Tests of `jq` and `yq` as processes: in pipes, with files, and over time.

use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_machine::cri::ContainerId;
use podlab_machine::guest::{Command, Installed};
use podlab_machine::{Catalogue, Machine, MachineConfig};

use super::bench::Bench;
use super::tools::{config, exec};

/// Starts a script in an Ubuntu that has the two tools, as nodes do.
fn start(script: &str) -> (Bench, ContainerId) {
    let tools = podlab_guest_jq::COMMANDS.iter();
    let tools: Vec<Command> =
        tools.map(|tool| Command { installed: Installed::Gnu, ..*tool }).collect();
    let catalogue = Catalogue::new(crate::registry().with_commands(&tools));
    let catalogue = Arc::new(catalogue.with_built_in_images().unwrap());

    let machine = Machine::new(MachineConfig::worker("node-1"), catalogue);
    let mut bench = Bench { machine, ..Bench::new() };
    let id = bench.start(config("ubuntu:24.04", &["bash", "-c", script]));
    (bench, id)
}

fn run(script: &str) -> String {
    let (mut bench, id) = start("sleep 1000");
    exec(&mut bench, id, &["bash", "-c", script])
}

#[test]
fn nodes_have_both() {
    let registry = crate::registry();
    let found: Vec<&str> =
        registry.tools_of_nodes().filter(|name| ["jq", "yq"].contains(name)).collect();
    assert_eq!(found, ["jq", "yq"]);
}

#[test]
fn they_work_in_pipes_and_with_variables() {
    let script =
        r#"echo 'a: [1, 2]' | N=3 yq -o json '.a += env(N)' | X=x jq -r '"\(.a | add)\(env.X)"'"#;
    assert_eq!(run(script), "6x\n[exit 0]");
    assert_eq!(run("seq 20000 | jq -c '[.]' | jq -s 'add | length'"), "20000\n[exit 0]");
}

#[test]
fn errors_go_to_standard_error_and_set_the_exit_code() {
    assert_eq!(run("echo 1 | jq .a 2>/dev/null"), "[exit 5]");
    assert_eq!(
        run("echo 1 | jq .a >/dev/null"),
        "jq: error (at <stdin>:1): Cannot index number with string \"a\"\n[exit 5]"
    );
    assert_eq!(run("yq . nope.yaml"), "Error: open nope.yaml: no such file or directory\n[exit 1]");
}

#[test]
fn yq_edits_a_file_in_place_unless_it_fails() {
    let script = "cd /tmp; echo 'a: 1 # one' > f.yaml; chmod 600 f.yaml; yq -i '.a = 2' f.yaml
        yq -i '.a = error(\"no\")' f.yaml; cat f.yaml; stat -c %a f.yaml";
    assert_eq!(run(script), "Error: no\na: 2 # one\n600\n[exit 0]");
}

#[test]
fn a_substituted_process_is_a_file() {
    let script = "jq -c --slurpfile b <(echo 2) '[., $b]' <(sleep 1; echo 1); yq .a <(echo 'a: 3')";
    assert_eq!(run(script), "[1,[2]]\n3\n[exit 0]");
}

#[test]
fn an_endless_filter_ends_with_its_reader_or_by_a_signal() {
    assert_eq!(run("jq -n 'range(infinite)' | head -2"), "0\n1\n[exit 0]");
    assert_eq!(run("timeout 0.05 jq -n 'repeat(empty)'"), "[exit 124]");
}

#[test]
fn jq_follows_a_watch_and_is_copied_with_its_machine() {
    let (mut bench, id) = start(
        "for n in 1 2 3; do echo $n; sleep 1; done | jq -n 'foreach inputs as $n (0; . + $n)'",
    );
    bench.advance(SimDuration::from_millis(1_500));
    let mut copy = bench.clone();

    for bench in [&mut bench, &mut copy] {
        assert_eq!(bench.machine.logs(id).count(), 2);
        bench.seconds(2);
        let lines: Vec<&str> = bench.machine.logs(id).map(|line| &*line.text).collect();
        assert_eq!(lines, ["1", "3", "6"]);
    }
}
