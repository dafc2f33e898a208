//! How the app and the commands of the program tell of a limit.

use podlab_cli::attempt_folder::AttemptFolder;

use super::FILL_FILES;
use crate::harness::{assert_shows, at_home, press, slow};

fn run_filler() -> String {
    format!("run filler --image=busybox:1.36 -- sh -c \"{FILL_FILES}; sleep 1d\"")
}

#[slow]
#[test]
fn the_app_pauses_opens_the_attempt_again_and_rewinds() {
    let folder = tempfile::tempdir().unwrap();
    let started = || {
        let mut app = at_home();
        app.keep_attempts_in(Box::new(AttemptFolder::new(folder.path().to_owned())));
        app
    };

    let mut app = started();
    // The variables are those of the container's shell.
    let line = run_filler().replace('$', "\\$");
    let screen = press(&mut app, &format!("3 enter wait:1s '{line}' enter wait:15s"));
    assert!(screen.contains("its own limit: 256 MiB of files and logs"), "{screen}");
    assert!(screen.contains("your last action"), "{screen}");
    assert!(app.session().unwrap().pace().is_paused());
    let exceeded = app.session().unwrap().exceeded_limit();
    drop(app);

    let (_, grade) = crate::harness::podlab(folder.path(), "grade -o json first-pod-1.jsonl");
    assert!(grade.contains("podlab holds at most 256 MiB of files and logs"), "{grade}");

    let mut app = started();
    assert_shows(&mut app, "3 enter wait:500ms", "You are back at");
    assert_eq!(app.session().unwrap().exceeded_limit(), exceeded);

    assert_shows(&mut app, "? { r", "Rewound");
    assert_shows(&mut app, "space wait:15s 'get pod filler' enter wait:1s", "NotFound");
    assert_eq!(app.session().unwrap().exceeded_limit(), None);
}

/// The shipped program under a cap on memory, which only Linux enforces.
#[cfg(target_os = "linux")]
mod capped {
    use std::io::{BufRead, BufReader};
    use std::process::Command;

    use super::*;
    use crate::harness::{Judge, needs, real};
    use crate::program::limits::caps::{output, podlab};

    const MESSAGE: &str = "podlab holds at most 256 MiB of files and logs";

    #[crate::harness::slow]
    #[test]
    fn run_and_sh_print_the_limit_and_go_on() {
        let folder = tempfile::tempdir().unwrap();
        let script =
            format!("kubectl {}\nwait 15s\nkubectl delete pod filler --now\n", run_filler());
        std::fs::write(folder.path().join("script"), script).unwrap();

        let printed = output(
            podlab(folder.path(), &["run", "hello-pod", "--do", "script", "--until", "1s"]),
            "",
        );
        assert!(
            printed.contains(MESSAGE) && printed.contains("pod \"filler\" deleted"),
            "{printed}"
        );

        let printed = output(podlab(folder.path(), &["sh", "-c", FILL_FILES]), "");
        assert!(printed.contains(MESSAGE), "{printed}");
    }

    #[crate::harness::slow]
    #[test]
    fn kubectl_warns() {
        let folder = tempfile::tempdir().unwrap();
        let run = [
            "kubectl",
            "--",
            "run",
            "a",
            "-i",
            "--restart=Never",
            "--image=busybox:1.36",
            "--",
            "sh",
            "-c",
            FILL_FILES,
        ];
        let printed = output(podlab(folder.path(), &run), "");
        assert!(printed.contains(&format!("warning: {MESSAGE}")), "{printed}");
    }

    #[crate::harness::slow]
    #[test]
    fn the_plain_mode_names_the_way_back() {
        let folder = tempfile::tempdir().unwrap();
        let filler = run_filler().replace('$', "\\$");
        let lines = format!("wait 5s\n{filler}\nwait 15s\nrewind 16s\nget pod filler\n");
        let printed = output(podlab(folder.path(), &["play", "--plain", "hello-pod"]), &lines);
        assert!(printed.contains("Type `rewind 16s` to undo your last action"), "{printed}");
        assert!(printed.contains("NotFound"), "{printed}");
    }

    #[needs(kubectl)]
    #[test]
    fn serve_warns_and_keeps_answering() {
        let kubectl = real(Judge::Kubectl);
        let folder = tempfile::tempdir().unwrap();
        let arguments = [
            "serve",
            "--nodes",
            "1",
            "--like",
            "kubeadm",
            "--speed",
            "20",
            "--kubeconfig",
            "config",
        ];
        let mut command = podlab(folder.path(), &arguments);
        // glibc reserves address space for each thread otherwise.
        let mut server = command.env("MALLOC_ARENA_MAX", "1").spawn().unwrap();
        let mut stdout = BufReader::new(server.stdout.take().unwrap());
        stdout.read_line(&mut String::new()).unwrap();

        let run = |arguments: &[&str]| {
            let mut command = Command::new(&kubectl);
            command.args(["--kubeconfig", "config"]).args(arguments).current_dir(folder.path());
            command.env("HOME", folder.path()).output().unwrap().status.success()
        };
        let is_created =
            run(&["run", "filler", "--image=busybox:1.36", "--", "sh", "-c", FILL_FILES]);
        let mut warning = String::new();
        if is_created {
            BufReader::new(server.stderr.take().unwrap()).read_line(&mut warning).unwrap();
        }
        let is_deleted = run(&["delete", "pod", "filler", "--now"]);
        server.kill().unwrap();
        server.wait().unwrap();

        assert!(warning.contains(MESSAGE) && is_deleted, "{warning}");
    }
}
