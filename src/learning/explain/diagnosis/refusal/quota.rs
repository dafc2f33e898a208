//! A ResourceQuota refuses: it is used up, or it counts what a container does not specify.

use podlab_apiserver::admission::resource_quota::Usage;
use podlab_cluster::Cluster;
use podlab_kubectl::words::quoted;
use podlab_model::core::ResourceQuota;
use podlab_model::{Kind, ObjectKey, Pod, Quantity};
use serde_json::{Map, Value, json};

use super::{Attempt, namespace_option};
use crate::diagnosis::lookup::{kubectl, read, workload_of};
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::Loss;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Field, Remedy, origin};

findings! {
    enum Finding {
        "quota-exceeded" => Exceeded { quota: ObjectKey, resource: String, hard: String, used: String, added: String },
        "quota-filled-by-cron-job" => FilledByCronJob { object: ObjectKey, own: usize, all: usize, kind: &'static str },
        "quota-raise" => Raise { amounts: Vec<String> },
        "quota-use-less" => UseLess {},
        "quota-unspecified" => Unspecified { quota: ObjectKey, resources: Vec<String>, container: String },
        "quota-stray-defaults" => StrayDefaults { range: ObjectKey },
        "quota-specify" => Specify { container: String },
        "quota-give-defaults" => GiveDefaults {},
    }
}

/// What a remedy proposes for a container that specifies nothing. Its trial shows whether that is
/// enough.
const CPU: &str = "100m";
const MEMORY: &str = "128Mi";

pub(super) fn exceeded(
    cluster: &Cluster,
    attempt: &Attempt<'_>,
    key: &ObjectKey,
    added: &Usage,
) -> Option<Verdict> {
    let quota = read::<ResourceQuota>(cluster, &key.namespace, &key.name)?;
    let status = quota.status.as_ref()?;
    let count = i64::try_from(attempt.count.max(1)).ok()?;

    let mut first = None;
    let mut raised = Map::new();
    for (resource, amount) in added {
        let hard = Quantity::try_from(status.hard.as_ref()?.get(resource)?).ok()?;
        let used = status.used.as_ref().and_then(|used| used.get(resource));
        let used = used.and_then(|used| Quantity::try_from(used).ok()).unwrap_or(Quantity::ZERO);
        if used + *amount > hard {
            first.get_or_insert((resource, hard, used, *amount));
        }

        let needed = amount.times(count) + used;
        if needed > hard {
            raised.insert(resource.clone(), json!(needed.to_string()));
        }
    }
    let (resource, hard, used, added) = first?;

    let amounts = raised.iter().map(|(name, it)| format!("{name}={}", it.as_str().unwrap_or("")));
    let advice = Finding::Raise { amounts: amounts.collect() };
    let patch = quoted(&json!({"spec": {"hard": raised}}).to_string());
    let command = format!("{} --type=merge -p {patch}", kubectl("patch", key));

    let finding = Finding::Exceeded {
        quota: key.clone(),
        resource: resource.clone(),
        hard: hard.to_string(),
        used: used.to_string(),
        added: added.to_string(),
    };
    let verdict = attempt.because(key.clone(), finding).note_if(filler(cluster, key, resource));
    let limit = Field::new(key, "/spec/hard").child(resource);
    let verdict = match demand_field(cluster, attempt, resource) {
        // One Pod that wants more than the whole namespace may have has probably mistyped it.
        Some(demand) if added > hard => verdict.at_field(demand).or_at(cluster, &limit),
        Some(demand) => verdict.at_field(limit).or_at(cluster, &demand),
        None => verdict.at_field(limit),
    };
    let raise = Remedy::commands(advice, command).losing(Loss::Quota {});
    Some(verdict.remedy(Remedy::advice(Finding::UseLess {})).remedy(raise))
}

/// A CronJob that has at least half of what a quota counts. Its Jobs pile up with nobody's doing.
fn filler(cluster: &Cluster, quota: &ObjectKey, resource: &str) -> Option<Finding> {
    let kind = match resource.rsplit('.').next()? {
        _ if resource == "count/jobs.batch" => Kind::Job,
        "pods" | "count/pods" | "cpu" | "memory" => Kind::Pod,
        _ => return None,
    };
    let mut counted = cluster.objects(kind);
    counted.retain(|it| {
        let has_ended =
            resource != "count/pods" && it.get::<Pod>().is_some_and(|it| it.is_terminal());
        *it.namespace() == *quota.namespace && !has_ended
    });

    let owners = Vec::from_iter(counted.iter().map(|it| workload_of(cluster, &it.key())));
    let share = |owner: &ObjectKey| owners.iter().filter(|it| *it == owner).count();
    let cron_jobs = owners.iter().filter(|it| it.kind == Kind::CronJob);
    let object = cron_jobs.max_by_key(|it| share(it))?.clone();
    let (own, all) = (share(&object), owners.len());
    (own * 2 >= all).then_some(Finding::FilledByCronJob { object, own, all, kind: kind.name() })
}

/// The request or limit that the first container of a Pod has of what a quota counts.
fn demand_field(cluster: &Cluster, attempt: &Attempt<'_>, counted: &str) -> Option<Field> {
    let (side, resource) = counted.split_once('.').unwrap_or(("requests", counted));
    let own = attempt.field(&format!("/spec/containers/0/resources/{side}"))?.child(resource);
    let own = Some(own).filter(|field| field.value(cluster).is_some());
    own.or_else(|| origin::default_of(cluster, &attempt.request.namespace, side, resource))
}

pub(super) fn unspecified(
    cluster: &Cluster,
    attempt: &Attempt<'_>,
    key: &ObjectKey,
    resources: &[String],
    container: &str,
) -> Verdict {
    let finding = Finding::Unspecified {
        quota: key.clone(),
        resources: resources.to_vec(),
        container: container.to_owned(),
    };
    let verdict = attempt.because(key.clone(), finding);
    let advice = Finding::Specify { container: container.to_owned() };

    let verdict = match resources_field(cluster, attempt, container) {
        Some(field) => {
            let value = completed(field.value(cluster).unwrap_or_default(), resources);
            verdict.remedy(Remedy::set(advice, cluster, &field, value)).at_field(field)
        }
        None => verdict.remedy(Remedy::advice(advice)).at_field(Field::new(key, "/spec/hard")),
    };
    // A manifest without a namespace ends up in `default`.
    let ranges = cluster.objects(Kind::LimitRange);
    let is_alone = ranges.iter().all(|range| range.namespace() != &*key.namespace);
    let stray = ranges.iter().find(|range| is_alone && range.namespace() == "default");
    let note = stray.map(|range| Finding::StrayDefaults { range: range.key() });
    verdict.note_if(note).remedy(default_limits(&key.namespace))
}

/// The `resources` of a container, in the template.
pub(super) fn resources_field(
    cluster: &Cluster,
    attempt: &Attempt<'_>,
    container: &str,
) -> Option<Field> {
    let spec = attempt.field("/spec")?.value(cluster)?;
    ["containers", "initContainers"].into_iter().find_map(|list| {
        let index = spec[list].as_array()?.iter().position(|it| it["name"] == container)?;
        attempt.field(&format!("/spec/{list}/{index}/resources"))
    })
}

/// Adds what a quota counts: `limits.cpu`, `requests.cpu`, or `cpu` for the request.
fn completed(mut resources: Value, counted: &[String]) -> Value {
    for name in counted {
        let (side, resource) = name.split_once('.').unwrap_or(("requests", name));
        // A limit must not be below the request.
        let proposal = match &resources["requests"][resource] {
            Value::Null => json!(if resource == "cpu" { CPU } else { MEMORY }),
            request => request.clone(),
        };
        if resources[side][resource].is_null() {
            resources[side][resource] = proposal;
        }
    }
    resources
}

fn default_limits(namespace: &str) -> Remedy {
    let range = format!(
        "{{apiVersion: v1, kind: LimitRange, metadata: {{name: defaults}}, spec: {{limits: \
         [{{type: Container, default: {{cpu: {CPU}, memory: {MEMORY}}}}}]}}}}"
    );
    let command = format!("echo '{range}' | kubectl create{} -f -", namespace_option(namespace));
    Remedy::commands(Finding::GiveDefaults {}, command)
}
