//! The ConfigMaps and Secrets that a Pod names: whether they exist, have its keys, or have changed.

use std::sync::Arc;

use podlab_cluster::{Cluster, ComponentName};
use podlab_engine::SortedSet;
use podlab_kubectl::words::quoted;
use podlab_machine::kernel::Container as Instance;
use podlab_model::core::{KeyToPath, Volume};
use podlab_model::suggest::closest;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod};
use serde_json::json;

use super::site::{Member, Site, field_of};
use crate::diagnosis::any_object::near_note;
use crate::diagnosis::field::Field;
use crate::diagnosis::lookup::{
    in_namespace, is_misspelt, kubectl, near_miss, owner_of, pod_key, workload_of,
};
use crate::diagnosis::message::{Message, findings};
use crate::diagnosis::refusal::flags;
use crate::diagnosis::remedy::{Loss, Remedy};
use crate::diagnosis::root::Culprit;
use crate::diagnosis::subject::Subject;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum ReferenceFinding {
        "mounts-missing-object" => MountsMissing { volume: String, object: ObjectKey },
        "mounts-missing-key" => MountsMissingKey { volume: String, object: ObjectKey, key: String },
        "reads-missing-object" => ReadsMissing { container: String, object: ObjectKey },
        "reads-missing-key" => ReadsMissingKey {
            container: String,
            object: ObjectKey,
            key: String,
        },
        "object-has-keys" => HasKeys { object: ObjectKey, count: usize, keys: Vec<String> },
        "refer-to-object" => ReferTo { object: ObjectKey },
        "refer-to-key" => ReferToKey { key: String },
        "create-referenced" => Create { object: ObjectKey },
        "restore-referenced" => Restore { object: ObjectKey },
        "add-key" => AddKey { object: ObjectKey, key: String },
    }
}

/// It stands in a command for a value that only the learner knows.
pub(super) const PLACEHOLDER: &str = "change-me";
/// The controller manager puts it into every namespace. Source: `rootcacertpublisher`.
const ROOT_CA: &str = "kube-root-ca.crt";

/// A place in a Pod's spec that names a ConfigMap or a Secret.
pub(super) struct Reference {
    user: User,
    pub(super) object: ObjectKey,
    name_field: Field,
    /// The keys that it needs, with the field of each.
    keys: Vec<(String, Field)>,
    is_optional: bool,
    /// The paths of the keys, if it is a volume that chooses some.
    items: Vec<KeyToPath>,
}

#[derive(Clone)]
enum User {
    Volume(String),
    Container(String),
}

/// A variable of a container or another setting, and where its value is written.
#[derive(Clone)]
pub(super) struct Variable {
    pub(super) name: String,
    pub(super) value: String,
    /// In the Pod, or in a ConfigMap or a Secret.
    pub(super) field: Field,
}

impl Reference {
    /// Whether it is written inside this field.
    pub(super) fn is_at(&self, field: &Field) -> bool {
        self.name_field.pointer.starts_with(&format!("{}/", field.pointer))
    }

    /// The files that it puts into its volume.
    pub(super) fn files(&self, cluster: &Cluster) -> Vec<Variable> {
        let Some(object) = cluster.object(&self.object) else { return Vec::new() };
        let files = keys_of(&object).into_iter().filter_map(|key| {
            let item = self.items.iter().find(|item| item.key == key).map(|item| item.path.clone());
            let name = if self.items.is_empty() { key.clone() } else { item? };
            Variable::of_key(name, &object, &key)
        });
        files.collect()
    }
}

/// The ConfigMaps and Secrets of which a container gets all keys as variables.
pub(super) fn imports(member: Member<'_>) -> Vec<ObjectKey> {
    let all = of_environment(member).into_iter();
    all.filter(|it| it.is_at(&member.field("/envFrom"))).map(|it| it.object).collect()
}

