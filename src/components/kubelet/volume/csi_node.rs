//! Keeps the CSINode, and the topology labels of the Node, up to date with the CSI node plugins
//! that run on the machine.
//!
//! Models `pkg/kubelet/pluginmanager` and `pkg/volume/csi/nodeinfomanager`. The CSINode is created
//! with the first plugin.

use serde_json::{Value, json};

use podlab_client::{Body, Outcome, PatchType, Reason, Request, Timer, Verb};
use podlab_engine::{SimDuration, Sort, SortedMap, SortedSet};
use podlab_machine::ContainerId;
use podlab_model::core::Node;
use podlab_model::csi_migration::ZONE_LABEL;
use podlab_model::meta::controller_reference;
use podlab_model::metav1::OwnerReference;
use podlab_model::storage::{CSINode, CSINodeDriver};
use podlab_model::{Kind, Meta};

use crate::shared::{Call, Scope, purpose};

/// Source: `loopSleepDuration` of the plugin manager.
const RETRY: SimDuration = SimDuration::from_secs(1);
/// The annotation of the Node with its ID for each driver.
const NODE_IDS: &str = "csi.volume.kubernetes.io/nodeid";

#[derive(Clone, Debug, Default)]
pub(crate) struct CsiNodeReporter {
    plugins: SortedSet<ContainerId>,
    exists: bool,
}

impl CsiNodeReporter {
    /// Registers the node plugins among `started`, and unregisters those that have exited.
    pub(crate) fn update(
        &mut self,
        started: impl Iterator<Item = ContainerId>,
        scope: &mut Scope<'_, '_>,
    ) {
        let candidates = self.plugins.iter().copied().chain(started);
        let plugins: SortedSet<_> = candidates
            .filter(|id| scope.volumes.node_plugin(*id, None, scope.machine).is_some())
            .collect();
        if plugins != self.plugins {
            self.plugins = plugins;
            self.report(scope);
        }
    }

    pub(crate) fn report(&self, scope: &mut Scope<'_, '_>) {
        let Some(node) = scope.node().cloned() else { return retry(scope) };
        let zone = node.metadata.label(ZONE_LABEL);
        let mut drivers: Vec<_> = self
            .plugins
            .iter()
            .filter_map(|id| scope.volumes.node_plugin(*id, zone, scope.machine))
            .collect();
        drivers.stable_sort_by(|one, other| one.name.cmp(&other.name));
        drivers.dedup();

        // Volumes of a driver are pinned to a zone by its own topology label.
        let keys = drivers.iter().flat_map(|driver| driver.topology_keys.iter().flatten());
        let labels: SortedMap<_, _> = keys.filter_map(|key| Some((key, zone?))).collect();
        let ids: SortedMap<_, _> = drivers.iter().map(|one| (&one.name, &one.node_id)).collect();
        let ids = (!ids.is_empty()).then(|| json!(ids).to_string());
        let metadata = json!({"labels": labels, "annotations": {NODE_IDS: ids}});
        let label = merge_patch(Kind::Node, json!({"metadata": metadata}), scope);
        let write = if self.exists {
            merge_patch(Kind::CSINode, json!({"spec": {"drivers": drivers}}), scope)
        } else {
            scope.ctx.request_with(Verb::Create, new_csi_node(&node, drivers))
        };

        scope.ctx.send_and_forget(label);
        scope.shared.calls.insert(scope.ctx.send(write), Call::CsiNode);
    }

    pub(crate) fn on_outcome(&mut self, outcome: &Outcome, scope: &mut Scope<'_, '_>) {
        // After `AlreadyExists` the next attempt is a patch, and after `NotFound` a create.
        self.exists = !outcome.as_ref().is_err_and(|status| status.is(Reason::NotFound));
        if outcome.is_err() {
            retry(scope);
        }
    }
}

/// A patch of this node's Node or CSINode, which have the same name.
fn merge_patch(kind: Kind, patch: Value, scope: &Scope<'_, '_>) -> Request {
    let request = scope.ctx.request(Verb::Patch, kind, "").named(scope.node_name());
    request.body(Body::Patch(PatchType::Merge, patch))
}

fn retry(scope: &mut Scope<'_, '_>) {
    scope.ctx.timer(RETRY, Timer::new(purpose::CSI_NODE, 0));
}

fn new_csi_node(node: &Node, drivers: Vec<CSINodeDriver>) -> CSINode {
    let owner = controller_reference(Kind::Node, &node.metadata);
    let mut object = CSINode::default();
    object.metadata.name.clone_from(&node.metadata.name);
    object.metadata.owner_references =
        Some(vec![OwnerReference { controller: None, block_owner_deletion: None, ..owner }]);
    object.spec.drivers = drivers;
    object
}
