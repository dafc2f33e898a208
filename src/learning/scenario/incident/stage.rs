//! Installs an application with mistakes in copies of a cluster, to see whether its users notice
//! them and whether undoing them cures it.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use podlab_cluster::workstation::ScriptInput;
use podlab_cluster::{Cluster, Input};
use podlab_engine::{SimDuration, SimTime, SortedSet};
use podlab_model::core::PersistentVolumeClaim;
use podlab_model::time::sim_time;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod};

use super::IncidentError;
use super::application::{Application, Journey};
use super::machines::Deed;
use super::operator::{Mistake, Operator};
use super::site::edited;
use crate::draw::finish;
use crate::script::AS_ADMINISTRATOR;

pub(super) const WORKLOADS: [Kind; 3] = [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet];
/// An application starts within this time.
const START_TIME: SimDuration = SimDuration::from_secs(30);
/// A mistake has had this long when the learner arrives. A node is NotReady after 50 seconds, and a
/// liveness probe with the default settings kills after 30.
const AGE: SimDuration = SimDuration::from_secs(60);
/// Users are judged by their requests in this time.
const WINDOW: SimDuration = SimDuration::from_secs(10);
/// A Pod is unwell for this long after one of its containers has ended.
const RESTART_MEMORY: SimDuration = SimDuration::from_secs(30);
/// After the files are deployed again, Pods that have not recovered in this time are replaced.
pub(super) const RECOVERY_TIME: SimDuration = SimDuration::from_secs(25);
/// Longer than the back-off of a controller whose Pods were refused since the installation.
const CURE_TIME: SimDuration = SimDuration::from_secs(100);
const STEP: SimDuration = SimDuration::from_secs(1);

/// A cluster on which the application is not installed yet.
pub struct Stage<'a> {
    pub(super) application: &'a Application,
    /// Those that work in the healthy application.
    pub(super) journeys: Vec<&'a Journey>,
    empty: Cluster,
    /// The workloads of the platform, and those of the application that never work.
    ignored: SortedSet<ObjectKey>,
}

/// What is reported to the learner.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Symptom {
    /// Most requests of the client with this name fail.
    Journey(String),
    /// Users notice nothing yet, but the monitoring does.
    Workload(ObjectKey),
}

/// Something that happens before the learner arrives.
pub(super) struct PastDeed {
    pub(super) ago: SimDuration,
    pub(super) deed: Deed,
}

pub(super) struct Cure {
    /// What is done once the files are corrected.
    pub(super) deeds: Vec<Deed>,
    /// The command that replaces the Pods, if they do not recover by themselves.
    pub(super) restart: Option<String>,
    pub(super) cluster: Cluster,
}

impl<'a> Stage<'a> {
    /// # Errors
    /// When its cluster cannot be built, or the application does not work as it is.
    pub fn new(application: &'a Application) -> Result<Self, IncidentError> {
        let journeys: Vec<&Journey> = application.journeys.iter().collect();
        let mut spec = empty_spec(application, &journeys);
        spec["title"] = json!("");
        spec["steps"] = json!([{"say": ""}]);

        let scenario = finish("stage", &spec);
        let refused = |error: String| IncidentError::NotInstalled(error);
        let mut empty = scenario.boot(1).map_err(|error| refused(error.to_string()))?;
        if let Some(refusal) = scenario.settle(&mut empty) {
            return Err(refused(refusal));
        }

        let ignored = all_workloads(&empty).map(|it| it.key()).collect();
        let mut stage = Self { application, journeys, empty, ignored };
        if !application.is_proved {
            let healthy = stage.install(&[]).map_err(refused)?;
            stage.journeys.retain(|journey| lost(&healthy, journey).is_some_and(|lost| lost == 0));
            let unwell: Vec<_> = stage.unwell_workloads(&healthy).collect();
            stage.ignored.extend(unwell);
            stage.workloads(&healthy).next().ok_or(IncidentError::NothingWorks)?;
        }
        Ok(stage)
    }

