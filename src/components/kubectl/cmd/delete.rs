//! `kubectl delete`, including the wait for the deletion to complete.
//!
//! Source: `kubectl/pkg/cmd/delete/delete.go`, `kubectl/pkg/cmd/wait/delete.go`.

use std::sync::Arc;

use podlab_apiserver::{Body, DeleteOptions, Payload, Propagation, Reason, Verb};
use podlab_engine::{SimDuration, go_parse};
use podlab_model::{Meta, ObjectKey};

use super::change;
use super::informer::{self, Sighting};
use super::raw::{self, Write};
use crate::failure::Failure;
use crate::flags::{Args, SignedDuration, Text, flags};
use crate::journal::Handle;
use crate::manifests::FileFlags;
use crate::output::{DryRun, DryRunFlag};
use crate::resources::{Query, Selection};
use crate::session::Session;
use crate::system::SystemCall;

flags! {
    pub(crate) struct DeleteFlags {
        args: Args,
        files: FileFlags,
        all_namespaces: bool as 'A',
        all: bool,
        selector: Text as 'l',
        field_selector: Text,
        force: bool,
        now: bool,
        grace_period: Option<i64>,
        wait: Option<bool>,
        timeout: Option<SignedDuration>,
        cascade: Text => "background",
        ignore_not_found: Option<bool>,
        output: Text as 'o',
        dry_run: DryRunFlag,
        interactive: bool as 'i',
        raw: Text,
    }
}

impl DeleteFlags {
    fn query(&self) -> Query<'_> {
        Query {
            all: self.all,
            all_namespaces: self.all_namespaces,
            selector: self.selector.get(),
            field_selector: self.field_selector.get(),
            ignore_not_found: self.ignores_missing(),
            selects_as_written: true,
            ..Query::files(&self.files)
        }
    }

    /// An object that a selector has found may be gone by the time it is deleted; that is no error.
    fn ignores_missing(&self) -> bool {
        let has_selector = self.selector.non_empty().or(self.field_selector.non_empty()).is_some();
        self.ignore_not_found.unwrap_or(self.all || has_selector)
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &DeleteFlags) -> Result<(), Failure> {
    let propagation = propagation(session, &flags.cascade)?;
    let grace = grace_period(flags)?;
    let dry_run = flags.dry_run.parse()?;

    if let Some(uri) = flags.raw.non_empty() {
        validate(session, flags, grace)?;
        if flags.interactive {
            return Err(Failure::client("--interactive can not be used with --raw"));
        }
        return raw::write(session, Write::Delete, uri, &flags.files, flags.output.get());
    }

    if flags.all && flags.selector.non_empty().or(flags.field_selector.non_empty()).is_some() {
        return Err(Failure::client("setting 'all' parameter but found a non empty selector. "));
    }
    let selection = flags.query().select(session, &flags.args, false)?;
    validate(session, flags, grace)?;
    let Targets { objects: targets, failures } =
        session.once(|session| targets(session, flags, selection.clone()))?;

    // Nobody is asked to confirm a list that is incomplete.
    if flags.interactive {
        Failure::aggregate(failures.clone())?;
    }
    if flags.interactive
        && !targets.is_empty()
        && !session.once(|session| confirm(session, &targets))?
    {
        session.line("deletion is cancelled");
        return Ok(());
    }

    // The warning about `-n` is printed once, before the first cluster-scoped object.
    let warns_at = session.once(|session| {
        let first = targets.iter().position(|target| !target.key.kind.is_namespaced());
        Ok(first.filter(|_| session.is_namespace_explicit() && !flags.all_namespaces))
    })?;

    let deletion = Deletion { flags, grace, propagation, dry_run };

    // Everything is deleted before anything is waited for, so the objects terminate side by side.
    let deleted: Arc<[_]> = session.once(|session| {
        let mut failures = failures.clone();
        let deleted = session.each(&targets, &mut failures, |session, target| {
            if warns_at.is_some_and(|index| std::ptr::eq(&targets[index], target)) {
                session.warn(
                    "deleting cluster-scoped resources, not scoped to the provided namespace",
                );
            }
            deletion.delete(session, target)
        })?;
        Failure::aggregate(failures).map(|()| deleted.into_iter().flatten().collect())
    })?;

    if deleted.is_empty() {
        // kubectl prints nothing for named objects that are missing.
        if targets.is_empty() {
            session.line("No resources found");
        }
        return Ok(());
    }

    // The UID tells a deleted object from a new one of the same name, such as a StatefulSet's Pod.
    if flags.wait.unwrap_or(true) && dry_run == DryRun::None {
        let timeout = match flags.timeout {
            Some(SignedDuration::NonNegative(time)) if time != SimDuration::ZERO => Some(time),
            Some(SignedDuration::Negative) => Some(SimDuration::ZERO),
            _ => None,
        };
        let deadline = session.deadline(timeout);
        session.try_each(&deleted, |session, Deleted { key, uid }| {
            match wait_deleted(session, key, uid, deadline) {
                // The right to delete does not include the right to see the object go.
                Err(failure) if failure.is(Reason::Forbidden) => Ok(()),
                outcome => outcome,
            }
        })?;
    }
    Ok(())
}

