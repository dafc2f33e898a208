//! The command that changes a field, as a person would type it: a verb of kubectl if there is one,
//! and else the smallest patch.

use podlab_cluster::Cluster;
use podlab_kubectl::words::quoted;
use podlab_model::{Kind, ObjectKey};
use serde_json::{Value, json};

use super::field::{Field, is_index, unescape};
use super::file_edit::Setting;
use super::lookup::{kubectl, workload_of};

/// The annotation of a mirror Pod, whose spec comes from a file on its node.
const MIRROR: &str = "/metadata/annotations/kubernetes.io~1config.mirror";

/// What the API server adds to a Job, and refuses in a new one.
pub(super) const JOB_SELECTOR: &str = "del(.spec.selector, .spec.template.metadata.labels\
    [\"controller-uid\", \"batch.kubernetes.io/controller-uid\"])";

/// The lists that a strategic merge patch merges, with the field that tells their items apart.
/// Source: the `patchMergeKey` tags of `k8s.io/api/core/v1`.
const MERGE_KEYS: [(&str, &[&str]); 7] = [
    ("containers", &["name"]),
    ("initContainers", &["name"]),
    ("env", &["name"]),
    ("volumes", &["name"]),
    ("imagePullSecrets", &["name"]),
    ("volumeMounts", &["mountPath"]),
    ("ports", &["containerPort", "port"]),
];

/// A change of a field in the object in which somebody wrote it.
struct Edit<'a> {
    field: &'a Field,
    document: Value,
    /// `None` removes the field.
    value: Option<&'a Value>,
}

/// The command that gives the field a value, or removes it for `None`, at its
/// [source](Field::source). There is none if the object's controller has moved on to another
/// value, or if the object comes from a file on a node.
pub(super) fn command(cluster: &Cluster, field: &Field, value: Option<&Value>) -> Option<String> {
    let source = field.source(cluster).past_defaults(cluster);
    let document = cluster.object(&source.object)?.to_value();
    if source.in_template(cluster).is_some() || document.pointer(MIRROR).is_some() {
        return None;
    }

    let edit = Edit { field: &source, document, value };
    if edit.is_immutable() {
        return Some(edit.replacement());
    }
    let change = edit.with_verb().or_else(|| edit.patch())?;
    Some(with_deletion(change, &source.object, &field.object))
}

/// The command that merges fields into the spec of a Pod, in the template of its workload.
pub(super) fn merge_into_pod(
    cluster: &Cluster,
    pod: &ObjectKey,
    spec: Value,
) -> Option<(String, Setting)> {
    let workload = workload_of(cluster, pod);
    let patch = match workload.kind {
        Kind::Deployment | Kind::StatefulSet | Kind::DaemonSet | Kind::ReplicaSet => {
            json!({"spec": {"template": {"spec": spec}}})
        }
        Kind::CronJob => json!({"spec": {"jobTemplate": {"spec": {"template": {"spec": spec}}}}}),
        Kind::Pod => json!({"spec": spec}),
        _ => return None,
    };
    let change = format!("{} -p {}", kubectl("patch", &workload), quoted(&patch.to_string()));
    let commands = match workload.kind {
        Kind::Pod => format!("{change} --dry-run=client -o yaml | kubectl replace --force -f -"),
        _ => with_deletion(change, &workload, pod),
    };
    Some((commands, Setting::Patch { object: workload, affected: pod.clone(), patch }))
}

/// Some controllers do not replace a Pod that is unwell when their template changes.
pub(super) fn with_deletion(change: String, changed: &ObjectKey, affected: &ObjectKey) -> String {
    let keeps_pod =
        matches!(changed.kind, Kind::StatefulSet | Kind::ReplicaSet | Kind::ReplicationController);
    if keeps_pod && affected.kind == Kind::Pod {
        return format!("{change}\n{}", kubectl("delete", affected));
    }
    change
}

pub(super) fn is_immutable(field: &Field, document: Value) -> bool {
    Edit { field, document, value: None }.is_immutable()
}

