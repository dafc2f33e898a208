//! What works in podlab's cluster for now, and would fail on a real one or at the next shutdown.

use std::sync::Arc;

use podlab_cluster::{Cluster, is_system_namespace};
use podlab_engine::SortedSet;
use podlab_model::core::{Container, PersistentVolumeClaim, VolumeMount};
use podlab_model::networking::Ingress;
use podlab_model::storage::StorageClass;
use podlab_model::{Kind, Meta, ObjectKey, Pod};
use podlab_storage::LOCAL_PATH_PROVISIONER;
use serde_json::json;

use super::lookup::{pod_key, read, workload_of};
use super::message::findings;
use super::verdict::Verdict;
use super::{Diagnosis, Field, Remedy, follow, pod};

findings! {
    enum Finding {
        "risk-hook-variable" => HookVariable { container: String, variable: String },
        "risk-write-value" => WriteValue { variable: String },
        "risk-pattern-path" => PatternPath { ingress: ObjectKey, path: String, kind: String },
        "risk-use-path-type" => UsePathType {},
        "risk-fixed-rewrite" => FixedRewrite { ingress: ObjectKey, path: String, target: String },
        "risk-keep-path" => KeepPath {},
        "risk-lost-and-found" => LostAndFound { workload: ObjectKey, path: String },
        "risk-use-sub-path" => UseSubPath { is_postgres: bool },
        "risk-shared-disk" => SharedDisk { workload: ObjectKey, claim: String },
        "risk-use-stateful-set" => UseStatefulSet {},
        "risk-rollout-disk" => RolloutDisk { workload: ObjectKey, claim: String },
        "risk-use-recreate" => UseRecreate {},
        "risk-disk-owner" => DiskOwner { workload: ObjectKey, path: String, user: i64 },
        "risk-set-fs-group" => SetFsGroup { user: i64 },
    }
}

const REWRITE_ANNOTATION: &str = "nginx.ingress.kubernetes.io/rewrite-target";

pub struct Risk {
    pub diagnosis: Diagnosis,
    /// Whether every real cluster would refuse it.
    pub is_certain: bool,
}

#[must_use]
pub fn risks(cluster: &Cluster) -> Vec<Risk> {
    let risk = |key: ObjectKey, verdict, is_certain| Risk {
        diagnosis: follow(cluster, &key.into(), verdict).0,
        is_certain,
    };
    let mut risks = Vec::new();
    for ingress in cluster.all::<Ingress>() {
        let key =
            ObjectKey::new(Kind::Ingress, ingress.metadata.namespace(), ingress.metadata.name());
        risks
            .extend(fixed_rewrite(&ingress, &key).map(|verdict| risk(key.clone(), verdict, false)));
        risks.extend(
            pattern_in_plain_path(cluster, &ingress, &key).map(|verdict| risk(key, verdict, true)),
        );
    }

    let mut pods = cluster.all::<Pod>();
    pods.retain(|pod| pod.is_active() && !is_system_namespace(pod.metadata.namespace()));
    let mut seen = SortedSet::new();
    for pod in &pods {
        let workload = workload_of(cluster, &pod_key(pod));
        if seen.insert(workload.clone()) {
            let verdicts =
                [hook_variable(cluster, pod), on_block_disk(cluster, pod, &workload, &pods)];
            risks.extend(
                verdicts
                    .into_iter()
                    .flatten()
                    .map(|verdict| risk(workload.clone(), verdict, false)),
            );
        }
    }
    risks
}

/// Since ingress-nginx 0.22, `rewrite-target` replaces the whole path. podlab's clients ask only for
/// the path itself, and so would never notice. Source: its `docs/examples/rewrite`.
fn fixed_rewrite(ingress: &Ingress, key: &ObjectKey) -> Option<Verdict> {
    let target =
        ingress.metadata.annotation(REWRITE_ANNOTATION).filter(|target| !target.contains('$'))?;
    let rules = ingress.spec.as_ref()?.rules.iter().flatten();
    let entries = rules.filter_map(|rule| rule.http.as_ref()).flat_map(|http| &http.paths);
    let mut prefixes =
        entries.filter(|entry| entry.path_type != "Exact").filter_map(|entry| entry.path.clone());
    let path = prefixes.find(|path| path != target)?;

    let field =
        Field::new(key, format!("/metadata/annotations/{}", REWRITE_ANNOTATION.replace('/', "~1")));
    let finding = Finding::FixedRewrite { ingress: key.clone(), path, target: target.to_owned() };
    Some(Verdict::unwell(finding).at_field(field).remedy(Remedy::advice(Finding::KeepPath {})))
}

