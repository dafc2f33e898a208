//! Draws the blocks of rows of which the namespaces consist.

use ratatui::layout::Rect;

use podlab_app::picture::bands::{ending, title};
use podlab_app::picture::ink::Ink;
use podlab_picture::band::{Band, Group};
use podlab_picture::lane::NodeState;

use super::folding::Form;
use super::palette::Tint;
use super::pen::Pen;
use super::{claims, marks, quota, requests, rows};

/// Rows whose number does not depend on those around them. Its numbers are indices in the picture.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Block {
    Gap,
    Stray(usize),
    /// A part of a band.
    Of(usize, Part),
    Volumes,
    /// It says that the cluster is empty.
    Nothing,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Part {
    /// The whole band in one row.
    Closed,
    Header(Form),
    /// A line for each quota.
    Quotas,
    Entrances(Form),
    Group(usize, Form),
    SpareClaims(Form),
    SpareConfigs,
    Rest,
    MoreServices,
}

pub(super) fn height(pen: &Pen<'_>, block: Block, forms: &[Vec<Form>]) -> u16 {
    match block {
        Block::Of(_, Part::Closed | Part::Rest) => 1,
        Block::Of(band, Part::Group(index, Form::Shared)) => {
            rows::shared_rows(pen, &pen.picture.bands[band].groups[index])
        }
        _ => {
            let mut scratch = Pen::new(pen.picture, pen.look, pen.plan);
            draw(&mut scratch, block, forms, &mut None);
            scratch.y
        }
    }
}

/// `forms` are those of all groups, by band. `trunk` keeps the row from which the wire of the last
/// Ingress comes down.
pub(super) fn draw(pen: &mut Pen<'_>, block: Block, forms: &[Vec<Form>], trunk: &mut Option<u16>) {
    let picture = pen.picture;
    match block {
        Block::Gap => pen.gap(),
        Block::Stray(index) => requests::draw_stray(pen, &picture.stray_clients[index]),
        Block::Of(band, part) => draw_part(pen, &picture.bands[band], part, &forms[band], trunk),
        Block::Volumes => picture.volumes.iter().for_each(|it| claims::draw_volume(pen, it)),
        Block::Nothing => {
            let is_limited = picture.lanes.iter().any(|lane| lane.state == NodeState::Forbidden);
            let text = if is_limited { "picture-none-listed" } else { "picture-empty" };
            let (words, lanes) = (Ink::Muted.say(pen.look.word(text)), pen.plan.across(pen.y));
            let whole = lanes.union(pen.label(pen.y));
            pen.write_centred(if words.width() <= lanes.width { lanes } else { whole }, words);
            pen.y += 1;
        }
    }
}

fn draw_part(pen: &mut Pen<'_>, band: &Band, part: Part, forms: &[Form], trunk: &mut Option<u16>) {
    let look = pen.look;
    match part {
        Part::Closed => draw_folded(pen, band),
        Part::Header(form) => draw_header(pen, band, form),
        Part::Quotas => band.quotas.iter().for_each(|it| quota::draw_line(pen, it)),
        Part::Entrances(Form::Cards) => {
            for entrance in &band.entrances {
                *trunk = Some(requests::draw_entrance(pen, entrance));
            }
        }
        Part::Entrances(_) => {
            *trunk = None;
            band.entrances.iter().for_each(|entrance| rows::draw_entrance(pen, entrance));
        }
        Part::Group(index, form) => draw_group(pen, band, &band.groups[index], form, *trunk),
        Part::SpareClaims(Form::Cards) => claims::draw_row(pen, &band.spare_claims, &[]),
        Part::SpareClaims(_) => rows::draw_claims(pen, &band.spare_claims),
        Part::SpareConfigs => {
            for id in &band.spare_configs {
                let title = look.title(id, Ink::Muted);
                let unused = Ink::Muted.say(format!("({})", look.word("picture-unused")));
                let row = Rect::new(0, pen.y, pen.plan.width, 1);
                let used = pen.write(row, title.each(|it| it.and(unused.clone())));
                pen.sheet.fills.push((row, Tint::Band));
                pen.place(used, id);
                pen.y += 1;
            }
        }
        Part::Rest => draw_rest(pen, band, forms),
        Part::MoreServices => {
            let more = look.counted("picture-more-services", band.more_services as u64);
            let short = format!("+{} svc", band.more_services);
            pen.line(Ink::Muted.say(more).or(Ink::Muted.say(short)), None);
        }
    }
}

