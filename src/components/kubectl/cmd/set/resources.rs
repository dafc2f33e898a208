//! `kubectl set resources`.
//!
//! Source: `kubectl/pkg/cmd/set/set_resources.go`.

use serde_json::json;

use super::update::{self, Targets, Update};
use crate::cmd::change::ChangeFlags;
use crate::cmd::create;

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
        local: bool,
        change: ChangeFlags,
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &ResourcesFlags) -> Result<(), Failure> {
    update::check_flags(&flags.change, flags.local)?;
    let query = flags.targets.query();
    let targets = Targets { query, resources: &flags.args, is_local: flags.local };
    let objects = targets.objects(session)?;

    let limits = create::parse_resource_list(flags.limits.or_empty())?;
    let requests = create::parse_resource_list(flags.requests.or_empty())?;
    if limits.is_empty() && requests.is_empty() {
        let message =
            "you must specify an update to requests or limits (in the form of --requests/--limits)";
        return Err(Failure::client(message));
    }

    let update = Update {
        flags: &flags.change,
        is_local: flags.local,
        operation: "resource requirements updated",
        error_prefix: Some("failed to patch resources update to pod template"),
        sends_unchanged: false,
        late_error: None,
    };
    let wanted = flags.containers.get().unwrap_or("*");
    update.run(session, &objects, &|_, value| {
        let containers = update::containers(update::pod_spec(value)?, wanted);
        if containers.is_empty() {
            return Err(Failure::client(format!("error: unable to find container named {wanted}")));
        }

        for container in containers {
            for (side, amounts) in [("limits", &limits), ("requests", &requests)] {
                for (resource, amount) in amounts {
                    container["resources"][side][resource] = json!(amount);
                }
            }
        }

        Ok(Vec::new())
    })
}
