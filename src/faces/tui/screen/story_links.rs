//! Makes the commands and the keys in a story clickable.

use ratatui::layout::{Position, Rect};

use crate::guidance::story_code::{commands_in_block, is_inline_command, named_key};
use crate::hit::{HitAreas, Target};
use crate::typeset::passage::{Code, Place};

/// `top` is the row of the passage that is shown at the top of `area`.
pub(super) fn add(code: &[Code], top: usize, area: Rect, hits: &mut HitAreas) {
    let shown = top..top + usize::from(area.height);
    let is_shown = |code: &&Code| code.places.iter().any(|place| shown.contains(&place.row));

    for (place, target) in code.iter().filter(is_shown).flat_map(targets) {
        if shown.contains(&place.row) {
            let at = Position::new(place.columns.start as u16, (place.row - top) as u16);
            hits.add_text(area, at, place.columns.len(), target);
        }
    }
}

fn targets(code: &Code) -> Vec<(&Place, Target)> {
    if !code.is_block {
        let Some(target) = inline_target(&code.text) else { return Vec::new() };
        return code.places.iter().map(|place| (place, target.clone())).collect();
    }

    let mut targets = Vec::new();
    for command in commands_in_block(&code.text) {
        let target = Target::Command { line: command.text, node: command.node };
        let places = code.places.iter().filter(|place| command.lines.contains(&place.line));
        targets.extend(places.map(|place| (place, target.clone())));
    }
    targets
}

fn inline_target(code: &str) -> Option<Target> {
    if is_inline_command(code) {
        return Some(Target::Command { line: code.to_owned(), node: None });
    }
    named_key(code).map(|key| Target::Button(key.action))
}
