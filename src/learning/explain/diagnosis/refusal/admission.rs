//! Admission refuses: the Pod names an object that does not exist, or fails a policy.

use podlab_cluster::{Cluster, ComponentName};
use podlab_kubectl::words::quoted;
use podlab_model::{Kind, ObjectKey};
use serde_json::json;

use super::{Attempt, namespace_option};
use crate::diagnosis::any_object::near_note;
use crate::diagnosis::lookup::near_miss;
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Field, Remedy, Subject};

findings! {
    enum Finding {
        "admission-names-missing" => NamesMissing { object: ObjectKey },
        "admission-name-other" => NameOther { object: ObjectKey },
        "admission-create" => Create { object: ObjectKey },
        "admission-drop-class" => DropClass { object: ObjectKey },
        "admission-policy" => Policy { policy: ObjectKey, message: String },
        "admission-policy-binding" => PolicyBinding { binding: ObjectKey },
        "admission-meet-policy" => MeetPolicy {},
    }
}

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
