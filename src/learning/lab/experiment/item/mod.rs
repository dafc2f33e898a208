//! One entry of a timeline, or one action of a user: how far it has come, its commands, and its account.

mod verdicts;

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime};
use podlab_explain::diagnosis::{Message, call_of_command};
use podlab_scenario::experiment::is_experiment;
use podlab_scenario::failure::{Break, Plan, Progress, Repair, TimedFailure};
use podlab_scenario::format::ScenarioSpec;
use podlab_scenario::goal::check::{self, Checked, Violation};
use podlab_scenario::schedule::{Cue, Deed, Mend, Schedule};
use podlab_scenario::script::Effect;
use podlab_scenario::{Lesson, SolutionState, fault_syntax};

use super::model::{self, Model};
use super::no_change;
use crate::account::{Account, Act, COMMAND_TIME_MAX, Company, Ending, Replay};
use crate::live::{Retry, Standing, Step, StepKind};
use crate::recorder::{Recorder, cause_of, first_trouble};
use crate::recording::{Fact, quotation, shortened};
use crate::trial::LabError;

#[derive(Clone)]
pub struct Item {
    pub cue: Cue,
    /// Those of its `run` and `apply` that have started, without the values of Secrets.
    pub commands: Vec<CommandRun>,
    /// In a variant: how many requests were sent during this entry of the baseline.
    pub(crate) window: u64,
    /// Only an experiment can mark a command as meant to fail, so only there is that a mishap.
    is_of_experiment: bool,
    /// The length of the trace before it began.
    first_cause: usize,
    /// `None` for an entry of a timeline.
    step: Option<Step>,
    /// Only for a failure that a user has injected again.
    pub retry: Option<Retry>,
    /// The error of a user's script that may have done a part of its work.
    pub refusal: Option<String>,
    /// Why the repair that `for` asks for has failed.
    pub repair_error: Option<String>,
    /// Whether it overlaps with another action in a cluster that is too large for replays.
    pub is_unattributed: bool,
    /// Whether its expectations count. They do not once a person's solution may have changed its result.
    pub is_judged: bool,
    /// Of a goal: whether it was reached. `None` until its step is over.
    pub is_reached: Option<bool>,
    /// What was missing from a goal that its solution has not reached.
    pub shortfall: Option<Violation>,
    /// What the failure's own check has printed, if it failed.
    check_error: Option<String>,
    /// That of a user's action.
    pub(crate) standing: Standing,
    /// When its result became final.
    pub(crate) closed_at: Option<SimTime>,
    state: State,
    /// As the schedule had it at the last observation.
    failure: Option<TimedFailure>,
    mend: Option<Mend>,
    earlier: Option<Message>,
    account: Option<Account>,
}

#[derive(Clone, Debug)]
pub struct CommandRun {
    pub started_at: SimTime,
    /// When it has ended, or was last seen running.
    pub seen_at: SimTime,
    pub line: String,
    pub output: String,
    /// `None` while it runs.
    pub exit_code: Option<i32>,
}

/// The numbers are indices of acts.
#[derive(Clone)]
enum State {
    Ahead,
    Preparing(usize),
    Begun(usize),
    Checked(Checked),
    /// A goal that the user has reached, or a check that is not judged.
    PassedOver,
    Impossible(LabError),
}

/// What an entry reads and writes at one observation.
pub(crate) struct Stage<'a> {
    pub(super) has_user: bool,
    pub(super) spec: &'a ScenarioSpec,
    pub(super) schedule: &'a Schedule,
    pub(super) lesson: Option<&'a Lesson>,
    pub(super) started_at: SimTime,
    pub(super) cluster: &'a Cluster,
    pub(super) recorder: &'a mut Recorder,
    pub(super) model: &'a mut Model,
    pub(crate) acts: &'a mut Vec<Act>,
}

impl Item {
    pub(super) fn new(cue: Cue) -> Self {
        Self {
            cue,
            commands: Vec::new(),
            window: 0,
            is_of_experiment: false,
            first_cause: 0,
            step: None,
            retry: None,
            refusal: None,
            repair_error: None,
            is_unattributed: false,
            is_judged: true,
            is_reached: None,
            shortfall: None,
            check_error: None,
            standing: Standing::Running,
            closed_at: None,
            state: State::Ahead,
            failure: None,
            mend: None,
            earlier: None,
            account: None,
        }
    }

