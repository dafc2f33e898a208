//! Finds the rule behind an error message of the API server: which quota, LimitRange, policy,
//! webhook or namespace label denied a request.
//!
//! The messages are those of Kubernetes. What they leave out (the name of the LimitRange, the label
//! of the namespace) is looked up.

use podlab_cluster::Cluster;
use podlab_model::admissionregistration::{
    MutatingAdmissionPolicy, MutatingWebhookConfiguration, ValidatingAdmissionPolicy,
    ValidatingAdmissionPolicyBinding, ValidatingWebhookConfiguration, WebhookClientConfig,
};
use podlab_model::core::{LimitRange, Namespace, ResourceQuota};
use podlab_model::discovery::EndpointSlice;
use podlab_model::{Kind, Meta, ObjectKey, Resource, well_known};

/// A rule that denied a request, and the object that defines it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    pub object: ObjectKey,
    /// The rule with its present state, such as `pods: used 3 of 3`.
    pub rule: String,
}

impl Refusal {
    /// `resourcequotas/shop/compute: pods: used 3 of 3`.
    #[must_use]
    pub fn sentence(&self) -> String {
        format!("{}: {}", self.object, self.rule)
    }
}

/// The rules that an error message of the API server refers to; `namespace` is that of the rejected
/// object.
#[must_use]
pub fn refusals(cluster: &Cluster, namespace: &str, message: &str) -> Vec<Refusal> {
    let mut found = Vec::new();
    found.extend(quota(cluster, namespace, message));
    found.extend(limit_ranges(cluster, namespace, message));
    found.extend(pod_security(cluster, namespace, message));
    found.extend(webhooks(cluster, message));
    found.extend(policy(cluster, message));
    found.extend(mutating_policy(cluster, message));
    found
}

/// The text between `before` and `after`.
fn between<'a>(text: &'a str, before: &str, after: &str) -> Option<&'a str> {
    let rest = &text[text.find(before)? + before.len()..];
    Some(rest.find(after).map_or(rest, |end| &rest[..end]))
}

fn all<R: Resource>(cluster: &Cluster, namespace: &str) -> Vec<std::sync::Arc<R>> {
    let objects =
        cluster.objects(R::KIND).into_iter().filter(|object| *object.namespace() == *namespace);
    objects.filter_map(|object| R::of(&object).cloned()).collect()
}

/// The quota that a message names, with its use of the resources that the message lists.
fn quota(cluster: &Cluster, namespace: &str, message: &str) -> Option<Refusal> {
    let (name, resources) = match between(message, "exceeded quota: ", ",") {
        Some(name) => (name, between(message, "requested: ", ", used:")?),
        // The other refusal of a quota: the Pod lacks a request or limit that it counts.
        None => {
            (between(message, "failed quota: ", ":")?, between(message, "must specify ", "\n")?)
        }
    };

    let object = ObjectKey::new(Kind::ResourceQuota, namespace, name);
    let found = cluster.object(&object)?;
    let status = ResourceQuota::of(&found)?.status.clone().unwrap_or_default();
    let hard = status.hard.unwrap_or_default();
    let used = status.used.unwrap_or_default();

    // The message lists `cpu=2,pods=1`, or `limits.cpu for: app; …`.
    let named: Vec<&str> =
        resources.split([',', ';', ' ']).filter_map(|part| part.split('=').next()).collect();
    let amounts =
        hard.keys().filter(|resource| named.contains(&resource.as_str())).map(|resource| {
            let used = used.get(resource).map_or("0", |amount| amount.0.as_str());
            format!("{resource}: used {used} of {}", hard[resource].0)
        });
    let rule = amounts.collect::<Vec<_>>().join(", ");
    Some(Refusal { object, rule })
}

/// The error message contains the limit but not the name of the LimitRange.
fn limit_ranges(cluster: &Cluster, namespace: &str, message: &str) -> Vec<Refusal> {
    let mut found = Vec::new();
    for range in all::<LimitRange>(cluster, namespace) {
        for item in range.spec.iter().flat_map(|spec| &spec.limits) {
            // Each bound has its field, and the wording that the LimitRanger uses for it.
            let bounds = [
                ("min", "minimum {} usage per", &item.min),
                ("max", "maximum {} usage per", &item.max),
                (
                    "maxLimitRequestRatio",
                    "{} max limit to request ratio per",
                    &item.max_limit_request_ratio,
                ),
            ];
            for (field, text, amounts) in bounds {
                for (resource, amount) in amounts.iter().flatten() {
                    let expected =
                        format!("{} {} is {}", text.replace("{}", resource), item.type_, amount.0);
                    if message.contains(&expected) {
                        let object =
                            ObjectKey::new(Kind::LimitRange, namespace, range.metadata.name());
                        found.push(Refusal {
                            object,
                            rule: format!("{} {field} {resource}={}", item.type_, amount.0),
                        });
                    }
                }
            }
        }
    }
    found
}

/// The labels by which the namespace enforces a Pod Security level.
fn pod_security(cluster: &Cluster, namespace: &str, message: &str) -> Option<Refusal> {
    // The message has level and version, as in `restricted:latest`.
    let level = between(message, "violates PodSecurity \"", "\"")?.split(':').next()?;
    let object = ObjectKey::new(Kind::Namespace, "", namespace);
    let found = cluster.object(&object)?;
    let labels = Namespace::of(&found)?.metadata.label_map().clone();

    let labels =
        labels.into_iter().filter(|(key, _)| key.starts_with("pod-security.kubernetes.io/enforce"));
    let rule = labels.map(|(key, value)| format!("{key}={value}")).collect::<Vec<_>>().join(" ");
    let rule = if rule.is_empty() { format!("PodSecurity {level}") } else { rule };
    Some(Refusal { object, rule })
}

