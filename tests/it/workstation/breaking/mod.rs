//! Whatever a learner types, the cluster breaks and podlab does not.

mod numbers;

use std::sync::Arc;

use podlab_scenario::load::load;
use podlab_scenario::{Command, Run};

const SCENARIO: &str = include_str!("small.yaml");

/// Runs the commands behind `$ ` in a small cluster and compares what they print with the lines
/// below them. A command that has `# quiet` behind it must succeed, and its output is left out.
#[track_caller]
fn assert_transcript(transcript: &str) {
    let mut run = Run::open(Arc::new(load("small.yaml", SCENARIO).unwrap()), 1).unwrap();

    let mut printed = String::new();
    for line in transcript.lines().filter_map(|line| line.strip_prefix("$ ")) {
        run.run(&Command::parse(line.trim_end_matches("# quiet")).unwrap());
        let entry = run.transcript().last().unwrap();

        printed += &format!("$ {line}\n");
        if line.ends_with("# quiet") {
            assert_eq!(entry.code, 0, "{line}: {}", entry.output);
        } else {
            printed.extend(entry.output.lines().flat_map(|line| [line.trim_end(), "\n"]));
        }
    }
    assert!(printed == transcript, "the transcript is\n{printed}");
}

#[test]
fn a_scheduler_without_rights_leaves_a_pod_pending_and_its_event_is_dropped() {
    assert_transcript(
        "\
$ kubectl delete clusterrolebinding system:kube-scheduler # quiet
$ kubectl run a --image=nginx # quiet
$ wait 30s
$ kubectl get pod a -o custom-columns=STATUS:.status.phase,NODE:.spec.nodeName
STATUS    NODE
Pending   <none>
$ kubectl get events --field-selector involvedObject.name=a
No resources found in default namespace.
",
    );
}

#[test]
fn no_component_needs_its_rights_to_leave_podlab_running() {
    assert_transcript(
        "\
$ kubectl create deployment web --image=nginx # quiet
$ wait 5s
$ export KUBECONFIG=/etc/podlab/admin.conf # quiet
$ kubectl delete clusterrolebindings --all # quiet
$ kubectl scale deployment web --replicas=2 # quiet
$ fault NodeDown node-1
$ wait 1m
$ kubectl get deployment web -o jsonpath={.status.replicas}
1
",
    );
}