    /// The cluster as a learner would find it.
    ///
    /// # Errors
    /// With the output of a command that has failed.
    pub fn install(&self, mistakes: &[&Mistake]) -> Result<Cluster, String> {
        let mut cluster = self.empty.clone();
        write(&mut cluster, &self.files(mistakes))?;

        let past = self.past(mistakes);
        let arrival = cluster.now() + past[0].ago;
        for PastDeed { ago, deed } in &past {
            cluster.run_until(arrival.saturating_sub(*ago).max(cluster.now()));
            perform(&mut cluster, deed)?;
        }
        cluster.run_until(arrival.max(cluster.now()));
        Ok(cluster)
    }

    /// Deploys a mistake over the application that runs; `None` if that fails.
    pub(super) fn upgrade(&self, running: &Cluster, mistake: &Mistake) -> Option<Cluster> {
        let mut cluster = running.clone();
        write(&mut cluster, &self.files(&[mistake])).ok()?;
        perform(&mut cluster, &Deed::Script(self.application.deploy_command())).ok()?;
        Some(cluster)
    }

    /// `None` if nobody would notice the mistakes, or if deploying them fails and so gives them away.
    #[must_use]
    pub(crate) fn break_with(&self, mistakes: &[&Mistake]) -> Option<(Cluster, Symptom)> {
        let cluster = self.install(mistakes).ok()?;
        let symptom = self.symptom(&cluster)?;
        Some((cluster, symptom))
    }

    #[must_use]
    pub fn symptom(&self, cluster: &Cluster) -> Option<Symptom> {
        let fails =
            |journey: &&&Journey| lost(cluster, journey).is_none_or(|percent| percent >= 50);
        let journey = self.journeys.iter().find(fails).map(|it| Symptom::Journey(it.name.clone()));
        journey.or_else(|| self.unwell_workloads(cluster).next().map(Symptom::Workload))
    }

    /// Undoes the mistakes; `None` if the application does not work then, as when a database was
    /// made with the wrong password.
    pub(super) fn cure(&self, broken: &Cluster, mistakes: &[&Mistake]) -> Option<Cure> {
        let faults = mistakes.iter().filter_map(|it| it.fault());
        let mut deeds: Vec<Deed> = faults.map(|fault| fault.repair.clone()).collect();
        let is_edited = mistakes.iter().any(|it| it.edit().is_some());
        if is_edited {
            deeds.extend(self.deletions(broken, mistakes).into_iter().map(Deed::Script));
            deeds.push(Deed::Script(self.application.deploy_command()));
        }

        let mut cluster = broken.clone();
        write(&mut cluster, &self.files(&[])).ok()?;
        deeds.iter().try_for_each(|deed| perform(&mut cluster, deed)).ok()?;
        // No Pod has to read anything again after the repair of a machine.
        if self.recovers(&mut cluster, if is_edited { RECOVERY_TIME } else { CURE_TIME }) {
            return Some(Cure { deeds, restart: None, cluster });
        }

        // A rollout is the gentler way, but it does not replace a stuck Pod of a StatefulSet.
        let ways = ["kubectl rollout restart deployment", "kubectl delete pods --all --wait=false"];
        let (restart, cluster) = ways.into_iter().find_map(|way| {
            let restarts = self.namespaces(&cluster).into_iter().map(|it| format!("{way} -n {it}"));
            let restart = restarts.collect::<Vec<_>>().join("\n");
            let mut cluster = cluster.clone();
            perform(&mut cluster, &Deed::Script(restart.clone())).ok()?;
            self.recovers(&mut cluster, CURE_TIME).then_some((restart, cluster))
        })?;
        Some(Cure { deeds, restart: Some(restart), cluster })
    }

    /// Runs until all is well, for at most this long.
    fn recovers(&self, cluster: &mut Cluster, time: SimDuration) -> bool {
        let end = cluster.now() + time;
        while cluster.now() < end {
            cluster.run_until(cluster.now() + STEP);
            let is_served = self.journeys.iter().all(|it| lost(cluster, it) == Some(0));
            if is_served && self.unwell_workloads(cluster).next().is_none() {
                return true;
            }
        }
        false
    }

