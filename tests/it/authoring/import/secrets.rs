//! The password in a user's folder gets into no report and no saved file, and names stay readable.

use std::fs::{self, File};

use tempfile::TempDir;

use super::check::folder;
use crate::harness::{isolated, podlab, program, slow};

const KUSTOMIZATION: &str = "resources: [a.yaml]\nsecretGenerator: [{name: login, envs: [.env]}]";
const PASSWORD: &str = "hunter2-of-the-shop";

/// A Deployment that is named like the user in its Secret, and runs a script.
fn application(password: &str, script: &str) -> TempDir {
    let deployment = format!(
        "apiVersion: apps/v1
kind: Deployment
metadata: {{name: postgres}}
spec:
  selector: {{matchLabels: {{app: postgres}}}}
  template:
    metadata: {{labels: {{app: postgres}}}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - {{name: postgres, image: busybox, command: [sh, -c, '{script}'], envFrom: [{{secretRef: {{name: login}}}}]}}
"
    );
    let variables = format!(
        "username=postgres\npassword={password}\nurl=postgres://postgres:{password}@postgres:5432\n"
    );
    folder(&[
        ("a.yaml", &deployment),
        ("kustomization.yaml", KUSTOMIZATION),
        (".env", &variables),
        (".gitignore", ".env"),
    ])
}

fn has_password(text: &str) -> bool {
    text.contains("hunter2") || text.contains("aHVudGVy")
}

#[slow]
#[test]
fn check_masks_a_logged_password_and_no_name() {
    for (password, script, masked) in [
        (PASSWORD, "echo using $password; exit 1", "using ***"),
        (PASSWORD, "echo $password; exit 1", "***"),
        ("postgres", "echo the password is $password; exit 1", "the password is ***"),
    ] {
        let data = application(password, script);
        for line in ["check app", "check app -o json"] {
            let (code, printed) = podlab(data.path(), line);
            assert!(code == 1 && printed.contains(masked) && !has_password(&printed), "{printed}");
            assert!(
                printed.contains("deployment/postgres") && !printed.contains("/***"),
                "{printed}"
            );
        }
    }
}

#[slow]
#[test]
fn a_repair_names_a_workload_that_is_called_like_a_value_of_a_secret() {
    let experiment = "apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: day}
spec:
  manifests: [app/]
  timeline: [{at: 1s, break: pending, for: 10s}, {at: 1m, run: [kubectl get pods]}]";

    for password in [PASSWORD, "postgres"] {
        let data = application(password, "sleep 1d");
        fs::write(data.path().join("day.yaml"), experiment).unwrap();
        let (code, printed) = podlab(data.path(), "run day.yaml --events");
        assert!(
            code == 0 && printed.contains("deployment/postgres") && !printed.contains("***"),
            "{printed}"
        );
    }
}

#[slow]
#[test]
fn a_failure_that_is_saved_after_a_change_refers_to_the_files_and_repeats_the_change() {
    let data = application(PASSWORD, &format!("[ $password = {PASSWORD} ] && sleep 1d"));
    let typed = data.path().join("typed");
    // After this change, the folder's files no longer build the cluster.
    let change = "kubectl create configmap extra\nsleep 2\n";
    let saving = "fault sigterm\nsleep 60\nsave\nsleep 1\nsave sigterm-1.yaml\n";
    fs::write(&typed, [change, saving].concat()).unwrap();
    let played = isolated(program())
        .args(["play", "--plain", "--from", "app", "--lang", "en"])
        .current_dir(data.path())
        .env("PODLAB_DATA", data.path())
        .stdin(File::open(typed).unwrap())
        .output();
    let told = String::from_utf8(played.unwrap().stdout).unwrap();

    let saved = fs::read_to_string(data.path().join("app/sigterm-1.yaml")).expect(&told);
    assert!(!has_password(&saved) && !saved.contains(".env"), "{saved}");
    assert!(
        saved.contains("kubectl create configmap extra") && !saved.contains("busybox"),
        "{saved}"
    );

    let (code, printed) = podlab(data.path(), "run app/sigterm-1.yaml");
    assert!(
        code == 0 && printed.contains("137") && !printed.contains("Already broken"),
        "{printed}"
    );
}
