//! The status controller of ValidatingAdmissionPolicies: reports type errors in their expressions.
//!
//! Models `pkg/controller/validatingadmissionpolicystatus/controller.go`.

use podlab_client::{Caches, Controller, Ctx, Delta, Enqueue, Plan, Recorder};
use podlab_engine::Sort;
use podlab_model::admissionregistration::{
    ExpressionWarning, NamedRuleWithOperations, TypeChecking, ValidatingAdmissionPolicy,
    ValidatingAdmissionPolicySpec,
};
use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::cel::field_check::undefined_fields;
use podlab_model::custom_kind::{is_established, kinds_of};
use podlab_model::{Kind, ObjectKey};

use crate::calls::status_update;

/// At most this many kinds are checked. Source: `typechecking.go`, `maxTypesToCheck`.
const KINDS_MAX: usize = 10;

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct ValidatingAdmissionPolicyStatus;

impl Controller for ValidatingAdmissionPolicyStatus {
    fn name(&self) -> &'static str {
        "validatingadmissionpolicy-status-controller"
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::ValidatingAdmissionPolicy, Kind::CustomResourceDefinition]
    }

    fn on_change(&mut self, delta: &Delta, _: &Caches, enqueue: &mut Enqueue) {
        // As upstream, a change of a definition does not have a policy checked again.
        if delta.object().kind() == Kind::ValidatingAdmissionPolicy {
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
        let Some(policy) = caches.get::<ValidatingAdmissionPolicy>("", &key.name) else {
            return Plan::none();
        };
        // Each generation is checked once.
        let status = policy.status.clone().unwrap_or_default();
        if status.observed_generation >= policy.metadata.generation {
            return Plan::none();
        }

        let warnings = policy.spec.as_ref().map(|spec| warnings(spec, &served_kinds(caches)));
        let warnings = warnings.filter(|warnings| !warnings.is_empty());
        let mut policy = (**policy).clone();
        let status = policy.status.get_or_insert_default();
        status.observed_generation = policy.metadata.generation;
        status.type_checking = Some(TypeChecking { expression_warnings: warnings });
        Plan::call(status_update(policy, ctx))
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(*self)
    }
}

fn served_kinds(caches: &Caches) -> Vec<Kind> {
    let definitions = caches.all::<CustomResourceDefinition>();
    let established = definitions.filter(|definition| is_established(definition));
    Kind::all().chain(established.flat_map(|definition| kinds_of(definition))).collect()
}

/// The type errors of all expressions, for each kind. Source: `(*TypeChecker).Check`.
fn warnings(spec: &ValidatingAdmissionPolicySpec, served: &[Kind]) -> Vec<ExpressionWarning> {
    let constraints = spec.match_constraints.as_ref();
    let rules =
        constraints.into_iter().flat_map(|constraints| constraints.resource_rules.iter().flatten());
    let mut kinds: Vec<Kind> = rules.flat_map(|rule| kinds(rule, served)).collect();
    // The versions of a custom kind are equal as kinds, but each has its own schema.
    let identity = |kind: &Kind| (kind.info().group, kind.info().version, kind.name());
    kinds.stable_sort_by_key(identity);
    kinds.dedup_by_key(|kind| identity(kind));
    kinds.truncate(KINDS_MAX);

    let params = spec.param_kind.as_ref().and_then(|wanted| {
        served.iter().copied().find(|kind| {
            wanted.api_version.as_deref() == Some(&*kind.api_version())
                && wanted.kind.as_deref() == Some(kind.name())
        })
    });

    let mut warnings = Vec::new();
    for (index, validation) in spec.validations.iter().flatten().enumerate() {
        let expressions = [
            ("expression", Some(&validation.expression)),
            ("messageExpression", validation.message_expression.as_ref()),
        ];
        for (field, source) in expressions {
            if let Some(warning) = source.and_then(|source| type_errors(source, &kinds, params)) {
                let field_ref = format!("spec.validations[{index}].{field}");
                warnings.push(ExpressionWarning { field_ref, warning });
            }
        }
    }
    warnings
}

/// The errors of one expression, with a paragraph for each kind that has any.
fn type_errors(source: &str, kinds: &[Kind], params: Option<Kind>) -> Option<String> {
    let mut paragraphs = Vec::new();
    for kind in kinds {
        let errors = undefined_fields(source, *kind, params);
        if !errors.is_empty() {
            let info = kind.info();
            let errors = errors.join("\n");
            paragraphs.push(format!(
                "{}/{}, Kind={}: {errors}\n",
                info.group,
                info.version,
                kind.name()
            ));
        }
    }
    (!paragraphs.is_empty()).then(|| paragraphs.join("\n"))
}

/// The kinds of a rule; none with a wildcard in groups or versions. Source: `typesToCheck`.
fn kinds(rule: &NamedRuleWithOperations, served: &[Kind]) -> Vec<Kind> {
    let groups = rule.api_groups.as_deref().unwrap_or_default();
    let versions = rule.api_versions.as_deref().unwrap_or_default();
    let resources = rule.resources.as_deref().unwrap_or_default();
    if groups.iter().chain(versions).any(|name| name.contains('*')) {
        return Vec::new();
    }

    served
        .iter()
        .copied()
        .filter(|kind| {
            let info = kind.info();
            // To the REST mapper, the empty group is any group.
            groups.iter().any(|group| group.is_empty() || group == info.group)
                && versions.iter().any(|version| version == info.version)
                && resources
                    .iter()
                    .any(|resource| resource == info.plural || resource == info.singular)
        })
        .collect()
}
