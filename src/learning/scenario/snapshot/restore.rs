//! Restores a snapshot from the bottom up: first the Pods, on their nodes, and their owners only
//! when they run. The controllers then adopt what they find, and have nothing to change.

use serde_json::{Value, json};

use podlab_apiserver::request::Subresource;
use podlab_cluster::{Cluster, ComponentName, Fault, Input};
use podlab_model::{Kind, Object, ObjectKey};

use super::api::Api;
use super::{PodState, Revision, SavedPod, Snapshot, Workload, dependents};

/// Kinds that admit Pods. They come after the Pods, which may be older than their rules.
const ADMITTING_KINDS: [&str; 4] = [
    "ResourceQuota",
    "LimitRange",
    "ValidatingWebhookConfiguration",
    "MutatingWebhookConfiguration",
];
const POD_SECURITY_LABEL: &str = "pod-security.kubernetes.io/enforce";

/// Seconds in which the controllers catch up with a step.
const CATCH_UP: u64 = 3;
/// Seconds until a restarted component has its lease again.
const TAKE_OVER: u64 = 20;
/// Seconds until a lost node is NotReady and tainted.
const NOTICE_FAULTS: u64 = 65;
/// The most seconds that Pods get to become Ready, and then available.
const START_MAX: u64 = 330;

/// A part of a snapshot that the cluster has not taken.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Refusal {
    /// A JSON pointer into the snapshot.
    pub pointer: String,
    pub message: String,
}

/// A Pod of the snapshot, with what it belongs to.
struct Member<'s> {
    workload: &'s Workload,
    revision: Option<&'s Revision>,
    saved: &'s SavedPod,
    pointer: String,
}

struct Restoration<'s, 'c> {
    snapshot: &'s Snapshot,
    api: Api<'c>,
    refusals: Vec<Refusal>,
}

impl Snapshot {
    /// Goes on after a refusal, and returns them all.
    pub(crate) fn restore(&self, cluster: &mut Cluster) -> Vec<Refusal> {
        if self.is_empty() {
            return Vec::new();
        }

        let members = self.members();
        let mut work = Restoration { snapshot: self, api: Api { cluster }, refusals: Vec::new() };
        work.create_objects();
        work.create_pods(&members, |member| member.saved.node.is_some());
        work.create_history(&members);
        work.wait_for_pods(&members);
        work.inject_faults();

        work.create_pods(&members, |member| member.saved.node.is_none());
        work.delete_pods(&members, |member| !member.is_irreplaceable());
        work.create_admission();
        work.create_revisions();
        work.create_workloads();
        work.delete_pods(&members, |member| member.is_irreplaceable());
        work.link_owners(&members);
        work.refusals
    }

    fn members(&self) -> Vec<Member<'_>> {
        let mut members = Vec::new();
        for (index, workload) in self.workloads.iter().enumerate() {
            let at = format!("/workloads/{index}");
            let revisions = workload.revisions.iter().enumerate();
            let lists = revisions
                .map(|(index, it)| (format!("{at}/revisions/{index}"), Some(it), &it.pods))
                .chain([(at.clone(), None, &workload.pods)]);

            for (at, revision, pods) in lists {
                members.extend(pods.iter().enumerate().map(|(index, saved)| Member {
                    workload,
                    revision,
                    saved,
                    pointer: format!("{at}/pods/{index}"),
                }));
            }
        }
        members
    }
}

impl Member<'_> {
    fn key(&self) -> ObjectKey {
        ObjectKey::new(Kind::Pod, self.workload.namespace(), self.saved.name.as_str())
    }

    /// Whether it is created while no controller or scheduler looks.
    fn is_history(&self) -> bool {
        self.saved.state.has_ended() || self.workload.kind() == "Job"
    }

    /// Whether its controller waits for it to go before it makes another.
    fn is_irreplaceable(&self) -> bool {
        matches!(self.workload.kind(), "StatefulSet" | "DaemonSet")
    }
}

