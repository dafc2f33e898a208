//! The results of a timeline: one recording of the cluster that is played, and an account of each entry.

mod item;
mod model;
mod no_change;
mod whole;

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime};
use podlab_explain::diagnosis::{Change, Message};
use podlab_scenario::format::Expectation;
use podlab_scenario::player::Player;
use podlab_scenario::schedule::Schedule;
use podlab_scenario::variant::Variant;
use podlab_scenario::{Lesson, Run, Scenario};

use crate::account::{Account, Act, PATIENCE, Warning, accounts, next_replay};
use crate::recorder::{Findings, Recorder, diagnosis_of};
use crate::recording::{Ailment, Recording};
use crate::trial::{LabError, STEPS_MAX};
use crate::verdict::{self, Verdict};
pub(crate) use item::Stage;
pub use item::{CommandRun, Item};
use model::Model;

/// How often a run that may be over is asked whether it is.
const REVIEW_INTERVAL: SimDuration = SimDuration::from_secs(5);
const BRIEF_REVIEW_INTERVAL: SimDuration = SimDuration::from_secs(2);
/// So many causes are named of what is unwell at the end.
const CAUSES_MAX: usize = 3;

#[derive(Clone)]
pub struct Programme {
    pub scenario: Arc<Scenario>,
    /// In the order of their times.
    pub items: Vec<Item>,
    /// The times of the file count from here.
    pub started_at: SimTime,
    /// What *why* says of the things that are unwell at the end.
    pub last_causes: Vec<Message>,
    /// What it said at the start, in the same way.
    pub first_causes: Vec<Message>,
    /// What *why* advises against the last causes, each with the variant that follows the advice.
    pub(crate) remedies: Vec<(Message, Variant)>,
    /// What the whole run has cost. `None` until it has been played to its end.
    pub whole: Option<Account>,
    /// About the file and its cluster, as opposed to one entry.
    pub warnings: Vec<Warning>,
    expected: Option<Expectation>,
    model: Model,
    pub(crate) recorder: Recorder,
    pub(crate) findings: Findings,
    /// Those of the entries, and of a user's actions.
    pub(crate) acts: Vec<Act>,
    length: Length,
    /// For how long the timeline has waited for the learner.
    paused_for: SimDuration,
    /// Whether it is waiting now, before a step or for a goal.
    is_frozen: bool,
    /// Whether a goal was left to a person. The author cannot know what follows from their solution.
    pub is_handed_over: bool,
    /// Whether somebody may act on the cluster beside the timeline.
    pub(crate) has_user: bool,
    reviewed_at: SimTime,
    last_step: u64,
    is_over: bool,
}

/// For how long a timeline is played.
#[derive(Clone, Copy)]
pub(crate) enum Length {
    /// Two minutes beyond its last act, and for as long as a result is open.
    Full,
    Fixed(SimDuration),
    /// Until its only entry has recovered, or else has lasted at least this long.
    Brief {
        lasting: SimDuration,
    },
}

/// The state of whatever plays a timeline.
pub(crate) struct Played<'a> {
    schedule: &'a Schedule,
    cluster: &'a Cluster,
    /// Only the timeline of a file has one.
    lesson: Option<&'a Lesson>,
}

/// Why a timeline ends.
#[derive(Clone, Copy)]
pub(crate) enum End {
    Complete,
    TooMuchWork,
}

impl<'a> Played<'a> {
    pub(crate) fn by(player: &'a Player) -> Self {
        Self { schedule: player.schedule(), cluster: player.cluster(), lesson: None }
    }

    pub(crate) fn in_lesson(lesson: &'a Lesson, cluster: &'a Cluster) -> Self {
        Self { schedule: Schedule::of(lesson), cluster, lesson: Some(lesson) }
    }
}

impl Programme {
    /// `cluster` is that of the lesson's arrival.
    #[must_use]
    pub fn of(lesson: &Lesson, cluster: &Cluster) -> Self {
        let duration = lesson.scenario().spec().duration;
        Self::of_lesson(
            lesson,
            cluster,
            duration.map_or(Length::Full, |span| Length::Fixed(span.0)),
        )
    }