fn confirm(session: &mut Session<'_>, targets: &[Target]) -> Result<bool, Failure> {
    session.line(&format!("You are about to delete the following {} resource(s):", targets.len()));
    for Target { key, .. } in targets {
        session.line(&format!("{}/{}", key.kind.qualified_singular(), key.name));
    }

    session.out("Do you want to continue? (y/N): ");
    let answer = session.system_call(SystemCall::ReadLine)?.into_text();
    Ok(answer.trim().eq_ignore_ascii_case("y"))
}

/// The options with which every object of a command line is deleted.
struct Deletion<'f> {
    flags: &'f DeleteFlags,
    grace: Option<i64>,
    propagation: Option<Propagation>,
    dry_run: DryRun,
}

#[derive(Clone)]
struct Deleted {
    key: ObjectKey,
    /// Empty if the server has not told it.
    uid: String,
}

impl Deletion<'_> {
    /// `None` for a missing object that is ignored.
    fn delete(
        &self,
        session: &mut Session<'_>,
        target: &Target,
    ) -> Result<Option<Deleted>, Failure> {
        let key = &target.key;
        let mut uid = String::new();
        if self.dry_run != DryRun::Client {
            let options = DeleteOptions {
                grace_period_seconds: self.grace,
                propagation: self.propagation,
                ..DeleteOptions::default()
            };
            let is_dry_run = self.dry_run == DryRun::Server;
            match session.write(Verb::Delete, key, Body::Delete(options), is_dry_run) {
                Ok(response) => uid = deleted_uid(response.payload),
                Err(failure) if self.flags.ignores_missing() && failure.is(Reason::NotFound) => {
                    return Ok(None);
                }
                Err(failure) => return Err(failure.with_source("deleting", &target.source)),
            }
        }

        session.line(&deleted_line(self.flags.output.get(), key, self.grace, self.dry_run));
        Ok(Some(Deleted { key: key.clone(), uid }))
    }
}

/// The server answers a deletion with the object or with a status.
fn deleted_uid(payload: Payload) -> String {
    match payload {
        Payload::Object(object) => object.uid().to_owned(),
        Payload::Status(status) => status.details.map(|details| details.uid).unwrap_or_default(),
        _ => String::new(),
    }
}

struct Target {
    key: ObjectKey,
    /// The file that named the object; empty if none did.
    source: String,
}

impl From<ObjectKey> for Target {
    fn from(key: ObjectKey) -> Self {
        Self { key, source: String::new() }
    }
}

#[derive(Clone)]
struct Targets {
    objects: Arc<[Target]>,
    /// The errors from selecting them.
    failures: Vec<Failure>,
}

fn targets(
    session: &mut Session<'_>,
    flags: &DeleteFlags,
    selection: Selection,
) -> Result<Targets, Failure> {
    // Named objects are deleted without being read, so the right to delete is enough.
    match selection {
        Selection::Named(keys, _) => {
            let objects = keys.into_iter().map(Target::from).collect();
            Ok(Targets { objects, failures: Vec::new() })
        }
        Selection::Files(manifests, failures) => {
            let objects = manifests
                .iter()
                .map(|manifest| Target { key: manifest.key(), source: manifest.source.clone() })
                .collect();
            Ok(Targets { objects, failures })
        }
        selection @ Selection::Kinds(_) => {
            let found = flags.query().fetch(session, selection)?;
            let objects = found.items.iter().map(|item| item.object.key().into()).collect();
            Ok(Targets { objects, failures: found.failures })
        }
    }
}

