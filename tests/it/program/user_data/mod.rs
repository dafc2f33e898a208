//! Nothing of the user's is lost: not to podlab's own files, to a second podlab, to a full disk, or
//! to the way podlab ends.

#[cfg(unix)]
mod crashes;
#[cfg(unix)]
mod endings;
#[cfg(unix)]
mod experiments;
#[cfg(unix)]
mod files;
#[cfg(unix)]
mod history;
#[cfg(unix)]
mod kubeconfig;
#[cfg(unix)]
mod leaving;
#[cfg(unix)]
mod manifests;
mod pasting;
mod progress;

use std::fs;
use std::path::Path;

use podlab_engine::Sort;

/// A lesson that starts at once and is solved by `create configmap flag`.
const LESSON: &str = "\
apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: flag}
spec:
  title: Raise the flag
  cluster: {controlPlanes: 1, nodes: [{name: node, count: 1}]}
  settle: 0s
  steps:
  - say: Make the flag.
    goal:
      title: The flag exists
      expr: exists('ConfigMap', 'default', 'flag')
";

/// A data folder with the lesson in it, as `flag.yaml`.
fn folder_with(lesson: &str) -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("flag.yaml"), lesson).unwrap();
    folder
}

fn names(folder: &Path) -> Vec<String> {
    let entries = fs::read_dir(folder).unwrap();
    let mut names: Vec<String> =
        entries.map(|entry| entry.unwrap().file_name().display().to_string()).collect();
    names.stable_sort();
    names
}

fn read(path: impl AsRef<Path>) -> String {
    fs::read_to_string(path).unwrap()
}

#[cfg(unix)]
fn send_signal(name: &str, process: u32) {
    let sent =
        std::process::Command::new("sh").args(["-c", &format!("kill -{name} {process}")]).status();
    assert!(sent.unwrap().success());
}
