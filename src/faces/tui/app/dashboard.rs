//! Connects the [dashboard] to the app: its keys, its commands, and the work
//! that it does between frames.

use podlab_app::action::{Action, TimeCommand, View};
use podlab_app::dashboard::actions::{self, Effect};
use podlab_app::dashboard::additions::{self, Addition};
use podlab_app::dashboard::fixes::{self, Next};
use podlab_app::dashboard::history::History;
use podlab_app::dashboard::scene::Scene;
use podlab_app::dashboard::{self, Command, keys, repair, timeline};
use podlab_app::guidance::suggestion;
use podlab_app::key::{KeyCode, KeyEvent};
use podlab_app::lab::saving::Saved;
use podlab_app::lab::state::LabCommand;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::active_session::ActiveSession;
use podlab_app::state::command_line;
use podlab_app::state::terminals::Terminals;
use podlab_app::symbols::Meaning;
use podlab_model::ObjectKey;

use super::screen_stack::LESSON_DEPTH;
use super::ui::Ui;
use super::{class_sync, default_action, keyboard, lab, long_output, playback, shell, views};
use crate::screen::dashboard::{Inspector, item_of};
use crate::screen::lab::FailureList;
use crate::screen::menu::Menu;
use crate::screen::ui_command::UiCommand;

/// Injects the failure of this name into its most likely target.
pub fn inject(app: &mut super::App, failure: &str) {
    let command = Command::Inject(failure.to_owned());
    app.ui.execute(UiCommand::Dashboard(command));
    app.settle();
}

/// Tells the user if their own application lacks a quota or a PVC.
pub fn offer_additions(app: &mut super::App) {
    if let Some(offer) = with_scene(&app.ui, additions::offer).flatten() {
        app.ui.notifier.show(offer, Meaning::Accent);
    }
}

pub(crate) fn is_shown(ui: &Ui) -> bool {
    ui.active.as_ref().is_some_and(dashboard::is_shown)
}

/// Exchanges the lesson layout and the dashboard when the keyboard changes hands.
pub(super) fn settle(ui: &mut Ui) {
    let Some(active) = &ui.active else { return };
    let first = ui.stack.screens().get(LESSON_DEPTH).map(|screen| screen.name());
    if first.is_some_and(|name| (name == ScreenName::Dashboard) != dashboard::is_shown(active)) {
        ui.stack.begin(active);
    }

    // The web app shows the variants beside the chart of an experiment.
    let shows_chart = ui.preferences.page.is_some() && ui.stack.view() == View::Load;
    if let Some(active) =
        ui.active.as_mut().filter(|_| shows_chart || ui.stack.contains(ScreenName::Results))
    {
        active.with_fixes(|fixes, lab, session| fixes.ask_for_variants(lab, session, &ui.locale));
    }
}

/// Returns whether the key was for the dashboard.
pub(super) fn take_key(ui: &mut Ui, key: &KeyEvent) -> bool {
    if !is_shown(ui) {
        return false;
    }
    close_help_for(ui, key);

    let front = ui.stack.front().name();
    match key.code {
        _ if front == ScreenName::Prompt => return leaves_shell(ui, key),
        KeyCode::Tab if front.is_dashboard_tab() || front == ScreenName::Events => {
            views::show_next(ui)
        }
        KeyCode::Char(digit @ '1'..='9') if front == ScreenName::Inspector => {
            ui.offer_at(
                ui.stack.screens().len() - 1,
                &Action::Answer(usize::from(digit as u8 - b'1')),
            );
        }
        KeyCode::Char('z') if key.modifiers.ctrl && !front.takes_text() => {
            ui.dispatch_to_app(&Action::Undo)
        }
        _ if !front.is_dashboard_tab() => return false,
        _ if let Some(action) = keys::action(front, key) => ui.dispatch(&action),
        KeyCode::Char(letter) if !key.modifiers.ctrl && !key.modifiers.alt && letter != '?' => {
            type_into_shell(ui, key);
        }
        _ => return false,
    }
    true
}

/// A key that the help lists does what the help says.
fn close_help_for(ui: &mut Ui, key: &KeyEvent) {
    let [.., below, front] = ui.stack.screens() else { return };
    let is_listed = !matches!(key.code, KeyCode::Enter | KeyCode::Char('q'))
        && (key.code == KeyCode::Tab || keys::action(below.name(), key).is_some());
    if front.name() == ScreenName::Help && below.name().is_dashboard_tab() && is_listed {
        ui.stack.pop();
        ui.keys.literal = Default::default();
    }
}

fn type_into_shell(ui: &mut Ui, key: &KeyEvent) {
    // An editor, or a command that reads its input, keeps its terminal.
    let running = ui.active.as_ref().and_then(ActiveSession::terminal).and_then(|it| it.running());
    if running.is_some_and(|command| !command_line::is_endless(&command.line)) {
        shell::open(ui);
    } else if !shell::open_for_typing(ui) {
        return;
    }
    keyboard::on_key(ui, key, true);
}

