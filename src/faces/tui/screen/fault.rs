//! The palette of single faults: first a fault or a repair, then its target, with a filter and a
//! preview of what it affects. A hall opens it whole, and the list of failures for a target.
//!
//! Enter acts only on a row that names one target. Among several, it first selects the top one.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::action::Action;
use podlab_app::pane::fault_options::{self, FaultRow as Row};
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_app::web::command::{Button, Command, Key};
use podlab_app::web::content::{self, Content, Dialog, Remark};
use podlab_app::wording::fault_effect::caption;

use super::ui_command::UiCommand;
use super::{Cover, Screen};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::input::Input;
use crate::widget::{pane, scroll, text};

/// The column of the names of faults.
const NAME_WIDTH: usize = 28;
/// A rule, three rows for the effect and one for the way back.
const PREVIEW_ROWS: u16 = 5;

pub(crate) struct FaultPalette {
    /// The list of faults.
    faults: List,
    /// While a target is being chosen: the caption of its fault, and the list of targets.
    targets: Option<(&'static str, List)>,
    /// The selected item of the screen behind; its faults come first.
    target: Option<String>,
    has_only_targets: bool,
}

#[derive(Default)]
struct List {
    filter: Input,
    /// The row that the learner has moved to. It is no index, since rows come and go while time
    /// runs.
    chosen: Option<RowKey>,
}

#[derive(Clone, PartialEq, Eq)]
struct RowKey {
    caption: &'static str,
    /// `None` for a row with several.
    target: Option<String>,
}

impl RowKey {
    fn of(row: &Row) -> Self {
        Self {
            caption: row.caption(),
            target: row.others.is_empty().then(|| row.first.target.clone()),
        }
    }
}

/// The one target of a row, or how many it has.
fn targets(row: &Row, context: &ScreenContext<'_>) -> String {
    match row.others.len() {
        0 => row.first.target.clone(),
        others => {
            context.locale.with("fault-targets", &[("count", (others + 1).into())])
                + context.theme.ellipsis()
        }
    }
}

impl FaultPalette {
    /// Only the targets of the fault with this caption that match `words`.
    pub(crate) fn for_targets(caption: &'static str, words: &str, target: Option<String>) -> Self {
        let faults = List { filter: Input::of(words), chosen: None };
        Self { faults, targets: Some((caption, List::default())), target, has_only_targets: true }
    }

    fn list(&self) -> &List {
        self.targets.as_ref().map_or(&self.faults, |(_, list)| list)
    }

    fn list_mut(&mut self) -> &mut List {
        self.targets.as_mut().map_or(&mut self.faults, |(_, list)| list)
    }

    fn rows(&self, context: &ScreenContext<'_>) -> Vec<Row> {
        let mut words = self.faults.filter.search_text();
        if let Some((_, list)) = &self.targets {
            words = format!("{words} {}", list.filter.search_text());
        }

        let options = fault_options::matching(context, &words, self.target.as_deref());
        let Some((fault, _)) = &self.targets else { return Row::of(options) };
        let own = options.into_iter().filter(|option| caption(&option.fault) == *fault);
        own.map(|first| Row { first, others: Vec::new() }).collect()
    }

    fn cursor_in(&self, rows: &[Row]) -> Option<usize> {
        if let Some(chosen) = &self.list().chosen {
            return rows.iter().position(|row| RowKey::of(row) == *chosen);
        }

        let first = rows.first()?;
        let is_selected = self.target.as_ref().is_some_and(|name| first.first.is_about(name));
        let is_typed = rows.len() == 1 && !self.list().filter.text().is_empty();
        // A repair does no harm, whichever target it has.
        (self.targets.is_none() || is_selected || is_typed || first.first.is_repair).then_some(0)
    }

    fn enter(&mut self, mut rows: Vec<Row>) -> Vec<UiCommand> {
        let Some(cursor) = self.cursor_in(&rows) else {
            let Some(top) = rows.first() else { return vec![UiCommand::Close] };
            self.list_mut().chosen = Some(RowKey::of(top));
            return vec![UiCommand::Handled];
        };

        let Row { first, others } = rows.swap_remove(cursor);
        if others.is_empty() {
            return vec![UiCommand::Close, UiCommand::InjectFault(first.fault)];
        }
        self.targets = Some((caption(&first.fault), List::default()));
        vec![UiCommand::Handled]
    }

    fn heading(&self, context: &ScreenContext<'_>, columns: usize) -> String {
        let (typed, _) = self.list().filter.window(columns);
        let (title, invitation) = match &self.targets {
            Some((fault, _)) => (context.text(fault), "fault-which"),
            None => (self.title(context), "fault-type"),
        };
        let filter = if typed.is_empty() { context.text(invitation) } else { format!("{typed}_") };
        format!("{title}: {filter}")
    }
}

impl Screen for FaultPalette {
    fn name(&self) -> ScreenName {
        ScreenName::Fault
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("fault-title")
    }

    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        Cover::Box { width: 70, height: 90 }
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let rows = self.rows(context);
        let cursor = self.cursor_in(&rows);
        let page = usize::from(context.body.height);
        if let Some(moved) = scroll::moved(cursor.unwrap_or(0), action, rows.len(), page) {
            let enters_list = cursor.is_none() && *action == Action::Down;
            self.list_mut().chosen = rows.get(if enters_list { 0 } else { moved }).map(RowKey::of);
            return vec![UiCommand::Handled];
        }

