//! Writes the user's steps as the timeline of an experiment, so that `podlab run` repeats them.

use serde_json::{Value, json};

use podlab_cluster::{Cluster, Fault};
use podlab_engine::{SimDuration, SimTime, Sort};
use podlab_import::export::{Withheld, manifests};
use podlab_model::{Kind, yaml};
use podlab_scenario::Scenario;
use podlab_scenario::experiment::is_stepless;
use podlab_scenario::failure::{self, Plan, Purpose};
use podlab_session::Session;
use podlab_session::past::Past;
use podlab_session::recording::typed_commands;

use crate::live::{Step, StepKind, steps};
use crate::recording::in_one_line;
use crate::trial::LabError;
use crate::variant::{OF_PLACEHOLDERS, SURROUNDINGS, file_of};

/// What a sandbox has for the person who plays it, and an experiment does not need.
const NOT_KEPT: [&str; 7] =
    ["steps", "solutions", "title", "summary", "debrief", "objectives", "duration"];

/// Returns the text of the file. A comment at its top lists the typed commands that a timeline
/// cannot repeat.
///
/// # Errors
/// When the result would not load, for example because its timeline is too long.
pub fn write(session: &Session, name: &str) -> Result<String, LabError> {
    let scenario = session.scenario();
    let mut past = Past::at_arrival(session);
    let (mut spec, objects) = surroundings(scenario, past.cluster())?;

    let mut entries = Vec::new();
    // For each failure that is in effect: the index of its entry, and the commands of its own repair.
    let mut repairs: Vec<(usize, Vec<String>)> = Vec::new();
    let explored_at = podlab_scenario::lesson::explored_at(session.lesson());
    for step in steps::of(session).iter().filter(|step| Some(step.at) >= explored_at) {
        // With `for`, a repair counts as part of its failure, as it does in the app.
        let repaired = repairs
            .iter()
            .rposition(|(_, commands)| step.is_repair() && *commands == step.commands);
        if let Some((index, _)) = repaired.map(|place| repairs.remove(place)) {
            let (at, entry): &mut (SimTime, Value) = &mut entries[index];
            entry["for"] =
                SimDuration::from_millis(step.at.since(*at).as_millis().max(1)).to_string().into();
            continue;
        }

        past.advance(session, step.at.saturating_sub(SimDuration::from_micros(1)));
        let entry = match named_failure(step, scenario, past.cluster()) {
            Some((entry, plan)) => {
                let lines = plan.commands(&plan.failure.undo).join("\n");
                if plan.failure.prepare.is_empty() {
                    repairs.push((entries.len(), lines.lines().map(str::to_owned).collect()));
                }
                entry
            }
            None => entry_for(step, past.cluster()),
        };
        entries.push((step.at, entry));
    }
    let (typed, mut omitted) = typed_commands(session);
    for typed in typed {
        // A timeline cannot write to the home folder.
        if typed.command.starts_with("write ") {
            omitted.extend(typed.command.lines().next().map(str::to_owned));
        } else {
            entries.push((typed.at, json!({"run": [typed.command]})));
        }
    }
    entries.stable_sort_by_key(|(at, _)| *at);

    let mut timeline = spec["timeline"].as_array().cloned().unwrap_or_default();
    timeline.extend(entries.into_iter().map(|(at, entry)| timed(entry, at, session.arrived_at())));
    spec["timeline"] = timeline.into();

    let version = file_of(scenario)?["apiVersion"].take();
    let file = json!({"apiVersion": version, "kind": "Scenario", "metadata": {"name": name}, "spec": spec});
    let has_placeholders =
        objects.are_exported && objects.all.iter().any(|it| it["kind"] == "Secret");
    let mut heading = String::from(if has_placeholders { OF_PLACEHOLDERS } else { "" });
    for command in omitted {
        heading +=
            &format!("# Not included, because it needs a terminal: {}\n", in_one_line(&command));
    }
    let documents = [file].into_iter().chain(objects.all).map(|document| yaml::write(&document));
    let text = heading + &Vec::from_iter(documents).join("---\n");

    podlab_scenario::load(name, &text).map_err(|error| LabError::Refused(error.message))?;
    Ok(text)
}

/// The manifests that follow the scenario in its file.
struct Objects {
    all: Vec<Value>,
    are_exported: bool,
}

/// The scenario's own `spec` starts the same cluster, down to the names of its Pods.
fn surroundings(scenario: &Scenario, start: &Cluster) -> Result<(Value, Objects), LabError> {
    let mut spec = file_of(scenario)?["spec"].take();

    // The files of such a sandbox are a user's whole folder, which must not be copied.
    if !is_stepless(scenario) && spec["timeline"].is_array() && spec["files"].is_object() {
        let kept = SURROUNDINGS.into_iter().filter_map(|it| Some((it, spec.get(it)?.clone())));
        let mut all = manifests(start);
        Withheld::take_from(&mut all);
        return Ok((Value::from_iter(kept), Objects { all, are_exported: true }));
    }

    if let Some(fields) = spec.as_object_mut() {
        fields.retain(|field, _| !NOT_KEPT.contains(&field.as_str()));
    }
    let documents = yaml::read(&scenario.source, &scenario.text);
    let documents = documents.map_err(|error| LabError::Refused(error.to_string()))?;
    let others = documents.into_iter().map(|it| it.value).filter(|it| it["kind"] != "Scenario");
    Ok((spec, Objects { all: others.collect(), are_exported: false }))
}

/// `before` is the cluster in which the step was taken.
fn entry_for(step: &Step, before: &Cluster) -> Value {
    match &step.kind {
        StepKind::Fault(Fault::NodeUp { node }) if before.node(node).is_none() => {
            json!({"addNodes": 1})
        }
        StepKind::Fault(fault) => json!({"fault": fault}),
        // The lines of a `run` may start at once, and these depend on each other.
        _ => json!({"run": [step.commands.join(" && ")]}),
    }
}

/// `None` unless the failure's name and target lead to the same commands.
fn named_failure(step: &Step, scenario: &Scenario, before: &Cluster) -> Option<(Value, Plan)> {
    let Purpose::Break { failure: name, site, repeat } = step.purpose()? else { return None };
    let failure = failure::find(scenario, name).ok()?;
    let plan = Plan::repeating(failure, before, site.as_deref(), repeat.as_ref()).ok()?;

    // The Pods of a workload may run on other nodes when the session is repeated.
    let machine =
        plan.target.as_ref().filter(|key| key.kind == Kind::Node).map(ToString::to_string);
    let target = machine.or_else(|| plan.target_for_file(before));
    let again = Plan::new(failure, before, target.as_deref()).ok()?;
    if again.causes() != plan.causes() {
        return None;
    }

    let mut entry = json!({"break": name});
    if let Some(target) = target {
        entry["target"] = target.into();
    }
    Some((entry, plan))
}

fn timed(mut entry: Value, at: SimTime, zero: SimTime) -> Value {
    entry["at"] = SimDuration::from_millis(at.since(zero).as_millis()).to_string().into();
    entry
}
