//! `kubectl create role|clusterrole|rolebinding|clusterrolebinding`.
//!
//! Source: `kubectl/pkg/cmd/create/create_{role,clusterrole,rolebinding,clusterrolebinding}.go`.

use serde_json::{Value, json};

use podlab_engine::{SortedMap, SortedSet};
use podlab_model::Kind;

use super::{CreateFlags, name_arg, possibly_empty_name_arg, submit};
use crate::failure::Failure;
use crate::flags::{Args, List, Text, flags};
use crate::resources;
use crate::session::Session;

const GROUP: &str = "rbac.authorization.k8s.io";

const RESOURCE_VERBS: [&str; 14] = [
    "*",
    "get",
    "delete",
    "list",
    "create",
    "update",
    "patch",
    "watch",
    "proxy",
    "deletecollection",
    "use",
    "bind",
    "escalate",
    "impersonate",
];
const URL_VERBS: [&str; 8] = ["*", "get", "post", "put", "delete", "patch", "head", "options"];

flags! {
    pub(crate) struct RoleFlags {
        args: Args,
        rule: RuleFlags,
        create: CreateFlags,
    }
}

flags! {
    pub(crate) struct ClusterRoleFlags {
        args: Args,
        rule: RuleFlags,
        non_resource_url: List,
        aggregation_rule: List,
        create: CreateFlags,
    }
}

flags! {
    /// What a role allows.
    struct RuleFlags {
        verb: List,
        resource: List,
        resource_name: List,
    }
}

flags! {
    pub(crate) struct RoleBindingFlags {
        args: Args,
        clusterrole: Text,
        role: Text,
        subjects: SubjectFlags,
        create: CreateFlags,
    }
}

flags! {
    pub(crate) struct ClusterRoleBindingFlags {
        args: Args,
        clusterrole: Text,
        subjects: SubjectFlags,
        create: CreateFlags,
    }
}

flags! {
    /// Whom a binding is for.
    struct SubjectFlags {
        user: List,
        group: List,
        serviceaccount: List,
    }
}

/// `kubectl create role`.
pub(crate) fn role(session: &mut Session<'_>, flags: &RoleFlags) -> Result<(), Failure> {
    let name = name_arg(&flags.args, "create role")?;
    let verbs = verbs(&flags.rule)?;
    warn_of_unusual_verbs(session, &verbs);
    if flags.rule.resource.split().is_empty() {
        return Err(Failure::client("at least one resource must be specified"));
    }

    let rules = rules(session, &flags.rule, &verbs)?;
    let mut value = new_object("Role", name);
    value["rules"] = json!(rules);
    submit(session, &flags.create, Kind::Role, value, None)
}

fn new_object(kind: &str, name: &str) -> Value {
    json!({"apiVersion": format!("{GROUP}/v1"), "kind": kind, "metadata": {"name": name}})
}

/// How a binding names a role, a user or a group.
fn reference(kind: &str, name: &str) -> Value {
    json!({"apiGroup": GROUP, "kind": kind, "name": name})
}

/// `kubectl create clusterrole`.
pub(crate) fn cluster_role(
    session: &mut Session<'_>,
    flags: &ClusterRoleFlags,
) -> Result<(), Failure> {
    let name = name_arg(&flags.args, "create clusterrole")?;
    let mut value = new_object("ClusterRole", name);
    let urls = distinct(flags.non_resource_url.split());
    let aggregation = flags.aggregation_rule.split();

    // A controller fills in the rules of an aggregated role, so it may have none of its own.
    if !aggregation.is_empty() {
        if !flags.rule.verb.split().is_empty()
            || !urls.is_empty()
            || !flags.rule.resource.split().is_empty()
            || flags.rule.resource_name.is_given()
        {
            let message = "aggregation rule must be specified without nonResourceURLs, verbs, \
                resources or resourceNames";
            return Err(Failure::client(message));
        }
        let mut labels = SortedMap::new();
        for pair in &aggregation {
            let Some((key, value)) = pair.split_once('=') else {
                return Err(Failure::client(format!(
                    "invalid argument {pair:?} for \"--aggregation-rule\" flag: malformed pair, expect \
                     string=string\nSee 'kubectl create clusterrole --help' for usage."
                )));
            };
            labels.insert(key.trim(), value.trim());
        }
        value["rules"] = Value::Null;
        value["aggregationRule"] = json!({"clusterRoleSelectors": [{"matchLabels": labels}]});
        return submit(session, &flags.create, Kind::ClusterRole, value, None);
    }

    let verbs = verbs(&flags.rule)?;
    if flags.rule.resource.split().is_empty() && urls.is_empty() {
        return Err(Failure::client("one of resource or nonResourceURL must be specified"));
    }
    if !flags.rule.resource.split().is_empty() {
        warn_of_unusual_verbs(session, &verbs);
    }
    let mut rules = rules(session, &flags.rule, &verbs)?;
    // One rule cannot be about both resources and URLs.
    if !urls.is_empty() {
        check_urls(&urls, &verbs)?;
        rules.push(json!({"verbs": verbs, "nonResourceURLs": urls}));
    }

    value["rules"] = json!(rules);
    submit(session, &flags.create, Kind::ClusterRole, value, None)
}

