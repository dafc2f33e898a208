//! The host of a task that has been entered: its cluster, its goal and its clock.

use std::sync::Arc;

use podlab_cluster::workstation::TERMINALS_MAX;
use podlab_cluster::{Cluster, Input};
use podlab_engine::{SimDuration, SimTime};

use crate::class_exam::is_class_exam;
use crate::lesson::{Lesson, OBSERVE_INTERVAL};
use crate::lesson_action::LessonAction;
use crate::scenario::Scenario;
use crate::schedule::cues;
use crate::step_progress::GoalState;
use crate::timeline::TimelineWatch;

/// From the last entry of the timeline to the first login. What it has broken has to show by then,
/// and a node without a kubelet is NotReady after 50 s.
const AFTER_TIMELINE: SimDuration = SimDuration::from_secs(60);
/// How long a host runs on after the learner has left it. That outlasts the longest back-off of a
/// container, which is five minutes.
const RUN_ON: SimDuration = SimDuration::from_secs(360);
/// The same while its goal is reached, which may turn out not to last.
const RUN_ON_SOLVED: SimDuration = SimDuration::from_secs(30);

#[derive(Clone)]
pub struct RunningHost {
    pub(super) cluster: Cluster,
    /// It has the task as its only step.
    pub(super) lesson: Lesson,
    pub(crate) timeline: TimelineWatch,
    /// When its clock began to run, each time; oldest first.
    starts: Vec<Start>,
    activity: Activity,
}

/// One instant on the exam's clock and on the host's.
#[derive(Clone, Copy)]
struct Start {
    exam: SimTime,
    own: SimTime,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Activity {
    Visited,
    /// On the exam's clock.
    LeftAt(SimTime),
    Resting,
}

impl RunningHost {
    /// Builds its cluster and plays its timeline. It rests until it is [entered](Self::enter).
    pub(super) fn start(scenario: &Arc<Scenario>, seed: u64) -> Result<Self, String> {
        let mut cluster = scenario.boot(seed).map_err(|error| error.to_string())?;
        if let Some(refusal) = scenario.settle(&mut cluster) {
            return Err(refusal);
        }

        let mut host = Self {
            lesson: Lesson::begin(Arc::clone(scenario), &cluster),
            cluster,
            timeline: TimelineWatch::default(),
            starts: Vec::new(),
            activity: Activity::Resting,
        };

        let last = cues(scenario).last().map(|cue| cue.at);
        let end = host.cluster.now() + last.map_or(SimDuration::ZERO, |last| last + AFTER_TIMELINE);
        host.evaluate();
        while host.cluster.now() < end {
            host.cluster.run_until(host.cluster.now() + OBSERVE_INTERVAL);
            host.evaluate();
        }
        Ok(host)
    }

    #[must_use]
    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    /// It has the task as its only step, and its instants are on the host's clock.
    #[must_use]
    pub fn lesson(&self) -> &Lesson {
        &self.lesson
    }

    /// What its clock has shown at an instant of the exam; `None` up to the first login.
    #[must_use]
    pub fn clock_at(&self, at: SimTime) -> Option<SimTime> {
        let count = self.starts.partition_point(|start| start.exam < at);
        let start = self.starts.get(count.checked_sub(1)?)?;
        let stopped_at = self.starts.get(count).map_or(self.cluster.now(), |next| next.own);
        Some((start.own + at.since(start.exam)).min(stopped_at))
    }

    /// When its clock has shown `own`, on the exam's. Before the first login that is the login.
    #[must_use]
    pub fn exam_time(&self, own: SimTime) -> SimTime {
        let count = self.starts.partition_point(|start| start.own <= own);
        let start = self.starts[count.saturating_sub(1)];
        start.exam + own.since(start.own)
    }

    pub(super) fn is_resting(&self) -> bool {
        self.activity == Activity::Resting
    }

    pub(super) fn has_shell(&self) -> bool {
        let workstation = self.cluster.workstation();
        (0..TERMINALS_MAX).filter_map(|number| workstation.terminal(number)).any(|it| it.is_open())
    }

    pub(super) fn enter(&mut self, now: SimTime) {
        if self.is_resting() {
            self.starts.push(Start { exam: now, own: self.cluster.now() });
        }
        self.activity = Activity::Visited;
    }

    pub(super) fn leave(&mut self, now: SimTime) {
        self.activity = Activity::LeftAt(now);
    }

    /// `until` is on the exam's clock.
    pub(super) fn run_until(&mut self, until: SimTime) {
        let start = self.starts.last().expect("a host that does not rest was entered");
        self.cluster.run_until(start.own + until.since(start.exam));
    }

    pub(super) fn submit(&mut self, input: Input) {
        self.lesson.apply_input(&input, self.cluster.now());
        self.cluster.submit(input);
    }

    /// Evaluates its goal and answers its words; returns whether one of them hands the exam in.
    pub(super) fn evaluate(&mut self) -> bool {
        let mut hands_in = false;
        for input in self.lesson.observe(&self.cluster) {
            if LessonAction::of_input(&input) == Some(LessonAction::HandIn) {
                hands_in = true;
                continue;
            }
            self.timeline.note(&input, &self.cluster);
            self.submit(input);
        }
        hands_in
    }

    pub(super) fn rest_if_due(&mut self, now: SimTime) {
        let is_solved = matches!(self.lesson.steps[0].goal, GoalState::Reached { .. });
        let rests_soon = is_solved && !is_class_exam(self.lesson.scenario());
        let run_on = if rests_soon { RUN_ON_SOLVED } else { RUN_ON };
        if matches!(self.activity, Activity::LeftAt(at) if now.since(at) >= run_on) {
            self.activity = Activity::Resting;
        }
    }

    pub(super) fn hand_in(&mut self) {
        self.lesson.hand_in(self.cluster.now());
        self.lesson.note_mismatches(&self.cluster);
    }
}
