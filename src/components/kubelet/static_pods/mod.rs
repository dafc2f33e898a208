//! Static Pods and their mirror Pods in the API.
//!
//! Models `pkg/kubelet/config/common.go` and `pkg/kubelet/pod/mirror_client.go`.

pub mod manifests;
mod references;

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_client::{Body, DeleteOptions, Outcome, Verb, static_pod};
use podlab_engine::{SimDuration, fnv};
use podlab_model::core::{PodStatus, Toleration};
use podlab_model::metav1::OwnerReference;
use podlab_model::{Kind, Meta, Object, Pod, time, well_known};

use crate::pod::worker::{PodWorker, Source};
use crate::shared::{Call, PodNumber, Scope};
use crate::trace_path::TracePath;

/// Annotations of static Pods and their mirrors. Source: `pkg/kubelet/types/constants.go`.
pub(crate) const MIRROR_ANNOTATION: &str = well_known::MIRROR_POD_ANNOTATION;
const HASH_ANNOTATION: &str = "kubernetes.io/config.hash";
const SEEN_ANNOTATION: &str = "kubernetes.io/config.seen";
const SOURCE_ANNOTATION: &str = "kubernetes.io/config.source";

/// How long to wait after a mirror Pod could not be created.
const RETRY: SimDuration = SimDuration::from_secs(10);

/// The Pod of a manifest as it runs: with the name of the node as a suffix, and a hash as its UID.
#[must_use]
pub(crate) fn from_manifest(manifest: &Pod, scope: &Scope<'_, '_>) -> Arc<Pod> {
    from_file("", manifest, scope)
}

/// Like [`from_manifest`], for the manifest at `path`.
fn from_file(path: &str, manifest: &Pod, scope: &Scope<'_, '_>) -> Arc<Pod> {
    let node = scope.node_name();
    let mut pod = manifest.clone();
    static_pod::set_defaults(&mut pod);

    let name = pod.metadata.name().to_owned();
    let namespace = Some(pod.metadata.namespace())
        .filter(|namespace| !namespace.is_empty())
        .unwrap_or("default");
    // A manifest that is changed or renamed is a new Pod, unless it has a UID of its own.
    let hash = match pod.metadata.uid() {
        "" => {
            let meta = pod.metadata.expanded();
            let content = (&meta.labels, &meta.annotations, &pod.spec);
            hash(&format!("{node}/{path}/{namespace}/{name}/{content:?}"))
        }
        own => own.to_owned(),
    };
    pod.metadata.make_mut().namespace = Some(namespace.to_owned());
    pod.metadata.make_mut().name = Some(format!("{name}-{node}"));
    pod.metadata.make_mut().uid = Some(hash.clone());

    let annotations = pod.metadata.make_mut().annotations.get_or_insert_with(BTreeMap::new);
    annotations.insert(HASH_ANNOTATION.to_owned(), hash);
    annotations.insert(SEEN_ANNOTATION.to_owned(), time::timestamp(scope.ctx.now).to_string());
    annotations.insert(SOURCE_ANNOTATION.to_owned(), "file".to_owned());

    pod.set_node_name(&*node);
    *pod.status_mut() = PodStatus::default();
    let spec = pod.spec_mut();

    // A static Pod tolerates every `NoExecute` taint, so that it is not evicted from its node.
    let always = Toleration {
        operator: Some("Exists".to_owned()),
        effect: Some("NoExecute".to_owned()),
        ..Toleration::default()
    };
    let tolerations = spec.tolerations.get_or_insert_with(Vec::new);
    let is_alike =
        |it: &&mut Toleration| Toleration { toleration_seconds: None, ..(**it).clone() } == always;
    match tolerations.iter_mut().find(is_alike) {
        Some(own) => *own = always,
        None => tolerations.push(always),
    }
    Arc::new(pod)
}

/// Whether two results of [`from_manifest`] come from the same manifest. A UID that is written in
/// it does not tell.
fn is_same_manifest(one: &Pod, two: &Pod) -> bool {
    let annotations = |pod: &Pod| {
        let mut annotations = pod.metadata.common().annotations.clone()?;
        annotations.remove(SEEN_ANNOTATION);
        Some(annotations)
    };
    one.metadata.uid() == two.metadata.uid()
        && one.spec == two.spec
        && one.metadata.has_same_labels(&two.metadata)
        && annotations(one) == annotations(two)
}

/// A hash of 32 hexadecimal digits.
fn hash(text: &str) -> String {
    let high = fnv::hash_64a(text.as_bytes());
    let low = fnv::extend_64a(0x9e37_79b9_7f4a_7c15, text.as_bytes());
    format!("{high:016x}{low:016x}")
}

