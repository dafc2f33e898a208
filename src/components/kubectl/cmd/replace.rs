//! `kubectl replace`.
//!
//! Source: `kubectl/pkg/cmd/replace/replace.go`.

use serde_json::{Value, json};

use podlab_apiserver::{Body, DeleteOptions, Propagation, Reason, Verb};
use podlab_engine::SimDuration;
use podlab_model::ObjectKey;

use super::raw::{self, Write};
use super::{change, create, delete, record};
use crate::failure::Failure;
use crate::flags::{Args, SignedDuration, Text, flags};
use crate::json::text_at;
use crate::manifests::{FileFlags, Manifest, ValidateFlag};
use crate::output::{self, DryRun, DryRunFlag, OutputFlag};
use crate::resources::Query;
use crate::session::{Session, into_object};

/// How long the objects may take to go, without `--timeout`.
const TIMEOUT: SimDuration = SimDuration::from_secs(5 * 60);
const POLL_PERIOD: SimDuration = SimDuration::from_secs(1);

flags! {
    pub(crate) struct ReplaceFlags {
        args: Args,
        files: FileFlags,
        output: OutputFlag,
        dry_run: DryRunFlag,
        validate: ValidateFlag,
        save_config: bool,
        force: bool,
        grace_period: Option<i64>,
        timeout: Option<SignedDuration>,
        cascade: Text => "background",
        wait: bool,
        field_manager: Text,
        subresource: Text,
        raw: Text,
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &ReplaceFlags) -> Result<(), Failure> {
    let propagation = delete::propagation(session, &flags.cascade)?;
    validate(flags)?;
    if let Some(uri) = flags.raw.non_empty() {
        return raw::write(session, Write::Replace, uri, &flags.files, flags.output.get());
    }
    if flags.subresource.non_empty().is_some() {
        return Err(Failure::not_modelled("replace --subresource"));
    }

    if let Some(manager) = flags.field_manager.non_empty() {
        session.set_field_manager(manager);
    }
    if flags.force {
        return force(session, flags, propagation);
    }

    let (manifests, mut failures) =
        flags.files.manifests(session, None, flags.validate.parse()?)?;
    let format = flags.output.format()?;
    change::keep_managed_fields_for(session, &format);
    let dry_run = flags.dry_run.parse()?;
    let indexed: Vec<_> = manifests.iter().enumerate().collect();
    session.each(&indexed, &mut failures, |session, &(index, manifest)| {
        let value = replace(session, flags, manifest, dry_run)
            .map_err(|failure| failure.with_source("replacing", &manifest.source))?;
        change::separate_documents(session, &format, index);
        output::print_changed(session, &format, manifest.kind, &value, "replaced", dry_run)
    })?;
    Failure::aggregate(failures)
}

fn validate(flags: &ReplaceFlags) -> Result<(), Failure> {
    let message = if !flags.files.are_given() {
        "must specify one of -f and -k"
    } else if flags.force && flags.dry_run.parse()? != DryRun::None {
        "--dry-run can not be used when --force is set"
    } else if !flags.force && flags.grace_period.is_some_and(|seconds| seconds >= 0) {
        "--grace-period must have --force specified"
    } else if !flags.force && timeout(flags).is_some() {
        "--timeout must have --force specified"
    } else {
        return Ok(());
    };
    Err(Failure::client(message))
}

fn replace(
    session: &mut Session<'_>,
    flags: &ReplaceFlags,
    manifest: &Manifest,
    dry_run: DryRun,
) -> Result<Value, Failure> {
    let key = manifest.key();
    let mut value = create::with_config(manifest.value.clone(), flags.save_config)?;
    record::annotate(session, &mut value);

    if dry_run != DryRun::Client {
        // An update needs a resourceVersion; without one in the file, it overwrites whatever is there.
        if text_at(&value, "/metadata/resourceVersion").is_empty()
            && let Ok(live) = session.get(&key)
        {
            value["metadata"]["resourceVersion"] = json!(live.meta().resource_version);
        }

        let mut request = session.request_for(Verb::Update, &key);
        request.options.dry_run = dry_run == DryRun::Server;
        request.options.field_validation = flags.validate.parse()?;
        let replaced = into_object(session.call(request.body(Body::Manifest(value)))?)?;
        value = manifest.in_own_version(session.printable(&replaced));
    }
    Ok(value)
}

/// `--force`: deletes the objects, waits until they are gone, and creates them.
fn force(
    session: &mut Session<'_>,
    flags: &ReplaceFlags,
    propagation: Option<Propagation>,
) -> Result<(), Failure> {
    let format = flags.output.format()?;
    change::keep_managed_fields_for(session, &format);
    let validation = flags.validate.parse()?;
    let grace_period = flags.grace_period.filter(|seconds| *seconds >= 0);
    let options = DeleteOptions {
        // Unlike `delete --force`, it never skips the grace period.
        grace_period_seconds: grace_period.map(|seconds| seconds.max(1)),
        propagation,
        ..DeleteOptions::default()
    };

    // Only `--force` looks at the arguments, which cannot go with files.
    if !flags.args.is_empty() {
        Query::files(&flags.files).select(session, &flags.args, false)?;
    }
    let (manifests, mut failures) = flags.files.manifests(session, None, validation)?;
    if manifests.is_empty() && failures.is_empty() {
        session.line("No resources found");
        return Err(Failure::client("no objects passed to replace"));
    }

    session.each(&manifests, &mut failures, |session, manifest| {
        let key = manifest.key();
        match session.write(Verb::Delete, &key, Body::Delete(options.clone()), false) {
            Ok(_) => {
                session.line(&delete::deleted_line(flags.output.get(), &key, None, DryRun::None))
            }
            Err(failure) if failure.is(Reason::NotFound) => {}
            Err(failure) => return Err(failure.with_source("deleting", &manifest.source)),
        }
        Ok(())
    })?;
    Failure::aggregate(std::mem::take(&mut failures))?;

    let waits_by_watch = flags.wait || flags.grace_period == Some(0);
    session.try_each(&manifests, |session, manifest| {
        let key = manifest.key();
        if waits_by_watch {
            let deadline = session.deadline(timeout(flags));
            delete::wait_deleted(session, &key, "", deadline)?;
        }
        poll_until_gone(session, &key, timeout(flags).unwrap_or(TIMEOUT))
    })?;

    let indexed: Vec<_> = manifests.iter().enumerate().collect();
    session.each(&indexed, &mut failures, |session, &(index, manifest)| {
        let mut value = create::with_config(manifest.value.clone(), flags.save_config)?;
        record::annotate(session, &mut value);
        create::clear_resource_version(&mut value);

        let mut request = session.request(Verb::Create, manifest.kind, &manifest.namespace);
        request.options.field_validation = validation;
        let created = into_object(session.call(request.body(Body::Manifest(value)))?)?;
        let value = manifest.in_own_version(session.printable(&created));
        change::separate_documents(session, &format, index);
        output::print_changed(session, &format, manifest.kind, &value, "replaced", DryRun::None)
    })?;
    Failure::aggregate(failures)
}

fn timeout(flags: &ReplaceFlags) -> Option<SimDuration> {
    match flags.timeout? {
        SignedDuration::Negative => Some(SimDuration::ZERO),
        SignedDuration::NonNegative(timeout) => (timeout != SimDuration::ZERO).then_some(timeout),
    }
}

/// It asks for the name and not for the UID, so it waits in vain if a controller is quicker.
pub(super) fn poll_until_gone(
    session: &mut Session<'_>,
    key: &ObjectKey,
    timeout: SimDuration,
) -> Result<(), Failure> {
    let start = session.now();
    session.restore_checkpoint::<()>();

    loop {
        match session.get(key) {
            Err(failure) if failure.is(Reason::NotFound) => return Ok(()),
            Err(failure) => return Err(failure),
            Ok(_) if session.now().since(start) >= timeout => {
                return Err(Failure::client("context deadline exceeded"));
            }
            Ok(_) => session.sleep(POLL_PERIOD)?,
        }
        session.save_checkpoint(&());
    }
}
