//! The session that is being played, with its caches and fork; and the commands that
//! change its time.

use podlab_engine::SimDuration;
use podlab_session::forecast::Forecast;
use podlab_session::undo::Redos;
use podlab_session::{Branch, Session};

use super::dashboard::Dashboard;
use super::documents::Documents;
use super::fixes::Fixes;
use super::lab::Lab;
use super::long_output::LongOutput;
use super::memos::Memos;
use super::object_cache::ObjectCache;
use super::places::Places;
use super::pod_changes::PodChanges;
use super::preferences::Preferences;
use super::reading::Reading;
use super::room::Room;
use super::stored_commands::StoredCommands;
use super::terminals::{ShellPane, Terminals};
use super::time_command::TimeCommand;
use crate::slip_note::SlipNotes;

/// The smallest step of `[` and `]`.
const SCRUB_MIN: SimDuration = SimDuration::from_secs(1);
/// The number of steps of `[` and `]` from the arrival to the present.
const SCRUB_STEPS: u64 = 60;

/// The session that is being played, with the state that the app keeps for it.
pub struct ActiveSession {
    pub session: Session,
    /// After a fork: the copy that is not in front.
    pub other: Option<Session>,
    /// After a fork: whether the session in front is the fork (B) and not the original (A).
    pub is_fork: bool,
    pub stored_commands: StoredCommands,
    pub object_cache: ObjectCache,
    /// The selected task of an exam.
    pub task: usize,
    pub(crate) view: ViewState,
}

/// What the app remembers about how a session is shown.
#[derive(Default)]
pub struct ViewState {
    pub shell: ShellPane,
    pub long_output: LongOutput,
    pub reading: Reading,
    pub lab: Lab,
    pub dashboard: Dashboard,
    pub(crate) forecast: Forecast,
    pub redos: Redos,
    pub room: Room,

    /// The step whose prediction is judged although its commands were not tried.
    pub untried_step: Option<usize>,
    /// The branch on which the whole debrief is in the place of the summary. A rewind leaves it.
    pub(crate) reads_more_on: Option<Branch>,
    pub(crate) memos: Memos,

    /// Whether the story and the views take turns at the whole width, above a low shell.
    pub is_enlarged: bool,
    pub slip_notes: SlipNotes,

    /// The step on whose host the learner was at the last [refresh](ActiveSession::refresh).
    pub host: Option<usize>,
    pub pod_changes: PodChanges,
    pub places: Places,
    pub preferences: Preferences,
    /// For an author, whom no other lesson awaits.
    pub is_only_lesson: bool,
    /// Counts rewinds, forks and changes of host, after which the history is another one.
    pub epoch: u64,
    pub(crate) documents: Documents,
}

impl ActiveSession {
    #[must_use]
    pub fn new(session: Session) -> Self {
        let stored_commands = StoredCommands::of(&session);
        // An exam of questions goes on after the last one that has an answer.
        let steps = session.lesson().steps();
        let answered = steps.iter().rposition(|step| step.answer.is_some());
        let task = answered.map_or(0, |last| (last + 1).min(steps.len() - 1));

        let mut active = Self {
            session,
            other: None,
            is_fork: false,
            stored_commands,
            object_cache: ObjectCache::default(),
            task,
            view: ViewState { epoch: 1, ..ViewState::default() },
        };
        active.view.shell.follow(&active.session);
        active.refresh();
        active
    }

    /// Takes a later state of a session that is played elsewhere. An instant of the past stays in
    /// view.
    pub fn replace(&mut self, mut session: Session) {
        session.look_as(&self.session);
        self.stored_commands = StoredCommands::of(&session);
        self.view.shell.follow(&session);
        self.session = session;
        self.view.epoch += 1;
        self.refresh();
    }

    pub fn refresh(&mut self) {
        let host = self.session.lesson().visited_step();
        if std::mem::replace(&mut self.view.host, host) != host {
            self.task = host.unwrap_or(self.task);
            self.view.pod_changes = PodChanges::default();
            self.view.epoch += 1;
        }

        self.view.forecast.follow(&self.session);
        self.object_cache.refresh(&self.session, self.view.epoch);
        self.view.pod_changes.refresh(&self.session, &self.object_cache);
        let tab = self.tab();
        self.view.slip_notes.follow(&self.session, tab);

        let lesson = self.session.lesson();
        if lesson.scenario().pages().is_some() {
            let mut reading = std::mem::take(&mut self.view.reading);
            reading.follow(lesson, self.session.present());
            reading.compare(lesson, self.commands().collect());
            self.view.reading = reading;
        }
    }

    #[must_use]
    pub fn is_running(&self) -> bool {
        !self.session.pace().is_paused() && !self.session.is_in_the_past()
    }

