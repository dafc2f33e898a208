//! A row of the picture: a workload with its Pods, or a Pod that has no controller.

use std::sync::Arc;

use serde::Serialize;

use podlab_controllers::RolloutStatus;
use podlab_engine::{FastMap, Sort};
use podlab_model::apps::ReplicaSet;
use podlab_model::autoscaling::HorizontalPodAutoscaler;
use podlab_model::core::{Event, PodSpec, PodTemplateSpec};
use podlab_model::selector::Labels;
use podlab_model::{Kind, Meta, Object, Pod, Resource, well_known};

use crate::attachment::{self, Attachment};
use crate::call::{self, Call};
use crate::census::Row;
use crate::claim::{self, Claim};
use crate::gate::{self, Gate};
use crate::mark::{Id, Mark, Spread};
use crate::pod::{self, Hindrance, PodCard};
use crate::source::Source;
use crate::warning;

/// Owners come before what they own.
const KINDS: [Kind; 7] = [
    Kind::Deployment,
    Kind::StatefulSet,
    Kind::DaemonSet,
    Kind::CronJob,
    Kind::ReplicationController,
    Kind::ReplicaSet,
    Kind::Job,
];
/// With more Pods than this in a workload, or in the cluster, they are only counted.
const CARDS_MAX: usize = 48;
const CLUSTER_CARDS_MAX: usize = 600;
/// So many of the Pods that are only counted still get a card, if they are not well.
const SAMPLES_MAX: usize = 1;

#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Workload {
    pub id: Id,
    pub mark: Mark,
    pub is_subject: bool,
    pub progress: Progress,
    /// The object that has made it, if that has no row: `Website blog`.
    pub owner: Option<String>,
    /// Why a Job has failed, such as `BackoffLimitExceeded`.
    pub failure: Option<String>,
    /// Those of its Pods, as `key=value`.
    pub labels: Vec<String>,
    pub spread: Spread,
    /// The oldest first. If there are many, only a few that need attention.
    pub pods: Vec<PodCard>,
    /// Its ReplicaSets, the newest first, while several of them have Pods.
    pub sets: Vec<Set>,
    /// The Pods that it asks for, and that do not exist.
    pub missing: u32,
    /// Why they do not.
    pub denial: Option<Denial>,
    pub autoscaler: Option<Autoscaler>,
    pub attachments: Vec<Attachment>,
    /// The names of its volumes of the type `emptyDir`.
    pub empty_dirs: Vec<String>,
    /// Empty unless the options ask for them.
    pub calls: Vec<Call>,
    pub gates: Vec<Gate>,
    pub claims: Vec<Claim>,
}

/// How far a workload is from what it asks for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Progress {
    Ready {
        ready: u32,
        wanted: u32,
    },
    Done {
        done: u32,
        wanted: u32,
        has_failed: bool,
    },
    Schedule(String),
    /// A Pod without a controller.
    Single,
    Veiled,
}

#[derive(Clone, Debug, Serialize)]
pub struct Set {
    pub id: Id,
    pub hash: String,
    /// The image that tells it from the other sets, if one does.
    pub image: Option<String>,
    pub spread: Spread,
    pub wanted: u32,
}

/// Why the API server has refused to create a Pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Denial {
    Quota,
    /// A quota counts a request or a limit that the Pod does not state.
    Unstated,
    LimitRange,
    PodSecurity,
    Webhook,
    NoServiceAccount,
    Other,
}

#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Autoscaler {
    pub id: Id,
    pub min: i32,
    pub max: i32,
    /// The utilisation that it measures, and the one that it aims at, in percent.
    pub current: Option<i32>,
    pub target: Option<i32>,
    /// Why it measures nothing.
    pub blindness: Option<Blindness>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Blindness {
    NoMetrics,
    /// A utilisation is a share of a request, which a container lacks.
    NoRequest,
}

