//! Checks each entry's costs and expectations, and the exit code. podlab 0.6 has all these fields.
//!
//! A cost is at most what was seen from its entry on. If all was well before the entry, it is at
//! least what was seen until the next one. For a single entry the two bounds meet.

use std::ops::RangeInclusive;

use serde_json::Value;

use super::application::{INVALID, LATE_CRASH};
use super::case::{Entry, Extra, REPLICAS_IN_VARIANT, seconds};
use super::harms::{ORDINARY_WAIT, failed_writes, has_lost_data};
use super::testimony::{
    Period, SLACK, Testimony, has_no_pod, is_machine_well, is_unwell, lacks_pods,
};
use super::witness::{WRITE_INTERVAL, lost_with};
use super::{Trial, list, number, require, sentences, text};

pub(super) fn check(trial: &Trial) {
    let (seen, failures) = (&trial.seen, list(&trial.report["failures"]));
    for (index, entry) in trial.case.entries.iter().enumerate() {
        let (at, own) = (entry.at, own_period(trial, entry));
        let rank = trial.case.entries[..index].iter().filter(|it| it.at == at).count();
        let Some(failure) = failures.iter().filter(|it| number(&it["atSeconds"]) == at).nth(rank)
        else {
            let is_due = ["break", "fault", "expect"].iter().any(|it| !entry.fields[it].is_null());
            require!(
                trial,
                !is_due && own.is_none_or(|it| lost_by_entries(seen, it) == 0.0),
                "the entry at {at} s has no account"
            );
            continue;
        };
        check_expectations(trial, entry, failure, own);
        if !failure["error"].is_null() {
            require!(
                trial,
                index > 0
                    || entry.fields["break"].is_null()
                    || entry.fields["target"].is_null()
                        && text(&failure["error"]).contains("needs"),
                "the first entry could not happen: {}",
                failure["error"]
            );
            continue;
        }

        let apart =
            number(&failure["requestsLostInSetup"]) + number(&failure["requestsLostInRepair"]);
        for (cost, range) in bounds(trial, entry, own, apart) {
            let told = &failure[cost];
            require!(
                trial,
                told.as_f64().is_some_and(|it| range.contains(&it)),
                "the entry at {at} s has {cost} {told}, and {range:.1?} was seen"
            );
        }
        check_recovery(trial, failure, own);
        check_exits(trial, entry, failure, own);
        sentences::check_moments(trial, failure);
    }

    check_share_of_first(trial);
    check_variant(trial);
    if trial.accounts().any(|it| it["dataLost"] == true) {
        require!(
            trial,
            !seen.ever("data/store", seen.since(seen.end), |it| it["kept"] == true),
            "the data is called lost, and is there"
        );
    }

    let is_missed =
        failures.iter().flat_map(|it| list(&it["expectations"])).any(|it| it["met"] != true);
    let code =
        if failures.iter().any(|it| !it["error"].is_null()) { 2 } else { i32::from(is_missed) };
    require!(
        trial,
        trial.exit_code == code && trial.report["solved"] == (code == 0),
        "the exit code is {}, and should be {code}",
        trial.exit_code
    );
}

/// What the first entry loses alone, and the others do not lose without it, is its own.
fn check_share_of_first(trial: &Trial) {
    let Trial { case, seen, .. } = trial;
    let (first, others) = case.entries.split_at(1);
    let account =
        list(&trial.report["failures"]).iter().find(|it| number(&it["atSeconds"]) == first[0].at);
    let told = account.and_then(|it| it["requestsLost"].as_f64()).unwrap_or(0.0);

    // With another timeline, chance sends the requests to other Pods.
    let most = 2.0 * told + 10.0;
    let lost = lost_by_entries(seen, seen.since(0.0));
    if others.is_empty() || lost <= most {
        return;
    }
    let alone = lost_with(case, first, seen.end);
    require!(
        trial,
        alone <= most || lost - lost_with(case, others, seen.end) <= most,
        "the first entry has requestsLost {told} of {lost}, though it loses {alone} alone"
    );
}

/// The first run of a variant is the file with that change written into its manifest.
fn check_variant(trial: &Trial) {
    if Extra::of(trial.case.seed) != Some(Extra::Variant) || trial.exit_code == 2 {
        return;
    }
    let mut edited = trial.case.clone();
    edited.spec["manifests"][0]["spec"]["replicas"] = REPLICAS_IN_VARIANT.into();
    let lost = lost_with(&edited, &edited.entries, trial.seen.end);

    let run = &trial.report["variants"][1]["runs"][0];
    let told = run["total"]["requestsLost"].as_f64().unwrap_or(f64::NAN);
    require!(
        trial,
        (told - lost).abs() <= 10.0 + lost / 10.0,
        "the variant loses {told} requests, and the edited file {lost}"
    );
}

fn workloads(seen: &Testimony) -> impl Iterator<Item = &str> {
    seen.keys("workload/").filter(|it| !it.ends_with(INVALID))
}

