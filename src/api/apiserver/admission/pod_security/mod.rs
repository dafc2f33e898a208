//! PodSecurity: enforces, or warns about, the Pod Security Standards level set by a namespace's
//! labels.
//!
//! Source: `staging/src/k8s.io/pod-security-admission/admission/admission.go`. **Not modelled:**
//! the configuration file with its defaults and exemptions.
//!
//! Reading order: [`policy`], [`containers`], [`baseline`], [`restricted`], then this file.

mod baseline;
mod containers;
mod policy;
mod restricted;

use std::fmt;

use podlab_engine::{Sort, SortedMap, SortedSet};
use podlab_model::core::{Container, Namespace, PodSpec};
use podlab_model::metav1::ObjectMeta;
use podlab_model::{Kind, Meta, Object, Pod};

use super::{AdmissionCtx, display_name, lookup, lookup_all};
use crate::field_errors::Errors;
use crate::preview::Objection;
use crate::registry::Template;
use crate::status::Status;
use policy::{Level, LevelVersion, Policy};

/// The most Pods checked when a namespace's labels change. Source:
/// `defaultNamespaceMaxPodsToCheck`.
const MAX_PODS: usize = 3000;

/// One failed check.
struct Violation {
    reason: &'static str,
    detail: String,
}

impl Violation {
    fn new(reason: &'static str, detail: String) -> Self {
        Self { reason, detail }
    }
}

/// Rejects, or warns about, a create or update.
///
/// # Errors
/// 403 for a Pod that violates the enforced level, 422 for invalid namespace labels.
pub(super) fn validate(
    object: &Object,
    old: Option<&Object>,
    ctx: &mut AdmissionCtx<'_>,
) -> Result<(), Box<Status>> {
    if let Object::Namespace(namespace) = object {
        let old = old.and_then(|old| old.get::<Namespace>());
        return validate_namespace(namespace, old.map(|old| &**old), ctx);
    }

    let Some((meta, spec)) = extract_pod_spec(object) else { return Ok(()) };
    if ctx.annotations.is_some() {
        annotate(object, meta, spec, ctx);
    }
    let Some(policy) = namespace_policy(ctx) else { return Ok(()) };

    // Only Pods are rejected. A workload gets a warning, and its controller fails later.
    match (object, old) {
        (Object::Pod(pod), Some(Object::Pod(old))) if !is_significant_update(pod, old) => {
            return Ok(());
        }
        (Object::Pod(pod), _) => {
            let violations = evaluate(policy.enforce, meta, spec);
            if !violations.is_empty() {
                ctx.note_objection(&|| Objection::PodSecurity {
                    level: policy.enforce.to_string(),
                    checks: violations.iter().map(|violation| violation.reason).collect(),
                });
                let reason = format!(
                    "violates PodSecurity \"{}\": {}",
                    policy.enforce,
                    format_violations(&violations)
                );
                return Err(Box::new(Status::forbidden(
                    Kind::Pod,
                    display_name(pod.metadata.expanded()),
                    &reason,
                )));
            }
        }
        _ => {}
    }

    let violations = evaluate(policy.warn, meta, spec);
    if !violations.is_empty() {
        let text = format!(
            "would violate PodSecurity \"{}\": {}",
            policy.warn,
            format_violations(&violations)
        );
        ctx.warnings.push(text.into());
    }
    Ok(())
}

/// Tells the audit log the level that is enforced, and the violations of the level that is audited.
fn annotate(object: &Object, meta: &ObjectMeta, spec: &PodSpec, ctx: &mut AdmissionCtx<'_>) {
    let Some(namespace) = lookup::<Namespace>(ctx.store, "", &ctx.request.namespace) else {
        return;
    };
    let (policy, _) = Policy::from_labels(namespace.metadata.label_map());
    if object.kind() == Kind::Pod {
        ctx.annotate("pod-security.kubernetes.io/enforce-policy", &|| policy.enforce.to_string());
    }

    let violations = evaluate(policy.audit, meta, spec);
    if !violations.is_empty() {
        ctx.annotate("pod-security.kubernetes.io/audit-violations", &|| {
            format!(
                "would violate PodSecurity \"{}\": {}",
                policy.audit,
                format_violations(&violations)
            )
        });
    }
}

/// The policy of the namespace of the request; `None` when it allows everything.
fn namespace_policy(ctx: &AdmissionCtx<'_>) -> Option<Policy> {
    let namespace = lookup::<Namespace>(ctx.store, "", &ctx.request.namespace)?;
    let (policy, _) = Policy::from_labels(namespace.metadata.label_map());
    (policy.enforce.level != Level::Privileged || policy.warn.level != Level::Privileged)
        .then_some(policy)
}

/// The metadata and spec of a Pod, or of a workload's Pod template.
fn extract_pod_spec(object: &Object) -> Option<(&ObjectMeta, &PodSpec)> {
    match object {
        Object::Pod(pod) => Some((pod.metadata.expanded(), &pod.spec)),
        _ => Template::of(object).map(|template| (template.meta, template.spec)),
    }
}