fn draw_group(pen: &mut Pen<'_>, band: &Band, group: &Group, form: Form, trunk: Option<u16>) {
    let routed = group.services.iter().find(|it| !requests::routes_to(band, it).is_empty());
    let trunk = trunk.filter(|_| routed.is_some());
    pen.indent = if trunk.is_some() { requests::TRUNK_INDENT } else { 0 };

    if form == Form::Cards {
        requests::draw_group(pen, band, group, trunk);
    } else {
        if let Some((top, service)) = trunk.zip(routed) {
            requests::draw_branch(pen, band, service, top);
        }
        match form {
            Form::Shared => rows::draw_shared(pen, group),
            _ => rows::draw_group(pen, group, form),
        }
    }
    pen.indent = 0;
}

fn draw_folded(pen: &mut Pen<'_>, band: &Band) {
    let mut all = band.rest.clone();
    band.workloads().for_each(|workload| all.add(&workload.spread));

    let arrow = Ink::Muted.say(pen.look.symbols.pick("▸", ">"));
    let ink = if band.is_system { Ink::Muted } else { Ink::Strong };
    marks::draw_count(pen, arrow.and(ink.say(&*band.id.name)), &all.spread, &band.id);
}

fn draw_header(pen: &mut Pen<'_>, band: &Band, form: Form) {
    let look = pen.look;
    let top = pen.y;
    let name = Ink::Strong.say(&*band.id.name);

    if form != Form::Cards {
        pen.write(pen.plan.across(top), ending(look, band));
        pen.line(Ink::Muted.say(look.symbols.pick("▾", "v")).and(name), Some(&band.id));
        return;
    }

    let first_fill = pen.sheet.fills.len();
    let width = if band.quotas.is_empty() && band.ending.is_none() {
        pen.plan.width
    } else {
        pen.plan.left
    };
    let label = Rect::new(1, top, width.saturating_sub(1), 1);
    let used = pen.write(label, title(look, band));
    pen.place(used, &band.id);

    if band.ending.is_some() {
        pen.write(pen.plan.across(top), ending(look, band));
        pen.y += 1;
    }
    band.quotas.iter().for_each(|quota| quota::draw(pen, quota));
    pen.y = pen.y.max(top + 1);
    pen.sheet
        .fills
        .insert(first_fill, (Rect::new(0, top, pen.plan.width, pen.y - top), Tint::Band));
    if pen.plan.density.has_details() {
        pen.y += 1;
    }
}

fn draw_rest(pen: &mut Pen<'_>, band: &Band, forms: &[Form]) {
    let look = pen.look;
    let mut rest = band.rest.clone();
    let mut is_well = rest.spread.all.is_well();
    for (group, _) in band.groups.iter().zip(forms).filter(|(_, form)| **form == Form::Counted) {
        group.workloads.iter().for_each(|workload| rest.add(&workload.spread));
        // A Service without a workload counts as one.
        rest.workloads += usize::from(group.workloads.is_empty());
        is_well &= group.is_well();
    }

    let arrow = look.symbols.pick("▸", ">");
    let say =
        |text| Ink::Muted.say(format!("{arrow} {}", look.counted(text, rest.workloads as u64)));
    let more = say("picture-more");
    let label =
        if is_well { say("picture-more-well").or(more) } else { more.and(Ink::Busy.say("!")) };
    marks::draw_count(pen, label, &rest.spread, &band.id);
}
