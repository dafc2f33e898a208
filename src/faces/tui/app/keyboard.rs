//! The shell has the keyboard, so letters are text. `?` opens a sheet on which they are the app's
//! keys, and esc only ever goes back. A key acts at once, except for a hint (see `held_hint`).

use podlab_app::action::{Action, Half, Resize, TimeCommand, View};
use podlab_app::guidance::{keys, question, shortcut, suggestion, timed_event};
use podlab_app::key::{KeyCode, KeyEvent, KeyModifiers};
use podlab_app::keymap::{self, Topic};
use podlab_app::lab::history_pane;
use podlab_app::lab::list::search_in_line;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::preferences::Keyboard;
use podlab_app::symbols::Meaning;
use podlab_app::tab::Tab;
use podlab_app::target::Body;
use podlab_scenario::staging::{FirstView, Staging};

use super::held_hint::{self, HeldHint};
use super::literal_keys::{self, LiteralKeys};
use super::long_output::give_room_back;
use super::screen_stack::LESSON_DEPTH;
use super::ui::Ui;
use super::{
    App, dashboard, default_action, lab, reference, resize, session_command, shell, views,
};
use crate::screen::ui_command::UiCommand;
use crate::screen::{command, panes};

/// From now on the shell has the keyboard, as a person at a terminal expects. Until then keys mean
/// what they mean in a script.
pub fn give_to_shell(app: &mut App) {
    if app.ui.preferences.keyboard == Keyboard::Script {
        app.ui.set_keyboard(Keyboard::Shell);
        app.settle();
    }
}

/// Makes keys mean what they mean in a script, beginning at the view.
pub(crate) fn give_to_script(ui: &mut Ui) {
    if ui.preferences.keyboard != Keyboard::Script {
        ui.set_keyboard(Keyboard::Script);
        ui.stack.remove(ScreenName::Prompt);
        dashboard::settle(ui);
    }
}

#[derive(Default)]
pub(super) struct KeyState {
    /// Whether the learner has chosen something with the arrows or the mouse since the last
    /// command. Until then no key deletes or breaks the selection.
    pub(super) has_chosen: bool,
    /// Whether the last key has left the sheet open. A `?` then begins the next key, as in `? + ? +`.
    has_kept_sheet: bool,
    pub(super) literal: LiteralKeys,
    pub(super) held_hint: Option<HeldHint>,
    /// Whether the last key was ctrl-q, so that another answers its question.
    has_asked_to_quit: bool,
    /// The step whose first view has been shown.
    staged_step: Option<usize>,
}

/// `had_message` says that this key has taken a message away.
pub(super) fn on_key(ui: &mut Ui, key: &KeyEvent, had_message: bool) {
    // A paused session may have arrived since the last key: a replayed attempt, or a seat's.
    settle(ui);
    held_hint::follow(ui, key);
    if returns_to_list(ui, key) {
        return ui.execute(UiCommand::Leave);
    }
    if dashboard::take_key(ui, key) || literal_keys::take_key(ui, key) {
        return;
    }

    let front = ui.stack.front().name();
    let is_on_sheet = ui.preferences.keyboard == Keyboard::Sheet;
    let is_in_program = ui.context(front).is_in_program();
    let has_kept_sheet = std::mem::take(&mut ui.keys.has_kept_sheet) && is_on_sheet;

    let is_asked_to_quit =
        std::mem::take(&mut ui.keys.has_asked_to_quit) && front == ScreenName::Confirm;

    match (key.code, key.modifiers.ctrl) {
        (KeyCode::Char('?' | '？'), false) if has_kept_sheet => {
            ui.keys.literal = LiteralKeys::AFTER_MARK
        }
        (KeyCode::Esc, _) | (KeyCode::Char(']'), true) if is_on_sheet => press(ui, &Action::Prompt),
        (KeyCode::Function(1), _) | (KeyCode::Char(']'), true) => show_keys(ui),
        _ if is_in_program => dispatch_key(ui, key),
        (KeyCode::Esc, _) => go_back(ui, had_message),
        (KeyCode::Char('q'), true) if is_asked_to_quit => ui.dispatch(&Action::Enter),
        (KeyCode::Char('q'), true) => ask_to_quit(ui),
        (KeyCode::Char(letter @ 'a'..='z'), false)
            if key.modifiers.alt && !has_use_for_alt(ui, letter) =>
        {
            if is_on_sheet {
                press(ui, &Action::Prompt)
            } else {
                go_back(ui, true)
            }
            on_key(ui, &KeyEvent::new(key.code, KeyModifiers::NONE), had_message);
        }
        // A Chinese input method sends the full-width sign.
        (KeyCode::Char('?' | '？'), false) if !takes_question_mark(ui) => show_keys(ui),
        _ if front == ScreenName::Prompt => at_prompt(ui, key),
        _ if is_on_sheet => on_sheet(ui, key),
        (KeyCode::Char(letter @ 'a'..='z'), false) if is_for_shell(front, key) => {
            if shell::open_for_typing(ui) {
                shell::type_keys(ui, letter.to_string().into());
            }
        }
        _ => dispatch_key(ui, key),
    }
}

