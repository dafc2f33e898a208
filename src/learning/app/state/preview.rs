//! The cluster that runs at home: the [tour](super::tour), or that of the selected lesson.
//!
//! It costs nothing before home has been shown once, does a bounded amount of work for each frame,
//! and rests when nobody looks.

use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime};
use podlab_scenario::{Scenario, Size, catalog};
use podlab_session::Session;

use super::active_session::ActiveSession;
use super::pod_changes::PodChanges;
use super::preferences::{Motion, Preferences};
use super::tour::{Deed, Stage, Tour};

/// Ten frames a second.
pub const FRAME_MICROS: u64 = 100_000;
/// A lesson's cluster is built once the cursor has stayed on it for this long.
const CHOICE_MICROS: u64 = 200_000;
/// After this long without input, the tour takes the place of a lesson's cluster.
const LESSON_MICROS: u64 = 30_000_000;
/// After this long without input, nobody is taken to look.
const REST_MICROS: u64 = 180_000_000;

/// A larger cluster takes too long to boot between two keys, so the tour plays in its place.
const NODES_MAX: u64 = 30;
const MANIFESTS_MAX: usize = 60;
/// A cluster settles in steps of this length, until a frame has handled so many signals.
const SETTLE_STEP: SimDuration = SimDuration::from_millis(250);
const SIGNALS_PER_FRAME: u64 = 4_000;
const SETTLE_MAX: SimDuration = SimDuration::from_secs(600);

#[derive(Default)]
pub struct Preview {
    pub shown: Option<Shown>,
    /// The lesson that is wanted; `None` for the tour.
    wanted: Option<Arc<Scenario>>,
    /// The last lesson whose cluster could not be built.
    broken: Option<Arc<Scenario>>,
    micros_since_choice: u64,
    micros_since_frame: u64,
    micros_since_input: u64,
    /// Whether the last frame had a place for it.
    has_place: bool,
    is_unfocused: bool,
}

pub struct Shown {
    pub active: ActiveSession,
    pub subject: Subject,
}

pub enum Subject {
    Tour(Tour),
    Lesson { scenario: Arc<Scenario>, settled_at: SimTime },
}

impl Preview {
    pub fn set_place(&mut self, has_place: bool) {
        self.has_place = has_place;
    }

    /// Any input but the loss of the focus shows that somebody looks. Returns whether the preview
    /// has begun or ended a rest.
    pub fn note_input(&mut self, has_focus: bool) -> bool {
        let was_resting = self.is_resting();
        self.micros_since_input = 0;
        self.is_unfocused = !has_focus;
        self.has_place && self.is_resting() != was_resting
    }

    pub fn is_resting(&self) -> bool {
        self.is_unfocused || self.micros_since_input >= REST_MICROS
    }

    /// Asks for the cluster of a lesson, or for the tour.
    pub fn choose(&mut self, lesson: Option<Arc<Scenario>>) {
        let is_looked_at = self.micros_since_input < LESSON_MICROS;
        let lesson = lesson.filter(|lesson| is_looked_at && is_small(lesson));
        let lesson = lesson.filter(|lesson| !is_same(Some(lesson), self.broken.as_ref()));
        if !is_same(lesson.as_ref(), self.wanted.as_ref()) {
            self.wanted = lesson;
            self.micros_since_choice = 0;
        }
    }

    pub fn needs_ticks(&self, motion: Motion) -> bool {
        let is_unfinished = self.is_outdated() || self.shown.as_ref().is_some_and(Shown::settles);
        self.has_place && (is_unfinished || self.may_move(motion) && !self.is_resting())
    }

    /// What a visitor has set going is no decoration.
    fn may_move(&self, motion: Motion) -> bool {
        let subject = self.shown.as_ref().map(|shown| &shown.subject);
        motion == Motion::Full
            || matches!(subject, Some(Subject::Tour(it)) if it.stage == Stage::Yours)
    }

    pub fn act(&mut self, deed: Deed, preferences: Preferences) {
        let Shown { active, subject } =
            self.shown.get_or_insert_with(|| Shown::of_tour(preferences));
        if let Subject::Tour(tour) = subject {
            tour.act(deed, active);
        }
    }

    fn is_outdated(&self) -> bool {
        self.shown.as_ref().is_none_or(|shown| !is_same(shown.lesson(), self.wanted.as_ref()))
    }

