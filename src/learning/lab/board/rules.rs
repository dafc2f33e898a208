//! What a cluster has to keep of its scenario, so that no failure is survived by dodging it.

use podlab_cluster::Cluster;
use podlab_engine::SimDuration;
use podlab_explain::diagnosis::Message;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod, Quantity};
use podlab_scenario::Scenario;
use serde_json::Value;

use crate::recorder::{is_rolled_out, trouble_in};

/// For so long the visitors have to have been served.
const CALM: SimDuration = SimDuration::from_secs(5);

/// Why no failure was tried.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Breach {
    /// The index of a part of the goal that does not hold.
    Guard(usize),
    Missing(ObjectKey),
    QuotaChanged(ObjectKey),
    QuotaExceeded(ObjectKey),
    /// The workload has fewer replicas than the scenario has given it.
    ScaledDown(ObjectKey),
    /// The workload is not rolled out, or a Pod of it is still leaving.
    Unsettled(ObjectKey),
    VisitorsLose,
    /// Something is broken already, as *why* says.
    Trouble(Message),
}

impl Breach {
    /// Whether it may end by itself.
    pub(super) fn may_pass(&self) -> bool {
        matches!(
            self,
            Self::Unsettled(_) | Self::VisitorsLose | Self::QuotaExceeded(_) | Self::Trouble(_)
        )
    }
}

/// The first rule that the cluster breaks.
pub(super) fn breach(scenario: &Scenario, cluster: &Cluster) -> Option<Breach> {
    let kept = [Kind::Deployment, Kind::StatefulSet, Kind::Service];
    let of_object = |(key, written): (ObjectKey, &Value)| {
        let Some(object) = cluster.object(&key) else { return Some(Breach::Missing(key)) };
        let replicas = |it: &Value| it["spec"]["replicas"].as_u64().unwrap_or(1);
        if key.kind == Kind::Service {
            None
        } else if replicas(&object.to_value()) < replicas(written) {
            Some(Breach::ScaledDown(key))
        } else {
            (!is_rolled_out(&object)).then_some(Breach::Unsettled(key))
        }
    };
    let leaving = || {
        let pods = cluster.all::<Pod>();
        let pod = pods.iter().find(|pod| pod.metadata.is_terminating())?;
        Some(Breach::Unsettled(podlab_scenario::failure::workload_of(pod)))
    };
    let lost = || {
        let since = cluster.now().saturating_sub(CALM);
        cluster.loads().iter().any(|it| it.since(since).lost() > 0).then_some(Breach::VisitorsLose)
    };

    let objects = written(scenario).filter(|(key, _)| kept.contains(&key.kind));
    quota_breach(scenario, cluster)
        .or_else(|| objects.filter_map(of_object).min_by_key(Breach::may_pass))
        .or_else(leaving)
        .or_else(lost)
        .or_else(|| trouble_in(cluster).map(Breach::Trouble))
}

/// Lowering a quota removes no Pod, so its use is looked at too.
pub(super) fn quota_breach(scenario: &Scenario, cluster: &Cluster) -> Option<Breach> {
    let mut quotas = written(scenario).filter(|(key, _)| key.kind == Kind::ResourceQuota);
    quotas.find_map(|(key, written)| {
        let Some(quota) = cluster.object(&key).as_ref().map(Object::to_value) else {
            return Some(Breach::Missing(key));
        };
        let hard = || written["spec"]["hard"].as_object().into_iter().flatten();
        let has_same_scope =
            ["scopes", "scopeSelector"].iter().all(|it| quota["spec"][it] == written["spec"][it]);

        if !has_same_scope
            || hard().any(|(name, it)| amount(&quota["spec"]["hard"][name]) != amount(it))
        {
            Some(Breach::QuotaChanged(key))
        } else {
            is_exceeded(&quota).then_some(Breach::QuotaExceeded(key))
        }
    })
}

/// Whether a ResourceQuota counts more of some resource than it allows.
pub(crate) fn is_exceeded(quota: &Value) -> bool {
    let mut limits = quota["spec"]["hard"].as_object().into_iter().flatten();
    limits.any(|(name, hard)| amount(&quota["status"]["used"][name]) > amount(hard))
}

fn amount(value: &Value) -> Option<i64> {
    let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    text.parse::<Quantity>().ok().map(|it| it.milli_value())
}

fn written(scenario: &Scenario) -> impl Iterator<Item = (ObjectKey, &Value)> {
    scenario.spec().manifests.iter().filter_map(|object| {
        let metadata = &object["metadata"];
        let kind = Kind::all().find(|kind| object["kind"] == kind.name())?;
        let namespace = metadata["namespace"].as_str().unwrap_or("default");
        Some((ObjectKey::new(kind, namespace, metadata["name"].as_str()?), object))
    })
}

/// The settings that decide what a cluster survives.
pub(super) fn settings(cluster: &Cluster) -> Vec<(ObjectKey, Value)> {
    let kinds = [
        Kind::Deployment,
        Kind::StatefulSet,
        Kind::DaemonSet,
        Kind::Service,
        Kind::PodDisruptionBudget,
        Kind::HorizontalPodAutoscaler,
        Kind::NetworkPolicy,
        Kind::ResourceQuota,
        Kind::LimitRange,
        Kind::Node,
    ];
    let objects = kinds.into_iter().flat_map(|kind| cluster.objects(kind));
    let own = objects.filter(podlab_scenario::failure::is_of_application);
    own.map(|it| (it.key(), it.to_value()["spec"].take())).collect()
}
