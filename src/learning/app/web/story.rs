//! The story of a lesson as a document: the shown step with its question, hints and warnings, and at
//! the end the debrief. Earlier steps are folded away above it.

use crate::guidance::timed_goal::{self, GoalReport};
use crate::remark::Remark;
use podlab_scenario::teaching::Asked;
use podlab_scenario::{GoalState, Lesson, Miss};

use super::markdown::Reader;
use crate::button::{Button, WebCommand};
use crate::command::choice::SummaryChoice;
use crate::context::Context;
use crate::guidance::progress::Progress;
use crate::guidance::question::{self, Verdict};
use crate::guidance::step_text::StepText;
use crate::guidance::summary::{self, Debrief};
use crate::guidance::{ending, unmet};
use crate::lab::board;
use crate::markup::{Choice, Document, Node, Tag};
use crate::pane::home::catalogue;
use crate::story::{self, Part};
use crate::symbols::Meaning;
use crate::why::obstacle;

pub fn document(context: &Context<'_>, lesson: &Lesson) -> Document {
    let (shown, count) = (lesson.shown(), lesson.steps().len());
    let mut story = Story { context, lesson, reader: Reader::new(context) };
    let mut nodes = Vec::new();

    let parts = story::parts(context, lesson);
    let is_present = |part: &Part| [Part::Step { step: shown }, Part::Debrief].contains(part);
    let (earlier, present) =
        parts.split_at(parts.iter().position(is_present).unwrap_or(parts.len()));
    if !earlier.is_empty() {
        // They have a reader of their own, so that terms are marked again in the shown step.
        let mut folded = Story { reader: Reader::new(context), ..story };
        let mut children = Vec::new();
        for part in earlier {
            if let Part::Step { step } = part {
                children.push(Tag::H2.with_text(format!(
                    "{} {}",
                    context.text("lesson-step"),
                    step + 1
                )));
            }
            children.extend(folded.part(*part));
        }
        let title = context.text("page-earlier-steps");
        nodes.push(Node::Fold { title, is_open: false, command: None, children });
    }
    nodes.extend(present.iter().flat_map(|part| story.part(*part)));

    let place = match lesson.is_finished() {
        _ if lesson.is_sandbox() => None,
        _ if let Some(cards) = Progress::of_review(context, lesson) => {
            let values = [("number", (cards.shown + 1).into()), ("count", cards.count.into())];
            Some(context.locale.with("review-card", &values))
        }
        true => Some(context.text("page-summary")),
        false => Some(
            context
                .locale
                .with("page-step", &[("number", (shown + 1).into()), ("count", count.into())]),
        ),
    };
    let chapter = catalogue::chapter_of(context, lesson.scenario().name());
    Document {
        key: format!("step {shown}"),
        label: Vec::from_iter(chapter.into_iter().chain(place)).join(" · "),
        title: context.read(&lesson.scenario().spec().title).to_owned(),
        back: None,
        nodes,
    }
}

/// Some parts of a story, without a document around them.
pub(super) fn nodes(context: &Context<'_>, lesson: &Lesson, parts: &[Part]) -> Vec<Node> {
    let mut story = Story { context, lesson, reader: Reader::new(context) };
    parts.iter().flat_map(|part| story.part(*part)).collect()
}

struct Story<'s> {
    context: &'s Context<'s>,
    lesson: &'s Lesson,
    reader: Reader<'s>,
}

