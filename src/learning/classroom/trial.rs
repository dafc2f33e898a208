//! Inputs are replayed in another process before the app replays them, since a panic ends the
//! process in which it happens.

use std::sync::Arc;
use std::task::Poll;

use serde::{Deserialize, Serialize};

use podlab_engine::SimDuration;
use podlab_scenario::load_stored;
use podlab_session::attempt::{self, Attempt, Replay};

use super::transcript::Transcript;

/// The last input has only been submitted when a replay ends; it takes effect as soon as time
/// passes.
const TIME_AHEAD: SimDuration = SimDuration::from_secs(1);
/// For an attempt that is about to be played on.
const PLAYED_TIME_AHEAD: SimDuration = SimDuration::from_secs(30);

#[derive(Serialize, Deserialize)]
pub struct TrialJob {
    scenario: String,
    seed: u64,
    transcript: Transcript,
    will_be_played: bool,
}

/// Each variant holds a message for the user.
#[derive(Debug, PartialEq, Eq)]
pub enum TrialFailure {
    /// The process has ended.
    Crashed(String),
    Other(String),
}

/// A process with a [`TrialReplay`]. It ends when this is dropped.
pub trait TrialProcess {
    /// The next job follows the result of the one before.
    fn start(&mut self, job: TrialJob);

    /// May wait for some milliseconds.
    fn result(&mut self) -> Poll<Result<(), TrialFailure>>;
}

pub type StartTrialProcess = fn() -> Result<Box<dyn TrialProcess>, String>;

/// The work of the other process.
#[derive(Default)]
pub struct TrialReplay(Option<(Replay, Transcript)>);

impl TrialReplay {
    /// # Errors
    /// When the attempt is damaged.
    pub fn run(&mut self, job: TrialJob) -> Result<(), String> {
        let inputs = job.transcript.complete_inputs();
        let clock = &job.transcript.clock;

        // If the inputs only continue those of the last job, so does the replay.
        let continued = self.0.take().and_then(|(mut replay, before)| {
            let new_inputs = inputs.strip_prefix(before.complete_inputs())?;
            replay.extend(&format!("{new_inputs}{clock}")).ok().map(|()| replay)
        });
        let mut replay = match continued {
            Some(replay) => replay,
            None => {
                let scenario =
                    load_stored("lesson.yaml", &job.scenario).map_err(|error| error.to_string())?;
                let replay = Attempt::new(Arc::new(scenario), job.seed).replay();
                let mut replay = replay.map_err(|error| error.to_string())?.without_checkpoints();
                replay.extend(&format!("{inputs}{clock}"))?;
                replay
            }
        };
        while replay.advance() {}

        // On a copy, so that the next job can go on from the last input.
        let time_ahead = if job.will_be_played { PLAYED_TIME_AHEAD } else { TIME_AHEAD };
        replay.session().clone().run_for(time_ahead);

        self.0 = Some((replay, job.transcript));
        Ok(())
    }
}

/// The app's side of the trials of one attempt: which job runs, and which state has passed.
pub(super) struct Trial {
    start_process: StartTrialProcess,
    process: Option<Box<dyn TrialProcess>>,
    running: Option<Run>,
    passed: Option<Run>,
}

/// A job that runs or has run.
struct Run {
    transcript: Transcript,
    will_be_played: bool,
    /// Set if this run leaves out the last input: why the run with that input crashed.
    crash: Option<String>,
}

impl Run {
    /// Whether `transcript` begins with what this run has replayed.
    fn is_continued_by(&self, transcript: &Transcript) -> bool {
        self.transcript.generation == transcript.generation
            && transcript.inputs.starts_with(&self.transcript.inputs)
    }

    fn lacks_only_last_input_of(&self, transcript: &Transcript) -> bool {
        self.transcript.inputs == without_last_input(transcript).inputs
    }

