//! `kubectl apply --server-side`: the server merges the manifest into the object and tracks field
//! ownership.
//!
//! Source: `kubectl/pkg/cmd/apply/apply.go`, `client-go/util/csaupgrade/upgrade.go`.

use serde_json::{Value, json};

use podlab_apiserver::{Body, FieldValidation, PatchType, Reason, Verb};
use podlab_model::fields::{FieldSet, PathElement};
use podlab_model::{Meta, Object};

use super::apply::{self, ApplyFlags, LAST_APPLIED};
use crate::failure::Failure;
use crate::flags::flags;
use crate::json::{items, text_at};
use crate::manifests::Manifest;
use crate::output::DryRun;
use crate::session::{Session, into_object};

const DEFAULT_MANAGER: &str = "kubectl";
const ANNOTATION_MANAGER: &str = "kubectl-last-applied";
/// Source: `maxPatchRetry`.
const MAX_MIGRATION_ATTEMPTS: usize = 5;
const HOW_TO_RESOLVE: &str = "
Please review the fields above--they currently have other managers. Here
are the ways you can resolve this warning:
* If you intend to manage all of these fields, please re-run the apply
  command with the `--force-conflicts` flag.
* If you do not intend to manage all of the fields, please edit your
  manifest to remove references to the fields that should keep their
  current managers.
* You may co-own fields by updating your manifest to match the existing
  value; in this case, you'll become the manager if the other manager(s)
  stop managing the field (remove it from their configuration).
See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts";

flags! {
    pub(super) struct ServerSideFlags {
        pub(super) server_side: bool,
        pub(super) force_conflicts: bool,
    }
}

impl ServerSideFlags {
    pub(super) fn validate(&self) -> Result<(), Failure> {
        if self.force_conflicts && !self.server_side {
            return Err(Failure::client("--force-conflicts only works with --server-side"));
        }
        Ok(())
    }
}

struct ApplyOptions {
    dry_run: DryRun,
    validation: FieldValidation,
    manager: String,
    force: bool,
}

/// Validates the flags of both client-side and server-side apply. Source: `ApplyOptions.Validate`.
pub(crate) fn validate_flags(flags: &ApplyFlags) -> Result<(), Failure> {
    flags.server.validate()?;

    let is_server_side = flags.server.server_side;
    let dry_run = flags.dry_run.parse()?;
    let has_selector = flags.selector.non_empty().is_some();

    let message = if is_server_side && dry_run == DryRun::Client {
        "--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)"
    } else if is_server_side && flags.force {
        "--force cannot be used with --server-side"
    } else if dry_run == DryRun::Server && flags.force {
        "--dry-run=server cannot be used with --force"
    } else if flags.all && has_selector {
        "cannot set --all and --selector at the same time"
    } else if flags.prune && flags.force {
        "--force cannot be used with --prune"
    } else if flags.prune && !flags.all && !has_selector {
        "all resources selected for prune without explicitly passing --all. To prune all \
         resources, pass the --all flag. If you did not mean to prune all resources, specify a \
         label selector"
    } else if flags.prune && is_server_side {
        "--prune is in alpha and doesn't currently work on objects created by server-side apply"
    } else {
        return Ok(());
    };
    Err(Failure::client(message))
}

pub(crate) fn run(session: &mut Session<'_>, flags: &ApplyFlags) -> Result<(), Failure> {
    let options = ApplyOptions {
        dry_run: flags.dry_run.parse()?,
        validation: flags.validate.parse()?,
        manager: flags.field_manager.get().unwrap_or(DEFAULT_MANAGER).to_owned(),
        force: flags.server.force_conflicts,
    };

    let apply = |session: &mut Session<'_>, manifest: &Manifest| -> Result<_, Failure> {
        Ok((apply_one(session, &options, manifest)?, "serverside-applied"))
    };
    flags.apply_each(session, &apply).map(drop)
}

