//! The racks in their rows. With enough space a cell also shows the rack's name, and with more,
//! each of its servers.

use std::ops::Range;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::screen::hall::layer::{Layer, Readings};
use podlab_app::symbols::Meaning;
use podlab_session::hall::{Hall, Rack, Unit};

use crate::screen_context::ScreenContext;
use crate::widget::{scroll, text};

/// The narrowest cell that holds the pointer and a symbol.
const SYMBOL_WIDTH: u16 = 2;
const WIDTH_MAX: u16 = 14;
const HEIGHT_MAX: u16 = 4;

pub(super) struct Floor<'h> {
    hall: &'h Hall,
    cursor: usize,
    area: Rect,
    /// For the name of a row's first rack; 0 if each cell has space for its own.
    margin: u16,
    /// The size of a cell.
    width: u16,
    height: u16,
    /// The visible part.
    rows: Range<usize>,
    columns: Range<usize>,
}

/// As `dcim` and the faults call it.
fn name(rack: &Rack) -> String {
    Unit::Rack(rack.number).to_string()
}

fn visible(cursor: usize, count: u16, fitting: u16) -> Range<usize> {
    let first = scroll::first(cursor, count.into(), fitting.into());
    first..(first + usize::from(fitting)).min(count.into())
}

impl<'h> Floor<'h> {
    pub(super) fn new(hall: &'h Hall, cursor: usize, area: Rect) -> Self {
        let rows = hall.spec.rows as u16;
        let columns = hall.spec.racks_per_row as u16;
        let height = (area.height / rows).clamp(1, HEIGHT_MAX);

        let name_width = hall.racks.last().map_or(0, |rack| name(rack).len() as u16 + 1);
        let has_names = height > 1 && area.width / columns >= name_width;
        let margin = if has_names { 0 } else { name_width };
        let available = area.width.saturating_sub(margin);
        let width = (available / columns).clamp(SYMBOL_WIDTH, WIDTH_MAX);

        let rows = visible(cursor / usize::from(columns), rows, area.height / height);
        let columns = visible(cursor % usize::from(columns), columns, available / width);
        Self { hall, cursor, area, margin, width, height, rows, columns }
    }

    /// The positions of the visible racks, with their areas.
    pub(super) fn cells(&self) -> impl Iterator<Item = (usize, Rect)> {
        let Self { area, margin, width, height, .. } = *self;
        (0..).zip(self.rows.clone()).flat_map(move |(y, row)| {
            (0..).zip(self.columns.clone()).map(move |(x, column)| {
                let cell =
                    Rect { x: area.x + margin + x * width, y: area.y + y * height, width, height };
                (row * self.hall.spec.racks_per_row as usize + column, cell)
            })
        })
    }

    pub(super) fn draw(
        &self,
        context: &ScreenContext<'_>,
        readings: &Readings<'_>,
        layer: Layer,
        buffer: &mut Buffer,
    ) {
        let has_names = self.margin == 0;
        let muted = context.style(Meaning::Muted);
        for (position, cell) in self.cells() {
            let rack = &self.hall.racks[position];
            if has_names {
                text::put_at(buffer, cell, (1, 0), &name(rack), muted);
            } else if cell.x == self.area.x + self.margin {
                text::put_at(buffer, self.area, (1, cell.y - self.area.y), &name(rack), muted);
            }

            let is_selected = position == self.cursor;
            let pointer = context.theme.pointer(is_selected);
            let pieces = [(pointer.to_owned(), Meaning::Accent)].into_iter();
            let pieces = pieces.chain(self.content(context, readings, layer, rack)).map(
                |(piece, meaning)| {
                    let style = context.style(meaning);
                    (piece, if is_selected { context.theme.on_selected(style) } else { style })
                },
            );
            text::put(buffer, cell, has_names.into(), &text::spans(pieces.collect()));
        }
    }

    fn content(
        &self,
        context: &ScreenContext<'_>,
        readings: &Readings<'_>,
        layer: Layer,
        rack: &Rack,
    ) -> Vec<(String, Meaning)> {
        // A wide cell has a symbol for each server.
        if layer == Layer::Health && 2 * rack.servers.len() + 1 < usize::from(self.width) {
            let healths = rack.servers.clone().map(|server| readings.health(server));
            return healths
                .map(|health| (format!("{} ", context.theme.symbol(health)), health))
                .collect();
        }

        vec![match readings.of_rack(layer, rack) {
            (Some(figure), meaning) if figure.len() < usize::from(self.width) => (figure, meaning),
            (_, meaning) => (context.theme.symbol(meaning).to_owned(), meaning),
        }]
    }
}
