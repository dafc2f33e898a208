//! What a repair has to achieve: the application works, and has all that protected it before.

use std::sync::Arc;

use serde::Deserialize;
use serde_json::{Value, json};

use podlab_cluster::Cluster;
use podlab_engine::SortedSet;
use podlab_model::{Kind, Meta, Object, ObjectKey};

use super::Incident;
use super::application::word;
use super::stage::{Stage, has_restarted, pods_of};
use super::story::{Wording, words};
use crate::goal::{CachedExpression, Expression, ObservedObjects, Verdict};

const ENFORCE_LABEL: &str = "pod-security.kubernetes.io/enforce";

/// The texts of the parts that are not met.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(super) struct UnmetWords {
    requests: Wording,
    workload: Wording,
    nodes: Wording,
    object_removed: Wording,
    field_removed: Wording,
    policy_opened: Wording,
    too_many_rights: Wording,
}

struct Part {
    expr: String,
    unmet: crate::text::Text,
}

impl Part {
    fn new(expr: String, wording: &Wording, values: &[(&str, &str)]) -> Self {
        Self { expr, unmet: wording.filled(values) }
    }
}

pub(super) fn goal(stage: &Stage<'_>, incident: &Incident) -> Value {
    let unmet = &words().unmet;
    let cured = &incident.cure.cluster;

    let mut parts = Vec::new();
    for journey in &stage.journeys {
        let load = format!("load('{}')", journey.name);
        let expr = format!("{load}.totalSince(5) > 0 && {load}.lostSince(5) == 0");
        parts.push(Part::new(expr, &unmet.requests, &[("url", &journey.url)]));
    }
    parts.extend(stage.workloads(cured).map(|workload| completeness(&workload.key())));
    if incident.planted.iter().any(|it| it.mistake.fault().is_some()) {
        parts.push(Part::new("nodes().all(node, node.ready)".to_owned(), &unmet.nodes, &[]));
    }

    // A protection that the mistake has removed may be replaced by another.
    let mut protections = protections(stage, cured);
    protections.retain(|it| holds(&it.expr, cured) && holds(&it.expr, &incident.broken));
    parts.extend(protections);

    // A container that is killed again and again looks well in between.
    let broken = &incident.broken;
    let mut pods = stage.workloads(broken).flat_map(|workload| pods_of(broken, &workload));
    let hold = if pods.any(|pod| has_restarted(&pod, broken.now())) { "40s" } else { "10s" };

    let parts = parts.into_iter().map(|it| json!({"expr": it.expr, "unmet": it.unmet}));
    json!({"title": words().goal.filled(&[]), "parts": Value::from_iter(parts), "hold": hold})
}

fn get(key: &ObjectKey) -> String {
    format!("get('{}', '{}', '{}')", key.kind.name(), key.namespace, key.name)
}

fn completeness(key: &ObjectKey) -> Part {
    let it = get(key);
    let expr = match key.kind {
        Kind::DaemonSet => format!("{it}.status.numberReady == {it}.status.desiredNumberScheduled"),
        _ => format!(
            "{it}.status.readyReplicas == {it}.spec.replicas && \
             {it}.status.updatedReplicas == {it}.spec.replicas"
        ),
    };
    Part::new(expr, &words().unmet.workload, &[("object", &key.to_string())])
}

/// Conditions that may or may not hold in the application.
fn protections(stage: &Stage<'_>, cluster: &Cluster) -> Vec<Part> {
    let unmet = &words().unmet;
    let namespaces = stage.namespaces(cluster);
    let mut parts = Vec::new();

    for kind in [Kind::NetworkPolicy, Kind::ResourceQuota, Kind::LimitRange] {
        for object in cluster.objects(kind).iter().filter(|it| namespaces.contains(it.namespace()))
        {
            let [namespace, name] = [object.namespace(), object.name()];
            let expr = format!("exists('{}', '{namespace}', '{name}')", kind.name());
            let object = object.key().to_string();
            parts.push(Part::new(expr, &unmet.object_removed, &[("object", &object)]));
        }
    }

    for namespace in &namespaces {
        parts.extend(of_namespace(cluster, namespace));
    }

    let mut accounts = SortedSet::new();
    for workload in stage.workloads(cluster) {
        let document = workload.to_value();
        let pod = &document["spec"]["template"]["spec"];
        let account = pod["serviceAccountName"].as_str().unwrap_or("default");
        accounts.insert(ObjectKey::new(Kind::ServiceAccount, workload.namespace(), account));
        parts.extend(of_workload(&workload, pod));
    }

    // No application needs this right, and the roles `edit`, `admin` and `cluster-admin` have it.
    for account in &accounts {
        let ObjectKey { namespace, name, .. } = account;
        let user = format!("system:serviceaccount:{namespace}:{name}");
        let expr = format!("!can('{user}', 'delete', 'secrets', '{namespace}')");
        parts.push(Part::new(expr, &unmet.too_many_rights, &[("object", &account.to_string())]));
    }
    parts
}

