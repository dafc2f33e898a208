//! An attempt as it goes into an address: without what every podlab has, and with nothing twice.

use serde_json::Value;

use podlab_app::state::lab::draft;
use podlab_app::state::lesson_list::LessonList;
use podlab_app::update::shell::own_words;
use podlab_scenario::Scenario;
use podlab_session::attempt::{Attempt, scenario_hash};
use podlab_session::{Input, app_words};

/// What a link has in place of the note that lists the words of this release.
const USUAL_WORDS: &str = r#"{"note":"app: usual words"}"#;

fn listed_words() -> String {
    serde_json::to_string(&app_words::note(own_words())).expect("an input is JSON")
}

/// What a link has in place of the editor's file, if that is the attempt's own scenario.
const OWN_DRAFT: &str = r#"{"note":"app: the scenario's file"}"#;

fn written_draft(scenario_text: &str) -> String {
    let input = Input::WriteFile { name: draft::FILE.to_owned(), bytes: scenario_text.into() };
    serde_json::to_string(&input).expect("an input is JSON")
}

/// If the attempt in `text` is of a built-in lesson, its header only names that.
pub(crate) fn shortened(text: &str, scenario: &Scenario, lessons: &LessonList) -> String {
    let (header, lines) = text.split_once('\n').expect("an attempt has a header");
    let lines = lines
        .replace(&listed_words(), USUAL_WORDS)
        .replace(&written_draft(&scenario.text), OWN_DRAFT);

    let mut header: Value = serde_json::from_str(header).expect("the header is JSON");
    if lessons.find(scenario.name()).is_ok_and(|known| known.text == scenario.text) {
        header["scenario"] = Value::Null;
        header["lesson"] = scenario.name().into();
    }
    format!("{header}\n{lines}")
}

/// Takes a shortened attempt or a whole one. If the lesson has changed since in a way that matters,
/// the replay says so.
pub(crate) fn parse(file: &str, text: &str, lessons: &LessonList) -> Result<Attempt, String> {
    let (first, lines) = text.split_once('\n').unwrap_or((text, ""));
    // A header that is no JSON gets its message from the parser of attempts.
    let Ok(mut header) = serde_json::from_str::<Value>(first) else {
        return Attempt::parse(file, text);
    };
    if let Some(name) = header["lesson"].as_str() {
        let scenario = lessons.find(name)?;
        header["scenario"] = (*scenario.text).into();
        header["sha256"] = scenario_hash(&scenario.text).into();
    }
    let Some(scenario_text) = header["scenario"].as_str() else {
        return Attempt::parse(file, text);
    };

    let lines = lines
        .replace(USUAL_WORDS, &listed_words())
        .replace(OWN_DRAFT, &written_draft(scenario_text));
    Attempt::parse(file, &format!("{header}\n{lines}"))
}
