//! Carries out what a page of a story asks for, and follows the scripts that pages start.

use podlab_app::action::Action;
use podlab_app::guidance::{node_shell, statements};
use podlab_app::screen_name::ScreenName;
use podlab_app::state::active_session::ActiveSession;
use podlab_app::state::reading::{Item, Look, PageCommand, Place};
use podlab_app::state::terminals::Terminals;
use podlab_app::symbols::Meaning;
use podlab_engine::SimDuration;
use podlab_scenario::pages::PageAction;
use podlab_scenario::pages::document::{Marker, Snippet};

use super::shell;
use super::ui::Ui;

/// A foreground script that has begun and ended longer ago is no news.
const NEWS_TIME: SimDuration = SimDuration::from_secs(2);

pub(super) fn execute(ui: &mut Ui, command: PageCommand) {
    let Some(active) = &mut ui.active else { return };
    match command {
        PageCommand::Move(place) => active.view_mut().reading.move_to(place),
        PageCommand::UndoMove => active.view_mut().reading.undo_move(),
        PageCommand::Turn(page) => active.view_mut().reading.turn_to(page),
        PageCommand::Choose(Item::Check) => active.session.act_on_page(PageAction::Check),
        PageCommand::Choose(Item::Skip) => active.session.act_on_page(PageAction::Skip),
        PageCommand::Choose(Item::Links) => toggle(active, Item::Links),
        PageCommand::Choose(Item::Part(part)) => match snippet(active, part) {
            Some(snippet) if snippet.marker.runs() => run(ui, part, &snippet),
            Some(snippet) => copy(ui, &snippet),
            None => toggle(active, Item::Part(part)),
        },
        PageCommand::Offer(part) => {
            let snippet = snippet(active, part).expect("only a command is offered");
            active
                .view_mut()
                .reading
                .move_to(Place { look: Look::At(Item::Part(part)), selected: None });
            ui.dispatch(&Action::Paste(snippet.code));
        }
    }
}

/// A click, while `top` was the first row in sight.
pub(super) fn click(ui: &mut Ui, item: Item, top: usize) {
    execute(ui, PageCommand::Move(Place { look: Look::Row(top), selected: None }));
    execute(ui, PageCommand::Choose(item));
}

fn snippet(active: &ActiveSession, part: usize) -> Option<Snippet> {
    active.view().reading.document(active.session.lesson())?.parts.get(part)?.snippet().cloned()
}

fn toggle(active: &mut ActiveSession, fold: Item) {
    active.view_mut().reading.toggle(fold);
    active.view_mut().reading.move_to(Place { look: Look::At(fold), selected: None });
}

fn run(ui: &mut Ui, part: usize, snippet: &Snippet) {
    if shell::send(ui, &snippet.code, snippet.marker == Marker::ExecInterrupt) {
        ui.in_session(|active| {
            let now = active.session.now();
            active.view_mut().reading.note_sent(part, &snippet.code, now);
        });
    }
}

/// Besides the clipboard, it goes where it is most likely needed: into an open editor, or to the
/// prompt.
fn copy(ui: &mut Ui, snippet: &Snippet) {
    let Some(active) = &mut ui.active else { return };
    active.view_mut().reading.copied = Some(snippet.code.clone());

    let code = &snippet.code;
    let is_manifest =
        code.lines().any(|line| line.starts_with("apiVersion:")) && !code.contains("<<");
    let is_command = !is_manifest && (snippet.is_shell() || statements::is_command(code));

    if is_command {
        let host = active.terminal().and_then(node_shell::prompt).map(|prompt| prompt.host);
        shell::offer(ui, code, host.as_deref());
    } else {
        copy_file(ui, code);
    }
}

/// Copies text that belongs in a file, and pastes it if an editor is open.
pub(super) fn copy_file(ui: &mut Ui, text: &str) {
    let Some(active) = &mut ui.active else { return };
    active.view_mut().reading.copied = Some(text.to_owned());

    if active.has_full_screen_program() {
        shell::open(ui);
        ui.dispatch(&Action::Paste(format!("{}\n", text.trim_end_matches('\n'))));
    } else {
        ui.notifier.show(ui.clipboard.after_snippet(&ui.locale), Meaning::Accent);
    }
}

/// Shows the terminal in which a foreground script has started.
pub(super) fn settle(ui: &mut Ui) {
    let is_at_story = matches!(ui.stack.front().name(), ScreenName::Lesson | ScreenName::Prompt);
    let Some(active) = ui.active.as_mut().filter(|active| !active.session.is_in_the_past()) else {
        return;
    };

    let foreground = active.session.lesson().foreground();
    let page = foreground.map(|foreground| foreground.page);
    let is_known = std::mem::replace(&mut active.view_mut().reading.foreground, page) == page;
    let now = active.session.now();
    let news =
        foreground.filter(|it| !is_known && (it.is_running || now.since(it.since) < NEWS_TIME));

    if let Some(foreground) = news.filter(|_| is_at_story && !active.has_full_screen_program()) {
        active.view_mut().shell.chosen = foreground.terminal;
        shell::open(ui);
    }
}
