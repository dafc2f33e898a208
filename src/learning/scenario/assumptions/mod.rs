//! The one model that podlab makes of an application before any failure.
//!
//! [`visitors`] come from outside, stand-ins make the `calls` that their settings name, and databases
//! get [`markers`] by which a loss of data is measured. `surroundings` has what the cluster needs.

mod calls;
pub mod markers;
mod mentions;
mod routes;
mod surroundings;
pub mod visitors;

use std::collections::BTreeMap;
use std::sync::Arc;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use podlab_cluster::{Cluster, stand_ins};
use podlab_engine::{SimDuration, Sort, SortedMap};
use podlab_machine::runtime::stand_in::{Conduct, has_served};
use podlab_model::core::Container;
use podlab_model::{Kind, Meta, ObjectKey, Pod, suggest};

use crate::failure::{instance_of, is_pod_of_application, workload_of};
use crate::format::Duration;
pub use calls::{AssumedCall, OutdatedCall, assumed_calls, outdated_call};
pub use surroundings::{QUOTA_NAME, address_pool, quota_arguments, supply};
pub(crate) use surroundings::{quota_manifest, spread_dns, spread_ingress};

/// Few real servers listen at once. The figure is podlab's own.
const START_TIME: SimDuration = SimDuration::from_secs(2);
const START_TIME_MAX: SimDuration = SimDuration::from_secs(600);

/// How the placeholders of one workload behave.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Correction {
    /// The Services that it needs for each request, such as `[db, "cache.shop:6379"]`. Without it,
    /// those that its settings name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub calls: Option<Vec<String>>,
    /// The Services that its settings name, but that it does not need for each request.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub skip_calls: Vec<String>,
    /// How long a new container takes until it listens; 2s when absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub starts_after: Option<Duration>,
}

/// What is wrong with an entry of `spec.workloads`.
#[derive(Debug)]
pub(crate) struct Mistake {
    pub(crate) workload: String,
    pub(crate) message: String,
}

/// A workload of the application that is meant to keep running.
struct Member<'a> {
    key: ObjectKey,
    /// Those that are ready stand first. There is at least one.
    pods: Vec<Arc<Pod>>,
    stand_ins: Vec<Container>,
    /// With its name in the file.
    correction: Option<(&'a String, &'a Correction)>,
}

/// Does for a cluster that is no experiment's what an experiment does before it starts.
///
/// # Errors
/// When a command for that is refused.
pub fn prepare(cluster: &mut Cluster) -> Result<(), String> {
    if stand_ins::assumed(cluster).is_some() {
        return Ok(());
    }
    surroundings::spread_add_ons(cluster)?;
    make(cluster, &BTreeMap::new()).map_err(|it| it.message)
}

/// Lets the stand-ins answer without their calls, so that a workload can be measured alone.
pub fn drop_calls(cluster: &mut Cluster) {
    let Some(conducts) = stand_ins::assumed(cluster) else { return };
    let alone = conducts.iter().map(|it| Conduct { calls: Vec::new(), ..it.clone() }).collect();
    stand_ins::assume(cluster, alone);
}

pub(crate) fn make(
    cluster: &mut Cluster,
    corrections: &BTreeMap<String, Correction>,
) -> Result<(), Mistake> {
    let mut members = members(cluster);
    for (name, correction) in corrections {
        let mistake = |message| Mistake { workload: name.clone(), message };
        if correction.starts_after.is_some_and(|it| it.0 > START_TIME_MAX) {
            return Err(mistake(format!("`startsAfter` is at most {START_TIME_MAX}")));
        }
        let index = corrected(&members, name).map_err(mistake)?;
        members[index].correction = Some((name, correction));
    }

    let mut conducts = Vec::from_iter(members.iter().map(Member::conduct));
    calls::add(cluster, &members, &mut conducts)?;
    members.iter().zip(&conducts).try_for_each(|(member, conduct)| member.check_skips(conduct))?;
    conducts.retain(|it| !it.images.is_empty());
    stand_ins::assume(cluster, conducts);
    markers::store(cluster);
    Ok(())
}