/// Source: `ValidatePathType` in ingress-nginx, which its admission webhook applies by default since
/// 1.12. podlab's controller has no webhook.
fn pattern_in_plain_path(cluster: &Cluster, ingress: &Ingress, key: &ObjectKey) -> Option<Verdict> {
    let spec =
        ingress.spec.as_ref().filter(|spec| spec.ingress_class_name.as_deref() == Some("nginx"))?;
    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || "._-/".contains(letter);

    spec.rules.iter().flatten().enumerate().find_map(|(rule, entry)| {
        entry.http.as_ref()?.paths.iter().enumerate().find_map(|(index, entry)| {
            let path = entry.path.clone().filter(|path| !path.chars().all(is_plain))?;
            let kind =
                Some(entry.path_type.clone()).filter(|kind| kind != "ImplementationSpecific")?;
            let field = Field::new(key, format!("/spec/rules/{rule}/http/paths/{index}/pathType"));
            let remedy = Remedy::set(
                Finding::UsePathType {},
                cluster,
                &field,
                json!("ImplementationSpecific"),
            );
            Some(
                Verdict::unwell(Finding::PatternPath { ingress: key.clone(), path, kind })
                    .at_field(field)
                    .remedy(remedy),
            )
        })
    })
}

/// The variable that the command of a container's preStop hook writes as `$(NAME)`. The kubelet
/// expands that only in `command`, `args`, `env` and probes.
#[must_use]
pub fn unexpanded_variable(container: &Container) -> Option<&str> {
    let words = container.lifecycle.as_ref()?.pre_stop.as_ref()?.exec.as_ref()?.command.as_ref()?;
    let mut names = container.env.iter().flatten().map(|variable| variable.name.as_str());
    names.find(|name| words.iter().any(|word| word.contains(&format!("$({name})"))))
}

fn hook_variable(cluster: &Cluster, pod: &Pod) -> Option<Verdict> {
    pod.spec.containers.iter().enumerate().find_map(|(index, container)| {
        let variable = unexpanded_variable(container)?.to_owned();
        let field = Field::new(
            &pod_key(pod),
            format!("/spec/containers/{index}/lifecycle/preStop/exec/command"),
        );
        let words =
            container.lifecycle.as_ref()?.pre_stop.as_ref()?.exec.as_ref()?.command.as_ref()?;

        let advice = Finding::WriteValue { variable: variable.clone() };
        let remedy = match container
            .env
            .iter()
            .flatten()
            .find(|own| own.name == variable)
            .and_then(|own| own.value.as_ref())
        {
            Some(value) => {
                let filled =
                    words.iter().map(|word| word.replace(&format!("$({variable})"), value));
                Remedy::set(advice, cluster, &field, filled.collect())
            }
            None => Remedy::advice(advice),
        };
        let finding = Finding::HookVariable { container: container.name.clone(), variable };
        Some(Verdict::unwell(finding).at_field(field).remedy(remedy))
    })
}

