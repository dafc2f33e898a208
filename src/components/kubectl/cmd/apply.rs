//! Client-side `kubectl apply`: a three-way merge of the manifest, the live object and the
//! last-applied configuration.
//!
//! Source: `kubectl/pkg/cmd/apply/{apply,patcher}.go`, `kubectl/pkg/util/apply.go`.

use std::sync::Arc;

use serde_json::{Value, json};

use podlab_apiserver::{Body, DeleteOptions, FieldValidation, PatchType, Reason, Request, Verb};
use podlab_engine::SimDuration;
use podlab_model::patch::{Schema, apply_merge, apply_strategic, merge_three_way, three_way};
use podlab_model::{Kind, Meta, Object, ObjectKey, json_text, well_known};
use podlab_printers::manifest as printed;

use super::server_side_apply::{self, ServerSideFlags};
use super::{change, delete, prune, record, replace};

use crate::failure::Failure;
use crate::flags::{Args, Ignored, List, Text, flags};
use crate::json::text_at;
use crate::manifests::{FileFlags, Manifest, ValidateFlag};
use crate::output::{self, DryRun, DryRunFlag, OutputFlag};
use crate::session::{Session, into_object};

pub(crate) const LAST_APPLIED: &str = well_known::LAST_APPLIED_ANNOTATION;
pub(super) const FIELD_MANAGER: &str = "kubectl-client-side-apply";
/// A patch is retried only after a conflict, and after a pause from the second retry on.
const MAX_PATCH_RETRIES: usize = 5;
const RETRY_PAUSE: SimDuration = SimDuration::from_secs(1);

flags! {
    pub(crate) struct ApplyFlags {
        args: Args,
        pub(super) files: FileFlags,
        pub(super) output: OutputFlag,
        pub(super) dry_run: DryRunFlag,
        pub(super) validate: ValidateFlag,
        pub(super) server: ServerSideFlags,
        pub(super) force: bool,
        _overwrite: Ignored<bool>,
        pub(super) prune: bool,
        pub(super) prune_allowlist: List,
        pub(super) selector: Text as 'l',
        pub(super) all: bool,
        pub(super) field_manager: Text,
        show_managed_fields: bool,
        pub(super) template: Text,
        _wait: Ignored<bool>,
        timeout: Option<SimDuration>,
        cascade: Text => "background",
        grace_period: Option<i64>,
    }
}

impl ApplyFlags {
    /// With any `-o` but `name`, the objects are printed together at the end.
    fn prints_at_end(&self) -> bool {
        !matches!(self.output.get(), None | Some("" | "name"))
    }

    /// Applies each manifest with `apply`, which returns the object and what it has done to it.
    /// Returns the manifests if none has failed.
    pub(super) fn apply_each(
        &self,
        session: &mut Session<'_>,
        apply: &ApplyOne<'_>,
    ) -> Result<Arc<[Manifest]>, Failure> {
        let dry_run = self.dry_run.parse()?;
        // As upstream, a bad `-o` is noticed only when something is printed.
        let format = self.output.format_with(&self.template);
        if let Ok(format) = &format {
            change::keep_managed_fields_for(session, format);
        }

        let (manifests, mut failures) =
            self.files.manifests(session, self.selector.get(), self.validate.parse()?)?;
        if manifests.is_empty() && failures.is_empty() {
            return Err(Failure::client("no objects passed to apply"));
        }

        let applied = session.each(&manifests, &mut failures, |session, manifest| {
            // Apply finds its object by name, so a generated one would be created anew each time.
            let prefix = text_at(&manifest.value, "/metadata/generateName");
            if manifest.name.is_empty() && !prefix.is_empty() {
                let message = format!("from {prefix}: cannot use generate name with apply");
                return Err(Failure::client(message));
            }

            let mut manifest = manifest.clone();
            record::annotate(session, &mut manifest.value);
            let (value, operation) = apply(session, &manifest)?;
            if self.prints_at_end() {
                return Ok(Some(manifest.in_own_version(value)));
            }
            let format = format.clone()?;
            output::print_changed(session, &format, manifest.kind, &value, operation, dry_run)?;
            Ok(None)
        })?;
        Failure::aggregate(failures)?;

        let applied: Vec<Value> = applied.into_iter().flatten().collect();
        let value = match &applied[..] {
            [] => return Ok(manifests),
            [only] => only.clone(),
            all => json!({"apiVersion": "v1", "kind": "List", "metadata": {}, "items": all}),
        };
        output::print(session, &format?, manifests[0].kind, &value)?;
        Ok(manifests)
    }
}

