//! How a container's PID 1 reacts to `SIGTERM`, compared with measurements of real processes.
//!
//! Measured in PID namespaces with dash 0.5.12, bash 5.2, node 20, Java 17, Python 3. `TERM` comes
//! after a second, `KILL` when the grace period of 30 seconds is over, as from the kubelet.

use std::sync::Arc;

use podlab_engine::{CauseId, SimDuration, SimTime};
use podlab_machine::{Catalogue, ContainerConfig, Machine, MachineConfig, SandboxConfig, Signal};

const GRACE: u64 = 30;

/// Returns the seconds from `TERM` to the container's exit, its exit code and its log.
fn terminate(machine: &mut Machine, image: &str, command: &[&str]) -> (u64, i32, String) {
    let none = CauseId::NONE;
    let start = machine.next_at().map_or(SimTime::ZERO, |at| at.max(SimTime::from_secs(1_000)));
    machine.preload_image(image).unwrap();
    let sandbox = machine.run_sandbox(start, SandboxConfig::default(), none).unwrap();
    let command = command.iter().map(|word| (*word).to_owned()).collect();
    let config = ContainerConfig { image: image.into(), command, ..ContainerConfig::default() };
    let id = machine.create_container(start, sandbox, config, none).unwrap();
    machine.start_container(start, id, none).unwrap();
    let run_until = |machine: &mut Machine, until: SimTime| {
        while let Some(at) = machine.next_at().filter(|at| *at <= until) {
            machine.advance(at);
        }
        machine.advance(until);
    };
    let term = start + SimDuration::from_secs(1);
    run_until(machine, term);
    machine.signal(term, id, Signal::Term, none).unwrap();
    let kill = term + SimDuration::from_secs(GRACE);
    run_until(machine, kill);
    // The container may have exited already.
    machine.signal(kill, id, Signal::Kill, none).unwrap_or_default();
    let exit = machine.container_status(id).unwrap().exit.unwrap();
    let log: Vec<String> = machine.logs(id).map(|line| line.text.to_string()).collect();
    machine.remove_sandbox(kill, sandbox, none);
    (exit.at.since(term).as_secs(), exit.code, log.join("|"))
}

#[test]
fn each_row_of_the_table_ends_as_it_was_measured() {
    let mut machine =
        Machine::new(MachineConfig::worker("node-1"), Arc::new(Catalogue::built_in().unwrap()));
    let mut row = |image: &str, command: &[&str]| terminate(&mut machine, image, command);
    let killed = |log: &str| (GRACE, 137, log.to_owned());
    // dash stays PID 1 and ignores the signal; bash execs the command, which has no handler either.
    assert_eq!(row("debian", &["dash", "-c", "sleep 100"]), killed(""));
    assert_eq!(row("debian", &["bash", "-c", "sleep 100"]), killed(""));
    // A script without a trap, with its command in the foreground or background.
    assert_eq!(row("debian", &["sh", "-c", "echo up; sleep 100; echo no"]), killed("up"));
    assert_eq!(row("debian", &["sh", "-c", "sleep 100 & wait"]), killed(""));
    assert_eq!(row("busybox", &["sh", "-c", "echo up; sleep 100; echo no"]), killed("up"));
    // A trap waits until the foreground command has ended.
    let script = "trap 'echo trap; exit 0' TERM; sleep 6; echo no";
    assert_eq!(row("debian", &["sh", "-c", script]), (5, 0, "trap".into()));
    assert_eq!(row("debian", &["bash", "-c", script]), (5, 0, "trap".into()));
    assert_eq!(row("busybox", &["sh", "-c", script]), (5, 0, "trap".into()));
    // With the child in the background, the trap runs at once and forwards the signal.
    let script =
        "trap 'kill -TERM $c; wait $c; echo child $?; exit 3' TERM; sleep 100 & c=$!; wait $c";
    for (image, shell) in [("debian", "sh"), ("debian", "bash"), ("busybox", "sh")] {
        let (seconds, code, log) = row(image, &[shell, "-c", script]);
        assert!(
            (seconds, code) == (0, 3) && log.ends_with("child 143"),
            "{shell}: {seconds} {code} {log}"
        );
    }
    // A trap without `exit`: `wait` gives 143 and the script goes on with its next line.
    let script = "trap 'echo trap' TERM; sleep 100 & wait $!; echo next $?; sleep 2; exit 4";
    assert_eq!(row("debian", &["sh", "-c", script]), (2, 4, "trap|next 143".into()));
    // `exec` alone is not enough: PID 1 ignores signals for which it has no handler.
    assert_eq!(row("debian", &["sh", "-c", "exec sleep 100"]), killed(""));
    assert_eq!(row("debian", &["sleep", "100"]), killed(""));
    assert_eq!(row("python", &["python3", "app.py"]).0, GRACE);
    assert_eq!(row("node", &["node", "app.js"]).0, GRACE);
    // With a handler they exit at once.
    let (seconds, code, _) = row("podlab/node-graceful", &["node", "app.js"]);
    assert_eq!((seconds, code), (0, 0));
    let (seconds, code, _) = row("podlab/gunicorn", &["gunicorn", "app"]);
    assert_eq!((seconds, code), (0, 0));
    // Java runs its shutdown hooks and exits with 143; behind a shell it never receives the signal.
    let (seconds, code, log) = row("podlab/spring", &["java", "-jar", "app.jar"]);
    assert!(
        (seconds, code) == (0, 143) && log.ends_with("Graceful shutdown complete"),
        "{seconds} {code} {log}"
    );
    assert_eq!(row("podlab/spring", &["sh", "-c", "java -jar app.jar; true"]).0, GRACE);
}

/// Recorded from real processes in PID namespaces: whether each exits within three seconds, and its
/// exit code.
#[test]
fn the_recorded_processes_do_it_again() {
    let mut machine =
        Machine::new(MachineConfig::worker("node-1"), Arc::new(Catalogue::built_in().unwrap()));
    let mut row = |image: &str, command: &[&str]| {
        let (seconds, code, _) = terminate(&mut machine, image, command);
        (seconds < 3, code)
    };
    assert_eq!(row("debian", &["sleep", "100"]), (false, 137));
    assert_eq!(row("debian", &["sh", "-c", "sleep 100; true"]), (false, 137));
    let script = "trap 'exit 0' TERM; while :; do sleep 0.2; done";
    assert_eq!(row("debian", &["sh", "-c", script]), (true, 0));
    assert_eq!(row("python", &["python3", "-c", "import time; time.sleep(100)"]), (false, 137));
}