fn validate(
    session: &mut Session<'_>,
    flags: &DeleteFlags,
    grace: Option<i64>,
) -> Result<(), Failure> {
    if let Some(other) = flags.output.get().filter(|&output| output != "name" && !output.is_empty())
    {
        let message = format!("unexpected -o output mode: {other}. We only support '-o name'");
        return Err(Failure::client(message));
    }
    change::check_all_is_alone(flags.query())?;

    if !flags.force {
        return Ok(());
    }
    if grace != Some(0) {
        let message = "--force and --grace-period greater than 0 cannot be specified together";
        return Err(Failure::client(message));
    }
    session.warn(
        "Immediate deletion does not wait for confirmation that the running resource has been \
         terminated. The resource may continue to run on the cluster indefinitely.",
    );
    Ok(())
}

/// Combines `--grace-period`, `--now` and `--force`. `None` leaves each object its own period.
fn grace_period(flags: &DeleteFlags) -> Result<Option<i64>, Failure> {
    let mut grace = flags.grace_period.unwrap_or(-1);
    let is_forced = flags.force;

    if flags.now {
        if grace != -1 {
            return Err(Failure::client("--now and --grace-period cannot be specified together"));
        }
        grace = 1;
    }

    if grace == 0 && !is_forced {
        // Zero would leave the process running behind; kubectl asks for --force before it does
        // that.
        grace = 1;
    }

    // `--force` alone means no grace period at all.
    if is_forced && grace < 0 {
        grace = 0;
    }
    Ok((grace >= 0).then_some(grace))
}

pub(super) fn propagation(
    session: &mut Session<'_>,
    cascade: &Text,
) -> Result<Option<Propagation>, Failure> {
    let given = cascade.get().unwrap_or("background");
    let current =
        go_parse::boolean(given).map_or(given, |is_on| if is_on { "background" } else { "orphan" });
    if current != given {
        session.err_line(&format!(
            "warning: --cascade={given} is deprecated (boolean value) and can be replaced with \
             --cascade={current}."
        ));
    }

    match current {
        "background" => Ok(Some(Propagation::Background)),
        "foreground" => Ok(Some(Propagation::Foreground)),
        "orphan" => Ok(Some(Propagation::Orphan)),
        other => Err(Failure::client(format!(
            "invalid cascade value ({other}). Must be \"background\", \"foreground\", or \"orphan\""
        ))),
    }
}

pub(super) fn deleted_line(
    output: Option<&str>,
    key: &ObjectKey,
    grace: Option<i64>,
    dry_run: DryRun,
) -> String {
    let kind = key.kind.qualified_singular();
    if output == Some("name") {
        return format!("{kind}/{}", key.name);
    }
    let operation = if grace == Some(0) { "force deleted" } else { "deleted" };
    let place = if key.kind.is_namespaced() {
        format!(" from {} namespace", key.namespace)
    } else {
        String::new()
    };
    format!("{kind} \"{}\" {operation}{place}{}", key.name, dry_run.suffix())
}

/// Waits until the object with this UID is gone; an empty UID stands for any.
///
/// # Errors
/// When `deadline` comes first.
pub(crate) fn wait_deleted(
    session: &mut Session<'_>,
    key: &ObjectKey,
    uid: &str,
    deadline: Option<Handle>,
) -> Result<(), Failure> {
    let object = match session.get(key) {
        Ok(object) if uid.is_empty() || object.uid() == uid => object,
        // The name is taken by a new object, so the old one is gone.
        Ok(_) => return Ok(()),
        Err(failure) if failure.is(Reason::NotFound) => return Ok(()),
        Err(failure) => return Err(failure),
    };

    let gone = informer::until_after(session, &object, deadline, &|_, sighting| {
        let is_there = matches!(sighting, Sighting::Present(seen) if seen.uid() == object.uid());
        Ok((!is_there).then_some(()))
    })?;
    gone.ok_or_else(|| timeout_error(key))
}

pub(super) fn timeout_error(key: &ObjectKey) -> Failure {
    let resource = key.kind.plural();
    Failure::client(format!("timed out waiting for the condition on {resource}/{}", key.name))
}
