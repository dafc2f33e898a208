//! `podlab kubectl`, timelines and this harness run the kubectl that learners type.

use std::fs;

use crate::harness::{NEW_CLUSTER, booted, kubectl, podlab};

const CONFIG_MAP: &str = "{apiVersion: v1, kind: ConfigMap, metadata: {name: c}}\n";

/// A lesson with the file `c.yaml` and this timeline.
fn lesson(timeline: &str) -> String {
    format!(
        "apiVersion: podlab.dev/v1
kind: Scenario
metadata: {{name: past}}
spec:
  title: A past
  files: {{c.yaml: '{}'}}
  timeline: {timeline}
  steps: [{{say: Look around.}}]
",
        CONFIG_MAP.trim()
    )
}

#[test]
fn podlab_kubectl_replaces_by_force() {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("c.yaml"), CONFIG_MAP).unwrap();

    let printed = podlab(folder.path(), "kubectl --in hello-pod -- replace --force -f c.yaml");

    assert_eq!(printed, (0, format!("configmap/c replaced\n{NEW_CLUSTER}")));
}

#[test]
fn podlab_kubectl_and_the_harness_are_the_user_of_the_shell() {
    let folder = tempfile::tempdir().unwrap();
    let (_, in_shell) = podlab(folder.path(), "sh --in hello-pod -c kubectl\tauth\twhoami");
    let (_, directly) = podlab(folder.path(), "kubectl --in hello-pod -- auth whoami");

    assert!(in_shell.contains("kubeadm:cluster-admins"), "{in_shell}");
    assert_eq!(directly, in_shell);
    assert_eq!(kubectl(&mut booted(1, 1, 10), "auth whoami"), in_shell);
}

#[test]
fn podlab_kubectl_reads_files_above_its_folder_and_says_what_it_does_not_write() {
    let folder = tempfile::tempdir().unwrap();
    let inner = folder.path().join("a/b");
    fs::create_dir_all(&inner).unwrap();
    fs::write(folder.path().join("c.yaml"), CONFIG_MAP).unwrap();

    let printed = podlab(&inner, "kubectl --in hello-pod -- create -f ../../c.yaml");
    assert_eq!(printed, (0, format!("configmap/c created\n{NEW_CLUSTER}")));

    for target in ["dump", "/tmp/dump"] {
        let line =
            format!("kubectl --in hello-pod -- cluster-info dump --output-directory={target}");
        let (code, printed) = podlab(&inner, &line);
        assert_eq!(code, 0, "{printed}");
        assert!(printed.contains(&format!("\"{target}/nodes.json\" was not written")), "{printed}");
    }
}

#[test]
fn a_timeline_runs_any_kubectl_command() {
    let folder = tempfile::tempdir().unwrap();
    let timeline =
        "[{at: -5s, run: [kubectl cluster-info dump, kubectl replace --force -f c.yaml]}]";
    fs::write(folder.path().join("past.yaml"), lesson(timeline)).unwrap();

    let printed = podlab(folder.path(), "kubectl --in past.yaml -- get configmap c -o name");

    assert_eq!(printed, (0, "configmap/c\n".to_owned()));
}

#[test]
fn a_timeline_neither_reads_nor_overwrites_the_file_that_the_learner_has_edited() {
    let folder = tempfile::tempdir().unwrap();
    let timeline = "[{at: 5s, run: [kubectl apply -f c.yaml]}]";
    fs::write(folder.path().join("past.yaml"), lesson(timeline)).unwrap();
    let script = "echo mine >c.yaml; sleep 10; kubectl get configmap c -o name; cat c.yaml";
    fs::write(folder.path().join("script"), script).unwrap();

    let printed = podlab(folder.path(), "sh --in past.yaml script");

    assert_eq!(printed, (0, "configmap/c\nmine\n".to_owned()));
}

#[test]
fn a_timeline_chooses_the_namespace_for_the_learner_and_for_its_own_commands() {
    let folder = tempfile::tempdir().unwrap();
    let timeline = "[{at: -9s, run: [kubectl config set-context --current --namespace=kube-public]}, \
        {at: -5s, run: [kubectl create -f c.yaml]}]";
    fs::write(folder.path().join("past.yaml"), lesson(timeline)).unwrap();

    let line = "kubectl --in past.yaml -- get configmap c -o jsonpath={.metadata.namespace}";

    assert_eq!(podlab(folder.path(), line), (0, "kube-public".to_owned()));
}
