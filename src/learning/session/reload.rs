//! Carries a session over to an edited version of its scenario.

use std::sync::Arc;

use serde_json::{Value, json};

use podlab_scenario::Scenario;

use super::attempt::Attempt;
use super::session::Session;

impl Session {
    /// Replays the learner's inputs in `edited`, up to the same instant.
    ///
    /// # Errors
    /// When its cluster cannot be built.
    pub fn reloaded(&self, edited: &Scenario) -> Result<Self, String> {
        let mut text = String::new();
        for (index, line) in self.attempt_text().lines().enumerate() {
            let mut line: Value =
                serde_json::from_str(line).expect("an attempt consists of JSON lines");
            if index == 0 {
                // The header gets the new text, and loses the hash of the old one.
                line["scenario"] = json!(edited.text);
                line["sha256"] = Value::Null;
            } else if let Some(Value::Object(files)) = line.get_mut("files") {
                // Files that the learner has not touched follow the scenario.
                files.retain(|name, text| {
                    self.scenario.files().get(name).is_none_or(|original| text != original)
                });
                for (name, text) in edited.files() {
                    files.entry(name).or_insert_with(|| json!(text));
                }
            }
            text += &format!("{line}\n");
        }

        let mut attempt = Attempt::parse(&edited.source, &text)?;
        // Only the original knows in which of the author's files each value stands.
        attempt.scenario = Arc::new(edited.clone());
        let mut session = attempt.replay().map_err(|error| error.to_string())?.finish();

        session.pace = self.pace;
        session.look_at(session.arrived_at() + self.now().since(self.arrived_at()));
        Ok(session)
    }
}
