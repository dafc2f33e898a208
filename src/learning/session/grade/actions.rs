//! Which commands and wrong answers belong to which goal, and whose they are.

use podlab_apiserver::Verb;
use podlab_cluster::{Cluster, Input};
use podlab_engine::{SimTime, Sort};
use podlab_scenario::failure::Purpose;
use podlab_scenario::script::Effect;
use podlab_scenario::{GoalState, Lesson, file_changes};

use super::{GoalGrade, goal_of_step};
use crate::session::Session;
use crate::teacher::{Author, TeachersTurns};
use crate::terminal::shell_commands;

/// Marks a line that was typed into a program, such as the shell of a node or of a container.
const IN_PROGRAM: &str = "$ ";

/// A command or a fault.
struct Action {
    at: SimTime,
    author: Author,
    /// The step whose goal it belongs to.
    step: usize,
    line: String,
}

/// All that was done in a session.
pub(super) struct Actions<'s> {
    session: &'s Session,
    turns: TeachersTurns,
    /// Oldest first, on each host.
    actions: Vec<Action>,
}

impl<'s> Actions<'s> {
    /// A command belongs to the goal that was reached next, or else to the first one that never
    /// was.
    pub(super) fn of(session: &'s Session) -> Self {
        let lesson = session.lesson();
        let turns = session.teachers_turns();
        let author = |at| if turns.contain(at) { Author::Teacher } else { Author::Learner };
        let mut actions = Vec::new();

        // On the base host, nothing is done for any task.
        if session.scenario().has_hosts() {
            for (step, host) in lesson.hosts() {
                for (own_time, line) in shell_lines(host.cluster()) {
                    let at = host.exam_time(own_time);
                    actions.push(Action { at, author: author(at), step, line });
                }
            }
            return Self { session, turns, actions };
        }

        let mut add = |at, author, line| {
            actions.push(Action { at, author, step: next_goal_step(lesson, at), line });
        };
        let mut typed = Vec::new();
        for (author, entry) in session.authored_inputs() {
            for line in commands(&entry.input, &mut typed) {
                add(entry.at, author, line);
            }
        }
        for (at, line) in without_scenarios_lines(shell_lines(&session.cluster), session) {
            add(at, author(at), line);
        }

        actions.stable_sort_by_key(|action| action.at);
        Self { session, turns, actions }
    }

    /// Gives the goals the learner's commands and wrong answers. Returns the names of the wrong
    /// answers that are the teacher's.
    pub(super) fn book(&self, goals: &mut [GoalGrade]) -> Vec<String> {
        for action in self.actions.iter().filter(|action| action.author == Author::Learner) {
            if let Some(goal) = goal_of_step(goals, action.step) {
                goal.commands.push(action.line.clone());
            }
        }

        let lesson = self.session.lesson();
        let mut teachers = Vec::new();
        for (wrong, mistake) in lesson.mistakes() {
            let step = next_goal_step(lesson, mistake.at);
            if self.is_teachers_mistake(step, mistake.at) {
                teachers.push(wrong.name.clone());
            } else if let Some(goal) = goal_of_step(goals, step) {
                goal.wrong_answers.push(wrong.name.clone());
            }
        }
        teachers
    }

    /// How many commands and faults of the teacher belong to the goal of a step.
    pub(super) fn teachers_count(&self, step: usize) -> usize {
        let of_step = self.actions.iter().filter(|action| action.step == step);
        of_step.filter(|action| action.author == Author::Teacher).count()
    }

    /// Whether a goal was reached by what the teacher did after taking over. A fault that the
    /// teacher sends is part of the exercise, and takes no goal from the learner.
    pub(super) fn is_teachers_goal(&self, step: usize, reached_at: SimTime) -> bool {
        self.turns.contain(self.last_change(step, reached_at).unwrap_or(reached_at))
    }

    fn is_teachers_mistake(&self, step: usize, at: SimTime) -> bool {
        let change = self.last_change(step, at);
        let faults = self.session.authored_inputs().filter(|(_, entry)| {
            let is_fault =
                matches!(entry.input, Input::Fault(_)) || Purpose::of(&entry.input).is_some();
            is_fault && entry.at <= at && Some(entry.at) >= change
        });

        match faults.last() {
            Some((author, _)) => author == Author::Teacher,
            None => self.turns.contain(change.unwrap_or(at)),
        }
    }

