//! Finds comparisons with a value that the field can never have. This needs no cluster.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use cel::common::ast::operators::{EQUALS, IN, NOT_EQUALS};
use cel::common::ast::{Expr, IdedExpr};
use podlab_model::{Kind, suggest};

use super::call::Argument;
use super::doubt::Doubt;
use super::field::Field;
use super::syntax::{Subject, Variable, fields_of, operation, origin, visit};
use super::type_check::literal;
use crate::failure::BARE_KINDS;

/// What follows the STATUS of a cordoned node.
pub(crate) const CORDONED: &str = ",SchedulingDisabled";

/// What the column STATUS can show for the kinds where that is a short list. A node's may be followed
/// by [`CORDONED`]. Source: `pkg/printers/internalversion/printers.go`.
pub(crate) const STATUSES: [(Kind, &[&str]); 5] = [
    (Kind::Namespace, &["Active", "Terminating"]),
    (Kind::Node, &["Ready", "NotReady", "Unknown"]),
    (Kind::PersistentVolumeClaim, &["Pending", "Bound", "Lost", "Terminating"]),
    (
        Kind::PersistentVolume,
        &["Pending", "Available", "Bound", "Released", "Failed", "Terminating"],
    ),
    (
        Kind::Job,
        &[
            "Running",
            "Complete",
            "Failed",
            "Suspended",
            "Terminating",
            "FailureTarget",
            "SuccessCriteriaMet",
        ],
    ),
];

/// A Pod's STATUS is its phase, or a reason from the Pod or one of its containers. A Pod in the phase
/// Succeeded shows `Completed`. The API does not restrict reasons, so another one is not an error.
const POD_STATUSES: &str = "Pending Running Completed Failed Unknown Terminating NotReady \
    SchedulingGated ContainerCreating PodInitializing CrashLoopBackOff Error OOMKilled StartError \
    ContainerCannotRun ContainerStatusUnknown RestartingAllContainers ErrImagePull ImagePullBackOff \
    ErrImageNeverPull InvalidImageName ImageInspectError RegistryUnavailable \
    SignatureValidationFailed CreateContainerConfigError CreateContainerError RunContainerError \
    PreCreateHookError PreStartHookError PostStartHookError Evicted Preempting DeadlineExceeded \
    NodeLost NodeShutdown Terminated NodeAffinity NodeName NodePorts TaintToleration AppArmor \
    SysctlForbidden UnexpectedAdmissionError TopologyAffinityError PodOSNotSupported \
    PodOSSelectorNodeLabelDoesNotMatch";

/// The `terminated.reason` of a container.
const EXIT_REASONS: [&str; 8] = [
    "Completed",
    "Error",
    "OOMKilled",
    "StartError",
    "ContainerCannotRun",
    "ContainerStatusUnknown",
    "RestartingAllContainers",
    "Unknown",
];

/// The fields with a fixed set of values, by their JSON pointers.
const CHOICES: [(Kind, &str, &[&str]); 11] = [
    (Kind::Event, "/type", &["Normal", "Warning"]),
    (Kind::Pod, "/status/phase", &["Pending", "Running", "Succeeded", "Failed", "Unknown"]),
    (Kind::Pod, "/status/qosClass", &["Guaranteed", "Burstable", "BestEffort"]),
    (Kind::Pod, "/spec/restartPolicy", &["Always", "OnFailure", "Never"]),
    (Kind::Namespace, "/status/phase", &["Active", "Terminating"]),
    (Kind::PersistentVolumeClaim, "/status/phase", &["Pending", "Bound", "Lost"]),
    (
        Kind::PersistentVolume,
        "/status/phase",
        &["Pending", "Available", "Bound", "Released", "Failed"],
    ),
    (
        Kind::PersistentVolume,
        "/spec/persistentVolumeReclaimPolicy",
        &["Retain", "Delete", "Recycle"],
    ),
    (Kind::Service, "/spec/type", &["ClusterIP", "NodePort", "LoadBalancer", "ExternalName"]),
    (Kind::Deployment, "/spec/strategy/type", &["RollingUpdate", "Recreate"]),
    (Kind::CronJob, "/spec/concurrencyPolicy", &["Allow", "Forbid", "Replace"]),
];

/// A 16-byte key takes 24 characters of base64.
const ENCODED_KEY_LENGTH_MIN: usize = 24;

/// Adds a doubt for each comparison in `expression` with a value that cannot occur.
pub(super) fn collect(expression: &IdedExpr, doubts: &mut Vec<Doubt>) {
    visit(expression, &[], &mut |part, variables| {
        let Some((operand, values)) = comparison(part) else { return };

        if let Some(reasons) = container_reasons(operand, variables) {
            let unset = Subject::of(operand, variables).and_then(|subject| subject.default);
            doubts.extend(values.iter().filter_map(|value| match value {
                Argument::Text(reason) if unset.as_ref() != Some(value) => {
                    not_among(reason, &reasons)
                }
                _ => None,
            }));
        } else if let Some(subject) = Subject::of(operand, variables) {
            doubts.extend(values.iter().filter_map(|value| impossibility(&subject, value)));
        }
    });
}

