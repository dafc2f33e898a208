//! The commands of the story at the prompt: the key right completes the next one, and the key down
//! steps through all of them.

use podlab_engine::SimDuration;
use podlab_model::{Kind, Meta, Pod, PodPhase, Resource};
use podlab_scenario::script::has_word;
use podlab_terminal::{ShellState, Terminal};

use super::{instruction, node_shell, story_commands};
use crate::context::Context;
use crate::key::KeyCode;
use crate::state::command_line;
use crate::state::terminals::Terminals;
use crate::symbols::Meaning;
use crate::wording::status::pod_status;

/// It deletes the line before the cursor.
const CTRL_U: char = '\x15';
/// A Pod that takes longer to start has a problem, which the command may as well show.
const START_TIME_MAX: SimDuration = SimDuration::from_secs(30);

/// The line at the prompt of the workstation or of a node, if the cursor is at its end.
pub fn typed(context: &Context<'_>) -> Option<String> {
    let Some(terminal) = context.active?.terminal() else { return Some(String::new()) };
    if let Some(line) = node_shell::prompt(terminal) {
        return terminal.cursor_line().1.is_empty().then_some(line.text);
    }

    let typed = Terminal::typed(terminal).filter(|typed| typed.is_cursor_at_end)?;
    (terminal.shell_state() == ShellState::Prompt).then_some(typed.text)
}

/// The line in which the app looks for keys and words of its own. Behind a command like
/// `get pods -w`, which has no use for keys, it is empty.
pub fn line_for_app(context: &Context<'_>) -> Option<String> {
    let terminal = context.active?.terminal();
    let running = terminal.and_then(Terminal::running);
    let is_idle = terminal.is_none_or(Terminal::is_free)
        || running.is_some_and(|it| command_line::is_endless(&it.line));
    typed_anywhere(context).or_else(|| is_idle.then(String::new))
}

/// Like [`typed`], but also at the prompt of a container, or while a command runs that takes no keys.
pub fn typed_anywhere(context: &Context<'_>) -> Option<String> {
    typed(context).or_else(|| {
        let active = context.active?;
        let terminal = active.terminal().filter(|it| !it.is_full_screen())?;
        let command = terminal.running()?;
        let (line, _) = terminal.cursor_line();

        if terminal.is_at_prompt_of_program() {
            // `> ` asks for the rest of a command, in which an empty line counts.
            return (!line.ends_with("> ")).then(String::new);
        }
        if !active.session.cluster().workstation().awaits_keys(active.tab())
            && terminal.replies(command).is_empty()
        {
            return Some(line);
        }

        let (_, reply) = terminal.replies(command).pop()?;
        let prompt = line.trim_end().strip_suffix(&reply)?;
        ["# ", "$ "].iter().any(|end| prompt.ends_with(end)).then_some(reply)
    })
}

/// If what is typed is the beginning of the next command of the story: the rest of that command.
pub fn rest(context: &Context<'_>) -> Option<String> {
    on_request(context).filter(|_| !story_commands::is_unaided(context))
}

/// What the key right types, even in a step that suggests nothing by itself.
fn on_request(context: &Context<'_>) -> Option<String> {
    let typed = typed(context)?;
    let command = story_commands::all(context).swap_remove(story_commands::next(context, &typed)?);
    let is_early = typed.is_empty() && starting_pod(context, &command).is_some();
    command_line::rest(&command, &typed).filter(|_| !is_early).map(str::to_owned)
}

/// The Pod that a command would find not yet running.
fn starting_pod<'c>(context: &Context<'c>, command: &str) -> Option<&'c str> {
    let lesson = context.session()?.lesson();
    let needs_pod = has_word(command, &["port-forward", "exec", "logs", "attach"])
        && !story_commands::is_meant_to_fail(context, command);
    // Where enter goes on, an empty prompt would pass for the end of the step.
    if !needs_pod || instruction::awaits_key(lesson) {
        return None;
    }

    let is_named = |pod: &Pod| {
        command.split(' ').any(|word| match word.split_once('/') {
            Some((_, owner)) if pod.metadata.name().starts_with(&format!("{owner}-")) => true,
            named => named.map_or(word, |(_, name)| name) == pod.metadata.name(),
        })
    };
    let named = context.objects(Kind::Pod).iter().filter_map(Pod::of).filter(|it| is_named(it));
    let is_starting = |pod: &Pod| {
        pod.has_phase(PodPhase::Pending)
            && pod.spec.init_containers.is_none()
            && pod_status(pod).1 == Meaning::Busy
            && context.now() < pod.metadata.created_at() + START_TIME_MAX
    };
    let pods = Vec::from_iter(named);
    let first = pods.first().copied().filter(|_| pods.iter().all(|it| is_starting(it)))?;
    Some(first.metadata.name())
}

/// What the next suggestion waits for, as a sentence.
pub(super) fn awaited(context: &Context<'_>) -> Option<String> {
    let pod = starting_pod(context, &story_commands::suggested(context)?)?;
    Some(context.sentence("prompt-pod-starts", &[("pod", pod)]))
}

/// Why the empty prompt of a story suggests nothing, and what to do. `None` if it does.
#[must_use]
pub fn why_none(context: &Context<'_>) -> Option<String> {
    let lesson = context.session().filter(|it| !it.is_in_the_past())?.lesson();
    let is_story = lesson.assessment().is_none() && lesson.scenario().pages().is_none();
    let is_at_work = !lesson.is_sandbox() && !lesson.is_finished();
    if !is_story || !is_at_work || !typed(context)?.is_empty() || on_request(context).is_some() {
        return None;
    }

    Some(context.text(match () {
        () if let Some(sentence) = awaited(context) => return Some(sentence),
        () if lesson.shown_question().is_some() => "lesson-do-answer",
        () if lesson.next_action().is_some() => "prompt-none-left-go-on",
        () if lesson.scenario().spec().is_unaided(lesson.shown()) => "prompt-unaided",
        () => "prompt-none-left",
    }))
}

/// What to type for a key that asks for a command of the story. `place` is the command that the
/// key down has typed last.
pub fn keys(key: KeyCode, place: &mut Option<usize>, context: &Context<'_>) -> Option<Vec<u8>> {
    let last = place.take();
    if key == KeyCode::Right {
        return on_request(context).map(|rest| rest.replace(char::is_control, " ").into_bytes());
    }

    // Otherwise these keys move through the shell's history.
    let commands = story_commands::all(context);
    *place = match (key, last) {
        (KeyCode::Down, Some(last)) => Some((last + 1).min(commands.len().checked_sub(1)?)),
        (KeyCode::Down, None) if !commands.is_empty() && typed(context)?.is_empty() => {
            Some(story_commands::next(context, "").unwrap_or(0))
        }
        (KeyCode::Up, Some(last)) => last.checked_sub(1),
        _ => return None,
    };

    let command = place.and_then(|place| commands.get(place)).map_or("", String::as_str);
    Some(format!("{CTRL_U}{}", command.replace(char::is_control, " ")).into_bytes())
}
