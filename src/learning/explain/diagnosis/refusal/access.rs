//! Authentication and authorisation: who the caller is, and which right is missing.

use podlab_apiserver::authorization::{Attributes, Decision};
use podlab_apiserver::preview::{Objection, Preview};
use podlab_apiserver::{Mode, Reason, User};
use podlab_cluster::Cluster;
use podlab_kubectl::words::quoted;

use super::{Attempt, grants, namespace_option};
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Remedy, Subject};

findings! {
    enum Finding {
        "access-bad-token" => BadToken { problem: String },
        "access-no-credentials" => NoCredentials {},
        "access-new-token" => NewToken {},
        "access-may-not-impersonate" => MayNotImpersonate { target: String },
        "access-escalation" => Escalation { user: String },
        "access-forbidden" => Forbidden { user: String, verb: String, resource: String, namespace: String, is_namespaced: bool },
        "access-no-binding" => NoBinding { user: String, verb: String, resource: String },
        "access-groups" => Groups { user: String, groups: Vec<String> },
        "access-no-mode-allows" => NoModeAllows { modes: Vec<String> },
        "access-mode-denies" => ModeDenies { mode: String, reason: String },
        "access-webhook-failed" => WebhookFailed { message: String },
        "access-grant" => Grant {},
    }
}

pub(super) fn explain(
    cluster: &Cluster,
    attempt: &Attempt<'_>,
    preview: &Preview,
) -> Option<Verdict> {
    let refusal = preview.refusal.as_ref()?;
    let finding = match (&preview.user, &preview.objection) {
        (None, Some(Objection::Token(problem))) => {
            let verdict = attempt.because_of_itself(Finding::BadToken { problem: problem.clone() });
            return Some(verdict.remedy(Remedy::advice(Finding::NewToken {})));
        }
        (None, _) => match attempt.request.impersonate.as_ref() {
            Some(target) if !refusal.is(Reason::Unauthorized) => {
                Finding::MayNotImpersonate { target: target.name.to_string() }
            }
            _ => Finding::NoCredentials {},
        },
        (Some(user), Some(Objection::Authorization)) if *user.name == *User::ANONYMOUS => {
            Finding::NoCredentials {}
        }
        (Some(_), Some(Objection::Authorization)) if refusal.is(Reason::InternalError) => {
            Finding::WebhookFailed { message: refusal.message.clone() }
        }
        (Some(user), Some(Objection::Authorization)) => {
            return Some(forbidden(cluster, attempt, user));
        }
        (Some(user), Some(Objection::Escalation)) if refusal.is(Reason::Forbidden) => {
            Finding::Escalation { user: user.name.to_string() }
        }
        _ => return None,
    };
    Some(attempt.because_of_itself(finding))
}

fn forbidden(cluster: &Cluster, attempt: &Attempt<'_>, user: &User) -> Verdict {
    let action = Attributes::from_request(attempt.request, user);
    let finding = Finding::Forbidden {
        user: user.name.to_string(),
        verb: action.verb.to_owned(),
        resource: resource_of(&action),
        namespace: action.namespace.to_owned(),
        is_namespaced: !action.namespace.is_empty(),
    };

    // For a command, this says more than that it was refused.
    let symptom = match attempt.sender {
        Subject::Refusal => Verdict::unwell(finding),
        _ => attempt.because_of_itself(finding),
    };
    if let Some(finding) = other_mode(cluster, &action) {
        return symptom.then(attempt.sender.clone(), finding);
    }

    let verdict =
        grants::near_miss(cluster, &action, &symptom, &attempt.sender).unwrap_or_else(|| {
            let finding = Finding::NoBinding {
                user: user.name.to_string(),
                verb: action.verb.to_owned(),
                resource: resource_of(&action),
            };
            let groups = user.groups.iter().map(ToString::to_string).collect();
            let note = Finding::Groups { user: user.name.to_string(), groups };
            symptom.then(attempt.sender.clone(), finding).note(note)
        });

    let has_cure = verdict.remedies.iter().any(|remedy| remedy.change.is_some());
    if has_cure { verdict } else { verdict.remedy(grant(&action, &attempt.sender)) }
}

/// `None` if RBAC has the last word.
fn other_mode(cluster: &Cluster, action: &Attributes<'_>) -> Option<Finding> {
    let node = cluster.deciding_server();
    let opinions = node.server.opinions(action, node.etcd.store());
    if let Some(denial) = opinions.iter().find(|it| it.decision == Some(Decision::Deny)) {
        let mode = denial.mode.as_str().to_owned();
        return Some(Finding::ModeDenies { mode, reason: denial.reason.clone() });
    }

    let modes = opinions.iter().map(|opinion| opinion.mode.as_str().to_owned()).collect();
    let has_rbac = opinions.iter().any(|opinion| opinion.mode == Mode::Rbac);
    (!has_rbac).then_some(Finding::NoModeAllows { modes })
}

/// `deployments.apps/scale`, as `kubectl create role` takes it.
fn resource_of(action: &Attributes<'_>) -> String {
    let dot = if action.group.is_empty() { "" } else { "." };
    let slash = if action.subresource.is_empty() { "" } else { "/" };
    [action.resource, dot, action.group, slash, action.subresource].concat()
}

/// A role with this one right, and its binding.
fn grant(action: &Attributes<'_>, sender: &Subject) -> Remedy {
    let user = &action.user.name;
    let account = grants::account_of(user);
    let (short_name, subject) = match account {
        Some((namespace, name)) => (name, format!("--serviceaccount={namespace}:{name}")),
        None => (&**user, format!("--user={user}")),
    };

    let words = [short_name, action.verb, action.resource, action.subresource];
    let name = quoted(words.join("-").replace(['/', '%'], "-").trim_end_matches('-'));
    let role = if action.namespace.is_empty() { "clusterrole" } else { "role" };
    let place = namespace_option(action.namespace);
    let verb = action.verb;
    let resource = resource_of(action);
    let subject = quoted(&subject);
    let commands = format!(
        "kubectl create {role} {name} --verb={verb} --resource={resource}{place}\n\
         kubectl create {role}binding {name} --{role}={name} {subject}{place}"
    );

    let remedy = Remedy::commands(Finding::Grant {}, commands);
    if *sender != Subject::Refusal || !action.subresource.is_empty() {
        return remedy;
    }
    let scope = if action.namespace.is_empty() { " -A" } else { &place };
    remedy.proved_by(format!("kubectl auth can-i {verb} {resource}{scope} --as={}", quoted(user)))
}
