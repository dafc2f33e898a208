//! What the picture says about nodes.

use podlab_picture::Picture;
use podlab_picture::lane::{Lane, NodeState, Power};
use podlab_picture::placement::Misfit;

use super::ink::Ink;
use super::look::Look;
use super::phrase::Phrase;

pub fn is_dead(lane: &Lane) -> bool {
    lane.nodes.well == 0 || lane.nodes.count == 1 && lane.power != Power::On
}

pub fn state(look: &Look<'_>, lane: &Lane) -> Option<Phrase> {
    if lane.nodes.count > 1 {
        let ink = if lane.nodes.is_well() { Ink::Muted } else { Ink::Bad };
        return Some(ink.say(format!("{}/{}", lane.nodes.well, lane.nodes.count)));
    }
    Some(match &lane.state {
        NodeState::Ready => return None,
        NodeState::Cordoned => Ink::Busy.say(look.word("picture-cordoned")),
        NodeState::Pressure(condition) => Ink::Busy.say(condition),
        NodeState::NotReady => Ink::Bad.say("NotReady"),
        NodeState::Unregistered => Ink::Busy.say(look.word("topology-no-node")),
        NodeState::Forbidden => Ink::Muted.say(look.word("users-forbidden")),
    })
}

pub fn power(look: &Look<'_>, power: Power) -> Option<Phrase> {
    match power {
        Power::On => None,
        Power::Off => {
            Some(Ink::Bad.say(look.word("topology-off")).or(Ink::Bad.say(look.word("picture-off"))))
        }
        Power::CutOff => Some(Ink::Bad.say(look.word("topology-cut-off"))),
    }
}

/// `taint gpu=true:NoSchedule`, down to `taint gpu`.
pub fn taint_note(look: &Look<'_>, taint: &str) -> Phrase {
    let with = |text: &str| Ink::Muted.say(look.word("picture-taint")).and(Ink::Busy.say(text));
    let short = taint.rsplit('/').next().unwrap_or(taint);
    with(taint).or(with(short.split(':').next().unwrap_or(short))).or(with(taint_key(taint)))
}

/// Without its prefix.
pub fn taint_key(taint: &str) -> &str {
    let short = taint.rsplit('/').next().unwrap_or(taint);
    short.split([':', '=']).next().unwrap_or(short)
}

/// Whether memory, and not CPU, is what the picture's meters and requests are about.
pub fn is_about_memory(picture: &Picture) -> bool {
    let lacks = |misfit| picture.pods().flat_map(|pod| &pod.refusals).any(|it| it.why == misfit);
    let is_pressed = |lane: &Lane| lane.state == NodeState::Pressure("MemoryPressure".to_owned());

    // Otherwise it is what the Pods may take more of. That changes only with their manifests.
    let Some(lane) = picture.lanes.first() else { return false };
    let cpu: i128 = picture.pods().map(|pod| i128::from(pod.cpu_request)).sum();
    let memory = picture.pods().map(|pod| i128::from(pod.memory_request.max(pod.memory_limit)));
    let is_likelier = memory.sum::<i128>().saturating_mul(lane.cpu.allocatable.into())
        > cpu.saturating_mul(lane.memory.allocatable.into());
    // With CPU to spare, a memory limit is the only thing that a Pod can run into.
    let is_likelier = is_likelier
        || picture.pods().any(|pod| pod.memory_limit > 0)
            && picture.lanes.iter().all(|lane| lane.cpu.requested < lane.cpu.allocatable / 4);
    !lacks(Misfit::NoCpu)
        && (lacks(Misfit::NoMemory) || picture.lanes.iter().any(is_pressed) || is_likelier)
}

/// A name such as `a` does not say what it is.
pub fn zone_name(look: &Look<'_>, zone: &str) -> String {
    if zone.contains('-') {
        zone.to_owned()
    } else {
        look.with("picture-zone-named", &[("name", zone)])
    }
}