/// Those of the volume with this index.
pub(super) fn of_volume(site: Site<'_>, index: usize, volume: &Volume) -> Vec<Reference> {
    let mut found = Vec::new();
    let mut add = |kind, place: String, name_key, name: &str, items, optional| {
        let items: &Option<Vec<KeyToPath>> = items;
        let place = field_of(site.pod, &format!("/spec/volumes/{index}/{place}"));
        let keys = items.iter().flatten().enumerate().map(|(index, item)| {
            (item.key.clone(), place.child("items").child(&index.to_string()).child("key"))
        });
        found.push(Reference {
            user: User::Volume(site.pod.volume_name(&volume.name).to_owned()),
            object: ObjectKey::new(kind, site.pod.metadata.namespace(), name),
            name_field: place.child(name_key),
            keys: keys.collect(),
            is_optional: optional == Some(true),
            items: items.clone().unwrap_or_default(),
        });
    };

    if let Some(it) = &volume.config_map {
        add(Kind::ConfigMap, "configMap".to_owned(), "name", &it.name, &it.items, it.optional);
    }
    if let Some(it) = &volume.secret {
        let name = it.secret_name.as_deref().unwrap_or_default();
        add(Kind::Secret, "secret".to_owned(), "secretName", name, &it.items, it.optional);
    }

    let sources = volume.projected.iter().flat_map(|projected| projected.sources.iter().flatten());
    for (index, source) in sources.enumerate() {
        if let Some(it) = &source.config_map {
            let place = format!("projected/sources/{index}/configMap");
            add(Kind::ConfigMap, place, "name", &it.name, &it.items, it.optional);
        }
        if let Some(it) = &source.secret {
            let place = format!("projected/sources/{index}/secret");
            add(Kind::Secret, place, "name", &it.name, &it.items, it.optional);
        }
    }
    found
}

/// Those of `envFrom`, then those of `env`, as the kubelet reads them.
pub(super) fn of_environment(member: Member<'_>) -> Vec<Reference> {
    let mut found = Vec::new();
    let mut add = |kind, place: String, name: &str, key: Option<&String>, optional| {
        let place = member.field(&place);
        found.push(Reference {
            user: User::Container(member.name()),
            object: ObjectKey::new(kind, member.site.pod.metadata.namespace(), name),
            name_field: place.child("name"),
            keys: key.map(|key| (key.clone(), place.child("key"))).into_iter().collect(),
            is_optional: optional == Some(true),
            items: Vec::new(),
        });
    };

    for (index, source) in member.spec.env_from.iter().flatten().enumerate() {
        if let Some(it) = &source.config_map_ref {
            let place = format!("/envFrom/{index}/configMapRef");
            add(Kind::ConfigMap, place, &it.name, None, it.optional);
        }
        if let Some(it) = &source.secret_ref {
            add(Kind::Secret, format!("/envFrom/{index}/secretRef"), &it.name, None, it.optional);
        }
    }

    for (index, variable) in member.spec.env.iter().flatten().enumerate() {
        let Some(source) = &variable.value_from else { continue };
        if let Some(it) = &source.config_map_key_ref {
            let place = format!("/env/{index}/valueFrom/configMapKeyRef");
            add(Kind::ConfigMap, place, &it.name, Some(&it.key), it.optional);
        }
        if let Some(it) = &source.secret_key_ref {
            let place = format!("/env/{index}/valueFrom/secretKeyRef");
            add(Kind::Secret, place, &it.name, Some(&it.key), it.optional);
        }
    }
    found
}

/// The first of these references that the kubelet cannot resolve.
pub(super) fn first_broken(cluster: &Cluster, all: &[Reference]) -> Option<Verdict> {
    if let Some(verdict) = all.iter().find_map(|one| flags::cannot_watch(cluster, &one.object)) {
        return Some(verdict);
    }

    all.iter().filter(|reference| !reference.is_optional).find_map(|reference| {
        let Some(object) = cluster.object(&reference.object) else {
            return Some(missing_object(cluster, reference, all));
        };
        let present = keys_of(&object);
        let (key, field) = reference.keys.iter().find(|(key, _)| !present.contains(key))?;
        Some(missing_key(cluster, reference, key, field, present))
    })
}

