//! `kubectl create`: from files, or with a generator subcommand for common kinds.
//!
//! Source: `kubectl/pkg/cmd/create/`.

use serde_json::{Value, json};

use crate::failure::Failure;
use crate::flags::Flags;
use crate::manifests;
use crate::output::{self, DryRun, Format};
use crate::session::{Session, into_object};
use podlab_apiserver::{Body, Verb};
use podlab_model::Kind;
use podlab_printers::manifest as printed;

use super::apply::with_last_applied;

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

pub use config_map::config_map;
pub use deployment::{DEPLOYMENT_FLAGS, deployment};
pub use ingress::{INGRESS_FLAGS, ingress};
pub use job::{CRON_JOB_FLAGS, JOB_FLAGS, cron_job, job};
pub use namespace::namespace;
pub use pod_disruption_budget::{BUDGET_FLAGS, budget};
pub use priority_class::{PRIORITY_CLASS_FLAGS, priority_class};
pub use quota::{QUOTA_FLAGS, parse_resource_list, quota};
pub use rbac::{
    BINDING_FLAGS, CLUSTER_ROLE_FLAGS, ROLE_FLAGS, cluster_role, cluster_role_binding, role,
    role_binding,
};
pub use secret::{DOCKER_FLAGS, TLS_FLAGS, docker_registry, generic, tls};
pub use service::{SERVICE_FLAGS, cluster_ip, external_name, load_balancer, node_port};
pub use service_account::service_account;
pub use token::{TOKEN_FLAGS, token};

pub use data::FLAGS as DATA_FLAGS;

/// Flags of `create -f`.
pub const FLAGS: &[&str] = &[
    "f+filename",
    "k:kustomize",
    "R!recursive",
    "o:output",
    "?dry-run=unchanged",
    "?validate=strict",
    "!save-config",
    "!edit",
    ":raw",
    "l:selector",
    ":field-manager",
    ":template",
];

/// Flags of a kind that needs nothing but a name.
pub const NAMED_FLAGS: &[&str] = &[
    "o:output",
    "?dry-run=unchanged",
    "?validate=strict",
    "!save-config",
    ":field-manager",
    ":template",
];

/// `kubectl create -f`.
pub fn run(session: &mut Session<'_>, flags: &Flags) -> Result<(), Failure> {
    if let Some(arg) = flags.args.first() {
        return Err(Failure::usage("create", &format!("Unexpected args: [{arg}]")));
    }
    if !manifests::has_file_flags(flags) {
        return Err(Failure::client("must specify one of -f and -k"));
    }
    for unsupported in ["edit", "raw"] {
        if flags.has(unsupported) {
            return Err(Failure::not_modelled(&format!("create --{unsupported}")));
        }
    }

    let format = Format::from_flags(flags)?;
    let dry_run = DryRun::from_flags(flags)?;
    let validation = manifests::field_validation(flags)?;
    let (manifests, mut failures) = manifests::read(session, flags)?;
    if manifests.is_empty() && failures.is_empty() {
        return Err(Failure::client("no objects passed to create"));
    }

    session.each(&manifests, &mut failures, |session, manifest| {
        let mut value = manifest.value.clone();
        if flags.is_true("save-config") {
            value = with_last_applied(&value);
        }
        if dry_run != DryRun::Client {
            let mut request = session.request(Verb::Create, manifest.kind, &manifest.namespace);
            request.options.dry_run = dry_run == DryRun::Server;
            request.options.field_validation = validation;
            request.options.field_manager = Some("kubectl-create".into());
            let response = session.call(request.body(Body::Manifest(value)));
            value = printed::value(&into_object(
                response.map_err(|failure| failure.with_source("creating", &manifest.source))?,
            )?);
        }

        output::print_changed(session, &format, manifest.kind, &value, "created", dry_run)
    })?;
    Failure::aggregate(failures)
}

/// The one name that a generator takes.
fn name_arg<'f>(flags: &'f Flags, command: &str) -> Result<&'f str, Failure> {
    let count = flags.dash.unwrap_or(flags.args.len());
    match flags.args.first() {
        Some(name) if count == 1 => Ok(name),
        _ => Err(Failure::usage(command, &format!("exactly one NAME is required, got {count}"))),
    }
}

/// Creates a generated object and prints the result.
///
/// # Errors
/// The server's error, after `error_prefix` (such as `failed to create quota`) if there is one.
pub fn submit(
    session: &mut Session<'_>,
    flags: &Flags,
    kind: Kind,
    value: Value,
    error_prefix: Option<&str>,
) -> Result<(), Failure> {
    submit_as(session, flags, kind, value, error_prefix, "created")
}

/// Like [`submit`], but prints `operation` instead of `created`.
pub fn submit_as(
    session: &mut Session<'_>,
    flags: &Flags,
    kind: Kind,
    value: Value,
    error_prefix: Option<&str>,
    operation: &str,
) -> Result<(), Failure> {
    let value = create_object(session, flags, kind, value, error_prefix)?;
    output::print_changed(
        session,
        &Format::from_flags(flags)?,
        kind,
        &value,
        operation,
        DryRun::from_flags(flags)?,
    )
}

/// Creates the object and returns it without printing it.
pub fn create_object(
    session: &mut Session<'_>,
    flags: &Flags,
    kind: Kind,
    mut value: Value,
    error_prefix: Option<&str>,
) -> Result<Value, Failure> {
    let dry_run = DryRun::from_flags(flags)?;
    // A bad `-o` must fail before anything is created.
    Format::from_flags(flags)?;

    if kind.is_namespaced() && flags.has("namespace") {
        value["metadata"]["namespace"] = json!(&*session.namespace());
    }
    if flags.is_true("save-config") {
        value = with_last_applied(&value);
    }

    if dry_run == DryRun::Client {
        printed::complete(kind, &mut value);
        return Ok(value);
    }

    let namespace = if kind.is_namespaced() { session.namespace() } else { "".into() };
    let mut request = session.request(Verb::Create, kind, &namespace);
    request.options.dry_run = dry_run == DryRun::Server;
    request.options.field_validation = manifests::field_validation(flags)?;
    request.options.field_manager = Some("kubectl-create".into());

    let response = match (session.call(request.body(Body::Manifest(value))), error_prefix) {
        (Ok(response), _) => response,
        (Err(Failure::Server(status)), Some(error_prefix)) => {
            return Err(Failure::client(format!("{error_prefix}: {}", status.message)));
        }
        (Err(failure), _) => return Err(failure),
    };
    into_object(response).map(|object| printed::value(&object))
}