/// Whether a teacher who only watches a participant's cluster has pressed esc or `q`, with nothing
/// else open.
fn returns_to_list(ui: &Ui, key: &KeyEvent) -> bool {
    let Some((link, session)) = ui.class.as_ref().zip(ui.session()) else { return false };
    matches!(key.code, KeyCode::Esc | KeyCode::Char('q'))
        && key.modifiers == KeyModifiers::NONE
        && link.teacher().is_some()
        && link.follows(session)
        && !session.is_in_the_past()
        && !ui.stack.has_screen_over_view()
        && ui.stack.story_depth() == LESSON_DEPTH
}

/// Whether a view has no use for a letter, which then begins a command. Only tables and texts are
/// moved through by letters. No letter undoes there, since `u` is the second one of `kubectl`.
fn is_for_shell(front: ScreenName, key: &KeyEvent) -> bool {
    let is_pager = matches!(front, ScreenName::Table | ScreenName::Text | ScreenName::Tasks);
    keymap::has_prompt(front)
        && keymap::action(front, key).is_none_or(|action| {
            action == Action::Undo || !is_pager && keymap::topic_of(&action) == Topic::Moving
        })
}

fn dispatch_key(ui: &mut Ui, key: &KeyEvent) {
    if let Some(action) = keymap::action(ui.stack.front().name(), key) {
        ui.dispatch(&action);
    }
}

fn takes_question_mark(ui: &mut Ui) -> bool {
    let front = ui.stack.front().name();
    if front == ScreenName::Prompt {
        await_echo(ui);
    }
    keys::takes_question_mark(&ui.context(front))
}

/// A terminal sends esc and a letter that come together as it sends that letter with alt. They are
/// two keys, unless that is one of the app's own, or there is a line for bash to edit with it.
fn has_use_for_alt(ui: &mut Ui, letter: char) -> bool {
    let is_at_prompt = ui.stack.front().name() == ScreenName::Prompt;
    is_at_prompt && (with_alt(letter).is_some() || takes_question_mark(ui))
}

fn with_alt(letter: char) -> Option<Action> {
    match letter {
        'h' => Some(Action::Hint),
        'w' => Some(Action::Why),
        'x' => Some(Action::Fault),
        _ => None,
    }
}

/// The shell has the sheet. The sheet, and a screen that keeps the keyboard, have the help.
fn show_keys(ui: &mut Ui) {
    if ui.stack.front().name() != ScreenName::Help {
        ui.keys.literal = LiteralKeys::AFTER_MARK;
    }
    match ui.stack.front().name() {
        ScreenName::Prompt => press(ui, &Action::LeaveShell),
        ScreenName::Help => ui.dispatch(&Action::Help),
        // A dialog would swallow it.
        _ => ui.dispatch_to_app(&Action::Help),
    }
}

