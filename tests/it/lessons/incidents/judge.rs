//! Compares what *why* says of an incident with what was planted. What was planted is read off the
//! objects: the fields in which the broken application differs from the healthy one.

use podlab_cluster::Cluster;
use podlab_engine::SortedMap;
use podlab_explain::diagnosis::{self, Culprit, Diagnosis, Field, Health, Message, Subject};
use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::custom_kind::kinds_of;
use podlab_model::{Kind, Meta, ObjectKey};
use podlab_scenario::incident::{Change, Mistake, Symptom};
use serde_json::Value;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Judgement {
    /// The root is a planted field, object, line or fault.
    Named,
    /// Two fields disagree. The answer names both, and the planted one second.
    NamedAsOtherSide,
    /// It blames nothing.
    Unknown,
    CalledHealthy,
    BlamedInnocent,
}

/// What controllers and nodes write.
const MADE_BY_THE_CLUSTER: [&str; 12] = [
    "Event",
    "Pod",
    "ReplicaSet",
    "ControllerRevision",
    "Endpoints",
    "EndpointSlice",
    "Lease",
    "PersistentVolume",
    "VolumeAttachment",
    "CSINode",
    "Node",
    "IPAddress",
];
const ASSIGNED_FIELDS: [&str; 4] = ["clusterIP", "clusterIPs", "volumeName", "status"];
/// A root that ends like this could stand for any mistake of a workload.
const VAGUE_ENDS: [&str; 4] = ["/template", "/template/spec", "/containers", "/containers/0"];

enum Difference {
    Changed(Field),
    /// The list has lost or gained an item, so its indexes mean nothing.
    Shortened(Field),
    Missing(ObjectKey),
    Added(ObjectKey),
}

pub(super) fn ask_why(broken: &Cluster, symptom: &Symptom) -> Diagnosis {
    let subject = match symptom {
        Symptom::Journey(name) => Subject::Load(name.as_str().into()),
        Symptom::Workload(key) => Subject::Object(key.clone()),
    };
    diagnosis::diagnose(broken, &subject)
}

pub(super) fn judge(
    healthy: &Cluster,
    broken: &Cluster,
    mistakes: &[&Mistake],
    answer: &Diagnosis,
) -> Judgement {
    if answer.health != Health::Unwell {
        return Judgement::CalledHealthy;
    }

    let differences = differences(healthy, broken);
    let root = answer.root.as_ref().map(|root| &root.culprit);
    let is_root = |difference: &Difference| match (difference, root) {
        (Difference::Missing(key), _) => {
            mentions(answer, &key.to_string()) || says_none_exists(answer, key.kind)
        }
        (_, Some(Culprit::Field(field))) => difference.is_at(field),
        _ => false,
    };
    if differences.iter().any(is_root) {
        return Judgement::Named;
    }
    if let Some(mistake) = mistakes.iter().find(|it| is_named_outside(it, answer)) {
        let is_at_image =
            matches!(root, Some(Culprit::Field(it)) if it.pointer.ends_with("/image"));
        let is_second = mistake.edit().is_some() && !is_at_image;
        return if is_second { Judgement::NamedAsOtherSide } else { Judgement::Named };
    }

    let mut other_sides = answer.notes.iter().filter(|note| note.id.starts_with("other-side"));
    if other_sides.any(|note| differences.iter().any(|it| it.is_named_by(note))) {
        return Judgement::NamedAsOtherSide;
    }
    if root.is_some() { Judgement::BlamedInnocent } else { Judgement::Unknown }
}

/// For the mistakes that are in no object: those of machines and of Dockerfiles.
fn is_named_outside(mistake: &Mistake, answer: &Diagnosis) -> bool {
    match &mistake.change {
        Change::File(edit) => {
            let mut notes = answer.notes.iter().filter_map(|note| text_of(note, "file"));
            edit.file.ends_with("Dockerfile") && notes.any(|file| file.ends_with(&edit.file))
        }
        Change::Machine(fault) => {
            let is_node = |name: &str| fault.nodes.iter().any(|node| node == name);
            let is_reached = answer.links.iter().any(|link| match &link.subject {
                Subject::Machine(name) | Subject::Component { node: Some(name), .. } => {
                    is_node(name)
                }
                Subject::Object(key) => key.kind == Kind::Node && is_node(&key.name),
                _ => false,
            });
            match answer.root.as_ref().map(|root| &root.culprit) {
                Some(Culprit::Field(it)) => {
                    it.object.kind == Kind::Node && is_node(&it.object.name)
                }
                Some(Culprit::File { machine, .. }) => is_node(machine),
                Some(Culprit::Action(_)) => is_reached,
                _ => false,
            }
        }
    }
}

fn text_of<'m>(message: &'m Message, name: &str) -> Option<&'m str> {
    match &message.values.iter().find(|(own, _)| *own == name)?.1 {
        diagnosis::Value::Text(text) => Some(text),
        diagnosis::Value::Number(_) => None,
    }
}

