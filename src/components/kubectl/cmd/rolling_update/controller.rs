//! Client-side access to a ReplicationController, with updates that retry on conflict.

use serde_json::{Value, json};

use podlab_apiserver::{Body, DeleteOptions, Payload, Propagation, Reason, Subresource, Verb};
use podlab_engine::{SimDuration, SortedMap};
use podlab_model::{Kind, ObjectKey};
use podlab_printers::manifest as printed;

use crate::failure::Failure;
use crate::json::text_at;
use crate::session::{Session, into_object};

/// On the new controller: `NAME:UID` of the one it replaces.
pub(super) const SOURCE_ID_ANNOTATION: &str = "kubectl.kubernetes.io/update-source-id";
/// On the new controller: its final replica count.
pub(super) const DESIRED_REPLICAS_ANNOTATION: &str = "kubectl.kubernetes.io/desired-replicas";
/// On the old controller: its replica count before the update.
pub(super) const ORIGINAL_REPLICAS_ANNOTATION: &str = "kubectl.kubernetes.io/original-replicas";
/// On the old controller: the name of its replacement.
pub(super) const NEXT_CONTROLLER_ANNOTATION: &str = "kubectl.kubernetes.io/next-controller-id";

/// `retry.DefaultBackoff`: 10 ms, multiplied by five after each conflict.
const CONFLICT_BACKOFF: [SimDuration; 3] =
    [SimDuration::from_millis(10), SimDuration::from_millis(50), SimDuration::from_millis(250)];

/// A ReplicationController as last read.
#[derive(Clone, Debug)]
pub(super) struct Controller(Value);

impl Controller {
    pub(super) fn from_value(value: Value) -> Self {
        Self(value)
    }

    pub(super) fn key(session: &Session<'_>, name: &str) -> ObjectKey {
        ObjectKey::new(Kind::ReplicationController, session.namespace(), name)
    }

    pub(super) fn get(session: &mut Session<'_>, name: &str) -> Result<Self, Failure> {
        let key = Self::key(session, name);
        session.get(&key).map(|object| Self(printed::value(&object)))
    }

    pub(super) fn refetch(&self, session: &mut Session<'_>) -> Result<Self, Failure> {
        Self::get(session, self.name())
    }

    fn text(&self, pointer: &str) -> &str {
        text_at(&self.0, pointer)
    }

    fn number(&self, pointer: &str) -> i64 {
        self.0.pointer(pointer).and_then(Value::as_i64).unwrap_or(0)
    }

    pub(super) fn name(&self) -> &str {
        self.text("/metadata/name")
    }

    /// The value of [`SOURCE_ID_ANNOTATION`] on its replacement.
    pub(super) fn source_id(&self) -> String {
        format!("{}:{}", self.name(), self.text("/metadata/uid"))
    }

    pub(super) fn annotation(&self, key: &str) -> Option<&str> {
        self.0["metadata"]["annotations"][key].as_str()
    }

    /// All annotations as Go prints a map.
    pub(super) fn format_annotations(&self) -> String {
        let all = self.0["metadata"]["annotations"].as_object();
        let pairs = all
            .into_iter()
            .flatten()
            .map(|(key, value)| format!("{key}:{}", value.as_str().unwrap_or_default()));
        format!("map[{}]", pairs.collect::<Vec<_>>().join(" "))
    }

    pub(super) fn annotate(&mut self, key: &str, value: &str) {
        self.0["metadata"]["annotations"][key] = json!(value);
    }

    pub(super) fn remove_annotations(&mut self, keys: &[&str]) {
        if let Some(all) = self.0["metadata"]["annotations"].as_object_mut() {
            all.retain(|key, _| !keys.contains(&key.as_str()));
        }
    }

    pub(super) fn replicas(&self) -> i64 {
        self.number("/spec/replicas")
    }

    pub(super) fn set_replicas(&mut self, replicas: i64) {
        self.0["spec"]["replicas"] = json!(replicas);
    }

    pub(super) fn is_name_generated(&self) -> bool {
        self.name().is_empty() && !self.text("/metadata/generateName").is_empty()
    }

    pub(super) fn is_replicas_unset(&self) -> bool {
        self.0.pointer("/spec/replicas").is_none_or(Value::is_null)
    }

    pub(super) fn selector(&self) -> SortedMap<String, String> {
        let labels = self.0["spec"]["selector"].as_object();
        let pairs = labels.into_iter().flatten();
        pairs
            .map(|(key, value)| (key.clone(), value.as_str().unwrap_or_default().to_owned()))
            .collect()
    }

