//! Shows the [answer](podlab_app::why) of *why* in the place of the story, and marks the objects that
//! it names in the picture. Numbers unfold its sections, and its links and commands can be opened.

mod page;

use std::cell::RefCell;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::action::Action;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::preferences::Keyboard;
use podlab_app::symbols::Meaning;
use podlab_app::target;
use podlab_app::web::content::Content;
use podlab_app::why::{Answer, Intended, Mark, Reader, Row, Situation, listing};
use podlab_explain::diagnosis::Subject;
use podlab_explain::why::why;
use podlab_model::ObjectKey;
use podlab_scenario::LessonAction;

use super::prompt::Prompt;
use super::story_pane::text_area;
use super::ui_command::{TimeCommand, UiCommand};
use super::{Screen, object_actions, panes};
use crate::hit::HitAreas;
use crate::matrix::palette;
use crate::screen_context::ScreenContext;
use crate::typeset::line_wrap;
use crate::typeset::shell_wrap::ShellWrap;
use crate::widget::{scroll, text};

/// A trial handles this many signals between two frames: a few milliseconds of work.
const SIGNALS_PER_FRAME: u64 = 800;
/// The fix is unfolded at first if so many of its lines are in sight.
const FIX_LINES_MIN: usize = 3;

pub(crate) struct WhyScreen {
    subject: Subject,
    /// It is found when it is first drawn, and then follows the cluster.
    answer: RefCell<Option<Answer>>,
    top: usize,
    /// The index among the links and commands.
    selected: Option<usize>,
    unfolded: Unfolded,
    /// Whether a fix has been shown, which costs a hint once.
    has_paid: bool,
}

#[derive(PartialEq)]
enum Unfolded {
    /// At first: the source and the fix, as far as there is room and the fix costs no hint.
    Opening,
    Source,
    Fix,
    Section(String),
    Nothing,
}

impl Unfolded {
    fn is(&self, title: &str, context: &ScreenContext<'_>) -> bool {
        match self {
            Self::Opening => Self::Source.is(title, context) || Self::Fix.is(title, context),
            Self::Source => title == context.text("why-source"),
            Self::Fix => title == context.text("why-remedies"),
            Self::Section(unfolded) => title == unfolded,
            Self::Nothing => false,
        }
    }
}

struct Section {
    title: String,
    /// The line of its heading.
    line: usize,
    is_unfolded: bool,
    costs_hint: bool,
}

/// The lines of an answer, and what can be selected in them.
#[derive(Default)]
struct Page {
    lines: Vec<Line<'static>>,
    targets: Vec<Target>,
    /// Those that fold.
    sections: Vec<Section>,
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
    pub(crate) fn about(subject: Subject) -> Self {
        let (answer, unfolded) = (RefCell::new(None), Unfolded::Opening);
        Self { subject, answer, top: 0, selected: None, unfolded, has_paid: false }
    }

    pub(crate) fn open(subject: Subject) -> Vec<UiCommand> {
        vec![UiCommand::Why(subject)]
    }

