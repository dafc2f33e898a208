//! The learner's last refused command, and what keeps a client from reaching any server.

use podlab_cluster::kubectl::{CommandFailure, Obstacle, RefusedCommand, last_failed_command};
use podlab_cluster::{Cluster, ComponentName};
use podlab_engine::SimTime;
use podlab_model::Kind;
use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::custom_kind::kinds_of;
use podlab_model::suggest::closest;
use podlab_model::time::{self, Timestamp};

use super::typed::TypedFailure;
use super::{Attempt, client_error, server};
use crate::diagnosis::message::findings;
use crate::diagnosis::root::fault_kind;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Health, Remedy, Subject, slips};

findings! {
    enum Finding {
        "command-none-refused" => NoneRefused {},
        "command-refused" => Refused { line: String },
        "command-unanswered" => Unanswered { line: String },
        "command-would-pass" => WouldPass { line: String },
        "command-correct-file" => CorrectFile {},
        "command-no-server" => NoServer { message: String },
        "command-wrong-address" => WrongAddress { url: String, message: String },
        "command-path-broken" => PathBroken { url: String, message: String },
        "command-untrusted" => Untrusted { url: String, message: String },
        "command-certificate-expired" => CertificateExpired { date: String },
        "command-certificate-early" => CertificateEarly {},
        "command-certificate-foreign" => CertificateForeign {},
        "command-check-kubeconfig" => CheckKubeconfig {},
        "command-new-certificate" => NewCertificate {},
        "command-version-not-served" => VersionNotServed { kind: String, version: String, served: String },
        "command-kind-unknown" => KindUnknown { kind: String, version: String },
        "command-kind-misspelt" => KindMisspelt { kind: String, meant: String },
        "command-write-version" => WriteVersion { served: String },
        "command-install-definition" => InstallDefinition {},
    }
}

/// A longer command line is cut, so that the cause stays on the screen.
const LINE_CHARACTERS: usize = 60;

pub(in crate::diagnosis) fn examine(cluster: &Cluster) -> Verdict {
    if let Some(typed) = TypedFailure::last(cluster) {
        return typed.examine(cluster);
    }

    let verdict = of_kubectl(cluster);
    let slips = slips(cluster, SimTime::ZERO..=cluster.now());
    let Some(first) = slips.first().filter(|_| verdict.health != Health::Healthy) else {
        return verdict;
    };

    let file = Culprit::File { machine: "workstation".into(), path: first.file.clone() };
    let verdict = Verdict::unwell(verdict.finding).then(Subject::Refusal, first.finding.clone());
    verdict.rooted_in(file).remedy(Remedy::advice(Finding::CorrectFile {}).correcting(slips))
}

fn of_kubectl(cluster: &Cluster) -> Verdict {
    let refused = cluster.last_refused_command();
    if let Some(failed) =
        last_failed_command(cluster).filter(|it| refused.is_none_or(|other| other.at < it.at))
    {
        return client_error::examine(cluster, failed, shortened(&failed.line));
    }
    let Some(command) = refused else {
        return Verdict::healthy(Finding::NoneRefused {});
    };

    let line = shortened(&command.line);
    let verdict = match &command.failure {
        CommandFailure::Refused { request, status } => {
            let symptom = Verdict::unwell(Finding::Refused { line: line.clone() });
            let sender = Subject::Refusal;
            let at = command.at;
            let attempt =
                Attempt { request, status, at, sender, symptom, template: None, count: 1 };
            super::explain(cluster, &attempt)
        }
        CommandFailure::Unreached { url, obstacle, message } => {
            unreached(cluster, command, url.clone(), *obstacle, message.clone())
        }
        CommandFailure::UnknownKind { api_version, kind } => {
            let symptom = Verdict::unwell(Finding::Refused { line: line.clone() });
            unknown_kind(cluster, symptom, api_version, kind)
        }
    };
    verdict.unwrap_or_else(|| Verdict::healthy(Finding::WouldPass { line }))
}

