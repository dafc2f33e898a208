//! The client with which a snapshot is restored: one request at a time, while the cluster runs.

use std::sync::Arc;

use serde_json::{Value, json};

use podlab_apiserver::request::{Body, DeleteOptions, PatchType, Payload, Subresource};
use podlab_apiserver::{Request, User, Verb};
use podlab_cluster::external::ExternalResponse;
use podlab_cluster::{Cluster, Input};
use podlab_engine::SimDuration;
use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::core::PodTemplateSpec;
use podlab_model::custom_kind::kinds_of;
use podlab_model::{Kind, Object, ObjectKey, from_value, time};

/// The user agent, by which `why` names the writer.
const AGENT: &str = "snapshot";
const ANSWER_TIME: SimDuration = SimDuration::from_secs(40);

/// Errors are the API server's messages.
pub(super) struct Api<'c> {
    pub(super) cluster: &'c mut Cluster,
}

impl Api<'_> {
    pub(super) fn wait(&mut self, seconds: u64) {
        self.cluster.run_until(self.cluster.now() + SimDuration::from_secs(seconds));
    }

    pub(super) fn now(&self) -> Value {
        json!(time::time(self.cluster.now()))
    }

    pub(super) fn key_of(&self, object: &Value) -> Result<ObjectKey, String> {
        let metadata = &object["metadata"];
        let name = metadata["name"].as_str().ok_or("the object has no name")?;
        let kind = self.kind_of(object)?;

        let namespace = metadata["namespace"].as_str().unwrap_or("default");
        Ok(ObjectKey::new(kind, if kind.is_namespaced() { namespace } else { "" }, name))
    }

    fn kind_of(&self, object: &Value) -> Result<Kind, String> {
        let version = object["apiVersion"].as_str().unwrap_or_default();
        let name = object["kind"].as_str().unwrap_or_default();
        let defined = || {
            let definitions = self.cluster.all::<CustomResourceDefinition>();
            let mut kinds = definitions.iter().flat_map(|definition| kinds_of(definition));
            kinds.find(|kind| kind.name() == name && kind.api_version() == version)
        };

        Kind::from_gvk(version, name)
            .or_else(defined)
            .ok_or_else(|| format!("no matches for kind \"{name}\" in version \"{version}\""))
    }

    /// Creates the object without its owners, or merges it into the one that exists.
    pub(super) fn put(&mut self, object: &Value) -> Result<ObjectKey, String> {
        let key = self.key_of(object)?;
        let mut object = object.clone();
        if let Some(metadata) = object["metadata"].as_object_mut() {
            metadata.remove("ownerReferences");
        }

        if self.cluster.object(&key).is_some() {
            self.patch(&key, Subresource::None, object)?;
        } else {
            self.send(request(Verb::Create, &key).body(Body::Manifest(object)))?;
        }
        Ok(key)
    }

    pub(super) fn patch(
        &mut self,
        key: &ObjectKey,
        part: Subresource,
        patch: Value,
    ) -> Result<(), String> {
        let body = Body::Patch(PatchType::Merge, patch);
        self.send(request(Verb::Patch, key).part(part).body(body)).map(drop)
    }

    pub(super) fn bind(&mut self, pod: &ObjectKey, node: &str) -> Result<(), String> {
        let binding = request(Verb::Create, pod).part(Subresource::Binding);
        self.send(binding.body(Body::Binding(node.into()))).map(drop)
    }

    pub(super) fn delete(&mut self, key: &ObjectKey) -> Result<(), String> {
        self.send(request(Verb::Delete, key).body(Body::Delete(DeleteOptions::default()))).map(drop)
    }

    /// Makes `owner` the controller of an object. Nothing is done if either has gone meanwhile.
    pub(super) fn set_owner(&mut self, key: &ObjectKey, owner: &ObjectKey) -> Result<(), String> {
        let Some((_, found)) = self.cluster.object(key).zip(self.cluster.object(owner)) else {
            return Ok(());
        };

        let reference = podlab_model::meta::controller_reference(owner.kind, found.meta());
        self.patch(key, Subresource::None, json!({"metadata": {"ownerReferences": [reference]}}))
    }

    /// The template with the defaults that the API server gives it.
    pub(super) fn with_defaults(&mut self, template: &Value) -> Result<PodTemplateSpec, String> {
        let key = ObjectKey::new(Kind::PodTemplate, "default", AGENT);
        let holder = json!({
            "apiVersion": "v1",
            "kind": "PodTemplate",
            "metadata": {"name": AGENT},
            "template": without_mounts(template),
        });

        let mut trial = request(Verb::Create, &key).body(Body::Manifest(holder));
        trial.options.dry_run = true;
        let mut filled = self.send(trial)?.expect("a creation gives the object").to_value();

        let mut filled = filled["template"].take();
        for pointer in mount_pointers(template) {
            let (container, field) = pointer.rsplit_once('/').expect("it ends in a field");
            if let Some(container) = filled.pointer_mut(container) {
                container[field] = json!(template.pointer(&pointer));
            }
        }
        from_value(filled).map_err(|error| error.to_string())
    }

    fn send(&mut self, request: Request) -> Result<Option<Object>, String> {
        self.cluster.submit(Input::Api { call: 0, request: Box::new(request) });

        let end = self.cluster.now() + ANSWER_TIME;
        while self.cluster.next_at().is_some_and(|at| at <= end) {
            self.cluster.step();
            for message in self.cluster.take_external_messages() {
                let ExternalResponse::Outcome(outcome) = message.response else { continue };
                return match outcome.map_err(|status| status.message)?.payload {
                    Payload::Object(object) => Ok(Some(object)),
                    _ => Ok(None),
                };
            }
        }

        self.cluster.submit(Input::Hangup { call: 0 });
        Err("the API server did not answer in time".to_owned())
    }
}

fn request(verb: Verb, key: &ObjectKey) -> Request {
    let user = Arc::new(User::new("kubernetes-admin", &[User::MASTERS, User::AUTHENTICATED]));
    Request::new(&user, &AGENT.into(), verb, key.kind, Arc::clone(&key.namespace))
        .named(Arc::clone(&key.name))
}

/// A StatefulSet's template mounts claims that are not among its volumes, which would make it
/// invalid by itself. Mounts have no defaults.
fn without_mounts(template: &Value) -> Value {
    let mut bare = template.clone();
    for pointer in mount_pointers(template) {
        *bare.pointer_mut(&pointer).expect("it was found there") = json!([]);
    }
    bare
}

fn mount_pointers(template: &Value) -> Vec<String> {
    let mut pointers = Vec::new();
    for list in ["initContainers", "containers"] {
        for index in 0..template["spec"][list].as_array().map_or(0, Vec::len) {
            let fields = ["volumeMounts", "volumeDevices"];
            pointers.extend(fields.map(|field| format!("/spec/{list}/{index}/{field}")));
        }
    }

    pointers.retain(|pointer| template.pointer(pointer).is_some());
    pointers
}
