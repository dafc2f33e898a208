//! The objects of a learner's application, without what only the simulated cluster has.

use serde_json::Value;

use podlab_cluster::discovery::custom_kinds;
use podlab_cluster::workstation::HOME;
use podlab_cluster::{Cluster, is_system_namespace};
use podlab_engine::{Sort, SortedMap, SortedSet};
use podlab_model::{Kind, Meta, Object};
use podlab_scenario::Lesson;
use podlab_scenario::failure::{is_installed, is_of_application};
use podlab_scenario::own_files::{SaveError, to_save};

use super::ExportError;
use crate::as_written::object::{key_of, objects_in};
use crate::json::{self, text};
use crate::read::is_manifest;
use crate::secrets::plain_values;
use crate::tidy;

/// The kinds that are taken along, in the order in which they are written.
const KINDS: &str = "Namespace PriorityClass ServiceAccount LimitRange ResourceQuota ClusterRole \
    Role RoleBinding ConfigMap Secret PersistentVolumeClaim Deployment StatefulSet DaemonSet \
    ReplicaSet CronJob Job Pod Service Ingress Gateway HTTPRoute NetworkPolicy \
    HorizontalPodAutoscaler PodDisruptionBudget";
/// The cluster keeps these for itself.
const RECORDS: &str = "CertificateSigningRequest CSINode Endpoints Event IPAddress Lease Node \
    VolumeAttachment";
/// Besides those that begin with `kube-`. Anybody may have a `monitoring`, so there only the objects
/// of the add-on stay behind.
const NAMESPACES_OF_ADD_ONS: &str = "haproxy-controller ingress-nginx local-path-storage \
    metallb-system nginx-gateway openshift-sdn traefik";
/// Capstones judge the files in this folder, which need not have been applied.
const CAPSTONE_FOLDER: &str = "app";

/// See [`Application`](super::Application).
pub(super) struct Choice {
    pub(super) objects: Vec<Value>,
    pub(super) left: Vec<String>,
    pub(super) changed: Vec<String>,
}

pub(super) fn of_learner(cluster: &Cluster, lesson: &Lesson) -> Result<Choice, ExportError> {
    let place = |kind: &str| KINDS.split(' ').position(|it| it == kind);
    let all = Kind::all().chain(custom_kinds(cluster)).flat_map(|kind| cluster.objects(kind));
    let is_new = |it: &Object| it.created_at().as_secs() >= lesson.arrived_at().as_secs();
    let mut live = Vec::from_iter(all.map(|it| (it.to_value(), is_new(&it))));
    live.retain(|(it, _)| !is_of_cluster(it));

    // Only the names count, and no name has the cluster's domain.
    let add_ons = cluster.spec().addons.iter().flat_map(|it| it.objects("cluster.local"));
    let add_ons = SortedSet::from_iter(add_ons.map(|it| key_of(&it.to_value())));
    let of_lesson = SortedSet::from_iter(lesson.scenario().spec().manifests.iter().map(key_of));
    let is_own = |it: &Value| !is_among_add_ons(it) && !add_ons.contains(&key_of(it));
    let own = || live.iter().map(|(it, _)| it).filter(|it| is_own(it));

    let mut taken =
        SortedMap::from_iter(of_capstone(cluster)?.into_iter().map(|it| (key_of(&it), it)));
    let (mut left, mut changed) = (Vec::new(), Vec::new());
    for (object, is_new) in &live {
        let (key, name) = (key_of(object), json::name(object));
        let is_wanted = match text(&object["kind"]) {
            // Add-ons have ClusterRoles too.
            "ClusterRole" => {
                own().any(|it| it["kind"] == "RoleBinding" && it["roleRef"]["name"] == name)
            }
            "Namespace" => is_own(object) || own().any(|it| json::namespace(it) == name),
            kind => place(kind).is_some() && is_own(object),
        };

        let written = taken.get(&key);
        changed.extend(written.filter(|it| !agrees(it, object)).map(|_| key.to_string()));
        if is_wanted || written.is_some() {
            taken.insert(key, as_manifest(object));
        } else if !add_ons.contains(&key) && (*is_new || of_lesson.contains(&key)) {
            left.push(key.to_string());
        }
    }

    let mut objects = Vec::from_iter(taken.into_values());
    objects.stable_sort_by_key(|it| place(text(&it["kind"])).unwrap_or(usize::MAX));

    // The classes of another cluster have other names, and one of them is its default.
    for object in &mut objects {
        json::remove(object, "spec", &["storageClassName", "ingressClassName"]);
        json::remove(object, "spec/volumeClaimTemplates/*/spec", &["storageClassName"]);
    }
    Ok(Choice { objects, left, changed })
}

