//! What the picture says about the control plane.

use std::sync::Arc;

use podlab_picture::Mark;
use podlab_picture::control_plane::{Ailment, ControlPlane, Duty, Machine, PARTS};
use podlab_session::ComponentName;

use super::ink::Ink;
use super::look::Look;
use super::phrase::Phrase;
use super::spot::Spot;
use crate::topology_item::TopologyItem;

pub fn is_chosen(look: &Look<'_>, plane: &ControlPlane) -> bool {
    match look.chosen {
        Some(TopologyItem::Component { .. }) => true,
        Some(TopologyItem::Node(name)) => plane.machines.iter().any(|it| it.name == *name),
        _ => false,
    }
}

pub fn part_name(look: &Look<'_>, part: ComponentName) -> String {
    match part {
        ComponentName::KubeApiserver => "API server".to_owned(),
        ComponentName::KubeControllerManager => look.word("picture-controllers"),
        ComponentName::KubeScheduler => look.word("picture-scheduler"),
        other => other.as_str().to_owned(),
    }
}

pub fn machine_spot(machine: &Machine) -> Spot {
    Spot::Item(TopologyItem::Node(Arc::clone(&machine.name)))
}

/// How many of a part work, in its wordings, and what that means.
pub fn summary(
    look: &Look<'_>,
    plane: &ControlPlane,
    part: ComponentName,
) -> (Vec<Phrase>, Option<Phrase>) {
    let of = |ink: Ink, some: usize, all: usize| match all {
        1 => Vec::new(),
        _ => {
            let long =
                look.locale.with("picture-of", &[("some", some.into()), ("all", all.into())]);
            vec![ink.say(long), ink.say(format!("{some}/{all}"))]
        }
    };
    let both = |ink: Ink, long, short| Some(ink.say(look.word(long)).or(ink.say(look.word(short))));

    let quorum = plane.quorum;
    match part {
        ComponentName::KubeApiserver => {
            let is_broken = |it: Option<Ailment>| it.is_some_and(|it| it.mark() == Mark::Broken);
            let states = plane.duties(part).zip(plane.ailments(part));
            let serving = states.filter(|it| it.0 == Duty::Serves && !is_broken(it.1)).count();
            (of(Ink::Muted, serving, plane.machines.len()), None)
        }
        ComponentName::Etcd => {
            let (ink, note) = if !quorum.holds() {
                (Ink::Bad, Some(Ink::Alarm.say(look.word("picture-no-quorum"))))
            } else if quorum.voters == 1 {
                (Ink::Muted, None)
            } else if quorum.connected == quorum.needed {
                (Ink::Busy, both(Ink::Busy, "picture-quorum-bare", "picture-none-spare"))
            } else {
                (Ink::Muted, Some(Ink::Muted.say(look.word("picture-quorum"))))
            };
            (of(ink, quorum.connected, quorum.voters), note)
        }
        _ if plane.works(part) => (Vec::new(), None),
        _ => (Vec::new(), both(Ink::Busy, "picture-nobody-works", "picture-idle")),
    }
}

pub fn duty_text(duty: Duty) -> &'static str {
    match duty {
        Duty::Serves => "picture-duty-serves",
        Duty::TakenOut => "picture-duty-out",
        Duty::Leader => "picture-duty-leader",
        Duty::Follower => "picture-duty-follower",
        Duty::Leaderless => "picture-duty-leaderless",
        Duty::HoldsLease => "picture-duty-lease",
        Duty::StaleLease { .. } => "picture-duty-stale",
        Duty::Removed => "picture-duty-removed",
        Duty::StandsBy => "picture-duty-standby",
        Duty::Down => "picture-duty-down",
    }
}

pub fn ailment_text(ailment: Ailment) -> &'static str {
    match ailment {
        Ailment::NoEtcd => "picture-ailment-etcd",
        Ailment::ExpiredCertificate => "picture-ailment-expired",
        Ailment::Overloaded => "picture-ailment-overloaded",
        Ailment::SlowDisk => "picture-ailment-slow",
        Ailment::NearlyFull => "picture-ailment-full",
        Ailment::NoSpace => "picture-ailment-nospace",
        Ailment::Unnamed => "picture-ailment-unnamed",
    }
}

/// What is wrong with a master that has power and a network.
#[must_use]
pub fn trouble(look: &Look<'_>, plane: &ControlPlane, machine: &Machine) -> Option<Phrase> {
    let degraded = look.word("dashboard-state-degraded");
    let mut parts = PARTS.into_iter().zip(machine.parts);
    if let Some((part, _)) = parts.find(|(_, duty)| *duty == Duty::Down) {
        let stopped = look.with("dashboard-state-stopped", &[("part", &part_name(look, part))]);
        return Some(Ink::Bad.say(stopped).or(Ink::Bad.say(degraded)));
    }
    if !plane.quorum.holds() {
        let alone = Ink::Busy.say(look.word("dashboard-state-alone"));
        return Some(Ink::Busy.say(look.word("picture-no-quorum")).or(alone));
    }

    let ailment = machine.ailments.into_iter().flatten().next()?;
    Some(Ink::Busy.say(look.word(ailment_text(ailment))).or(Ink::Busy.say(degraded)))
}

/// The names of the components that a master leads.
#[must_use]
pub fn led_parts(look: &Look<'_>, machine: &Machine) -> Vec<String> {
    let parts = PARTS.into_iter().zip(machine.parts);
    let led = parts.filter(|(_, duty)| matches!(duty, Duty::Leader | Duty::HoldsLease));
    led.map(|(part, _)| part_name(look, part)).collect()
}
