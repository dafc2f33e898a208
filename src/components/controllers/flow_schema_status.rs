//! Updates the condition `Dangling` of FlowSchemas when priority levels are created or deleted, and
//! restores the default objects of both kinds.
//!
//! Models parts of `apiserver/pkg/util/flowcontrol/apf_controller.go` and
//! `pkg/registry/flowcontrol/ensurer`, which upstream runs inside kube-apiserver. **Simplified:** a
//! deleted default returns at once, not within a minute, and an edited one stays as it is.

use podlab_client::{
    Caches, Controller, Ctx, Delta, Enqueue, Plan, Recorder, Verb, dangling, default_flow_objects,
};
use podlab_model::flowcontrol::{FlowSchema, PriorityLevelConfiguration};
use podlab_model::{Kind, Meta, ObjectKey};

use crate::calls::status_update;

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct FlowSchemaStatus;

impl Controller for FlowSchemaStatus {
    fn name(&self) -> &'static str {
        "api-priority-and-fairness-config-consumer-v1"
    }

    fn account(&self) -> &'static str {
        ""
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::FlowSchema, Kind::PriorityLevelConfiguration]
    }

    fn on_change(&mut self, delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        let changed = delta.object();
        enqueue.add(changed.key());
        if changed.kind() == Kind::FlowSchema {
            return;
        }

        for schema in
            caches.all::<FlowSchema>().filter(|one| dangling::level_of(one) == changed.name())
        {
            enqueue.add(ObjectKey::new(Kind::FlowSchema, "", schema.metadata.name()));
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let has_level = |name| caches.get::<PriorityLevelConfiguration>("", name).is_some();
        if key.kind == Kind::PriorityLevelConfiguration {
            return if has_level(&key.name) { Plan::none() } else { restore(key, ctx) };
        }
        let Some(schema) = caches.get::<FlowSchema>("", &key.name) else {
            return restore(key, ctx);
        };
        let is_stored = has_level(dangling::level_of(schema));

        let mut schema = (**schema).clone();
        if !dangling::update(&mut schema, is_stored, ctx.now) {
            return Plan::none();
        }
        Plan::call(status_update(schema, ctx))
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(*self)
    }
}

/// Creates an object that has been deleted, if it is one of the defaults.
fn restore(key: &ObjectKey, ctx: &Ctx<'_>) -> Plan {
    match default_flow_objects().iter().find(|object| object.key() == *key) {
        Some(object) => Plan::call(ctx.request_with(Verb::Create, object.clone())),
        None => Plan::none(),
    }
}