fn ask_to_quit(ui: &mut Ui) {
    ui.stack.remove(ScreenName::Confirm);
    ui.execute(default_action::confirm_quit(ui));
    ui.keys.has_asked_to_quit = true;
}

/// Closes what was opened last. Where nothing is open, the shell has the keyboard afterwards.
fn go_back(ui: &mut Ui, had_message: bool) {
    let Some(is_in_the_past) = ui.session().map(|it| it.is_in_the_past()) else {
        return ui.dispatch(&Action::Back);
    };
    if give_room_back(ui) != Body::Whole && ui.stack.front().name() == ScreenName::Prompt {
        return;
    }

    let was_at_prompt = ui.stack.front().name() == ScreenName::Prompt;
    if was_at_prompt
        && ui.active.as_mut().is_some_and(|it| std::mem::take(&mut it.view_mut().is_enlarged))
    {
        return;
    }
    ui.stack.remove(ScreenName::Prompt);

    let is_over_view = ui.stack.is_over_view() && !lab::is_at_programme(ui);
    if is_over_view || is_in_the_past || ui.stack.view() != View::Lesson {
        ui.dispatch(&Action::Back);
    } else if !dashboard::is_shown(ui) {
        shell::open(ui);
        if was_at_prompt && !had_message {
            ui.notifier.show(ui.locale.text("said-keys"), Meaning::Accent);
        }
    }
}

/// The keys of the lesson work beside any view.
pub(super) fn sheet_action(ui: &Ui, front: ScreenName, key: &KeyEvent) -> Option<Action> {
    let lesson = ui.stack.screens()[LESSON_DEPTH].name();
    // The footer offers the keys of an account beside any view.
    let has_account = ui.stack.screens()[ui.stack.story_depth()].name() == ScreenName::Account;
    let of_account = keymap::action(ScreenName::Account, key).filter(|it| {
        has_account && is_for_account(it) && !keys::is_useless(&ui.context(front), it)
    });
    let own =
        of_account.or_else(|| keymap::action(front, key)).or_else(|| keymap::action(lesson, key));
    let has_own_tab = matches!(front, ScreenName::Why | ScreenName::Reference | ScreenName::Hall);

    match key.code {
        _ if let Some(resize) = resize::of_key(key) => Some(Action::Resize(resize)),
        KeyCode::Function(4) => Some(Action::WholeScreen),
        KeyCode::Tab if !has_own_tab => Some(Action::NextPane),
        // Only the arrows move, so that `kubectl` can follow a key that has left the sheet open.
        KeyCode::Char(_) => own.filter(|action| keymap::topic_of(action) != Topic::Moving),
        // With nothing chosen, it is meant for the line that was typed.
        KeyCode::Enter => own.filter(|_| ui.keys.has_chosen),
        _ => own,
    }
}

/// Any key that is not the sheet's goes to the shell.
pub(super) fn on_sheet(ui: &mut Ui, key: &KeyEvent) {
    let action = sheet_action(ui, ui.stack.front().name(), key);
    press(ui, action.as_ref().unwrap_or(&Action::Prompt));
    ui.keys.has_kept_sheet = ui.preferences.keyboard == Keyboard::Sheet;
    if action.is_none() {
        if ui.context(ScreenName::Prompt).is_in_program() {
            return dispatch_key(ui, key);
        }
        at_prompt(ui, key);
    }
}

fn at_prompt(ui: &mut Ui, key: &KeyEvent) {
    let Some(action) = keymap::action(ScreenName::Prompt, key) else { return };

    match (key.code, &action) {
        _ if super::no_suggestion::take_key(ui, key) => {}
        (KeyCode::Char(letter), _)
            if key.modifiers.alt
                && let Some(action) = with_alt(letter) =>
        {
            press(ui, &action)
        }
        (_, Action::Enter) if enter(ui) => drop(give_room_back(ui)),
        (_, Action::Interrupt) if is_only_reading(ui) => go_back(ui, true),
        _ => ui.dispatch(&action),
    }
}

