//! Keeps the app in step with its class: sends what happens here, and follows what the server says.

use podlab_app::action::{ClassCommand, TimeCommand};
use podlab_app::class::room_answers::fault_name;
use podlab_app::class::{ClassLink, Role};
use podlab_app::key::{KeyCode, KeyEvent};
use podlab_app::lab::state::Lab;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::attempts::Opening;
use podlab_app::state::preferences::Keyboard;
use podlab_app::symbols::Meaning;
use podlab_classroom::answers::{self, Effect, Hindrance};
use podlab_classroom::attempt_copy::{AttemptCopy, Update};
use podlab_classroom::failures::{self, Deed, Intervention};
use podlab_classroom::protocol::{AttemptId, Instruction};
use podlab_engine::SimDuration;
use podlab_scenario::catch_up::CatchUp;
use podlab_scenario::waiver;
use podlab_session::teacher::Author;
use podlab_session::{Fault, Session};

use super::ui::Ui;
use crate::screen::ui_command::UiCommand;

pub(super) fn enter(ui: &mut Ui, link: ClassLink) {
    ui.class = Some(link);
    ui.stack.truncate(1);
    ui.renew_home();
    sync(ui, 0);
}

pub(super) fn sync(ui: &mut Ui, wall_micros: u64) {
    let Some(class) = &mut ui.class else { return };

    // The session is recorded first, because an update may replace it.
    let session = ui.active.as_ref().map(|active| &active.session);
    let has_recorded = class.record(session, wall_micros);
    ui.is_dirty |= class.advance_timer(wall_micros);
    let has_news = class.receive();
    ui.is_dirty |= has_news || class.loading_percent.take().is_some();

    if let Some(course) = class.course().filter(|it| !std::ptr::eq(*it, ui.lesson_list.course())) {
        let lessons = std::mem::take(&mut ui.lesson_list.scenarios);
        ui.lesson_list.open_course(course, lessons);
    }
    // Without a session's clock, the note of an order would cover the teacher's keys for good.
    if session.is_none() && ui.notifier.shown().is_some_and(|it| it.meaning == Meaning::Good) {
        ui.notifier.tick(wall_micros);
        ui.is_dirty |= ui.notifier.shown().is_none();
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
        apply_update(ui, id, update);
    }
    // Each time, since the session may be a new one.
    let author = if link(ui).teacher().is_some() { Author::Teacher } else { Author::Learner };
    if link(ui).attempt().is_some_and(|attempt| attempt.is_playing())
        && let Some(session) = ui.session_mut()
    {
        session.set_author(author);
    }

    if let Role::Teacher(teacher) = &mut link(ui).role
        && teacher.follow_renumbering()
    {
        ui.notifier.show(ui.locale.text("class-fell-back"), Meaning::Warning);
    }

    while let Some(instruction) = link(ui).attempt().and_then(AttemptCopy::take_instruction) {
        follow_instruction(ui, instruction);
        record_now(ui);
    }
    while let Some(intervention) = link(ui).attempt().and_then(failures::take) {
        match &intervention {
            Intervention::CatchUp { way, .. } => catch_up(ui, way),
            Intervention::Lab(deed) => obey(ui, deed),
        }
        record_now(ui);
    }

    if let Some(class) = &mut ui.class {
        if let Some(active) = &ui.active {
            class.tell_of(active);
        }
        let session = ui.active.as_mut().map(|active| &mut active.session);
        class.send(session, has_recorded || has_news, wall_micros);
    }
}

/// Returns whether the key was for the class.
pub(super) fn take_key(ui: &mut Ui, key: &KeyEvent) -> bool {
    let Some(class) = &mut ui.class else { return false };

    // The teacher's screen hides the app, so no key may reach that.
    if let Role::Seat(seat) = &mut class.role
        && seat.shared_screen().is_some()
    {
        seat.hides_screen = key.code == KeyCode::Esc || key.modifiers.ctrl;
        return true;
    }

    // nano saves with this key.
    let is_in_program = ui.context(ui.stack.front().name()).is_in_program();
    let is_for_menu = key.code == KeyCode::Char('o') && key.modifiers.ctrl && !is_in_program;
    if is_for_menu {
        let is_open = ui.stack.front().name().is_menu();
        ui.execute(if is_open { UiCommand::Close } else { UiCommand::Class(ClassCommand::Menu) });
    }
    is_for_menu
}

/// Whether this is a seat whose own screens are hidden by the one that the teacher shares.
pub(super) fn is_covered(ui: &Ui) -> bool {
    ui.class.as_ref().and_then(ClassLink::seat).is_some_and(|seat| seat.shared_screen().is_some())
}

/// Whether this is a seat that only watches, and so takes no input. If so, the learner is told.
pub(super) fn refuses_input(ui: &mut Ui) -> bool {
    let refusal = ui.class.as_ref().and_then(ClassLink::why_only_watching);
    if let Some(id) = refusal {
        ui.notifier.show(ui.locale.text(id), Meaning::Warning);
    }
    refusal.is_some()
}

fn link(ui: &mut Ui) -> &mut ClassLink {
    ui.class.as_mut().expect("the app is in a class")
}

