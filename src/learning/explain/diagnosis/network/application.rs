//! A server that takes the request and then fails it: with an error, too slowly, or because
//! something that it calls fails.

use std::net::SocketAddr;
use std::sync::Arc;

use podlab_cluster::index::NodeIndex;
use podlab_cluster::trace::{Call, rehearse_in_copy};
use podlab_cluster::trace::{CallResult, PathEnd, Rehearsal, Source, contacts_of};
use podlab_cluster::{Cluster, ClusterNode};
use podlab_engine::{SimDuration, Sort};
use podlab_machine::cri::{HttpRequest, HttpResponse, SocketOutcome};
use podlab_machine::kernel::Sandbox;
use podlab_machine::kernel::bandwidth::{self, Throttling};
use podlab_model::{Kind, Meta, ObjectKey, well_known};

use super::objects::sandbox_key;
use super::walk::{Arrival, Failure, Symptom, Walk, Way};
use super::{link, socket, tls};
use crate::diagnosis::lookup::{controller_of, kubectl, workload_of};
use crate::diagnosis::message::findings;
use crate::diagnosis::pod::{
    Aspect, guess_in, is_alarm, is_too_slow, of_server, or_at_setting, throttled_in, with_neighbour,
};
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Field, Message, Remedy, Subject};

findings! {
    enum Finding {
        "server-status" => Status { pod: ObjectKey, program: String, path: Arc<str>, status: u16 },
        "server-slow" => Slow { pod: ObjectKey, program: String, path: Arc<str>, patience: SimDuration },
        "server-reset" => Reset { pod: ObjectKey, program: String, path: Arc<str> },
        "server-no-tls" => NoTls { pod: ObjectKey, program: String, port: u16 },
        "server-use-http" => UseHttp {},
        "server-says" => Says { text: String },
        "server-logs" => Logs { text: String },
        "server-busy" => Busy { open: usize },
        "server-busier" => Busier { open: usize, others: usize },
        "server-more-replicas" => MoreReplicas { workload: ObjectKey, replicas: i64 },
        "server-resolve-again" => Restart { pod: ObjectKey },
        "server-undo" => Undo { workload: ObjectKey },
    }
}

/// Each rehearsal takes a copy of the cluster.
const SERVERS_ASKED: usize = 4;
/// A server that has more requests open than this is busy.
const OPEN_USUAL: usize = 2;
/// A call that has succeeded within this time would succeed again.
const JUST_NOW: SimDuration = SimDuration::from_secs(2);
const QUOTE_MAX: usize = 160;

/// A Pod at which a request arrives.
struct Server<'a> {
    index: NodeIndex,
    node: &'a ClusterNode,
    to: SocketAddr,
    sandbox: &'a Sandbox,
}

/// Lets some of the servers answer, and returns the status of the last.
pub(super) fn ask(walk: &Walk<'_>, ways: &[Way]) -> Result<Option<u16>, Box<Failure>> {
    let cluster = walk.cluster;
    let Some(request) = walk.request.as_ref().filter(|_| walk.asks_servers) else {
        return Ok(None);
    };

    let mut servers: Vec<Server<'_>> =
        ways.iter().filter_map(|way| Server::at(cluster, way)).collect();
    servers.stable_sort_by_key(|server| std::cmp::Reverse(server.sandbox.connections.len()));
    let least_open = servers.last().map_or(0, |server| server.sandbox.connections.len());
    let asked = representatives(cluster, &servers);

    let mut status = None;
    let mut failures = Vec::new();
    for server in &asked {
        let Some((rehearsal, copy)) =
            rehearse_in_copy(cluster, server.index, server.to, request, walk.patience)
        else {
            continue;
        };
        match server.judge(walk, request, &rehearsal, &copy, least_open) {
            Ok(answer) => status = answer,
            Err(failure) => failures.push(failure),
        }
    }

    // The share is known only if every server was asked.
    let is_known = asked.len() == servers.len() && failures.len() < servers.len();
    let share = is_known.then_some((failures.len(), servers.len()));
    failures
        .into_iter()
        .next()
        .map_or(Ok(status), |failure| Err(Box::new(Failure { share, ..*failure })))
}

