//! Compares the simulated cluster with the dump.

use std::fmt;

use serde_json::Value;

use podlab_cluster::Cluster;
use podlab_engine::SortedMap;
use podlab_scenario::snapshot::PodState;

use crate::dump::{Dump, Key};
use crate::json::{self, text};
use crate::symptom::Examiner;
use crate::workloads::{self, Workload};

const ABSENT: &str = "absent";

pub(crate) struct Difference {
    pub(crate) key: Key,
    dumped: String,
    simulated: String,
    /// Whether a program that podlab makes up could behave as the workload should.
    pub(crate) may_be_imitated: bool,
}

impl fmt::Display for Difference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: was {}; here {}", self.key, self.dumped, self.simulated)
    }
}

pub(crate) fn differences(
    dump: &Dump,
    dumped: &[Workload<'_>],
    cluster: &Cluster,
) -> Vec<Difference> {
    let simulation = Dump::of_cluster(cluster);
    let simulated = workloads::gather(&simulation);
    let simulated: SortedMap<&Key, &Workload<'_>> =
        simulated.iter().map(|it| (&it.key, it)).collect();
    let examiner = Examiner::of_dump(dump);
    let has_pods = dump.has_pod_states();

    let mut differences = Vec::new();
    let mut compare = |key: &Key, dumped: String, simulated: Option<String>| {
        let simulated = simulated.unwrap_or_else(|| ABSENT.to_owned());
        if dumped != simulated {
            differences.push(Difference {
                key: key.clone(),
                dumped,
                simulated,
                may_be_imitated: true,
            });
        }
    };

    for workload in dumped.iter().filter(|_| has_pods) {
        let other = simulated.get(&workload.key);
        let was = pod_states(workload, examiner);
        let is = other.map(|it| pod_states(it, Examiner::of_simulation()));

        match other
            .and_then(|other| moved_pod(workload, other))
            .filter(|_| is.as_ref() == Some(&was))
        {
            Some(pod) => compare(
                &workload.key,
                format!("with the Pod {pod}"),
                Some("it is replaced".to_owned()),
            ),
            None => compare(&workload.key, was, is),
        }
    }

    for (key, object) in &dump.objects {
        let is_judged_by_pods =
            has_pods && key.kind != "Job" && workloads::KINDS.contains(&key.kind.as_str());
        if let Some(was) = state(object).filter(|_| !is_judged_by_pods) {
            compare(key, was, simulation.objects.get(key).and_then(state));
        }
    }
    differences
}

/// The workloads whose Pods are in other states than in `original`, the cluster of the same
/// manifests with their own values.
pub(crate) fn effects_of_placeholders(original: &Cluster, cluster: &Cluster) -> Vec<Difference> {
    let examiner = Examiner::of_simulation();
    let simulation = Dump::of_cluster(cluster);
    let simulated = workloads::gather(&simulation);
    let mut states: SortedMap<&Key, String> =
        simulated.iter().map(|it| (&it.key, pod_states(it, examiner))).collect();

    let original = Dump::of_cluster(original);
    let differences = workloads::gather(&original).into_iter().filter_map(|workload| {
        let dumped = pod_states(&workload, examiner);
        let simulated = states.remove(&workload.key).unwrap_or_else(|| ABSENT.to_owned());

        // Manifests show no symptoms, so what is made up for them is always healthy.
        let is_well = |pod| matches!(examiner.state(pod), PodState::Ready | PodState::Succeeded);
        let may_be_imitated = workload.pods().all(is_well);
        (dumped != simulated).then_some(Difference {
            key: workload.key,
            dumped,
            simulated,
            may_be_imitated,
        })
    });
    differences.collect()
}

/// `3 Ready, 1 ImagePullBackOff`.
pub(crate) fn pod_states(workload: &Workload<'_>, examiner: Examiner) -> String {
    let mut counts: SortedMap<PodState, usize> = SortedMap::new();
    for pod in workload.pods() {
        *counts.entry(examiner.state(pod)).or_default() += 1;
    }

    let counts: Vec<String> =
        counts.iter().map(|(state, count)| format!("{count} {state:?}")).collect();
    if counts.is_empty() { "without Pods".to_owned() } else { counts.join(", ") }
}

/// A Pod that was on a node, and is not there in the simulation.
fn moved_pod<'d>(dumped: &Workload<'d>, simulated: &Workload<'_>) -> Option<&'d str> {
    let is_kept = |pod: &Value| {
        simulated.pods().any(|it| {
            json::name(it) == json::name(pod) && it["spec"]["nodeName"] == pod["spec"]["nodeName"]
        })
    };
    dumped.pods().find(|pod| pod["status"]["phase"] == "Running" && !is_kept(pod)).map(json::name)
}

/// `None` for an object whose state is not compared, or not known.
fn state(object: &Value) -> Option<String> {
    let status = object.get("status").filter(|it| json::fields(it).next().is_some())?;
    let count = |field: &str| status[field].as_u64().unwrap_or(0);
    let is_true = |condition: &str| json::condition(object, condition)["status"] == "True";

    Some(match text(&object["kind"]) {
        "Node" => {
            let cordon = if object["spec"]["unschedulable"] == true { " and cordoned" } else { "" };
            format!("{}{cordon}", if is_true("Ready") { "Ready" } else { "NotReady" })
        }
        "Job" => ["Complete", "Failed"]
            .into_iter()
            .find(|end| is_true(end))
            .unwrap_or("unfinished")
            .to_owned(),
        "PersistentVolumeClaim" => status["phase"].as_str()?.to_owned(),
        "PodDisruptionBudget" if status["observedGeneration"].is_number() => {
            format!("allowing {}", count("disruptionsAllowed"))
        }
        "Deployment" | "StatefulSet" if status["observedGeneration"].is_number() => {
            format!("{} of {} Ready", count("readyReplicas"), count("replicas"))
        }
        _ => return None,
    })
}
