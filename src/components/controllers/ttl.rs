//! The TTL controller: tells kubelets, in an annotation of the node, how long they may cache
//! Secrets and ConfigMaps. The time grows with the cluster.
//!
//! Models `pkg/controller/ttl/ttl_controller.go`.

use serde_json::json;

use podlab_client::{
    Body, Caches, Controller, Ctx, Delta, Enqueue, PatchType, Plan, Recorder, Verb,
};
use podlab_model::core::Node;
use podlab_model::{Kind, Meta, ObjectKey};

/// Source: `core.ObjectTTLAnnotationKey`.
const ANNOTATION: &str = "node.alpha.kubernetes.io/ttl";

/// The TTL for clusters of a range of sizes.
struct Step {
    min_nodes: usize,
    max_nodes: usize,
    seconds: u32,
}

/// The steps overlap, so that one node more or less changes nothing. Source: `ttlBoundaries`.
const STEPS: [Step; 5] = [
    Step { min_nodes: 0, max_nodes: 100, seconds: 0 },
    Step { min_nodes: 90, max_nodes: 500, seconds: 15 },
    Step { min_nodes: 450, max_nodes: 1000, seconds: 30 },
    Step { min_nodes: 900, max_nodes: 2000, seconds: 60 },
    Step { min_nodes: 1800, max_nodes: usize::MAX, seconds: 300 },
];

#[derive(Clone, Copy, Debug, Default)]
pub struct TtlController {
    nodes: usize,
    step: usize,
}

impl Controller for TtlController {
    fn name(&self) -> &'static str {
        "ttl-controller"
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::Node]
    }

    fn on_change(&mut self, delta: &Delta, _: &Caches, enqueue: &mut Enqueue) {
        if delta.is_removal() {
            self.nodes = self.nodes.saturating_sub(1);
            if STEPS.get(self.step).is_some_and(|step| self.nodes < step.min_nodes) {
                self.step -= 1;
            }
            return;
        }

        if delta.old.is_none() {
            self.nodes += 1;
            if STEPS.get(self.step).is_some_and(|step| self.nodes > step.max_nodes) {
                self.step += 1;
            }
        }
        // Nodes get a changed value with their next update.
        if delta.object().annotation(ANNOTATION) != Some(self.seconds().as_str()) {
            enqueue.add(delta.object().key());
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(node) = caches.get::<Node>("", &key.name) else { return Plan::none() };
        let seconds = self.seconds();
        let current = node.metadata.annotation(ANNOTATION);
        let is_right = |value: &str| value.parse::<i64>() == seconds.parse::<i64>();
        if current.is_some_and(|value| is_right(value) || ctx.tuning().keeps_registered_ttl) {
            return Plan::none();
        }

        let patch = json!({"metadata": {"annotations": {ANNOTATION: seconds}}});
        let request = ctx.request(Verb::Patch, Kind::Node, "").named(&*key.name);
        Plan::call(request.body(Body::Patch(PatchType::Strategic, patch)))
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(*self)
    }
}

impl TtlController {
    /// The annotation of each node, once the controller has seen this many.
    #[must_use]
    pub fn annotation_for(nodes: usize) -> (&'static str, String) {
        let step = STEPS.iter().take_while(|step| nodes > step.max_nodes).count();
        (ANNOTATION, Self { nodes, step }.seconds())
    }

    fn seconds(&self) -> String {
        STEPS.get(self.step).map_or(0, |step| step.seconds).to_string()
    }
}
