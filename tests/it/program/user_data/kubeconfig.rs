//! `podlab serve --kubeconfig FILE` shares the file with the user's real clusters.

use std::fs;
use std::io::{BufRead, BufReader};
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::Path;
use std::process::{Child, Command, Stdio};

use serde_json::{Value, json};

use super::{LESSON, folder_with, names, read, send_signal};
use crate::harness::{Judge, isolated, needs, podlab, program, real, slow};

/// Its user has the name that podlab's has in a file of its own.
const WORK: &str = "\
# The real thing.
apiVersion: v1
kind: Config
current-context: work
clusters:
  - {name: work, cluster: {server: 'https://work.invalid', colour: blue}}
users:
  - {name: kubernetes-admin, user: {token: precious}}
contexts:
  - {name: work, context: {cluster: work, user: kubernetes-admin}}
unknown: [1, 2]
";
const CONTEXT: &str = "kubernetes-admin@podlab";

/// Killed when it is dropped.
struct Served(Child);

impl Served {
    fn start(folder: &Path) -> Self {
        let mut command = isolated(program());
        command.args(["serve", "flag.yaml", "--kubeconfig", "kube/config"]).current_dir(folder);
        let mut child = command.stdin(Stdio::null()).stdout(Stdio::piped()).spawn().unwrap();

        let first = BufReader::new(child.stdout.as_mut().unwrap()).lines().next();
        let served = Self(child);
        assert_eq!(first.unwrap().unwrap(), "ready");
        served
    }

    fn stop(mut self, signal: &str) {
        send_signal(signal, self.0.id());
        assert!(self.0.wait().unwrap().success());
    }
}

impl Drop for Served {
    fn drop(&mut self) {
        self.0.kill().unwrap();
        self.0.wait().unwrap();
    }
}

fn folder_with_config(text: impl AsRef<[u8]>) -> tempfile::TempDir {
    let folder = folder_with(LESSON);
    fs::create_dir(folder.path().join("kube")).unwrap();
    let file = folder.path().join("kube/config");
    fs::write(&file, text).unwrap();
    fs::set_permissions(&file, fs::Permissions::from_mode(0o644)).unwrap();
    folder
}

fn mode(path: &Path) -> u32 {
    path.metadata().unwrap().permissions().mode() & 0o777
}

fn config(folder: &Path) -> Value {
    podlab_model::yaml::read("config", &read(folder.join("kube/config"))).unwrap().remove(0).value
}

fn entries(config: &Value, list: &str) -> Vec<String> {
    config[list]
        .as_array()
        .unwrap()
        .iter()
        .map(|entry| entry["name"].as_str().unwrap().to_owned())
        .collect()
}

fn assert_is_as_before(folder: &Path) {
    assert_eq!(read(folder.join("kube/config")), WORK);
    assert_eq!(names(&folder.join("kube")), ["config"]);
    assert_ne!(mode(&folder.join("kube/config")) & 0o040, 0, "the group can read it again");
}

#[test]
fn the_cluster_is_added_and_afterwards_the_file_is_as_before() {
    let folder = folder_with(LESSON);
    let real = folder.path().join("dotfiles");
    fs::write(&real, WORK).unwrap();
    fs::set_permissions(&real, fs::Permissions::from_mode(0o640)).unwrap();
    fs::create_dir(folder.path().join("kube")).unwrap();
    symlink("../dotfiles", folder.path().join("kube/config")).unwrap();

    for signal in ["TERM", "INT"] {
        let served = Served::start(folder.path());
        let merged = config(folder.path());
        assert_eq!(merged["current-context"], CONTEXT);
        assert_eq!(entries(&merged, "users"), ["kubernetes-admin", CONTEXT]);
        assert_eq!(merged["users"][0]["user"], json!({"token": "precious"}));
        assert_eq!(merged["clusters"][0]["cluster"]["colour"], "blue");
        assert_eq!(merged["unknown"], json!([1, 2]));
        assert_eq!(mode(&real), 0o600);

        served.stop(signal);
        assert_is_as_before(folder.path());
        assert!(folder.path().join("kube/config").is_symlink());
        assert_eq!(mode(&real), 0o640);
        assert_eq!(names(folder.path()), ["dotfiles", "flag.yaml", "kube"]);
    }
}

