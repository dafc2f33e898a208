//! The keys of the [history pane](history_pane), and of a challenge's board.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::action::{Action, TimeCommand};
use podlab_app::dashboard::Command;
use podlab_app::dashboard::history::{History, HistoryRow};
use podlab_app::dashboard::scene::Scene;
use podlab_app::guidance::shortcut::Travel;
use podlab_app::guidance::{ending, secrets};
use podlab_app::lab::board;
use podlab_app::lab::history_pane::{self, OnEnter};
use podlab_app::lab::saving::Saved;
use podlab_app::lab::state::LabCommand;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::active_session::ActiveSession;
use podlab_app::state::preferences::Keyboard;
use podlab_app::web::content::Content;

use super::paint::{self, Scroll};
use crate::hit::HitAreas;
use crate::screen::ui_command::UiCommand;
use crate::screen::{Screen, object_actions};
use crate::screen_context::ScreenContext;

#[derive(Default)]
pub(crate) struct HistoryScreen {
    scroll: Scroll,
}

/// A click chooses a row. In an experiment, so do its number and the arrows.
fn choose_row(action: &Action, context: &ScreenContext<'_>) -> Option<Vec<UiCommand>> {
    let scene = Scene::of(context)?;
    let (history, is_experiment) =
        (History::of(&scene), scene.active.view().lab.programme().is_some());
    let (count, chosen) = (history.rows.len(), history_pane::chosen(&scene, &history));

    let index = match *action {
        Action::Select(index) => index,
        _ if !is_experiment => return None,
        Action::Answer(index) if index < count => index,
        Action::Left => chosen.unwrap_or(count).saturating_sub(1),
        Action::Right => chosen.map_or(0, |index| index + 1),
        _ => return None,
    };
    let has_begun = history.rows.get(index).is_some_and(HistoryRow::has_begun);
    Some(vec![if has_begun {
        UiCommand::Lab(LabCommand::ChooseRow(index))
    } else {
        UiCommand::Handled
    }])
}

/// What a key does on a board; `None` if none is shown.
fn on_board(
    action: &Action,
    active: &ActiveSession,
    scroll: &mut Scroll,
) -> Option<Vec<UiCommand>> {
    let (view, session) = (board::shown(active)?, &active.session);
    let command = match *action {
        Action::Select(row) | Action::Answer(row) if row < board::row_count(session) => {
            view.toggle(row)
        }
        Action::Select(_) => return Some(vec![UiCommand::Handled]),
        Action::Left => view.turn(session, false),
        Action::Right => view.turn(session, true),
        Action::Enter if let Some(command) = view.on_enter(session) => command,
        Action::Enter if board::is_won(session.lesson()) => {
            return Some(vec![UiCommand::ReturnToStory]);
        }
        Action::Enter => return Some(vec![UiCommand::Handled]),
        _ => return Some(Vec::from_iter(scroll.handle(action).then_some(UiCommand::Handled))),
    };
    Some(vec![UiCommand::Lab(LabCommand::Board(command))])
}

impl Screen for HistoryScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Account
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("history-title")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let Some(active) = context.active else { return Vec::new() };
        if let Some(commands) =
            on_board(action, active, &mut self.scroll).or_else(|| choose_row(action, context))
        {
            return commands;
        }

        let lab = &active.view().lab;
        let command = match action {
            Action::Left | Action::Right
                if lab.protection.as_ref().is_some_and(|it| it.reading().is_some()) =>
            {
                UiCommand::Lab(LabCommand::TurnDial { is_up: *action == Action::Right })
            }
            Action::Left => UiCommand::Dashboard(Command::PreviousEvent),
            Action::Right if active.session.is_in_the_past() => {
                UiCommand::Dashboard(Command::NextEvent)
            }
            Action::Right => UiCommand::Lab(LabCommand::ReturnToPresent),
            Action::EditExperiment if lab.programme().is_some() => UiCommand::Lab(LabCommand::Edit),
            Action::OpenLesson
                if lab.programme().is_some()
                    && let Some(next) = ending::next_lesson(context) =>
            {
                UiCommand::open_next(next, context.locale)
            }
            _ if self.scroll.handle(action) => UiCommand::Handled,
            Action::Enter => match history_pane::on_enter(context, active) {
                Some(OnEnter::ReturnToPresent) => UiCommand::Lab(LabCommand::ReturnToPresent),
                Some(OnEnter::Continue(_)) => UiCommand::Time(TimeCommand::TogglePause),
                Some(OnEnter::Skip) => UiCommand::Lab(LabCommand::Skip),
                Some(OnEnter::Apply) => UiCommand::Lab(LabCommand::ApplyProtection),
                Some(OnEnter::ReturnToStory) => UiCommand::ReturnToStory,
                None => {
                    self.scroll.handle(&Action::PageDown);
                    UiCommand::Handled
                }
            },
            Action::Answer(index)
                if lab.comparison().is_some_and(|it| *index < it.alternatives.len()) =>
            {
                UiCommand::Lab(LabCommand::ShowProtection(*index))
            }
            Action::Repair => lab.undoable().map_or(UiCommand::Handled, |plan| {
                UiCommand::Lab(LabCommand::Repair(plan.clone()))
            }),
            // Released scripts repair with this key. No repair brings back a goal that is lost.
            Action::Undo if context.preferences().keyboard == Keyboard::Script => {
                match lab.undoable().filter(|_| !active.session.lesson().is_lost()) {
                    Some(plan) => UiCommand::Lab(LabCommand::Repair(plan.clone())),
                    None => UiCommand::Travel(Travel::Undo(None)),
                }
            }
            Action::RunAgain | Action::SaveRun | Action::SaveReport
                if secrets::hides_results(&active.session) =>
            {
                UiCommand::Handled
            }
            Action::RunAgain => UiCommand::Lab(LabCommand::RunAgain),
            Action::SaveRun => UiCommand::Lab(LabCommand::Save(Saved::Experiment)),
            Action::SaveReport => UiCommand::Lab(LabCommand::Save(Saved::Report)),
            Action::OpenLesson => history_pane::lesson(context, active)
                .map_or(UiCommand::Handled, |it| UiCommand::Visit(it.to_owned())),
            Action::Why | Action::Describe | Action::Yaml => {
                let target = lab.plan().and_then(|plan| plan.target.as_ref());
                let about = target.or_else(|| lab.live.last_failure()?.account()?.focus.as_ref());
                return about
                    .map_or_else(Vec::new, |key| object_actions::commands(action, key, context));
            }
            _ => return Vec::new(),
        };
        vec![command]
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        if let Some(active) = context.active {
            paint::pane(
                context,
                &history_pane::pane(context, active),
                &self.scroll,
                area,
                buffer,
                hits,
            );
        }
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        Some(Content::Document(history_pane::pane(context, context.active?).into_document(context)))
    }
}