fn apply_one(
    session: &mut Session<'_>,
    options: &ApplyOptions,
    manifest: &Manifest,
) -> Result<Value, Failure> {
    let mut object = send(session, options, manifest).map_err(|failure| {
        if !failure.is(Reason::Conflict) {
            return failure;
        }
        Failure::client(format!("{}{HOW_TO_RESOLVE}", failure.message()))
    })?;

    if let Err(Setback { what, failure }) = migrate(session, options, manifest, &mut object) {
        session.warn(&format!(
            "{what}. This is non-fatal and will be retried next time you apply. Error: {}",
            failure.message()
        ));
    }

    let value = session.printable(&object);
    apply::warn_if_terminating(session, &value);
    Ok(value)
}

/// The step at which a migration has stopped.
struct Setback {
    what: String,
    failure: Failure,
}

/// Takes over from client-side apply, if that has managed the object.
fn migrate(
    session: &mut Session<'_>,
    options: &ApplyOptions,
    manifest: &Manifest,
    object: &mut Object,
) -> Result<(), Setback> {
    let setback = |what: &str, failure| Setback { what: what.to_owned(), failure };
    keep_last_applied(session, options, manifest, object).map_err(|failure| {
        setback(&format!("failed to migrate {LAST_APPLIED} for Server-Side Apply"), failure)
    })?;
    if options.dry_run != DryRun::None {
        return Ok(());
    }

    let has_migrated =
        migrate_ownership(session, options, manifest, object).map_err(|failure| {
            setback("server rejected managed fields migration to Server-Side Apply", failure)
        })?;
    if has_migrated {
        // Apply again to remove fields that client-side apply had set and the manifest omits.
        let what = "failed to re-apply configuration after performing Server-Side Apply migration";
        *object = send(session, options, manifest).map_err(|failure| setback(what, failure))?;
    }
    Ok(())
}

/// The object as apply would leave it, computed by a server-side dry run.
pub(crate) fn server_dry_run(
    session: &mut Session<'_>,
    manifest: &Manifest,
    manager: Option<&str>,
    force: bool,
) -> Result<Object, Failure> {
    let options = ApplyOptions {
        dry_run: DryRun::Server,
        validation: FieldValidation::Warn,
        manager: manager.unwrap_or(DEFAULT_MANAGER).to_owned(),
        force,
    };
    send(session, &options, manifest)
}

fn send(
    session: &mut Session<'_>,
    options: &ApplyOptions,
    manifest: &Manifest,
) -> Result<Object, Failure> {
    let body = Body::Patch(PatchType::Apply, manifest.value.clone());
    let mut request = session.request_for(Verb::Patch, &manifest.key()).body(body);
    request.options.field_manager = Some(options.manager.as_str().into());
    request.options.force = options.force;
    request.options.dry_run = options.dry_run == DryRun::Server;
    request.options.field_validation = options.validation;
    // The migration from client-side apply reads the owners from the response.
    request.options.managed_fields = true;

    into_object(session.call(request)?)
}

/// Gives the annotation of client-side apply an owner of its own, so that the migration does not
/// remove it. Source: `saveLastApplyAnnotationIfNecessary`.
fn keep_last_applied(
    session: &mut Session<'_>,
    options: &ApplyOptions,
    manifest: &Manifest,
    object: &mut Object,
) -> Result<(), Failure> {
    let Some(text) = object.annotation(LAST_APPLIED) else { return Ok(()) };
    let value = object.to_value();
    let mut entries = items(&value["metadata"]["managedFields"]).iter();
    let is_kept = entries.any(|entry| entry["operation"] == "Apply" && owns_last_applied(entry));
    if is_kept || options.manager != DEFAULT_MANAGER {
        return Ok(());
    }

    let mut annotation = manifest.clone();
    annotation.value = json!({
        "apiVersion": value["apiVersion"],
        "kind": value["kind"],
        "metadata": {"name": manifest.name, "annotations": {LAST_APPLIED: text}},
    });
    let options = ApplyOptions { manager: ANNOTATION_MANAGER.to_owned(), force: false, ..*options };
    *object = send(session, &options, &annotation)?;
    Ok(())
}

