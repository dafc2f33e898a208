//! Where a learner stands who asks *why* and names nothing. The screen, the plain mode and scripts
//! all choose the subject here.

use std::sync::Arc;

use podlab_cluster::kubectl::last_failed_command;
use podlab_engine::{SimTime, Sort};
use podlab_explain::CauseVerb;
use podlab_explain::diagnosis::{self, Health, Subject, stands_for};
use podlab_model::suggest::closest;
use podlab_scenario::format::Step;
use podlab_scenario::goal::{LookedAt, looked_at_by_unmet};
use podlab_scenario::markdown::{Document, Node};
use podlab_scenario::script::only_looks;
use podlab_scenario::{Language, Lesson, Run};
use podlab_session::Cluster;
use podlab_session::workstation::TERMINALS_MAX;

use super::{Intended, Question, is_free};
use crate::context::Context;
use crate::guidance::story_commands;
use crate::locale::Locale;
use crate::secrets;
use crate::state::command_line::without_kubectl;

/// An error is still in mind after a look at the file and one at the cluster.
const LATER_COMMANDS_MAX: usize = 2;
/// Of a long list of Pods that a goal looks at, no more are examined.
const EXAMINED_MAX: usize = 50;

#[derive(Clone, Copy)]
pub struct Situation<'a> {
    cluster: &'a Cluster,
    lesson: &'a Lesson,
    pub intended: Intended<'a>,
    /// The step that the learner is at, if a story is under way.
    step: Option<usize>,
    /// Older errors belong to earlier steps.
    since: SimTime,
}

/// The last command that has failed.
struct Failure {
    subject: Subject,
    is_last_command: bool,
}

impl<'a> Situation<'a> {
    /// `None` at home.
    #[must_use]
    pub fn of(context: &Context<'a>) -> Option<Self> {
        let session = context.session()?;
        let (cluster, lesson) = (session.cluster(), session.lesson());
        let step = Some(lesson.shown()).filter(|it| is_in_story(lesson, *it));
        let since = step.map_or(SimTime::ZERO, |_| story_commands::shown_since(session));
        Some(Self { cluster, lesson, intended: Intended::of_context(context), step, since })
    }

    /// A script reads nothing, so it is at the step that is open.
    #[must_use]
    pub fn of_script(run: &'a Run) -> Self {
        let (cluster, lesson) = (run.cluster(), run.lesson());
        let step = Some(lesson.current()).filter(|it| is_in_story(lesson, *it));
        let since = step.and_then(|it| lesson.steps()[it].began_at).unwrap_or(SimTime::ZERO);
        let intended = Intended::of(lesson.scenario(), lesson.solved_at());
        Self { cluster, lesson, intended, step, since }
    }

    /// What these arguments of `why` ask about. `None` if they are wrong, or nothing is to explain.
    #[must_use]
    pub fn subject(self, arguments: &[String]) -> Option<Subject> {
        match arguments {
            [] => self.meant(),
            _ => Question::parse(arguments).ok()?.subject(self.cluster).ok(),
        }
    }

    /// Whether the answer to these arguments is help. So is the list that follows a wrong name.
    #[must_use]
    pub fn is_help(self, arguments: &[String]) -> bool {
        self.subject(arguments).map_or(!arguments.is_empty(), |it| is_help(self.cluster, &it))
    }

    /// The error of the last command, what keeps the goal unmet, another problem, recent harm, or a
    /// slightly older error.
    fn meant(self) -> Option<Subject> {
        let failure = self.failure();
        // An error that podlab could only repeat is mostly a consequence of what the goal lacks.
        if let Some(Failure { subject, is_last_command: true }) = &failure
            && (is_help(self.cluster, subject) || is_free(self.cluster, subject))
        {
            return Some(subject.clone());
        }

        // The survey begins with what visitors meet first. An object has a name that the learner knows.
        let mut problems = self.intended.survey(self.cluster).problems;
        problems.stable_sort_by_key(|it| it.key().is_none());
        let of_goal = self.of_goal(&problems);

        let all = of_goal.into_iter().chain(problems).chain(self.intended.harmed(self.cluster));
        all.filter(|it| !self.is_of_later_step(it)).chain(failure.map(|it| it.subject)).next()
    }

    /// The unhealthy object that keeps the goal unmet.
    pub(crate) fn obstacle(self) -> Option<Subject> {
        let problems = self.intended.survey(self.cluster).problems;
        self.of_goal(&problems).into_iter().find(|subject| !self.is_of_later_step(subject))
    }

    /// What the unmet part of the goal looks at and is not healthy, the unwell first. A Pod is told by
    /// its workload, which outlasts it.
    fn of_goal(self, problems: &[Subject]) -> Vec<Subject> {
        let Some(step) = self.step.filter(|it| *it == self.lesson.current()) else {
            return Vec::new();
        };

        let mut found = Vec::new();
        for thing in looked_at_by_unmet(self.lesson, step, self.cluster).iter().take(EXAMINED_MAX) {
            let subject = match thing {
                LookedAt::Object(key) => {
                    let is_owner = |it: &&Subject| {
                        it.key().is_some_and(|owner| stands_for(self.cluster, key, owner))
                    };
                    problems.iter().find(is_owner).cloned().unwrap_or_else(|| key.clone().into())
                }
                LookedAt::Load(name) => Subject::Load(name.as_str().into()),
                _ => continue,
            };
            match diagnosis::diagnose(self.cluster, &subject).health {
                Health::Healthy => {}
                health => found.push((health == Health::Progressing, subject)),
            }
        }
        found.stable_sort_by_key(|(is_on_its_way, _)| *is_on_its_way);
        found.into_iter().map(|(_, subject)| subject).collect()
    }

