//! What an object needs of other objects.

use std::fmt;

use serde_json::Value;

use podlab_cluster::Cluster;
use podlab_explain::diagnosis::{self, Diagnosis};
use podlab_model::{Kind, ObjectKey};

use super::object::{is_custom, key_of, kind_named, name_of, pod_template};
use crate::dump::group_of;
use crate::json::{self, text};
use crate::references::references;

/// A kind, a path in its objects, and the kind of what is named there.
const NAMES: [(&str, &str, &str); 8] = [
    ("Ingress", "spec/ingressClassName", "IngressClass"),
    ("Ingress", "spec/defaultBackend/service/name", "Service"),
    ("Ingress", "spec/rules/*/http/paths/*/backend/service/name", "Service"),
    ("Ingress", "spec/tls/*/secretName", "Secret"),
    ("PersistentVolumeClaim", "spec/storageClassName", "StorageClass"),
    ("PersistentVolumeClaim", "spec/volumeName", "PersistentVolume"),
    ("StatefulSet", "spec/serviceName", "Service"),
    ("StatefulSet", "spec/volumeClaimTemplates/*/spec/storageClassName", "StorageClass"),
];

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Need {
    Object(ObjectKey),
    Pods {
        namespace: String,
        labels: Value,
    },
    /// The CustomResourceDefinition of a kind.
    Definition {
        group: String,
        kind: String,
    },
}

impl Need {
    pub(super) fn all_of(object: &Value) -> Vec<Self> {
        let key = key_of(object);
        let spec = &object["spec"];
        if is_custom(object) {
            let (group, kind) = (group_of(object).into(), text(&object["kind"]).into());
            return vec![Self::Definition { group, kind }];
        }

        let mut needs = Vec::new();
        let mut add = |kind: &str, name: &str| {
            let Some(kind) = kind_named(kind).filter(|_| !name.is_empty()) else { return };
            let namespace = if kind.is_namespaced() { key.namespace.as_str() } else { "" };
            needs.push(Self::Object(ObjectKey::new(kind, namespace, name)));
        };
        add("Namespace", &key.namespace);
        add(text(&spec["scaleTargetRef"]["kind"]), text(&spec["scaleTargetRef"]["name"]));
        for (named, _) in pod_template(object).iter().flat_map(|it| references("", &it["spec"])) {
            add(&named.kind, &named.name);
        }

        let mut object = object.clone();
        for (_, path, kind) in NAMES.iter().filter(|(owner, ..)| *owner == key.kind) {
            json::visit(&mut object, path, &mut |name| add(kind, text(name)));
        }

        let labels = match key.kind.as_str() {
            "Service" => &spec["selector"],
            "PodDisruptionBudget" => &spec["selector"]["matchLabels"],
            "NetworkPolicy" => &spec["podSelector"]["matchLabels"],
            _ => &Value::Null,
        };
        if json::fields(labels).next().is_some() {
            needs.push(Self::Pods { namespace: key.namespace, labels: labels.clone() });
        }
        needs
    }

    /// What the cluster lacks, if that is the cause that was found.
    #[must_use]
    pub fn behind(problem: &Diagnosis, cluster: &Cluster) -> Option<Self> {
        let cause = problem.cause();
        let is_named = |name: &str| {
            cause.finding.values.iter().any(|(_, value)| {
                matches!(value, diagnosis::Value::Text(it) if it.rsplit('/').next() == Some(name))
            })
        };
        let objects = problem.links.iter().rev().filter_map(|it| cluster.object(it.subject.key()?));

        objects.flat_map(|it| Self::all_of(&it.to_value())).find(|need| match need {
            Self::Object(key) => is_named(&key.name) && cluster.object(key).is_none(),
            Self::Pods { .. } => {
                cause.subject.key().is_some_and(|key| key.kind == Kind::Service)
                    && !cluster.objects(Kind::Pod).iter().any(|it| need.is_met_by(&it.to_value()))
            }
            Self::Definition { .. } => false,
        })
    }

