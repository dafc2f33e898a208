//! `kubectl describe` for roles and role bindings. Source: `roleDescriber`, `DescribePolicyRules`,
//! `roleBindingDescriber`, `rbac/helpers.go`.

use podlab_engine::Sort;
use podlab_model::metav1::ObjectMeta;
use podlab_model::rbac::{PolicyRule, RoleRef, Subject};

use super::writer::DescribeWriter;
use crate::field::OptionalField;

pub(super) fn describe_role(
    text: &mut DescribeWriter,
    meta: &ObjectMeta,
    rules: Option<&[PolicyRule]>,
) {
    text.cluster_header(meta);
    text.line(0, "PolicyRule:");
    text.line(1, "Resources\tNon-Resource URLs\tResource Names\tVerbs");
    text.line(1, "---------\t-----------------\t--------------\t-----");

    let mut rules: Vec<PolicyRule> =
        compact(rules.unwrap_or_default().iter().flat_map(break_down_rule).collect());
    rules.stable_sort_by_key(sort_key);
    for rule in &rules {
        let resource = format_resource(rule);
        let urls = rule.non_resource_urls.or_empty().join(" ");
        let names = rule.resource_names.or_empty().join(" ");
        let verbs = rule.verbs.join(" ");
        text.line(1, format_args!("{resource}\t[{urls}]\t[{names}]\t[{verbs}]"));
    }
}

pub(super) fn describe_binding(
    text: &mut DescribeWriter,
    meta: &ObjectMeta,
    role: &RoleRef,
    subjects: Option<&[Subject]>,
) {
    text.cluster_header(meta);
    text.line(0, "Role:");
    text.field(1, "Kind", &role.kind);
    text.field(1, "Name", &role.name);

    text.line(0, "Subjects:");
    text.line(1, "Kind\tName\tNamespace");
    text.line(1, "----\t----\t---------");
    for subject in subjects.unwrap_or_default() {
        let namespace = subject.namespace.or_empty();
        text.line(1, format_args!("{}\t{}\t{namespace}", subject.kind, subject.name));
    }
}

/// One rule for each group, resource, name and URL. Source: `BreakdownRule`.
fn break_down_rule(rule: &PolicyRule) -> Vec<PolicyRule> {
    let mut simple = Vec::new();
    for group in rule.api_groups.or_empty() {
        for resource in rule.resources.or_empty() {
            let unnamed = PolicyRule {
                api_groups: Some(vec![group.clone()]),
                resources: Some(vec![resource.clone()]),
                verbs: rule.verbs.clone(),
                ..PolicyRule::default()
            };
            match rule.resource_names.non_empty() {
                None => simple.push(unnamed),
                Some(names) => simple.extend(names.iter().map(|name| PolicyRule {
                    resource_names: Some(vec![name.clone()]),
                    ..unnamed.clone()
                })),
            }
        }
    }

    for url in rule.non_resource_urls.or_empty() {
        simple.push(PolicyRule {
            non_resource_urls: Some(vec![url.clone()]),
            verbs: rule.verbs.clone(),
            ..PolicyRule::default()
        });
    }
    simple
}

/// Rules about the same resource and name become one. Source: `CompactRules`.
fn compact(rules: Vec<PolicyRule>) -> Vec<PolicyRule> {
    let mut compacted: Vec<PolicyRule> = Vec::new();
    for rule in rules {
        match compacted.iter_mut().find(|known| can_merge(known, &rule)) {
            Some(known) => {
                let mut new = rule.verbs;
                new.retain(|verb| !known.verbs.contains(verb));
                known.verbs.extend(new);
            }
            None => compacted.push(rule),
        }
    }
    compacted
}

/// Rules about URLs are never merged.
fn can_merge(known: &PolicyRule, rule: &PolicyRule) -> bool {
    rule.non_resource_urls.is_none()
        && known.api_groups == rule.api_groups
        && known.resources == rule.resources
        && known.resource_names == rule.resource_names
}

/// Source: `SortableRuleSlice` compares the rules as the generated code prints them.
fn sort_key(rule: &PolicyRule) -> String {
    format!(
        "Verbs:[{}],APIGroups:[{}],Resources:[{}],ResourceNames:[{}],NonResourceURLs:[{}],",
        rule.verbs.join(" "),
        rule.api_groups.or_empty().join(" "),
        rule.resources.or_empty().join(" "),
        rule.resource_names.or_empty().join(" "),
        rule.non_resource_urls.or_empty().join(" ")
    )
}

/// `deployments.apps`, `deployments.apps/scale`.
fn format_resource(rule: &PolicyRule) -> String {
    let group = rule.api_groups.or_empty().first().map_or("", String::as_str);
    let resource = rule.resources.or_empty().first().map_or("", String::as_str);
    if group.is_empty() {
        return resource.to_owned();
    }

    match resource.split_once('/') {
        Some((resource, subresource)) => format!("{resource}.{group}/{subresource}"),
        None => format!("{resource}.{group}"),
    }
}
