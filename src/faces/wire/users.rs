//! Authentication by client certificate or admin token, and parsing of impersonation headers. Other
//! bearer tokens have to be [of this run](super::run_tokens), and the API server verifies them.
//!
//! Source:
//! `apiserver/pkg/authentication/request/{x509,bearertoken}`, `apiserver/pkg/endpoints/filters/impersonation.go`.

use std::sync::Arc;

use axum::http::HeaderMap;
use sha2::{Digest, Sha256};
use x509_parser::prelude::{FromDer, X509Certificate};

use podlab_apiserver::{Credentials, Status, User};
use podlab_engine::hex;

use super::identity::{ADMIN, ADMIN_GROUPS};
use super::path::percent_decode;

const IMPERSONATE_EXTRA_PREFIX: &str = "impersonate-extra-";
/// The `extra` key for a certificate's fingerprint. Source: `user.CredentialIDKey`.
const CREDENTIAL_ID_KEY: &str = "authentication.kubernetes.io/credential-id";

/// The user of an already verified client certificate: the common name is the user name, the
/// organisations are the groups.
#[must_use]
pub(crate) fn from_certificate(der: &[u8]) -> Option<User> {
    let (_, certificate) = X509Certificate::from_der(der).ok()?;
    let subject = certificate.subject();
    let name = subject.iter_common_name().next()?.as_str().ok()?;

    let mut groups: Vec<Arc<str>> = subject
        .iter_organization()
        .filter_map(|group| group.as_str().ok())
        .map(Arc::from)
        .collect();
    groups.push(User::AUTHENTICATED.into());

    let fingerprint = hex::encode(&Sha256::digest(der));
    let mut user = User { name: name.into(), groups, ..User::default() };
    user.extra.insert(CREDENTIAL_ID_KEY.into(), vec![format!("X509SHA256={fingerprint}").into()]);
    Some(user)
}

/// The user that the admin token authenticates.
#[must_use]
pub(crate) fn admin() -> User {
    User { name: ADMIN.into(), groups: ADMIN_GROUPS.map(Arc::from).to_vec(), ..User::default() }
}

/// Extracts the credentials of a request; a client certificate takes precedence over a token.
///
/// # Errors
/// 400 for impersonation headers without `Impersonate-User`.
pub(crate) fn authenticate(
    headers: &HeaderMap,
    certificate: Option<&Arc<User>>,
    token: &str,
) -> Result<Credentials, Box<Status>> {
    let authorization = header_values(headers, "authorization");
    let bearer =
        authorization.first().and_then(|value| value.strip_prefix("Bearer ")).map(str::trim);
    let (user, bearer) = match (certificate, bearer) {
        (Some(user), _) => (Arc::clone(user), None),
        (None, Some(given)) if constant_time_eq(given, token) => (Arc::new(admin()), None),
        (None, given) => (Arc::default(), given.map(Arc::from)),
    };
    Ok(Credentials { user, bearer, impersonate: impersonated(headers)? })
}

fn impersonated(headers: &HeaderMap) -> Result<Option<Arc<User>>, Box<Status>> {
    let mut user = User {
        name: header_values(headers, "impersonate-user").into_iter().next().unwrap_or_default(),
        groups: header_values(headers, "impersonate-group"),
        uid: header_values(headers, "impersonate-uid").into_iter().next().unwrap_or_default(),
        ..User::default()
    };
    for name in headers.keys() {
        if let Some(key) = name.as_str().strip_prefix(IMPERSONATE_EXTRA_PREFIX) {
            user.extra.insert(percent_decode(key).into(), header_values(headers, name.as_str()));
        }
    }

    if !user.name.is_empty() {
        return Ok(Some(Arc::new(user)));
    }
    if user == User::default() {
        return Ok(None);
    }

    // Groups, a UID or extras without a name are an error, with Go's rendering of the user.
    let fields = format!("Name:\"\", UID:\"{}\", Groups:{:?}", user.uid, user.groups);
    Err(Box::new(Status::bad_request(format!(
        "requested &user.DefaultInfo{{{fields}}} without impersonating a user name"
    ))))
}

/// Every value of the header that is ASCII.
fn header_values(headers: &HeaderMap, name: &str) -> Vec<Arc<str>> {
    let values = headers.get_all(name).iter();
    values.filter_map(|value| value.to_str().ok()).map(Arc::from).collect()
}

/// Does not stop at the first difference, so that its timing gives no token away.
fn constant_time_eq(one: &str, other: &str) -> bool {
    one.len() == other.len()
        && one.bytes().zip(other.bytes()).fold(0, |differs, (a, b)| differs | (a ^ b)) == 0
}
