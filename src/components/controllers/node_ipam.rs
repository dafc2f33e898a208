//! The node IPAM controller: allocates a range of Pod addresses to every node.
//!
//! Models `pkg/controller/nodeipam/ipam/range_allocator.go` and `cidrset/cidr_set.go`, for one IPv4
//! range.

use std::net::Ipv4Addr;
use std::sync::Arc;

use serde_json::json;

use podlab_client::{
    Body, Caches, Call, Controller, Ctx, Delta, Enqueue, EventType, Outcome, PatchType, Plan,
    Reason, Recorder, Verb, Verdict,
};
use podlab_engine::{SortedMap, SortedSet};
use podlab_model::core::Node;
use podlab_model::{Kind, Meta, Object, ObjectKey};

use super::options::Options;

#[derive(Clone, Debug)]
pub(crate) struct NodeIpamController {
    cidrs: CidrSet,
    /// Ranges of nodes whose patch is not confirmed.
    pending: SortedMap<Arc<str>, u32>,
}

impl NodeIpamController {
    #[must_use]
    pub(crate) fn new(options: &Options) -> Self {
        Self {
            cidrs: CidrSet::new(options.cluster_cidr, options.node_mask),
            pending: SortedMap::new(),
        }
    }
}

/// The Pod ranges of nodes: equal parts of the cluster's range.
#[derive(Clone, Debug)]
pub struct CidrSet {
    base: u32,
    mask: u8,
    count: u32,
    taken: SortedSet<u32>,
    next: u32,
}

impl CidrSet {
    /// The ranges with prefix length `mask` in `cluster`.
    #[must_use]
    pub fn new(cluster: (Ipv4Addr, u8), mask: u8) -> Self {
        let (base, cluster_mask) = cluster;
        let bits = u32::from(mask.saturating_sub(cluster_mask)).min(31);
        Self {
            base: base.to_bits(),
            mask: mask.clamp(1, 32),
            count: 1 << bits,
            taken: SortedSet::new(),
            next: 0,
        }
    }

    /// Allocates the next free range; `None` when all are taken.
    pub fn allocate_next(&mut self) -> Option<u32> {
        // The search goes on after the last allocation, so a range that was just freed is not
        // reused at once.
        let candidates = (0..self.count).map(|step| (self.next + step) % self.count);
        let free = candidates.into_iter().find(|index| !self.taken.contains(index))?;
        self.taken.insert(free);
        self.next = (free + 1) % self.count;
        Some(free)
    }

    /// Marks the range of an existing node as used.
    pub(crate) fn occupy(&mut self, cidr: &str) {
        self.taken.extend(self.index(cidr));
    }

    /// Frees a range.
    pub fn release(&mut self, cidr: &str) {
        if let Some(index) = self.index(cidr) {
            self.taken.remove(&index);
        }
    }

    /// `10.244.3.0/24`.
    #[must_use]
    pub fn cidr(&self, index: u32) -> String {
        format!("{}/{}", Ipv4Addr::from_bits(self.base + (index << (32 - self.mask))), self.mask)
    }

    fn index(&self, cidr: &str) -> Option<u32> {
        let (address, _) = cidr.split_once('/')?;
        let offset = address.parse::<Ipv4Addr>().ok()?.to_bits().checked_sub(self.base)?;
        Some(offset >> (32 - self.mask)).filter(|index| *index < self.count)
    }
}

fn range_of(node: &Node) -> Option<&str> {
    node.spec.as_ref()?.pod_cidr.as_deref().filter(|cidr| !cidr.is_empty())
}

impl Controller for NodeIpamController {
    fn name(&self) -> &'static str {
        "node-ipam-controller"
    }

    fn account(&self) -> &'static str {
        "node-controller"
    }

    fn event_source(&self) -> &'static str {
        "cidrAllocator"
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::Node]
    }

    fn on_change(&mut self, delta: &Delta, _: &Caches, enqueue: &mut Enqueue) {
        let Some(node) = delta.object().get::<Node>() else { return };
        if delta.is_removal() {
            if let Some(cidr) = range_of(node) {
                self.cidrs.release(cidr);
            }
            return;
        }

        // The allocations are stored only in the nodes, from which a new leader learns them.
        match range_of(node) {
            Some(cidr) => self.cidrs.occupy(cidr),
            None if !node.metadata.is_terminating() => enqueue.add(delta.object().key()),
            None => {}
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let node = caches.get::<Node>("", &key.name).filter(|node| range_of(node).is_none());
        let Some(node) = node else { return Plan::none() };
        if self.pending.contains_key(&key.name) {
            return Plan::none();
        }

        // The range is reserved before the patch is sent, so parallel syncs get different ones.
        let Some(index) = self.cidrs.allocate_next() else {
            let text = format!("Node {} status is now: CIDRNotAvailable", key.name);
            let object = Object::from(Arc::clone(node));
            recorder.event(ctx, &object, EventType::Normal, "CIDRNotAvailable", text);
            return Plan::failed();
        };

        self.pending.insert(Arc::clone(&key.name), index);
        let cidr = self.cidrs.cidr(index);
        let body = Body::Patch(
            PatchType::Strategic,
            json!({"spec": {"podCIDR": cidr, "podCIDRs": [cidr]}}),
        );
        Plan::call(ctx.request(Verb::Patch, Kind::Node, "").named(key.name.clone()).body(body))
    }

    fn on_outcome(
        &mut self,
        key: &ObjectKey,
        _: &Call,
        outcome: &Outcome,
        _: &mut Recorder,
        _: &mut Ctx<'_>,
    ) -> Verdict {
        let pending = self.pending.remove(&key.name);
        let Err(status) = outcome else { return Verdict::Continue };

        // The retry allocates again, so the reserved range would leak.
        if let Some(index) = pending {
            let cidr = self.cidrs.cidr(index);
            self.cidrs.release(&cidr);
        }
        if status.is(Reason::NotFound) { Verdict::Drop } else { Verdict::Retry }
    }

    fn workers(&self) -> usize {
        30
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pod_cidrs_are_assigned_in_turn_and_reused() {
        let mut cidrs = CidrSet::new((Ipv4Addr::new(10, 244, 0, 0), 22), 24);
        cidrs.occupy("10.244.1.0/24");
        let taken: Vec<_> = std::iter::from_fn(|| cidrs.allocate_next()).map(cidr_of).collect();
        assert_eq!(taken, ["10.244.0.0/24", "10.244.2.0/24", "10.244.3.0/24"]);
        cidrs.release("10.244.2.0/24");
        assert_eq!(cidrs.allocate_next(), Some(2));
    }

    fn cidr_of(index: u32) -> String {
        CidrSet::new((Ipv4Addr::new(10, 244, 0, 0), 22), 24).cidr(index)
    }
}
