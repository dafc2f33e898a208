//! `kubectl rolling-update`, as in kubectl 1.17, the last version to have it: the client scales one
//! ReplicationController up and another down. A Deployment's [`rollout`](super::rollout) does the
//! same in the cluster, without a client that must keep running.
//!
//! Source: `pkg/kubectl/cmd/rollingupdate/rollingupdate.go` and `pkg/kubectl/rolling_updater.go` of
//! Kubernetes v1.17. One deviation: v1.17 parses `--timeout` but ignores it; here it takes effect,
//! as in earlier versions. As upstream, `--dry-run` with `--image` still modifies the old
//! controller.
//!
//! Reading order: [`controller`], [`target`], [`updater`], [`cleanup`].

mod cleanup;
mod controller;
mod target;
mod updater;

use podlab_apiserver::Reason;
use podlab_engine::SimDuration;
use podlab_model::Kind;
use podlab_printers::manifest as printed;

use crate::failure::Failure;
use crate::flags::{Args, List, Text, flags};
use crate::manifests::{FileFlags, ValidateFlag};
use crate::output::{self, DryRun, DryRunFlag, OutputFlag};
use crate::session::Session;
use controller::{Controller, NEXT_CONTROLLER_ANNOTATION};

/// cobra's message for a deprecated command.
const DEPRECATION_NOTICE: &str =
    "Command \"rolling-update\" is deprecated, use \"rollout\" instead";
/// Specific to podlab: the real kubectl of the cluster's version lacks the command.
const REMOVAL_NOTICE: &str =
    "podlab: history. kubectl 1.18 removed this command; here it works as in kubectl 1.17";

flags! {
    pub(crate) struct RollingUpdateFlags {
        args: Args,
        update_period: Option<SimDuration>,
        poll_interval: Option<SimDuration>,
        timeout: Option<SimDuration>,
        filename: List as 'f',
        image: Text,
        deployment_label_key: Text,
        container: Text,
        image_pull_policy: Text,
        rollback: bool,
        output: OutputFlag,
        template: Text,
        dry_run: DryRunFlag,
        validate: ValidateFlag,
    }
}

impl RollingUpdateFlags {
    /// The name of the file, for messages; empty without `-f`.
    fn file(&self) -> &str {
        self.filename.all().last().map_or("", String::as_str)
    }
}

struct Timing {
    /// The pause between scaling up and scaling down.
    update_period: SimDuration,
    /// How often to check whether a controller has reached its replica count.
    poll_interval: SimDuration,
    /// How long to wait for that, or for any progress.
    timeout: SimDuration,
}

impl Timing {
    /// Source: the constants `updatePeriod`, `pollInterval` and `timeout`.
    fn from_flags(flags: &RollingUpdateFlags) -> Self {
        Self {
            update_period: flags.update_period.unwrap_or(SimDuration::from_secs(60)),
            poll_interval: flags.poll_interval.unwrap_or(SimDuration::from_secs(3)),
            timeout: flags.timeout.unwrap_or(SimDuration::from_secs(300)),
        }
    }
}

/// What happens to the old controller after the update.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Cleanup {
    Delete,
    /// Delete it and give its name to the new controller.
    Rename,
}

pub(crate) fn run(session: &mut Session<'_>, flags: &RollingUpdateFlags) -> Result<(), Failure> {
    session.err_line(DEPRECATION_NOTICE);
    session.err_line(REMOVAL_NOTICE);
    validate(flags)?;

    let old_name = flags.args[0].as_str();
    // Without a second name, the new controller takes over the name of the old one at the end.
    let keeps_name = flags.args.len() == 1;
    let old = match Controller::get(session, old_name) {
        Err(failure)
            if failure.is(Reason::NotFound) && flags.image.non_empty().is_some() && keeps_name =>
        {
            // An interrupted rename: the new controller exists, the old one does not.
            let new = cleanup::find_successor(session, old_name)?;
            return cleanup::rename(session, &new, old_name);
        }
        found => found?,
    };

    let (old, new) = target::find(session, flags, old)?;
    validate_pair(flags, &old, &new)?;

    let dry_run = flags.dry_run.parse()?;
    if dry_run != DryRun::None {
        if !flags.output.format_with(&flags.template)?.is_human() {
            return Err(Failure::not_modelled("rolling-update --dry-run with -o"));
        }
        session.out(&format!("Rolling from:\n{}\nTo:\n{}\n", old.name(), new.name()));
        return Ok(());
    }

    let cleanup = if keeps_name && !flags.rollback { Cleanup::Rename } else { Cleanup::Delete };
    let (old, new) =
        if flags.rollback { cleanup::swap_for_rollback(session, old, new)? } else { (old, new) };

    let (old, new) = updater::update(session, &Timing::from_flags(flags), old, new)?;
    cleanup::finish(session, &Timing::from_flags(flags), &old, &new, cleanup)?;

    let (name, operation) = if keeps_name {
        (old_name, "rolling updated".to_owned())
    } else {
        (new.name(), format!("rolling updated to {:?}", new.name()))
    };
    let remaining = session.get(&Controller::key(session, name))?;
    output::print_changed(
        session,
        &flags.output.format_with(&flags.template)?,
        Kind::ReplicationController,
        &printed::value(&remaining),
        &operation,
        dry_run,
    )
}