/// The first thing that a Pod's directory on a node allows, and a cloud's block disk would not.
fn on_block_disk(
    cluster: &Cluster,
    pod: &Pod,
    workload: &ObjectKey,
    pods: &[Arc<Pod>],
) -> Option<Verdict> {
    pod.spec.containers.iter().enumerate().find_map(|(index, container)| {
        container.volume_mounts.iter().flatten().enumerate().find_map(|(place, mount)| {
            let claim = local_claim(cluster, pod, mount)?;
            let (workload, path) = (workload.clone(), mount.mount_path.clone());
            let field = Field::new(
                &pod_key(pod),
                format!("/spec/containers/{index}/volumeMounts/{place}/mountPath"),
            );

            if let Some(is_postgres) = needs_empty_directory(cluster, pod, container, mount) {
                let advice = Remedy::advice(Finding::UseSubPath { is_postgres });
                return Some(
                    Verdict::unwell(Finding::LostAndFound { workload, path })
                        .at_field(field)
                        .remedy(advice),
                );
            }
            if let Some(user) =
                user_without_group(pod, container).filter(|_| mount.read_only != Some(true))
            {
                let patch = json!({"securityContext": {"fsGroup": user}});
                let remedy =
                    Remedy::merge(Finding::SetFsGroup { user }, cluster, &pod_key(pod), patch);
                return Some(
                    Verdict::unwell(Finding::DiskOwner { workload, path, user })
                        .at_field(field)
                        .remedy(remedy),
                );
            }

            let users = pods.iter().filter(|other| {
                other.metadata.namespace() == pod.metadata.namespace()
                    && claims_of(other).any(|name| name == claim)
            });
            let strategy = Field::new(&workload, "/spec/strategy");
            let is_rolling =
                strategy.child("type").value(cluster).is_some_and(|kind| kind == "RollingUpdate")
                    && strategy
                        .child("rollingUpdate")
                        .child("maxSurge")
                        .value(cluster)
                        .is_some_and(|surge| surge != 0 && surge != "0%");
            let claim = claim.to_owned();
            if users.filter(|other| !other.metadata.is_terminating()).count() > 1
                && !is_rolling_out(cluster, &workload)
            {
                let advice = Remedy::advice(Finding::UseStatefulSet {});
                return Some(
                    Verdict::unwell(Finding::SharedDisk { workload, claim })
                        .at_field(field)
                        .remedy(advice),
                );
            }
            is_rolling.then(|| {
                let remedy = Remedy::set(
                    Finding::UseRecreate {},
                    cluster,
                    &strategy,
                    json!({"type": "Recreate"}),
                );
                Verdict::unwell(Finding::RolloutDisk { workload, claim })
                    .at_field(strategy)
                    .remedy(remedy)
            })
        })
    })
}

fn is_rolling_out(cluster: &Cluster, workload: &ObjectKey) -> bool {
    let count = |name: &str| Field::new(workload, "/status").child(name).value(cluster);
    count("updatedReplicas").is_some_and(|updated| Some(updated) != count("replicas"))
}

fn claims_of(pod: &Pod) -> impl Iterator<Item = &str> {
    let volumes = pod.spec.volumes.iter().flatten();
    volumes.filter_map(|volume| Some(volume.persistent_volume_claim.as_ref()?.claim_name.as_str()))
}

/// The name of the claim behind a mount, if it has the default class and that gives directories.
fn local_claim<'p>(cluster: &Cluster, pod: &'p Pod, mount: &VolumeMount) -> Option<&'p str> {
    let volume = pod.spec.volumes.iter().flatten().find(|volume| volume.name == mount.name)?;
    let name = &volume.persistent_volume_claim.as_ref()?.claim_name;
    let claim = read::<PersistentVolumeClaim>(cluster, pod.metadata.namespace(), name)?;
    let class =
        read::<StorageClass>(cluster, "", claim.spec.as_ref()?.storage_class_name.as_ref()?)?;
    (class.provisioner == LOCAL_PATH_PROVISIONER && class.metadata.name() == "standard")
        .then_some(name)
}

/// Whether it is PostgreSQL, for a database that refuses `lost+found` in the root of this mount.
fn needs_empty_directory(
    cluster: &Cluster,
    pod: &Pod,
    container: &Container,
    mount: &VolumeMount,
) -> Option<bool> {
    let variables = pod::variables_of(cluster, pod, &container.name)?;
    let value = |name: &str| {
        variables.iter().find(|(own, _)| own == name).map(|(_, value)| value.trim_end_matches('/'))
    };
    if mount.sub_path.is_some() || mount.sub_path_expr.is_some() {
        return None;
    }
    let root = mount.mount_path.trim_end_matches('/');

    let mut words = container.command.iter().chain(&container.args).flatten();
    let is_old_mysql = container.image.as_deref().is_some_and(|image| image.contains("mysql:5"));
    if value("PGDATA") == Some(root) {
        Some(true)
    } else {
        (is_old_mysql
            && root == "/var/lib/mysql"
            && !words.any(|word| word.contains("ignore-db-dir")))
        .then_some(false)
    }
}

fn user_without_group(pod: &Pod, container: &Container) -> Option<i64> {
    let of_pod = pod.spec.security_context.as_ref();
    let own = container.security_context.as_ref().and_then(|context| context.run_as_user);
    // An init container often changes the owner.
    let is_arranged = of_pod.is_some_and(|context| context.fs_group.is_some())
        || pod.spec.init_containers.is_some();
    own.or(of_pod.and_then(|context| context.run_as_user)).filter(|user| *user != 0 && !is_arranged)
}