impl Restoration<'_, '_> {
    fn note<T>(&mut self, pointer: &str, result: Result<T, String>) -> Option<T> {
        let refusal = |message| Refusal { pointer: pointer.to_owned(), message };
        result.map_err(|message| self.refusals.push(refusal(message))).ok()
    }

    fn put(&mut self, pointer: &str, object: &Value) -> Option<ObjectKey> {
        let result = self.api.put(object);
        self.note(pointer, result)
    }

    fn create_objects(&mut self) {
        let objects = &self.snapshot.objects;
        for (index, object) in objects.iter().enumerate().filter(|(_, it)| !admits_pods(it)) {
            let mut object = object.clone();
            if let Some(Value::Object(labels)) = object.pointer_mut("/metadata/labels") {
                labels.remove(POD_SECURITY_LABEL);
            }
            self.put(&format!("/objects/{index}"), &object);

            let is_last_of_kind =
                objects.get(index + 1).is_none_or(|it| it["kind"] != object["kind"]);
            if is_last_of_kind && object["kind"] == "CustomResourceDefinition" {
                self.api.wait(CATCH_UP);
            }
        }
        self.api.wait(CATCH_UP);
    }

    fn create_admission(&mut self) {
        for (index, object) in self.snapshot.objects.iter().enumerate() {
            if admits_pods(object) || object["metadata"]["labels"][POD_SECURITY_LABEL].is_string() {
                self.put(&format!("/objects/{index}"), object);
            }
        }
        self.api.wait(CATCH_UP);
    }

    fn create_pods(&mut self, members: &[Member<'_>], is_due: fn(&Member<'_>) -> bool) {
        for member in members.iter().filter(|member| !member.is_history() && is_due(member)) {
            let template = member.workload.template(member.revision);
            let result = template.and_then(|template| self.create_pod(member, template));
            self.note(&member.pointer, result);
        }
    }

    fn create_pod(&mut self, member: &Member<'_>, template: Value) -> Result<(), String> {
        let saved = member.saved;
        let mut pod = member.workload.pod(template, member.revision, saved)?;
        if !saved.state.has_ended() {
            pod["spec"]["nodeName"] = json!(saved.node);
            return self.api.put(&pod).map(drop);
        }

        // The kubelet learns of it only when it has ended, and so does not start it.
        let key = self.api.put(&pod)?;
        self.write_last_status(member)?;
        saved.node.as_ref().map_or(Ok(()), |node| self.api.bind(&key, node))
    }

    fn write_last_status(&mut self, member: &Member<'_>) -> Result<(), String> {
        let Some(pod) = self.api.cluster.object(&member.key()) else { return Ok(()) };
        let status = member.saved.last_status(&pod.to_value(), &self.api.now());
        self.api.patch(&member.key(), Subresource::Status, json!({"status": status}))
    }

