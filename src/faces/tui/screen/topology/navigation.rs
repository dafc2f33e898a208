//! Moves the selection in the picture with the keys.

use ratatui::layout::Rect;

use podlab_app::action::Action;
use podlab_app::topology_item::TopologyItem;

use crate::matrix::Drawing;

/// Each item once, where it is first drawn.
pub(crate) fn stops(drawing: &Drawing) -> Vec<(TopologyItem, Rect)> {
    let mut stops: Vec<(TopologyItem, Rect)> = Vec::new();
    for place in drawing.places() {
        if let Some(item) = place.item().filter(|item| stops.iter().all(|(it, _)| it != *item)) {
            stops.push((item.clone(), place.area));
        }
    }
    stops
}

/// The selection after an action; `None` if the action does not move it.
pub(crate) fn moved(
    stops: &[(TopologyItem, Rect)],
    selected: Option<&TopologyItem>,
    action: &Action,
) -> Option<TopologyItem> {
    let here = stops.iter().find(|(item, _)| Some(item) == selected).or(stops.first())?;
    let order = |(_, area): &&(TopologyItem, Rect)| (area.y, area.x);
    let nodes = stops.iter().filter(|(item, _)| matches!(item, TopologyItem::Node(_)));

    let next = match action {
        Action::Top => stops.iter().min_by_key(order),
        Action::Bottom => stops.iter().max_by_key(order),
        // From the last node, the keys go round to the first.
        Action::PageDown => nodes
            .clone()
            .filter(|it| order(it) > order(&here))
            .min_by_key(order)
            .or(nodes.min_by_key(order)),
        Action::PageUp => nodes.filter(|it| order(it) < order(&here)).max_by_key(order),
        Action::Up | Action::Down | Action::Left | Action::Right => {
            let costs = stops.iter().filter_map(|it| Some((distance(here.1, it.1, action)?, it)));
            costs.min_by_key(|(cost, _)| *cost).map(|(_, stop)| stop)
        }
        _ => return None,
    };
    Some(next.unwrap_or(here).0.clone())
}

/// How far `to` is for an arrow key; `None` if it lies in another direction. A sideways offset
/// counts more than the distance ahead.
fn distance(from: Rect, to: Rect, arrow: &Action) -> Option<u32> {
    let rows = u32::from(to.y.abs_diff(from.y));
    let gap = u32::from(to.x.saturating_sub(from.right()).max(from.x.saturating_sub(to.right())));
    match arrow {
        Action::Up if to.y < from.y => Some(rows + gap * 8),
        Action::Down if to.y > from.y => Some(rows + gap * 8),
        Action::Left if to.right() <= from.x => Some(gap + rows * 20),
        Action::Right if to.x >= from.right() => Some(gap + rows * 20),
        _ => None,
    }
}
