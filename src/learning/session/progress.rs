//! The file `progress.json`: which scenarios a learner has solved, and the results of exams.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::Value;

use podlab_engine::{Sort, SortedMap};
use podlab_scenario::Lesson;
use podlab_scenario::assessment::{AssessmentKind, Score};
use podlab_scenario::class_exam::lacks_answers;

/// The contents of `progress.json`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Progress {
    pub scenarios: BTreeMap<String, Record>,
    pub language: Option<String>,
    pub last: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Record {
    /// The most steps that any attempt has completed.
    pub steps_done: usize,
    pub is_solved: bool,
    /// Hints taken in the attempt that solved it with the fewest.
    pub hints: usize,
    /// Simulated seconds of the fastest solution.
    pub best_seconds: Option<u64>,
    /// Of the last attempt that has ended, if the scenario is an exam.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub result: Option<ExamResult>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
#[non_exhaustive]
pub struct ExamResult {
    /// Counts the results of all exams, so that the latest is known.
    pub number: u64,
    pub score: Score,
    /// In percent.
    pub pass_mark: u32,
    pub competencies: BTreeMap<String, Score>,
}

impl ExamResult {
    #[must_use]
    pub fn is_passed(&self) -> bool {
        self.score.percent() >= self.pass_mark.into()
    }
}

/// Where progress is kept between two starts. Errors are messages for the user.
pub trait ProgressStore {
    /// Empty progress if nothing was saved yet.
    fn load(&self) -> Result<Progress, String>;

    /// After an error the store holds what it held before.
    fn save(&self, progress: &Progress) -> Result<(), String>;
}

impl Progress {
    pub fn from_json(text: &str) -> Result<Self, String> {
        // Editors on Windows put a byte order mark first.
        serde_json::from_str(text.trim_start_matches('\u{feff}'))
            .map_err(|error| format!("this is not a progress file ({error})"))
    }

    #[must_use]
    pub fn to_json(&self) -> String {
        serde_json::to_string_pretty(self).expect("all keys are strings")
    }

    /// The text of a file of progress with this progress merged in. Fields that only a newer podlab
    /// knows stay.
    ///
    /// # Errors
    /// When `stored` is no file of progress.
    pub fn merged_into(&self, stored: &str) -> Result<String, String> {
        let mut merged = Self::from_json(stored)?;
        merged.merge(self);
        merged.language = self.language.clone().or(merged.language);
        merged.last = self.last.clone().or(merged.last);

        let mut file: Value = serde_json::from_str(stored.trim_start_matches('\u{feff}'))
            .map_err(|error| error.to_string())?;
        overlay(&mut file, serde_json::to_value(merged).expect("all keys are strings"));
        Ok(serde_json::to_string_pretty(&file).expect("all keys are strings"))
    }

    /// Takes the better result of each scenario, and the later one of each exam.
    pub fn merge(&mut self, other: &Self) {
        for (name, record) in &other.scenarios {
            self.record(
                name,
                record.steps_done,
                record.is_solved,
                record.hints,
                record.best_seconds.unwrap_or(0),
            );

            let own = &mut self.scenarios.entry(name.clone()).or_default().result;
            if own.as_ref().map(|it| it.number) < record.result.as_ref().map(|it| it.number) {
                own.clone_from(&record.result);
            }
        }
    }

    /// With the names of their exams, the latest first.
    #[must_use]
    pub fn results(&self) -> Vec<(&str, &ExamResult)> {
        let records = self.scenarios.iter();
        let mut results: Vec<_> =
            records.filter_map(|(name, it)| Some((name.as_str(), it.result.as_ref()?))).collect();
        results.stable_sort_by_key(|(_, result)| Reverse(result.number));
        results
    }

    /// The competencies that have not got all points in the latest exam that had them: the smallest
    /// share first, and of equal shares the one that has lost most.
    #[must_use]
    pub fn weak_competencies(&self) -> Vec<(&str, Score)> {
        let mut latest = SortedMap::<&str, Score>::new();
        for (name, score) in self.results().into_iter().rev().flat_map(|(_, it)| &it.competencies) {
            latest.insert(name, *score);
        }

        let mut weak: Vec<_> = latest.iter().map(|(name, score)| (*name, *score)).collect();
        weak.retain(|(_, score)| score.points < score.points_max);
        weak.stable_sort_by_key(|(_, it)| (it.percent(), Reverse(it.points_max - it.points)));
        weak
    }

    /// Records the state of an attempt.
    pub fn record(
        &mut self,
        name: &str,
        steps_done: usize,
        is_solved: bool,
        hints: usize,
        seconds: u64,
    ) {
        let record = self.scenarios.entry(name.to_owned()).or_default();
        record.steps_done = record.steps_done.max(steps_done);
        if is_solved {
            // Until it is solved for the first time, the stored 0 is no result.
            record.hints = if record.is_solved { record.hints.min(hints) } else { hints };
            record.is_solved = true;
            record.best_seconds =
                Some(record.best_seconds.map_or(seconds, |best| best.min(seconds)));
        }
    }

    /// Records the result of an exam under this key, once the exam has ended.
    pub fn record_result_as(&mut self, key: &str, lesson: &Lesson) {
        let rules = lesson.assessment().filter(|rules| rules.kind == AssessmentKind::Exam);
        // A seat of a class has no result until the answers are released.
        let has_result = lesson.is_finished() && !lacks_answers(lesson.scenario());
        let Some(rules) = rules.filter(|_| has_result) else { return };

        let scores = lesson.scores_by_competency();
        let result = ExamResult {
            number: self.results().first().map_or(0, |(_, it)| it.number).saturating_add(1),
            score: lesson.score(),
            pass_mark: rules.pass_mark,
            competencies: scores.iter().map(|(name, score)| ((*name).to_owned(), *score)).collect(),
        };

        // This is called again and again while the report is open.
        let own = &mut self.scenarios.entry(key.to_owned()).or_default().result;
        if own
            .as_ref()
            .is_none_or(|own| *own != ExamResult { number: own.number, ..result.clone() })
        {
            *own = Some(result);
        }
    }
}

/// Writes `known` over `file`, and leaves the other fields of its objects.
fn overlay(file: &mut Value, known: Value) {
    match (file, known) {
        (Value::Object(file), Value::Object(known)) => {
            for (name, value) in known {
                overlay(file.entry(name).or_insert(Value::Null), value);
            }
        }
        (file, known) => *file = known,
    }
}
