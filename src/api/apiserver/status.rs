//! `metav1.Status`: the API server's error responses, with upstream's exact messages.
//!
//! Source of the texts: `staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go`.

use std::fmt;
use std::sync::Arc;

use serde_json::{Value, json};

use podlab_model::{Kind, ObjectKey};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Status {
    /// HTTP status code.
    pub code: u16,
    pub reason: Reason,
    pub message: String,
    pub details: Option<Box<Details>>,
    /// `Warning:` headers sent with the error, in order.
    pub warnings: Vec<Arc<str>>,
}

/// `metav1.StatusDetails`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Details {
    pub name: String,
    pub group: String,
    /// Its plural resource name (the kind for `Invalid`), as the real server puts it.
    pub kind: String,
    /// The UID of the deleted object.
    pub uid: String,
    pub causes: Vec<FieldCause>,
    pub retry_after_seconds: Option<u32>,
    /// Lets an expired paginated list continue at the latest revision; serialised in the Status's
    /// `metadata`.
    pub continue_token: Option<Arc<str>>,
}

/// `metav1.StatusCause`: one validation error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldCause {
    /// `FieldValueRequired`, `FieldValueInvalid`, …
    pub reason: String,
    pub message: String,
    pub field: String,
}

impl FieldCause {
    /// A cause that is about no particular field.
    pub(crate) fn with_message(message: String) -> Self {
        Self { reason: String::new(), message, field: String::new() }
    }

    fn to_value(&self) -> Value {
        let texts = [("reason", &self.reason), ("message", &self.message), ("field", &self.field)];
        let given = texts.into_iter().filter(|(_, text)| !text.is_empty());
        given.map(|(field, text)| (field, text.as_str())).collect()
    }
}

/// `metav1.StatusReason`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "each variant is the StatusReason of that name")]
pub enum Reason {
    /// No reason is given, as for errors passed on from etcd.
    Unknown,
    BadRequest,
    Unauthorized,
    Forbidden,
    NotFound,
    AlreadyExists,
    Conflict,
    Gone,
    Invalid,
    Expired,
    MethodNotAllowed,
    NotAcceptable,
    RequestEntityTooLarge,
    UnsupportedMediaType,
    TooManyRequests,
    InternalError,
    ServiceUnavailable,
    Timeout,
    ServerTimeout,
    /// Client-side only: the connection was refused, reset or timed out; the message says which.
    NoConnection,
}

impl Reason {
    /// Returns `Unknown` for an unrecognised name.
    #[must_use]
    pub(crate) fn from_name(name: &str) -> Self {
        let all = [
            Self::BadRequest,
            Self::Unauthorized,
            Self::Forbidden,
            Self::NotFound,
            Self::AlreadyExists,
            Self::Conflict,
            Self::Gone,
            Self::Invalid,
            Self::Expired,
            Self::MethodNotAllowed,
            Self::NotAcceptable,
            Self::RequestEntityTooLarge,
            Self::UnsupportedMediaType,
            Self::TooManyRequests,
            Self::InternalError,
            Self::ServiceUnavailable,
            Self::Timeout,
            Self::ServerTimeout,
        ];
        all.into_iter().find(|one| one.as_str() == name).unwrap_or(Self::Unknown)
    }

    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Unknown | Self::NoConnection => "",
            Self::BadRequest => "BadRequest",
            Self::Unauthorized => "Unauthorized",
            Self::Forbidden => "Forbidden",
            Self::NotFound => "NotFound",
            Self::AlreadyExists => "AlreadyExists",
            Self::Conflict => "Conflict",
            Self::Gone => "Gone",
            Self::Invalid => "Invalid",
            Self::Expired => "Expired",
            Self::MethodNotAllowed => "MethodNotAllowed",
            Self::NotAcceptable => "NotAcceptable",
            Self::RequestEntityTooLarge => "RequestEntityTooLarge",
            Self::UnsupportedMediaType => "UnsupportedMediaType",
            Self::TooManyRequests => "TooManyRequests",
            Self::InternalError => "InternalError",
            Self::ServiceUnavailable => "ServiceUnavailable",
            Self::Timeout => "Timeout",
            Self::ServerTimeout => "ServerTimeout",
        }
    }
}

impl Status {
    /// A Status without details.
    pub fn new(code: u16, reason: Reason, message: impl Into<String>) -> Self {
        Self { code, reason, message: message.into(), details: None, warnings: Vec::new() }
    }

    fn with_details(mut self, kind: Kind, name: &str) -> Self {
        let info = kind.info();
        let group = info.group.to_owned();
        let kind = info.plural.to_owned();
        self.details =
            Some(Box::new(Details { name: name.to_owned(), group, kind, ..Details::default() }));
        self
    }

    /// 404: `pods "web" not found`.
    #[must_use]
    pub fn not_found(kind: Kind, name: &str) -> Self {
        let message = format!("{} \"{name}\" not found", kind.group_resource());
        Self::new(404, Reason::NotFound, message).with_details(kind, name)
    }

    /// 404 for a path that the server does not serve.
    pub(crate) fn no_route() -> Self {
        Self::new(404, Reason::NotFound, "the server could not find the requested resource")
    }

    /// 405.
    pub(crate) fn method_not_allowed() -> Self {
        let message = "the server does not allow this method on the requested resource";
        Self::new(405, Reason::MethodNotAllowed, message)
    }

    /// 429 that tells the client to try again in a second.
    pub(crate) fn retry_soon(message: &str) -> Self {
        Self::retry_after(message, 1)
    }

