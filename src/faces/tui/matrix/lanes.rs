//! Draws the lanes: their names, what is wrong with their nodes, their zones and their meters.

use ratatui::layout::Rect;

use podlab_app::picture::ink::Ink;
use podlab_app::picture::lanes::{
    is_about_memory, is_dead, power, state, taint_key, taint_note, zone_name,
};
use podlab_app::picture::look::Look;
use podlab_app::picture::phrase::Phrase;
use podlab_app::picture::words;
use podlab_picture::Mark;
use podlab_picture::lane::{Lane, LaneUnit, Meter, NodeState};

use super::palette::Tint;
use super::pen::Pen;
use super::sheet::Wire;
use crate::memory::Density;

const NOTES_MAX: usize = 2;
/// A narrower lane has no room for words.
const WORDS_WIDTH_MIN: u16 = 8;

/// A row of meters.
struct Gauge {
    caption: &'static str,
    short_caption: &'static str,
    meter: fn(&Lane) -> Meter,
    amount: fn(Meter) -> Option<i64>,
    figure: fn(i64) -> String,
}

/// Returns the row with the names.
pub(super) fn draw_headers(pen: &mut Pen<'_>) -> u16 {
    if pen.picture.show.zones && pen.plan.density.has_details() && !pen.picture.show.overview {
        draw_zones(pen);
    }

    let lanes = &pen.picture.lanes;
    let prefix = shared_prefix(pen);
    let mut names: Vec<&str> = lanes.iter().map(|lane| &lane.name[prefix.len()..]).collect();
    let is_narrow = pen.plan.cell(0, 0).width < WORDS_WIDTH_MIN;
    // A mark needs a column too.
    let is_long = |name: &&str| name.contains('-') && name.len() + 1 >= pen.plan.pitch.into();
    if is_narrow && names.iter().any(is_long) {
        draw_stems(pen, &mut names);
    }

    let y = pen.y;
    let caption = match pen.picture.lane_unit {
        LaneUnit::Racks => pen.look.word("picture-racks"),
        LaneUnit::Zone => pen.look.word("picture-zones"),
        LaneUnit::Nodes => pen.look.with("picture-nodes-from", &[("prefix", prefix)]),
        LaneUnit::Node if prefix.is_empty() => pen.look.word("picture-nodes"),
        LaneUnit::Node => prefix.to_owned(),
    };
    let mut caption = Ink::Muted.say(caption);
    if is_narrow && lanes.iter().any(|lane| lane.state == NodeState::Cordoned) {
        let key = format!("({} {})", cordon_symbol(pen.look), pen.look.word("picture-cordoned"));
        let (key, bare) = (Ink::Busy.say(key), caption.clone());
        caption = if prefix.is_empty() { caption.and(key) } else { key.and(caption) }.or(bare);
    }
    if prefix.is_empty() {
        pen.write(pen.label(y), caption);
    } else {
        pen.write_right(pen.label(y), caption);
    }

    let mut note_rows = 0;
    for (index, lane) in lanes.iter().enumerate() {
        let notes = draw_header(pen, index, lane, names[index]);
        for (row, note) in (1..).zip(notes.into_iter().take(NOTES_MAX)) {
            pen.write(pen.plan.cell(index, y + row), note);
            note_rows = note_rows.max(row);
        }
    }
    pen.y += 1 + note_rows;
    if is_narrow && shows_taints(pen) {
        draw_taint_keys(pen);
    }

    // A note takes the blank line, so that the rows stay where they are when a node fails.
    let gauges = gauges(pen);
    gauges.iter().for_each(|gauge| draw_gauge(pen, gauge));
    if pen.plan.density.has_details() && (note_rows == 0 || !gauges.is_empty()) {
        pen.y += 1;
    }
    y
}

fn shows_taints(pen: &Pen<'_>) -> bool {
    let has_taints = pen.picture.lanes.iter().any(|lane| !lane.taints.is_empty());
    pen.picture.show.taints && has_taints && pen.plan.density <= Density::Marks
}

/// Lanes that have no room for words share a row, with the key of each one's first taint.
fn draw_taint_keys(pen: &mut Pen<'_>) {
    pen.write_right(pen.left_card(pen.y), Ink::Muted.say(pen.look.word("picture-taint")));
    for (index, lane) in pen.picture.lanes.iter().enumerate() {
        if let Some(taint) = lane.taints.first() {
            pen.write_centred(pen.plan.lane(index, pen.y), Ink::Busy.say(taint_key(taint)));
        }
    }
    pen.y += 1;
}

