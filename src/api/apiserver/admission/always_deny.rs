//! AlwaysDeny: rejects everything that reaches admission, which is all but reads.
//!
//! Source: `plugin/pkg/admission/deny/admission.go`, `apiserver/pkg/admission/errors.go`.

use super::display_name;
use crate::decode;
use crate::request::Request;
use crate::status::Status;

pub(crate) fn denial(request: &Request) -> Box<Status> {
    let body = decode::object(request, &mut Vec::new()).ok();
    let name = match (&*request.name, &body) {
        ("", Some(object)) => display_name(object.meta()),
        (name, _) => name,
    };

    let name = if name.is_empty() { "Unknown" } else { name };
    Box::new(Status::forbidden(
        request.kind,
        name,
        "admission control is denying all modifications",
    ))
}
