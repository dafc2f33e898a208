//! Sets one page as rows of text, and knows where its code, folds and buttons are.

use std::ops::Range;

use podlab_app::guidance::{ending, pages};
use podlab_app::state::reading::{Item, Reading};
use podlab_app::symbols::Meaning;
use podlab_scenario::Lesson;
use podlab_scenario::pages::document::{Content, Marker, Snippet};
use podlab_scenario::pages::{CheckState, Document, PageKind, Pages, Verdict};

use crate::screen_context::ScreenContext;
use crate::typeset::markdown;
use crate::typeset::passage::{Passage, Place};
use crate::widget::text;

const FOLD_INDENT: &str = "  ";

pub(super) struct Sheet {
    /// Its code is what no item stands for.
    pub(super) text: Passage,
    /// From top to bottom.
    pub(super) items: Vec<Placed>,
    pub(super) next_lesson: Option<Range<usize>>,
}

pub(super) struct Placed {
    pub(super) item: Item,
    pub(super) role: Role,
    /// One for each row, and at least one.
    pub(super) places: Vec<Place>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Role {
    Run,
    Copy,
    OpenFold,
    ClosedFold,
    Button,
}

impl Placed {
    pub(super) fn rows(&self) -> Range<usize> {
        self.places[0].row..self.places[self.places.len() - 1].row + 1
    }
}

struct Setter<'s> {
    context: &'s ScreenContext<'s>,
    lesson: &'s Lesson,
    reading: &'s Reading,
    columns: usize,
    sheet: Sheet,
    /// The first piece of code of the last prose that no marker has claimed or passed.
    unclaimed: usize,
}

impl Sheet {
    pub(super) fn new(
        context: &ScreenContext<'_>,
        lesson: &Lesson,
        pages: &Pages,
        reading: &Reading,
        columns: usize,
    ) -> Self {
        let sheet = Self { text: Passage::default(), items: Vec::new(), next_lesson: None };
        let mut setter = Setter { context, lesson, reading, columns, sheet, unclaimed: 0 };
        let is_last = pages.kind(reading.page) == PageKind::Finish;

        if is_last {
            let meaning = if lesson.is_solved() { Meaning::Good } else { Meaning::Warning };
            setter.remark(&pages::conclusion(context, lesson), meaning);
        }
        for set_up in lesson.set_ups().iter().filter(|it| it.page + 1 >= reading.page) {
            if let Some(trouble) = pages::trouble(context, set_up) {
                setter.remark(&trouble, Meaning::Warning);
            }
        }

        let document = pages.get(reading.page).document();
        setter.parts(document);
        setter.links(document);
        setter.check();

        if let Some(next) = ending::next_lesson(context).filter(|_| is_last) {
            let title = ending::next_title(context, &next);
            let rows = setter.rows(context.theme.pick("→ ", "> "), &title, Meaning::Accent);
            setter.sheet.next_lesson = Some(setter.sheet.text.append_paragraph(rows));
        }
        setter.sheet
    }

    pub(super) fn find(&self, item: Item) -> Option<&Placed> {
        self.items.iter().find(|placed| placed.item == item)
    }
}

