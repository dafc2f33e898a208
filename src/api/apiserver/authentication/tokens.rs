//! Issues and verifies ServiceAccount tokens. A token is valid only while its account and its bound
//! object exist.
//!
//! Source: `pkg/registry/core/serviceaccount/storage/token.go`, `pkg/serviceaccount/claims.go`.

use podlab_engine::{SimDuration, SimTime, Stream};
use podlab_etcd::Store;
use podlab_model::authentication::{BoundObjectReference, TokenRequest, TokenRequestStatus};
use podlab_model::core::Secret;
use podlab_model::jwt::{
    AUTOMOUNT_TTL_SECONDS, EXTENDED_TTL_SECONDS, Key, LEGACY_CLAIMS, LEGACY_ISSUER,
};
use podlab_model::{Kind, Meta, Object, Pod, Resource, time};
use serde_json::{Value, json};
use thiserror::Error;

use super::ISSUER;
use super::service_account::{self, user_name};
use crate::field_errors::Errors;
use crate::request::{Body, Request, User};
use crate::status::Status;
use crate::storage_key;
use crate::stored::Stored;

/// Source: `MinTokenAgeSec`, `SetDefaults_TokenRequestSpec`.
const TTL_SECONDS_MIN: i64 = 600;
const DEFAULT_TTL_SECONDS: i64 = 3600;
const TTL_SECONDS_MAX: i64 = 1 << 32;

/// How long after its deletion an object still backs a token. Source: `jwt.DefaultLeeway`.
const LEEWAY_SECONDS: i64 = 60;

const PRIVATE_CLAIM: &str = "kubernetes.io";
const EXTRA_PREFIX: &str = "authentication.kubernetes.io/";

/// Why a token is not accepted, worded as a TokenReview reports it.
#[derive(Debug, Error, PartialEq, Eq)]
pub(crate) enum TokenError {
    #[error("invalid bearer token")]
    BadSignature,
    #[error("[invalid bearer token, service account token has expired]")]
    Expired,
    #[error(
        "[invalid bearer token, token audiences {given} is invalid for the target audiences {wanted}]"
    )]
    WrongAudience { given: String, wanted: String },
    /// The bound object is gone.
    #[error("[invalid bearer token, service account token has been invalidated]")]
    Invalidated,
    #[error("[invalid bearer token, serviceaccounts \"{0}\" not found]")]
    NoAccount(String),
    /// An object that the token names has changed since the token was issued.
    #[error("[invalid bearer token, {0}]")]
    Outdated(String),
}

/// Signs and verifies tokens with the cluster's key.
#[derive(Clone, Debug, Default)]
pub(crate) struct Tokens {
    key: Key,
}

impl Tokens {
    pub(crate) fn new(key: Key) -> Self {
        Self { key }
    }

