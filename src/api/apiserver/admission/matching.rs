//! Matches requests against a webhook or policy: rules, namespace and object selectors, and CEL
//! match conditions.
//!
//! Source: `apiserver/pkg/admission/plugin/webhook/predicates`, `.../matchconditions/matcher.go`.

use std::collections::BTreeMap;

use podlab_etcd::Store;
use podlab_model::admissionregistration::{
    MatchCondition, MatchResources, NamedRuleWithOperations, RuleWithOperations,
};
use podlab_model::cel::{self, Scope};
use podlab_model::core::Namespace;
use podlab_model::metav1::LabelSelector;
use podlab_model::{Kind, Meta, Selector};
use serde_json::Value;

use super::attributes::{Attributes, GroupVersion};
use super::lookup;
use crate::status::aggregate;
use crate::stored::Stored;

/// A common view of `RuleWithOperations` and `NamedRuleWithOperations`.
struct Rule<'a> {
    operations: &'a [String],
    groups: &'a [String],
    versions: &'a [String],
    resources: &'a [String],
    names: &'a [String],
    scope: &'a str,
}

impl<'a> From<&'a RuleWithOperations> for Rule<'a> {
    fn from(rule: &'a RuleWithOperations) -> Self {
        Self {
            operations: rule.operations.as_deref().unwrap_or_default(),
            groups: rule.api_groups.as_deref().unwrap_or_default(),
            versions: rule.api_versions.as_deref().unwrap_or_default(),
            resources: rule.resources.as_deref().unwrap_or_default(),
            names: &[],
            scope: rule.scope.as_deref().unwrap_or("*"),
        }
    }
}

impl<'a> From<&'a NamedRuleWithOperations> for Rule<'a> {
    fn from(rule: &'a NamedRuleWithOperations) -> Self {
        Self {
            operations: rule.operations.as_deref().unwrap_or_default(),
            groups: rule.api_groups.as_deref().unwrap_or_default(),
            versions: rule.api_versions.as_deref().unwrap_or_default(),
            resources: rule.resources.as_deref().unwrap_or_default(),
            names: rule.resource_names.as_deref().unwrap_or_default(),
            scope: rule.scope.as_deref().unwrap_or("*"),
        }
    }
}

impl Rule<'_> {
    fn matches(&self, attrs: &Attributes<'_>, version: GroupVersion) -> bool {
        let info = attrs.request.kind.info();
        let is_version =
            covers(self.groups, version.group) && covers(self.versions, version.version);

        let is_resource = self.resources.iter().any(|wanted| {
            let (resource, subresource) = wanted.split_once('/').unwrap_or((wanted, ""));
            (resource == "*" || resource == info.plural)
                && (subresource == "*" || subresource == attrs.subresource())
        });

        let is_scope = match self.scope {
            "Namespaced" => attrs.request.kind.is_namespaced(),
            "Cluster" => !attrs.request.kind.is_namespaced(),
            _ => true,
        };
        let is_name = self.names.is_empty() || self.names.iter().any(|name| name == attrs.name());

        let is_operation = covers(self.operations, attrs.operation);

        is_scope && is_operation && is_version && is_resource && is_name
    }
}

/// Whether `list` has `value` or the wildcard.
fn covers(list: &[String], value: &str) -> bool {
    list.iter().any(|entry| entry == "*" || entry == value)
}

/// The version in which rules match a request. With `matchPolicy: Equivalent`, any version that
/// serves the kind will do; the requested one comes first.
fn version_of_match<'r>(
    rules: impl Iterator<Item = Rule<'r>> + Clone,
    match_policy: Option<&str>,
    attrs: &Attributes<'_>,
) -> Option<GroupVersion> {
    let is_equivalent = match_policy != Some("Exact");
    let equivalent = GroupVersion::all_of(attrs.request.kind).filter(|_| is_equivalent);

    let mut versions = std::iter::once(attrs.requested_version()).chain(equivalent);
    versions.find(|version| rules.clone().any(|rule| rule.matches(attrs, *version)))
}

