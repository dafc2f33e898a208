//! The palette of single faults: first a fault or a repair, then its target, with a filter and a
//! preview of what it affects. A hall opens it whole, and the list of failures for a target.
//!
//! Enter acts only on a row that names one target. Among several, it first selects the top one.

use super::{Screen, scroll};
use crate::button::{Button, Key, WebCommand};
use crate::command::Command;
use crate::context::Context;
use crate::input::Input;
use crate::pane::fault_options::{self, FaultRow as Row};
use crate::remark::Remark;
use crate::screen_name::ScreenName;
use crate::symbols::Meaning;
use crate::web::content::{self, Content, Dialog};
use crate::wording::fault_effect::caption;

pub struct FaultPalette {
    /// The list of faults.
    faults: List,
    /// While a target is being chosen: the caption of its fault, and the list of targets.
    pub targets: Option<(&'static str, List)>,
    /// The selected item of the screen behind; its faults come first.
    pub target: Option<String>,
    has_only_targets: bool,
}

#[derive(Default)]
pub struct List {
    pub filter: Input,
    /// The row that the learner has moved to. It is no index, since rows come and go while time
    /// runs.
    chosen: Option<RowKey>,
}

#[derive(Clone, PartialEq, Eq)]
pub struct RowKey {
    pub caption: &'static str,
    /// `None` for a row with several.
    pub target: Option<String>,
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
pub fn targets(row: &Row, context: &Context<'_>) -> String {
    match row.others.len() {
        0 => row.first.target.clone(),
        others => {
            context.locale.with("fault-targets", &[("count", (others + 1).into())])
                + context.symbols.ellipsis()
        }
    }
}

impl FaultPalette {
    pub fn for_targets(caption: &'static str, words: &str, target: Option<String>) -> Self {
        let faults = List { filter: Input::of(words), chosen: None };
        Self { faults, targets: Some((caption, List::default())), target, has_only_targets: true }
    }

    pub fn list(&self) -> &List {
        self.targets.as_ref().map_or(&self.faults, |(_, list)| list)
    }

    fn list_mut(&mut self) -> &mut List {
        self.targets.as_mut().map_or(&mut self.faults, |(_, list)| list)
    }

    pub fn rows(&self, context: &Context<'_>) -> Vec<Row> {
        let mut words = self.faults.filter.search_text();
        if let Some((_, list)) = &self.targets {
            words = format!("{words} {}", list.filter.search_text());
        }

        let options = fault_options::matching(context, &words, self.target.as_deref());
        let Some((fault, _)) = &self.targets else { return Row::of(options) };
        let own = options.into_iter().filter(|option| caption(&option.fault) == *fault);
        own.map(|first| Row { first, others: Vec::new() }).collect()
    }

    pub fn cursor_in(&self, rows: &[Row]) -> Option<usize> {
        if let Some(chosen) = &self.list().chosen {
            return rows.iter().position(|row| RowKey::of(row) == *chosen);
        }

        let first = rows.first()?;
        let is_selected = self.target.as_ref().is_some_and(|name| first.first.is_about(name));
        let is_typed = rows.len() == 1 && !self.list().filter.text().is_empty();
        (self.targets.is_none() || is_selected || is_typed || first.first.is_repair).then_some(0)
    }

    fn enter(&mut self, mut rows: Vec<Row>) -> Vec<Command> {
        let Some(cursor) = self.cursor_in(&rows) else {
            let Some(top) = rows.first() else { return vec![Command::Close] };
            self.list_mut().chosen = Some(RowKey::of(top));
            return vec![Command::Handled];
        };

        let Row { first, others } = rows.swap_remove(cursor);
        if others.is_empty() {
            return vec![Command::Close, Command::InjectFault(first.fault)];
        }
        self.targets = Some((caption(&first.fault), List::default()));
        vec![Command::Handled]
    }
}

impl Screen for FaultPalette {
    fn name(&self) -> ScreenName {
        ScreenName::Fault
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("fault-title")
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let rows = self.rows(context);
        let cursor = self.cursor_in(&rows);
        let page = context.rows;
        if let Some(moved) = scroll::moved(cursor.unwrap_or(0), command, rows.len(), page) {
            let enters_list = cursor.is_none() && *command == Command::Down;
            self.list_mut().chosen = rows.get(if enters_list { 0 } else { moved }).map(RowKey::of);
            return vec![Command::Handled];
        }

        match command {
            Command::Enter => return self.enter(rows),
            Command::Back if self.targets.is_some() && !self.has_only_targets => {
                self.targets = None
            }
            Command::Back => return vec![Command::Close],
            Command::Key(key) => {
                if self.list_mut().filter.key(key) {
                    self.list_mut().chosen = None;
                }
            }
            Command::Paste(pasted) => {
                self.list_mut().filter.insert(pasted);
                self.list_mut().chosen = None;
            }
            _ => return Vec::new(),
        }
        vec![Command::Handled]
    }

    fn receive_text(&mut self, words: &str) {
        *self.list_mut() = List { filter: Input::of(words), chosen: None };
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let rows = self.rows(context);
        let cursor = self.cursor_in(&rows);
        let shown = rows.iter().enumerate().map(|(index, row)| {
            let opens = !row.others.is_empty();
            let label = context.text(caption(&row.first.fault));
            let shown = content::Row::new(index, &label, &targets(row, context), opens);
            let meaning = if row.first.is_repair { Meaning::Good } else { Meaning::Bad };
            content::Row { meaning, ..shown.chosen_if(cursor == Some(index)) }
        });

        let button = |text, key| Button::new(context.text(text), WebCommand::ToFront { key });
        let chosen = cursor.map(|cursor| &rows[cursor]).filter(|row| row.others.is_empty());
        let text =
            chosen.map(|row| if row.first.is_repair { "page-repair" } else { "page-break-it" });
        let back = self.targets.as_ref().map(|_| button("page-back", Key::Back));
        let remarks = preview(context, &rows, cursor).into_iter();
        Dialog {
            listing: Vec::new(),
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

/// What is said below the list about the row with the cursor.
pub fn preview(
    context: &Context<'_>,
    rows: &[Row],
    cursor: Option<usize>,
) -> Vec<(String, Meaning)> {
    match cursor.map(|cursor| &rows[cursor]) {
        Some(row) => row.preview(context),
        None if rows.is_empty() => vec![(context.text("filter-no-match"), Meaning::Muted)],
        None => vec![(context.text("fault-choose"), Meaning::Key)],
    }
}
