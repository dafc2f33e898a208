//! `kubectl replace`.
//!
//! Source: `kubectl/pkg/cmd/replace/replace.go`.

use serde_json::{Value, json};

use crate::failure::Failure;
use crate::flags::Flags;
use crate::manifests::{self, Manifest};
use crate::output::{self, DryRun, Format};
use crate::session::{Session, into_object};
use podlab_apiserver::{Body, Verb};
use podlab_model::{Meta, ObjectKey};
use podlab_printers::manifest as printed;

use super::apply::with_last_applied;

pub const FLAGS: &[&str] = &[
    "f+filename",
    "k:kustomize",
    "R!recursive",
    "o:output",
    "?dry-run=unchanged",
    "?validate=strict",
    "!save-config",
    "!force",
    ":subresource",
];

pub fn run(session: &mut Session<'_>, flags: &Flags) -> Result<(), Failure> {
    if !manifests::has_file_flags(flags) {
        return Err(Failure::usage("replace", "Must specify --filename to replace"));
    }
    for unsupported in ["force", "subresource"] {
        if flags.has(unsupported) {
            return Err(Failure::not_modelled(&format!("replace --{unsupported}")));
        }
    }

    let (manifests, mut failures) = manifests::read(session, flags)?;
    session.each(&manifests, &mut failures, |session, manifest| {
        replace(session, flags, manifest)
            .map_err(|failure| failure.with_source("replacing", &manifest.source))
    })?;
    Failure::aggregate(failures)
}

fn replace(session: &mut Session<'_>, flags: &Flags, manifest: &Manifest) -> Result<(), Failure> {
    let format = Format::from_flags(flags)?;
    let dry_run = DryRun::from_flags(flags)?;
    let key = ObjectKey::new(manifest.kind, manifest.namespace.clone(), manifest.name.as_str());
    let live = session.get(&key)?;

    let has_config = live.annotation(super::apply::LAST_APPLIED).is_some();
    let mut value = manifest.value.clone();
    if flags.is_true("save-config") || has_config {
        value = with_last_applied(&value);
    }

    // An update needs a resourceVersion; without one in the file, it overwrites whatever is there.
    let has_revision = value
        .pointer("/metadata/resourceVersion")
        .and_then(Value::as_str)
        .is_some_and(|it| !it.is_empty());
    if !has_revision {
        value["metadata"]["resourceVersion"] = json!(live.meta().resource_version);
    }

    if dry_run != DryRun::Client {
        let mut request =
            session.request(Verb::Update, key.kind, &key.namespace).named(key.name.clone());
        request.options.dry_run = dry_run == DryRun::Server;
        request.options.field_validation = manifests::field_validation(flags)?;
        value = printed::value(&into_object(session.call(request.body(Body::Manifest(value)))?)?);
    }
    output::print_changed(session, &format, key.kind, &value, "replaced", dry_run)
}