    fn with_answer<R>(
        &self,
        context: &ScreenContext<'_>,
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

    fn page(&self, context: &ScreenContext<'_>, inside: Rect) -> Page {
        if self.unfolded != Unfolded::Opening {
            return self.page_with(&self.unfolded, context, inside);
        }

        // Every heading should be in sight, so that the learner knows what there is.
        let is_in_sight =
            |line: usize| context.preferences().page.is_some() || line < inside.height.into();
        let is_free = !self.costs_hint(context, &context.text("why-remedies"));
        let whole = self.page_with(
            if is_free { &Unfolded::Opening } else { &Unfolded::Source },
            context,
            inside,
        );
        if whole.sections.last().is_none_or(|last| is_in_sight(last.line)) {
            return whole;
        }

        // But the fix matters more than the headings after it.
        let fix = is_free.then(|| self.page_with(&Unfolded::Fix, context, inside));
        let shows_fix = |page: &Page| {
            page.sections.iter().any(|it| it.is_unfolded && is_in_sight(it.line + FIX_LINES_MIN))
        };
        fix.filter(shows_fix).unwrap_or_else(|| self.page_with(&Unfolded::Nothing, context, inside))
    }

    fn page_with(&self, unfolded: &Unfolded, context: &ScreenContext<'_>, inside: Rect) -> Page {
        let Some(reader) = Reader::of(context) else { return Page::default() };
        let columns = usize::from(inside.width);
        // A script has no number to unfold with.
        let folds = context.preferences().keyboard != Keyboard::Script;

        let mut page = Page { lines: self.heading(context, columns), ..Page::default() };
        for row in self.with_answer(context, &reader, |answer| answer.rows(&reader)) {
            if let (Row::Heading(title), true) = (&row, folds) {
                self.add_section(context, title, unfolded.is(title, context), columns, &mut page);
                continue;
            }
            if page.sections.last().is_some_and(|section| !section.is_unfolded) {
                continue;
            }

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

    fn heading(&self, context: &ScreenContext<'_>, columns: usize) -> Vec<Line<'static>> {
        let head = format!("{} ", context.text("why-label"));
        hanging(context, (&head, Meaning::Key), (&self.subject.to_string(), Meaning::Text), columns)
    }

    /// Whether unfolding the section with this title would show a fix that has not been paid for.
    fn costs_hint(&self, context: &ScreenContext<'_>, title: &str) -> bool {
        let lesson = context.session().map(|session| session.lesson());
        let has_hints = lesson.is_some_and(|it| !it.is_behind() && it.hints_left() > 0);
        let is_fix = ["why-remedies", "why-if"].iter().any(|id| title == context.text(id));
        is_fix && has_hints && !self.has_paid
    }

    fn add_section(
        &self,
        context: &ScreenContext<'_>,
        title: &str,
        is_unfolded: bool,
        columns: usize,
        page: &mut Page,
    ) {
        let costs_hint = self.costs_hint(context, title);
        if page.sections.last().is_none_or(|last| last.is_unfolded) {
            page.lines.push(Line::default());
        }
        let theme = context.theme;
        let arrow = if is_unfolded { theme.pick("▾", "v") } else { theme.pick("▸", ">") };
        let head = format!("{} {arrow} ", page.sections.len() + 1);
        let words = match costs_hint {
            true => context.sentence("why-costs-hint", &[("title", title)]),
            false => title.to_owned(),
        };

        let line = page.lines.len();
        let meaning = if is_unfolded { Meaning::Accent } else { Meaning::Text };
        page.lines.extend(hanging(context, (&head, Meaning::Key), (&words, meaning), columns));
        page.sections.push(Section { title: title.to_owned(), line, is_unfolded, costs_hint });
    }

    /// One section is unfolded at a time, and is scrolled into view.
    fn toggle(
        &mut self,
        index: usize,
        context: &ScreenContext<'_>,
        inside: Rect,
    ) -> Vec<UiCommand> {
        let page = self.page(context, inside);
        let Some(section) = page.sections.get(index) else { return Vec::new() };
        self.selected = None;
        self.has_paid |= section.costs_hint;
        self.unfolded = match section.is_unfolded {
            true => Unfolded::Nothing,
            false => Unfolded::Section(section.title.clone()),
        };

        let after = self.page(context, inside);
        let end = after.sections.get(index + 1).map_or(after.lines.len(), |next| next.line);
        self.top = end.saturating_sub(inside.height.into()).min(after.sections[index].line);
        vec![match section.costs_hint {
            true => UiCommand::Lesson(LessonAction::Hint),
            false => UiCommand::Handled,
        }]
    }

    /// Marks the subject and the steps to its cause, where the picture beside it has them.
    fn mark_in_picture(&self, context: &ScreenContext<'_>, buffer: &mut Buffer, hits: &HitAreas) {
        let answer = self.answer.borrow();
        let links = answer.iter().flat_map(|answer| &answer.diagnosis.links);
        let named: Vec<&ObjectKey> = links.filter_map(|link| link.subject.key()).collect();

        for key in named {
            let Some((_, area)) = hits.items().find(|(item, _)| item.key().as_ref() == Some(key))
            else {
                continue;
            };
            buffer.set_style(Rect { height: 1, ..area }, palette::selection(context.theme));
        }
    }

    /// Selects the next link or command, and after the last one none.
    fn select_next(&mut self, page: &Page, height: usize) {
        let next = self.selected.map_or(0, |selected| selected + 1);
        self.selected = (next < page.targets.len()).then_some(next);

        let Some(target) = page.targets.get(next) else { return self.top = 0 };
        self.top = self.top.max(target.lines.end.saturating_sub(height)).min(target.lines.start);
    }

    /// Views the instant at which the problem began, or else that of the first cause.
    fn look_at_beginning(
        &self,
        context: &ScreenContext<'_>,
        reader: &Reader<'_>,
    ) -> Vec<UiCommand> {
        let root = self.with_answer(context, reader, |answer| answer.diagnosis.root.clone());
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
        // The heading has the name already.
        Row::Title { status, .. } if status.is_empty() => vec![Line::default()],
        Row::Title { status, meaning, .. } => {
            vec![
                context.line(format!("{} {status}", theme.symbol(*meaning)), *meaning),
                Line::default(),
            ]
        }
        Row::Heading(title) => [vec![Line::default()], hang("", title, Meaning::Accent)].concat(),
        Row::Paragraph(text, _) => hang("", text, Meaning::Text),
        Row::Item(text, meaning) => hang(theme.pick("• ", "* "), text, *meaning),
        Row::Detail(text, meaning) => hang("  ", text, *meaning),
        Row::Root(text) => hang(theme.pick("● ", "o "), text, Meaning::Warning),
        Row::Link { name, text, .. } => link_lines(context, name, text, is_selected, columns),
        Row::Command(commands) => command_lines(context, commands, is_selected, columns),
        Row::Listing(lines) => {
            lines.iter().flat_map(|line| listed(context, line, columns)).collect()
        }
        Row::Moment { mark, clock, text } => {
            let mark = match mark {
                Mark::Latest => theme.pick("●", "o"),
                Mark::Earlier => theme.pick("↑", "^"),
                Mark::Repetition => theme.pick("⋮", ":"),
                Mark::Signal => theme.pick("↯", "!"),
            };
            let head = context.line(format!("{mark} {clock}"), Meaning::Muted);
            [vec![head], hang("  ", text, Meaning::Text)].concat()
        }
    }
}

/// A line that fits keeps its spaces. One that does not is continued under its beginning.
pub(crate) fn listed(
    context: &ScreenContext<'_>,
    line: &listing::Line,
    columns: usize,
) -> Vec<Line<'static>> {
    if text::width(&line.text) <= columns {
        return vec![context.line(line.text.clone(), line.meaning)];
    }
    let start = line.text.find(|it: char| !it.is_ascii_digit() && !" +-|".contains(it));
    let (head, body) = line.text.split_at(start.unwrap_or(0).min(columns / 2));
    hanging(context, (head, line.meaning), (body, line.meaning), columns)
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
        let inside = text_area(context.body);
        let height = usize::from(inside.height);
        let page = self.page(context, inside);

        if let Some(top) = scroll::scrolled(self.top, action, page.lines.len(), height) {
            self.top = top;
            return vec![UiCommand::Handled];
        }

        let is_present = context.session().is_some_and(|session| !session.is_in_the_past());
        let selected = self.selected.and_then(|index| page.targets.get(index));
        match (action, selected) {
            (Action::Answer(index), _) => self.toggle(*index, context, inside),
            (Action::Rewind, _) if is_present => self.look_at_beginning(context, &reader),
            (Action::Cycle, _) | (Action::Enter, None) => {
                self.select_next(&page, height);
                vec![UiCommand::Handled]
            }
            (Action::Select(index), _) => {
                self.selected = Some(*index);
                vec![UiCommand::Handled]
            }
            // Something else may have gone wrong since this answer was opened.
            (Action::Why, None)
                if let Some(other) = Situation::of(context)
                    .and_then(|it| it.subject(&[]))
                    .filter(|it| *it != self.subject) =>
            {
                vec![UiCommand::Close, UiCommand::Why(other)]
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
            self.with_answer(context, &reader, |it| {
                it.try_remedies(reader.cluster, SIGNALS_PER_FRAME)
            });
        }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let inside = panes::paint_ground(context, area, buffer);
        let available = text_area(area);
        let Page { lines, targets, sections } = self.page(context, available);

        let height = usize::from(available.height);
        let top = self.top.min(lines.len().saturating_sub(height));
        text::put_lines(buffer, available, &lines[top..]);
        let bar = Rect { y: available.y, height: available.height, ..inside };
        scroll::bar(buffer, bar, context.theme, top, lines.len());
        if top + height < lines.len() {
            let row = Rect { y: available.bottom(), height: 1, ..available }.intersection(area);
            let more =
                format!("{} {}", context.theme.pick("↓", "v"), context.text("story-more-beside"));
            text::put_at(buffer, row, (0, 0), &more, context.style(Meaning::Key));
            hits.add(row, target::Target::Button(Action::PageDown));
        }

        self.mark_in_picture(context, buffer, hits);
        hits.seen.is_why_open = true;
        hits.seen.why_sections = Some(sections.len());
        for (row, line) in available.rows().zip(top..) {
            if let Some(index) = targets.iter().position(|target| target.lines.contains(&line)) {
                hits.add(row, target::Target::Row { index, opens: true });
            } else if let Some(index) = sections.iter().position(|section| section.line == line) {
                hits.add(row, target::Target::Button(Action::Answer(index)));
            }
        }
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        page::document(self, context)?.into()
    }
}