/// A workload and its Pods, before it is decided whether it gets a row.
pub(crate) struct Family<'a> {
    pub(crate) head: &'a Object,
    pub(crate) pods: Vec<&'a Object>,
    pub(crate) spread: Spread,
    pub(crate) is_subject: bool,
    /// The Pods that neither have ended nor are deleted.
    active: u32,
    ready: u32,
}

/// The workloads of a namespace by name, and then the Pods that have none.
pub(crate) fn families<'a>(source: &Source<'a>, namespace: &str) -> Vec<Family<'a>> {
    let mut families = Vec::new();
    // A ReplicaSet or a Job stands for the family of its owner.
    let mut by_uid: FastMap<&str, usize> = FastMap::default();
    // The same by the number that an owner has in the census.
    let mut by_owner: FastMap<usize, usize> = FastMap::default();

    for object in KINDS.into_iter().flat_map(|kind| source.objects(kind, namespace)) {
        let of_owner = object.controller().and_then(|owner| by_uid.get(owner.uid.as_str()));
        let index = of_owner.copied().unwrap_or_else(|| {
            families.push(Family::new(source, object));
            families.len() - 1
        });
        by_uid.insert(object.uid(), index);
        by_owner.extend(source.census.owners.get_index_of(object.uid()).map(|it| (it, index)));
        families[index].is_subject |=
            source.options.is_subject(object.kind(), namespace, object.name());
    }

    // Pods are told apart by their addresses, so that the others need not be read.
    let named =
        source.options.named().filter(|it| it.kind == Kind::Pod && *it.namespace == *namespace);
    let subjects: Vec<&Object> =
        named.filter_map(|it| source.find(Kind::Pod, namespace, &it.name)).collect();

    for (object, row) in source.counted_pods(namespace) {
        let index = match row.owner.and_then(|owner| by_owner.get(&owner)) {
            Some(index) => *index,
            None if Pod::of(object).is_some_and(|it| pod::is_control_plane(it)) => continue,
            None => {
                families.push(Family::new(source, object));
                families.len() - 1
            }
        };
        families[index].adopt(source, object, row);
        families[index].is_subject |= subjects.iter().any(|it| std::ptr::eq(*it, object));
    }

    families.stable_sort_by_key(|family| (family.head.kind() == Kind::Pod, family.head.name()));
    families
}

impl<'a> Family<'a> {
    fn new(source: &Source<'_>, head: &'a Object) -> Self {
        let spread = Spread::over(source.seating.count());
        Self { head, pods: Vec::new(), spread, is_subject: false, active: 0, ready: 0 }
    }

    fn adopt(&mut self, source: &Source<'_>, object: &'a Object, row: &Row) {
        let place = source.seating.place_of(row);
        self.spread.count(place.lane, place.mark(row.mark, row.has_ended));
        self.pods.push(object);
        if row.is_active {
            self.active += 1;
            self.ready += u32::from(row.mark == Mark::Ready);
        }
    }

    pub(crate) fn mark(&self) -> Mark {
        let worst = self.spread.all.worst.unwrap_or(Mark::Ready);
        match self.progress() {
            Progress::Done { has_failed: true, .. } => Mark::Broken,
            // The failed attempts of a Job that is done no longer matter.
            Progress::Done { done, wanted, .. } if done >= wanted => Mark::Done,
            _ if self.missing() > 0 => worst.max(Mark::Missing),
            _ => worst,
        }
    }

    pub(crate) fn unready(&self) -> u32 {
        match self.progress() {
            Progress::Ready { ready, wanted } => wanted.saturating_sub(ready),
            _ => 0,
        }
    }

    fn missing(&self) -> u32 {
        match self.progress() {
            Progress::Ready { wanted, .. } => wanted.saturating_sub(self.active),
            _ => 0,
        }
    }

