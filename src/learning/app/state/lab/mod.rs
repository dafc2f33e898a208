//! What the app keeps for the lab beside a session, and what the learner can ask of it.

pub mod board_view;
pub mod dial;
pub mod draft;
pub mod file_fix;
pub mod fix_tests;
pub mod playback;
pub mod repairs;
mod skip;
pub mod survival;

use std::sync::Arc;

use podlab_classroom::answers::{Effect, Hindrance};
use podlab_classroom::failures::Deed;
use podlab_cluster::{Fault, Input};
use podlab_engine::{SimDuration, SimTime};
use podlab_lab::{Comparison, Coverage, LabError, LiveRun, Programme, Review, variant};
use podlab_scenario::experiment::{has_results, is_stepless};
use podlab_scenario::failure::{
    self, Failure, Plan, PlanError, Progress, Protection, Script, Starter,
};
use podlab_scenario::step_scripts::is_busy;
use podlab_scenario::{GoalState, LessonAction, Run, SolutionState, pause, waiver};
use podlab_session::{Session, teacher};

use crate::background::{Task, Work};
use crate::locale::Locale;
use crate::outcome::words;
use crate::shared::Shared;
use board_view::{BoardCommand, BoardView};
use dial::Dial;
use draft::Draft;
use file_fix::FileFixes;
use fix_tests::FixTests;
use playback::Playback;
use repairs::{NextFailure, Repairs};
use skip::Skip;
use survival::Survival;

/// So much is simulated between two frames while skipping or comparing: some milliseconds of work.
pub(crate) const SIGNALS_PER_FRAME: u64 = 2_000;

const SCRIPT_STEP: SimDuration = SimDuration::from_millis(20);
const SCRIPT_WAIT_MAX: SimDuration = SimDuration::from_millis(500);

#[derive(Default)]
pub struct Lab {
    /// The one observer of the session's cluster.
    pub live: LiveRun,
    /// Waits for the replays that separate overlapping actions.
    review: Option<Task<Review>>,
    pub fix_tests: FixTests,
    pub survival: Option<Survival>,
    pub file_fixes: FileFixes,
    /// Whether the timeline is of interest now. That of a lesson is only during some steps.
    shows_timeline: bool,

    /// The protection whose change is shown.
    pub protection: Option<Dial>,
    /// Whether the end of the programme has been shown.
    has_ended: bool,
    pub playback: Playback,
    pub draft: Draft,
    pub board: BoardView,
    pub(crate) repairs: Repairs,
    skip: Option<Skip>,
    /// When the repairs and the fix began that are being skipped.
    skipped_from: Option<SimTime>,
    notice: Option<Notice>,
}

/// Something that the user has to be told once.
pub enum Notice {
    /// This much time has passed at once, before a failure was injected.
    Skipped(SimDuration),
    /// The failure could not be injected, for this reason.
    Refused(String),
}

impl Work for Review {
    fn advance(&mut self) -> bool {
        Self::advance(self, SIGNALS_PER_FRAME)
    }
}

/// What the clock does at the pauses of a narrated scenario.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Pauses {
    Kept,
    /// The cluster runs on, and the step waits.
    Ignored,
    /// The step runs, unless it has a question or an answer to read.
    Passed,
}

#[derive(Clone, Debug, PartialEq)]
pub enum LabCommand {
    /// Causes a failure in the cluster as it is.
    Break(Shared<Plan>),
    RepairAndBreak(Shared<NextFailure>),

    Board(BoardCommand),
    Repair(Shared<Plan>),
    /// Runs a script that is not a failure, such as one that scales a workload.
    Run(Script),
    /// Makes the spare node with this name join the cluster.
    AddNode(String),
    Skip,
    /// Skips ahead to the next event that is recorded.
    SkipToEvent,
    /// Ends the look at a moment, which has paused time.
    ReturnToPresent,
    /// Shows the change of the protection with this index, or hides it again.
    ShowProtection(usize),
    /// Chooses it by a typed line, with another value or with its own.
    SetProtection {
        index: usize,
        value: Option<u32>,
    },
    TurnDial {
        is_up: bool,
    },
    /// A cure repairs the failure. With any other protection, the failure is run again.
    ApplyProtection,
    RunAgain,
}

