//! `kubectl create`: from files, or with a generator subcommand for common kinds.
//!
//! Source: `kubectl/pkg/cmd/create/`.

use podlab_apiserver::{Body, Verb};
use podlab_model::{Kind, omit_empty, ordered_json};
use podlab_printers::manifest as printed;
use serde_json::{Value, json};

use super::apply::{LAST_APPLIED, with_last_applied};
use super::raw::{self, Write};
use super::{change, edit, record};
use crate::failure::Failure;
use crate::flags::{Args, Text, flags};
use crate::json::text_at;
use crate::manifests::{FileFlags, ValidateFlag};
use crate::output::{self, DryRun, DryRunFlag, Format, OutputFlag};
use crate::session::{Session, into_object};

mod config_map;
mod data;
mod deployment;
mod ingress;
mod job;
mod namespace;
mod pod_disruption_budget;
mod priority_class;
mod quota;
mod rbac;
mod secret;
mod service;
mod service_account;
mod token;

pub(crate) use config_map::{ConfigMapFlags, config_map};
pub(crate) use deployment::{DeploymentFlags, deployment};
pub(crate) use ingress::{IngressFlags, ingress};
pub(crate) use job::{CronJobFlags, JobFlags, cron_job, job};
pub(crate) use namespace::namespace;
pub(crate) use pod_disruption_budget::{BudgetFlags, budget};
pub(crate) use priority_class::{PriorityClassFlags, priority_class};
pub(crate) use quota::parse_resource_list;
pub(crate) use quota::{QuotaFlags, quota};
pub(crate) use rbac::{
    ClusterRoleBindingFlags, ClusterRoleFlags, RoleBindingFlags, RoleFlags, cluster_role,
    cluster_role_binding, role, role_binding,
};
pub(crate) use secret::{DockerFlags, GenericFlags, TlsFlags, docker_registry, generic, tls};
pub(crate) use service::{ServiceFlags, cluster_ip, external_name, load_balancer, node_port};
pub(crate) use service_account::service_account;
pub(crate) use token::{TokenFlags, token};

const FIELD_MANAGER: &str = "kubectl-create";

flags! {
    /// The flags of `create -f`.
    pub(crate) struct FromFileFlags {
        args: Args,
        files: FileFlags,
        output: OutputFlag,
        dry_run: DryRunFlag,
        validate: ValidateFlag,
        save_config: bool,
        edit: bool,
        windows_line_endings: bool,
        raw: Text,
        selector: Text as 'l',
        field_manager: Text,
        template: Text,
    }
}

flags! {
    /// The flags of every verb that generates an object.
    pub(crate) struct CreateFlags {
        pub(super) output: OutputFlag,
        pub(super) dry_run: DryRunFlag,
        validate: ValidateFlag,
        save_config: bool,
        field_manager: Text,
        pub(super) template: Text,
    }
}

impl CreateFlags {
    pub(super) fn print(
        &self,
        session: &mut Session<'_>,
        kind: Kind,
        value: &Value,
        operation: &str,
    ) -> Result<(), Failure> {
        let format = self.output.format_with(&self.template)?;
        output::print_changed(session, &format, kind, value, operation, self.dry_run.parse()?)
    }
}

flags! {
    /// The flags of a kind that needs nothing but a name.
    pub(crate) struct NamedFlags {
        args: Args,
        create: CreateFlags,
    }
}

/// `kubectl create -f`.
pub(crate) fn run(session: &mut Session<'_>, flags: &FromFileFlags) -> Result<(), Failure> {
    if !flags.args.is_empty() {
        return Err(Failure::usage(
            "create",
            &format!("Unexpected args: [{}]", flags.args.join(" ")),
        ));
    }
    if !flags.files.are_given() {
        return Err(Failure::client("must specify one of -f and -k"));
    }
    if let Some(uri) = flags.raw.non_empty() {
        if flags.edit {
            return Err(Failure::client("--raw and --edit are mutually exclusive"));
        }
        if flags.selector.non_empty().is_some() {
            return Err(Failure::client("--raw and --selector (-l) are mutually exclusive"));
        }
        return raw::write(session, Write::Create, uri, &flags.files, flags.output.get());
    }

    let format = flags.output.format_with(&flags.template)?;
    let dry_run = flags.dry_run.parse()?;
    let validation = flags.validate.parse()?;
    session.set_field_manager(flags.field_manager.get().unwrap_or(FIELD_MANAGER));
    if flags.edit {
        // As upstream, this heeds neither `--dry-run`, nor `--field-manager`, nor a selector.
        session.set_field_manager(FIELD_MANAGER);
        let settings = edit::Settings {
            format: edit::file_format(&flags.output)?,
            validation,
            saves_config: flags.save_config,
            has_windows_line_endings: flags.windows_line_endings,
        };
        return edit::before_creation(session, &flags.files, &settings);
    }

    change::keep_managed_fields_for(session, &format);
    let (manifests, mut failures) =
        flags.files.manifests(session, flags.selector.get(), validation)?;
    if manifests.is_empty() && failures.is_empty() {
        return Err(Failure::client("no objects passed to create"));
    }

    // Whether a document needs a `---` depends on whether an earlier object has been created.
    let prints_at_end = matches!(format, Format::Yaml);
    let created = session.each(&manifests, &mut failures, |session, manifest| {
        let mut value = with_config(manifest.value.clone(), flags.save_config)?;
        record::annotate(session, &mut value);
        if dry_run != DryRun::Client {
            clear_resource_version(&mut value);
            let mut request = session.request(Verb::Create, manifest.kind, &manifest.namespace);
            request.options.dry_run = dry_run == DryRun::Server;
            request.options.field_validation = validation;
            let response = session.call(request.body(Body::Manifest(value)));
            let response =
                response.map_err(|failure| failure.with_source("creating", &manifest.source))?;
            value = manifest.in_own_version(session.printable(&into_object(response)?));
        }

        if prints_at_end {
            return Ok(Some((manifest.kind, value)));
        }
        output::print_changed(session, &format, manifest.kind, &value, "created", dry_run)?;
        Ok(None)
    })?;

    for (index, (kind, value)) in created.iter().flatten().enumerate() {
        change::separate_documents(session, &format, index);
        output::print(session, &format, *kind, value)?;
    }
    Failure::aggregate(failures)
}

