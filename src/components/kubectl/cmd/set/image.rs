//! `kubectl set image`.
//!
//! Source: `kubectl/pkg/cmd/set/set_image.go`.

use serde_json::Value;

use super::update::{self, Targets, Update};
use crate::cmd::change::{self, ChangeFlags};

use crate::failure::Failure;
use crate::flags::{Args, flags};
use crate::resources::TargetFlags;
use crate::session::Session;

flags! {
    pub(crate) struct ImageFlags {
        args: Args,
        targets: TargetFlags,
        local: bool,
        change: ChangeFlags,
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &ImageFlags) -> Result<(), Failure> {
    update::check_flags(&flags.change, flags.local)?;
    let (resources, pairs) = change::split_resources_and_pairs(&flags.args, "image")?;
    let mut images = Vec::new();
    for pair in pairs {
        let (name, image) = pair.split_once('=').unwrap_or_default();
        if name.is_empty() {
            return Err(Failure::client(format!("invalid image format: {pair}")));
        }
        // Of two images for one container, the last counts.
        images.retain(|(known, _)| *known != name);
        images.push((name, image));
    }

    let targets = Targets { query: flags.targets.query(), resources, is_local: flags.local };
    let objects = targets.objects(session)?;
    if images.is_empty() {
        return Err(Failure::client("at least one image update is required"));
    }
    if images.len() > 1 && images.iter().any(|(name, _)| *name == "*") {
        return Err(Failure::client(
            "all containers are already specified by *, but saw more than one \
             container_name=container_image pairs",
        ));
    }

    let update = Update {
        flags: &flags.change,
        is_local: flags.local,
        operation: "image updated",
        error_prefix: Some("failed to patch image update to pod template:"),
        sends_unchanged: false,
        late_error: None,
    };
    update.run(session, &objects, &|_, value| Ok(set_images(update::pod_spec(value)?, &images)))
}

/// A container that is not there does not keep the others from being changed.
fn set_images(spec: &mut Value, images: &[(&str, &str)]) -> Vec<Failure> {
    let mut failures = Vec::new();
    for (name, image) in images {
        let mut containers = update::containers(spec, "*");
        containers.retain(|container| *name == "*" || container["name"] == *name);
        if containers.is_empty() {
            failures
                .push(Failure::client(format!("error: unable to find container named {name:?}")));
        }
        for container in containers {
            update::set_text(container, "image", image);
        }
    }
    failures
}