impl Edit<'_> {
    /// Whether the API refuses to change it. Source: the `Validate…Update` functions of
    /// `pkg/apis/*/validation`.
    fn is_immutable(&self) -> bool {
        let pointer = &self.field.pointer;
        let is_in = |prefix| pointer.starts_with(prefix);
        match self.field.object.kind {
            Kind::Pod => {
                let is_image = self.in_container().is_some_and(|(_, rest)| rest == ["image"]);
                is_in("/spec") && !is_image && !is_in("/spec/schedulingGates")
            }
            // A new deadline is accepted, but does not bring back a Job that has passed the old one.
            Kind::Job => {
                is_in("/spec/template")
                    || is_in("/spec/completions")
                    || is_in("/spec/activeDeadlineSeconds")
            }
            Kind::PersistentVolumeClaim => is_in("/spec"),
            Kind::PersistentVolume => {
                let mutable = ["/spec/claimRef", "/spec/persistentVolumeReclaimPolicy"];
                is_in("/spec") && !mutable.into_iter().any(is_in)
            }
            Kind::StorageClass => {
                is_in("/provisioner") || is_in("/parameters") || is_in("/volumeBindingMode")
            }
            Kind::StatefulSet => is_in("/spec/volumeClaimTemplates") || is_in("/spec/serviceName"),
            Kind::Custom(_) => pointer == "/spec/controllerName",
            Kind::RoleBinding | Kind::ClusterRoleBinding => is_in("/roleRef"),
            _ => false,
        }
    }

    /// The container that the field is in, and the names from there on.
    fn in_container(&self) -> Option<(&Value, Vec<&str>)> {
        let steps: Vec<&str> = self.field.pointer.split('/').collect();
        let list = steps.iter().position(|it| matches!(*it, "containers" | "initContainers"))?;
        let container = self.document.pointer(&steps.get(..list + 2)?.join("/"))?;
        Some((container, steps[list + 2..].to_vec()))
    }

    /// Deletes the object and creates it again with the change.
    fn replacement(&self) -> String {
        let Field { object, pointer } = self.field;
        let list = pointer.strip_suffix("/-").map(|list| Field::new(object, list));
        let mut filter = match (self.value, list) {
            (Some(value), Some(list)) => format!("{} += [{value}]", list.path()),
            (Some(value), None) => format!("{} = {value}", self.field.path()),
            (None, _) => format!("del({})", self.field.path()),
        };
        if object.kind == Kind::Job {
            filter = format!("{filter} | {JOB_SELECTOR}");
        }

        // The new Pods of a StatefulSet need the names of the old ones, so those go first.
        let wait = if object.kind == Kind::StatefulSet { " --cascade=foreground" } else { "" };
        let get = kubectl("get", object);
        format!("{get} -o json | jq {} | kubectl replace --force{wait} -f -", quoted(&filter))
    }

    /// `kubectl set` or `kubectl scale`, if one of them does it.
    fn with_verb(&self) -> Option<String> {
        let command = |verb: &str, words: &str| {
            Some(format!("{} {words}", kubectl(verb, &self.field.object)))
        };
        let text = self.value.and_then(Value::as_str);
        if self.field.pointer == "/spec/replicas"
            && !matches!(self.field.object.kind, Kind::Custom(_))
        {
            return command("scale", &format!("--replicas={}", self.value?));
        }
        if self.field.pointer.ends_with("/template/spec/serviceAccountName") {
            return command("set serviceaccount", &quoted(text?));
        }

        let (container, rest) = self.in_container()?;
        let name = container["name"].as_str()?;
        let variable =
            |index: &str| container["env"].get(index.parse::<usize>().ok()?)?["name"].as_str();
        let set_env =
            |assignment: String| command("set env", &format!("-c {name} {}", quoted(&assignment)));
        let is_init = self.field.pointer.contains("/initContainers/");
        match rest[..] {
            ["image"] => command("set image", &quoted(&format!("{name}={}", text?))),
            _ if is_init => None,
            ["resources", side @ ("requests" | "limits"), resource] => {
                command("set resources", &format!("-c {name} --{side}={resource}={}", text?))
            }
            ["env", "-"] => {
                let entry = self.value?;
                set_env(format!("{}={}", entry["name"].as_str()?, entry["value"].as_str()?))
            }
            ["env", index, "value"] => set_env(format!("{}={}", variable(index)?, text?)),
            ["env", index] if self.value.is_none() => set_env(format!("{}-", variable(index)?)),
            _ => None,
        }
    }

    fn patch(&self) -> Option<String> {
        let command = kubectl("patch", &self.field.object);
        let steps: Vec<&str> = self.field.pointer.split('/').skip(1).collect();

        // A merge patch replaces lists and merges maps.
        let is_in_list = steps.iter().any(|step| is_index(step) || *step == "-");
        let merges_maps = self.value.is_some_and(Value::is_object)
            && self.document.pointer(&self.field.pointer).is_some();
        let patch = (!merges_maps).then(|| self.merging(&self.document, "", &steps)).flatten();
        match patch {
            Some(patch) if is_in_list => {
                Some(format!("{command} -p {}", quoted(&patch.to_string())))
            }
            Some(patch) => {
                Some(format!("{command} --type=merge -p {}", quoted(&patch.to_string())))
            }
            None => {
                let operation =
                    json_patch_operation(&self.document, &self.field.pointer, self.value)?;
                Some(format!(
                    "{command} --type=json -p {}",
                    quoted(&json!([operation]).to_string())
                ))
            }
        }
    }

    /// The patch for the part of the document that has the name `parent`. `None` if the way leads
    /// through a list whose items a patch cannot name.
    fn merging(&self, part: &Value, parent: &str, steps: &[&str]) -> Option<Value> {
        let Some((step, rest)) = steps.split_first() else {
            return Some(self.value.cloned().unwrap_or(Value::Null));
        };
        if !is_index(step) && *step != "-" {
            let name = unescape(step);
            return Some(json!({&name: self.merging(&part[&name], &name, rest)?}));
        }

        let is_core = !matches!(
            self.field.object.kind,
            Kind::Custom(_)
                | Kind::NetworkPolicy
                | Kind::ServiceAccount
                | Kind::Endpoints
                | Kind::EndpointSlice
        );
        let (_, keys) = MERGE_KEYS.iter().find(|(list, _)| *list == parent && is_core)?;
        if *step == "-" {
            return Some(json!([self.value?]));
        }

        let item = part.get(step.parse::<usize>().ok()?)?;
        let key = keys.iter().find(|key| item.get(key).is_some())?;
        // The field that tells items apart cannot change, and two ports may share their number.
        let namesakes = part.as_array()?.iter().filter(|it| it[key] == item[key]).count();
        if rest.first().is_none_or(|next| next == key) || namesakes > 1 {
            return None;
        }

        let mut patch = self.merging(item, "", rest)?;
        patch[key] = item[key].clone();
        Some(json!([patch]))
    }
}

/// `None` if there is nothing to remove.
pub(super) fn json_patch_operation(
    document: &Value,
    pointer: &str,
    value: Option<&Value>,
) -> Option<Value> {
    let exists = document.pointer(pointer).is_some();
    let Some(value) = value else {
        return exists.then(|| json!({"op": "remove", "path": pointer}));
    };
    if exists {
        return Some(json!({"op": "replace", "path": pointer, "value": value}));
    }

    // `add` needs the parent, so a missing one is added with the value inside.
    let (parent, name) = pointer.rsplit_once('/')?;
    if document.pointer(parent).is_some() {
        return Some(json!({"op": "add", "path": pointer, "value": value}));
    }
    let is_in_list = is_index(name) || name == "-";
    let wrapped = if is_in_list { json!([value]) } else { json!({unescape(name): value}) };
    json_patch_operation(document, parent, Some(&wrapped))
}
