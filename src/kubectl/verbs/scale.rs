//! `kubectl scale`.
//!
//! Source: `kubectl/pkg/cmd/scale/scale.go`.

use serde_json::json;

use crate::failure::Failure;
use crate::flags::Flags;
use crate::output::{self, DryRun, Format};
use crate::resources::FetchedObject;
use crate::session::Session;
use podlab_apiserver::{Body, Payload, Subresource, Verb};
use podlab_printers::manifest as printed;

use super::change;

pub const FLAGS: &[&str] = &[
    "f+filename",
    "k:kustomize",
    "R!recursive",
    "!all",
    "l:selector",
    "#replicas",
    "#current-replicas",
    ":resource-version",
    "~timeout",
    "o:output",
    "?dry-run=unchanged",
];

pub fn run(session: &mut Session<'_>, flags: &Flags) -> Result<(), Failure> {
    if !flags.has("replicas") {
        return Err(Failure::client("required flag(s) \"replicas\" not set"));
    }
    let replicas = flags
        .number("replicas")
        .filter(|&count| count >= 0)
        .and_then(|count| i32::try_from(count).ok());
    let Some(replicas) = replicas else {
        let message =
            "The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0";
        return Err(Failure::client(message));
    };
    let current = flags.number("current-replicas").unwrap_or(-1);
    if current < -1 {
        return Err(Failure::client(
            "The --current-replicas must specify an integer of -1 or greater",
        ));
    }

    let found = change::fetch_targets(session, flags, &flags.args)?;
    if found.items.is_empty() {
        let why: Vec<String> = found.failures.iter().map(Failure::message).collect();
        return Err(Failure::client(
            format!("no objects passed to scale {}", why.join(", ")).trim_end(),
        ));
    }

    session.try_each(&found.items, |session, item| {
        scale_object(session, flags, item, replicas, current)
    })?;
    Failure::aggregate(found.failures.clone())
}

fn scale_object(
    session: &mut Session<'_>,
    flags: &Flags,
    item: &FetchedObject,
    replicas: i32,
    current: i64,
) -> Result<(), Failure> {
    let format = Format::from_flags(flags)?;
    let dry_run = DryRun::from_flags(flags)?;

    let key = item.object.key();
    if !key.kind.info().subresources.contains(&"scale") {
        let message = "the server could not find the requested resource";
        return Err(Failure::Plain(format!("Error from server (NotFound): {message}")));
    }
    if let Some(wanted) = flags.text("resource-version").filter(|wanted| !wanted.is_empty()) {
        let actual = item.object.meta().resource_version.as_deref().unwrap_or_default();
        if actual != wanted {
            return Err(Failure::client(format!(
                "Expected resource version to be {wanted}, was {actual}"
            )));
        }
    }

    if dry_run != DryRun::Client {
        let request = |session: &Session<'_>, verb| {
            session
                .request(verb, key.kind, &key.namespace)
                .named(key.name.clone())
                .part(Subresource::Scale)
        };
        if current >= 0 {
            let read = request(session, Verb::Get);
            if let Payload::Scale(scale) = session.call(read)?.payload
                && i64::from(scale.spec_replicas) != current
            {
                let message =
                    format!("Expected replicas to be {current}, was {}", scale.spec_replicas);
                return Err(Failure::client(message));
            }
        }

        let mut write = request(session, Verb::Update).body(Body::Scale(replicas));
        write.options.dry_run = dry_run == DryRun::Server;
        session.call(write)?;
    }

    let mut value = printed::value(&item.object);
    value["spec"]["replicas"] = json!(replicas);
    output::print_changed(session, &format, key.kind, &value, "scaled", dry_run)
}
