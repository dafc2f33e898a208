//! Checks that each harm of the report was seen, and that each harm that was seen is in the report.

use podlab_engine::SortedSet;
use serde_json::Value;

use super::application::INVALID;
use super::testimony::{Period, SLACK, Testimony, has_no_pod, lacks_pods};
use super::witness::WRITE_INTERVAL;
use super::{Trial, list, number, require, text};

/// A Pod that starts normally may keep its workload waiting this long, which is no harm.
pub(super) const ORDINARY_WAIT: f64 = 15.0;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Harm {
    pub(super) kind: String,
    /// Empty for a harm to the whole cluster.
    pub(super) workload: String,
}

impl Harm {
    pub(super) fn of(told: &Value) -> Self {
        let name = text(&told["object"]).rsplit('/').next().unwrap();
        Self {
            kind: text(&told["kind"]).to_owned(),
            workload: name.replace("data-store-0", "store"),
        }
    }
}

fn has_crashed(pod: &Value) -> bool {
    pod["deleted"] == false
        && list(&pod["codes"]).iter().any(|it| it != 0)
        && matches!(text(&pod["status"]), "Error" | "OOMKilled")
}

/// The harms that are beyond doubt. What was broken from the start is told by the lanes and the ending.
pub(super) fn seen(seen: &Testimony) -> SortedSet<Harm> {
    let all = seen.since(0.0);
    let mut harms = SortedSet::new();
    let mut add = |kind: &str, workload: &str, is_seen: bool| {
        if is_seen && workload != INVALID {
            harms.insert(Harm { kind: kind.to_owned(), workload: workload.to_owned() });
        }
    };

    for key in seen.keys("workload/") {
        let name = key.trim_start_matches("workload/");
        let event = |reason: &str| {
            seen.ever("event/", all, |it| it["app"] == name && it["reason"] == reason)
        };
        let is_stuck = |it: &Value| {
            it["app"] == name
                && it["unpowered"] == false
                && matches!(text(&it["status"]), "Pending" | "ErrImagePull" | "ImagePullBackOff")
        };
        let was_ready = seen.ever(key, Period::around(0.0), |it| !lacks_pods(it));
        add(
            "no-ready-pod",
            name,
            was_ready
                && seen.seconds(key, all, |it| has_no_pod(it) && it["serving"] == 0) > 2.0 * SLACK,
        );
        let was_short = seen.ever(key, Period::around(0.0), lacks_pods);
        add("few-replicas", name, !was_short && seen.seconds(key, all, lacks_pods) > ORDINARY_WAIT);
        add(
            "stuck",
            name,
            seen.keys("pod/").any(|pod| seen.seconds(pod, all, is_stuck) > ORDINARY_WAIT),
        );
        add("crashed", name, seen.ever("pod/", all, |it| it["app"] == name && has_crashed(it)));
        add("killed", name, seen.keys("pod/").any(|pod| was_killed(seen, pod, name)));
        add("job-failed", name, seen.ever(key, all, |it| it["failed"] == true));
        add(
            "refused",
            name,
            !was_short
                && seen.ever("event/", all, |it| {
                    it["app"] == name && text(&it["message"]).contains("exceeded quota")
                }),
        );
        add("failed-stop", name, event("FailedPreStopHook"));
    }
    add("data-lost", "store", has_lost_data(seen));
    add("volume-full", "store", seen.ever("df/", all, |it| it["full"] == true));
    add("no-changes", "", failed_writes(seen, all) > 1.0);
    harms
}

/// It has run without a fault, was deleted, and has ended by SIGKILL.
fn was_killed(seen: &Testimony, pod: &str, workload: &str) -> bool {
    let ever = |holds: &dyn Fn(&Value) -> bool| seen.ever(pod, seen.since(0.0), holds);
    ever(&|it| {
        it["app"] == workload
            && it["deleted"] == true
            && it["status"] == "Error"
            && list(&it["codes"]).contains(&137.into())
    }) && !ever(&|it| has_crashed(it) || it["restarts"] != 0 || it["unpowered"] == true)
}

pub(super) fn has_lost_data(seen: &Testimony) -> bool {
    [true, false]
        .into_iter()
        .all(|is_kept| seen.ever("data/store", seen.since(0.0), |it| it["kept"] == is_kept))
}

