//! Decides whether an act is over, and how it has ended.
//!
//! Silence proves nothing in Kubernetes: after a node has died, nothing happens for five minutes. So
//! an account waits for every timer that it knows to be running, and then asks *why* whether what is
//! still unwell is on its way.

use podlab_engine::{SimDuration, SimTime};
use podlab_explain::diagnosis::Message;

use super::attribution::Spell;
use super::share::Share;
use crate::recorder::Finding;
use crate::recording::{Ailment, Fact, LaneId, Period};

/// All has to be well for this long, unless the failure says otherwise.
pub(crate) const CALM: SimDuration = SimDuration::from_secs(10);
/// The same once a container has crashed, which may well happen again. A liveness probe with the
/// default settings takes 30 s to fail.
const CALM_AFTER_CRASH: SimDuration = SimDuration::from_secs(45);
/// A run goes on for this long after the last act, and nothing is called lasting any sooner.
pub(crate) const PATIENCE: SimDuration = podlab_scenario::experiment::AFTERMATH;
const SILENCE: SimDuration = SimDuration::from_secs(45);
/// What *why* calls on its way gets this long after the last news. Source: the default of a
/// Deployment's `progressDeadlineSeconds`.
const PROGRESS_MAX: SimDuration = SimDuration::from_secs(600);
/// A command that never ends, such as a loop, is not waited for any longer.
pub(crate) const COMMAND_TIME_MAX: SimDuration = SimDuration::from_secs(15 * 60);
/// No wait is sat through for longer.
const WAIT_MAX: SimDuration = SimDuration::from_secs(2 * 3_600);
const RESTART_TIME: SimDuration = SimDuration::from_secs(5);
/// After so many crashes, neither the next stop nor the next start is waited for.
const LOOP_CRASHES: usize = 3;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ending {
    /// All has been well since this long after the failure.
    Recovered { after: SimDuration },
    /// Nothing is under way that would mend it. With what *why* says, from symptom to cause.
    Lasts { findings: Vec<Message> },
    /// The recording has ended first. With what is being waited for.
    Open { findings: Vec<Message> },
}

pub(super) struct Course {
    /// Or else what is being waited for.
    pub(super) ending: Result<Ending, Fact>,
    pub(super) period: Period,
    pub(super) lull: SimDuration,
    /// Whether the recording has ended while a timer of Kubernetes could still change the result.
    pub(super) is_cut_short: bool,
}

/// What is known beyond the recording.
pub(crate) struct Inquiry<'a> {
    pub(crate) why: &'a mut dyn FnMut(LaneId) -> Option<Finding>,
    /// Whether nothing more will be recorded, so that there is no point in waiting.
    pub(crate) is_final: bool,
}

