//! Finds where the cluster does not match what podlab has assumed of it, or what the file intends.

use podlab_cluster::{Cluster, stand_ins};
use podlab_engine::SortedMap;
use podlab_model::{Kind, ObjectKey};
use podlab_scenario::assumptions::{OutdatedCall, assumed_calls, outdated_call, visitors};
use podlab_scenario::experiment::is_late_quota;
use podlab_scenario::format::ScenarioSpec;

use crate::account::{Act, Warning};
use crate::board::is_exceeded;
use crate::recorder::{Backend, cause_of};

/// What podlab's traffic rests on. It is chosen at the start, and does not follow later changes.
#[derive(Clone)]
pub(crate) struct Model {
    /// The visited Services that are open to the outside.
    entrances: Vec<ObjectKey>,
    outdated: Option<OutdatedCall>,
}

impl Model {
    pub(super) fn of(cluster: &Cluster) -> Self {
        let open = visitors::entrances(cluster);
        let visited = cluster
            .loads()
            .iter()
            .filter_map(|load| Some(load.spec.route.as_ref()?.service.clone()));
        Self {
            entrances: visited.filter(|key| open.contains(key)).collect(),
            outdated: outdated_call(cluster),
        }
    }

    /// Notes what the commands of an act have changed about it.
    pub(super) fn follow(&mut self, cluster: &Cluster, act: &mut Act) {
        let old = std::mem::replace(self, Self::of(cluster));
        act.outdates_model = old.entrances.iter().any(|key| !self.entrances.contains(key));

        match self.outdated.clone().filter(|_| self.outdated != old.outdated) {
            Some(OutdatedCall { workload, setting, leads_to_service: true }) => {
                act.warning = Some(Warning::OutdatedCall { workload: workload.name, setting });
            }
            Some(_) => act.outdates_model = true,
            None => {}
        }
    }
}

/// `cluster` is the file's before its timeline.
pub(super) fn warnings_at_start(spec: &ScenarioSpec, cluster: &Cluster) -> Vec<Warning> {
    let mut warnings = Vec::new();
    for (index, manifest) in spec.manifests.iter().enumerate() {
        let metadata = &manifest["metadata"];
        let Some(name) =
            metadata["name"].as_str().filter(|_| is_late_quota(&spec.manifests, index))
        else {
            continue;
        };
        let key = ObjectKey::new(
            Kind::ResourceQuota,
            metadata["namespace"].as_str().unwrap_or("default"),
            name,
        );
        if cluster.object(&key).is_some_and(|quota| is_exceeded(&quota.to_value())) {
            warnings.push(Warning::LateQuota(key.name));
        }
    }

    for call in assumed_calls(cluster).into_iter().filter(|call| call.callee.failed_at_start) {
        let cause = cause_of(cluster, &call.request());
        warnings.push(Warning::UnansweredCall {
            workload: call.workload.name,
            service: call.callee.service,
            cause,
        });
    }
    warnings
}

/// Whether requests reach a placeholder with a call that failed at the start.
pub(super) fn lacks_call(cluster: &Cluster, backends: &SortedMap<ObjectKey, Backend>) -> bool {
    let conducts = stand_ins::assumed(cluster).unwrap_or_default();
    let mut reached = backends.iter().filter(|(_, backend)| backend.is_reached);
    reached.any(|(key, _)| {
        conducts.iter().any(|conduct| {
            conduct.workload == key.name
                && conduct.namespace == key.namespace
                && conduct.calls.iter().any(|callee| callee.failed_at_start)
        })
    })
}
