//! The table of a kind: a live `kubectl get`, with the keys of k9s.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::{Line, Span};

use podlab_app::action::Action;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::access;
use podlab_app::symbols::Meaning;
use podlab_app::wording::status;
use podlab_engine::Sort;
use podlab_model::{Kind, Meta, Object, ObjectKey};
use podlab_printers::{cells, columns};

use super::filter::Filter;
use super::namespaces::Namespaces;
use super::ui_command::UiCommand;
use super::{Screen, object_actions};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::grid::{Cell, Grid};
use crate::widget::{pane, scroll};

pub struct Table {
    kind: Kind,
    /// `None` is the namespace of the context, an empty one all namespaces.
    namespace: Option<String>,
    filter: String,
    cursor: usize,
    shift: usize,
    /// `None` sorts by namespace and name.
    sort: Option<usize>,
    is_reversed: bool,
    is_wide: bool,
    pending_input: PendingInput,
}

/// What the text from the screen in front is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum PendingInput {
    Filter,
    Namespace,
}

impl Table {
    #[must_use]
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

    fn namespace<'s>(&'s self, context: &ScreenContext<'s>) -> &'s str {
        self.namespace
            .as_deref()
            .unwrap_or_else(|| context.cluster().map_or("", |cluster| cluster.namespace()))
    }

    fn shows_namespace(&self, context: &ScreenContext<'_>) -> bool {
        self.kind.is_namespaced() && self.namespace(context).is_empty()
    }

    fn objects<'a>(&self, context: &ScreenContext<'a>) -> Vec<&'a Object> {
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

    fn row(&self, object: &Object, context: &ScreenContext<'_>) -> Vec<Cell> {
        let all = cells(object, context.now());
        let shown =
            columns(self.kind).iter().zip(all).filter(|(column, _)| self.is_wide || !column.wide);
        let mut row: Vec<Cell> = Vec::new();
        if self.shows_namespace(context) {
            row.push((object.namespace().to_owned(), context.style(Meaning::Muted)));
        }

        let object_meaning = object_meaning(object);
        for (column, cell) in shown {
            let meaning = match column.name {
                "Name" if object_meaning == Meaning::Bad => Meaning::Bad,
                "Status" | "Type" | "Reason" => status_meaning(object_meaning, &cell),
                "Age" => Meaning::Muted,
                _ => Meaning::Text,
            };
            let cell = if column.name == "Status" {
                format!("{} {cell}", context.theme.symbol(meaning))
            } else {
                cell
            };
            row.push((cell, context.style(meaning)));
        }
        row
    }

    fn captions(&self, context: &ScreenContext<'_>) -> Vec<String> {
        let mut captions = Vec::new();
        if self.shows_namespace(context) {
            captions.push("NAMESPACE".to_owned());
        }

        let arrow = if self.is_reversed {
            context.theme.pick("↓", "v")
        } else {
            context.theme.pick("↑", "^")
        };
        for (index, column) in columns(self.kind).iter().enumerate() {
            if self.is_wide || !column.wide {
                let arrow = if self.sort == Some(index) { arrow } else { "" };
                captions.push(column.name.to_uppercase() + arrow);
            }
        }
        captions
    }
}

/// Whether the name, the namespace or any cell contains this text, which is in lower case.
fn mentions(object: &Object, wanted: &str, context: &ScreenContext<'_>) -> bool {
    [object.name(), object.namespace()].iter().any(|text| text.to_lowercase().contains(wanted))
        || cells(object, context.now()).iter().any(|cell| cell.to_lowercase().contains(wanted))
}

