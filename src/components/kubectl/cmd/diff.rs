//! `kubectl diff`: what `apply` would change, as `diff -u -N` shows it.
//!
//! Source: `kubectl/pkg/cmd/diff/diff.go`. The real kubectl uses temporary directories with random
//! names; here the names are fixed.

use serde_json::Value;

use podlab_apiserver::{FieldValidation, Reason};
use podlab_engine::{SimTime, SortedMap};
use podlab_model::{Kind, time, unified_diff, yaml};

use super::apply;
use super::server_side_apply::{self, ServerSideFlags};
use crate::failure::Failure;
use crate::flags::{Args, Ignored, Text, flags};
use crate::json::text_at;
use crate::manifests::{FileFlags, Manifest};
use crate::session::Session;

const LIVE_DIR: &str = "/tmp/LIVE-1000000001";

const MERGED_DIR: &str = "/tmp/MERGED-1000000002";

const RESOURCE_VERSION: &str = "/metadata/resourceVersion";

flags! {
    pub(crate) struct DiffFlags {
        args: Args, files: FileFlags, selector: Text as 'l',
        server: ServerSideFlags,
        field_manager: Text,
        show_managed_fields: bool,
        show_secrets: bool, prune: bool,
        _concurrency: Ignored<Option<i64>>,
    }
}

/// Exits with code 1 when there are differences.
pub(crate) fn run(session: &mut Session<'_>, flags: &DiffFlags) -> Result<(), Failure> {
    if !flags.args.is_empty() {
        return Err(Failure::usage(
            "diff",
            &format!("Unexpected args: [{}]", flags.args.join(" ")),
        ));
    }
    if !session.variable("KUBECTL_EXTERNAL_DIFF")?.is_empty() {
        session.warn("podlab: KUBECTL_EXTERNAL_DIFF is not modelled and has no effect");
    }
    if !flags.files.are_given() {
        return Err(Failure::client("must specify one of -f and -k"));
    }
    if flags.prune {
        return Err(Failure::not_modelled("diff --prune"));
    }
    flags.server.validate()?;
    if flags.show_managed_fields {
        session.show_managed_fields();
    }

    let (found, failures) =
        flags.files.manifests(session, flags.selector.get(), FieldValidation::Ignore)?;
    Failure::aggregate(failures)?;
    let diffs =
        session.try_each(&found, |session, manifest| live_and_merged(session, flags, manifest))?;

    // Each object is a file in a directory, so of two with one name the last counts.
    let files: SortedMap<&str, &ObjectDiff> =
        diffs.iter().map(|diff| (diff.file_name.as_str(), diff)).collect();

    let mut differ = false;
    for diff in files.values() {
        let text = format_diff(diff, session.now());
        differ |= !text.is_empty();
        session.out(&text);
    }
    if differ { Err(Failure::Exit(1)) } else { Ok(()) }
}

#[derive(Clone)]
struct ObjectDiff {
    file_name: String,
    /// `None` if the object does not exist yet.
    before: Option<Value>,
    after: Value,
}

fn live_and_merged(
    session: &mut Session<'_>,
    flags: &DiffFlags,
    manifest: &Manifest,
) -> Result<ObjectDiff, Failure> {
    let key = manifest.key();

    let before = match session.get(&key) {
        Ok(object) => Some(manifest.in_own_version(session.printable(&object))),
        Err(failure) if failure.is(Reason::NotFound) => None,
        Err(failure) => return Err(failure),
    };

    let manager = flags.field_manager.get();
    let after = if flags.server.server_side {
        let force = flags.server.force_conflicts;
        let merged = server_side_apply::server_dry_run(session, manifest, manager, force);
        // kubectl takes a conflict of field managers for one of versions, and tries in vain again.
        if merged.as_ref().is_err_and(|failure| failure.is(Reason::Conflict)) {
            let info = manifest.kind.info();
            let object =
                format!("{}/{}, Kind={}: {}", info.group, info.version, info.name, key.name);
            let text = format!("Object ({object}) keeps changing, diffing without lock");
            session.log('W', "diff.go:723", &text)?;
        }
        session.printable(&merged?)
    } else {
        // A manifest that was saved from the cluster has an old version, which `apply` would refuse.
        let mut manifest = manifest.clone();
        if let (Some(own), Some(live)) = (manifest.value.pointer_mut(RESOURCE_VERSION), &before) {
            *own = text_at(live, RESOURCE_VERSION).into();
        }
        apply::server_dry_run(session, &manifest, FieldValidation::Warn, manager)?
    };

    if let Some(live) = &before {
        apply::warn_if_terminating(session, live);
    }

    let after = manifest.in_own_version(after);
    let mut diff = ObjectDiff { file_name: file_name(manifest), before, after };
    if manifest.kind == Kind::Secret && !flags.show_secrets {
        mask_secret(&mut diff);
    }
    Ok(diff)
}

/// `apps.v1.Deployment.default.web`.
fn file_name(manifest: &Manifest) -> String {
    let Manifest { kind, namespace, name, value, .. } = manifest;
    let version = text_at(value, "/apiVersion").replace('/', ".");
    format!("{version}.{}.{namespace}.{name}", kind.name())
}

fn format_diff(diff: &ObjectDiff, now: SimTime) -> String {
    let ObjectDiff { file_name, before, after } = diff;
    let old_lines = before.as_ref().map(yaml_lines).unwrap_or_default();
    let hunks = unified_diff::unified(&old_lines, &yaml_lines(after));
    if hunks.is_empty() {
        return hunks;
    }

    let live = format!("{LIVE_DIR}/{file_name}");
    let merged = format!("{MERGED_DIR}/{file_name}");
    let at = time::file_time(now);
    format!("diff -u -N {live} {merged}\n--- {live}\t{at}\n+++ {merged}\t{at}\n{hunks}")
}

fn yaml_lines(value: &Value) -> Vec<String> {
    yaml::write(value).lines().map(str::to_owned).collect()
}

/// Values of Secrets are not shown; whether they differ is. Source: `Masker`.
fn mask_secret(ObjectDiff { before, after, .. }: &mut ObjectDiff) {
    let old = before.as_ref().map(|value| value["data"].clone()).unwrap_or_default();
    let new = after["data"].clone();

    // Masking turns a Secret that does not exist yet into `null`, which is then printed.
    if let Some(values) = before.get_or_insert_default().get_mut("data") {
        mask_values(values, &new, "before");
    }
    if let Some(values) = after.get_mut("data") {
        mask_values(values, &old, "after");
    }
}

fn mask_values(values: &mut Value, other: &Value, side: &str) {
    for (key, value) in values.as_object_mut().into_iter().flatten() {
        let differs = other.get(key).is_some_and(|other| other != value);
        let mask = if differs { format!("*** ({side})") } else { "***".to_owned() };
        *value = mask.into();
    }
}
