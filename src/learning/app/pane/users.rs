//! Whom the learner can become, and what each of them may do.

use podlab_engine::SortedMap;
use podlab_model::Meta;
use podlab_model::core::ServiceAccount;
use podlab_model::rbac::{ClusterRoleBinding, RoleBinding};
use podlab_session::Cluster;
use podlab_session::access::kubeconfig::{ADMIN, CLUSTER};
use podlab_session::access::{Decision, Opinion, User};

use crate::context::Context;
use crate::symbols::Meaning;

/// It has another name in a copy of a node's `admin.conf`.
pub fn administrators_context(cluster: &Cluster) -> &str {
    let contexts = cluster.kubeconfig().contexts();
    let own = contexts.iter().find(|(_, context)| context.user == ADMIN);
    own.filter(|_| !contexts.contains_key(CLUSTER)).map_or(CLUSTER, |(name, _)| name.as_str())
}

fn is_component(user: &str) -> bool {
    user.starts_with("system:") || user == "kube-apiserver-kubelet-client"
}

/// User names, each with a namespace to ask about.
pub fn subjects(cluster: &Cluster) -> SortedMap<String, String> {
    let global = cluster.all::<ClusterRoleBinding>();
    let local = cluster.all::<RoleBinding>();
    let bindings = global
        .iter()
        .map(|binding| (&binding.subjects, "default"))
        .chain(local.iter().map(|binding| (&binding.subjects, binding.metadata.namespace())));

    let mut found = SortedMap::new();
    for (subjects, namespace) in bindings {
        let users = subjects
            .iter()
            .flatten()
            .filter(|subject| subject.kind == "User" && !is_component(&subject.name));
        found.extend(users.map(|user| (user.name.clone(), namespace.to_owned())));
    }

    for account in cluster
        .all::<ServiceAccount>()
        .iter()
        .filter(|account| !account.metadata.namespace().starts_with("kube-"))
    {
        let namespace = account.metadata.namespace();
        let name = account.metadata.name();
        found.insert(format!("system:serviceaccount:{namespace}:{name}"), namespace.to_owned());
    }
    found
}

/// The authorizer and its reason. An RBAC reason is cut before its subject, which is the user.
fn short_reason(opinion: &Opinion) -> String {
    let mode = opinion.mode.as_str();
    let reason = opinion.reason.trim_start_matches("RBAC: allowed by ");
    if reason.is_empty() {
        return mode.to_owned();
    }

    let grant = reason.split_once("\" to ").map_or(reason, |(grant, _)| grant);
    format!("{mode}: {}", grant.replace('"', ""))
}

pub fn verdict(context: &Context<'_>, user: &User, opinions: &[Opinion]) -> (Meaning, String) {
    match opinions.last() {
        // The group `system:masters` is allowed before any authorizer is asked.
        _ if user.is_in(User::MASTERS) => (Meaning::Good, context.text("users-superuser")),
        Some(last) if last.decision.is_none() => {
            (Meaning::Bad, context.text("users-up-to-webhook"))
        }
        _ if opinions.iter().any(|opinion| opinion.decision.is_none()) => {
            (Meaning::Warning, context.text("users-not-asked"))
        }
        Some(last) if last.decision == Some(Decision::Allow) => (Meaning::Good, short_reason(last)),
        Some(last) if last.decision == Some(Decision::Deny) => (Meaning::Bad, short_reason(last)),
        _ => (Meaning::Bad, context.text("users-not-allowed")),
    }
}