/// The deduplicated `--verb` values; `*` replaces all others.
fn verbs(flags: &RuleFlags) -> Result<Vec<&str>, Failure> {
    let mut verbs: Vec<&str> = Vec::new();
    for verb in flags.verb.split() {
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

fn warn_of_unusual_verbs(session: &mut Session<'_>, verbs: &[&str]) {
    for verb in verbs.iter().filter(|verb| !RESOURCE_VERBS.contains(verb)) {
        session.warn(&format!("'{verb}' is not a standard resource verb"));
    }
}

fn distinct(all: Vec<&str>) -> Vec<&str> {
    let mut seen = SortedSet::new();
    all.into_iter().filter(|word| seen.insert(*word)).collect()
}

fn check_urls(urls: &[&str], verbs: &[&str]) -> Result<(), Failure> {
    if let Some(verb) = verbs.iter().find(|verb| !URL_VERBS.contains(verb)) {
        return Err(Failure::client(format!("invalid verb: '{verb}' for nonResourceURL")));
    }

    for url in urls.iter().filter(|url| **url != "*") {
        if !url.starts_with('/') {
            return Err(Failure::client("nonResourceURL should start with /"));
        }
        if url.trim_suffix('*').contains('*') {
            return Err(Failure::client(
                "nonResourceURL only supports wildcard matches when '*' is at the end",
            ));
        }
    }
    Ok(())
}

/// The groups and resources to which kubectl confines a verb, if it does. Source: `specialVerbs`.
fn confinement(verb: &str) -> Option<&'static [(&'static str, &'static str)]> {
    match verb {
        "use" => Some(&[("policy", "podsecuritypolicies"), ("extensions", "podsecuritypolicies")]),
        "bind" | "escalate" => Some(&[(GROUP, "roles"), (GROUP, "clusterroles")]),
        "impersonate" => Some(&[
            ("", "users"),
            ("", "serviceaccounts"),
            ("", "groups"),
            ("authentication.k8s.io", "userextras"),
        ]),
        _ => None,
    }
}

/// The group and the plural of `resource[.group]`. Source: `validateResource`.
fn resolve_resource<'a>(
    session: &mut Session<'_>,
    word: &'a str,
    verbs: &[&str],
) -> Result<(&'a str, &'a str), Failure> {
    let (mut resource, mut group) = word.split_once('.').unwrap_or((word, ""));
    if resource.is_empty() {
        return Err(Failure::client(
            "resource must be specified if apiGroup/subresource specified",
        ));
    }
    if resource == "*" {
        return Ok((group, resource));
    }

    // RBAC knows only plural names, so `po` and `deploy` have to be resolved here.
    let resolved = resources::resolve_kind(session, word).and_then(|kind| {
        // What follows the dot is a group or its beginning, and never a version.
        let own = resources::group_of(kind, group);
        Ok((own.ok_or_else(|| resources::missing_type_error(word))?, kind.plural()))
    });
    session.check_suspended()?;
    if let Ok(found) = &resolved {
        (group, resource) = *found;
    }

    let mut is_special = false;
    for verb in verbs {
        let Some(allowed) = confinement(verb) else { continue };
        if !allowed.contains(&(group, resource)) {
            return Err(Failure::client(format!(
                "can not perform '{verb}' on '{resource}' in group '{group}'"
            )));
        }
        is_special = true;
    }

    // Users and groups can be impersonated, although the server has no such resources.
    if !is_special && let Err(failure) = resolved {
        let place = if group.is_empty() { String::new() } else { format!(" in group {group:?}") };
        return Err(Failure::Plain(failure.message() + &place));
    }
    Ok((group, resource))
}

