//! What lies below the lanes: who may do what, and the grace period of a terminating Pod.

use podlab_engine::SimTime;
use podlab_picture::access::{Holder, Rights, Subject};
use podlab_picture::ruler::Stop;

use super::Sketch;
use super::parts::{Card, Flow, Icon, Line, Row, Shape, Share};
use crate::picture::ink::Ink;
use crate::picture::look::Look;
use crate::picture::{access, ruler};

/// Subject, binding and role stand from left to right.
pub(super) fn add_access(sketch: &mut Sketch<'_>) {
    let (look, access) = (sketch.look, &sketch.picture.access);
    if access.holders.is_empty() {
        return;
    }

    access.holders.iter().for_each(|holder| add_holder(sketch, holder));
    if access.more > 0 {
        let more = Ink::Muted.say(look.counted("picture-more", access.more as u64));
        sketch.rows.push(Row { left: vec![Card::note("more subjects", more)], ..Row::default() });
    }
    let heads = ["picture-binding", "picture-role"];
    sketch.end_grid(heads.map(|text| Card::note(text, Ink::Muted.say(look.word(text)))).into());
}

fn subject_card(look: &Look<'_>, holder: &Holder) -> Card {
    let ink = if holder.forbidden.is_some() { Ink::Bad } else { Ink::Muted };
    let kind = match &holder.subject {
        Subject::Account(id) => {
            let mut card = Card::of(id, Shape::Box, ink);
            card.add_detail(Ink::Muted.say(look.scope(&id.namespace)));
            return card;
        }
        Subject::User(_) => "User",
        Subject::Group(_) => "Group",
    };

    let name = holder.subject.name();
    let card = Card::new(format!("{kind} {name}"), Shape::Box, Ink::Strong.say(name));
    let you = holder.is_you.then(|| Ink::Yours.say(look.word("picture-you")));
    Card {
        kind: kind.to_owned(),
        corner: you.unwrap_or_default(),
        ..card.with_icon(Icon::Person, ink)
    }
}

fn add_holder(sketch: &mut Sketch<'_>, holder: &Holder) {
    let look = sketch.look;
    let subject = subject_card(look, holder);
    let key = subject.key.clone();
    let mut left = vec![subject];

    for grant in &holder.grants {
        let is_missing = grant.rights == Rights::Missing;
        let mut binding = Card::of(&grant.binding, Shape::Tinted, Ink::Link).within(&key);
        let ink = if grant.binding.namespace.is_empty() { Ink::Busy } else { Ink::Muted };
        binding.say(ink.say(look.scope(&grant.binding.namespace)));

        let ink = if is_missing { Ink::Bad } else { Ink::Muted };
        let mut role = Card::of(&grant.role, Shape::Box, ink).within(&binding.key);
        role.is_dashed = is_missing;
        role.spot.take_if(|_| matches!(grant.rights, Rights::Missing | Rights::Unlisted));
        role.lines.extend(access::rights(look, &grant.rights).into_iter().map(Line::of));

        sketch.wire(&key, &binding.key, Flow::Idle);
        sketch.wire(&binding.key, &role.key, if is_missing { Flow::Broken } else { Flow::Idle });
        let cells = vec![vec![binding], vec![role]];
        sketch.rows.push(Row { left: std::mem::take(&mut left), cells, ..Row::default() });
    }

    let notes = access::notes(look, holder).into_iter().enumerate();
    let across =
        Vec::from_iter(notes.map(|(index, it)| Card::note(format!("{key} note {index}"), it)));
    if !left.is_empty() || !across.is_empty() {
        sketch.rows.push(Row { left, across, ..Row::default() });
    }
}

/// The grace period as a bar, whose filled part has passed.
pub(super) fn add_ruler(sketch: &mut Sketch<'_>) {
    let (picture, look) = (sketch.picture, sketch.look);
    let Some(ruler) = &picture.ruler else { return };
    let grace = ruler.grace;

    let name = Ink::Strong.say(ruler::name(picture, look, ruler));
    let name = name.clone().and(ruler::state(look, ruler)).or(name);
    let mut label = Card::new("ruler", Shape::Label, name).with_icon(Icon::Pod, Ink::Busy);
    let period = |text| Ink::Muted.say(look.counted(text, grace.until.since(grace.from).as_secs()));
    label.say(period("picture-grace-period").or(period("picture-grace")));

    let now = picture.now.clamp(grace.from, grace.until.max(grace.from));
    let share = |from: SimTime, to: SimTime, ink, label: String| {
        let whole = grace.until.since(grace.from).as_millis() as i64;
        Share { label, ..Share::of(to.since(from).as_millis() as i64, whole, ink) }
    };
    let signal = ruler::Signal::of(picture, look, ruler);
    let signal_at = signal.at.map_or(now, |at| at.clamp(grace.from, now));
    let is_ignored = matches!(ruler.stop, Stop::Sent { is_ignored: true, .. });

    let mut meter = Vec::new();
    if ruler.has_pre_stop {
        meter.push(share(grace.from, signal_at, Ink::Link, "preStop".to_owned()));
    }
    let ink = if is_ignored { Ink::Bad } else { Ink::Busy };
    let from = if ruler.has_pre_stop { signal_at } else { grace.from };
    meter.push(share(from, now, ink, look.word(signal.after)));

    let mut scale = Card::note("ruler scale", signal.words);
    scale.corner = ruler::kill(picture, look, ruler);
    scale.lines.push(Line { meter, ..Line::default() });
    let row = Row { left: vec![label], across: vec![scale], is_band: true, ..Row::default() };
    sketch.rows.push(Row { is_detail: true, ..row });
    sketch.end_grid(Vec::new());
}
