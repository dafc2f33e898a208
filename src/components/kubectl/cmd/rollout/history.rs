//! `kubectl rollout history`.
//!
//! Source: `kubectl/pkg/polymorphichelpers/history.go`.

use std::sync::Arc;

use serde_json::Value;

use podlab_engine::SortedMap;
use podlab_model::apps::{ControllerRevision, ReplicaSet};
use podlab_model::core::PodTemplateSpec;
use podlab_model::metav1::ObjectMeta;
use podlab_model::{Kind, Meta, Object};
use podlab_printers::describe::pod_template;
use podlab_printers::manifest as printed;
use podlab_printers::tabwriter::{Spacing, align};

use super::controller_revision;
use super::revision::{
    Workload, WorkloadFlags, fetch_targets, replica_sets, revision_number, wanted_revision,
};
use crate::cmd::change;
use crate::cmd::record::CHANGE_CAUSE;
use crate::failure::Failure;
use crate::flags::flags;
use crate::output::{self, Format, OutputFlag};
use crate::session::Session;

const UNKNOWN_REVISION: &str = "unable to find the specified revision";

flags! {
    pub(crate) struct HistoryFlags {
        workloads: WorkloadFlags,
        revision: Option<i64>,
        output: OutputFlag,
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &HistoryFlags) -> Result<(), Failure> {
    let wanted = wanted_revision(flags.revision)?;
    let found = fetch_targets(session, &flags.workloads)?;

    // Even an empty `-o` asks for the objects, and then for their names.
    let format =
        if flags.output.get() == Some("") { Format::Name } else { flags.output.format()? };
    let mut failures = found.failures.clone();
    let indexed: Vec<_> = found.items.iter().enumerate().collect();
    session.each(&indexed, &mut failures, |session, &(position, item)| {
        let history = history(session, &item.object)?;
        if !format.is_human() {
            if wanted > 0 && !history.contains_key(&wanted) {
                return Err(Failure::client(UNKNOWN_REVISION));
            }
            let shown = history.iter().filter(|(number, _)| wanted == 0 || **number == wanted);
            for (index, (_, revision)) in shown.enumerate() {
                change::separate_documents(session, &format, position + index);
                output::print(session, &format, revision.kind, &revision.value)?;
            }
            return Ok(());
        }

        let name = format!("{}/{}", item.object.kind().qualified_singular(), item.object.name());
        let text = if history.is_empty() {
            "\nNo rollout history found.".to_owned()
        } else if wanted > 0 {
            let Some(revision) = history.get(&wanted) else {
                return Err(Failure::client(UNKNOWN_REVISION));
            };
            format!("with revision #{wanted}\n{}", pod_template(&revision.template.clone()?))
        } else {
            let mut table = "REVISION\tCHANGE-CAUSE\n".to_owned();
            for (number, revision) in &history {
                table += &format!("{number}\t{}\n", revision.cause);
            }
            format!("\n{}", align(&table, Spacing::DESCRIBE))
        };
        session.line(&format!("{name} {text}"));
        Ok(())
    })?;
    Failure::aggregate(failures)
}

/// An entry of the rollout history.
struct Revision {
    kind: Kind,
    /// What `-o yaml` prints.
    value: Value,
    cause: String,
    /// A broken one is an error only if it is asked for.
    template: Result<PodTemplateSpec, Failure>,
}

impl Revision {
    fn from_replica_set(set: Arc<ReplicaSet>) -> Self {
        // The cause may also be an annotation of the template.
        let template = template(&set);
        Self {
            kind: Kind::ReplicaSet,
            cause: change_cause(template.metadata.as_ref().unwrap_or(&set.metadata)).to_owned(),
            template: Ok(template),
            value: printed::value(&Object::ReplicaSet(set)),
        }
    }

    fn from_controller_revision(set: &Object, revision: &ControllerRevision) -> Self {
        Self {
            kind: set.kind(),
            cause: change_cause(&revision.metadata).to_owned(),
            template: controller_revision::template_of(revision),
            value: controller_revision::with_revision(set, revision),
        }
    }
}

/// The revisions of an object, by number.
fn history(
    session: &mut Session<'_>,
    object: &Object,
) -> Result<SortedMap<i64, Revision>, Failure> {
    let mut history = SortedMap::new();
    match Workload::with_history(object, "history viewer", "history")? {
        Workload::Deployment(deployment) => {
            for set in replica_sets(session, deployment)? {
                match revision_number(&set.metadata) {
                    Ok(number) => drop(history.insert(number, Revision::from_replica_set(set))),
                    Err(failure) => {
                        let text = format!(
                            "unable to get revision from replicaset {} for deployment {} in \
                             namespace {}: {}",
                            set.metadata.name(),
                            object.name(),
                            object.namespace(),
                            failure.message()
                        );
                        session.log('W', "history.go:114", &text)?;
                    }
                }
            }
        }
        Workload::DaemonSet(_) | Workload::StatefulSet(_) => {
            for (number, revision) in controller_revision::revisions(session, object)? {
                history.insert(number, Revision::from_controller_revision(object, &revision));
            }
        }
    }
    Ok(history)
}

fn change_cause(metadata: &ObjectMeta) -> &str {
    metadata.annotation(CHANGE_CAUSE).filter(|cause| !cause.is_empty()).unwrap_or("<none>")
}

/// The template of a revision, with its cause among the annotations.
fn template(set: &ReplicaSet) -> PodTemplateSpec {
    let mut template = set.spec.as_ref().and_then(|spec| spec.template.clone()).unwrap_or_default();
    if let Some(cause) = set.metadata.annotation(CHANGE_CAUSE).filter(|cause| !cause.is_empty()) {
        let meta = template.metadata.get_or_insert_default();
        meta.annotations.get_or_insert_default().insert(CHANGE_CAUSE.into(), cause.to_owned());
    }
    template
}
