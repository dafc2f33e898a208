//! Objects in a compact form, for those that are kept but rarely read: past revisions and Events.
//!
//! Objects with the same fields share a [`Template`], which has the field names and the values of one of them. A packed object
//! holds only the values that differ.
//!
//! Reading order: this file, `flat` (an object as tokens and values), `template`.

mod flat;
mod template;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::apps::{Deployment, DeploymentSpec, ReplicaSet, ReplicaSetSpec};
use crate::coordination::Lease;
use crate::core::{Event, Node, PodSpec};
use crate::per_pod_spec::PerPodSpec;
use crate::{Kind, Object, Pod, from_value};
use flat::Flat;
use template::Template;

/// The packer forgets its templates when it has so many.
const TEMPLATES_MAX: usize = 256;
/// A template is replaced after so many uses, because newer objects resemble each other more.
const USES_MAX: u32 = 512;

#[derive(Clone, Debug)]
pub struct PackedObject {
    template: Arc<Template>,
    differences: Box<[u8]>,
    header: Header,
}

/// The kind, and what is not packed because revisions share it or searches need it.
#[derive(Clone, Debug)]
enum Header {
    Pod(Arc<PodSpec>, PerPodSpec),
    Deployment(Option<Arc<DeploymentSpec>>),
    ReplicaSet(Option<Arc<ReplicaSetSpec>>),
    Event { involved_name_hash: u64 },
    Node,
    Lease,
}

impl PackedObject {
    /// Whether objects of a kind can be packed: those of which a large cluster writes many.
    #[must_use]
    pub fn supports(kind: Kind) -> bool {
        matches!(kind, Kind::Pod | Kind::Deployment | Kind::ReplicaSet | Kind::Event | Kind::Node | Kind::Lease)
    }

    #[must_use]
    pub fn unpack(&self) -> Object {
        let mut value = self.template.restore(&self.differences);
        match &self.header {
            Header::Pod(spec, own) => {
                let mut pod = Pod::from_parts(read(&mut value["metadata"]), Arc::clone(spec), own.clone());
                pod.status = Arc::new(read::<crate::core::PodStatus>(&mut value["status"]).into());
                pod.into()
            }
            Header::Deployment(spec) => Deployment { spec: spec.clone(), ..read(&mut value) }.into(),
            Header::ReplicaSet(spec) => ReplicaSet { spec: spec.clone(), ..read(&mut value) }.into(),
            Header::Event { .. } => read::<Event>(&mut value).into(),
            Header::Node => read::<Node>(&mut value).into(),
            Header::Lease => read::<Lease>(&mut value).into(),
        }
    }

    #[must_use]
    pub fn kind(&self) -> Kind {
        match self.header {
            Header::Pod(..) => Kind::Pod,
            Header::Deployment(_) => Kind::Deployment,
            Header::ReplicaSet(_) => Kind::ReplicaSet,
            Header::Event { .. } => Kind::Event,
            Header::Node => Kind::Node,
            Header::Lease => Kind::Lease,
        }
    }

    /// The node of a bound Pod.
    #[must_use]
    pub fn node(&self) -> Option<&Arc<str>> {
        let Header::Pod(_, own) = &self.header else { return None };
        own.node.as_ref()
    }

    /// False if this is certainly not an Event about an object of that name.
    #[must_use]
    pub fn may_involve(&self, name: &str) -> bool {
        matches!(self.header, Header::Event { involved_name_hash } if involved_name_hash == hash(name.bytes()))
    }
}

fn read<T: DeserializeOwned>(value: &mut Value) -> T {
    from_value(value.take()).expect("a type reads what it has written")
}

/// FNV-1a.
fn hash(bytes: impl Iterator<Item = u8>) -> u64 {
    bytes.fold(0xcbf2_9ce4_8422_2325, |hash, byte| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3))
}

/// Packs objects. What it has packed before affects only their size.
#[derive(Clone, Debug, Default)]
pub struct Packer {
    /// With the number of their uses, by a hash of their tokens.
    templates: BTreeMap<u64, (Arc<Template>, u32)>,
    flat: Flat,
    differences: Vec<u8>,
}

#[derive(Serialize)]
struct WithoutSpec<'a, S> {
    metadata: &'a crate::metav1::ObjectMeta,
    status: &'a S,
}

impl Packer {
    /// `None` unless the kind is [supported](PackedObject::supports) and the object can be restored.
    pub fn pack(&mut self, object: &Object) -> Option<PackedObject> {
        let header = self.flatten(object)?;
        if self.templates.len() >= TEMPLATES_MAX {
            self.templates.clear();
        }
        let new_entry = || (Arc::new(Template::new(self.flat.clone())), 0);
        let entry = self.templates.entry(self.flat.hash_of_tokens()).or_insert_with(new_entry);
        if entry.1 == USES_MAX || !entry.0.fits(&self.flat) {
            *entry = new_entry();
        }
        entry.1 += 1;
        self.differences.clear();
        entry.0.write_differences(&self.flat, &mut self.differences);
        Some(PackedObject { template: Arc::clone(&entry.0), differences: self.differences[..].into(), header })
    }

    fn flatten(&mut self, object: &Object) -> Option<Header> {
        let (flat, metadata) = (&mut self.flat, object.meta());
        flat.clear();
        let (result, header) = match object {
            Object::Pod(pod) => (
                WithoutSpec { metadata, status: &*pod.status.to_api() }.serialize(flat),
                Header::Pod(Arc::clone(&pod.spec), pod.per_pod_spec().clone()),
            ),
            Object::Deployment(one) => {
                (WithoutSpec { metadata, status: &one.status }.serialize(flat), Header::Deployment(one.spec.clone()))
            }
            Object::ReplicaSet(one) => {
                (WithoutSpec { metadata, status: &one.status }.serialize(flat), Header::ReplicaSet(one.spec.clone()))
            }
            Object::Event(event) => {
                let name = event.involved_object.name.as_deref().unwrap_or_default();
                (event.serialize(flat), Header::Event { involved_name_hash: hash(name.bytes()) })
            }
            Object::Node(node) => (node.serialize(flat), Header::Node),
            Object::Lease(lease) => (lease.serialize(flat), Header::Lease),
            _ => return None,
        };
        result.ok().map(|()| header)
    }
}
