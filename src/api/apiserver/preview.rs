//! What would become of a request if it were sent now, and which rule would refuse it.
//!
//! A [`Status`] says that in words meant for people. This says it in values, for explanations.

use std::sync::Arc;

use podlab_model::{Object, ObjectKey};

use crate::admission::resource_quota::Usage;
use crate::request::User;
use crate::status::Status;

/// The result of [`ApiServer::preview`](crate::ApiServer::preview).
#[derive(Clone, Debug, Default)]
pub struct Preview {
    /// Whom the server takes the caller for; `None` if it refuses the credentials.
    pub user: Option<Arc<User>>,
    /// `None` if the request would pass, as far as no webhook decides that.
    pub refusal: Option<Box<Status>>,
    /// The rule behind the refusal, where the status does not name it in its details.
    pub objection: Option<Objection>,
    /// The object with the defaults of the built-in plug-ins.
    pub object: Option<Object>,
    /// The webhooks that would be called on the way. A preview calls none.
    pub webhooks: Vec<WebhookName>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WebhookName {
    pub configuration: ObjectKey,
    pub name: Arc<str>,
}

#[derive(Clone, Debug)]
pub enum Objection {
    /// What is wrong with a bearer token. The client is never told.
    Token(String),
    /// No mode of authorisation allows the request.
    Authorization,
    /// The role or binding would grant what the caller does not hold.
    Escalation,
    /// A Pod names a ServiceAccount, PriorityClass or RuntimeClass that does not exist.
    Missing(ObjectKey),
    /// An admission plug-in that runs only because a flag enables it.
    Plugin(String),
    LimitRange {
        range: ObjectKey,
        violations: Vec<String>,
    },
    PodSecurity {
        /// `restricted:latest`
        level: String,
        /// The names of the checks that fail.
        checks: Vec<&'static str>,
    },
    Policy {
        policy: ObjectKey,
        binding: ObjectKey,
        message: String,
    },
    QuotaExceeded {
        quota: ObjectKey,
        /// What the request would add.
        added: Usage,
    },
    /// The quota counts these resources, and this container does not specify the first of them.
    QuotaUnspecified {
        quota: ObjectKey,
        resources: Vec<String>,
        container: String,
    },
}
