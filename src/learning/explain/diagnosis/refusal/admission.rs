//! Admission refuses: the Pod names an object that does not exist, violates Pod Security, or
//! fails a policy.

use podlab_cluster::{Cluster, ComponentName};
use podlab_kubectl::words::quoted;
use podlab_model::{Kind, ObjectKey};
use serde_json::json;

use super::{Attempt, namespace_option};
use crate::diagnosis::any_object::near_note;
use crate::diagnosis::lookup::{kubectl, near_miss};
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Field, Remedy, Subject};

findings! {
    enum Finding {
        "admission-names-missing" => NamesMissing { object: ObjectKey },
        "admission-name-other" => NameOther { object: ObjectKey },
        "admission-create" => Create { object: ObjectKey },
        "admission-drop-class" => DropClass { object: ObjectKey },
        "admission-pod-security" => PodSecurity { namespace: String, level: String, checks: Vec<String> },
        "admission-harden" => Harden {},
        "admission-meet-level" => MeetLevel { level: String },
        "admission-lower-level" => LowerLevel { level: String },
        "admission-policy" => Policy { policy: ObjectKey, message: String },
        "admission-policy-binding" => PolicyBinding { binding: ObjectKey },
        "admission-meet-policy" => MeetPolicy {},
    }
}

const ENFORCE_LABEL: &str = "pod-security.kubernetes.io/enforce";
/// The checks of the level `restricted` that a plain container fails.
const HARDENING_CHECKS: [&str; 4] = [
    "allowPrivilegeEscalation != false",
    "unrestricted capabilities",
    "runAsNonRoot != true",
    "seccompProfile",
];
/// Any user but root will do.
const USER_ID: u32 = 1000;

pub(super) fn missing(cluster: &Cluster, attempt: &Attempt<'_>, key: &ObjectKey) -> Verdict {
    let mut verdict = attempt.because(key.clone(), Finding::NamesMissing { object: key.clone() });
    if key.kind == Kind::ServiceAccount && &*key.name == "default" {
        let component = ComponentName::KubeControllerManager;
        return verdict.because_of(Subject::Component { component, node: None });
    }

    let field = attempt.field(match key.kind {
        Kind::ServiceAccount => "/spec/serviceAccountName",
        Kind::PriorityClass => "/spec/priorityClassName",
        _ => "/spec/runtimeClassName",
    });
    let deletion = Culprit::deletion(cluster, key);
    let meant = near_miss(cluster, key).filter(|near| near.namespace == key.namespace);
    if deletion.is_none() {
        verdict = verdict.note_if(near_note(cluster, key));
    }

    let object = key.clone();
    let remedy = match (&field, meant) {
        (Some(field), Some(object)) if deletion.is_none() => {
            let name = json!(*object.name);
            Remedy::set(Finding::NameOther { object }, cluster, field, name)
        }
        _ if key.kind == Kind::ServiceAccount => {
            let place = namespace_option(&key.namespace);
            let command = format!("kubectl create serviceaccount {}{place}", quoted(&key.name));
            Remedy::commands(Finding::Create { object }, command)
        }
        (Some(field), _) => Remedy::remove(Finding::DropClass { object }, cluster, field),
        (None, _) => Remedy::advice(Finding::DropClass { object }),
    };

    match deletion.or(field.map(Culprit::Field)) {
        Some(culprit) => verdict.remedy(remedy).rooted_in(culprit),
        None => verdict.remedy(remedy),
    }
}

pub(super) fn pod_security(
    cluster: &Cluster,
    attempt: &Attempt<'_>,
    level: &str,
    checks: &[&'static str],
) -> Verdict {
    let name = &attempt.request.namespace;
    let namespace = ObjectKey::new(Kind::Namespace, "", name.clone());
    let level = level.trim_end_matches(":latest").to_owned();
    let is_only_plain = checks.iter().all(|check| HARDENING_CHECKS.contains(check));

    let comply = hardening(cluster, attempt)
        .filter(|_| is_only_plain)
        .unwrap_or_else(|| Remedy::advice(Finding::MeetLevel { level: level.clone() }));
    let lower = if is_only_plain { "baseline" } else { "privileged" };
    let relabel = format!("{} {ENFORCE_LABEL}={lower} --overwrite", kubectl("label", &namespace));

    let checks = checks.iter().map(|check| (*check).to_owned()).collect();
    let finding = Finding::PodSecurity { namespace: name.to_string(), level, checks };
    attempt
        .because(namespace.clone(), finding)
        .at_field(Field::new(&namespace, "/metadata/labels").child(ENFORCE_LABEL))
        .remedy(comply)
        .remedy(Remedy::commands(Finding::LowerLevel { level: lower.to_owned() }, relabel))
}

/// `None` unless there is a template with a single container.
fn hardening(cluster: &Cluster, attempt: &Attempt<'_>) -> Option<Remedy> {
    let spec = attempt.field("/spec")?.value(cluster)?;
    if spec["containers"].as_array()?.len() > 1 || !spec["initContainers"].is_null() {
        return None;
    }

    let mut context = spec["containers"][0]["securityContext"].clone();
    context["allowPrivilegeEscalation"] = json!(false);
    context["capabilities"] = json!({"drop": ["ALL"]});
    context["runAsNonRoot"] = json!(true);
    context["seccompProfile"] = json!({"type": "RuntimeDefault"});
    if context["runAsUser"].is_null() && spec["securityContext"]["runAsUser"].is_null() {
        context["runAsUser"] = json!(USER_ID);
    }

    let field = attempt.field("/spec/containers/0/securityContext")?;
    Some(Remedy::set(Finding::Harden {}, cluster, &field, context))
}

pub(super) fn policy(
    attempt: &Attempt<'_>,
    policy: &ObjectKey,
    binding: &ObjectKey,
    message: &str,
) -> Verdict {
    let finding = Finding::Policy { policy: policy.clone(), message: message.to_owned() };
    attempt
        .because(policy.clone(), finding)
        .note(Finding::PolicyBinding { binding: binding.clone() })
        .at_field(Field::new(policy, "/spec/validations"))
        .remedy(Remedy::advice(Finding::MeetPolicy {}))
}
