//! HorizontalPodAutoscalers: what keeps one from measuring, and what keeps it from scaling.

use podlab_apiserver::{Stored, storage_key};
use podlab_cluster::{Cluster, ComponentName};
use podlab_engine::SimDuration;
use podlab_etcd::KeyRange;
use podlab_model::apiregistration::APIService;
use podlab_model::autoscaling::{HorizontalPodAutoscaler as Scaler, MetricSpec};
use podlab_model::{Kind, Meta, Object, ObjectKey, metrics};
use serde_json::json;

use super::controller::{self, Wanted};
use super::pods::{self, count};
use crate::diagnosis::any_object::near_note;
use crate::diagnosis::examine::examine as examine_subject;
use crate::diagnosis::lookup::{in_namespace, kubectl, near_miss, read};
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Field, Health, Remedy, Subject};

findings! {
    enum Finding {
        "autoscaler-works" => Works { object: ObjectKey, target: ObjectKey, replicas: usize, min: i32, max: i32 },
        "autoscaler-out-of-range" => OutOfRange { object: ObjectKey, target: ObjectKey, replicas: usize, min: i32, max: i32 },
        "autoscaler-inactive" => Inactive { object: ObjectKey },
        "autoscaler-no-kind" => NoKind { object: ObjectKey, kind: String, version: String },
        "autoscaler-no-target" => NoTarget { object: ObjectKey, target: ObjectKey },
        "autoscaler-target-zero" => TargetZero { object: ObjectKey, target: ObjectKey },
        "autoscaler-twice" => Twice { object: ObjectKey, other: ObjectKey, target: ObjectKey },
        "autoscaler-no-request" => NoRequest { container: String, resource: String },
        "autoscaler-no-metrics-api" => NoMetricsApi {},
        "autoscaler-no-adapter" => NoAdapter { group: String },
        "autoscaler-condition" => Condition { message: String },
        "autoscaler-measuring" => Measuring { object: ObjectKey },
        "autoscaler-at-maximum" => AtMaximum { object: ObjectKey, max: i32 },
        "autoscaler-usage" => Usage { resource: String, current: i32, target: i32 },
        "autoscaler-stabilised" => Stabilised { object: ObjectKey, replicas: usize, is_down: bool },
        "autoscaler-disabled" => Disabled { object: ObjectKey, is_down: bool },
        "autoscaler-fights" => Fights { object: ObjectKey, target: ObjectKey, writer: String, times: usize },
        "autoscaler-target-short" => TargetShort { object: ObjectKey, target: ObjectKey, replicas: usize },
        "autoscaler-name-target" => NameTarget { target: ObjectKey },
        "autoscaler-keep-one" => KeepOne { other: ObjectKey },
        "autoscaler-set-request" => SetRequest { resource: String },
        "autoscaler-install-server" => InstallServer {},
        "autoscaler-raise-maximum" => RaiseMaximum { max: i32 },
        "autoscaler-drop-replicas" => DropReplicas {},
    }
}

/// Another writer of the replicas counts if it has changed them twice within this time.
const FIGHT_WINDOW: SimDuration = SimDuration::from_secs(5 * 60);

pub(super) fn examine(cluster: &Cluster, object: &Object, scaler: &Scaler) -> Verdict {
    let key = object.key();
    let target = match target_of(cluster, &key, scaler) {
        Ok(target) => target,
        Err(verdict) => return *verdict,
    };

    let inactive = Verdict::unwell(Finding::Inactive { object: key.clone() });
    let obstacle = switched_off(cluster, &key, scaler, &target)
        .or_else(|| controller::obstacle(cluster, object, &inactive, Wanted::default()))
        .or_else(|| unmeasurable(cluster, &key, scaler, &target, &inactive))
        .or_else(|| rival(cluster, &key, &target.key()));
    obstacle.unwrap_or_else(|| scaling(cluster, key, scaler, &target))
}