/// If the operand is the reason why a container exited or waits, returns the values that it can have.
fn container_reasons(operand: &IdedExpr, variables: &[Variable<'_>]) -> Option<Vec<&'static str>> {
    let is_exit = matches!(operation(origin(operand, variables).0), Some(("exits", _)));
    let fields = fields_of(operand, variables);

    match Vec::from_iter(fields.iter().map(String::as_str))[..] {
        ["reason"] if is_exit => Some(EXIT_REASONS.to_vec()),
        [.., "terminated", "reason"] => Some(EXIT_REASONS.to_vec()),
        [.., "waiting", "reason"] => Some(POD_STATUSES.split_whitespace().collect()),
        _ => None,
    }
}

/// Splits `==`, `!=` or `in` into its operand and the literals that this is compared with.
pub(super) fn comparison(expression: &IdedExpr) -> Option<(&IdedExpr, Vec<Argument>)> {
    match operation(expression)? {
        (EQUALS | NOT_EQUALS, [left, right]) => match literal(right) {
            Some(value) => Some((left, vec![value])),
            None => Some((right, vec![literal(left)?])),
        },
        (IN, [operand, IdedExpr { expr: Expr::List(list), .. }]) => {
            Some((operand, list.elements.iter().filter_map(literal).collect()))
        }
        _ => None,
    }
}

pub(super) fn impossibility(subject: &Subject, value: &Argument) -> Option<Doubt> {
    let pointer = subject.field.pointer().unwrap_or_default();
    if subject.kind == Some(Kind::Secret) && pointer.starts_with("/stringData") {
        return Some(Doubt::StringData);
    }
    if subject.default.as_ref() == Some(value) {
        return None;
    }

    match (&subject.field, value) {
        (Field::Status, Argument::Text(status)) => impossible_status(subject.kind, status),
        (Field::Path(_), Argument::Text(text)) if is_encoded(subject) => {
            looks_like_plain_text(text).then_some(Doubt::NotBase64)
        }
        (Field::Path(_), Argument::Text(text)) => {
            let (.., choices) = CHOICES
                .iter()
                .find(|(kind, own, _)| Some(*kind) == subject.kind && *own == pointer)?;
            not_among(text, choices)
        }
        (Field::Path(_) | Field::Status, Argument::Number(_)) | (_, Argument::Text(_)) => None,
        (field, Argument::Number(number)) => {
            let is_impossible = if *field == Field::ExitCode { *number > 255 } else { *number < 0 };
            is_impossible.then(|| Doubt::ImpossibleValue { value: number.to_string(), meant: None })
        }
    }
}

/// Whether the API serves the field in base64.
pub(super) fn is_encoded(subject: &Subject) -> bool {
    let prefix = match subject.kind {
        Some(Kind::Secret) => "/data/",
        Some(Kind::ConfigMap) => "/binaryData/",
        _ => return false,
    };
    subject.field.pointer().is_some_and(|pointer| pointer.starts_with(prefix))
}

/// A word such as `changeme` is valid base64 by chance, but decodes to a few arbitrary bytes.
fn looks_like_plain_text(value: &str) -> bool {
    let Ok(bytes) = BASE64_STANDARD.decode(value) else { return true };
    let is_readable = |letter: char| !letter.is_control() || letter.is_ascii_whitespace();
    let encodes_text = str::from_utf8(&bytes).is_ok_and(|text| text.chars().all(is_readable));
    !encodes_text && !value.ends_with('=') && value.len() < ENCODED_KEY_LENGTH_MIN
}

fn impossible_status(kind: Option<Kind>, status: &str) -> Option<Doubt> {
    let kinds = kind.map_or_else(|| BARE_KINDS.to_vec(), |kind| vec![kind]);
    let listed = STATUSES.iter().filter(|(own, _)| kinds.contains(own));
    let mut known = Vec::from_iter(listed.flat_map(|(_, statuses)| statuses.iter().copied()));

    let mut word = status;
    if kinds.contains(&Kind::Node) {
        word = word.trim_end_matches(CORDONED);
    }
    if kinds.contains(&Kind::Pod) {
        known.extend(POD_STATUSES.split_whitespace());
        word = word.trim_start_matches("Init:");
        if has_variable_part(word) {
            return None;
        }
        if word == "Succeeded" {
            let meant = Some("Completed".to_owned());
            return Some(Doubt::ImpossibleValue { value: status.to_owned(), meant });
        }
    }

    if known.is_empty() { None } else { not_among(word, &known) }
}

/// Whether a Pod's STATUS is like `ExitCode:3`, `OutOfcpu`, or the `0/2` of `Init:0/2`.
fn has_variable_part(status: &str) -> bool {
    status.starts_with(|first: char| first.is_ascii_digit())
        || ["ExitCode:", "Signal:", "OutOf"].iter().any(|prefix| status.starts_with(prefix))
}

fn not_among(value: &str, known: &[&str]) -> Option<Doubt> {
    if value.is_empty() || known.contains(&value) {
        return None;
    }
    let meant = suggest::closest(value, known.iter().copied()).map(str::to_owned);
    Some(Doubt::ImpossibleValue { value: value.to_owned(), meant })
}
