//! Keeps the app in step with its class: sends what happens here, and follows what the server says.

use podlab_classroom::answers::{self, Effect, Hindrance};
use podlab_classroom::attempt_copy::{AttemptCopy, Update};
use podlab_classroom::failures::{self, Deed, Intervention};
use podlab_classroom::protocol::{AttemptId, Instruction};
use podlab_classroom::seat_client::SeatClient;
use podlab_classroom::teacher_client::TeacherClient;
use podlab_engine::SimDuration;
use podlab_scenario::catch_up::CatchUp;
use podlab_scenario::step_scripts::SCRIPT_TIME_MAX;
use podlab_scenario::waiver;
use podlab_session::teacher::Author;
use podlab_session::{Fault, Session};

use super::{news, time};
use crate::class::{ClassLink, Role, SaveSeat, measurement};
use crate::model::App;
use crate::pane::room_answers::fault_name;
use crate::state::attempts::Opening;
use crate::state::lab::Lab;
use crate::state::time_command::TimeCommand;
use crate::symbols::Meaning;

pub(crate) fn enter(app: &mut App, link: ClassLink) {
    app.class = Some(link);
    app.workspace.truncate(1);
    app.renew_home();
    sync(app, 0);
}

pub(crate) fn sync(app: &mut App, wall_micros: u64) {
    let Some(class) = &mut app.class else { return };

    // The session is recorded first, because an update may replace it.
    let session = app.active.as_ref().map(|active| &active.session);
    let has_recorded = class.record(session, wall_micros);
    app.is_dirty |= class.advance_timer(wall_micros);
    let has_news = class.receive();
    app.is_dirty |= has_news || class.loading_percent.take().is_some();

    if let Some(course) = class.course().filter(|it| !std::ptr::eq(*it, app.lesson_list.course())) {
        let lessons = std::mem::take(&mut app.lesson_list.scenarios);
        app.lesson_list.open_course(course, lessons);
    }
    // Without a session's clock, the note of an order would cover the teacher's keys for good.
    if session.is_none() && app.notifier.shown().is_some_and(|it| it.meaning == Meaning::Good) {
        app.notifier.tick(wall_micros);
        app.is_dirty |= app.notifier.shown().is_none();
    }

    // Whatever a seat has done to a session that it only watches is undone.
    if class.why_only_watching().is_some()
        && class.is_on_own_copy(session)
        && let Some(attempt) = class.attempt()
    {
        attempt.show_again();
    }

    if let Some(attempt) = class.attempt()
        && let Some(update) = attempt.update()
    {
        let id = attempt.id();
        apply_update(app, id, update);
    }
    // Each time, since the session may be a new one.
    let author = if link(app).teacher().is_some() { Author::Teacher } else { Author::Learner };
    if link(app).attempt().is_some_and(|attempt| attempt.is_playing())
        && let Some(session) = app.session_mut()
    {
        session.set_author(author);
    }

    if let Role::Teacher(teacher) = &mut link(app).role
        && teacher.follow_renumbering()
    {
        app.notifier.show(app.locale.text("class-fell-back"), Meaning::Warning);
    }

    while let Some(instruction) = link(app).attempt().and_then(AttemptCopy::take_instruction) {
        follow_instruction(app, instruction);
        record_now(app);
    }
    while let Some(intervention) = next_intervention(app) {
        match &intervention {
            Intervention::CatchUp { way, .. } => catch_up(app, way),
            Intervention::Lab(deed) => obey(app, deed),
        }
        record_now(app);
    }

    if let Some(class) = &mut app.class {
        if let Some(active) = &app.active {
            class.tell_of(active);
        }
        let session = app.active.as_mut().map(|active| &mut active.session);
        class.send(session, has_recorded || has_news, wall_micros);
    }
}

/// Each waits until the failure before it has taken effect, which it does not while time is paused.
/// The way to a later step lets that time pass.
fn next_intervention(app: &mut App) -> Option<Intervention> {
    let attempt = app.class.as_mut()?.attempt()?;
    failures::pending(attempt).next()?;

    if let Some((at, active)) = answers::started_at(attempt).zip(app.active.as_mut()) {
        let is_urgent =
            failures::pending(attempt).any(|deed| matches!(deed, Intervention::CatchUp { .. }));
        let (lab, session) = (&mut active.view.lab, &mut active.session);
        while session.present() < at + SCRIPT_TIME_MAX
            && measurement::is_starting(&lab.live, at, session.present())
        {
            if !is_urgent {
                // A seat whose clock stands still would upload no answer.
                if failures::hold(attempt) {
                    session.run_for(SimDuration::from_micros(1));
                }
                return None;
            }
            session.run_for(measurement::START_TIME);
            lab.follow(session);
        }
    }
    failures::take(attempt)
}

fn link(app: &mut App) -> &mut ClassLink {
    app.class.as_mut().expect("the app is in a class")
}

fn apply_update(app: &mut App, id: AttemptId, update: Update) {
    app.is_dirty = true;

    match update {
        Update::Loading(percent) => link(app).loading_percent = Some(percent),
        Update::Damaged(error) => {
            let text = app.locale.with("class-damaged", &[("error", error.into())]);
            app.notifier.show(text, Meaning::Bad);
        }
        Update::Texts(scenario) => {
            if let Some(session) = app.session_mut() {
                session.set_texts(scenario);
                app.attempts.rewrite();
            }
        }
        Update::Play(session) => play(app, id, *session),
        Update::Show(session) => follow(app, id, *session),
    }
}

