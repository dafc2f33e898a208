//! A list of commands to choose one from.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::text::Span;

use podlab_app::action::Action;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::web::content::{Content, Dialog, Remark, Row};

use super::ui_command::UiCommand;
use super::{Cover, Screen};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::input::Input;
use crate::widget::{pane, scroll, text};

pub struct Menu {
    title: String,
    /// A text above the items.
    question: String,
    /// A text below the items.
    note: String,
    items: Vec<(String, UiCommand)>,
    /// Among the items that are found.
    cursor: usize,
    search: Option<Search>,
}

/// The field above a long menu.
struct Search {
    typed: Input,
    index: Option<Index>,
}

/// What finds items besides their labels.
pub(crate) struct Index {
    /// What each item is listed under.
    pub headings: Vec<String>,
    pub find: Box<Find>,
}

/// Returns the items that fit the typed words, best first.
type Find = dyn Fn(&str) -> Vec<usize>;

impl Search {
    /// The visible text, and the column of the cursor in it.
    fn window(&self, area: Rect) -> (String, usize) {
        self.typed.window(area.width.saturating_sub(6).into())
    }
}

impl Menu {
    #[must_use]
    pub fn new(title: String, items: Vec<(String, UiCommand)>) -> Self {
        Self { title, question: String::new(), note: String::new(), items, cursor: 0, search: None }
    }

    #[must_use]
    pub(crate) fn with_note(self, note: String) -> Self {
        Self { note, ..self }
    }

    #[must_use]
    pub(crate) fn with_cursor(self, cursor: usize) -> Self {
        Self { cursor: cursor.min(self.items.len().saturating_sub(1)), ..self }
    }

    pub(crate) fn with_question(self, question: String) -> Self {
        Self { question, ..self }
    }

    pub(crate) fn with_search(self, index: Option<Index>) -> Self {
        Self { search: Some(Search { typed: Input::default(), index }), ..self }
    }

    fn index(&self) -> Option<&Index> {
        self.search.as_ref()?.index.as_ref()
    }

    fn heading(&self, item: usize) -> &str {
        self.index().map_or("", |index| &index.headings[item])
    }

    /// The items that fit the typed words: by the index, by their label alone, then by their heading.
    fn found(&self) -> Vec<usize> {
        let typed = self.search.as_ref().map(|search| search.typed.text().to_lowercase());
        let Some(typed) = typed.filter(|it| !it.trim().is_empty()) else {
            return (0..self.items.len()).collect();
        };
        let fits = |text: &str| typed.split_whitespace().all(|it| text.to_lowercase().contains(it));
        let has_fitting_label = |item: &usize| fits(&self.items[*item].0);
        let ranked = self.index().map_or_else(Vec::new, |index| (index.find)(&typed));

        let others = (0..self.items.len()).filter(|item| !ranked.contains(item));
        let (by_label, mut by_heading): (Vec<_>, Vec<_>) = others.partition(has_fitting_label);
        by_heading.retain(|item| fits(self.heading(*item)));
        // The index forgives typos, and such a guess must not come before what was typed exactly.
        match ranked.iter().any(has_fitting_label) {
            true => [ranked, by_label, by_heading].concat(),
            false => [by_label, ranked, by_heading].concat(),
        }
    }
}

impl Screen for Menu {
    fn name(&self) -> ScreenName {
        if self.search.is_some() { ScreenName::SearchMenu } else { ScreenName::Menu }
    }

    fn title(&self, _context: &ScreenContext<'_>) -> String {
        self.title.clone()
    }

    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        Cover::Box { width: if self.index().is_some() { 90 } else { 50 }, height: 85 }
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let found = self.found();
        if let Some(cursor) =
            scroll::moved(self.cursor, action, found.len(), context.body.height.into())
        {
            self.cursor = cursor;
            return vec![UiCommand::Handled];
        }

