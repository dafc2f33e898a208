//! The keys of the account, and of the programme that an experiment has in its place.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::action::{Action, TimeCommand};
use podlab_app::guidance::ending;
use podlab_app::guidance::shortcut::Travel;
use podlab_app::lab::account::{self, OnEnter};
use podlab_app::lab::saving::Saved;
use podlab_app::lab::state::LabCommand;
use podlab_app::lab::{board, programme};
use podlab_app::screen_name::ScreenName;
use podlab_app::state::active_session::{ActiveSession, ActiveSessionExt};
use podlab_app::state::preferences::Keyboard;
use podlab_app::web::content::Content;

use super::paint::{self, Scroll};
use crate::hit::HitAreas;
use crate::screen::ui_command::UiCommand;
use crate::screen::{Screen, object_actions};
use crate::screen_context::ScreenContext;

#[derive(Default)]
pub(crate) struct AccountScreen {
    scroll: Scroll,
}

/// Shows the picture as it was at the moment that `choose` picks, given the one in view.
fn look_at(
    context: &ScreenContext<'_>,
    active: &ActiveSession,
    choose: impl FnOnce(usize) -> usize,
) -> Vec<UiCommand> {
    let report = programme::report(context, active).or_else(|| account::report(context));
    let Some(report) = report else { return vec![UiCommand::Handled] };
    let viewed = report.moment_at(active.session.now()).filter(|_| active.session.is_in_the_past());
    match report.moments.get(choose(viewed.unwrap_or(report.moments.len()))) {
        Some(moment) => vec![UiCommand::Time(TimeCommand::LookAt(moment.seen_at()))],
        None => vec![UiCommand::Lab(LabCommand::ReturnToPresent)],
    }
}

/// What a key does in a programme; `None` if it does the same as in an account.
fn in_programme(
    action: &Action,
    context: &ScreenContext<'_>,
    active: &ActiveSession,
) -> Option<Vec<UiCommand>> {
    let programme = programme::shown(active)?;
    let (count, chosen) = (programme.items.len(), programme::chosen(active, programme));

    let entry = match *action {
        Action::Select(index) if index >= count => {
            return Some(look_at(context, active, |_| index - count));
        }
        Action::Select(index) => index,
        Action::Answer(index) if index < count => index,
        Action::Answer(_) => return Some(Vec::new()),
        Action::Left => chosen.unwrap_or(count).saturating_sub(1),
        Action::Right => chosen.map_or(0, |it| it + 1),
        Action::EditExperiment => return Some(vec![UiCommand::Lab(LabCommand::Edit)]),
        Action::OpenLesson => {
            return Some(vec![UiCommand::open_next(ending::next_lesson(context)?, context.locale)]);
        }
        _ => return None,
    };
    let has_begun = programme.items.get(entry).is_some_and(|item| item.has_begun());
    Some(vec![if has_begun {
        UiCommand::Lab(LabCommand::ChooseEntry(entry))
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

impl Screen for AccountScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Account
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("lab-what-happened")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let Some(active) = context.active else { return Vec::new() };
        if let Some(commands) = on_board(action, active, &mut self.scroll)
            .or_else(|| in_programme(action, context, active))
        {
            return commands;
        }

        let lab = &active.view().lab;
        let command = match action {
            Action::Select(index) => return look_at(context, active, |_| *index),
            Action::Left | Action::Right
                if lab.protection.as_ref().is_some_and(|it| it.reading().is_some()) =>
            {
                UiCommand::Lab(LabCommand::TurnDial { is_up: *action == Action::Right })
            }
            Action::Left => return look_at(context, active, |viewed| viewed.saturating_sub(1)),
            Action::Right => return look_at(context, active, |viewed| viewed + 1),
            _ if self.scroll.handle(action) => UiCommand::Handled,
            Action::Enter => match account::on_enter(context, active) {
                Some(OnEnter::ReturnToPresent) => UiCommand::Lab(LabCommand::ReturnToPresent),
                Some(OnEnter::Skip) => UiCommand::Lab(LabCommand::Skip),
                Some(OnEnter::Apply) => UiCommand::Lab(LabCommand::ApplyProtection),
                Some(OnEnter::ReturnToStory) => UiCommand::ReturnToStory,
                None => {
                    self.scroll.handle(&Action::PageDown);
                    UiCommand::Handled
                }
            },
            Action::Answer(index)
                if account::comparison(lab).is_some_and(|it| *index < it.alternatives.len()) =>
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
                if account::is_secret(&active.session) =>
            {
                UiCommand::Handled
            }
            Action::RunAgain => UiCommand::Lab(LabCommand::RunAgain),
            Action::SaveRun => UiCommand::Lab(LabCommand::Save(Saved::Experiment)),
            Action::SaveReport => UiCommand::Lab(LabCommand::Save(Saved::Report)),
            Action::OpenLesson => account::lesson(context, active)
                .map_or(UiCommand::Handled, |it| UiCommand::Visit(it.to_owned())),
            Action::Why | Action::Describe | Action::Yaml => {
                let target = lab.plan().and_then(|plan| plan.target.as_ref());
                let about = target.or_else(|| lab.follower.account()?.focus.as_ref());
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
            paint::pane(context, &account::pane(context, active), &self.scroll, area, buffer, hits);
        }
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        Some(Content::Document(account::pane(context, context.active?).into_document(context)))
    }
}
