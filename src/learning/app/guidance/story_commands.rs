//! The commands in the text of a lesson, which the prompt suggests.

use std::sync::Arc;

use podlab_engine::{SimTime, Sort};
use podlab_model::{Kind, ObjectKey, Pod};
use podlab_scenario::LessonAction;
use podlab_scenario::format::Step;
use podlab_scenario::markdown::{Document, Node};
use podlab_scenario::script::only_looks;
use podlab_session::Session;
use podlab_terminal::{Command, Terminal};

use super::background;
use super::node_shell::{self, EXIT, NodeCommand};
use super::statements::{self, Statement};
use super::step_text::StepText;
use crate::context::Context;
use crate::state::command_line;
use crate::state::terminals::Terminals;

/// A block of code that begins with one of these is not meant for the node of the block before.
pub(super) const OF_WORKSTATION: [&str; 7] = ["kubectl", "k", "helm", "ssh", "scp", "dcim", "docs"];

/// The exit codes after ctrl-c and ctrl-z, with which a learner ends what has worked.
const STOPPED_BY_KEY: [u8; 2] = [130, 148];

/// A line that the learner has entered at the workstation or on a node.
struct Entered {
    line: String,
    at: SimTime,
    /// Whether it has failed, although the story does not mean it to.
    has_failed: bool,
}

/// Whether a command that was given up comes back when a later one fails too.
#[derive(Clone, Copy, PartialEq)]
enum Retry {
    Needless,
    Due,
    Used,
}

/// A command for the workstation.
#[derive(Clone)]
struct StoryCommand {
    line: String,
    /// After a bare `ssh HOST`: the commands for that node, with the `exit`.
    on_node: Vec<String>,
    is_of_hint: bool,
}

/// The commands of the story for the prompt that the learner is at: a node's or the workstation's.
#[must_use]
pub fn all(context: &Context<'_>) -> Vec<String> {
    if let Some(commands) = of_page(context) {
        return commands;
    }
    match present_host(context) {
        Some(host) => for_node(context, &host),
        None => for_workstation(context).into_iter().map(|command| command.line).collect(),
    }
}

/// In a story of pages only the next command is suggested, if it has one line.
fn of_page(context: &Context<'_>) -> Option<Vec<String>> {
    let active = context.active.filter(|active| active.session.scenario().pages().is_some())?;
    let next = active.view.reading.next_command(active.session.lesson());
    let code = next.map(|(_, snippet)| snippet.code.clone());
    Some(Vec::from_iter(code.filter(|code| !code.contains('\n'))))
}