    /// What `kubectl apply` cannot mend: an object in the wrong place, and fields that are immutable.
    fn deletions(&self, broken: &Cluster, mistakes: &[&Mistake]) -> Vec<String> {
        let mut objects = Vec::new();
        for mistake in mistakes {
            let Some(object) = mistake.edit().and_then(|it| it.object.as_ref()) else { continue };
            let is_named = |it: &&Object| it.name() == object.name;
            let kind = Kind::from_word(&object.kind).into_iter();
            let all: Vec<Object> = kind.flat_map(|kind| broken.objects(kind)).collect();

            let is_immutable = object.kind.ends_with("binding") || object.kind == "job";
            let has_claims = object.kind == "statefulset" && mistake.topic == super::Topic::Storage;
            if mistake.operator == Operator::WrongNamespace || is_immutable || has_claims {
                objects.extend(all.iter().filter(is_named).map(Object::key));
            }
        }

        if mistakes.iter().any(|mistake| mistake.topic == super::Topic::Storage) {
            let claims = broken.all::<PersistentVolumeClaim>().into_iter();
            let unbound =
                claims.filter(|it| it.spec.as_ref().is_some_and(|it| it.volume_name.is_none()));
            let misclassed = unbound.filter(|it| {
                let class = it.spec.as_ref().and_then(|spec| spec.storage_class_name.as_deref());
                class.is_some_and(|it| {
                    broken.object(&ObjectKey::new(Kind::StorageClass, "", it)).is_none()
                })
            });
            objects.extend(misclassed.map(|claim| Object::from(claim).key()));
        }
        objects.iter().map(|key| format!("kubectl delete {key}{}", namespace_option(key))).collect()
    }

    /// The application's files with the mistakes in them, by their paths from the home folder.
    pub(super) fn files(&self, mistakes: &[&Mistake]) -> BTreeMap<String, String> {
        let files = self.application.files.iter().map(|(file, text)| {
            let edits = mistakes.iter().filter_map(|it| it.edit()).filter(|it| it.file == *file);
            (self.application.path(file), edited(text, edits.flat_map(|it| &it.replacements)))
        });
        files.collect()
    }

    /// The installation and the faults of machines, the earliest first.
    pub(super) fn past(&self, mistakes: &[&Mistake]) -> Vec<PastDeed> {
        let faults = mistakes.iter().filter_map(|it| it.fault());
        let (early, late): (Vec<_>, Vec<_>) = faults.partition(|fault| fault.is_early);
        let installed = if late.is_empty() { AGE } else { AGE + START_TIME };

        let at = |ago, deed: &Deed| PastDeed { ago, deed: deed.clone() };
        let early = early.into_iter().map(|fault| at(installed + STEP, &fault.cause));
        let deploy = at(installed, &Deed::Script(self.application.deploy_command()));
        early.chain([deploy]).chain(late.into_iter().map(|fault| at(AGE, &fault.cause))).collect()
    }

    /// The application's own.
    pub(super) fn workloads<'c>(
        &'c self,
        cluster: &'c Cluster,
    ) -> impl Iterator<Item = Object> + 'c {
        all_workloads(cluster).filter(|it| !self.ignored.contains(&it.key()))
    }

    pub(super) fn namespaces(&self, cluster: &Cluster) -> SortedSet<String> {
        self.workloads(cluster).map(|it| it.namespace().to_owned()).collect()
    }

    fn unwell_workloads<'c>(
        &'c self,
        cluster: &'c Cluster,
    ) -> impl Iterator<Item = ObjectKey> + 'c {
        let is_unwell = |workload: &Object| {
            let mut pods = pods_of(cluster, workload).into_iter();
            !is_complete(&workload.to_value()) || pods.any(|pod| has_restarted(&pod, cluster.now()))
        };
        self.workloads(cluster).filter(is_unwell).map(|it| it.key())
    }
}

/// The spec of a scenario that has the application's cluster and users, but not the application.
pub(super) fn empty_spec(application: &Application, journeys: &[&Journey]) -> Value {
    let loads = journeys.iter().map(|Journey { name, url, is_internal, .. }| {
        let from = (!is_internal).then_some("outside");
        json!({"name": name, "target": url, "rate": 1, "timeout": "3s", "from": from})
    });

    let mut spec = Value::Object(application.setup.clone());
    spec["load"] = loads.collect();
    spec["settle"] = json!("5s");
    spec
}

