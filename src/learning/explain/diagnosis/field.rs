//! A field of an object, where its value comes from, and the command that changes it.

use podlab_cluster::Cluster;
use podlab_kubectl::words::quoted;
use podlab_model::{Kind, ObjectKey};
use serde_json::{Value, json};

use super::lookup::{controller_of, kubectl};

/// The annotation of a mirror Pod, whose spec comes from a file on its node.
const MIRROR: &str = "/metadata/annotations/kubernetes.io~1config.mirror";

/// What the API server adds to a Job, and refuses in a new one.
pub(super) const JOB_SELECTOR: &str = "del(.spec.selector, .spec.template.metadata.labels\
    [\"controller-uid\", \"batch.kubernetes.io/controller-uid\"])";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Field {
    pub object: ObjectKey,
    /// A JSON pointer. The field need not exist, and `/-` is the place after the end of a list.
    pub pointer: String,
}

impl Field {
    pub(super) fn new(object: &ObjectKey, pointer: impl Into<String>) -> Self {
        Self { object: object.clone(), pointer: pointer.into() }
    }

    /// A field inside this one. The name may contain a slash, as the key of a label does.
    pub(super) fn child(&self, name: &str) -> Self {
        let escaped = name.replace('~', "~0").replace('/', "~1");
        Self::new(&self.object, format!("{}/{escaped}", self.pointer))
    }

    /// As jq writes it: `.spec.containers[0].image`.
    #[must_use]
    pub fn path(&self) -> String {
        let mut path = String::new();
        for name in self.names() {
            if is_index(&name) {
                path.push_str(&format!("[{name}]"));
            } else if name.chars().all(|ch| ch.is_ascii_alphanumeric() || ch == '_') {
                path.push_str(&format!(".{name}"));
            } else {
                path.push_str(&format!("[{}]", Value::String(name)));
            }
        }
        path
    }

    fn names(&self) -> Vec<String> {
        self.pointer.split('/').skip(1).map(unescape).collect()
    }

    #[must_use]
    pub fn value(&self, cluster: &Cluster) -> Option<Value> {
        cluster.object(&self.object)?.to_value().pointer(&self.pointer).cloned()
    }

    /// Whether its value must not be shown: an answer may be on a projector.
    #[must_use]
    pub fn is_secret(&self) -> bool {
        self.object.kind == Kind::Secret && self.pointer.starts_with("/data")
    }

    /// The field that somebody wrote: that of the outermost template which still has this value.
    pub(super) fn source(&self, cluster: &Cluster) -> Self {
        let value = self.value(cluster);
        let mut source = self.clone();
        while let Some(template) = source.in_template(cluster) {
            if template.value(cluster) != value {
                break;
            }
            source = template;
        }
        source
    }

    /// The same field in the template of the object's controller.
    fn in_template(&self, cluster: &Cluster) -> Option<Self> {
        let owner = controller_of(cluster, &cluster.object(&self.object)?)?;
        let template = match (self.object.kind, owner.kind) {
            (Kind::Pod, Kind::ReplicaSet | Kind::ReplicationController | Kind::Job)
            | (Kind::Pod, Kind::StatefulSet | Kind::DaemonSet) => "/spec/template",
            (Kind::ReplicaSet, Kind::Deployment) => "",
            (Kind::Job, Kind::CronJob) => "/spec/jobTemplate",
            _ => return None,
        };
        Some(Self::new(&owner, format!("{template}{}", self.pointer)))
    }

