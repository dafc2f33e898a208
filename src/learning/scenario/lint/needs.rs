//! What an object cannot do without.

use serde_json::Value;

use podlab_model::Kind;

use crate::origins::items;

/// Where Pods, workloads and CronJobs have their PodSpec.
const POD_SPECS: [&str; 3] =
    ["/spec", "/spec/template/spec", "/spec/jobTemplate/spec/template/spec"];

/// A field that names a Secret or a ConfigMap, in each item of a list.
struct Link {
    list: &'static str,
    /// The mapping that has the name, and may say `optional`.
    holder: &'static str,
    name: &'static str,
    kind: Kind,
}

const OF_CONTAINER: [Link; 4] = [
    Link { list: "env", holder: "valueFrom/secretKeyRef", name: "name", kind: Kind::Secret },
    Link { list: "env", holder: "valueFrom/configMapKeyRef", name: "name", kind: Kind::ConfigMap },
    Link { list: "envFrom", holder: "secretRef", name: "name", kind: Kind::Secret },
    Link { list: "envFrom", holder: "configMapRef", name: "name", kind: Kind::ConfigMap },
];
const OF_POD: [Link; 2] = [
    Link { list: "volumes", holder: "secret", name: "secretName", kind: Kind::Secret },
    Link { list: "volumes", holder: "configMap", name: "name", kind: Kind::ConfigMap },
];
const OF_PROJECTION: [Link; 2] = [
    Link { list: "projected/sources", holder: "secret", name: "name", kind: Kind::Secret },
    Link { list: "projected/sources", holder: "configMap", name: "name", kind: Kind::ConfigMap },
];

pub(super) struct Need {
    pub(super) wanted: Wanted,
    /// Where the object names it.
    pub(super) pointer: String,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Wanted {
    /// `namespace` is `None` where the object that needs it names none, or it has none.
    Object {
        kind: Kind,
        namespace: Option<String>,
        name: String,
    },
    Image(String),
    DefaultStorageClass,
}

impl Wanted {
    pub(super) fn in_any_namespace(&self) -> Self {
        match self.clone() {
            Self::Object { kind, name, .. } => Self::Object { kind, namespace: None, name },
            other => other,
        }
    }
}

pub(super) fn needs_of(object: &Value) -> Vec<Need> {
    let mut found = Needs { object, needs: Vec::new() };
    let kind = object["apiVersion"].as_str().zip(object["kind"].as_str());
    let kind = kind.and_then(|(version, kind)| Kind::from_gvk(version, kind));

    if kind.is_some_and(Kind::is_namespaced) {
        found.named(Kind::Namespace, "/metadata/namespace".to_owned());
    }
    if kind == Some(Kind::PersistentVolumeClaim) {
        found.claim("");
    }
    for claim in items(object, "/spec/volumeClaimTemplates") {
        found.claim(&claim);
    }
    for spec in POD_SPECS {
        found.pod(spec);
    }
    found.needs
}

struct Needs<'o> {
    object: &'o Value,
    needs: Vec<Need>,
}

impl<'o> Needs<'o> {
    fn text(&self, pointer: &str) -> Option<&'o str> {
        self.object.pointer(pointer)?.as_str()
    }

    fn named(&mut self, kind: Kind, pointer: String) {
        let Some(name) = self.text(&pointer).filter(|name| !name.is_empty()) else { return };
        let namespace = self.text("/metadata/namespace").filter(|_| kind.is_namespaced());

        let wanted =
            Wanted::Object { kind, namespace: namespace.map(str::to_owned), name: name.to_owned() };
        self.needs.push(Need { wanted, pointer });
    }

    fn claim(&mut self, claim: &str) {
        let pointer = format!("{claim}/spec/storageClassName");
        if self.text(&pointer).is_some() {
            self.named(Kind::StorageClass, pointer);
        } else {
            let pointer = format!("{claim}/spec");
            self.needs.push(Need { wanted: Wanted::DefaultStorageClass, pointer });
        }
    }

    fn pod(&mut self, spec: &str) {
        let lists = ["initContainers", "containers"].map(|list| format!("{spec}/{list}"));
        for container in lists.iter().flat_map(|list| items(self.object, list)) {
            let pointer = format!("{container}/image");
            if let Some(image) = self.text(&pointer) {
                self.needs.push(Need { wanted: Wanted::Image(image.to_owned()), pointer });
            }
            self.links(&container, &OF_CONTAINER);
        }

        self.links(spec, &OF_POD);
        for volume in items(self.object, &format!("{spec}/volumes")) {
            self.links(&volume, &OF_PROJECTION);
        }
    }

    fn links(&mut self, parent: &str, links: &[Link]) {
        for Link { list, holder, name, kind } in links {
            for item in items(self.object, &format!("{parent}/{list}")) {
                let optional = self.object.pointer(&format!("{item}/{holder}/optional"));
                if optional != Some(&Value::Bool(true)) {
                    self.named(*kind, format!("{item}/{holder}/{name}"));
                }
            }
        }
    }
}