/// Whether the reference or an answer is open, and the shell has nothing to interrupt.
fn is_only_reading(ui: &mut Ui) -> bool {
    await_echo(ui);
    let pane = ui.stack.screens()[ui.stack.story_depth()].name();
    matches!(pane, ScreenName::Reference | ScreenName::Why)
        && suggestion::typed(&ui.context(ScreenName::Prompt)).is_some_and(|it| it.is_empty())
}

/// The line is read from the screen, which must not lag behind the keys.
pub(super) fn await_echo(ui: &mut Ui) {
    if let Some(active) = ui.active.as_mut().filter(|it| it.is_running() && !ui.attempts.is_viewing)
    {
        podlab_session::await_echo(&mut active.session);
    }
}

/// Does what a key of the sheet does, whether that is open or not.
pub(super) fn press(ui: &mut Ui, action: &Action) {
    // The dashboard has no key sheet, since its own keys are in sight.
    if dashboard::is_shown(ui) {
        ui.keys.has_chosen = true;
        match action {
            Action::LeaveShell => {
                dashboard::focus_cluster(ui);
                return ui.dispatch_to_app(&Action::Help);
            }
            Action::Back
                if ui.stack.front().name() == ScreenName::Prompt && !reference::is_open(ui) =>
            {
                return dashboard::focus_cluster(ui);
            }
            _ => {}
        }
    }

    let is_scripted = ui.preferences.keyboard == Keyboard::Script;
    let was_open = ui.preferences.keyboard == Keyboard::Sheet;
    if !is_scripted {
        let is_open = *action == Action::LeaveShell || was_open && keeps_sheet(action);
        ui.set_keyboard(if is_open { Keyboard::Sheet } else { Keyboard::Shell });
    }

    if matches!(action, Action::Prompt | Action::WholeScreen) {
        shell::open(ui);
    } else {
        ui.stack.remove(ScreenName::Prompt);
    }

    let front = ui.stack.front().name();
    match action {
        Action::LeaveShell if is_scripted => ui.dispatch(&Action::Help),
        Action::Prompt | Action::LeaveShell => {}
        Action::Back if give_room_back(ui) != Body::Whole => {}
        Action::Resize(change) => resize::execute(ui, *change),
        Action::NextPane => views::show_next(ui),
        Action::Hint | Action::Flag | Action::HandIn => {
            ui.stack.return_to_story();
            ui.dispatch_at(LESSON_DEPTH, action);
        }
        _ if is_for_account(action) => ui.dispatch_at(ui.stack.story_depth(), action),
        Action::Delete if !ui.keys.has_chosen && !is_scripted => {
            ui.notifier.show(ui.locale.text("said-choose-first"), Meaning::Warning);
        }
        _ => {
            let is_arrow =
                matches!(action, Action::Up | Action::Down | Action::Left | Action::Right);
            ui.keys.has_chosen |= is_arrow || *action == Action::Cycle;
            if front == ScreenName::Lesson {
                let is_paging = matches!(action, Action::PageUp | Action::PageDown);
                let is_aimed = ui.keys.has_chosen && !is_paging || *action == Action::Edit;
                ui.dispatch(&Action::Focus(if is_aimed { Half::Cluster } else { Half::Story }));
            }
            // A fault strikes only what the learner has chosen.
            let is_general = *action == Action::Fault && !ui.keys.has_chosen;
            if is_general { ui.dispatch_to_app(action) } else { ui.dispatch(action) }
        }
    }
}

