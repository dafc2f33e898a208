//! The table of a kind: a live `kubectl get`, with the keys of k9s.

use podlab_engine::Sort;
use podlab_model::{Kind, Meta, Object, ObjectKey};
use podlab_printers::{cells, columns};

use super::{Screen, objects, scroll};
use crate::command::Command;
use crate::context::Context;
use crate::screen_name::ScreenName;

pub struct Table {
    pub kind: Kind,
    /// `None` is the namespace of the context, an empty one all namespaces.
    pub namespace: Option<String>,
    pub filter: String,
    pub cursor: usize,
    pub shift: usize,
    /// `None` sorts by namespace and name.
    pub sort: Option<usize>,
    pub is_reversed: bool,
    pub is_wide: bool,
    pending_input: PendingInput,
}

/// What the text from the screen in front is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PendingInput {
    Filter,
    Namespace,
}

impl Table {
    pub fn new(kind: Kind) -> Self {
        let namespace = Some(String::new());
        Self {
            kind,
            namespace,
            filter: String::new(),
            cursor: 0,
            shift: 0,
            sort: None,
            is_reversed: false,
            is_wide: false,
            pending_input: PendingInput::Filter,
        }
    }

    pub fn namespace<'s>(&'s self, context: &Context<'s>) -> &'s str {
        self.namespace
            .as_deref()
            .unwrap_or_else(|| context.cluster().map_or("", |cluster| cluster.namespace()))
    }

    pub fn objects<'a>(&self, context: &Context<'a>) -> Vec<&'a Object> {
        let namespace = self.namespace(context);
        let wanted = self.filter.to_lowercase();
        let is_everywhere = namespace.is_empty() || !self.kind.is_namespaced();

        let mut objects: Vec<&Object> = context.objects(self.kind).iter().collect();
        objects.retain(|object| is_everywhere || object.namespace() == namespace);
        if !wanted.is_empty() {
            objects.retain(|object| mentions(object, &wanted, context));
        }
        if let Some(column) = self.sort {
            objects.stable_sort_by_key(|object| sort_key(object, column, context));
        }
        if self.is_reversed {
            objects.reverse();
        }
        objects
    }
}

/// Whether the name, the namespace or any cell contains this text, which is in lower case.
fn mentions(object: &Object, wanted: &str, context: &Context<'_>) -> bool {
    [object.name(), object.namespace()].iter().any(|text| text.to_lowercase().contains(wanted))
        || cells(object, context.now()).iter().any(|cell| cell.to_lowercase().contains(wanted))
}

/// Numbers are sorted as numbers, ages as times, everything else as text.
fn sort_key(object: &Object, column: usize, context: &Context<'_>) -> (u64, String) {
    let is_age = columns(object.kind()).get(column).is_some_and(|column| column.name == "Age");
    if is_age {
        // The youngest first, as the numbers in the column suggest.
        return (u64::MAX - object.created_at().as_micros(), String::new());
    }
    let cell = cells(object, context.now()).get(column).cloned().unwrap_or_default();
    // A cell such as `3 (5m ago)` or `1/2` counts as its first number.
    let digits: String = cell.chars().take_while(char::is_ascii_digit).collect();
    (digits.parse().unwrap_or(0), cell)
}

impl Screen for Table {
    fn name(&self) -> ScreenName {
        ScreenName::Table
    }

    fn title(&self, _context: &Context<'_>) -> String {
        self.kind.plural().to_owned()
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let objects = self.objects(context);
        let page = context.rows.saturating_sub(3);
        if let Some(cursor) = scroll::moved(self.cursor, command, objects.len(), page) {
            self.cursor = cursor;
            return vec![Command::Handled];
        }

        match command {
            Command::Left => self.shift = self.shift.saturating_sub(1),
            Command::Right => {
                self.shift = (self.shift + 1).min(columns(self.kind).len().saturating_sub(2))
            }
            Command::Wide => self.is_wide.toggle(),
            Command::SortReverse => self.is_reversed.toggle(),
            Command::Sort => {
                let next = self.sort.map_or(0, |column| column + 1);
                self.sort = (next < columns(self.kind).len()).then_some(next);
            }
            Command::AllNamespaces => {
                let is_all = self.namespace.as_deref() == Some("");
                self.namespace = if is_all { None } else { Some(String::new()) };
            }
            Command::Namespace => {
                self.pending_input = PendingInput::Namespace;
                return vec![Command::Namespace];
            }
            Command::Filter => {
                self.pending_input = PendingInput::Filter;
                return vec![Command::OpenFilter(self.filter.clone())];
            }
            _ => {
                let key: Option<ObjectKey> = objects
                    .get(self.cursor.min(objects.len().saturating_sub(1)))
                    .map(|object| object.key());
                return key.map_or_else(Vec::new, |key| objects::commands(command, &key));
            }
        }
        vec![Command::Handled]
    }

    fn receive_text(&mut self, word: &str) {
        match self.pending_input {
            PendingInput::Filter => word.clone_into(&mut self.filter),
            PendingInput::Namespace => self.namespace = Some(word.to_owned()),
        }
        self.cursor = 0;
    }
}
