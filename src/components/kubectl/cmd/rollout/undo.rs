//! `kubectl rollout undo`: restores the Pod template of an earlier revision.
//!
//! Source: `kubectl/pkg/polymorphichelpers/rollback.go`.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::json;

use podlab_apiserver::PatchType;
use podlab_engine::SortedMap;
use podlab_model::apps::{Deployment, ReplicaSet};
use podlab_model::{Meta, well_known};
use podlab_printers::describe::pod_template;
use podlab_printers::manifest as printed;

use super::controller_revision;
use super::revision::{
    REVISION, Workload, WorkloadFlags, fetch_targets, replica_sets, restore_error, revision_number,
    template_of, unknown_revision_error, without_hash,
};
use crate::cmd::apply::LAST_APPLIED;
use crate::cmd::change::Patcher;
use crate::failure::Failure;
use crate::flags::flags;
use crate::output::{self, DryRun, DryRunFlag, OutputFlag};
use crate::session::Session;

/// Annotations that belong to the Deployment and not to a revision.
const DEPLOYMENT_ANNOTATIONS: [&str; 6] = [
    LAST_APPLIED,
    REVISION,
    well_known::REVISION_HISTORY_ANNOTATION,
    well_known::DESIRED_REPLICAS_ANNOTATION,
    well_known::MAX_REPLICAS_ANNOTATION,
    "deprecated.deployment.rollback.to",
];

flags! {
    pub(crate) struct UndoFlags {
        workloads: WorkloadFlags,
        pub(super) to_revision: Option<i64>,
        output: OutputFlag,
        pub(super) dry_run: DryRunFlag,
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &UndoFlags) -> Result<(), Failure> {
    let dry_run = flags.dry_run.parse()?;
    let found = fetch_targets(session, &flags.workloads)?;
    let mut failures = found.failures.clone();
    session.each(&found.items, &mut failures, |session, item| {
        let kind = item.object.kind();
        if item.object.annotation(LAST_APPLIED).is_some() {
            let name = format!("{}/{}", kind.plural(), item.object.name());
            session.warn(&format!(
                "resource {name} was previously managed with 'kubectl apply'. Rolling back will \
                 not update the {LAST_APPLIED} annotation, which may cause unexpected behavior on \
                 future 'kubectl apply' operations. Consider using 'kubectl apply' with your \
                 previous configuration file instead."
            ));
        }

        let operation = match Workload::with_history(&item.object, "rollbacker", "rollbacker")? {
            Workload::Deployment(deployment) => roll_back(session, flags, deployment)?,
            Workload::DaemonSet(_) | Workload::StatefulSet(_) => {
                controller_revision::roll_back(session, flags, &item.object)?
            }
        };

        let format = flags.output.format()?;
        let value = printed::value(&item.object);
        output::print_changed(session, &format, kind, &value, &operation, dry_run)
    })?;
    Failure::aggregate(failures)
}

fn roll_back(
    session: &mut Session<'_>,
    flags: &UndoFlags,
    deployment: &Arc<Deployment>,
) -> Result<String, Failure> {
    let wanted = flags.to_revision.unwrap_or(0);
    if wanted < 0 {
        return Err(unknown_revision_error(wanted));
    }

    let revisions: SortedMap<i64, Arc<ReplicaSet>> = replica_sets(session, deployment)?
        .into_iter()
        .filter_map(|set| Some((revision_number(&set.metadata).ok()?, set)))
        .collect();
    let name = deployment.metadata.name();
    let target = if wanted > 0 {
        revisions.get(&wanted).ok_or_else(|| unknown_revision_error(wanted))?
    } else {
        // Without `--to-revision`, the target is the revision before the newest.
        let previous = revisions.values().rev().nth(1);
        previous.ok_or_else(|| {
            Failure::client(format!("no rollout history found for deployment {name:?}"))
        })?
    };

    let template = template_of(target);
    let dry_run = flags.dry_run.parse()?;
    if dry_run == DryRun::Client {
        return Ok(pod_template(
            target.spec.as_ref().and_then(|spec| spec.template.as_ref()).unwrap_or(&template),
        ));
    }

    let spec = deployment.spec.clone().unwrap_or_default();
    if spec.paused == Some(true) {
        return Err(Failure::client(
            "you cannot rollback a paused deployment; resume it first with 'kubectl rollout \
             resume' and try again",
        ));
    }
    if without_hash(spec.template.clone()) == template {
        return Ok(format!(
            "skipped rollback (current template already matches revision {wanted})"
        ));
    }

    let patch = json!([
        {"op": "replace", "path": "/spec/template", "value": template},
        {
            "op": "replace",
            "path": "/metadata/annotations",
            "value": annotations(deployment, target),
        },
    ]);
    let key = podlab_model::Object::from(Arc::clone(deployment)).key();
    Patcher::new(dry_run)
        .send_patch(session, &key, PatchType::Json, patch)
        .map_err(|failure| restore_error(wanted, &failure))?;
    Ok("rolled back".into())
}

/// The revision's annotations, except that [`DEPLOYMENT_ANNOTATIONS`] keep their current values.
fn annotations(deployment: &Deployment, target: &ReplicaSet) -> BTreeMap<String, String> {
    let mut merged = deployment.metadata.annotations.clone().unwrap_or_default();
    merged.retain(|key, _| DEPLOYMENT_ANNOTATIONS.contains(&key.as_str()));
    for (key, value) in target.metadata.annotations.iter().flatten() {
        if !DEPLOYMENT_ANNOTATIONS.contains(&key.as_str()) {
            merged.insert(key.clone(), value.clone());
        }
    }
    merged
}
