//! FlowSchemas, which assign requests to priority levels. Source:
//! `pkg/apis/flowcontrol/{v1/defaults.go,validation}`.

use podlab_engine::SimTime;
use podlab_model::flowcontrol::{
    FlowSchema, NonResourcePolicyRule, PolicyRulesWithSubjects, ResourcePolicyRule,
    ServiceAccountSubject, Subject,
};
use podlab_model::{Meta, names};
use serde_json::json;

use super::Strategy;
use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::flow_control::MANDATORY;

/// Source: `FlowSchemaDefaultMatchingPrecedence`, and `FlowSchemaMaxMatchingPrecedence`.
const DEFAULT_PRECEDENCE: i32 = 1000;
const PRECEDENCE_MAX: i32 = 10_000;
const VERBS: [&str; 9] =
    ["create", "delete", "deletecollection", "get", "list", "patch", "proxy", "update", "watch"];

impl Strategy for FlowSchema {
    has_generation!();
    has_status!();

    fn set_defaults(&mut self) {
        if let Some(spec) = &mut self.spec {
            spec.matching_precedence.take_if(|precedence| *precedence == 0);
            spec.matching_precedence.get_or_insert(DEFAULT_PRECEDENCE);
        }
    }

    fn validate(&self, errors: &mut Errors) {
        let spec = self.spec.clone().unwrap_or_default();
        let field = "spec.matchingPrecedence";
        let precedence = spec.matching_precedence.unwrap_or(DEFAULT_PRECEDENCE);
        if precedence <= 0 {
            errors.invalid(field, precedence, "must be a positive value");
        } else if precedence > PRECEDENCE_MAX {
            errors.invalid(field, precedence, format!("must not be greater than {PRECEDENCE_MAX}"));
        } else if precedence == 1 && self.metadata.name() != "exempt" {
            let detail = "only the schema named 'exempt' may have matchingPrecedence 1";
            errors.invalid(field, precedence, detail);
        }

        let methods = ["ByNamespace", "ByUser"];
        if let Some(method) = &spec.distinguisher_method
            && !methods.contains(&method.type_.as_str())
        {
            let value = json!({"Type": method.type_});
            errors.unsupported_value("spec.distinguisherMethod.type", &value, &methods);
        }

        let field = "spec.priorityLevelConfiguration.name";
        match spec.priority_level_configuration.name.as_str() {
            "" => errors.required(field, "must reference a priority level"),
            name => errors.all_invalid(field, name, names::dns1123_subdomain(name)),
        }

        for (index, rule) in spec.rules.iter().flatten().enumerate() {
            validate_rule(rule, Path::new("spec.rules").index(index), errors);
        }
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        let name = self.metadata.name();
        if MANDATORY.contains(&name) && self.spec != old.spec {
            let detail = format!("spec of '{name}' must equal the fixed value");
            errors.invalid("spec", json!(self.spec), detail);
        }
    }
}

fn validate_rule(rule: &PolicyRulesWithSubjects, field: Path<'_>, errors: &mut Errors) {
    if rule.subjects.is_empty() {
        errors.required(field.child("subjects"), "subjects must contain at least one value");
    }
    for (index, subject) in rule.subjects.iter().enumerate() {
        validate_subject(subject, field.child("subjects").index(index), errors);
    }

    let resources = rule.resource_rules.as_deref().unwrap_or_default();
    let paths = rule.non_resource_rules.as_deref().unwrap_or_default();
    if resources.is_empty() && paths.is_empty() {
        let detail = "at least one of resourceRules and nonResourceRules has to be non-empty";
        errors.required(field, detail);
    }

    for (index, rule) in resources.iter().enumerate() {
        validate_resource_rule(rule, field.child("resourceRules").index(index), errors);
    }
    for (index, rule) in paths.iter().enumerate() {
        validate_path_rule(rule, field.child("nonResourceRules").index(index), errors);
    }
}

