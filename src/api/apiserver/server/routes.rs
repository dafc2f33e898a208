//! Which combinations of verb, subresource, namespace and name the server has a route for.

use crate::authorization;
use crate::effect::Inbound;
use crate::request::{Subresource, Verb};
use crate::status::Status;

/// Fails with 404 or 405 if there is no route for the verb, subresource, namespace and name.
pub(super) fn check_served(inbound: &Inbound) -> Result<(), Box<Status>> {
    let request = &inbound.request;
    let subresource = authorization::subresource_name(request.subresource);
    let info = request.kind.info();
    if !subresource.is_empty() && !info.subresources.contains(&subresource) {
        return Err(Box::new(Status::no_route()));
    }

    let lacks_namespace =
        request.kind.is_namespaced() && request.namespace.is_empty() && !request.name.is_empty();
    if lacks_namespace && request.verb != Verb::Create {
        return Err(Box::new(Status::no_route()));
    }

    let needs_name =
        !matches!(request.verb, Verb::Create | Verb::List | Verb::Watch | Verb::DeleteCollection)
            || (request.verb == Verb::Create && request.subresource != Subresource::None);
    let needs_namespace =
        request.kind.is_namespaced() && (needs_name || request.verb == Verb::Create);
    if (needs_name && request.name.is_empty()) || (needs_namespace && request.namespace.is_empty())
    {
        return Err(Box::new(Status::method_not_allowed()));
    }
    Ok(())
}