    /// Jobs, and Pods that have ended. Neither can be created with its status, so the components
    /// that would run them again are stopped meanwhile.
    fn create_history(&mut self, members: &[Member<'_>]) {
        let workloads = self.snapshot.workloads.iter().enumerate();
        let jobs: Vec<_> = workloads.filter(|(_, workload)| workload.kind() == "Job").collect();
        if jobs.is_empty() && !members.iter().any(Member::is_history) {
            return;
        }

        let components = [ComponentName::KubeControllerManager, ComponentName::KubeScheduler];
        self.inject(components.map(|component| Fault::StopComponent { component, node: None }), 1);

        for (index, job) in jobs {
            let at = format!("/workloads/{index}");
            if self.put(&at, &job.object).is_some() {
                self.write_status(&format!("{at}/object"), &job.object);
            }
        }
        for member in members.iter().filter(|member| member.is_history()) {
            let result = self.create_past_pod(member);
            self.note(&member.pointer, result);
        }

        let starts = components.map(|component| Fault::StartComponent { component, node: None });
        self.inject(starts, TAKE_OVER);

        // The kubelet has reported once that it knows nothing of their containers.
        for member in members.iter().filter(|member| member.saved.state.has_ended()) {
            let result = self.write_last_status(member);
            self.note(&member.pointer, result);
        }
    }

    fn create_past_pod(&mut self, member: &Member<'_>) -> Result<(), String> {
        if member.workload.kind() != "Job" {
            return self.create_pod(member, member.workload.template(member.revision)?);
        }

        // The API server has put the Job's UID into its template.
        let key = self.api.key_of(&member.workload.object)?;
        let job = self.api.cluster.object(&key).ok_or("its Job was refused")?;
        self.create_pod(member, dependents::template_of(&job.to_value()))?;
        self.api.set_owner(&member.key(), &key)
    }

    fn inject(&mut self, faults: impl IntoIterator<Item = Fault>, seconds: u64) {
        for fault in faults {
            self.api.cluster.submit(Input::Fault(fault));
        }
        self.api.wait(seconds);
    }

    /// A Deployment would scale down old Pods that are not available yet.
    fn wait_for_pods(&mut self, members: &[Member<'_>]) {
        let ready = members.iter().filter(|member| member.saved.state == PodState::Ready);
        let mut awaited: Vec<ObjectKey> = ready.map(Member::key).collect();

        for _ in 0..START_MAX / CATCH_UP {
            self.api.wait(CATCH_UP);
            awaited.retain(|key| match self.api.cluster.object(key) {
                Some(Object::Pod(pod)) => !pod.is_ready(),
                _ => false,
            });
            if awaited.is_empty() {
                break;
            }
        }

        let specs = members.iter().map(|member| &member.workload.object["spec"]);
        let longest = specs.filter_map(|spec| spec["minReadySeconds"].as_u64()).max();
        self.api.wait(longest.unwrap_or(0).min(START_MAX) + CATCH_UP);
    }

    fn inject_faults(&mut self) {
        let faults = &self.snapshot.faults;
        for (index, fault) in faults.iter().enumerate() {
            let target = self.api.cluster.preview(fault).map_err(|error| error.to_string());
            self.note(&format!("/faults/{index}"), target);
        }

        if !faults.is_empty() {
            self.inject(faults.iter().cloned(), NOTICE_FAULTS);
        }
    }

    fn delete_pods(&mut self, members: &[Member<'_>], is_due: fn(&Member<'_>) -> bool) {
        for member in members.iter().filter(|member| is_due(member)) {
            let key = member.key();
            if member.saved.state == PodState::Terminating
                && self.api.cluster.object(&key).is_some()
            {
                let result = self.api.delete(&key);
                self.note(&member.pointer, result);
            }
        }
    }

    fn create_revisions(&mut self) {
        for (index, workload) in self.snapshot.workloads.iter().enumerate() {
            for (number, revision) in workload.revisions.iter().enumerate() {
                let result = self.create_revision(workload, revision);
                self.note(&format!("/workloads/{index}/revisions/{number}"), result);
            }
        }
        self.api.wait(CATCH_UP);
    }

    fn create_revision(&mut self, workload: &Workload, revision: &Revision) -> Result<(), String> {
        let object = match workload.kind() {
            "Deployment" => workload.replica_set(revision)?,
            "StatefulSet" | "DaemonSet" => {
                let template = self.api.with_defaults(&workload.template(Some(revision))?)?;
                workload.controller_revision(revision, &template)
            }
            kind => return Err(format!("a {kind} has no revisions; list its Pods under `pods`")),
        };
        self.api.put(&object).map(drop)
    }

    fn create_workloads(&mut self) {
        for (index, workload) in self.snapshot.workloads.iter().enumerate() {
            let exists = match workload.kind() {
                "Job" => true,
                "Pod" => !workload.pods.is_empty(),
                _ => false,
            };
            if !exists {
                self.put(&format!("/workloads/{index}"), &workload.object);
            }
        }
        self.api.wait(CATCH_UP);
    }

    /// Sets the owners that do not adopt by themselves, and then the statuses.
    fn link_owners(&mut self, members: &[Member<'_>]) {
        for member in members {
            let state = member.saved.state;
            let is_orphan = state.has_ended() || state == PodState::Terminating;
            if is_orphan && !matches!(member.workload.kind(), "Job" | "Pod") {
                let result = self.link_pod(member);
                self.note(&member.pointer, result);
            }
        }

        for (pointer, object) in self.snapshot.written_objects() {
            let result = self.link_object(object);
            self.note(&format!("{pointer}/metadata/ownerReferences"), result);
            if object["kind"] != "Job" {
                self.write_status(&pointer, object);
            }
        }
    }

    fn link_pod(&mut self, member: &Member<'_>) -> Result<(), String> {
        let workload = member.workload;
        let owner = match member.revision.filter(|_| workload.kind() == "Deployment") {
            Some(revision) => {
                let name = workload.revision_name(revision);
                ObjectKey::new(Kind::ReplicaSet, workload.namespace(), name)
            }
            None => self.api.key_of(&workload.object)?,
        };
        self.api.set_owner(&member.key(), &owner)
    }

    fn link_object(&mut self, object: &Value) -> Result<(), String> {
        let metadata = &object["metadata"];
        let Some(reference) = metadata["ownerReferences"].get(0) else { return Ok(()) };
        let owner = self.api.key_of(&json!({
            "apiVersion": reference["apiVersion"],
            "kind": reference["kind"],
            "metadata": {"name": reference["name"], "namespace": metadata["namespace"]},
        }))?;

        let key = self.api.key_of(object)?;
        self.api.set_owner(&key, &owner)?;
        if owner.kind == Kind::CronJob && object["status"]["conditions"].is_null() {
            self.list_as_active(&key, &owner)?;
        }
        Ok(())
    }

    /// A CronJob does not count a running Job that is missing from its status.
    fn list_as_active(&mut self, job: &ObjectKey, owner: &ObjectKey) -> Result<(), String> {
        let cluster = &self.api.cluster;
        let Some((found, cron_job)) = cluster.object(job).zip(cluster.object(owner)) else {
            return Ok(());
        };

        let mut active =
            cron_job.to_value()["status"]["active"].as_array().cloned().unwrap_or_default();
        active.push(json!({
            "apiVersion": "batch/v1",
            "kind": "Job",
            "namespace": found.namespace(),
            "name": found.name(),
            "uid": found.meta().uid,
        }));
        self.api.patch(owner, Subresource::Status, json!({"status": {"active": active}}))
    }

    fn write_status(&mut self, pointer: &str, object: &Value) {
        let Ok(key) = self.api.key_of(object) else { return };
        let has_subresource = key.kind.info().subresources.contains(&"status");
        if !object["status"].is_object()
            || !has_subresource
            || self.api.cluster.object(&key).is_none()
        {
            return;
        }

        let status = dated(key.kind, object["status"].clone(), &self.api.now());
        let result = self.api.patch(&key, Subresource::Status, json!({"status": status}));
        self.note(&format!("{pointer}/status"), result);
    }
}

fn admits_pods(object: &Value) -> bool {
    ADMITTING_KINDS.iter().any(|kind| object["kind"] == *kind)
}

/// A snapshot has no times, because the clock of its cluster was another.
fn dated(kind: Kind, mut status: Value, now: &Value) -> Value {
    let own_field = match kind {
        Kind::Deployment => "lastUpdateTime",
        Kind::Job => "lastProbeTime",
        _ => return status,
    };

    let mut is_complete = false;
    let conditions = status.get_mut("conditions").and_then(Value::as_array_mut);
    for condition in conditions.into_iter().flatten().filter(|it| it.is_object()) {
        condition[own_field] = now.clone();
        condition["lastTransitionTime"] = now.clone();
        is_complete |= condition["type"] == "Complete";
    }

    if kind == Kind::Job {
        status["startTime"] = now.clone();
    }
    if is_complete {
        status["completionTime"] = now.clone();
    }
    status
}
