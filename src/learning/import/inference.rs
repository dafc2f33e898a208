//! Infers from Pods the owners and templates that a dump lacks. `cluster-info dump` has no
//! StatefulSets and no Jobs, and `kubectl get all` no ControllerRevisions.

use serde_json::{Value, json};

use crate::dump::{Dump, Key};
use crate::json::{self, text};
use crate::tidy;
use crate::workloads::{Revision, Workload};

/// `None` if neither the workload nor anything that shows its template is in the dump.
pub(crate) fn complete<'d>(
    dump: &'d Dump,
    key: Key,
    mut revisions: Vec<Revision<'d>>,
) -> Option<Workload<'d>> {
    for revision in &mut revisions {
        revision.template = match revision.record {
            Some(record) => {
                tidy::template(record.get("data").unwrap_or(record)["spec"]["template"].clone())
            }
            None => template_from(&key, revision.pods[0]),
        };
    }
    revisions.retain(|revision| revision.template["spec"].is_object());

    let dumped = dump.objects.get(&key).cloned();
    let is_inferred = dumped.is_none();
    let object = dumped.or_else(|| owner(dump, &key, &revisions))?;

    let mut workload = Workload { key, object, is_inferred, revisions };
    let template = workload.template();
    if let Some(index) = current_revision(&workload, &template) {
        let mut current = workload.revisions.remove(index);
        current.template = template;
        workload.revisions.push(current);
    }
    Some(workload)
}

/// A template from a Pod has all that admission has added, so it cannot be compared as a whole.
fn current_revision(workload: &Workload<'_>, template: &Value) -> Option<usize> {
    let named = workload.object["status"]["updateRevision"].as_str();
    workload.revisions.iter().rposition(|revision| match (revision.record, named) {
        _ if revision.hash.is_empty() => true,
        (_, Some(name)) => name.ends_with(&format!("-{}", revision.hash)),
        (Some(_), None) => revision.template == *template,
        (None, None) => json::containers(&template["spec"]).all(|wanted| {
            json::containers(&revision.template["spec"]).any(|container| runs_as(container, wanted))
        }),
    })
}

fn runs_as(container: &Value, wanted: &Value) -> bool {
    ["name", "command", "args"].iter().all(|field| container[field] == wanted[field])
        // Admission may have put the name of a mirror in front.
        && text(&container["image"]).ends_with(text(&wanted["image"]))
        && json::items(&wanted["env"]).iter().all(|it| json::items(&container["env"]).contains(it))
}

fn template_from(owner: &Key, pod: &Value) -> Value {
    let mut template = tidy::template_of_pod(pod);
    match owner.kind.as_str() {
        "StatefulSet" => {
            json::remove(&mut template, "spec", &["hostname", "subdomain"]);
            json::retain_items(&mut template, "spec/volumes", &|volume| !is_own_claim(volume, pod));
        }
        "DaemonSet" => {
            // The controller ties each Pod to its node, in place of the template's own terms.
            json::remove(&mut template, "spec/affinity", &["nodeAffinity"]);
            json::retain_items(&mut template, "spec/tolerations", &|toleration| {
                !text(&toleration["key"]).starts_with("node.kubernetes.io/")
            });
        }
        _ => {}
    }

    json::remove_empty(&mut template, "spec");
    template
}

fn is_own_claim(volume: &Value, pod: &Value) -> bool {
    volume["persistentVolumeClaim"]["claimName"]
        == format!("{}-{}", text(&volume["name"]), json::name(pod))
}