/// Whether this is the UID of a static Pod. Those of the API have dashes.
fn is_static_uid(uid: &str) -> bool {
    uid.len() == 32 && uid.bytes().all(|byte| byte.is_ascii_hexdigit())
}

pub(crate) fn create_mirror(number: PodNumber, pod: &Arc<Pod>, scope: &mut Scope<'_, '_>) {
    let mut mirror = Pod::clone(pod);
    // The API server gives the mirror a UID of its own. The annotation ties it to this manifest.
    mirror.metadata.make_mut().uid = None;
    let hash = pod.metadata.annotation(HASH_ANNOTATION).unwrap_or_default().to_owned();
    mirror
        .metadata
        .make_mut()
        .annotations
        .get_or_insert_with(BTreeMap::new)
        .insert(MIRROR_ANNOTATION.to_owned(), hash);

    if let Some(node) = scope.node() {
        mirror.metadata.make_mut().owner_references = Some(vec![OwnerReference {
            api_version: "v1".to_owned(),
            kind: "Node".to_owned(),
            name: node.metadata.name().to_owned(),
            uid: node.metadata.uid().to_owned(),
            controller: Some(true),
            ..OwnerReference::default()
        }]);
    }

    scope.ctx.record("create mirror", TracePath::of(pod), "");
    let request = scope.ctx.request_with(Verb::Create, Object::Pod(Arc::new(mirror)));
    let call_id = scope.ctx.send(request);
    scope.shared.calls.insert(call_id, Call::Mirror(number));
}

#[must_use]
pub(crate) fn is_mirror(pod: &Pod) -> bool {
    pod.metadata.annotation(MIRROR_ANNOTATION).is_some()
}

pub(crate) fn is_static(pod: &Pod) -> bool {
    pod.metadata.annotation(SOURCE_ANNOTATION) == Some("file")
}

/// If a user deletes the mirror Pod, the kubelet creates it again.
pub(crate) fn on_mirror(
    worker: &mut PodWorker,
    mirror: Option<Arc<Pod>>,
    scope: &mut Scope<'_, '_>,
) {
    let hash = worker.pod.metadata.annotation(HASH_ANNOTATION);
    // The mirror of an earlier manifest has to go before a new one can be created.
    if let Some(outdated) =
        mirror.as_ref().filter(|mirror| mirror.metadata.annotation(MIRROR_ANNOTATION) != hash)
    {
        return delete_mirror(outdated, scope);
    }

    let was_there = matches!(worker.source, Source::File { mirror: Some(_), .. });
    let is_gone = mirror.is_none();
    // A mirror has no containers to wait for, so its deletion is completed at once.
    if let Some(mirror) = mirror.as_ref().filter(|mirror| mirror.metadata.is_terminating()) {
        delete_mirror(mirror, scope);
    }

    worker.source = Source::File { mirror, is_mirror_requested: false };
    if is_gone {
        worker.sync(scope);
    } else if !was_there {
        worker.report.is_stale = true;
        worker.status_manager().send(scope);
    } else if let Some(in_api) = worker.api_pod().map(|mirror| Arc::clone(&mirror.status)) {
        worker.status_manager().reconcile_readiness(&in_api, scope);
    }
}

pub(crate) fn on_outcome(worker: &mut PodWorker, outcome: &Outcome, scope: &mut Scope<'_, '_>) {
    if outcome.is_err()
        && let Source::File { mirror: None, .. } = worker.source
    {
        worker.source = Source::File { mirror: None, is_mirror_requested: false };
        worker.timers().sync_after(RETRY, scope);
    }
}

/// Stops the Pod. Its mirror Pod stays until the containers have ended. Source: `HandlePodCleanups`.
pub(crate) fn on_manifest_removed(worker: &mut PodWorker, scope: &mut Scope<'_, '_>) {
    worker.on_deleted_from_api(scope);
}

/// Deletes a mirror Pod without a grace period.
pub(crate) fn delete_mirror(mirror: &Pod, scope: &mut Scope<'_, '_>) {
    let uid = mirror.metadata.uid().into();
    let options =
        DeleteOptions { grace_period_seconds: Some(0), uid: Some(uid), ..DeleteOptions::default() };
    let request = scope.ctx.request(Verb::Delete, Kind::Pod, mirror.metadata.namespace());
    scope.ctx.send(request.named(mirror.metadata.name()).body(Body::Delete(options)));
}
