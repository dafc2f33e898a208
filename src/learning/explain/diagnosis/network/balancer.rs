//! A request at an ingress or Gateway controller: its certificate, its rule and its backends.

use std::net::SocketAddr;
use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_cluster::index::NodeIndex;
use podlab_cluster::trace::Source;
use podlab_machine::cri::HttpRequest;
use podlab_model::networking::Ingress;
use podlab_model::{Kind, Object, ObjectKey};
use podlab_network::balancer::Matched;
use podlab_network::balancer::routing::header;
use podlab_network::{HttpBalancer, RoutingDecision, Upstream, UpstreamError};

use super::objects::sandbox_key;
use super::walk::{Arrival, Failure, Symptom, Walk, Walked};
use super::{gateway, ingress, route, tls};
use crate::diagnosis::Field;
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum Finding {
        "balancer-plain-port" => PlainPort { pod: ObjectKey, port: u16 },
        "balancer-tls-port" => TlsPort { pod: ObjectKey, port: u16 },
        "balancer-no-tls" => NoTls { object: ObjectKey, host: String },
        "balancer-forbidden" => Forbidden { object: ObjectKey, address: String },
        "balancer-answers" => Answers { object: ObjectKey, status: u16 },
        "balancer-passes-on" => PassesOn { object: ObjectKey, path: String },
        "balancer-read-timeout" => ReadTimeout { object: ObjectKey, timeout: podlab_engine::SimDuration },
    }
}

/// Among this many successive requests, every backend with a twentieth of the weight gets one.
const SPLIT_SAMPLES: usize = 20;

/// A request that has reached a controller.
pub(super) struct Visit<'a> {
    walk: &'a Walk<'a>,
    balancer: &'a dyn HttpBalancer,
    pub(super) pod: ObjectKey,
    pub(super) request: HttpRequest,
    matched: Option<Matched>,
}

pub(super) fn follow(walk: &Walk<'_>, node: NodeIndex, to: SocketAddr) -> Walked {
    let cluster = walk.cluster;
    let found = (cluster.balancer_at(node, to), cluster.sandbox_at(node, to), &walk.request);
    let (Some(balancer), Some(sandbox), Some(request)) = found else {
        unreachable!("the walk has found a controller for its request")
    };

    let request = HttpRequest { port: to.port(), ..request.clone() };
    let matched = balancer.matched(&request);
    let visit = Visit { walk, balancer, pod: sandbox_key(sandbox), request, matched };
    if let Some(failure) = visit.tls_failure() {
        return Err(failure);
    }

    let is_split = visit.matched.as_ref().is_some_and(|matched| matched.is_split);
    let mut seen: Vec<String> = Vec::new();
    let mut results = Vec::new();
    for number in 0..if is_split { SPLIT_SAMPLES } else { 1 } {
        let decision = balancer.route(&visit.request, number);
        let reason = match &decision {
            RoutingDecision::Respond { reason, .. } => reason,
            RoutingDecision::Forward(upstream) => &upstream.reason,
        };
        if !seen.contains(reason) {
            seen.push(reason.clone());
            results.push(visit.carry_out(&decision));
        }
    }
    merged(results)
}

/// The first failure, or all the backends.
fn merged(results: Vec<Walked>) -> Walked {
    let share = (results.iter().filter(|result| result.is_err()).count(), results.len());
    let mut all = Arrival::default();
    for result in results {
        let arrival = result.map_err(|mut failure| {
            failure.share = failure.share.or((share.0 < share.1).then_some(share));
            failure
        })?;
        all.backends.extend(arrival.backends);
        all.services = arrival.services;
        all.status = arrival.status;
    }
    Ok(all)
}

