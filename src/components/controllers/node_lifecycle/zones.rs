//! The states of zones. The more nodes of a zone are lost, the slower they get NoExecute taints.
//!
//! Models `handleDisruption` of
//! `pkg/controller/nodelifecycle/node_lifecycle_controller.go`, and `scheduler/rate_limited_queue.go`.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_model::core::Node;
use podlab_model::{Meta, well_known};

/// The time between two nodes: `--node-eviction-rate` 0.1 per second.
const NORMAL: SimDuration = SimDuration::from_secs(10);
/// `--secondary-node-eviction-rate`, 0.01 per second, in a large zone with many lost nodes.
const SECONDARY: SimDuration = SimDuration::from_secs(100);
/// `--large-cluster-size-threshold`.
const LARGE: usize = 50;
/// `--unhealthy-zone-threshold`, in percent.
const UNHEALTHY_PERCENT: usize = 55;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ZoneState {
    #[default]
    Initial,
    /// Few nodes are lost.
    Normal,
    /// Many nodes are lost.
    PartialDisruption,
    /// All nodes are lost.
    FullDisruption,
}

impl ZoneState {
    #[must_use]
    pub fn of(ready: usize, not_ready: usize) -> Self {
        match (ready, not_ready) {
            (0, 1..) => Self::FullDisruption,
            _ if not_ready > 2 && not_ready * 100 >= UNHEALTHY_PERCENT * (ready + not_ready) => {
                Self::PartialDisruption
            }
            _ => Self::Normal,
        }
    }
}

/// A zone with the nodes that wait for a NoExecute taint.
#[derive(Clone, Debug)]
pub struct Zone {
    pub state: ZoneState,
    /// The time between two nodes; `None` when no node may be tainted.
    interval: Option<SimDuration>,
    next_at: SimTime,
    /// With ascending numbers, by which a node's place is found among thousands.
    waiting: VecDeque<(u64, Arc<str>)>,
    numbers: SortedMap<Arc<str>, u64>,
}

impl Default for Zone {
    fn default() -> Self {
        Self {
            state: ZoneState::Initial,
            interval: Some(NORMAL),
            next_at: SimTime::ZERO,
            waiting: VecDeque::new(),
            numbers: SortedMap::new(),
        }
    }
}

/// Whether a node may be tainted now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Turn {
    Now,
    /// After this time, if nothing changes.
    After(SimDuration),
    /// Not in the current state of the zone.
    Never,
}

impl Zone {
    /// Queues a node, unless it is queued already.
    pub fn wait(&mut self, node: &str) {
        if !self.numbers.contains_key(node) {
            let number = self.waiting.back().map_or(0, |(last, _)| last + 1);
            self.numbers.insert(node.into(), number);
            self.waiting.push_back((number, node.into()));
        }
    }

    pub(crate) fn leave(&mut self, node: &str) {
        if let Some(place) = self.place_of(node) {
            self.waiting.remove(place);
            self.numbers.remove(node);
        }
    }

    fn place_of(&self, node: &str) -> Option<usize> {
        let number = self.numbers.get(node)?;
        Some(self.waiting.partition_point(|(other, _)| other < number))
    }

    /// Takes `node` from the queue if it is its turn; `None` if it is not queued.
    pub(crate) fn turn(&mut self, node: &str, now: SimTime) -> Option<Turn> {
        let place = self.place_of(node)? as u64;
        let Some(interval) = self.interval else { return Some(Turn::Never) };
        if place == 0 && now >= self.next_at {
            self.next_at = now + interval;
            self.leave(node);
            return Some(Turn::Now);
        }
        Some(Turn::After(self.next_at.since(now) + interval * place))
    }

    fn set_interval(&mut self, interval: Option<SimDuration>, now: SimTime) {
        if self.interval == interval {
            return;
        }
        // A change of the rate does not give back a used token.
        let spent = self.interval.is_none() || now < self.next_at;
        self.interval = interval;
        self.next_at = match interval {
            Some(interval) if spent => now + interval,
            _ => now,
        };
    }

    fn enter(&mut self, state: ZoneState, size: usize, now: SimTime) {
        self.state = state;
        let interval = match state {
            // Many lost nodes point to a network partition. A large zone slows down, a small one
            // stops; a zone that is lost entirely is evacuated at the normal rate.
            ZoneState::PartialDisruption if size > LARGE => Some(SECONDARY),
            ZoneState::PartialDisruption => None,
            _ => Some(NORMAL),
        };
        self.set_interval(interval, now);
    }
}

/// What has changed for all zones together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Disruption {
    None,
    /// All nodes are lost: existing NoExecute taints are removed, and none is added.
    Begins,
    /// A node is back: all get a new grace period.
    Ends,
}

/// Adds a node to the numbers of ready and not ready nodes of its zone.
pub(crate) fn count_node(
    counts: &mut BTreeMap<String, (usize, usize)>,
    zone: &str,
    is_ready: bool,
) {
    // This runs for each node every few seconds, so the name is copied only for a new zone.
    let (ready, not_ready) = match counts.get_mut(zone) {
        Some(count) => count,
        None => counts.entry(zone.to_owned()).or_default(),
    };
    if is_ready { *ready += 1 } else { *not_ready += 1 }
}

