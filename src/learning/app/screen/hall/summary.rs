//! One-line summaries of the hall and of a rack.

use podlab_model::core::Node;
use podlab_session::hall::{Hall, Part, Rack, ServerState, Unit};

use super::layer::{Readings, is_ready, state_meaning};
use crate::context::Context;
use crate::remark::Field;
use crate::symbols::Meaning;

pub fn fields(pieces: impl IntoIterator<Item = (String, Meaning)>) -> Vec<Field> {
    pieces.into_iter().map(|(text, meaning)| Field::new(text, meaning)).collect()
}

pub fn state_text(context: &Context<'_>, state: ServerState) -> String {
    context.text(&format!("hall-state-{}", state.as_str()))
}

pub fn servers(context: &Context<'_>, hall: &Hall) -> Vec<Field> {
    let counts = hall.state_counts().into_iter();
    let counts = counts.map(|(state, count)| {
        (format!("{count} {}", state_text(context, state)), state_meaning(state))
    });
    fields([(context.text("hall-servers"), Meaning::Muted)].into_iter().chain(counts))
}

/// Whether the node has a taint that evicts its Pods.
fn evicts(node: &Node) -> bool {
    node.spec
        .iter()
        .flat_map(|spec| spec.taints.iter().flatten())
        .any(|taint| taint.effect == "NoExecute")
}

pub fn nodes(context: &Context<'_>, readings: &Readings<'_>) -> Vec<Field> {
    let count =
        |test: fn(&Node) -> bool| readings.nodes.iter().flatten().filter(|node| test(node)).count();
    let counts = [
        (count(is_ready), "Ready", Meaning::Good),
        (count(|node| !is_ready(node)), "NotReady", Meaning::Bad),
        (count(evicts), "NoExecute", Meaning::Warning),
    ];
    let counts = counts.into_iter().filter(|(count, ..)| *count > 0);
    let counts = counts.map(|(count, word, meaning)| (format!("{count} {word}"), meaning));
    fields([(context.text("hall-nodes"), Meaning::Muted)].into_iter().chain(counts))
}

pub fn rack(context: &Context<'_>, hall: &Hall, rack: &Rack) -> Vec<Field> {
    let units = [Unit::Rack(rack.number), Unit::Pdu(rack.pdu), Unit::Cooling(rack.cooling_zone)];
    let units = units.map(|unit| {
        (unit.to_string(), if hall.works(unit) { Meaning::Accent } else { Meaning::Bad })
    });
    let mut pieces = Vec::from(units);

    let degree = context.symbols.pick("°", "");
    let load = context.text("hall-load");
    pieces.push((format!("{}{degree}C  {load} {}%", rack.celsius(), rack.load), Meaning::Text));
    if rack.loss > 0 {
        pieces.push((format!("{} {}%", context.text("hall-loss"), rack.loss), Meaning::Warning));
    }

    for (number, rack_number) in (1..).zip(&hall.spec.control_plane_racks) {
        if *rack_number == rack.number {
            pieces.push((format!("master-{number}"), Meaning::Key));
        }
    }
    fields(pieces)
}

pub fn equipment(context: &Context<'_>, hall: &Hall) -> Vec<Field> {
    let groups = [
        ("hall-failed", &hall.failed, Meaning::Bad),
        ("hall-off", &hall.switched_off, Meaning::Warning),
    ];
    let groups = groups.into_iter().filter(|(_, units, _)| !units.is_empty());
    let pieces = groups.map(|(id, units, meaning)| {
        (units.iter().fold(context.text(id), |list, unit| format!("{list} {unit}")), meaning)
    });
    fields(pieces)
}

pub fn repairs(context: &Context<'_>, hall: &Hall) -> Vec<Field> {
    let queue = &hall.repairs;
    let values = [
        ("open", queue.tickets.len().into()),
        ("done", queue.repaired.into()),
        ("boards", queue.spares(Part::Board).into()),
        ("disks", queue.spares(Part::Disk).into()),
    ];
    fields([(context.locale.with("hall-repairs", &values), Meaning::Muted)])
}
