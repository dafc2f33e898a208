//! The Secret with the certificate of an Ingress or a listener, and what a client thinks of it.

use podlab_cluster::Cluster;
use podlab_machine::cri::{Certificate, VerifyError};
use podlab_model::core::Secret;
use podlab_model::{Kind, ObjectKey};

use crate::diagnosis::any_object::near_note;
use crate::diagnosis::lookup::{near_miss, read};
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Field, Remedy};

findings! {
    enum Finding {
        "tls-no-secret" => NoSecret { object: ObjectKey, secret: ObjectKey },
        "tls-use-secret" => UseSecret { secret: ObjectKey },
        "tls-create-secret" => CreateSecret { name: String },
        "tls-no-certificate" => NoCertificate { object: ObjectKey, secret: ObjectKey },
        "tls-other-names" => OtherNames { holder: ObjectKey, host: String, names: Vec<String> },
        "tls-out-of-date" => OutOfDate { holder: ObjectKey, expired: bool },
        "tls-issue" => Issue { host: String },
    }
}

/// Checks the Secret that `reference` names, and its certificate for each host.
pub(super) fn secret_problem(
    cluster: &Cluster,
    reference: Field,
    key: &ObjectKey,
    hosts: &[String],
) -> Option<Verdict> {
    let object = reference.object.clone();
    let create = Remedy::advice(Finding::CreateSecret { name: key.name.to_string() });
    let Some(secret) = read::<Secret>(cluster, &key.namespace, &key.name) else {
        let verdict = Verdict::unwell(Finding::NoSecret { object, secret: key.clone() });
        if Culprit::deletion(cluster, key).is_some() {
            return Some(verdict.because_of(key.clone()).remedy(create));
        }

        let remedy = match near_miss(cluster, key).filter(|near| near.namespace == key.namespace) {
            Some(near) => {
                let name = near.name.to_string().into();
                Remedy::set(Finding::UseSecret { secret: near }, cluster, &reference, name)
            }
            None => create,
        };
        return Some(verdict.note_if(near_note(cluster, key)).at_field(reference).remedy(remedy));
    };

    // The root is the reference, since the data of a Secret is not to be shown.
    let bytes = secret.data.as_ref().and_then(|data| data.get("tls.crt"));
    let chain = bytes.map(|bytes| Certificate::parse_chain(&bytes.0)).unwrap_or_default();
    let Some(certificate) = chain.first() else {
        let finding = Finding::NoCertificate { object, secret: key.clone() };
        return Some(Verdict::unwell(finding).at_field(reference).remedy(create));
    };

    let problem =
        hosts.iter().find_map(|host| certificate_problem(cluster, key, certificate, host));
    problem.map(|verdict| verdict.at_field(reference))
}

/// Checks the names and the dates. Whom a client trusts is its own business.
pub(super) fn certificate_problem(
    cluster: &Cluster,
    holder: &ObjectKey,
    certificate: &Certificate,
    host: &str,
) -> Option<Verdict> {
    let trusted = [certificate.clone()];
    let error = certificate.verify_error(host, &trusted, cluster.now())?;

    let holder = holder.clone();
    let finding = match error {
        VerifyError::Expired => Finding::OutOfDate { holder, expired: true },
        VerifyError::NotYetValid => Finding::OutOfDate { holder, expired: false },
        VerifyError::HostnameMismatch => {
            let mut names = certificate.names.clone();
            names.extend(names.is_empty().then(|| certificate.subject.clone()));
            Finding::OtherNames { holder, host: host.to_owned(), names }
        }
        VerifyError::SelfSigned | VerifyError::UnknownIssuer => return None,
    };
    Some(Verdict::unwell(finding).remedy(Remedy::advice(Finding::Issue { host: host.to_owned() })))
}

pub(super) fn secret_key(namespace: &str, name: &str) -> ObjectKey {
    ObjectKey::new(Kind::Secret, namespace, name)
}
