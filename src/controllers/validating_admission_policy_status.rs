//! The status controller of ValidatingAdmissionPolicies: reports type errors in their expressions.
//!
//! Models `pkg/controller/validatingadmissionpolicystatus/controller.go`.

use podlab_client::{Caches, Controller, Ctx, Delta, Enqueue, Plan, Recorder, Subresource, Verb};
use podlab_engine::Sort;
use podlab_model::admissionregistration::{
    ExpressionWarning, NamedRuleWithOperations, TypeChecking, ValidatingAdmissionPolicy,
    ValidatingAdmissionPolicySpec,
};
use podlab_model::cel::field_check::undefined_fields;
use podlab_model::{Kind, ObjectKey};

/// At most this many kinds are checked. Source: `typechecking.go`, `maxTypesToCheck`.
const KINDS_MAX: usize = 10;

#[derive(Clone, Copy, Debug, Default)]
pub struct ValidatingAdmissionPolicyStatus;

impl Controller for ValidatingAdmissionPolicyStatus {
    fn name(&self) -> &'static str {
        "validatingadmissionpolicy-status-controller"
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::ValidatingAdmissionPolicy]
    }

    fn on_change(&mut self, delta: &Delta, _: &Caches, enqueue: &mut Enqueue) {
        enqueue.add(delta.object().key());
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(policy) = caches.get::<ValidatingAdmissionPolicy>("", &key.name) else {
            return Plan::none();
        };
        let status = policy.status.clone().unwrap_or_default();
        if status.observed_generation == policy.metadata.generation {
            return Plan::none();
        }

        let warnings = policy.spec.as_ref().map(warnings).filter(|warnings| !warnings.is_empty());
        let mut policy = (**policy).clone();
        let status = policy.status.get_or_insert_default();
        status.observed_generation = policy.metadata.generation;
        status.type_checking = Some(TypeChecking { expression_warnings: warnings });
        Plan::call(ctx.request_with(Verb::Update, policy).part(Subresource::Status))
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(*self)
    }
}

/// The type errors of all expressions, for each kind. Source: `(*TypeChecker).Check`.
fn warnings(spec: &ValidatingAdmissionPolicySpec) -> Vec<ExpressionWarning> {
    let constraints = spec.match_constraints.as_ref();
    let rules =
        constraints.into_iter().flat_map(|constraints| constraints.resource_rules.iter().flatten());
    let mut kinds: Vec<Kind> = rules.flat_map(kinds).collect();
    kinds.stable_sort_by_key(|kind| (kind.info().group, kind.info().version, kind.name()));
    kinds.dedup();
    kinds.truncate(KINDS_MAX);

    let mut warnings = Vec::new();
    let mut check = |source: &str, field_ref: String| {
        let errors = kinds.iter().filter_map(|kind| {
            let found = undefined_fields(source, *kind);
            let group = kind.info().group;
            let version = kind.info().version;
            let named = format!("{group}/{version}, Kind={}", kind.name());
            (!found.is_empty()).then(|| format!("{named}: {}\n", found.join("\n")))
        });
        let lines: Vec<String> = errors.collect();
        if !lines.is_empty() {
            warnings.push(ExpressionWarning { field_ref, warning: lines.join("\n") });
        }
    };

    for (index, one) in spec.validations.iter().flatten().enumerate() {
        check(&one.expression, format!("spec.validations[{index}].expression"));
        if let Some(source) = &one.message_expression {
            check(source, format!("spec.validations[{index}].messageExpression"));
        }
    }
    warnings
}

/// The kinds of a rule; none with a wildcard in groups or versions. Source: `typesToCheck`.
fn kinds(rule: &NamedRuleWithOperations) -> Vec<Kind> {
    let names = |list: &Option<Vec<String>>| list.clone().unwrap_or_default();
    let groups = names(&rule.api_groups);
    let versions = names(&rule.api_versions);
    let resources = names(&rule.resources);

    if groups.iter().chain(&versions).any(|name| name.contains('*')) {
        return Vec::new();
    }
    let is_meant = |kind: &Kind| {
        let info = kind.info();
        let has = |list: &[String], name: &str| list.iter().any(|one| one == name);
        has(&groups, info.group) && has(&versions, info.version) && has(&resources, info.plural)
    };
    Kind::all().filter(is_meant).collect()
}
