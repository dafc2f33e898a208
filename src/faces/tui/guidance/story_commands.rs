//! The commands in the text of a lesson, which the prompt suggests.

use podlab_scenario::script::only_looks;
use podlab_scenario::spec::Step;
use podlab_session::Session;

use super::node_shell::{self, EXIT};
use crate::screen_context::ScreenContext;
use crate::state::command_line;

/// A line of code in a story is a command for the workstation if it begins with one of these.
const PROGRAMS: [&str; 20] = [
    "kubectl", "k", "helm", "vi", "vim", "nano", "cat", "ssh", "scp", "dcim", "watch", "openssl",
    "jq", "yq", "sed", "curl", "export", "docker", "podman", "docs",
];

/// A command for the workstation.
struct StoryCommand {
    line: String,
    /// After a bare `ssh HOST`: the commands for that node, with the `exit`.
    on_node: Vec<String>,
}

/// The commands of the story for the prompt that the learner is at: a node's or the workstation's.
#[must_use]
pub fn all(context: &ScreenContext<'_>) -> Vec<String> {
    if let Some(commands) = of_page(context) {
        return commands;
    }
    match present_host(context) {
        Some(host) => for_node(context, &host),
        None => for_workstation(context).into_iter().map(|command| command.line).collect(),
    }
}

/// In a story of pages only the next command is suggested, if it has one line.
fn of_page(context: &ScreenContext<'_>) -> Option<Vec<String>> {
    let active = context.active.filter(|active| active.session.scenario().pages().is_some())?;
    let next = active.reading.next_command(active.session.lesson());
    let code = next.map(|(_, snippet)| snippet.code.clone());
    Some(Vec::from_iter(code.filter(|code| !code.contains('\n'))))
}

/// Whether the present step has commands that are worth trying once its goal is reached.
pub(crate) fn keeps_step(context: &ScreenContext<'_>) -> bool {
    let Some(session) = context.session().filter(|it| !it.is_in_the_past()) else { return false };
    let lesson = session.lesson();
    let is_in_story = lesson.assessment().is_none() && !lesson.is_behind();
    let Some(step) = lesson.step().filter(|step| is_in_story && step.goal.is_some()) else {
        return false;
    };

    let commands = commands_of(context, step);
    if lesson.current() + 1 < lesson.steps().len() {
        return !commands.is_empty();
    }

    // The end of a lesson waits only for a look at what a command has done.
    let mut from_change = commands.iter().skip_while(|command| only_looks(&command.line));
    from_change.any(|command| shows_result(&command.line))
}

/// Whether a command is still worth running after the work is done. A help text is not.
fn shows_result(line: &str) -> bool {
    only_looks(line) && !line.ends_with("--help")
}

/// Whether the story has a command that changes something, and that was not run yet.
pub(crate) fn has_change_left(context: &ScreenContext<'_>) -> bool {
    let commands = for_workstation(context);
    commands.iter().any(|command| !only_looks(&command.line) && !is_done(context, command))
}

fn present_host(context: &ScreenContext<'_>) -> Option<String> {
    node_shell::prompt(context.active?.terminal()?).map(|line| line.host)
}

/// Where the story has nothing to do on this node, or nothing more, it leads back.
fn for_node(context: &ScreenContext<'_>, host: &str) -> Vec<String> {
    let commands = for_workstation(context);
    let is_behind = context.session().is_some_and(|session| session.lesson().is_behind());
    let goes_on = is_behind || !commands.is_empty();

    let logins =
        commands.into_iter().filter(|command| node_shell::login_host(&command.line) == Some(host));
    let lines: Vec<String> = logins.flat_map(|login| login.on_node).collect();
    if lines.is_empty() && goes_on { vec![EXIT.to_owned()] } else { lines }
}

/// The commands of the present step and of its hints that were taken. Before them come read-only
/// commands of the previous step that the learner has skipped. Once the goal is reached, only
/// read-only commands are left.
fn for_workstation(context: &ScreenContext<'_>) -> Vec<StoryCommand> {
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
        let pieces = hint.get(context.language()).split('`').skip(1).step_by(2);
        // A single word is the name of something.
        parse_commands(pieces.filter(|piece| piece.contains(' ') || *piece == EXIT))
    }));

    if lesson.is_behind() {
        commands.retain(|command| shows_result(&command.line));
    }
    commands
}