/// All of a few servers; of many, the busiest of each template.
fn representatives<'s, 'a>(cluster: &Cluster, servers: &'s [Server<'a>]) -> Vec<&'s Server<'a>> {
    if servers.len() <= SERVERS_ASKED {
        return servers.iter().collect();
    }

    let mut owners = Vec::new();
    let distinct = servers.iter().filter(|server| {
        let pod = cluster.object(&sandbox_key(server.sandbox));
        let owner = pod.and_then(|pod| Some(pod.meta().controller()?.uid.clone()));
        let is_new = owner.is_none() || !owners.contains(&owner);
        owners.extend(is_new.then_some(owner));
        is_new
    });
    distinct.take(SERVERS_ASKED).collect()
}

impl<'a> Server<'a> {
    fn at(cluster: &'a Cluster, way: &Way) -> Option<Self> {
        let PathEnd::Arrives(index, to) = way.path.end else { return None };
        Some(Self {
            index,
            node: cluster.node_at(index),
            to,
            sandbox: cluster.sandbox_at(index, to)?,
        })
    }

    fn judge(
        &self,
        walk: &Walk<'_>,
        request: &HttpRequest,
        rehearsal: &Rehearsal,
        copy: &Cluster,
        least_open: usize,
    ) -> Result<Option<u16>, Box<Failure>> {
        let cluster = walk.cluster;
        let pod = sandbox_key(self.sandbox);
        let program = socket::program_on(self.sandbox, self.to.port());
        let path = Arc::clone(&request.path);

        let (symptom, finding) = match &rehearsal.outcome {
            Some(SocketOutcome::Answered(response)) => {
                self.check_delivery(walk, request, response)?;
                let status = response.status;
                if status < 400 {
                    return Ok(Some(status));
                }
                (
                    Symptom::Status(status),
                    Finding::Status { pod: pod.clone(), program, path, status },
                )
            }
            Some(SocketOutcome::Connected) if request.tls.is_some() => {
                let finding = Finding::NoTls { pod: pod.clone(), program, port: self.to.port() };
                let verdict = Verdict::unwell(finding).remedy(Remedy::advice(Finding::UseHttp {}));
                return Err(Failure::at(Symptom::Tls, pod, verdict));
            }
            Some(SocketOutcome::Connected) => return Ok(None),
            // The rehearsal was given up before the client would have.
            None if rehearsal.took < walk.patience => return Ok(None),
            None => (
                Symptom::Timeout,
                Finding::Slow { pod: pod.clone(), program, path, patience: walk.patience },
            ),
            Some(_) => (Symptom::Reset, Finding::Reset { pod: pod.clone(), program, path }),
        };

        let verdict = with_last_words(Verdict::unwell(finding), rehearsal);
        let verdict = with_restart(cluster, verdict, &pod, rehearsal);

        // Where the server has not logged an error, the client may just have asked for the wrong thing.
        let errors: Vec<&str> = errors_of(rehearsal).collect();
        let is_own = matches!(
            symptom,
            Symptom::Status(403 | 404 | 500..) | Symptom::Reset | Symptom::Timeout
        );
        let container = socket::container_on(self.sandbox, self.to.port()).filter(|_| is_own);
        let cause = container.and_then(|it| of_server(copy, &pod, &it.config.name, &errors));

        let verdict = match (cause, self.failed_dependency(copy, request, rehearsal)) {
            (Some(cause), _) => verdict.followed_by(pod.clone(), cause),
            (None, Some(dependency)) => verdict.because_of(dependency),
            (None, None) if matches!(symptom, Symptom::Status(..500)) => verdict,
            (None, None) => self.with_own_cause(walk, copy, verdict, symptom, least_open),
        };
        let verdict = match (symptom, walk.client.sandbox()) {
            (Symptom::Status(404), Some(client)) if request.path.len() > 1 => {
                or_at_setting(cluster, &sandbox_key(client), &request.path, verdict)
            }
            _ => verdict,
        };
        let verdict = verdict.guessing(guess_in(cluster, &pod, Aspect::Program));
        Err(Failure::at(symptom, pod, verdict))
    }

