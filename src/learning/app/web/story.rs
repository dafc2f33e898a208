//! The story of a lesson as a document: the shown step with its question, hints and warnings, and at
//! the end the debrief. Earlier steps are folded away above it.

use podlab_classroom::handout::is_withheld;
use podlab_scenario::teaching::{Asked, Teaching};
use podlab_scenario::{GoalState, Lesson, Miss};

use super::command::Command;
use super::markdown::Reader;
use super::markup::{Choice, Document, Node, Tag};
use crate::context::Context;
use crate::guidance::{ending, question, unmet};
use crate::pane::home::catalogue;
use crate::symbols::Meaning;

pub fn document(context: &Context<'_>, lesson: &Lesson) -> Document {
    let (shown, count) = (lesson.shown(), lesson.steps().len());
    let mut story = Story { context, lesson, reader: Reader::new(context) };
    let mut nodes = Vec::new();

    if shown > 0 {
        let mut earlier = Story { reader: Reader::new(context), ..story };
        let mut children = Vec::new();
        for index in 0..shown.min(count) {
            children.push(Tag::H2.with_text(format!(
                "{} {}",
                context.text("lesson-step"),
                index + 1
            )));
            children.extend(earlier.step(index));
        }
        let title = context.text("page-earlier-steps");
        nodes.push(Node::Fold { title, is_open: false, command: None, children });
    }

    if shown < count {
        nodes.extend(story.step(shown));
    }
    // A goal with `always` can be lost before its step is shown.
    nodes.extend((shown + 1..count).filter_map(|index| story.missed_goal(index)));
    if lesson.is_finished() {
        nodes.extend(story.debrief());
    } else if !lesson.is_solved() {
        nodes.extend(story.mistakes());
    }

    let place = match lesson.is_finished() {
        _ if lesson.is_sandbox() => None,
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

struct Story<'s> {
    context: &'s Context<'s>,
    lesson: &'s Lesson,
    reader: Reader<'s>,
}

impl Story<'_> {
    fn step(&mut self, index: usize) -> Vec<Node> {
        let (context, lesson) = (self.context, self.lesson);
        let mut nodes = self.reader.read(context.read(&lesson.scenario().spec().steps[index].say));

        let mut hints = Vec::new();
        for (number, hint) in (1..).zip(&lesson.steps()[index].hints) {
            let title = format!("{} {number}", context.text("lesson-hint"));
            hints.push(Node::note(Meaning::Key, title, self.reader.read(context.read(hint))));
        }

        let is_open = index == lesson.shown() && lesson.shown_question().is_some();
        if let Some(asked) = question::asked(context, lesson, index) {
            nodes.push(self.question(&asked, is_open));
            // The verdict on a prediction comes after the hints, since it is the newest.
            if asked.is_revealed && !Teaching::of(lesson.scenario()).replies(index).is_empty() {
                nodes.append(&mut hints);
            }
            if !is_open {
                nodes.extend(self.verdict(&asked));
            }
        }
        nodes.extend(hints);
        nodes.extend(self.missed_goal(index));
        nodes
    }

    /// In a class the right answer comes from the server, and is not known at first.
    fn is_known(asked: &Asked<'_>) -> bool {
        asked.is_revealed && !is_withheld(&asked.predict.because)
    }

    fn question(&mut self, asked: &Asked<'_>, is_open: bool) -> Node {
        let (context, predict) = (self.context, asked.predict);

        let choices = asked.order.iter().enumerate().map(|(place, option)| {
            let given = asked.answer.filter(|given| given.option == *option);
            let is_right = given.map_or(*option == predict.answer, |given| given.is_right);
            Choice {
                children: Reader::inert(context).inline(context.read(&predict.options[*option])),
                is_chosen: given.is_some(),
                is_right: (!is_open && Self::is_known(asked)).then_some(is_right),
                command: is_open.then_some(Command::Answer { place }),
            }
        });
        Node::Question {
            label: context.text("lesson-predict"),
            children: Reader::inert(context).read(context.read(&predict.ask)),
            choices: choices.collect(),
        }
    }

    fn verdict(&mut self, asked: &Asked<'_>) -> Vec<Node> {
        let context = self.context;
        let because = context.read(&asked.predict.because);

        let (meaning, title, text) = match asked.answer.filter(|_| Self::is_known(asked)) {
            _ if !asked.is_revealed => {
                return vec![Tag::Small.with_text(context.text("lesson-noted"))];
            }
            None => return self.reader.read(because),
            Some(given) if given.is_right => (Meaning::Good, "lesson-right", because.to_owned()),
            Some(_) => {
                let reply = asked.reply().map_or("", |reply| context.read(reply));
                (Meaning::Warning, "lesson-wrong", format!("{reply}\n\n{because}"))
            }
        };
        vec![Node::note(meaning, context.text(title), self.reader.read(&text))]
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

    /// The wrong answers that are recognised now.
    fn mistakes(&mut self) -> Vec<Node> {
        let context = self.context;
        let present = self.lesson.mistakes().filter(|(_, mistake)| mistake.is_present);
        let notes = present.map(|(wrong, _)| {
            let children = self.reader.read(context.read(&wrong.because));
            Node::note(Meaning::Warning, context.text("lesson-mistake"), children)
        });
        notes.collect()
    }

    fn debrief(&mut self) -> Vec<Node> {
        let context = self.context;
        let mut nodes = self.reader.read(context.read(&self.lesson.scenario().spec().debrief));

        let deeds = ending::deeds(context);
        if !deeds.is_empty() {
            nodes.push(Tag::H2.with_text(context.text("lesson-deeds")));
        }
        nodes.extend(deeds.into_iter().map(|it| Node::Moment { clock: it.clock, text: it.text }));
        nodes
    }
}