fn webhooks(cluster: &Cluster, message: &str) -> Vec<Refusal> {
    // The first wording is that of a denial, the second that of a call that failed.
    let name = between(message, "admission webhook \"", "\"").or(between(
        message,
        "calling webhook \"",
        "\"",
    ));
    let Some(name) = name else { return Vec::new() };

    let mut found = Vec::new();

    // The message names the webhook, but not the configuration that it is in.
    for one in all::<ValidatingWebhookConfiguration>(cluster, "") {
        for hook in one.webhooks.iter().flatten().filter(|hook| hook.name == name) {
            let rule =
                webhook_rule(cluster, name, &hook.client_config, hook.failure_policy.as_deref());
            found.push(Refusal {
                object: ObjectKey::new(
                    Kind::ValidatingWebhookConfiguration,
                    "",
                    one.metadata.name(),
                ),
                rule,
            });
        }
    }

    for one in all::<MutatingWebhookConfiguration>(cluster, "") {
        for hook in one.webhooks.iter().flatten().filter(|hook| hook.name == name) {
            let rule =
                webhook_rule(cluster, name, &hook.client_config, hook.failure_policy.as_deref());
            found.push(Refusal {
                object: ObjectKey::new(Kind::MutatingWebhookConfiguration, "", one.metadata.name()),
                rule,
            });
        }
    }
    found
}

fn webhook_rule(
    cluster: &Cluster,
    name: &str,
    client: &WebhookClientConfig,
    failure_policy: Option<&str>,
) -> String {
    format!(
        "webhook {name}, failurePolicy {}, {}",
        failure_policy.unwrap_or("Fail"),
        webhook_location(cluster, client)
    )
}

/// The URL or Service of a webhook, with the number of ready endpoints.
fn webhook_location(cluster: &Cluster, client: &WebhookClientConfig) -> String {
    let Some(service) = &client.service else { return client.url.clone().unwrap_or_default() };
    let slices = all::<EndpointSlice>(cluster, &service.namespace);
    let own = slices.iter().filter(|slice| {
        slice
            .metadata
            .label_map()
            .get(well_known::SERVICE_NAME_LABEL)
            .is_some_and(|name| *name == service.name)
    });
    let endpoints = own.flat_map(|slice| slice.endpoints.iter().flatten());
    let ready = endpoints
        // An endpoint without the condition counts as ready.
        .filter(|one| {
            one.conditions.as_ref().is_none_or(|conditions| conditions.ready != Some(false))
        })
        .count();
    format!("served by services/{}/{}, {ready} ready endpoints", service.namespace, service.name)
}

/// A ValidatingAdmissionPolicy with its expressions, and the binding that applies it.
fn policy(cluster: &Cluster, message: &str) -> Vec<Refusal> {
    let Some(name) = between(message, "ValidatingAdmissionPolicy '", "'") else {
        return Vec::new();
    };

    let mut found = Vec::new();
    let object = ObjectKey::new(Kind::ValidatingAdmissionPolicy, "", name);
    if let Some(policy) = cluster.object(&object) {
        let spec = ValidatingAdmissionPolicy::of(&policy)
            .and_then(|policy| policy.spec.clone())
            .unwrap_or_default();
        let expressions =
            spec.validations.iter().flatten().map(|one| one.expression.trim().to_owned());
        found.push(Refusal { object, rule: expressions.collect::<Vec<_>>().join(" and ") });
    }

    let binding = between(message, "with binding '", "'").unwrap_or_default();
    let object = ObjectKey::new(Kind::ValidatingAdmissionPolicyBinding, "", binding);
    if let Some(binding) = cluster.object(&object) {
        let actions = ValidatingAdmissionPolicyBinding::of(&binding)
            .map(|one| one.spec.validation_actions.join(", "));
        found.push(Refusal {
            object,
            rule: format!("validationActions {}", actions.unwrap_or_default()),
        });
    }
    found
}

/// A MutatingAdmissionPolicy that failed, with `failurePolicy: Fail`.
fn mutating_policy(cluster: &Cluster, message: &str) -> Option<Refusal> {
    let name = between(message, "policy '", "' with binding '")
        .filter(|_| message.contains("denied request"))?;
    let object = ObjectKey::new(Kind::MutatingAdmissionPolicy, "", name);
    let found = cluster.object(&object)?;
    let spec = MutatingAdmissionPolicy::of(&found)?.spec.clone().unwrap_or_default();

    let expressions = spec.mutations.iter().flatten().filter_map(|one| {
        let applied = one.apply_configuration.as_ref().and_then(|patch| patch.expression.clone());
        applied.or_else(|| one.json_patch.as_ref().and_then(|patch| patch.expression.clone()))
    });
    let expressions =
        expressions.map(|one| one.trim().to_owned()).collect::<Vec<_>>().join(" and ");
    let policy = spec.failure_policy.as_deref().unwrap_or("Fail");
    Some(Refusal { object, rule: format!("failurePolicy {policy}, {expressions}") })
}
