//! Accounts and recordings for programs. `docs/reference/failures.md` describes the fields.

use podlab_app::locale::Locale;
use podlab_app::outcome::lines::Line;
use podlab_app::outcome::report::Report;
use podlab_app::outcome::results::{self, CaseText, Summary};
use podlab_app::outcome::words::{self, whole_seconds};
use podlab_app::outcome::{harms, standing, variants};
use podlab_engine::{SimDuration, SimTime};
use podlab_lab::recording::{self, LaneId, Period, Phase, Recording, State, Subject, tell};
use podlab_lab::variants::{Column, Variants};
use podlab_lab::{
    Account, Assumption, CaseKind, Effect, Figure, Harm, HarmKind, Item, Outcome, Programme,
    RunStatus, RunVerdict, Verdict,
};
use podlab_scenario::failure::Plan;
use podlab_scenario::schedule::Deed;
use serde_json::{Value, json};

/// The last line of `podlab run`.
pub(super) fn programme(run: &RunVerdict<'_>, locale: &Locale) -> Value {
    let programme = run.played;
    let (recording, zero) = (programme.recording(), programme.started_at);
    let requests = recording.requests_in(recording.period());
    let failures = programme.items.iter().filter(|item| item.is_failure());
    let commands = programme.items.iter().flat_map(|item| &item.commands).map(|it| {
        json!({"atSeconds": it.started_at.since(zero).as_secs(), "command": it.line, "output": it.output, "exitCode": it.exit_code})
    });

    let (mut warnings, mut errors) = (Vec::new(), Vec::new());
    for case in &run.cases {
        let CaseText { name, detail } = CaseText::of(locale, programme, case);
        if matches!(case.kind, CaseKind::Warning(_)) {
            warnings.push(detail);
        } else if run.status_of(case) != RunStatus::Passed {
            errors.push(json!({"name": name, "message": detail}));
        }
    }

    json!({
        "at": recording.until.as_micros(),
        "solved": run.status() == RunStatus::Passed,
        "errors": errors,
        "warnings": warnings,
        "goals": 0,
        "reached": 0,
        "failures": Value::from_iter(failures.map(|it| item(programme, it, locale))),
        "total": {
            "requestsSent": requests.sent,
            "requestsLost": requests.lost,
            "requestsUnexplained": programme.unexplained_losses(),
            "seconds": seconds(recording.until.since(zero)),
            "latencyP99": programme.whole.as_ref().and_then(|it| it.outcome.latency_millis),
            "expectations": Value::from_iter(programme.verdicts_of_whole().iter().map(verdict)),
        },
        "lanes": lanes(recording, zero, locale),
        "commands": Value::from_iter(commands),
        "ending": standing::sentence(locale, recording).text,
    })
}

/// The file as it is, or one variant, with the costs of each of its runs.
pub(super) fn column(
    column: &Column,
    all: &Variants,
    played: &Programme,
    locale: &Locale,
) -> Value {
    let costs = |account: Option<&Account>, mut fields: Value, verdicts: Vec<Verdict>| {
        fields["expectations"] = verdicts.iter().map(verdict).collect();
        let Some(Account { outcome, .. }) = account else { return fields };
        fields = with_costs(fields, outcome);
        fields["secondsWithoutPod"] = outcome.seconds_without_pod.own.into();
        fields
    };
    let runs = column.runs().iter().map(|run| {
        let entries = run.items.iter().map(|it| {
            let fields = json!({"atSeconds": it.cue.at.as_secs(), "error": it.error().map(ToString::to_string)});
            costs(it.account(), fields, it.verdicts())
        });
        let is_met = RunVerdict::of(run, None).status() == RunStatus::Passed;
        let total = costs(run.whole.as_ref(), json!({}), run.verdicts_of_whole());
        json!({"met": is_met, "entries": Value::from_iter(entries), "total": total})
    });

    let error = column.series.result().and_then(Result::err);
    json!({
        "name": variants::heading(locale, column),
        "suggested": column.is_suggested,
        "error": error.map(|error| played.recording().secrets.hide(&error.to_string())),
        "runs": Value::from_iter(runs),
        "effect": column.variant.as_ref().map(|_| effect(all.effect(column))),
        "variant": column.variant.as_ref().filter(|_| column.is_suggested),
    })
}

pub(super) fn effect(effect: Effect) -> &'static str {
    match effect {
        Effect::Better => "better",
        Effect::Same => "same",
        Effect::Worse => "worse",
    }
}