/// Numbers are sorted as numbers, ages as times, everything else as text.
fn sort_key(object: &Object, column: usize, context: &ScreenContext<'_>) -> (u64, String) {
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

fn object_meaning(object: &Object) -> Meaning {
    match object {
        Object::Pod(pod) => status::pod_status(pod).1,
        Object::Node(node) => status::node_status(node).1,
        Object::Event(event) => status::event_meaning(event),
        _ => Meaning::Text,
    }
}

fn status_meaning(object_meaning: Meaning, cell: &str) -> Meaning {
    if object_meaning == Meaning::Text { status::word_meaning(cell) } else { object_meaning }
}

impl Screen for Table {
    fn name(&self) -> ScreenName {
        ScreenName::Table
    }

    fn title(&self, _context: &ScreenContext<'_>) -> String {
        self.kind.plural().to_owned()
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let objects = self.objects(context);
        let page = usize::from(context.body.height).saturating_sub(3);
        if let Some(cursor) = scroll::moved(self.cursor, action, objects.len(), page) {
            self.cursor = cursor;
            return vec![UiCommand::Handled];
        }

        match action {
            Action::Left => self.shift = self.shift.saturating_sub(1),
            Action::Right => {
                self.shift = (self.shift + 1).min(columns(self.kind).len().saturating_sub(2))
            }
            Action::Wide => self.is_wide.toggle(),
            Action::SortReverse => self.is_reversed.toggle(),
            Action::Sort => {
                // After the last column comes the usual order again.
                let next = self.sort.map_or(0, |column| column + 1);
                self.sort = (next < columns(self.kind).len()).then_some(next);
            }
            Action::AllNamespaces => {
                let is_all = self.namespace.as_deref() == Some("");
                self.namespace = if is_all { None } else { Some(String::new()) };
            }
            Action::Namespace => {
                self.pending_input = PendingInput::Namespace;
                return vec![UiCommand::Open(Box::new(Namespaces::default()))];
            }
            Action::Filter => {
                self.pending_input = PendingInput::Filter;
                return vec![UiCommand::Open(Box::new(Filter::new(&self.filter)))];
            }
            _ => {
                let key: Option<ObjectKey> = objects
                    .get(self.cursor.min(objects.len().saturating_sub(1)))
                    .map(|object| object.key());
                return key
                    .map_or_else(Vec::new, |key| object_actions::commands(action, &key, context));
            }
        }
        vec![UiCommand::Handled]
    }

    fn receive_text(&mut self, word: &str) {
        match self.pending_input {
            PendingInput::Filter => word.clone_into(&mut self.filter),
            PendingInput::Namespace => self.namespace = Some(word.to_owned()),
        }
        self.cursor = 0;
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let objects = self.objects(context);
        let mut caption = vec![Span::styled(
            format!("{}[{}]", self.kind.plural(), objects.len()),
            context.style(Meaning::Accent),
        )];
        if self.kind.is_namespaced() {
            let namespace = self.namespace(context);
            let shown =
                if namespace.is_empty() { context.text("table-all") } else { namespace.to_owned() };
            caption.push(Span::styled(format!("  {shown}"), context.style(Meaning::Muted)));
        }
        if !self.filter.is_empty() {
            caption.push(Span::styled(format!("  /{}", self.filter), context.style(Meaning::Key)));
        }

        let inside = pane::headed(buffer, area, context.theme, Line::from(caption));

        let height = usize::from(inside.height).saturating_sub(1);
        let cursor = self.cursor.min(objects.len().saturating_sub(1));
        let first = scroll::first(cursor, objects.len(), height);
        let rows: Vec<Vec<Cell>> = objects
            .iter()
            .skip(first)
            .take(height)
            .map(|object| self.row(object, context))
            .collect();
        let captions = self.captions(context);
        let keep = usize::from(self.shows_namespace(context));
        let selected = (!objects.is_empty()).then_some(cursor - first);
        let grid = Grid { captions: &captions, rows: &rows, selected, shift: self.shift, keep };
        grid.paint(context.theme, (inside, first), buffer, hits);

        if objects.is_empty() {
            // A list that the user may not read is empty too, and has to say so.
            let error = context.cluster().and_then(|cluster| {
                access::list_error(cluster, self.kind, self.namespace(context))
            });
            let id = if self.filter.is_empty() { "table-empty" } else { "filter-no-match" };
            let message = error
                .unwrap_or_else(|| context.locale.with(id, &[("kind", self.kind.plural().into())]));
            pane::placeholder(buffer, inside, context.theme, &message);
        }

        scroll::bar(buffer, inside, context.theme, first, objects.len());
    }
}
