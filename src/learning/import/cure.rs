//! Finds the workloads that are in trouble, and commands that cure them, by trying.

use serde_json::Value;

use podlab_cluster::Cluster;
use podlab_engine::SimDuration;
use podlab_explain::diagnosis::{self, Change, Subject};
use podlab_machine::image::Reference;
use podlab_model::{Kind, Meta, Object, ObjectKey, Selector, from_value};
use podlab_scenario::snapshot::PodState;
use podlab_scenario::{Run, fault_syntax};

use crate::draft::Draft;
use crate::dump::{Dump, Key};
use crate::images::{FIXED_TAG, repository};
use crate::json::{self, text};
use crate::symptom::Examiner;
use crate::workloads::{self, Workload};

const STEP: SimDuration = SimDuration::from_secs(10);
/// A cure gets so many steps to work.
const STEPS_MAX: u64 = 15;
/// So many seconds a workload has to stay healthy. One whose containers are Ready between their
/// restarts has to for longer.
const HOLD: u64 = 10;
const HOLD_WITHOUT_RESTARTS: u64 = 90;

/// A workload that is not healthy in the simulated cluster.
pub(crate) struct Trouble {
    pub(crate) key: Key,
    /// `3 Ready, 1 ImagePullBackOff`.
    pub(crate) states: String,
    /// How many Pods it wants.
    pub(crate) replicas: u64,
    /// The selector of its Pods, if they are restarted again and again, and Ready in between.
    restarting: Option<Selector>,
    /// Commands that may cure it, beside those of *why*.
    guesses: Vec<Vec<String>>,
}

pub(crate) fn troubles(draft: &Draft<'_>, cluster: &Cluster) -> Vec<Trouble> {
    let simulation = Dump::of_cluster(cluster);
    let examiner = Examiner::of_simulation();

    let workloads = workloads::gather(&simulation);
    let troubled =
        workloads.iter().filter(|it| !is_healthy(&it.object) || restarting(it).is_some());
    let troubles = troubled.map(|workload| Trouble {
        key: workload.key.clone(),
        states: crate::comparison::pod_states(workload, examiner),
        replicas: workload.object["spec"]["replicas"].as_u64().unwrap_or(1),
        restarting: restarting(workload),
        guesses: guesses(draft, workload, &simulation),
    });
    troubles.collect()
}

fn restarting(workload: &Workload<'_>) -> Option<Selector> {
    let examiner = Examiner::of_simulation();
    let is_restarted = |pod: &Value| {
        matches!(examiner.state(pod), PodState::CrashLoopBackOff | PodState::OOMKilled)
    };
    if !workload.has_history()
        || !is_healthy(&workload.object)
        || !workload.pods().any(is_restarted)
    {
        return None;
    }

    let selector = from_value(workload.object["spec"]["selector"].clone()).ok()?;
    Selector::from_typed(Some(&selector)).ok()
}

/// The same as [`Trouble::goal`]. Jobs are never in trouble: one that has failed stays so.
fn is_healthy(object: &Value) -> bool {
    let count = |field: &str| object["status"][field].as_u64().unwrap_or(0);
    let wanted = object["spec"]["replicas"].as_u64().unwrap_or(1);

    match text(&object["kind"]) {
        "Deployment" => {
            let is_rolled_out =
                count("updatedReplicas") == count("replicas") || object["spec"]["paused"] == true;
            is_rolled_out && count("readyReplicas") >= wanted.max(count("replicas"))
        }
        "StatefulSet" | "ReplicaSet" | "ReplicationController" => count("readyReplicas") >= wanted,
        "DaemonSet" => count("numberReady") == count("desiredNumberScheduled"),
        "Pod" => {
            matches!(text(&object["status"]["phase"]), "Succeeded" | "Failed")
                || json::condition(object, "Ready")["status"] == "True"
        }
        _ => true,
    }
}

impl Trouble {
    /// The object in a goal.
    pub(crate) fn getter(&self, function: &str) -> String {
        let Key { kind, namespace, name } = &self.key;
        format!("{function}('{kind}', '{namespace}', '{name}')")
    }

    /// An expression that holds when it is healthy. Scaling down is no cure.
    pub(crate) fn goal(&self) -> String {
        let it = self.getter("get");
        let replicas = self.replicas;
        let all = |condition: &str| format!("[{it}].all(it, {condition})");

        let is_ready = match self.key.kind.as_str() {
            "Pod" => format!("{it}.ready"),
            "DaemonSet" => all("it.status.numberReady == it.status.desiredNumberScheduled"),
            "Deployment" => all(&format!(
                "it.readyReplicas >= {replicas} && it.readyReplicas == it.status.replicas \
                 && it.updatedReplicas == it.status.replicas"
            )),
            _ => format!("{it}.status.readyReplicas >= {replicas}"),
        };

        let namespace = &self.key.namespace;
        match &self.restarting {
            Some(pods) => {
                format!("{is_ready} && pods('{namespace}', '{pods}').all(p, p.restarts == 0)")
            }
            None => is_ready,
        }
    }

    /// For how many seconds the goal has to hold.
    pub(crate) fn hold(&self) -> u64 {
        if self.restarting.is_some() { HOLD_WITHOUT_RESTARTS } else { HOLD }
    }

