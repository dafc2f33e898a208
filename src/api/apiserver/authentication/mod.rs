//! Authentication. Components and kubectl use credentials issued by the cluster, so their
//! connection already identifies the user. Other bearer tokens are verified here. [`impersonation`]
//! is applied afterwards.
//!
//! Reading order: [`service_account`], [`tokens`], [`token_file`], [`impersonation`].

mod bootstrap_token;
pub(super) mod impersonation;
pub(super) mod service_account;
pub(super) mod token_file;
pub(super) mod tokens;

#[cfg(test)]
mod tests;

use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_etcd::Store;

use super::options::ServerOptions;
use super::request::User;
use super::status::Status;
use super::stored::Stored;

pub(super) use tokens::Tokens;

/// The token issuer and default audience. Source: kubeadm's `--service-account-issuer`.
pub(super) const ISSUER: &str = "https://kubernetes.default.svc.cluster.local";

/// The user identified by the connection or by the bearer token; 401 if neither identifies one.
pub(super) fn authenticate(
    user: &Arc<User>,
    bearer: Option<&str>,
    tokens: &Tokens,
    options: &ServerOptions,
    store: &Store<Stored>,
    now: SimTime,
) -> Result<Arc<User>, Box<Status>> {
    if !options.allows_anonymous && *user.name == *User::ANONYMOUS {
        return Err(Box::new(Status::unauthorized()));
    }

    // A user with a name was identified by the client certificate.
    if !user.name.is_empty() {
        return Ok(Arc::clone(user));
    }

    if let Some(user) = bearer.and_then(|token| options.token_file.user(token)) {
        return Ok(Arc::clone(user));
    }
    if let Some(user) = bearer.and_then(|token| bootstrap_token::user(token, store, now)) {
        return Ok(Arc::new(user));
    }
    let found =
        bearer.and_then(|token| tokens.authenticate(token, &[ISSUER.to_owned()], store, now).ok());
    match found {
        Some((user, _audiences)) => Ok(Arc::new(user)),
        // The client is not told what is wrong with its token.
        None => Err(Box::new(Status::unauthorized())),
    }
}
