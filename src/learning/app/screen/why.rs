//! Shows the [answer](crate::why) of *why* in the place of the story, and marks the objects that
//! it names in the picture. Numbers unfold its sections, and its links and commands can be opened.

use std::cell::RefCell;

use podlab_explain::diagnosis::Subject;
use podlab_explain::why::why;
use podlab_scenario::LessonAction;

use super::{Screen, objects};
use crate::button::{Button, WebCommand};
use crate::command::Command;
use crate::context::Context;
use crate::listing::as_text;
use crate::markup::{Document, Listing, Node, Tag};
use crate::screen_name::ScreenName;
use crate::state::time_command::TimeCommand;
use crate::symbols::Meaning;
use crate::web::content::Content;
use crate::web::markdown::listing;
use crate::why::{Answer, Intended, Reader, Row, Situation};

/// A trial handles this many signals between two frames: a few milliseconds of work.
const SIGNALS_PER_FRAME: u64 = 800;

pub struct WhyScreen {
    pub subject: Subject,
    /// It is found when it is first drawn, and then follows the cluster.
    pub answer: RefCell<Option<Answer>>,
    /// `None` while the unfolded section, or the selected link, is kept in sight.
    pub top: Option<usize>,
    /// The index of a link or a command among the rows.
    pub selected: Option<usize>,
    pub unfolded: Unfolded,
    /// What a front end had room for while the answer is at its opening.
    pub fitting: RefCell<Option<Unfolded>>,
    /// Whether a fix has been shown, which costs a hint once.
    has_paid: bool,
}

#[derive(Clone, PartialEq)]
pub enum Unfolded {
    /// At first: the source and the fix, as far as there is room and the fix costs no hint.
    Opening,
    Source,
    Fix,
    Section(String),
    Nothing,
}

impl Unfolded {
    pub fn is(&self, title: &str, context: &Context<'_>) -> bool {
        match self {
            Self::Opening => Self::Source.is(title, context) || Self::Fix.is(title, context),
            Self::Source => title == context.text("why-source"),
            Self::Fix => title == context.text("why-remedies"),
            Self::Section(unfolded) => title == unfolded,
            Self::Nothing => false,
        }
    }
}

pub struct Section {
    /// The line of its heading.
    pub line: usize,
    pub is_unfolded: bool,
}

impl WhyScreen {
    pub fn about(subject: Subject) -> Self {
        let (answer, unfolded) = (RefCell::new(None), Unfolded::Opening);
        let fitting = RefCell::default();
        Self { subject, answer, top: None, selected: None, unfolded, fitting, has_paid: false }
    }

    fn with_answer<R>(
        &self,
        context: &Context<'_>,
        reader: &Reader<'_>,
        read: impl FnOnce(&mut Answer) -> R,
    ) -> R {
        let mut answer = self.answer.borrow_mut();
        let answer =
            answer.get_or_insert_with(|| Answer::new(reader.cluster, self.subject.clone()));
        answer.refresh(reader.cluster);
        Intended::of_context(context).judge(reader.cluster, answer);
        read(answer)
    }

    pub fn rows(&self, context: &Context<'_>) -> Vec<Row> {
        let Some(reader) = Reader::of(context) else { return Vec::new() };
        self.with_answer(context, &reader, |answer| answer.rows(&reader))
    }

    pub fn opening(&self, context: &Context<'_>) -> Unfolded {
        match self.costs_hint(context, &context.text("why-remedies")) {
            true => Unfolded::Source,
            false => Unfolded::Opening,
        }
    }

    pub fn is_unfolded(&self, title: &str, context: &Context<'_>) -> bool {
        if self.unfolded != Unfolded::Opening {
            return self.unfolded.is(title, context);
        }
        self.fitting.borrow().clone().unwrap_or_else(|| self.opening(context)).is(title, context)
    }

    pub fn costs_hint(&self, context: &Context<'_>, title: &str) -> bool {
        let lesson = context.session().map(|session| session.lesson());
        let has_hints = lesson.is_some_and(|it| !it.is_behind() && it.hints_left() > 0);
        let is_fix = ["why-remedies", "why-if"].iter().any(|id| title == context.text(id));
        is_fix && has_hints && !self.has_paid
    }

    fn toggle(&mut self, index: usize, context: &Context<'_>) -> Vec<Command> {
        let mut titles = self.rows(context).into_iter().filter_map(|row| match row {
            Row::Heading(title) => Some(title),
            _ => None,
        });
        let Some(title) = titles.nth(index) else { return Vec::new() };
        let costs_hint = self.costs_hint(context, &title);

        self.unfolded = match self.is_unfolded(&title, context) {
            true => Unfolded::Nothing,
            false => Unfolded::Section(title),
        };
        (self.top, self.selected) = (None, None);
        self.has_paid |= costs_hint;
        vec![if costs_hint { Command::Lesson(LessonAction::Hint) } else { Command::Handled }]
    }

    fn select_next(&mut self, context: &Context<'_>) {
        let mut is_shown = true;
        let next = self.rows(context).iter().enumerate().position(|(index, row)| {
            if let Row::Heading(title) = row {
                is_shown = self.is_unfolded(title, context);
            }
            let is_later = self.selected.is_none_or(|selected| index > selected);
            is_shown && is_later && matches!(row, Row::Link { .. } | Row::Command(_))
        });
        (self.top, self.selected) = (None, next);
    }

