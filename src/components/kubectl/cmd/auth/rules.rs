//! The table of `kubectl auth can-i --list`.
//!
//! Source: `kubectl/pkg/cmd/auth/cani.go`,
//! `component-helpers/auth/rbac/validation/policy_compact.go`.

use podlab_apiserver::authorization::rbac::escalation::{break_down_rule, compact};
use podlab_engine::Sort;
use podlab_model::authorization::SubjectRulesReviewStatus;
use podlab_model::rbac::PolicyRule;
use podlab_printers::tabwriter::TableWriter;

const HEADER: [&str; 4] = ["Resources", "Non-Resource URLs", "Resource Names", "Verbs"];

pub(super) fn table(status: &SubjectRulesReviewStatus, with_header: bool) -> String {
    let resources = status.resource_rules.iter().map(|rule| PolicyRule {
        verbs: rule.verbs.clone(),
        api_groups: rule.api_groups.clone(),
        resources: rule.resources.clone(),
        resource_names: rule.resource_names.clone(),
        non_resource_urls: None,
    });
    let paths = status.non_resource_rules.iter().map(|rule| PolicyRule {
        verbs: rule.verbs.clone(),
        non_resource_urls: rule.non_resource_urls.clone(),
        ..PolicyRule::default()
    });

    let rules: Vec<PolicyRule> = resources.chain(paths).collect();
    let mut rules = compact(rules.iter().flat_map(break_down_rule).collect());
    rules.stable_sort_by_key(sort_key);

    let header = HEADER.map(str::to_owned).to_vec();
    let rows: Vec<Vec<String>> =
        with_header.then_some(header).into_iter().chain(rules.iter().map(row)).collect();
    TableWriter::new().rows(&rows)
}

fn row(rule: &PolicyRule) -> Vec<String> {
    vec![
        resource(rule),
        list(&rule.non_resource_urls),
        list(&rule.resource_names),
        go_list(&rule.verbs),
    ]
}

/// `deployments.apps/scale`.
fn resource(rule: &PolicyRule) -> String {
    let resource = first(&rule.resources);
    let group = first(&rule.api_groups);

    // The group stands between the resource and its subresource.
    let (name, subresource) = resource.split_at(resource.find('/').unwrap_or(resource.len()));
    let dot = if group.is_empty() { "" } else { "." };
    format!("{name}{dot}{group}{subresource}")
}

fn first(texts: &Option<Vec<String>>) -> &str {
    texts.iter().flatten().next().map_or("", String::as_str)
}

/// `[get list]`, as Go prints lists.
pub(super) fn go_list(texts: &[String]) -> String {
    format!("[{}]", texts.join(" "))
}

fn list(list: &Option<Vec<String>>) -> String {
    go_list(list.as_deref().unwrap_or_default())
}

/// Rules sort by their Go string form. Source: `SortableRuleSlice`.
fn sort_key(rule: &PolicyRule) -> String {
    format!(
        "&PolicyRule{{Verbs:{},APIGroups:{},Resources:{},ResourceNames:{},NonResourceURLs:{},}}",
        go_list(&rule.verbs),
        list(&rule.api_groups),
        list(&rule.resources),
        list(&rule.resource_names),
        list(&rule.non_resource_urls)
    )
}