/// Source: `validateArguments`.
fn validate(flags: &RollingUpdateFlags) -> Result<(), Failure> {
    let mut errors = Vec::new();
    let mut reject = |text: &str| errors.push(Failure::usage("rolling-update", text));
    let files = flags.filename.split();
    let image = flags.image.or_empty();

    if flags.deployment_label_key.get() == Some("") {
        reject("--deployment-label-key can not be empty");
    }
    if files.len() > 1 {
        reject("May only specify a single filename for new controller");
    }
    match flags.rollback {
        false if files.is_empty() && image.is_empty() => {
            reject("Must specify --filename or --image for new controller");
        }
        false if !files.is_empty() && !image.is_empty() => {
            reject("--filename and --image can not both be specified")
        }
        true if !files.is_empty() || !image.is_empty() => {
            reject("Don't specify --filename or --image on rollback")
        }
        _ => {}
    }
    if flags.args.is_empty() {
        reject("Must specify the controller to update");
    }
    Failure::aggregate(errors)
}

/// The names must differ, and no Pod may match both selectors.
fn validate_pair(
    flags: &RollingUpdateFlags,
    old: &Controller,
    new: &Controller,
) -> Result<(), Failure> {
    let file = flags.file();
    if old.name() == new.name() {
        return Err(Failure::client(format!(
            "{file} cannot have the same name as the existing ReplicationController {}",
            old.name()
        )));
    }

    let selector = new.selector();
    // A label has one value, so two selectors that want different ones share no Pod.
    let are_disjoint = old
        .selector()
        .iter()
        .any(|(key, value)| selector.get(key).is_some_and(|other| other != value));
    if are_disjoint {
        return Ok(());
    }
    let old = old.name();
    Err(Failure::client(format!(
        "{file} must specify a matching key with non-equal value in Selector for {old}"
    )))
}

/// The new controller's name: from the arguments, or else from the old controller's annotation.
fn next_name<'f>(flags: &'f RollingUpdateFlags, old: &'f Controller) -> &'f str {
    flags.args.get(1).map_or_else(
        || old.annotation(NEXT_CONTROLLER_ANNOTATION).unwrap_or_default(),
        String::as_str,
    )
}

/// The single controller in the `-f` file.
fn from_file(session: &mut Session<'_>, flags: &RollingUpdateFlags) -> Result<Controller, Failure> {
    let file = flags.file();
    let (found, failures) = FileFlags::from_filename(&flags.filename, false).manifests(
        session,
        None,
        flags.validate.parse()?,
    )?;
    let mut found = found.to_vec();
    Failure::aggregate(failures)?;
    let manifest = match found.len() {
        0 => {
            return Err(Failure::client(format!(
                "please make sure {file} exists and is not empty"
            )));
        }
        1 => found.remove(0),
        _ => return Err(Failure::client(format!("{file} specifies multiple items"))),
    };

    if manifest.kind != Kind::ReplicationController {
        let kind = manifest.kind.info();
        let what = if kind.group.is_empty() {
            "/v1".to_owned()
        } else {
            format!("{}/{}", kind.group, kind.version)
        };
        let what = format!("{what}, Kind={}", manifest.kind.name());
        return Err(Failure::client(format!(
            "{file} contains a {what} not a ReplicationController"
        )));
    }

    Ok(Controller::from_value(manifest.value))
}