    /// Whether a run that [is continued by](Self::is_continued_by) `transcript` leaves nothing of
    /// it to try.
    fn covers(&self, transcript: &Transcript, will_be_played: bool) -> bool {
        self.transcript.inputs.len() == transcript.inputs.len()
            && self.transcript.clock == transcript.clock
            && (self.will_be_played || !will_be_played)
    }
}

/// How much of an attempt is safe to replay in the app.
pub(super) enum Verdict<'t> {
    /// Nothing that the attempt still begins with has passed.
    Pending,
    /// This much may be replayed; more is being tried.
    Partly(&'t Transcript),
    Passed,
    /// The attempt can be played on only as this.
    WithoutLastInput(Transcript),
}

impl Trial {
    pub(super) fn new(start_process: StartTrialProcess) -> Self {
        Self { start_process, process: None, running: None, passed: None }
    }

    /// Ends the process. What has passed is forgotten.
    pub(super) fn stop(&mut self) {
        *self = Self::new(self.start_process);
    }

    /// Takes the result of the running job, if it has one, and starts the next job. Call it until
    /// the verdict is final.
    pub(super) fn check(
        &mut self,
        scenario: &str,
        seed: u64,
        transcript: &Transcript,
        will_be_played: bool,
    ) -> Result<Verdict<'_>, String> {
        let mut crash = None;
        match self.take_finished() {
            Some((run, Ok(()))) if run.crash.is_none() => self.passed = Some(run),
            Some((run, Ok(()))) if will_be_played && run.lacks_only_last_input_of(transcript) => {
                let shorter = self.passed.insert(run).transcript.clone();
                return Ok(Verdict::WithoutLastInput(shorter));
            }
            // No result yet, or that of a shortened run whose attempt has changed meanwhile.
            None | Some((_, Ok(()))) => {}
            Some((run, Err(failure))) => {
                self.stop();
                crash = Some(crash_to_retry(run, failure, will_be_played)?);
            }
        }

        // A rewind drops inputs, and with them what has passed.
        self.passed.take_if(|run| !run.is_continued_by(transcript));
        if self.passed.as_ref().is_some_and(|run| run.covers(transcript, will_be_played)) {
            return Ok(Verdict::Passed);
        }

        if self.running.is_none() {
            let transcript =
                if crash.is_some() { without_last_input(transcript) } else { transcript.clone() };
            self.start(scenario, seed, Run { transcript, will_be_played, crash })?;
        }
        Ok(self.passed.as_ref().map_or(Verdict::Pending, |run| Verdict::Partly(&run.transcript)))
    }

    /// The running job and its result, once it has one.
    fn take_finished(&mut self) -> Option<(Run, Result<(), TrialFailure>)> {
        self.running.as_ref()?;
        let Poll::Ready(result) = self.process.as_mut()?.result() else { return None };
        Some((self.running.take()?, result))
    }

    fn start(&mut self, scenario: &str, seed: u64, run: Run) -> Result<(), String> {
        let process = match &mut self.process {
            Some(process) => process,
            None => self.process.insert((self.start_process)()?),
        };

        let transcript = run.transcript.clone();
        process.start(TrialJob {
            scenario: scenario.to_owned(),
            seed,
            transcript,
            will_be_played: run.will_be_played,
        });
        self.running = Some(run);
        Ok(())
    }
}

/// An attempt that is to be played gets one more try after a crash, without its last input; this
/// returns the message of that crash. Any other failure is final, and is reported with the first
/// message.
fn crash_to_retry(run: Run, failure: TrialFailure, will_be_played: bool) -> Result<String, String> {
    match (run.crash, failure) {
        (Some(first), _) => Err(first),
        (None, TrialFailure::Crashed(message)) if will_be_played => Ok(message),
        (None, TrialFailure::Crashed(message) | TrialFailure::Other(message)) => Err(message),
    }
}

fn without_last_input(transcript: &Transcript) -> Transcript {
    let inputs = attempt::without_last_input(transcript.complete_inputs());
    Transcript { inputs, clock: String::new(), ..*transcript }
}