impl Course {
    /// `spells` are those that have to end, and `news_at` is the time of the last line that repeats
    /// no other.
    pub(super) fn of(
        share: &Share<'_>,
        spells: &[Spell],
        news_at: SimTime,
        inquiry: &mut Inquiry<'_>,
    ) -> Self {
        let (act, now) = (share.act, share.recording.until);
        let well_since = spells.iter().map(|it| it.period.to).fold(act.at, SimTime::max);
        let is_well = well_since != SimTime::MAX;
        let (lull, silence) = (longest_lull(act.at, spells), now.since(news_at));

        let crashes = Vec::from_iter(
            share.lines.iter().filter(|it| it.fact.is_crash() && it.at >= act.last_at()),
        );
        let may_crash_again =
            crashes.iter().any(|it| share.recording[it.lane].last().state.pod().is_some());
        let is_looping = may_crash_again && crashes.len() >= LOOP_CRASHES;
        let timeouts = share
            .recording
            .clients
            .iter()
            .map(|client| client.patience + SimDuration::from_secs(2));
        let mut calm = timeouts.fold(act.calm.max(CALM), SimDuration::max);
        if may_crash_again {
            calm = calm.max(CALM_AFTER_CRASH).max(lull + CALM);
        }

        let calm_at = if is_well {
            (well_since + calm).max(news_at + CALM).max(act.done_at.unwrap_or(act.at))
        } else {
            SimTime::MAX
        };
        let is_cut_in_calm = inquiry.is_final && is_well && !(may_crash_again && crashes.len() > 1);
        let stuck_until = share.with(Ailment::Stuck).map(|it| it.period.to).max();
        let has_just_restarted =
            stuck_until.is_some_and(|end| end <= now && now < end + RESTART_TIME);
        // A machine that is back gives its Pods a new chance, for which a controller may have to wait.
        let returns = share.with(Ailment::MachineOut).filter(|it| !it.lasts());
        let last_chance = returns.map(|it| it.period.to).fold(act.at, SimTime::max);
        let is_overdue = now.since(last_chance) >= PATIENCE && silence >= SILENCE;
        let wait = known_wait(share, is_well, is_looping, inquiry.is_final);
        let is_cut_short = inquiry.is_final && wait.is_some() && !act.awaits_repair;
        let ending = match wait {
            Some(wait) if inquiry.is_final || silence >= WAIT_MAX && !act.awaits_repair => {
                Ok(Ending::Open { findings: vec![wait.into()] })
            }
            Some(wait) => Err(wait),
            None if now >= calm_at || is_cut_in_calm => {
                let end = spells.iter().map(|it| share.end_of(it)).fold(act.at, SimTime::max);
                Ok(Ending::Recovered { after: end.since(act.at) })
            }
            None if is_well && silence < PROGRESS_MAX + calm && !inquiry.is_final => {
                Err(Fact::WaitsForMore {})
            }
            None if !is_overdue && !inquiry.is_final => Err(Fact::WaitsForRecovery {}),
            // Just after a restart, only the last losses are left of a crash loop.
            None if has_just_restarted && silence < PROGRESS_MAX && !inquiry.is_final => {
                Err(Fact::WaitsForRecovery {})
            }
            None => conclude(spells, is_overdue, is_looping, silence, inquiry),
        };

        let end =
            if matches!(ending, Ok(Ending::Recovered { .. })) { calm_at } else { SimTime::MAX };
        Self {
            ending,
            period: Period { from: act.at, to: end }.within(share.recording.period()),
            lull,
            is_cut_short,
        }
    }
}

/// A wait that ends by itself, and whose end may change everything.
fn known_wait(share: &Share<'_>, is_well: bool, is_looping: bool, is_final: bool) -> Option<Fact> {
    let matters = |wait: &&Fact| match wait {
        Fact::WaitsForNode { .. } | Fact::WaitsForDisk {} => !is_well,
        Fact::WaitsForExit { .. } => !is_looping,
        _ => true,
    };
    if let Some(wait) = share.waits.iter().map(|line| &line.fact).find(matters) {
        return Some(wait.clone());
    }

    let act = share.act;
    if act.done_at.is_none() && share.recording.until < act.at + COMMAND_TIME_MAX && !is_final {
        Some(Fact::WaitsForCommands {})
    } else if act.awaits_repair {
        Some(Fact::WaitsForRepair {})
    } else {
        None
    }
}

/// Asks *why* whether what is unwell is on its way.
fn conclude(
    spells: &[Spell],
    is_overdue: bool,
    is_looping: bool,
    silence: SimDuration,
    inquiry: &mut Inquiry<'_>,
) -> Result<Ending, Fact> {
    let with = |ailment| spells.iter().filter(move |it| it.lasts() && it.ailment == ailment);
    let found = Ailment::ALL.into_iter().flat_map(with).find_map(|spell| (inquiry.why)(spell.lane));
    let is_progressing = !is_looping && found.as_ref().is_some_and(|it| it.is_progressing);
    let findings =
        found.map_or_else(Vec::new, |it| it.messages.into_iter().chain(it.root).collect());

    if is_progressing && silence < PROGRESS_MAX && !inquiry.is_final {
        // A rollout or a pull may simply be slow.
        Err(Fact::WaitsForRecovery {})
    } else if is_progressing || !is_overdue {
        Ok(Ending::Open { findings })
    } else {
        Ok(Ending::Lasts { findings })
    }
}

/// The longest time without any spell before the last one.
fn longest_lull(from: SimTime, spells: &[Spell]) -> SimDuration {
    let (mut lull, mut well_since) = (SimDuration::ZERO, from);
    for spell in spells {
        lull = lull.max(spell.period.from.since(well_since));
        well_since = well_since.max(spell.period.to);
    }
    lull
}