fn missing_object(cluster: &Cluster, reference: &Reference, all: &[Reference]) -> Verdict {
    let object = reference.object.clone();
    let mut verdict = Verdict::unwell(match reference.user.clone() {
        User::Volume(volume) => ReferenceFinding::MountsMissing { volume, object: object.clone() },
        User::Container(container) => {
            ReferenceFinding::ReadsMissing { container, object: object.clone() }
        }
    });
    if &*object.name == ROOT_CA {
        let component = ComponentName::KubeControllerManager;
        return verdict.because_of(Subject::Component { component, node: None });
    }

    if Culprit::deletion(cluster, &object).is_some() {
        verdict = verdict.because_of(object.clone());
    } else {
        verdict = verdict.note_if(near_note(cluster, &object));
        verdict = verdict.at_field(reference.name_field.clone());
        if let Some(near) =
            near_miss(cluster, &object).filter(|it| it.namespace == object.namespace)
        {
            let name = json!(&*near.name);
            let advice = ReferenceFinding::ReferTo { object: near.clone() };
            let remedy = Remedy::set(advice, cluster, &reference.name_field, name);
            match other_user(cluster, &near, &reference.name_field.object) {
                Some(workload) => {
                    verdict = verdict.remedy(remedy.losing(Loss::Separation { workload }))
                }
                None => return verdict.remedy(remedy),
            }
        }
    }

    let users = all.iter().filter(|other| other.object == object);
    let keys: SortedSet<&String> =
        users.flat_map(|user| user.keys.iter().map(|(key, _)| key)).collect();
    let restore = Remedy::advice(ReferenceFinding::Restore { object: object.clone() });
    // An empty one would let the Pod start, and hide that its files or variables are missing.
    if keys.is_empty() {
        return verdict.remedy(restore);
    }

    let command = creation(&object, keys.into_iter());
    let create = Remedy::commands(ReferenceFinding::Create { object }, command);
    verdict.remedy(restore).remedy(create.losing(Loss::Placeholder {}))
}

/// Another workload that has this Secret, if the Pod's own has not.
fn other_user(cluster: &Cluster, secret: &ObjectKey, pod: &ObjectKey) -> Option<ObjectKey> {
    let name = format!("\"{}\"", secret.name);
    let names_it = |pod: &&Arc<Pod>| {
        let spec = serde_json::to_string(&pod.spec.as_ref()).expect("a spec is plain data");
        ["\"secretName\":", "\"name\":"].iter().any(|key| spec.contains(&format!("{key}{name}")))
    };

    let pods = in_namespace::<Pod>(cluster, &secret.namespace);
    let users = pods.iter().filter(|_| secret.kind == Kind::Secret).filter(names_it);
    let users: Vec<ObjectKey> = users.map(|user| workload_of(cluster, &pod_key(user))).collect();
    users.first().filter(|_| !users.contains(&workload_of(cluster, pod))).cloned()
}

fn creation<'k>(object: &ObjectKey, keys: impl Iterator<Item = &'k String>) -> String {
    let kind = if object.kind == Kind::Secret { "secret generic" } else { "configmap" };
    let mut command = format!("kubectl create {kind} {}", quoted(&object.name));
    if &*object.namespace != "default" {
        command.push_str(&format!(" -n {}", quoted(&object.namespace)));
    }
    for key in keys {
        command.push_str(&format!(" --from-literal={}", quoted(&format!("{key}={PLACEHOLDER}"))));
    }
    command
}

fn missing_key(
    cluster: &Cluster,
    reference: &Reference,
    key: &str,
    field: &Field,
    present: Vec<String>,
) -> Verdict {
    let object = reference.object.clone();
    let data = Field::new(&object, "/data").child(key);
    let near = closest(key, present.iter().map(String::as_str));
    let is_misspelt = near.is_some()
        || present.iter().any(|other| key.starts_with(other.as_str()) && is_misspelt(key, other));
    let remedy = match near {
        Some(near) => {
            let advice = ReferenceFinding::ReferToKey { key: near.to_owned() };
            Remedy::set(advice, cluster, field, json!(near))
        }
        None => {
            let advice = ReferenceFinding::AddKey { object: object.clone(), key: key.to_owned() };
            Remedy::commands(advice, patch_of_key(&object, key, PLACEHOLDER))
                .losing(Loss::Placeholder {})
        }
    };

    let note =
        ReferenceFinding::HasKeys { object: object.clone(), count: present.len(), keys: present };
    let key = key.to_owned();
    let finding = match reference.user.clone() {
        User::Volume(volume) => ReferenceFinding::MountsMissingKey { volume, object, key },
        User::Container(container) => ReferenceFinding::ReadsMissingKey { container, object, key },
    };
    let (root, other) = if is_misspelt { (field, &data) } else { (&data, field) };
    Verdict::unwell(finding).note(note).at_field(root.clone()).or_at(cluster, other).remedy(remedy)
}

fn patch_of_key(object: &ObjectKey, key: &str, value: &str) -> String {
    let map = if object.kind == Kind::Secret { "stringData" } else { "data" };
    let patch = json!({map: {key: value}});
    format!("{} -p {}", kubectl("patch", object), quoted(&patch.to_string()))
}

