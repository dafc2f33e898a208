//! The commands in the text of a lesson, which the prompt suggests.

use podlab_scenario::spec::Step;
use podlab_session::Session;

use crate::screen_context::ScreenContext;
use crate::state::command_line;

/// A line of code in a story is a command for the workstation if it begins with one of these.
const PROGRAMS: [&str; 14] = [
    "kubectl", "k", "helm", "vi", "vim", "nano", "cat", "ssh", "scp", "dcim", "watch", "openssl",
    "jq", "yq",
];
/// Commands that change nothing.
const READ_ONLY: [&str; 6] = ["get ", "describe ", "logs ", "events", "top ", "rollout status "];
const READ_ONLY_DCIM: [&str; 5] =
    ["dcim status", "dcim racks", "dcim servers", "dcim repairs", "dcim help"];
const READ_ONLY_IN_CONTAINER: [&str; 6] = [" ls", " cat", " env", " wget", " curl", " ps"];

/// The commands of the present step and of its hints that were taken. Before them come read-only
/// commands of the previous step that the learner has skipped. Once the goal is reached, only
/// read-only commands are left.
#[must_use]
pub fn all(context: &ScreenContext<'_>) -> Vec<String> {
    let Some(lesson) = context.session().map(Session::lesson) else { return Vec::new() };
    let steps = &lesson.scenario().spec().steps;
    let mut commands = Vec::new();
    if let Some(before) = lesson.shown().checked_sub(1) {
        commands.extend(skipped_commands(context, &steps[before]));
    }
    if let Some(step) = steps.get(lesson.shown()) {
        commands.extend(commands_of(context, step));
    }

    let hints = lesson.steps().get(lesson.shown()).into_iter().flat_map(|state| &state.hints);
    commands.extend(hints.flat_map(|hint| {
        // Every second piece stands between back-quotes.
        parse_commands(hint.get(context.language()).split('`').skip(1).step_by(2))
    }));

    if lesson.is_behind() {
        commands.retain(|command| is_read_only(command));
    }
    commands
}

/// The index of the first command that begins with `typed` and has not been run yet. A command that
/// changes something is suggested again when the command before it was run again: after a second
/// delete comes a second create.
#[must_use]
pub fn next(context: &ScreenContext<'_>, typed: &str) -> Option<usize> {
    let commands = all(context);

    let last = context.active.and_then(|active| {
        let latest = active.commands().max_by_key(|command| command.started_at);
        latest.map(|command| &*command.line).or(active.console.last_run())
    });
    let behind = last
        .and_then(|last| commands.iter().position(|command| command_line::is_same(command, last)))
        .map(|place| place + 1);
    let again = behind.filter(|place| {
        commands.get(*place).is_some_and(|next| extends(next, typed) && !is_read_only(next))
    });

    again.or_else(|| {
        commands.iter().position(|command| extends(command, typed) && !has_run(context, command))
    })
}

fn extends(command: &str, typed: &str) -> bool {
    command_line::rest(command, typed).is_some()
}

fn has_run(context: &ScreenContext<'_>, command: &str) -> bool {
    let Some(active) = context.active else { return false };
    // A pasted block is one command for the shell.
    let mut lines = active.commands().flat_map(|command| command.line.lines());
    lines.any(|line| command_line::is_same(line, command))
        || active.console.has_run(command_line::without_kubectl(command.trim_end()))
}

fn commands_of(context: &ScreenContext<'_>, step: &Step) -> Vec<String> {
    parse_commands(
        // In Markdown, a line that is indented by four spaces is code.
        step.say.get(context.language()).lines().filter_map(|line| line.strip_prefix("    ")),
    )
}

/// Whether a line of code in a story is meant for the prompt.
#[must_use]
pub fn is_command(line: &str) -> bool {
    line.split_once(' ').is_some_and(|(program, _)| PROGRAMS.contains(&program))
}

fn parse_commands<'l>(lines: impl Iterator<Item = &'l str>) -> Vec<String> {
    // From an ellipsis on, the learner has to complete the command.
    let commands = lines.filter(|line| is_command(line)).filter_map(|line| line.split('…').next());
    commands.map(str::to_owned).collect()
}

/// The read-only commands of a step after the last one that was run.
fn skipped_commands(context: &ScreenContext<'_>, step: &Step) -> Vec<String> {
    let commands = commands_of(context, step);
    let Some(last) = commands.iter().rposition(|command| has_run(context, command)) else {
        return Vec::new();
    };
    commands.into_iter().skip(last + 1).filter(|command| is_read_only(command)).collect()
}

fn is_read_only(command: &str) -> bool {
    let command = command_line::without_kubectl(command);
    if command.contains(" --dry-run") {
        return true;
    }
    match command.strip_prefix("exec ").and_then(|rest| rest.split_once(" --")) {
        Some((_, inside)) => READ_ONLY_IN_CONTAINER.iter().any(|word| inside.starts_with(word)),
        None => READ_ONLY.iter().chain(&READ_ONLY_DCIM).any(|word| command.starts_with(word)),
    }
}
