//! Carries out the commands of the page. Nearly all become what a click in a terminal becomes.

use ratatui::layout::{Position, Rect};

use podlab_app::action::{Action, ClassCommand, Half, TimeCommand, View};
use podlab_app::dashboard::Command as DashboardCommand;
use podlab_app::guidance::story_code::named_key;
use podlab_app::picture::spot::Spot;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::reading::{Item, PageCommand};
use podlab_app::state::terminals::Terminals;
use podlab_app::tab::Tab;
use podlab_app::target::Target;
use podlab_app::web::command::{Command, Key};
use podlab_app::web::dashboard::object_of;
use podlab_engine::SimDuration;
use podlab_scenario::{Language, learning_path};

use super::views::{self, Side};
use super::{bars, class, clicked_row};
use crate::app::screen_stack::LESSON_DEPTH;
use crate::app::ui::Ui;
use crate::app::{click, dashboard, default_action, pages, shell};
use crate::hit::HitArea;
use crate::screen::ui_command::{ShellCommand, UiCommand};

/// `side` is what the page shows beside the story.
#[expect(
    clippy::too_many_lines,
    reason = "in one match, a command without an arm does not compile"
)]
pub(super) fn execute(ui: &mut Ui, command: Command, side: Option<&Side>) {
    let on_page = |ui: &mut Ui, item| pages::execute(ui, PageCommand::Choose(item));
    ui.notifier.dismiss();
    match command {
        Command::Play { name } if ui.lesson_list.last_unfinished() != Some(&name) => {
            let command = ui.lesson_list.find(&name).map(UiCommand::Play);
            ui.execute(command.unwrap_or_else(UiCommand::ShowMessage));
        }
        Command::Play { name } | Command::Card { name } => ui.execute(UiCommand::Resume(name)),
        Command::StartOver { .. } if ui.active.is_some() => {
            ui.execute(default_action::confirm(ui, "confirm-restart", UiCommand::Restart));
        }
        Command::StartOver { name } => {
            let command = ui.lesson_list.find(&name).map(UiCommand::Begin);
            ui.execute(command.unwrap_or_else(UiCommand::ShowMessage));
        }
        Command::Path { index } => {
            let path = index.checked_sub(1).and_then(|index| learning_path::all().get(index));
            ui.execute(UiCommand::SelectPath(path));
        }
        Command::Tour { deed } => ui.preview.act(deed, ui.preferences),
        Command::Language { tag } => ui.execute(UiCommand::SetLanguage(Language::from_tag(&tag))),
        Command::Press { key: key @ (Key::Hand | Key::ClassMenu) } => match key.action() {
            Action::Class(command) => ui.execute(UiCommand::Class(command)),
            _ => unreachable!("these keys are those of a class"),
        },
        Command::Teach { item } => class::choose_item(ui, &item),
        Command::SendLesson { index } => class::send_lesson(ui, index),
        Command::Watch { seat } => ui.execute(UiCommand::Class(ClassCommand::Watch(seat))),
        Command::Mark { seats, is_marked } => class::mark(ui, seats, is_marked),
        Command::ToFront { key: Key::Back } if views::hide_shared_screen(ui) => {}
        Command::ToFront { key } => to_front(ui, &[key.action()]),
        Command::Row { index, opens } => to_front(ui, &row_actions(index, opens)),
        Command::DialogRow(row) => {
            if let Some(index) = clicked_row::in_dialog(ui, &row) {
                to_front(ui, &row_actions(index, row.opens));
            }
        }
        Command::Filter { text } => ui.stack.send_text(&text, 0),
        // The first has had its effect above, and the others are carried out by the page's own state.
        Command::Dismiss
        | Command::Search { .. }
        | Command::Resize(_)
        | Command::Run { .. }
        | Command::Editor { .. } => {}

        // The rest need a lesson. A click may have been on its way while that was closed.
        _ if ui.active.is_none() => {}
        Command::GoOn if crate::app::session_command::skip_wait(ui) => {}
        Command::GoOn => {
            ui.stack.return_to_story();
            story_action(ui, Action::Enter);
        }
        Command::NextLesson => ui.dispatch_to_app(&Action::NextLesson),
        Command::Answer { place } => story_action(ui, Action::Answer(place)),
        Command::Task { index } => story_action(ui, Action::Select(index)),
        Command::Follow { index } => {
            to_screen(ui, ui.stack.story_depth(), &[Action::Select(index), Action::Enter]);
        }
        Command::ToStory { .. } | Command::LabEntry { .. }
            if ui.stack.story_depth() == LESSON_DEPTH => {}
        Command::ToStory { key } => to_screen(ui, ui.stack.story_depth(), &[key.action()]),
        Command::LabRow(row) => {
            if let Some(index) = clicked_row::in_lab(ui, &row) {
                to_screen(ui, ui.stack.story_depth(), &row_actions(index, row.opens));
            }
        }
        Command::LabEntry { index } => {
            to_screen(ui, ui.stack.story_depth(), &[Action::Select(index)]);
        }
        Command::Paste { text }
            if ui.active.as_ref().is_some_and(|it| it.has_full_screen_program()) =>
        {
            pages::copy_file(ui, &text);
        }
        Command::NamedKey { name } => {
            named_key(&name).into_iter().for_each(|key| perform(ui, Target::Key(key.action)));
        }
        Command::Reference { name } => {
            let glossary = crate::app::reference::glossary(ui);
            crate::app::reference::open(ui, name.as_deref().and_then(|name| glossary.named(name)));
        }
        Command::SearchReference { words } if crate::app::reference::is_open(ui) => {
            let in_front = ui.stack.screens().len() - 1 - ui.stack.story_depth();
            ui.stack.send_text(words.trim(), in_front);
        }
        // The editor or the reference was closed while this was on its way.
        Command::Paste { .. } | Command::SearchReference { .. } => {}
        Command::BackToStory => ui.stack.return_to_story(),
        Command::Part { index } => on_page(ui, Item::Part(index)),
        Command::Check => on_page(ui, Item::Check),
        Command::Skip => on_page(ui, Item::Skip),
        Command::Turn { page } => pages::execute(ui, PageCommand::Turn(page)),

        Command::Tab { tab } => perform(ui, Target::Tab(tab)),
        Command::View { word } => View::from_word(&word).into_iter().for_each(|it| ui.show(it)),
        Command::Choose { key } => match side.and_then(|side| side.spot(&key)) {
            Some(Spot::Item(item)) => {
                ui.keys.has_chosen = true;
                if let Some(object) = object_of(item).filter(|_| is_sandbox(ui)) {
                    dashboard::select(ui, &object);
                }
                let actions = [Action::Focus(Half::Cluster), Action::SelectItem(item.clone())];
                let depth = views::base_depth(ui);
                for action in &actions {
                    ui.offer_at(depth, action);
                }
            }
            Some(Spot::Client) => perform(ui, Target::Tab(Tab::Requests)),
            None => {}
        },
        Command::Act { .. } | Command::Scale { .. } | Command::Repair | Command::Fix
            if !is_sandbox(ui) => {}
        Command::Act { number } => act(ui, side, DashboardCommand::Numbered(number)),
        Command::Scale { is_up } => act(ui, side, DashboardCommand::Scale { is_up }),
        Command::Repair => dashboard::execute(ui, DashboardCommand::Repair),
        Command::Fix => dashboard::execute(ui, DashboardCommand::Fix),
        Command::ToggleFasterWaits => dashboard::execute(ui, DashboardCommand::ToggleFasterWaits),
        Command::Click { column, row } => {
            if let Some(hit) = views::draw(ui).hits.at(Position::new(column, row)) {
                click::perform(ui, hit);
            }
        }
        Command::Wheel { is_up } => {
            let direction = if is_up { Action::Up } else { Action::Down };
            ui.offer_at(views::front_depth(ui), &direction);
        }

        Command::Press { key: key @ (Key::NewShell | Key::LargeShell) } => {
            shell::open(ui);
            ui.dispatch(&key.action());
        }
        Command::Press { key: Key::SwapBranches } => time(ui, TimeCommand::SwapBranches),
        Command::Press { key: Key::DropBranch } => time(ui, TimeCommand::DropBranch),
        Command::Press { key: key @ (Key::Flag | Key::HandIn) }
            if views::has_reference_beside(ui) =>
        {
            to_screen(ui, LESSON_DEPTH, &[key.action()]);
        }
        Command::Press { key } => perform(ui, Target::Key(key.action())),
        Command::Offered { name } => {
            bars::offered(ui, &name).into_iter().for_each(|it| perform(ui, it))
        }
        Command::LookAt { .. } if ui.refuses(&Action::ScrubBack) => {}
        Command::LookAt { millis } => {
            let session = ui.session().expect("a lesson is open");
            let span = SimDuration::from_millis(millis.min(session.elapsed().as_millis() + 1));
            time(ui, TimeCommand::LookAt((session.arrived_at() + span).min(session.present())));
        }
        Command::Present => time(ui, TimeCommand::ReturnToPresent),
        Command::Speed { speed } if speed < 1_000 && ui.refuses(&Action::ScrubBack) => {}
        Command::Speed { speed } => time(ui, TimeCommand::SetSpeed(speed)),
        Command::ShellTab { number } => shell::execute(ui, ShellCommand::SelectTab(number)),
    }
}

