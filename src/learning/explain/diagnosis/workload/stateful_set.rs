//! StatefulSets: the ordinal that the others wait for, and Pods that keep an old template.

use std::ops::Range;
use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_controllers::stateful_set::identity;
use podlab_engine::SortedMap;
use podlab_kubectl::words::quoted;
use podlab_model::apps::{StatefulSet, StatefulSetSpec};
use podlab_model::core::Service;
use podlab_model::{Kind, Object, ObjectKey, Pod};
use serde_json::json;

use super::controller::{self, Wanted};
use super::pods::{self, Pods, count};
use super::stale_cache;
use crate::diagnosis::any_object::near_note;
use crate::diagnosis::lookup::{kubectl, near_miss, pod_key, read};
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Field, Health, Remedy};

findings! {
    enum Finding {
        "stateful-set-waits" => Waits { pod: ObjectKey, later: usize },
        "stateful-set-old-pod-stuck" => OldPodStuck { pod: ObjectKey },
        "stateful-set-delete-pod" => DeletePod { pod: ObjectKey },
        "stateful-set-undo" => Undo {},
        "stateful-set-updating" => Updating { object: ObjectKey, old: usize },
        "stateful-set-partition" => Partition { object: ObjectKey, partition: i32, old: usize },
        "stateful-set-lower-partition" => LowerPartition {},
        "stateful-set-no-service" => NoService { object: ObjectKey, service: ObjectKey },
        "stateful-set-service-not-headless" => ServiceNotHeadless { service: ObjectKey },
        "stateful-set-create-service" => CreateService { service: ObjectKey },
        "stateful-set-name-service" => NameService { service: ObjectKey },
    }
}

struct Set<'a> {
    cluster: &'a Cluster,
    object: &'a Object,
    set: &'a StatefulSet,
    spec: &'a StatefulSetSpec,
    pods: Pods,
    by_ordinal: SortedMap<i32, Arc<Pod>>,
}

pub(super) fn examine(cluster: &Cluster, object: &Object, set: &StatefulSet) -> Verdict {
    let Some(spec) = &set.spec else { return pods::scaled_to_zero(object) };
    let pods = Pods::of(cluster, object);
    let numbered =
        pods.0.iter().filter_map(|pod| Some((identity::ordinal(set, pod)?, Arc::clone(pod))));
    let by_ordinal = numbered.collect();
    Set { cluster, object, set, spec, pods, by_ordinal }.examine()
}