fn target_of(cluster: &Cluster, key: &ObjectKey, scaler: &Scaler) -> Result<Object, Box<Verdict>> {
    let reference = &scaler.spec.scale_target_ref;
    let field = Field::new(key, "/spec/scaleTargetRef");
    let version = reference.api_version.clone().unwrap_or_default();

    // Only the group of the version counts.
    let group = version.rsplit_once('/').map_or("", |(group, _)| group);
    let definitions = cluster.all::<podlab_model::apiextensions::CustomResourceDefinition>();
    let custom = definitions.iter().flat_map(|it| podlab_model::custom_kind::kinds_of(it));
    let kind = Kind::all().chain(custom).find(|kind| {
        let info = kind.info();
        info.name == reference.kind && info.group == group && info.subresources.contains(&"scale")
    });
    let Some(kind) = kind else {
        let finding =
            Finding::NoKind { object: key.clone(), kind: reference.kind.clone(), version };
        return Err(Box::new(Verdict::unwell(finding).at_field(field)));
    };

    let target = ObjectKey::new(kind, key.namespace.clone(), reference.name.as_str());
    cluster.object(&target).ok_or_else(|| {
        let verdict =
            Verdict::unwell(Finding::NoTarget { object: key.clone(), target: target.clone() });
        if let Some(deletion) = Culprit::deletion(cluster, &target) {
            return Box::new(verdict.rooted_in(deletion));
        }

        let field = field.child("name");
        let verdict = verdict.note_if(near_note(cluster, &target)).at_field(field.clone());
        Box::new(match near_miss(cluster, &target).filter(|it| it.namespace == key.namespace) {
            Some(target) => {
                let name = json!(*target.name);
                verdict.remedy(Remedy::set(Finding::NameTarget { target }, cluster, &field, name))
            }
            None => verdict,
        })
    })
}

/// The target has no replicas, or a second autoscaler.
fn switched_off(
    cluster: &Cluster,
    key: &ObjectKey,
    scaler: &Scaler,
    target: &Object,
) -> Option<Verdict> {
    let object = key.clone();
    if pods::replicas(target) == Some(0) && scaler.spec.min_replicas != Some(0) {
        let verdict = Verdict::unwell(Finding::TargetZero { object, target: target.key() });
        return Some(verdict.because_of(target.key()));
    }

    let own = &scaler.spec.scale_target_ref;
    let other = in_namespace::<Scaler>(cluster, &key.namespace).into_iter().find(|other| {
        let theirs = &other.spec.scale_target_ref;
        *other.metadata.name() != *key.name && theirs.kind == own.kind && theirs.name == own.name
    })?;
    let other = Object::from(other).key();
    let remedy =
        Remedy::commands(Finding::KeepOne { other: other.clone() }, kubectl("delete", &other));
    let field = Field::new(&other, "/spec/scaleTargetRef/name");
    let finding = Finding::Twice { object, other, target: target.key() };
    Some(Verdict::unwell(finding).at_field(field).remedy(remedy))
}

fn unmeasurable(
    cluster: &Cluster,
    key: &ObjectKey,
    scaler: &Scaler,
    target: &Object,
    symptom: &Verdict,
) -> Option<Verdict> {
    scaler.spec.metrics.iter().flatten().enumerate().find_map(|(index, metric)| {
        let group = match metric.type_.as_str() {
            "Resource" | "ContainerResource" => {
                return metrics_api_fault(cluster, &key.clone().into(), symptom)
                    .or_else(|| missing_request(cluster, metric, target, symptom));
            }
            "External" => "external.metrics.k8s.io",
            _ => "custom.metrics.k8s.io",
        };

        let field = Field::new(key, format!("/spec/metrics/{index}/type"));
        let finding = Finding::NoAdapter { group: group.to_owned() };
        let services = cluster.all::<APIService>();
        Some(match services.into_iter().find(|it| it.metadata.name().ends_with(group)) {
            Some(service) => symptom.clone().because_of(Object::from(service).key()),
            None => symptom.clone().then(key.clone(), finding).at_field(field),
        })
    })
}

