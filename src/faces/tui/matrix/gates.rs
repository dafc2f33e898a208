//! Draws NetworkPolicies as gates across the wires, and says what stops a client.

use ratatui::layout::Rect;

use podlab_app::picture::gates::{dropped, title, verdict};
use podlab_app::picture::ink::Ink;
use podlab_picture::gate::Direction;
use podlab_picture::workload::Workload;

use super::palette::Tint;
use super::pen::Pen;
use super::sheet::Wire;
use crate::memory::Density;

const TITLE_WIDTH: u16 = 16;

/// The way in lies above the Pods, where the wires of Services pass it. The way out lies below.
pub(super) fn draw(pen: &mut Pen<'_>, workload: &Workload, direction: Direction) {
    let look = pen.look;
    let Some(gate) = workload.gates.iter().find(|gate| gate.direction == direction) else { return };
    let dropped = dropped(pen.picture, workload, gate);
    if dropped.is_empty() && pen.plan.density >= Density::Folded {
        return;
    }

    let y = pen.y;
    let bar = Rect::new(pen.indent, y, pen.plan.width.saturating_sub(pen.indent), 1);
    pen.sheet.fills.push((bar, Tint::Band));
    // Beside marks, the left column is wider than a title needs.
    let left = if pen.plan.has_cards { pen.plan.left } else { pen.plan.left.min(TITLE_WIDTH) };
    let across = Rect::new(left + 1, y, pen.plan.width.saturating_sub(left + 1), 1);
    let label = pen.label(y);
    let label = pen.write(Rect { width: label.width.min(left - 1), ..label }, title(gate));
    pen.place(label, &gate.policies[0]);

    let verdict = verdict(look, gate, &dropped).fit(across.width * 2 / 5, look.symbols);
    let taken = pen.write_right(across, verdict).width;

    // The fence passes behind the wires, and its words leave room for that of the first lane.
    let end = across.right().saturating_sub(taken + u16::from(taken > 0));
    pen.sheet.across(y, across.x - 1, end.saturating_sub(1), Wire::Dashed(Ink::Link));
    let space = || Ink::Plain.say(" ");
    let allows = look.allows(gate).each(|wording| space().join(wording).join(space()));
    pen.write(Rect::new(across.x + 1, y, end.saturating_sub(across.x + 1), 1), allows);
    pen.y += 1;
}