impl Set<'_> {
    fn ordinals(&self) -> Range<i32> {
        let start = self.spec.ordinals.as_ref().and_then(|it| it.start).unwrap_or(0);
        start..start.saturating_add(self.spec.replicas.unwrap_or(1))
    }

    fn partition(&self) -> i32 {
        let strategy = self.spec.update_strategy.as_ref();
        strategy.and_then(|it| it.rolling_update.as_ref()?.partition).unwrap_or(0)
    }

    fn is_held_by_partition(&self, pod: &Pod) -> bool {
        let end = self.ordinals().start.saturating_add(self.partition());
        identity::ordinal(self.set, pod).is_some_and(|ordinal| ordinal < end)
    }

    fn is_old(&self, pod: &Pod) -> bool {
        let newest = self.set.status.as_ref().and_then(|it| it.update_revision.as_deref());
        newest.is_some_and(|newest| identity::revision(pod) != newest)
    }

    fn examine(&self) -> Verdict {
        let Self { cluster, object, pods, .. } = self;
        let wanted = self.ordinals().len();
        if wanted == 0 && pods.active() == 0 {
            return pods::scaled_to_zero(object);
        }

        let blocking = self.ordinals().find(|ordinal| {
            !self.by_ordinal.get(ordinal).is_some_and(|pod| pods::works(cluster, pod))
        });
        let observed = self.set.status.as_ref().and_then(|status| status.observed_generation);
        if blocking.is_none() && pods.0.len() == wanted && observed >= self.set.metadata.generation
        {
            return self.with_all_pods_ready();
        }

        let symptom = pods::short(cluster, object, pods, wanted);
        if let Some(verdict) = stale_cache::examine(cluster, object, pods, &symptom) {
            return verdict;
        }
        let pod = blocking.and_then(|ordinal| self.by_ordinal.get(&ordinal));
        if let Some(pod) = pod.or(pods.terminating().filter(|_| blocking.is_none())) {
            return self.waits_for(pod, symptom);
        }

        let missing = blocking.map(|ordinal| self.missing(ordinal)).unwrap_or_default();
        controller::obstacle(cluster, object, &symptom, missing).unwrap_or(symptom)
    }

    fn missing(&self, ordinal: i32) -> Wanted {
        let pod = identity::pod(self.set, ordinal, &self.spec.template, "preview");
        let claims = identity::claims(self.set, ordinal).into_iter().map(Object::from);
        let absent = claims.filter(|claim| self.cluster.object(&claim.key()).is_none());
        Wanted {
            objects: absent.take(1).chain([pod.into()]).collect(),
            count: self.ordinals().len().saturating_sub(self.pods.active()),
        }
    }

    fn waits_for(&self, pod: &Pod, symptom: Verdict) -> Verdict {
        let key = pod_key(pod);
        let is_ordered = self.spec.pod_management_policy.as_deref() != Some("Parallel");
        let delete = kubectl("delete", &key);

        // The update that would repair it waits for it to be ready first.
        let is_lost = self.cluster.node(pod.node_name()).is_some_and(|node| !node.is_on);
        let is_stuck = pod.is_active()
            && !is_lost
            && self.is_old(pod)
            && pods::is_in_trouble(self.cluster, pod);
        if is_stuck && is_ordered && !self.is_held_by_partition(pod) {
            return controller::unwell(&symptom)
                .then(key.clone(), Finding::OldPodStuck { pod: key.clone() })
                .remedy(Remedy::commands(Finding::DeletePod { pod: key }, delete));
        }

        let later = count(self.ordinals().end.saturating_sub(self.ordinals().start))
            .saturating_sub(self.pods.0.len());
        let mut verdict = symptom;
        if is_ordered && later > 0 {
            verdict = verdict.then(self.object.key(), Finding::Waits { pod: key.clone(), later });
        }

        let older_works =
            self.pods.0.iter().any(|it| self.is_old(it) && pods::works(self.cluster, it));
        if older_works
            && pod.is_active()
            && !self.is_old(pod)
            && pods::is_in_trouble(self.cluster, pod)
        {
            let commands = format!("{}\n{delete}", kubectl("rollout undo", &self.object.key()));
            verdict = verdict.remedy(Remedy::commands(Finding::Undo {}, commands));
        }
        verdict.because_of(key)
    }

    fn with_all_pods_ready(&self) -> Verdict {
        let Self { cluster, object, .. } = self;
        let key = object.key();
        let old = self.pods.only(&|pod| self.is_old(pod));
        if old.0.is_empty() {
            // Many StatefulSets never need the names of their Pods.
            let verdict = pods::all_ready(cluster, object, &self.pods, self.pods.0.len());
            let nameless = self.service_fault().filter(|_| verdict.health == Health::Healthy);
            return nameless.map_or(verdict, Verdict::minor);
        }

        let strategy = self.spec.update_strategy.as_ref().and_then(|it| it.type_.as_deref());
        if strategy == Some("OnDelete") {
            return pods::kept_until_deleted(object, &old);
        }
        if !old.0.iter().all(|pod| self.is_held_by_partition(pod)) {
            let symptom = Verdict::progressing(Finding::Updating { object: key, old: old.0.len() });
            return controller::obstacle(cluster, object, &symptom, Wanted::default())
                .unwrap_or(symptom);
        }

        // A partition that lets some Pods through is a canary, as it is meant to be.
        let field = Field::new(&key, "/spec/updateStrategy/rollingUpdate/partition");
        let finding =
            Finding::Partition { object: key, partition: self.partition(), old: old.0.len() };
        if old.0.len() < self.pods.0.len() {
            return Verdict::healthy(finding);
        }
        let remedy = Remedy::set(Finding::LowerPartition {}, cluster, &field, json!(0));
        Verdict::unwell(finding).at_field(field).remedy(remedy)
    }

    /// The Pods have their DNS names from a headless Service.
    fn service_fault(&self) -> Option<Verdict> {
        let cluster = self.cluster;
        let name = self.spec.service_name.as_deref().filter(|name| !name.is_empty())?;
        let service = ObjectKey::new(Kind::Service, self.object.namespace(), name);
        if let Some(found) = read::<Service>(cluster, &service.namespace, name) {
            let is_headless = found.spec.as_ref()?.cluster_ip.as_deref() == Some("None");
            let verdict = pods::all_ready(cluster, self.object, &self.pods, self.pods.0.len());
            return (!is_headless).then(|| verdict.note(Finding::ServiceNotHeadless { service }));
        }

        let field = Field::new(&self.object.key(), "/spec/serviceName");
        let finding = Finding::NoService { object: self.object.key(), service: service.clone() };
        let deletion = Culprit::deletion(cluster, &service);
        let meant = near_miss(cluster, &service).filter(|it| it.namespace == service.namespace);
        let remedy = match meant.filter(|_| deletion.is_none()) {
            Some(service) => {
                let name = json!(*service.name);
                Remedy::set(Finding::NameService { service }, cluster, &field, name)
            }
            None => self.headless_service(&service),
        };

        let verdict = Verdict::unwell(finding).note_if(near_note(cluster, &service)).remedy(remedy);
        Some(verdict.rooted_in(deletion.unwrap_or(Culprit::Field(field))).minor())
    }

    fn headless_service(&self, service: &ObjectKey) -> Remedy {
        let manifest = json!({
            "apiVersion": "v1",
            "kind": "Service",
            "metadata": {"name": *service.name, "namespace": *service.namespace},
            "spec": {"clusterIP": "None", "selector": self.spec.selector.match_labels},
        });
        let command = format!("echo {} | kubectl create -f -", quoted(&manifest.to_string()));
        Remedy::commands(Finding::CreateService { service: service.clone() }, command)
    }
}