pub(super) fn failed_writes(seen: &Testimony, period: Period) -> f64 {
    seen.during("write/api", period).filter(|it| it.facts["writable"] == false).count() as f64
}

pub(super) fn check(trial: &Trial) {
    let mut told = Vec::new();
    for failure in trial.accounts() {
        let at = number(&failure["atSeconds"]);
        require!(trial, failure["harms"].is_array(), "the entry at {at} s has no list of harms");
        for harm in list(&failure["harms"]) {
            require!(
                trial,
                is_true(&trial.seen, failure, harm),
                "the entry at {at} s has the harm {harm}, which was not seen"
            );
            let is_innocent = Harm::of(harm).workload == INVALID && !trial.case.has_wide_failure();
            require!(
                trial,
                !is_innocent,
                "the entry at {at} s has the harm {harm}, which happens without it"
            );
            told.push(Harm::of(harm));
        }
    }

    for harm in seen(&trial.seen).iter() {
        // Of a workload's shortages, the worst is enough.
        let covers = |it: &Harm| {
            it.kind == harm.kind || harm.kind == "few-replicas" && it.kind == "no-ready-pod"
        };
        require!(
            trial,
            told.iter().any(|it| it.workload == harm.workload && covers(it)),
            "no entry has {harm:?}"
        );
    }
}

fn is_true(seen: &Testimony, failure: &Value, harm: &Value) -> bool {
    let Harm { kind, workload: name } = Harm::of(harm);
    let (key, period) = (format!("workload/{name}"), seen.since(number(&failure["atSeconds"])));
    let fits = |most: f64| harm["seconds"].as_f64().is_none_or(|it| it <= most + SLACK);
    let time_unless = |holds: &dyn Fn(&Value) -> bool| {
        period.to - period.from - seen.seconds(&key, period, holds)
    };
    let is_unheard = seen.ever("silence/", period, |_| true);
    let pod = |holds: &dyn Fn(&Value) -> bool| {
        is_unheard || seen.ever("pod/", period, |it| it["app"] == name && holds(it))
    };
    let event = |reason: &str| {
        seen.ever("event/", period, |it| it["app"] == name && it["reason"] == reason)
    };

    match kind.as_str() {
        _ if name == "coredns" => true,
        "slow" => {
            let answers =
                seen.during("latency/", period).filter(|it| super::lanes::is_slow(&it.facts));
            let last = answers.map(|it| it.period.to).reduce(f64::max);
            last.is_some_and(|last| fits(last - period.from))
        }
        "no-ready-pod" => fits(time_unless(&|it| it["ready"].as_u64() > Some(0))),
        "few-replicas" => fits(time_unless(&|it| it["ready"].is_number() && !lacks_pods(it))),
        "stuck" => fits(seen.seconds("pod/", period, |it| {
            it["app"] == name && (it["ready"] == false || it["deleted"] == true)
        })),
        "crashed" => {
            pod(&|it| it["restarts"] != 0 || list(&it["codes"]).iter().any(|code| code != 0))
        }
        "killed" => pod(&|it| {
            ["codes", "lastCodes"].iter().any(|codes| list(&it[codes]).contains(&137.into()))
        }),
        "failed-stop" => {
            event("FailedPreStopHook")
                || pod(&|it| {
                    list(&it["codes"]).len() > 1 && list(&it["codes"]).iter().any(|code| code != 0)
                })
        }
        "refused" => event("FailedCreate"),
        "job-failed" => seen.ever(&key, period, |it| it["failed"] == true),
        "no-changes" => fits((failed_writes(seen, period) + 1.0) * WRITE_INTERVAL),
        "unreachable" => {
            seen.lost(None, period) > 0.0
                || fits(seen.seconds(&format!("service/{name}"), period, |it| it["ready"] == 0))
        }
        "no-leader" => seen
            .keys("renewal/")
            .any(|key| period.instants().any(|at| !seen.ever(key, Period::around(at), |_| true))),
        "volume-full" => {
            seen.ever("df/", period, |it| it["full"] == true)
                || is_unheard
                || seen.ever(&key, period, lacks_pods)
        }
        // These repeat a cost, which is checked with the entry.
        "data-lost" => failure["dataLost"] == true && name == "store",
        "command-failed" => failure["checkFailed"] == true,
        "requests-lost" => failure["requestsLost"] != 0,
        "lasts" => failure["recovered"] == false,
        _ => false,
    }
}