    /// Begins what a user has just done. The impact of a repair is part of that of its failure.
    pub(crate) fn of_step(
        step: Step,
        plan: Option<Arc<Plan>>,
        replay: Option<Replay>,
        is_repair: bool,
        stage: &mut Stage<'_>,
    ) -> Self {
        let secrets = &stage.recorder.recording.secrets;
        let (deed, failure) = match (&step.kind, plan) {
            (StepKind::Script { number, .. }, Some(plan)) => {
                let wanted = Break { failure: plan.failure.name.clone(), ..Break::default() };
                (
                    Deed::Break(wanted),
                    Some(TimedFailure { plan, script: *number, repair: Repair::Never }),
                )
            }
            (StepKind::Fault(fault), _) => (Deed::Fault(fault.clone()), None),
            _ => {
                (Deed::Change(step.commands.iter().map(|line| secrets.hide(line)).collect()), None)
            }
        };
        let (at, cue) = (step.at, Cue::of_user(step.at.since(stage.started_at), deed));
        let mut item = Self { step: Some(step), failure, ..Self::new(cue) };

        let mut act =
            Act { replay, is_by_user: true, only_looks: is_repair, ..item.act(at, stage) };
        act.is_amid_trouble |=
            stage.acts.iter().any(|earlier| earlier.is_open() && earlier.is_in_effect(at));
        item.add_act(act, stage);
        item
    }

    /// For a user's failure that is prepared first, before the recorder sees its effects.
    pub(super) fn note_strike(&mut self, stage: &mut Stage<'_>) {
        if let State::Preparing(act) = self.state {
            self.await_strike(act, stage);
        }
    }

    /// For a user's failure, after the recorder has seen its effects.
    pub(super) fn note_end_of_script(&mut self, stage: &mut Stage<'_>) {
        if let (State::Begun(act), Some(failure)) = (&self.state, &self.failure)
            && stage.acts[*act].done_at.is_none()
            && let Some(Err(error)) = follow_script(
                failure.script,
                true,
                &mut stage.acts[*act],
                stage.recorder,
                stage.cluster,
            )
        {
            self.refusal = Some(error);
        }
    }

    pub(crate) fn begin_repair(&mut self, at: SimTime, script: u64, act: &mut Act) {
        self.failure.iter_mut().for_each(|failure| failure.repair = Repair::Started { at, script });
        act.repairs.push(at);
        (act.repaired_at, act.awaits_repair) = (Some(at), true);
    }

    /// Ends an account whose requests still fail, but for another reason.
    pub(crate) fn end_account(&mut self, at: SimTime) {
        if let Some(account) = &mut self.account {
            let after = at.since(account.began_at);
            (account.ending, account.outcome.recovered_after) =
                (Ok(Ending::Recovered { after }), Some(after));
            account.outcome.requests_lost.still_grows = false;
        }
    }

    pub(super) fn follow_goals(&mut self, lesson: &Lesson, cluster: &Cluster) {
        let ended =
            self.cue.goal.filter(|step| *step < lesson.current() && self.is_reached.is_none());
        if let Some(step) = ended {
            let has_failed = lesson.steps()[step].solution == SolutionState::Failed;
            self.is_reached = Some(!has_failed);
            self.shortfall =
                has_failed.then(|| check::first_violation(lesson, step, cluster)).flatten();
        }
        self.is_judged = lesson.handed_over_at().is_none_or(|at| self.had_ended_by(at));
    }

    fn had_ended_by(&self, at: SimTime) -> bool {
        match self.account() {
            Some(account) => {
                account.outcome.recovered_after.is_some_and(|span| account.began_at + span < at)
            }
            None => self.checked().is_some() || self.error().is_some() && self.is_judged,
        }
    }

