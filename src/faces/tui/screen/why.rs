//! Shows the [answer](crate::why) of *why*, and lets the learner open its links and commands.

use std::cell::RefCell;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_explain::diagnosis::Subject;
use podlab_explain::why::why;
use podlab_model::ObjectKey;

use super::prompt::Prompt;
use super::ui_command::{TimeCommand, UiCommand};
use super::{Screen, ScreenName, object_actions};
use crate::action::Action;
use crate::hit::{self, HitAreas};
use crate::screen_context::ScreenContext;
use crate::theme::Meaning;
use crate::typeset::line_wrap;
use crate::typeset::shell_wrap::ShellWrap;
use crate::why::{Answer, Mark, Reader, Row};
use crate::widget::{pane, scroll, text};

/// A trial handles this many signals between two frames: a few milliseconds of work.
const SIGNALS_PER_FRAME: u64 = 800;

pub struct WhyScreen {
    subject: Subject,
    /// It is found when it is first drawn, and then follows the cluster.
    answer: RefCell<Option<Answer>>,
    top: usize,
    /// The index among the links and commands.
    selected: Option<usize>,
}

/// The lines of an answer, and what can be selected in them.
#[derive(Default)]
struct Page {
    lines: Vec<Line<'static>>,
    targets: Vec<Target>,
}

struct Target {
    lines: std::ops::Range<usize>,
    what: Opens,
}

enum Opens {
    Subject(Subject),
    Command(String),
}

impl WhyScreen {
    #[must_use]
    pub fn new(key: ObjectKey) -> Self {
        Self::about(Subject::Object(key))
    }

    fn about(subject: Subject) -> Self {
        Self { subject, answer: RefCell::new(None), top: 0, selected: None }
    }

    pub(super) fn open(subject: Subject) -> Vec<UiCommand> {
        vec![UiCommand::Open(Box::new(Self::about(subject)))]
    }

    fn with_answer<R>(&self, reader: &Reader<'_>, read: impl FnOnce(&mut Answer) -> R) -> R {
        let mut answer = self.answer.borrow_mut();
        let answer =
            answer.get_or_insert_with(|| Answer::new(reader.cluster, self.subject.clone()));
        answer.refresh(reader.cluster);
        read(answer)
    }

    fn page(&self, context: &ScreenContext<'_>, inside: Rect) -> Page {
        let Some(reader) = Reader::of(context) else { return Page::default() };
        let columns = usize::from(inside.width).saturating_sub(2);

        let mut page = Page::default();
        for row in self.with_answer(&reader, |answer| answer.rows(&reader)) {
            let is_selected = self.selected == Some(page.targets.len());
            let first = page.lines.len();
            page.lines.extend(lines(context, &row, is_selected, columns));

            let what = match row {
                Row::Link { subject, .. } => Opens::Subject(subject),
                Row::Command(line) => Opens::Command(line),
                _ => continue,
            };
            page.targets.push(Target { lines: first..page.lines.len(), what });
        }
        page
    }

    /// Selects the next link or command, and after the last one none.
    fn select_next(&mut self, page: &Page, height: usize) {
        let next = self.selected.map_or(0, |selected| selected + 1);
        self.selected = (next < page.targets.len()).then_some(next);

        let Some(target) = page.targets.get(next) else { return self.top = 0 };
        self.top = self.top.max(target.lines.end.saturating_sub(height)).min(target.lines.start);
    }

    /// Views the instant at which the problem began, or else that of the first cause.
    fn look_at_beginning(&self, reader: &Reader<'_>) -> Vec<UiCommand> {
        let root = self.with_answer(reader, |answer| answer.diagnosis.root.clone());
        let began = root.and_then(|root| reader.cluster.trace().get(root.cause?)).map(|it| it.at);
        let began =
            began.or_else(|| Some(why(reader.cluster, self.subject.key()?).chain.pop()?.at));
        began.map(|at| UiCommand::Time(TimeCommand::LookAt(at))).into_iter().collect()
    }

    fn act_on(&self, what: &Opens, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        match (what, action) {
            // It is only put at the prompt. Whether to run it is the learner's choice.
            (Opens::Command(commands), Action::Enter) => {
                let line = commands.replace('\n', "; ");
                vec![UiCommand::Close, UiCommand::Open(Box::new(Prompt::new(&line)))]
            }
            (Opens::Subject(subject), Action::Enter | Action::Why) if *subject != self.subject => {
                Self::open(subject.clone())
            }
            (_, Action::Enter | Action::Why) => vec![UiCommand::Handled],
            (Opens::Subject(subject), _) => act_on_object(subject, action, context),
            (Opens::Command(_), _) => act_on_object(&self.subject, action, context),
        }
    }
}

fn act_on_object(
    subject: &Subject,
    action: &Action,
    context: &ScreenContext<'_>,
) -> Vec<UiCommand> {
    subject.key().map(|key| object_actions::commands(action, key, context)).unwrap_or_default()
}

