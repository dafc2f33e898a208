//! An attempt as it goes into an address: without the text of a scenario and the list of words
//! that every podlab has.

use serde_json::Value;

use podlab_app::state::lesson_list::LessonList;
use podlab_app::update::shell::own_words;
use podlab_scenario::Scenario;
use podlab_session::app_words;
use podlab_session::attempt::{Attempt, scenario_hash};

/// What a link has in place of the note that lists the words of this release.
const USUAL_WORDS: &str = r#"{"note":"app: usual words"}"#;

fn listed_words() -> String {
    serde_json::to_string(&app_words::note(own_words())).expect("an input is JSON")
}

/// If the attempt in `text` is of a built-in lesson, its header only names that.
pub(crate) fn shortened(text: String, scenario: &Scenario, lessons: &LessonList) -> String {
    if !lessons.find(scenario.name()).is_ok_and(|known| known.text == scenario.text) {
        return text;
    }

    let (header, lines) = text.split_once('\n').expect("an attempt has a header");
    let mut header: Value = serde_json::from_str(header).expect("the header is JSON");
    header["scenario"] = Value::Null;
    header["lesson"] = scenario.name().into();
    format!("{header}\n{}", lines.replace(&listed_words(), USUAL_WORDS))
}

/// Takes a shortened attempt or a whole one. If the lesson has changed since in a way that matters,
/// the replay says so.
pub(crate) fn parse(file: &str, text: &str, lessons: &LessonList) -> Result<Attempt, String> {
    let (first, lines) = text.split_once('\n').unwrap_or((text, ""));
    // A header that is no JSON gets its message from the parser of attempts.
    let Ok(mut header) = serde_json::from_str::<Value>(first) else {
        return Attempt::parse(file, text);
    };
    let Some(name) = header["lesson"].as_str() else { return Attempt::parse(file, text) };

    let scenario = lessons.find(name)?;
    header["scenario"] = (*scenario.text).into();
    header["sha256"] = scenario_hash(&scenario.text).into();
    Attempt::parse(file, &format!("{header}\n{}", lines.replace(USUAL_WORDS, &listed_words())))
}