    /// Notes what has been started, before the recorder sees its effects.
    pub(super) fn note_beginnings(&mut self, index: usize, stage: &mut Stage<'_>) {
        self.failure = stage.schedule.failure(index).cloned();
        self.mend = stage.schedule.mend(index).cloned();
        match self.state {
            State::Ahead => self.begin(index, stage),
            State::Preparing(act) => self.await_strike(act, stage),
            State::Begun(_) | State::Checked(_) | State::PassedOver | State::Impossible(_) => {}
        }

        if let (
            State::Begun(act),
            Some(TimedFailure { plan, repair: Repair::Started { at, .. }, .. }),
        ) = (&self.state, &self.failure)
            && stage.acts[*act].repairs.is_empty()
        {
            stage.acts[*act].repairs.push(*at);
            stage.acts[*act].repaired_at = Some(*at);
            let command = shortened(&plan.commands(&plan.failure.undo).join("; "));
            stage.recorder.note(*at, Fact::Repaired { command });
        }
        if let (State::Begun(act), Some(Mend { at, fault, is_done: true })) =
            (&self.state, &self.mend)
            && std::mem::take(&mut stage.acts[*act].awaits_repair)
        {
            stage.acts[*act].repairs.push(*at);
            stage.recorder.note(
                *at,
                Fact::Repaired { command: format!("fault {}", fault_syntax::to_text(fault)) },
            );
        }
    }

    fn begin(&mut self, index: usize, stage: &mut Stage<'_>) {
        self.is_of_experiment = stage.lesson.is_some_and(|lesson| is_experiment(lesson.scenario()));
        self.first_cause = stage.recorder.causes_seen();

        if let Some(commands) = stage.schedule.solution(index) {
            self.cue.deed = Deed::Change(commands.to_vec());
        }
        let is_check = matches!(self.cue.deed, Deed::Check(_));
        if stage.schedule.is_solved_by_user(index) || is_check && !self.is_judged {
            self.state = State::PassedOver;
            return;
        }

        if let (Deed::Check(wanted), Some(lesson)) = (&self.cue.deed, stage.lesson) {
            let secrets = &stage.recorder.recording.secrets;
            self.state =
                match check::evaluate(wanted, lesson, stage.cluster, &|text| secrets.hide(text)) {
                    Ok(checked) => State::Checked(checked),
                    Err(error) => State::Impossible(LabError::Refused(secrets.hide(&error))),
                };
            return;
        }

        let at = stage.started_at + self.cue.at;
        let is_change = matches!(self.cue.deed, Deed::Change(_));
        if !is_change && let Some(error) = stage.schedule.error(index, stage.cluster) {
            // What was broken before is the likeliest reason.
            self.earlier = first_trouble(stage.recorder, stage.cluster);
            return self.fail(LabError::Refused(stage.recorder.recording.secrets.hide(&error)));
        }

        let company = match stage.acts.iter().all(|act| act.only_looks) {
            true if stage.recorder.is_unsettled(stage.cluster) => Company::Unrest,
            true => Company::None,
            false => Company::EarlierActs,
        };
        let fork = if self.only_looks() { None } else { stage.schedule.fork_without(index) };
        let replay = fork.map(|player| Replay::new(player, stage.recorder.clone(), stage.has_user));

        let mut act = Act {
            replay,
            company,
            has_expectations: self.cue.expect.is_some(),
            is_of_experiment: self.is_of_experiment,
            ..self.act(at, stage)
        };
        act.lacks_call = self.is_of_experiment && model::lacks_call(stage.cluster, &act.backends);
        act.is_amid_trouble |= stage.acts.iter().any(|earlier| earlier.is_in_effect(at));
        self.add_act(act, stage);
    }

    fn add_act(&mut self, act: Act, stage: &mut Stage<'_>) {
        let has_setup = self.plan().is_some_and(|plan| !plan.failure.prepare.is_empty());
        self.state = if has_setup {
            State::Preparing(stage.acts.len())
        } else {
            State::Begun(stage.acts.len())
        };
        stage.acts.push(act);
    }