fn members<'a>(cluster: &Cluster) -> Vec<Member<'a>> {
    let mut by_workload: SortedMap<ObjectKey, Vec<Arc<Pod>>> = SortedMap::new();
    for pod in cluster.all::<Pod>() {
        if pod.is_active() && !pod.metadata.is_terminating() && is_pod_of_application(cluster, &pod)
        {
            by_workload.entry(workload_of(&pod)).or_default().push(pod);
        }
    }

    let mut members = Vec::new();
    for (key, mut pods) in by_workload.into_iter().filter(|(key, _)| key.kind != Kind::Job) {
        pods.stable_sort_by_key(|pod| !pod.is_ready());
        let containers = pods[0].spec.containers.iter();
        let stand_ins =
            containers.filter(|it| instance_of(cluster, &pods[0], it).is_some_and(has_served));
        members.push(Member {
            key,
            stand_ins: stand_ins.cloned().collect(),
            pods,
            correction: None,
        });
    }
    members
}

/// The index of the member that an entry of `spec.workloads` is about.
fn corrected(members: &[Member<'_>], name: &str) -> Result<usize, String> {
    let is_named = |key: &ObjectKey| {
        *key.name == *name || name.split_once('/') == Some((&key.namespace, &key.name))
    };
    match Vec::from_iter((0..members.len()).filter(|it| is_named(&members[*it].key)))[..] {
        [index] if members[index].stand_ins.is_empty() => Err(format!(
            "{name} does not use a placeholder image, so this would have no effect; `images` describes a program"
        )),
        [index] => Ok(index),
        [index, ..] => {
            let ObjectKey { namespace, name, .. } = &members[index].key;
            Err(format!(
                "several workloads are called {name}; add the namespace, as in {namespace}/{name}"
            ))
        }
        [] => {
            let near = suggest::closest(name, members.iter().map(|it| &*it.key.name));
            let hint = near.map_or_else(String::new, |near| format!("; did you mean {near}?"));
            Err(format!("no workload \"{name}\" has a Pod when the scenario starts{hint}"))
        }
    }
}

impl Member<'_> {
    fn conduct_among<'c>(&self, conducts: &'c [Conduct]) -> Option<&'c Conduct> {
        conducts
            .iter()
            .find(|own| own.workload == self.key.name && own.namespace == self.key.namespace)
    }

    fn skips(&self, service: &str) -> bool {
        self.correction
            .is_some_and(|(_, correction)| correction.skip_calls.iter().any(|name| name == service))
    }

    fn check_skips(&self, conduct: &Conduct) -> Result<(), Mistake> {
        let Some((name, correction)) = self.correction else { return Ok(()) };
        let is_skipped =
            |service: &&String| conduct.skipped.iter().any(|callee| *callee.service == ***service);
        match correction.skip_calls.iter().find(|service| !is_skipped(service)) {
            Some(service) => {
                let message = format!(
                    "podlab assumes no call from {name} to {service}, so there is none to skip"
                );
                Err(Mistake { workload: name.clone(), message })
            }
            None => Ok(()),
        }
    }

    /// The value of a variable in one of its running stand-ins.
    fn variable(&self, cluster: &Cluster, name: &str) -> Option<Arc<str>> {
        let running = self
            .stand_ins
            .iter()
            .filter_map(|container| instance_of(cluster, &self.pods[0], container));
        let (_, value) =
            running.flat_map(|container| &container.config.env).find(|(own, _)| own == name)?;
        Some(value.as_str().into())
    }

    fn conduct(&self) -> Conduct {
        let starts_after = self.correction.and_then(|(_, it)| it.starts_after);
        Conduct {
            namespace: self.key.namespace.clone(),
            workload: self.key.name.clone(),
            name_parts: match self.key.kind {
                Kind::Pod => 0,
                Kind::Deployment => 2,
                _ => 1,
            },
            images: self
                .stand_ins
                .iter()
                .filter_map(|it| it.image.as_deref())
                .map(Arc::from)
                .collect(),
            starts_after: starts_after.map_or(START_TIME, |it| it.0),
            calls: Vec::new(),
            skipped: Vec::new(),
        }
    }
}
