//! The search of home, which lists the best match first.

use std::cmp::Reverse;

use podlab_engine::Sort;
use podlab_scenario::incident::IncidentName;
use podlab_scenario::{Scenario, failure};

use super::rows::{self, Row, row_title};
use super::scenarios::subject_heading;
use crate::context::Context;

/// What a word counts in each of a lesson's [`fields`].
const WEIGHTS: [u32; 4] = [8, 6, 3, 1];

/// The lessons, experiments, exams and `others` that have all of these words. Of equal ones, the
/// earlier in the course comes first.
pub(super) fn found<'l>(context: &Context<'l>, search: &str, others: Vec<Row<'l>>) -> Vec<Row<'l>> {
    let list = context.lesson_list;
    let search = search.to_lowercase();

    // Whoever asks for an incident gets one, even before any is offered.
    let mut practice = rows::practice(list);
    if !practice.is_empty() && !practice.iter().any(|row| matches!(row, Row::Incident(_))) {
        practice.push(Row::Incident(IncidentName { topic: None, level: 1, number: 1 }));
    }

    let mut found = Vec::new();
    let lessons = list.scenarios.iter().map(Row::Lesson);
    for row in lessons.chain(rows::experiments(list)).chain(practice).chain(others) {
        let fields = match &row {
            Row::Lesson(lesson) | Row::Sandbox(lesson) => fields(context, lesson).to_vec(),
            Row::File(file) => {
                let title = [context.read(&file.title), &file.file_name].join(" ");
                ["", &title, context.read(&file.summary)].map(str::to_lowercase).to_vec()
            }
            Row::Experiment(it) => {
                let [_, title, summary, _] = fields(context, it);
                let subject = context.text(subject_heading(it));
                let rest = [subject, summary, failure_titles(context, it)].join(" ");
                let kind = format!("experiments chaos {}", context.text("home-experiments"));
                vec![kind.to_lowercase(), String::new(), title, rest.to_lowercase()]
            }
            _ => vec![String::new(), row_title(context, &row).to_lowercase()],
        };
        let score: Option<u32> = search.split_whitespace().map(|word| score(&fields, word)).sum();
        found.extend(score.map(|score| (score, row)));
    }

    found.stable_sort_by_key(|(score, _)| Reverse(*score));
    found.into_iter().map(|(_, row)| row).collect()
}

/// `None` if no field has the word. The start of a word counts twice as much as its inside.
fn score(fields: &[String], word: &str) -> Option<u32> {
    let in_field = |(field, weight): (&String, u32)| {
        let is_start = |at: usize| !field[..at].ends_with(|it: char| it.is_ascii_alphanumeric());
        field
            .match_indices(word)
            .map(|(at, _)| if is_start(at) { 2 * weight } else { weight })
            .max()
    };
    fields.iter().zip(WEIGHTS).filter_map(in_field).reduce(|sum, score| sum + score)
}

/// The titles of the failures in an experiment's timeline.
fn failure_titles(context: &Context<'_>, experiment: &Scenario) -> String {
    let names = experiment.spec().timeline.iter().flat_map(|entry| &entry.failure);
    let failures = names.flat_map(|name| failure::find(experiment, name));
    Vec::from_iter(failures.map(|failure| context.read(&failure.title))).join(" ")
}

/// In lower case: what it teaches, its title and name, its summary, and its debrief.
fn fields(context: &Context<'_>, lesson: &Scenario) -> [String; WEIGHTS.len()] {
    let (spec, language) = (lesson.spec(), context.language());
    let mut taught = Vec::new();
    for name in &spec.teaches {
        taught.push(name.as_str());
        if let Some(concept) = context.course().concept(name) {
            taught.push(concept.title.get(language));
            taught.extend(concept.terms.iter().map(String::as_str));
        }
    }

    let title = [context.read(&spec.title), lesson.name()].join(" ");
    let rest = [context.read(&spec.debrief), &spec.maps.join(" ")].join(" ");
    [&taught.join(" "), &title, context.read(&spec.summary), &rest].map(str::to_lowercase)
}

/// All that a search looks at, for the page's own search.
pub(crate) fn searched_text(context: &Context<'_>, lesson: &Scenario) -> String {
    fields(context, lesson).join(" ")
}