    fn act(&mut self, at: SimTime, stage: &mut Stage<'_>) -> Act {
        let act = Act::new(at, stage.recorder, stage.cluster).with_written_programs(stage.spec);
        self.earlier.clone_from(&act.earlier);

        match (&self.cue.deed, &self.failure) {
            (_, Some(failure)) => Act {
                awaits_repair: failure.repair != Repair::Never,
                ..act.with_plan(&failure.plan)
            },
            (Deed::Break(_) | Deed::AddNodes(_) | Deed::Check(_), None) => act,
            (Deed::Fault(fault), None) => {
                stage
                    .recorder
                    .note(at, Fact::Fault { fault: fault.name(), target: fault.target() });
                Act {
                    awaits_repair: self.mend.is_some(),
                    ..act.naming(&fault.target(), &stage.recorder.recording)
                }
            }
            (Deed::Change(commands), None) => {
                let text = commands.join("; ");
                let only_looks = self.only_looks();
                // The commands of a user are noted one by one, as they run.
                if !only_looks && self.step.is_none() {
                    stage.recorder.note(at, Fact::ScenarioCommand { command: shortened(&text) });
                }
                Act { only_looks, ..act.naming(&text, &stage.recorder.recording) }
            }
        }
    }

    fn await_strike(&mut self, index: usize, stage: &mut Stage<'_>) {
        let Some(failure) = &self.failure else { return };
        let (act, last_seen) = (&mut stage.acts[index], stage.recorder.recording.until);
        let error = match Progress::of(stage.cluster, failure.script) {
            Progress::Preparing if last_seen < act.started_at + COMMAND_TIME_MAX => return,
            Progress::Preparing => LabError::NeverBegins,
            Progress::Refused(error) => {
                LabError::Refused(stage.recorder.recording.secrets.hide(&error))
            }
            Progress::Running | Progress::Done | Progress::CheckFailed(_) => {
                let actions = stage.recorder.new_actions(stage.cluster);
                act.at = actions.first().map_or(last_seen, |action| action.at);
                self.state = State::Begun(index);
                return;
            }
        };
        (act.done_at, act.awaits_repair) = (Some(last_seen), false);
        self.fail(error);
    }

    /// Notes the commands that have ended, after the recorder has seen their effects.
    pub(super) fn note_endings(&mut self, index: usize, stage: &mut Stage<'_>) {
        let State::Begun(act) = self.state else { return };
        let Some(TimedFailure { script, repair, .. }) = self.failure else {
            return self.follow_commands(index, act, stage);
        };

        let act = &mut stage.acts[act];
        if act.done_at.is_none()
            && let Some(Err(error)) =
                follow_script(script, true, act, stage.recorder, stage.cluster)
        {
            // It has not happened, so nothing is charged to it.
            (act.only_looks, act.awaits_repair) = (true, false);
            return self.fail(LabError::Refused(error));
        }
        if act.has_check_failed
            && self.check_error.is_none()
            && let Progress::CheckFailed(error) = Progress::of(stage.cluster, script)
        {
            self.check_error = Some(stage.recorder.recording.secrets.hide(&error));
        }
        if let (Repair::Started { at, script }, true) = (repair, act.awaits_repair) {
            let end = follow_script(script, false, act, stage.recorder, stage.cluster);
            act.awaits_repair = end.is_none() && stage.cluster.now() < at + COMMAND_TIME_MAX;
            self.repair_error = end.and_then(Result::err);
        }
    }

