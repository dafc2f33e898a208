//! An object with its dependents, and the state of each.

use podlab_model::{Meta, Object};

use crate::symbols::Meaning;
use crate::wording::status;

/// The largest depth of the tree.
pub const DEPTH_MAX: usize = 8;

pub struct Item<'a> {
    pub depth: usize,
    pub object: &'a Object,
}

pub fn add_subtree<'a>(
    object: &'a Object,
    depth: usize,
    all: &[&'a Object],
    items: &mut Vec<Item<'a>>,
) {
    items.push(Item { depth, object });
    if depth >= DEPTH_MAX {
        return;
    }
    let uid = object.uid();
    for child in all.iter().filter(|child| child.owners().iter().any(|owner| owner.uid == uid)) {
        add_subtree(child, depth + 1, all, items);
    }
}

pub fn state(object: &Object) -> (String, Meaning) {
    match object {
        Object::Pod(pod) => status::pod_status(pod),
        Object::ReplicaSet(set) => {
            let wanted = set.spec.as_ref().and_then(|spec| spec.replicas).unwrap_or(0);
            ready(set.status.as_ref().and_then(|status| status.ready_replicas).unwrap_or(0), wanted)
        }
        Object::Deployment(deployment) => {
            let wanted = deployment.spec.as_ref().and_then(|spec| spec.replicas).unwrap_or(0);
            ready(
                deployment.status.as_ref().and_then(|status| status.ready_replicas).unwrap_or(0),
                wanted,
            )
        }
        _ => (String::new(), Meaning::Text),
    }
}

pub(crate) fn ready(ready: i32, wanted: i32) -> (String, Meaning) {
    let meaning = match (ready, wanted) {
        (0, 0) => Meaning::Gone,
        (ready, wanted) if ready >= wanted => Meaning::Good,
        _ => Meaning::Busy,
    };
    (format!("{ready}/{wanted}"), meaning)
}