    /// Whether a response that the server has made reaches the client, and is believed.
    fn check_delivery(
        &self,
        walk: &Walk<'_>,
        request: &HttpRequest,
        response: &HttpResponse,
    ) -> Result<(), Box<Failure>> {
        let pod = sandbox_key(self.sandbox);
        if let (Some(host), Some(certificate)) = (&request.tls, &response.certificate)
            && let Some(verdict) = tls::certificate_problem(walk.cluster, &pod, certificate, host)
        {
            return Err(Failure::at(Symptom::Tls, pod, verdict));
        }

        let headers: usize =
            response.headers.iter().map(|(name, value)| name.len() + value.len()).sum();
        let bytes = (headers + response.body.len()) as u64;
        link::too_large(walk, &self.node.name, bytes).map_or(Ok(()), Err)
    }

    /// The request of its own that the server has sent in vain.
    fn failed_dependency(
        &self,
        cluster: &Cluster,
        request: &HttpRequest,
        rehearsal: &Rehearsal,
    ) -> Option<Subject> {
        let config = &self.sandbox.config;
        let from = Source::Pod(Arc::clone(&config.namespace), Arc::clone(&config.name));
        // A call for another request may just have been open when this one was answered.
        let contacts = contacts_of(cluster, cluster.node_at(self.index), self.sandbox.id)
            .map_or(&[][..], |it| &it.contacts);
        let works = |to: SocketAddr| {
            contacts.iter().any(|it| {
                it.to == Some(to)
                    && it.result(cluster.now()) == CallResult::Fine
                    && cluster.now().since(it.at) < JUST_NOW
            })
        };
        let is_own = |call: &Call| call.path.as_ref() == Some(&request.path) || !works(call.to);
        let Some(call) = rehearsal.calls.iter().find(|call| !call.has_succeeded && is_own(call))
        else {
            // A name that was looked up and never dialled has not resolved.
            let name = rehearsal.lookups.first().filter(|_| rehearsal.calls.is_empty())?;
            let suffix = config.dns.searches.first().map(|domain| format!(".{domain}"));
            let host = suffix.and_then(|suffix| name.strip_suffix(&suffix)).unwrap_or(name);
            return Some(Subject::Request { from, url: format!("tcp://{host}") });
        };

        let host = match cluster.network().table().by_ip(call.to.ip()) {
            Some((namespace, name)) if *namespace == config.namespace => name.to_string(),
            Some((namespace, name)) => format!("{name}.{namespace}"),
            None => call.to.ip().to_string(),
        };
        let url = match &call.path {
            Some(path) => format!("http://{host}:{}{path}", call.to.port()),
            None => format!("tcp://{host}:{}", call.to.port()),
        };
        Some(Subject::Request { from, url })
    }

    /// Adds what speaks for overload, or else for a bad release.
    fn with_own_cause(
        &self,
        walk: &Walk<'_>,
        copy: &Cluster,
        verdict: Verdict,
        symptom: Symptom,
        least_open: usize,
    ) -> Verdict {
        let cluster = walk.cluster;
        let pod = sandbox_key(self.sandbox);
        let workload = workload_of(cluster, &pod);
        let open = self.sandbox.connections.len();
        let is_busy =
            open > OPEN_USUAL && matches!(symptom, Symptom::Timeout | Symptom::Status(503));

        let mut verdict = verdict.because_of(pod.clone());
        if is_busy {
            verdict = verdict.note(match least_open {
                others if others * 2 < open => Finding::Busier { open, others },
                _ => Finding::Busy { open },
            });
            verdict = with_more_replicas(cluster, verdict, &workload);
        }

        let server = socket::container_on(self.sandbox, self.to.port());
        let is_cause = |container: &str, throttling| {
            server.is_some_and(|it| *it.config.name == *container)
                && match (symptom, throttling) {
                    (Symptom::Timeout, Throttling::Commands) => true,
                    (Symptom::Timeout, _) => is_too_slow(throttling, walk.patience),
                    (_, Throttling::Requests(_)) => is_busy,
                    _ => false,
                }
        };
        if let Some(cause) = throttled_in(copy, &pod, &is_cause) {
            verdict = verdict.followed_by(pod.clone(), cause);
        }

        if !has_earlier_revision(cluster, &pod, &workload) {
            return if verdict.remedies.is_empty() {
                with_neighbour(cluster, &pod, verdict)
            } else {
                verdict
            };
        }
        if !is_busy && verdict.remedies.is_empty() {
            verdict = verdict.at_field(Field::new(&workload, "/spec/template/spec/containers"));
        }
        let command = kubectl("rollout undo", &workload);
        verdict.remedy(Remedy::commands(Finding::Undo { workload }, command))
    }
}

