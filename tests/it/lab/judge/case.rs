//! Draws an experiment: an application, and a timeline that fits it.

use podlab_engine::Seed;
use podlab_scenario::failure;
use serde_json::{Value, json};

use super::application::{self, Dice, LATE_CRASH, job, pod, too_big, workload};
use super::twins::Twin;
use super::{list, text};

#[derive(Clone)]
pub(super) struct Case {
    pub(super) seed: u64,
    /// Without the timeline.
    pub(super) spec: Value,
    pub(super) entries: Vec<Entry>,
}

#[derive(Clone)]
pub(super) struct Entry {
    pub(super) at: f64,
    /// As the file has them, without `at`.
    pub(super) fields: Value,
    /// The fields of the `break` whose commands this entry runs.
    pub(super) stands_for: Option<Value>,
}

/// What a case has besides a timeline of well-known failures.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Extra {
    /// Its first two entries begin at the same instant.
    Simultaneous,
    /// Its first entry is any built-in failure.
    AnyFailure,
    Variant,
}

impl Extra {
    /// These seeds have no [`Twin`].
    pub(super) fn of(seed: u64) -> Option<Self> {
        match seed % 20 {
            1 | 6 | 12 => Some(Self::Simultaneous),
            2 | 8 | 10 | 16 | 18 => Some(Self::AnyFailure),
            5 | 17 => Some(Self::Variant),
            _ => None,
        }
    }
}

pub(super) const REPLICAS_IN_VARIANT: u64 = 4;

impl Entry {
    /// Infinite without `for`.
    pub(super) fn repaired_at(&self) -> f64 {
        self.at + self.fields.get("for").map_or(f64::INFINITY, seconds)
    }
}

pub(super) fn seconds(duration: &Value) -> f64 {
    text(duration).trim_end_matches('s').parse().unwrap()
}

impl Case {
    pub(super) fn draw(seed: u64) -> Self {
        let dice = &mut Dice(Seed(seed).stream("judge"));
        let mut case = Self { seed, spec: application::draw(dice), entries: Vec::new() };

        // Twins have one failure, since chance decides much of how several act on each other.
        let has_twin = Twin::of(seed).is_some();
        let mut at = 6.0;
        for index in 0..if has_twin { 1 } else { dice.pick(&[1, 2, 2, 3, 4]) } {
            let mut fields = if has_twin || dice.one_in(2) {
                case.failure(dice)
            } else {
                case.change(dice, index)
            };
            if !dice.one_in(3) {
                fields["expect"] = expectation(dice, &fields);
            }
            case.entries.push(Entry { at, fields, stands_for: None });
            at += dice.pick(&[3.0, 11.0, 23.0, 47.0]);
        }

        if Twin::of(seed) == Some(Twin::Reordered) || dice.one_in(6) {
            let helper = json!({
                "name": "helper",
                "image": "demo/serve:1",
                "command": ["sh", "-c", "trap 'exit 0' TERM; sleep 9999 & wait"],
            });
            case.containers_of_web().push(helper);
        }
        case.add_extra(dice);
        case
    }

    fn add_extra(&mut self, dice: &mut Dice) {
        match Extra::of(self.seed) {
            Some(Extra::Simultaneous) => {
                let fields = self.failure(dice);
                self.entries.insert(0, Entry { fields, ..self.entries[0].clone() });
            }
            Some(Extra::AnyFailure) => {
                let names = Vec::from_iter(failure::built_in().iter().map(|it| it.name.as_str()));
                let expect = expectation(dice, &Value::Null);
                self.entries[0].fields = json!({"break": dice.pick(&names), "expect": expect});
            }
            Some(Extra::Variant) => {
                let spec = json!({"replicas": REPLICAS_IN_VARIANT});
                let patch =
                    json!({"kind": "Deployment", "metadata": {"name": "web"}, "spec": spec});
                self.spec["variants"] = json!([{"name": "more", "patches": [patch]}]);
            }
            None => {}
        }
    }

    pub(super) fn containers_of_web(&mut self) -> &mut Vec<Value> {
        self.spec["manifests"][0]["spec"]["template"]["spec"]["containers"].as_array_mut().unwrap()
    }

    fn manifest(&self, name: &str) -> Option<&Value> {
        list(&self.spec["manifests"]).iter().find(|it| it["metadata"]["name"] == name)
    }

    /// The command that gives a statement to the database, if there is one.
    pub(super) fn sql(&self, statement: &str) -> Option<String> {
        let kind = text(&self.manifest("store")?["kind"]).to_lowercase();
        Some(format!("kubectl exec {kind}/store -- psql -U postgres -c '{statement}'"))
    }

