//! Carries out what a page of a story asks for, and follows the scripts that pages start.

use podlab_engine::SimDuration;
use podlab_scenario::pages::PageAction;
use podlab_scenario::pages::document::{Marker, Snippet};

use super::shell;
use crate::guidance::{node_shell, statements};
use crate::model::App;
use crate::screen_name::ScreenName;
use crate::state::active_session::ActiveSession;
use crate::state::reading::{Item, Look, PageCommand, Place};
use crate::state::terminals::Terminals;
use crate::symbols::Meaning;

/// A foreground script that has begun and ended longer ago is no news.
const NEWS_TIME: SimDuration = SimDuration::from_secs(2);

pub(crate) fn execute(app: &mut App, command: PageCommand) {
    let Some(active) = &mut app.active else { return };
    match command {
        PageCommand::Move(place) => active.view.reading.move_to(place),

        PageCommand::Turn(page) => active.view.reading.turn_to(page),
        PageCommand::Choose(Item::Check) => active.session.act_on_page(PageAction::Check),
        PageCommand::Choose(Item::Skip) => active.session.act_on_page(PageAction::Skip),
        PageCommand::Choose(Item::Links) => toggle(active, Item::Links),
        PageCommand::Choose(Item::Part(part)) => match snippet(active, part) {
            Some(snippet) if snippet.marker.runs() => run(app, part, &snippet),
            Some(snippet) => copy(app, &snippet),
            None => toggle(active, Item::Part(part)),
        },
        PageCommand::Offer(part) => {
            let snippet = snippet(active, part).expect("only a command is offered");
            active.view.reading.move_to(Place { look: Look::At(Item::Part(part)), selected: None });
            shell::open(app);
            shell::paste(app, &snippet.code);
        }
    }
}

fn snippet(active: &ActiveSession, part: usize) -> Option<Snippet> {
    active.view.reading.document(active.session.lesson())?.parts.get(part)?.snippet().cloned()
}

fn toggle(active: &mut ActiveSession, fold: Item) {
    active.view.reading.toggle(fold);
    active.view.reading.move_to(Place { look: Look::At(fold), selected: None });
}

fn run(app: &mut App, part: usize, snippet: &Snippet) {
    if shell::send(app, &snippet.code, snippet.marker == Marker::ExecInterrupt) {
        app.in_session(|active| {
            let now = active.session.now();
            active.view.reading.note_sent(part, &snippet.code, now);
        });
    }
}

/// Besides the clipboard, it goes where it is most likely needed: into an open editor, or to the
/// prompt.
fn copy(app: &mut App, snippet: &Snippet) {
    let Some(active) = &mut app.active else { return };
    active.view.reading.copied = Some(snippet.code.clone());

    let code = &snippet.code;
    let is_manifest =
        code.lines().any(|line| line.starts_with("apiVersion:")) && !code.contains("<<");
    let is_command = !is_manifest && (snippet.is_shell() || statements::is_command(code));

    if is_command {
        let host = active.terminal().and_then(node_shell::prompt).map(|prompt| prompt.host);
        shell::offer(app, code, host.as_deref());
    } else {
        copy_file(app, code);
    }
}

/// Copies text that belongs in a file, and pastes it if an editor is open.
pub(crate) fn copy_file(app: &mut App, text: &str) {
    let Some(active) = &mut app.active else { return };
    active.view.reading.copied = Some(text.to_owned());

    if active.has_full_screen_program() {
        shell::open(app);
        shell::paste(app, &format!("{}\n", text.trim_end_matches('\n')));
    } else {
        app.notifier.show(app.clipboard.after_snippet(&app.locale), Meaning::Accent);
    }
}

/// Shows the terminal in which a foreground script has started.
pub(crate) fn follow(app: &mut App) {
    let is_at_story = app.workspace.top().name() == ScreenName::Lesson
        || app.workspace.front() == ScreenName::Prompt;
    let Some(active) = app.active.as_mut().filter(|active| !active.session.is_in_the_past()) else {
        return;
    };

    let foreground = active.session.lesson().foreground();
    let page = foreground.map(|foreground| foreground.page);
    let is_known = std::mem::replace(&mut active.view.reading.foreground, page) == page;
    let now = active.session.now();
    let news =
        foreground.filter(|it| !is_known && (it.is_running || now.since(it.since) < NEWS_TIME));

    if let Some(foreground) = news.filter(|_| is_at_story && !active.has_full_screen_program()) {
        active.view.shell.chosen = foreground.terminal;
        shell::open(app);
    }
}
