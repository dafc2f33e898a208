//! The servers of one rack.

use podlab_model::core::Node;
use podlab_model::{Kind, ObjectKey, Resource};
use podlab_session::hall::{Server, Unit};

use super::layer::state_meaning;
use super::summary;
use crate::command::Command;
use crate::context::Context;
use crate::remark::Field;
use crate::screen::{Screen, objects, scroll};
use crate::screen_name::ScreenName;
use crate::symbols::Meaning;
use crate::topology_item::TopologyItem;
use crate::web::board::Board;
use crate::web::content::Content;
use crate::wording::status;

pub struct RackScreen {
    pub rack: usize,
    pub cursor: usize,
}

impl RackScreen {
    pub fn new(rack: usize) -> Self {
        Self { rack, cursor: 0 }
    }
}

pub fn node_key(server: &Server) -> ObjectKey {
    ObjectKey::new(Kind::Node, "", &*server.name)
}

pub fn server_fields(context: &Context<'_>, server: &Server) -> [Field; 4] {
    let object = context.cluster().and_then(|cluster| cluster.object(&node_key(server)));
    let status = object.as_ref().and_then(Node::of).map(|node| status::node_status(node));
    let (status, meaning) = status.unwrap_or_else(|| ("<none>".to_owned(), Meaning::Gone));
    [
        Field::plain(&*server.name),
        Field::new(summary::state_text(context, server.state), state_meaning(server.state)),
        Field::muted(format!("CPU {:>3}%  {:<17}", server.load, server.kernel)),
        Field::new(status, meaning),
    ]
}

impl Screen for RackScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Rack
    }

    fn title(&self, context: &Context<'_>) -> String {
        context
            .hall()
            .map(|hall| Unit::Rack(hall.racks[self.rack].number).to_string())
            .unwrap_or_default()
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let Some(hall) = context.hall() else { return Vec::new() };
        let servers = &hall.racks[self.rack].servers;
        if let Some(cursor) = scroll::moved(self.cursor, command, servers.len(), context.rows) {
            self.cursor = cursor;
            return vec![Command::Handled];
        }

        let index = servers.start + self.cursor;
        let server = &hall.servers[index];
        match command {
            Command::Enter => vec![Command::OpenServer(index)],
            Command::Fault => {
                vec![Command::MenuAround(Some(TopologyItem::Node(server.name.clone())))]
            }
            _ => objects::commands(command, &node_key(server)),
        }
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let hall = context.hall()?;
        let rack = &hall.racks[self.rack];

        let mut board = Board::default();
        board.facts(summary::rack(context, hall, rack));
        board.choices(Vec::new(), hall.servers_in(rack), self.cursor, |server| {
            server_fields(context, server).into()
        });
        board.into()
    }
}
