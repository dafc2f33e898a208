//! ControllerRevisions: the earlier Pod templates of a StatefulSet or DaemonSet, which make a
//! rollback possible.
//!
//! Models `pkg/controller/history/controller_history.go`, and `snapshot` of
//! `pkg/controller/daemon/update.go`.

use std::sync::Arc;

use serde_json::{Value, json};

use podlab_client::{Caches, Call, Ctx, Delta, Plan, Request, Verb};
use podlab_engine::Sort;
use podlab_model::apps::ControllerRevision;
use podlab_model::core::PodTemplateSpec;
use podlab_model::meta::controller_reference;
use podlab_model::metav1::ObjectMeta;
use podlab_model::{Kind, Meta, Pod, RawExtension, Selector, go_dump};

use super::controller_ref::{ClaimedObjects, Orphans, claim_objects, claim_plan};
use super::deployment::hash;
use crate::status_counts::to_i32;

/// The label of a Pod with the hash of its revision. Source: `apps.ControllerRevisionHashLabelKey`,
/// `apps.DefaultDaemonSetUniqueLabelKey`.
pub const REVISION_LABEL: &str = "controller-revision-hash";
/// The label of a StatefulSet's ControllerRevision. Source: `history.ControllerRevisionHashLabel`.
pub const HASH_LABEL: &str = "controller.kubernetes.io/hash";
/// The default of `revisionHistoryLimit`.
const DEFAULT_LIMIT: i32 = 10;

/// The Pods and ControllerRevisions without a controller, which a StatefulSet or DaemonSet may
/// adopt.
#[derive(Clone, Debug, Default)]
pub(crate) struct OrphanedDependents {
    pub(crate) pods: Orphans,
    pub(crate) revisions: Orphans,
}

impl OrphanedDependents {
    pub(crate) fn observe(&mut self, delta: &Delta) {
        match delta.object().kind() {
            Kind::Pod => self.pods.observe(delta),
            _ => self.revisions.observe(delta),
        }
    }
}

/// The first stages of a sync of `owner`, which adopt and release its revisions and Pods.
pub(crate) fn claim_dependents(
    kind: Kind,
    owner: &ObjectMeta,
    revisions: &ClaimedObjects<ControllerRevision>,
    pods: &ClaimedObjects<Pod>,
    ctx: &Ctx<'_>,
) -> Plan {
    // One read of the owner serves both kinds of adoption.
    let check =
        pods.owner_check(kind, owner, ctx).or_else(|| revisions.owner_check(kind, owner, ctx));

    // A StatefulSet ignores a revision that its selector no longer matches, but does not release it.
    let mut revisions = revisions.clone();
    if kind == Kind::StatefulSet {
        revisions.release.clear();
    }

    let mut patches = revisions.patches(kind, owner, ctx);
    patches.extend(pods.patches(kind, owner, ctx));
    claim_plan(check, patches)
}

/// The ControllerRevisions of one owner, oldest first.
#[derive(Clone, Debug, Default)]
pub struct History {
    all: Vec<Arc<ControllerRevision>>,
    /// Revisions that are not the owner's, but may have the name that a new one would get.
    namesakes: Vec<Arc<ControllerRevision>>,
}

/// The revision of the current Pod template.
#[derive(Clone, Debug)]
pub(crate) enum TemplateRevision {
    /// It is the newest revision.
    Current(Arc<ControllerRevision>),
    /// An older revision has the same template: it becomes the newest one, as after a rollback.
    Earlier(ControllerRevision),
    /// No revision has this template.
    New(ControllerRevision),
}

impl History {
    /// The revisions of `owner`, with orphans that it is about to adopt.
    #[must_use]
    pub fn of(
        owner: &ObjectMeta,
        selector: &Selector,
        orphans: &Orphans,
        caches: &Caches,
    ) -> (Self, ClaimedObjects<ControllerRevision>) {
        let owned = caches.controlled_by::<ControllerRevision>(owner.uid());
        let orphans = orphans.in_namespace::<ControllerRevision>(owner.namespace(), caches);
        let claim = claim_objects(owner, selector, owned, orphans);

        let is_namesake = |revision: &&Arc<ControllerRevision>| {
            let prefix = revision.metadata.name().rsplit_once('-').map(|(prefix, _)| prefix);
            prefix == Some(owner.name())
                && !claim.claimed.iter().any(|it| Arc::ptr_eq(it, revision))
        };
        let others = caches.list::<ControllerRevision>(owner.namespace());
        let namesakes = others.filter(is_namesake).cloned().collect();

        let mut all = claim.claimed.clone();
        all.stable_sort_by_key(|revision| {
            (revision.revision, revision.metadata.created_at(), revision.metadata.name().to_owned())
        });
        (Self { all, namesakes }, claim)
    }

    #[must_use]
    pub(crate) fn named(&self, name: &str) -> Option<&Arc<ControllerRevision>> {
        self.all.iter().chain(&self.namesakes).find(|revision| revision.metadata.name() == name)
    }

    /// The revision of `template`, or a new revision. `owner` is an object of `kind`; `collisions`
    /// counts its hash collisions so far.
    #[must_use]
    pub(crate) fn template_revision(
        &self,
        kind: Kind,
        owner: &ObjectMeta,
        template: &PodTemplateSpec,
        collisions: Option<i32>,
    ) -> TemplateRevision {
        let data = data(template);
        let next = self.all.last().map_or(0, |last| last.revision).wrapping_add(1);

        // Equal data, not an equal hash, identifies a revision: the hash changes with each
        // collision.
        let known = self
            .all
            .iter()
            .rev()
            .find(|revision| revision.data.as_ref().is_some_and(|held| held.0 == data));
        match known {
            Some(known) if known.revision.wrapping_add(1) == next => {
                TemplateRevision::Current(Arc::clone(known))
            }
            Some(known) => {
                let mut earlier = (**known).clone();
                earlier.revision = next;
                TemplateRevision::Earlier(earlier)
            }
            None => {
                // A revision that has the name and the data already is used as it is.
                let new = new_revision(kind, owner, template, data, next, collisions);
                match self.named(new.metadata.name()).filter(|other| other.data == new.data) {
                    Some(other) => TemplateRevision::Current(Arc::clone(other)),
                    None => TemplateRevision::New(new),
                }
            }
        }
    }

