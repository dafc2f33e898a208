//! Why the API has refused a request, be it the learner's command or a controller's Pod.
//!
//! The request is [previewed](podlab_apiserver::ApiServer::preview) on the present state. That
//! names the rule which refuses it, and tells whether it would pass by now.
//!
//! | file | what refuses |
//! |---|---|
//! | `command` | the way from the learner's kubectl to a server |
//! | `client_error` | kubectl or helm itself |
//! | `typed` | any other program at a terminal |
//! | `server` | a control plane that is down or overloaded |
//! | `access` | authentication and authorisation; `grants` finds the near miss in RBAC |
//! | `admission`, `pod_security` | a missing object, a policy, Pod Security |
//! | `flags` | an optional admission plug-in, or a missing encryption key |
//! | `quota`, `limit_range` | the limits of a namespace |
//! | `webhook` | a webhook, or its `backend` |
//! | `object` | the object itself: invalid, absent, changed, or protected by a budget |

mod access;
mod admission;
pub(super) mod backend;
mod client_error;
pub(super) mod command;
pub(super) mod flags;
pub(super) mod grants;
mod limit_range;
mod object;
mod pod_security;
mod quota;
mod server;
#[cfg(test)]
mod tests;
pub(super) mod typed;
pub(super) mod webhook;

use podlab_apiserver::preview::{Objection, Preview};
use podlab_apiserver::{Body, Request, Status, Verb};
use podlab_cluster::Cluster;
use podlab_engine::SimTime;
use podlab_model::ObjectKey;

use super::verdict::Verdict;
use super::{Field, Message, Subject};

/// A request that was refused.
pub(super) struct Attempt<'a> {
    pub(super) request: &'a Request,
    pub(super) status: &'a Status,
    pub(super) at: SimTime,
    /// Who has sent it, and what is seen of the refusal.
    pub(super) sender: Subject,
    pub(super) symptom: Verdict,
    /// The template from which a controller has made the object.
    pub(super) template: Option<Field>,
    /// How many such objects are wanted.
    pub(super) count: usize,
}

impl Attempt<'_> {
    /// The symptom, followed by its cause.
    fn because(&self, subject: impl Into<Subject>, finding: impl Into<Message>) -> Verdict {
        self.symptom.clone().then(subject, finding)
    }

    /// The same for a cause that lies in the request itself.
    fn because_of_itself(&self, finding: impl Into<Message>) -> Verdict {
        self.because(self.sender.clone(), finding)
    }

    /// A field of the object, in its template.
    fn field(&self, pointer: &str) -> Option<Field> {
        let template = self.template.as_ref()?;
        Some(Field::new(&template.object, format!("{}{pointer}", template.pointer)))
    }

    /// Controllers do not keep the bodies of their requests.
    fn lacks_body(&self) -> bool {
        matches!(self.request.verb, Verb::Create | Verb::Update | Verb::Patch)
            && !self.request.subresource.is_upgraded()
            && self.request.body == Body::None
    }
}

/// `None` if nothing would refuse the request now.
pub(super) fn explain(cluster: &Cluster, attempt: &Attempt<'_>) -> Option<Verdict> {
    let lacks_key = flags::missing_key(cluster, attempt);
    if let Some(verdict) = lacks_key.or_else(|| server::explain(cluster, attempt)) {
        return Some(verdict);
    }

    let node = cluster.deciding_server();
    let preview = node.server.preview(attempt.request, node.etcd.store(), cluster.now());
    access::explain(cluster, attempt, &preview)
        .or_else(|| webhook::explain(cluster, attempt, &preview))
        .or_else(|| explain_objection(cluster, attempt, &preview))
        .or_else(|| object::explain(cluster, attempt, &preview))
}

fn explain_objection(
    cluster: &Cluster,
    attempt: &Attempt<'_>,
    preview: &Preview,
) -> Option<Verdict> {
    Some(match preview.objection.as_ref()? {
        Objection::Token(_) | Objection::Authorization | Objection::Escalation => return None,
        Objection::Plugin(name) => flags::plugin(cluster, attempt, name),
        Objection::Missing(key) => admission::missing(cluster, attempt, key),
        Objection::PodSecurity { level, checks } => {
            pod_security::violated(cluster, attempt, level, checks)
        }
        Objection::Policy { policy, binding, message } => {
            admission::policy(attempt, policy, binding, message)
        }
        Objection::LimitRange { range, violations } => {
            limit_range::violated(cluster, attempt, preview, range, violations)
        }
        Objection::QuotaExceeded { quota, added } => {
            quota::exceeded(cluster, attempt, quota, added)?
        }
        Objection::QuotaUnspecified { quota, resources, container } => {
            quota::unspecified(cluster, attempt, quota, resources, container)
        }
    })
}

/// When an object was last written or deleted.
pub(super) fn written_at(cluster: &Cluster, key: &ObjectKey) -> SimTime {
    let cause = cluster.last_cause(key).and_then(|id| cluster.trace().get(id));
    cause.map_or(SimTime::ZERO, |cause| cause.at)
}

/// The option that selects a namespace, with a space before it.
fn namespace_option(namespace: &str) -> String {
    match namespace {
        "" | "default" => String::new(),
        namespace => format!(" -n {}", podlab_kubectl::words::quoted(namespace)),
    }
}