impl Setter<'_> {
    fn rows(&self, head: &str, words: &str, meaning: Meaning) -> Passage {
        let rows = text::hanging(head, words, self.columns).into_iter();
        rows.map(|row| self.context.line(row, meaning)).collect::<Vec<_>>().into()
    }

    fn remark(&mut self, words: &str, meaning: Meaning) {
        let rows = self.rows(&format!("{} ", self.context.theme.symbol(meaning)), words, meaning);
        self.sheet.text.append_paragraph(rows);
    }

    /// Makes whole rows an item.
    fn place(&mut self, item: Item, role: Role, rows: Range<usize>) {
        let lines = &self.sheet.text.lines;
        let places = rows.map(|row| Place { line: 0, row, columns: 0..lines[row].width() });
        let places: Vec<Place> = places.collect();
        if !places.is_empty() {
            self.sheet.items.push(Placed { item, role, places });
        }
    }

    fn markdown(&mut self, markdown: &str, depth: usize) -> Range<usize> {
        let columns = self.columns.saturating_sub(depth * FOLD_INDENT.len());
        let mut passage = markdown::passage(markdown, columns, self.context.theme);
        for _ in 0..depth {
            passage.indent(FOLD_INDENT);
        }
        self.sheet.text.append_paragraph(passage)
    }

    fn parts(&mut self, document: &Document) {
        for (index, part) in document.parts.iter().enumerate() {
            if !self.reading.is_visible(document, index) {
                continue;
            }

            let item = Item::Part(index);
            let depth = document.folds_around(index).count();
            match &part.content {
                Content::Prose(prose) => {
                    self.unclaimed = self.sheet.text.code.len();
                    self.markdown(prose, depth);
                }
                Content::Inline(snippet) => self.inline(item, snippet, depth),
                Content::Block(snippet) => self.block(item, snippet, depth),
                Content::Fold { summary, .. } => {
                    self.fold(document, item, &pages::summary(self.context, summary), depth);
                }
            }
        }
    }

    fn inline(&mut self, item: Item, snippet: &Snippet, depth: usize) {
        let code = &mut self.sheet.text.code;
        let found = code[self.unclaimed..].iter().position(|code| code.text.trim() == snippet.code);

        // Code in a table has no place of its own, and is repeated below it.
        let Some(offset) = found else {
            if snippet.marker.runs() {
                self.block(item, snippet, depth);
            }
            return;
        };

        self.unclaimed += offset;
        let places = code.remove(self.unclaimed).places;
        if let Some(role) = role_of(snippet).filter(|_| !places.is_empty()) {
            self.sheet.items.push(Placed { item, role, places });
        }
    }

    fn block(&mut self, item: Item, snippet: &Snippet, depth: usize) {
        let known = self.sheet.text.code.len();
        let rows = self.markdown(&snippet.markdown(), depth);
        self.sheet.text.code.truncate(known);

        if let Some(role) = role_of(snippet) {
            self.place(item, role, rows);
        }
    }

    /// Returns whether it is open.
    fn fold(&mut self, document: &Document, item: Item, summary: &str, depth: usize) -> bool {
        let is_open = self.reading.is_open(document, item);
        let sign = if is_open { "[-]" } else { "[+]" };
        let rows =
            self.rows(&format!("{}{sign} ", FOLD_INDENT.repeat(depth)), summary, Meaning::Key);

        let rows = self.sheet.text.append_paragraph(rows);
        self.place(item, if is_open { Role::OpenFold } else { Role::ClosedFold }, rows);
        is_open
    }

    fn links(&mut self, document: &Document) {
        let summary = self.context.text("pages-links");
        if document.links.is_empty() || !self.fold(document, Item::Links, &summary, 0) {
            return;
        }

        for link in &document.links {
            let name = self.rows(FOLD_INDENT, &link.text, Meaning::Text);
            self.sheet.text.append(name);
            self.verbatim(&link.address);
        }
    }

    fn verbatim(&mut self, lines: &str) {
        let columns = self.columns.saturating_sub(FOLD_INDENT.len()).max(1);
        for row in lines.lines().flat_map(|line| text::wrap(line, columns)) {
            self.sheet
                .text
                .lines
                .push(self.context.line(format!("{FOLD_INDENT}{row}"), Meaning::Muted));
        }
    }

    /// The result of the check stands last, so that the fewest rows show it.
    fn check(&mut self) {
        let context = self.context;
        let page = self.reading.page;
        let awaits_check = self.lesson.awaits_check() && !self.reading.is_looking_back();
        let mut has_failed = false;

        if let Some(CheckState::Ended { verdict, output, .. }) = self.lesson.check(page) {
            has_failed = *verdict != Verdict::Passed;
            let meaning = if has_failed { Meaning::Bad } else { Meaning::Good };
            self.remark(&pages::verdict(context, *verdict), meaning);
            self.verbatim(output);
        }
        if self.lesson.is_skipped(page) {
            self.remark(&context.text("pages-skipped"), Meaning::Warning);
        }

        if awaits_check {
            let id = if has_failed { "pages-check-again" } else { "pages-check" };
            let mut buttons = vec![(Item::Check, context.text(id), Meaning::Accent)];
            buttons.extend(
                has_failed.then(|| (Item::Skip, context.text("pages-skip"), Meaning::Muted)),
            );
            self.buttons(buttons);
        }
    }

    fn buttons(&mut self, buttons: Vec<(Item, String, Meaning)>) {
        let blank = || self.context.line("", Meaning::Text);
        let mut row = self.sheet.text.append_paragraph(vec![blank()]).start;
        let mut spans = Vec::new();
        let mut column = 0;

        for (item, label, meaning) in buttons {
            let label = format!("[ {label} ]");
            if column > 0 && column + text::width(&label) > self.columns {
                self.sheet.text.lines[row] = self.context.spans(std::mem::take(&mut spans));
                self.sheet.text.lines.push(blank());
                (row, column) = (row + 1, 0);
            }

            let columns = column..column + text::width(&label);
            column = columns.end + FOLD_INDENT.len();

            let places = vec![Place { line: 0, row, columns }];
            self.sheet.items.push(Placed { item, role: Role::Button, places });
            spans.push((label + FOLD_INDENT, meaning));
        }
        self.sheet.text.lines[row] = self.context.spans(spans);
    }
}

fn role_of(snippet: &Snippet) -> Option<Role> {
    match snippet.marker {
        Marker::Inert => None,
        Marker::None | Marker::Copy => Some(Role::Copy),
        Marker::Exec | Marker::ExecInterrupt => Some(Role::Run),
    }
}