    pub(crate) fn of_lesson(lesson: &Lesson, cluster: &Cluster, length: Length) -> Self {
        let mut programme = Self {
            started_at: lesson.arrived_at(),
            warnings: model::warnings_at_start(lesson.scenario().spec(), cluster),
            expected: lesson.scenario().spec().expect.clone(),
            ..Self::new(lesson.scenario(), &Played::in_lesson(lesson, cluster), length)
        };
        if !programme.items.is_empty() {
            programme.ask_why(cluster);
            programme.first_causes = std::mem::take(&mut programme.last_causes);
            (programme.remedies, programme.findings) = (Vec::new(), Findings::default());
        }

        let is_endless = matches!(length, Length::Full) && programme.expected.is_none();
        if programme.items.is_empty()
            && (is_endless || programme.fixed_end() == Some(cluster.now()))
        {
            programme.conclude(cluster);
        }
        programme
    }

    /// For a live cluster of which only the user's actions are of interest.
    pub(crate) fn without_timeline(lesson: &Lesson, cluster: &Cluster) -> Self {
        let programme =
            Self::new(lesson.scenario(), &Played::in_lesson(lesson, cluster), Length::Full);
        Self { items: Vec::new(), started_at: lesson.arrived_at(), ..programme }
    }

    pub(crate) fn new(scenario: &Arc<Scenario>, played: &Played<'_>, length: Length) -> Self {
        let Played { schedule, cluster, .. } = played;
        Self {
            scenario: Arc::clone(scenario),
            items: schedule.cues().iter().cloned().map(Item::new).collect(),
            started_at: cluster.now(),
            last_causes: Vec::new(),
            first_causes: Vec::new(),
            remedies: Vec::new(),
            whole: None,
            warnings: Vec::new(),
            expected: None,
            model: Model::of(cluster),
            recorder: Recorder::new(cluster),
            findings: Findings::default(),
            acts: Vec::new(),
            length,
            paused_for: SimDuration::ZERO,
            is_frozen: false,
            is_handed_over: false,
            has_user: false,
            reviewed_at: cluster.now(),
            last_step: cluster.steps() + STEPS_MAX,
            is_over: false,
        }
    }

    #[must_use]
    pub fn recording(&self) -> &Recording {
        &self.recorder.recording
    }

    /// Lets up to a second pass in an experiment that nobody watches.
    pub fn step(&mut self, run: &mut Run) {
        run.run_for(self.next_observation().since(run.now()));
        self.observe(&Played::in_lesson(run.lesson(), run.cluster()));
    }

    /// The results of a whole experiment.
    #[must_use]
    pub fn finished(mut run: Run) -> Self {
        let mut programme = Self::of(run.lesson(), run.cluster());
        while !programme.is_over() {
            programme.step(&mut run);
        }
        programme
    }

    #[must_use]
    pub fn is_over(&self) -> bool {
        self.is_over
    }

    /// When it ends, if that is known: after the file's `duration`, or because it has ended.
    #[must_use]
    pub fn ends_at(&self) -> Option<SimTime> {
        if self.is_over { Some(self.recording().until) } else { self.fixed_end() }
    }

    /// The account of a timeline that has only one entry, once that is over.
    ///
    /// # Errors
    /// When the failure could not happen.
    pub fn only_account(&self) -> Result<&Account, LabError> {
        let item = &self.items[0];
        item.account().ok_or_else(|| item.error().cloned().unwrap_or(LabError::NeverBegins))
    }

    /// Ends it here. The accounts that have not ended stay unfinished.
    pub fn stop(&mut self, cluster: &Cluster) {
        if self.is_over {
            return;
        }
        let is_brief = matches!(self.length, Length::Brief { .. });
        if !is_brief {
            self.recorder.count_open_requests(cluster);
        }
        self.recorder.verify_data(cluster);
        self.findings = Findings::default();
        self.review(cluster);
        if !is_brief {
            self.ask_why(cluster);
        }
        self.is_over = true;
        // Their replays hold whole clusters.
        self.acts.clear();
    }