impl Lab {
    /// To be called whenever the session has changed.
    pub fn follow(&mut self, session: &Session) {
        let coverage = coverage(session);
        self.shows_timeline = coverage == Coverage::Timeline;
        // A rewind makes the running review useless, and its thread would keep the replays locked.
        if self.live.is_rewound(session) && !session.is_in_the_past() {
            self.review = None;
        }
        self.live.follow(session, coverage);
    }

    /// The lab for a new run of the experiment. That of a changed file hurries to its result.
    #[must_use]
    pub fn for_next_run(&self, new: &Session) -> Self {
        let is_changed = self.programme().is_some_and(|it| it.scenario.text != new.scenario().text);
        let ended = self.programme().filter(|it| it.whole.is_some()).cloned().map(Arc::new);
        // An author seldom watches the first run to its end, and still wants the comparison.
        let completed = || {
            let scenario = Arc::clone(&self.programme().filter(|_| is_changed)?.scenario);
            let run = Run::open(scenario, new.cluster().seed().0).expect("it is being played");
            Some(Arc::new(Programme::finished(run)))
        };
        let last_run = ended.or(self.draft.last_run.clone()).or_else(completed);
        let draft = Draft { last_run, ..Draft::default() };
        let mut lab =
            Self { draft, skip: is_changed.then_some(Skip::WholeProgramme), ..Self::default() };
        lab.follow(new);
        lab
    }

    /// Whether the timeline has come to its end since the last call.
    pub fn take_ending(&mut self, session: &Session) -> bool {
        let is_over = self.timeline().is_some_and(Programme::is_over)
            && !self.playback.is_before_ending(session);
        !std::mem::replace(&mut self.has_ended, is_over) && is_over
    }

    /// Only in an experiment without steps, where it takes the place of the story.
    #[must_use]
    pub fn programme(&self) -> Option<&Programme> {
        self.timeline().filter(|it| is_stepless(&it.scenario))
    }

    /// The results of the timeline, also in a lesson.
    #[must_use]
    pub fn timeline(&self) -> Option<&Programme> {
        self.live.timeline().filter(|_| self.shows_timeline)
    }

    /// The latest failure that the user has injected.
    #[must_use]
    pub fn plan(&self) -> Option<&Arc<Plan>> {
        self.live.runs().last_plan()
    }

    /// The plan that undoes the present failure.
    #[must_use]
    pub fn undoable(&self) -> Option<&Arc<Plan>> {
        let plan = self.plan()?;
        self.live.broken().rfind(|broken| broken.is_like(plan))
    }

    #[must_use]
    pub fn chosen_protection(&self) -> Option<&Protection> {
        self.protection.as_ref().map(|dial| &dial.protection)
    }

    /// The tests of the latest failure's fixes, once they have started.
    #[must_use]
    pub fn comparison(&self) -> Option<&Comparison> {
        self.fix_tests.comparison(&self.live)
    }

    fn dial(&self, index: usize) -> Option<Dial> {
        let plan = self.plan()?;
        let protection = match self.comparison() {
            Some(comparison) => &comparison.alternatives.get(index)?.protection,
            None => plan.failure.protections.get(index)?,
        };
        Some(Dial::new(index, protection, plan))
    }

    /// The last run again, with the chosen protection unless that is another number of masters.
    fn again(&self, session: &Session, protection: Option<&Protection>) -> Option<NextFailure> {
        let plan = self.plan()?;
        Some(NextFailure {
            repeat: self.live.to_repeat(session.cluster()),
            protection: protection.filter(|it| it.masters.is_none()).cloned().map(Box::new),
            ..NextFailure::named(&plan.failure.name, variant::target_to_repeat(plan))
        })
    }

