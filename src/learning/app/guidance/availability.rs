//! Whether a command can be carried out now, and why not. Keys, words, buttons and the menu all ask
//! here.

use crate::state::lab::LabCommand;
use podlab_classroom::handout::is_solution_withheld;
use podlab_scenario::assessment::AssessmentKind;
use podlab_scenario::experiment::is_stepless;
use podlab_scenario::pages::document::Content;
use podlab_scenario::{Lesson, SolutionState};

use super::assessment;
use crate::command::Command;
use crate::command::class::ClassCommand;
use crate::context::Context;
use crate::secrets;
use crate::state::active_session::ActiveSession;
use crate::state::terminals::Terminals;
use crate::state::time_command::TimeCommand;

#[must_use]
pub fn is_available(context: &Context<'_>, command: &Command) -> bool {
    refusal(context, command).is_none()
}

/// The text id of why a command is not available.
#[must_use]
pub fn refusal(context: &Context<'_>, command: &Command) -> Option<&'static str> {
    match command {
        Command::Class(_) if context.class.is_none() => Some("said-no-class"),
        Command::Class(ClassCommand::ToggleHand | ClassCommand::Claim) => {
            context.class?.seat().is_none().then_some("said-no-class")
        }
        Command::OnObject(_, command) => refusal(context, command),
        _ => {
            let active = context.active?;
            in_assessment(active, command).or_else(|| in_session(context, active, command))
        }
    }
}

fn in_assessment(active: &ActiveSession, command: &Command) -> Option<&'static str> {
    let session = &active.session;
    let running = secrets::running_assessment(session);
    let needs_cluster = command.is_for_object()
        || matches!(
            command,
            Command::Fault | Command::OwnShell | Command::Serve | Command::OpenInspector
        );
    // On call, failures can be chosen from the menu.
    let is_shortcut = command.changes_cluster()
        && (running == Some(AssessmentKind::Exam)
            || !matches!(command, Command::InjectFault(_) | Command::Lab(_)));

    Some(match command {
        _ if assessment::forbids(session, command) => "exam-not-now",
        _ if needs_cluster && session.lesson().is_at_base() => "exam-at-base",
        _ if is_shortcut && running.is_some() => "exam-not-now",
        Command::SaveWork | Command::SaveRun | Command::SaveReport if running.is_some() => {
            "exam-not-now"
        }
        Command::Undo(_) | Command::Redo if session.lesson().assessment().is_some() => {
            "exam-no-undo"
        }
        Command::Flag if running != Some(AssessmentKind::Exam) => "said-only-in-exam",
        Command::HandIn if running.is_none() => "said-only-in-exam",
        Command::Hint if running.is_some() => "said-no-hints-in-exam",
        _ => return None,
    })
}

fn in_session(
    context: &Context<'_>,
    active: &ActiveSession,
    command: &Command,
) -> Option<&'static str> {
    let (lesson, lab) = (active.session.lesson(), &active.view.lab);
    let has_run = lab.plan().is_some() || lab.programme().is_some();
    let needs_result = matches!(
        command,
        Command::RunAgain | Command::SaveRun | Command::SaveReport | Command::Protect { .. }
    );
    // Outside a sandbox, only the user's own failures are repaired.
    let tells_result = needs_result
        || *command == Command::Fix
        || *command == Command::Repair && lesson.is_sandbox();

    Some(match command {
        Command::Hint if let Some(page) = active.view.reading.document(lesson) => {
            let has_fold =
                page.parts.iter().any(|part| matches!(part.content, Content::Fold { .. }));
            return (!has_fold).then_some("lesson-no-hints");
        }
        Command::Hint if lesson.is_sandbox() && lesson.awaited_goal().is_none() => "said-no-task",
        Command::Solution => return of_solution(lesson),
        Command::Fix | Command::Protect { .. } | Command::Lab(LabCommand::ApplyProtection)
            if lesson.has_goal_ahead() =>
        {
            "said-not-before-goal"
        }
        Command::Hint if lesson.hints_left() == 0 || lesson.is_behind() => "lesson-no-hints",
        _ if tells_result && secrets::hides_results(&active.session) => "said-not-in-puzzle",
        _ if needs_result && !has_run => "lab-nothing-yet",
        Command::FixFile if lesson.scenario().own_manifests().is_none() => "file-fix-only-own",
        Command::Survive if lesson.has_goal_ahead() => "said-not-before-goal",
        Command::SwitchCall { .. } if !is_editable(context) => "draft-not-here",
        Command::Add(_) | Command::Survive if !lesson.is_sandbox() => "said-only-in-lab",
        Command::EditExperiment | Command::RestoreEdits if !is_editable(context) => {
            "draft-not-here"
        }
        Command::Time(TimeCommand::ScrubForward | TimeCommand::NextAction)
            if !active.session.is_in_the_past() =>
        {
            "said-at-present"
        }
        Command::NextTerminal if active.tabs().count() < 2 => "said-one-terminal",
        Command::OpenLesson if !has_run => "said-no-related-lesson",
        Command::Time(TimeCommand::SwapBranches | TimeCommand::DropBranch)
            if active.other.is_none() =>
        {
            "said-no-fork"
        }
        Command::OwnShell | Command::Serve if !context.preferences().abilities.can_serve => {
            "said-needs-computer"
        }
        _ => return None,
    })
}

/// A class plays the teacher's text, and an author has an editor of their own.
#[must_use]
pub fn is_editable(context: &Context<'_>) -> bool {
    context.class.is_none()
        && context
            .active
            .is_some_and(|it| is_stepless(it.session.scenario()) && !it.view.is_only_lesson)
}

fn of_solution(lesson: &Lesson) -> Option<&'static str> {
    let Some(step) = lesson.awaited_goal() else {
        return Some(if lesson.is_sandbox() { "said-no-goal" } else { "said-hints-have-solution" });
    };
    let written = &lesson.scenario().spec().steps[step].solution;
    match lesson.steps()[step].solution {
        _ if written.is_empty() => Some("said-no-solution"),
        SolutionState::Running => Some("said-solution-runs"),
        SolutionState::Shown if is_solution_withheld(written) => Some("playback-solution-withheld"),
        _ => None,
    }
}
