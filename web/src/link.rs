//! An attempt as it goes into an address: without the text of a scenario that every podlab has.

use serde_json::Value;

use podlab_app::state::lesson_list::LessonList;
use podlab_scenario::Scenario;
use podlab_session::attempt::{Attempt, scenario_hash};

/// If the attempt in `text` is of a built-in lesson, its header only names that.
pub(crate) fn shortened(text: String, scenario: &Scenario, lessons: &LessonList) -> String {
    if !lessons.find(scenario.name()).is_ok_and(|known| known.text == scenario.text) {
        return text;
    }

    let (header, lines) = text.split_once('\n').expect("an attempt has a header");
    let mut header: Value = serde_json::from_str(header).expect("the header is JSON");
    header["scenario"] = Value::Null;
    header["lesson"] = scenario.name().into();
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
    let Some(name) = header["lesson"].as_str() else { return Attempt::parse(file, text) };

    let scenario = lessons.find(name)?;
    header["scenario"] = (*scenario.text).into();
    header["sha256"] = scenario_hash(&scenario.text).into();
    Attempt::parse(file, &format!("{header}\n{lines}"))
}
