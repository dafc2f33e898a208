//! Inputs are replayed in another process before the app replays them, since a panic ends the
//! process in which it happens.

use std::sync::Arc;
use std::task::Poll;

use serde::{Deserialize, Serialize};

use podlab_engine::SimDuration;
use podlab_scenario::load;
use podlab_session::attempt::{Attempt, Replay};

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

        let continued = self.0.take().and_then(|(mut replay, before)| {
            let new_inputs = inputs.strip_prefix(before.complete_inputs())?;
            replay.extend(&format!("{new_inputs}{clock}")).ok().map(|()| replay)
        });
        let mut replay = match continued {
            Some(replay) => replay,
            None => {
                let scenario =
                    load("lesson.yaml", &job.scenario).map_err(|error| error.to_string())?;
                let replay = Attempt::new(Arc::new(scenario), job.seed).replay();
                let mut replay = replay.map_err(|error| error.to_string())?.without_checkpoints();
                replay.extend(&format!("{inputs}{clock}"))?;
                replay
            }
        };
        while replay.advance() {}

        replay.session().clone().run_for(if job.will_be_played {
            PLAYED_TIME_AHEAD
        } else {
            TIME_AHEAD
        });
        self.0 = Some((replay, job.transcript));
        Ok(())
    }
}

/// The app's end: which state of one attempt has passed.
pub(super) struct Trial {
    start_process: StartTrialProcess,
    process: Option<Box<dyn TrialProcess>>,
    running: Option<Run>,
    passed: Option<Run>,
}

struct Run {
    transcript: Transcript,
    will_be_played: bool,
    /// Of a run without the last input: why the one with it has failed.
    crash: Option<String>,
}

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
        let mut next = None;
        if let Some(process) = &mut self.process
            && self.running.is_some()
            && let Poll::Ready(result) = process.result()
            && let Some(run) = self.running.take()
        {
            match result {
                Ok(()) if run.crash.is_none() => self.passed = Some(run),
                Ok(())
                    if will_be_played
                        && without_last_input(transcript).inputs == run.transcript.inputs =>
                {
                    return Ok(Verdict::WithoutLastInput(
                        self.passed.insert(run).transcript.clone(),
                    ));
                }
                // The attempt has changed meanwhile.
                Ok(()) => {}
                Err(TrialFailure::Crashed(message)) if will_be_played && run.crash.is_none() => {
                    self.stop();
                    next = Some(Run {
                        transcript: without_last_input(transcript),
                        will_be_played,
                        crash: Some(message),
                    });
                }
                Err(TrialFailure::Crashed(message) | TrialFailure::Other(message)) => {
                    self.stop();
                    return Err(run.crash.unwrap_or(message));
                }
            }
        }

        // A rewind drops inputs, and with them what has passed.
        self.passed.take_if(|run| {
            run.transcript.generation != transcript.generation
                || !transcript.inputs.starts_with(&run.transcript.inputs)
        });
        let has_passed = self.passed.as_ref().is_some_and(|run| {
            run.transcript.inputs.len() == transcript.inputs.len()
                && run.transcript.clock == transcript.clock
                && (run.will_be_played || !will_be_played)
        });
        if has_passed {
            return Ok(Verdict::Passed);
        }

        if self.running.is_none() {
            let run = next.unwrap_or_else(|| Run {
                transcript: transcript.clone(),
                will_be_played,
                crash: None,
            });
            self.start(scenario, seed, run)?;
        }
        Ok(self.passed.as_ref().map_or(Verdict::Pending, |run| Verdict::Partly(&run.transcript)))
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

fn without_last_input(transcript: &Transcript) -> Transcript {
    let before_last = transcript.complete_inputs().trim_end().rfind('\n').map_or(0, |end| end + 1);
    Transcript {
        inputs: transcript.inputs[..before_last].to_owned(),
        clock: String::new(),
        ..*transcript
    }
}