    fn progress(&self) -> Progress {
        let replicas = match self.head {
            Object::Deployment(it) => it.spec.as_ref().and_then(|spec| spec.replicas),
            Object::StatefulSet(it) => it.spec.as_ref().and_then(|spec| spec.replicas),
            Object::ReplicaSet(it) => it.spec.as_ref().and_then(|spec| spec.replicas),
            Object::ReplicationController(it) => it.spec.as_ref().and_then(|spec| spec.replicas),
            // It wants no Pod on a node that is not ready, but keeps the one that is there.
            Object::DaemonSet(it) => {
                let desired = count(it.status.as_ref().map(|it| it.desired_number_scheduled));
                return Progress::Ready { ready: self.ready, wanted: desired.max(self.active) };
            }
            Object::CronJob(it) => return Progress::Schedule(it.spec.schedule.clone()),
            Object::Job(job) => {
                let status = job.status.as_ref();
                let mut conditions =
                    status.into_iter().flat_map(|it| it.conditions.iter().flatten());
                return Progress::Done {
                    done: count(status.and_then(|status| status.succeeded)),
                    wanted: count(job.spec.as_ref().and_then(|spec| spec.completions)).max(1),
                    has_failed: conditions.any(|it| it.type_ == "Failed" && it.status == "True"),
                };
            }
            _ => return Progress::Single,
        };
        Progress::Ready { ready: self.ready, wanted: count(replicas) }
    }

    fn template(&self) -> Option<&'a PodTemplateSpec> {
        match self.head {
            Object::Deployment(it) => Some(&it.spec.as_ref()?.template),
            Object::StatefulSet(it) => Some(&it.spec.as_ref()?.template),
            Object::DaemonSet(it) => Some(&it.spec.as_ref()?.template),
            Object::Job(it) => Some(&it.spec.as_ref()?.template),
            Object::CronJob(it) => Some(&it.spec.job_template.spec.as_ref()?.template),
            Object::ReplicaSet(it) => it.spec.as_ref()?.template.as_ref(),
            Object::ReplicationController(it) => it.spec.as_ref()?.template.as_ref(),
            _ => None,
        }
    }

    /// The labels that its next Pod would have.
    pub(crate) fn labels(&self) -> &'a Labels {
        let template = self.template().and_then(|template| template.metadata.as_ref());
        template.map_or_else(|| self.head.label_map(), Meta::label_map)
    }

    fn pod_spec(&self) -> Option<&'a PodSpec> {
        match self.head {
            Object::Pod(pod) => Some(&pod.spec),
            _ => self.template()?.spec.as_ref(),
        }
    }

    /// The Pods that get a card, the oldest first.
    pub(crate) fn carded(&self, source: &Source<'_>) -> Vec<&'a Arc<Pod>> {
        let pods = self.pods.iter().copied();
        let is_few =
            self.pods.len() <= CARDS_MAX && (source.list)(Kind::Pod).len() <= CLUSTER_CARDS_MAX;

        let mut carded: Vec<&Arc<Pod>> = if is_few {
            pods.filter_map(Pod::of).collect()
        } else {
            let worst = self.spread.all.worst.filter(|mark| !mark.is_well());
            let samples = pods.filter_map(Pod::of).take_while(|_| worst.is_some());
            samples
                .filter(|pod| Some(pod::place(source, pod).1) == worst)
                .take(SAMPLES_MAX)
                .collect()
        };
        carded.stable_sort_by_key(|pod| pod.metadata.created_at());
        carded
    }

    fn denial(&self, source: &Source<'_>) -> Option<Denial> {
        let message = self.denial_message(source)?;
        Some(Denial::of(&message)).filter(|denial| {
            *denial != Denial::Quota
                || crate::quota::still_refuses(source, self.head.namespace(), &message)
        })
    }

    /// What the API server said when it last refused a Pod that is still missing.
    pub(crate) fn denial_message(&self, source: &Source<'_>) -> Option<String> {
        let is_idle_job = self.pods.is_empty() && self.head.kind() == Kind::Job;
        if self.missing() == 0 && !is_idle_job {
            return None;
        }

        let key = self.head.key();
        if key.kind == Kind::Deployment {
            return match source.cluster.rollout_status(&key)? {
                RolloutStatus::CreateFailed(message) => Some(message),
                _ => None,
            };
        }

        // The other controllers say it only in Events.
        let events = source.cluster.events_about(&key).into_iter();
        let is_creation =
            |event: &Arc<Event>| event.reason.as_deref().is_some_and(|it| it.ends_with("Create"));
        let last = events.filter(is_creation).max_by_key(|event| event.metadata.revision())?;
        last.message.clone().filter(|_| last.reason.as_deref() == Some("FailedCreate"))
    }
}