/// The version in which the rules of a webhook match a request, if they do.
pub(super) fn match_rules(
    rules: &[RuleWithOperations],
    match_policy: Option<&str>,
    attrs: &Attributes<'_>,
) -> Option<GroupVersion> {
    version_of_match(rules.iter().map(Rule::from), match_policy, attrs)
}

/// The version in which a policy or a binding matches a request, if it does.
pub(super) fn match_resources(
    wanted: &MatchResources,
    attrs: &Attributes<'_>,
    store: &Store<Stored>,
) -> Option<GroupVersion> {
    let version_of = |rules: &[NamedRuleWithOperations]| {
        version_of_match(rules.iter().map(Rule::from), wanted.match_policy.as_deref(), attrs)
    };

    let version = match wanted.resource_rules.as_deref().unwrap_or_default() {
        // A binding without rules does not narrow down what its policy matches.
        [] => attrs.requested_version(),
        rules => version_of(rules)?,
    };

    let is_excluded = wanted.exclude_resource_rules.as_deref().and_then(version_of).is_some();
    let is_selected = !is_excluded
        && matches_namespace_selector(wanted.namespace_selector.as_ref(), attrs, store)
        && matches_object_selector(wanted.object_selector.as_ref(), attrs);
    is_selected.then_some(version)
}

fn labels_of(value: &Value) -> BTreeMap<String, String> {
    let mut labels = BTreeMap::new();
    for (key, value) in value["metadata"]["labels"].as_object().into_iter().flatten() {
        if let Some(value) = value.as_str() {
            labels.insert(key.clone(), value.to_owned());
        }
    }
    labels
}

/// A Namespace is matched by its own labels; other cluster-scoped objects always match.
pub(super) fn matches_namespace_selector(
    wanted: Option<&LabelSelector>,
    attrs: &Attributes<'_>,
    store: &Store<Stored>,
) -> bool {
    let Ok(selector) = Selector::from_typed(wanted) else { return false };
    if wanted.is_none() || selector.is_empty() {
        return true;
    }

    if attrs.request.kind == Kind::Namespace {
        let namespace_object = if attrs.object.is_null() { &attrs.old } else { &attrs.object };
        return selector.matches(&labels_of(namespace_object));
    }

    if !attrs.request.kind.is_namespaced() {
        return true;
    }

    lookup::<Namespace>(store, "", &attrs.request.namespace)
        .is_some_and(|namespace| selector.matches(namespace.metadata.label_map()))
}

/// Matches if either the new or the old object does.
pub(super) fn matches_object_selector(
    wanted: Option<&LabelSelector>,
    attrs: &Attributes<'_>,
) -> bool {
    let Ok(selector) = Selector::from_typed(wanted) else { return false };
    if wanted.is_none() || selector.is_empty() {
        return true;
    }
    [&attrs.object, &attrs.old]
        .into_iter()
        .any(|value| !value.is_null() && selector.matches(&labels_of(value)))
}

/// Whether every condition is true. A false condition takes precedence over errors in the others.
///
/// # Errors
/// The evaluation errors, if no condition is false.
pub(super) fn matches_conditions(
    conditions: &[MatchCondition],
    scope: &Scope,
) -> Result<bool, String> {
    let mut errors = Vec::new();
    for condition in conditions {
        match cel::evaluate_condition(&condition.expression, scope) {
            Ok(true) => {}
            Ok(false) => return Ok(false),
            Err(error) => errors.push(error),
        }
    }

    if errors.is_empty() { Ok(true) } else { Err(aggregate(&errors)) }
}

/// The CEL variables `object`, `oldObject` and `request`.
pub(super) fn cel_scope(attrs: &Attributes<'_>) -> Scope {
    let request = attrs.to_value();
    Scope::default()
        .with("object", &attrs.object)
        .with("oldObject", &attrs.old)
        .with("request", &request)
}