    /// The selector as a list request takes it: `a=b,c=d`.
    pub(super) fn selector_text(&self) -> String {
        let pairs: Vec<String> =
            self.selector().iter().map(|(key, value)| format!("{key}={value}")).collect();
        pairs.join(",")
    }

    pub(super) fn set_template_label(&mut self, key: &str, value: &str) {
        self.0["spec"]["template"]["metadata"]["labels"][key] = json!(value);
    }

    pub(super) fn set_selector_label(&mut self, key: &str, value: &str) {
        self.0["spec"]["selector"][key] = json!(value);
    }

    pub(super) fn rename(&mut self, name: &str) {
        self.0["metadata"]["name"] = json!(name);
    }

    pub(super) fn containers(&mut self) -> &mut [Value] {
        self.0
            .pointer_mut("/spec/template/spec/containers")
            .and_then(Value::as_array_mut)
            .map_or(&mut [], |all| all)
    }

    pub(super) fn first_image(&self) -> &str {
        self.text("/spec/template/spec/containers/0/image")
    }

    /// As JSON, for a fingerprint.
    pub(super) fn json(&self) -> String {
        self.0.to_string()
    }

    /// Source: `ControllerHasDesiredReplicas`.
    pub(super) fn has_desired_replicas(&self, generation: i64) -> bool {
        self.number("/status/observedGeneration") >= generation
            && self.number("/status/replicas") == self.replicas()
    }

    pub(super) fn generation(&self) -> i64 {
        self.number("/metadata/generation")
    }

    /// Creates the controller, without its server-set fields.
    pub(super) fn create(&self, session: &mut Session<'_>) -> Result<Self, Failure> {
        let mut value = self.0.clone();
        if let Some(meta) = value["metadata"].as_object_mut() {
            meta.retain(|key, _| {
                !["uid", "resourceVersion", "creationTimestamp", "generation"]
                    .contains(&key.as_str())
            });
        }
        if let Some(all) = value.as_object_mut() {
            all.remove("status");
        }

        let namespace = session.namespace();
        let request = session.request(Verb::Create, Kind::ReplicationController, &namespace);
        let response = session.call(request.named(self.name()).body(Body::Manifest(value)))?;
        into_object(response).map(|object| Self(printed::value(&object)))
    }

    pub(super) fn update(&self, session: &mut Session<'_>) -> Result<Self, Failure> {
        let key = Self::key(session, self.name());
        let response = session.write(Verb::Update, &key, Body::Manifest(self.0.clone()), false)?;
        into_object(response).map(|object| Self(printed::value(&object)))
    }

    /// Applies `change` and updates; refetches and retries on conflict (`updateRcWithRetries`).
    pub(super) fn update_with_retries(
        self,
        session: &mut Session<'_>,
        change: impl Fn(&mut Self),
    ) -> Result<Self, Failure> {
        let name = self.name().to_owned();
        let mut current = self;
        for delay in CONFLICT_BACKOFF {
            change(&mut current);
            match current.update(session) {
                Err(failure) if failure.is(Reason::Conflict) => session.sleep(delay)?,
                result => return result,
            }
            current = Self::get(session, &name)?;
        }

        // The last attempt, whose conflict goes to the caller.
        change(&mut current);
        current.update(session)
    }

    /// `propagation` decides whether the Pods are deleted or orphaned.
    pub(super) fn delete(
        name: &str,
        session: &mut Session<'_>,
        propagation: Option<Propagation>,
    ) -> Result<(), Failure> {
        let body = Body::Delete(DeleteOptions { propagation, ..DeleteOptions::default() });
        let key = Self::key(session, name);
        session.write(Verb::Delete, &key, body, false).map(|_| ())
    }

    /// Sets the replica count through the `scale` subresource.
    pub(super) fn scale(&self, session: &mut Session<'_>, replicas: i64) -> Result<(), Failure> {
        let count = i32::try_from(replicas).unwrap_or(i32::MAX);
        let key = Self::key(session, self.name());
        let request = session.request_for(Verb::Update, &key);
        session.call(request.part(Subresource::Scale).body(Body::Scale(count))).map(|_| ())
    }

    /// Whether it has `replicas`, or someone has asked for another number since
    /// (`scaleHasDesiredReplicas`).
    pub(super) fn is_scaled_to(
        &self,
        session: &mut Session<'_>,
        replicas: i64,
    ) -> Result<bool, Failure> {
        let key = Self::key(session, self.name());
        let request = session.request_for(Verb::Get, &key);
        match session.call(request.part(Subresource::Scale))?.payload {
            Payload::Scale(scale) => Ok(scale.spec_replicas == scale.status_replicas
                || i64::from(scale.spec_replicas) != replicas),
            _ => Err(Failure::client("the server answered with something else than a scale")),
        }
    }
}
