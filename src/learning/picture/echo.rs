//! What the learner's last command has touched: the way of its request, or the Pods of its selector.

use std::net::SocketAddr;

use serde::Serialize;

use podlab_cluster::trace::{self, OwnRequest, RequestReply, RequestWay};
use podlab_engine::{SimDuration, SimTime};
use podlab_model::core::Service;
use podlab_model::{Kind, Meta, Selector};

use crate::Picture;
use crate::client::{self, Loss};
use crate::mark::Id;
use crate::source::Source;

const SHOWN_FOR: SimDuration = SimDuration::from_secs(15);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LastCommand {
    pub started_at: SimTime,
    pub ended_at: Option<SimTime>,
    /// The labels by which it has selected Pods.
    pub selector: Option<String>,
    /// Where it has looked for them; `None` stands for everywhere.
    pub namespace: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Echo {
    Request(Journey),
    Selection { at: SimTime, selector: String, pods: Vec<Id>, count: usize },
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Journey {
    pub at: SimTime,
    /// The Pod in which it was sent.
    pub sender: Option<Id>,
    pub via: Via,
    /// The Pod to which it has gone.
    pub pod: Option<Id>,
    pub fate: Fate,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Via {
    PortForward,
    Service(Id),
    /// Any other name or address.
    Host(String),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Fate {
    Underway,
    /// With its HTTP status.
    Answered(u16),
    /// The name has got no address, for whichever reason.
    Unresolved,
    Lost(Loss),
}

impl Echo {
    pub(crate) fn of(source: &Source<'_>, picture: &Picture) -> Option<Self> {
        let command = source.options.command.as_ref()?;
        let end = command.ended_at.unwrap_or(picture.now);
        if end + SHOWN_FOR <= picture.now {
            return None;
        }

        // A lesson's own scripts send requests too.
        let request = trace::own_request(source.cluster);
        match request.filter(|it| (command.started_at..=end).contains(&it.at)) {
            // A shell in a Pod is one long command.
            Some(it) if it.at + SHOWN_FOR <= picture.now && command.ended_at.is_none() => None,
            Some(request) => Journey::of(source, picture, request, command).map(Self::Request),
            None => Self::of_selector(source, picture, command),
        }
    }

    fn of_selector(source: &Source<'_>, picture: &Picture, command: &LastCommand) -> Option<Self> {
        let text = command.selector.clone()?;
        // kubectl has told the learner what is wrong with it.
        let selector = Selector::parse(&text).ok().filter(|it| !it.is_empty())?;
        let listed = match &command.namespace {
            Some(namespace) => source.objects(Kind::Pod, namespace),
            None => (source.list)(Kind::Pod),
        };
        let count = listed.iter().filter(|pod| selector.matches(pod.label_map())).count();

        let is_matched = |id: &&Id| {
            let pod = source.find(Kind::Pod, &id.namespace, &id.name);
            command.namespace.as_ref().is_none_or(|it| **it == *id.namespace)
                && pod.is_some_and(|pod| selector.matches(pod.label_map()))
        };
        let pods = picture.pods().map(|pod| &pod.id).filter(is_matched).cloned().collect();
        Some(Self::Selection { at: command.started_at, selector: text, pods, count })
    }

    #[must_use]
    pub fn touches(&self, pod: &Id) -> bool {
        match self {
            Self::Request(it) => it.sender.iter().chain(&it.pod).any(|id| id == pod),
            Self::Selection { pods, .. } => pods.contains(pod),
        }
    }
}

impl Journey {
    /// `None` for a request that has nothing to do with the picture, such as a download.
    fn of(
        source: &Source<'_>,
        picture: &Picture,
        request: &OwnRequest,
        command: &LastCommand,
    ) -> Option<Self> {
        let (at, fate) = (request.at, Fate::of(request, command));
        let (from, url, to, endpoint) = match &request.way {
            RequestWay::Forwarded(pod) => {
                let pod = Some(Id(pod.clone()));
                return Some(Self { at, sender: None, via: Via::PortForward, pod, fate });
            }
            RequestWay::Sent { from, url, to, endpoint } => (from, url, to, endpoint),
        };

        let sender = match from {
            trace::Source::Pod(namespace, name) => Some(Id::new(Kind::Pod, namespace, name)),
            trace::Source::Node(_) | trace::Source::Outside => None,
        };
        let pod = endpoint.and_then(|ip| pod_at(source, picture, &ip.to_string()));
        let service = to.and_then(|to| service_at(source, picture, to));
        if service.is_none() && pod.is_none() && (sender.is_none() || to.is_some()) {
            return None;
        }

        let host = Via::Host(trace::Target::parse(url)?.host.to_owned());
        Some(Self { at, sender, via: service.map_or(host, Via::Service), pod, fate })
    }

    #[must_use]
    pub fn goes_straight_to(&self, pod: &Id) -> bool {
        !matches!(self.via, Via::Service(_)) && self.pod.as_ref() == Some(pod)
    }

    /// Whether it has gone from this Service to this Pod.
    #[must_use]
    pub fn passes(&self, service: &Id, pod: &Id) -> bool {
        matches!(&self.via, Via::Service(id) if id == service) && self.pod.as_ref() == Some(pod)
    }
}

impl Fate {
    fn of(request: &OwnRequest, command: &LastCommand) -> Self {
        match request.reply {
            Some(RequestReply::Status(status @ ..400)) => Self::Answered(status),
            Some(RequestReply::Status(status)) => Self::Lost(Loss::ErrorStatus(Some(status))),
            Some(RequestReply::Refused) => Self::Lost(Loss::Refused),
            Some(RequestReply::Reset) => Self::Lost(Loss::Reset),
            None if command.ended_at.is_none() => Self::Underway,
            None if matches!(request.way, RequestWay::Sent { to: None, .. }) => Self::Unresolved,
            None => Self::Lost(Loss::TimedOut),
        }
    }
}

/// The address of a node says nothing of the Pods that share it.
fn pod_at(source: &Source<'_>, picture: &Picture, ip: &str) -> Option<Id> {
    let id = &picture.pods().find(|pod| pod.ip.as_deref() == Some(ip))?.id;
    let pod = source.get::<podlab_model::Pod>(&id.namespace, &id.name)?;
    (pod.spec.host_network != Some(true)).then(|| id.clone())
}

fn service_at(source: &Source<'_>, picture: &Picture, to: SocketAddr) -> Option<Id> {
    let host = to.ip().to_string();
    let is_called = |id: &&Id| {
        let service = source.get::<Service>(&id.namespace, &id.name);
        service.is_some_and(|service| client::has_address(service, &host, to.port()))
    };
    picture.services().map(|service| &service.id).find(is_called).cloned()
}
