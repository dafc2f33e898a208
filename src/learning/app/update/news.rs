//! Reacts to what has happened in the session: a word was called, a step has begun, a goal is
//! reached. It happens by time as well as by commands, so this runs after both.

use crate::state::lab::playback::Audience;
use podlab_scenario::staging::{FirstView, Staging};
use podlab_session::help;

use super::{actions, demonstration, experiment, lab, navigation, pages, words};
use crate::dashboard::{duration, narration};
use crate::model::App;
use crate::model::workspace::needs_shell;
use crate::screen_name::Focus;
use crate::secrets;
use crate::state::active_session::ActiveSession;
use crate::state::dashboard::Follower;
use crate::state::lab::Notice;
use crate::state::preferences::Steps;
use crate::symbols::Meaning;
use crate::tab::Tab;
use crate::view_name::View;

pub(super) fn follow(app: &mut App) {
    words::answer_all(app);
    if let Err(text) = experiment::follow(app) {
        app.notifier.show(text, Meaning::Bad);
    }
    let Some(active) = &mut app.active else { return };

    // A finished lesson can become a sandbox, and a rewind makes it a lesson again.
    if !app.workspace.is_for(active) {
        app.workspace.begin(active);
    }
    if !app.attempts.is_viewing {
        active.stored_commands.end_waiting(&mut active.session);
    }

    if active.is_running() {
        app.notifier.withdraw(&app.locale.text("said-still"));
    }
    pages::follow(app);
    follow_step(app);
    follow_lab(app);
    follow_narration(app);
    follow_exam(app);
    record(app);
}

fn follow_step(app: &mut App) {
    let Some(step) = app.session().map(|session| session.lesson().shown()) else { return };
    if !app.workspace.has_sheet() && app.known.step.replace(step) != Some(step) {
        show_first_view(app, step);
    }
    if app.preferences.steps == Steps::WaitForEnter {
        stay_at_step(app);
    }
}

/// A step never goes by itself. A lesson that was only opened keeps its empty journal.
fn stay_at_step(app: &mut App) {
    let Some(active) = app.active.as_mut().filter(|_| !app.attempts.is_viewing) else { return };
    let session = &mut active.session;
    let lesson = session.lesson();

    let is_story =
        lesson.assessment().is_none() && lesson.scenario().pages().is_none() && !lesson.is_timed();
    let has_goal = lesson.step().is_some_and(|step| step.goal.is_some()) && !lesson.is_behind();
    let is_playing = !session.is_in_the_past() && session.learner_inputs().next().is_some();
    if is_story && has_goal && is_playing {
        session.stay_at_step();
    }
}

/// A step begins with the view that its author has named, or else with the picture if the step
/// before had another. Where the story is a view, each step begins with that.
fn show_first_view(app: &mut App, step: usize) {
    let Some(session) = app.session().filter(|it| !it.is_in_the_past()) else { return };
    let view_of = |step: usize| Staging::of(session.scenario(), step)?.view;

    let view = match view_of(step) {
        _ if session.lesson().assessment().is_some() || session.lesson().is_sandbox() => return,
        _ if !app.space.has_side => View::Lesson,
        Some(FirstView::Cluster) if session.cluster().hall().is_some() => {
            return drop(navigation::show_tab(app, Tab::Cluster));
        }
        Some(FirstView::Cluster) => View::Lesson,
        Some(FirstView::Requests) => View::Load,
        Some(FirstView::Messages) => View::Trace,
        None if step.checked_sub(1).and_then(view_of).is_some() => View::Lesson,
        None => return,
    };
    if !app.workspace.has_screen_over_view() {
        navigation::show(app, view);
    }
}

