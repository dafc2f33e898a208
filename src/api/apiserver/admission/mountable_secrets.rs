//! The validating part of the plug-in ServiceAccount: an account with the annotation
//! `enforce-mountable-secrets` lets its Pods use only the Secrets that it lists.
//!
//! Source: `limitSecretReferences` in `plugin/pkg/admission/serviceaccount/admission.go`.

use podlab_engine::go_parse;
use podlab_model::core::{EnvFromSource, EnvVar, PodSpec, ServiceAccount};
use podlab_model::{Kind, Meta, Pod};

use super::{AdmissionCtx, display_name, lookup};
use crate::status::Status;

pub(crate) const ANNOTATION: &str = "kubernetes.io/enforce-mountable-secrets";

/// A place in a Pod that names a Secret.
struct Reference<'a> {
    /// Such as `container web with envFrom referencing`.
    place: String,
    secret: &'a str,
}

/// Checks a new Pod, or one that gets an ephemeral container.
pub(super) fn validate(pod: &Pod, ctx: &AdmissionCtx<'_>) -> Result<(), Box<Status>> {
    let name = pod.spec.service_account_name.as_deref().unwrap_or_default();
    let account = lookup::<ServiceAccount>(ctx.store, &ctx.request.namespace, name);
    match account
        .filter(|account| is_enforced(account))
        .and_then(|account| objection(&pod.spec, &account))
    {
        Some(reason) => {
            let pod_name = display_name(pod.metadata.expanded());
            Err(Box::new(Status::forbidden(Kind::Pod, pod_name, &reason)))
        }
        None => Ok(()),
    }
}

fn is_enforced(account: &ServiceAccount) -> bool {
    account.metadata.annotation(ANNOTATION).is_some_and(|text| go_parse::boolean(text) == Ok(true))
}

fn objection(spec: &PodSpec, account: &ServiceAccount) -> Option<String> {
    let because = format!(
        "is not allowed because service account {} does not reference",
        account.metadata.name()
    );

    let listed = account.secrets.as_deref().unwrap_or_default();
    for Reference { place, secret } in references(spec) {
        if !listed.iter().any(|one| one.name.as_deref() == Some(secret)) {
            return Some(format!("{place} secret.secretName=\"{secret}\" {because} that secret"));
        }
    }

    let listed = account.image_pull_secrets.as_deref().unwrap_or_default();
    let mut pull_secrets = spec.image_pull_secrets.iter().flatten().enumerate();
    let (index, secret) = pull_secrets.find(|(_, secret)| !listed.contains(secret))?;
    Some(format!(
        "imagePullSecrets[{index}].name=\"{}\" {because} that imagePullSecret",
        secret.name
    ))
}

/// Projected volumes are not among them, as upstream.
fn references(spec: &PodSpec) -> Vec<Reference<'_>> {
    let mut all = Vec::new();
    for source in spec.volumes.iter().flatten().filter_map(|volume| volume.secret.as_ref()) {
        let secret = source.secret_name.as_deref().unwrap_or_default();
        all.push(Reference { place: "volume with".to_owned(), secret });
    }

    for one in spec.init_containers.iter().flatten() {
        let container = format!("init container {}", one.name);
        all.extend(in_environment(&container, one.env.as_deref(), one.env_from.as_deref()));
    }
    for one in &spec.containers {
        let container = format!("container {}", one.name);
        all.extend(in_environment(&container, one.env.as_deref(), one.env_from.as_deref()));
    }
    for one in spec.ephemeral_containers.iter().flatten() {
        let container = format!("ephemeral container {}", one.name);
        all.extend(in_environment(&container, one.env.as_deref(), one.env_from.as_deref()));
    }
    all
}

fn in_environment<'a>(
    container: &str,
    variables: Option<&'a [EnvVar]>,
    sources: Option<&'a [EnvFromSource]>,
) -> Vec<Reference<'a>> {
    let mut all = Vec::new();
    for variable in variables.unwrap_or_default() {
        if let Some(key) =
            variable.value_from.as_ref().and_then(|from| from.secret_key_ref.as_ref())
        {
            let place = format!("{container} with envVar {} referencing", variable.name);
            all.push(Reference { place, secret: &key.name });
        }
    }

    for source in sources.unwrap_or_default().iter().filter_map(|from| from.secret_ref.as_ref()) {
        let place = format!("{container} with envFrom referencing");
        all.push(Reference { place, secret: &source.name });
    }
    all
}