        match (action, &mut self.search) {
            (Action::Enter, _) if let Some(item) = found.get(self.cursor) => {
                let (_, command) = self.items.remove(*item);
                return vec![UiCommand::Close, command];
            }
            (Action::Key(key), Some(search)) => _ = search.typed.key(key),
            (Action::Paste(pasted), Some(search)) => search.typed.insert(pasted),
            _ => return Vec::new(),
        }
        self.cursor = 0;
        vec![UiCommand::Handled]
    }

    fn receive_text(&mut self, words: &str) {
        if let Some(search) = &mut self.search {
            search.typed = Input::of(words);
            self.cursor = 0;
        }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let width = area.width.saturating_sub(4).into();
        let mut lines = Vec::new();
        if !self.question.is_empty() {
            let question = text::wrap(&self.question, width).into_iter().chain([String::new()]);
            lines.extend(question.map(|line| context.line(format!(" {line}"), Meaning::Text)));
        }

        let above = lines.len();
        let found = self.found();
        for (index, item) in found.iter().enumerate() {
            let pointer = context.theme.pointer(index == self.cursor);
            let meaning = if index == self.cursor { Meaning::Selected } else { Meaning::Text };
            let label = format!(" {pointer} {} ", self.items[*item].0);
            let mut line = context.line(label, meaning);

            let heading = self.heading(*item);
            let gap = width.checked_sub(line.width() + text::width(heading));
            if let Some(gap) = gap.filter(|_| !heading.is_empty()) {
                line.push_span(Span::styled(
                    " ".repeat(gap) + heading,
                    context.style(Meaning::Muted),
                ));
            }
            lines.push(line);
        }

        if !self.note.is_empty() {
            let note = [String::new()].into_iter().chain(text::wrap(&self.note, width));
            lines.extend(note.map(|line| context.line(format!(" {line}"), Meaning::Muted)));
        }

        let field = usize::from(self.search.is_some());
        let height = usize::from(area.height).min(field + lines.len() + 2);
        let used = Rect { height: height as u16, ..area };
        let mut inside = pane::popup(buffer, used, context.theme, &self.title);
        if let Some(search) = self.search.as_ref().filter(|_| inside.height > 0) {
            let (shown, meaning) = match search.window(area).0 {
                typed if typed.is_empty() => (context.text("docs-search"), Meaning::Muted),
                typed => (typed, Meaning::Input),
            };
            text::put_at(buffer, inside, (3, 0), &shown, context.style(meaning));
            inside = Rect { y: inside.y + 1, height: inside.height - 1, ..inside };
        }

        let first = scroll::first(above + self.cursor, lines.len(), inside.height.into());
        text::put_lines(buffer, inside, &lines[first..]);
        scroll::bar(buffer, inside, context.theme, first, lines.len());

        hits.shrink_box(area, used);
        let taken = (above.saturating_sub(first) as u16).min(inside.height);
        let rows = Rect { y: inside.y + taken, height: inside.height - taken, ..inside };
        hits.add_choices(rows, first.saturating_sub(above)..found.len());
    }

    fn cursor(&self, _context: &ScreenContext<'_>, area: Rect) -> Option<Position> {
        let (_, column) = self.search.as_ref()?.window(area);
        Some(Position::new(area.x + 4 + column as u16, area.y + 1))
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        let rows = self.found().into_iter().enumerate().map(|(index, item)| {
            let (label, _) = &self.items[item];
            let heading = self.heading(item);
            // A key may stand behind a label, in a column of its own.
            let (label, detail) = label.split_once("  ").unwrap_or((label, heading));
            Row::new(index, label, detail.trim(), true).chosen_if(index == self.cursor)
        });
        let mut remarks = vec![
            Remark { text: self.question.clone(), meaning: Meaning::Text },
            Remark { text: self.note.clone(), meaning: Meaning::Muted },
        ];
        remarks.retain(|remark| !remark.text.is_empty());
        let filter = self.search.as_ref().map(|_| context.text("docs-search"));
        Dialog {
            title: self.title(context),
            filter,
            rows: rows.collect(),
            remarks,
            ..Dialog::default()
        }
        .into()
    }
}
