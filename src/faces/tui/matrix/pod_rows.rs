//! Draws the Pods of the subject where lanes are too narrow for cards: each has a row, with its
//! name and status on the left and its mark in its lane. So does a Pod that has no node.

use podlab_app::picture::ink::Ink;
use podlab_app::picture::workload::room_left;
use podlab_picture::Mark;
use podlab_picture::band::Group;
use podlab_picture::pod::PodCard;

use super::pen::Pen;
use super::{card, marks};
use crate::memory::Density;

const PODS_MAX: u32 = 6;

pub(super) fn are_drawn(pen: &Pen<'_>, group: &Group) -> bool {
    let pods: u32 = group.workloads.iter().map(|workload| workload.spread.all.count).sum();
    let is_few = pods <= PODS_MAX && group.workloads.iter().all(|it| it.has_all_cards());
    group.is_subject && is_few && !pen.plan.has_names() && pen.plan.density < Density::Flat
}

pub(super) fn draw(pen: &mut Pen<'_>, pod: &PodCard) {
    let (look, y) = (pen.look, pen.y);
    let name = pen.pod_name(pod, Ink::Strong);
    let status = card::followed_by(&name, look.pod_status(pod, Ink::of(pod.mark)));
    // Without a Service, the address is the only way to a Pod.
    let address = pod.ip.as_ref().filter(|_| pod.mark == Mark::Ready && card::lacks_service(pen));
    let status = match address {
        Some(address) => card::followed_by(&name, Ink::Muted.say(address)).or(status),
        None => status,
    };
    let area = pen.card(pen.label(y), card::tint(pen, pod), vec![status.or(name)]);
    pen.place(area, &pod.id);
    pen.y += 1;

    if let Some(lane) = pod.lane {
        marks::write_cell(pen, pen.mark_cell(lane, y), look.mark(pod.mark));
    }
    match &pod.refusals[..] {
        // A reason that all lanes share has the room of all.
        [first, rest @ ..]
            if !pen.plan.has_names() && rest.iter().all(|it| it.why == first.why) =>
        {
            pen.write(pen.plan.across(y), look.broken(look.misfit(&first.why)));
        }
        refusals => {
            for refusal in refusals {
                let mut reason = look.broken(look.misfit(&refusal.why));
                let lane = &pen.picture.lanes[refusal.lane];
                if let Some(amount) = room_left(lane, &refusal.why).filter(|_| pen.plan.has_names())
                {
                    let left = look.with("picture-left", &[("amount", &amount)]);
                    let both = format!("{}, {left}", look.misfit(&refusal.why));
                    let broken = |words| look.mark(Mark::Broken).and(Ink::Bad.say(words));
                    reason = broken(both).or(broken(left)).or(reason);
                }
                let reason = reason.or(look.mark(Mark::Broken));
                marks::write_cell(pen, pen.mark_cell(refusal.lane, y), reason);
            }
        }
    }
}