/// The keys of a ConfigMap or a Secret.
pub(super) fn keys_of(object: &Object) -> Vec<String> {
    match object {
        Object::ConfigMap(map) => {
            let binary = map.binary_data.iter().flat_map(|data| data.keys());
            map.data.iter().flat_map(|data| data.keys()).chain(binary).cloned().collect()
        }
        Object::Secret(secret) => {
            secret.data.iter().flat_map(|data| data.keys()).cloned().collect()
        }
        _ => Vec::new(),
    }
}

fn text_of(object: &Object, key: &str) -> Option<String> {
    match object {
        Object::ConfigMap(map) => map.data.as_ref()?.get(key).cloned(),
        Object::Secret(secret) => {
            Some(String::from_utf8_lossy(&secret.data.as_ref()?.get(key)?.0).into_owned())
        }
        _ => None,
    }
}

/// The variables that a container would get now from its spec, ConfigMaps and Secrets.
pub(super) fn variables(member: Member<'_>) -> Vec<Variable> {
    let namespace = member.site.pod.metadata.namespace();
    let read = |kind, name: &str| member.cluster().object(&ObjectKey::new(kind, namespace, name));
    let mut found = Vec::new();

    for source in member.spec.env_from.iter().flatten() {
        let map = source.config_map_ref.as_ref().and_then(|it| read(Kind::ConfigMap, &it.name));
        let secret = source.secret_ref.as_ref().and_then(|it| read(Kind::Secret, &it.name));
        let Some(object) = map.or(secret) else { continue };
        let prefix = source.prefix.as_deref().unwrap_or_default();
        for key in keys_of(&object) {
            found.extend(Variable::of_key(format!("{prefix}{key}"), &object, &key));
        }
    }

    for (index, variable) in member.spec.env.iter().flatten().enumerate() {
        let name = variable.name.clone();
        found.retain(|earlier| earlier.name != name);
        let Some(source) = &variable.value_from else {
            let value = variable.value.clone().unwrap_or_default();
            found.push(Variable {
                name,
                value,
                field: member.field(&format!("/env/{index}/value")),
            });
            continue;
        };

        let map = source.config_map_key_ref.as_ref().map(|it| (Kind::ConfigMap, &it.name, &it.key));
        let secret = source.secret_key_ref.as_ref().map(|it| (Kind::Secret, &it.name, &it.key));
        let Some((kind, object, key)) = map.or(secret) else { continue };
        found.extend(read(kind, object).and_then(|object| Variable::of_key(name, &object, key)));
    }
    found
}

/// Those whose ConfigMap or Secret has another value than the instance got at its start.
pub(super) fn changed_variables(member: Member<'_>, instance: &Instance) -> Vec<Variable> {
    let mut all = variables(member);
    all.retain(|it| !it.is_in_pod() && instance.env.get(&it.name) != Some(&it.value));
    all
}

/// A variable of the instance whose value begins with one of these.
pub(super) fn variable_with(
    member: Member<'_>,
    instance: &Instance,
    beginnings: &[&str],
) -> Option<Variable> {
    variables(member).into_iter().find(|variable| {
        let value = instance.env.get(&variable.name);
        value.is_some_and(|value| beginnings.iter().any(|it| value.starts_with(it)))
    })
}

impl Variable {
    fn of_key(name: String, object: &Object, key: &str) -> Option<Self> {
        let field = Field::new(&object.key(), "/data").child(key);
        Some(Self { name, value: text_of(object, key)?, field })
    }

    pub(super) fn is_in_pod(&self) -> bool {
        self.field.object.kind == Kind::Pod
    }

    /// Gives it another value where it is written, and has the container read that.
    pub(super) fn set(
        &self,
        advice: impl Into<Message>,
        member: Member<'_>,
        value: &str,
    ) -> Remedy {
        let Some(key) = self.field.pointer.strip_prefix("/data/") else {
            return Remedy::set(advice, member.cluster(), &self.field, json!(value));
        };
        let patch = patch_of_key(&self.field.object, key, value);
        Remedy::commands(advice, format!("{patch}\n{}", restart(member)))
    }
}

/// The command that replaces a Pod by one with the same spec.
pub(super) fn restart(member: Member<'_>) -> String {
    let cluster = member.cluster();
    let pod = member.site.key();
    let Some(owner) = owner_of(cluster, &pod) else {
        return format!("{} -o json | kubectl replace --force -f -", kubectl("get", &pod));
    };

    match owner_of(cluster, &owner).filter(|outer| outer.kind == Kind::Deployment) {
        Some(deployment) => kubectl("rollout restart", &deployment),
        None if owner.kind == Kind::DaemonSet => kubectl("rollout restart", &owner),
        None => kubectl("delete", &pod),
    }
}