fn follow_lab(app: &mut App) {
    let is_busy = app.context().is_in_program() || app.workspace.front().is_overlay();
    let Some(active) = &mut app.active else { return };
    match active.view.lab.take_notice() {
        Some(Notice::Skipped(span)) => {
            let text = app.locale.sentence("lab-skipped", &[("time", &duration(span))]);
            app.notifier.show(text, Meaning::Accent);
        }
        Some(Notice::Refused(error)) => {
            app.notifier
                .show(app.locale.sentence("lab-refused", &[("error", &error)]), Meaning::Warning);
        }
        None => {}
    }

    let is_checked = active.with_lab(|lab, session| {
        lab.follow(session);
        lab.take_new_check(session)
    });
    // The board of a challenge was asked for, so it opens in any view.
    if is_checked && !is_busy {
        lab::show_challenge(app);
    }

    // The variants of a scenario run only once somebody looks at its results.
    let shows_results = app.workspace.view() == View::Results;
    if let Some(active) = app.active.as_mut().filter(|_| shows_results) {
        active.with_fixes(|fixes, lab, session| fixes.ask_for_variants(lab, session, &app.locale));
    }
}

/// The clock and the selection follow the steps of a scenario.
fn follow_narration(app: &mut App) {
    let Some(active) = &mut app.active else { return };
    active.view.lab.playback.audience = app.preferences.audience;

    let is_playing = !app.attempts.is_viewing && !active.session.is_in_the_past();
    if is_playing && active.session.lesson().is_timed() {
        active.with_lab(|lab, session| {
            if app.preferences.audience != Audience::Script && !lab.is_playing_through() {
                session.stay_at_step();
            }
            lab.playback.follow_steps(session);
        });
    }

    let Some(position) = Follower::news(active) else { return };
    let target = actions::with_scene(app, |scene| {
        Some(scene.selection_of(&narration::target_at(position, scene)?))
    });
    app.in_session(|active| {
        let dashboard = &mut active.view.dashboard;
        dashboard.selection = target.flatten().or(dashboard.selection.take());
        dashboard.follower.note(position, dashboard.selection.clone());
    });
}

fn follow_exam(app: &mut App) {
    let Some(active) = &mut app.active else { return };
    let host = active.view.host;
    active.refresh();
    if active.session.lesson().assessment().is_none() {
        return;
    }

    let (has_moved, is_at_base) = (active.view.host != host, active.session.lesson().is_at_base());
    let (is_running, has_shell) =
        (secrets::running_assessment(&active.session).is_some(), needs_shell(active));
    // When an exam ends, its report takes the place of whatever is open.
    if std::mem::replace(&mut app.known.is_exam_running, is_running) && !is_running {
        app.workspace.return_to_story();
        navigation::show(app, View::Lesson);
    }
    if app.known.needed_shell.replace(has_shell).is_some_and(|before| before != has_shell) {
        app.workspace.set_focus(if has_shell { Focus::Shell } else { Focus::Cluster });
    }

    if has_moved {
        // Clients of the API server were talking to another cluster.
        app.host.close_connections();
        if is_at_base && app.workspace.view() != View::Lesson {
            navigation::show(app, View::Lesson);
        }
    }
}

/// Tells of progress, and saves it.
fn record(app: &mut App) {
    let is_own = !app.attempts.is_viewing;
    let is_demonstration = demonstration::is_open(app);
    let Some(ActiveSession { session, .. }) = &mut app.active else { return };

    // An input would end a look at the past, so it waits for the present.
    if is_own && !session.is_in_the_past() && std::mem::take(&mut app.known.has_asked_why) {
        help::note_why(session);
    }
    let is_progress = is_own && !is_demonstration && app.lesson_list.record(session.lesson());

    // A raised speed returns to the usual one, so that the next step is not missed.
    let has_more_to_read = app.notifier.report_progress(session, &app.workspace, &app.locale);
    if has_more_to_read && session.pace().speed() > app.start.speed {
        session.pace_mut().set_speed(app.start.speed);
    }
    app.notifier.report_limit(session, !is_own, &app.locale);

    if is_progress {
        app.save_progress();
    }
    app.save_attempt(0);
}