impl Visit<'_> {
    pub(super) fn cluster(&self) -> &Cluster {
        self.walk.cluster
    }

    pub(super) fn is_gateway(&self) -> bool {
        self.balancer.hop_name() == "gateway"
    }

    pub(super) fn host(&self) -> &str {
        header(&self.request, "host").unwrap_or_default()
    }

    pub(super) fn path(&self) -> &str {
        self.request.path.split('?').next().unwrap_or("/")
    }

    /// The Ingress or the route that has taken the request.
    fn object(&self) -> Option<Object> {
        let matched = self.matched.as_ref()?;
        let kind = match self.is_gateway() {
            true => gateway::api_kind(self.cluster(), "httproutes")?,
            false => Kind::Ingress,
        };
        self.cluster().object(&ObjectKey::new(kind, &*matched.namespace, &*matched.name))
    }

    fn tls_failure(&self) -> Option<Box<Failure>> {
        let cluster = self.cluster();
        let host = self.request.tls.as_deref()?;
        let port = self.request.port;
        if !self.balancer.accepts_tls(port) {
            let verdict = Verdict::unwell(Finding::PlainPort { pod: self.pod.clone(), port });
            return Some(Failure::at(Symptom::Tls, self.pod.clone(), verdict));
        }

        if !self.walk.checks_certificates {
            return None;
        }
        let served =
            tls::certificate_problem(cluster, &self.pod, &self.balancer.certificate(host), host)?;
        let (subject, verdict) = self.certificate_source().unwrap_or((self.pod.clone(), served));
        Some(Failure::at(Symptom::Tls, subject, verdict))
    }

    /// Why the controller has no good certificate for the host.
    fn certificate_source(&self) -> Option<(ObjectKey, Verdict)> {
        let cluster = self.cluster();
        if self.is_gateway() {
            return gateway::api_objects(cluster, "gateways").iter().find_map(|object| {
                Some((object.key(), gateway::certificate_for(cluster, object, self.host())?))
            });
        }

        let object = self.object()?;
        let verdict = ingress::tls_problem(cluster, object.get()?).unwrap_or_else(|| {
            let finding = Finding::NoTls { object: object.key(), host: self.host().to_owned() };
            Verdict::unwell(finding).at_field(Field::new(&object.key(), "/spec/tls"))
        });
        Some((object.key(), verdict))
    }

    fn carry_out(&self, decision: &RoutingDecision) -> Walked {
        let status = match decision {
            RoutingDecision::Forward(upstream) => return self.forward(upstream),
            RoutingDecision::Respond { response, .. } => response.status,
        };
        if status < 400 {
            let backends = vec![self.pod.to_string()];
            return Ok(Arrival { backends, status: Some(status), ..Arrival::default() });
        }

        let symptom = Symptom::Status(status);
        if status == 400 {
            let verdict = Verdict::unwell(Finding::TlsPort {
                pod: self.pod.clone(),
                port: self.request.port,
            });
            return Err(Failure::at(symptom, self.pod.clone(), verdict));
        }
        let Some(object) = self.object() else {
            let (subject, verdict) = self.no_rule();
            return Err(Failure::at(symptom, subject, verdict));
        };

        let key = object.key();
        let verdict = match status {
            403 => {
                let address = self.request.from.map(|ip| ip.to_string()).unwrap_or_default();
                Verdict::unwell(Finding::Forbidden { object: key.clone(), address })
                    .at_field(Field::new(&key, "/metadata/annotations"))
            }
            _ => self.backend_problem(&object).unwrap_or_else(|| {
                Verdict::unwell(Finding::Answers { object: key.clone(), status })
                    .because_of(key.clone())
            }),
        };
        Err(Failure::at(symptom, key, verdict))
    }

    fn backend_problem(&self, object: &Object) -> Option<Verdict> {
        let cluster = self.cluster();
        let names = &self.matched.as_ref()?.services;
        let Some(own) = object.get::<Ingress>() else {
            return route::backend_problem(cluster, object, names);
        };

        let backends = ingress::backends_of(own);
        let mut named =
            backends.iter().filter(|it| names.iter().any(|name| **name == *it.service.name));
        named.find_map(|backend| backend.problem(cluster)).or_else(|| {
            let is_split = self.matched.as_ref()?.is_split;
            is_split.then(|| ingress::canary_problem(cluster, own))?
        })
    }

    fn forward(&self, upstream: &Upstream) -> Walked {
        let cluster = self.cluster();
        let source = Source::Pod(Arc::clone(&self.pod.namespace), Arc::clone(&self.pod.name));
        let client = cluster.prober(&source).expect("the controller runs in this Pod");
        let path = upstream.path.clone().unwrap_or_else(|| Arc::clone(&self.request.path));
        let mut request =
            HttpRequest { tls: None, from: client.ip(), path, ..self.request.clone() };
        upstream.request_headers.apply(&mut request.headers);

        let onward = Walk {
            cluster,
            client,
            request: Some(request),
            patience: self.walk.patience.min(upstream.read_timeout),
            proxies: self.walk.proxies + 1,
            asks_servers: self.walk.asks_servers,
            checks_certificates: self.walk.checks_certificates,
        };
        match onward.to_addresses(&upstream.endpoints) {
            Ok(arrival) => Ok(Arrival { services: self.services(), ..arrival }),
            Err(failure) => Err(self.relayed(failure, upstream, onward.request.as_ref())),
        }
    }

    fn services(&self) -> Vec<ObjectKey> {
        let Some(Matched { namespace, services, .. }) = &self.matched else { return Vec::new() };
        services.iter().map(|name| ObjectKey::new(Kind::Service, &**namespace, &**name)).collect()
    }

    /// What the client gets of a failure behind the controller.
    fn relayed(
        &self,
        mut failure: Box<Failure>,
        upstream: &Upstream,
        sent: Option<&HttpRequest>,
    ) -> Box<Failure> {
        let Some(object) = self.object() else { return failure };
        let key = object.key();
        let error = match failure.symptom {
            Symptom::Refused | Symptom::NoRoute => UpstreamError::Refused,
            Symptom::Reset => UpstreamError::Reset,
            Symptom::Timeout if upstream.read_timeout <= self.walk.patience => {
                let timeout = upstream.read_timeout;
                failure
                    .verdict
                    .notes
                    .push(Finding::ReadTimeout { object: key.clone(), timeout }.into());
                UpstreamError::ReadTimeout
            }
            Symptom::Status(404) => {
                let path = sent.map(|request| request.path.to_string()).unwrap_or_default();
                failure.verdict.notes.push(Finding::PassesOn { object: key, path }.into());
                return failure;
            }
            _ => return failure,
        };

        failure.symptom = Symptom::Status(self.balancer.error_response(error).status);
        // The controller dials the Pods directly, but it has their port from the Service.
        if error == UpstreamError::Refused
            && let Some(verdict) = self.backend_problem(&object)
        {
            failure.subject = Some(key.into());
            failure.verdict = verdict;
        }
        failure
    }
}
