//! Finds the fields of a timeline and of an experiment that could have no effect, or are beyond a limit.

use podlab_cluster::fault::opposite;
use podlab_engine::SimDuration;

use crate::experiment::has_task;
use crate::failure::{Failure, built_in};
use crate::format::{Amount, Expectation, ScenarioSpec, Share, TimelineEntry};
use crate::load_failure::Flaw;
use crate::new_nodes;

/// podlab's own limits.
const ENTRIES_MAX: u64 = 100;
const LENGTH_MAX: SimDuration = SimDuration::from_secs(6 * 3_600);
/// A run that ended sooner after its last entry would not have seen what that does.
const AFTERMATH_MIN: SimDuration = SimDuration::from_secs(5);
const DELAY_MAX: SimDuration = SimDuration::from_secs(60);
const INTERVAL_MIN: SimDuration = SimDuration::from_secs(1);

/// Where a timeline stands.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Place {
    Experiment,
    Lesson,
    Host,
}

/// What is wrong with one field of an entry.
struct Misuse {
    field: &'static str,
    message: String,
    hint: &'static str,
}

/// The first field of the timeline that could have no effect where it stands.
pub(crate) fn timeline_flaw(spec: &ScenarioSpec) -> Option<Flaw> {
    let place = if has_task(spec) { Place::Lesson } else { Place::Experiment };
    let own = flaw_in("/spec/timeline", &spec.timeline, place, spec);
    let of_hosts = || {
        spec.steps.iter().enumerate().find_map(|(index, step)| {
            let host = step.task.as_ref()?.host.as_ref()?;
            flaw_in(
                &format!("/spec/steps/{index}/task/host/timeline"),
                &host.timeline,
                Place::Host,
                spec,
            )
        })
    };

    // A file with steps and no expectations is simply no experiment beyond the limits.
    let is_limited = spec.defaults.is_some()
        || spec
            .timeline
            .iter()
            .any(|it| it.expect.is_some() || it.times.is_some() || it.check.is_some());
    own.or_else(of_hosts)
        .or_else(|| excess(&spec.timeline).filter(|_| is_limited))
        .or_else(|| duration_flaw(spec))
        .or_else(|| workloads_flaw(spec))
        .or_else(|| expectation_flaw(spec))
        .or_else(|| new_nodes::flaw(spec))
}

fn expectation_flaw(spec: &ScenarioSpec) -> Option<Flaw> {
    let expected = spec.expect.as_ref()?;
    let (message, hint) = if *expected == Expectation::default() {
        ("this expects nothing", "for example: {requestsLost: 1%}")
    } else if expected.error.is_some() {
        (
            "`error` is about one command, and not about the whole run",
            "move it to the entry that runs the command",
        )
    } else if spec.defaults.is_none() {
        (
            "only a scenario without `steps` has expectations of its whole run",
            "check the impact in a goal, or remove `steps`",
        )
    } else {
        return None;
    };
    Some(Flaw {
        pointer: "/spec/expect".to_owned(),
        message: message.to_owned(),
        hint: Some(hint.to_owned()),
    })
}

fn workloads_flaw(spec: &ScenarioSpec) -> Option<Flaw> {
    if spec.workloads.is_empty() || spec.defaults.is_some() {
        return None;
    }
    Some(Flaw {
        pointer: "/spec/workloads".to_owned(),
        message: "only a scenario without `steps` makes assumptions about its workloads".to_owned(),
        hint: Some("a lesson describes its programs under `images`".to_owned()),
    })
}

fn duration_flaw(spec: &ScenarioSpec) -> Option<Flaw> {
    let duration = spec.duration?.0;
    let later = spec.timeline.iter().filter(|entry| !entry.at.is_before_arrival);
    let last = later.map(|entry| entry.last_at() + entry.lasts.unwrap_or_default().0).max();

    let (message, hint) = if has_task(spec) || spec.defaults.is_none() && last.is_none() {
        (
            "only a scenario without `steps` has a duration".to_owned(),
            "a lesson says how long it takes in `minutes`",
        )
    } else if duration > LENGTH_MAX {
        (format!("a scenario lasts at most {LENGTH_MAX}"), "divide it among several files")
    } else {
        let last = last.filter(|last| duration < *last + AFTERMATH_MIN)?;
        (
            format!(
                "the timeline acts until {last}, and has to be watched for {AFTERMATH_MIN} more"
            ),
            "`duration` counts from the start, like `at`",
        )
    };
    Some(Flaw { pointer: "/spec/duration".to_owned(), message, hint: Some(hint.to_owned()) })
}

