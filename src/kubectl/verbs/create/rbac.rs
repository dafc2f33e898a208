//! `kubectl create role|clusterrole|rolebinding|clusterrolebinding`.
//!
//! Source: `kubectl/pkg/cmd/create/create_{role,clusterrole,rolebinding,clusterrolebinding}.go`.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::{name_arg, submit};
use crate::failure::Failure;
use crate::flags::Flags;
use crate::resources;
use crate::session::Session;
use podlab_model::Kind;

const GROUP: &str = "rbac.authorization.k8s.io";

/// Flags of `create role`.
pub const ROLE_FLAGS: &[&str] = &[
    "+verb",
    "+resource",
    "+resource-name",
    "o:output",
    "?dry-run=unchanged",
    "?validate=strict",
    "!save-config",
    ":field-manager",
    ":template",
];

/// Flags of `create clusterrole`.
pub const CLUSTER_ROLE_FLAGS: &[&str] = &[
    "+verb",
    "+resource",
    "+resource-name",
    "+non-resource-url",
    "+aggregation-rule",
    "o:output",
    "?dry-run=unchanged",
    "?validate=strict",
    "!save-config",
    ":field-manager",
    ":template",
];

/// Flags of `create rolebinding` and `create clusterrolebinding`.
pub const BINDING_FLAGS: &[&str] = &[
    ":clusterrole",
    ":role",
    "+user",
    "+group",
    "+serviceaccount",
    "o:output",
    "?dry-run=unchanged",
    "?validate=strict",
    "!save-config",
    ":field-manager",
    ":template",
];

/// `kubectl create role`.
pub fn role(session: &mut Session<'_>, flags: &Flags) -> Result<(), Failure> {
    let name = name_arg(flags, "create role")?;
    let verbs = verbs(flags)?;
    if flags.list("resource").is_empty() {
        return Err(Failure::client("at least one resource must be specified"));
    }

    let rules = rules(session, flags, &verbs)?;
    let value = json!({"apiVersion": format!("{GROUP}/v1"), "kind": "Role", "metadata": {"name": name}, "rules": rules});
    submit(session, flags, Kind::Role, value, Some("failed to create role"))
}

/// `kubectl create clusterrole`.
pub fn cluster_role(session: &mut Session<'_>, flags: &Flags) -> Result<(), Failure> {
    let name = name_arg(flags, "create clusterrole")?;
    let mut value = json!({"apiVersion": format!("{GROUP}/v1"), "kind": "ClusterRole", "metadata": {"name": name}});
    let urls = flags.list("non-resource-url");
    let aggregation = flags.list("aggregation-rule");

    if !aggregation.is_empty() {
        if !flags.list("verb").is_empty() || !urls.is_empty() || !flags.list("resource").is_empty()
        {
            let message = "aggregation rule must be specified without nonResourceURLs, resources or resourceNames";
            return Err(Failure::client(message));
        }
        let labels: BTreeMap<&str, &str> =
            aggregation.iter().filter_map(|pair| pair.split_once('=')).collect();
        value["rules"] = json!([]);
        value["aggregationRule"] = json!({"clusterRoleSelectors": [{"matchLabels": labels}]});
        return submit(
            session,
            flags,
            Kind::ClusterRole,
            value,
            Some("failed to create clusterrole"),
        );
    }

    let verbs = verbs(flags)?;
    if flags.list("resource").is_empty() && urls.is_empty() {
        return Err(Failure::client("one of resource or nonResourceURL must be specified"));
    }
    let mut rules = rules(session, flags, &verbs)?;
    if !urls.is_empty() {
        rules.push(json!({"verbs": verbs, "nonResourceURLs": urls}));
    }

    value["rules"] = json!(rules);
    submit(session, flags, Kind::ClusterRole, value, Some("failed to create clusterrole"))
}

/// The deduplicated `--verb` values; `*` replaces all others.
fn verbs(flags: &Flags) -> Result<Vec<&str>, Failure> {
    let mut verbs: Vec<&str> = Vec::new();
    for verb in flags.list("verb").into_iter().filter(|verb| !verb.is_empty()) {
        if verb == "*" {
            return Ok(vec!["*"]);
        }
        if !verbs.contains(&verb) {
            verbs.push(verb);
        }
    }

    if verbs.is_empty() {
        Err(Failure::client("at least one verb must be specified"))
    } else {
        Ok(verbs)
    }
}