/// Whether the cause or a note is about this object.
fn mentions(answer: &Diagnosis, object: &str) -> bool {
    let messages = [&answer.cause().finding].into_iter().chain(&answer.notes);
    let mut values = messages.flat_map(|message| &message.values);
    values.any(|(_, value)| *value == diagnosis::Value::Text(object.to_owned()))
}

/// The name of an object that nothing refers to cannot be known, so its kind is enough.
fn says_none_exists(answer: &Diagnosis, kind: Kind) -> bool {
    let ids: &[&str] = match kind {
        Kind::RoleBinding | Kind::ClusterRoleBinding => &["access-no-binding", "grant-unbound"],
        Kind::NetworkPolicy => &["denied-no-exception"],
        Kind::Service => &["path-machine-port"],
        _ => &[],
    };
    [&answer.cause().finding].into_iter().chain(&answer.notes).any(|it| ids.contains(&it.id))
}

impl Difference {
    fn is_at(&self, root: &Field) -> bool {
        let contains =
            |outer: &str, inner: &str| format!("{inner}/").starts_with(&format!("{outer}/"));
        let is_vague = VAGUE_ENDS.iter().any(|end| root.pointer.ends_with(end));
        match self {
            Self::Added(key) => *key == root.object,
            Self::Missing(_) => false,
            Self::Changed(field) | Self::Shortened(field) => {
                let is_inside =
                    matches!(self, Self::Changed(_)) && contains(&field.pointer, &root.pointer);
                let is_around = contains(root.pointer.trim_end_matches("/-"), &field.pointer);
                field.object == root.object && (is_inside || is_around && !is_vague)
            }
        }
    }

    fn is_named_by(&self, note: &Message) -> bool {
        let (Self::Changed(field) | Self::Shortened(field)) = self else { return false };
        let named = text_of(note, "pointer")
            .map(|pointer| Field { object: field.object.clone(), pointer: pointer.to_owned() });
        text_of(note, "object") == Some(&field.object.to_string())
            && named.is_some_and(|it| self.is_at(&it))
    }
}

fn differences(healthy: &Cluster, broken: &Cluster) -> Vec<Difference> {
    let [mut healthy, broken] = [healthy, broken].map(written_objects);
    let mut found = Vec::new();
    for (name, (key, value)) in broken {
        match healthy.remove(&name) {
            Some((_, right)) => {
                compare(&right, &value, Field { object: key, pointer: String::new() }, &mut found)
            }
            None => found.push(Difference::Added(key)),
        }
    }
    found.extend(healthy.into_values().map(|(key, _)| Difference::Missing(key)));
    found
}

/// By their names without the hashes that Kustomize appends.
fn written_objects(cluster: &Cluster) -> SortedMap<String, (ObjectKey, Value)> {
    let definitions = cluster.all::<CustomResourceDefinition>();
    let kinds = Kind::all().chain(definitions.iter().flat_map(|it| kinds_of(it)));
    let kinds = kinds.filter(|kind| !MADE_BY_THE_CLUSTER.contains(&kind.name()));

    let mut objects = SortedMap::new();
    for object in kinds.flat_map(|kind| cluster.objects(kind)) {
        let mut value = object.to_value();
        // An object that a program has written to says nothing of the files.
        let is_patched = value["metadata"]["managedFields"].to_string().contains("kubectl-patch");
        if object.meta().controller().is_some() || object.name().starts_with("sh.helm.") {
            continue;
        }
        if is_patched {
            value["data"] = Value::Null;
        }

        value["metadata"] = serde_json::json!({"labels": value["metadata"]["labels"]});
        let name =
            format!("{} {} {}", object.kind().name(), object.namespace(), unhashed(object.name()));
        objects.insert(name, (object.key(), value));
    }
    objects
}

fn unhashed(name: &str) -> &str {
    let is_hash = |it: &str| it.len() == 10 && it.chars().all(|it| "2456789bcdfghkmt".contains(it));
    name.rsplit_once('-').filter(|(_, end)| is_hash(end)).map_or(name, |(name, _)| name)
}

fn compare(right: &Value, wrong: &Value, field: Field, found: &mut Vec<Difference>) {
    let inner = |step: &str| Field {
        object: field.object.clone(),
        pointer: format!("{}/{}", field.pointer, step.replace('/', "~1")),
    };
    match (right, wrong) {
        (Value::Object(one), Value::Object(other)) => {
            let keys = one.keys().chain(other.keys().filter(|key| !one.contains_key(*key)));
            for key in keys.filter(|key| !ASSIGNED_FIELDS.contains(&key.as_str())) {
                compare(&right[key], &wrong[key], inner(key), found);
            }
        }
        (Value::Array(one), Value::Array(other)) if one.len() == other.len() => {
            for index in 0..one.len() {
                compare(&one[index], &other[index], inner(&index.to_string()), found);
            }
        }
        (Value::Array(_), Value::Array(_)) => found.push(Difference::Shortened(field)),
        (Value::String(one), Value::String(other)) if unhashed(one) == unhashed(other) => {}
        _ if right != wrong => found.push(Difference::Changed(field)),
        _ => {}
    }
}
