//! `kubectl scale`.
//!
//! Source: `kubectl/pkg/cmd/scale/scale.go`.

use serde_json::json;

use podlab_apiserver::{Body, Payload, Request, Subresource, Verb};
use podlab_engine::SimDuration;
use podlab_model::ObjectKey;
use podlab_printers::manifest as printed;

use crate::failure::Failure;
use crate::flags::{Args, Text, flags};
use crate::output::{self, DryRun, DryRunFlag, OutputFlag};
use crate::resources::{FetchedObject, TargetFlags};
use crate::session::Session;

const POLL_INTERVAL: SimDuration = SimDuration::from_secs(1);

flags! {
    pub(crate) struct ScaleFlags {
        args: Args,
        targets: TargetFlags,
        replicas: Option<i64>,
        current_replicas: Option<i64>,
        resource_version: Text,
        timeout: Option<SimDuration>,
        output: OutputFlag,
        dry_run: DryRunFlag,
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &ScaleFlags) -> Result<(), Failure> {
    let Some(replicas) = flags.replicas else {
        return Err(Failure::client("required flag(s) \"replicas\" not set"));
    };
    let Some(replicas) = i32::try_from(replicas).ok().filter(|&count| count >= 0) else {
        let message =
            "The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0";
        return Err(Failure::client(message));
    };
    let current = flags.current_replicas.unwrap_or(-1);
    if current < -1 {
        return Err(Failure::client(
            "The --current-replicas must specify an integer of -1 or greater",
        ));
    }

    let found = flags.targets.query().fetch_targets(session, &flags.args)?;
    if found.items.is_empty() {
        Failure::aggregate(found.failures.clone())?;
        return Err(Failure::client("no objects passed to scale"));
    }
    if found.items.len() > 1 && flags.resource_version.non_empty().is_some() {
        return Err(Failure::client("cannot use --resource-version with multiple resources"));
    }

    session.try_each(&found.items, |session, item| {
        scale_object(session, flags, item, replicas, current)
    })?;
    Failure::aggregate(found.failures.clone())
}

fn scale_object(
    session: &mut Session<'_>,
    flags: &ScaleFlags,
    item: &FetchedObject,
    replicas: i32,
    current: i64,
) -> Result<(), Failure> {
    let format = flags.output.format()?;
    let dry_run = flags.dry_run.parse()?;

    let key = item.object.key();
    if !key.kind.info().subresources.contains(&"scale") {
        let message = "the server could not find the requested resource";
        return Err(Failure::Plain(format!("Error from server (NotFound): {message}")));
    }
    if let Some(wanted) = flags.resource_version.non_empty() {
        let actual = item.object.meta().resource_version.as_deref().unwrap_or_default();
        if actual != wanted {
            return Err(Failure::client(format!(
                "Expected resource version to be {wanted}, was {actual}"
            )));
        }
    }

    if dry_run != DryRun::Client {
        if current >= 0 {
            let read = scale_request(session, Verb::Get, &key);
            if let Payload::Scale(scale) = session.call(read)?.payload
                && i64::from(scale.spec_replicas) != current
            {
                let message =
                    format!("Expected replicas to be {current}, was {}", scale.spec_replicas);
                return Err(Failure::client(message));
            }
        }

        let mut write = scale_request(session, Verb::Update, &key).body(Body::Scale(replicas));
        write.options.dry_run = dry_run == DryRun::Server;
        session.call(write)?;
    }

    // Without a timeout, kubectl does not wait at all.
    if let Some(timeout) = flags.timeout.filter(|timeout| *timeout != SimDuration::ZERO)
        && dry_run == DryRun::None
    {
        wait_for_replicas(session, &key, replicas, timeout)?;
    }

    let mut value = printed::value(&item.object);
    value["spec"]["replicas"] = json!(replicas);
    output::print_changed(session, &format, key.kind, &value, "scaled", dry_run)
}

fn scale_request(session: &Session<'_>, verb: Verb, key: &ObjectKey) -> Request {
    session.request_for(verb, key).part(Subresource::Scale)
}

/// Source: `WaitForScaleHasDesiredReplicas` in `kubectl/pkg/scale/scale.go`.
fn wait_for_replicas(
    session: &mut Session<'_>,
    key: &ObjectKey,
    replicas: i32,
    timeout: SimDuration,
) -> Result<(), Failure> {
    let deadline = session.timer(timeout);
    loop {
        let Payload::Scale(scale) = session.call(scale_request(session, Verb::Get, key))?.payload
        else {
            return Err(Failure::client("the server answered with something else than a scale"));
        };
        // If someone else has scaled it again, there is nothing left to wait for.
        if scale.spec_replicas != replicas || scale.status_replicas == replicas {
            return Ok(());
        }

        let pause = session.timer(POLL_INTERVAL);
        let (handle, _) = session.next(&[deadline, pause])?;
        if handle == deadline {
            return Err(Failure::client(format!(
                "timed out waiting for {:?} to be synced",
                key.name
            )));
        }
    }
}
