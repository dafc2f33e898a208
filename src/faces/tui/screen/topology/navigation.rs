//! Moves the selection through the rows of the cluster. Up and down visit every row.

use podlab_app::command::Command;
use podlab_app::topology_item::TopologyItem;

use crate::matrix::Place;
use crate::memory::Stop;

const PAGE_ROWS: usize = 8;

/// `column` remembers where the selection was, while it passes rows that have only a label.
pub(super) fn moved(
    stops: &[Stop],
    selected: Option<&TopologyItem>,
    command: &Command,
    column: &mut Option<u16>,
) -> Option<TopologyItem> {
    let Some(here) = stops.iter().find(|stop| Some(&stop.item) == selected) else {
        return stops.first().map(|stop| stop.item.clone());
    };

    if matches!(command, Command::Left | Command::Right) {
        let row = stops.iter().filter(|stop| stop.area.y == here.area.y);
        let next = match command {
            Command::Left => {
                row.filter(|stop| stop.area.x < here.area.x).max_by_key(|stop| stop.area.x)
            }
            _ => row.filter(|stop| stop.area.x > here.area.x).min_by_key(|stop| stop.area.x),
        };
        *column = None;
        return next.map(|stop| stop.item.clone());
    }

    let mut rows =
        Vec::from_iter(podlab_engine::SortedSet::from_iter(stops.iter().map(|stop| stop.area.y)));
    let place = rows.iter().position(|row| *row == here.area.y)?;
    let last = rows.len() - 1;
    let row = rows.swap_remove(match command {
        Command::Up => place.checked_sub(1).unwrap_or(last),
        Command::Down => (place + 1) % rows.len(),
        Command::WheelUp => place.saturating_sub(1),
        Command::WheelDown => (place + 1).min(last),
        Command::PageUp => place.saturating_sub(PAGE_ROWS),
        Command::PageDown => (place + PAGE_ROWS).min(last),
        Command::Top => 0,
        _ => last,
    });

    let column = *column.get_or_insert(here.area.x);
    let in_row = stops.iter().filter(|stop| stop.area.y == row);
    in_row.min_by_key(|stop| stop.area.x.abs_diff(column)).map(|stop| stop.item.clone())
}

/// Each object once, where it is first drawn.
pub(super) fn stops(places: &[Place]) -> Vec<Stop> {
    let mut stops: Vec<Stop> = Vec::new();
    for place in places {
        if let Some(item) = place.item().filter(|item| stops.iter().all(|stop| stop.item != **item))
        {
            stops.push(Stop { item: item.clone(), area: place.area });
        }
    }
    stops
}
