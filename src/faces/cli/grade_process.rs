//! Grades one attempt in a process of its own. Somebody else's scenario and inputs may take any
//! time and memory, or meet a bug.

use std::io::{self, Write};
use std::process::{Command, ExitStatus, Output, Stdio};
use std::sync::Arc;
use std::time::Duration;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use podlab_scenario::class_exam::lacks_answers;
use podlab_scenario::{Language, Scenario, catalog, load};
use podlab_session::attempt::{Attempt, scenario_hash};
use podlab_session::grade::Grade;

use super::failure::Failure;
use super::process_limits::{TIMED_OUT, limit_memory, limit_time};
use super::provenance::Provenance;

/// For reading the scenario in an attempt's first line.
const HEADING_TIME_MAX: Duration = Duration::from_secs(10);

#[derive(Serialize, Deserialize)]
pub(super) struct Job {
    pub file: String,
    pub text: String,
    /// The teacher's own lessons: names and texts.
    pub lessons: Vec<(String, String)>,
    pub language: Language,
    /// Whether to find out where the attempt's copy of the lesson comes from.
    pub checks_copy: bool,
}

/// The grade that an attempt gets if its copy of the lesson is trusted, and whether it can be.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Replayed {
    pub grade: Grade,
    /// `None` if the copy was not checked, or is not used.
    pub provenance: Option<Provenance>,
}

impl Job {
    /// An error means that not even the attempt's first line can be used.
    pub(super) fn run(&self, timeout: Duration) -> Result<Replayed, String> {
        let output = self
            .run_process(timeout)
            .map_err(|error| format!("the replay could not be started: {error}"))?;

        let stdout = String::from_utf8_lossy(&output.stdout);
        let mut lines = stdout.lines();
        let ended = || why_it_ended(output.status, timeout);

        let Replayed { grade: heading, provenance } = answer(lines.next(), ended)?;
        let grade = match answer::<Grade>(lines.next(), ended) {
            Ok(grade) => {
                Grade { file: heading.file, notes: [grade.notes, heading.notes].concat(), ..grade }
            }
            Err(error) => Grade { error: Some(error), ..heading },
        };
        Ok(Replayed { grade, provenance })
    }

    fn run_process(&self, timeout: Duration) -> io::Result<Output> {
        let mut command = Command::new(std::env::current_exe()?);
        command.arg("grade-one").stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null());
        let mut child = command.spawn()?;

        // The pipe is closed at the end of this statement, which lets the child begin.
        child
            .stdin
            .take()
            .expect("it is piped")
            .write_all(&serde_json::to_vec(&(self, timeout))?)?;
        child.wait_with_output()
    }

    /// The text of the teacher's lesson that has the name of this one.
    fn own_lesson(&self, scenario: &Scenario) -> Result<Option<String>, String> {
        let Some((_, text)) = self.lessons.iter().find(|(name, _)| name == scenario.name()) else {
            return Ok(None);
        };
        let own = load("lesson", text).map_err(|error| error.to_string())?;
        Ok(Some(as_played(&own, scenario)))
    }

    /// What the first line tells. An attempt brings its scenario, so the grade says if that is not
    /// the known one.
    fn heading(&self) -> Result<Replayed, String> {
        let first_line = self
            .text
            .trim_start_matches('\u{feff}')
            .trim_start()
            .lines()
            .next()
            .unwrap_or_default();
        let Attempt { header, scenario, .. } = Attempt::parse(&self.file, first_line)?;

        let differs = |known: &str| scenario_hash(known) != scenario_hash(&scenario.text);
        let given = self.own_lesson(&scenario)?;
        let provenance = (self.checks_copy && given.is_none() && !lacks_answers(&scenario))
            .then(|| Provenance::of(&scenario, &header.podlab));
        let note = match given {
            Some(given) => {
                differs(&given).then_some("played with another text of the lesson; graded by yours")
            }
            None if lacks_answers(&scenario) || catalog::has(&scenario) => None,
            None => match catalog::find(scenario.name()).map_err(|error| error.to_string())? {
                Some(known) => differs(&as_played(&known, &scenario)).then_some(
                    "graded by its own copy of the lesson, which differs from this podlab's",
                ),
                None => (!self.lessons.is_empty())
                    .then_some("not one of your lessons; graded by its own copy"),
            },
        };

        let grade = Grade {
            file: self.file.clone(),
            person: header.class.unwrap_or_default().person,
            lesson: scenario.name().to_owned(),
            notes: note.into_iter().map(str::to_owned).collect(),
            ..Grade::default()
        };
        Ok(Replayed { grade, provenance })
    }

    fn grade(&self) -> Result<Grade, String> {
        let mut attempt = Attempt::parse(&self.file, &self.text)?;
        if let Some(text) = self.own_lesson(&attempt.scenario)? {
            attempt.scenario = Arc::new(load("lesson", &text).map_err(|error| error.to_string())?);
        }
        Grade::of(attempt, self.language).map_err(|error| error.to_string())
    }
}

/// Reads a line of the process. Without a whole one, the process has ended before it had written it.
fn answer<T: DeserializeOwned>(
    line: Option<&str>,
    why_it_ended: impl Fn() -> String,
) -> Result<T, String> {
    line.and_then(|line| serde_json::from_str(line).ok()).unwrap_or_else(|| Err(why_it_ended()))
}

/// A seat of a class may have had another paper of an exam, or more time.
fn as_played(known: &Scenario, played: &Scenario) -> String {
    podlab_scenario::paper::as_played(known, played).unwrap_or_else(|| known.text.to_string())
}

fn why_it_ended(status: ExitStatus, timeout: Duration) -> String {
    if status.code() == Some(TIMED_OUT) {
        format!(
            "the replay took longer than {timeout:?}; raise the limit with `podlab grade \
            --timeout`"
        )
    } else {
        format!("the replay needed more than 2 GB or hit an error in podlab ({status})")
    }
}

/// The hidden command `grade-one`. It limits itself, so that it also ends if its parent is killed.
pub(super) fn grade_one(out: &mut dyn Write) -> Result<u8, Failure> {
    let (job, timeout): (Job, Duration) =
        serde_json::from_str(&io::read_to_string(io::stdin())?).map_err(Failure::input)?;
    limit_time(HEADING_TIME_MAX + timeout)?;
    limit_memory();

    // The heading is written first, so that a replay that ends this process still has a name.
    writeln!(out, "{}", serde_json::json!(job.heading()))?;
    out.flush()?;

    limit_time(timeout)?;
    writeln!(out, "{}", serde_json::json!(job.grade()))?;
    Ok(0)
}