    /// The oldest unused revisions beyond `limit`.
    #[must_use]
    pub(crate) fn surplus(
        &self,
        limit: usize,
        is_live: impl Fn(&str) -> bool,
    ) -> Vec<Arc<ControllerRevision>> {
        let unused: Vec<_> = self
            .all
            .iter()
            .filter(|revision| !is_live(revision.metadata.name()))
            .cloned()
            .collect();
        let count = unused.len().saturating_sub(limit);
        unused.into_iter().take(count).collect()
    }

    /// How many revisions have such a name.
    pub(crate) fn count(&self, counts: impl Fn(&str) -> bool) -> i32 {
        to_i32(self.all.iter().filter(|revision| counts(revision.metadata.name())).count())
    }

    /// The calls that delete the unused revisions beyond `revisionHistoryLimit`, each with `tag`.
    pub(crate) fn prune(
        &self,
        limit: Option<i32>,
        is_live: impl Fn(&str) -> bool,
        tag: u64,
        ctx: &Ctx<'_>,
    ) -> Vec<Call> {
        // Only a StatefulSet can have a negative limit, which keeps every revision.
        let limit = usize::try_from(limit.unwrap_or(DEFAULT_LIMIT)).unwrap_or(usize::MAX);
        self.surplus(limit, is_live)
            .iter()
            .map(|revision| ctx.deletion(Kind::ControllerRevision, &revision.metadata))
            .map(|request| Call { request, tag })
            .collect()
    }
}

impl TemplateRevision {
    #[must_use]
    pub(crate) fn name(&self) -> &str {
        match self {
            Self::Current(revision) => revision.metadata.name(),
            Self::Earlier(revision) | Self::New(revision) => revision.metadata.name(),
        }
    }

    /// Whether a revision with other data has the name, so that the owner must count a collision.
    #[must_use]
    pub(crate) fn collides(&self, caches: &Caches) -> bool {
        let Self::New(new) = self else { return false };
        caches
            .get::<ControllerRevision>(new.metadata.namespace(), new.metadata.name())
            .is_some_and(|other| other.data != new.data)
    }

    /// The write that must succeed before the revision can be used.
    #[must_use]
    pub(crate) fn request(&self, ctx: &Ctx<'_>) -> Option<Request> {
        match self {
            Self::Current(_) => None,
            Self::Earlier(revision) => Some(ctx.request_with(Verb::Update, revision.clone())),
            Self::New(revision) => Some(ctx.request_with(Verb::Create, revision.clone())),
        }
    }
}

fn new_revision(
    kind: Kind,
    owner: &ObjectMeta,
    template: &PodTemplateSpec,
    data: Value,
    number: i64,
    collisions: Option<i32>,
) -> ControllerRevision {
    // The name of a DaemonSet's revision has the hash of the template, that of a StatefulSet's the
    // hash of the data.
    let (label, hash) = match kind {
        Kind::DaemonSet => (REVISION_LABEL, hash::hash(template, collisions)),
        _ => (HASH_LABEL, hash_of_data(&data, collisions)),
    };

    let mut labels =
        template.metadata.as_ref().and_then(|meta| meta.labels.clone()).unwrap_or_default();
    labels.insert(label.into(), hash.clone());

    ControllerRevision {
        metadata: ObjectMeta {
            name: Some(format!("{}-{hash}", owner.name())),
            namespace: Some(owner.namespace().to_owned()),
            labels: Some(labels),
            annotations: owner.annotations.clone(),
            owner_references: Some(vec![controller_reference(kind, owner)]),
            ..ObjectMeta::default()
        },
        data: Some(RawExtension(data)),
        revision: number,
    }
}

/// Source: `HashControllerRevision`.
fn hash_of_data(data: &Value, collisions: Option<i32>) -> String {
    // Go escapes these characters in JSON.
    let text =
        data.to_string().replace('&', "\\u0026").replace('<', "\\u003c").replace('>', "\\u003e");
    let bytes = format!("{text}{}", collisions.unwrap_or(0));
    go_dump::safe_encode(go_dump::fnv32(bytes.as_bytes()))
}

/// The data of a revision: a strategic merge patch that restores the template, as Go writes it.
#[must_use]
pub fn data(template: &PodTemplateSpec) -> Value {
    let mut template = serde_json::to_value(template).expect("a template is valid JSON");

    // Go's `omitempty` does not omit an empty struct.
    for list in ["containers", "initContainers"] {
        let containers = template["spec"].get_mut(list).and_then(Value::as_array_mut);
        for container in containers.into_iter().flatten().filter_map(Value::as_object_mut) {
            container.entry("resources").or_insert_with(|| json!({}));
        }
    }

    // Without this directive the patch would merge into the newer template and not replace it.
    template["$patch"] = json!("replace");
    json!({"spec": {"template": template}})
}

/// The Pod template in a revision.
#[must_use]
pub fn template(revision: &ControllerRevision) -> Option<PodTemplateSpec> {
    let mut template = revision.data.as_ref()?.0.get("spec")?.get("template")?.clone();
    template.as_object_mut()?.remove("$patch");
    podlab_model::from_value(template).ok()
}
