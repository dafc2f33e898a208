//! Somebody at the first terminal of a session, who sees what the app would show. Nothing is drawn.

use podlab_app::context::Context;
use podlab_app::context::Medium;
use podlab_app::guidance::task::{Next, Task};
use podlab_app::guidance::{shortcut, story_commands};
use podlab_app::locale::Locale;
use podlab_app::screen_name::ScreenName;
use podlab_app::screen_name::Sight;
use podlab_app::state::active_session::ActiveSession;
use podlab_app::state::command_line;
use podlab_app::state::lesson_list::LessonList;
use podlab_app::state::terminals::Terminals;
use podlab_app::symbols::{Glyphs, Symbols};
use podlab_app::target::Seen;
use podlab_engine::SimDuration;
use podlab_scenario::format::WAIT_FOR_STEP;
use podlab_scenario::step_scripts::{SCRIPT_TIME_MAX, is_busy};
use podlab_scenario::typed_solution::typed;
use podlab_scenario::words::not_available;
use podlab_scenario::{Command, Language, LessonAction};
use podlab_session::undo::Reach;
use podlab_session::{Session, editor, word_for_face};

const SLICE: SimDuration = SimDuration::from_millis(100);
/// A command that takes longer is interrupted, as in a solution.
const COMMAND_TIME_MAX: SimDuration = SimDuration::from_secs(120);
/// How long the learner reads the output of a command, unless in a hurry.
const READING_TIME: SimDuration = SimDuration::from_secs(6);
/// No step has so many commands.
const SUGGESTIONS_MAX: usize = 25;
/// More than a forecast takes.
const FORECAST_FRAMES: usize = 500;
/// One of these leaves a command, nano, a pager or vi.
const WAYS_OUT: [&str; 4] = ["\x03", "\x18", "q", "\x03:q!\r"];

pub(super) struct Learner {
    active: ActiveSession,
    locale: Locale,
    lessons: LessonList,
    pub(super) undos: usize,
}

impl Learner {
    pub(super) fn new(mut session: Session) -> Self {
        editor::choose_taught(&mut session);
        session.resize_terminal(0, 200, 24);

        let lessons = LessonList::open(Vec::new(), None).expect("there is no store to fail");
        let locale = Locale::new(Language::English);
        Self { active: ActiveSession::new(session), locale, lessons, undos: 0 }
    }

    pub(super) fn session(&self) -> &Session {
        &self.active.session
    }

    pub(super) fn take_over(&mut self, session: Session) {
        self.active = ActiveSession::new(session);
    }

