//! Draws the namespaces one below the other, and decides what folds.

use ratatui::layout::Rect;

use podlab_app::picture::bands::{ending, title};
use podlab_app::picture::ink::Ink;
use podlab_app::topology_item::TopologyItem;
use podlab_model::Kind;
use podlab_picture::band::{Band, Group, Rest};
use podlab_picture::lane::NodeState;

use super::palette::Tint;
use super::pen::Pen;
use super::plan::Density;
use super::{claims, marks, quota, requests};

/// Gives up once the rows have outgrown `window`, unless they are going to scroll.
pub(super) fn draw(pen: &mut Pen<'_>, window: u16) {
    let picture = pen.picture;
    let density = pen.plan.density;
    let limit = if density == Density::Squeezed { u16::MAX / 2 } else { window };
    let top = pen.y;

    for client in &picture.stray_clients {
        requests::draw_stray(pen, client);
    }

    let own = || picture.bands.iter().filter(|band| !band.is_system);
    let main = own().find(|band| band.has_subject).or(own().next());
    let mut was_open = !picture.stray_clients.is_empty();
    for band in &picture.bands {
        let is_main = main.is_some_and(|main| main.id == band.id);
        let is_kept = is_main || band.has_subject || density < Density::Squeezed;
        let is_open = band.has_rows() && is_kept;
        let is_quiet = band.is_system && !band.has_rows() && band.rest.spread.all.is_well();
        if pen.y > limit || is_quiet && !pen.plan.has_system {
            continue;
        }

        if pen.y > top && (is_open || was_open) {
            pen.gap();
        }
        was_open = is_open;
        if is_open {
            let is_alone = own().count() == 1 && &*band.id.name == "default";
            draw_open(
                pen,
                band,
                !is_alone || !band.quotas.is_empty() || band.ending.is_some(),
                limit,
            );
        } else {
            draw_folded(pen, band);
        }
    }

    if !picture.volumes.is_empty() {
        pen.gap();
        picture.volumes.iter().for_each(|volume| claims::draw_volume(pen, volume));
    }

    if own().next().is_none()
        && picture.workloads().next().is_none()
        && picture.stray_clients.is_empty()
    {
        pen.gap();
        let is_limited = picture.lanes.iter().any(|lane| lane.state == NodeState::Forbidden);
        let text = if is_limited { "picture-none-listed" } else { "picture-empty" };
        pen.write_centred(pen.plan.across(pen.y), Ink::Faint.say(pen.look.word(text)));
        pen.y += 1;
    }
}

fn draw_folded(pen: &mut Pen<'_>, band: &Band) {
    let mut all = band.rest.clone();
    band.workloads().for_each(|workload| all.add(&workload.spread));

    let arrow = Ink::Muted.say(pen.look.symbols.pick("▸", ">"));
    let ink = if band.is_system { Ink::Muted } else { Ink::Strong };
    marks::draw_count(pen, arrow.and(ink.say(&*band.id.name)), &all.spread, &band.id);
}

fn draw_open(pen: &mut Pen<'_>, band: &Band, has_header: bool, limit: u16) {
    let has_cards = pen.plan.has_cards;
    if has_header {
        draw_header(pen, band);
    }

    let (groups, rest) = fold(pen, band);
    let is_routed = |group: &&Group| {
        let mut routes = band.entrances.iter().flat_map(|entrance| &entrance.routes);
        routes.any(|route| group.services.iter().any(|service| service.id == route.service))
    };

    let top = pen.y;
    let mut trunk = None;
    for entrance in &band.entrances {
        if has_cards {
            trunk = Some(requests::draw_entrance(pen, entrance));
        } else {
            marks::draw_entrance(pen, entrance);
        }
    }

    for group in groups {
        if pen.y > limit {
            return;
        }
        if !has_cards {
            marks::draw_group(pen, group);
            continue;
        }
        if pen.y > top {
            pen.gap();
        }
        requests::draw_group(pen, band, group, trunk.filter(|_| is_routed(&group)));
    }

    if !band.spare_claims.is_empty() {
        if has_cards && pen.y > top {
            pen.gap();
        }
        claims::draw_spare(pen, &band.spare_claims);
    }
    draw_rest(pen, band, &rest);
}

fn draw_header(pen: &mut Pen<'_>, band: &Band) {
    let look = pen.look;
    let top = pen.y;
    let name = Ink::Strong.say(&*band.id.name);

    if !pen.plan.has_cards {
        pen.write(pen.plan.across(top), ending(look, band));
        pen.line(Ink::Muted.say(look.symbols.pick("▾", "v")).and(name), Some(&band.id));
        band.quotas.iter().for_each(|quota| quota::draw_line(pen, quota));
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

/// The groups that keep their rows, and the count of all others.
fn fold<'b>(pen: &Pen<'_>, band: &'b Band) -> (Vec<&'b Group>, Rest) {
    let is_chosen = match pen.look.chosen {
        Some(TopologyItem::Pod(key)) if key.kind == Kind::Namespace => *key == *band.id,
        Some(TopologyItem::Pod(key)) => key.namespace == band.id.name,
        _ => false,
    };
    let can_fold = |group: &&Group| {
        !group.workloads.is_empty()
            && group.workloads.iter().all(|it| it.mark.is_well() && !it.is_subject)
            && group.services.iter().all(|it| it.is_well() && it.traffic.total() == 0)
    };

    let mut rest = band.rest.clone();
    let (folded, kept): (Vec<&Group>, _) = band.groups.iter().partition(can_fold);
    if pen.plan.density < Density::Folded || is_chosen || folded.len() < 2 {
        return (band.groups.iter().collect(), rest);
    }
    folded
        .iter()
        .flat_map(|group| &group.workloads)
        .for_each(|workload| rest.add(&workload.spread));
    (kept, rest)
}

fn draw_rest(pen: &mut Pen<'_>, band: &Band, rest: &Rest) {
    let look = pen.look;
    let arrow = look.symbols.pick("▸", ">");
    if pen.plan.has_cards && rest.workloads + band.more_services > 0 {
        pen.gap();
    }

    if rest.workloads > 0 {
        let say =
            |text| Ink::Muted.say(format!("{arrow} {}", look.counted(text, rest.workloads as u64)));
        let more = say("picture-more");
        let label =
            if rest.spread.all.is_well() { say("picture-more-well").or(more) } else { more };
        marks::draw_count(pen, label, &rest.spread, &band.id);
    }
    if band.more_services > 0 {
        let more = look.counted("picture-more-services", band.more_services as u64);
        let short = format!("+{} svc", band.more_services);
        pen.line(Ink::Muted.say(more).or(Ink::Muted.say(short)), None);
    }
}