    /// A command may be there to fail, as one that probes the API. That is its result then.
    fn follow_commands(&mut self, index: usize, act: usize, stage: &mut Stage<'_>) {
        let (schedule, now, act) = (stage.schedule, stage.cluster.now(), &mut stage.acts[act]);
        if act.done_at.is_some() {
            return;
        }

        let known = std::mem::take(&mut self.commands);
        let secrets = &stage.recorder.recording.secrets;
        for (place, result) in schedule.commands(index, stage.cluster).into_iter().enumerate() {
            // The lines of a script start one after the other.
            let first_seen = if known.is_empty() { act.at } else { now };
            self.commands.push(CommandRun {
                started_at: known.get(place).map_or(first_seen, |it| it.started_at),
                seen_at: known
                    .get(place)
                    .filter(|it| it.exit_code.is_some())
                    .map_or(now, |it| it.seen_at),
                line: secrets.hide(&result.line),
                output: secrets.hide(&result.output),
                exit_code: result.exit_code,
            });
        }
        if let Deed::Change(lines) = &mut self.cue.deed {
            *lines = lines.iter().map(|line| secrets.hide(line)).collect();
        }

        for (place, command) in self.commands.iter().enumerate() {
            let was_running = known.get(place).is_none_or(|it| it.exit_code.is_none());
            if let Some(code) = command.exit_code.filter(|code| *code != 0 && was_running) {
                let error = error_in(&command.output)
                    .map_or_else(|| format!("exit code {code}."), quotation);
                if !act.has_check_failed
                    && let Some(subject) = call_of_command(stage.cluster, &command.line, act.at)
                {
                    act.command_cause = cause_of(stage.cluster, &subject);
                }
                act.has_check_failed = true;
                act.note_error(
                    now,
                    Fact::CommandFailed { command: shortened(&command.line), error },
                    stage.recorder,
                );
            }
        }

        if !schedule.is_running(index, stage.cluster) {
            // What it has created had no lane when it began.
            if let (Deed::Change(lines), []) = (&self.cue.deed, &act.aims[..]) {
                *act = act.clone().naming(&lines.join("; "), &stage.recorder.recording);
            }
            act.done_at = Some(now);
            if !act.only_looks {
                stage.recorder.verify_data(stage.cluster);
                stage.model.follow(stage.cluster, act);
            }

            if matches!(self.cue.deed, Deed::Change(_)) && !act.only_looks {
                act.no_change = no_change::of(&self.commands, self.first_cause, stage.cluster);
            }
        }
    }

    pub(super) fn fail(&mut self, error: LabError) {
        self.state = State::Impossible(error);
        self.account = None;
    }

    /// They are its own unless an earlier failure was failing requests too.
    pub(super) fn add_late_losses(&mut self, count: u64) {
        let measure = self.account.as_mut().map(|account| &mut account.outcome.requests_lost);
        if let Some(measure) = measure.filter(|measure| measure.anyway == 0) {
            measure.late = count;
        }
    }

    pub(crate) fn take_account(&mut self, accounts: &[Option<Account>]) {
        if let State::Begun(act) = self.state
            && let Some(Some(account)) = accounts.get(act)
        {
            self.account = Some(account.clone());
        }
    }

    /// When it begins, or when its repair does.
    pub(super) fn next_due(&self, started_at: SimTime) -> Option<SimTime> {
        match (&self.state, &self.failure) {
            (State::Ahead, _) => Some(started_at + self.cue.at),
            (_, Some(TimedFailure { repair: Repair::DueAt(at), .. })) => Some(*at),
            _ => self.mend.as_ref().map(|it| it.at),
        }
    }

    #[must_use]
    pub fn is_preparing(&self) -> bool {
        matches!(self.state, State::Preparing(_))
    }

    #[must_use]
    pub fn has_begun(&self) -> bool {
        !matches!(self.state, State::Ahead)
    }

    /// Until the whole programme is over, an account that has ended may go on.
    #[must_use]
    pub fn is_over(&self) -> bool {
        if self.cue.goal.is_some() && self.is_reached.is_none() {
            return false;
        }
        self.error().is_some()
            || self.checked().is_some()
            || matches!(self.state, State::PassedOver)
            || self.account().is_some_and(|it| it.ending().is_some())
    }

    /// What the user has done; `None` for an entry of a timeline.
    #[must_use]
    pub fn step(&self) -> Option<&Step> {
        self.step.as_ref()
    }

    /// Whether nothing about it will change any more.
    #[must_use]
    pub fn is_final(&self) -> bool {
        self.closed_at.is_some()
    }

    /// When it became final.
    #[must_use]
    pub fn closed_at(&self) -> Option<SimTime> {
        self.closed_at
    }

    #[must_use]
    pub fn standing(&self) -> Standing {
        if self.step.is_some() {
            return self.standing;
        }
        let Some(account) = self.account() else {
            return match self.state {
                State::Ahead => Standing::Coming,
                State::Preparing(_) | State::Begun(_) => Standing::Running,
                State::Checked(_) | State::PassedOver => Standing::Finished,
                State::Impossible(_) => Standing::Refused,
            };
        };
        match account.ending() {
            _ if account.is_running && !self.is_final() => Standing::Running,
            _ if self.only_looks() => Standing::Finished,
            _ if self.repaired_after().is_some() => Standing::Repaired,
            Some(Ending::Recovered { .. }) => Standing::Finished,
            // Nobody follows it after the timeline has ended.
            _ if self.is_final() => Standing::Finished,
            _ if account.settled_at.is_some() && !account.outcome.requests_lost.still_grows => {
                Standing::Settling
            }
            _ if account.is_bystander => Standing::Settling,
            _ => Standing::Active,
        }
    }