/// Whether a Pod update needs to be evaluated. Source: `isSignificantPodUpdate`.
fn is_significant_update(pod: &Pod, old: &Pod) -> bool {
    let init = pod.spec.init_containers.as_deref().unwrap_or_default();
    let old_init = old.spec.init_containers.as_deref().unwrap_or_default();
    if images_differ(&pod.spec.containers, &old.spec.containers) || images_differ(init, old_init) {
        return true;
    }

    // Ephemeral containers can be added, so they are matched by name.
    let old_ephemeral = old.spec.ephemeral_containers.as_deref().unwrap_or_default();
    pod.spec.ephemeral_containers.iter().flatten().any(|new| {
        let old = old_ephemeral.iter().find(|old| old.name == new.name);
        old.is_none_or(|old| old.image != new.image)
    })
}

fn images_differ(new: &[Container], old: &[Container]) -> bool {
    new.len() != old.len() || new.iter().zip(old).any(|(new, old)| new.image != old.image)
}

/// The violations in reporting order: baseline checks first, then restricted ones.
fn evaluate(level: LevelVersion, meta: &ObjectMeta, spec: &PodSpec) -> Vec<Violation> {
    if level.level == Level::Privileged {
        return Vec::new();
    }
    let mut violations = baseline::evaluate(level, meta, spec);
    if level.level == Level::Restricted {
        violations.extend(restricted::evaluate(level.version, spec));
    }
    violations
}

fn format_violations(violations: &[Violation]) -> String {
    let texts = violations.iter().map(|violation| match violation.detail.as_str() {
        "" => violation.reason.to_owned(),
        detail => format!("{} ({detail})", violation.reason),
    });
    texts.collect::<Vec<_>>().join(", ")
}

/// Validates the labels, and warns about existing Pods that violate a stricter level.
fn validate_namespace(
    namespace: &Namespace,
    old: Option<&Namespace>,
    ctx: &mut AdmissionCtx<'_>,
) -> Result<(), Box<Status>> {
    let (policy, label_errors) = Policy::from_labels(namespace.metadata.label_map());
    let before = old.map(|old| Policy::from_labels(old.metadata.label_map()));
    // Labels that were invalid before do not block an unrelated update.
    if !label_errors.is_empty() && before.as_ref().is_none_or(|(_, before)| *before != label_errors)
    {
        let mut errors = Errors::default();
        for error in label_errors {
            errors.invalid(
                format_args!("metadata.labels[{}]", error.label),
                error.value.as_str(),
                error.detail,
            );
        }
        return Err(Box::new(errors.into_status(Kind::Namespace, namespace.metadata.name())));
    }

    // Existing Pods are checked only if the change can make the level stricter.
    let Some((before, _)) = before else { return Ok(()) };
    let new = policy.enforce;
    let old = before.enforce;
    let is_relaxed = new.version == old.version && new.level <= old.level;
    if new == old || new.level == Level::Privileged || is_relaxed {
        return Ok(());
    }

    warn_about_existing_pods(namespace.metadata.name(), new, ctx);
    Ok(())
}

/// Source: `EvaluatePodsInNamespace`.
fn warn_about_existing_pods(namespace: &str, level: LevelVersion, ctx: &mut AdmissionCtx<'_>) {
    let pods = lookup_all::<Pod>(ctx.store, namespace);

    // One Pod of each controller comes first, so that the limit cuts off only replicas.
    let mut controllers = SortedSet::new();
    let (first, others): (Vec<_>, Vec<_>) = pods.iter().partition(|pod| {
        pod.metadata.controller().is_none_or(|owner| controllers.insert(owner.uid.as_str()))
    });

    let total = pods.len();
    let mut by_reasons: SortedMap<String, Offenders<'_>> = SortedMap::new();
    for pod in first.into_iter().chain(others).take(MAX_PODS) {
        let violations = evaluate(level, pod.metadata.expanded(), &pod.spec);
        if violations.is_empty() {
            continue;
        }
        let reasons =
            violations.iter().map(|violation| violation.reason).collect::<Vec<_>>().join(", ");
        let name = pod.metadata.name();
        let offenders = by_reasons.entry(reasons).or_insert(Offenders { first: name, count: 0 });
        offenders.first = offenders.first.min(name);
        offenders.count += 1;
    }

    if total > MAX_PODS {
        let text = format!(
            "new PodSecurity enforce level only checked against the first {MAX_PODS} of {total} \
             existing pods"
        );
        ctx.warnings.push(text.into());
    }
    if !by_reasons.is_empty() {
        let text = format!(
            "existing pods in namespace \"{namespace}\" violate the new PodSecurity enforce level \
             \"{level}\""
        );
        ctx.warnings.push(text.into());
    }

    let mut lines: Vec<String> =
        by_reasons.iter().map(|(reasons, pods)| format!("{pods}: {reasons}")).collect();
    lines.stable_sort();
    ctx.warnings.extend(lines.into_iter().map(Into::into));
}

/// The Pods that fail the same checks.
struct Offenders<'a> {
    /// The name that sorts first.
    first: &'a str,
    count: usize,
}

impl fmt::Display for Offenders<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.count - 1 {
            0 => f.write_str(self.first),
            1 => write!(f, "{} (and 1 other pod)", self.first),
            others => write!(f, "{} (and {others} other pods)", self.first),
        }
    }
}

#[cfg(test)]
mod tests;
