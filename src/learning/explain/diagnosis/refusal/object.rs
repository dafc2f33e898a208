//! The refusal lies in the object: it is invalid, absent, there already, changed by somebody else,
//! or protected by a budget. What fits nothing else is quoted.

use podlab_apiserver::preview::Preview;
use podlab_apiserver::{FieldCause, Reason, Status, Subresource, Verb};
use podlab_cluster::Cluster;
use podlab_kubectl::words::quoted;
use podlab_model::{Kind, Meta, ObjectKey, Pod, metrics};

use super::{Attempt, limit_range, server, written_at};
use crate::diagnosis::any_object::near_note;
use crate::diagnosis::lookup::{near_miss, read};
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::workload::{autoscaler, budget};
use crate::diagnosis::{Culprit, Field, Remedy, Subject};

findings! {
    enum Finding {
        "request-quoted" => Quoted { message: String },
        "request-no-namespace" => NoNamespace { namespace: String },
        "request-create-namespace" => CreateNamespace {},
        "request-namespace-terminating" => NamespaceTerminating { namespace: String },
        "request-not-in-namespace" => NotInNamespace { object: ObjectKey, namespace: String, other: String },
        "request-add-namespace" => AddNamespace { namespace: String },
        "request-exists" => Exists { object: ObjectKey },
        "request-still-exists" => StillExists { object: ObjectKey },
        "request-apply-instead" => ApplyInstead {},
        "request-modified" => Modified { object: ObjectKey },
        "request-read-again" => ReadAgain {},
        "request-field-owned" => FieldOwned { field: String, conflict: String },
        "request-force-conflicts" => ForceConflicts {},
        "request-immutable" => Immutable { object: ObjectKey, field: String },
        "request-mostly-immutable" => MostlyImmutable { object: ObjectKey },
        "request-replace" => Replace {},
        "request-invalid" => Invalid { field: String, problem: String },
        "request-eviction-blocked" => EvictionBlocked { pod: ObjectKey, budget: ObjectKey },
    }
}

/// `None` if the request would pass now.
pub(super) fn explain(
    cluster: &Cluster,
    attempt: &Attempt<'_>,
    preview: &Preview,
) -> Option<Verdict> {
    let request = attempt.request;
    if metrics::is_metrics(request.kind) && preview.refusal.is_some() {
        return autoscaler::metrics_api_fault(cluster, &attempt.sender, &attempt.symptom);
    }
    // `kubectl top` looks for the API before it asks it.
    if request.kind == Kind::APIService
        && *request.name == *metrics::API_SERVICE
        && attempt.status.is(Reason::NotFound)
    {
        return autoscaler::metrics_api_fault(cluster, &attempt.sender, &attempt.symptom);
    }
    if attempt.lacks_body() {
        return Some(quote(cluster, attempt, attempt.status));
    }
    let Some(status) = preview.refusal.as_deref() else { return beyond_preview(cluster, attempt) };

    let causes = status.details.as_ref().map_or(&[][..], |details| &details.causes);
    let explained = match status.reason {
        // The Pod has gone some other way, which is all that an eviction wants.
        Reason::NotFound if request.subresource == Subresource::Eviction => return None,
        _ if request.subresource == Subresource::Eviction => blocked_eviction(cluster, attempt),
        Reason::NotFound => not_found(cluster, attempt),
        Reason::AlreadyExists => {
            preview.object.as_ref().map(|it| exists(cluster, attempt, it.key()))
        }
        Reason::Conflict => Some(conflict(attempt, causes)),
        Reason::Invalid => limit_range::default_below_request(cluster, attempt, preview)
            .or_else(|| invalid(attempt, causes)),
        _ if causes.iter().any(|cause| cause.reason == "NamespaceTerminating") => {
            let finding =
                Finding::NamespaceTerminating { namespace: request.namespace.to_string() };
            Some(attempt.because_of_itself(finding).because_of(namespace_of(attempt)))
        }
        _ => None,
    };
    Some(explained.unwrap_or_else(|| quote(cluster, attempt, status)))
}

/// A preview checks only the access of a read, and does not know the size that etcd takes.
fn beyond_preview(cluster: &Cluster, attempt: &Attempt<'_>) -> Option<Verdict> {
    let Attempt { request, status, .. } = *attempt;
    let key = request.key();
    if status.is(Reason::NotFound) && request.kind.is_stored() {
        return not_found(cluster, attempt);
    }

    if request.subresource.is_stream() && !matches!(status.code, 401 | 403) {
        let pod = read::<Pod>(cluster, &key.namespace, &key.name);
        let has_recovered =
            pod.is_some_and(|pod| pod.is_ready()) && written_at(cluster, &key) > attempt.at;
        return (!has_recovered).then(|| quote(cluster, attempt, status).because_of(key));
    }

    let is_read = matches!(request.verb, Verb::Get | Verb::List | Verb::Watch);
    let is_malformed =
        (is_read || !request.kind.is_stored()) && matches!(status.code, 400 | 404 | 405 | 422);
    let is_too_large = status.code == 413
        || (server::is_failure_of_server(status) && status.message.contains("too large"));
    (is_malformed || is_too_large).then(|| quote(cluster, attempt, status))
}