    /// A new session with the application of the last run and this many masters, and its lab, which
    /// runs that failure again.
    ///
    /// # Errors
    /// When the cluster cannot be built like that.
    pub fn with_masters(
        &self,
        session: &Session,
        masters: u32,
    ) -> Result<Option<(Session, Self)>, LabError> {
        let runs = self.live.runs();
        let Some((before, next)) = runs.before_last().zip(self.again(session, None)) else {
            return Ok(None);
        };
        let scenario = variant::with_masters(session.scenario(), before, masters)?;
        let new = Session::open(scenario, before.seed().0);
        let mut new = new.map_err(|error| LabError::Refused(error.to_string()))?;
        new.pace_mut().set_speed(session.pace().speed());

        let mut lab = Self { live: LiveRun::after(runs.clone()), ..Self::default() };
        lab.execute(&mut new, LabCommand::RepairAndBreak(Shared::new(next)));
        Ok(Some((new, lab)))
    }

    /// Whether it repairs the cluster and applies a fix, before it injects a failure again.
    pub(crate) fn is_repairing(&self) -> bool {
        self.repairs.is_under_way()
    }

    pub fn take_notice(&mut self) -> Option<Notice> {
        self.notice.take()
    }

    /// Stops skipping and repairing, because the history has been rewound.
    pub(crate) fn cancel(&mut self) {
        (self.skip, self.repairs, self.protection) = (None, Repairs::default(), None);
        self.skipped_from = None;
    }

    /// Whether a check of the challenge has been asked for since the last call.
    pub fn take_new_check(&mut self, session: &Session) -> bool {
        self.board.take_announcement(session)
    }

    pub fn execute(&mut self, session: &mut Session, command: LabCommand) {
        match command {
            LabCommand::Board(command) => self.board.execute(session, command),
            LabCommand::Break(plan) => {
                self.repairs = Repairs::default();
                self.cause(session, &plan);
            }
            LabCommand::RepairAndBreak(next) => {
                session.look_at_present();
                self.repairs = Repairs::before(Arc::unwrap_or_clone(next.0), &self.live, session);
                self.protection = None;
                self.skipped_from = Some(session.present());
                self.skip = Some(Skip::Repairs);
            }

            LabCommand::Repair(plan) => {
                session.look_at_present();
                self.repairs = Repairs::default();
                self.run_briefly(session, self.live.to_repair(&plan, session.cluster()));
            }
            LabCommand::Run(script) => {
                self.repairs = Repairs::default();
                self.run_briefly(session, script);
            }
            LabCommand::AddNode(node) => {
                self.expect_order(session);
                session.submit(Input::Fault(Fault::NodeUp { node }));
                session.pace_mut().resume();
                self.follow(session);
                self.advance(session, SCRIPT_STEP, Pauses::Ignored);
            }
            LabCommand::Skip => self.skip_to_news(session),
            LabCommand::SkipToEvent => self.skip_to_event(session),
            LabCommand::ShowProtection(index) => {
                let was_shown = self.protection.as_ref().is_some_and(|it| it.index == index);
                self.protection = self.dial(index).filter(|_| !was_shown);
            }
            LabCommand::SetProtection { index, value } => {
                self.protection = self
                    .dial(index)
                    .and_then(|mut dial| value.is_none_or(|it| dial.set(it)).then_some(dial));
            }
            LabCommand::TurnDial { is_up } => {
                self.protection.iter_mut().for_each(|it| it.turn(is_up))
            }
            LabCommand::ApplyProtection => match self.plan().zip(self.chosen_protection()) {
                Some((plan, cure)) if cure.after.is_some() => {
                    self.start(session, Script::to_cure(plan, &cure.run))
                }
                Some(_) => self.run_again(session, self.chosen_protection().cloned().as_ref()),
                None => {}
            },
            LabCommand::RunAgain => self.run_again(session, None),
            LabCommand::ReturnToPresent => {
                session.look_at_present();
                session.pace_mut().resume();
            }
        }
    }

    fn run_again(&mut self, session: &mut Session, protection: Option<&Protection>) {
        session.look_at_present();
        if let Some(next) = self.again(session, protection).filter(|_| !self.repairs.is_under_way())
        {
            self.execute(session, LabCommand::RepairAndBreak(Shared::new(next)));
        }
    }

    fn cause(&mut self, session: &mut Session, plan: &Plan) {
        self.start(session, Script::to_break(plan));
        self.skipped_from.get_or_insert(session.present());
        self.skip = Some(Skip::Preparation);
    }

