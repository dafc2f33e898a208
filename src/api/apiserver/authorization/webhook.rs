//! `--authorization-mode=Webhook`: the configuration, the SubjectAccessReviews and the cache of
//! their answers. It is the only mode that can deny. The server makes the calls before it runs the
//! chain, which then finds the answers here.
//!
//! Source: `apiserver/plugin/pkg/authorizer/webhook`. **Not modelled:** retries of a failed call.

use serde_json::{Value, json};

use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_model::admissionregistration::{ServiceReference, WebhookClientConfig};
use podlab_model::yaml;

use super::{Attributes, Decision};
use crate::admission::webhook::calls::{CALL_FAILED, CallResult};

/// The defaults of `--authorization-webhook-cache-authorized-ttl` and `…-unauthorized-ttl`.
const AUTHORIZED_TTL: SimDuration = SimDuration::from_secs(300);
const UNAUTHORIZED_TTL: SimDuration = SimDuration::from_secs(30);
/// The size of upstream's `responseCache`.
const ANSWERS_MAX: usize = 8192;

#[derive(Clone, Debug)]
pub(crate) struct Config {
    pub(crate) client: WebhookClientConfig,
    pub(crate) version: ReviewVersion,
    pub(crate) authorized_ttl: SimDuration,
    pub(crate) unauthorized_ttl: SimDuration,
}

/// `--authorization-webhook-version`.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) enum ReviewVersion {
    V1,
    #[default]
    V1Beta1,
}

impl ReviewVersion {
    pub(crate) fn parse(text: &str) -> Result<Self, String> {
        match text {
            "v1" => Ok(Self::V1),
            "v1beta1" => Ok(Self::V1Beta1),
            _ => Err(format!(
                "unsupported webhook authorizer version {text:?}, supported versions are \"v1\", \
                 \"v1beta1\""
            )),
        }
    }

    /// The SubjectAccessReview with a `spec` of v1.
    pub(crate) fn review(self, mut spec: Value) -> Value {
        let version = match self {
            Self::V1 => "authorization.k8s.io/v1",
            Self::V1Beta1 => {
                // The only difference between the versions.
                let fields = spec.as_object_mut().expect("a spec is an object");
                let groups = fields.remove("groups").expect("a spec has groups");
                fields.insert("group".into(), groups);
                "authorization.k8s.io/v1beta1"
            }
        };
        json!({"apiVersion": version, "kind": "SubjectAccessReview", "spec": spec})
    }
}

impl Config {
    /// Reads the first cluster of a file in kubeconfig format.
    pub(crate) fn parse(path: &str, text: &str) -> Result<Self, String> {
        let documents = yaml::read(path, text)
            .map_err(|error| format!("error loading config file \"{path}\": {error}"))?;
        let cluster = documents
            .first()
            .map_or(&Value::Null, |document| &document.value["clusters"][0]["cluster"]);

        let url = cluster["server"]
            .as_str()
            .ok_or_else(|| format!("invalid configuration: no server found in {path}"))?;
        let ca_bundle = serde_json::from_value(cluster["certificate-authority-data"].clone())
            .map_err(|error| format!("error loading config file \"{path}\": {error}"))?;

        let client =
            WebhookClientConfig { ca_bundle, service: service_of(url), url: Some(url.to_owned()) };
        Ok(Self {
            client,
            version: ReviewVersion::default(),
            authorized_ttl: AUTHORIZED_TTL,
            unauthorized_ttl: UNAUTHORIZED_TTL,
        })
    }
}

/// The Service in `https://NAME.NAMESPACE.svc:PORT/PATH`.
fn service_of(url: &str) -> Option<ServiceReference> {
    let rest = url.strip_prefix("https://")?;
    let (authority, path) = rest.split_once('/').unwrap_or((rest, ""));
    let (host, port) = authority.split_once(':').unwrap_or((authority, "443"));
    let [name, namespace, "svc", ..] = host.split('.').collect::<Vec<_>>()[..] else { return None };
    Some(ServiceReference {
        name: name.into(),
        namespace: namespace.into(),
        path: Some(path.into()),
        port: Some(port.parse().ok()?),
    })
}

/// The `spec` of the SubjectAccessReview for an action.
pub(super) fn review_spec(attributes: &Attributes<'_>) -> Value {
    let Attributes { user, verb, group, resource, subresource, namespace, name, path, .. } =
        *attributes;
    let mut spec =
        json!({"user": user.name, "groups": user.groups, "uid": user.uid, "extra": user.extra});

    if attributes.is_resource() {
        spec["resourceAttributes"] = json!({
            "verb": verb,
            "group": group,
            "resource": resource,
            "subresource": subresource,
            "namespace": namespace,
            "name": name,
        });
    } else {
        spec["nonResourceAttributes"] = json!({"verb": verb, "path": path});
    }
    spec
}

#[derive(Clone, Debug)]
pub(super) struct Answer {
    pub(super) decision: Decision,
    pub(super) reason: String,
    /// Why the call failed, which counts as no opinion.
    pub(super) error: Option<String>,
    /// Inclusive, so that an answer that is not to be cached still serves the request that waited
    /// for it.
    pub(super) valid_until: SimTime,
}

impl Answer {
    fn new(result: &CallResult, config: &Config, now: SimTime) -> Self {
        let status = result.as_ref().unwrap_or(&Value::Null);
        let (decision, ttl) = match result {
            // A failure is not cached, so the next request calls the webhook again.
            Err(_) => (Decision::NoOpinion, SimDuration::ZERO),
            // A response that sets both `denied` and `allowed` denies.
            _ if status["denied"] == true => (Decision::Deny, config.unauthorized_ttl),
            _ if status["allowed"] == true => (Decision::Allow, config.authorized_ttl),
            _ => (Decision::NoOpinion, config.unauthorized_ttl),
        };

        let error =
            result.as_ref().err().map(|error| error.trim_start_matches(CALL_FAILED).to_owned());
        Self {
            decision,
            reason: status["reason"].as_str().unwrap_or_default().to_owned(),
            error,
            valid_until: now + ttl,
        }
    }
}

/// The last answer to each review, by the JSON of its `spec`.
#[derive(Clone, Debug, Default)]
pub(crate) struct Answers(SortedMap<String, Answer>);

impl Answers {
    pub(super) fn get(&self, attributes: &Attributes<'_>) -> Option<&Answer> {
        // Most clusters have no webhook, and should not pay for building the key.
        if self.0.is_empty() { None } else { self.0.get(&review_spec(attributes).to_string()) }
    }

    /// Stores the results of calls, each under the JSON of the `spec` that was sent.
    pub(crate) fn record<'a>(
        &mut self,
        results: impl Iterator<Item = (&'a String, &'a CallResult)>,
        config: &Config,
        now: SimTime,
    ) {
        if self.0.len() >= ANSWERS_MAX {
            self.0.clear();
        }

        for (spec, result) in results {
            self.0.insert(spec.clone(), Answer::new(result, config, now));
        }
    }
}
