//! What blocks the learner right now, read from the cluster. The latest hint starts with it, and a
//! rollout that has no room for its surge Pod is explained without a hint.

use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_explain::diagnosis::{self, Diagnosis, Health, Subject};
use podlab_model::apps::{Deployment, ReplicaSet};
use podlab_model::{Kind, Meta, Object, Resource};
use podlab_scenario::incident::IncidentName;
use podlab_scenario::markdown::escaped;
use podlab_scenario::{GoalState, HintAge, Language, Lesson};
use podlab_session::{Branch, Cluster, is_system_namespace};

use super::{Answer, Reader, Situation};
use crate::context::Context;
use crate::guidance::unmet;
use crate::locale::minutes_and_seconds;
use crate::secrets;

const NO_ROOM_TO_SURGE: &str = "deployment-no-room-to-surge";
const QUOTA_EXCEEDED: &str = "quota-exceeded";
const REPLACE_FIRST: &str = "deployment-replace-first";

/// Both are Markdown.
#[derive(Default)]
struct Findings {
    /// What *why* says about the object that the unmet part of the goal looks at.
    cause: Option<String>,
    blocked_rollout: Option<String>,
}

#[derive(PartialEq)]
struct Key {
    branch: Branch,
    second: u64,
    step: usize,
    hints: usize,
    language: Language,
}

/// "Hint 2", with the time at which it was given if the learner has changed something since.
#[must_use]
pub fn hint_title(context: &Context<'_>, lesson: &Lesson, step: usize, index: usize) -> String {
    let title = format!("{} {}", context.text("lesson-hint"), index + 1);
    match HintAge::of(lesson, step, index).filter(|age| age.is_outdated) {
        Some(age) => {
            let at = minutes_and_seconds(age.taken_at.since(lesson.arrived_at()));
            context.sentence("hint-outdated", &[("title", &title), ("at", &at)])
        }
        None => title,
    }
}

/// The Markdown of a hint. The latest one of the open task also says what is missing, and why.
#[must_use]
pub fn hint(context: &Context<'_>, lesson: &Lesson, step: usize, index: usize) -> String {
    let hints = &lesson.steps()[step].hints;
    let written = context.read(&hints[index]);
    // A scenario has the cause in its status.
    let is_latest = index + 1 == hints.len() && step == lesson.shown();
    if lesson.is_timed() || !is_latest || !is_task_open(lesson) {
        return written.to_owned();
    }

    // The author's sentence may name what the learner is to find.
    let is_searching = secrets::is_puzzle(lesson) && !lesson.has_tried(step);
    let missing = unmet::sentence(context, lesson, step).filter(|_| !is_searching);
    let cause = findings(context, lesson).cause.clone();

    let state = Vec::from_iter(missing.into_iter().chain(cause)).join(" ");
    if state.is_empty() {
        return written.to_owned();
    }

    // The two are in the order of their age.
    let now = context.sentence("hint-now", &[("state", &state)]);
    if HintAge::of(lesson, step, index).is_some_and(|age| age.is_outdated) {
        return format!("{}\n\n{now}", written.trim_end());
    }
    format!("{now}\n\n{written}")
}

/// Markdown that explains why the learner's rollout is stuck, if it has no room for its surge Pod.
#[must_use]
pub fn blocked_rollout(context: &Context<'_>, lesson: &Lesson) -> Option<String> {
    if !is_task_open(lesson) || !lesson.has_tried(lesson.shown()) {
        return None;
    }
    findings(context, lesson).blocked_rollout.clone()
}

fn is_task_open(lesson: &Lesson) -> bool {
    let state = lesson.steps().get(lesson.shown());
    state.is_some_and(|state| state.goal == GoalState::Open) && lesson.assessment().is_none()
}

/// A diagnosis is too slow for every frame, so it is repeated once in each simulated second.
fn findings(context: &Context<'_>, lesson: &Lesson) -> Arc<Findings> {
    // A data centre has too many objects to examine.
    let Some(active) = context.active.filter(|_| context.hall().is_none()) else {
        return Arc::default();
    };
    let key = Key {
        branch: Branch::of(&active.session),
        second: context.now().as_micros() / 1_000_000,
        step: lesson.shown(),
        hints: lesson.steps()[lesson.shown()].hints.len(),
        language: context.language(),
    };

    let (step, hints) = (key.step, key.hints);
    active.view.memos.recall(key, || {
        let blocked_rollout = explain_rollout(context, lesson, active.session.cluster());
        let is_secret = secrets::is_cause_secret(&active.session)
            || IncidentName::parse(lesson.scenario().name()).is_some();
        // Right after a change, the diagnosis may still be that of the Pod that is being replaced.
        let has_settled = !lesson.has_tried(step) || unmet::has_settled(context, lesson, step);
        let is_wanted = hints > 0 && has_settled && !is_secret && blocked_rollout.is_none();
        let cause = is_wanted.then(|| cause(context)).flatten();
        Findings { cause, blocked_rollout }
    })
}

fn cause(context: &Context<'_>) -> Option<String> {
    let reader = Reader::of(context)?;
    let answer = Answer::new(reader.cluster, Situation::of(context)?.obstacle()?);
    let is_stuck = answer.diagnosis.health == Health::Unwell;
    answer.summary(&reader).first().filter(|_| is_stuck).map(|sentence| escaped(sentence))
}

/// Only a rollout that the learner has started counts. One of the timeline is the lesson's own subject.
fn explain_rollout(context: &Context<'_>, lesson: &Lesson, cluster: &Cluster) -> Option<String> {
    let began_at = lesson.steps()[lesson.shown()].began_at?;
    // The API's timestamps are whole seconds, and a timeline's first commands run in the first two.
    let since = began_at.max(lesson.arrived_at() + SimDuration::from_secs(3));
    let sets = context.objects(Kind::ReplicaSet).iter().filter_map(ReplicaSet::of);
    let new_sets = sets.filter(|set| set.metadata.created_at() + SimDuration::from_secs(1) > since);
    let owners = Vec::from_iter(new_sets.filter_map(|set| Some(&set.metadata.controller()?.uid)));

    let is_suspect = |object: &&Object| {
        let status = Deployment::of(object).and_then(|deployment| deployment.status.as_ref());
        status.is_some_and(|status| status.updated_replicas != status.replicas)
            && !is_system_namespace(object.namespace())
            && owners.iter().any(|uid| *uid == object.uid())
    };
    context.objects(Kind::Deployment).iter().filter(is_suspect).find_map(|deployment| {
        let found = diagnosis::diagnose(cluster, &Subject::Object(deployment.key()));
        let is_blocked = found.notes.iter().any(|note| note.id == NO_ROOM_TO_SURGE);
        is_blocked.then(|| rollout_text(context, deployment, &found))
    })
}

fn rollout_text(context: &Context<'_>, deployment: &Object, found: &Diagnosis) -> String {
    let is_quota = found.links.iter().any(|link| link.finding.id == QUOTA_EXCEEDED);
    let id = if is_quota { "obstacle-surge-quota" } else { "obstacle-surge-nodes" };
    let text = context.sentence(id, &[("name", deployment.name())]);

    let remedy = found.remedies.iter().find(|remedy| remedy.advice.id == REPLACE_FIRST);
    match remedy.and_then(|remedy| Answer::command(remedy.change.as_ref()?)) {
        Some(command) => {
            format!("{text} {}\n\n    {command}", context.text("obstacle-surge-remedy"))
        }
        None => text,
    }
}