    /// Whether it has only commands like `kubectl get`.
    #[must_use]
    pub fn only_looks(&self) -> bool {
        let Deed::Change(commands) = &self.cue.deed else {
            return matches!(self.cue.deed, Deed::Check(_));
        };
        self.step.is_none() && commands.iter().all(|it| Effect::of(it) != Effect::Change)
    }

    /// Why it could not happen.
    #[must_use]
    pub fn error(&self) -> Option<&LabError> {
        let State::Impossible(error) = &self.state else { return None };
        Some(error)
    }

    /// `None` unless it is a check that has been made.
    #[must_use]
    pub fn checked(&self) -> Option<&Checked> {
        let State::Checked(checked) = &self.state else { return None };
        Some(checked)
    }

    /// What was broken before it.
    #[must_use]
    pub fn earlier(&self) -> Option<&Message> {
        self.earlier.as_ref()
    }

    /// `None` unless it is a failure of the lab that has begun.
    #[must_use]
    pub fn plan(&self) -> Option<&Plan> {
        if self.error().is_some() {
            return None;
        }
        self.failure.as_ref().map(|failure| Arc::as_ref(&failure.plan))
    }

    #[must_use]
    pub fn account(&self) -> Option<&Account> {
        self.account.as_ref()
    }

    /// When its own repair began.
    #[must_use]
    pub fn repaired_at(&self) -> Option<SimTime> {
        let Repair::Started { at, .. } = self.failure.as_ref()?.repair else { return None };
        Some(at)
    }

    /// How long after the failure its `for` has repaired it.
    #[must_use]
    pub fn repaired_after(&self) -> Option<SimDuration> {
        let ((Some(TimedFailure { repair: Repair::Started { at, .. }, .. }), _)
        | (_, Some(Mend { at, is_done: true, .. }))) = (&self.failure, &self.mend)
        else {
            return None;
        };
        Some(at.since(self.account().filter(|_| self.repair_error.is_none())?.began_at))
    }

    /// Whether it belongs among the results. A change does if it has done harm, or can pass or fail.
    #[must_use]
    pub fn is_failure(&self) -> bool {
        let has_harmed = self.account().is_some_and(|it| !it.outcome.harms.is_empty());
        !matches!(self.cue.deed, Deed::Change(_) | Deed::AddNodes(_))
            || self.has_passed().is_some()
            || has_harmed
    }
}

/// A command such as `kubectl drain` reports some progress before its error.
fn error_in(output: &str) -> Option<&str> {
    let is_error = |line: &&str| line.starts_with("error") || line.starts_with("Error");
    output.lines().find(is_error).or(output.lines().next())
}

/// Notes how the script of a failure or of its repair has ended. Returns `None` while it runs, and
/// the error of a command that was refused.
fn follow_script(
    script: u64,
    is_cause: bool,
    act: &mut Act,
    recorder: &mut Recorder,
    cluster: &Cluster,
) -> Option<Result<(), String>> {
    let now = cluster.now();
    let end = match Progress::of(cluster, script) {
        Progress::Preparing | Progress::Running => return None,
        Progress::Done => Ok(()),
        Progress::CheckFailed(error) => {
            act.has_check_failed = true;
            act.note_error(now, Fact::ScriptFailed { error: quotation(&error) }, recorder);
            Ok(())
        }
        // The repair has cut it short.
        Progress::Refused(_) if is_cause && !act.repairs.is_empty() => Ok(()),
        Progress::Refused(error) => {
            act.note_error(now, Fact::ScriptFailed { error: quotation(&error) }, recorder);
            Err(recorder.recording.secrets.hide(&error))
        }
    };

    if is_cause {
        act.done_at = Some(now);
    }
    Some(end)
}