/// Esc, and an arrow that has no use on an empty line, give the focus back to the cluster.
fn leaves_shell(ui: &mut Ui, key: &KeyEvent) -> bool {
    let is_arrow =
        matches!(key.code, KeyCode::Down | KeyCode::Left | KeyCode::Right) && !key.modifiers.shift;
    let is_undo = key.code == KeyCode::Char('z') && key.modifiers.ctrl;
    let is_save = key.code == KeyCode::Char('s') && key.modifiers.ctrl;
    if !(is_arrow || is_undo || is_save || key.code == KeyCode::Esc)
        || ui.context(ScreenName::Prompt).is_in_program()
        || ui.stack.contains(ScreenName::Reference)
    {
        return false;
    }

    keyboard::await_echo(ui);
    let is_empty =
        suggestion::typed(&ui.context(ScreenName::Prompt)).is_some_and(|it| it.is_empty());
    if key.code != KeyCode::Esc && !is_empty {
        return false;
    }

    focus_cluster(ui);
    if let Some(action) = keys::action(ScreenName::Dashboard, key) {
        ui.dispatch_to_app(&action);
    }
    true
}

/// A line that was only begun is discarded, so that the next letter starts a new command.
pub(super) fn focus_cluster(ui: &mut Ui) {
    if ui.stack.front().name() != ScreenName::Prompt {
        return;
    }
    let is_present = ui.session().is_some_and(|session| !session.is_in_the_past());
    if is_present
        && suggestion::typed(&ui.context(ScreenName::Prompt)).is_some_and(|it| !it.is_empty())
    {
        shell::clear_line(ui);
    }
    long_output::give_room_back(ui);
    ui.in_session(|active| active.view_mut().shell.has_whole_screen = false);
    ui.stack.remove(ScreenName::Prompt);
}

/// The numbers stay in sight while the shell has the focus, so `1` and enter works there too.
pub(super) fn take_line(ui: &mut Ui, line: &str) -> bool {
    if let ["add", word] = Vec::from_iter(line.split_whitespace())[..]
        && let Some(addition) = Addition::named(word).filter(|_| is_shown(ui))
    {
        execute(ui, Command::Add(addition));
        return true;
    }

    let mut signs = line.chars();
    let sign = signs.next().filter(|_| signs.next().is_none() && is_shown(ui));
    let Some(action) = sign.and_then(|sign| keys::of_sign(ScreenName::Dashboard, sign)) else {
        return false;
    };
    focus_cluster(ui);
    ui.dispatch_to_app(&action);
    true
}

pub(crate) fn execute(ui: &mut Ui, command: Command) {
    focus_cluster(ui);
    match command {
        Command::Select(key) => select(ui, &key),
        Command::Numbered(number) => act(ui, |scene| actions::choose(scene, number)),
        Command::Scale { is_up } => act(ui, |scene| actions::scale(scene, is_up)),
        Command::Inject(failure) => act(ui, |scene| actions::inject_named(scene, &failure)),
        Command::Add(addition) => add(ui, addition),
        Command::Repair => act(ui, |scene| {
            let repair = repair::of(scene).ok_or_else(|| repair::refusal(scene))?;
            Ok(repair.into_command())
        }),
        Command::Fix => ask_for_fix(ui),
        Command::Inspect => {
            if let Some(inspector) = with_scene(ui, Inspector::of_selection).flatten() {
                ui.stack.push(Box::new(inspector));
            }
        }
        Command::Search => {
            let selected = with_scene(ui, |scene| scene.selected.as_ref().map(item_of));
            ui.execute(FailureList::open(selected.flatten()));
        }
        Command::ShowRow(index) => {
            let at = with_scene(ui, |scene| History::of(scene).rows.get(index).map(|row| row.at));
            let present = ui.session().map(|session| session.present());
            if let Some(at) = at.flatten().filter(|at| Some(*at) <= present) {
                ui.execute(UiCommand::Time(TimeCommand::LookAt(timeline::seen_at(at))));
                ui.show(View::Lesson);
            }
        }
        Command::PreviousEvent => match with_scene(ui, timeline::previous_event).flatten() {
            Some(at) => ui.execute(UiCommand::Time(TimeCommand::LookAt(at))),
            None => ui.notifier.show(ui.locale.text("dashboard-no-earlier-event"), Meaning::Accent),
        },
        Command::NextEvent => go_to_next_event(ui),
        Command::ToggleFasterWaits => playback::toggle_faster_waits(ui),
        Command::Save => {
            let lab = ui.active.as_ref().map(|active| &active.view().lab);
            let is_unchanged = lab
                .is_some_and(|it| it.programme().is_some() && it.live.actions().next().is_none());
            lab::execute(
                ui,
                LabCommand::Save(if is_unchanged { Saved::Experiment } else { Saved::Steps }),
            );
        }
        Command::Leave => {
            let items = vec![
                (ui.locale.text("dashboard-quit"), UiCommand::Quit),
                (ui.locale.text("dashboard-go-home"), default_action::leave(ui)),
                (ui.locale.text("dashboard-stay"), UiCommand::Handled),
            ];
            ui.stack.push(Box::new(Menu::new(ui.locale.text("dashboard-leave"), items)));
        }
    }
}