fn is_for_account(action: &Action) -> bool {
    use Action::{EditExperiment, OpenLesson, Repair, RunAgain, SaveReport, SaveRun};
    matches!(action, EditExperiment | OpenLesson | Repair | RunAgain | SaveReport | SaveRun)
}

/// The keys that are pressed several times in a row.
fn keeps_sheet(action: &Action) -> bool {
    match keymap::topic_of(action) {
        _ if let Action::Resize(resize) = action => *resize != Resize::Enlarge,
        Topic::Moving => true,
        Topic::Time => !matches!(action, Action::Rewind | Action::Fork),
        _ => matches!(action, Action::NextPane | Action::Cycle | Action::Delete),
    }
}

/// Enter at an empty prompt, or after a number, is for the story. Returns whether that took it.
fn enter(ui: &mut Ui) -> bool {
    ui.keys.has_chosen = false;
    ui.dispatch_at(LESSON_DEPTH, &Action::Focus(Half::Story));
    await_echo(ui);

    let line = suggestion::line_for_app(&ui.context(ScreenName::Prompt));
    match line.as_deref().map(str::trim) {
        Some("") if dashboard::is_shown(ui) && !reference::is_open(ui) => false,
        Some("") => go_on(ui),
        Some(line) if dashboard::take_line(ui, line) => true,
        Some(line) if let Some(number @ 1..) = question::number_in(line) => {
            let is_taken = ui.offer_at(ui.stack.story_depth(), &Action::Answer(number - 1));
            if is_taken {
                shell::clear_line(ui);
            }
            is_taken
        }
        // The commands of `? :` work without the `?` too. To bash they mean nothing.
        Some(line)
            if let Some(word) = line
                .strip_prefix(':')
                .filter(|it| command::words().iter().any(|known| known == it)) =>
        {
            shell::clear_line(ui);
            press(ui, &Action::Command);
            ui.dispatch(&Action::Paste(word.to_owned()));
            ui.dispatch(&Action::Enter);
            true
        }
        // The shell would take it for `kubectl help`, which does not say how podlab is used.
        Some("help") if suggestion::typed(&ui.context(ScreenName::Prompt)).is_some() => {
            shell::clear_line(ui);
            press(ui, &Action::Help);
            true
        }
        // As in a pager.
        Some("q") if reference::is_open(ui) => {
            shell::clear_line(ui);
            ui.stack.return_to_story();
            true
        }
        // The shell takes the hint, which an answer or an account would hide.
        Some("hint") => {
            ui.stack.return_to_story();
            false
        }
        Some(line) if shortcut::Travel::of_line(line).is_some() => false,
        _ => lab::take_line(ui) || reference::open_found(ui) || search_failures(ui),
    }
}

/// Opens the list of failures if the line at the prompt asks for it, and returns whether it does.
fn search_failures(ui: &mut Ui) -> bool {
    let context = ui.context(ScreenName::Prompt);
    let Some(line) = suggestion::typed(&context) else { return false };
    let Some(search) = context.session().and_then(|it| search_in_line(it, line.trim())) else {
        return false;
    };

    shell::clear_line(ui);
    press(ui, &Action::Fault);
    // An exam refuses the list.
    if matches!(
        ui.stack.front().name(),
        ScreenName::Failures | ScreenName::Fault | ScreenName::SearchMenu
    ) {
        ui.dispatch(&Action::Paste(search.to_owned()));
    }
    true
}