/// The server's own words, at the rule that they name if there is one.
fn quote(cluster: &Cluster, attempt: &Attempt<'_>, status: &Status) -> Verdict {
    let rules = crate::refusal::refusals(cluster, &attempt.request.namespace, &status.message);
    let about = rules.into_iter().next().map_or(attempt.sender.clone(), |rule| rule.object.into());
    attempt.because(about, Finding::Quoted { message: status.message.clone() })
}

fn namespace_of(attempt: &Attempt<'_>) -> ObjectKey {
    ObjectKey::new(Kind::Namespace, "", attempt.request.namespace.clone())
}

/// `None` if both the object and its namespace exist.
fn not_found(cluster: &Cluster, attempt: &Attempt<'_>) -> Option<Verdict> {
    let request = attempt.request;
    let namespace = namespace_of(attempt);
    if request.kind.is_namespaced() && cluster.object(&namespace).is_none() {
        return Some(no_namespace(cluster, attempt, &namespace));
    }

    let place = if request.kind.is_namespaced() { &*request.namespace } else { "" };
    let key = ObjectKey::new(request.kind, place, request.name.clone());
    let is_creation = request.verb == Verb::Create && request.subresource == Subresource::None;
    if is_creation || key.name.is_empty() || cluster.object(&key).is_some() {
        return None;
    }

    let elsewhere = near_miss(cluster, &key).filter(|near| near.namespace != key.namespace);
    let Some(elsewhere) = elsewhere else { return Some(attempt.symptom.clone().because_of(key)) };
    let other = elsewhere.namespace.to_string();
    let advice = Remedy::advice(Finding::AddNamespace { namespace: other.clone() });
    let finding = Finding::NotInNamespace { namespace: place.to_owned(), object: key, other };
    Some(attempt.because(elsewhere, finding).remedy(advice))
}

fn no_namespace(cluster: &Cluster, attempt: &Attempt<'_>, key: &ObjectKey) -> Verdict {
    let verdict =
        attempt.because_of_itself(Finding::NoNamespace { namespace: key.name.to_string() });
    let near = near_note(cluster, key);
    let is_wanted = near.is_none() && attempt.request.verb == Verb::Create;

    let verdict = match Culprit::deletion(cluster, key) {
        Some(deletion) => verdict.rooted_in(deletion),
        None => verdict.note_if(near),
    };
    let command = format!("kubectl create namespace {}", quoted(&key.name));
    if is_wanted {
        verdict.remedy(Remedy::commands(Finding::CreateNamespace {}, command))
    } else {
        verdict
    }
}

fn exists(cluster: &Cluster, attempt: &Attempt<'_>, key: ObjectKey) -> Verdict {
    let object = key.clone();
    if cluster.object(&key).is_some_and(|found| found.meta().is_terminating()) {
        return attempt.because_of_itself(Finding::StillExists { object }).because_of(key);
    }

    let verdict = attempt.because(key.clone(), Finding::Exists { object });
    let verdict = verdict.at_field(Field::new(&key, "/metadata/name"));
    match attempt.sender {
        Subject::Refusal => verdict.remedy(Remedy::advice(Finding::ApplyInstead {})),
        _ => verdict,
    }
}

fn conflict(attempt: &Attempt<'_>, causes: &[FieldCause]) -> Verdict {
    let object = attempt.request.key();
    let (finding, advice) = match causes.iter().find(|it| it.reason == "FieldManagerConflict") {
        Some(cause) => (
            Finding::FieldOwned { field: cause.field.clone(), conflict: cause.message.clone() },
            Finding::ForceConflicts {},
        ),
        None => (Finding::Modified { object: object.clone() }, Finding::ReadAgain {}),
    };
    attempt.because(object, finding).remedy(Remedy::advice(advice))
}

fn invalid(attempt: &Attempt<'_>, causes: &[FieldCause]) -> Option<Verdict> {
    let object = attempt.request.key();
    let is_update = attempt.request.verb != Verb::Create;

    // Validation has no reason of its own for these; both are known by their wording.
    let immutable = causes.iter().filter(|_| is_update).find_map(|cause| {
        let object = object.clone();
        if cause.field == "spec" && cause.reason == "FieldValueForbidden" {
            return Some(Finding::MostlyImmutable { object });
        }
        let is_fixed = ["immutable", "cannot change", "may not change"]
            .iter()
            .any(|it| cause.message.contains(it));
        is_fixed.then(|| Finding::Immutable { object, field: cause.field.clone() })
    });
    if let Some(finding) = immutable {
        return Some(attempt.because(object, finding).remedy(Remedy::advice(Finding::Replace {})));
    }

    let mut findings = causes.iter().filter(|cause| !cause.field.is_empty()).map(|cause| {
        Finding::Invalid { field: cause.field.clone(), problem: cause.message.clone() }
    });
    let verdict = attempt.because_of_itself(findings.next()?);
    Some(verdict.note_if(findings.next()).note_if(findings.next()))
}

fn blocked_eviction(cluster: &Cluster, attempt: &Attempt<'_>) -> Option<Verdict> {
    let key = attempt.request.key();
    let pod = read::<Pod>(cluster, &key.namespace, &key.name)?;
    let budget = budget::selecting(cluster, &pod).into_iter().next()?;
    let finding = Finding::EvictionBlocked { pod: key, budget: budget.clone() };
    Some(attempt.because_of_itself(finding).because_of(budget))
}