/// The Pods at the end of these ways in which requests wait for CPU.
pub(super) fn throttled_pods(cluster: &Cluster, ways: &[Way]) -> Vec<ObjectKey> {
    let servers = ways.iter().filter_map(|way| Server::at(cluster, way));
    let throttled = servers.filter(|Server { sandbox, to, .. }| {
        let container = socket::container_on(sandbox, to.port());
        let throttling = container.and_then(|it| bandwidth::throttling(sandbox, it, cluster.now()));
        matches!(throttling, Some(Throttling::Requests(_)))
    });
    throttled.map(|server| sandbox_key(server.sandbox)).collect()
}

/// For requests that are answered, but late.
pub(super) fn note_on_waiting(cluster: &Cluster, arrival: &Arrival) -> Option<Message> {
    let is_wait = |_: &str, it| matches!(it, Throttling::Requests(_));
    Some(throttled_in(cluster, arrival.throttled.first()?, &is_wait)?.finding)
}

/// For a server that dials an address which nothing has, without a lookup: as nginx does, it may
/// have resolved a name when it started.
fn with_restart(
    cluster: &Cluster,
    verdict: Verdict,
    pod: &ObjectKey,
    rehearsal: &Rehearsal,
) -> Verdict {
    let network = cluster.network();
    let mut addresses = rehearsal.calls.iter().filter(|it| !it.has_succeeded).map(|it| it.to.ip());
    let is_forgotten = addresses.any(|ip| {
        network.table().by_ip(ip).is_none()
            && network.node_by_ip(ip).is_none()
            && network.node_by_pod_ip(ip).is_none()
    });

    if !is_forgotten || !rehearsal.lookups.is_empty() {
        return verdict;
    }
    let command = socket::restart_command(cluster, pod);
    verdict.remedy(Remedy::commands(Finding::Restart { pod: pod.clone() }, command))
}

fn with_more_replicas(cluster: &Cluster, verdict: Verdict, workload: &ObjectKey) -> Verdict {
    let field = Field::new(workload, "/spec/replicas");
    let Some(now) = field.value(cluster).and_then(|value| value.as_i64()) else { return verdict };

    let replicas = now * 2 + 1;
    let command = format!("{} --replicas={replicas}", kubectl("scale", workload));
    let advice = Finding::MoreReplicas { workload: workload.clone(), replicas };
    verdict.at_field(field).remedy(Remedy::commands(advice, command))
}

/// Whether the Pod is of its Deployment's latest revision, and there was one before.
fn has_earlier_revision(cluster: &Cluster, pod: &ObjectKey, workload: &ObjectKey) -> bool {
    let set = cluster.object(pod).and_then(|pod| controller_of(cluster, &pod));
    let [own, latest] = [set.as_ref(), Some(workload)].map(|key| {
        let object = cluster.object(key?)?;
        object.meta().annotation(well_known::REVISION_ANNOTATION).map(str::to_owned)
    });
    workload.kind == Kind::Deployment
        && own == latest
        && own.is_some_and(|revision| revision != "1")
}

/// Quotes the error that the server has logged meanwhile, or else the body of its answer.
fn with_last_words(verdict: Verdict, rehearsal: &Rehearsal) -> Verdict {
    let body = match &rehearsal.outcome {
        Some(SocketOutcome::Answered(response)) => {
            String::from_utf8_lossy(&response.body).into_owned()
        }
        // The log of a slow server is about other requests.
        None => return verdict,
        Some(_) => String::new(),
    };

    if let Some(line) = errors_of(rehearsal).next() {
        return verdict.note(Finding::Logs { text: line.chars().take(QUOTE_MAX).collect() });
    }

    // A page in HTML says no more than its status.
    let line = body.lines().next().filter(|line| !line.is_empty() && !line.starts_with('<'));
    verdict.note_if(line.map(|line| Finding::Says { text: line.chars().take(QUOTE_MAX).collect() }))
}

fn errors_of(rehearsal: &Rehearsal) -> impl Iterator<Item = &str> {
    rehearsal.log.iter().map(String::as_str).filter(|line| is_alarm(line))
}
