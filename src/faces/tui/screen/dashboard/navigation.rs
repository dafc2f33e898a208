//! Moves the selection through the rows of the cluster. Up and down visit every row.

use ratatui::layout::Rect;

use podlab_app::action::Action;
use podlab_app::topology_item::TopologyItem;

use crate::matrix::Place;

const PAGE_ROWS: usize = 8;

struct Stop<'p> {
    item: &'p TopologyItem,
    area: Rect,
}

pub(super) fn is_move(action: &Action) -> bool {
    use Action::{Bottom, Down, Left, PageDown, PageUp, Right, Top, Up, WheelDown, WheelUp};
    matches!(
        action,
        Up | Down | Left | Right | Top | Bottom | PageUp | PageDown | WheelUp | WheelDown
    )
}

/// `column` remembers where the selection was, while it passes rows that have only a label.
pub(super) fn moved(
    places: &[Place],
    selected: Option<&TopologyItem>,
    action: &Action,
    column: &mut Option<u16>,
) -> Option<TopologyItem> {
    let stops = stops(places);
    let Some(here) = stops.iter().find(|stop| Some(stop.item) == selected) else {
        return stops.first().map(|stop| stop.item.clone());
    };

    if matches!(action, Action::Left | Action::Right) {
        let row = stops.iter().filter(|stop| stop.area.y == here.area.y);
        let next = match action {
            Action::Left => {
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
    let row = rows.swap_remove(match action {
        Action::Up => place.checked_sub(1).unwrap_or(last),
        Action::Down => (place + 1) % rows.len(),
        Action::WheelUp => place.saturating_sub(1),
        Action::WheelDown => (place + 1).min(last),
        Action::PageUp => place.saturating_sub(PAGE_ROWS),
        Action::PageDown => (place + PAGE_ROWS).min(last),
        Action::Top => 0,
        _ => last,
    });

    let column = *column.get_or_insert(here.area.x);
    let in_row = stops.iter().filter(|stop| stop.area.y == row);
    in_row.min_by_key(|stop| stop.area.x.abs_diff(column)).map(|stop| stop.item.clone())
}

/// Each object once, where it is first drawn.
fn stops(places: &[Place]) -> Vec<Stop<'_>> {
    let mut stops: Vec<Stop<'_>> = Vec::new();
    for place in places {
        if let Some(item) = place.item().filter(|item| stops.iter().all(|stop| stop.item != *item))
        {
            stops.push(Stop { item, area: place.area });
        }
    }
    stops
}