fn count(number: Option<i32>) -> u32 {
    number.unwrap_or(0).unsigned_abs()
}

impl Workload {
    pub(crate) fn of(source: &Source<'_>, family: &Family<'_>) -> Self {
        let id = Id::of(family.head);
        let carded = family.carded(source);
        let sets = sets(source, family, &carded);
        let claims = claim::of_pods(source, &carded);
        let attachments = family.pod_spec().map_or_else(Vec::new, |spec| {
            attachment::all(source, &id.namespace, spec, family.labels())
        });

        let card = |pod: &&Arc<Pod>| {
            let mut card = PodCard::of(source, pod);
            let owner = pod.metadata.controller();
            card.set = sets.iter().position(|set| owner.is_some_and(|it| *it.name == *set.id.name));
            if pod.phase() == "Pending" && card.hindrance.is_none() {
                card.hindrance = lack(&card, &claims, &attachments);
            }
            card.hindrance = warning::hindrance(source, pod, &card).or(card.hindrance);
            card
        };

        let labels = family.labels().iter().filter(|(key, _)| !is_generated(key));
        let owner =
            family.head.meta().owner_references.iter().flatten().find(|it| it.kind != "Node");
        let volumes = family.pod_spec().into_iter().flat_map(|it| it.volumes.iter().flatten());
        Self {
            owner: owner.map(|owner| format!("{} {}", owner.kind, owner.name)),
            failure: failure(family.head),
            empty_dirs: volumes
                .filter(|it| it.empty_dir.is_some())
                .map(|it| it.name.clone())
                .collect(),
            mark: family.mark(),
            is_subject: family.is_subject,
            progress: family.progress(),
            labels: labels.map(|(key, value)| format!("{key}={value}")).collect(),
            spread: family.spread.clone(),
            pods: carded.iter().map(card).collect(),
            missing: family.missing(),
            denial: family.denial(source),
            autoscaler: Autoscaler::of(source, &id),
            calls: call::all(source, &id.namespace, &carded),
            gates: gate::all(source, &id.namespace, family.labels()),
            id,
            sets,
            attachments,
            claims,
        }
    }

    /// Whether each of its Pods has a card.
    #[must_use]
    pub fn has_all_cards(&self) -> bool {
        self.pods.len() == self.spread.all.count as usize
    }
}

fn failure(head: &Object) -> Option<String> {
    let Object::Job(job) = head else { return None };
    let mut conditions = job.status.as_ref()?.conditions.iter().flatten();
    conditions.find(|it| it.type_ == "Failed" && it.status == "True")?.reason.clone()
}

fn is_generated(label: &str) -> bool {
    label.ends_with("controller-uid")
        || label.ends_with("job-name")
        || label == well_known::POD_TEMPLATE_HASH_LABEL
}

fn lack(card: &PodCard, claims: &[Claim], attachments: &[Attachment]) -> Option<Hindrance> {
    let mut mounts = claims.iter().flat_map(|claim| &claim.mounts);
    if mounts.any(|mount| mount.pod == card.id && mount.fault.is_some()) {
        return Some(Hindrance::LacksDisk);
    }
    attachments.iter().any(Attachment::is_missing).then_some(Hindrance::LacksConfig)
}

