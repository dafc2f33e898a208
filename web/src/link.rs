//! An attempt as it goes into an address: without what every podlab has, and easy to compress.

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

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

/// A written file as a link has it. Unlike Base64, its text is compressed together with the
/// scenario's, which it often repeats.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
enum TextInput {
    WriteText { name: String, text: String },
}

/// Replaces the inputs for which `convert` has another. Damaged lines stay for the parser to report.
fn with_inputs(lines: &str, convert: impl Fn(&Value) -> Option<Value>) -> String {
    let converted = |line: &str| {
        let mut entry: Value = serde_json::from_str(line).ok()?;
        let input = entry.get_mut("input")?;
        *input = convert(input)?;
        Some(format!("{entry}\n"))
    };
    lines
        .split_inclusive('\n')
        .map(|line| converted(line).unwrap_or_else(|| line.to_owned()))
        .collect()
}

fn as_text(input: &Value) -> Option<Value> {
    let Input::WriteFile { name, bytes } = Input::deserialize(input).ok()? else { return None };
    Some(json!(TextInput::WriteText { name, text: String::from_utf8(bytes).ok()? }))
}

fn as_bytes(input: &Value) -> Option<Value> {
    let TextInput::WriteText { name, text } = TextInput::deserialize(input).ok()?;
    Some(json!(Input::WriteFile { name, bytes: text.into_bytes() }))
}

/// If the attempt in `text` is of a built-in lesson, its header only names that.
pub(crate) fn shortened(text: &str, scenario: &Scenario, lessons: &LessonList) -> String {
    let (header, lines) = text.split_once('\n').expect("an attempt has a header");
    let lines = with_inputs(&lines.replace(&listed_words(), USUAL_WORDS), as_text);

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

    let lines = with_inputs(&lines.replace(USUAL_WORDS, &listed_words()), as_bytes);
    Attempt::parse(file, &format!("{header}\n{lines}"))
}