    /// 429 that tells the client when to try again.
    pub(crate) fn retry_after(message: &str, seconds: u32) -> Self {
        let details = Details { retry_after_seconds: Some(seconds), ..Details::default() };
        Self {
            details: Some(Box::new(details)),
            ..Self::new(429, Reason::TooManyRequests, message)
        }
    }

    /// 409: `pods "web" already exists`.
    #[must_use]
    pub(crate) fn already_exists(kind: Kind, name: &str) -> Self {
        let message = format!("{} \"{name}\" already exists", kind.group_resource());
        Self::new(409, Reason::AlreadyExists, message).with_details(kind, name)
    }

    /// 409: `Operation cannot be fulfilled on pods "web": …`.
    #[must_use]
    pub(crate) fn conflict(kind: Kind, name: &str, detail: &str) -> Self {
        let message = format!(
            "Operation cannot be fulfilled on {} \"{name}\": {detail}",
            kind.group_resource()
        );
        Self::new(409, Reason::Conflict, message).with_details(kind, name)
    }

    /// 409 after a stale resourceVersion.
    #[must_use]
    pub(crate) fn modified(key: &ObjectKey) -> Self {
        let detail = "the object has been modified; please apply your changes to the latest \
            version and try again";
        Self::conflict(key.kind, &key.name, detail)
    }

    /// 403: `pods "web" is forbidden: …`.
    #[must_use]
    pub fn forbidden(kind: Kind, name: &str, detail: &str) -> Self {
        let resource = kind.group_resource();
        let message = if name.is_empty() {
            format!("{resource} is forbidden: {detail}")
        } else {
            format!("{resource} \"{name}\" is forbidden: {detail}")
        };
        Self::new(403, Reason::Forbidden, message).with_details(kind, name)
    }

    /// 403 about something that need not be an object: `users "bob" is forbidden: …`; without a
    /// resource, `forbidden: …`.
    #[must_use]
    pub(crate) fn forbidden_resource(
        group: &str,
        resource: &str,
        name: &str,
        detail: &str,
    ) -> Self {
        let dot = if group.is_empty() { "" } else { "." };
        let message = match (resource, name) {
            ("", _) => format!("forbidden: {detail}"),
            (_, "") => format!("{resource}{dot}{group} is forbidden: {detail}"),
            _ => format!("{resource}{dot}{group} \"{name}\" is forbidden: {detail}"),
        };

        let name = name.to_owned();
        let group = group.to_owned();
        let kind = resource.to_owned();
        let details = Some(Box::new(Details { name, group, kind, ..Details::default() }));
        Self { details, ..Self::new(403, Reason::Forbidden, message) }
    }

    /// 401.
    #[must_use]
    pub fn unauthorized() -> Self {
        Self::new(401, Reason::Unauthorized, "Unauthorized")
    }

    /// 400.
    #[must_use]
    pub fn bad_request(message: impl Into<String>) -> Self {
        Self::new(400, Reason::BadRequest, message)
    }

    /// 500.
    #[must_use]
    pub fn internal(message: &str) -> Self {
        Self::new(500, Reason::InternalError, format!("Internal error occurred: {message}"))
    }

    /// The error that a client synthesises when no server responds.
    #[must_use]
    pub fn no_connection(message: impl Into<String>) -> Self {
        Self::new(0, Reason::NoConnection, message)
    }

    #[must_use]
    pub fn is(&self, reason: Reason) -> bool {
        self.reason == reason
    }

    /// The Status as the API sends it.
    #[must_use]
    pub fn to_value(&self) -> Value {
        let outcome = if self.code < 400 { "Success" } else { "Failure" };
        let mut value =
            json!({"kind": "Status", "apiVersion": "v1", "metadata": {}, "status": outcome});
        if !self.message.is_empty() {
            value["message"] = json!(self.message);
        }

        // A successful deletion has no code. Source: `registry/generic/registry/store.go`,
        // `finalizeDelete`.
        if self.code != 200 {
            value["code"] = json!(self.code);
        }
        if !self.reason.as_str().is_empty() {
            value["reason"] = json!(self.reason.as_str());
        }

        if let Some(details) = &self.details {
            if let Some(token) = &details.continue_token {
                value["metadata"] = json!({"continue": token});
            }
            // The token alone, which goes into the metadata, does not make details.
            let details = details.to_value();
            if details != json!({}) {
                value["details"] = details;
            }
        }

        value
    }
}

/// Several messages as one. Source: `apimachinery/pkg/util/errors`, `Aggregate`.
pub(crate) fn aggregate(messages: &[String]) -> String {
    match messages {
        [only] => only.clone(),
        several => format!("[{}]", several.join(", ")),
    }
}

/// `Deployment.apps`; for the core group, the kind alone.
pub(crate) fn group_kind(kind: Kind) -> String {
    let info = kind.info();
    if info.group.is_empty() {
        info.name.to_owned()
    } else {
        format!("{}.{}", info.name, info.group)
    }
}

impl Details {
    fn to_value(&self) -> Value {
        let mut value = json!({});
        let texts = [
            ("name", &self.name),
            ("group", &self.group),
            ("kind", &self.kind),
            ("uid", &self.uid),
        ];
        for (field, text) in texts.into_iter().filter(|(_, text)| !text.is_empty()) {
            value[field] = json!(text);
        }

        if !self.causes.is_empty() {
            value["causes"] = self.causes.iter().map(FieldCause::to_value).collect();
        }
        if let Some(seconds) = self.retry_after_seconds {
            value["retryAfterSeconds"] = json!(seconds);
        }
        value
    }
}

impl fmt::Display for Status {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl std::error::Error for Status {}