    /// Whether the story names it only in a step that the learner has not seen.
    fn is_of_later_step(self, subject: &Subject) -> bool {
        let (Some(step), Some(key)) = (self.step, subject.key()) else { return false };
        let steps = &self.lesson.scenario().spec().steps;
        steps.iter().position(|it| names(it, &key.name)).is_some_and(|first| first > step)
    }

    /// `None` if it is of an earlier step, was mended, or is out of mind.
    fn failure(self) -> Option<Failure> {
        let cluster = self.cluster;
        let subject = diagnosis::last_failure(cluster)?;
        let commands = commands(cluster);
        // In a script, the next command starts in the very instant in which one has failed.
        let refused = cluster.last_refused_command().map(|it| (it.at, &it.line));
        let recorded = refused.max(last_failed_command(cluster).map(|it| (it.at, &it.line)));
        let place = commands.iter().rposition(|(at, line)| {
            let is_next = recorded.is_some_and(|(end, failed)| end == *at && failed != line);
            diagnosis::has_failed_since(cluster, *at) && !is_next
        });
        let failed = place.map_or("", |it| &commands[it].1);
        let later = &commands[place.map_or(0, |it| it + 1)..];

        let is_open = diagnosis::has_failed_since(cluster, self.since)
            && later.len() <= LATER_COMMANDS_MAX
            && !later.iter().any(|(_, line)| mends(line, failed))
            && diagnosis::answer(cluster, &subject).health != Health::Healthy;
        is_open.then_some(Failure { subject, is_last_command: later.is_empty() })
    }

    /// What is said in a story if there is nothing to explain. It is no more than the task says.
    #[must_use]
    pub fn nothing_to_explain(self, locale: &Locale) -> Option<String> {
        let step = self.step?;
        if self.lesson.mistakes().any(|(_, it)| it.is_present && it.at > self.since) {
            return Some(locale.text("why-see-story"));
        }

        let is_told = !secrets::is_puzzle(self.lesson) || self.lesson.has_tried(step);
        let unmet = self.lesson.unmet_text(step).filter(|_| is_told);
        Some(match unmet.map(|it| locale.read(it).trim().replace('`', "")) {
            Some(reason) => locale.sentence("why-only-unmet", &[("reason", &reason)]),
            None => locale.text("why-nothing-in-step"),
        })
    }
}

/// Whether the answer says more than the shell has shown for nothing: the error, or its note.
#[must_use]
pub fn is_help(cluster: &Cluster, subject: &Subject) -> bool {
    if !matches!(subject, Subject::Refusal | Subject::Request { .. }) {
        return true;
    }

    let found = diagnosis::answer(cluster, subject);
    let mut keys = found.links.iter().filter_map(|link| link.subject.key());
    let leads_further = found.root.is_some()
        || !found.remedies.is_empty()
        || keys.any(|key| cluster.object(key).is_some());
    leads_further && !is_free(cluster, subject)
}

fn is_in_story(lesson: &Lesson, step: usize) -> bool {
    let is_story = lesson.assessment().is_none() && lesson.scenario().pages().is_none();
    is_story && lesson.goals().next().is_some() && step < lesson.steps().len()
}

/// Whether a name stands in the goal of a step, or as code in its text.
fn names(step: &Step, name: &str) -> bool {
    let has_it = |code: &str| {
        code.split(|sign: char| !sign.is_alphanumeric() && sign != '-').any(|word| word == name)
    };
    let text = Document::parse(step.say.get(Language::English));
    step.goal.as_ref().is_some_and(|goal| has_it(&goal.expr))
        || text.descendants().any(|node| match node {
            Node::Code(code) => has_it(code),
            Node::CodeBlock(block) => has_it(&block.code),
            _ => false,
        })
}

/// The learner's commands, oldest first, without the calls for help. Those of a script are known
/// only from the trace.
fn commands(cluster: &Cluster) -> Vec<(SimTime, Arc<str>)> {
    let terminals = (0..TERMINALS_MAX).filter_map(|it| cluster.workstation().terminal(it));
    let typed = terminals.flat_map(|terminal| terminal.screen().commands());
    let mut all = Vec::from_iter(typed.map(|it| (it.started_at, Arc::clone(&it.line))));
    if all.is_empty() {
        let runs = cluster.trace().iter().filter(|(_, it)| CauseVerb::Run.is_of(it));
        let own = runs.filter(|(_, it)| matches!(&*it.actor, "kubectl" | "helm"));
        all.extend(own.map(|(_, it)| (it.at, format!("{} {}", it.actor, it.text).into())));
    }

    all.retain(|(_, line)| !matches!(line.split_whitespace().next(), Some("why" | "hint")));
    all.stable_sort_by_key(|(at, _)| *at);
    all
}

/// Whether a later command is another try at what has failed, or has gone on to change the cluster.
fn mends(later: &str, failed: &str) -> bool {
    let (own, failed) = (without_kubectl(later), without_kubectl(failed));
    own.split(' ').next() == failed.split(' ').next()
        || [own, later].into_iter().any(|it| closest(failed, [it]).is_some())
        || own != later && !only_looks(later)
}
