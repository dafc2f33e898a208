//! The ClusterRole aggregation controller: a role with an `aggregationRule` gets the rules of all
//! roles that its selectors match.
//!
//! Models `pkg/controller/clusterroleaggregation/clusterroleaggregation_controller.go`.

use podlab_client::{
    Body, Caches, Controller, Ctx, Delta, Enqueue, PatchType, Plan, Recorder, Verb,
};
use podlab_model::rbac::{AggregationRule, ClusterRole, PolicyRule};
use podlab_model::{Kind, Meta, ObjectKey, Resource, Selector};
use serde_json::json;

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct ClusterRoleAggregation;

impl Controller for ClusterRoleAggregation {
    fn name(&self) -> &'static str {
        "clusterrole-aggregation-controller"
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::ClusterRole]
    }

    fn on_change(&mut self, delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        // Any role may be a part of any aggregate, so all aggregates are synced.
        if delta.object().kind() != Kind::ClusterRole {
            return;
        }
        for role in roles(caches).filter(|role| role.aggregation_rule.is_some()) {
            enqueue.add(ObjectKey::new(Kind::ClusterRole, "", role.metadata.name()));
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(role) = caches.get::<ClusterRole>("", &key.name) else { return Plan::none() };
        let Some(aggregation) = &role.aggregation_rule else { return Plan::none() };

        // Each write triggers another sync, so the comparison is what ends the loop.
        let rules = aggregated_rules(role, aggregation, caches);
        if rules == role.rules.as_deref().unwrap_or_default() {
            return Plan::none();
        }

        // Applying no rules removes only those that this controller has written.
        let mut applied = json!({
            "apiVersion": key.kind.api_version(),
            "kind": key.kind.name(),
            "metadata": {"name": role.metadata.name()},
        });
        if !rules.is_empty() {
            applied["rules"] = json!(rules);
        }
        let mut request = ctx.request(Verb::Patch, key.kind, "").named(role.metadata.name());
        request.options.field_manager = Some(self.name().into());
        request.options.force = true;
        Plan::call(request.body(Body::Patch(PatchType::Apply, applied)))
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(*self)
    }
}

fn roles(caches: &Caches) -> impl Iterator<Item = &ClusterRole> {
    let objects = caches.store(Kind::ClusterRole).into_iter().flat_map(|store| store.iter());
    objects.filter_map(|object| ClusterRole::of(object).map(|role| &**role))
}

/// The rules of all selected roles, in the order of their names, without duplicates.
fn aggregated_rules(
    own: &ClusterRole,
    aggregation: &AggregationRule,
    caches: &Caches,
) -> Vec<PolicyRule> {
    let mut rules: Vec<PolicyRule> = Vec::new();
    for selector in aggregation.cluster_role_selectors.iter().flatten() {
        let Ok(selector) = Selector::from_typed(Some(selector)) else { continue };
        let found = roles(caches).filter(|role| {
            role.metadata.name() != own.metadata.name()
                && selector.matches(role.metadata.label_map())
        });
        for rule in found.flat_map(|role| role.rules.iter().flatten()) {
            if !rules.contains(rule) {
                rules.push(rule.clone());
            }
        }
    }

    rules
}