pub(super) fn lost_by_entries(seen: &Testimony, period: Period) -> f64 {
    seen.lost(None, period) - seen.lost(Some(INVALID), period)
}

fn is_calm(seen: &Testimony, period: Period) -> bool {
    lost_by_entries(seen, period) == 0.0
        && !workloads(seen).any(|key| seen.ever(key, period, is_unwell))
        && !seen.ever("pod/", period, |it| {
            it["app"] != INVALID && !matches!(text(&it["status"]), "Running" | "Completed")
        })
        && !seen.ever("node/", period, |it| !is_machine_well(it))
        && !seen.ever("silence/", period, |_| true)
}

/// The time in which nothing but this entry can have done harm, if there is such a time.
fn own_period(trial: &Trial, entry: &Entry) -> Option<Period> {
    let may_strike_later = |earlier: &Entry| {
        let is_one_act = earlier.fields["break"].is_null()
            || matches!(text(&earlier.fields["break"]), "sigterm" | "rollout");
        !is_one_act && earlier.repaired_at() + ORDINARY_WAIT > entry.at
            || earlier.fields.to_string().contains(LATE_CRASH[0])
            || earlier.at + ORDINARY_WAIT > entry.at
    };
    let entries = &trial.case.entries;
    if entries.iter().filter(|it| it.at == entry.at).count() > 1
        || entries.iter().filter(|it| it.at < entry.at).any(may_strike_later)
        || !is_calm(&trial.seen, Period { from: entry.at - 5.0, to: entry.at - 0.1 })
    {
        return None;
    }
    let next = entries.iter().find(|it| it.at > entry.at);
    Some(Period { from: entry.at, to: next.map_or(trial.seen.end, |it| it.at - 0.1) })
}

