//! The namespaces one below the other, with their quotas.

use podlab_picture::band::Band;
use podlab_picture::lane::NodeState;
use podlab_picture::mark::Spread;
use podlab_picture::quota::{Quota, QuotaMeter};
use podlab_picture::{Mark, Tally};

use super::parts::{Card, Icon, Line, Row, Shape, Share};
use super::{Sketch, disks, requests};
use crate::picture::ink::Ink;
use crate::picture::look::Look;
use crate::picture::{bands, quota};

pub(super) fn add(sketch: &mut Sketch<'_>) {
    let (picture, look) = (sketch.picture, sketch.look);
    picture.stray_clients.iter().for_each(|client| requests::add_stray(sketch, client));

    let own = picture.bands.iter().filter(|band| !band.is_system).count();
    for band in &picture.bands {
        let is_alone = own == 1 && &*band.id.name == "default";
        if band.has_rows() {
            let has_quotas = !picture.show.overview && !band.quotas.is_empty();
            add_open(sketch, band, !is_alone || has_quotas || band.ending.is_some());
        } else if !band.is_system || !(picture.show.overview || band.rest.spread.all.is_well()) {
            add_count(sketch, Card::of(&band.id, Shape::Label, Ink::Muted), &band.rest.spread);
        }
    }
    picture.volumes.iter().for_each(|volume| disks::add_volume(sketch, volume));

    if sketch.rows.is_empty() {
        let is_limited = picture.lanes.iter().any(|lane| lane.state == NodeState::Forbidden);
        let words = look.word(if is_limited { "picture-none-listed" } else { "picture-empty" });
        let left = vec![Card::note("empty", Ink::Muted.say(words))];
        sketch.rows.push(Row { left, ..Row::default() });
    }
}

fn add_open(sketch: &mut Sketch<'_>, band: &Band, has_header: bool) {
    let (look, is_overview) = (sketch.look, sketch.picture.show.overview);
    if has_header {
        let label = Card::new(band.id.path(), Shape::Label, bands::title(look, band));
        let ending = Card::note(format!("ending {}", band.id.name), bands::ending(look, band));
        let quotas = band.quotas.iter().filter(|_| !is_overview).map(|it| quota_card(look, it));
        sketch.rows.push(Row {
            left: vec![label.with_icon(Icon::Folder, Ink::Muted).about(&band.id)],
            across: band.ending.iter().map(|_| ending.clone()).chain(quotas).collect(),
            is_band: true,
            ..Row::default()
        });
    }

    band.entrances.iter().for_each(|entrance| requests::add_entrance(sketch, entrance));
    for (index, group) in band.groups.iter().enumerate() {
        let first = sketch.rows.len();
        requests::add_group(sketch, band, group);
        if let Some(row) = sketch.rows.get_mut(first) {
            row.has_rule = index > 0;
        }
    }
    band.spare_claims.iter().for_each(|claim| disks::add_claim(sketch, claim, &band.id.path()));
    for id in &band.spare_configs {
        let mut card = Card::of(id, Shape::Label, Ink::Muted);
        card.say(Ink::Muted.say(look.word("picture-unused")));
        sketch.rows.push(Row { left: vec![card], ..Row::default() });
    }

    let more = |text, count: usize| Ink::Muted.say(look.counted(text, count as u64));
    if band.rest.workloads > 0 {
        let key = format!("rest {}", band.id.name);
        let card = Card::note(key, more("picture-read-rest", band.rest.workloads));
        add_count(sketch, card.about(&band.id), &band.rest.spread);
    }
    if band.more_services > 0 {
        let key = format!("services {}", band.id.name);
        let left = vec![Card::note(key, more("picture-more-services", band.more_services))];
        sketch.rows.push(Row { left, ..Row::default() });
    }
}

/// A row that only counts the Pods in each lane.
fn add_count(sketch: &mut Sketch<'_>, label: Card, spread: &Spread) {
    let key = label.key.clone();
    let mut row = Row { has_rule: !sketch.rows.is_empty(), ..sketch.row(vec![label]) };
    for (lane, tally) in spread.lanes.iter().enumerate() {
        row.cells[lane].extend(tally_card(sketch.look, &key, lane, *tally));
    }
    sketch.rows.push(row);
}

pub(super) fn tally_key(row: &str, lane: usize) -> String {
    format!("{row} in {lane}")
}

/// `● 12 Pods`, or `✘ 10 of 12 ready`.
pub(super) fn tally_card(look: &Look<'_>, row: &str, lane: usize, tally: Tally) -> Option<Card> {
    let worst = tally.worst?;
    let Tally { count, well, .. } = tally;
    let (long, short) = match tally.is_well() {
        true => (look.counted("picture-pods", count.into()), count.to_string()),
        false => {
            let values = [("some", well.into()), ("all", count.into())];
            (look.locale.with("picture-ready-of", &values), format!("{well}/{count}"))
        }
    };

    let marked = |words: &str| look.mark(worst).and(Ink::Plain.say(words));
    let name = marked(&long).or(marked(&short)).or(Ink::of(worst).say(short));
    let ink = if worst <= Mark::Ready { Ink::Muted } else { Ink::of(worst) };
    Some(Card { ink, ..Card::new(tally_key(row, lane), Shape::Box, name) })
}

fn quota_card(look: &Look<'_>, quota: &Quota) -> Card {
    let name = Ink::Muted.say(quota.id.kind.name()).and(Ink::Strong.say(&*quota.id.name));
    let mut card = Card::note(quota.id.path(), name).about(&quota.id);
    for meter in &quota.meters {
        let is_exhausted = quota::is_exhausted(meter);
        card.lines.push(Line {
            end: quota::figure(look, meter),
            meter: shares(meter),
            is_detail: !is_exhausted,
            ..Line::of(if is_exhausted { Ink::Strong } else { Ink::Muted }.say(&meter.resource))
        });
        if let Some(next) = &meter.next {
            let amount = format!("{} ({})", next.amount.text, next.workload);
            let words = Ink::Bad.say(look.word("picture-next-pod")).and(Ink::Alarm.say(amount));
            card.lines.push(Line::marked(Mark::Broken, words));
        }
    }
    card
}

/// An exhausted meter shows who fills it.
fn shares(meter: &QuotaMeter) -> Vec<Share> {
    let of = |milli, ink| Share::of(milli, meter.hard.milli.max(meter.used.milli), ink);
    match quota::is_exhausted(meter) {
        false => vec![of(meter.used.milli, Ink::Link)],
        true if meter.shares.is_empty() => vec![of(meter.used.milli, Ink::Busy)],
        true => Vec::from_iter(meter.shares.iter().map(|it| Share {
            label: format!("{} {}", it.workload, it.amount.text),
            ..of(it.amount.milli, Ink::Link)
        })),
    }
}
