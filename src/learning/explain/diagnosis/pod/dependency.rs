//! A server that a container or its probe calls, and that does not answer.

use podlab_cluster::trace::{Source, Target};
use podlab_model::{Kind, Meta, ObjectKey};

use super::attempt::Check;
use super::rehearsal::{Call, Rehearsal};
use super::site::Member;
use crate::diagnosis::message::findings;
use crate::diagnosis::subject::Subject;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum DependencyFinding {
        "waits-for-server" => Waits {
            container: String,
            is_init: bool,
            target: String,
            is_lookup: bool,
        },
        "ends-without-server" => Ends {
            container: String,
            code: i32,
            target: String,
            is_lookup: bool,
        },
        "probe-needs-server" => Probe { probe: String, target: String, is_lookup: bool },
    }
}

/// What a container does without its server.
#[derive(Clone, Copy)]
pub(super) enum Need {
    Waits,
    EndsWith(i32),
}

/// A call that fails in the cluster.
struct FailedCall {
    /// `db:5432`
    target: String,
    /// Whether the name does not even resolve.
    is_lookup: bool,
    subject: Subject,
}

pub(super) fn of_container(
    member: Member<'_>,
    rehearsal: &Rehearsal,
    need: Need,
) -> Option<Verdict> {
    let FailedCall { target, is_lookup, subject } = first_failure(member, &rehearsal.calls)?;
    let container = member.name();
    let finding = match need {
        Need::Waits => {
            let is_init = member.slot.is_init();
            DependencyFinding::Waits { container, is_init, target, is_lookup }
        }
        Need::EndsWith(code) => DependencyFinding::Ends { container, code, target, is_lookup },
    };
    Some(Verdict::unwell(finding).because_of(subject))
}

pub(super) fn of_probe(check: Check<'_>, rehearsal: &Rehearsal) -> Option<Verdict> {
    let direct = check.other_host().map(|host| Call {
        host: host.to_string(),
        port: check.port_number(),
        path: check.path().into(),
        is_secure: false,
    });
    let calls = if direct.is_some() { direct.as_slice() } else { &rehearsal.calls };

    let FailedCall { target, is_lookup, subject } = first_failure(check.member, calls)?;
    let finding = DependencyFinding::Probe { probe: check.name(), target, is_lookup };
    Some(Verdict::unwell(finding).because_of(subject))
}

fn first_failure(member: Member<'_>, calls: &[Call]) -> Option<FailedCall> {
    calls.iter().find_map(|call| failure(member, call))
}

fn failure(member: Member<'_>, call: &Call) -> Option<FailedCall> {
    let cluster = member.cluster();
    let key = member.site.key();
    let service = service_named(&call.host, member.site.pod.metadata.namespace());
    let missing = service.filter(|service| cluster.object(service).is_none());

    let from = Source::Pod(key.namespace, key.name);
    let path = if call.path.starts_with('/') { &call.path } else { "/" };
    let port = call.port.unwrap_or(80);
    let target = Target { host: &call.host, port, path, is_secure: call.is_secure };
    let Ok(trace) = cluster.trace_url(&from, &target) else {
        // A Pod that has ended can send nothing, but a Service is missing for all.
        let subject = Subject::Object(missing?);
        return Some(FailedCall { target: call.host.clone(), is_lookup: true, subject });
    };

    let is_lookup = !trace.is_resolved();
    if trace.arrives || call.port.is_none() && !is_lookup {
        return None;
    }

    let scheme = match (call.is_secure, call.port) {
        (true, _) => "https",
        // It has connected, and sent no HTTP request.
        (false, Some(_)) if call.path.is_empty() => "tcp",
        (false, _) => "http",
    };
    let url = format!("{scheme}://{}:{port}{}", call.host, path.trim_end_matches('/'));
    let target = if is_lookup { call.host.clone() } else { format!("{}:{port}", call.host) };
    Some(FailedCall { target, is_lookup, subject: Subject::Request { from, url } })
}

/// The Service that a name stands for, if it can be nothing else.
fn service_named(host: &str, namespace: &str) -> Option<ObjectKey> {
    match host.split('.').collect::<Vec<_>>()[..] {
        [name] => Some(ObjectKey::new(Kind::Service, namespace, name)),
        [name, namespace, "svc", ..] => Some(ObjectKey::new(Kind::Service, namespace, name)),
        _ => None,
    }
}