/// Updates the states of all zones from the numbers of ready and not ready nodes. Source:
/// `handleDisruption`.
pub(crate) fn handle_disruption(
    zones: &mut BTreeMap<String, Zone>,
    counts: &BTreeMap<String, (usize, usize)>,
    now: SimTime,
) -> Disruption {
    // A zone whose nodes are all excluded from the counts still has its queue.
    zones.retain(|name, zone| counts.contains_key(name) || !zone.waiting.is_empty());
    for name in counts.keys() {
        zones.entry(name.clone()).or_default();
    }

    let were_all_down = counts.keys().all(|name| zones[name].state == ZoneState::FullDisruption);
    let are_all_down = counts
        .values()
        .all(|&(ready, not_ready)| ZoneState::of(ready, not_ready) == ZoneState::FullDisruption);

    if are_all_down && were_all_down {
        return Disruption::None;
    }
    if are_all_down {
        for zone in zones.values_mut() {
            zone.state = ZoneState::FullDisruption;
            zone.set_interval(None, now);
        }
        return Disruption::Begins;
    }

    for (name, zone) in zones.iter_mut() {
        let Some(&(ready, not_ready)) = counts.get(name) else { continue };
        let state = ZoneState::of(ready, not_ready);
        if were_all_down || zone.state != state {
            zone.enter(state, ready + not_ready, now);
        }
    }
    if were_all_down { Disruption::Ends } else { Disruption::None }
}

/// Region and zone of a node. Source: `component-helpers/node/topology`, `GetZoneKey`.
#[must_use]
pub(crate) fn zone_of(node: &Node) -> String {
    // The deprecated labels win.
    let label =
        |old, new| node.metadata.label(old).or(node.metadata.label(new)).unwrap_or_default();
    let region = label(well_known::BETA_REGION_LABEL, well_known::REGION_LABEL);
    let zone = label(well_known::BETA_ZONE_LABEL, well_known::ZONE_LABEL);
    if region.is_empty() && zone.is_empty() { String::new() } else { format!("{region}:{zone}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn zones(counts: &[(&str, usize, usize)]) -> BTreeMap<String, (usize, usize)> {
        counts.iter().map(|(name, ready, not)| ((*name).to_owned(), (*ready, *not))).collect()
    }

    #[test]
    fn the_state_of_a_zone_depends_on_its_unhealthy_nodes() {
        assert_eq!(ZoneState::of(3, 0), ZoneState::Normal);
        assert_eq!(ZoneState::of(0, 1), ZoneState::FullDisruption);
        assert_eq!(ZoneState::of(1, 2), ZoneState::Normal);
        assert_eq!(ZoneState::of(2, 3), ZoneState::PartialDisruption);
        assert_eq!(ZoneState::of(5, 5), ZoneState::Normal);
        assert_eq!(ZoneState::of(9, 11), ZoneState::PartialDisruption);
    }

    #[test]
    fn the_first_eviction_is_immediate_and_the_next_after_ten_seconds() {
        let at = SimTime::from_secs;
        let mut zone = Zone::default();
        zone.wait("a");
        zone.wait("b");
        zone.wait("a");
        assert_eq!(zone.turn("b", at(100)), Some(Turn::After(SimDuration::from_secs(10))));
        assert_eq!(zone.turn("a", at(100)), Some(Turn::Now));
        assert_eq!(zone.turn("a", at(100)), None);
        assert_eq!(zone.turn("b", at(103)), Some(Turn::After(SimDuration::from_secs(7))));
        assert_eq!(zone.turn("b", at(110)), Some(Turn::Now));
    }

    #[test]
    fn a_disrupted_small_zone_evicts_nothing_and_a_large_one_slowly() {
        let mut known = BTreeMap::new();
        assert_eq!(
            handle_disruption(&mut known, &zones(&[("a", 2, 3), ("b", 40, 60)]), SimTime::ZERO),
            Disruption::None
        );
        assert_eq!(known["a"].interval, None);
        assert_eq!(known["b"].interval, Some(SECONDARY));
    }

    #[test]
    fn no_evictions_when_all_zones_are_disrupted() {
        let mut known = BTreeMap::new();
        handle_disruption(&mut known, &zones(&[("a", 3, 0)]), SimTime::ZERO);
        assert_eq!(
            handle_disruption(&mut known, &zones(&[("a", 0, 3)]), SimTime::ZERO),
            Disruption::Begins
        );
        assert_eq!(known["a"].interval, None);
        assert_eq!(
            handle_disruption(&mut known, &zones(&[("a", 0, 3)]), SimTime::ZERO),
            Disruption::None
        );
        assert_eq!(
            handle_disruption(&mut known, &zones(&[("a", 1, 2)]), SimTime::ZERO),
            Disruption::Ends
        );
        assert_eq!(known["a"].interval, Some(NORMAL));
    }
}