    /// When something was changed that the goal of a step may depend on, in no order.
    pub(super) fn changes(&self, step: usize) -> Vec<SimTime> {
        let lesson = self.session.lesson();
        let mut changes = lesson.changes(step, &self.session.cluster);
        changes.extend(file_changes(lesson, step));

        // The trace has only the login, and somebody else may type after it.
        let has_hosts = self.session.scenario().has_hosts();
        for action in self.actions.iter().filter(|action| !has_hosts || action.step == step) {
            let line = action.line.strip_prefix(IN_PROGRAM);
            if line.is_some_and(|line| Effect::of(line) == Effect::Change) {
                changes.push(action.at);
            }
        }
        changes
    }

    /// The last change before `at`, unless it has served an earlier goal.
    fn last_change(&self, step: usize, at: SimTime) -> Option<SimTime> {
        let lesson = self.session.lesson();
        let last = self.changes(step).into_iter().filter(|change| *change <= at).max()?;

        let has_served = lesson.goals().any(|(_, _, state)| {
            matches!(state, GoalState::Reached { at: reached } if (last..at).contains(reached))
        });
        // The goals of an assessment are open at the same time, so one change may serve several.
        (!has_served || lesson.assessment().is_some()).then_some(last)
    }
}

/// The commands of all terminals, each with the lines that were typed into it.
fn shell_lines(cluster: &Cluster) -> Vec<(SimTime, String)> {
    let mut lines = Vec::new();
    for (terminal, command) in shell_commands(cluster) {
        lines.push((command.started_at, command.line.to_string()));
        let replies = terminal.replies(command).into_iter();
        lines.extend(replies.map(|(at, line)| (at, format!("{IN_PROGRAM}{line}"))));
    }
    lines
}

/// The foreground script of a page is typed into the learner's terminal, but not by the learner.
fn without_scenarios_lines(
    mut lines: Vec<(SimTime, String)>,
    session: &Session,
) -> Vec<(SimTime, String)> {
    let entries = session.journal().entries();
    for entry in session.timeline_entries.iter().filter_map(|index| entries.get(*index)) {
        let Input::Keys { bytes, .. } = &entry.input else { continue };
        let is_typed = |(at, line): &(SimTime, String)| {
            *at >= entry.at && line.trim().as_bytes() == bytes.trim_ascii()
        };
        if let Some(place) = lines.iter().position(is_typed) {
            lines.remove(place);
        }
    }
    lines
}

/// The step of the first goal that was reached after `at`, or else of the first one that never was.
fn next_goal_step(lesson: &Lesson, at: SimTime) -> usize {
    let ends = lesson.goals().filter_map(|(index, _, state)| match state {
        GoalState::Reached { at: reached } => {
            (at < *reached).then_some((reached.as_micros(), index))
        }
        _ => Some((u64::MAX, index)),
    });
    ends.min().map_or(lesson.steps().len(), |(_, index)| index)
}

/// `typed` is the unfinished line in a container's shell.
fn commands(input: &Input, typed: &mut Vec<u8>) -> Vec<String> {
    match input {
        Input::Kubectl { line, .. } | Input::AtTerminal { line, .. } => {
            typed.clear();
            vec![format!("kubectl {}", line.trim().trim_start_matches("kubectl "))]
        }
        Input::Fault(fault) => {
            vec![format!("fault {} {}", fault.name(), fault.target()).trim_end().to_owned()]
        }
        Input::Script(_) => Vec::from_iter(Purpose::of(input).and_then(|it| it.command())),
        Input::Api { request, .. }
            if !matches!(request.verb, Verb::Get | Verb::List | Verb::Watch) =>
        {
            vec![
                format!("api {} {} {}", request.verb.as_str(), request.kind.plural(), request.name)
                    .trim_end()
                    .to_owned(),
            ]
        }
        Input::Typed { bytes, .. } => {
            let mut lines = Vec::new();
            for byte in bytes {
                match byte {
                    b'\r' => {
                        let line = std::mem::take(typed);
                        lines.push(format!("{IN_PROGRAM}{}", String::from_utf8_lossy(&line)));
                    }
                    // Backspace.
                    0x7f => drop(typed.pop()),
                    b' '.. => typed.push(*byte),
                    _ => {}
                }
            }
            lines
        }
        _ => Vec::new(),
    }
}
