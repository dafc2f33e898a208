//! Admission webhooks: one that denies a request, and one that cannot be called.

use std::net::IpAddr;

use podlab_apiserver::Reason;
use podlab_apiserver::preview::Preview;
use podlab_cluster::Cluster;
use podlab_model::admissionregistration::WebhookClientConfig;
use podlab_model::{Kind, Object, ObjectKey};
use serde_json::json;

use super::backend::Backend;
use super::{Attempt, written_at};
use crate::diagnosis::lookup::kubectl;
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::Loss;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Field, Remedy};

findings! {
    enum Finding {
        "webhook-denied" => Denied { webhook: String, message: String },
        "webhook-call-failed" => CallFailed { webhook: String, message: String },
        "webhook-unknown-host" => UnknownHost { webhook: String, host: String },
        "webhook-untrusted" => Untrusted { webhook: String, problem: String },
        "webhook-broken" => Broken { webhook: String, fails_closed: bool },
        "webhook-fails-closed" => FailsClosed {},
        "webhook-callable" => Callable { object: ObjectKey, count: usize },
        "webhook-locked-out" => LockedOut { webhook: String },
        "webhook-comply" => Comply {},
        "webhook-ignore-failures" => IgnoreFailures {},
        "webhook-remove" => Remove {},
        "webhook-mend-bundle" => MendBundle {},
    }
}

/// One webhook of a mutating or a validating configuration.
struct Hook {
    name: String,
    field: Field,
    client: WebhookClientConfig,
    fails_closed: bool,
}

impl Hook {
    fn all_of(object: &Object) -> Vec<Self> {
        let parts: Vec<_> = match object {
            Object::MutatingWebhookConfiguration(it) => (it.webhooks.iter().flatten())
                .map(|hook| (&hook.name, &hook.client_config, &hook.failure_policy))
                .collect(),
            Object::ValidatingWebhookConfiguration(it) => (it.webhooks.iter().flatten())
                .map(|hook| (&hook.name, &hook.client_config, &hook.failure_policy))
                .collect(),
            _ => Vec::new(),
        };

        let hooks = parts.into_iter().enumerate().map(|(index, (name, client, policy))| Self {
            name: name.clone(),
            field: Field::new(&object.key(), format!("/webhooks/{index}")),
            client: client.clone(),
            fails_closed: policy.as_deref() != Some("Ignore"),
        });
        hooks.collect()
    }

    fn configuration(&self) -> ObjectKey {
        self.field.object.clone()
    }

    fn backend(&self, cluster: &Cluster) -> Option<Backend> {
        Backend::at(cluster, &self.name, self.field.child("clientConfig").child("service"))
    }

    /// Adds to a symptom why it cannot be called; `None` if nothing is seen to be in the way.
    fn fault(&self, cluster: &Cluster, symptom: &Verdict) -> Option<Verdict> {
        let client = self.field.child("clientConfig");
        let webhook = self.name.clone();
        let Some(backend) = self.backend(cluster) else {
            let url = self.client.url.as_deref()?.trim_start_matches("https://");
            let host = url.split([':', '/']).next().filter(|it| it.parse::<IpAddr>().is_err())?;
            let finding = Finding::UnknownHost { webhook, host: host.to_owned() };
            let verdict = symptom.clone().then(self.configuration(), finding);
            return Some(verdict.at_field(client.child("url")));
        };

        let Some(endpoint) = backend.endpoint(cluster) else {
            return backend.fault(cluster, symptom);
        };
        let host = format!("{}.{}.svc", backend.service.name, backend.service.namespace);
        let bundle = self.client.ca_bundle.as_ref().map_or(&[][..], |bundle| &bundle.0);
        let problem = cluster.webhook_distrust(endpoint, &host, bundle)?;

        let finding = Finding::Untrusted { webhook, problem };
        let verdict = symptom.clone().then(self.configuration(), finding);
        Some(
            verdict
                .at_field(client.child("caBundle"))
                .remedy(Remedy::advice(Finding::MendBundle {})),
        )
    }

    /// Whether it or its endpoints have changed since a call failed.
    fn has_changed(&self, cluster: &Cluster, attempt: &Attempt<'_>) -> bool {
        let slices = self.backend(cluster).map(|it| it.slices(cluster)).unwrap_or_default();
        let keys = slices.into_iter().map(|slice| Object::from(slice).key());
        keys.chain([self.configuration()]).any(|key| written_at(cluster, &key) > attempt.at)
    }
}

