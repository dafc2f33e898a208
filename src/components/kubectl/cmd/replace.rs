//! `kubectl replace`.
//!
//! Source: `kubectl/pkg/cmd/replace/replace.go`.

use serde_json::json;

use podlab_apiserver::{Body, Verb};
use podlab_engine::SimDuration;
use podlab_model::Meta;
use podlab_printers::manifest as printed;

use super::apply::with_last_applied;
use super::process;
use super::raw::{self, Write};
use crate::failure::Failure;
use crate::flags::{Text, flags};
use crate::json::text_at;
use crate::manifests::{FileFlags, Manifest, ValidateFlag};
use crate::output::{self, DryRun, DryRunFlag, OutputFlag};
use crate::session::{Session, into_object};

flags! {
    pub(crate) struct ReplaceFlags {
        pub(super) files: FileFlags,
        pub(super) output: OutputFlag,
        pub(super) dry_run: DryRunFlag,
        pub(super) validate: ValidateFlag,
        pub(super) save_config: bool,
        pub(super) force: bool,
        pub(super) grace_period: Option<i64>,
        pub(super) timeout: Option<SimDuration>,
        pub(super) cascade: Text => "background",
        pub(super) wait: bool,
        field_manager: Text,
        subresource: Text,
        raw: Text,
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &ReplaceFlags) -> Result<(), Failure> {
    if session.is_process() {
        process::replace::validate(flags)?;
    } else {
        validate_without_process(flags)?;
    }
    if let Some(uri) = flags.raw.non_empty() {
        return raw::write(session, Write::Replace, uri, &flags.files, flags.output.get());
    }
    if flags.subresource.is_given() {
        return Err(Failure::not_modelled("replace --subresource"));
    }

    if let Some(manager) = flags.field_manager.non_empty() {
        session.set_field_manager(manager);
    }
    if flags.force {
        return process::replace::force(session, flags);
    }

    let (manifests, mut failures) = flags.files.manifests(session, None)?;
    session.each(&manifests, &mut failures, |session, manifest| {
        replace(session, flags, manifest)
            .map_err(|failure| failure.with_source("replacing", &manifest.source))
    })?;
    Failure::aggregate(failures)
}

/// Lines with these flags have failed in saved attempts, and must go on failing.
fn validate_without_process(flags: &ReplaceFlags) -> Result<(), Failure> {
    if !flags.files.are_given() {
        return Err(Failure::usage("replace", "Must specify --filename to replace"));
    }

    let refused = [
        ("force", flags.force),
        ("grace-period", flags.grace_period.is_some()),
        ("timeout", flags.timeout.is_some()),
        ("cascade", flags.cascade.is_given()),
        ("wait", flags.wait),
        ("field-manager", flags.field_manager.is_given()),
    ];
    match refused.into_iter().find(|(_, is_given)| *is_given) {
        Some((name, _)) => Err(Failure::not_modelled(&format!("replace --{name}"))),
        None => Ok(()),
    }
}

fn replace(
    session: &mut Session<'_>,
    flags: &ReplaceFlags,
    manifest: &Manifest,
) -> Result<(), Failure> {
    let format = flags.output.format()?;
    let dry_run = flags.dry_run.parse()?;
    let key = manifest.key();
    let live = session.get(&key)?;

    // An object that was applied keeps its annotation up to date, so that the next apply merges
    // well.
    let has_config = live.annotation(super::apply::LAST_APPLIED).is_some();
    let mut value = manifest.value.clone();
    if flags.save_config || has_config {
        value = with_last_applied(&value);
    }

    // An update needs a resourceVersion; without one in the file, it overwrites whatever is there.
    if text_at(&value, "/metadata/resourceVersion").is_empty() {
        value["metadata"]["resourceVersion"] = json!(live.meta().resource_version);
    }

    if dry_run != DryRun::Client {
        let mut request = session.request_for(Verb::Update, &key);
        request.options.dry_run = dry_run == DryRun::Server;
        request.options.field_validation = flags.validate.parse()?;
        value = printed::value(&into_object(session.call(request.body(Body::Manifest(value)))?)?);
    }
    output::print_changed(session, &format, key.kind, &value, "replaced", dry_run)
}