/// `node-`, if the names have no room and all begin with it.
fn shared_prefix<'a>(pen: &Pen<'a>) -> &'a str {
    let lanes = &pen.picture.lanes;
    let room = usize::from(pen.plan.cell(0, 0).width);
    let Some(first) = lanes.first().filter(|_| lanes.iter().any(|it| it.name.len() > room)) else {
        return "";
    };

    let mut prefixes = first.name.rmatch_indices('-').map(|(at, _)| &first.name[..=at]);
    prefixes.find(|prefix| lanes.iter().all(|lane| lane.name.starts_with(prefix))).unwrap_or("")
}

/// Writes `r115` once above the lanes of `r115-1` and `r115-2`, and leaves the ends in `names`.
fn draw_stems(pen: &mut Pen<'_>, names: &mut [&str]) {
    let stem = |name: &str| name.rsplit_once('-').map_or("", |it| it.0).to_owned();
    let mut first = 0;
    for run in names.chunk_by_mut(|one, next| stem(one) == stem(next)) {
        let last = pen.plan.lane(first + run.len() - 1, pen.y);
        let area = pen.plan.lane(first, pen.y).union(last);
        pen.sheet.fills.push((area, Tint::Header));
        pen.write_centred(area, Ink::Muted.say(stem(run[0])));

        first += run.len();
        run.iter_mut().for_each(|name| *name = name.rsplit('-').next().unwrap_or(name));
    }
    pen.y += 1;
}

