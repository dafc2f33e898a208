//! What only the teacher's handout has: answers, hints, solutions, timing, mistakes and the debrief.

use podlab_engine::SimDuration;
use podlab_scenario::format::{Hint, ScenarioSpec, Step, WAIT_FOR_STEP};
use podlab_scenario::teaching::Asked;
use podlab_scenario::typed_solution::typed;
use podlab_scenario::{Command, GoalState, notes};

use super::html::listing;
use super::walkthrough::{Walkthrough, is_change};
use super::writer::Writer;
use crate::text::escaped_html;

/// Nobody plans for a shorter wait.
const NOTABLE_WAIT: SimDuration = SimDuration::from_secs(10);

#[derive(Clone, Copy)]
pub(super) struct Notes<'n> {
    pub(super) writer: Writer<'n>,
    pub(super) walk: &'n Walkthrough,
}

impl<'n> Notes<'n> {
    fn spec(self) -> &'n ScenarioSpec {
        self.walk.run.scenario().spec()
    }

    /// `id` is that of its label. There is none without contents.
    fn note(self, id: &str, contents: &str) -> String {
        labelled(&self.writer.word(id), contents)
    }

    /// A `<details>` of a Killercoda page.
    pub(super) fn fold(self, summary: &str, contents: &str) -> String {
        match summary {
            "" => self.note("pages-details", contents),
            _ => labelled(&escaped_html(summary), contents),
        }
    }

    /// What whoever chooses this wrong option has misunderstood.
    pub(super) fn reply(self, step: usize, option: usize) -> String {
        let reply = self.walk.run.scenario().spec().options(step).get(option).map(|it| &it.reply);
        let reply = reply.filter(|reply| !reply.is_empty());
        reply.map_or_else(String::new, |it| format!("<small>{}</small>", self.writer.inline(it)))
    }

    pub(super) fn answer(self, asked: &Asked<'_>) -> String {
        let mut label = self.writer.word("handout-answer");
        let place = asked.order.iter().position(|option| *option == asked.predict.answer);
        label.extend(place.map(|place| format!(" {}", place + 1)));
        labelled(&label, &self.writer.prose(&asked.predict.because))
    }

    /// The right options of an exam's questions, at a glance.
    pub(super) fn answer_key(self) -> String {
        let lesson = self.walk.run.lesson();
        let answers = (0..self.spec().steps.len()).filter_map(|step| {
            let asked = Asked::of(lesson, step, self.walk.seed)?;
            let place = asked.order.iter().position(|option| *option == asked.predict.answer)?;
            Some(format!("<li>{} <b>{}</b></li>", step + 1, place + 1))
        });

        match answers.collect::<String>().as_str() {
            "" => String::new(),
            answers => {
                self.note("handout-answer-key", &format!("<ol class=\"key\">{answers}</ol>"))
            }
        }
    }

    /// What the author tells the trainer about a step.
    pub(super) fn for_trainer(self, step: usize) -> String {
        let notes = notes::of_step(self.walk.run.scenario(), step).map(|it| self.writer.prose(it));
        self.note("handout-trainer-notes", &notes.unwrap_or_default())
    }

    pub(super) fn explanation(self, step: &Step) -> String {
        let explanation = step.task.as_ref().map(|task| self.writer.prose(&task.explanation));
        self.note("handout-solution", &explanation.unwrap_or_default())
    }

    /// The hints of a step, its part of the first solution, and how long that takes.
    pub(super) fn help(self, step: usize) -> String {
        let writer = self.writer;
        let hints = self.spec().steps[step].hints.iter().map(|hint| match hint {
            Hint::Plain(text) => format!("<li>{}</li>", writer.prose(text)),
            Hint::When { say, otherwise, .. } => format!(
                "<li>{}<p><small>{}</small></p>{}</li>",
                writer.prose(otherwise),
                writer.word("handout-or"),
                writer.prose(say)
            ),
        });
        let hints: String = hints.collect();
        let hints = if hints.is_empty() { hints } else { format!("<ol>{hints}</ol>") };

        let setup = &self.walk.run.scenario().spec().steps[step].setup;
        self.note("handout-setup", &commands(setup))
            + &self.note("handout-hints", &hints)
            + &self.note("handout-solution", &commands(&self.walk.steps[step].entries))
            + &self.note("handout-timing", &self.timing(step).unwrap_or_default())
    }

    fn timing(self, step: usize) -> Option<String> {
        let progress = &self.walk.run.lesson().steps()[step];
        let GoalState::Reached { at } = progress.goal else { return None };
        let took = Some(at.since(progress.began_at?)).filter(|took| *took >= NOTABLE_WAIT)?;

        let time = SimDuration::from_secs(took.as_secs()).to_string();
        Some(format!("<p>{}</p>", self.writer.sentence("handout-takes", &[("time", &time)])))
    }

    /// All that follows the last step.
    pub(super) fn ending(self) -> String {
        let (writer, spec) = (self.writer, self.spec());
        let end = self.walk.end.as_ref().map_or_else(String::new, |picture| {
            let print = writer.print(picture, self.walk.run.lesson().arrived_at());
            writer.figure(&print, "handout-picture-of-end")
        });

        let mistakes = spec.wrong.iter().map(|wrong| {
            let contents = commands(self.difference(&wrong.run)) + &writer.prose(&wrong.because);
            labelled(&escaped_html(&wrong.name.replace('-', " ")), &contents)
        });

        // The first solution is told step by step, or in the explanations of the tasks.
        let is_explained = |step: &Step| {
            step.goal.is_none() || step.task.as_ref().is_some_and(|it| !it.explanation.is_empty())
        };
        let is_told = spec.assessment.is_none() || spec.steps.iter().all(is_explained);
        let solutions = spec.solutions.iter().skip(usize::from(is_told)).map(|solution| {
            let entries = if is_told { self.difference(&solution.run) } else { &solution.run };
            labelled(&escaped_html(&solution.name.replace('-', " ")), &commands(entries))
        });

        let solutions_heading =
            if is_told { "handout-other-solutions" } else { "handout-solution" };
        end + &self.section("handout-mistakes", &mistakes.collect::<String>())
            + &self.section(solutions_heading, &solutions.collect::<String>())
            + &self.section("handout-debrief", &writer.prose(&spec.debrief))
    }

    fn section(self, id: &str, contents: &str) -> String {
        if contents.is_empty() {
            return String::new();
        }
        format!("<section>\n<h2>{}</h2>\n{contents}</section>\n", self.writer.word(id))
    }

    /// The entries from the first change that the first solution does not make to the last, or else
    /// the same of any commands. If only the order differs, or something is left out, it takes all.
    fn difference(self, entries: &[String]) -> &[String] {
        let usual = self.spec().solutions.first().map_or(&[][..], |solution| &solution.run);
        stretch(entries, |entry| is_change(entry) && !usual.contains(entry))
            .or_else(|| stretch(entries, |entry| is_typed(entry) && !usual.contains(entry)))
            .unwrap_or(entries)
    }
}

pub(super) fn labelled(label: &str, contents: &str) -> String {
    if contents.is_empty() {
        return String::new();
    }
    format!("<aside><h3>{label}</h3><div>{contents}</div></aside>\n")
}

/// As a learner would type them, who waits at the beginning and at the end without being told.
fn commands(entries: &[String]) -> String {
    let needed = stretch(entries, |entry| is_typed(entry));
    needed.map_or_else(String::new, |entries| listing(&typed(entries)))
}

fn is_typed(entry: &str) -> bool {
    use Command::{Answer, Hint, Next, Wait, WaitGoal};
    !entry.starts_with(WAIT_FOR_STEP)
        && !matches!(Command::parse(entry), Ok(Answer(_) | Hint | Next | Wait(_) | WaitGoal(_)))
}

/// From the first entry that is wanted to the last.
fn stretch(entries: &[String], is_wanted: impl Fn(&String) -> bool) -> Option<&[String]> {
    Some(&entries[entries.iter().position(&is_wanted)?..=entries.iter().rposition(&is_wanted)?])
}
