//! A cluster whose controllers have done their work, and what tests ask of it.

use podlab_cluster::Cluster;

use super::{booted, kubectl, kubectl_with_stdin, wait};

/// A cluster in which these objects have been applied a minute ago.
#[track_caller]
pub(crate) fn settled_cluster(manifests: &str) -> Cluster {
    let mut cluster = booted(1, 3, 25);
    let applied = kubectl_with_stdin(&mut cluster, "apply -f -", Some(manifests));
    assert!(applied.lines().all(|line| line.ends_with(" created")), "{applied}");

    wait(&mut cluster, 60);
    cluster
}

/// No controller has a key that keeps being retried.
#[track_caller]
pub(crate) fn assert_no_failing_controllers(cluster: &Cluster) {
    for control_plane_node in cluster.control_plane_nodes() {
        for runner in control_plane_node.manager.1.runners() {
            let failing: Vec<_> =
                runner.failing().map(|(key, times)| format!("{} {times}x", key.path())).collect();
            assert!(
                failing.is_empty(),
                "{} keeps failing: {failing:?}",
                runner.controller().name()
            );
        }
    }
}

/// Asserts that the output contains each of `wanted`, with whitespace normalized.
#[track_caller]
pub(crate) fn assert_output(cluster: &mut Cluster, line: &str, wanted: &[&str]) {
    let output = kubectl(cluster, line);
    let plain = output.split_whitespace().collect::<Vec<_>>().join(" ");
    for wanted in wanted {
        assert!(plain.contains(wanted), "kubectl {line}\nwanted: {wanted}\n{output}");
    }
}