    fn conclude(&mut self, cluster: &Cluster) {
        let latest = self.items.iter().rposition(|item| !item.only_looks());
        self.stop(cluster);
        if matches!(self.length, Length::Brief { .. }) {
            return;
        }

        let mut whole = whole::account(&self.recorder, &self.items, cluster);
        let expectations =
            self.items.iter().filter_map(|item| item.cue.expect.as_ref()).chain(&self.expected);
        if self.fixed_end().is_some()
            && expectations.into_iter().any(|expect| expect.requests_lost.is_some())
        {
            let late = whole::late_timeouts(cluster);
            whole.outcome.requests_lost.late = late;
            if let Some(index) = latest {
                self.items[index].add_late_losses(late);
            }
        }
        self.whole = Some(whole);
        self.warnings.extend(self.unreached_warning());
        self.warnings.extend(self.unfixed_warning());
    }

    /// Warns of a goal that is too weak to tell whether its own solution works.
    fn unfixed_warning(&self) -> Option<Warning> {
        let last = self.items.iter().rposition(|item| item.cue.goal.is_some())?;
        let (goal, later) = (&self.items[last], &self.items[last + 1..]);
        let is_last_change = later.iter().all(|item| item.account().is_none() || item.only_looks());

        let mut lanes = self.recording().lanes();
        let still_fails = lanes.any(|(_, lane)| lane.last().state.has(Ailment::Losing));
        let is_reached = goal.is_judged && goal.is_reached == Some(true);
        (is_reached && is_last_change && still_fails).then_some(Warning::Unfixed)
    }

    /// Warns if `spec.expect` limits requests, and none reached the target of any failure.
    fn unreached_warning(&self) -> Option<Warning> {
        let expected = self.expected.as_ref()?;
        let failures = self.items.iter().filter(|item| item.is_failure() && !item.only_looks());
        let each: Vec<_> =
            failures.map(|item| item.unreached_warning(expected)).collect::<Option<_>>()?;

        let is_new =
            |warning: &Warning| !self.items.iter().any(|item| item.warnings().contains(warning));
        each.into_iter().find(is_new)
    }

    fn ask_why(&mut self, cluster: &Cluster) {
        let recorder = &self.recorder;
        let with = |ailment| {
            recorder.recording.lanes().filter(move |(_, it)| it.last().state.has(ailment))
        };
        let unwell = Ailment::ALL.into_iter().filter(|it| it.delays_recovery()).flat_map(with);

        // Advice about a failed machine, such as a taint, means nothing before the failure.
        let is_machine_out = with(Ailment::MachineOut).next().is_some();

        // A Service, its Deployment and their visitors mostly have one cause between them.
        let mut causes = Vec::new();
        for (lane, _) in unwell.take(CAUSES_MAX * 3) {
            let Some(mut finding) = self.findings.about(lane, recorder, cluster) else { continue };
            let Some(cause) = finding.messages.pop().filter(|cause| !causes.contains(&cause.id))
            else {
                continue;
            };
            causes.push(cause.id);
            self.last_causes.extend([cause].into_iter().chain(finding.root));

            for remedy in
                diagnosis_of(lane, recorder, cluster).into_iter().flat_map(|found| found.remedies)
            {
                let variant = match (remedy.patch(cluster), &remedy.change) {
                    (Some(patch), _) => Variant { patches: vec![patch], ..Variant::default() },
                    (None, Some(Change::Commands(lines))) if !is_machine_out => Variant {
                        run: vec![Vec::from_iter(lines.lines()).join(" && ")],
                        ..Variant::default()
                    },
                    _ => continue,
                };
                self.remedies.push((recorder.recording.secrets.hide_in(remedy.advice), variant));
            }
            if causes.len() == CAUSES_MAX {
                break;
            }
        }
    }

    /// One for each field of `spec.expect`.
    #[must_use]
    pub fn verdicts_of_whole(&self) -> Vec<Verdict> {
        let expected = self.expected.as_ref().filter(|_| !self.is_handed_over);
        expected.map_or_else(Vec::new, |it| verdict::judge(it, self.whole.as_ref(), None, 0))
    }