pub(crate) fn select(ui: &mut Ui, key: &ObjectKey) {
    let selection = with_scene(ui, |scene| scene.selection_of(key));
    ui.in_session(|active| active.view_mut().dashboard.selection = selection);
}

pub(super) fn with_scene<R>(ui: &Ui, read: impl FnOnce(&Scene<'_>) -> R) -> Option<R> {
    Scene::of(&ui.context_in(ui.area, ScreenName::Dashboard)).as_ref().map(read)
}

/// Carries out an action on the selected object, or says why it is not available.
fn act(ui: &mut Ui, effect_of: impl FnOnce(&Scene<'_>) -> Effect) {
    if class_sync::refuses_input(ui) {
        return;
    }
    ui.in_session(|active| {
        active.session.look_at_present();
        active.refresh();
    });

    // From now on, the selection follows the object that was hit.
    let chosen = with_scene(ui, |scene| {
        (effect_of(scene), scene.selected.as_ref().map(|key| scene.selection_of(key)))
    });
    match chosen {
        Some((Ok(command), selection)) => {
            ui.in_session(|active| {
                let dashboard = &mut active.view_mut().dashboard;
                (dashboard.selection, dashboard.fixes.is_wanted) = (selection, false);
            });
            lab::execute(ui, command);
        }
        Some((Err(reason), _)) => ui.notifier.show(reason, Meaning::Warning),
        None => {}
    }
}

fn add(ui: &mut Ui, addition: Addition) {
    let mut has_started = false;
    act(ui, |scene| addition.effect(scene).inspect(|_| has_started = true));

    // If a command fails or hangs, the History says so.
    ui.in_session(|active| active.refresh());
    let confirmation = with_scene(ui, |scene| addition.confirmation(scene)).flatten();
    if let Some(text) = confirmation.filter(|_| has_started) {
        ui.notifier.show(text, Meaning::Good);
    }
}

fn go_to_next_event(ui: &mut Ui) {
    if ui.session().is_some_and(|session| !session.is_in_the_past()) {
        if !class_sync::refuses_input(ui) {
            lab::execute(ui, LabCommand::SkipToEvent);
        }
        return;
    }
    match with_scene(ui, timeline::next_event).flatten() {
        Some(at) => ui.execute(UiCommand::Time(TimeCommand::LookAt(at))),
        None => lab::execute(ui, LabCommand::ReturnToPresent),
    }
}

fn ask_for_fix(ui: &mut Ui) {
    if class_sync::refuses_input(ui) {
        return;
    }
    // The user may have changed the value of the chosen fix.
    let has_chosen = ui.active.as_ref().is_some_and(|it| it.view().lab.protection.is_some());
    if has_chosen && ui.stack.contains(ScreenName::Prevent) {
        return lab::execute(ui, LabCommand::ApplyProtection);
    }

    ui.in_session(|active| active.view_mut().dashboard.fixes.is_wanted = true);
    pursue_fix(ui);
}

/// Takes the next step towards the fix that the user has asked for.
fn pursue_fix(ui: &mut Ui) {
    let Some(next) = with_scene(ui, fixes::next) else { return };
    let is_over = !matches!(next, Next::Wait);
    ui.in_session(|active| active.view_mut().dashboard.fixes.is_wanted = !is_over);

    match next {
        Next::Wait => {}
        Next::Apply(index) => {
            lab::execute(ui, LabCommand::SetProtection { index, value: None });
            lab::execute(ui, LabCommand::ApplyProtection);
        }
        Next::Refuse(reason) => ui.notifier.show(reason, Meaning::Warning),
    }
}

pub(crate) fn has_work(ui: &Ui) -> bool {
    let view = ui.active.as_ref().map(ActiveSession::view);
    view.is_some_and(|view| {
        let fixes = &view.dashboard.fixes;
        fixes.is_wanted || fixes.is_running_variants()
    })
}

pub(crate) fn work(ui: &mut Ui) {
    if !has_work(ui) {
        return;
    }
    let Some(active) = &mut ui.active else { return };
    ui.is_dirty |= active.with_fixes(|fixes, _, _| fixes.poll_variants());
    if active.view().dashboard.fixes.is_wanted {
        pursue_fix(ui);
        ui.is_dirty = true;
    }
}
