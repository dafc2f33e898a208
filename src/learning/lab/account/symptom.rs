//! Whether a failure has had its direct effect.

use podlab_scenario::failure::Symptom;

use super::share::Share;
use crate::recording::{Ailment, Fact};

pub(super) fn has_appeared(symptom: Symptom, share: &Share<'_>) -> bool {
    let has_fact = |is_it: fn(&Fact) -> bool| share.lines.iter().any(|line| is_it(&line.fact));
    let has_spell =
        |ailments: &[Ailment]| share.spells.iter().any(|spell| ailments.contains(&spell.ailment));

    match symptom {
        Symptom::Pending => has_fact(|fact| matches!(fact, Fact::Unschedulable { .. })),
        Symptom::Refused => has_fact(|fact| matches!(fact, Fact::NotCreated { .. })),
        Symptom::PullError => has_fact(|fact| {
            matches!(
                fact,
                Fact::PullFailed { .. } | Fact::PullBackOff {} | Fact::CannotStart { .. }
            )
        }),
        Symptom::Crash => {
            has_fact(|fact| matches!(fact, Fact::Crashed { .. } | Fact::Struck { .. }))
        }
        Symptom::OutOfMemory => has_fact(|fact| matches!(fact, Fact::OutOfMemory { .. })),
        Symptom::ProbeFailure => has_fact(|fact| matches!(fact, Fact::ProbeFailed { .. })),
        Symptom::Sigkill => has_fact(|fact| matches!(fact, Fact::Killed { .. })),
        Symptom::Stop => !share.stops.is_empty() || has_spell(&[Ailment::FewReplicas]),
        Symptom::NotReady => has_fact(|fact| *fact == Fact::NotReady {}),
        Symptom::StartError => has_fact(|fact| matches!(fact, Fact::CannotStart { .. })),
        Symptom::Rollout => has_spell(&[Ailment::RollingOut]),
        Symptom::Eviction => {
            has_fact(|fact| matches!(fact, Fact::Evicted {} | Fact::BudgetBlocks { .. }))
        }
        Symptom::Outage => has_spell(&[Ailment::Unreachable, Ailment::NoReadyPod, Ailment::Losing]),
        Symptom::Slow => {
            has_spell(&[Ailment::Slow, Ailment::Losing, Ailment::Stuck, Ailment::RollingOut])
        }
        Symptom::NoMetrics => has_fact(|fact| *fact == Fact::NoMetrics {}),
        Symptom::VolumeFull => has_spell(&[Ailment::Full]) || share.act.has_check_failed,
        Symptom::VolumeRemoved => {
            has_fact(|fact| {
                matches!(
                    fact,
                    Fact::EmptyDirGone { .. } | Fact::VolumeDeleted {} | Fact::VolumeRetained {}
                )
            }) || share.act.has_check_failed
        }
        Symptom::NodeOut => has_spell(&[Ailment::MachineOut]),
        Symptom::NoLeader => has_spell(&[Ailment::NoLeader]),
        Symptom::NoWrites => has_spell(&[Ailment::ReadOnly]),
        Symptom::Injected => share.act.done_at.is_some(),
    }
}