/// Whether the present step has commands that are worth trying once its goal is reached.
pub fn keeps_step(context: &Context<'_>) -> bool {
    let Some(session) = context.session().filter(|it| !it.is_in_the_past()) else { return false };
    let lesson = session.lesson();
    let is_in_story = lesson.assessment().is_none() && !lesson.is_behind();
    if !is_in_story || lesson.step().is_none_or(|step| step.goal.is_none()) {
        return false;
    }

    let commands =
        commands_in(&texts_of(context, &lesson.scenario().spec().steps[..=lesson.current()]));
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
pub(crate) fn has_change_left(context: &Context<'_>) -> bool {
    let commands = for_workstation(context);
    let changes = |index: usize| !only_looks(&commands[index].line);
    !is_unaided(context) && left(context, &commands).into_iter().any(changes)
}

/// Whether a command after the question of the shown step changes something, while the learner has
/// only looked or set the scene. Any other change counts, since a command has many spellings. Looks
/// that are meant to fail are what such a change prepares, so they have to be tried too.
pub(super) fn is_untried(context: &Context<'_>, step: &Step) -> bool {
    let text = StepText::of(context, step);
    let trial = with_node_commands(commands_in(&[text_of(text.trial())]));
    if trial.iter().all(|command| only_looks(&command.line)) {
        return false;
    }

    let entered = entered_in_step(context);
    let is_failing_look = |line: &str| is_meant_to_fail(context, line) && only_looks(line);
    let tried = entered.iter().filter(|it| is_failing_look(&it.line)).count();
    if tried < trial.iter().filter(|it| is_failing_look(&it.line)).count() {
        return true;
    }

    let scene = with_node_commands(commands_in(&[text_of(&text.opening())]));
    // Without its scene the trial has another result, as when a quota is in the wrong namespace.
    let is_done = |command: &StoryCommand| {
        let mut successes = entered.iter().filter(|it| !it.has_failed);
        successes
            .any(|it| is_entered_as(&command.line, &it.line) || has_names_of(command, &it.line))
    };
    if !scene.iter().filter(|it| !only_looks(&it.line)).all(is_done) {
        return true;
    }

    // A slip in a command of the scene, such as a missing namespace, is no trial either.
    let has_verb = |commands: &[StoryCommand], line: &str| {
        commands
            .iter()
            .any(|it| it.line.split_whitespace().nth(1) == line.split_whitespace().nth(1))
    };
    let sets_scene = |line: &str| {
        scene.iter().any(|command| is_entered_as(&command.line, line))
            || has_verb(&scene, line) && !has_verb(&trial, line)
    };
    let changes = |line: &str| !only_looks(line) && node_shell::login_host(line).is_none();
    entered.iter().all(|it| it.has_failed || sets_scene(&it.line) || !changes(&it.line))
}

/// Replaces each login with the commands that are to be run in it.
fn with_node_commands(commands: Vec<StoryCommand>) -> Vec<StoryCommand> {
    let unfold = |command: StoryCommand| {
        if node_shell::login_host(&command.line).is_none() {
            return vec![command];
        }
        let lines = command.on_node.into_iter().filter(|line| line != EXIT);
        lines.map(|line| StoryCommand { line, on_node: Vec::new(), is_of_hint: false }).collect()
    };
    commands.into_iter().flat_map(unfold).collect()
}

/// Whether a line has the words that follow `kubectl VERB KIND` in a command, apart from its flags.
fn has_names_of(command: &StoryCommand, line: &str) -> bool {
    let mut names = command.line.split_whitespace().skip(3).filter(|it| !it.starts_with('-'));
    names.all(|name| line.split([' ', '=', '/']).any(|word| word == name))
}

pub(super) fn is_meant_to_fail(context: &Context<'_>, line: &str) -> bool {
    let lesson = context.session().map(Session::lesson);
    lesson.is_some_and(|it| it.scenario().spec().is_meant_to_fail(it.shown(), line))
}

fn present_host(context: &Context<'_>) -> Option<String> {
    node_shell::prompt(context.active?.terminal()?).map(|line| line.host)
}

/// Where the story goes on elsewhere, it leads back.
fn for_node(context: &Context<'_>, host: &str) -> Vec<String> {
    let commands = for_workstation(context);
    let is_here = |command: &StoryCommand| node_shell::login_host(&command.line) == Some(host);
    let goes_on = left(context, &commands).into_iter().any(|index| !is_here(&commands[index]));

    let mut lines = Vec::from_iter(commands.into_iter().filter(is_here).flat_map(|it| it.on_node));

    // A hint may have more for this node, so the way out comes last.
    let leaves = goes_on || lines.last().is_some_and(|last| last == EXIT);
    lines.retain(|line| line != EXIT);
    lines.extend(leaves.then(|| EXIT.to_owned()));
    lines
}

/// The commands of the shown step and of its hints that were taken. Once the goal is reached, only
/// read-only commands are left. What would answer an open question waits for the guess.
fn for_workstation(context: &Context<'_>) -> Vec<StoryCommand> {
    let Some(lesson) = context.session().map(Session::lesson) else { return Vec::new() };
    let Some(state) = lesson.steps().get(lesson.shown()) else { return Vec::new() };

    let steps = &lesson.scenario().spec().steps[..=lesson.shown()];
    let mut texts = texts_of(context, steps);
    if lesson.shown_question().is_some() && !lesson.is_behind() {
        texts[lesson.shown()] = text_of(&StepText::of(context, &steps[lesson.shown()]).opening());
    }

    let mut commands = commands_in(&texts);
    for hint in &state.hints {
        let mut new = commands_of_hint(&context.document(context.read(hint)));
        new.retain(|new| {
            let is_known =
                commands.iter().any(|it| it.line == new.line && it.on_node == new.on_node);
            !is_known && !is_only_a_name(&new.line)
        });
        commands.extend(new.into_iter().map(|new| StoryCommand { is_of_hint: true, ..new }));
    }

    if let Some((index, deletion)) = wrong_pod(context, &commands).filter(|_| !lesson.is_behind()) {
        commands.retain(|command| command.line != deletion);
        let deletion = StoryCommand { line: deletion, on_node: Vec::new(), is_of_hint: false };
        commands.insert(index.min(commands.len()), deletion);
    }

    if lesson.is_behind() {
        for login in &mut commands {
            login.on_node.retain(|line| shows_result(line) && line != EXIT);
        }
        commands.retain(|command| !command.on_node.is_empty() || shows_result(&command.line));
    }
    commands
}

/// The index of a `kubectl run` that would fail because its Pod exists with another image, and the
/// command that deletes that Pod.
fn wrong_pod(context: &Context<'_>, commands: &[StoryCommand]) -> Option<(usize, String)> {
    commands.iter().enumerate().find_map(|(index, command)| {
        let (name, options) = command.line.strip_prefix("kubectl run ")?.split_once(' ')?;
        let image = options.split(' ').find_map(|word| word.strip_prefix("--image="))?;

        let cluster = context.cluster()?;
        let object = cluster.object(&ObjectKey::new(Kind::Pod, cluster.namespace(), name))?;
        let is_other = object.get::<Pod>()?.spec.containers[0].image.as_deref() != Some(image);
        is_other.then(|| (index, format!("kubectl delete pod {name}")))
    })
}

/// Whether the learner is to do the shown step alone. Its printed commands are still typed on request.
pub(super) fn is_unaided(context: &Context<'_>) -> bool {
    let lesson = context.session().map(Session::lesson);
    lesson.is_some_and(|it| it.scenario().spec().is_unaided(it.shown()))
}

/// The lines that somebody would copy from a hint, with those for a node.
#[must_use]
pub fn in_hint(hint: &Document) -> Vec<String> {
    let commands = commands_of_hint(hint).into_iter().filter(|it| !is_only_a_name(&it.line));
    commands.flat_map(|it| [it.line].into_iter().chain(it.on_node)).collect()
}

/// A hint may name a command, such as `kubectl set image`, without what it is to change.
fn is_only_a_name(line: &str) -> bool {
    let is_bare = line.chars().all(|letter| letter.is_ascii_lowercase() || letter == ' ');
    line.starts_with("kubectl ") && is_bare && line.split(' ').count() <= 3 && !only_looks(line)
}

/// The index of the first command that begins with `typed` and is still to be run.
#[must_use]
pub(crate) fn next(context: &Context<'_>, typed: &str) -> Option<usize> {
    if let Some(commands) = of_page(context) {
        return commands.iter().position(|command| extends(command, typed));
    }
    if let Some(host) = present_host(context) {
        return next_on_node(context, &host, typed);
    }

    let commands = for_workstation(context);
    left(context, &commands).into_iter().find(|index| extends(&commands[*index].line, typed))
}

/// The indexes of the commands that are still to be run. Each line that was entered in this step
/// ticks off one of them, unless it has failed.
fn left(context: &Context<'_>, commands: &[StoryCommand]) -> Vec<usize> {
    // Later commands rely on what runs in the background, even if it changes nothing.
    let is_change =
        |index: usize| !only_looks(&commands[index].line) || commands[index].line.ends_with('&');
    let is_plain = |index: &usize| commands[*index].on_node.is_empty();
    let mut left = Vec::from_iter(0..commands.len());
    left.retain(|index| is_plain(index) || !has_worked_on_node(context, &commands[*index]));

    let mut failed = None;
    let mut have_failed = vec![false; commands.len()];
    let mut retries = vec![Retry::Needless; commands.len()];
    for Entered { line, has_failed, .. } in &entered_in_step(context) {
        let is_it = |index: &usize| is_plain(index) && is_entered_as(&commands[*index].line, line);
        let found = left.iter().copied().find(is_it);
        let Some(index) = found.or_else(|| (0..commands.len()).rfind(is_it)) else { continue };

        // The cause may be an earlier command that has never worked, so that gets another turn.
        let cause = retries[..index].iter().position(|it| *has_failed && *it == Retry::Due);
        if let Some(earlier) = cause.filter(|it| !left.contains(it)) {
            retries[earlier] = Retry::Used;
            left.insert(left.partition_point(|it| *it < earlier), earlier);
        }
        if retries[index] != Retry::Used {
            retries[index] =
                if *has_failed && is_change(index) { Retry::Due } else { Retry::Needless };
        }

        // What fails twice will not work by being repeated, unless the learner mends its file.
        failed = has_failed.then_some(index);
        let has_failed_before = std::mem::replace(&mut have_failed[index], *has_failed);
        if *has_failed && (!has_failed_before || reads_file(line)) {
            if !left.contains(&index) && reads_file(line) {
                left.insert(left.partition_point(|it| *it < index), index);
            }
            continue;
        }

        // A look before the change that it is to show comes too early.
        if !is_change(index) && left.iter().any(|it| *it < index && is_change(*it)) {
            continue;
        }
        // Looks that the learner has passed over do not come back.
        left.retain(|it| *it > index || *it < index && is_change(*it));

        // After a second delete comes a second create.
        let next = index + 1;
        let is_again =
            next < commands.len() && is_plain(&next) && is_change(index) && is_change(next);
        if is_again && !left.contains(&next) {
            left.insert(left.partition_point(|it| *it < next), next);
        }
    }

    // A hint may tell how to mend what has failed, so its commands come first.
    if failed.is_some() && left.first() == failed.as_ref() {
        left.stable_sort_by_key(|it| !commands[*it].is_of_hint);
    }
    left
}

fn reads_file(line: &str) -> bool {
    let is_change = !only_looks(line) && !command_line::is_endless(line);
    is_change && line.split(' ').any(|word| matches!(word, "-f" | "-k"))
}

/// When the shown step came onto the screen.
pub(crate) fn shown_since(session: &Session) -> SimTime {
    let lesson = session.lesson();
    let began_at = lesson.steps().get(lesson.shown()).and_then(|step| step.began_at);

    let mut entries = session.journal().entries().iter().rev().filter(|it| it.at <= session.now());
    let continued =
        entries.find(|it| LessonAction::of_input(&it.input) == Some(LessonAction::Continue));
    began_at.max(continued.map(|entry| entry.at)).unwrap_or(session.arrived_at())
}

fn entered_in_step(context: &Context<'_>) -> Vec<Entered> {
    context.session().map_or_else(Vec::new, |session| {
        entered_since(context, shown_since(session), session.lesson().shown())
    })
}

/// In all terminals, the oldest first. A pasted block is one command for the shell, and has the exit
/// code of its last line.
fn entered_since(context: &Context<'_>, since: SimTime, first_step: usize) -> Vec<Entered> {
    let Some(active) = context.active else { return Vec::new() };
    let lesson = active.session.lesson();
    let spec = lesson.scenario().spec();

    let mut entered = Vec::new();
    for terminal in active.screens() {
        for command in terminal.commands().iter().filter(|it| it.started_at >= since) {
            let at = command.started_at;
            let is_meant =
                (first_step..=lesson.shown()).any(|it| spec.is_meant_to_fail(it, &command.line));

            let lines = Vec::from_iter(statements::joined_lines(&command.line));
            let has_failed =
                has_failed(terminal, command) || background::has_failed(terminal, command);
            let failed = (!is_meant && has_failed).then_some(lines.len());
            let numbered = (1..).zip(lines);
            entered.extend(numbered.map(|(number, line)| Entered {
                line,
                at,
                has_failed: failed == Some(number),
            }));
        }
    }
    entered.extend(entered_on_nodes(context, since));
    entered.stable_sort_by_key(|it| it.at);
    entered
}

/// The lines that were entered in a login on a node, which may have begun in an earlier step.
fn entered_on_nodes(context: &Context<'_>, since: SimTime) -> Vec<Entered> {
    let mut entered = Vec::new();
    for terminal in context.active.into_iter().flat_map(Terminals::screens) {
        for login in terminal.commands() {
            let Some(host) = node_shell::login_host(&login.line) else { continue };
            let results = node_shell::entered(terminal, login, host);

            for (at, line) in terminal.replies(login).into_iter().filter(|(at, _)| *at >= since) {
                // A line without a result is still being typed.
                let Some(result) = results.iter().rfind(|it| it.line.trim() == line) else {
                    continue;
                };
                let has_failed = result.has_failed && !is_meant_to_fail(context, &line);
                entered.push(Entered { line, at, has_failed });
            }
        }
    }
    entered
}

fn has_failed(terminal: &Terminal, command: &Command) -> bool {
    match command.ending.and_then(|ending| ending.status) {
        None | Some(0) => false,
        Some(status) if STOPPED_BY_KEY.contains(&status) => false,
        // So kubectl leaves a watch or a wait after ctrl-c, and so `diff` tells of a difference.
        Some(1) if command.has_got_keys && terminal.output(command).trim_end().ends_with("^C") => {
            false
        }
        Some(1) if command.has_got_keys && command_line::is_endless(&command.line) => false,
        Some(1) if command_line::without_kubectl(&command.line).starts_with("diff ") => false,
        // A login ends with the exit code of whatever was typed last in it.
        Some(_) => terminal.replies(command).is_empty(),
    }
}

/// The command that an empty prompt suggests.
pub fn suggested(context: &Context<'_>) -> Option<String> {
    next(context, "").filter(|_| !is_unaided(context)).map(|next| all(context).swap_remove(next))
}

/// Goes on behind the command of the story that this login has got to.
fn next_on_node(context: &Context<'_>, host: &str, typed: &str) -> Option<usize> {
    let terminal = context.active?.terminal()?;
    let entered = done_on_node(context, &node_shell::entered(terminal, terminal.running()?, host));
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

/// The lines that are not to be suggested again. What fails twice will not work by being repeated.
fn done_on_node(context: &Context<'_>, entered: &[NodeCommand]) -> Vec<String> {
    let is_meant = |line: &str| is_meant_to_fail(context, line);
    let is_repeated = |line: &str| entered.iter().filter(|it| it.line == line).count() > 1;

    let done =
        entered.iter().filter(|it| !it.has_failed || is_meant(&it.line) || is_repeated(&it.line));
    done.map(|it| it.line.clone()).collect()
}

/// A command that ends with a space had an ellipsis, and the learner has completed it.
fn is_entered_as(command: &str, line: &str) -> bool {
    command_line::is_same(command, line) || command.ends_with(' ') && line.starts_with(command)
}

/// Several steps may log in to one node, so a login is told from others by what is done there.
fn has_worked_on_node(context: &Context<'_>, login: &StoryCommand) -> bool {
    let (Some(active), Some(host)) = (context.active, node_shell::login_host(&login.line)) else {
        return false;
    };

    let entered = done_on_node(context, &node_shell::ever_entered(active, host));
    let mut work = login.on_node.iter().filter(|line| *line != EXIT && !line.starts_with("cd "));
    let has_only_looked_in = work.clone().next().is_none() && !entered.is_empty();
    node_shell::is_logged_in(active, host)
        || has_only_looked_in
        || work.any(|wanted| entered.iter().any(|line| is_entered_as(wanted, line)))
}

fn extends(command: &str, typed: &str) -> bool {
    command_line::rest(command, typed).is_some()
}

/// Whether a command of the story has its tick. One that the shown step or one of its hints asks for
/// again has none.
pub fn has_run(context: &Context<'_>, command: &str) -> bool {
    let Some(active) = context.active else { return false };
    let first = statements::suggestion(command);
    let is_it = |line: &str| command_line::is_same(line, &first);
    let has_worked = |it: &Entered| !it.has_failed && is_it(&it.line);
    let lesson = active.session.lesson();
    let so_far = lesson.scenario().spec().steps.get(..=lesson.shown()).unwrap_or_default();
    let mut asked_for = commands_in(&texts_of(context, so_far));
    for hint in lesson.steps().get(lesson.shown()).into_iter().flat_map(|step| &step.hints) {
        asked_for.extend(commands_of_hint(&context.document(context.read(hint))));
    }
    if asked_for
        .iter()
        .any(|it| it.on_node.is_empty() && is_it(&it.line) || it.on_node.iter().any(|it| is_it(it)))
    {
        return entered_in_step(context).iter().any(has_worked);
    }

    entered_since(context, SimTime::ZERO, 0).iter().any(has_worked)
        || active
            .stored_commands
            .started(&active.session)
            .any(|stored| stored.line == command.trim_end())
}

fn texts_of(context: &Context<'_>, steps: &[Step]) -> Vec<Arc<Document>> {
    steps.iter().map(|step| context.document(context.read(&step.say))).collect()
}

fn text_of(nodes: &[Node]) -> Arc<Document> {
    Arc::new(Document { nodes: nodes.to_vec() })
}

/// The commands of the last of these texts. A login without `exit` goes on in later blocks of code,
/// until one begins with a program of the workstation's own.
fn commands_in(texts: &[Arc<Document>]) -> Vec<StoryCommand> {
    let mut commands: Vec<StoryCommand> = Vec::new();
    let mut open_login: Option<StoryCommand> = None;
    for document in texts {
        commands.clear();
        let blocks = document.code_blocks().filter(|block| statements::is_to_run(block));
        let blocks = Vec::from_iter(blocks.map(statements::of));

        // Markdown makes one block of indented lines, even across an empty one.
        for block in blocks.iter().flat_map(|block| block.split(|it| it.text.is_empty())) {
            let Some(Statement { text: first, .. }) = block.first() else { continue };

            let leaves_node = OF_WORKSTATION.iter().any(|it| first.split(' ').next() == Some(it));
            let mut reader = CommandReader::default();
            if let Some(login) = open_login.take().filter(|_| !leaves_node) {
                let way_back = login.on_node.iter().filter(|line| line.starts_with("cd "));
                [&login.line].into_iter().chain(way_back).for_each(|line| reader.read(line, true));
            }
            reader.read_all(block);

            commands.extend(reader.commands);
            let is_open = |it: &&StoryCommand| it.on_node.last().is_some_and(|line| line != EXIT);
            open_login = commands.last().filter(is_open).cloned();
        }
    }
    commands
}

/// A hint also has commands within its sentences.
fn commands_of_hint(hint: &Document) -> Vec<StoryCommand> {
    let mut reader = CommandReader::default();
    for node in hint.descendants() {
        match node {
            // A single word is the name of something.
            Node::Code(code) if code.contains(' ') || code == EXIT => {
                reader.read(code, statements::is_command(code))
            }
            Node::CodeBlock(block) if statements::is_to_run(block) => {
                reader.read_all(&statements::of(block))
            }
            _ => {}
        }
    }
    reader.commands
}

/// Collects commands, and gives each login those that follow it up to `exit`.
#[derive(Default)]
struct CommandReader {
    commands: Vec<StoryCommand>,
    is_on_node: bool,
}

impl CommandReader {
    fn read(&mut self, code: &str, is_command: bool) {
        let line = statements::suggestion(code);
        if self.is_on_node
            && let Some(login) = self.commands.last_mut()
        {
            self.is_on_node = line != EXIT;
            login.on_node.push(line);
        } else if is_command {
            self.is_on_node = node_shell::login_host(code).is_some();
            self.commands.push(StoryCommand { line, on_node: Vec::new(), is_of_hint: false });
        }
    }

    fn read_all(&mut self, statements: &[Statement]) {
        for statement in statements.iter().filter(|it| !it.text.is_empty()) {
            self.read(&statement.text, statement.is_command);
        }
    }
}