fn sets(source: &Source<'_>, family: &Family<'_>, pods: &[&Arc<Pod>]) -> Vec<Set> {
    if family.head.kind() != Kind::Deployment || pods.len() < family.pods.len() {
        return Vec::new();
    }

    let owns = |set: &&Arc<ReplicaSet>| {
        let mut owners = pods.iter().filter_map(|pod| pod.metadata.controller());
        owners.any(|owner| owner.uid == set.metadata.uid())
    };
    let mut sets: Vec<_> = source.all::<ReplicaSet>(family.head.namespace()).filter(owns).collect();
    if sets.len() < 2 {
        return Vec::new();
    }

    sets.stable_sort_by_key(|set| {
        let revision = set.metadata.annotation(well_known::REVISION_ANNOTATION);
        std::cmp::Reverse(revision.and_then(|revision| revision.parse::<u64>().ok()))
    });
    let set = |set: &Arc<ReplicaSet>| {
        let meta = &set.metadata;
        let mut spread = Spread::over(source.seating.count());
        for pod in pods
            .iter()
            .filter(|pod| pod.metadata.controller().is_some_and(|it| it.uid == meta.uid()))
        {
            let (lane, mark) = pod::place(source, pod);
            spread.count(lane, mark);
        }
        let differs = |image: &&str| sets.iter().any(|other| images(other).all(|it| it != *image));
        Set {
            image: images(set).find(differs).map(str::to_owned),
            spread,
            id: Id::new(Kind::ReplicaSet, meta.namespace(), meta.name()),
            hash: meta.label(well_known::POD_TEMPLATE_HASH_LABEL).unwrap_or(meta.name()).to_owned(),
            wanted: count(set.spec.as_ref().and_then(|spec| spec.replicas)),
        }
    };
    sets.iter().copied().map(set).collect()
}

fn images(set: &ReplicaSet) -> impl Iterator<Item = &str> {
    let spec = set.spec.as_ref().and_then(|spec| spec.template.as_ref()?.spec.as_ref());
    spec.into_iter().flat_map(|spec| &spec.containers).filter_map(|it| it.image.as_deref())
}

impl Denial {
    /// The messages are those of Kubernetes' admission plugins.
    #[must_use]
    pub fn of(message: &str) -> Self {
        let known = [
            ("exceeded quota", Self::Quota),
            ("failed quota", Self::Unstated),
            (" usage per ", Self::LimitRange),
            ("violates PodSecurity", Self::PodSecurity),
            ("webhook", Self::Webhook),
            ("service account", Self::NoServiceAccount),
        ];
        known.into_iter().find(|(words, _)| message.contains(words)).map_or(Self::Other, |it| it.1)
    }
}

impl Autoscaler {
    fn of(source: &Source<'_>, workload: &Id) -> Option<Self> {
        source.all::<HorizontalPodAutoscaler>(&workload.namespace).find_map(|autoscaler| {
            let spec = &autoscaler.spec;
            let target = &spec.scale_target_ref;
            if target.kind != workload.kind.name() || *target.name != *workload.name {
                return None;
            }

            let measured =
                autoscaler.status.iter().flat_map(|it| it.current_metrics.iter().flatten());
            let mut measured = measured.filter_map(|metric| metric.resource.as_ref());
            let mut aimed = spec.metrics.iter().flatten().filter_map(|it| it.resource.as_ref());
            let name = autoscaler.metadata.name();
            let mut conditions =
                autoscaler.status.iter().flat_map(|it| it.conditions.iter().flatten());
            let failed = conditions.find(|it| {
                it.type_ == "ScalingActive"
                    && it.reason.as_deref() == Some("FailedGetResourceMetric")
            });
            let blindness = failed.and_then(|it| it.message.as_deref()).map(|message| {
                if message.contains("missing request") {
                    Blindness::NoRequest
                } else {
                    Blindness::NoMetrics
                }
            });
            Some(Self {
                id: Id::new(Kind::HorizontalPodAutoscaler, &workload.namespace, name),
                min: spec.min_replicas.unwrap_or(1),
                max: spec.max_replicas,
                blindness,
                current: measured.next().and_then(|metric| metric.current.average_utilization),
                target: aimed.next().and_then(|metric| metric.target.average_utilization),
            })
        })
    }
}