/// What `podlab break -o json` prints, without the comparison, and with the entry's expectations.
fn item(programme: &Programme, item: &Item, locale: &Locale) -> Value {
    let mut fields = match item.account() {
        Some(own) => account(item.plan(), own, locale),
        None => json!({}),
    };
    if item.plan().is_none() {
        let Summary { name, target, .. } = Summary::of(locale, item);
        fields["failure"] = name.into();
        fields["title"] = results::title(locale, programme, item).into();
        fields["target"] = target.into();
        fields["commands"] = match &item.cue.deed {
            Deed::Break(_) | Deed::AddNodes(_) | Deed::Check(_) => json!([]),
            Deed::Fault(_) => json!([fields["title"]]),
            Deed::Change(commands) => json!(commands),
        };
    }

    if let Some(checked) = item.checked() {
        fields["values"] = json!(checked.values);
    }
    fields["atSeconds"] = item.cue.at.as_secs().into();
    fields["complete"] = (item.is_over() && item.error().is_none()).into();
    fields["error"] = item.error().map(ToString::to_string).into();
    fields["expectations"] = item.verdicts().iter().map(verdict).collect();
    fields
}

fn verdict(verdict: &Verdict) -> Value {
    let value = |figure: &Figure| match figure {
        Figure::Amount(amount) | Figure::Millis(amount) => json!(amount),
        Figure::Share(share) => json!(share.to_string()),
        Figure::Code(code) => json!(code),
        Figure::Flag(flag) => json!(flag),
        Figure::Text(text) => json!(&**text),
    };
    let mut fields = json!({
        "cost": verdict.cost,
        "expected": value(&verdict.expected),
        "measured": verdict.measured.as_ref().ok().map(value),
        "met": verdict.is_met(),
    });
    if verdict.is_comparison() {
        fields["operator"] = verdict.operator.sign().into();
    }
    fields
}

/// `plan` is `None` for a single fault or a command.
pub(super) fn account(plan: Option<&Plan>, account: &Account, locale: &Locale) -> Value {
    let report = Report::new(locale, plan, account);
    let moments =
        report.moments.iter().map(|it| json!({"seconds": it.after.as_secs(), "text": it.text()}));
    let target = plan.and_then(|it| it.target.as_ref());

    let fields = json!({
        "failure": plan.map(|it| &it.failure.name),
        "title": plan.map(|it| words::title(locale, &it.failure)),
        "target": target.map_or("cluster".to_owned(), ToString::to_string),
        "namespace": target.map(|it| &*it.namespace).filter(|it| !it.is_empty()),
        "commands": plan.map_or_else(Vec::new, Plan::causes),
        "undo": plan.map_or_else(Vec::new, |it| it.commands(&it.failure.undo)),
        "earlier": report.earlier,
        "moments": Value::from_iter(moments),
        "result": Value::from_iter(report.result.iter().map(|it| it.text.as_str())),
        "missingSymptom": account.missing_symptom,
        "standIns": account.stand_ins,
        "assumptions": Value::from_iter(account.outcome.assumptions.iter().flat_map(assumption)),
        "lesson": plan.and_then(|it| it.failure.lesson.as_ref()),
    });
    let mut fields = with_costs(fields, &account.outcome);
    fields["secondsWithoutPod"] = account.outcome.seconds_without_pod.own.into();
    fields
}

/// For a row of a comparison or of `--all`, which is about one workload.
pub(super) fn with_costs(mut fields: Value, outcome: &Outcome) -> Value {
    fields["requestsSent"] = outcome.requests_sent.into();
    fields["requestsLost"] = outcome.requests_lost.own.into();
    fields["requestsLostByAssumedCalls"] = outcome.lost_if_assumed.into();
    fields["requestsLostAnyway"] = outcome.requests_lost.anyway.into();
    fields["requestsLostInSetup"] = outcome.lost_in_setup.into();
    fields["requestsLostInRepair"] = outcome.lost_in_repair.into();
    fields["latencyP99"] = outcome.latency_millis.into();
    fields["recovered"] = outcome.recovered_after.is_some().into();
    fields["secondsToRecover"] = outcome.recovered_after.map(whole_seconds).into();
    fields["secondsWatched"] = whole_seconds(outcome.watched).into();
    fields["secondsWithoutPod"] = outcome.seconds_without_target.into();
    fields["secondsWithoutChanges"] = outcome.seconds_without_changes.own.into();
    fields["secondsWithoutReads"] = seconds_without_reads(outcome).into();
    fields["secondsToStop"] = outcome.stop.map(|stop| whole_seconds(stop.took)).into();
    fields["exitCode"] = outcome.stop.map(|stop| stop.code).into();
    fields["requestsMeasured"] = outcome.requests_lost.gap.is_none().into();
    fields["dataLost"] = outcome.has(&HarmKind::DataLost).into();
    fields["stopFailed"] = outcome.has(&HarmKind::FailedStop).into();
    fields["checkFailed"] = outcome.has(&HarmKind::CommandFailed).into();
    fields["harms"] = outcome.harms.iter().map(harm).collect();
    fields
}

fn seconds_without_reads(outcome: &Outcome) -> u64 {
    let each = outcome.harms.iter().map(|harm| match harm.kind {
        HarmKind::NoChanges { seconds_without_reads, .. } => seconds_without_reads,
        _ => 0,
    });
    each.sum()
}