fn of_namespace(cluster: &Cluster, namespace: &str) -> Vec<Part> {
    let unmet = &words().unmet;
    let key = ObjectKey::new(Kind::Namespace, "", namespace);
    let mut parts = Vec::new();

    let object = cluster.object(&key);
    if let Some(level) = object.as_ref().and_then(|it| it.meta().label(ENFORCE_LABEL)) {
        let expr = format!("{}.labels['{ENFORCE_LABEL}'] == '{level}'", get(&key));
        let values = [("object", &*key.to_string()), ("field", ENFORCE_LABEL)];
        parts.push(Part::new(expr, &unmet.field_removed, &values));
    }

    if cluster.objects(Kind::NetworkPolicy).iter().any(|it| it.namespace() == namespace) {
        for [rules, peers] in [["ingress", "from"], ["egress", "to"]] {
            let expr = format!(
                "list('NetworkPolicy', '{namespace}').all(it, !has(it.spec.{rules}) || \
                 it.spec.{rules}.all(rule, has(rule.{peers}) || has(rule.ports)))"
            );
            parts.push(Part::new(expr, &unmet.policy_opened, &[]));
        }
    }
    parts
}

/// `pod` is the spec of its template.
fn of_workload(workload: &Object, pod: &Value) -> Vec<Part> {
    let spec = format!("{}.spec.template.spec", get(&workload.key()));
    let object = workload.key().to_string();
    let mut parts = Vec::new();
    let mut keep = |field: &str, expr: String| {
        let values = [("object", &*object), ("field", field)];
        parts.push(Part::new(expr, &words().unmet.field_removed, &values));
    };

    if pod["securityContext"]["runAsNonRoot"] == true {
        keep("runAsNonRoot", format!("{spec}.securityContext.runAsNonRoot"));
    }
    let mut volumes = pod["volumes"].as_array().into_iter().flatten();
    if volumes.any(|volume| volume["persistentVolumeClaim"].is_object()) {
        keep(
            "persistentVolumeClaim",
            format!("{spec}.volumes.exists(it, has(it.persistentVolumeClaim))"),
        );
    }

    for container in pod["containers"].as_array().into_iter().flatten() {
        let name = word(&container["name"]);
        let any = |condition: &str| {
            format!("{spec}.containers.exists(it, it.name == '{name}' && {condition})")
        };

        for probe in ["readinessProbe", "livenessProbe"] {
            // A probe that only runs `true` checks nothing.
            let checks = match &container[probe] {
                Value::Null => continue,
                it if it["exec"].is_object() => format!("has(it.{probe})"),
                _ => format!("has(it.{probe}) && !has(it.{probe}.exec)"),
            };
            keep(probe, any(&checks));
        }
        if !container["resources"]["limits"]["memory"].is_null() {
            keep("resources.limits.memory", any("has(it.resources.limits.memory)"));
        }
        for field in ["runAsNonRoot", "readOnlyRootFilesystem"] {
            if container["securityContext"][field] == true {
                keep(field, any(&format!("it.securityContext.{field}")));
            }
        }
    }
    parts
}

fn holds(expr: &str, cluster: &Cluster) -> bool {
    let expression = Expression::compile(expr).expect("a test makes every kind of part");
    let mut observed = ObservedObjects::of(expression.kinds());
    observed.sync(cluster);
    let mut cached = CachedExpression::new(Arc::new(expression));
    *cached.evaluate(cluster, &observed, cluster.now()) == Verdict::Holds
}