pub(super) fn namespace_option(key: &ObjectKey) -> String {
    if key.namespace.is_empty() { String::new() } else { format!(" -n {}", key.namespace) }
}

fn all_workloads(cluster: &Cluster) -> impl Iterator<Item = Object> + '_ {
    WORKLOADS.into_iter().flat_map(|kind| cluster.objects(kind))
}

/// Those whose controller is the workload, or a ReplicaSet of it.
pub(super) fn pods_of(cluster: &Cluster, workload: &Object) -> Vec<std::sync::Arc<Pod>> {
    let mut pods = cluster.all::<Pod>();
    pods.retain(|pod| {
        let owner = pod.metadata.controller().map_or("", |owner| owner.name.as_str());
        let name = match workload.kind() {
            Kind::Deployment => owner.rsplit_once('-').map_or("", |(name, _)| name),
            _ => owner,
        };
        pod.is_active()
            && pod.metadata.namespace() == workload.namespace()
            && name == workload.name()
    });
    pods
}

/// Whether all Pods that a workload wants are ready and have its present template.
fn is_complete(workload: &Value) -> bool {
    let count = |pointer: &str| workload.pointer(pointer).and_then(Value::as_u64).unwrap_or(0);
    let [wanted, ready, updated] = if workload["kind"] == "DaemonSet" {
        ["/status/desiredNumberScheduled", "/status/numberReady", "/status/updatedNumberScheduled"]
    } else {
        ["/spec/replicas", "/status/readyReplicas", "/status/updatedReplicas"]
    };
    count(ready) == count(wanted) && count(updated) == count(wanted)
}

pub(super) fn has_restarted(pod: &Pod, now: SimTime) -> bool {
    pod.container_statuses().iter().any(|status| {
        let last = status.last_state.as_ref().and_then(|it| it.terminated.as_ref());
        let ended_at = last.and_then(|it| it.finished_at.as_ref());
        ended_at.is_some_and(|at| now.since(sim_time(at.0)) < RESTART_MEMORY)
    })
}

/// The percentage of the recent requests that have failed; `None` if none has ended.
fn lost(cluster: &Cluster, journey: &Journey) -> Option<u64> {
    let load = cluster.loads().iter().find(|load| *load.spec.name == *journey.name)?;
    let recent = load.since(cluster.now().saturating_sub(WINDOW));
    (recent.lost() * 100).checked_div(recent.total())
}

fn write(cluster: &mut Cluster, files: &BTreeMap<String, String>) -> Result<(), String> {
    files.iter().try_for_each(|(path, text)| {
        let written = cluster.write_workstation_file(path, text.clone().into_bytes());
        written.map_err(|error| format!("{path}: {error}"))
    })
}

/// Runs a script to its end. The error is its output.
fn perform(cluster: &mut Cluster, deed: &Deed) -> Result<(), String> {
    let script = match deed {
        Deed::Script(script) => script,
        Deed::Fault(fault) => {
            cluster.submit(Input::Fault(fault.clone()));
            return Ok(());
        }
    };

    let is_free = |number: &u64| cluster.workstation().script(*number).is_none();
    let number = (podlab_cluster::kubectl::SCRIPTED_INVOCATIONS << 1..).find(is_free);
    let number = number.expect("the range has no end");
    let text = format!("{AS_ADMINISTRATOR}; set -e\n{script}");
    cluster.submit(Input::Script(ScriptInput { number, text, ..ScriptInput::default() }));

    let end = cluster.now() + AGE;
    while cluster.now() < end {
        cluster.step();
        let Some(run) = cluster.workstation().script(number) else { continue };
        match run.exit_code() {
            Some(0) => return Ok(()),
            Some(_) => return Err(String::from_utf8_lossy(run.output()).trim().to_owned()),
            None => {}
        }
    }
    Err(format!("{script} does not end"))
}