/// Adds to a symptom why the resource metrics API does not answer; `None` if it does.
pub(in crate::diagnosis) fn metrics_api_fault(
    cluster: &Cluster,
    asker: &Subject,
    symptom: &Verdict,
) -> Option<Verdict> {
    let key = ObjectKey::new(Kind::APIService, "", metrics::API_SERVICE);
    if let Some(service) = read::<APIService>(cluster, "", metrics::API_SERVICE) {
        return (!super::extension::is_available(&service))
            .then(|| symptom.clone().because_of(key));
    }

    let verdict = symptom.clone().then(asker.clone(), Finding::NoMetricsApi {});
    let verdict = verdict.remedy(Remedy::advice(Finding::InstallServer {}));
    Some(match Culprit::deletion(cluster, &key) {
        Some(deletion) => verdict.rooted_in(deletion),
        None => verdict,
    })
}

/// Utilization is a share of the request, so every container that counts needs one.
fn missing_request(
    cluster: &Cluster,
    metric: &MetricSpec,
    target: &Object,
    symptom: &Verdict,
) -> Option<Verdict> {
    let (resource, wanted, only) = match (&metric.resource, &metric.container_resource) {
        (Some(it), _) => (&it.name, &it.target, None),
        (_, Some(it)) => (&it.name, &it.target, Some(it.container.as_str())),
        _ => return None,
    };
    wanted.average_utilization?;

    // A LimitRange may give the Pods what the template lacks.
    let containers = Field::new(&target.key(), "/spec/template/spec/containers");
    let ranges = in_namespace::<podlab_model::core::LimitRange>(cluster, target.namespace());
    let list = containers.value(cluster).filter(|_| ranges.is_empty())?;
    let (index, container) = list.as_array()?.iter().enumerate().find(|(_, container)| {
        let has =
            ["requests", "limits"].map(|side| !container["resources"][side][resource].is_null());
        has == [false; 2] && only.is_none_or(|name| container["name"] == name)
    })?;

    let field =
        containers.child(&index.to_string()).child("resources").child("requests").child(resource);
    let amount = json!(if resource == "memory" { "128Mi" } else { "100m" });
    let advice = Finding::SetRequest { resource: resource.clone() };
    let remedy = Remedy::set(advice, cluster, &field, amount);
    let container = container["name"].as_str()?.to_owned();
    let finding = Finding::NoRequest { container, resource: resource.clone() };
    Some(symptom.clone().then(target.key(), finding).at_field(field).remedy(remedy))
}

/// Somebody else keeps setting the replicas of the target.
fn rival(cluster: &Cluster, key: &ObjectKey, target: &ObjectKey) -> Option<Verdict> {
    let store = cluster.store()?;
    let range =
        KeyRange::key(storage_key::for_object(target.kind, &target.namespace, &target.name));

    let mut foreign = Vec::new();
    let mut has_answered = false;
    for change in store.events(&range, store.compacted()).ok()?.rev() {
        let (Some(before), Some(after)) = (&change.previous, &change.current) else { break };
        let id = after.value.cause();
        let Some(cause) = cluster.trace().get(id) else { break };
        if cluster.now().since(cause.at) > FIGHT_WINDOW {
            break;
        }

        let [before, after] = [before, after].map(|it| pods::replicas(&Stored::read(it)?));
        if before != after && cause.actor.starts_with(ComponentName::KubeControllerManager.as_str())
        {
            has_answered = true;
        } else if before != after {
            foreign.push((id, cause));
        }
    }

    let (id, cause) = foreign.first().filter(|_| has_answered && foreign.len() > 1)?;
    let finding = Finding::Fights {
        object: key.clone(),
        target: target.clone(),
        writer: cause.actor.to_string(),
        times: foreign.len(),
    };
    let advice = Remedy::advice(Finding::DropReplicas {});
    Some(Verdict::unwell(finding).rooted_in(Culprit::Action(*id)).remedy(advice))
}

/// The reason and the message of a condition that has this status.
fn condition<'a>(scaler: &'a Scaler, type_: &str, status: &str) -> Option<(&'a str, &'a str)> {
    let mut conditions = scaler.status.as_ref()?.conditions.iter().flatten();
    let found = conditions.find(|it| it.type_ == type_ && it.status == status)?;
    Some((found.reason.as_deref()?, found.message.as_deref()?))
}