    /// Those of the entries, and then those of the whole run.
    #[must_use]
    pub fn verdicts(&self) -> Vec<Verdict> {
        self.items.iter().flat_map(Item::verdicts).chain(self.verdicts_of_whole()).collect()
    }

    /// The verdicts by which variants are compared.
    #[must_use]
    pub fn scored_verdicts(&self) -> Vec<Verdict> {
        self.verdicts().into_iter().filter(|verdict| !verdict.is_mark()).collect()
    }

    /// The requests that were lost, and that no entry is charged with.
    #[must_use]
    pub fn unexplained_losses(&self) -> u64 {
        let explained =
            self.items.iter().filter_map(Item::account).map(|it| it.outcome.requests_lost.own);
        self.recording().requests_in(self.recording().period()).lost - explained.sum::<u64>()
    }

    /// It grows whenever there is something new to read.
    #[must_use]
    pub fn length(&self) -> usize {
        let begun = self.items.iter().filter(|item| item.has_begun());
        begun
            .map(|it| 1 + it.account().map_or(0, Account::length) + usize::from(it.is_over()))
            .sum()
    }

    /// How far the clock of the timeline has come.
    pub(crate) fn played_for(&self) -> SimDuration {
        self.recording().until.since(self.started_at + self.paused_for)
    }

    /// The number by which screens and reports call an item, from 1: that of the step to which it
    /// belongs, or without steps its place in the timeline.
    #[must_use]
    pub fn number_of(&self, index: usize) -> usize {
        if !self.scenario.spec().is_narrated() {
            return index + 1;
        }
        self.items[..=index].iter().rev().find_map(|item| item.cue.step).unwrap_or(0) + 1
    }

    /// The index of the item with which a step begins.
    #[must_use]
    pub fn item_of_step(&self, step: usize) -> Option<usize> {
        self.items.iter().position(|item| item.cue.step == Some(step))
    }

    fn acted_at(&self) -> SimTime {
        self.acts.iter().map(Act::last_at).fold(self.started_at, SimTime::max)
    }

    fn fixed_end(&self) -> Option<SimTime> {
        let Length::Fixed(span) = self.length else { return None };
        Some(self.started_at + self.paused_for + span)
    }

    pub(crate) fn next_observation(&self) -> SimTime {
        let now = self.recording().until;
        let is_setting_up =
            |act: &Act| act.is_by_user && act.done_at.is_none() && act.at == act.started_at;
        let is_preparing = self.items.iter().any(Item::is_preparing)
            || self.acts.iter().any(|act| {
                is_setting_up(act)
                    && act.plan.as_ref().is_some_and(|plan| !plan.failure.prepare.is_empty())
            });
        let acted_at = if is_preparing { now } else { self.acted_at() };
        let due = self
            .items
            .iter()
            .filter_map(|item| item.next_due(self.started_at))
            .chain(self.fixed_end());
        due.filter(|at| *at > now).fold(now + self.recorder.interval(acted_at), SimTime::min)
    }

    pub(crate) fn observe(&mut self, played: &Played<'_>) {
        self.record(played, &mut []);
        if let Some(end) = self.due_end(played.cluster) {
            self.end(end, played.cluster);
        }
    }

    pub(crate) fn stage<'a>(&'a mut self, played: &Played<'a>) -> Stage<'a> {
        let Played { schedule, cluster, lesson } = *played;
        let Self { recorder, acts, started_at, model, scenario, has_user, .. } = self;
        Stage {
            has_user: *has_user,
            spec: scenario.spec(),
            schedule,
            lesson,
            cluster,
            started_at: *started_at,
            recorder,
            model,
            acts,
        }
    }