fn row_actions(index: usize, opens: bool) -> Vec<Action> {
    if opens { vec![Action::Select(index), Action::Enter] } else { vec![Action::Select(index)] }
}

fn is_sandbox(ui: &Ui) -> bool {
    ui.session().is_some_and(|session| session.lesson().is_sandbox())
}

/// Does nothing if the chosen object has gone, so that the click never hits its replacement.
fn act(ui: &mut Ui, side: Option<&Side>, command: DashboardCommand) {
    if let Some(object) = side.and_then(Side::chosen_object) {
        dashboard::select(ui, object);
        dashboard::execute(ui, command);
    }
}

fn time(ui: &mut Ui, command: TimeCommand) {
    ui.execute(UiCommand::Time(command));
}

fn perform(ui: &mut Ui, target: Target) {
    click::perform(ui, &HitArea { area: Rect::ZERO, target, screen: None, half: None });
}

/// Gives an action to what is in the story's pane.
fn story_action(ui: &mut Ui, action: Action) {
    match action {
        Action::Enter => perform(ui, Target::ForStory(action)),
        _ => {
            ui.offer_at(LESSON_DEPTH, &Action::Focus(Half::Story));
            let is_beside = views::has_reference_beside(ui);
            ui.offer_at(if is_beside { LESSON_DEPTH } else { ui.stack.story_depth() }, &action);
        }
    }
}

/// A question that a command has asked lies above the prompt, so its place changes when that goes.
fn to_front(ui: &mut Ui, actions: &[Action]) {
    ui.stack.remove(ScreenName::Prompt);
    to_screen(ui, views::front_depth(ui), actions);
}

/// The shell gives way, since a screen may open another in front of itself.
fn to_screen(ui: &mut Ui, depth: usize, actions: &[Action]) {
    ui.stack.remove(ScreenName::Prompt);
    if depth == LESSON_DEPTH && ui.active.is_some() {
        ui.offer_at(depth, &Action::Focus(Half::Cluster));
    }
    for action in actions {
        if depth < ui.stack.screens().len() {
            ui.dispatch_at(depth, action);
        }
    }
}