pub(super) type ApplyOne<'a> =
    dyn Fn(&mut Session<'_>, &Manifest) -> Result<(Value, &'static str), Failure> + 'a;

struct ApplyOptions {
    dry_run: DryRun,
    validation: FieldValidation,
    field_manager: String,
    /// With `--force`, an object that cannot be patched is deleted in this way and created again.
    force: Option<DeleteOptions>,
    /// How long `force` waits for the old object to go.
    timeout: SimDuration,
    /// `diff` neither misses the last-applied annotation nor prints the patch in an error.
    is_diff: bool,
}

impl ApplyOptions {
    fn apply_to(&self, request: &mut Request) {
        request.options.dry_run = self.dry_run == DryRun::Server;
        request.options.field_validation = self.validation;
        request.options.field_manager = Some(self.field_manager.as_str().into());
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &ApplyFlags) -> Result<(), Failure> {
    if !flags.args.is_empty() {
        return Err(Failure::usage(
            "apply",
            &format!("Unexpected args: [{}]", flags.args.join(" ")),
        ));
    }
    let deletion = DeleteOptions {
        propagation: delete::propagation(session, &flags.cascade)?,
        grace_period_seconds: flags.grace_period.filter(|seconds| *seconds >= 0),
        ..DeleteOptions::default()
    };
    if !flags.files.are_given() {
        return Err(Failure::client("must specify one of -f and -k"));
    }
    let pruned_kinds = if flags.prune { Some(prune::allowed_kinds(session, flags)?) } else { None };
    server_side_apply::validate_flags(flags)?;

    if flags.show_managed_fields {
        session.show_managed_fields();
    }
    if flags.server.server_side {
        return server_side_apply::run(session, flags);
    }

    let options = ApplyOptions {
        dry_run: flags.dry_run.parse()?,
        validation: flags.validate.parse()?,
        field_manager: flags.field_manager.get().unwrap_or(FIELD_MANAGER).to_owned(),
        force: flags.force.then_some(deletion),
        timeout: flags.timeout.unwrap_or(SimDuration::ZERO),
        is_diff: false,
    };

    // After an error nothing is pruned, since an object that failed would look like one to remove.
    let manifests =
        flags.apply_each(session, &|session, manifest| apply_one(session, &options, manifest))?;
    match pruned_kinds {
        Some(kinds) => prune::run(session, flags, &kinds, &manifests),
        None => Ok(()),
    }
}

fn apply_one(
    session: &mut Session<'_>,
    options: &ApplyOptions,
    manifest: &Manifest,
) -> Result<(Value, &'static str), Failure> {
    let modified = with_last_applied(&manifest.value);
    match session.get(&manifest.key()) {
        Ok(object) => {
            let (value, operation) = patch(session, options, manifest, object, &modified)?;
            warn_if_terminating(session, &value);
            Ok((value, operation))
        }
        Err(failure) if failure.is(Reason::NotFound) => {
            let mut value = modified;
            prune_nulls(&mut value);
            Ok((create(session, options, manifest, value)?, "created"))
        }
        Err(failure) => Err(failure.with_context(&retrieval_context(manifest))),
    }
}

fn create(
    session: &mut Session<'_>,
    options: &ApplyOptions,
    manifest: &Manifest,
    mut value: Value,
) -> Result<Value, Failure> {
    if options.dry_run == DryRun::Client {
        return Ok(value);
    }

    super::create::clear_resource_version(&mut value);
    let mut request = session
        .request(Verb::Create, manifest.kind, &manifest.namespace)
        .body(Body::Manifest(value));
    options.apply_to(&mut request);

    let response = session.call(request).map_err(|failure| {
        if options.is_diff { failure } else { failure.with_source("creating", &manifest.source) }
    })?;
    into_object(response).map(|object| session.printable(&object))
}

/// Returns the resulting object and the word to print: `configured` or `unchanged`.
fn patch(
    session: &mut Session<'_>,
    options: &ApplyOptions,
    manifest: &Manifest,
    mut object: Object,
    modified: &Value,
) -> Result<(Value, &'static str), Failure> {
    let key = &manifest.key();
    if !options.is_diff && object.annotation(LAST_APPLIED).is_none() {
        let name = format!("{}/{}", key.kind.plural(), key.name);
        session.warn(&format!(
            "resource {name} is missing the {LAST_APPLIED} annotation which is required by kubectl \
             apply. kubectl apply should only be used on resources created declaratively by either \
             kubectl create --save-config or kubectl apply. The missing annotation will be patched \
             automatically."
        ));
    }

    let schema = Schema::for_kind(key.kind.name());
    // Custom objects have no merge keys, so they get a JSON merge patch.
    let is_custom = matches!(key.kind, Kind::Custom(_));
    let explain = |failure: Failure, patch: &str| {
        let failure = failure.with_source("patching", &manifest.source);
        if options.is_diff {
            failure
        } else {
            failure.with_context(&applying_context(manifest, patch))
        }
    };

    let mut retries = 0;
    loop {
        let current = manifest.in_own_version(printed::value(&object));
        let mut patch = three_way_patch(session, &object, modified, &current)
            .map_err(|failure| explain(failure, ""))?;

        if patch == json!({}) {
            return Ok((session.printable(&object), "unchanged"));
        }
        if options.dry_run == DryRun::Client {
            let current = manifest.in_own_version(session.printable(&object));
            let patched = if is_custom {
                apply_merge(&current, &patch)
            } else {
                apply_strategic(&current, &patch, schema).map_err(Failure::from_error)?
            };
            return Ok((patched, "configured"));
        }

        change::name_version(&mut patch, key.kind, &current);
        let type_ = if is_custom { PatchType::Merge } else { PatchType::Strategic };
        let mut request =
            session.request_for(Verb::Patch, key).body(Body::Patch(type_, patch.clone()));
        options.apply_to(&mut request);

        match session.call(request) {
            Ok(response) => return Ok((session.printable(&into_object(response)?), "configured")),
            // Someone else has written in between: compute the patch again from the new state.
            Err(failure) if failure.is(Reason::Conflict) && retries < MAX_PATCH_RETRIES => {
                if retries > 0 {
                    session.sleep(RETRY_PAUSE)?;
                }
                retries += 1;
                object = session.get(key)?;
            }
            Err(failure) => {
                let can_be_forced = failure.is(Reason::Invalid) || failure.is(Reason::Conflict);
                let Some(deletion) = options.force.clone().filter(|_| can_be_forced) else {
                    return Err(explain(failure, &json_text::compact(&patch)));
                };

                let created = recreate(session, options, key, deletion, modified, current);
                let created = created.map_err(|failure| {
                    let sent = json_text::compact(modified) + "\n";
                    failure.with_context(&applying_context(manifest, &sent))
                })?;
                return Ok((session.printable(&created), "configured"));
            }
        }
    }
}

/// The patch that makes `modified` of `current`, and deletes what was applied before and is gone.
fn three_way_patch(
    session: &mut Session<'_>,
    object: &Object,
    modified: &Value,
    current: &Value,
) -> Result<Value, Failure> {
    let kind = object.kind();
    let is_custom = matches!(kind, Kind::Custom(_));
    let text = object.annotation(LAST_APPLIED).unwrap_or_default();
    let compute = |original: &Value| {
        if is_custom {
            return Ok(merge_three_way(original, modified, current));
        }
        three_way(original, modified, current, Schema::for_kind(kind.name()))
            .map_err(|error| error.to_string())
    };

    // Without the annotation, nothing is known to have been applied, so nothing is deleted.
    let computed = match serde_json::from_str::<Value>(text) {
        Ok(original @ Value::Object(_)) => compute(&original),
        _ if matches!(text, "" | "null") => compute(&json!({})),
        _ => Err("invalid JSON document".to_owned()),
    };
    computed.map_err(|why| {
        // kubectl has tried both of the server's schemas before its own.
        for spec in ["openapi v3", "openapi"].into_iter().filter(|_| !is_custom) {
            session.err_line(&format!("warning: error calculating patch from {spec} spec: {why}"));
        }
        let [modified, current] = [modified, current].map(json_text::compact);
        Failure::client(format!(
            "creating patch with:\noriginal:\n{text}\nmodified:\n{modified}\n\n\
             current:\n{current}\n\nfor: {why}"
        ))
    })
}

/// `--force`. If the new object is refused too, the old one is put back. Source: `deleteAndCreate`.
fn recreate(
    session: &mut Session<'_>,
    options: &ApplyOptions,
    key: &ObjectKey,
    deletion: DeleteOptions,
    modified: &Value,
    original: Value,
) -> Result<Object, Failure> {
    session.write(Verb::Delete, key, Body::Delete(deletion), false)?;

    // Without `--timeout` kubectl looks only once, so it fails for a Pod that takes time to stop.
    replace::poll_until_gone(session, key, options.timeout)?;

    let mut create = |mut value: Value| {
        super::create::clear_resource_version(&mut value);
        let mut request =
            session.request(Verb::Create, key.kind, &key.namespace).body(Body::Manifest(value));
        options.apply_to(&mut request);
        into_object(session.call(request)?)
    };
    create(modified.clone()).map_err(|failure| match create(original) {
        Ok(_) => failure,
        Err(second) => Failure::client(format!(
            "An error occurred force-replacing the existing object with the newly provided \
             one:\n\n{}.\n\nAdditionally, an error occurred attempting to restore the original \
             object:\n\n{}",
            failure.message(),
            second.message()
        )),
    })
}

pub(super) fn warn_if_terminating(session: &mut Session<'_>, object: &Value) {
    if !text_at(object, "/metadata/deletionTimestamp").is_empty() {
        let name = text_at(object, "/metadata/name");
        session.warn(&format!(
            "Detected changes to resource {name} which is currently being deleted."
        ));
    }
}

/// The object as apply would leave it, computed by a server-side dry run.
pub(crate) fn server_dry_run(
    session: &mut Session<'_>,
    manifest: &Manifest,
    validation: FieldValidation,
    manager: Option<&str>,
) -> Result<Value, Failure> {
    let options = ApplyOptions {
        dry_run: DryRun::Server,
        validation,
        field_manager: manager.unwrap_or(FIELD_MANAGER).to_owned(),
        force: None,
        timeout: SimDuration::ZERO,
        is_diff: true,
    };
    match session.get(&manifest.key()) {
        Ok(object) => {
            // The last-applied annotation is not updated. The map stays, even if it is empty, or
            // the patch would delete every annotation.
            let mut modified = manifest.value.clone();
            annotations_of(&mut modified).remove(LAST_APPLIED);
            patch(session, &options, manifest, object, &modified).map(|(value, _)| value)
        }
        Err(failure) if failure.is(Reason::NotFound) => {
            create(session, &options, manifest, manifest.value.clone())
        }
        Err(failure) => Err(failure),
    }
}

fn retrieval_context(manifest: &Manifest) -> String {
    let object = describe_target(manifest);
    let source = &manifest.source;
    format!(
        "error when retrieving current configuration of:\n{object}\nfrom server for: {source:?}"
    )
}

fn applying_context(manifest: &Manifest, patch: &str) -> String {
    let object = describe_target(manifest);
    let source = &manifest.source;
    format!(
        "error when applying patch:\n\
         {patch}\n\
         to:\n\
         {object}\n\
         for: {source:?}"
    )
}

/// The two lines with which errors name an object. Source: `resource.Info.String`.
fn describe_target(manifest: &Manifest) -> String {
    let Manifest { kind, name, namespace, .. } = manifest;
    let group_version = format!("{}/{}", kind.info().group, kind.info().version);
    let resource = format!("{group_version}, Resource={}", kind.plural());
    let kind = format!("{group_version}, Kind={}", kind.name());
    format!(
        "Resource: {resource:?}, GroupVersionKind: {kind:?}\n\
         Name: {name:?}, Namespace: {namespace:?}"
    )
}

/// The manifest with itself as an annotation (`GetModifiedConfiguration`).
#[must_use]
pub(crate) fn with_last_applied(manifest: &Value) -> Value {
    let mut value = manifest.clone();

    // The annotation must not contain its own earlier value, or it would grow with every apply.
    let annotations = annotations_of(&mut value);
    annotations.remove(LAST_APPLIED);
    let applied = json_text::compact(&value).trim_end().to_owned() + "\n";
    annotations_of(&mut value).insert(LAST_APPLIED.into(), json!(applied));
    value
}

fn annotations_of(value: &mut Value) -> &mut serde_json::Map<String, Value> {
    let meta = &mut value["metadata"];
    if !meta.get("annotations").is_some_and(Value::is_object) {
        meta["annotations"] = json!({});
    }
    match &mut meta["annotations"] {
        Value::Object(annotations) => {
            // Go reads them into a map of strings.
            for value in annotations.values_mut().filter(|value| value.is_null()) {
                *value = json!("");
            }
            annotations
        }
        // It was made an object just above.
        _ => unreachable!("annotations are an object"),
    }
}

/// A null field is omitted on create, just as a patch would remove it.
fn prune_nulls(value: &mut Value) {
    match value {
        Value::Object(fields) => {
            fields.retain(|_, field| !field.is_null());
            for field in fields.values_mut() {
                prune_nulls(field);
            }
        }
        Value::Array(items) => {
            for item in items {
                prune_nulls(item);
            }
        }
        _ => {}
    }
}
