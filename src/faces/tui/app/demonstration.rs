//! Opens what the teacher presents, keeps it when it is left, and goes on with it.

use std::sync::Arc;

use podlab_app::action::Exhibit;
use podlab_app::class::Role;
use podlab_app::class::catch_up::way_in_class;
use podlab_app::class::demonstrations::Kept;
use podlab_app::class::teacher::Teacher;
use podlab_app::state::attempts::Opening;
use podlab_scenario::catalog;
use podlab_session::Session;
use podlab_session::attempt::AttemptStore;
use podlab_session::catch_up::catch_up;

use super::ui::Ui;
use super::{App, lab};
use crate::screen::lab::FailureList;
use crate::screen::ui_command::UiCommand;

/// For an app that teaches a class. Without a store, demonstrations end with the app.
pub fn keep_in(app: &mut App, store: Box<dyn AttemptStore>) {
    if let Some(teacher) = teacher_mut(&mut app.ui) {
        teacher.demonstrations.store = Some(store);
    }
}

fn teacher(ui: &Ui) -> Option<&Teacher> {
    ui.class.as_ref()?.teacher()
}

fn teacher_mut(ui: &mut Ui) -> Option<&mut Teacher> {
    if let Role::Teacher(teacher) = &mut ui.class.as_mut()?.role { Some(teacher) } else { None }
}

/// Whether the open session is one.
pub(super) fn is_open(ui: &Ui) -> bool {
    teacher(ui).is_some_and(|teacher| teacher.demonstrations.is_open())
}

pub(super) fn present(ui: &mut Ui, exhibit: Exhibit) {
    let result = start(ui, exhibit);
    ui.notifier.show_error(result);
}

pub(super) fn present_again(ui: &mut Ui, lesson: &str) {
    let result = go_on(ui, lesson).map(drop);
    ui.notifier.show_error(result);
}

fn start(ui: &mut Ui, exhibit: Exhibit) -> Result<(), String> {
    // A demonstration belongs to a class, which is not known before the server has answered.
    let teacher = teacher(ui).filter(|teacher| !teacher.client.class.code.is_empty());
    let teacher = teacher.ok_or_else(|| ui.locale.text("class-connecting"))?;
    let (scenario, way) = match exhibit {
        Exhibit::Lab => (ui.lesson_list.find(catalog::LAB)?, None),
        Exhibit::Lesson { index, step } => {
            let Some(lesson) = teacher.client.lessons.get(index) else { return Ok(()) };
            let way = (step > 0).then(|| way_in_class(teacher, index, step)).transpose();
            (Arc::clone(lesson), way.map_err(|_| ui.locale.text("class-no-way-to-step"))?)
        }
    };

    let mut session = ui.new_session(&scenario).map_err(|error| error.to_string())?;
    if let Some(way) = way {
        catch_up(&mut session, &way);
    }
    teacher_mut(ui).into_iter().for_each(Teacher::begin_presenting);
    ui.attach(session, Opening::New);
    if exhibit == Exhibit::Lab && !super::dashboard::is_shown(ui) {
        ui.execute(FailureList::open(None));
    }
    Ok(())
}

/// Returns whether the lesson has a demonstration.
pub(super) fn go_on(ui: &mut Ui, lesson: &str) -> Result<bool, String> {
    if is_open(ui) && ui.session().is_some_and(|it| it.scenario().name() == lesson) {
        return Ok(true);
    }
    let Some(teacher) = teacher_mut(ui) else { return Ok(false) };
    let kept = teacher.demonstrations.take(&teacher.client.class.code, lesson)?;
    let Some(kept) = kept else { return Ok(false) };
    teacher.begin_presenting();

    match kept {
        Kept::Stored(mut loading) => {
            loading.current = teacher.client.lessons.iter().find(|it| it.name() == lesson).cloned();
            ui.begin_loading(*loading);
        }
        Kept::Parked(mut active) => {
            ui.attach(active.session.clone(), Opening::Continued);
            active.view_mut().preferences = ui.preferences;
            ui.active = Some(*active);
            lab::return_to_account(ui);
        }
    }
    Ok(true)
}

/// A replay that is cancelled leaves nothing to present.
pub(super) fn give_up(ui: &mut Ui) {
    if teacher(ui).is_some_and(Teacher::is_presenting) && !is_open(ui) {
        ui.execute(UiCommand::Leave);
    }
}

/// Returns whether a session that is being opened is a demonstration. If so, it is kept.
pub(super) fn begin(ui: &mut Ui, session: &Session, opening: Opening) -> bool {
    let is_own = !matches!(opening, Opening::Viewed(_));
    let Some(teacher) = teacher_mut(ui).filter(|it| is_own && it.is_presenting()) else {
        return false;
    };
    teacher.demonstrations.begin(&teacher.client.class.code, session, opening);
    true
}

/// Returns the error if writing has begun to fail.
pub(super) fn save(ui: &mut Ui, wall_micros: u64) -> Option<String> {
    let Role::Teacher(teacher) = &mut ui.class.as_mut()?.role else { return None };
    teacher.demonstrations.save(&ui.active.as_ref()?.session, wall_micros)
}

pub(super) fn save_error(ui: &Ui) -> Option<&str> {
    teacher(ui)?.demonstrations.save_error()
}

/// Returns the error if the last write fails.
pub(super) fn close(ui: &mut Ui) -> Option<String> {
    let Role::Teacher(teacher) = &mut ui.class.as_mut()?.role else { return None };
    teacher.demonstrations.close(&ui.active.as_ref()?.session)
}

/// Takes the closed session away, and keeps it if it is a demonstration.
pub(super) fn park(ui: &mut Ui) {
    if let Some((active, teacher)) = ui.active.take().zip(teacher_mut(ui)) {
        teacher.demonstrations.park(active);
    }
}