    fn has_restarts(&self, cluster: &Cluster) -> bool {
        let Some(selector) = &self.restarting else { return false };
        cluster.objects(Kind::Pod).iter().any(|object| {
            let Object::Pod(pod) = object else { return false };
            object.namespace() == self.key.namespace
                && selector.matches(object.label_map())
                && pod.container_statuses().iter().any(|status| status.restart_count > 0)
        })
    }

    fn object_key(&self) -> ObjectKey {
        let kind =
            Kind::all().find(|kind| kind.name() == self.key.kind).expect("workloads are built in");
        ObjectKey::new(kind, self.key.namespace.as_str(), self.key.name.as_str())
    }

    fn is_over(&self, cluster: &Cluster) -> bool {
        let object = cluster.object(&self.object_key()).filter(|_| !self.has_restarts(cluster));
        object.map(|it| it.to_value()).is_some_and(|object| {
            is_healthy(&object) && object["spec"]["replicas"].as_u64().unwrap_or(1) >= self.replicas
        })
    }

    /// Cures it in `run` and returns the commands, which are none if an earlier cure has done it.
    pub(crate) fn cure(&self, run: &mut Run) -> Option<Vec<String>> {
        if self.is_over(run.cluster()) {
            return Some(Vec::new());
        }

        let diagnosis = diagnosis::diagnose(run.cluster(), &Subject::Object(self.object_key()));
        let remedies =
            diagnosis.remedies.iter().filter_map(|remedy| match remedy.change.as_ref()? {
                Change::Commands(commands) => Some(vec![commands.clone()]),
                Change::Repair(repair) => {
                    Some(vec![format!("fault {}", fault_syntax::to_text(repair))])
                }
                Change::Wait => None,
            });

        // Going back is the first thing to do about a rollout, whatever is wrong with it.
        let (undoing, others): (Vec<_>, Vec<_>) =
            self.guesses.iter().cloned().partition(|it| it[0].contains("rollout undo"));
        undoing.into_iter().chain(remedies).chain(others).find(|commands| {
            let mut trial = run.clone();
            let has_worked = trial.run_all(commands).is_ok() && self.ends_in(&mut trial);
            if has_worked {
                *run = trial;
            }
            has_worked
        })
    }

    fn ends_in(&self, run: &mut Run) -> bool {
        let held_steps = self.hold() / STEP.as_secs();
        let mut healthy_steps = 0;
        for _ in 0..STEPS_MAX + held_steps {
            run.run_for(STEP);
            healthy_steps = if self.is_over(run.cluster()) { healthy_steps + 1 } else { 0 };
            if healthy_steps > held_steps {
                return true;
            }
        }
        false
    }
}

fn guesses(draft: &Draft<'_>, workload: &Workload<'_>, simulation: &Dump) -> Vec<Vec<String>> {
    let key = &workload.key;
    let examiner = Examiner::of_simulation();
    let sick = workload.pods().filter(|pod| {
        !matches!(examiner.state(pod), PodState::Ready | PodState::Succeeded | PodState::Failed)
    });
    let sick: Vec<&str> = sick.map(json::name).collect();
    let delete = format!("kubectl delete pod {} -n {} --wait=false", sick.join(" "), key.namespace);

    let mut guesses = Vec::new();
    if workload.revisions.iter().rev().skip(1).any(|old| !old.pods.is_empty()) {
        guesses.push(vec![format!("kubectl rollout undo {key}")]);
    }

    let template = workload.template();
    let fixes = json::containers(&template["spec"]).filter_map(|container| {
        let name = repository(&Reference::parse(text(&container["image"])).ok()?);
        draft.is_fixable(&name).then(|| format!("{}={name}:{FIXED_TAG}", text(&container["name"])))
    });
    let fixes: Vec<String> = fixes.collect();
    if !fixes.is_empty() {
        guesses.push(vec![format!("kubectl set image {key} {}", fixes.join(" "))]);
    }

    // A StatefulSet does not replace a Pod that has never been Ready.
    if key.kind == "StatefulSet" && !sick.is_empty() {
        guesses.iter_mut().for_each(|commands| commands.push(delete.clone()));
    }

    let missing = draft.missing.iter().filter(|it| it.key.namespace == key.namespace);
    let creations = missing.filter_map(|missing| {
        let kind = match missing.key.kind.as_str() {
            "Secret" => "secret generic",
            "ConfigMap" => "configmap",
            "ServiceAccount" => "serviceaccount",
            _ => return None,
        };
        let keys: String =
            missing.keys.iter().map(|name| format!(" --from-literal={name}=placeholder")).collect();
        template.to_string().contains(&format!("\"{}\"", missing.key.name)).then(|| {
            format!("kubectl create {kind} {} -n {}{keys}", missing.key.name, key.namespace)
        })
    });
    guesses.push(creations.collect());
    guesses.push(draft.lost_nodes().map(|node| format!("fault NodeUp {node}")).collect());

    let is_unbound = |claim: &&Value| {
        json::namespace(claim) == key.namespace
            && claim["status"]["phase"] == "Pending"
            && sick.iter().any(|pod| json::name(claim).ends_with(pod))
    };
    if let Some(claim) = simulation.all("PersistentVolumeClaim").find(is_unbound) {
        guesses.push(vec![format!("kubectl delete {}", Key::of(claim)), delete.clone()]);
    }

    if key.kind != "Pod" && !sick.is_empty() {
        guesses.push(vec![delete]);
    }
    guesses.retain(|commands| !commands.is_empty());
    guesses
}
