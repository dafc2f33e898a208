//! Checks that each span was seen, and that all that was seen has a span.

use podlab_network::load::Outcome;
use serde_json::Value;

use super::testimony::{LOOKS_A_SECOND, Period, SLACK, Testimony};
use super::{Trial, list, number, require, text};

/// Spans are not rounded, so the two sides differ only by when they look.
const LAG: f64 = 3.0 / LOOKS_A_SECOND;

pub(super) fn key(lane: &Value) -> String {
    format!("{}/{}", text(&lane["kind"]), text(&lane["name"]))
}

fn period(span: &Value) -> Period {
    Period { from: number(&span["from"]), to: number(&span["to"]) }
}

/// The witness does not watch the cluster's own Pods.
pub(super) fn of_application(report: &Value) -> impl Iterator<Item = &Value> {
    list(&report["lanes"]).iter().filter(|it| matches!(text(&it["namespace"]), "" | "default"))
}

pub(super) fn check(trial: &Trial) {
    let seen = &trial.seen;
    for lane in of_application(&trial.report) {
        let mut last_end = 0.0;
        for span in list(&lane["spans"]) {
            require!(trial, period(span).from >= last_end, "{} has {span} out of order", key(lane));
            last_end = period(span).to;
            check_span(trial, lane, span);
        }
    }

    let spans = |own: &str| {
        Vec::from_iter(
            of_application(&trial.report)
                .filter(|it| key(it) == own)
                .flat_map(|it| list(&it["spans"])),
        )
    };
    for own in ["pod/", "workload/", "service/", "claim/", "quota/", "node/"]
        .into_iter()
        .flat_map(|it| seen.keys(it))
    {
        let periods = Vec::from_iter(spans(own).into_iter().map(period));
        // Until a Job fails, its Pods tell all about it.
        let lasting = seen
            .during(own, seen.since(0.0))
            .filter(|it| it.facts["failed"] != false && it.period.to - it.period.from > SLACK);
        let gap = lasting
            .flat_map(|it| it.period.instants())
            .find(|at| periods.iter().all(|it| it.overlap(Period::around(*at)) < 0.0));
        require!(trial, gap.is_none(), "{own} has no span at {gap:?}");
    }
    for own in ["api/api", "leader/kube-scheduler", "leader/kube-controller-manager"] {
        let told: f64 = spans(own).iter().map(|it| period(it).overlap(seen.since(0.0))).sum();
        require!(trial, told >= seen.end - SLACK, "the spans of {own} cover only {told} s");
    }
    for name in seen.clients.keys() {
        let told: f64 = spans(&format!("client/{name}")).iter().map(|it| number(&it["lost"])).sum();
        let lost = seen.lost(Some(name), seen.since(0.0));
        require!(
            trial,
            told == lost,
            "the spans of {name} lose {told} requests, and it has counted {lost}"
        );
    }
}

fn check_span(trial: &Trial, lane: &Value, span: &Value) {
    let (seen, key, name) = (&trial.seen, key(lane), text(&lane["name"]));
    let Period { from, to } = period(span);
    let (inner, outer) = (
        Period { from: from + SLACK, to: to - SLACK },
        Period { from: from - SLACK, to: to + SLACK },
    );

    let is_true = match text(&lane["kind"]) {
        "api" => !seen.ever("write/api", inner, |it| it["writable"] != span["writable"]),
        "claim" => !seen.ever(&format!("df/{name}"), inner, |it| it["full"] != span["full"]),
        "leader" if name != "etcd" => leads(seen, name, &span["node"], inner),
        "latency" if span["slow"] == true => {
            seen.ever(&key, outer, |it| *it == span["millis"])
                && [from, to].into_iter().all(|at| seen.ever(&key, Period::around(at), is_slow))
        }
        // Fewer than eight slow answers are a hiccup.
        "latency" => seen.during(&key, inner).filter(|it| is_slow(&it.facts)).count() < 8,
        "client" if span["losing"].is_null() => {
            span["lost"] == 0 && seen.lost(Some(name), inner) == 0.0
        }
        "client" => {
            let range = seen.lost(Some(name), inner)..=seen.lost(Some(name), outer);
            range.contains(&number(&span["lost"]))
                && seen.count(Some(name), outer, |it| it.of(outcome(text(&span["losing"])))) > 0.0
        }
        _ => true,
    };
    require!(trial, is_true, "{key} has the span {span}, which was not seen");

    let fits_between_looks = to - from <= 1.0 / LOOKS_A_SECOND;
    if fits_between_looks
        || matches!(text(&lane["kind"]), "api" | "leader" | "client" | "latency" | "timeline")
    {
        return;
    }
    if let Some(at) = period(span)
        .instants()
        .find(|at| !agrees(seen, &key, span, Period { from: at - LAG, to: at + LAG }))
    {
        let facts =
            Value::from_iter(seen.during(&key, Period::around(at)).map(|it| it.facts.clone()));
        trial.find(format!("{key} has the span {span}, but around {at:.1} s it was {facts}"));
    }
}

/// The generated applications answer within a few milliseconds while they are well.
pub(super) fn is_slow(millis: &Value) -> bool {
    number(millis) >= 50.0
}

fn agrees(seen: &Testimony, key: &str, span: &Value, near: Period) -> bool {
    // A bare Pod that is gone is still missed.
    if key.starts_with("workload/")
        && seen.tracks.contains_key(key)
        && !seen.ever(key, Period { from: near.to, ..near }, |_| true)
        && span["ready"] == 0
    {
        return true;
    }
    seen.ever(key, near, |facts| {
        if key.starts_with("node/") {
            let is_under =
                |failure| seen.ever(&key.replace("node/", "silence/"), near, |it| it == failure);
            return match text(&span["status"]) {
                // The API learns of these only later, so the file has to vouch for them.
                "cut-off" => facts["off"] == false && is_under("node-cut-off"),
                "no-kubelet" => facts["off"] == false && is_under("kubelet-stopped"),
                status => is_machine(facts, status),
            };
        }
        let is_running = facts["status"] == "Running";
        let is_power_wrong = span["off"] == false && facts["unpowered"] == true && is_running
            || span["off"] == true && facts["unpowered"] == false;
        let hides_harm = facts["failed"] == true && span["failed"] != true
            || facts["outdated"] == true && span["rollingOut"] == false;
        let mut fields = span.as_object().unwrap().iter();
        !is_power_wrong
            && !hides_harm
            && fields.all(|(name, told)| facts.get(name).is_none_or(|it| it == told))
    })
}

fn is_machine(facts: &Value, status: &str) -> bool {
    if facts["off"] == true {
        return status == "off";
    }
    match status {
        "Ready" | "ready" => facts["ready"] == true && facts["cordoned"] == false,
        "NotReady" => facts["ready"] == false,
        "cordoned" => facts["cordoned"] == true,
        _ => false,
    }
}

/// A leader that cannot renew its lease gives up within the lease's 15 s.
fn leads(seen: &Testimony, component: &str, node: &Value, period: Period) -> bool {
    let key = format!("renewal/{component}");
    let is_renewed = |at: f64| seen.ever(&key, Period { from: at - 15.0, to: at }, |_| true);
    !seen.ever(&key, period, |it| it["node"] != *node)
        && (node.is_null() || period.instants().step_by(5).all(is_renewed))
}

fn outcome(how: &str) -> Outcome {
    match how {
        "refused" => Outcome::Refused,
        "reset" => Outcome::Reset,
        "timeout" => Outcome::TimedOut,
        "name" => Outcome::NoName,
        "error" => Outcome::Wrong,
        _ => Outcome::Untrusted,
    }
}
