//! `kubectl scale`.
//!
//! Source: `kubectl/pkg/cmd/scale/scale.go`, `kubectl/pkg/scale/scale.go`.

use serde_json::json;

use podlab_apiserver::{Body, PatchType, Payload, Request, Subresource, Verb};
use podlab_engine::SimDuration;
use podlab_model::ObjectKey;
use podlab_printers::manifest as printed;

use super::change::{self, Patcher};
use super::{raw, record};
use crate::failure::Failure;
use crate::flags::{Args, SignedDuration, Text, flags};
use crate::json::text_at;
use crate::output::{self, DryRun, DryRunFlag, OutputFlag};
use crate::resources::TargetFlags;
use crate::session::Session;

const POLL_INTERVAL: SimDuration = SimDuration::from_secs(1);

flags! {
    pub(crate) struct ScaleFlags {
        args: Args,
        targets: TargetFlags,
        replicas: Option<i64>,
        current_replicas: Option<i64>,
        resource_version: Text,
        timeout: Option<SignedDuration>,
        output: OutputFlag,
        dry_run: DryRunFlag,
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &ScaleFlags) -> Result<(), Failure> {
    let Some(replicas) = flags.replicas else {
        return Err(Failure::client("required flag(s) \"replicas\" not set"));
    };
    if replicas < 0 {
        let message =
            "The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0";
        return Err(Failure::client(message));
    }
    let current = flags.current_replicas.unwrap_or(-1);
    if current < -1 {
        return Err(Failure::client(
            "The --current-replicas must specify an integer of -1 or greater",
        ));
    }

    let found = flags.targets.query().read_targets(session, &flags.args)?;
    if found.items.is_empty() {
        Failure::aggregate(found.failures.clone())?;
        return Err(Failure::client("no objects passed to scale"));
    }
    if found.items.len() > 1 && flags.resource_version.non_empty().is_some() {
        return Err(Failure::client("cannot use --resource-version with multiple resources"));
    }

    let format = flags.output.format()?;
    let dry_run = flags.dry_run.parse()?;
    let indexed: Vec<_> = found.items.iter().enumerate().collect();
    session.try_each(&indexed, |session, &(index, item)| {
        let key = item.object.key();
        if dry_run != DryRun::Client {
            scale_object(session, flags, &key, replicas, dry_run)?;
        }

        // Another kind may keep the number elsewhere.
        let mut value = printed::value(&item.object);
        if matches!(key.kind.info().group, "" | "apps") {
            value["spec"]["replicas"] = json!(replicas);
        }
        change::separate_documents(session, &format, index);
        output::print_changed(session, &format, key.kind, &value, "scaled", dry_run)
    })?;
    Failure::aggregate(found.failures.clone())
}

fn scale_object(
    session: &mut Session<'_>,
    flags: &ScaleFlags,
    key: &ObjectKey,
    replicas: i64,
    dry_run: DryRun,
) -> Result<(), Failure> {
    if !key.kind.info().subresources.contains(&"scale") {
        return Err(raw::not_found());
    }
    // A patch needs no right to read or to update the scale, but cannot have a precondition.
    let current = flags.current_replicas.filter(|count| *count >= 0);
    let revision = flags.resource_version.non_empty();
    let mut write = if current.is_some() || revision.is_some() {
        check_preconditions(session, key, current, revision)?;
        // Go cuts the number down to 32 bits.
        scale_request(session, Verb::Update, key).body(Body::Scale(replicas as i32))
    } else {
        let patch = Body::Patch(PatchType::Merge, json!({"spec": {"replicas": replicas}}));
        scale_request(session, Verb::Patch, key).body(patch)
    };
    write.options.dry_run = dry_run == DryRun::Server;
    session.call(write)?;

    // Without a timeout, kubectl does not wait at all.
    match flags.timeout.filter(|_| dry_run == DryRun::None) {
        None | Some(SignedDuration::NonNegative(SimDuration::ZERO)) => {}
        Some(SignedDuration::Negative) => return Err(timeout_error(key)),
        Some(SignedDuration::NonNegative(timeout)) => {
            wait_for_replicas(session, key, replicas, timeout)?;
        }
    }

    // The replicas are set by now, so kubectl does not mind if the note is refused. It writes the
    // note even in a dry run on the server.
    if let Some(patch) = record::patch(session) {
        Patcher::new(DryRun::None).send_patch(session, key, PatchType::Merge, patch).ok();
    }
    Ok(())
}

fn check_preconditions(
    session: &mut Session<'_>,
    key: &ObjectKey,
    replicas: Option<i64>,
    revision: Option<&str>,
) -> Result<(), Failure> {
    let Payload::Scale(scale) = session.call(scale_request(session, Verb::Get, key))?.payload
    else {
        return Err(Failure::client("the server answered with something else than a scale"));
    };

    let actual = i64::from(scale.spec_replicas);
    if let Some(wanted) = replicas.filter(|wanted| *wanted != actual) {
        return Err(Failure::client(format!("Expected replicas to be {wanted}, was {actual}")));
    }

    let scale = scale.to_value();
    let actual = text_at(&scale, "/metadata/resourceVersion");
    if let Some(wanted) = revision.filter(|wanted| *wanted != actual) {
        return Err(Failure::client(format!(
            "Expected resource version to be {wanted}, was {actual}"
        )));
    }
    Ok(())
}

fn scale_request(session: &Session<'_>, verb: Verb, key: &ObjectKey) -> Request {
    session.request_for(verb, key).part(Subresource::Scale)
}

/// Source: `WaitForScaleHasDesiredReplicas` in `kubectl/pkg/scale/scale.go`.
fn wait_for_replicas(
    session: &mut Session<'_>,
    key: &ObjectKey,
    replicas: i64,
    timeout: SimDuration,
) -> Result<(), Failure> {
    let deadline = session.timer(timeout);
    loop {
        let Payload::Scale(scale) = session.call(scale_request(session, Verb::Get, key))?.payload
        else {
            return Err(Failure::client("the server answered with something else than a scale"));
        };
        // If someone else has scaled it again, there is nothing left to wait for.
        if i64::from(scale.spec_replicas) != replicas
            || scale.status_replicas == scale.spec_replicas
        {
            return Ok(());
        }

        let pause = session.timer(POLL_INTERVAL);
        let (handle, _) = session.next(&[deadline, pause])?;
        if handle == deadline {
            return Err(timeout_error(key));
        }
    }
}

fn timeout_error(key: &ObjectKey) -> Failure {
    Failure::client(format!("timed out waiting for {:?} to be synced", key.name))
}
