//! Opens what the teacher presents, keeps it when it is left, and goes on with it.

use std::sync::Arc;

use podlab_scenario::catalog;
use podlab_session::Session;
use podlab_session::attempt::AttemptStore;
use podlab_session::catch_up::catch_up;

use crate::catch_up::class::way_in_class;
use crate::class::Role;
use crate::class::demonstrations::Kept;
use crate::class::teacher::Teacher;
use crate::command::class::Exhibit;
use crate::model::App;
use crate::state::attempts::Opening;

/// For an app that teaches a class. Without a store, demonstrations end with the app.
pub fn keep_in(app: &mut App, store: Box<dyn AttemptStore>) {
    if let Some(teacher) = teacher_mut(app) {
        teacher.demonstrations.store = Some(store);
    }
}

fn teacher(app: &App) -> Option<&Teacher> {
    app.class.as_ref()?.teacher()
}

fn teacher_mut(app: &mut App) -> Option<&mut Teacher> {
    if let Role::Teacher(teacher) = &mut app.class.as_mut()?.role { Some(teacher) } else { None }
}

/// Whether the open session is one.
pub fn is_open(app: &App) -> bool {
    teacher(app).is_some_and(|teacher| teacher.demonstrations.is_open())
}

pub(crate) fn present(app: &mut App, exhibit: Exhibit) {
    let result = start(app, exhibit);
    app.notifier.show_error(result);
}

pub(crate) fn present_again(app: &mut App, lesson: &str) {
    let result = go_on(app, lesson).map(drop);
    app.notifier.show_error(result);
}

fn start(app: &mut App, exhibit: Exhibit) -> Result<(), String> {
    // A demonstration belongs to a class, which is not known before the server has answered.
    let teacher = teacher(app).filter(|teacher| !teacher.client.class.code.is_empty());
    let teacher = teacher.ok_or_else(|| app.locale.text("class-connecting"))?;
    let (scenario, way) = match exhibit {
        Exhibit::Lab => (app.lesson_list.find(catalog::LAB)?, None),
        Exhibit::Lesson { index, step } => {
            let Some(lesson) = teacher.client.lessons.get(index) else { return Ok(()) };
            let way = (step > 0).then(|| way_in_class(teacher, index, step)).transpose();
            (Arc::clone(lesson), way.map_err(|_| app.locale.text("class-no-way-to-step"))?)
        }
    };

    let mut session = app.new_session(&scenario).map_err(|error| error.to_string())?;
    if let Some(way) = way {
        catch_up(&mut session, &way);
    }
    teacher_mut(app).into_iter().for_each(Teacher::begin_presenting);
    app.attach_opened(session, Opening::New);

    Ok(())
}

/// Returns whether the lesson has a demonstration.
pub(crate) fn go_on(app: &mut App, lesson: &str) -> Result<bool, String> {
    if is_open(app) && app.session().is_some_and(|it| it.scenario().name() == lesson) {
        return Ok(true);
    }
    let Some(teacher) = teacher_mut(app) else { return Ok(false) };
    let kept = teacher.demonstrations.take(&teacher.client.class.code, lesson)?;
    let Some(kept) = kept else { return Ok(false) };
    teacher.begin_presenting();

    match kept {
        Kept::Stored(mut loading) => {
            loading.current = teacher.client.lessons.iter().find(|it| it.name() == lesson).cloned();
            app.begin_loading(*loading);
        }
        Kept::Parked(mut active) => {
            app.attach_opened(active.session.clone(), Opening::Continued);
            active.view.preferences = app.preferences;
            app.active = Some(*active);
        }
    }
    Ok(true)
}

/// A replay that is cancelled leaves nothing to present.
pub(crate) fn give_up(app: &mut App) {
    if teacher(app).is_some_and(Teacher::is_presenting) && !is_open(app) {
        app.leave();
    }
}

/// Returns whether a session that is being opened is a demonstration. If so, it is kept.
pub(crate) fn begin(app: &mut App, session: &Session, opening: Opening) -> bool {
    let is_own = !matches!(opening, Opening::Viewed(_));
    let Some(teacher) = teacher_mut(app).filter(|it| is_own && it.is_presenting()) else {
        return false;
    };
    teacher.demonstrations.begin(&teacher.client.class.code, session, opening);
    true
}

/// Returns the error if writing has begun to fail.
pub(crate) fn save(app: &mut App, wall_micros: u64) -> Option<String> {
    let Role::Teacher(teacher) = &mut app.class.as_mut()?.role else { return None };
    teacher.demonstrations.save(&app.active.as_ref()?.session, wall_micros)
}

pub(crate) fn save_error(app: &App) -> Option<&str> {
    teacher(app)?.demonstrations.save_error()
}

/// Returns the error if the last write fails.
pub(crate) fn close(app: &mut App) -> Option<String> {
    let Role::Teacher(teacher) = &mut app.class.as_mut()?.role else { return None };
    teacher.demonstrations.close(&app.active.as_ref()?.session)
}

/// Takes the closed session away, and keeps it if it is a demonstration.
pub(crate) fn park(app: &mut App) {
    if let Some((active, teacher)) = app.active.take().zip(teacher_mut(app)) {
        teacher.demonstrations.park(active);
    }
}
