//! How long a container needs to stop, which decides what fits into its grace period.

use podlab_cluster::Cluster;
use podlab_engine::{CauseId, SimDuration};
use podlab_machine::cri::SignalOutcome;

use super::need::Need;
use super::site::Site;

/// As long as the hook of the built-in protections sleeps.
pub(super) const HOOK_SECONDS: u64 = 10;
/// A cleanup that takes longer is taken for one that never ends.
const CLEANUP_SECONDS_MAX: u64 = 300;

#[derive(Clone, Copy)]
pub(super) struct Stopping {
    pub(super) grace_seconds: u64,
    /// For the sleep of its hook, and from the signal to the exit. A container that never exits
    /// needs no time, since no grace period would be enough.
    pub(super) needed_seconds: u64,
}

impl Stopping {
    pub(super) fn of(cluster: &Cluster, site: &Site) -> Result<Self, Need> {
        let grace = site.pod()?.spec.termination_grace_period_seconds.ok_or(Need::Pod)?;
        Ok(Self {
            grace_seconds: grace.unsigned_abs(),
            needed_seconds: hook_seconds(site)? + cleanup_seconds(cluster, site)?,
        })
    }

    pub(super) fn has_room_for_hook(self) -> bool {
        self.needed_seconds + HOOK_SECONDS < self.grace_seconds
    }

    /// A round figure with room for these seconds besides.
    pub(super) fn grace_with(self, seconds: u64) -> u64 {
        (self.needed_seconds + seconds + 5).next_multiple_of(10)
    }
}

/// Whether the hook has the action `sleep` or the command, the number follows that word.
fn hook_seconds(site: &Site) -> Result<u64, Need> {
    let lifecycle = site.container()?.lifecycle.as_ref();
    let hook = serde_json::json!(lifecycle.and_then(|it| it.pre_stop.as_ref())).to_string();
    let Some((_, rest)) = hook.split_once("sleep") else { return Ok(0) };
    let mut numbers = rest.split(|it: char| !it.is_ascii_digit());
    Ok(numbers.find_map(|it| it.parse::<u32>().ok()).map_or(0, u64::from))
}

/// Sends the signal in a copy of the machine.
fn cleanup_seconds(cluster: &Cluster, site: &Site) -> Result<u64, Need> {
    let (now, running) = (cluster.now(), site.running(cluster)?);
    let mut machine = cluster.node(site.node()?).ok_or(Need::Node)?.machine.clone();
    machine.signal(now, running.id, running.stop_signal(), CauseId::NONE).map_err(|_| Need::Pod)?;

    for seconds in 0..=CLEANUP_SECONDS_MAX {
        machine.advance(now + SimDuration::from_secs(seconds));
        let container = machine.container(running.id).ok_or(Need::Pod)?;
        if let Some(exit) = &container.exit {
            return Ok(exit.at.since(now).as_secs());
        }

        let is_handled = container.signal_records.iter().any(|it| {
            matches!(it.outcome, SignalOutcome::Handled | SignalOutcome::WaitsForCommand { .. })
        });
        if !is_handled {
            break;
        }
    }
    Ok(0)
}
