//! Gives a CustomResourceDefinition the names that it asked for, once their owner has let them go.
//!
//! Models `apiextensions-apiserver/pkg/controller/status`, which upstream runs inside the API
//! server.

use podlab_client::{Caches, Controller, Ctx, Delta, Enqueue, Plan, Recorder};
use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::{Kind, Meta, ObjectKey, custom_names};

use crate::calls::status_update;

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct CustomResourceNaming;

impl Controller for CustomResourceNaming {
    fn name(&self) -> &'static str {
        "crd-naming-condition"
    }

    fn account(&self) -> &'static str {
        ""
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::CustomResourceDefinition]
    }

    fn on_change(&mut self, _: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        let all = caches.all::<CustomResourceDefinition>();
        for waiting in all.filter(|definition| !custom_names::has_all(definition)) {
            let name = waiting.metadata.name();
            enqueue.add(ObjectKey::new(Kind::CustomResourceDefinition, "", name));
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(stored) = caches.get::<CustomResourceDefinition>("", &key.name) else {
            return Plan::none();
        };

        let all: Vec<_> = caches.all::<CustomResourceDefinition>().map(AsRef::as_ref).collect();
        let mut definition = (**stored).clone();
        custom_names::accept(&mut definition, &all, ctx.now);

        if definition.status == stored.status {
            return Plan::none();
        }
        Plan::call(status_update(definition, ctx))
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(*self)
    }
}
