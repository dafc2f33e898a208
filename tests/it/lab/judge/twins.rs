//! Writes a case in another way that means the same, and compares the two reports.

use podlab_engine::SortedSet;
use serde_json::{Value, json};

use super::application::{INVALID, pod, workload};
use super::case::Case;
use super::costs::lost_by_entries;
use super::harms::{self, Harm, ORDINARY_WAIT};
use super::{Trial, list, require, text};

/// It sorts before the other names, where `web` sorts after them.
const OTHER_NAME: &str = "abacus";
const BYSTANDER: &str = "aside";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Twin {
    /// `run` with the commands of the `break`.
    Commands,
    Renamed,
    Reordered,
    Bystander,
}

impl Twin {
    pub(super) fn of(seed: u64) -> Option<Self> {
        match seed % 20 {
            3 | 11 => Some(Self::Commands),
            7 => Some(Self::Renamed),
            15 => Some(Self::Reordered),
            19 => Some(Self::Bystander),
            _ => None,
        }
    }

    pub(super) fn write(self, original: &Trial) -> Case {
        let mut case = original.case.clone();
        match self {
            Self::Commands => {
                let commands = original.accounts().flat_map(|it| list(&it["commands"])).map(text);
                // Its first word makes this one script, whose lines run in turn.
                let script = format!("true && {}", Vec::from_iter(commands).join("\n"));
                case.entries[0].stands_for = Some(case.entries[0].fields.take());
                // With an expectation it has an account, even if it does no harm.
                case.entries[0].fields = json!({"run": [script], "expect": {"recovered": true}});
            }
            Self::Renamed => {
                for part in [&mut case.spec, &mut case.entries[0].fields] {
                    *part = part.to_string().replace("web", OTHER_NAME).parse().unwrap();
                }
            }
            Self::Reordered => case.containers_of_web().reverse(),
            Self::Bystander => case.spec["manifests"].as_array_mut().unwrap().push(workload(
                "Deployment",
                BYSTANDER,
                pod(json!({})),
            )),
        }
        case
    }

    pub(super) fn compare(self, original: &Trial, twin: &Trial) {
        // Chance may put a Pod on another node. Then the witness sees a difference too.
        let [first, second] = [original, twin]
            .map(|it| (comparable(harms::seen(&it.seen).iter().cloned()), has_lost_many(it)));
        if self != Self::Commands && first != second {
            return;
        }
        let [first, second] = [original, twin].map(verdict);
        require!(twin, first == second, "the original has {first}, and its twin {second}");
    }
}

fn comparable(harms: impl Iterator<Item = Harm>) -> Vec<String> {
    let harms = harms.filter(|it| ![BYSTANDER, INVALID, "coredns"].contains(&it.workload.as_str()));
    let names = SortedSet::from_iter(
        harms.map(|it| format!("{} {}", it.kind, it.workload.replace(OTHER_NAME, "web"))),
    );
    names.iter().cloned().collect()
}

fn has_lost_many(trial: &Trial) -> bool {
    lost_by_entries(&trial.seen, trial.seen.since(0.0)) > 20.0
}

/// Without lost requests and short waits, which depend on the instant and are checked in each twin.
fn verdict(trial: &Trial) -> Value {
    let is_firm = |harm: &&Value| {
        harm["kind"] == "killed"
            || harm["kind"] != "requests-lost"
                && harm["seconds"].as_f64().is_none_or(|it| it > 3.0 * ORDINARY_WAIT)
    };
    Value::from_iter(trial.accounts().map(|it| {
        let harms = comparable(list(&it["harms"]).iter().filter(is_firm).map(Harm::of));
        json!({
            "recovered": it["recovered"],
            "dataLost": it["dataLost"],
            "stopFailed": it["stopFailed"],
            "harms": harms,
        })
    }))
}
