//! The Pods of one server.

use std::sync::Arc;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::action::Action;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::topology_item::TopologyItem;
use podlab_app::wording::status;
use podlab_model::{Kind, Meta, ObjectKey, Pod};

use super::rack::{draw_list, node_key, server_line};
use crate::hit::HitAreas;
use crate::screen::lab::FailureList;
use crate::screen::ui_command::UiCommand;
use crate::screen::{Screen, object_actions};
use crate::screen_context::ScreenContext;
use crate::widget::{pane, scroll, text};

const NAME_WIDTH: usize = 46;

pub(super) struct ServerScreen {
    server: usize,
    cursor: usize,
}

impl ServerScreen {
    pub(super) fn new(server: usize) -> Self {
        Self { server, cursor: 0 }
    }

    /// The Pods, and the position of the selected one.
    fn pods(&self, context: &ScreenContext<'_>) -> (Vec<Arc<Pod>>, usize) {
        let pods = context
            .cluster()
            .map(|cluster| cluster.pods_on(&self.title(context)))
            .unwrap_or_default();
        let cursor = self.cursor.min(pods.len().saturating_sub(1));
        (pods, cursor)
    }
}

fn pod_line(context: &ScreenContext<'_>, pod: &Pod) -> Line<'static> {
    let (status, meaning) = status::pod_status(pod);
    let name = format!("{}/{}", pod.metadata.namespace(), pod.metadata.name());
    let name = text::squeeze(&name, NAME_WIDTH, context.theme.ellipsis());
    context.spans(vec![
        (format!(" {name:NAME_WIDTH$} "), Meaning::Text),
        (format!("{} {status}", context.theme.symbol(meaning)), meaning),
    ])
}

impl Screen for ServerScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Server
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.hall().map(|hall| hall.servers[self.server].name.to_string()).unwrap_or_default()
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let Some(hall) = context.hall() else { return Vec::new() };
        let (pods, cursor) = self.pods(context);
        if let Some(cursor) = scroll::moved(cursor, action, pods.len(), context.body.height.into())
        {
            self.cursor = cursor;
            return vec![UiCommand::Handled];
        }

        let pod = pods
            .get(cursor)
            .map(|pod| ObjectKey::new(Kind::Pod, pod.metadata.namespace(), pod.metadata.name()));
        match action {
            Action::Back => vec![UiCommand::Close],
            Action::Fault => {
                vec![FailureList::open(Some(TopologyItem::Node(self.title(context).into())))]
            }
            _ => object_actions::commands(
                action,
                // Without a Pod, the keys apply to the node.
                &pod.unwrap_or_else(|| node_key(&hall.servers[self.server])),
                context,
            ),
        }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let Some(hall) = context.hall() else { return };
        let inside =
            pane::section(buffer, area, context.theme, &self.title(context), pane::Focus::Here);

        let (pods, cursor) = self.pods(context);
        if pods.is_empty() {
            pane::placeholder(buffer, inside, context.theme, &context.text("hall-no-pods"));
        }
        text::put(buffer, inside, 0, &server_line(context, &hall.servers[self.server]));
        draw_list(
            context,
            pods.iter().map(|pod| pod_line(context, pod)).collect(),
            cursor,
            inside,
            buffer,
            hits,
        );
    }
}