    /// Takes in what has happened since the last call. `actions` are those of a user.
    pub(crate) fn record(&mut self, played: &Played<'_>, actions: &mut [&mut Item]) {
        let Played { schedule, cluster, lesson } = *played;
        (self.paused_for, self.is_frozen) = (schedule.paused_for(), schedule.is_frozen());
        self.is_handed_over = lesson.is_some_and(|lesson| lesson.handed_over_at().is_some());
        let mut items = std::mem::take(&mut self.items);
        for (index, item) in items.iter_mut().enumerate() {
            item.cue.at = schedule.time_of(index);
            if let Some(lesson) = lesson {
                item.follow_goals(lesson, cluster);
            }
        }

        let (known, count) = (self.acts.len(), schedule.begun_count().min(items.len()));
        let (begun, mut stage) = (&mut items[..count], self.stage(played));
        begun.iter_mut().enumerate().for_each(|(index, it)| it.note_beginnings(index, &mut stage));
        actions.iter_mut().for_each(|action| action.note_strike(&mut stage));
        stage.recorder.observe(cluster);
        begun.iter_mut().enumerate().for_each(|(index, it)| it.note_endings(index, &mut stage));
        actions.iter_mut().for_each(|action| action.note_end_of_script(&mut stage));

        self.items = items;
        if self.acts.len() > known || !self.items.iter().all(Item::has_begun) {
            self.last_step = cluster.steps() + STEPS_MAX;
        }
    }

    pub(crate) fn due_end(&mut self, cluster: &Cluster) -> Option<End> {
        if self.is_due_to_end(cluster) {
            return Some(End::Complete);
        }
        (cluster.steps() >= self.last_step).then_some(End::TooMuchWork)
    }

    pub(crate) fn end(&mut self, end: End, cluster: &Cluster) {
        match end {
            End::Complete => self.conclude(cluster),
            End::TooMuchWork => {
                self.stop(cluster);
                let open = self.items.iter_mut().filter(|item| !item.is_over());
                open.for_each(|item| item.fail(LabError::TooMuchWork));
            }
        }
        self.items.iter_mut().for_each(|item| item.closed_at = Some(cluster.now()));
    }

    /// For the live cluster, which is still recorded after its timeline has ended.
    pub(crate) fn leave_timeline(&mut self, now: SimTime) {
        self.items.clear();
        let own = self.acts.iter_mut().filter(|act| !act.is_by_user);
        own.for_each(|act| act.closed_at = Some(now));
    }

    fn is_due_to_end(&mut self, cluster: &Cluster) -> bool {
        let now = cluster.now();
        match self.length {
            _ if self.is_frozen => return false,
            Length::Fixed(span) => return now >= self.started_at + self.paused_for + span,
            Length::Brief { lasting } => return self.has_brief_result(cluster, lasting),
            Length::Full => {}
        }

        let last_cue = self.items.last().map_or(self.started_at, |it| self.started_at + it.cue.at);
        let is_early = now < self.acted_at().max(last_cue) + PATIENCE
            || self.acts.iter().any(|it| it.awaits_repair && it.repairs.is_empty());
        if is_early || now < self.reviewed_at + REVIEW_INTERVAL {
            return false;
        }

        self.reviewed_at = now;
        self.findings = Findings::default();
        self.review(cluster);
        self.items.iter().all(Item::is_over)
    }

    fn has_brief_result(&mut self, cluster: &Cluster, lasting: SimDuration) -> bool {
        if cluster.now() < self.reviewed_at + BRIEF_REVIEW_INTERVAL {
            return false;
        }
        self.reviewed_at = cluster.now();
        self.review(cluster);

        let item = &self.items[0];
        let outcome = item.account().map(|account| &account.outcome);
        item.is_over()
            && outcome.is_none_or(|it| it.recovered_after.is_some() || it.watched >= lasting)
    }

    /// Works out the accounts from what has been recorded.
    fn review(&mut self, cluster: &Cluster) {
        let is_final = self.fixed_end().is_some_and(|end| cluster.now() >= end);
        loop {
            let accounts =
                accounts(&self.recorder, &self.acts, &mut self.findings, cluster, is_final);
            // The replays of a user's actions do not run by themselves.
            match next_replay(&self.acts) {
                Some(replay) => replay.advance(u64::MAX),
                None => return self.take_accounts(&accounts),
            }
        }
    }

    pub(crate) fn take_accounts(&mut self, accounts: &[Option<Account>]) {
        self.items.iter_mut().for_each(|item| item.take_account(accounts));
    }
}