pub(super) fn shortened(line: &str) -> String {
    match line.char_indices().nth(LINE_CHARACTERS) {
        Some((end, _)) => format!("{}…", &line[..end]),
        None => line.to_owned(),
    }
}

fn unreached(
    cluster: &Cluster,
    command: &RefusedCommand,
    url: String,
    obstacle: Obstacle,
    message: String,
) -> Option<Verdict> {
    let line = shortened(&command.line);
    let refused = Verdict::unwell(Finding::Refused { line: line.clone() });
    let unanswered = Verdict::unwell(Finding::Unanswered { line });
    let check = Remedy::advice(Finding::CheckKubeconfig {});
    let renew = Remedy::advice(Finding::NewCertificate {});
    let this = Subject::Refusal;

    Some(match obstacle {
        Obstacle::Address if url.is_empty() => {
            unanswered.then(this, Finding::NoServer { message }).remedy(check)
        }
        Obstacle::Address => {
            unanswered.then(this, Finding::WrongAddress { url, message }).remedy(check)
        }
        Obstacle::Trust => unanswered.then(this, Finding::Untrusted { url, message }).remedy(check),
        Obstacle::Silence => unanswered.because_of(server::silent_part(cluster, &url)?),
        Obstacle::ServerCertificate => {
            let is_expired = cluster.control_plane_problems().iter().any(|problem| {
                matches!(problem.subject(), ("ExpiredCertificate", "kube-apiserver", _))
            });
            let component = ComponentName::KubeApiserver;
            let verdict = unanswered.then(this, Finding::PathBroken { url, message });
            is_expired.then(|| verdict.because_of(Subject::Component { component, node: None }))?
        }
        Obstacle::ClientCertificateDate(end)
            if end < time::timestamp(cluster.now()).as_second() =>
        {
            let date = Timestamp::from_second(end).unwrap_or(Timestamp::MIN).to_string();
            let verdict = refused.then(this, Finding::CertificateExpired { date }).remedy(renew);
            match Culprit::fault(cluster, fault_kind!(AgeCertificates), "") {
                Some(fault) => verdict.rooted_in(fault),
                None => verdict,
            }
        }
        Obstacle::ClientCertificateDate(_) => refused.then(this, Finding::CertificateEarly {}),
        Obstacle::ForeignCertificate => {
            refused.then(this, Finding::CertificateForeign {}).remedy(renew)
        }
    })
}

/// `None` if the kind is served by now.
fn unknown_kind(cluster: &Cluster, symptom: Verdict, version: &str, kind: &str) -> Option<Verdict> {
    let definitions = cluster.all::<CustomResourceDefinition>();
    let custom = definitions.iter().flat_map(|definition| kinds_of(definition));
    let known: Vec<Kind> = Kind::all().chain(custom).collect();
    if known.iter().any(|known| known.info().matches_gvk(version, kind)) {
        return None;
    }

    let version = version.to_owned();
    if let Some(same) = known.iter().find(|known| known.name() == kind) {
        let served = same.api_version();
        let remedy = Remedy::advice(Finding::WriteVersion { served: served.clone() });
        let finding = Finding::VersionNotServed { kind: kind.to_owned(), version, served };
        return Some(symptom.then(Subject::Refusal, finding).remedy(remedy));
    }

    // A kind of another group that is spelt alike is another thing, not a typing error.
    let of_group = known.iter().filter(|known| known.api_version() == version);
    let meant = closest(kind, of_group.map(|known| known.name()));
    let kind = kind.to_owned();
    Some(match meant {
        Some(meant) => {
            symptom.then(Subject::Refusal, Finding::KindMisspelt { kind, meant: meant.to_owned() })
        }
        None => symptom
            .then(Subject::Refusal, Finding::KindUnknown { kind, version })
            .remedy(Remedy::advice(Finding::InstallDefinition {})),
    })
}