fn flaw_in(
    list: &str,
    timeline: &[TimelineEntry],
    place: Place,
    spec: &ScenarioSpec,
) -> Option<Flaw> {
    timeline.iter().enumerate().find_map(|(index, entry)| {
        let is_named = |it: &&Failure| {
            entry.failure.as_ref().is_some_and(|name| name.eq_ignore_ascii_case(&it.name))
        };
        let failure = spec.failures.iter().chain(built_in()).find(is_named);
        let Misuse { field, message, hint } = of_deed(entry)
            .or_else(|| of_strength(entry, failure))
            .or_else(|| of_repeats(entry))
            .or_else(|| of_place(entry, place))
            .or_else(|| of_error(entry))
            .or_else(|| of_step(entry, place, spec))
            .or_else(|| of_goal(entry))
            .or_else(|| of_pause(entry, place, spec))?;
        Some(Flaw {
            pointer: format!("{list}/{index}/{field}"),
            message,
            hint: Some(hint.to_owned()),
        })
    })
}

fn misuse(field: &'static str, message: &str, hint: &'static str) -> Option<Misuse> {
    Some(Misuse { field, message: message.to_owned(), hint })
}

fn of_deed(entry: &TimelineEntry) -> Option<Misuse> {
    let has_inputs = entry.fault.is_some() || !entry.apply.is_empty() || !entry.run.is_empty();
    let has_deed = has_inputs || entry.failure.is_some();
    let example = "for example: {at: 10s, break: pending, target: web, for: 30s}";
    let apart = "give each an entry of its own; they may have the same `at`";

    match entry {
        TimelineEntry { failure: Some(_), .. } if has_inputs => misuse(
            "break",
            "an entry with `break` cannot have `fault`, `apply` or `run` too",
            apart,
        ),
        TimelineEntry { add_nodes: Some(_), .. } if has_deed => {
            misuse("addNodes", "an entry with `addNodes` does nothing else", apart)
        }
        TimelineEntry { check: Some(_), goal: Some(_), .. } => misuse(
            "check",
            "this `check` is beside the `goal`, and so is made before the goal is reached",
            "indent it below `goal`, or give it an entry of its own",
        ),
        TimelineEntry { check: Some(_), .. }
            if has_deed || entry.add_nodes.is_some() || entry.expect.is_some() =>
        {
            let hint = "for example: {at: 1m, check: {deployment/web: {ready: 2}}}";
            misuse("check", "a check needs its own entry, at the time when it must be true", hint)
        }
        TimelineEntry { failure: None, target: Some(_), .. } => {
            misuse("target", "`target` requires `break`, which is missing from this entry", example)
        }
        TimelineEntry { fault: Some(fault), lasts: Some(_), .. }
            if opposite::of(fault).is_none() =>
        {
            let hint = "`for` works with a fault such as {kind: NodeDown, node: node-1}";
            misuse("for", &format!("no fault undoes {}", fault.name()), hint)
        }
        TimelineEntry { failure: None, fault: None, lasts: Some(_), .. } => misuse(
            "for",
            "`for` requires `break` or `fault`, which is missing from this entry",
            example,
        ),
        _ => None,
    }
}

fn of_strength(entry: &TimelineEntry, failure: Option<&Failure>) -> Option<Misuse> {
    // The lint names a failure that does not exist.
    if entry.failure.is_some() && failure.is_none() {
        return None;
    }

    let of_count = "for example: {at: 10s, break: sigterm, target: web, count: 50%}";
    let of_delay = "for example: {at: 10s, break: slow, target: db, delay: 300ms}";
    if entry.count.is_some() && !failure.is_some_and(Failure::takes_count) {
        misuse("count", "`count` belongs to a failure that deletes or delays Pods", of_count)
    } else if matches!(entry.count, Some(Amount::Count(0) | Amount::Share(Share(0)))) {
        misuse("count", "this would not affect any Pod", of_count)
    } else if entry.delay.is_some() && !failure.is_some_and(Failure::takes_delay) {
        misuse("delay", "`delay` belongs to the failure `slow`", of_delay)
    } else if entry.delay.is_some_and(|it| it.0 == SimDuration::ZERO || it.0 > DELAY_MAX) {
        misuse("delay", &format!("a delay is more than 0, and at most {DELAY_MAX}"), of_delay)
    } else {
        None
    }
}

fn of_repeats(entry: &TimelineEntry) -> Option<Misuse> {
    let example = "for example: {at: 10s, break: sigterm, every: 20s, times: 3}";
    match (entry.every, entry.times) {
        (Some(_), None) => misuse("every", "`every` needs `times`", example),
        (None, Some(_)) => misuse("times", "`times` needs `every`", example),
        (_, Some(times)) if !(1..=ENTRIES_MAX).contains(&times.into()) => {
            misuse("times", &format!("an entry happens from 1 to {ENTRIES_MAX} times"), example)
        }
        (Some(every), _) if every.0 < INTERVAL_MIN => {
            misuse("every", &format!("repeats are at least {INTERVAL_MIN} apart"), example)
        }
        (Some(every), _) if entry.lasts >= Some(every) => misuse(
            "every",
            "it would be injected again before it is repaired",
            "for example: for: 20s, every: 1m",
        ),
        _ => None,
    }
}