pub(in crate::diagnosis) fn examine_configuration(cluster: &Cluster, object: &Object) -> Verdict {
    let hooks = Hook::all_of(object);
    let fault = hooks.iter().find_map(|hook| {
        let finding =
            Finding::Broken { webhook: hook.name.clone(), fails_closed: hook.fails_closed };
        hook.fault(cluster, &Verdict::unwell(finding))
    });
    fault.unwrap_or_else(|| {
        Verdict::healthy(Finding::Callable { object: object.key(), count: hooks.len() })
    })
}

pub(super) fn explain(
    cluster: &Cluster,
    attempt: &Attempt<'_>,
    preview: &Preview,
) -> Option<Verdict> {
    // A preview calls no webhook, so only the real answer says which one has objected.
    let message = &attempt.status.message;
    let kinds = [Kind::MutatingWebhookConfiguration, Kind::ValidatingWebhookConfiguration];
    let configurations = kinds.into_iter().flat_map(|kind| cluster.objects(kind));
    let mut hooks = configurations.flat_map(|object| Hook::all_of(&object));
    let hook = hooks.find(|hook| {
        let is_called = preview
            .webhooks
            .iter()
            .any(|called| *called.name == hook.name && called.configuration == hook.field.object);
        (is_called || attempt.lacks_body())
            && message.contains(&format!("webhook \"{}\"", hook.name))
    })?;

    // What follows the name of the webhook is its answer, or the error of the call.
    let answer = message.split_once(": ").map_or("", |(_, rest)| rest);
    if attempt.status.is(Reason::InternalError) {
        let error = answer.rsplit_once("\": ").map_or(answer, |(_, error)| error);
        return failed_call(cluster, attempt, &hook, error);
    }

    let finding = Finding::Denied { webhook: hook.name.clone(), message: answer.to_owned() };
    let verdict = attempt.because(hook.configuration(), finding);
    Some(verdict.at_field(hook.field.child("rules")).remedy(Remedy::advice(Finding::Comply {})))
}

/// `None` if the call may succeed by now, or its failure no longer counts.
fn failed_call(
    cluster: &Cluster,
    attempt: &Attempt<'_>,
    hook: &Hook,
    error: &str,
) -> Option<Verdict> {
    if !hook.fails_closed {
        return None;
    }

    let backend = hook.backend(cluster);
    let verdict = match hook.fault(cluster, &attempt.symptom) {
        Some(verdict) => verdict,
        None if hook.has_changed(cluster, attempt) => return None,
        None => {
            let finding =
                Finding::CallFailed { webhook: hook.name.clone(), message: error.to_owned() };
            let verdict = attempt.because(hook.configuration(), finding);
            match &backend {
                Some(backend) => verdict.because_of(backend.service.clone()),
                None => verdict.at_field(hook.field.child("clientConfig")),
            }
        }
    };

    let service = backend.map(|backend| backend.service);
    let is_locked_out = service.as_ref().is_some_and(|it| is_pod_of(cluster, attempt, it));
    let verdict = if is_locked_out {
        verdict.note(Finding::LockedOut { webhook: hook.name.clone() })
    } else {
        verdict.note(Finding::FailsClosed {})
    };

    // A webhook without a Service is probably left over from something that was removed.
    let is_orphan = service.is_some_and(|service| cluster.object(&service).is_none());
    if is_orphan && verdict.remedies.is_empty() {
        let command = kubectl("delete", &hook.configuration());
        return Some(
            verdict.remedy(Remedy::commands(Finding::Remove {}, command).losing(Loss::Webhook {})),
        );
    }
    let policy = hook.field.child("failurePolicy");
    Some(
        verdict.remedy(
            Remedy::set(Finding::IgnoreFailures {}, cluster, &policy, json!("Ignore"))
                .losing(Loss::Webhook {}),
        ),
    )
}

/// Whether the refused Pod would be an endpoint of the Service.
fn is_pod_of(cluster: &Cluster, attempt: &Attempt<'_>, service: &ObjectKey) -> bool {
    let labels = attempt.field("/metadata/labels").and_then(|field| field.value(cluster));
    let selector = Field::new(service, "/spec/selector").value(cluster);
    let (Some(labels), Some(selector)) = (labels, selector) else { return false };

    attempt.request.namespace == service.namespace
        && selector.as_object().is_some_and(|all| all.iter().all(|(key, it)| labels[key] == *it))
}
