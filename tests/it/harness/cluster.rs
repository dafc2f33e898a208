//! A cluster in this process: booting it, letting time pass, and typing kubectl commands.

use std::sync::Arc;

use podlab_apiserver::Standalone;
use podlab_cluster::{Cluster, ClusterSpec, Input, NodePool};
use podlab_engine::trace::Recording;
use podlab_engine::{Seed, SimDuration, SimTime};
use podlab_machine::Catalogue;

use super::memo::Memo;

/// Longer than the 60 seconds after which an API server gives up on a request.
const COMMAND_TIMEOUT: SimDuration = SimDuration::from_secs(90);

/// A cluster with seed 1, `seconds` after it was switched on. Its control plane does not show as
/// nodes.
pub(crate) fn booted(control_planes: u32, nodes: u32, seconds: u64) -> Cluster {
    booted_with(control_planes, nodes, seconds, |_| ())
}

/// Like [`booted`], with `set_up` applied to the spec.
pub(crate) fn booted_with(
    control_planes: u32,
    nodes: u32,
    seconds: u64,
    set_up: impl FnOnce(&mut ClusterSpec),
) -> Cluster {
    let mut spec = ClusterSpec {
        control_planes,
        control_plane_nodes: false,
        nodes: vec![NodePool { count: nodes, ..NodePool::default() }],
        ..ClusterSpec::default()
    };
    set_up(&mut spec);
    boot(spec, 1, seconds)
}

/// A cluster `seconds` after it was switched on. Booting is most of the work of a short test, so
/// tests that ask for the same cluster get clones of one.
pub(crate) fn boot(spec: ClusterSpec, seed: u64, seconds: u64) -> Cluster {
    static BOOTED: Memo<Cluster> = Memo::new();

    BOOTED.get(&format!("{seed} {seconds} {spec:?}"), || {
        let catalogue = Arc::new(Catalogue::built_in().unwrap());
        let mut cluster = Cluster::boot(spec, catalogue, Seed(seed), Recording::On).unwrap();
        wait(&mut cluster, seconds);
        cluster
    })
}

/// An API server with its bootstrap objects and no other component.
pub(crate) fn api_server(now: SimTime) -> Standalone {
    static STARTED: Memo<Standalone> = Memo::new();

    STARTED.get(&now.as_micros().to_string(), || Standalone::new(now))
}

pub(crate) fn wait(cluster: &mut Cluster, seconds: u64) {
    cluster.run_until(cluster.now() + SimDuration::from_secs(seconds));
}

/// Fails the test if twenty minutes are not enough.
#[track_caller]
pub(crate) fn wait_until(cluster: &mut Cluster, is_reached: impl Fn(&Cluster) -> bool) {
    let end = cluster.now() + SimDuration::from_secs(1_200);
    while !is_reached(cluster) {
        assert!(cluster.now() < end, "it never happened");
        cluster.run_until(cluster.now() + SimDuration::from_millis(100));
    }
}

/// What a command prints, errors too.
#[must_use = "look at the output, or call `kubectl_ok`"]
pub(crate) fn kubectl(cluster: &mut Cluster, line: &str) -> String {
    kubectl_with_stdin(cluster, line, None)
}

#[must_use = "look at the output, or call `apply_ok`"]
pub(crate) fn kubectl_with_stdin(cluster: &mut Cluster, line: &str, stdin: Option<&str>) -> String {
    run(cluster, line, stdin).text
}

/// Runs a command that sets a test up. If it fails, so does the test.
#[track_caller]
pub(crate) fn kubectl_ok(cluster: &mut Cluster, line: &str) {
    let outcome = run(cluster, line, None);
    assert_eq!(outcome.code, Some(0), "kubectl {line}\n{}", outcome.text);
}

/// Applies manifests that set a test up. If one is refused, the test fails.
#[track_caller]
pub(crate) fn apply_ok(cluster: &mut Cluster, manifests: &str) {
    let outcome = run(cluster, "apply -f -", Some(manifests));
    assert_eq!(outcome.code, Some(0), "{manifests}\n{}", outcome.text);
}

struct Outcome {
    /// `None` if the command has not ended in time.
    code: Option<i32>,
    text: String,
}

fn run(cluster: &mut Cluster, line: &str, stdin: Option<&str>) -> Outcome {
    // Every command takes steps, so no two get the same number.
    let invocation = cluster.steps() + 1;
    cluster.submit(Input::Kubectl {
        invocation,
        line: line.to_owned(),
        files: Arc::default(),
        stdin: stdin.map(str::to_owned),
    });

    let end = cluster.now() + COMMAND_TIMEOUT;
    while cluster.outcome_of(invocation).is_none() && cluster.now() < end {
        assert!(cluster.step());
    }

    match cluster.outcome_of(invocation) {
        Some((code, text)) => Outcome { code: Some(code), text: text.to_owned() },
        None => Outcome { code: None, text: "(no answer)\n".to_owned() },
    }
}