    /// Signs the token that `request` asks for. Admission may have changed `token_request` since
    /// [`decode_request`].
    ///
    /// # Errors
    /// 404 if the account does not exist; 400, 409 or 422 for an invalid request.
    pub(crate) fn issue(
        &self,
        request: &Request,
        mut token_request: TokenRequest,
        store: &Store<Stored>,
        now: SimTime,
        random: &mut Stream,
    ) -> Result<TokenRequest, Box<Status>> {
        let spec = token_request.spec.get_or_insert_default();
        let ttl = *spec.expiration_seconds.get_or_insert(DEFAULT_TTL_SECONDS);
        validate_ttl(ttl)?;

        let account = find(Kind::ServiceAccount, &request.namespace, &request.name, store)?;
        let bound = spec
            .bound_object_ref
            .as_mut()
            .map(|bound| BoundObject::resolve(bound, request, store))
            .transpose()?;
        // A token for no particular audience is for the API server.
        if spec.audiences.as_ref().is_none_or(Vec::is_empty) {
            spec.audiences = Some(vec![ISSUER.to_owned()]);
        }

        let issued = time::timestamp(now).as_second();
        let mut private = json!({
            "namespace": request.namespace,
            "serviceaccount": {"name": request.name, "uid": account.uid()},
        });
        let mut expires = issued + ttl;
        if let Some(bound) = &bound {
            bound.add_claims(&mut private, store);
            // An automounted token outlives its stated expiry, for clients that never reload it.
            let is_automounted = bound.field == "pod" && ttl == AUTOMOUNT_TTL_SECONDS;
            if is_automounted && spec.audiences.as_deref() == Some(&[ISSUER.to_owned()]) {
                private["warnafter"] = json!(expires);
                expires = issued + EXTENDED_TTL_SECONDS;
            }
        }

        let claims = json!({
            "aud": spec.audiences,
            "exp": expires,
            "iat": issued,
            "iss": ISSUER,
            "jti": random.uuid(),
            PRIVATE_CLAIM: private,
            "nbf": issued,
            "sub": user_name(&request.namespace, &request.name),
        });

        token_request.metadata.name = Some(request.name.to_string());
        token_request.metadata.namespace = Some(request.namespace.to_string());
        token_request.metadata.uid = Some(account.uid().to_owned());
        token_request.metadata.creation_timestamp = Some(time::time(now));
        // The response states the lifetime that was asked for, even if the token was extended.
        let expiration = now + SimDuration::from_secs(ttl.unsigned_abs());
        token_request.status = Some(TokenRequestStatus {
            token: Some(self.key.sign(&claims)),
            expiration_timestamp: Some(time::time(expiration)),
        });
        Ok(token_request)
    }

    /// Verifies a token; returns its user and those of the `wanted` audiences that it is valid for.
    pub(crate) fn authenticate(
        &self,
        token: &str,
        wanted: &[String],
        store: &Store<Stored>,
        now: SimTime,
    ) -> Result<(User, Vec<String>), String> {
        self.verify(token, wanted, store, now).map_err(|error| error.to_string())
    }

    fn verify(
        &self,
        token: &str,
        wanted: &[String],
        store: &Store<Stored>,
        now: SimTime,
    ) -> Result<(User, Vec<String>), TokenError> {
        let claims = self.key.verify(token).ok_or(TokenError::BadSignature)?;
        // A token from a Secret has neither an expiry nor audiences.
        if claims["iss"] == LEGACY_ISSUER {
            return Ok((legacy_user(token, &claims, store)?, wanted.to_vec()));
        }

        let seconds = time::timestamp(now).as_second();
        if claims["exp"].as_i64().is_none_or(|expires| expires <= seconds) {
            return Err(TokenError::Expired);
        }

        let audiences = claims["aud"].as_array().into_iter().flatten().filter_map(Value::as_str);
        let matched: Vec<String> = audiences
            .filter(|audience| wanted.iter().any(|wanted| wanted == audience))
            .map(str::to_owned)
            .collect();
        if matched.is_empty() {
            return Err(TokenError::WrongAudience {
                given: go_list(&claims["aud"]),
                wanted: go_list(&json!(wanted)),
            });
        }

        Ok((user_from_claims(&claims, store, seconds)?, matched))
    }
}

/// The body of a request for a token, with its default lifetime.
pub(crate) fn decode_request(request: &Request) -> Result<TokenRequest, Box<Status>> {
    let mut token_request = match &request.body {
        Body::Manifest(value) => decode(value.clone())?,
        _ => TokenRequest::default(),
    };

    let spec = token_request.spec.get_or_insert_default();
    spec.expiration_seconds.get_or_insert(DEFAULT_TTL_SECONDS);
    Ok(token_request)
}

pub(crate) fn decode(value: Value) -> Result<TokenRequest, Box<Status>> {
    podlab_model::from_value(value).map_err(|error| {
        Box::new(Status::bad_request(format!(
            "TokenRequest in version \"v1\" cannot be handled as a TokenRequest: {}",
            error.message
        )))
    })
}