/// The one name that a generator takes.
fn name_arg<'a>(args: &'a Args, command: &str) -> Result<&'a str, Failure> {
    match possibly_empty_name_arg(args, command)? {
        "" => Err(Failure::client("name must be specified")),
        name => Ok(name),
    }
}

/// Like [`name_arg`], for the generators that leave an empty name to the server.
fn possibly_empty_name_arg<'a>(args: &'a Args, command: &str) -> Result<&'a str, Failure> {
    match args.split_at_dash().0 {
        [name] => Ok(name),
        names => {
            let message = format!("exactly one NAME is required, got {}", names.len());
            Err(Failure::usage(command, &message))
        }
    }
}

/// Creates a generated object and prints the result.
///
/// # Errors
/// The server's error, after `error_prefix` (such as `failed to create quota`) if there is one.
pub(crate) fn submit(
    session: &mut Session<'_>,
    flags: &CreateFlags,
    kind: Kind,
    value: Value,
    error_prefix: Option<&str>,
) -> Result<(), Failure> {
    submit_as(session, flags, kind, value, error_prefix, "created")
}

/// Like [`submit`], but prints `operation` instead of `created`.
pub(crate) fn submit_as(
    session: &mut Session<'_>,
    flags: &CreateFlags,
    kind: Kind,
    value: Value,
    error_prefix: Option<&str>,
    operation: &str,
) -> Result<(), Failure> {
    let value = create_object(session, flags, kind, value, error_prefix)?;
    flags.print(session, kind, &value, operation)
}

/// Creates the object and returns it without printing it.
pub(crate) fn create_object(
    session: &mut Session<'_>,
    flags: &CreateFlags,
    kind: Kind,
    mut value: Value,
    error_prefix: Option<&str>,
) -> Result<Value, Failure> {
    let dry_run = flags.dry_run.parse()?;
    // A bad `-o` must fail before anything is created.
    let format = flags.output.format_with(&flags.template)?;
    change::keep_managed_fields_for(session, &format);
    let validation = flags.validate.parse()?;

    check_shape(&value)?;
    record::annotate(session, &mut value);

    // `run` and `expose` add the namespace only to what they print, and the annotation only to what
    // they send.
    let is_run_or_expose = matches!(kind, Kind::Pod | Kind::Service) && error_prefix.is_none();
    let is_sent = dry_run != DryRun::Client;
    if kind.is_namespaced() && session.is_namespace_explicit() && !(is_run_or_expose && is_sent) {
        value["metadata"]["namespace"] = json!(&*session.namespace());
    }
    if flags.save_config && (is_sent || !is_run_or_expose) {
        let applied = ordered_json::encode(&as_go_struct(kind, value.clone()));
        value["metadata"]["annotations"][LAST_APPLIED] = applied.into();
    }
    if !is_sent {
        return Ok(as_go_struct(kind, value));
    }

    let namespace = if kind.is_namespaced() { session.namespace() } else { "".into() };
    let mut request = session.request(Verb::Create, kind, &namespace);
    request.options.dry_run = dry_run == DryRun::Server;
    request.options.field_validation = validation;
    // `run` and `expose` may have a field manager of their own.
    let default = request.options.field_manager.take().unwrap_or_else(|| FIELD_MANAGER.into());
    request.options.field_manager = Some(flags.field_manager.get().map_or(default, Into::into));

    let response = match (session.call(request.body(Body::Manifest(value))), error_prefix) {
        (Ok(response), _) => response,
        (Err(Failure::Server(status)), Some(error_prefix)) => {
            return Err(Failure::client(format!("{error_prefix}: {}", status.message)));
        }
        (Err(failure), _) => return Err(failure),
    };
    into_object(response).map(|object| session.printable(&object))
}

/// Generators fill a Go struct, which has empty fields such as `status: {}`, and omits others.
fn as_go_struct(kind: Kind, mut value: Value) -> Value {
    omit_empty::strip(kind, &mut value);
    printed::complete(kind, &mut value);
    value
}

/// The server refuses to create an object that has one, as those from `get -o yaml` do.
/// Source: `resource.Helper.CreateWithOptions`.
pub(super) fn clear_resource_version(value: &mut Value) {
    if let Some(metadata) = value.get_mut("metadata").and_then(Value::as_object_mut) {
        metadata.remove("resourceVersion");
    }
}

/// Writes the last-applied annotation with `--save-config`, and renews one that the file has.
/// Source: `util.CreateOrUpdateAnnotation`.
pub(super) fn with_config(value: Value, saves_config: bool) -> Result<Value, Failure> {
    if !saves_config && text_at(&value["metadata"]["annotations"][LAST_APPLIED], "").is_empty() {
        return Ok(value);
    }
    check_shape(&value)?;
    Ok(with_last_applied(&value))
}

/// A file or `--overrides` can put anything where kubectl adds a namespace or an annotation.
pub(super) fn check_shape(value: &Value) -> Result<(), Failure> {
    let metadata = &value["metadata"];
    if value.is_object() && (metadata.is_object() || metadata.is_null()) {
        return Ok(());
    }
    Err(Failure::client("an object and its metadata must be mappings"))
}