    fn look_at_beginning(&self, context: &Context<'_>, reader: &Reader<'_>) -> Vec<Command> {
        let root = self.with_answer(context, reader, |answer| answer.diagnosis.root.clone());
        let began = root.and_then(|root| reader.cluster.trace().get(root.cause?)).map(|it| it.at);
        let began =
            began.or_else(|| Some(why(reader.cluster, self.subject.key()?).chain.pop()?.at));
        began.map(|at| Command::Time(TimeCommand::LookAt(at))).into_iter().collect()
    }
}

impl Screen for WhyScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Why
    }

    fn title(&self, context: &Context<'_>) -> String {
        format!("{} {}", context.text("key-why"), self.subject)
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let Some(reader) = Reader::of(context) else { return Vec::new() };
        let is_present = context.session().is_some_and(|session| !session.is_in_the_past());
        let selected = self.selected.and_then(|index| self.rows(context).into_iter().nth(index));

        match (command, selected) {
            (Command::Answer(index), _) => self.toggle(*index, context),
            (Command::Time(TimeCommand::Rewind), _) if is_present => {
                self.look_at_beginning(context, &reader)
            }
            (Command::Cycle | Command::Right, _) | (Command::Enter, None) => {
                self.select_next(context);
                vec![Command::Handled]
            }
            (Command::Select(index), _) => {
                self.selected = Some(*index);
                vec![Command::Handled]
            }
            (Command::Why, None)
                if let Some(other) = Situation::of(context).and_then(|it| it.subject(&[]))
                    && other != self.subject =>
            {
                vec![Command::Close, Command::Explain(other)]
            }
            (Command::Enter, Some(Row::Command(commands))) => {
                vec![Command::Close, Command::TypeInShell(commands.replace('\n', "; "))]
            }
            (Command::Enter | Command::Why, Some(Row::Link { subject, .. }))
                if subject != self.subject =>
            {
                vec![Command::Explain(subject)]
            }
            (Command::Enter | Command::Why, _) => vec![Command::Handled],
            (_, selected) => {
                let subject = match &selected {
                    Some(Row::Link { subject, .. }) => subject,
                    _ => &self.subject,
                };
                subject.key().map_or_else(Vec::new, |key| objects::commands(command, key))
            }
        }
    }

    fn scroll_to(&mut self, top: usize) {
        self.top = Some(top);
    }

    fn has_work(&self) -> bool {
        self.answer.borrow().as_ref().is_none_or(Answer::is_trying)
    }

    fn work(&self, context: &Context<'_>) {
        if let Some(reader) = Reader::of(context) {
            self.with_answer(context, &reader, |it| {
                it.try_remedies(reader.cluster, SIGNALS_PER_FRAME)
            });
        }
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        document(self, context).into()
    }
}

pub fn document(screen: &WhyScreen, context: &Context<'_>) -> Document {
    let mut nodes = Vec::new();
    let mut sections = 0;

    for (index, row) in screen.rows(context).into_iter().enumerate() {
        if let Row::Heading(title) = row {
            let is_open = screen.is_unfolded(&title, context);
            let title = match screen.costs_hint(context, &title) {
                true => context.sentence("why-costs-hint", &[("title", &title)]),
                false => title,
            };
            let command = Some(WebCommand::Answer { place: sections });
            nodes.push(Node::Fold { title, is_open, command, children: Vec::new() });
            sections += 1;
            continue;
        }

        let siblings = match nodes.last_mut() {
            Some(Node::Fold { is_open: false, .. }) => continue,
            Some(Node::Fold { children, .. }) => children,
            _ => &mut nodes,
        };
        siblings.extend(node(row, index));
    }

    let title = screen.subject.to_string();
    Document {
        key: format!("why {title}"),
        label: context.text("page-why"),
        title,
        back: None,
        nodes,
    }
}

fn node(row: Row, index: usize) -> Option<Node> {
    Some(match row {
        Row::Title { status, .. } if status.is_empty() => return None,
        Row::Title { status, meaning, .. } => Node::Status { meaning, text: status },
        Row::Heading(title) => Tag::H2.with_text(title),
        Row::Paragraph(text, _) => Tag::P.with_text(text),
        Row::Item(text, Meaning::Text) => Tag::Ul.around(vec![Tag::Li.with_text(text)]),
        Row::Item(text, meaning) | Row::Detail(text, meaning @ (Meaning::Good | Meaning::Bad)) => {
            Node::Status { meaning, text }
        }
        Row::Detail(text, _) => Tag::Small.with_text(text),
        Row::Root(text) => Node::note(Meaning::Warning, "", vec![Tag::P.with_text(text)]),
        Row::Link { name, text, .. } => {
            // Many findings begin with the name, which is then said once.
            let rest = match text.strip_prefix(&name) {
                Some(rest) => rest.to_owned(),
                None if text.is_empty() => text,
                None => format!(": {text}"),
            };
            let link = Node::Action(Button::new(name, WebCommand::Follow { index }));
            Node::Cause { children: vec![link, Node::Text(rest)] }
        }
        Row::Command(commands) => {
            let run = Some(WebCommand::Run { line: commands.replace('\n', "; "), node: None });
            Node::Listing(Listing { run, ..listing(&commands, "") })
        }
        Row::Listing(lines) => Node::Listing(listing(&as_text(&lines), "")),
        Row::Moment { clock, text, .. } => Node::Moment { clock, text },
    })
}