/// Nothing is wrong with its setup, so its conditions say what it has decided.
fn scaling(cluster: &Cluster, object: ObjectKey, scaler: &Scaler, target: &Object) -> Verdict {
    let desired = scaler.status.as_ref().map_or(0, |status| count(status.desired_replicas));
    let replicas = pods::replicas(target).unwrap_or(desired);
    let max = scaler.spec.max_replicas;
    let min = scaler.spec.min_replicas.unwrap_or(1);
    let target = target.key();

    if !(count(min)..=count(max)).contains(&replicas) {
        return Verdict::progressing(Finding::OutOfRange { object, target, replicas, min, max });
    }
    if examine_subject(cluster, &target.clone().into()).health != Health::Healthy {
        let finding = Finding::TargetShort { object, target: target.clone(), replicas };
        return Verdict::progressing(finding).because_of(target);
    }
    if condition(scaler, "ScalingActive", "True").is_none() {
        let failure = condition(scaler, "ScalingActive", "False").or(condition(
            scaler,
            "AbleToScale",
            "False",
        ));
        let note = failure.map(|(_, message)| Finding::Condition { message: message.to_owned() });
        return Verdict::progressing(Finding::Measuring { object }).note_if(note);
    }

    let limited = condition(scaler, "ScalingLimited", "True").map(|(reason, _)| reason);
    let able = condition(scaler, "AbleToScale", "True").map(|(reason, _)| reason);
    let verdict = match (limited, able) {
        (Some(reason @ ("ScaleUpLimit" | "ScaleDownLimit")), _) if is_disabled(scaler, reason) => {
            let is_down = reason == "ScaleDownLimit";
            let rules = Field::new(&object, "/spec/behavior").child(if is_down {
                "scaleDown"
            } else {
                "scaleUp"
            });
            Verdict::unwell(Finding::Disabled { object, is_down })
                .at_field(rules.child("selectPolicy"))
        }
        (Some("TooManyReplicas"), _) => {
            let field = Field::new(&object, "/spec/maxReplicas");
            let raised = needed_replicas(scaler, max);
            let remedy =
                Remedy::set(Finding::RaiseMaximum { max: raised }, cluster, &field, json!(raised));
            Verdict::unwell(Finding::AtMaximum { object, max }).at_field(field).remedy(remedy)
        }
        (_, Some(reason @ ("ScaleDownStabilized" | "ScaleUpStabilized")))
            if is_held(scaler, replicas, reason) =>
        {
            let is_down = reason == "ScaleDownStabilized";
            Verdict::progressing(Finding::Stabilised { object, replicas, is_down })
        }
        _ => Verdict::healthy(Finding::Works { object, target, replicas, min, max }),
    };

    let usage = utilization(scaler);
    verdict.note_if(usage.map(|(resource, current, target)| Finding::Usage {
        resource: resource.to_owned(),
        current,
        target,
    }))
}

/// At its minimum there is nothing that the window could hold back.
fn is_held(scaler: &Scaler, replicas: usize, reason: &str) -> bool {
    reason == "ScaleUpStabilized" || replicas > count(scaler.spec.min_replicas.unwrap_or(1))
}

fn is_disabled(scaler: &Scaler, reason: &str) -> bool {
    let rules = scaler.spec.behavior.as_ref().and_then(|behavior| match reason {
        "ScaleUpLimit" => behavior.scale_up.as_ref(),
        _ => behavior.scale_down.as_ref(),
    });
    rules.is_some_and(|rules| rules.select_policy.as_deref() == Some("Disabled"))
}

/// The first resource that is measured in percent: its name, its usage and its target.
fn utilization(scaler: &Scaler) -> Option<(&str, i32, i32)> {
    let measured = scaler.status.as_ref()?.current_metrics.iter().flatten();
    scaler.spec.metrics.iter().flatten().zip(measured).find_map(|(spec, status)| {
        let spec = spec.resource.as_ref()?;
        let current = status.resource.as_ref()?.current.average_utilization?;
        Some((spec.name.as_str(), current, spec.target.average_utilization?))
    })
}

/// What the present usage asks for, and at least twice the maximum.
fn needed_replicas(scaler: &Scaler, max: i32) -> i32 {
    let by_usage = utilization(scaler)
        .map(|(_, current, target)| max.saturating_mul(current) / target.max(1) + 1);
    by_usage.unwrap_or(0).max(max.saturating_mul(2))
}