#[needs(kubectl)]
#[test]
fn what_kubectl_has_changed_meanwhile_stays() {
    let kubectl = real(Judge::Kubectl);
    let folder = folder_with_config(WORK);
    let served = Served::start(folder.path());

    for line in [
        "get namespace default",
        "config set-context --current --namespace=shop",
        "config rename-context kubernetes-admin@podlab play",
        "config set-credentials jane --token=new",
    ] {
        let mut command = Command::new(&kubectl);
        command.args(line.split(' ')).env("KUBECONFIG", "kube/config").env("HOME", folder.path());
        let output = command.current_dir(folder.path()).output().unwrap();
        assert!(output.status.success(), "{line}: {output:?}");
    }
    served.stop("TERM");

    let left = config(folder.path());
    assert_eq!(left["current-context"], "work");
    assert_eq!(entries(&left, "users"), ["jane", "kubernetes-admin"]);
    assert_eq!([entries(&left, "clusters"), entries(&left, "contexts")], [["work"], ["work"]]);
}

#[test]
fn two_podlabs_share_a_file_and_the_first_may_end_first() {
    let folder = folder_with_config(WORK);
    let first = Served::start(folder.path());
    let second = Served::start(folder.path());
    assert_eq!(entries(&config(folder.path()), "clusters"), ["work", "podlab", "podlab-2"]);

    first.stop("TERM");
    assert_eq!(entries(&config(folder.path()), "clusters"), ["work", "podlab-2"]);
    assert_eq!(config(folder.path())["current-context"], "kubernetes-admin@podlab-2");
    assert_eq!(mode(&folder.path().join("kube/config")), 0o600);

    second.stop("TERM");
    assert_is_as_before(folder.path());
}

#[test]
fn what_a_killed_podlab_has_left_goes_with_the_next() {
    let folder = folder_with_config(WORK);
    drop(Served::start(folder.path()));

    let next = Served::start(folder.path());
    assert_eq!(entries(&config(folder.path()), "contexts"), ["work", CONTEXT]);
    next.stop("TERM");
    assert_is_as_before(folder.path());
}

#[test]
fn a_new_file_is_private_and_goes_at_the_end() {
    let folder = folder_with(LESSON);
    let served = Served::start(folder.path());
    assert_eq!(entries(&config(folder.path()), "users"), ["kubernetes-admin"]);
    assert_eq!(
        folder.path().join("kube/config").metadata().unwrap().permissions().mode() & 0o777,
        0o600
    );

    served.stop("TERM");
    assert!(names(&folder.path().join("kube")).is_empty());
}

#[test]
fn a_file_that_is_no_kubeconfig_is_left_alone() {
    for bytes in
        [&b"clusters: [\n"[..], b"kind: Pod\n", b"my notes\n", b"clusters: 3\n", b"\xc3\x28"]
    {
        let folder = folder_with_config(bytes);
        let (code, output) = podlab(folder.path(), "serve flag.yaml --kubeconfig kube/config");
        assert!(code == 2 && output.contains("kube/config was not changed"), "{output}");
        assert_eq!(fs::read(folder.path().join("kube/config")).unwrap(), bytes);
        assert_eq!(names(&folder.path().join("kube")), ["config"]);
    }
}

#[slow]
#[test]
fn a_file_that_kubectl_has_locked_is_left_alone() {
    let folder = folder_with_config(WORK);
    fs::write(folder.path().join("kube/config.lock"), "").unwrap();

    let (code, output) = podlab(folder.path(), "serve flag.yaml --kubeconfig kube/config");
    assert!(code == 2 && output.contains("config.lock indicates that another program"), "{output}");
    fs::remove_file(folder.path().join("kube/config.lock")).unwrap();
    assert_is_as_before(folder.path());
}