fn validate_ttl(ttl: i64) -> Result<(), Box<Status>> {
    let mut errors = Errors::default();
    if ttl < TTL_SECONDS_MIN {
        errors.invalid(
            "spec.expirationSeconds",
            ttl,
            "may not specify a duration less than 10 minutes",
        );
    }
    if ttl > TTL_SECONDS_MAX {
        errors.invalid(
            "spec.expirationSeconds",
            ttl,
            "may not specify a duration larger than 2^32 seconds",
        );
    }

    errors.into_result("TokenRequest.authentication.k8s.io")
}

fn find(
    kind: Kind,
    namespace: &str,
    name: &str,
    store: &Store<Stored>,
) -> Result<Object, Box<Status>> {
    let entry = store.get(&storage_key::for_object(kind, namespace, name));
    entry
        .and_then(|entry| Stored::read(entry))
        .ok_or_else(|| Box::new(Status::not_found(kind, name)))
}

/// The object whose deletion invalidates a token.
struct BoundObject {
    /// The name of its claim: `pod`, `secret` or `node`.
    field: &'static str,
    object: Object,
}

impl BoundObject {
    /// Looks the object up, and writes its UID into `reference` for the response.
    fn resolve(
        reference: &mut BoundObjectReference,
        request: &Request,
        store: &Store<Stored>,
    ) -> Result<Self, Box<Status>> {
        let (kind, field) = match reference.kind.as_deref() {
            Some("Pod") => (Kind::Pod, "pod"),
            Some("Secret") => (Kind::Secret, "secret"),
            Some("Node") => (Kind::Node, "node"),
            other => {
                let version = reference.api_version.as_deref().unwrap_or_default();
                let kind = other.unwrap_or_default();
                let message =
                    format!("cannot bind token to object of type /{version}, Kind={kind}");
                return Err(Box::new(Status::bad_request(message)));
            }
        };

        let name = reference.name.as_deref().unwrap_or_default();
        let object = find(kind, &request.namespace, name, store)?;
        if let Some(pod) = Pod::of(&object) {
            let pod_account = pod.spec.service_account_name.as_deref().unwrap_or_default();
            if *pod_account != *request.name {
                let message = format!(
                    "cannot bind token for serviceaccount \"{}\" to pod running with \
                     serviceaccount \"{pod_account}\"",
                    request.name
                );
                return Err(Box::new(Status::bad_request(message)));
            }
        }

        let uid = object.uid();
        // A UID in the reference is a precondition.
        if let Some(given) =
            reference.uid.as_deref().filter(|given| !given.is_empty() && *given != uid)
        {
            let reason = format!(
                "the UID in the bound object reference ({given}) does not match the UID in record. \
                 The object might have been deleted and then recreated"
            );
            return Err(Box::new(Status::conflict(kind, name, &reason)));
        }

        reference.uid = Some(uid.to_owned());
        Ok(Self { field, object })
    }

    fn add_claims(&self, private: &mut Value, store: &Store<Stored>) {
        private[self.field] = reference_claim(&self.object);
        // The token of a bound Pod also says on which node the Pod runs.
        if let Some(pod) = Pod::of(&self.object)
            && let Ok(node) = find(Kind::Node, "", pod.node_name(), store)
        {
            private["node"] = reference_claim(&node);
        }
    }
}

fn reference_claim(object: &Object) -> Value {
    json!({"name": object.name(), "uid": object.uid()})
}

/// Empty if the claim is missing.
fn text(claim: &Value) -> String {
    claim.as_str().unwrap_or_default().to_owned()
}

fn add_extra(user: &mut User, key: &str, value: &str) {
    user.extra.insert(format!("{EXTRA_PREFIX}{key}").into(), vec![value.into()]);
}

