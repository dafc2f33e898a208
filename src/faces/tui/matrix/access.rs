//! Draws who may do what, below the lanes: subject, binding and role from left to right.

use ratatui::layout::Rect;

use podlab_app::picture::access::{notes, rights};
use podlab_app::picture::ink::Ink;
use podlab_app::picture::look::Look;
use podlab_app::picture::phrase::Phrase;
use podlab_picture::Mark;
use podlab_picture::access::{Grant, Holder, Rights, Subject};

use super::palette::Tint;
use super::pen::Pen;
use super::requests;
use super::sheet::Wire;
use crate::memory::Density;

/// The columns of a wire and its arrow.
const LINK_WIDTH: u16 = 2;
/// A narrower pane has no room for three cards.
const WIDTH_MIN: u16 = 24;
const RULES_MAX: usize = 3;

/// The first rows of the three cards.
#[derive(Clone, Copy)]
struct Columns {
    subject: Rect,
    binding: Rect,
    role: Rect,
}

impl Columns {
    fn new(width: u16, y: u16) -> Self {
        let subject = Rect::new(0, y, (width / 4 + 2).min(30), 1);
        // The wire of a subject needs a column more, in which it branches.
        let binding = Rect::new(subject.right() + LINK_WIDTH + 1, y, (width / 4).min(36), 1);
        let x = binding.right() + LINK_WIDTH;
        Self { subject, binding, role: Rect::new(x, y, (width - x).min(56), 1) }
    }
}

pub(super) fn height(pen: &Pen<'_>) -> u16 {
    let mut scratch = Pen::new(pen.picture, pen.look, pen.plan);
    draw(&mut scratch);
    scratch.y
}

pub(super) fn draw(pen: &mut Pen<'_>) {
    let look = pen.look;
    let access = &pen.picture.access;
    if access.holders.is_empty() || pen.plan.width < WIDTH_MIN {
        return;
    }

    let width = pen.plan.width;
    pen.gap();
    if pen.plan.density.has_details() && access.holders.iter().any(|it| !it.grants.is_empty()) {
        let Columns { subject, binding, role } = Columns::new(width, pen.y);
        for (area, text) in
            [(subject, "picture-who"), (binding, "picture-binding"), (role, "picture-role")]
        {
            pen.write(Rect { x: area.x + 1, ..area }, Ink::Muted.say(look.word(text)));
        }
        pen.y += 1;
    }
    for (index, holder) in access.holders.iter().enumerate() {
        pen.y += u16::from(index > 0 && pen.plan.density <= Density::Full);
        draw_holder(pen, holder);
    }
    if access.more > 0 {
        pen.line(Ink::Muted.say(look.counted("picture-more", access.more as u64)), None);
    }
}

fn has_second_lines(pen: &Pen<'_>) -> bool {
    pen.plan.density <= Density::Tight
}

fn draw_holder(pen: &mut Pen<'_>, holder: &Holder) {
    let look = pen.look;
    let top = pen.y;
    let width = pen.plan.width;

    let mut lines = vec![subject_title(look, holder)];
    if let Subject::Account(id) = &holder.subject
        && has_second_lines(pen)
        && !holder.grants.is_empty()
    {
        lines.push(Ink::Muted.say(look.scope(&id.namespace)));
    }
    let tint = if holder.forbidden.is_some() { Tint::Bad } else { Tint::Grey };
    let card = pen.card(Columns::new(width, top).subject, tint, lines);
    if let Subject::Account(id) = &holder.subject {
        pen.place(card, id);
    }

    // All that it holds hangs on one wire, which begins behind its card.
    let x = card.right() + 1;
    let branch = |pen: &mut Pen<'_>, wire| {
        pen.sheet.across(top, x - 1, x, wire);
        pen.sheet.down(x, top, pen.y, wire);
        pen.sheet.across(pen.y, x, x + 1, wire);
    };
    for grant in &holder.grants {
        branch(pen, Wire::Idle);
        draw_grant(pen, grant, Columns::new(width, pen.y));
    }

    for note in notes(look, holder) {
        branch(pen, Wire::Dashed(Ink::Faint));
        pen.write(Rect::new(x + LINK_WIDTH + 1, pen.y, width, 1), note);
        pen.y += 1;
    }
    pen.y = pen.y.max(card.bottom());
}

fn subject_title(look: &Look<'_>, holder: &Holder) -> Phrase {
    let name = Ink::Strong.say(holder.subject.name());
    let kind = match &holder.subject {
        Subject::Account(id) => return look.title(id, Ink::Muted),
        Subject::User(_) => "User",
        Subject::Group(_) => "Group",
    };
    let you = Ink::Yours.say(if holder.is_you { look.word("picture-you") } else { String::new() });
    Ink::Muted.say(kind).and(name.clone()).and(you.clone()).or(name.clone().and(you)).or(name)
}

fn draw_grant(pen: &mut Pen<'_>, grant: &Grant, columns: Columns) {
    let look = pen.look;
    let y = pen.y;
    let is_missing = grant.rights == Rights::Missing;

    let mut lines = vec![look.title(&grant.binding, Ink::Link)];
    if has_second_lines(pen) {
        let ink = if grant.binding.namespace.is_empty() { Ink::Busy } else { Ink::Muted };
        lines.push(ink.say(look.scope(&grant.binding.namespace)));
    }
    pen.write_at(columns.binding.x - 1, y, requests::arrow(look));
    let binding = pen.card(columns.binding, Tint::Link, lines);
    pen.place(binding, &grant.binding);

    let wire = if is_missing { Wire::Dashed(Ink::Bad) } else { Wire::Idle };
    pen.sheet.across(y, binding.right(), columns.role.x - 1, wire);
    let end = if is_missing { look.mark(Mark::Broken) } else { requests::arrow(look) };
    pen.write_at(columns.role.x - 1, y, end);

    let lines = role_lines(pen, grant);
    let role = pen.card(columns.role, if is_missing { Tint::Bad } else { Tint::Grey }, lines);
    if !matches!(grant.rights, Rights::Missing | Rights::Unlisted) {
        pen.place(role, &grant.role);
    }
    pen.y = binding.bottom().max(role.bottom());
}

fn role_lines(pen: &Pen<'_>, grant: &Grant) -> Vec<Phrase> {
    let title = pen.look.title(&grant.role, Ink::Muted);
    let mut rights = rights(pen.look, &grant.rights);
    let shown = if pen.plan.density <= Density::Brief { RULES_MAX } else { 1 };

    let more = rights.len().saturating_sub(shown);
    rights.truncate(shown);
    if more > 0 {
        let more = Ink::Muted.say(format!("+{more}"));
        let last = rights.pop().unwrap_or_default();
        rights.push(last.each(|wording| wording.and(more.clone())));
    }

    if has_second_lines(pen) {
        return [title].into_iter().chain(rights).collect();
    }
    let name = Ink::Strong.say(&*grant.role.name);
    let first = rights.into_iter().next().unwrap_or_default();
    vec![first.each(|wording| name.clone().and(wording)).or(name)]
}