/// Takes over a session, to be played here.
fn play(app: &mut App, id: AttemptId, mut session: Session) {
    link(app).begin_playing(id);
    let secret = link(app).seat().map(|seat| seat.client.secret().to_owned());
    app.attempts.class_attempt = secret.map(|secret| format!("{secret} {}", id.number));
    // The clients that had requests open in the replayed session are gone.
    session.cancel_all_requests();
    session.pace_mut().resume();
    app.attach_opened(session, Opening::Continued);

    if link(app).attempt().is_some_and(AttemptCopy::take_dropped_input) {
        app.notifier.show(app.locale.text("class-input-dropped"), Meaning::Warning);
    }
}

/// Shows the latest state of a session that another client plays.
fn follow(app: &mut App, id: AttemptId, mut session: Session) {
    // A teacher who tries something on a copy is not interrupted by news of the original.
    let is_same_attempt = link(app).shows(id);
    let teachers_link = app.class.as_ref().filter(|link| link.teacher().is_some());
    if is_same_attempt && teachers_link.is_some_and(|link| link.is_on_own_copy(app.session())) {
        return;
    }

    link(app).begin_following(id, &session);
    session.pace_mut().pause();

    match app.active.as_mut().filter(|_| is_same_attempt) {
        Some(active) => active.replace(session),
        None => app.attach_opened(session, Opening::Viewed(None)),
    }
    app.attempts.is_viewing = true;
}

/// The server has to learn of the effect of a teacher's order and of its end together.
fn record_now(app: &mut App) {
    if let Some(class) = &mut app.class {
        class.record_now(app.active.as_ref().map(|active| &active.session));
    }
}

fn catch_up(app: &mut App, way: &CatchUp) {
    let session = app.session_mut().expect("orders go to a session that is played");
    if podlab_session::catch_up::release_step(session, way) {
        return app.notifier.show(app.locale.text("class-went-on"), Meaning::Accent);
    }

    let mut session = session.clone();
    if podlab_session::catch_up::catch_up(&mut session, way) {
        // What the screens remember is of a history that is gone.
        app.attach_opened(session, Opening::Continued);
        news::follow(app);
        let text = app.locale.with("class-caught-up", &[("step", (way.step() + 1).into())]);
        app.notifier.show(text, Meaning::Warning);
    }
}

fn obey(app: &mut App, deed: &Deed) {
    let active = app.active.as_mut().expect("failures go to a session that is played");
    let at = active.with_lab(Lab::expect_order);
    let (effect, text) = active.with_lab(|lab, session| lab.obey(session, deed, &app.locale));
    if let Some(attempt) = link(app).attempt() {
        answers::answer_intervention(attempt, at, effect);
    }

    if let Some(text) = text {
        news::follow(app);
        app.notifier.show(text, Meaning::Warning);
    }
}

fn follow_instruction(app: &mut App, instruction: Instruction) {
    let text = match instruction {
        Instruction::Fault(fault) => inject(app, fault),
        Instruction::RestartStep => Some(restart_step(app)),
    };
    if let Some(text) = text {
        news::follow(app);
        app.notifier.show(text, Meaning::Warning);
    }
}

/// Returns what to tell the learner, unless this seat's cluster lacks the target.
fn inject(app: &mut App, fault: Fault) -> Option<String> {
    let active = app.active.as_mut().expect("instructions go to a session that is played");
    let at = active.with_lab(Lab::expect_order);
    let is_waived = waiver::is_granted_by(&fault, active.session.scenario());
    let id = if is_waived { "class-fault-excused" } else { "class-fault" };
    let text = app.locale.with(id, &[("fault", fault_name(&fault, &app.locale).into())]);

    let success = if waiver::is_repair(&fault) { Effect::Repaired } else { Effect::Happened(None) };
    let is_done = active.session.teachers_fault(fault).is_ok();
    let effect = if is_done { success } else { Effect::Impossible(Hindrance::NoTarget) };
    answers::answer_instruction(link(app).attempt()?, at, effect);
    is_done.then_some(text)
}

fn restart_step(app: &mut App) -> String {
    let session = app.session_mut().expect("instructions go to a session that is played");
    let lesson = session.present_lesson();
    let begun = lesson.steps().iter().take(lesson.current() + 1);
    let began_at = begun.filter_map(|step| step.began_at).next_back();

    // Inputs of that very instant stay, so the step before remains done.
    session.run_for(SimDuration::from_micros(1));
    session.look_at(began_at.unwrap_or(session.arrived_at()));
    time::change(app, &TimeCommand::Rewind);
    app.locale.text("class-set-back")
}

impl App {
    pub fn join_class(&mut self, client: SeatClient, save: SaveSeat) {
        enter(self, ClassLink::of_seat(client, save));
    }

    pub fn teach_class(&mut self, client: TeacherClient) {
        enter(self, ClassLink::of_teacher(client));
    }

    /// Records the session, takes the server's answers, follows them, and sends what is due.
    pub fn sync_class(&mut self, wall_micros: u64) {
        sync(self, wall_micros);
    }

    /// Whether this is a seat with inputs that the server has not got yet.
    #[must_use]
    pub fn has_unsent_inputs(&self) -> bool {
        self.class.as_ref().and_then(ClassLink::seat).is_some_and(|seat| seat.has_unsent_inputs())
    }
}
