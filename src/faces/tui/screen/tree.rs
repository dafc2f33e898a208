//! The owner tree of an object, from the top-level owner down to the Pods.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::{Line, Span};

use podlab_app::action::Action;
use podlab_app::pane::tree::{DEPTH_MAX, Item, add_subtree, state};
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod};

use super::ui_command::UiCommand;
use super::{Screen, object_actions};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::{pane, scroll, text};

/// The kinds among which owners and dependents are looked for.
const KINDS: [Kind; 11] = [
    Kind::Deployment,
    Kind::ReplicaSet,
    Kind::ReplicationController,
    Kind::StatefulSet,
    Kind::DaemonSet,
    Kind::CronJob,
    Kind::Job,
    Kind::Pod,
    Kind::Service,
    Kind::EndpointSlice,
    Kind::PersistentVolumeClaim,
];

pub struct Tree {
    key: ObjectKey,
    cursor: Option<usize>,
}

impl Tree {
    #[must_use]
    pub fn new(key: ObjectKey) -> Self {
        Self { key, cursor: None }
    }

    fn items<'a>(&self, context: &ScreenContext<'a>) -> Vec<Item<'a>> {
        let all: Vec<&Object> = KINDS.into_iter().flat_map(|kind| context.objects(kind)).collect();
        let Some(mut root) =
            context.objects(self.key.kind).iter().find(|object| object.key() == self.key)
        else {
            return Vec::new();
        };

        // Owner references are written by users too, and may form a cycle.
        for _ in 0..DEPTH_MAX {
            let Some(owner) = root.owners().first() else { break };
            let Some(above) = all.iter().find(|object| object.uid() == owner.uid) else { break };
            root = above;
        }

        let mut items = Vec::new();
        add_subtree(root, 0, &all, &mut items);
        items
    }

    fn cursor(&self, items: &[Item<'_>]) -> usize {
        let cursor =
            self.cursor.or_else(|| items.iter().position(|item| item.object.key() == self.key));
        cursor.unwrap_or(0).min(items.len().saturating_sub(1))
    }
}

impl Screen for Tree {
    fn name(&self) -> ScreenName {
        ScreenName::Tree
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        format!("{} {}", context.text("key-tree"), self.key)
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let items = self.items(context);
        let selected = self.cursor(&items);
        if let Some(cursor) = scroll::moved(selected, action, items.len(), 10) {
            self.cursor = Some(cursor);
            return vec![UiCommand::Handled];
        }
        items.get(selected).map_or_else(Vec::new, |item| {
            object_actions::commands(action, &item.object.key(), context)
        })
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let inside =
            pane::section(buffer, area, context.theme, &self.title(context), pane::Focus::Here);

        let items = self.items(context);
        let cursor = self.cursor(&items);
        let first = scroll::first(cursor, items.len(), usize::from(inside.height));
        for (row, (index, item)) in (0..inside.height).zip(items.iter().enumerate().skip(first)) {
            let (state, meaning) = state(item.object);
            let style =
                context.style(if index == cursor { Meaning::Selected } else { Meaning::Text });
            let joint = if item.depth == 0 { "" } else { context.theme.pick("└─ ", "`- ") };
            let node = item.object.get::<Pod>().map_or("", |pod| pod.node_name());
            let line = Line::from(vec![
                Span::raw(" ".repeat(item.depth.saturating_sub(1) * 3 + 1)),
                Span::styled(joint, context.style(Meaning::Frame)),
                Span::styled(format!("{} ", item.object.kind()), context.style(Meaning::Key)),
                Span::styled(item.object.name().to_owned(), style),
                Span::styled(
                    format!("  {} {state}", context.theme.symbol(meaning)),
                    context.style(meaning),
                ),
                Span::styled(format!("  {node}"), context.style(Meaning::Muted)),
            ]);
            text::put(buffer, inside, row, &line);
        }

        if items.is_empty() {
            let gone = context.locale.with("text-gone", &[("object", self.key.to_string().into())]);
            text::put_at(buffer, inside, (1, 0), &gone, context.style(Meaning::Warning));
        }
        scroll::bar(buffer, inside, context.theme, first, items.len());
        hits.add_rows(inside, first..items.len(), cursor);
    }
}
