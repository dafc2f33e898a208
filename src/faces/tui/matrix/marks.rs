//! Draws the cells of a row, in which a Pod is a mark and many Pods are a number.

use ratatui::layout::Rect;

use podlab_app::picture::ink::{self, Ink};
use podlab_app::picture::look::Look;
use podlab_app::picture::phrase::Phrase;
use podlab_app::picture::words;
use podlab_engine::Sort;
use podlab_picture::client::{Loss, Traffic};
use podlab_picture::mark::Spread;
use podlab_picture::pod::PodCard;
use podlab_picture::workload::Workload;
use podlab_picture::{Id, Mark, Tally};

use super::palette::Tint;
use super::pen::Pen;
use super::plan::KIND_WIDTH;

/// From this width on, a cell is read from the left and may hold words.
pub(super) const WORDS_WIDTH_MIN: u16 = 7;

/// Writes a label, and a figure at the right end of the left column.
pub(super) fn draw_label(pen: &mut Pen<'_>, label: Phrase, figure: Phrase, id: Option<&Id>) {
    let area = pen.label(pen.y);
    let figure = figure.whole(area.width / 2).unwrap_or_default();
    let taken = if figure.width() > 0 { pen.write_right(area, figure).width + 1 } else { 0 };

    let used = pen.write(Rect { width: area.width.saturating_sub(taken), ..area }, label);
    if let Some(id) = id {
        pen.place(used, id);
    }
}

/// `svc web`: in a list of many, the short kinds are easier to skim. Beside the names of Pods, all
/// names begin in one column.
pub(super) fn short_title(pen: &Pen<'_>, id: &Id, ink: Ink) -> Phrase {
    let kind = pen.look.brief_kind(id.kind);
    if !pen.plan.has_names() {
        let name = Ink::Plain.say(&*id.name);
        return ink.say(kind).and(name.clone()).or(name);
    }

    let name = Ink::Strong.say(&*id.name);
    let aligned = ink.say(format!("{kind:0$}", KIND_WIDTH - 1)).and(name.clone());
    aligned.or(ink.say(kind).and(name.clone())).or(name)
}

pub(super) fn write_cell(pen: &mut Pen<'_>, cell: Rect, phrase: Phrase) -> Rect {
    if cell.width >= WORDS_WIDTH_MIN {
        pen.write(cell, phrase)
    } else {
        pen.write_centred(cell, phrase)
    }
}

/// `● 14`, `14`, or a mark if not even that fits. Trouble keeps its mark, since colour is not enough.
fn count(look: &Look<'_>, tally: Tally, well_ink: Ink) -> Phrase {
    let Some(worst) = tally.worst else { return Phrase::default() };
    let ink = if worst.is_well() { well_ink } else { Ink::of(worst) };
    let mark = ink.say(ink::symbol(look.symbols, worst));
    let number = ink.say(tally.count.to_string());
    let thousands = ink.say(format!("{}k", tally.count / 1_000));

    if worst.is_well() {
        let short = if tally.count >= 1_000 { thousands } else { mark.clone() };
        number.or(short).or(mark)
    } else {
        mark.clone().join(number).or(mark)
    }
}

/// A row for the Pods of several workloads.
pub(super) fn draw_count(pen: &mut Pen<'_>, label: Phrase, spread: &Spread, id: &Id) {
    let look = pen.look;
    let all = spread.all;
    let ink = all.worst.filter(|mark| !mark.is_well()).map_or(Ink::Muted, Ink::of);
    let figure =
        if pen.plan.has_cards { String::new() } else { format!("{}/{}", all.well, all.count) };
    draw_label(pen, label, ink.say(figure), Some(id));

    for (lane, tally) in spread.lanes.iter().enumerate().filter(|(_, tally)| tally.count > 0) {
        if pen.plan.has_cards {
            let ink = tally.worst.filter(|mark| !mark.is_well()).map_or(Ink::Faint, Ink::of);
            let mark = ink.say(ink::symbol(look.symbols, tally.worst.unwrap_or(Mark::Ready)));
            let words = mark.and(ink.say(look.counted("picture-pods", tally.count.into())));
            pen.write(pen.mark_cell(lane, pen.y), words.or(count(look, *tally, ink)));
        } else {
            write_cell(pen, pen.mark_cell(lane, pen.y), count(look, *tally, Ink::Muted));
        }
    }
    pen.y += 1;
}

/// The Pods of a workload in one lane, or those of one of its sets.
pub(super) fn draw_cell(
    pen: &mut Pen<'_>,
    workload: &Workload,
    set: Option<usize>,
    lane: usize,
    cell: Rect,
) {
    let look = pen.look;
    let tally = set.map_or(&workload.spread, |set| &workload.sets[set].spread).lanes[lane];
    let mut pods: Vec<&PodCard> = workload
        .pods
        .iter()
        .filter(|pod| pod.lane == Some(lane) && (set.is_none() || pod.set == set))
        .collect();
    // Each ReplicaSet has slots of its own, and the newer ones come behind the older.
    pods.stable_sort_by_key(|pod| (std::cmp::Reverse(pod.set), pod.slot));
    let worst = pods.iter().max_by_key(|pod| pod.mark).filter(|pod| !pod.mark.is_well());

    if pods.len() < tally.count as usize || pods.len() > usize::from(cell.width) {
        let used = write_cell(pen, cell, count(look, tally, Ink::Good));
        pen.place(used, worst.map_or(&workload.id, |pod| &pod.id));
        return;
    }

    // An empty slot stays blank while the cell has room for it.
    let keeps_slots =
        workload.sets.is_empty() && pods.iter().all(|pod| pod.slot < cell.width.into());
    let mut marks = Phrase::default();
    let mut columns = Vec::new();
    for pod in &pods {
        let holes = if keeps_slots { pod.slot.saturating_sub(marks.width().into()) } else { 0 };
        marks = marks.join(Ink::Plain.say(" ".repeat(holes)));
        columns.push(marks.width());
        marks = marks.join(look.mark(pod.mark));
    }
    let room = cell.width.saturating_sub(marks.width() + 1);
    let status = worst.and_then(|pod| look.pod_status(pod, Ink::of(pod.mark)).whole(room));
    let used = write_cell(pen, cell, marks.and(status.unwrap_or_default()));

    for (index, pod) in pods.iter().enumerate() {
        // The status belongs to the last mark.
        let x = used.x + columns[index];
        let width = if index + 1 == pods.len() { used.right().saturating_sub(x) } else { 1 };
        pen.place(Rect { x, width, ..used }, &pod.id);
        if pen.picture.echo.as_ref().is_some_and(|echo| echo.touches(&pod.id)) {
            pen.sheet.fills.push((Rect { x, width: 1, ..used }, Tint::Yours));
        }
    }
}

pub(super) fn rate(look: &Look<'_>, traffic: Traffic) -> Phrase {
    match traffic {
        Traffic { loss: Some(Loss::ErrorStatus(Some(status))), .. } => {
            look.broken(status.to_string()).or(look.mark(Mark::Broken))
        }
        Traffic { lost: lost @ 1.., .. } => {
            look.broken(words::per_second(lost)).or(look.mark(Mark::Broken))
        }
        Traffic { answered: 0, .. } => Phrase::default(),
        Traffic { answered, .. } => Ink::Good.say(words::per_second(answered)),
    }
}
