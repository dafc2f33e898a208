//! `kubectl set image`.
//!
//! Source: `kubectl/pkg/cmd/set/set_image.go`.

use serde_json::{Value, json};

use podlab_printers::manifest as printed;

use crate::cmd::change::{self, ChangeFlags};
use crate::cmd::record::RecordFlag;
use crate::failure::Failure;
use crate::flags::{Args, flags};
use crate::output;
use crate::resources::TargetFlags;
use crate::session::Session;

flags! {
    pub(crate) struct ImageFlags {
        args: Args,
        targets: TargetFlags,
        change: ChangeFlags,
        record: RecordFlag,
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &ImageFlags) -> Result<(), Failure> {
    flags.record.warn(session);
    let (resources, pairs) = change::split_resources_and_pairs(&flags.args, "image")?;
    let mut images = Vec::new();
    for pair in pairs {
        let (name, image) =
            pair.split_once('=').filter(|(_, image)| !image.is_empty()).unwrap_or_default();
        if name.is_empty() {
            return Err(Failure::client(format!("invalid image format: {pair}")));
        }
        images.push((name, image));
    }

    if resources.is_empty() && !flags.targets.files.are_given() {
        return Err(change::no_resources_error());
    }
    if images.is_empty() {
        return Err(Failure::client("at least one image update is required"));
    }

    let found = flags.targets.query().fetch_targets(session, resources)?;
    let format = flags.change.output.format()?;
    let patcher = flags.change.patcher()?;
    let dry_run = patcher.dry_run;
    Failure::aggregate(found.failures.clone())?;

    let failures = session.try_each(&found.items, |session, item| {
        let mut value = printed::value(&item.object);
        let mut failures = Vec::new();
        // A container that is not there does not keep the others from being changed.
        set_images(&mut value, &images, &mut failures);
        flags.record.record("set image", &mut value);

        match patcher.send_diff(session, &item.object, &value) {
            Ok(None) => {}
            Ok(Some(value)) => {
                output::print_changed(
                    session,
                    &format,
                    item.object.kind(),
                    &value,
                    "image updated",
                    dry_run,
                )?;
            }
            Err(failure) => {
                let message =
                    format!("failed to patch image update to pod template: {}", failure.message());
                failures.push(Failure::client(message));
            }
        }
        Ok(failures)
    })?;
    Failure::aggregate(failures.concat())
}

fn set_images(value: &mut Value, images: &[(&str, &str)], failures: &mut Vec<Failure>) {
    let Some(spec) = change::pod_spec(value) else {
        return failures.push(change::no_pod_spec_error(value));
    };
    for (name, image) in images {
        let mut found = false;
        for list in ["initContainers", "containers"] {
            for container in spec.get_mut(list).and_then(Value::as_array_mut).into_iter().flatten()
            {
                if *name == "*" || container["name"] == *name {
                    container["image"] = json!(image);
                    found = true;
                }
            }
        }

        if !found {
            failures
                .push(Failure::client(format!("error: unable to find container named {name:?}")));
        }
    }
}
