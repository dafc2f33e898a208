//! Updates the condition `Dangling` of FlowSchemas when priority levels are created or deleted.
//!
//! Models a part of `apiserver/pkg/util/flowcontrol/apf_controller.go`, which upstream runs inside
//! kube-apiserver.

use podlab_client::{Caches, Controller, Ctx, Delta, Enqueue, Plan, Recorder, dangling};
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
        if changed.kind() == Kind::FlowSchema {
            return enqueue.add(changed.key());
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
        let Some(schema) = caches.get::<FlowSchema>("", &key.name) else { return Plan::none() };
        let level = dangling::level_of(schema);
        let is_stored = caches.get::<PriorityLevelConfiguration>("", level).is_some();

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
