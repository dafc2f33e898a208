//! What *why* can be asked about.

use std::fmt;
use std::sync::Arc;

use podlab_cluster::hall::Unit;
use podlab_cluster::trace::{Source, Target};
use podlab_cluster::{Cluster, ComponentName};
use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::custom_kind::kinds_of;
use podlab_model::suggest::closest;
use podlab_model::{Kind, ObjectKey};

/// Something that can be unwell.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Subject {
    Object(ObjectKey),
    /// One volume of a Pod, by its name in the Pod's spec.
    Volume {
        pod: ObjectKey,
        name: String,
    },
    /// The computer under a node, with its power, disk and link. It need not have a Node.
    Machine(Arc<str>),
    /// A component on one machine, or else wherever it runs.
    Component {
        component: ComponentName,
        node: Option<Arc<str>>,
    },
    /// A rack, or other equipment of the hall.
    Equipment(Unit),
    /// A request, if it were sent now.
    Request {
        from: Source,
        url: String,
    },
    /// The requests of a scenario's client, by its name.
    Load(Arc<str>),
    /// The learner's last command that the API refused.
    Refusal,
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SubjectError {
    #[error("there is no kind \"{0}\"")]
    UnknownKind(String),
    #[error("there is no {name}{}", suggestion(.near))]
    NotFound {
        name: String,
        /// What was probably meant, as `why` takes it.
        near: Option<String>,
    },
    #[error("\"{0}\" is no URL; use a value such as http://web.default:80/path")]
    BadUrl(String),
}

fn suggestion(near: &Option<String>) -> String {
    near.as_ref().map(|near| format!("; did you mean {near}?")).unwrap_or_default()
}

impl Subject {
    /// Reads what a person has typed: `KIND/NAME`, the name of a Pod, a component or equipment,
    /// `machine/NAME`, `load/NAME`, `rack/NUMBER`, or a URL that is requested from `from`.
    ///
    /// # Errors
    /// If the cluster has no such thing, and has never had it.
    pub fn find(
        cluster: &Cluster,
        text: &str,
        namespace: &str,
        from: Source,
    ) -> Result<Self, SubjectError> {
        if text.contains("://") {
            let address = text.trim_prefix("tcp://");
            Target::parse(address).ok_or_else(|| SubjectError::BadUrl(text.to_owned()))?;
            return Ok(Self::Request { from, url: text.to_owned() });
        }

        let Some((kind, name)) = text.split_once('/') else {
            return match find_bare(cluster, text) {
                Some(subject) => Ok(subject),
                None => find_object(cluster, ObjectKey::new(Kind::Pod, namespace, text)),
            };
        };

        let found = match kind {
            "machine" => find_machine(cluster, name).map(Self::Machine),
            "load" => {
                let mut names = cluster.loads().iter().map(|load| &load.spec.name);
                names.find(|known| ***known == *name).cloned().map(Self::Load)
            }
            "rack" => find_bare(cluster, &format!("rack-{name}")),
            _ => match (component_named(kind), kind_named(cluster, kind)) {
                (Some(component), _) => find_machine(cluster, name)
                    .map(|node| Self::Component { component, node: Some(node) }),
                (None, Some(kind)) => {
                    let namespace = if kind.is_namespaced() { namespace } else { "" };
                    return find_object(cluster, ObjectKey::new(kind, namespace, name));
                }
                (None, None) => return Err(SubjectError::UnknownKind(kind.to_owned())),
            },
        };
        found.ok_or_else(|| SubjectError::NotFound { name: text.to_owned(), near: None })
    }

    /// The API object that it is, or is a part of.
    #[must_use]
    pub fn key(&self) -> Option<&ObjectKey> {
        match self {
            Self::Object(key) | Self::Volume { pod: key, .. } => Some(key),
            _ => None,
        }
    }
}

/// A built-in kind, or one that a CustomResourceDefinition of the cluster adds.
fn kind_named(cluster: &Cluster, word: &str) -> Option<Kind> {
    Kind::from_word(word).or_else(|| {
        let definitions = cluster.all::<CustomResourceDefinition>();
        let mut kinds = definitions.iter().flat_map(|definition| kinds_of(definition));
        kinds.find(|kind| kind.info().matches_resource_arg(word))
    })
}

fn component_named(name: &str) -> Option<ComponentName> {
    ComponentName::ALL.into_iter().find(|component| component.as_str() == name)
}

/// A component, or equipment of the hall.
fn find_bare(cluster: &Cluster, name: &str) -> Option<Subject> {
    if let Some(component) = component_named(name) {
        return Some(Subject::Component { component, node: None });
    }

    let mut units = cluster.hall()?.units().into_iter();
    units.find(|unit| unit.to_string() == name).map(Subject::Equipment)
}

fn find_machine(cluster: &Cluster, name: &str) -> Option<Arc<str>> {
    let is_control_plane = cluster.control_plane_nodes().iter().any(|node| *node.name == *name);
    (is_control_plane || cluster.node(name).is_some()).then(|| name.into())
}

/// An object that was deleted can still be asked about.
fn find_object(cluster: &Cluster, key: ObjectKey) -> Result<Subject, SubjectError> {
    if cluster.last_cause(&key).is_some() {
        return Ok(Subject::Object(key));
    }

    // A control-plane machine may have no Node.
    if key.kind == Kind::Node
        && let Some(machine) = find_machine(cluster, &key.name)
    {
        return Ok(Subject::Machine(machine));
    }
    Err(SubjectError::NotFound { name: key.to_string(), near: meant_object(cluster, &key) })
}

/// The same name in another namespace, or a name that begins so or is spelt nearly so.
fn meant_object(cluster: &Cluster, key: &ObjectKey) -> Option<String> {
    let objects = cluster.objects(key.kind);
    if let Some(elsewhere) = objects.iter().find(|object| *object.name() == *key.name) {
        return Some(format!("{key} -n {}", elsewhere.namespace()));
    }

    let neighbours = objects.iter().filter(|object| *object.namespace() == *key.namespace);
    let mut names = neighbours.map(|object| object.name());
    let name = closest(&key.name, names.clone())
        .or_else(|| names.find(|name| name.starts_with(&*key.name)))?;
    Some(ObjectKey::new(key.kind, "", name).to_string())
}

impl From<ObjectKey> for Subject {
    fn from(key: ObjectKey) -> Self {
        Self::Object(key)
    }
}

/// As [`Subject::find`] reads it, as far as it can be typed.
impl fmt::Display for Subject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Object(key) => key.fmt(f),
            Self::Volume { name, .. } => write!(f, "volume {name}"),
            Self::Machine(name) => write!(f, "machine/{name}"),
            Self::Component { component, node: None } => f.write_str(component.as_str()),
            Self::Component { component, node: Some(node) } => {
                write!(f, "{}/{node}", component.as_str())
            }
            Self::Equipment(unit) => unit.fmt(f),
            Self::Request { url, .. } => f.write_str(url),
            Self::Load(name) => write!(f, "load/{name}"),
            Self::Refusal => f.write_str("command"),
        }
    }
}
