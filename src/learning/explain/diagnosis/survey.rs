//! Finds something to ask about, for a learner who has named nothing.

use podlab_cluster::Cluster;
use podlab_cluster::kubectl::last_failed_command;
use podlab_engine::SimTime;
use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::custom_kind::kinds_of;
use podlab_model::{Kind, Meta, Object};

use super::examine::examine;
use super::refusal::typed::{TypedFailure, connection_of};
use super::{Diagnosis, Guess, Health, Subject, follow, network};

/// What people deploy and call, with the nodes last: those are more often a cause than a symptom.
const KINDS: [Kind; 12] = [
    Kind::Ingress,
    Kind::Service,
    Kind::Deployment,
    Kind::StatefulSet,
    Kind::DaemonSet,
    Kind::CronJob,
    Kind::Job,
    Kind::Pod,
    Kind::PersistentVolumeClaim,
    Kind::HorizontalPodAutoscaler,
    Kind::Namespace,
    Kind::Node,
];
/// What those rely on. A problem here may have no symptom yet.
const SUPPORTING_KINDS: [Kind; 14] = [
    Kind::ReplicaSet,
    Kind::ReplicationController,
    Kind::PersistentVolume,
    Kind::StorageClass,
    Kind::IngressClass,
    Kind::NetworkPolicy,
    Kind::PodDisruptionBudget,
    Kind::ResourceQuota,
    Kind::LimitRange,
    Kind::RoleBinding,
    Kind::ClusterRoleBinding,
    Kind::MutatingWebhookConfiguration,
    Kind::ValidatingWebhookConfiguration,
    Kind::APIService,
];

/// Of one kind, no more are examined. podlab's own limit, which keeps a large cluster quick.
const EXAMINED_MAX: usize = 200;

/// The first `count` things that are unwell, without those that a controller speaks for, and those
/// whose problem many live with.
#[must_use]
pub fn unwell(cluster: &Cluster, count: usize) -> Vec<Subject> {
    let loads = cluster.loads().iter().map(|load| Subject::Load(load.spec.name.clone()));
    let objects = KINDS.into_iter().flat_map(|kind| {
        let all = cluster.objects(kind).into_iter();
        let own = all.filter(|object| object.meta().controller().is_none());
        own.take(EXAMINED_MAX).map(|object| Subject::Object(object.key()))
    });

    // A machine that has not joined has no Node.
    let bare = cluster.nodes().iter().filter(|node| cluster.bare_machine(&node.name).is_some());
    let bare = bare.take(EXAMINED_MAX).map(|node| Subject::Machine(node.name.clone()));

    let subjects = loads.chain(objects).chain(bare);
    subjects.filter(|subject| diagnose_if_unwell(cluster, subject).is_some()).take(count).collect()
}

/// The diagnosis of every object that is unwell and wanted, with the guess on which it rests.
#[must_use]
pub fn unwell_objects(
    cluster: &Cluster,
    is_wanted: &dyn Fn(&Object) -> bool,
) -> Vec<(Diagnosis, Option<Guess>)> {
    let definitions = cluster.all::<CustomResourceDefinition>();
    let custom = definitions.iter().flat_map(|definition| kinds_of(definition));
    let kinds = KINDS
        .into_iter()
        .chain(SUPPORTING_KINDS)
        .chain(custom.filter(|kind| network::examines(*kind)));

    let objects = kinds.flat_map(|kind| {
        let all = cluster.objects(kind).into_iter();
        all.filter(|object| object.meta().controller().is_none() && is_wanted(object))
            .take(EXAMINED_MAX)
    });
    objects.filter_map(|object| diagnose_if_unwell(cluster, &object.key().into())).collect()
}

fn diagnose_if_unwell(cluster: &Cluster, subject: &Subject) -> Option<(Diagnosis, Option<Guess>)> {
    let verdict = examine(cluster, subject);
    let is_suspect = verdict.health != Health::Healthy && !verdict.is_minor;
    is_suspect
        .then(|| follow(cluster, subject, verdict))
        .filter(|(found, _)| found.health == Health::Unwell)
}

/// The learner's last command or request that has failed.
#[must_use]
pub fn last_failure(cluster: &Cluster) -> Option<Subject> {
    if let Some(typed) = TypedFailure::last(cluster) {
        return Some(typed.subject(cluster));
    }

    let refused_at = refused_at(cluster);
    match cluster.last_failed_request() {
        Some(request) if refused_at.is_none_or(|at| at < request.at) => {
            Some(Subject::Request { from: request.from.clone(), url: request.url.clone() })
        }
        _ => refused_at.map(|_| Subject::Refusal),
    }
}

/// The call of a command line that was started at `since`, and has just failed.
#[must_use]
pub fn call_of_command(cluster: &Cluster, line: &str, since: SimTime) -> Option<Subject> {
    if let Some(request) = cluster.last_failed_request().filter(|request| request.at >= since) {
        return Some(Subject::Request { from: request.from.clone(), url: request.url.clone() });
    }
    connection_of(cluster, line, line)
}

/// Whether the [`last_failure`] was at this time or later.
#[must_use]
pub fn has_failed_since(cluster: &Cluster, since: SimTime) -> bool {
    recorded_failure_at(cluster).max(TypedFailure::last(cluster).map(|it| it.at)) >= Some(since)
}

pub(super) fn recorded_failure_at(cluster: &Cluster) -> Option<SimTime> {
    refused_at(cluster).max(cluster.last_failed_request().map(|request| request.at))
}

fn refused_at(cluster: &Cluster) -> Option<SimTime> {
    let by_server = cluster.last_refused_command().map(|command| command.at);
    by_server.max(last_failed_command(cluster).map(|command| command.at))
}