    /// Advances both copies with wall time; returns whether anything happened.
    pub fn tick(&mut self, wall_micros: u64) -> bool {
        self.view.pod_changes.fade(wall_micros);
        let happened = self.view.lab.tick(&mut self.session, wall_micros);
        if let Some(other) =
            self.other.as_mut().filter(|other| other.present() < self.session.present())
        {
            other.run_until(self.session.present());
        }
        happened
    }

    /// Executes a time command; returns the text id of a message about it.
    pub fn apply_time_command(&mut self, command: &TimeCommand) -> Option<&'static str> {
        match command {
            TimeCommand::TogglePause => {
                self.session.look_at_present();
                self.session.pace_mut().toggle();
            }
            TimeCommand::Pause => self.session.pace_mut().pause(),
            TimeCommand::Resume => {
                self.session.look_at_present();
                self.session.pace_mut().resume();
            }
            TimeCommand::StepEvent | TimeCommand::StepSecond => {
                self.session.look_at_present();
                self.session.pace_mut().pause();
                match command {
                    TimeCommand::StepEvent => self.session.step_event(),
                    _ => self.session.run_for(SimDuration::from_secs(1)),
                }
                // Lets the other copy of a fork catch up.
                self.tick(0);
            }
            TimeCommand::Faster => self.session.pace_mut().faster(),
            TimeCommand::Slower => self.session.pace_mut().slower(),
            TimeCommand::SetSpeed(speed) => self.session.pace_mut().set_speed(*speed),
            TimeCommand::ScrubBack => self.scrub_back(),
            TimeCommand::ScrubForward => {
                let at = self.session.now() + self.scrub_width();
                self.session.look_at(at);
            }
            TimeCommand::PreviousAction => {
                let now = self.session.now();
                let at = self.session.learner_actions().filter(|at| *at < now).last();
                self.session.pace_mut().pause();
                self.session.look_at(at.unwrap_or(self.session.arrived_at()));
            }
            TimeCommand::NextAction => {
                let now = self.session.now();
                let at = self.session.learner_actions().find(|at| *at > now);
                self.session.look_at(at.unwrap_or(self.session.present()));
            }
            TimeCommand::LookAt(at) => {
                self.session.pace_mut().pause();
                self.session.look_at(*at);
            }
            TimeCommand::ReturnToPresent => self.session.look_at_present(),
            TimeCommand::Bookmark => {
                let name = format!("{}", self.session.bookmarks().len() + 1);
                self.session.bookmark(&name);
                return Some("said-bookmark");
            }
            TimeCommand::Rewind => return Some(self.rewind()),
            TimeCommand::Fork => return Some(self.fork()),
            TimeCommand::SwapBranches => return self.swap(),
            TimeCommand::DropBranch => {
                self.is_fork = false;
                return self.other.take().map(|_| "said-dropped");
            }
        }
        None
    }

    /// Time is paused while the past is viewed, so that the present is unchanged afterwards.
    fn scrub_back(&mut self) {
        self.session.pace_mut().pause();
        let at = self.session.now().saturating_sub(self.scrub_width());
        self.session.look_at(at);
    }

    fn scrub_width(&self) -> SimDuration {
        let whole = self.session.present().since(self.session.arrived_at());
        let step = whole / SCRUB_STEPS;
        // Whole seconds, so that the clock moves evenly.
        if step < SCRUB_MIN { SCRUB_MIN } else { SimDuration::from_secs(step.as_secs()) }
    }

    fn rewind(&mut self) -> &'static str {
        if !self.session.is_in_the_past() {
            return "said-rewind-where";
        }

        self.session.rewind(self.session.now());
        self.view.epoch += 1;
        "said-rewound"
    }

    fn fork(&mut self) -> &'static str {
        let fork = self.session.fork();
        self.session.look_at_present();

        self.other = Some(std::mem::replace(&mut self.session, fork));
        self.is_fork = true;
        self.view.epoch += 1;
        "said-forked"
    }

    fn swap(&mut self) -> Option<&'static str> {
        let other = self.other.as_mut()?;

        other.look_at_present();
        std::mem::swap(&mut self.session, other);
        self.session.look_at_present();
        // Both copies keep the pace of the one that was in front.
        *self.session.pace_mut() = *other.pace();
        self.is_fork.toggle();
        self.view.epoch += 1;
        Some("said-swapped")
    }

    pub fn view(&self) -> &ViewState {
        &self.view
    }

    pub fn view_mut(&mut self) -> &mut ViewState {
        &mut self.view
    }

    pub fn with_lab<R>(&mut self, work: impl FnOnce(&mut Lab, &mut Session) -> R) -> R {
        work(&mut self.view.lab, &mut self.session)
    }

    pub fn with_fixes<R>(&mut self, work: impl FnOnce(&mut Fixes, &mut Lab, &Session) -> R) -> R {
        work(&mut self.view.dashboard.fixes, &mut self.view.lab, &self.session)
    }
}
