//! `kubectl apply --prune`: deletes objects that were applied once and are no longer in the files.
//!
//! Source: `kubectl/pkg/cmd/apply/prune.go`, `kubectl/pkg/util/prune/prune.go`.

use std::sync::Arc;

use podlab_apiserver::{Body, DeleteOptions, Propagation, Verb};
use podlab_engine::SortedSet;
use podlab_model::{Kind, Meta};

use super::apply::{ApplyFlags, LAST_APPLIED};
use crate::failure::Failure;
use crate::manifests::Manifest;
use crate::output::{self, DryRun};
use crate::session::Session;

/// What is pruned without `--prune-allowlist`.
const DEFAULT_KINDS: [Kind; 16] = [
    Kind::ConfigMap,
    Kind::Endpoints,
    Kind::PersistentVolumeClaim,
    Kind::Pod,
    Kind::ReplicationController,
    Kind::Secret,
    Kind::Service,
    Kind::Job,
    Kind::CronJob,
    Kind::Ingress,
    Kind::DaemonSet,
    Kind::Deployment,
    Kind::ReplicaSet,
    Kind::StatefulSet,
    Kind::Namespace,
    Kind::PersistentVolume,
];

/// The kinds of `--prune-allowlist`, which are written as `core/v1/ConfigMap`.
pub(super) fn allowed_kinds(
    session: &mut Session<'_>,
    flags: &ApplyFlags,
) -> Result<Vec<Kind>, Failure> {
    let mut kinds = Vec::new();
    for text in flags.prune_allowlist.all() {
        let parts: Vec<&str> = text.split('/').collect();
        let [group, version, name] = parts[..] else {
            return Err(Failure::client(format!(
                "invalid GroupVersionKind format: {text}, please follow <group/version/kind>"
            )));
        };
        let group = if group == "core" { "" } else { group };

        // The version may be left out, and the kind may be in lower case.
        let is_meant = |kind: &Kind| {
            let info = kind.info();
            (info.name == name || info.name.to_lowercase() == name)
                && (info.is_served_as(group, version) || version.is_empty() && info.group == group)
        };
        let kind = match Kind::all().find(is_meant) {
            Some(kind) => Some(kind),
            None => session.custom_kinds()?.into_iter().find(is_meant),
        };
        kinds.push(kind.ok_or_else(|| {
            let version = format!("{group}/{version}");
            let version = version.trim_start_matches('/');
            Failure::client(format!("no matches for kind {name:?} in version {version:?}"))
        })?);
    }
    Ok(kinds)
}

/// Prunes the namespaces of the applied objects and that of `-n`, and then the cluster-scoped kinds.
pub(super) fn run(
    session: &mut Session<'_>,
    flags: &ApplyFlags,
    allowed: &[Kind],
    applied: &[Manifest],
) -> Result<(), Failure> {
    let kinds = if allowed.is_empty() { &DEFAULT_KINDS[..] } else { allowed };
    if allowed.is_empty() {
        session.log(
            'W',
            "prune.go:71",
            "Deprecated: kubectl apply will no longer prune non-namespaced resources by default \
             when used with the --namespace flag in a future release. To preserve the current \
             behaviour, list the resources you want to target explicitly in the --prune-allowlist \
             flag.",
        )?;
    }

    let namespaced = applied.iter().filter(|manifest| manifest.kind.is_namespaced());
    let explicit = session.is_namespace_explicit().then(|| session.namespace());
    let namespaces: SortedSet<Arc<str>> =
        namespaced.map(|manifest| Arc::clone(&manifest.namespace)).chain(explicit).collect();

    let mut places = Vec::new();
    for namespace in namespaces.iter().map(|namespace| &**namespace).chain([""]) {
        let here = kinds.iter().filter(|kind| kind.is_namespaced() != namespace.is_empty());
        places.extend(here.map(|kind| (*kind, namespace)));
    }

    session.try_each(&places, |session, &(kind, namespace)| {
        prune(session, flags, kind, namespace, applied).map_err(|failure| {
            let scope = if kind.is_namespaced() { "namespaced" } else { "nonNamespaced" };
            let info = kind.info();
            let kind = format!("{}/{}, Kind={}", info.group, info.version, info.name);
            Failure::client(format!("error pruning {scope} object {kind}: {}", failure.message()))
        })
    })?;
    Ok(())
}

fn prune(
    session: &mut Session<'_>,
    flags: &ApplyFlags,
    kind: Kind,
    namespace: &str,
    applied: &[Manifest],
) -> Result<(), Failure> {
    let format = flags.output.format_with(&flags.template)?;
    let dry_run = flags.dry_run.parse()?;
    let kept: SortedSet<&str> = applied
        .iter()
        .filter(|manifest| manifest.kind == kind && *manifest.namespace == *namespace)
        .map(|manifest| manifest.name.as_str())
        .collect();

    let list = session.list(kind, namespace, flags.selector.or_empty(), "")?;
    session.try_each(&list.items, |session, object| {
        if object.annotation(LAST_APPLIED).is_none() || kept.contains(&object.name()) {
            return Ok(());
        }
        if dry_run != DryRun::Client {
            let options = DeleteOptions {
                propagation: Some(Propagation::Background),
                ..DeleteOptions::default()
            };
            session.write(
                Verb::Delete,
                &object.key(),
                Body::Delete(options),
                dry_run == DryRun::Server,
            )?;
        }

        let value = session.printable(object);
        output::print_changed(session, &format, kind, &value, "pruned", dry_run)
    })?;
    Ok(())
}
