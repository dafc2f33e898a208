//! Bindings whose role or ServiceAccount does not exist, and requests that get no certificate.

use podlab_cluster::Cluster;
use podlab_kubectl::words::quoted;
use podlab_model::certificates::CertificateSigningRequest;
use podlab_model::{Object, ObjectKey};
use serde_json::json;

use super::controller;
use crate::diagnosis::any_object::{self, near_note};
use crate::diagnosis::lookup::near_miss;
use crate::diagnosis::message::findings;
use crate::diagnosis::refusal::grants::Binding;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Field, Remedy};

findings! {
    enum Finding {
        "binding-grants" => Grants { object: ObjectKey, role: ObjectKey, subjects: Vec<String> },
        "binding-no-subjects" => NoSubjects { object: ObjectKey },
        "binding-no-account" => NoAccount { object: ObjectKey, account: ObjectKey, namespace: String },
        "binding-name-account" => NameAccount { account: String },
        "signing-issued" => Issued { object: ObjectKey },
        "signing-pending" => Pending { object: ObjectKey, user: String },
        "signing-denied" => Denied { object: ObjectKey },
        "signing-failed" => Failed { object: ObjectKey, message: String },
        "signing-approved" => Approved { object: ObjectKey },
        "signing-no-signer" => NoSigner { object: ObjectKey, signer: String },
        "signing-approve" => Approve {},
        "signing-ask-again" => AskAgain {},
    }
}

/// Those that the controller manager signs for. Source: `certificates/v1/types.go`.
const SIGNERS: [&str; 3] = [
    "kubernetes.io/kube-apiserver-client",
    "kubernetes.io/kube-apiserver-client-kubelet",
    "kubernetes.io/kubelet-serving",
];

pub(super) fn examine_binding(cluster: &Cluster, object: &Object) -> Verdict {
    // Kubernetes binds accounts that it creates only when their controller first runs.
    let Some(binding) = Binding::of(cluster, object).filter(|binding| !binding.is_built_in())
    else {
        return any_object::examine(cluster, object);
    };
    if let Some(verdict) =
        binding.missing_role(cluster, None).or_else(|| missing_account(cluster, &binding))
    {
        return verdict;
    }

    let subjects: Vec<_> =
        binding.grantees.iter().map(|it| format!("{} {}", it.kind, it.name)).collect();
    let Binding { key: object, role, .. } = binding;
    if subjects.is_empty() {
        let field = Field::new(&object, "/subjects");
        return Verdict::unwell(Finding::NoSubjects { object }).at_field(field);
    }
    Verdict::healthy(Finding::Grants { object, role, subjects })
}

fn missing_account(cluster: &Cluster, binding: &Binding) -> Option<Verdict> {
    let (index, account) = binding.grantees.iter().enumerate().find_map(|(index, grantee)| {
        let account = binding.account(grantee)?;
        cluster.object(&account).is_none().then_some((index, account))
    })?;

    let verdict = Verdict::unwell(Finding::NoAccount {
        object: binding.key.clone(),
        account: account.clone(),
        namespace: account.namespace.to_string(),
    });
    if let Some(deletion) = Culprit::deletion(cluster, &account) {
        return Some(verdict.rooted_in(deletion));
    }

    let field = Field::new(&binding.key, format!("/subjects/{index}"));
    let verdict = verdict.note_if(near_note(cluster, &account)).at_field(field.clone());
    let Some(meant) = near_miss(cluster, &account) else { return Some(verdict) };
    let subject =
        json!({"kind": "ServiceAccount", "name": *meant.name, "namespace": *meant.namespace});
    let advice = Finding::NameAccount { account: meant.namespaced_name() };
    Some(verdict.remedy(Remedy::set(advice, cluster, &field, subject)))
}

pub(super) fn examine_signing_request(
    cluster: &Cluster,
    whole: &Object,
    request: &CertificateSigningRequest,
) -> Verdict {
    let object = whole.key();
    let status = request.status.clone().unwrap_or_default();
    if status.certificate.is_some_and(|certificate| !certificate.0.is_empty()) {
        return Verdict::healthy(Finding::Issued { object });
    }

    let conditions = status.conditions.unwrap_or_default();
    let [denied, failed, approved] = ["Denied", "Failed", "Approved"]
        .map(|type_| conditions.iter().find(|it| it.type_ == type_));
    let ask_again = Remedy::advice(Finding::AskAgain {});
    if denied.is_some() {
        let field = Field::new(&object, "/status/conditions");
        return Verdict::unwell(Finding::Denied { object }).at_field(field).remedy(ask_again);
    }
    if let Some(failure) = failed {
        let field = Field::new(&object, "/spec/usages");
        let message = failure.message.clone().unwrap_or_default();
        return Verdict::unwell(Finding::Failed { object, message })
            .at_field(field)
            .remedy(ask_again);
    }

    if approved.is_none() {
        let command = format!("kubectl certificate approve {}", quoted(&object.name));
        let user = request.spec.username.clone().unwrap_or_default();
        let verdict = Verdict::unwell(Finding::Pending { object, user });
        return verdict.remedy(Remedy::commands(Finding::Approve {}, command));
    }

    let signer = request.spec.signer_name.clone();
    if !SIGNERS.contains(&signer.as_str()) {
        let field = Field::new(&object, "/spec/signerName");
        return Verdict::unwell(Finding::NoSigner { object, signer }).at_field(field);
    }
    let symptom = Verdict::progressing(Finding::Approved { object });
    controller::absent(cluster, whole, &symptom).unwrap_or(symptom)
}
