//! The workloads that `kubectl rollout` supports, and a Deployment's revisions (its ReplicaSets).

use std::sync::Arc;

use podlab_model::apps::{DaemonSet, Deployment, ReplicaSet, StatefulSet};
use podlab_model::core::PodTemplateSpec;
use podlab_model::{Kind, Meta, Object, Selector, well_known};

use crate::cmd::run::{parse_int, unregistered_kind_error};
use crate::failure::Failure;
use crate::flags::{Args, Text, flags};
use crate::manifests::FileFlags;
use crate::resources::{FetchResult, Query};
use crate::session::Session;

/// The annotation with the revision number, on ReplicaSets and Deployments.
pub(super) const REVISION: &str = well_known::REVISION_ANNOTATION;

flags! {
    /// What selects the workloads of every rollout command.
    pub(super) struct WorkloadFlags {
        args: Args,
        files: FileFlags,
        selector: Text as 'l',
    }
}

impl WorkloadFlags {
    fn query(&self) -> Query<'_> {
        Query { selector: self.selector.get(), ..Query::files(&self.files) }
    }
}

/// Fetches the objects that a rollout command selects.
pub(super) fn fetch_targets(
    session: &mut Session<'_>,
    flags: &WorkloadFlags,
) -> Result<Arc<FetchResult>, Failure> {
    if flags.args.is_empty() && !flags.files.are_given() {
        return Err(Failure::client("required resource not specified"));
    }
    let selection = flags.query().select(session, &flags.args, true)?;
    session.once(|session| {
        let mut found = flags.query().fetch(session, selection.clone())?;
        // These commands read into Go structs, which custom kinds do not have.
        for item in found.items.extract_if(.., |item| matches!(item.object, Object::Custom(_))) {
            let kind = item.object.kind();
            found.failures.push(unregistered_kind_error(kind, &kind.api_version()));
        }
        Ok(Arc::new(found))
    })
}

/// For the commands that say so when they have nothing to work on.
pub(super) fn report_if_empty(session: &mut Session<'_>, found: &FetchResult) {
    if found.items.is_empty() && found.failures.is_empty() {
        let namespace = session.namespace();
        session.err_line(&format!("No resources found in {namespace} namespace."));
    }
}

/// The value of `--revision`; zero if it is not given.
pub(super) fn wanted_revision(flag: Option<i64>) -> Result<i64, Failure> {
    match flag.unwrap_or(0) {
        wanted @ ..0 => {
            Err(Failure::client(format!("revision must be a positive integer: {wanted}")))
        }
        wanted => Ok(wanted),
    }
}

/// A workload that supports rollouts.
pub(super) enum Workload<'o> {
    /// Its revisions are ReplicaSets.
    Deployment(&'o Arc<Deployment>),
    /// Its revisions are ControllerRevisions.
    DaemonSet(&'o Arc<DaemonSet>),
    /// Its revisions are ControllerRevisions.
    StatefulSet(&'o Arc<StatefulSet>),
}

impl<'o> Workload<'o> {
    /// For `history` and `undo`; `what` is the thing that kubectl would need for another kind.
    pub(super) fn with_history(
        object: &'o Object,
        what: &str,
        retrieved: &str,
    ) -> Result<Self, Failure> {
        let message = match object.kind() {
            Kind::Job
            | Kind::Pod
            | Kind::ReplicaSet
            | Kind::ReplicationController
            | Kind::CronJob => {
                format!("no {what} has been implemented for \"{{}}\"")
            }
            kind => format!(
                "error retrieving {retrieved} for \"{{}}\", no visitor method exists for {{{} {}}}",
                kind.info().group,
                kind.name()
            ),
        };
        Self::from_object(object, &message)
    }

    /// For other kinds, fails with `error_template`, in which `{}` stands for the kind.
    pub(super) fn from_object(object: &'o Object, error_template: &str) -> Result<Self, Failure> {
        match object {
            Object::Deployment(deployment) => Ok(Self::Deployment(deployment)),
            Object::DaemonSet(set) => Ok(Self::DaemonSet(set)),
            Object::StatefulSet(set) => Ok(Self::StatefulSet(set)),
            _ => {
                let info = object.kind().info();
                let group =
                    if info.group.is_empty() { String::new() } else { format!(".{}", info.group) };
                Err(Failure::client(error_template.replace("{}", &format!("{}{group}", info.name))))
            }
        }
    }
}

/// The ReplicaSets that a Deployment controls.
pub(super) fn replica_sets(
    session: &mut Session<'_>,
    deployment: &Deployment,
) -> Result<Vec<Arc<ReplicaSet>>, Failure> {
    let selector = Selector::from_typed(deployment.spec.as_ref().map(|spec| &spec.selector));
    let selector = selector.map_err(Failure::from_error)?.to_string();
    let list = session.list(Kind::ReplicaSet, deployment.metadata.namespace(), &selector, "");
    let list = list.map_err(|failure| {
        let name = deployment.metadata.name();
        let why = failure.message();
        Failure::client(format!("failed to retrieve replica sets from deployment {name}: {why}"))
    })?;

    let uid = deployment.metadata.uid();
    let owned = list.items.iter().filter_map(Object::get::<ReplicaSet>);
    let owned = owned.filter(|set| set.metadata.controller().is_some_and(|owner| owner.uid == uid));
    Ok(owned.cloned().collect())
}

/// Zero without the annotation.
pub(super) fn revision_number(meta: &impl Meta) -> Result<i64, Failure> {
    let number = parse_int(meta.annotation(REVISION).unwrap_or("0"));
    number.map_err(|failure| Failure::Client(failure.message().replacen("Atoi", "ParseInt", 1)))
}

/// The template of a ReplicaSet without the label that its Deployment added.
pub(super) fn template_of(set: &ReplicaSet) -> PodTemplateSpec {
    let template = set.spec.as_ref().and_then(|spec| spec.template.clone()).unwrap_or_default();
    without_hash(template)
}

pub(super) fn without_hash(mut template: PodTemplateSpec) -> PodTemplateSpec {
    if let Some(labels) = template.metadata.as_mut().and_then(|meta| meta.labels.as_mut()) {
        labels.remove(well_known::POD_TEMPLATE_HASH_LABEL);
    }
    template
}

pub(super) fn restore_error(revision: i64, failure: &Failure) -> Failure {
    Failure::client(format!("failed restoring revision {revision}: {}", failure.message()))
}

pub(super) fn unknown_revision_error(revision: i64) -> Failure {
    Failure::client(format!("unable to find specified revision {revision} in history"))
}
