//! The API server's health endpoints: `/healthz`, `/livez`, `/readyz`.

use axum::body::Body;
use axum::http::{Response, StatusCode};

use podlab_session::Session;

use super::query::Query;

/// Runs the health checks of the first running API server.
#[must_use]
pub fn check(session: &Session, path: &str, query: &Query) -> (StatusCode, String) {
    let (code, text) = session.cluster().health(path, query);
    (StatusCode::from_u16(code).expect("the code is one of HTTP"), text)
}

#[must_use]
pub fn response((status, text): (StatusCode, String)) -> Response<Body> {
    let mut response = Response::new(Body::from(text));
    *response.status_mut() = status;
    super::reply::append_header(&mut response, "content-type", "text/plain; charset=utf-8");
    response
}
