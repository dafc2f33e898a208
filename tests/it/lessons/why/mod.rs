//! *Why* in whole clusters. Each examiner has its own tests in `podlab-explain`.

mod command;
mod cpu_limits;
mod history;
mod ordinary;
mod planted;
mod slips;

use podlab_app::locale::Locale;
use podlab_app::why::{Answer, Question, Reader};
use podlab_scenario::{Language, Run};

/// What *why* has found, in English and without trials.
struct Found {
    /// The first lines of the answer.
    problem: String,
    root: String,
}

/// `question` is what follows the word `why`.
#[track_caller]
fn ask(run: &Run, question: &str) -> Found {
    let locale = Locale::new(Language::English);
    let cluster = run.cluster();
    let reader = Reader { cluster, locale: &locale, arrived_at: run.lesson().arrived_at() };

    let words: Vec<String> = question.split_whitespace().map(str::to_owned).collect();
    let subject = Question::parse(&words).unwrap().subject(cluster).unwrap();
    let answer = Answer::new(cluster, subject);

    let mut lines = answer.summary(&reader);
    lines.extend(answer.diagnosis.notes.iter().map(|note| locale.finding(note)));
    let root = answer.diagnosis.root.as_ref().map(|root| reader.root_sentence(root));
    Found { problem: lines.join("\n"), root: root.unwrap_or_default() }
}

/// Runs a script on the workstation, where podlab's own words work, and returns its exit code.
fn sh(run: &mut Run, text: &str) -> i32 {
    let number = run.start_script(text.to_owned(), Vec::new());
    run.feed_script(number, &[]);
    loop {
        match run.cluster().workstation().script(number).unwrap().exit_code() {
            Some(code) => return code,
            None => run.advance(),
        }
    }
}

/// The sandbox, booted once.
fn sandbox() -> Run {
    crate::harness::lesson_start("sandbox")
}