    pub(super) fn yaml(&self) -> String {
        let marker =
            self.sql("create table marker (n int)").map(|line| json!({"at": "1s", "run": [line]}));
        let entries = self.entries.iter().map(|entry| {
            let mut fields = entry.fields.clone();
            fields["at"] = format!("{}s", entry.at).into();
            fields
        });

        let mut spec = self.spec.clone();
        spec["timeline"] = marker.into_iter().chain(entries).collect();
        podlab_model::yaml::write(&json!({
            "apiVersion": "podlab.dev/v1",
            "kind": "Scenario",
            "metadata": {"name": "case"},
            "spec": spec,
        }))
    }

    /// Whether an entry strikes a machine, and so may reach workloads that it does not name.
    pub(super) fn has_wide_failure(&self) -> bool {
        let mut all = self.entries.iter().map(|it| it.fields.to_string());
        Extra::of(self.seed) == Some(Extra::AnyFailure)
            || all.any(|it| it.contains("node-") || it.contains("master-"))
    }

    fn one_of(&self, dice: &mut Dice, names: &[&'static str]) -> &'static str {
        dice.pick(&Vec::from_iter(names.iter().copied().filter(|it| self.manifest(it).is_some())))
    }

    fn failure(&self, dice: &mut Dice) -> Value {
        let controller = self.one_of(dice, &["web", "web", "store", "agent"]);
        let node = dice.pick(&["node-1", "node-2"]);
        let mut choices = vec![
            ("sigterm", self.one_of(dice, &["web", "store", "agent", "solo"])),
            (dice.pick(&["rollout", "pending", "pending-taint"]), controller),
            (dice.pick(&["crash-loop", "image-pull", "out-of-memory"]), controller),
            (dice.pick(&["no-endpoints", "wrong-port", "broken-release", "liveness-fails"]), "web"),
            ("node-down", node),
            (dice.pick(&["drain", "node-cut-off", "kubelet-stopped"]), node),
            dice.pick(&[("master-down", "master-1"), ("no-scheduler", "web")]),
        ];
        if self.manifest("team").is_some() {
            choices.extend([("quota-full", "web"); 2]);
        }
        if self.manifest("store").is_some_and(|it| it["spec"]["volumeClaimTemplates"].is_array()) {
            choices.extend(
                [("volume-full", "data-store-0"), ("claim-deleted", "data-store-0")].repeat(2),
            );
        }

        let (name, target) = dice.pick(&choices);
        let mut fields = json!({"break": name, "target": target});
        let is_repairable = !matches!(name, "sigterm" | "rollout" | "claim-deleted");
        if is_repairable && Twin::of(self.seed) != Some(Twin::Commands) && dice.one_in(2) {
            fields["for"] = dice.pick(&["16s", "30s", "65s"]).into();
        }
        fields
    }

    fn change(&self, dice: &mut Dice, index: usize) -> Value {
        let pods =
            format!("app={}", self.one_of(dice, &["web", "store", "agent", "solo", "front"]));
        let late_crash = json!({
            "spec": {"template": {"spec": {"containers": [{"name": "main", "command": LATE_CRASH}]}}},
        });
        let name = format!("extra{index}");
        let kind = dice.pick(&["Deployment", "StatefulSet", "DaemonSet", "Pod"]);
        let choices = [
            json!({"fault": {"kind": dice.pick(&["KillContainer", "DeletePod"]), "pod": pods}}),
            json!({"fault": {"kind": "NodeDown", "node": dice.pick(&["node-1", "node-2"])}}),
            json!({
                "run": [format!("kubectl scale deployment web --replicas={}", dice.pick(&[0, 1, 6]))],
            }),
            json!({"run": [format!("kubectl delete pod -l {pods} --wait=false")]}),
            json!({"run": [format!("kubectl patch deployment web -p '{late_crash}'")]}),
            json!({"run": [
                dice.pick(&["kubectl get pod nobody", "kubectl get nodes -o name"]),
                "kubectl get services -o name",
            ]}),
            json!({
                "apply": [workload(kind, &name, pod(dice.pick(&[json!({}), too_big(), json!({"command": LATE_CRASH})])))],
            }),
            json!({"apply": [job(&name, dice.pick(&["sleep 5", "sleep 5; exit 3"]))]}),
        ];
        dice.pick(&choices)
    }
}

fn expectation(dice: &mut Dice, entry: &Value) -> Value {
    let mut choices = vec![
        json!({"requestsLost": dice.pick(&[0, 0, 10])}),
        json!({"recovered": !dice.one_in(4)}),
        json!({"secondsToRecover": 20, "secondsWithoutPod": 2}),
        json!({"secondsWithoutChanges": 0, "requestsLost": 1}),
    ];
    if entry["run"].is_array() {
        choices.push(json!({"checkFailed": false}));
    }
    if entry["break"] == "sigterm" {
        choices.push(json!({"exitCode": 0, "secondsToStop": 5}));
    }
    dice.pick(&choices)
}
