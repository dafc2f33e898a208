//! The calls that the programs of a Pod have really made, and that have failed.

use podlab_cluster::Cluster;
use podlab_cluster::kubectl::{CommandFailure, Obstacle};
use podlab_cluster::trace::{CallResult, Contact, PodContacts, Source, Target, contacts_of};
use podlab_engine::{SimDuration, SimTime};
use podlab_model::Meta;
use podlab_network::proxy::route::SERVICE_RANGE;
use podlab_network::verdict::in_range;

use super::files;
use super::site::{Member, Site};
use crate::diagnosis::message::findings;
use crate::diagnosis::refusal::{self, Attempt};
use crate::diagnosis::subject::Subject;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum CallFinding {
        "call-fails" => Fails { container: String, target: String, result: &'static str, status: u16 },
        "call-refused-by-api" => Refused { container: String },
    }
}

/// A failure is looked into for this long. It counts only if the call would still fail.
const LATELY: SimDuration = SimDuration::from_secs(6 * 60);
/// The error of a server cannot be checked without asking it, and so counts only for this long.
const JUST_NOW: SimDuration = SimDuration::from_secs(15);

/// A call that has failed.
pub(in crate::diagnosis) struct FailedCall<'c> {
    contact: &'c Contact,
    result: CallResult,
    pub(in crate::diagnosis) request: Subject,
    /// Whether a packet would still not get there.
    is_blocked: bool,
}

pub(super) fn contacts(site: Site<'_>) -> Option<&PodContacts> {
    // A Pod that has ended has lost its sandbox, but its containers still name it.
    let of_container = site.members().find_map(|member| Some(member.current()?.sandbox));
    contacts_of(site.cluster, site.node, site.worker.sandbox.map(|it| it.id).or(of_container)?)
}

fn is_within(cluster: &Cluster, at: SimTime, span: SimDuration) -> bool {
    cluster.now().since(at) <= span
}

/// The calls that still fail, those first that do not even get to their server.
pub(super) fn failed(site: Site<'_>) -> Vec<FailedCall<'_>> {
    let all = contacts(site).into_iter().flat_map(|pod| &pod.contacts);
    let recent =
        all.filter(|it| is_within(site.cluster, it.at, LATELY) && it.api_request.is_none());
    let (blocked, others): (Vec<_>, Vec<_>) =
        recent.filter_map(|contact| FailedCall::of(site, contact)).partition(|it| it.is_blocked);
    blocked.into_iter().chain(others).collect()
}

impl<'c> FailedCall<'c> {
    fn of(site: Site<'c>, contact: &'c Contact) -> Option<Self> {
        let cluster = site.cluster;
        let result = Some(contact.result(cluster.now())).filter(|it| *it != CallResult::Fine)?;
        let host = host_of(site, contact)?;
        let port = contact.to.map(|to| to.port());

        let key = site.key();
        let from = Source::Pod(key.namespace, key.name);
        let path = contact.path.as_deref();
        let target = Target {
            host: &host,
            port: port.unwrap_or(80),
            path: path.unwrap_or("/"),
            is_secure: contact.is_secure,
        };
        let trace = cluster.trace_url(&from, &target).ok()?;
        let is_blocked = if port.is_some() { !trace.arrives } else { !trace.is_resolved() };

        // A connection without an answer is normal where the protocol is not HTTP, as with BLPOP.
        let is_server_at_fault = path.is_some() && is_within(cluster, contact.at, JUST_NOW);
        let url = match (port, path) {
            (None, _) => format!("tcp://{host}"),
            (Some(port), None) => format!("tcp://{host}:{port}"),
            (Some(port), Some(path)) => {
                format!(
                    "{}://{host}:{port}{path}",
                    if contact.is_secure { "https" } else { "http" }
                )
            }
        };
        (is_blocked || is_server_at_fault).then_some(Self {
            contact,
            result,
            request: Subject::Request { from, url },
            is_blocked,
        })
    }

    /// Whether it is no matter of the caller's opinion that the call has failed.
    pub(super) fn is_certain(&self) -> bool {
        self.is_blocked || matches!(self.result, CallResult::Status(500..))
    }

    pub(super) fn is_of(&self, member: Member<'_>) -> bool {
        *self.contact.container == *member.spec.name
    }

    pub(super) fn verdict(&self) -> Verdict {
        let (result, status) = match self.result {
            CallResult::Status(status) => ("status", status),
            CallResult::NoAddress => ("name", 0),
            CallResult::NoConnection => ("connection", 0),
            CallResult::NoAnswer | CallResult::Fine => ("silence", 0),
        };
        let target = self.request.to_string().trim_start_matches("tcp://").to_owned();
        let container = self.contact.container.to_string();
        Verdict::unwell(CallFinding::Fails { container, target, result, status })
            .because_of(self.request.clone())
    }
}

/// As the program has it, or else the name of the Service that has the address.
fn host_of(site: Site<'_>, contact: &Contact) -> Option<String> {
    // A proxy may still dial the address of a Service that has been created again.
    let is_stale = contact.to.is_some_and(|to| {
        in_range(SERVICE_RANGE, to.ip()) && site.cluster.network().table().by_ip(to.ip()).is_none()
    });
    contact.host.clone().filter(|_| !is_stale).or_else(|| {
        let address = contact.to?.ip();
        Some(match site.cluster.network().table().by_ip(address) {
            Some((namespace, name)) if **namespace == *site.pod.metadata.namespace() => {
                name.to_string()
            }
            Some((namespace, name)) => format!("{name}.{namespace}"),
            None => address.to_string(),
        })
    })
}

/// A request of a container that the Kubernetes API has refused, and would refuse again.
pub(super) fn refused_by_api(member: Member<'_>) -> Option<Verdict> {
    let cluster = member.cluster();
    let pod = contacts(member.site)?;

    let command = pod.refused.as_ref().filter(|it| is_within(cluster, it.at, LATELY));
    let by_command = match command.map(|command| (&command.failure, command.at)) {
        Some((CommandFailure::Refused { request, .. }, at)) => Some((&**request, at)),
        Some((CommandFailure::Unreached { obstacle: Obstacle::Address, .. }, _)) => {
            return files::without_token(member);
        }
        _ => None,
    };
    let by_http = pod.contacts.iter().find_map(|it| {
        let is_refused = matches!(it.result(cluster.now()), CallResult::Status(401..=404));
        (is_refused && is_within(cluster, it.at, LATELY))
            .then_some((it.api_request.as_deref()?, it.at))
    });
    let (request, at) = by_command.or(by_http)?;

    let node = cluster.deciding_server();
    let status = node.server.preview(request, node.etcd.store(), cluster.now()).refusal;
    let status = status.or_else(|| match &command?.failure {
        CommandFailure::Refused { status, .. } => Some(status.clone()),
        _ => None,
    });
    let status = status.unwrap_or_else(|| {
        Box::new(podlab_apiserver::Status::not_found(request.kind, &request.name))
    });

    let symptom = Verdict::unwell(CallFinding::Refused { container: member.name() });
    let sender = Subject::Object(member.site.key());
    let attempt =
        Attempt { request, status: &status, at, sender, symptom, template: None, count: 1 };
    let verdict = refusal::explain(cluster, &attempt)?;
    Some(files::without_token(member).unwrap_or(verdict))
}