    pub(super) fn is_in_every_cluster(&self) -> bool {
        let Self::Object(key) = self else { return false };
        matches!(
            (key.kind, &*key.name),
            (Kind::Namespace, "default" | "kube-system")
                | (Kind::ServiceAccount, "default")
                | (Kind::StorageClass, "standard")
                | (Kind::IngressClass, "nginx")
        )
    }

    #[must_use]
    pub fn is_met_by(&self, object: &Value) -> bool {
        let spec = &object["spec"];
        match self {
            // Volumes that are made by hand need no object for their class.
            Self::Object(key)
                if key.kind == Kind::StorageClass && object["kind"] == "PersistentVolume" =>
            {
                spec["storageClassName"] == *key.name
            }
            Self::Object(key) => {
                json::name(object) == &*key.name
                    && object["kind"] == key.kind.name()
                    && key_of(object).namespace == *key.namespace
            }
            Self::Pods { namespace, labels } => pod_template(object).is_some_and(|template| {
                json::fields(labels).all(|(name, it)| template["metadata"]["labels"][name] == *it)
                    && key_of(object).namespace == *namespace
            }),
            Self::Definition { group, kind } => {
                spec["group"] == **group && spec["names"]["kind"] == **kind
            }
        }
    }

    /// The name of the object whose operator would probably meet it.
    #[must_use]
    pub fn maker_among(&self, objects: &[Value]) -> Option<String> {
        let makes = |object: &&Value| {
            self.may_be_made_for(object) || is_custom(object) && self.is_met_by(object)
        };
        objects.iter().find(makes).map(name_of)
    }

    /// Whether the operator of this object would probably meet it. Operators call what they make as
    /// they are told to, or after the object.
    pub(super) fn may_be_made_for(&self, object: &Value) -> bool {
        let spec = &object["spec"];
        let is_secret = matches!(self, Self::Object(key) if key.kind == Kind::Secret);
        let mut annotations = json::fields(&object["metadata"]["annotations"]);
        let is_issued = annotations.any(|(name, _)| name.starts_with("cert-manager.io/"));
        if !(is_custom(object) || is_secret && is_issued) {
            return false;
        }

        let listed = json::items(&spec["tls"]).iter().chain(json::items(&spec["secretObjects"]));
        let told =
            listed.chain([spec]).map(|it| &it["secretName"]).chain([&spec["target"]["name"]]);
        let told = Vec::from_iter(told.map(text));
        let own = json::name(object);
        let runs_servers =
            ["instances", "replicas", "members", "numberOfInstances", "version", "chart"]
                .iter()
                .any(|field| spec.get(field).is_some());

        self.names().iter().any(|name| {
            is_secret
                && (told.contains(name)
                    || *name == own
                        && text(&object["kind"]).contains("Secret")
                        && spec["target"]["name"].is_null())
                || runs_servers && pod_template(object).is_none() && name.contains(own)
        })
    }

    /// What a file that meets it has to contain.
    pub(super) fn names(&self) -> Vec<&str> {
        match self {
            Self::Object(key) => vec![&*key.name],
            Self::Pods { labels, .. } => json::fields(labels).map(|(_, it)| text(it)).collect(),
            Self::Definition { kind, .. } => vec![kind.as_str()],
        }
    }
}

/// Without the namespace, in which the overlays of one base differ.
impl fmt::Display for Need {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Object(key) => write!(f, "{}/{}", key.kind.name().to_lowercase(), key.name),
            Self::Pods { labels, .. } => {
                let labels = json::fields(labels).map(|(name, it)| format!("{name}={}", text(it)));
                write!(f, "Pods with {}", Vec::from_iter(labels).join(","))
            }
            Self::Definition { group, kind } => write!(f, "the kind {kind}.{group}"),
        }
    }
}
