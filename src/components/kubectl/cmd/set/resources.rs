//! `kubectl set resources`.
//!
//! Source: `kubectl/pkg/cmd/set/set_resources.go`.

use serde_json::{Map, Value, json};

use crate::cmd::change::{self, ChangeFlags};
use crate::cmd::create;
use crate::cmd::record::RecordFlag;
use crate::failure::Failure;
use crate::flags::{Args, Text, flags};
use crate::resources::TargetFlags;
use crate::session::Session;

flags! {
    pub(crate) struct ResourcesFlags {
        args: Args,
        targets: TargetFlags,
        containers: Text as 'c',
        limits: Text,
        requests: Text,
        change: ChangeFlags,
        record: RecordFlag,
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &ResourcesFlags) -> Result<(), Failure> {
    flags.record.warn(session);
    let limits = create::parse_resource_list(flags.limits.or_empty())?;
    let requests = create::parse_resource_list(flags.requests.or_empty())?;
    if limits.is_empty() && requests.is_empty() {
        let message =
            "you must specify an update to requests or limits (in the form of --requests/--limits)";
        return Err(Failure::client(message));
    }

    let found = flags.targets.query().fetch_targets(session, &flags.args)?;
    let wanted = flags.containers.get().unwrap_or("*");
    change::patch_each(session, &flags.change, &found, "resource requirements updated", |value| {
        flags.record.record("set resources", value);
        set_resources(value, wanted, &limits, &requests)
    })
}

fn set_resources(
    value: &mut Value,
    wanted: &str,
    limits: &Map<String, Value>,
    requests: &Map<String, Value>,
) -> Result<(), Failure> {
    let copy = value.clone();
    let spec = change::pod_spec(value).ok_or_else(|| change::no_pod_spec_error(&copy))?;

    let mut found = false;
    for list in ["containers", "initContainers"] {
        for container in spec.get_mut(list).and_then(Value::as_array_mut).into_iter().flatten() {
            let name = container["name"].as_str().unwrap_or_default();
            if wanted != "*" && wanted != name {
                continue;
            }
            found = true;
            for (side, amounts) in [("limits", limits), ("requests", requests)] {
                for (resource, amount) in amounts {
                    container["resources"][side][resource] = json!(amount);
                }
            }
        }
    }

    if found {
        Ok(())
    } else {
        Err(Failure::client(format!("error: unable to find container named {wanted}")))
    }
}