fn owner(dump: &Dump, key: &Key, revisions: &[Revision<'_>]) -> Option<Value> {
    let newest = revisions.last()?;
    let pods: Vec<&Value> = revisions.iter().flat_map(|it| it.pods.iter().copied()).collect();

    // Only a label that every revision has can select them all.
    let mut labels = newest.template["metadata"]["labels"].clone();
    json::retain(&mut labels, "", &|name, value| {
        pods.iter().all(|pod| json::label(pod, name) == value.as_str())
            && revisions.iter().all(|it| it.template["metadata"]["labels"][name] == *value)
    });

    let mut spec = json!({"template": newest.template, "selector": {"matchLabels": labels}});
    let mut object = key.blank_object();
    match key.kind.as_str() {
        "Deployment" => spec["replicas"] = json!(deployment_replicas(revisions)),
        "ReplicaSet" => spec["replicas"] = json!(live_count(&pods)),
        "ReplicationController" => {
            spec["replicas"] = json!(live_count(&pods));
            spec["selector"] = labels;
        }
        "StatefulSet" => complete_stateful_set(dump, &mut spec, &pods)?,
        "Job" => object["status"] = complete_job(&mut spec, &pods),
        _ => {}
    }

    object["spec"] = spec;
    Some(object)
}

fn count_in(pods: &[&Value], phase: &str) -> usize {
    pods.iter().filter(|pod| pod["status"]["phase"] == phase).count()
}

pub(crate) fn live_count(pods: &[&Value]) -> usize {
    let has_ended = |pod: &Value| matches!(text(&pod["status"]["phase"]), "Succeeded" | "Failed");
    pods.iter()
        .filter(|pod| !has_ended(pod) && pod["metadata"]["deletionTimestamp"].is_null())
        .count()
}

fn deployment_replicas(revisions: &[Revision<'_>]) -> usize {
    let newest = revisions.last().and_then(|revision| revision.record);
    let noted =
        newest.and_then(|it| json::annotation(it, "deployment.kubernetes.io/desired-replicas"));
    if let Some(replicas) = noted.and_then(|text| text.parse().ok()) {
        return replicas;
    }

    let counts = || revisions.iter().map(|revision| live_count(&revision.pods));
    let total: usize = counts().sum();
    if counts().any(|count| count == total) {
        return total;
    }

    // A rollout has a quarter more Pods than it wants, by default.
    (1..total).find(|replicas| replicas + replicas.div_ceil(4) >= total).unwrap_or(total)
}

fn complete_stateful_set(dump: &Dump, spec: &mut Value, pods: &[&Value]) -> Option<()> {
    let pod = pods.first()?;
    let ordinals =
        pods.iter().filter_map(|pod| json::name(pod).rsplit('-').next()?.parse::<u16>().ok());
    spec["replicas"] = json!(u32::from(ordinals.max()?) + 1);
    spec["serviceName"] = json!(text(&pod["spec"]["subdomain"]));

    for volume in json::items(&pod["spec"]["volumes"]).iter().filter(|it| is_own_claim(it, pod)) {
        let name = text(&volume["persistentVolumeClaim"]["claimName"]);
        let mut claim = match dump.get("PersistentVolumeClaim", json::namespace(pod), name) {
            Some(claim) => claim["spec"].clone(),
            None => crate::storage::usual_claim(),
        };

        json::remove(&mut claim, "", &["volumeName"]);
        json::push(
            &mut spec["volumeClaimTemplates"],
            json!({"metadata": {"name": volume["name"]}, "spec": claim}),
        );
    }
    Some(())
}

/// Returns its status. A Job whose Pods have all ended is taken to have ended too.
fn complete_job(spec: &mut Value, pods: &[&Value]) -> Value {
    let succeeded = count_in(pods, "Succeeded");
    let failed = count_in(pods, "Failed");
    let active = live_count(pods);

    json::remove(spec, "", &["selector"]);
    spec["completions"] = json!((succeeded + active).max(1));
    spec["parallelism"] = json!(active.max(1));

    let mut status = json!({"succeeded": succeeded, "failed": failed});
    if active == 0 && succeeded > 0 {
        status["conditions"] = json!([{"type": "Complete", "status": "True"}]);
    } else if active == 0 {
        spec["backoffLimit"] = json!(failed.saturating_sub(1));
        status["conditions"] =
            json!([{"type": "Failed", "status": "True", "reason": "BackoffLimitExceeded"}]);
    }
    status
}
