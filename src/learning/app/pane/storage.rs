//! The way from a Pod to its disks, and what is wrong on it.

use podlab_explain::volume_chain::{ChainStart, Stage, VolumeChain, chain_starts};
use podlab_explain::volume_problem::{Successor, VolumeProblem};
use podlab_model::Kind;

use crate::context::Context;
use crate::symbols::Meaning;
use crate::text;

pub fn starts(context: &Context<'_>) -> Vec<ChainStart> {
    let [pods, claims, volumes] = [Kind::Pod, Kind::PersistentVolumeClaim, Kind::PersistentVolume]
        .map(|kind| context.objects(kind));
    chain_starts(pods, claims, volumes)
}

pub fn chain<'a>(context: &Context<'a>, start: &'a ChainStart) -> Option<VolumeChain<'a>> {
    Some(VolumeChain::new(start, context.cluster()?, context.objects(Kind::Node)))
}

pub fn caption(context: &Context<'_>, stage: Stage) -> String {
    context.text(match stage {
        Stage::Pod => "storage-pod",
        Stage::Claim => "storage-claim",
        Stage::Volume => "storage-volume",
        Stage::Disk => "storage-disk",
        Stage::Node => "storage-node",
    })
}

pub fn meaning(problem: &VolumeProblem) -> Meaning {
    if problem.is_progress() { Meaning::Busy } else { Meaning::Bad }
}

pub fn sentence(context: &Context<'_>, problem: &VolumeProblem) -> String {
    // Each of these texts has at most one value.
    let (id, name): (&str, &str) = match problem {
        VolumeProblem::Unscheduled => ("storage-unscheduled", ""),
        VolumeProblem::ClaimMissing => ("storage-claim-missing", ""),
        VolumeProblem::ClaimTerminating => ("storage-claim-terminating", ""),
        VolumeProblem::NoVolume => ("storage-no-volume", ""),
        VolumeProblem::ClassMissing(class) => ("storage-class-missing", class),
        VolumeProblem::AwaitsConsumer => ("storage-awaits-consumer", ""),
        VolumeProblem::Provisioning(driver) => ("storage-provisioning", driver),
        VolumeProblem::Resizing => ("storage-resizing", ""),
        VolumeProblem::Released => ("storage-released", ""),
        VolumeProblem::Removed(removed) => {
            let values = [
                ("name", removed.name.into()),
                ("since", removed.since.into()),
                ("successor", successor_text(context, &removed.successor).into()),
            ];
            return context.locale.with("storage-removed", &values);
        }
        VolumeProblem::DriverMissing(driver) => ("storage-driver-missing", driver),
        VolumeProblem::DiskMissing => ("storage-disk-missing", ""),
        VolumeProblem::Full => ("storage-full", ""),
        VolumeProblem::Pinned(nodes) if nodes.is_empty() => ("storage-unreachable", ""),
        VolumeProblem::Pinned(nodes) => {
            ("storage-pinned", &text::cut(&nodes.join(", "), 60, "..."))
        }
        VolumeProblem::OtherZone(zone) => ("storage-other-zone", zone),
        VolumeProblem::HeldBy(node) => ("storage-held", node),
        VolumeProblem::HeldByUnhealthy(node) => ("storage-held-by-unhealthy", node),
        VolumeProblem::Attaching => ("storage-attaching", ""),
        VolumeProblem::Mounting => ("storage-mounting", ""),
    };
    context.locale.with(id, &[("name", name.into())])
}

/// What to use instead of a type of volume that Kubernetes has removed.
fn successor_text(context: &Context<'_>, successor: &Successor) -> String {
    match *successor {
        Successor::CsiDriver(driver) => {
            context.locale.with("storage-use-driver", &[("name", driver.into())])
        }
        Successor::InitContainer => context.text("storage-use-init-container"),
        Successor::OtherStorage => context.text("storage-use-other"),
    }
}