/// One rule for each group of the resources that are named. Source: `generateResourcePolicyRules`.
fn rules(
    session: &mut Session<'_>,
    flags: &RuleFlags,
    verbs: &[&str],
) -> Result<Vec<Value>, Failure> {
    let mut args = flags.resource.split();
    // A bare `*` replaces all others, and stands for the core group alone.
    if args.contains(&"*") {
        args = vec!["*"];
    }

    let mut groups: SortedMap<&str, Vec<String>> = SortedMap::new();
    let mut is_checked = true;
    for arg in args {
        let (word, subresource) = arg.split_once('/').unwrap_or((arg, ""));
        let (group, plural) = if is_checked {
            resolve_resource(session, word, verbs)?
        } else {
            let (resource, group) = word.split_once('.').unwrap_or((word, ""));
            let resolved = resolve_resource(session, word, &[]);
            session.check_suspended()?;
            resolved.unwrap_or((group, resource))
        };
        // kubectl checks nothing that follows a `*`.
        is_checked &= plural != "*";

        let name = if subresource.is_empty() {
            plural.to_owned()
        } else {
            format!("{plural}/{subresource}")
        };
        let known = groups.entry(group).or_default();
        if !known.contains(&name) {
            known.push(name);
        }
    }

    // Unlike verbs and resources, names are not split at commas.
    let names = distinct(flags.resource_name.all().iter().map(String::as_str).collect());
    let mut rules = Vec::new();
    for (group, resources) in groups {
        let mut rule = json!({"apiGroups": [group], "resources": resources, "verbs": verbs});
        if !names.is_empty() {
            rule["resourceNames"] = json!(names);
        }
        rules.push(rule);
    }
    Ok(rules)
}

/// `kubectl create rolebinding`.
pub(crate) fn role_binding(
    session: &mut Session<'_>,
    flags: &RoleBindingFlags,
) -> Result<(), Failure> {
    let name = name_arg(&flags.args, "create rolebinding")?;
    let role = match (flags.clusterrole.or_empty(), flags.role.or_empty()) {
        ("", role) if !role.is_empty() => reference("Role", role),
        (role, "") if !role.is_empty() => reference("ClusterRole", role),
        _ => return Err(Failure::client("exactly one of clusterrole or role must be specified")),
    };

    let mut value = new_object("RoleBinding", name);
    value["roleRef"] = role;
    add_subjects(&mut value, &flags.subjects)?;
    submit(session, &flags.create, Kind::RoleBinding, value, Some("failed to create rolebinding"))
}

/// `kubectl create clusterrolebinding`.
pub(crate) fn cluster_role_binding(
    session: &mut Session<'_>,
    flags: &ClusterRoleBindingFlags,
) -> Result<(), Failure> {
    let Some(role) = flags.clusterrole.get() else {
        return Err(Failure::client("required flag(s) \"clusterrole\" not set"));
    };
    let name = possibly_empty_name_arg(&flags.args, "create clusterrolebinding")?;

    let mut value = new_object("ClusterRoleBinding", name);
    value["roleRef"] = reference("ClusterRole", role);
    add_subjects(&mut value, &flags.subjects)?;
    submit(
        session,
        &flags.create,
        Kind::ClusterRoleBinding,
        value,
        Some("failed to create clusterrolebinding"),
    )
}

fn add_subjects(binding: &mut Value, flags: &SubjectFlags) -> Result<(), Failure> {
    let mut subjects = Vec::new();
    for (kind, names) in [("User", &flags.user), ("Group", &flags.group)] {
        for name in names.all() {
            subjects.push(reference(kind, name));
        }
    }

    // A ServiceAccount is in the core group, so unlike users and groups it has no `apiGroup`.
    for arg in flags.serviceaccount.all() {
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
    if !subjects.is_empty() {
        binding["subjects"] = subjects.into();
    }
    Ok(())
}
