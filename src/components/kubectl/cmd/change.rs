//! Shared helpers of commands that fetch an object, modify it and send the difference as a patch.

use serde_json::{Value, json};

use podlab_apiserver::endpoints::path;
use podlab_apiserver::{Body, FieldValidation, PatchType, Subresource, Verb};
use podlab_model::patch::{Schema, merge_two_way, two_way};
use podlab_model::{Kind, Object, ObjectKey};
use podlab_printers::manifest as printed;

use crate::failure::Failure;
use crate::flags::{Text, flags};
use crate::json::text_at;
use crate::output::{self, DryRun, DryRunFlag, Format, OutputFlag};
use crate::resources::Query;
use crate::session::{Session, into_object};

/// Source: `cli-runtime/pkg/resource/builder.go`, `LocalResourceError`.
pub(super) const LOCAL_NEEDS_FILES: &str = "error: you must specify resources by --filename when --local is set.\n\
    Example resource specifications include:\n   '-f rsrc.yaml'\n   '--filename=rsrc.json'";

flags! {
    /// The flags of every verb that patches what it has fetched.
    pub(crate) struct ChangeFlags {
        pub(super) output: OutputFlag,
        dry_run: DryRunFlag,
        field_manager: Text,
    }
}

impl ChangeFlags {
    pub(super) fn patcher(&self) -> Result<Patcher<'_>, Failure> {
        Ok(Patcher {
            field_manager: self.field_manager.non_empty(),
            ..Patcher::new(self.dry_run.parse()?)
        })
    }
}

/// The options with which a verb sends its patches.
#[derive(Clone, Copy)]
pub(crate) struct Patcher<'f> {
    pub(crate) dry_run: DryRun,
    pub(crate) subresource: Subresource,
    /// Without one, that of the session, or else the user agent.
    pub(crate) field_manager: Option<&'f str>,
    pub(crate) validation: FieldValidation,
}

impl Patcher<'_> {
    pub(crate) fn new(dry_run: DryRun) -> Self {
        // `Warn` is the server's default for unknown fields.
        Self {
            dry_run,
            subresource: Subresource::None,
            field_manager: None,
            validation: FieldValidation::Warn,
        }
    }

    /// Sends the difference between `object` and `changed` as a strategic merge patch; `None` when
    /// there is none.
    pub(crate) fn send_diff(
        self,
        session: &mut Session<'_>,
        object: &Object,
        changed: &Value,
    ) -> Result<Option<Value>, Failure> {
        let Some((type_, patch)) = difference(object, changed)? else { return Ok(None) };
        if self.dry_run == DryRun::Client {
            return Ok(Some(changed.clone()));
        }
        self.send_patch(session, &object.key(), type_, patch).map(Some)
    }

    pub(crate) fn send_patch(
        self,
        session: &mut Session<'_>,
        key: &ObjectKey,
        type_: PatchType,
        patch: Value,
    ) -> Result<Value, Failure> {
        let mut request = session.request_for(Verb::Patch, key);
        request.options.dry_run = self.dry_run == DryRun::Server;
        if let Some(manager) = self.field_manager {
            request.options.field_manager = Some(manager.into());
        }
        request.options.field_validation = self.validation;

        let response =
            session.call(request.part(self.subresource).body(Body::Patch(type_, patch)))?;
        into_object(response).map(|object| session.printable(&object))
    }
}

/// The patch that turns `object` into `changed`; `None` if they are the same.
pub(super) fn difference(
    object: &Object,
    changed: &Value,
) -> Result<Option<(PatchType, Value)>, Failure> {
    difference_between(object.kind(), &printed::value(object), changed)
}

pub(super) fn difference_between(
    kind: Kind,
    old: &Value,
    changed: &Value,
) -> Result<Option<(PatchType, Value)>, Failure> {
    let (type_, patch) = match kind {
        // Custom objects have no merge keys.
        Kind::Custom(_) => (PatchType::Merge, merge_two_way(old, changed)),
        kind => {
            let patch = two_way(old, changed, Schema::for_kind(kind.name()));
            (PatchType::Strategic, patch.map_err(Failure::from_error)?)
        }
    };
    Ok((patch != json!({})).then_some((type_, patch)))
}

/// A request does not name the version that it is for, so a patch for `object` has to.
pub(super) fn name_version(patch: &mut Value, kind: Kind, object: &Value) {
    if object["apiVersion"] != kind.api_version() {
        patch["apiVersion"] = object["apiVersion"].clone();
    }
}

/// Parses `--subresource`.
///
/// # Errors
/// For subresources that kubectl cannot change.
pub(crate) fn subresource(value: Option<&str>) -> Result<Subresource, Failure> {
    match value {
        None | Some("") => Ok(Subresource::None),
        Some("status") => Ok(Subresource::Status),
        Some("resize") => Ok(Subresource::Resize),
        Some(other) if path::subresource(other).is_some() => {
            Err(Failure::not_modelled(&format!("--subresource={other}")))
        }
        Some(_) => Err(super::raw::not_found()),
    }
}

