//! Lessons in YAML: a starting cluster, a story, goals, hints, solutions.
//!
//! In goes the text of a file. Out come a [`Scenario`] that builds its cluster, and a [`Lesson`]
//! that observes the cluster and knows how far the learner has come. Goals are CEL expressions over
//! the state of the cluster.
//!
//! **Invariants.** A lesson is checked by what the cluster does, never by what was typed.
//! Evaluating a goal changes nothing.
//!
//! Reading order: [`format`](mod@format), `scoring`, [`staging`], [`teaching`], [`notes`], [`text`], [`load`](mod@load) with `load_failure`, [`stored`] and
//! `borrowed_image`, [`bundle`](mod@bundle) with [`folder`] and `origins`, [`scenario`] with `prelude`, [`goal`],
//! [`goals`], [`lesson`] with [`step_progress`], `unmet`, `tries`, `mistakes`, [`waiver`], [`lesson_action`], [`words`] and
//! [`timeline`] with [`schedule`] and [`timed_steps`], [`experiment`] with [`assumptions`] and [`failure`], [`board`], [`step_scripts`] with [`catch_up`],
//! [`assessment`] with [`host`] and [`class_exam`], [`lint`](mod@lint) with `recovery`, [`command`], [`script`], [`run`], [`test`](mod@test),
//! [`mutation`], [`lazy_answers`], [`reference`](mod@reference), [`schema`](mod@schema), [`course`], [`catalog`], [`incident`], [`glossary`], [`pages`], [`killercoda`].

pub mod assessment;
pub mod assumptions;
pub mod before_after;
pub mod board;
mod borrowed_image;
pub mod bundle;
pub mod catalog;
pub mod catch_up;
pub mod class_exam;
pub mod command;
pub mod course;
mod diagnosis;
pub mod draw;
mod empty_values;
pub mod experiment;
mod exported_manifest;
pub mod failure;
pub mod fault_syntax;
mod field_suggestion;
pub mod folder;
pub mod format;
pub mod glossary;
pub mod goal;
pub mod goals;
mod guesses;
pub mod history;
pub mod host;
pub mod incident;
pub mod killercoda;
mod language_tag;
pub mod lazy_answers;
pub mod learning_path;
pub mod lesson;
pub mod lesson_action;
mod limits;
pub mod lint;
pub mod load;
mod load_failure;
pub mod markdown;
mod mistakes;
pub mod mutation;
pub mod narration;
pub mod new_nodes;
pub mod notes;
mod origins;
pub mod own_files;
pub mod own_manifests;
pub mod pages;
pub mod paper;
pub mod pause;
pub mod player;
mod prelude;
mod recovery;
pub mod reference;
pub mod run;
pub mod scenario;
pub mod schedule;
pub mod schema;
mod scoring;
pub mod script;
pub mod secrets;
pub mod setback;
mod settings;
pub mod setup_command;
mod shared_runs;
mod size;
pub mod snapshot;
mod solution_text;
mod sources;
pub mod staging;
pub mod step_progress;
pub mod step_scripts;
pub mod stored;
mod story_images;
pub mod teaching;
pub mod test;
pub mod text;
pub mod timed_steps;
pub mod timeline;
mod timeline_rules;
mod tries;
pub mod typed_solution;
mod unmet;
pub mod variant;
pub mod waiver;
pub mod walk;
pub mod words;

pub use bundle::bundle;
pub use command::{Command, CommandError};
pub use folder::{Folder, FolderError};
pub use format::GoalPart;
pub use language_tag::LanguageTag;
pub use lesson::Lesson;
pub use lesson_action::LessonAction;
pub use lint::{Finding, Severity, lint, lint_in, lint_text};
pub use load::{LoadError, decode, load, load_in, load_stored};
pub use run::{Run, RunError, TranscriptEntry};
pub use scenario::Scenario;
pub use schema::schema;
pub use scoring::{Loss, MissedPart, missed_parts};
pub use script::ScriptReader;
pub use size::Size;
pub use step_progress::{Answer, GoalState, Miss, Mistake, SolutionState, StepProgress};
pub use test::{Check, Report, test};
pub use text::{Language, Text};
pub use tries::{HintAge, file_changes};
pub use unmet::Unmet;

#[cfg(test)]
podlab_guests::link!();