    /// To be called before a script or a fault is submitted, such as on the order of a teacher. Returns
    /// an instant that no other order has, by which its account is found.
    pub fn expect_order(&mut self, session: &mut Session) -> SimTime {
        session.look_at_present();
        // A script that was started in this same instant has to have taken its number. And a seat
        // whose clock stands still would upload no answer.
        session.run_for(SimDuration::from_micros(1));
        self.live.expect_action(session, coverage(session));
        session.present()
    }

    /// Does what the teacher has sent. Returns the answer, and what to tell the learner.
    pub fn obey(
        &mut self,
        session: &mut Session,
        deed: &Deed,
        locale: &Locale,
    ) -> (Effect, Option<String>) {
        let scenario = Arc::clone(session.scenario());
        let tell = |id, it: &Failure| locale.sentence(id, &[("fault", words::title(locale, it))]);
        let (script, effect, text) = match deed {
            Deed::Cause(name) => {
                // At its own pace, a seat may be in a lesson that does not define this failure.
                let Ok(failure) = failure::find(&scenario, name) else {
                    return (Effect::Impossible(Hindrance::Undefined), None);
                };
                let plan = match Plan::new(failure, session.cluster(), None) {
                    Ok(plan) => plan,
                    Err(error) => {
                        let hindrance = match error {
                            PlanError::Lacks(need) => Hindrance::Lacks(need),
                            _ => Hindrance::NoTarget,
                        };
                        let text = tell("class-failure-impossible", failure);
                        return (Effect::Impossible(hindrance), Some(text));
                    }
                };
                let is_waived = waiver::has_conditions(&scenario);
                let id = if is_waived { "class-fault-excused" } else { "class-fault" };
                (Script::to_break(&plan), Effect::Happened(None), tell(id, failure))
            }
            Deed::RepairLast => {
                let Some(plan) = self.live.broken().next_back() else {
                    return (Effect::Impossible(Hindrance::NothingToRepair), None);
                };
                let text = tell("class-failure-repaired", &plan.failure);
                (self.live.to_repair(plan, session.cluster()), Effect::Repairing, text)
            }
        };

        teacher::run_teachers_script(session, script);
        self.follow(session);
        (effect, Some(text))
    }

    fn start(&mut self, session: &mut Session, script: Script) {
        self.expect_order(session);
        session.submit(script.into_input(session.cluster(), Starter::Learner));
        session.pace_mut().resume();
        self.follow(session);
        self.protection = None;
    }

    /// Waits for a quick script, so that a key which is pressed again builds on its result.
    fn run_briefly(&mut self, session: &mut Session, script: Script) {
        session.look_at_present();
        session.run_for(SimDuration::from_micros(1));
        let number = Script::next_number(session.cluster(), Starter::Learner);
        self.start(session, script);

        let end = session.present() + SCRIPT_WAIT_MAX;
        while session.present() < end
            && matches!(Progress::of(session.cluster(), number), Progress::Preparing)
        {
            self.advance(session, SCRIPT_STEP, Pauses::Ignored);
        }
    }

    /// Lets time pass at the session's pace, and returns whether anything has happened.
    pub(crate) fn tick(&mut self, session: &mut Session, wall_micros: u64) -> bool {
        let (span, steps) = (session.pace_mut().advance(wall_micros), session.cluster().steps());
        if session.is_in_the_past() {
            return false;
        }
        let speed = self.wait_speed(session).filter(|_| !self.playback.keeps_speed);
        self.advance(session, span * speed.unwrap_or(1), self.pauses());
        session.cluster().steps() != steps
    }

    /// How many times faster the present wait of a narrated scenario is played, unless that is off.
    #[must_use]
    pub fn wait_speed(&self, session: &Session) -> Option<u64> {
        self.playback.wait_speed(self.programme()?, session)
    }

    /// Lets a span pass at once. The session stops wherever the observer wants to look.
    pub fn run_for(&mut self, session: &mut Session, span: SimDuration) {
        self.advance(session, span, Pauses::Passed);
    }