/// Fails unless the account and the bound object still exist with the same UIDs.
fn user_from_claims(
    claims: &Value,
    store: &Store<Stored>,
    seconds: i64,
) -> Result<User, TokenError> {
    let private = &claims[PRIVATE_CLAIM];
    let namespace = text(&private["namespace"]);
    let name = text(&private["serviceaccount"]["name"]);
    let is_deleted = |object: &Object| {
        let deleted = object.meta().deletion_timestamp.as_ref().map(|at| at.0.as_second());
        deleted.is_some_and(|deleted| deleted < seconds - LEEWAY_SECONDS)
    };

    let account = find_account(&namespace, &name, store)?;
    let uid = account.uid();
    match private["serviceaccount"]["uid"].as_str() {
        Some(claimed) if claimed == uid => {}
        Some(claimed) => {
            let text = format!("service account UID ({uid}) does not match claim ({claimed})");
            return Err(TokenError::Outdated(text));
        }
        // A token from a node may have no UID; it is of the account that existed when it was issued.
        None => {
            let created = account.meta().creation_timestamp.as_ref().map(|at| at.0.as_second());
            if created > claims["iat"].as_i64() {
                return Err(TokenError::Invalidated);
            }
        }
    }
    if is_deleted(&account) {
        let text = format!("service account {namespace}/{name} has been deleted");
        return Err(TokenError::Outdated(text));
    }

    let mut user = User { uid: uid.into(), ..service_account::user(&namespace, &name) };
    add_extra(&mut user, "credential-id", &format!("JTI={}", text(&claims["jti"])));
    for (field, kind) in [("pod", Kind::Pod), ("secret", Kind::Secret), ("node", Kind::Node)] {
        let name = text(&private[field]["name"]);
        let uid = text(&private[field]["uid"]);
        if name.is_empty() {
            continue;
        }
        // A Pod-bound token names the node but is not bound to it.
        let is_binding = field != "node" || private["pod"].is_null();
        if is_binding {
            let Ok(object) = find(kind, &namespace, &name, store) else {
                return Err(TokenError::Invalidated);
            };
            if object.uid() != uid {
                return Err(TokenError::Outdated(format!(
                    "{field} UID ({}) does not match service account {field} ref claim ({uid})",
                    object.uid()
                )));
            }
            if is_deleted(&object) {
                return Err(TokenError::Invalidated);
            }
        }
        if field != "secret" {
            add_extra(&mut user, &format!("{field}-name"), &name);
            add_extra(&mut user, &format!("{field}-uid"), &uid);
        }
    }

    Ok(user)
}

/// The user of a Secret-based token, which is valid only while the Secret contains it.
fn legacy_user(token: &str, claims: &Value, store: &Store<Stored>) -> Result<User, TokenError> {
    let [namespace, secret, name, uid] =
        LEGACY_CLAIMS.map(|claim| claims[claim].as_str().unwrap_or_default());
    let secret = find(Kind::Secret, namespace, secret, store).ok();
    let secret =
        secret.as_ref().and_then(Secret::of).filter(|secret| !secret.metadata.is_terminating());
    let Some(secret) = secret else {
        return Err(TokenError::Outdated("Token has been invalidated".to_owned()));
    };
    let stored = secret.data.as_ref().and_then(|data| data.get("token"));
    if stored.is_none_or(|stored| stored.0 != token.as_bytes()) {
        return Err(TokenError::Outdated("Token does not match server's copy".to_owned()));
    }

    let account = find_account(namespace, name, store)?;
    if account.meta().deletion_timestamp.is_some() {
        let text = format!("ServiceAccount {namespace}/{name} has been deleted");
        return Err(TokenError::Outdated(text));
    }
    if account.uid() != uid {
        let text = format!("ServiceAccount UID ({}) does not match claim ({uid})", account.uid());
        return Err(TokenError::Outdated(text));
    }

    Ok(User { uid: uid.into(), ..service_account::user(namespace, name) })
}

fn find_account(namespace: &str, name: &str, store: &Store<Stored>) -> Result<Object, TokenError> {
    let account = find(Kind::ServiceAccount, namespace, name, store).ok();
    account.ok_or_else(|| TokenError::NoAccount(name.to_owned()))
}

/// `["a" "b"]`, as Go prints lists.
fn go_list(texts: &Value) -> String {
    let texts: Vec<String> =
        texts.as_array().into_iter().flatten().map(ToString::to_string).collect();
    format!("[{}]", texts.join(" "))
}