fn cordon_symbol(look: &Look<'_>) -> &'static str {
    look.symbols.pick("◔", "~")
}

/// Returns what has to be said below the name.
fn draw_header(pen: &mut Pen<'_>, index: usize, lane: &Lane, name: &str) -> Vec<Phrase> {
    let look = pen.look;
    let area = pen.plan.lane(index, pen.y);
    let cell = pen.plan.cell(index, pen.y);
    pen.sheet.fills.push((area, if is_dead(lane) { Tint::DeadHeader } else { Tint::Header }));
    pen.place(area, &lane.node);

    let is_ill = is_dead(lane) || !lane.nodes.is_well();
    let cross = if is_ill { look.mark(Mark::Broken) } else { Phrase::default() };
    let head = cross.clone().and(Ink::Strong.say(name));
    if cell.width < WORDS_WIDTH_MIN {
        let sign = match lane.state {
            _ if is_ill => cross,
            NodeState::Cordoned => Ink::Busy.say(cordon_symbol(look)),
            NodeState::Pressure(_) => Ink::Busy.say("!"),
            _ => Phrase::default(),
        };
        let ink = if is_ill { Ink::Alarm } else { Ink::Strong };
        pen.write_centred(area, sign.join(ink.say(name)));
        return Vec::new();
    }

    let mut notes = Vec::new();
    let size = Ink::Muted.say(if is_about_memory(pen.picture) {
        words::memory(lane.memory.allocatable)
    } else {
        format!("{} cpu", words::cores(lane.cpu.allocatable))
    });
    let mut line = match state(look, lane) {
        Some(state) if head.width() + 1 + state.width() <= cell.width => head.and(state),
        Some(state) => {
            notes.push(state);
            head
        }
        None if is_ill && pen.picture.show.overview => head,
        None if pen.picture.show.meters => head.clone().and(size).or(head),
        None if !pen.picture.show.overview && is_empty(pen, index) => {
            head.clone().and(Ink::Muted.say(format!(" {}", look.word("picture-no-pods")))).or(head)
        }
        None => head,
    };

    if lane.nodes.count == 1 {
        notes.extend(power(look, lane.power));
        notes.extend(look.countdown(&lane.node.0));
    }
    notes.extend(lane.version.iter().map(|version| {
        Ink::Muted.say("kubelet").and(Ink::Plain.say(version)).or(Ink::Plain.say(version))
    }));
    if shows_taints(pen) {
        notes.extend(lane.taints.iter().map(|taint| taint_note(look, taint)));
    }

    // The rows of an overview stay in place, so its notes get only the room that is there anyway.
    if pen.picture.show.overview {
        let has_zones = pen.picture.lanes.iter().any(|other| other.zone != lane.zone);
        let zone = lane.zone.as_ref().filter(|_| has_zones && notes.is_empty());
        let zone = zone.map(|zone| Ink::Muted.say(zone_name(look, zone)));

        let room = cell.width.saturating_sub(line.width() + 1);
        if let Some(note) = notes.first().cloned().or(zone).and_then(|note| note.whole(room)) {
            line = line.and(note);
            notes.drain(..notes.len().min(1));
        }
        notes.truncate(pen.plan.density.has_details().into());
    }
    pen.write(cell, line);
    notes
}

/// A bracket over the neighbours that are in the same zone.
fn draw_zones(pen: &mut Pen<'_>) {
    let lanes = &pen.picture.lanes;
    if lanes.iter().all(|lane| lane.zone == lanes[0].zone) || pen.plan.pitch < WORDS_WIDTH_MIN {
        return;
    }

    let mut first = 0;
    for run in lanes.chunk_by(|one, next| one.zone == next.zone) {
        let from = pen.plan.lane(first, pen.y).x;
        first += run.len();
        let to = pen.plan.lane(first - 1, pen.y).right() - 1;
        let Some(zone) = &run[0].zone else { continue };

        let symbols = pen.look.symbols;
        pen.sheet.across(pen.y, from, to, Wire::Thin);
        pen.write_at(from, pen.y, Ink::Faint.say(symbols.pick("╭", "+")));
        pen.write_at(to, pen.y, Ink::Faint.say(symbols.pick("╮", "+")));
        pen.write(
            Rect::new(from + 2, pen.y, to - from - 2, 1),
            Ink::Muted.say(format!(" {} ", zone_name(pen.look, zone))),
        );
    }
    pen.y += 1;
}

fn gauges(pen: &Pen<'_>) -> Vec<Gauge> {
    let density = pen.plan.density;
    let has_room = pen.plan.has_system || density >= Density::Folded && pen.plan.is_tall;
    let is_crowded = pen.plan.pitch <= WORDS_WIDTH_MIN && has_room;
    let has_requests = pen.picture.pods().any(|pod| pod.cpu_request > 0 || pod.memory_request > 0);
    let is_wanted = pen.picture.show.meters && has_requests && density <= Density::Tight;
    if !is_wanted && !is_crowded {
        return Vec::new();
    }

    let requested = if is_about_memory(pen.picture) {
        Gauge {
            caption: "picture-memory-requested",
            short_caption: "picture-requested",
            meter: |lane| lane.memory,
            amount: |meter| Some(meter.requested),
            figure: words::memory,
        }
    } else {
        Gauge {
            caption: "picture-cpu-requested",
            short_caption: "picture-requested",
            meter: |lane| lane.cpu,
            amount: |meter| Some(meter.requested),
            figure: words::cpu,
        }
    };
    let caption = "picture-really-used";
    let used = Gauge { caption, short_caption: caption, amount: |meter| meter.used, ..requested };

    let is_measured = pen.picture.lane_unit == LaneUnit::Node;
    if is_wanted && is_measured { vec![requested, used] } else { vec![requested] }
}

fn draw_gauge(pen: &mut Pen<'_>, gauge: &Gauge) {
    let look = pen.look;
    let caption = Ink::Muted.say(look.word(gauge.caption));
    pen.write_right(
        pen.left_card(pen.y),
        caption.or(Ink::Muted.say(look.word(gauge.short_caption))),
    );

    for (index, lane) in pen.picture.lanes.iter().enumerate() {
        let meter = (gauge.meter)(lane);
        let Some(amount) = (gauge.amount)(meter).filter(|_| meter.allocatable > 0) else {
            continue;
        };
        let cell = pen.plan.cell(index, pen.y);

        if cell.width >= 10 {
            let bar = Rect { width: cell.width - 7, ..cell };
            pen.write(bar, look.meter(amount, meter.allocatable, bar.width, Ink::Link));
            pen.write_right(
                Rect { x: bar.right(), width: 7, ..cell },
                Ink::Plain.say((gauge.figure)(amount)),
            );
        } else {
            let eighths =
                (i128::from(amount) * 8 / i128::from(meter.allocatable)).clamp(0, 7) as usize;
            let blocks = ["▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"];
            let block = look.symbols.pick(blocks[eighths], ["_", "-", "=", "#"][eighths / 2]);
            let ink = if amount > 0 { Ink::Link } else { Ink::Faint };
            pen.write(cell, ink.say(block.repeat(cell.width.into())));
        }
    }
    pen.y += 1;
}

/// Whether a lane has no Pods, while another has.
fn is_empty(pen: &Pen<'_>, lane: usize) -> bool {
    let picture = pen.picture;
    // The static Pods of the control plane are in no lane.
    let mut machines = picture.control_plane.iter().flat_map(|plane| &plane.machines);
    if machines.any(|machine| machine.name == picture.lanes[lane].node.name) {
        return false;
    }

    let rests = picture.bands.iter().map(|band| &band.rest.spread);
    let mut spreads = picture.workloads().map(|workload| &workload.spread).chain(rests);
    picture.pods().any(|pod| pod.lane.is_some()) && spreads.all(|it| it.lanes[lane].count == 0)
}

/// Tints the lanes from the row `header` down to the pen.
pub(super) fn draw_grounds(pen: &mut Pen<'_>, header: u16) {
    for (index, lane) in pen.picture.lanes.iter().enumerate() {
        let area = Rect { height: pen.y - header, ..pen.plan.lane(index, header) };
        pen.sheet.grounds.push((area, if is_dead(lane) { Tint::DeadLane } else { Tint::Lane }));
    }
}
