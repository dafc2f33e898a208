//! The app saves and ends when its terminal goes away or a signal asks it to, and not when ctrl-c
//! is meant for a shell.

use std::fs;
use std::io::Read;
use std::os::unix::fs::PermissionsExt;

use portable_pty::{PtySize, native_pty_system};

use super::{LESSON, folder_with, names, send_signal};
use crate::harness::{Terminal, command, slow};

#[slow]
#[test]
fn when_the_terminal_goes_away_without_a_signal_the_app_ends() {
    for (line, shown) in [
        ("", "Scenarios"),
        ("play flag.yaml", "ctrl-q"),
        ("play --plain flag.yaml", "flag"),
        ("watch flag.yaml", "flag"),
    ] {
        let folder = folder_with(LESSON);
        let pair = native_pty_system().openpty(PtySize::default()).unwrap();
        let mut command = command(folder.path(), line);
        // Only a controlling terminal sends SIGHUP.
        command.set_controlling_tty(false);
        let mut child = pair.slave.spawn_command(command).unwrap();
        drop(pair.slave);

        let mut output = pair.master.try_clone_reader().unwrap();
        let mut screen = vt100::Parser::default();
        while !screen.screen().contents().contains(shown) {
            let mut buffer = [0; 4096];
            let count = output.read(&mut buffer).unwrap();
            assert!(count > 0, "{line}: {}", screen.screen().contents());
            screen.process(&buffer[..count]);
        }
        drop((output, pair.master));

        let status = child.wait().unwrap();
        assert!(status.success(), "{line}: {status}");
        if line.starts_with("play") {
            assert_eq!(names(&folder.path().join("attempts")), ["flag-1.jsonl"]);
            assert!(names(&folder.path().join("crashes")).is_empty());
        }
    }
}

#[test]
fn sigterm_restores_the_terminal_and_removes_the_kubeconfig() {
    let folder = folder_with(LESSON);
    let runtime = folder.path().join("run");
    let mut command = command(folder.path(), "play --serve flag.yaml");
    command.env("XDG_RUNTIME_DIR", &runtime);
    let mut terminal = Terminal::run(command);
    terminal.sees("ctrl-q");

    let [own] = &names(&runtime)[..] else { panic!("one folder") };
    assert_ne!(*own, format!("podlab-{}", terminal.process_id()));
    assert_eq!(runtime.join(own).metadata().unwrap().permissions().mode() & 0o777, 0o700);

    send_signal("TERM", terminal.process_id());
    assert!(terminal.ends().is_restored());
    assert!(names(&runtime).is_empty());
}

#[slow]
#[test]
fn every_signal_that_would_end_the_app_restores_the_terminal() {
    for signal in ["QUIT", "HUP", "USR1", "ALRM", "XCPU", "ABRT"] {
        let folder = folder_with(LESSON);
        let mut terminal = Terminal::start(folder.path(), "play flag.yaml");
        terminal.sees("ctrl-q");

        send_signal(signal, terminal.process_id());
        assert!(terminal.ends().is_restored(), "{signal}");
        assert!(names(&folder.path().join("crashes")).is_empty(), "{signal}");
    }
}

/// A shell without job control gets ctrl-c together with podlab, as every shell does on Windows.
#[test]
fn ctrl_c_in_the_users_shell_leaves_the_cluster_running() {
    let folder = folder_with(LESSON);
    let shell = folder.path().join("shell");
    // A trap would not run during a `read` that begins just after the signal has come.
    let script = "#!/bin/sh\ntrap : INT; echo waiting | cat - /dev/tty; echo stopped; read a";
    fs::write(&shell, script).unwrap();
    fs::set_permissions(&shell, fs::Permissions::from_mode(0o755)).unwrap();

    let mut command = command(folder.path(), "play flag.yaml");
    command.env("SHELL", &shell);
    let mut terminal = Terminal::run(command);
    terminal
        .sees("ctrl-q")
        .types("\x1d!")
        .sees("waiting")
        .types("\x03")
        .sees("stopped")
        .types("exit\r");
    terminal.sees("ctrl-q").types("create configmap alive\r").sees("alive created");
}

/// The editor ends so soon after the signal that podlab often has the terminal back before the
/// thread that listens for signals has woken.
#[slow]
#[test]
fn ctrl_c_that_ends_an_editor_does_not_end_podlab_but_the_next_one_does() {
    let folder = folder_with(LESSON);
    fs::write(folder.path().join("editor"), "kill -INT $PPID $$").unwrap();
    let mut command = command(folder.path(), "play --plain flag.yaml");
    command.env("KUBE_EDITOR", "sh editor");
    let mut terminal = Terminal::run(command);
    terminal.sees("Make the flag");

    for round in 0..20 {
        terminal.types(&format!("vi notes; echo round $(({round})) is over\r"));
        terminal.sees(&format!("round {round} is over"));
    }
    // Only an idle podlab looks whether it has to end, and it is idle while this sleeps.
    terminal.types("sleep 2; kubectl create configmap alive\r").sees("alive created");

    terminal.types("\x03").ends();
    assert!(names(&folder.path().join("crashes")).is_empty());
}