    /// A pause of the narration ends the span, and a skip too.
    fn advance(&mut self, session: &mut Session, span: SimDuration, pauses: Pauses) {
        let end = session.present() + span;
        session.look_at_present();
        self.follow(session);
        loop {
            let lesson = session.lesson();
            let has_text_only = lesson.shown_question().is_none() && !lesson.is_behind();
            if pauses == Pauses::Passed
                && lesson.is_waiting()
                && has_text_only
                && session.present() < end
            {
                session.perform(LessonAction::Continue);
            }
            if pauses == Pauses::Kept && self.pause_if_due(session) {
                self.skip = None;
                return;
            }
            if session.present() >= end {
                return;
            }

            let stops = self
                .live
                .next_observation()
                .into_iter()
                .chain(session.lesson().next_announcement());
            session.run_until(stops.filter(|at| *at > session.present()).fold(end, SimTime::min));
            self.follow(session);
        }
    }

    fn pause_if_due(&mut self, session: &mut Session) -> bool {
        let has_just_ended = self.programme().is_some_and(|timeline| {
            timeline.is_over() && timeline.ends_at() == Some(session.present())
        });
        self.playback.follow_steps(session) || self.playback.follow_end(has_just_ended, session)
    }

    /// Whether [`Self::measure`] has something to do.
    #[must_use]
    pub fn is_measuring(&self, tests_fixes: bool) -> bool {
        self.live.has_review()
            || self.is_testing_survival()
            || self.file_fixes.is_testing()
            || tests_fixes && self.fix_tests.is_incomplete(&self.live)
    }

    /// Continues the replays, or else the tests of the fixes. Returns whether a result has arrived.
    pub fn measure(&mut self, session: &Session, tests_fixes: bool) -> bool {
        let has_news = self.review()
            | self.survival.as_mut().is_some_and(Survival::work)
            | self.file_fixes.work();
        if !(tests_fixes && self.fix_tests.work(&self.live, session.scenario())) {
            return has_news;
        }

        let best = self.comparison().and_then(Comparison::fix_to_try).cloned();
        if let Some((plan, fix)) = self.plan().cloned().zip(best) {
            self.file_fixes.recommend(session, &plan, &fix);
        }
        true
    }

    #[must_use]
    pub fn is_testing_survival(&self) -> bool {
        self.survival.as_ref().is_some_and(|survival| !survival.is_complete())
    }

    fn review(&mut self) -> bool {
        if let Some(review) = self.live.take_review() {
            self.review = Some(Task::start(review));
        }
        let Some(review) = self.review.as_mut().and_then(Task::poll) else { return false };
        self.review = None;
        self.live.adopt(review);
        true
    }

    /// Brings every figure up to the present, for a front end that has no frames to wait between.
    pub fn finish_measuring(&mut self, session: &Session) {
        self.follow(session);
        self.live.review(session);
        while self.live.has_review() {
            // Waiting for a thread would take a core as well.
            if let Some(mut review) = self.live.take_review() {
                while !review.advance(u64::MAX) {}
                self.live.adopt(review);
            } else if !self.review() {
                continue;
            }
            self.live.review(session);
        }
    }
}

/// Whether the timeline waits for the user, so that there is nothing to skip to.
pub(crate) fn awaits_user(session: &Session) -> bool {
    let lesson = session.present_lesson();
    let is_open = |step: usize| {
        let state = &lesson.steps()[step];
        !matches!(state.goal, GoalState::Holding { .. })
            && state.solution != SolutionState::Running
            && !is_busy(lesson)
    };
    lesson.is_waiting() || lesson.awaited_goal().is_some_and(is_open)
}

pub(crate) fn coverage(session: &Session) -> Coverage {
    let is_explored = session.present_lesson().explored_at().is_some();
    if has_results(session.scenario()) && !is_explored || is_recorded(session) {
        Coverage::Timeline
    } else if session.present_lesson().is_sandbox() {
        Coverage::Everything
    } else {
        Coverage::Actions
    }
}

/// Whether the lab has to record the cluster. A data centre is too large, and has its own view.
#[must_use]
pub(crate) fn is_recorded(session: &Session) -> bool {
    pause::is_event_shown(session.present_lesson()) && session.cluster().hall().is_none()
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Saved {
    Experiment,
    Report,
    /// All that the user has done, as the timeline of an experiment.
    Steps,
}