/// Transfers the fields owned by client-side apply to this manager. Returns whether any were
/// transferred.
fn migrate_ownership(
    session: &mut Session<'_>,
    options: &ApplyOptions,
    manifest: &Manifest,
    object: &Object,
) -> Result<bool, Failure> {
    let mut object = object.clone();
    for _ in 0..MAX_MIGRATION_ATTEMPTS {
        let value = object.to_value();
        let Some(entries) = value["metadata"]["managedFields"].as_array() else { return Ok(false) };
        let Some(upgraded) = upgrade_managed_fields(entries, &options.manager) else {
            return Ok(false);
        };

        // With the resourceVersion, the patch fails if someone else has changed the owners
        // meanwhile.
        let operations = json!([
            {"op": "replace", "path": "/metadata/managedFields", "value": upgraded},
            {
                "op": "replace",
                "path": "/metadata/resourceVersion",
                "value": value["metadata"]["resourceVersion"],
            },
        ]);
        let mut request = session.request_for(Verb::Patch, &manifest.key());
        request.body = Body::Patch(PatchType::Json, operations);
        request.options.field_manager = Some(options.manager.as_str().into());

        match session.call(request) {
            Ok(_) => return Ok(true),
            Err(failure) if failure.is(Reason::Conflict) => {
                let mut refetch = session.request_for(Verb::Get, &manifest.key());
                refetch.options.managed_fields = true;
                object = into_object(session.call(refetch)?)?;
            }
            Err(failure) => return Err(failure),
        }
    }
    Ok(false)
}

/// Merges the entries of client-side apply into the manager's entry; `None` if there are none.
fn upgrade_managed_fields(entries: &[Value], manager: &str) -> Option<Vec<Value>> {
    // Client-side apply may have run under any name; it is known by the annotation that it owns.
    let is_update = |entry: &Value| entry["operation"] == "Update";
    let owners = entries.iter().filter(|entry| is_update(entry) && owns_last_applied(entry));
    let names: Vec<&Value> = owners.map(|entry| &entry["manager"]).collect();
    let is_client_side_apply = |entry: &Value| {
        is_update(entry) && is_for_main_resource(entry) && names.contains(&&entry["manager"])
    };

    let client_side: Vec<&Value> =
        entries.iter().filter(|entry| is_client_side_apply(entry)).collect();
    let first = *client_side.first()?;

    // A manager that has not applied yet takes over the first of those entries.
    let own = entries.iter().find(|entry| is_apply_by(entry, manager));
    let mut merged = own.unwrap_or(first).clone();
    merged["manager"] = manager.into();
    merged["operation"] = "Apply".into();

    let mut fields = owned_fields(&merged);
    // The fields of another version may mean something else, and are left without an owner.
    for entry in client_side.iter().filter(|entry| entry["apiVersion"] == merged["apiVersion"]) {
        fields = fields.union(&owned_fields(entry));
    }
    merged["fieldsV1"] = fields.to_value();

    let others =
        entries.iter().filter(|entry| !is_client_side_apply(entry) && !is_apply_by(entry, manager));
    Some(std::iter::once(merged).chain(others.cloned()).collect())
}

fn owns_last_applied(entry: &Value) -> bool {
    owned_fields(entry).contains(&["metadata", "annotations", LAST_APPLIED].map(PathElement::field))
}

fn is_apply_by(entry: &Value, manager: &str) -> bool {
    entry["operation"] == "Apply" && entry["manager"] == manager && is_for_main_resource(entry)
}

fn is_for_main_resource(entry: &Value) -> bool {
    text_at(entry, "/subresource").is_empty()
}

fn owned_fields(entry: &Value) -> FieldSet {
    FieldSet::from_value(&entry["fieldsV1"]).unwrap_or_default()
}