/// Those that bring the application of a cluster about in another simulated one.
#[must_use]
pub fn manifests(cluster: &Cluster) -> Vec<Value> {
    let kinds = KINDS
        .split(' ')
        .chain(["StorageClass", "CustomResourceDefinition"])
        .filter_map(Kind::from_word);
    // Without its pool of addresses, for example, a load balancer would serve nobody.
    let objects = kinds.chain(custom_kinds(cluster)).flat_map(|kind| cluster.objects(kind));
    let own = objects.filter(|it| match it.kind() {
        // An add-on, or a StatefulSet, would make these again.
        Kind::StorageClass
        | Kind::CustomResourceDefinition
        | Kind::ClusterRole
        | Kind::PersistentVolumeClaim => is_installed(it),
        Kind::Namespace => !is_system_namespace(it.name()) || is_installed(it),
        _ => is_of_application(it),
    });
    own.map(|it| it.to_value()).filter(|it| !is_of_cluster(it)).map(|it| as_manifest(&it)).collect()
}

fn of_capstone(cluster: &Cluster) -> Result<Vec<Value>, ExportError> {
    let files = match to_save(cluster, &[format!("{HOME}/{CAPSTONE_FOLDER}")]) {
        Ok(files) => files,
        Err(SaveError::Missing(_)) => return Ok(Vec::new()),
        Err(_) => return Err(ExportError::Unreadable(format!("{CAPSTONE_FOLDER}/"))),
    };

    let mut objects = Vec::new();
    for (path, content) in files.iter().filter(|(path, _)| is_manifest(path)) {
        objects.extend(objects_in(content).ok_or_else(|| ExportError::Unreadable(path.clone()))?);
    }
    objects.retain(|it| it["kind"].is_string() && !json::name(it).is_empty());
    objects.iter_mut().for_each(|it| json::remove(it, "", &["status"]));
    Ok(objects)
}

/// Whether an object has every value that its file gives it.
fn agrees(written: &Value, live: &Value) -> bool {
    match (written, live) {
        _ if written["kind"] == "Secret"
            && live["kind"] == "Secret"
            && written["metadata"].is_object() =>
        {
            SortedMap::from_iter(plain_values(written)) == SortedMap::from_iter(plain_values(live))
        }
        (Value::Null, _) => true,
        (Value::Object(fields), _) => fields.iter().all(|(name, it)| agrees(it, &live[name])),
        (Value::Array(all), _) => {
            let others = json::items(live);
            all.len() == others.len() && all.iter().zip(others).all(|(it, live)| agrees(it, live))
        }
        // The API server writes the quantity 1 as a text.
        (Value::Number(number), Value::String(live)) => number.to_string() == *live,
        _ => written == live,
    }
}

fn is_among_add_ons(object: &Value) -> bool {
    let namespace =
        if object["kind"] == "Namespace" { json::name(object) } else { json::namespace(object) };
    namespace.starts_with("kube-") || NAMESPACES_OF_ADD_ONS.split(' ').any(|it| it == namespace)
}

/// Whether the cluster or a controller has made it, or it is on its way out.
fn is_of_cluster(object: &Value) -> bool {
    let (kind, name) = (text(&object["kind"]), json::name(object));
    let is_built_in = match kind {
        "Namespace" | "ServiceAccount" => name == "default",
        "ConfigMap" => name == "kube-root-ca.crt",
        "Service" => name == "kubernetes",
        "PriorityClass" => name.starts_with("system-"),
        "ClusterRole" => {
            name.starts_with("system:")
                || ["cluster-admin", "admin", "edit", "view"].contains(&name)
        }
        "Secret" => matches!(
            text(&object["type"]),
            "helm.sh/release.v1" | "kubernetes.io/service-account-token"
        ),
        "PersistentVolume" => {
            object["metadata"]["annotations"]["pv.kubernetes.io/provisioned-by"].is_string()
        }
        _ => RECORDS.split(' ').any(|it| it == kind),
    };

    is_built_in
        || !json::items(&object["metadata"]["ownerReferences"]).is_empty()
        || object["metadata"]["deletionTimestamp"].is_string()
}

/// As somebody would write it: without defaults, and without what the cluster has assigned.
fn as_manifest(live: &Value) -> Value {
    let mut object = tidy::object(live);
    match text(&live["kind"]) {
        "Pod" => {
            let mut template = tidy::template_of_pod(live);
            object["spec"] = template["spec"].take();
        }
        "Namespace" => json::remove(&mut object, "", &["spec"]),
        "Job" => json::remove(&mut object, "spec", &["selector"]),
        "PersistentVolumeClaim" => json::remove(&mut object, "spec", &["volumeName"]),
        "StatefulSet" => json::remove(&mut object, "spec/volumeClaimTemplates/*", &["status"]),
        "Service" => {
            let assigned = ["clusterIPs", "ipFamilies", "ipFamilyPolicy", "healthCheckNodePort"];
            json::remove(&mut object, "spec", &assigned);
            json::retain(&mut object, "spec", &|name, value| {
                name != "clusterIP" || value == "None"
            });
        }
        _ => {}
    }

    for path in ["spec/template", "spec/jobTemplate/spec/template"] {
        json::visit(&mut object, path, &mut |template| *template = tidy::template(template.take()));
    }
    json::remove(
        &mut object,
        "metadata/annotations",
        &["kubectl.kubernetes.io/last-applied-configuration"],
    );
    json::retain(&mut object, "metadata", &|name, value| name != "namespace" || value != "default");
    json::remove_empty(&mut object, "metadata");
    object
}