impl Story<'_> {
    fn part(&mut self, part: Part) -> Vec<Node> {
        let (context, lesson) = (self.context, self.lesson);
        let spec = lesson.scenario().spec();
        let asked = |step| question::asked(context, lesson, step);
        let text = |step: usize| StepText::of(context, &spec.steps[step]);

        match part {
            Part::Step { step } => self.reader.read_nodes(&text(step).opening()),
            Part::Trial { step } => self.reader.read_nodes(text(step).trial()),
            Part::Question { step, is_open } => {
                Vec::from_iter(asked(step).map(|asked| self.question(&asked, is_open)))
            }
            Part::Verdict { step, .. } => {
                asked(step).map_or_else(Vec::new, |asked| self.verdict(&asked))
            }
            Part::Hint { step, index } => {
                let title = obstacle::hint_title(context, lesson, step, index);
                self.note(Meaning::Key, title, &obstacle::hint(context, lesson, step, index))
            }
            Part::Challenge { .. } => {
                let list =
                    self.reader.read(&board::requirements(context.locale, lesson.scenario()));
                [vec![Tag::H2.with_text(context.text("board-requirements"))], list].concat()
            }
            Part::BlockedRollout => match obstacle::blocked_rollout(context, lesson) {
                Some(text) => self.note(Meaning::Warning, context.text("obstacle-surge"), &text),
                None => Vec::new(),
            },
            Part::Goal { step } => {
                let Some(GoalReport { checklist, state }) = GoalReport::of(context, lesson, step)
                else {
                    return Vec::new();
                };
                let entries = checklist
                    .into_iter()
                    .map(|Remark { text, meaning }| Node::Status { meaning, text });
                let mut nodes = Vec::from_iter(entries);
                nodes.extend(state.into_iter().flat_map(|state| self.reader.read(&state.text)));
                nodes
            }
            Part::Solution { step } => {
                let title = context.text("playback-solution");
                self.note(Meaning::Key, title, &timed_goal::solution(context, lesson, step))
            }
            Part::LostGoal { step } => Vec::from_iter(self.missed_goal(step)),
            Part::Mistake { index } => {
                let because = context.read(&spec.wrong[index].because);
                self.note(Meaning::Warning, context.text("lesson-mistake"), because)
            }
            Part::Debrief => self.debrief(),
        }
    }

    fn note(&mut self, meaning: Meaning, title: String, markdown: &str) -> Vec<Node> {
        vec![Node::note(meaning, title, self.reader.read(markdown))]
    }

    fn question(&mut self, asked: &Asked<'_>, is_open: bool) -> Node {
        let (context, predict) = (self.context, asked.predict);

        let choices = asked.order.iter().enumerate().map(|(place, option)| {
            let given = asked.answer.filter(|given| given.option == *option);
            let is_right = given.map_or(*option == predict.answer, |given| given.is_right);
            Choice {
                children: Reader::inert(context)
                    .inline(context.read(&predict.options[*option].say)),
                is_chosen: given.is_some(),
                is_right: (!is_open && question::is_answer_known(asked)).then_some(is_right),
                command: is_open.then_some(WebCommand::Answer { place }),
            }
        });
        Node::Question {
            label: context.text("lesson-predict"),
            children: Reader::inert(context).read(context.read(&predict.ask)),
            choices: choices.collect(),
        }
    }

    fn verdict(&mut self, asked: &Asked<'_>) -> Vec<Node> {
        match question::verdict(self.context, asked) {
            Verdict::Pending(text) => vec![Tag::Small.with_text(text)],
            Verdict::Unjudged(text) => self.reader.read(&text),
            Verdict::Judged { title, meaning, text } => self.note(meaning, title, &text),
        }
    }

    fn missed_goal(&mut self, step: usize) -> Option<Node> {
        let context = self.context;
        let GoalState::Missed { why, .. } = &self.lesson.steps()[step].goal else { return None };

        let children = match why {
            Miss::Broken(why) => vec![Tag::P.with_text(why.to_string())],
            Miss::TooLate | Miss::Interrupted => {
                let loss = unmet::loss(context, self.lesson, step);
                self.reader.read(&format!("{loss}\n\n{}", context.text("lesson-way-back")))
            }
        };
        Some(Node::note(Meaning::Bad, context.text("page-goal-lost"), children))
    }

    fn debrief(&mut self) -> Vec<Node> {
        let context = self.context;
        let text = context.read(&self.lesson.scenario().spec().debrief);
        if !summary::is_shown(context) {
            return self.with_deeds(text);
        }

        let Debrief { takeaways, rest } = Debrief::split(text);
        let mut nodes = Reader::inert(context).read(&summary::table(context, self.lesson));
        nodes.extend(self.reader.read(&takeaways));

        let dashboard = SummaryChoice::Dashboard;
        if let Some(place) = summary::choices(context).iter().position(|it| *it == dashboard) {
            let button = Button::new(dashboard.label(context), WebCommand::Answer { place });
            nodes.push(Node::Buttons { buttons: vec![button] });
        }

        let (title, children) = (context.text("summary-read-more"), self.with_deeds(&rest));
        if !children.is_empty() {
            nodes.push(Node::Fold { title, is_open: false, command: None, children });
        }
        nodes
    }

    fn with_deeds(&mut self, markdown: &str) -> Vec<Node> {
        let context = self.context;
        let mut nodes = self.reader.read(markdown);

        let deeds = ending::deeds(context);
        if !deeds.is_empty() {
            nodes.push(Tag::H2.with_text(context.text("lesson-deeds")));
        }
        nodes.extend(deeds.into_iter().map(|it| Node::Moment { clock: it.clock, text: it.text }));
        nodes
    }
}
