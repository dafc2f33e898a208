//! `kubectl diff`: what `apply` would change, as `diff -u -N` shows it.
//!
//! Source: `kubectl/pkg/cmd/diff/diff.go`. The real kubectl uses temporary directories with random
//! names; here the names are fixed.

use serde_json::Value;

use podlab_apiserver::{FieldValidation, Reason};
use podlab_engine::{SimTime, Sort};
use podlab_model::{Kind, time, unified_diff, yaml};

use super::apply;
use super::server_side_apply::{self, ServerSideFlags};
use crate::failure::Failure;
use crate::flags::{Ignored, Text, flags};
use crate::manifests::{FileFlags, Manifest};
use crate::session::Session;

const LIVE_DIR: &str = "/tmp/LIVE-1000000001";
const MISSING_FILE_MTIME: &str = "1970-01-01 00:00:00.000000000 +0000";
const MERGED_DIR: &str = "/tmp/MERGED-1000000002";

flags! {
    pub(crate) struct DiffFlags {
        files: FileFlags,
        selector: Text as 'l',
        server: ServerSideFlags,
        field_manager: Text,
        show_managed_fields: bool,
        prune: bool,
        _concurrency: Ignored<Option<i64>>,
    }
}

/// Exits with code 1 when there are differences.
pub(crate) fn run(session: &mut Session<'_>, flags: &DiffFlags) -> Result<(), Failure> {
    if !flags.files.are_given() {
        return Err(Failure::client("must specify one of -f and -k"));
    }
    if flags.prune {
        return Err(Failure::not_modelled("diff --prune"));
    }
    if flags.selector.is_given() {
        return Err(Failure::not_modelled("diff --selector"));
    }
    flags.server.validate()?;
    if flags.show_managed_fields {
        session.show_managed_fields();
    }

    let (found, failures) = flags.files.manifests(session, None)?;
    Failure::aggregate(failures)?;
    let pairs = session.try_each(&found, |session, manifest| {
        let (before, after) = live_and_merged(session, flags, manifest)?;
        Ok((file_name(manifest), before, after))
    })?;

    let mut pairs = pairs.to_vec();
    // `diff` walks a directory in name order.
    pairs.stable_sort_by(|one, other| one.0.cmp(&other.0));

    let mut differ = false;
    for (name, before, after) in pairs {
        let text = format_diff(&name, before.as_ref(), &after, session.now());
        differ |= !text.is_empty();
        session.out(&text);
    }
    if differ { Err(Failure::Exit(1)) } else { Ok(()) }
}

fn live_and_merged(
    session: &mut Session<'_>,
    flags: &DiffFlags,
    manifest: &Manifest,
) -> Result<(Option<Value>, Value), Failure> {
    let key = manifest.key();

    let before = match session.get(&key) {
        Ok(object) => Some(session.printable(&object)),
        Err(failure) if failure.is(Reason::NotFound) => None,
        Err(failure) => return Err(failure),
    };

    let manager = flags.field_manager.get();
    let after = if flags.server.server_side {
        let force = flags.server.force_conflicts;
        let merged = server_side_apply::server_dry_run(session, manifest, manager, force)?;
        session.printable(&merged)
    } else {
        apply::server_dry_run(session, manifest, FieldValidation::Ignore, manager)?
    };

    let mut pair = (before, after);
    if manifest.kind == Kind::Secret {
        mask_secret(&mut pair);
    }
    Ok(pair)
}

/// `apps.v1.Deployment.default.web`.
fn file_name(manifest: &Manifest) -> String {
    let info = manifest.kind.info();
    let parts = [info.group, info.version, info.name, &manifest.namespace, &manifest.name];
    let group = usize::from(info.group.is_empty());
    parts[group..].join(".")
}

fn format_diff(name: &str, before: Option<&Value>, after: &Value, now: SimTime) -> String {
    let lines =
        |value: &Value| -> Vec<String> { yaml::write(value).lines().map(str::to_owned).collect() };
    let hunks = unified_diff::unified(&before.map(lines).unwrap_or_default(), &lines(after));
    if hunks.is_empty() {
        return hunks;
    }

    let mtime = |exists: bool| {
        if exists { time::file_time(now) } else { MISSING_FILE_MTIME.to_owned() }
    };
    format!(
        "diff -u -N {LIVE_DIR}/{name} {MERGED_DIR}/{name}\n--- {LIVE_DIR}/{name}\t{}\n+++ {MERGED_DIR}/{name}\t{}\n{hunks}",
        mtime(before.is_some()),
        mtime(true)
    )
}

/// Values of Secrets are not shown; whether they differ is. Source: `Masker`.
fn mask_secret((before, after): &mut (Option<Value>, Value)) {
    for field in ["data", "stringData"] {
        let old = before.as_ref().map(|value| value[field].clone()).unwrap_or_default();
        let new = after[field].clone();
        let mask_values = |values: &mut Value, other: &Value, word: &str| {
            for (key, value) in values.as_object_mut().into_iter().flatten() {
                let differs = other.get(key).is_some_and(|other| other != value);
                *value = if differs { format!("*** ({word})") } else { "***".to_owned() }.into();
            }
        };

        if let Some(values) = before.as_mut().and_then(|value| value.get_mut(field)) {
            mask_values(values, &new, "before");
        }
        if let Some(values) = after.get_mut(field) {
            mask_values(values, &old, "after");
        }
    }
}