    /// Returns whether there is a new frame.
    pub fn tick(&mut self, wall_micros: u64, preferences: Preferences) -> bool {
        if !self.needs_ticks(preferences.motion) {
            return false;
        }
        self.micros_since_choice = self.micros_since_choice.saturating_add(wall_micros);
        self.micros_since_input = self.micros_since_input.saturating_add(wall_micros);
        self.micros_since_frame = self.micros_since_frame.saturating_add(wall_micros);
        if self.micros_since_frame < FRAME_MICROS {
            return self.is_resting();
        }
        let micros = std::mem::take(&mut self.micros_since_frame).min(2 * FRAME_MICROS);

        if self.is_outdated() && (self.shown.is_none() || self.micros_since_choice >= CHOICE_MICROS)
        {
            self.open_wanted(preferences);
            return true;
        }

        let may_move = self.may_move(preferences.motion);
        let Some(shown) = &mut self.shown else { return false };
        if shown.settles() {
            shown.settle();
            return preferences.motion == Motion::Full || !shown.settles();
        }
        if may_move {
            shown.play(micros);
        }
        true
    }

    fn open_wanted(&mut self, preferences: Preferences) {
        let lesson = self.wanted.as_ref().and_then(|lesson| Shown::of_lesson(lesson, preferences));
        // What is wrong with somebody's own lesson is told when they open it.
        if lesson.is_none() && self.wanted.is_some() {
            self.broken = self.wanted.take();
        }
        self.shown = Some(lesson.unwrap_or_else(|| Shown::of_tour(preferences)));
    }

    /// Frees the cluster while a lesson is played.
    pub fn close(&mut self) {
        *self = Self { is_unfocused: self.is_unfocused, ..Self::default() };
    }
}

impl Shown {
    fn new(session: Session, subject: Subject, preferences: Preferences) -> Self {
        let mut active = ActiveSession::new(session);
        active.view.preferences = preferences;
        Self { active, subject }
    }

    fn of_tour(preferences: Preferences) -> Self {
        let scenario = catalog::tour().expect("a test loads the tour");
        let session = Session::open(scenario, 1).expect("a test opens the tour");
        Self::new(session, Subject::Tour(Tour::default()), preferences)
    }

    /// `None` if its cluster cannot be built.
    fn of_lesson(scenario: &Arc<Scenario>, preferences: Preferences) -> Option<Self> {
        let small = scenario.in_size(Size::Small).ok()?;
        let mut session = Session::open(Arc::new(small.without_lesson()), 1).ok()?;
        session.disable_history();

        let settled_at = session.now() + scenario.spec().settle.0.min(SETTLE_MAX);
        let subject = Subject::Lesson { scenario: Arc::clone(scenario), settled_at };
        Some(Self::new(session, subject, preferences))
    }

    pub fn lesson(&self) -> Option<&Arc<Scenario>> {
        match &self.subject {
            Subject::Tour(_) => None,
            Subject::Lesson { scenario, .. } => Some(scenario),
        }
    }

    pub fn settles(&self) -> bool {
        let session = &self.active.session;
        let Subject::Lesson { settled_at, .. } = self.subject else { return false };
        session.now() < settled_at && !session.pace().is_paused()
    }

    fn settle(&mut self) {
        let before = self.active.session.cluster().steps();
        while self.settles() && self.active.session.cluster().steps() - before < SIGNALS_PER_FRAME {
            self.active.session.run_for(SETTLE_STEP);
        }
        self.stop_if_busy(before, 10 * SIGNALS_PER_FRAME);

        // That its Pods are new is no news.
        self.active.view.pod_changes = PodChanges::default();
        self.active.refresh();
    }

    fn play(&mut self, wall_micros: u64) {
        if let Subject::Tour(tour) = &mut self.subject {
            return tour.advance(&mut self.active, wall_micros);
        }

        let before = self.active.session.cluster().steps();
        self.active.tick(wall_micros);
        self.active.refresh();
        self.stop_if_busy(before, SIGNALS_PER_FRAME);
    }

    /// A cluster that is too busy to run beside the list stays as it is.
    fn stop_if_busy(&mut self, steps_before: u64, signals_max: u64) {
        if self.active.session.cluster().steps() - steps_before > signals_max {
            self.active.session.pace_mut().pause();
        }
    }
}

fn is_small(lesson: &Scenario) -> bool {
    let spec = lesson.spec();
    spec.cluster.worker_count() <= NODES_MAX && spec.manifests.len() <= MANIFESTS_MAX
}

fn is_same(one: Option<&Arc<Scenario>>, other: Option<&Arc<Scenario>>) -> bool {
    one.map(Arc::as_ptr) == other.map(Arc::as_ptr)
}
