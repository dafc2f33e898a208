//! ControllerRevisions whose names or numbers collide.

use super::{apply, cluster_with, workload};
use crate::harness::{kubectl, kubectl_ok, wait};

#[test]
fn a_taken_name_counts_as_a_collision() {
    for kind in ["DaemonSet", "StatefulSet"] {
        let manifest = workload("apps/v1", kind, "a", "selector: {matchLabels: {app: a}}");
        let mut cluster = cluster_with(&manifest);
        let name =
            kubectl(&mut cluster, "get controllerrevisions -o jsonpath={.items[0].metadata.name}");
        kubectl_ok(&mut cluster, &format!("delete {kind} a"));
        wait(&mut cluster, 40);
        let other = format!(
            "apiVersion: apps/v1\nkind: ControllerRevision\nmetadata: {{name: {name}}}\ndata: {{a: b}}\n"
        );
        apply(&mut cluster, &(other + &manifest));
        assert_eq!(
            kubectl(&mut cluster, &format!("get {kind} a -o jsonpath={{.status.collisionCount}}")),
            "1"
        );
        assert_eq!(kubectl(&mut cluster, "get pods -o jsonpath={..phase}"), "Running");
    }
}

#[test]
fn of_equal_revisions_the_older_goes_first_and_then_the_lower_name() {
    let revision = |name: &str| {
        format!(
            "---\napiVersion: apps/v1\nkind: ControllerRevision\nmetadata: {{name: {name}, labels: {{app: a, old: x}}}}\n\
             revision: 1\ndata: {{a: {name}}}\n"
        )
    };
    let mut cluster = cluster_with(&revision("z"));
    apply(&mut cluster, &(revision("c") + &revision("b")));
    apply(
        &mut cluster,
        &workload("apps/v1", "StatefulSet", "a", "selector: {matchLabels: {app: a}}"),
    );
    for (limit, kept) in [(2, "b c"), (1, "c")] {
        kubectl_ok(
            &mut cluster,
            &format!(r#"patch statefulset a -p '{{"spec": {{"revisionHistoryLimit": {limit}}}}}'"#),
        );
        wait(&mut cluster, 2);
        assert_eq!(
            kubectl(
                &mut cluster,
                "get controllerrevisions -l old -o jsonpath={.items[*].metadata.name}"
            ),
            kept
        );
    }
}