/// Returns whether there was anything to go on to.
pub(super) fn go_on(ui: &mut Ui) -> bool {
    // Nobody leaves a step whose story is out of sight.
    if give_room_back(ui) == Body::Hidden {
        return true;
    }

    let depth = ui.stack.story_depth();
    let context = ui.context(ScreenName::Prompt);
    let is_exam = context.session().is_some_and(|it| it.lesson().assessment().is_some());

    let is_watching = timed_event::is_shown(&context);
    let is_at_results = context.active.is_some_and(|it| {
        it.view().shows_lanes
            && it.view().lab.programme().is_some()
            && history_pane::on_enter(&context, it).is_none()
    });

    if is_at_results
        && let Some(view) = ui.stack.screens().iter().rposition(|it| it.name() == ScreenName::Load)
        && view > depth
    {
        ui.offer_at(view, &Action::Cycle);
    } else if ui.stack.screens()[depth].name() == ScreenName::Account {
        ui.offer_at(depth, &Action::Enter);
    } else if context.session().is_some_and(|session| session.is_in_the_past()) {
        ui.execute(UiCommand::Time(TimeCommand::ReturnToPresent));
    } else if depth != LESSON_DEPTH {
        let has_read_on = reference::is_open(ui) && ui.offer_at(depth, &Action::Enter);
        if !has_read_on {
            ui.stack.truncate(depth);
        }
    } else if is_exam && panes::keeps_keyboard(&context, ScreenName::Tasks) {
        ui.stack.remove(ScreenName::Prompt);
    } else if is_exam && !keys::is_away_from_host(&context) {
        return false;
    } else if is_watching && ui.offer_at(LESSON_DEPTH, &Action::Enter) {
        // The story is read to its end before enter skips the failure.
    } else if !session_command::skip_wait(ui) {
        ui.dispatch_at(LESSON_DEPTH, &Action::Focus(Half::Story));
        return ui.offer_at(LESSON_DEPTH, &Action::Enter);
    }
    true
}

/// Gives the keyboard back to the shell, unless the sheet or a screen has it.
pub(super) fn settle(ui: &mut Ui) {
    let keyboard = ui.preferences.keyboard;
    if keyboard == Keyboard::Script {
        return;
    }
    let Some(step) = ui.session().map(|session| session.lesson().shown()) else {
        ui.keys = KeyState::default();
        return ui.set_keyboard(Keyboard::Shell);
    };

    if keyboard == Keyboard::Shell && ui.keys.staged_step.replace(step) != Some(step) {
        show_first_view(ui, step);
    }

    stay_at_step(ui);

    let front = ui.stack.front().name();
    if panes::keeps_keyboard(&ui.context(front), front) {
        ui.set_keyboard(Keyboard::Shell);
    } else if keyboard == Keyboard::Shell {
        shell::open(ui);
    }
}

/// A step never goes by itself. A lesson that was only opened keeps its empty journal.
fn stay_at_step(ui: &mut Ui) {
    let Some(active) = ui.active.as_mut().filter(|_| !ui.attempts.is_viewing) else { return };
    let session = &mut active.session;
    let lesson = session.lesson();

    let is_story = lesson.assessment().is_none() && lesson.scenario().pages().is_none();
    let has_goal = lesson.step().is_some_and(|step| step.goal.is_some()) && !lesson.is_behind();
    let is_playing = !session.is_in_the_past() && session.learner_inputs().next().is_some();
    if is_story && has_goal && is_playing {
        session.stay_at_step();
    }
}

/// A step begins with the view that its author has named, or else with the picture if the step
/// before had another. Where the story is a view, each step begins with that.
fn show_first_view(ui: &mut Ui, step: usize) {
    let Some(session) = ui.session().filter(|it| !it.is_in_the_past()) else { return };
    let view_of = |step: usize| Staging::of(session.scenario(), step)?.view;
    let before = step.checked_sub(1).and_then(view_of);
    let tabs = views::header(ui).tabs;

    let tab = match view_of(step) {
        _ if session.lesson().assessment().is_some() || dashboard::is_shown(ui) => return,
        _ if tabs[0] == Tab::Story => Tab::Story,
        Some(FirstView::Cluster) => Tab::Cluster,
        Some(FirstView::Requests) => Tab::Requests,
        Some(FirstView::Messages) => Tab::Messages,
        None if before.is_some() => tabs[0],
        None => return,
    };
    if !ui.stack.has_screen_over_view() {
        views::show(ui, tab);
    }
}