pub(super) fn check_local_dry_run(dry_run: DryRun) -> Result<(), Failure> {
    if dry_run == DryRun::Server {
        return Err(Failure::client(
            "cannot specify --local and --dry-run=server - did you mean --dry-run=client?",
        ));
    }
    Ok(())
}

/// `--all` goes with no selector.
pub(super) fn check_all_is_alone(query: Query<'_>) -> Result<(), Failure> {
    for (selector, flag) in
        [(query.selector, "--selector"), (query.field_selector, "--field-selector")]
    {
        if query.all && selector.is_some_and(|text| !text.is_empty()) {
            return Err(Failure::client(format!("cannot set --all and {flag} at the same time")));
        }
    }
    Ok(())
}

/// kubectl is stricter with the names of variables than the server is. Source:
/// `validation.IsEnvVarName`.
pub(super) fn check_variable_name(name: &str) -> Result<(), Failure> {
    let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"-._".contains(&byte);
    let starts_well = name.bytes().next().is_some_and(|first| !first.is_ascii_digit());

    let mut reasons = Vec::new();
    if !starts_well || !name.bytes().all(is_allowed) {
        reasons.push(
            "a valid environment variable name must consist of alphabetic characters, digits, '_', \
             '-', or '.', and must not start with a digit (e.g. 'my.env-name',  or 'MY_ENV.NAME',  \
             or 'MyEnvName1', regex used for validation is '[-._a-zA-Z][-._a-zA-Z0-9]*')",
        );
    }
    match name {
        "." => reasons.push("must not be '.'"),
        ".." => reasons.push("must not be '..'"),
        _ if name.starts_with("..") => reasons.push("must not start with '..'"),
        _ => {}
    }

    if reasons.is_empty() {
        return Ok(());
    }
    Err(Failure::client(format!("{name:?} is not a valid key name: {}", reasons.join(";"))))
}

/// Only the printers of JSON and YAML omit `managedFields`; a template sees them.
pub(super) fn keep_managed_fields_for(session: &mut Session<'_>, format: &Format) {
    if matches!(format, Format::JsonPath(_) | Format::JsonPathAsJson(_) | Format::GoTemplate(_)) {
        session.show_managed_fields();
    }
}

/// Prints the `---` that precedes every YAML document but the first.
pub(super) fn separate_documents(session: &mut Session<'_>, format: &Format, index: usize) {
    if index > 0 && matches!(format, Format::Yaml) {
        session.line("---");
    }
}

/// The Pod spec inside a Pod or the template of a workload.
/// Source: `kubectl/pkg/polymorphichelpers/updatepodspec.go`.
#[must_use]
pub(crate) fn pod_spec(value: &mut Value) -> Option<&mut Value> {
    let pointer = match value.get("kind").and_then(Value::as_str)? {
        "Pod" => "/spec",
        "Deployment"
        | "ReplicaSet"
        | "DaemonSet"
        | "StatefulSet"
        | "Job"
        | "ReplicationController" => "/spec/template/spec",
        "CronJob" => "/spec/jobTemplate/spec/template/spec",
        _ => return None,
    };
    value.pointer_mut(pointer)
}

#[must_use]
pub(crate) fn no_pod_spec_error(value: &Value) -> Failure {
    let kind = text_at(value, "/kind");
    let name = text_at(value, "/metadata/name");
    let plural = output::kind_of(value).map_or(kind, |kind| kind.plural());
    let version = text_at(value, "/apiVersion").rsplit('/').next().unwrap_or_default();
    Failure::client(format!(
        "error: {plural}/{name} the object is not a pod or does not have a pod template: \
         *{version}.{kind}"
    ))
}

/// Splits arguments such as `deploy web a=b c-` into resources and pairs; `what` names the pairs in
/// errors.
///
/// # Errors
/// When a resource follows a pair.
pub(crate) fn split_resources_and_pairs<'a>(
    args: &'a [String],
    what: &str,
) -> Result<(&'a [String], &'a [String]), Failure> {
    let cut = args.iter().position(|arg| is_pair(arg)).unwrap_or(args.len());
    let (resources, pairs) = args.split_at(cut);
    match pairs.iter().find(|arg| !is_pair(arg)) {
        Some(arg) => Err(Failure::client(format!(
            "all resources must be specified before {what} changes: {arg}"
        ))),
        None => Ok((resources, pairs)),
    }
}

/// `key=value` sets a key, and `key-` removes it.
fn is_pair(arg: &str) -> bool {
    let sets = arg.find('=').is_some_and(|at| at > 0);
    let removes = arg.len() > 1 && arg.ends_with('-');
    sets || removes
}

#[must_use]
pub(crate) fn no_resources_error() -> Failure {
    Failure::client(
        "one or more resources must be specified as <resource> <name> or <resource>/<name>",
    )
}
