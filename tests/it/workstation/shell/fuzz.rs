//! Fuzz tests: no script may crash or hang the simulator.

use std::sync::Arc;

use podlab_engine::{CauseId, SimDuration, SimTime};
use podlab_machine::{Catalogue, ContainerConfig, Machine, MachineConfig, SandboxConfig, Signal};
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::{Config, RngSeed, TestRunner};

use super::grammar;
use crate::harness::{slow, sweep};

/// Runs a script, sends SIGTERM and then SIGKILL, and asserts only that it has exited.
fn assert_terminates(machine: &Machine, image: &str, shell: &str, script: &str) {
    let none = CauseId::NONE;
    let mut machine = machine.clone();
    let sandbox = machine.run_sandbox(SimTime::ZERO, SandboxConfig::default(), none).unwrap();
    let command = vec![shell.into(), "-c".into(), script.into()];
    let limit = Some(64 << 20);
    let config = ContainerConfig {
        image: image.into(),
        command,
        memory_limit: limit,
        ..ContainerConfig::default()
    };
    let id = machine.create_container(SimTime::ZERO, sandbox, config, none).unwrap();
    machine.start_container(SimTime::ZERO, id, none).unwrap();
    for (seconds, signal) in [(1, Signal::Term), (2, Signal::Kill)] {
        let until = SimTime::ZERO + SimDuration::from_secs(seconds);
        while let Some(at) = machine.next_at().filter(|at| *at <= until) {
            machine.advance(at);
        }
        machine.advance(until);
        machine.signal(until, id, signal, none).unwrap_or_default();
    }
    assert!(machine.container_status(id).unwrap().exit.is_some(), "it outlives SIGKILL: {script}");
}

fn machine() -> Machine {
    let mut machine =
        Machine::new(MachineConfig::worker("node-1"), Arc::new(Catalogue::built_in().unwrap()));
    for image in ["debian", "busybox"] {
        machine.preload_image(image).unwrap();
    }
    machine
}

const SHELLS: [(&str, &str); 3] = [("debian", "sh"), ("debian", "bash"), ("busybox", "sh")];

/// Regression scripts and hand-written pathological ones.
#[slow]
#[test]
fn what_was_found_stays_found() {
    let machine = machine();
    let text = std::fs::read_to_string(concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/tests/it/workstation/shell/found.sh"
    ))
    .unwrap();
    for (index, script) in text.split("\n### ").enumerate().step_by(sweep(7, 1)) {
        let script = script.split_once('\n').unwrap().1;
        let (image, shell) = SHELLS[index % SHELLS.len()];
        assert_terminates(&machine, image, shell, script);
    }
}

#[slow]
#[test]
fn no_script_stops_the_simulator() {
    let machine = machine();
    // A fixed seed, so that an unrelated test run never hits a new hanging script.
    let config = Config {
        cases: sweep(8, 120),
        failure_persistence: None,
        rng_seed: RngSeed::Fixed(7),
        ..Config::default()
    };
    proptest!(config, |(script in grammar::script(), shell in 0..3usize)| {
        let (image, shell) = SHELLS[shell];
        assert_terminates(&machine, image, shell, &script);
    });
}

#[test]
fn no_awk_program_stops_the_simulator() {
    let machine = machine();
    // Many of them never end, and take half a second each; `no_script_is_slow` tries more.
    let config = Config {
        cases: sweep(4, 12),
        failure_persistence: None,
        rng_seed: RngSeed::Fixed(3),
        ..Config::default()
    };
    proptest!(config, |(script in grammar::awk(), shell in 0..3usize)| {
        let (image, shell) = SHELLS[shell];
        assert_terminates(&machine, image, shell, &script);
    });
}

/// The wall-clock limit for one script.
const MAX_REAL_SECS: f64 = 1.0;

/// `PROPTEST_CASES` sets the number of scripts and `PROPTEST_RNG_SEED` varies them. To diagnose a
/// hang, the running script is written to `scripts/current` in `CARGO_TARGET_TMPDIR`.
#[test]
#[ignore = "for a machine that has nothing else to do"]
fn no_script_is_slow() {
    let machine = machine();
    let folder = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("scripts");
    std::fs::create_dir_all(&folder).unwrap();
    let config = Config { failure_persistence: None, ..Config::default() };
    let cases = config.cases;
    let mut runner = TestRunner::new(config);
    let scripts = prop_oneof![4 => grammar::script().boxed(), 1 => grammar::awk().boxed()];
    let mut found = String::new();
    for number in 0..cases as usize {
        let script = scripts.new_tree(&mut runner).unwrap().current();
        let (image, shell) = SHELLS[number % SHELLS.len()];
        std::fs::write(
            folder.join("current"),
            format!("# {number} {shell} of {image}\n{script}\n"),
        )
        .unwrap();
        #[expect(clippy::disallowed_methods, reason = "this is about the time of podlab itself")]
        let start = std::time::Instant::now();
        let run = || assert_terminates(&machine, image, shell, &script);
        let has_failed = std::panic::catch_unwind(std::panic::AssertUnwindSafe(run)).is_err();
        let seconds = start.elapsed().as_secs_f64();
        if has_failed || seconds > MAX_REAL_SECS {
            found += &format!(
                "### {seconds:.1} s, {shell} of {image}, failed: {has_failed}\n{script}\n"
            );
            std::fs::write(folder.join("found"), &found).unwrap();
        }
    }
    assert!(found.is_empty(), "{found}");
}
