//! The things in the topology that can be selected.

use std::sync::Arc;

use podlab_model::{Kind, Meta, ObjectKey, Pod};
use podlab_session::ComponentName;

/// An item that can be selected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TopologyItem {
    Component {
        node: Arc<str>,
        component: ComponentName,
    },
    Node(Arc<str>),
    /// A Pod, or any other object but a Node.
    Pod(ObjectKey),
}

impl TopologyItem {
    pub fn of_pod(pod: &Pod) -> Self {
        Self::Pod(ObjectKey::new(Kind::Pod, pod.metadata.namespace(), pod.metadata.name()))
    }

    /// The API object of an item: the object itself, or the Lease of a component.
    pub fn key(&self) -> Option<ObjectKey> {
        match self {
            Self::Pod(key) => Some(key.clone()),
            Self::Node(name) => Some(ObjectKey::new(Kind::Node, "", &**name)),
            Self::Component { component, .. } => match component {
                ComponentName::KubeScheduler | ComponentName::KubeControllerManager => {
                    Some(ObjectKey::new(Kind::Lease, "kube-system", component.as_str()))
                }
                _ => None,
            },
        }
    }

    /// Its name as a target in the fault palette.
    pub fn target(&self) -> String {
        match self {
            Self::Pod(key) => key.name.to_string(),
            Self::Node(name) => name.to_string(),
            Self::Component { node, component } => format!("{} on {node}", component.as_str()),
        }
    }
}