/// One for each workload that it is about.
fn assumption(assumption: &Assumption) -> Vec<Value> {
    let about = |kind: &str, workload: &str| json!({"kind": kind, "workload": workload});
    match assumption {
        Assumption::Start { workloads, .. } => {
            workloads.iter().map(|workload| about("start", workload)).collect()
        }
        Assumption::Exit { workload } => vec![about("exit", workload)],
        Assumption::Call { caller, service } => {
            vec![json!({"kind": "call", "workload": caller, "service": service})]
        }
        Assumption::CachedAddress { caller } => vec![about("cached-address", caller)],
        Assumption::Data { workload } => vec![about("data", workload)],
        Assumption::NoHandler { workload } => vec![about("no-handler", workload)],
        Assumption::Unknown { workload, behaviour } => vec![about(behaviour.name(), workload)],
    }
}

fn harm(harm: &Harm) -> Value {
    let object = harm.object.as_ref().map(words::target);
    json!({"kind": harms::name(&harm.kind), "object": object, "seconds": harm.kind.seconds()})
}

pub(super) fn lanes(recording: &Recording, zero: SimTime, locale: &Locale) -> Value {
    let mut lines = podlab_engine::SortedMap::<LaneId, Vec<Value>>::new();
    let period = Period { from: zero, ..recording.period() };
    for own in recording.lines_in(Period { to: SimTime::MAX, ..period }) {
        lines.entry(own.lane).or_default().extend(line(recording, own, zero, locale));
    }

    let lanes = recording.lanes().map(|(id, lane)| {
        let stretches = lane.stretches(period).filter(|it| *it.state != State::Absent);
        let spans = stretches.map(|stretch| {
            let mut fields = state(stretch.state);
            fields["from"] = seconds(stretch.period.from.since(zero));
            fields["to"] = seconds(stretch.period.to.since(zero));
            if let Subject::Client(index) = lane.subject {
                fields["lost"] = recording.clients[index].requests_in(stretch.period).lost.into();
            }
            fields
        });

        let mut fields = identity(recording, id);
        fields["spans"] = spans.collect();
        fields["lines"] = lines.remove(&id).into_iter().flatten().collect();
        fields
    });
    lanes.collect()
}

fn line(
    recording: &Recording,
    line: &recording::Line,
    zero: SimTime,
    locale: &Locale,
) -> Option<Value> {
    let told = tell(recording, &mut std::iter::once(line), &[]).pop()?;
    let text = Line::of(locale, &told, zero).sentence().text;
    Some(
        json!({"at": seconds(line.at.since(zero)), "fact": told.message.id.trim_start_matches("lab-"), "text": text}),
    )
}

fn identity(recording: &Recording, id: LaneId) -> Value {
    let subject = &recording[id].subject;
    let (kind, name) = match subject {
        Subject::Timeline => ("timeline", "timeline"),
        Subject::Api => ("api", "api"),
        Subject::Leader(component) => ("leader", component.as_str()),
        Subject::Client(index) => ("client", &*recording.clients[*index].name),
        Subject::Latency(index) => ("latency", &*recording.clients[*index].name),
        Subject::Node(name) => ("node", &**name),
        Subject::Pod(key) => ("pod", &*key.name),
        Subject::Workload(key) => ("workload", &*key.name),
        Subject::Claim(key) => ("claim", &*key.name),
        Subject::Quota(key) => ("quota", &*key.name),
        Subject::Service(key) => ("service", &*key.name),
    };
    let namespace = subject.key().map(|key| key.namespace).filter(|it| !it.is_empty());
    json!({"kind": kind, "name": name, "namespace": namespace, "workload": recording.workload_of(id).map(ToString::to_string)})
}

fn state(state: &State) -> Value {
    match state {
        State::Absent => json!({}),
        State::Served { .. } => json!({"losing": null}),
        State::Losing { how, .. } => json!({"losing": how.name()}),
        State::Endpoints { ready, is_misrouted, is_silent, .. } => {
            json!({"ready": ready, "misrouted": is_misrouted, "silent": is_silent})
        }
        State::Replicas(it) => {
            json!({"ready": it.ready, "wanted": it.wanted, "rollingOut": it.open_rollouts > 0})
        }
        State::Latency { millis, is_slow } => json!({"millis": millis, "slow": is_slow}),
        State::FailedJob => json!({"failed": true}),
        State::Pod(pod) => json!({
            "status": pod.status,
            "ready": pod.is_ready,
            "deleted": pod.is_deleted,
            "restarts": pod.restarts,
            "node": pod.node,
            "off": pod.phase == Phase::Off,
            "cutOff": pod.is_cut_off,
        }),
        State::Claim { phase, is_full } => json!({"status": phase, "full": is_full}),
        State::Quota { resource, used, hard, .. } => {
            json!({"resource": resource, "used": used, "hard": hard})
        }
        State::Machine(machine) => json!({"status": machine.name()}),
        State::Leader(node) => json!({"node": node}),
        State::Api { is_writable, is_readable } => {
            json!({"writable": is_writable, "readable": is_readable})
        }
    }
}

/// To the millisecond.
fn seconds(span: SimDuration) -> Value {
    (span.as_millis() as f64 / 1_000.0).into()
}
