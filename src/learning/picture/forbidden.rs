//! The requests that the API server has lately refused for lack of a right, and would refuse again.

use std::sync::Arc;

use serde::Serialize;

use podlab_apiserver::authorization::Attributes;
use podlab_apiserver::{Credentials, User};
use podlab_cluster::Cluster;
use podlab_cluster::kubectl::CommandFailure;
use podlab_engine::{SimDuration, SimTime};
use podlab_model::Pod;

use crate::Picture;
use crate::access::Subject;
use crate::mark::Id;
use crate::pod;
use crate::source::Source;

/// An older refusal is no longer what the learner wonders about.
const KEPT_FOR: SimDuration = SimDuration::from_secs(60);
/// So many Pods are looked at, and so many of the last lines of each of their logs.
const PODS_MAX: usize = 48;
const LINES_MAX: usize = 6;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Forbidden {
    pub at: SimTime,
    pub verb: String,
    /// Such as `pods` or `pods/log`.
    pub resource: String,
    /// Empty at the cluster scope.
    pub namespace: String,
    /// The Pod that has asked; `None` for a command of the learner.
    pub pod: Option<Id>,
}

pub(crate) struct Refused {
    pub(crate) subject: Subject,
    user: Arc<User>,
    pub(crate) forbidden: Forbidden,
}

impl Refused {
    /// Whether the bindings of a subject apply to who was refused.
    pub(crate) fn concerns(&self, subject: &Subject) -> bool {
        *subject == self.subject || matches!(subject, Subject::Group(it) if self.user.is_in(it))
    }
}

pub(crate) fn all(source: &Source<'_>, picture: &Picture) -> Vec<Refused> {
    let pods = picture.pods().take(PODS_MAX).filter_map(|card| of_pod(source, &card.id));
    of_command(source.cluster).into_iter().chain(pods).collect()
}

fn is_recent(cluster: &Cluster, at: SimTime) -> bool {
    cluster.now() < at + KEPT_FOR
}

fn of_command(cluster: &Cluster) -> Option<Refused> {
    let command = cluster.last_refused_command().filter(|it| is_recent(cluster, it.at))?;
    let CommandFailure::Refused { request, status } = &command.failure else { return None };
    let credentials = Credentials {
        user: Arc::clone(&request.user),
        bearer: request.bearer.clone(),
        impersonate: request.impersonate.clone(),
    };
    Message::parse(&status.message)?.confirm(cluster, &credentials, command.at, None)
}

/// The cluster does not keep what it has refused a Pod, but the Pod's client logs it.
fn of_pod(source: &Source<'_>, id: &Id) -> Option<Refused> {
    let cluster = source.cluster;
    let pod = source.get::<Pod>(&id.namespace, &id.name)?;
    let machine = &cluster.node(pod.node_name())?.machine;
    let name = pod.spec.service_account_name.as_deref().unwrap_or("default");

    let containers = pod::sandbox_of(source, pod)?.containers.values();
    let lines = containers.flat_map(|container| machine.logs(container.id).rev().take(LINES_MAX));
    lines.filter(|line| is_recent(cluster, line.at)).find_map(|line| {
        let message = Message::parse(&line.text)
            .filter(|it| Subject::of_user(it.user) == Subject::account(&id.namespace, name))?;
        message.confirm(cluster, &cluster.credentials_of(message.user), line.at, Some(id.clone()))
    })
}

/// The parts of an error of the authoriser. Source: `forbiddenMessage` in
/// `k8s.io/apiserver/pkg/endpoints/handlers/responsewriters/errors.go`.
struct Message<'a> {
    name: &'a str,
    user: &'a str,
    verb: &'a str,
    resource: &'a str,
    group: &'a str,
    namespace: &'a str,
}

impl<'a> Message<'a> {
    fn parse(text: &'a str) -> Option<Self> {
        let (object, rest) = text.split_once(" is forbidden: User \"")?;
        let (user, rest) = rest.split_once("\" cannot ")?;
        let (verb, rest) = rest.split_once(" resource \"")?;
        let (resource, rest) = rest.split_once("\" in API group \"")?;
        let (group, scope) = rest.split_once('"')?;

        // A request need not name an object or a namespace.
        let name = object.strip_suffix('"').and_then(|it| it.rsplit('"').next());
        let namespace = scope.strip_prefix(" in the namespace \"");
        let namespace = namespace.and_then(|it| it.split('"').next());
        let (name, namespace) = (name.unwrap_or(""), namespace.unwrap_or(""));
        Some(Self { name, user, verb, resource, group, namespace })
    }

    /// `None` if the right has been granted since.
    fn confirm(
        &self,
        cluster: &Cluster,
        credentials: &Credentials,
        at: SimTime,
        pod: Option<Id>,
    ) -> Option<Refused> {
        let user = cluster.identify(credentials).ok()?;
        let (resource, part) = self.resource.split_once('/').unwrap_or((self.resource, ""));
        let action = Attributes::resource(&user, self.verb, self.group, resource, part);
        let action = Attributes { name: self.name, ..action.in_namespace(self.namespace) };

        let node = cluster.deciding_server();
        node.server.authorize(credentials, &action, node.etcd.store(), cluster.now()).err()?;
        let forbidden = Forbidden {
            at,
            verb: self.verb.to_owned(),
            resource: self.resource.to_owned(),
            namespace: self.namespace.to_owned(),
            pod,
        };
        Some(Refused { subject: Subject::of_user(&user.name), user, forbidden })
    }
}
