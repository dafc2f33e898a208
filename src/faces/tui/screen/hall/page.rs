//! The hall for a web page: a tile for each rack.

use podlab_app::web::board::{Board, BoardBlock, Field, Tile};
use podlab_app::web::command::{Button, Command, Key};
use podlab_session::hall::{Hall, Unit};

use super::layer::{Layer, Readings};
use super::summary;
use crate::screen_context::ScreenContext;

/// A rack with more servers has only its reading.
const SERVERS_MAX: usize = 12;

pub(super) fn board(
    context: &ScreenContext<'_>,
    hall: &Hall,
    cursor: usize,
    layer: Layer,
) -> Board {
    let readings = Readings::new(context, hall);
    let tiles = hall.racks.iter().map(|rack| {
        let reading = match readings.of_rack(layer, rack) {
            (Some(figure), meaning) => Field::new(figure, meaning),
            (None, meaning) => Field::new(context.theme.symbol(meaning), meaning),
        };
        let servers = rack.servers.clone().filter(|_| rack.servers.len() <= SERVERS_MAX);
        let parts = servers.map(|server| readings.health(server)).collect();
        Tile { name: Unit::Rack(rack.number).to_string(), reading, parts }
    });

    let turn = format!("{} ›", context.text(layer.caption()));
    let buttons = vec![Button::new(turn, Command::ToFront { key: Key::Cycle })];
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