fn apply_update(ui: &mut Ui, id: AttemptId, update: Update) {
    ui.is_dirty = true;

    match update {
        Update::Loading(percent) => link(ui).loading_percent = Some(percent),
        Update::Damaged(error) => {
            let text = ui.locale.with("class-damaged", &[("error", error.into())]);
            ui.notifier.show(text, Meaning::Bad);
        }
        Update::Texts(scenario) => {
            if let Some(session) = ui.session_mut() {
                session.set_texts(scenario);
                ui.attempts.rewrite();
            }
        }
        Update::Play(session) => play(ui, id, *session),
        Update::Show(session) => follow(ui, id, *session),
    }
}

/// Takes over a session, to be played here.
fn play(ui: &mut Ui, id: AttemptId, mut session: Session) {
    link(ui).begin_playing(id);
    let secret = link(ui).seat().map(|seat| seat.client.secret().to_owned());
    ui.attempts.class_attempt = secret.map(|secret| format!("{secret} {}", id.number));
    // The clients that had requests open in the replayed session are gone.
    session.cancel_all_requests();
    session.pace_mut().resume();
    ui.attach(session, Opening::Continued);

    if link(ui).attempt().is_some_and(AttemptCopy::take_dropped_input) {
        ui.notifier.show(ui.locale.text("class-input-dropped"), Meaning::Warning);
    }
}

/// Shows the latest state of a session that another client plays.
fn follow(ui: &mut Ui, id: AttemptId, mut session: Session) {
    // A teacher who tries something on a copy is not interrupted by news of the original.
    let is_same_attempt = link(ui).shows(id);
    let teachers_link = ui.class.as_ref().filter(|link| link.teacher().is_some());
    if is_same_attempt && teachers_link.is_some_and(|link| link.is_on_own_copy(ui.session())) {
        return;
    }

    link(ui).begin_following(id, &session);
    session.pace_mut().pause();
    let command_before = ui.latest_command();
    match ui.active.as_mut().filter(|_| is_same_attempt) {
        Some(active) => active.replace(session),
        None => ui.attach(session, Opening::Viewed(None)),
    }
    ui.attempts.is_viewing = true;

    // The onlooker sees commands as the one who types them does.
    let is_at_story = matches!(ui.stack.front().name(), ScreenName::Lesson | ScreenName::Tasks);
    let has_run_more = ui.latest_command() != command_before;
    if has_run_more && is_at_story && ui.preferences.keyboard == Keyboard::Script {
        ui.stack.open_prompt("");
    }
}

/// The server has to learn of the effect of a teacher's order and of its end together.
fn record_now(ui: &mut Ui) {
    if let Some(class) = &mut ui.class {
        class.record_now(ui.active.as_ref().map(|active| &active.session));
    }
}

fn catch_up(ui: &mut Ui, way: &CatchUp) {
    let mut session = ui.session().expect("orders go to a session that is played").clone();
    if podlab_session::catch_up::catch_up(&mut session, way) {
        // What the screens remember is of a history that is gone.
        ui.attach(session, Opening::Continued);
        ui.settle();
        let text = ui.locale.with("class-caught-up", &[("step", (way.step() + 1).into())]);
        ui.notifier.show(text, Meaning::Warning);
    }
}

fn obey(ui: &mut Ui, deed: &Deed) {
    let active = ui.active.as_mut().expect("failures go to a session that is played");
    let at = active.with_lab(Lab::expect_order);
    let (effect, text) = active.with_lab(|lab, session| lab.obey(session, deed, &ui.locale));
    if let Some(attempt) = link(ui).attempt() {
        answers::answer_intervention(attempt, at, effect);
    }

    if let Some(text) = text {
        ui.settle();
        ui.notifier.show(text, Meaning::Warning);
    }
}

fn follow_instruction(ui: &mut Ui, instruction: Instruction) {
    let text = match instruction {
        Instruction::Fault(fault) => inject(ui, fault),
        Instruction::RestartStep => Some(restart_step(ui)),
    };
    if let Some(text) = text {
        ui.settle();
        ui.notifier.show(text, Meaning::Warning);
    }
}

/// Returns what to tell the learner, unless this seat's cluster lacks the target.
fn inject(ui: &mut Ui, fault: Fault) -> Option<String> {
    let active = ui.active.as_mut().expect("instructions go to a session that is played");
    let at = active.with_lab(Lab::expect_order);
    let is_waived = waiver::is_granted_by(&fault, active.session.scenario());
    let id = if is_waived { "class-fault-excused" } else { "class-fault" };
    let text = ui.locale.with(id, &[("fault", fault_name(&fault, &ui.locale).into())]);

    let success = if waiver::is_repair(&fault) { Effect::Repaired } else { Effect::Happened(None) };
    let is_done = active.session.teachers_fault(fault).is_ok();
    let effect = if is_done { success } else { Effect::Impossible(Hindrance::NoTarget) };
    answers::answer_instruction(link(ui).attempt()?, at, effect);
    is_done.then_some(text)
}

fn restart_step(ui: &mut Ui) -> String {
    let session = ui.session_mut().expect("instructions go to a session that is played");
    let lesson = session.present_lesson();
    let begun = lesson.steps().iter().take(lesson.current() + 1);
    let began_at = begun.filter_map(|step| step.began_at).next_back();

    // Inputs of that very instant stay, so the step before remains done.
    session.run_for(SimDuration::from_micros(1));
    session.look_at(began_at.unwrap_or(session.arrived_at()));
    ui.execute(UiCommand::Time(TimeCommand::Rewind));
    ui.locale.text("class-set-back")
}
