//! The finalizer of CustomResourceDefinitions: deletes all objects of a definition before the
//! definition itself is deleted.
//!
//! Models `apiextensions-apiserver/pkg/controller/finalizer`, which upstream runs inside the API
//! server.

use serde_json::json;

use podlab_client::{
    Body, Caches, Call, Controller, Ctx, DeleteOptions, Delta, Enqueue, Outcome, PatchType,
    Payload, Plan, Reason, Recorder, Verb, Verdict,
};
use podlab_engine::SimDuration;
use podlab_model::apiextensions::{CustomResourceDefinition, CustomResourceDefinitionCondition};
use podlab_model::custom_kind::{is_established, kinds_of};
use podlab_model::{Kind, Meta, ObjectKey, time};

use crate::calls::status_update;

/// The API server adds it when a CustomResourceDefinition is deleted. Source:
/// `CustomResourceCleanupFinalizer`.
const FINALIZER: &str = "customresourcecleanup.apiextensions.k8s.io";

const IN_PROGRESS: Progress = Progress {
    status: "True",
    reason: "InstanceDeletionInProgress",
    message: "CustomResource deletion is in progress",
};
const COMPLETED: Progress = Progress {
    status: "False",
    reason: "InstanceDeletionCompleted",
    message: "removed all instances",
};
const NEVER_ESTABLISHED: Progress = Progress {
    status: "False",
    reason: "NeverEstablished",
    message: "resource was never established",
};

// The tags of calls.
const DELETE: u64 = 1;
const LIST: u64 = 2;
const FINALIZE: u64 = 3;
const STATUS: u64 = 4;

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct CustomResourceFinalizer;

/// The content of the condition `Terminating`.
#[derive(Clone, Copy)]
struct Progress {
    status: &'static str,
    reason: &'static str,
    message: &'static str,
}

impl Controller for CustomResourceFinalizer {
    fn name(&self) -> &'static str {
        "crd-finalizer"
    }

    fn account(&self) -> &'static str {
        ""
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::CustomResourceDefinition]
    }

    fn on_change(&mut self, delta: &Delta, _: &Caches, enqueue: &mut Enqueue) {
        let object = delta.object();
        let meta = object.meta();
        if object.kind() == Kind::CustomResourceDefinition
            && meta.is_terminating()
            && meta.has_finalizer(FINALIZER)
        {
            enqueue.add(object.key());
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(definition) = caches.get::<CustomResourceDefinition>("", &key.name) else {
            return Plan::none();
        };
        let meta = &definition.metadata;
        if !meta.is_terminating() || !meta.has_finalizer(FINALIZER) {
            return Plan::none();
        }

        // A merge patch replaces the whole list; the resource version guards against a lost update.
        let remaining: Vec<&String> =
            meta.finalizers.iter().flatten().filter(|one| *one != FINALIZER).collect();
        let patch = json!({
            "metadata": {"finalizers": remaining, "resourceVersion": meta.resource_version},
        });
        let request = ctx.request(Verb::Patch, key.kind, "").named(key.name.clone());
        let finalize =
            Call { request: request.body(Body::Patch(PatchType::Merge, patch)), tag: FINALIZE };

        // Each write of the condition causes the next sync, which goes on from there.
        let end = if is_established(definition) { COMPLETED } else { NEVER_ESTABLISHED };
        if reports(definition, end) {
            return Plan::none().stage(vec![finalize]);
        }
        if !reports(definition, IN_PROGRESS) {
            return Plan::none().stage(vec![report(definition, IN_PROGRESS, ctx)]);
        }

        // The end is reported only if the definition stays for another finalizer.
        let last = if remaining.is_empty() { finalize } else { report(definition, end, ctx) };
        let Some(kind) = kinds_of(definition).into_iter().next() else {
            return Plan::none().stage(vec![last]);
        };

        // The finalizer is removed only after a list has shown that nothing is left.
        let delete = ctx
            .request(Verb::DeleteCollection, kind, "")
            .body(Body::Delete(DeleteOptions::default()));
        let list = ctx.request(Verb::List, kind, "");
        Plan::none()
            .stage(vec![Call { request: delete, tag: DELETE }])
            .stage(vec![Call { request: list, tag: LIST }])
            .stage(vec![last])
    }

    fn on_outcome(
        &mut self,
        _: &ObjectKey,
        call: &Call,
        outcome: &Outcome,
        _: &mut Recorder,
        _: &mut Ctx<'_>,
    ) -> Verdict {
        match (call.tag, outcome) {
            (LIST, Ok(response)) => match &response.payload {
                // Objects with finalizers may take longer.
                Payload::List(list) if !list.items.is_empty() => Verdict::Retry,
                _ => Verdict::Continue,
            },
            (_, Ok(_)) => Verdict::Continue,
            (FINALIZE | STATUS, Err(status)) if status.is(Reason::NotFound) => Verdict::Drop,
            // A definition that was never established has no objects.
            (DELETE | LIST, Err(status)) if status.is(Reason::NotFound) => Verdict::Continue,
            (_, Err(_)) => Verdict::Retry,
        }
    }

    /// Upstream looks every five seconds whether objects are left. Source: `deleteInstances`.
    fn backoff(&self) -> Option<(SimDuration, SimDuration)> {
        Some((SimDuration::from_millis(5), SimDuration::from_secs(5)))
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(*self)
    }
}

fn reports(definition: &CustomResourceDefinition, progress: Progress) -> bool {
    let mut conditions = definition.status.iter().flat_map(|it| it.conditions.iter().flatten());
    conditions.any(|it| it.type_ == "Terminating" && it.reason.as_deref() == Some(progress.reason))
}

/// Writes the condition `Terminating`.
fn report(definition: &CustomResourceDefinition, progress: Progress, ctx: &Ctx<'_>) -> Call {
    let mut definition = definition.clone();
    let conditions = definition.status.get_or_insert_default().conditions.get_or_insert_default();

    // The transition time changes only with the status.
    let former = conditions.iter().position(|it| it.type_ == "Terminating");
    let former = former.map(|index| conditions.remove(index));
    let since = former.filter(|it| it.status == progress.status);
    let since = since.and_then(|it| it.last_transition_time);

    conditions.push(CustomResourceDefinitionCondition {
        type_: "Terminating".into(),
        status: progress.status.into(),
        reason: Some(progress.reason.into()),
        message: Some(progress.message.into()),
        last_transition_time: since.or(Some(time::time(ctx.now))),
        ..CustomResourceDefinitionCondition::default()
    });
    Call { request: status_update(definition, ctx), tag: STATUS }
}