    /// The command that gives the field a value, or removes it for `None`, at its
    /// [source](Self::source). There is none if the object's controller has moved on to another
    /// value, or if the object comes from a file on a node.
    pub(super) fn command(&self, cluster: &Cluster, value: Option<&Value>) -> Option<String> {
        let source = self.source(cluster);
        let object = cluster.object(&source.object)?;
        let document = object.to_value();
        if source.in_template(cluster).is_some() || document.pointer(MIRROR).is_some() {
            return None;
        }

        if source.is_immutable() {
            return Some(source.replacement(value));
        }
        let change =
            source.set_image(&document, value).or_else(|| source.patch(&document, value))?;

        // These controllers do not replace a Pod that is unwell when their template changes.
        let keeps_pod = matches!(
            source.object.kind,
            Kind::StatefulSet | Kind::ReplicaSet | Kind::ReplicationController
        );
        if keeps_pod && self.object.kind == Kind::Pod {
            return Some(format!("{change}\n{}", kubectl("delete", &self.object)));
        }
        Some(change)
    }

    /// Whether the API refuses to change it. Source: the `Validate…Update` functions of
    /// `pkg/apis/*/validation`.
    fn is_immutable(&self) -> bool {
        let is_in = |prefix| self.pointer.starts_with(prefix);
        match self.object.kind {
            Kind::Pod => is_in("/spec") && !self.is_image() && !is_in("/spec/schedulingGates"),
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
            Kind::Custom(_) => self.pointer == "/spec/controllerName",
            Kind::RoleBinding | Kind::ClusterRoleBinding => is_in("/roleRef"),
            _ => false,
        }
    }

    fn is_image(&self) -> bool {
        match &self.names()[..] {
            [.., list, _, name] => name == "image" && list.to_lowercase().ends_with("containers"),
            _ => false,
        }
    }

    /// Deletes the object and creates it again with the change.
    fn replacement(&self, value: Option<&Value>) -> String {
        let list = self.pointer.strip_suffix("/-").map(|list| Self::new(&self.object, list));
        let mut filter = match (value, list) {
            (Some(value), Some(list)) => format!("{} += [{value}]", list.path()),
            (Some(value), None) => format!("{} = {value}", self.path()),
            (None, _) => format!("del({})", self.path()),
        };
        if self.object.kind == Kind::Job {
            filter = format!("{filter} | {JOB_SELECTOR}");
        }

        // The new Pods of a StatefulSet need the names of the old ones, so those go first.
        let wait = if self.object.kind == Kind::StatefulSet { " --cascade=foreground" } else { "" };
        let get = kubectl("get", &self.object);
        format!("{get} -o json | jq {} | kubectl replace --force{wait} -f -", quoted(&filter))
    }

    fn set_image(&self, document: &Value, value: Option<&Value>) -> Option<String> {
        let container = self.pointer.strip_suffix("/image").filter(|_| self.is_image())?;
        let name = document.pointer(container)?["name"].as_str()?;
        let assignment = format!("{name}={}", value?.as_str()?);
        Some(format!("{} {}", kubectl("set image", &self.object), quoted(&assignment)))
    }

    fn patch(&self, document: &Value, value: Option<&Value>) -> Option<String> {
        let command = kubectl("patch", &self.object);
        let names = self.names();

        // A merge patch is easier to read, but it replaces lists and merges maps.
        let is_in_list = names.iter().any(|name| is_index(name) || name == "-");
        let merges_maps =
            value.is_some_and(Value::is_object) && document.pointer(&self.pointer).is_some();
        if !is_in_list && !merges_maps {
            let leaf = value.cloned().unwrap_or(Value::Null);
            let patch = names.iter().rev().fold(leaf, |inner, name| json!({name: inner}));
            return Some(format!("{command} --type=merge -p {}", quoted(&patch.to_string())));
        }

        let operation = json_patch_operation(document, &self.pointer, value)?;
        Some(format!("{command} --type=json -p {}", quoted(&json!([operation]).to_string())))
    }
}

/// `None` if there is nothing to remove.
fn json_patch_operation(document: &Value, pointer: &str, value: Option<&Value>) -> Option<Value> {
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

fn is_index(name: &str) -> bool {
    !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_digit())
}

fn unescape(name: &str) -> String {
    name.replace("~1", "/").replace("~0", "~")
}
