//! The proof of an incident, as `podlab test` shows it.

use std::sync::Arc;

use super::stage::{Stage, Symptom};
use super::story::{self, Story};
use super::{Incident, IncidentError, IncidentName};
use crate::scenario::Scenario;
use crate::test::Check;
use crate::text::Language;

/// The incident, with the checks that come before those that any scenario gets.
///
/// # Errors
/// When no mistakes are found that break its application.
pub fn prove(name: &IncidentName) -> Result<(Arc<Scenario>, Vec<Check>), IncidentError> {
    let stage = Stage::new(name.application())?;
    let incident = Incident::find(&stage, name, &|_| true)?;
    let healthy = stage.install(&[]).map_err(IncidentError::NotInstalled)?;

    let is_well = |cluster, words: &str| match stage.symptom(cluster) {
        None => Ok(words.to_owned()),
        Some(symptom) => Err(in_words(&symptom)),
    };
    let causes = Story::new(&stage, &incident).causes(Language::English);
    let lines = causes.lines().filter(|line| !line.is_empty() && !line.starts_with("```"));
    let outcomes = [
        ("healthy", is_well(&healthy, "without the mistakes, every user is served")),
        ("planted", Ok(Vec::from_iter(lines).join("\n"))),
        ("symptom", Ok(in_words(&incident.symptom))),
        (
            "cure",
            is_well(&incident.cure.cluster, "once they are undone, every user is served again"),
        ),
    ];

    let checks = outcomes.map(|(name, outcome)| Check { name: name.to_owned(), outcome });
    Ok((story::scenario(&name.to_string(), name, &stage, &incident), checks.into()))
}

fn in_words(symptom: &Symptom) -> String {
    match symptom {
        Symptom::Journey(name) => format!("most requests of the client \"{name}\" fail"),
        Symptom::Workload(key) => {
            format!("{key} has Pods that are missing, not ready or restarting")
        }
    }
}
