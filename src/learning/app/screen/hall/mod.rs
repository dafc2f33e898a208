//! The hall, which takes the place of the topology in a cluster that has one: racks, then a rack's
//! servers, then a server's Pods.
//!
//! A frame reads each server once, and only the Pods of the one server that is open.

pub mod layer;
pub mod rack;
pub mod server;
pub mod summary;

use podlab_explain::diagnosis::Subject;
use podlab_session::hall::{Hall, Unit};

use super::Screen;
use crate::button::{Button, Key, WebCommand};
use crate::command::Command;
use crate::context::Context;
use crate::remark::Field;
use crate::screen_name::ScreenName;
use crate::web::board::{Board, BoardBlock, Tile};
use crate::web::content::Content;
use layer::{Layer, Readings};

#[derive(Default)]
pub struct HallScreen {
    /// The position of the selected rack.
    pub cursor: usize,
    pub layer: Layer,
}

impl HallScreen {
    pub fn moved(&self, command: &Command, hall: &Hall) -> Option<usize> {
        let per_row = hall.spec.racks_per_row as usize;
        let cursor = match command {
            Command::Left => self.cursor.checked_sub(1)?,
            Command::Right => self.cursor + 1,
            Command::Up => self.cursor.checked_sub(per_row)?,
            Command::Down => self.cursor + per_row,
            Command::Top | Command::PageUp => 0,
            Command::Bottom | Command::PageDown => hall.racks.len() - 1,
            Command::Select(position) => *position,
            _ => return None,
        };
        (cursor < hall.racks.len()).then_some(cursor)
    }
}

impl Screen for HallScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Hall
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("view-hall")
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let Some(hall) = context.hall() else { return Vec::new() };

        match command {
            Command::Enter => return vec![Command::OpenRack(self.cursor)],
            Command::Why => {
                let rack = Unit::Rack(hall.racks[self.cursor].number);
                return vec![Command::Explain(Subject::Equipment(rack))];
            }
            Command::Describe | Command::Yaml | Command::Logs | Command::Processes => {
                return vec![Command::ShowMessage(context.text("hall-open-first"))];
            }
            Command::Cycle => self.layer = self.layer.next(),
            _ => match self.moved(command.wheel_as_arrow(), hall) {
                Some(cursor) => self.cursor = cursor,
                None => return Vec::new(),
            },
        }
        vec![Command::Handled]
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        board(context, context.hall()?, self.cursor, self.layer).into()
    }
}

/// A rack with more servers has only its reading.
const SERVERS_MAX: usize = 12;

pub fn board(context: &Context<'_>, hall: &Hall, cursor: usize, layer: Layer) -> Board {
    let readings = Readings::new(context, hall);
    let tiles = hall.racks.iter().map(|rack| {
        let reading = match readings.of_rack(layer, rack) {
            (Some(figure), meaning) => Field::new(figure, meaning),
            (None, meaning) => Field::new(context.symbols.symbol(meaning), meaning),
        };
        let servers = rack.servers.clone().filter(|_| rack.servers.len() <= SERVERS_MAX);
        let parts = servers.map(|server| readings.health(server)).collect();
        Tile { name: Unit::Rack(rack.number).to_string(), reading, parts }
    });

    let turn = format!("{} ›", context.text(layer.caption()));
    let buttons = vec![Button::new(turn, WebCommand::ToFront { key: Key::Cycle })];
    let mut board = Board { blocks: vec![BoardBlock::Buttons { buttons }] };
    board.facts(
        [
            summary::servers(context, hall),
            summary::nodes(context, &readings),
            summary::equipment(context, hall),
        ]
        .concat(),
    );

    let columns = hall.spec.racks_per_row as usize;
    board.blocks.push(BoardBlock::Tiles { columns, tiles: tiles.collect(), cursor });
    board.facts(summary::rack(context, hall, &hall.racks[cursor]));
    board.facts([Field::muted(readings.legend(context, layer))]);
    board.facts(summary::repairs(context, hall));
    board
}