    fn context(&self) -> Context<'_> {
        Context {
            symbols: Symbols { glyphs: Glyphs::Ascii, has_tints: false },
            locale: &self.locale,
            lesson_list: &self.lessons,
            active: Some(&self.active),
            class: None,
            front: ScreenName::Prompt,
            sight: Sight::default(),
            rows: 20,
            medium: Medium::Terminal,
        }
    }

    /// What stands below the task.
    pub(super) fn advice(&mut self) -> String {
        self.active.refresh();
        match Task::of(&self.context(), &Seen::default()).map(|task| task.next) {
            Some(Next::Unmet(text) | Next::Advice(text, ..)) => text,
            Some(Next::Nothing) | None => "nothing".to_owned(),
        }
    }

    pub(super) fn has_done(&self, step: usize) -> bool {
        self.session().lesson().current() > step
    }

    /// Answers and reads on up to the next open goal, and returns its step.
    pub(super) fn go_to_task(&mut self) -> Option<usize> {
        let session = &mut self.active.session;
        // Each step takes an answer and an enter at most.
        for _ in 0..2 * session.lesson().steps().len() {
            let lesson = session.lesson();
            let answer = lesson.shown_question().map(|it| lesson.answer_action(it.answer));
            let Some(action) = answer.or(lesson.next_action()) else { break };
            session.perform(action);
        }

        session.stay_at_step();
        self.wait_until(SCRIPT_TIME_MAX, &|it| !is_busy(it.session().lesson()));
        let lesson = self.session().lesson();
        lesson.step()?.goal.as_ref().map(|_| lesson.current())
    }

    pub(super) fn wait(&mut self, span: SimDuration) {
        self.wait_until(span, &|_| false);
    }

    pub(super) fn await_goal(&mut self, step: usize, limit: SimDuration) -> bool {
        self.wait_until(limit, &|it| it.has_done(step) || it.is_offered_undo());
        self.has_done(step)
    }

    fn wait_until(&mut self, limit: SimDuration, is_over: &dyn Fn(&Self) -> bool) {
        let end = self.session().present() + limit;
        while self.session().present() < end && !is_over(self) {
            self.active.session.run_for(SLICE);
            if let Some(reply) = word_for_face(self.session()).map(not_available) {
                self.active.session.reply_to_word(reply);
            }
        }
    }

    /// Does what an entry of a solution does.
    pub(super) fn perform(&mut self, line: &str) {
        match Command::parse(line) {
            Ok(Command::Wait(span)) => self.wait(span),
            Ok(Command::WaitGoal(span)) => {
                _ = self.await_goal(self.session().lesson().shown(), span)
            }
            _ if line.starts_with(WAIT_FOR_STEP) => {
                _ = self.await_goal(self.session().lesson().shown(), super::SOLVED_WITHIN)
            }
            Ok(Command::Answer(_) | Command::Next | Command::Hint) => {}
            Ok(Command::Write { name, text }) => {
                self.active.session.save_on_workstation(&name, &text)
            }
            _ => self.enter(&typed(&[line.to_owned()])),
        }
    }

    /// The file is mended afterwards, but the command is not run again.
    pub(super) fn perform_with_typo(
        &mut self,
        line: &str,
        file: &str,
        typo: &dyn Fn(&str) -> String,
    ) {
        let Some(right) = text_of(self.session(), file) else { return self.perform(line) };
        self.active.session.save_on_workstation(file, &typo(&right));
        self.perform(line);
        self.active.session.save_on_workstation(file, &right);
    }

    /// A person sees what a file holds already, whereas a solution would make its edit twice.
    pub(super) fn mend_files(&mut self, right: &Session) {
        for file in right.scenario().files().keys() {
            let (wanted, present) = (text_of(right, file), text_of(self.session(), file));
            if let Some((wanted, _)) = wanted.zip(present).filter(|(wanted, it)| wanted != it) {
                self.active.session.save_on_workstation(file, &wanted);
            }
        }
    }

    fn is_at_prompt(&self) -> bool {
        self.active.terminal().is_none_or(|it| it.is_free() || it.is_at_prompt_of_program())
    }

    /// An editor is left at once, and a command that does not end is interrupted.
    fn enter(&mut self, line: &str) {
        let is_paste = self.active.terminal().is_some_and(|it| it.modes().brackets_pastes);
        self.press(&if is_paste {
            format!("\x1b[200~{line}\x1b[201~\r")
        } else {
            format!("{line}\r")
        });

        let limit = if command_line::is_endless(line) { READING_TIME } else { COMMAND_TIME_MAX };
        self.wait_until(limit, &|it| it.is_at_prompt() || it.active.has_full_screen_program());
        for keys in WAYS_OUT {
            if !self.is_at_prompt() {
                self.press(keys);
                self.wait_until(SLICE * 10, &Self::is_at_prompt);
            }
        }
    }

    fn press(&mut self, keys: &str) {
        self.active.session.type_keys(0, keys.into());
        self.wait(SLICE);
    }

    /// Enters what the prompt suggests, until that ends or only repeats itself.
    pub(super) fn take_suggestions(&mut self, pause: SimDuration) {
        let mut taken: Vec<String> = Vec::new();
        while taken.len() < SUGGESTIONS_MAX
            && !self.is_offered_undo()
            && let Some(line) = story_commands::suggested(&self.context())
            && !taken.ends_with(&[line.clone(), line.clone()])
        {
            self.enter(&line);
            self.wait(pause);
            taken.push(line);
        }
        self.log_out();
    }

    pub(super) fn follow_hints(&mut self) {
        if !self.session().lesson().is_behind() {
            for _ in 0..self.session().lesson().hints_left() {
                self.active.session.perform(LessonAction::Hint);
            }
        }

        for line in self.unsuggested_answer() {
            self.enter(&line);
            self.wait(READING_TIME);
        }
        self.take_suggestions(READING_TIME);
    }

    /// The commands of the last hint, in a step whose prompt suggests nothing.
    fn unsuggested_answer(&self) -> Vec<String> {
        let (context, lesson) = (self.context(), self.session().lesson());
        let is_unaided = lesson.scenario().spec().is_unaided(lesson.shown());
        let step = lesson.steps().get(lesson.shown()).filter(|_| is_unaided);
        let hint = step.and_then(|step| step.hints.last());
        hint.map_or_else(Vec::new, |it| {
            story_commands::in_hint(&context.document(context.read(it)))
        })
    }

    /// A solution is written for the workstation.
    fn log_out(&mut self) {
        if self.active.terminal().is_some_and(|it| it.is_at_prompt_of_program()) {
            self.enter("exit");
        }
    }

    pub(super) fn is_offered_undo(&self) -> bool {
        shortcut::setback(&self.context()).is_some()
    }

    pub(super) fn undo_if_offered(&mut self) {
        // An author may recommend it too.
        let is_offered = self.is_offered_undo() || self.advice().contains("`undo`");
        let undo = shortcut::Travel::Undo(self.is_offered_undo().then_some(Reach::Setback));
        if is_offered && shortcut::travel(&mut self.active, undo, &self.locale).is_ok() {
            self.undos += 1;
            self.wait(READING_TIME);
            self.log_out();
        }
    }

    /// Returns whether the screen has offered it, and it has led to the goal.
    pub(super) fn skip_if_offered(&mut self) -> bool {
        let step = self.session().lesson().shown();
        self.active.refresh();
        self.wait(READING_TIME);
        for _ in 0..FORECAST_FRAMES {
            shortcut::look_ahead(&mut self.active);
        }

        if let Some(wait) = shortcut::wait(&self.context()) {
            shortcut::skip(&mut self.active, wait);
        }
        self.has_done(step)
    }
}

fn text_of(session: &Session, file: &str) -> Option<String> {
    String::from_utf8(session.cluster().workstation().read_file(file)?.to_vec()).ok()
}