        match action {
            Action::Enter => return self.enter(rows),
            Action::Back if self.targets.is_some() && !self.has_only_targets => self.targets = None,
            Action::Back => return vec![UiCommand::Close],
            Action::Key(key) => {
                if self.list_mut().filter.key(key) {
                    self.list_mut().chosen = None;
                }
            }
            Action::Paste(pasted) => {
                self.list_mut().filter.insert(pasted);
                self.list_mut().chosen = None;
            }
            _ => return Vec::new(),
        }
        vec![UiCommand::Handled]
    }

    fn receive_text(&mut self, words: &str) {
        *self.list_mut() = List { filter: Input::of(words), chosen: None };
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let heading = self.heading(context, area.width.into());
        let inside = pane::popup(buffer, area, context.theme, &heading);

        let rows = self.rows(context);
        let cursor = self.cursor_in(&rows);
        let list = Rect { height: inside.height.saturating_sub(PREVIEW_ROWS), ..inside };
        let first = scroll::first(cursor.unwrap_or(0), rows.len(), usize::from(list.height));
        for (number, (index, row)) in (0..list.height).zip(rows.iter().enumerate().skip(first)) {
            let line = row_line(context, row, cursor == Some(index), list.width);
            text::put(buffer, list, number, &line);

            // The first click shows what a fault would hit, and only the second one causes it.
            let opens = cursor == Some(index) || !row.others.is_empty();
            let area = Rect { y: list.y + number, height: 1, ..list };
            hits.add(area, Target::Row { index, opens });
        }
        scroll::bar(buffer, list, context.theme, first, rows.len());

        let below = Rect { y: list.bottom(), height: inside.height - list.height, ..inside };
        let rule = context.theme.pick("─", "-").repeat(usize::from(below.width));
        text::put_at(buffer, below, (0, 0), &rule, context.style(Meaning::Frame));

        let columns = usize::from(below.width).saturating_sub(2);
        let preview = preview(context, &rows, cursor);
        let lines = preview
            .iter()
            .flat_map(|(words, meaning)| text::paragraph(words, columns, context.style(*meaning)));
        for (number, line) in (1..).zip(lines) {
            text::put(
                buffer,
                Rect { x: below.x + 1, width: columns as u16, ..below },
                number,
                &line,
            );
        }
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        let rows = self.rows(context);
        let cursor = self.cursor_in(&rows);
        let shown = rows.iter().enumerate().map(|(index, row)| {
            // The first click shows what a fault would hit, and only a button causes it.
            let opens = !row.others.is_empty();
            let label = context.text(caption(&row.first.fault));
            let shown = content::Row::new(index, &label, &targets(row, context), opens);
            let meaning = if row.first.is_repair { Meaning::Good } else { Meaning::Bad };
            content::Row { meaning, ..shown.chosen_if(cursor == Some(index)) }
        });

        let button = |text, key| Button::new(context.text(text), Command::ToFront { key });
        let chosen = cursor.map(|cursor| &rows[cursor]).filter(|row| row.others.is_empty());
        let text =
            chosen.map(|row| if row.first.is_repair { "page-repair" } else { "page-break-it" });
        let back = self.targets.as_ref().map(|_| button("page-back", Key::Back));
        let remarks = preview(context, &rows, cursor).into_iter();
        Dialog {
            title: self.targets.as_ref().map_or(self.title(context), |(it, _)| context.text(it)),
            filter: Some(context.text("fault-type")),
            rows: shown.collect(),
            remarks: remarks.map(|(text, meaning)| Remark { text, meaning }).collect(),
            buttons: back
                .into_iter()
                .chain(text.map(|it| button(it, Key::Enter).main_if(true)))
                .collect(),
        }
        .into()
    }
}

fn row_line(
    context: &ScreenContext<'_>,
    row: &Row,
    is_selected: bool,
    width: u16,
) -> Line<'static> {
    let (symbol, symbol_meaning) = if row.first.is_repair {
        (context.theme.symbol(Meaning::Good), Meaning::Good)
    } else {
        (context.theme.pick("✂", "x"), Meaning::Warning)
    };
    let meaning = if is_selected { Meaning::Selected } else { Meaning::Text };

    let target = targets(row, context);

    // A long target moves to the left, since its end tells the machine.
    let name = context.text(caption(&row.first.fault));
    let room = usize::from(width).saturating_sub(text::width(&target) + 4);
    let name = text::fit(&name, room.min(NAME_WIDTH).max(text::width(&name) + 1), "");

    context.spans(vec![
        (format!("{} ", context.theme.pointer(is_selected)), meaning),
        (format!("{symbol} "), symbol_meaning),
        (name, meaning),
        (target, if is_selected { meaning } else { Meaning::Muted }),
    ])
}

/// What is said below the list about the row with the cursor.
fn preview(
    context: &ScreenContext<'_>,
    rows: &[Row],
    cursor: Option<usize>,
) -> Vec<(String, Meaning)> {
    match cursor.map(|cursor| &rows[cursor]) {
        Some(row) => row.preview(context),
        None if rows.is_empty() => vec![(context.text("filter-no-match"), Meaning::Muted)],
        None => vec![(context.text("fault-choose"), Meaning::Key)],
    }
}