fn lines(
    context: &ScreenContext<'_>,
    row: &Row,
    is_selected: bool,
    columns: usize,
) -> Vec<Line<'static>> {
    let theme = context.theme;
    let hang = |head: &str, text: &str, meaning| {
        hanging(context, (head, Meaning::Muted), (text, meaning), columns)
    };

    match row {
        // The frame has the name already.
        Row::Title { status, .. } if status.is_empty() => Vec::new(),
        Row::Title { subject, status, meaning } => {
            let symbol = format!("{} ", theme.symbol(*meaning));
            let pieces = [(symbol, *meaning), (subject.clone(), Meaning::Accent)];
            vec![context.spans([&pieces[..], &[(format!("  {status}"), *meaning)]].concat())]
        }
        Row::Heading(title) => vec![Line::default(), context.line(title, Meaning::Accent)],
        Row::Paragraph(text, meaning) => hang("", text, *meaning),
        Row::Item(text, meaning) => hang(theme.pick("• ", "* "), text, *meaning),
        Row::Detail(text, meaning) => hang("  ", text, *meaning),
        Row::Root(text) => hang(theme.pick("● ", "o "), text, Meaning::Warning),
        Row::Link { name, text, .. } => link_lines(context, name, text, is_selected, columns),
        Row::Command(commands) => command_lines(context, commands, is_selected, columns),
        Row::Moment { mark, clock, text } => {
            let mark = match mark {
                Mark::Latest => theme.pick("●", "o"),
                Mark::Earlier => theme.pick("↑", "^"),
                Mark::Repetition => theme.pick("⋮", ":"),
                Mark::Signal => theme.pick("↯", "!"),
            };
            hang(&format!("{mark} {clock:>10}  "), text, Meaning::Text)
        }
    }
}

fn link_lines(
    context: &ScreenContext<'_>,
    name: &str,
    finding: &str,
    is_selected: bool,
    columns: usize,
) -> Vec<Line<'static>> {
    let theme = context.theme;
    let arrow = if is_selected { theme.pointer(true) } else { theme.pick("↓", "v") };
    let meaning = if is_selected { Meaning::Selected } else { Meaning::Key };

    // Many findings begin with the name, which is then said once.
    let rest = match finding.strip_prefix(name) {
        Some(rest) => rest.to_owned(),
        None if finding.is_empty() => String::new(),
        None => format!(": {finding}"),
    };
    let pieces = [(name.to_owned(), context.style(meaning)), (rest, context.style(Meaning::Text))];

    let mut lines = Vec::new();
    for mut row in line_wrap::wrap(&pieces, columns.saturating_sub(2)) {
        let head = if lines.is_empty() { format!("{arrow} ") } else { "  ".to_owned() };
        row.insert(0, (head, context.style(Meaning::Muted)));
        lines.push(text::spans(row));
    }
    lines
}

/// A command that is too long is continued with a backslash, so that it can be copied.
fn command_lines(
    context: &ScreenContext<'_>,
    commands: &str,
    is_selected: bool,
    columns: usize,
) -> Vec<Line<'static>> {
    let pointer = context.theme.pointer(is_selected);
    let meaning = if is_selected { Meaning::Selected } else { Meaning::Key };
    let room = columns.saturating_sub(4).max(1);

    let mut lines = Vec::new();
    for command in commands.lines() {
        let rows = ShellWrap::default().rows(command, room);
        let rows = rows.unwrap_or_else(|| text::wrap(command, room));
        for (index, row) in rows.into_iter().enumerate() {
            // Further rows bring their own indentation, where a shell allows that.
            let head = if index == 0 { format!("{pointer} $ ") } else { String::new() };
            lines.push(context.spans(vec![(head, Meaning::Muted), (row, meaning)]));
        }
    }
    lines
}

/// Wraps a text behind a head; further lines are indented to its width.
fn hanging(
    context: &ScreenContext<'_>,
    (head, head_meaning): (&str, Meaning),
    (body, meaning): (&str, Meaning),
    columns: usize,
) -> Vec<Line<'static>> {
    let indent = text::width(head);
    let parts = text::wrap(body, columns.saturating_sub(indent)).into_iter().enumerate();
    let lines = parts.map(|(row, part)| {
        let head = if row == 0 { head.to_owned() } else { " ".repeat(indent) };
        context.spans(vec![(head, head_meaning), (part, meaning)])
    });
    lines.collect()
}

impl Screen for WhyScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Why
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        format!("{} {}", context.text("key-why"), self.subject)
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let Some(reader) = Reader::of(context) else { return Vec::new() };
        let inside = pane::inside(context.body);
        let height = usize::from(inside.height);
        let page = self.page(context, inside);

        if let Some(top) = scroll::scrolled(self.top, action, page.lines.len(), height) {
            self.top = top;
            return vec![UiCommand::Handled];
        }

        let is_present = context.session().is_some_and(|session| !session.is_in_the_past());
        let selected = self.selected.and_then(|index| page.targets.get(index));
        match (action, selected) {
            (Action::Rewind, _) if is_present => self.look_at_beginning(&reader),
            (Action::Cycle, _) | (Action::Enter, None) => {
                self.select_next(&page, height);
                vec![UiCommand::Handled]
            }
            (Action::Select(index), _) => {
                self.selected = Some(*index);
                vec![UiCommand::Handled]
            }
            (_, Some(target)) => self.act_on(&target.what, action, context),
            (_, None) => self.act_on(&Opens::Subject(self.subject.clone()), action, context),
        }
    }

    fn has_work(&self) -> bool {
        self.answer.borrow().as_ref().is_none_or(Answer::is_trying)
    }

    fn work(&self, context: &ScreenContext<'_>) {
        if let Some(reader) = Reader::of(context) {
            self.with_answer(&reader, |it| it.try_remedies(reader.cluster, SIGNALS_PER_FRAME));
        }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let inside = pane::popup(buffer, area, context.theme, &self.title(context));
        let Page { lines, targets } = self.page(context, inside);

        let top = self.top.min(lines.len().saturating_sub(usize::from(inside.height)));
        let available = Rect { x: inside.x + 1, width: inside.width.saturating_sub(2), ..inside };
        text::put_lines(buffer, available, &lines[top..]);
        scroll::bar(buffer, inside, context.theme, top, lines.len());

        for (row, line) in available.rows().zip(top..) {
            if let Some(index) = targets.iter().position(|target| target.lines.contains(&line)) {
                hits.add(row, hit::Target::Row { index, opens: true });
            }
        }
    }
}
