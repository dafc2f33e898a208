//! Objects in a compact form, for those that are kept but rarely read: past revisions and Events.
//!
//! Names, times and counts are taken out of an object. What remains is the same for many, which
//! share it as a [`Template`].
//!
//! Reading order: this file, `fields` (which values are taken), `values`, `template`.

mod fields;
mod template;
#[cfg(test)]
mod tests;
mod values;

use std::hash::{BuildHasher, Hash};
use std::sync::Arc;

use podlab_engine::FastMap;

use crate::core::Event;
use crate::{Kind, Meta, Object};
use template::Template;
use values::Values;

/// The packer forgets its templates when it has this many groups.
const GROUPS_MAX: usize = 512;
/// A group keeps the templates that were made last.
const GROUP_LENGTH_MAX: usize = 4;
/// A template is replaced after this many uses, because newer objects resemble each other more.
const USES_MAX: u32 = 512;

#[derive(Clone, Debug)]
pub struct PackedObject {
    template: Arc<Template>,
    differences: Box<[u8]>,
    /// For an Event, so that a search need not unpack it.
    involved_name_hash: Option<u64>,
}

impl PackedObject {
    /// Whether objects of a kind can be packed: those of which a large cluster writes many. Pods
    /// are compact as they are.
    #[must_use]
    pub fn supports(kind: Kind) -> bool {
        matches!(kind, Kind::Deployment | Kind::ReplicaSet | Kind::Event | Kind::Node | Kind::Lease)
    }

    #[must_use]
    pub fn unpack(&self) -> Object {
        self.template.restore(&self.differences)
    }

    #[must_use]
    pub fn kind(&self) -> Kind {
        self.template.kind()
    }

    /// False if this is certainly not an Event about an object of that name.
    #[must_use]
    pub fn may_involve(&self, name: &str) -> bool {
        self.involved_name_hash == Some(hash(name))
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
}

#[derive(Clone, Debug)]
struct UsedTemplate {
    template: Arc<Template>,
    uses: u32,
}

impl Packer {
    /// Takes the values out of `object`, which is copied first if it is shared. `None`, and no
    /// change, unless the kind is [supported](PackedObject::supports).
    pub fn pack(&mut self, object: &mut Object) -> Option<PackedObject> {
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
        Some(PackedObject {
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
