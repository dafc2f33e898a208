//! The Pods of one server.

use std::sync::Arc;

use podlab_model::{Kind, Meta, ObjectKey, Pod};

use super::rack::{node_key, server_fields};
use crate::command::Command;
use crate::context::Context;
use crate::remark::Field;
use crate::screen::{Screen, objects, scroll};
use crate::screen_name::ScreenName;
use crate::topology_item::TopologyItem;
use crate::web::board::Board;
use crate::web::content::Content;
use crate::wording::status;

pub struct ServerScreen {
    pub server: usize,
    pub cursor: usize,
}

impl ServerScreen {
    pub fn new(server: usize) -> Self {
        Self { server, cursor: 0 }
    }

    fn pods(&self, context: &Context<'_>) -> (Vec<Arc<Pod>>, usize) {
        let pods = context
            .cluster()
            .map(|cluster| cluster.pods_on(&self.title(context)))
            .unwrap_or_default();
        let cursor = self.cursor.min(pods.len().saturating_sub(1));
        (pods, cursor)
    }
}

impl Screen for ServerScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Server
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.hall().map(|hall| hall.servers[self.server].name.to_string()).unwrap_or_default()
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let Some(hall) = context.hall() else { return Vec::new() };
        let (pods, cursor) = self.pods(context);
        if let Some(cursor) = scroll::moved(cursor, command, pods.len(), context.rows) {
            self.cursor = cursor;
            return vec![Command::Handled];
        }

        let pod = pods
            .get(cursor)
            .map(|pod| ObjectKey::new(Kind::Pod, pod.metadata.namespace(), pod.metadata.name()));
        match command {
            Command::Fault => {
                vec![Command::MenuAround(Some(TopologyItem::Node(self.title(context).into())))]
            }
            _ => objects::commands(
                command,
                &pod.unwrap_or_else(|| node_key(&hall.servers[self.server])),
            ),
        }
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let (pods, cursor) = self.pods(context);
        let mut board = Board::default();
        board.facts(server_fields(context, &context.hall()?.servers[self.server]));
        board.facts(pods.is_empty().then(|| Field::muted(context.text("hall-no-pods"))));
        board.choices(Vec::new(), &pods, cursor, |pod| {
            let (status, meaning) = status::pod_status(pod);
            let name = format!("{}/{}", pod.metadata.namespace(), pod.metadata.name());
            vec![Field::plain(name), Field::marked(status, meaning)]
        });
        board.into()
    }
}
