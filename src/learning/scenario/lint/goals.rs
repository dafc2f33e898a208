//! Checks that a goal can be reached by reading: it says which of its conditions fails, and demands
//! nothing that the learner was not told.

use podlab_engine::SortedSet;
use serde_json::json;

use crate::format::Step;
use crate::format::TimelineEntry;
use crate::goal::{Demand, breakdown};
use crate::text::Language;

use super::Lint;
use super::finding::NO_PARTS;
use super::names::IMPLICIT_NAMES;

/// Stories write small numbers as words.
const NUMBER_WORDS: [&str; 11] =
    ["two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve"];

/// Everything that a learner can have read so far, in lower case.
struct Told(String);

impl Lint<'_> {
    /// Without `has_definitions`, a part of the starting cluster could not be read.
    pub(super) fn goals(&mut self, has_definitions: bool) {
        let scenario = self.scenario;
        let knows_all_told = has_definitions && !self.gaps.touch_any(&["summary", "steps"])
 // The viewer of a timeline has watched what its failures have changed.
 && !scenario.spec().is_narrated();
        let mut told = self.told_at_start();

        for (index, step) in scenario.spec().steps.iter().enumerate() {
            told.add_step(step);
            for part in scenario.goal_parts(index) {
                told.add(part.unmet.get(Language::English));
            }

            let at = format!("{}/goal", scenario.spec().step_pointer(index));
            if let Some(goal) = step.goal.as_ref().filter(|_| scenario.goal_parts(index).is_empty())
            {
                self.conditions(&at, &goal.expr);
            }
            if knows_all_told {
                self.demands(&at, &told);
            }
        }
    }

    /// Hints do not count: a goal has to be within reach without them.
    fn told_at_start(&self) -> Told {
        let spec = self.scenario.spec();
        let addons: Vec<_> = spec.cluster.addons.iter().map(|addon| addon.manifest()).collect();
        let machines = self.machines();
        let timeline = TimelineEntry::changes(&spec.timeline);
        let start = json!([spec.manifests, spec.files, timeline, spec.cluster, addons, machines]);

        let mut told = Told(IMPLICIT_NAMES.to_owned());
        told.add(&start.to_string().replace("\\n", " "));
        told.add(&json!(spec.snapshot).to_string());
        self.scenario.setups().into_iter().for_each(|line| told.add(line));
        told.add(spec.summary.get(Language::English));
        told
    }

    fn conditions(&mut self, goal: &str, expr: &str) {
        let count = breakdown::conditions(expr).len();
        if count > 1 && self.stage == super::Stage::Finished {
            let message = format!("{NO_PARTS} which of these {count} conditions fails");
            let hint = "write them as `parts`, each with an `expr` and an `unmet`".to_owned();
            self.warning(&format!("{goal}/expr"), message, hint);
        }
    }

    fn demands(&mut self, goal: &str, told: &Told) {
        let expressions = self.scenario.goals().by_pointer.iter();
        let own = expressions.filter(|(at, _)| at.starts_with(goal) && at.ends_with("/expr"));

        // The parts of a goal name the same objects again and again.
        let mut seen = SortedSet::new();
        for (at, expression) in own {
            for demand in expression.demands() {
                if told.mentions(&demand) || !seen.insert(demand.clone()) || self.is_misspelt(at) {
                    continue;
                }

                let wanted = match demand {
                    Demand::Text(text) => format!("\"{text}\""),
                    Demand::Number(number) => format!("the number {number}"),
                };
                let message = format!(
                    "the goal requires {wanted}, which neither the text up to this step nor the starting cluster mentions"
                );
                self.warning(at, message, "name it in the step, or accept others too".to_owned());
            }
        }
    }
}

impl Told {
    fn add(&mut self, text: &str) {
        self.0.push(' ');
        self.0.push_str(&text.to_lowercase());
    }

    fn add_step(&mut self, step: &Step) {
        self.add(step.say.get(Language::English));
        if let Some(goal) = &step.goal {
            self.add(goal.title.get(Language::English));
        }
        if let Some(question) = &step.predict {
            let options = question.options.iter().map(|option| &option.say);
            for text in options.chain([&question.ask, &question.because]) {
                self.add(text.get(Language::English));
            }
        }
    }

    fn mentions(&self, demand: &Demand) -> bool {
        match demand {
            Demand::Number(number) => {
                let word = usize::try_from(number - 2).ok().and_then(|at| NUMBER_WORDS.get(at));
                self.has(&number.to_string()) || word.is_some_and(|word| self.has(word))
            }
            // The labels that Kubernetes and a hall give by themselves.
            Demand::Text(text) if text.contains("kubernetes.io/") || text.starts_with("hall/") => {
                true
            }
            Demand::Text(text) => {
                let text = text.to_lowercase();
                // A part of an image, as `:v1.32.` is, stands in a text as 1.32.
                let text = text.trim_matches([':', '.']);
                let version =
                    text.strip_prefix('v').filter(|rest| rest.starts_with(char::is_numeric));
                // Controllers join names and ordinals, as in `data-web-0`.
                let mut pieces = text.split('-');
                self.has(text)
                    || version.is_some_and(|version| self.has(version))
                    || pieces
                        .all(|piece| piece.bytes().all(|it| it.is_ascii_digit()) || self.has(piece))
            }
        }
    }

    /// Whether the text occurs, and not within a longer word.
    fn has(&self, text: &str) -> bool {
        self.0.match_indices(text).any(|(start, _)| {
            let before = &self.0[..start];
            let after = &self.0[start + text.len()..];
            !joins(before, text) && !joins(text, after)
        })
    }
}

fn joins(first: &str, second: &str) -> bool {
    first.ends_with(|last: char| last.is_ascii_alphanumeric())
        && second.starts_with(|next: char| next.is_ascii_alphanumeric())
}
