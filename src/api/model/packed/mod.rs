//! Objects in a compact form, for those that are kept but rarely read: past revisions and Events.
//!
//! Names, times and counts are taken out of an object. What remains is the same for many, which
//! share it as a [`Template`]. Endpoints and EndpointSlices share the items of their lists instead.
//!
//! Reading order: this file, `fields` (which values are taken), `values`, `template`,
//! `endpoint_lists`.

mod endpoint_lists;
mod fields;
mod template;
#[cfg(test)]
mod tests;
mod values;

use std::hash::{BuildHasher, Hash};
use std::sync::Arc;

use podlab_engine::FastMap;

use crate::core::{EndpointAddress, Event};
use crate::discovery::Endpoint;
use crate::{Kind, Meta, Object};
use endpoint_lists::{KnownItems, PackedEndpoints, PackedSlice};
use template::Template;
use values::Values;

/// The packer forgets its templates when it has this many groups.
const GROUPS_MAX: usize = 512;
/// A group keeps the templates that were made last.
const GROUP_LENGTH_MAX: usize = 4;
/// A template is replaced after this many uses, because newer objects resemble each other more.
const USES_MAX: u32 = 512;

#[derive(Clone, Debug)]
pub struct PackedObject(Form);

#[derive(Clone, Debug)]
enum Form {
    Templated {
        template: Arc<Template>,
        differences: Box<[u8]>,
        /// For an Event, so that a search need not unpack it.
        involved_name_hash: Option<u64>,
    },
    Endpoints(Arc<PackedEndpoints>),
    EndpointSlice(Arc<PackedSlice>),
}

impl PackedObject {
    /// Whether objects of a kind can be packed: those of which a large cluster writes many. Pods
    /// are compact as they are.
    #[must_use]
    pub fn supports(kind: Kind) -> bool {
        use Kind::{Deployment, EndpointSlice, Endpoints, Event, Lease, Node, ReplicaSet};
        matches!(kind, Deployment | ReplicaSet | Event | Node | Lease | Endpoints | EndpointSlice)
    }

    #[must_use]
    pub fn unpack(&self) -> Object {
        match &self.0 {
            Form::Templated { template, differences, .. } => template.restore(differences),
            Form::Endpoints(endpoints) => endpoints.unpack().into(),
            Form::EndpointSlice(slice) => slice.unpack().into(),
        }
    }

    #[must_use]
    pub fn kind(&self) -> Kind {
        match &self.0 {
            Form::Templated { template, .. } => template.kind(),
            Form::Endpoints(_) => Kind::Endpoints,
            Form::EndpointSlice(_) => Kind::EndpointSlice,
        }
    }

    /// False if this is certainly not an Event about an object of that name.
    #[must_use]
    pub fn may_involve(&self, name: &str) -> bool {
        let Form::Templated { involved_name_hash, .. } = &self.0 else { return false };
        *involved_name_hash == Some(hash(name))
    }
}

fn hash(value: impl Hash) -> u64 {
    podlab_engine::fast_map::Hasher::default().hash_one(value)
}

/// Packs objects. What it has packed before affects only their size.
#[derive(Clone, Debug, Default)]
pub struct Packer {
    /// By [`group_of`].
    groups: FastMap<u64, Vec<UsedTemplate>>,
    values: Values,
    differences: Vec<u8>,
    addresses: KnownItems<EndpointAddress>,
    endpoints: KnownItems<Endpoint>,
}

#[derive(Clone, Debug)]
struct UsedTemplate {
    template: Arc<Template>,
    uses: u32,
}

impl Packer {
    /// May take the values out of `object`, which is copied first if it is shared. `None`, and no
    /// change, unless the kind is [supported](PackedObject::supports).
    pub fn pack(&mut self, object: &mut Object) -> Option<PackedObject> {
        let form = match object {
            Object::Endpoints(endpoints) => {
                Form::Endpoints(Arc::new(PackedEndpoints::new(endpoints, &mut self.addresses)))
            }
            Object::EndpointSlice(slice) => {
                Form::EndpointSlice(Arc::new(PackedSlice::new(slice, &mut self.endpoints)))
            }
            _ => self.fit_to_template(object)?,
        };
        Some(PackedObject(form))
    }

    fn fit_to_template(&mut self, object: &mut Object) -> Option<Form> {
        let group = group_of(object)?;
        let involved_name_hash = object
            .get::<Event>()
            .map(|event| hash(event.involved_object.name.as_deref().unwrap_or_default()));

        self.values.clear();
        fields::visit(object, &mut self.values);

        if self.groups.len() >= GROUPS_MAX {
            self.groups.clear();
        }

        let group = self.groups.entry(group).or_default();
        let found = group.iter().rposition(|used| used.template.fits(object));
        let at = found.filter(|at| group[*at].uses < USES_MAX).unwrap_or_else(|| {
            // The new template replaces a worn one, or else the oldest of a full group.
            if let Some(at) = found.or((group.len() == GROUP_LENGTH_MAX).then_some(0)) {
                group.remove(at);
            }
            let template = Arc::new(Template::new(object.clone(), self.values.clone()));
            group.push(UsedTemplate { template, uses: 0 });
            group.len() - 1
        });

        let UsedTemplate { template, uses } = &mut group[at];
        *uses += 1;
        self.differences.clear();
        template.write_differences(&self.values, &mut self.differences);
        Some(Form::Templated {
            template: Arc::clone(template),
            differences: self.differences[..].into(),
            involved_name_hash,
        })
    }
}

/// Objects that are likely to fit the same template get the same number.
fn group_of(object: &Object) -> Option<u64> {
    let meta = object.common();
    let sizes =
        [&meta.labels, &meta.annotations].map(|map| map.as_ref().map_or(0, |map| map.len()));

    let likeness = match object {
        Object::Deployment(_) | Object::ReplicaSet(_) => hash(object.name()),
        Object::Event(event) => hash((&event.reason, &event.involved_object.field_path)),
        Object::Lease(_) => hash(&meta.namespace),
        Object::Node(node) => {
            let spec = node
                .spec
                .as_ref()
                .map(|spec| (spec.taints.as_ref().map(Vec::len), spec.pod_cidr.is_some()));
            let status = node.status.as_ref().map(|status| {
                (
                    status.conditions.iter().flatten().last().map(|it| &it.status),
                    status.images.as_ref().map(Vec::len),
                )
            });
            hash((spec, status))
        }
        _ => return None,
    };

    Some(hash((object.kind().number(), sizes, likeness)))
}