/// A subject has the one member that its kind names.
fn validate_subject(subject: &Subject, field: Path<'_>, errors: &mut Errors) {
    let members = [
        ("ServiceAccount", "serviceAccount", subject.service_account.as_ref().map(|one| &one.name)),
        ("User", "user", subject.user.as_ref().map(|user| &user.name)),
        ("Group", "group", subject.group.as_ref().map(|group| &group.name)),
    ];
    let Some(&(kind, member, name)) = members.iter().find(|(kind, ..)| *kind == subject.kind)
    else {
        let kinds = ["Group", "ServiceAccount", "User"];
        return errors.unsupported(field.child("kind"), &subject.kind, &kinds);
    };

    let at = field.child(member);
    match name.map(String::as_str) {
        None => errors.required(at, &format!("{member} is required when subject kind is '{kind}'")),
        Some("") => errors.required(at.child("name"), ""),
        Some(_) => {}
    }
    if let Some(account) = subject.service_account.as_ref().filter(|_| kind == "ServiceAccount") {
        validate_account(account, at, errors);
    }

    for (other, member, name) in members {
        if other != kind && name.is_some() {
            let detail = format!("{member} is forbidden when subject kind is not '{other}'");
            errors.forbidden(field.child(member), &detail);
        }
    }
}

fn validate_account(account: &ServiceAccountSubject, field: Path<'_>, errors: &mut Errors) {
    let name = account.name.as_str();
    if !matches!(name, "" | "*") {
        errors.all_invalid(field.child("name"), name, names::dns1123_subdomain(name));
    }

    let field = field.child("namespace");
    match account.namespace.as_str() {
        "" => errors.required(field, "must specify namespace for service account"),
        namespace => errors.all_invalid(field, namespace, names::dns1123_label(namespace)),
    }
}

fn has_wildcard(list: &[String]) -> bool {
    list.iter().any(|item| item == "*")
}

fn validate_verbs(verbs: &[String], field: Path<'_>, errors: &mut Errors) {
    if verbs.is_empty() {
        errors.required(field, "verbs must contain at least one value");
    } else if has_wildcard(verbs) {
        errors.lone_wildcard(field, verbs, "verbs");
    } else if verbs.iter().any(|verb| !VERBS.contains(&verb.as_str())) {
        errors.unsupported_value(field, &json!(verbs), &VERBS);
    }
}

fn validate_resource_rule(rule: &ResourcePolicyRule, field: Path<'_>, errors: &mut Errors) {
    validate_verbs(&rule.verbs, field.child("verbs"), errors);

    let lists =
        [("apiGroups", "api group", &rule.api_groups), ("resources", "resource", &rule.resources)];
    for (name, what, list) in lists {
        if list.is_empty() {
            let detail = format!("resource rules must supply at least one {what}");
            errors.required(field.child(name), &detail);
        }
        errors.lone_wildcard(field.child(name), list, &format!("{what}s"));
    }

    let field = field.child("namespaces");
    let namespaces = rule.namespaces.as_deref().unwrap_or_default();
    if namespaces.is_empty() && rule.cluster_scope != Some(true) {
        let detail =
            "resource rules that are not cluster scoped must supply at least one namespace";
        return errors.required(field, detail);
    }
    if has_wildcard(namespaces) {
        return errors.lone_wildcard(field, namespaces, "namespaces");
    }

    for (index, namespace) in namespaces.iter().enumerate() {
        for message in names::dns1123_label(namespace) {
            let detail =
                format!("each member of this list must be '*' or a DNS-1123 label; {message}");
            errors.invalid(field.index(index), namespace.as_str(), detail);
        }
    }
}

fn validate_path_rule(rule: &NonResourcePolicyRule, field: Path<'_>, errors: &mut Errors) {
    validate_verbs(&rule.verbs, field.child("verbs"), errors);

    let field = field.child("nonResourceURLs");
    let paths = &rule.non_resource_urls;
    if paths.is_empty() {
        return errors.required(field, "nonResourceURLs must contain at least one value");
    }
    if has_wildcard(paths) {
        return errors.lone_wildcard(field, paths, "non-resource URLs");
    }

    for (index, path) in paths.iter().enumerate() {
        let detail = match path.as_str() {
            "" => "must not be empty",
            _ if !path.starts_with('/') => "must start with slash",
            _ if path.contains(' ') => "must not contain white-space",
            _ if path.contains("//") => "must not contain double slash",
            _ if path.trim_suffix("/*").contains('*') => "wildcard can only do suffix matching",
            _ => continue,
        };
        errors.invalid(field.index(index), path.as_str(), detail);
    }
}