/// One rule for each group of the resources that are named. Source: `generateResourcePolicyRules`.
fn rules(session: &mut Session<'_>, flags: &Flags, verbs: &[&str]) -> Result<Vec<Value>, Failure> {
    let mut groups: BTreeMap<&'static str, Vec<String>> = BTreeMap::new();
    for arg in flags.list("resource") {
        let (resource, subresource) = arg.split_once('/').unwrap_or((arg, ""));
        if resource == "*" {
            groups.entry("*").or_default().push(arg.to_owned());
            continue;
        }

        let info = resources::resolve_kind(session, resource)?.info();
        let name = if subresource.is_empty() {
            info.plural.to_owned()
        } else {
            format!("{}/{subresource}", info.plural)
        };
        let known = groups.entry(info.group).or_default();
        if !known.contains(&name) {
            known.push(name);
        }
    }

    let names = flags.list("resource-name");
    let rule = |(group, resources): (&str, Vec<String>)| {
        let mut rule = json!({"apiGroups": [group], "resources": resources, "verbs": verbs});
        if !names.is_empty() {
            rule["resourceNames"] = json!(names);
        }
        rule
    };
    Ok(groups.into_iter().map(rule).collect())
}

/// `kubectl create rolebinding`.
pub fn role_binding(session: &mut Session<'_>, flags: &Flags) -> Result<(), Failure> {
    let name = name_arg(flags, "create rolebinding")?;
    let role = match (flags.text_or_empty("clusterrole"), flags.text_or_empty("role")) {
        ("", role) if !role.is_empty() => json!({"apiGroup": GROUP, "kind": "Role", "name": role}),
        (role, "") if !role.is_empty() => {
            json!({"apiGroup": GROUP, "kind": "ClusterRole", "name": role})
        }
        _ => return Err(Failure::client("exactly one of clusterrole or role must be specified")),
    };

    let value = json!({"apiVersion": format!("{GROUP}/v1"), "kind": "RoleBinding", "metadata": {"name": name},
        "roleRef": role, "subjects": subjects(flags)?});
    submit(session, flags, Kind::RoleBinding, value, Some("failed to create rolebinding"))
}

/// `kubectl create clusterrolebinding`.
pub fn cluster_role_binding(session: &mut Session<'_>, flags: &Flags) -> Result<(), Failure> {
    let name = name_arg(flags, "create clusterrolebinding")?;
    let role = flags.text_or_empty("clusterrole");
    if role.is_empty() {
        return Err(Failure::client("clusterrole must be specified"));
    }

    let value = json!({"apiVersion": format!("{GROUP}/v1"), "kind": "ClusterRoleBinding", "metadata": {"name": name},
        "roleRef": {"apiGroup": GROUP, "kind": "ClusterRole", "name": role}, "subjects": subjects(flags)?});
    submit(
        session,
        flags,
        Kind::ClusterRoleBinding,
        value,
        Some("failed to create clusterrolebinding"),
    )
}

fn subjects(flags: &Flags) -> Result<Vec<Value>, Failure> {
    let subjects_of = |kind: &'static str, flag: &str| -> Vec<Value> {
        flags
            .list(flag)
            .into_iter()
            .map(|name| json!({"apiGroup": GROUP, "kind": kind, "name": name}))
            .collect()
    };
    let mut subjects = subjects_of("User", "user");
    subjects.extend(subjects_of("Group", "group"));

    for arg in flags.list("serviceaccount") {
        match arg.split_once(':') {
            Some((namespace, name))
                if !namespace.is_empty() && !name.is_empty() && !name.contains(':') =>
            {
                subjects
                    .push(json!({"kind": "ServiceAccount", "name": name, "namespace": namespace}));
            }
            _ => return Err(Failure::client("serviceaccount must be <namespace>:<name>")),
        }
    }
    Ok(subjects)
}
