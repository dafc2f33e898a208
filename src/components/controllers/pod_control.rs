//! Creates and deletes the Pods of a workload in one sync: the requests, their expectations and
//! their Events.
//!
//! Models `RealPodControl` of `pkg/controller/controller_utils.go` and how its callers keep their
//! expectations.

use std::sync::Arc;

use podlab_client::{Call, Ctx, EventType, Outcome, Reason, Recorder, Verb, Verdict};
use podlab_engine::SortedMap;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod};

use super::expectations::Expectations;
use super::rejection::is_namespace_terminating;

/// The creations and deletions of Pods in one sync of one owner.
#[derive(Clone, Debug)]
pub(crate) struct PodControl {
    owner: Object,
    key: ObjectKey,
    /// Requested creations without an answer.
    to_create: usize,
    created: usize,
    /// UIDs of the Pods whose deletion has no answer yet, by name.
    to_delete: SortedMap<Arc<str>, Arc<str>>,
    deleted: usize,
    failure: Option<String>,
}

impl PodControl {
    #[must_use]
    pub(crate) fn of(owner: Object) -> Self {
        let key = owner.key();
        Self {
            owner,
            key,
            to_create: 0,
            created: 0,
            to_delete: SortedMap::new(),
            deleted: 0,
            failure: None,
        }
    }

    /// The object that Events are about.
    #[must_use]
    pub(crate) fn owner(&self) -> &Object {
        &self.owner
    }

    #[must_use]
    pub(crate) fn created(&self) -> usize {
        self.created
    }

    /// The requested deletions that have not failed.
    #[must_use]
    pub(crate) fn deleting(&self) -> usize {
        self.to_delete.len() + self.deleted
    }

    /// The first error.
    #[must_use]
    pub(crate) fn failure(&self) -> Option<&str> {
        self.failure.as_deref()
    }

    /// The calls that create these Pods, each with `tag`.
    pub(crate) fn create(
        &mut self,
        pods: impl IntoIterator<Item = Pod>,
        tag: u64,
        expectations: &mut Expectations,
        ctx: &Ctx<'_>,
    ) -> Vec<Call> {
        let mut calls = Vec::new();
        for pod in pods {
            // No Event reports this. Source: `createPods`.
            if pod.metadata.label_map().is_empty() {
                self.failure = Some("unable to create pods, no labels".into());
                break;
            }
            calls.push(Call { request: ctx.request_with(Verb::Create, pod), tag });
        }
        self.to_create = calls.len();
        self.expect(expectations, ctx);
        calls
    }

    /// The calls that delete these Pods, each with `tag`.
    pub(crate) fn delete(
        &mut self,
        victims: &[Arc<Pod>],
        tag: u64,
        expectations: &mut Expectations,
        ctx: &Ctx<'_>,
    ) -> Vec<Call> {
        self.to_delete = victims
            .iter()
            .map(|pod| (pod.metadata.shared_name(), pod.metadata.shared_uid()))
            .collect();
        self.expect(expectations, ctx);
        victims
            .iter()
            .map(|pod| Call { request: ctx.deletion(Kind::Pod, &pod.metadata), tag })
            .collect()
    }

    fn expect(&self, expectations: &mut Expectations, ctx: &Ctx<'_>) {
        expectations.expect(&self.key, self.to_create, self.to_delete.values().cloned(), ctx.now);
    }

    /// Handles the answer to a creation.
    pub(crate) fn on_created(
        &mut self,
        outcome: &Outcome,
        expectations: &mut Expectations,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Verdict {
        self.to_create = self.to_create.saturating_sub(1);
        match outcome {
            Ok(response) => {
                self.created += 1;
                let name = response.object().map(Object::name).unwrap_or_default();
                let text = format!("Created pod: {name}");
                recorder.event(ctx, &self.owner, EventType::Normal, "SuccessfulCreate", text);
                Verdict::Continue
            }
            // In a terminating namespace it is useless to try again.
            Err(status) if is_namespace_terminating(status) => Verdict::Continue,
            Err(status) => {
                // No watch event will come for this Pod, so the next sync must not wait for one.
                expectations.creation_observed(&self.key);
                let text = format!("Error creating: {status}");
                recorder.event(ctx, &self.owner, EventType::Warning, "FailedCreate", text);
                self.failure.get_or_insert_with(|| status.to_string());
                Verdict::Retry
            }
        }
    }

    /// Handles the answer to a deletion.
    pub(crate) fn on_deleted(
        &mut self,
        name: &str,
        outcome: &Outcome,
        expectations: &mut Expectations,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Verdict {
        let uid = self.to_delete.remove(name);
        let Err(status) = outcome else {
            self.deleted += 1;
            let text = format!("Deleted pod: {name}");
            recorder.event(ctx, &self.owner, EventType::Normal, "SuccessfulDelete", text);
            return Verdict::Continue;
        };

        // No watch event will come for a deletion that has failed.
        if let Some(uid) = uid {
            expectations.deletion_observed(&self.key, &uid);
        }
        if status.is(Reason::NotFound) {
            self.deleted += 1;
            return Verdict::Continue;
        }

        let text = format!("Error deleting: {status}");
        recorder.event(ctx, &self.owner, EventType::Warning, "FailedDelete", text);
        self.failure.get_or_insert_with(|| format!("unable to delete pods: {status}"));
        Verdict::Retry
    }

    /// Called when all calls are done. Those that were skipped after a failure will not be observed.
    pub(crate) fn forget_skipped(&mut self, expectations: &mut Expectations) {
        for _ in 0..std::mem::take(&mut self.to_create) {
            expectations.creation_observed(&self.key);
        }
        for uid in std::mem::take(&mut self.to_delete).into_values() {
            expectations.deletion_observed(&self.key, &uid);
        }
    }
}
