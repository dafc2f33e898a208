//! `kubectl delete`, including the wait for the deletion to complete.
//!
//! Source: `kubectl/pkg/cmd/delete/delete.go`, `kubectl/pkg/cmd/wait/delete.go`.

use std::sync::Arc;

use podlab_apiserver::{Body, DeleteOptions, Payload, Propagation, Reason, Verb, WatchEventKind};
use podlab_engine::SimDuration;
use podlab_model::{Meta, ObjectKey};

use crate::failure::Failure;
use crate::flags::{Args, Text, flags};
use crate::journal::{Arrival, Handle};
use crate::manifests::FileFlags;
use crate::output::{DryRun, DryRunFlag};
use crate::resources::{Query, Selection};
use crate::session::Session;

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
        timeout: Option<SimDuration>,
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
            ignore_not_found: self.ignore_not_found == Some(true),
            ..Query::files(&self.files)
        }
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &DeleteFlags) -> Result<(), Failure> {
    let grace = grace_period(session, flags)?;
    let propagation = propagation(flags)?;
    let dry_run = flags.dry_run.parse()?;
    validate(flags)?;

    let selection = flags.query().select(session, &flags.args, false)?;
    let by_selector = matches!(selection, Selection::Kinds(_));
    let (targets, failures) = session.once(|session| targets(session, flags, selection.clone()))?;
    // An object that a selector found may be gone by the time it is deleted; that is no error.
    let ignores_missing = flags.ignore_not_found.unwrap_or(by_selector);

    let warns_at = session.once(|session| {
        let cluster_scoped =
            targets.iter().map(|(key, _)| key).find(|key| !key.kind.is_namespaced());
        Ok(cluster_scoped.filter(|_| session.is_namespace_explicit()).cloned())
    })?;

    let delete = |session: &mut Session<'_>, (key, source): &(ObjectKey, String)| {
        if warns_at.as_ref() == Some(key) {
            session.warn("deleting cluster-scoped resources, not scoped to the provided namespace");
        }
        let mut uid = String::new();
        if dry_run != DryRun::Client {
            let options = DeleteOptions {
                grace_period_seconds: grace,
                propagation,
                ..DeleteOptions::default()
            };
            match session
                .write(Verb::Delete, key, Body::Delete(options), dry_run == DryRun::Server)
                .map(|it| it.payload)
            {
                Ok(Payload::Object(object)) => uid = object.uid().to_owned(),
                Ok(Payload::Status(status)) => {
                    uid = status.details.map(|details| details.uid).unwrap_or_default()
                }
                Ok(_) => {}
                Err(failure) if ignores_missing && failure.is(Reason::NotFound) => return Ok(None),
                Err(failure) => return Err(failure.with_source("deleting", source)),
            }
        }

        session.line(&deleted_line(flags, key, grace, dry_run));
        Ok(Some((key.clone(), uid)))
    };

    let deleted: Arc<[_]> = session.once(|session| {
        let mut failures = failures.clone();
        let deleted = session.each(&targets, &mut failures, delete)?;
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
        let timeout = flags.timeout.filter(|duration| *duration != SimDuration::ZERO);
        let deadline = session.deadline(timeout);
        session
            .try_each(&deleted, |session, (key, uid)| wait_deleted(session, key, uid, deadline))?;
    }
    Ok(())
}

/// The objects to delete, each with the file that named it, and the errors from selecting them.
type Targets = (Arc<[(ObjectKey, String)]>, Vec<Failure>);

fn targets(
    session: &mut Session<'_>,
    flags: &DeleteFlags,
    selection: Selection,
) -> Result<Targets, Failure> {
    Ok(match selection {
        Selection::Named(keys, _) => {
            (keys.into_iter().map(|key| (key, String::new())).collect(), Vec::new())
        }
        Selection::Files(manifests, failures) => (
            manifests.iter().map(|manifest| (manifest.key(), manifest.source.clone())).collect(),
            failures,
        ),
        selection @ Selection::Kinds(_) => {
            let found = flags.query().fetch(session, selection)?;
            (
                found.items.iter().map(|item| (item.object.key(), String::new())).collect(),
                found.failures,
            )
        }
    })
}

fn validate(flags: &DeleteFlags) -> Result<(), Failure> {
    if let Some(other) = flags.output.get().filter(|&output| output != "name" && !output.is_empty())
    {
        let message = format!("unexpected -o output mode: {other}. We only support '-o name'");
        return Err(Failure::client(message));
    }
    for (other, name) in
        [(&flags.selector, "--selector"), (&flags.field_selector, "--field-selector")]
    {
        if flags.all && other.is_given() {
            return Err(Failure::client(format!("cannot set --all and {name} at the same time")));
        }
    }
    if flags.raw.is_given() {
        return Err(Failure::not_modelled("delete --raw"));
    }
    if flags.interactive {
        return Err(Failure::not_modelled("delete --interactive"));
    }
    Ok(())
}

fn grace_period(session: &mut Session<'_>, flags: &DeleteFlags) -> Result<Option<i64>, Failure> {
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

    if is_forced && grace < 0 {
        grace = 0;
    }
    if is_forced && grace > 0 {
        let message = "--force and --grace-period greater than 0 cannot be specified together";
        return Err(Failure::client(message));
    }

    if is_forced {
        session.warn(
            "Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource \
             may continue to run on the cluster indefinitely.",
        );
    }
    Ok((grace >= 0).then_some(grace))
}

fn propagation(flags: &DeleteFlags) -> Result<Option<Propagation>, Failure> {
    match flags.cascade.get().unwrap_or("background") {
        "background" | "true" => Ok(Some(Propagation::Background)),
        "foreground" => Ok(Some(Propagation::Foreground)),
        "orphan" | "false" => Ok(Some(Propagation::Orphan)),
        other => Err(Failure::client(format!(
            "invalid cascade value ({other}). Must be \"background\", \"foreground\", or \"orphan\""
        ))),
    }
}

fn deleted_line(
    flags: &DeleteFlags,
    key: &ObjectKey,
    grace: Option<i64>,
    dry_run: DryRun,
) -> String {
    let kind = key.kind.qualified_singular();
    if flags.output.get() == Some("name") {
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
pub fn wait_deleted(
    session: &mut Session<'_>,
    key: &ObjectKey,
    uid: &str,
    deadline: Option<Handle>,
) -> Result<(), Failure> {
    loop {
        let object = match session.get(key) {
            Ok(object) if uid.is_empty() || object.uid() == uid => object,
            Ok(_) => return Ok(()),
            Err(failure) if failure.is(Reason::NotFound) => return Ok(()),
            Err(failure) => return Err(failure),
        };

        let fields = format!("metadata.name={}", key.name);
        let revision = object.revision();
        let watch = session.watch(key.kind, &key.namespace, ["", &fields], Some(revision))?;
        let handles: Vec<Handle> = deadline.into_iter().chain([watch]).collect();
        loop {
            let (_, arrival) = session.next(&handles)?;
            match &*arrival {
                Arrival::Timer => {
                    session.cancel(watch);
                    let resource = key.kind.plural();
                    let name = &key.name;
                    let message =
                        format!("timed out waiting for the condition on {resource}/{name}");
                    return Err(Failure::client(message));
                }
                Arrival::Events(events)
                    if events.iter().any(|event| event.kind == WatchEventKind::Deleted) =>
                {
                    session.cancel(watch);
                    return Ok(());
                }
                Arrival::Events(_) => {}
                // The watch has ended: read the object again and start a new one.
                _ => break,
            }
        }
    }
}
