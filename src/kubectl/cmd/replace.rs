//! `kubectl replace`.
//!
//! Source: `kubectl/pkg/cmd/replace/replace.go`.

use serde_json::json;

use podlab_apiserver::{Body, Verb};
use podlab_model::Meta;
use podlab_printers::manifest as printed;

use super::apply::with_last_applied;
use crate::failure::Failure;
use crate::flags::{Text, flags};
use crate::json::text_at;
use crate::manifests::{FileFlags, Manifest, ValidateFlag};
use crate::output::{self, DryRun, DryRunFlag, OutputFlag};
use crate::session::{Session, into_object};

flags! {
    pub(crate) struct ReplaceFlags {
        files: FileFlags,
        output: OutputFlag,
        dry_run: DryRunFlag,
        validate: ValidateFlag,
        save_config: bool,
        force: bool,
        subresource: Text,
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &ReplaceFlags) -> Result<(), Failure> {
    if !flags.files.are_given() {
        return Err(Failure::usage("replace", "Must specify --filename to replace"));
    }
    if flags.force {
        return Err(Failure::not_modelled("replace --force"));
    }
    if flags.subresource.is_given() {
        return Err(Failure::not_modelled("replace --subresource"));
    }

    let (manifests, mut failures) = flags.files.manifests(session, None)?;
    session.each(&manifests, &mut failures, |session, manifest| {
        replace(session, flags, manifest)
            .map_err(|failure| failure.with_source("replacing", &manifest.source))
    })?;
    Failure::aggregate(failures)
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