/// The index of the first command that begins with `typed` and has not been run yet. A command that
/// changes something is suggested again when the command before it was run again: after a second
/// delete comes a second create.
#[must_use]
pub fn next(context: &ScreenContext<'_>, typed: &str) -> Option<usize> {
    if let Some(commands) = of_page(context) {
        return commands.iter().position(|command| extends(command, typed));
    }
    if let Some(host) = present_host(context) {
        return next_on_node(context, &host, typed);
    }
    let commands = for_workstation(context);

    let last = context.active.and_then(|active| {
        let latest = active.commands().max_by_key(|command| command.started_at);
        latest.map(|command| &*command.line).or(active.console.last_run())
    });
    let behind = last
        .and_then(|last| commands.iter().position(|it| command_line::is_same(&it.line, last)))
        .map(|place| place + 1);
    let again = behind.filter(|place| {
        commands.get(*place).is_some_and(|next| {
            extends(&next.line, typed) && !only_looks(&next.line) && next.on_node.is_empty()
        })
    });

    again.or_else(|| {
        commands
            .iter()
            .position(|command| extends(&command.line, typed) && !is_done(context, command))
    })
}

/// The command that an empty prompt suggests.
pub(crate) fn suggested(context: &ScreenContext<'_>) -> Option<String> {
    next(context, "").map(|next| all(context).swap_remove(next))
}

/// Goes on behind the command of the story that this login has got to.
fn next_on_node(context: &ScreenContext<'_>, host: &str, typed: &str) -> Option<usize> {
    let terminal = context.active?.terminal()?;
    let entered = node_shell::entered(terminal, terminal.running()?, host);
    let commands = for_node(context, host);

    let mut start = 0;
    for line in &entered {
        let found = commands[start..].iter().position(|command| is_entered_as(command, line));
        start += found.map_or(0, |offset| offset + 1);
    }

    (start..commands.len()).find(|place| {
        let command = &commands[*place];
        extends(command, typed) && !entered.iter().any(|line| is_entered_as(command, line))
    })
}

/// A command that ends with a space had an ellipsis, and the learner has completed it.
fn is_entered_as(command: &str, line: &str) -> bool {
    command_line::is_same(command, line) || command.ends_with(' ') && line.starts_with(command)
}

/// Several steps may log in to one node, so a login is told from others by what is done there.
fn is_done(context: &ScreenContext<'_>, command: &StoryCommand) -> bool {
    let host = node_shell::login_host(&command.line).filter(|_| !command.on_node.is_empty());
    let (Some(active), Some(host)) = (context.active, host) else {
        return has_run(context, &command.line);
    };
    if node_shell::is_logged_in(active, host) {
        return true;
    }

    let entered = node_shell::ever_entered(active, host);
    let mut work = command.on_node.iter().filter(|line| line.as_str() != EXIT);
    work.any(|wanted| entered.iter().any(|line| is_entered_as(wanted, line)))
}

fn extends(command: &str, typed: &str) -> bool {
    command_line::rest(command, typed).is_some()
}

pub(crate) fn has_run(context: &ScreenContext<'_>, command: &str) -> bool {
    let Some(active) = context.active else { return false };
    // A pasted block is one command for the shell.
    let mut lines = active.commands().flat_map(|command| command.line.lines());
    lines.any(|line| command_line::is_same(line, command))
        || active.console.has_run(command_line::without_kubectl(command.trim_end()))
}

fn commands_of(context: &ScreenContext<'_>, step: &Step) -> Vec<StoryCommand> {
    let mut commands = Vec::new();
    // A login without `exit` ends with its block of code.
    for block in step.say.get(context.language()).split("\n\n") {
        // In Markdown, a line that is indented by four spaces is code.
        commands.extend(parse_commands(block.lines().filter_map(|line| line.strip_prefix("    "))));
    }
    commands
}

/// Whether a line of code in a story is meant for the workstation's prompt.
#[must_use]
pub fn is_command(line: &str) -> bool {
    let mut words = line.split(' ').skip_while(|word| is_assignment(word));
    words.next().is_some_and(|program| PROGRAMS.contains(&program)) && words.next().is_some()
}

/// `NAME=value`
fn is_assignment(word: &str) -> bool {
    word.split_once('=').is_some_and(|(name, _)| {
        !name.is_empty()
            && name.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '_')
    })
}

fn parse_commands<'l>(lines: impl Iterator<Item = &'l str>) -> Vec<StoryCommand> {
    let mut commands: Vec<StoryCommand> = Vec::new();
    let mut is_on_node = false;
    for whole in lines {
        // From an ellipsis on, the learner has to complete the command.
        let line = whole.split_once('…').map_or(whole, |(start, _)| start);
        if is_on_node && let Some(login) = commands.last_mut() {
            login.on_node.push(line.to_owned());
            is_on_node = line != EXIT;
        } else if is_command(whole) {
            commands.push(StoryCommand { line: line.to_owned(), on_node: Vec::new() });
            is_on_node = node_shell::login_host(whole).is_some();
        }
    }
    commands
}

/// The read-only commands of a step after the last one that was run.
fn skipped_commands(context: &ScreenContext<'_>, step: &Step) -> Vec<StoryCommand> {
    let commands = commands_of(context, step);
    let Some(last) = commands.iter().rposition(|command| is_done(context, command)) else {
        return Vec::new();
    };
    commands.into_iter().skip(last + 1).filter(|command| shows_result(&command.line)).collect()
}
