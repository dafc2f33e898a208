//! The aggregation layer: routes requests for an aggregated API group to the Service that serves
//! it.
//!
//! Models `kube-aggregator/pkg/apiserver/handler_proxy.go`; the messages are those that client-go
//! builds from its bare HTTP errors.

use podlab_etcd::Store;
use podlab_model::apiregistration::APIService;
use podlab_model::metrics;

use super::admission::lookup;
use super::request::{Payload, Request, Verb};
use super::status::{Reason, Status};
use super::stored::Stored;

/// The backend for a request to an aggregated group; `None` for all other groups.
///
/// # Errors
/// 404 without an APIService for the group, 503 while it is not available, 405 for anything but
/// reading.
pub(super) fn route(
    request: &Request,
    store: &Store<Stored>,
) -> Result<Option<Payload>, Box<Status>> {
    if !metrics::is_metrics(request.kind) {
        return Ok(None);
    }

    let service = lookup::<APIService>(store, "", metrics::API_SERVICE);
    let service = service.as_ref();
    let Some(target) = service.and_then(|service| service.spec.as_ref()?.service.as_ref()) else {
        return reject(
            request,
            404,
            Reason::NotFound,
            "the server could not find the requested resource",
        );
    };

    let conditions = service
        .and_then(|service| service.status.as_ref()?.conditions.as_deref())
        .unwrap_or_default();
    if !conditions.iter().any(|one| one.type_ == "Available" && one.status == "True") {
        let message = "the server is currently unable to handle the request";
        return reject(request, 503, Reason::ServiceUnavailable, message);
    }

    if !matches!(request.verb, Verb::Get | Verb::List) {
        let message = "the server does not allow this method on the requested resource";
        return reject(request, 405, Reason::MethodNotAllowed, message);
    }

    Ok(Some(Payload::Aggregated {
        namespace: target.namespace.as_deref().unwrap_or_default().into(),
        name: target.name.as_deref().unwrap_or_default().into(),
    }))
}

fn reject(
    request: &Request,
    code: u16,
    reason: Reason,
    message: &str,
) -> Result<Option<Payload>, Box<Status>> {
    // client-go names the verb by the HTTP method.
    let verb = match request.verb {
        Verb::List | Verb::Watch => "get",
        verb => verb.as_str(),
    };
    let resource = request.kind.group_resource();
    Err(Box::new(Status::new(code, reason, format!("{message} ({verb} {resource})"))))
}