/// `apart` are the requests that its setup and repair have lost.
fn bounds(
    trial: &Trial,
    entry: &Entry,
    own: Option<Period>,
    apart: f64,
) -> [(&'static str, RangeInclusive<f64>); 3] {
    let seen = &trial.seen;
    let rest = seen.since(entry.at);
    let most_lost = if trial.case.has_wide_failure() {
        seen.lost(None, rest)
    } else {
        lost_by_entries(seen, rest)
    };
    let own = own.unwrap_or(Period { from: entry.at, to: entry.at });

    // A workload that the entry adds has had no Pod to lose.
    let old = workloads(seen).filter(|key| seen.ever(key, Period::around(0.0), |_| true));
    let least = old
        .map(|key| seen.seconds(key, own, |it| has_no_pod(it) && it["serving"] == 0))
        .fold(0.0, f64::max);
    let most = seen
        .keys("workload/")
        .map(|key| {
            rest.to - rest.from - seen.seconds(key, rest, |it| it["ready"].as_u64() > Some(0))
        })
        .fold(0.0, f64::max);
    [
        ("requestsLost", lost_by_entries(seen, own) - apart..=most_lost),
        ("secondsWithoutPod", least - SLACK..=most + SLACK),
        (
            "secondsWithoutChanges",
            (failed_writes(seen, own) - 1.0) * WRITE_INTERVAL - SLACK
                ..=(failed_writes(seen, rest) + 1.0) * WRITE_INTERVAL + SLACK,
        ),
    ]
}

fn check_recovery(trial: &Trial, failure: &Value, own: Option<Period>) {
    let (seen, at) = (&trial.seen, number(&failure["atSeconds"]));
    if failure["recovered"] == false {
        // Between two late crashes all looks well for 40 s.
        require!(
            trial,
            has_lost_data(seen) || !is_flawless(seen, seen.since(seen.end - 45.0)),
            "the entry at {at} s has not recovered, and all is well"
        );
        return;
    }

    let recovery = at + number(&failure["secondsToRecover"]);
    let before = Period { from: recovery - 3.0 * SLACK, to: recovery };
    // A failure may last until its repair without doing any harm.
    let is_repair =
        trial.case.entries.iter().any(|it| before.overlap(Period::around(it.repaired_at())) >= 0.0);
    let is_late = before.from > at && !is_repair && is_flawless(seen, before);
    require!(
        trial,
        !is_late,
        "the entry at {at} s recovers at {recovery} s, long after all was well"
    );

    let Some(own) = own else { return };
    for key in workloads(seen) {
        let Some(last) = seen
            .during(key, own)
            .filter(|it| is_unwell(&it.facts) && it.period.overlap(own) > SLACK)
            .last()
        else {
            continue;
        };
        // A later entry may have begun a rollout meanwhile, or taken a Pod.
        let is_as_before = |it: &Value| {
            !is_unwell(it)
                || last.facts["outdated"] == false && !lacks_pods(it)
                || !lacks_pods(&last.facts) && it["outdated"] == false && own.to < seen.end
        };
        let is_back =
            seen.ever(key, Period { from: last.period.to, to: recovery + SLACK }, is_as_before);
        require!(
            trial,
            is_back,
            "the entry at {at} s recovers at {recovery} s, but {key} has not been well since {} s",
            last.period.from
        );
    }
    // A request that was sent before the recovery may time out after it.
    let timeout = seconds(&trial.case.spec["load"][0]["timeout"]);
    let lost = lost_by_entries(seen, Period { from: recovery + SLACK + timeout, ..own });
    require!(
        trial,
        lost == 0.0,
        "the entry at {at} s recovers at {recovery} s, but {lost} requests were lost later"
    );
}

/// Nothing at all speaks against a recovery.
fn is_flawless(seen: &Testimony, period: Period) -> bool {
    is_calm(seen, period)
        && seen
            .keys("workload/")
            .all(|key| seen.ever(key, period, |_| true) && !seen.ever(key, period, is_unwell))
        && seen
            .keys("renewal/")
            .all(|key| seen.ever(key, Period { to: period.from + 5.0, ..period }, |_| true))
        && !seen.ever("latency/", period, super::lanes::is_slow)
        && !seen.ever("df/", period, |it| it["full"] == true)
        && !seen.ever("claim/", period, |it| it["status"] != "Bound")
}

/// How the entry's commands have ended, and the Pod that `sigterm` deletes.
fn check_exits(trial: &Trial, entry: &Entry, failure: &Value, own: Option<Period>) {
    let (seen, at) = (&trial.seen, entry.at);
    let answers = Vec::from_iter(seen.during("command/", Period::around(at)));
    if !answers.is_empty() && answers.len() == list(&entry.fields["run"]).len() {
        let has_failed = answers.iter().any(|it| it.facts["exitCode"] != 0);
        require!(
            trial,
            failure["checkFailed"] == has_failed,
            "the entry at {at} s should have checkFailed {has_failed}"
        );
    }

    if entry.fields["break"] == "sigterm"
        && let Some(own) = own
        && let Some(end) = seen
            .during("pod/", own)
            .find(|it| it.facts["deleted"] == true && it.facts["status"] != "Terminating")
    {
        let (took, codes) = (end.period.from - at, &end.facts["codes"]);
        // The kubelet reports an exit up to a second late.
        let is_timely = failure["secondsToStop"]
            .as_f64()
            .is_some_and(|it| (took - 1.0 - SLACK..=took + SLACK).contains(&it));
        require!(
            trial,
            is_timely && list(codes).contains(&failure["exitCode"]),
            "the entry at {at} s does not tell the exit with {codes} after {took:.1} s"
        );
    }
}

/// The costs are checked against the witness, so a verdict has to follow from its cost.
fn check_expectations(trial: &Trial, entry: &Entry, failure: &Value, own: Option<Period>) {
    for (cost, expected) in entry.fields["expect"].as_object().into_iter().flatten() {
        let Some(verdict) = list(&failure["expectations"]).iter().find(|it| it["cost"] == *cost)
        else {
            require!(
                trial,
                !failure["error"].is_null(),
                "the entry at {} s has no verdict on {cost}",
                entry.at
            );
            continue;
        };
        let measured = &verdict["measured"];
        let is_met = match measured.as_f64() {
            Some(amount) if cost != "exitCode" => amount <= number(expected),
            _ => measured == expected,
        };
        // `exitCode: 0` fails if any container was killed.
        let is_other_container =
            cost == "exitCode" && measured == 137 && failure["stopFailed"] == true;
        let is_right = verdict["met"] == is_met
            && if measured.is_null() {
                may_be_unmeasured(trial, entry, failure, cost, own)
            } else {
                *measured == failure[cost] || is_other_container
            };
        require!(
            trial,
            is_right,
            "the entry at {} s has {verdict}, with the cost {}",
            entry.at,
            failure[cost]
        );
    }
}

/// The reasons for "not measured". The other checks have confirmed the fields that they use.
fn may_be_unmeasured(
    trial: &Trial,
    entry: &Entry,
    failure: &Value,
    cost: &str,
    own: Option<Period>,
) -> bool {
    let seen = &trial.seen;
    let has_happened = failure["error"].is_null()
        && failure["checkFailed"] == false
        && failure["missingSymptom"].is_null()
        && (entry.fields["run"].is_null() || !list(&failure["harms"]).is_empty());
    let (Some(own), Some(recovery), true) =
        (own, failure["secondsToRecover"].as_f64(), has_happened)
    else {
        return true;
    };

    let is_overlapped = own.to < seen.end && lost_by_entries(seen, seen.since(own.to)) > 0.0
        || entry.at + recovery > own.to;
    let was_broken_before = seen.keys("workload/").any(|key| key.ends_with(INVALID));
    let hits_web = entry.fields.to_string().contains("web");
    is_overlapped || was_broken_before || cost == "requestsLost" && !hits_web
}