fn of_place(entry: &TimelineEntry, place: Place) -> Option<Misuse> {
    let later = "give this entry a time without a minus sign";
    if entry.expect.is_some() || entry.check.is_some() {
        let field = if entry.check.is_some() { "check" } else { "expect" };
        if place != Place::Experiment {
            let message = "an entry has expectations only in a scenario without `steps`";
            return misuse(field, message, "check the impact in a goal, or remove `steps`");
        } else if entry.at.is_before_arrival {
            return misuse(field, "nothing is measured before the scenario starts", later);
        }
    }

    let field = match entry {
        _ if !entry.at.is_before_arrival && place != Place::Host => return None,
        TimelineEntry { every: Some(_), .. } => "every",
        TimelineEntry { add_nodes: Some(_), .. } => "addNodes",
        TimelineEntry { fault: Some(_), lasts: Some(_), .. } => "for",
        _ => return None,
    };
    misuse(
        field,
        &format!("this `{field}` works only in `spec.timeline`, from the start on"),
        later,
    )
}

fn of_error(entry: &TimelineEntry) -> Option<Misuse> {
    let expected = entry.expect.as_ref()?;
    let example = "for example: expect: {error: disruption budget}";
    if expected.error.as_ref()?.trim().is_empty() {
        misuse("expect/error", "every error contains an empty text", example)
    } else if expected.check_failed == Some(false) {
        misuse("expect/error", "`error` contradicts `checkFailed: false`", example)
    } else {
        None
    }
}

/// The fields that make an entry a step.
fn of_step(entry: &TimelineEntry, place: Place, spec: &ScenarioSpec) -> Option<Misuse> {
    let field = match entry {
        TimelineEntry { goal: Some(_), .. } => "goal",
        TimelineEntry { predict: Some(_), .. } => "predict",
        _ if !entry.say.is_empty() => "say",
        _ => return None,
    };

    if spec.defaults.is_none() || place != Place::Experiment {
        let message = format!("an entry has `{field}` only in a scenario without `steps`");
        misuse(field, &message, "move it into a step, and give the entry `afterStep`")
    } else if entry.at.is_before_arrival {
        let message =
            format!("an entry with a negative `at` happens before anybody can read its `{field}`");
        misuse(field, &message, "describe the initial state in `summary`")
    } else {
        None
    }
}

fn of_goal(entry: &TimelineEntry) -> Option<Misuse> {
    let example = "for example: goal: {title: web is ready, check: {deployment/web: {ready: 2}}}";
    match &entry.goal {
        None if !entry.solution.is_empty() => misuse(
            "solution",
            "`solution` requires `goal`, which is missing from this entry",
            example,
        ),
        None if !entry.hints.is_empty() => {
            misuse("hints", "`hints` require `goal`, which is missing from this entry", example)
        }
        Some(goal) if goal.parts.iter().any(|part| part.challenge.is_some()) => misuse(
            "goal/parts",
            "a goal in a timeline has no part with `break`",
            "inject the failure in a later entry, and give that `expect`",
        ),
        _ => None,
    }
}

fn of_pause(entry: &TimelineEntry, place: Place, spec: &ScenarioSpec) -> Option<Misuse> {
    let step = entry.after_step?;
    let has_story = spec.defaults.is_none() && spec.assessment.is_none() && spec.pages.is_none();

    let message = if !has_story || place == Place::Host {
        "`afterStep` requires a lesson with `steps`; an exam cannot pause its timeline".to_owned()
    } else if entry.at.is_before_arrival {
        "an entry with a negative `at` happens before the first step".to_owned()
    } else if !(1..=spec.steps.len()).contains(&step) {
        format!("there is no step {step}; the steps are numbered from 1 to {}", spec.steps.len())
    } else {
        return None;
    };
    misuse("afterStep", &message, "for example: {afterStep: 1, at: 5s, break: node-down}")
}

pub(crate) fn excess(timeline: &[TimelineEntry]) -> Option<Flaw> {
    let is_late = |entry: &TimelineEntry| {
        entry.last_at() > LENGTH_MAX.saturating_sub(entry.lasts.unwrap_or_default().0)
            || entry.lasts.is_some_and(|span| span.0 > LENGTH_MAX)
    };
    let (pointer, message) = match timeline.iter().position(is_late) {
        Some(index) => {
            (format!("/spec/timeline/{index}"), format!("a timeline lasts at most {LENGTH_MAX}"))
        }
        None if timeline.iter().map(|it| it.times.map_or(1, u64::from)).sum::<u64>()
            > ENTRIES_MAX =>
        {
            (
                "/spec/timeline".to_owned(),
                format!(
                    "a timeline has at most {ENTRIES_MAX} entries, and each repeat counts as one"
                ),
            )
        }
        None => return None,
    };
    Some(Flaw { pointer, message, hint: Some("divide it among several files".to_owned()) })
}
