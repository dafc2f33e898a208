//! The tokens controller: fills Secrets of type `kubernetes.io/service-account-token`, and deletes
//! them with their ServiceAccount.
//!
//! Models `pkg/controller/serviceaccount/tokens_controller.go`.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::{Map, Value};

use podlab_client::{
    Caches, Call, Controller, Ctx, Delta, Enqueue, Outcome, Plan, Recorder, Verb, Verdict,
};
use podlab_engine::SortedMap;
use podlab_model::core::{Secret, ServiceAccount};
use podlab_model::jwt::{Key, LEGACY_CLAIMS, LEGACY_ISSUER};
use podlab_model::{ByteString, Kind, Meta, ObjectKey, Resource, well_known};

use super::options::Options;
use crate::calls::{deletion_by_uid, live_get};
use crate::keys::key_of;
use crate::retry_limit::RetryLimit;

const TYPE: &str = "kubernetes.io/service-account-token";
const ACCOUNT_UID: &str = "kubernetes.io/service-account.uid";

#[derive(Clone, Debug)]
pub(crate) struct TokensController {
    key: Key,
    root_ca: Arc<str>,
    /// The Secrets whose ServiceAccount is being read from the API server.
    lookups: SortedMap<ObjectKey, Lookup>,
    /// The Secrets that were deleted.
    deleted: SortedMap<ObjectKey, Secret>,
    retry_limit: RetryLimit<10>,
}

/// A token Secret, and what the API server has answered about its ServiceAccount.
#[derive(Clone, Debug)]
struct Lookup {
    secret: Arc<Secret>,
    account: Option<Arc<ServiceAccount>>,
}

impl TokensController {
    #[must_use]
    pub(crate) fn new(options: &Options) -> Self {
        Self {
            key: options.signing_key.clone(),
            root_ca: Arc::clone(&options.root_ca),
            lookups: SortedMap::new(),
            deleted: SortedMap::new(),
            retry_limit: RetryLimit::default(),
        }
    }

    /// The cache may not have a new ServiceAccount yet, so only the API server can say that there
    /// is none. Source: `getServiceAccount`.
    fn look_up(&mut self, secret: &Arc<Secret>, account: &str, ctx: &Ctx<'_>) -> Plan {
        let lookup = Lookup { secret: Arc::clone(secret), account: None };
        self.lookups.insert(key_of(Kind::Secret, &secret.metadata), lookup);

        let account = ObjectKey::new(Kind::ServiceAccount, secret.metadata.namespace(), account);
        Plan::call(live_get(&account, ctx))
    }

    fn fill_in(&self, secret: &Secret, account: &ServiceAccount, ctx: &Ctx<'_>) -> Plan {
        match self.filled(secret, account) {
            Some(filled) => Plan::call(ctx.request_with(Verb::Update, filled)),
            None => Plan::none(),
        }
    }

    /// The Secret with its missing fields; `None` when it is complete.
    fn filled(&self, secret: &Secret, account: &ServiceAccount) -> Option<Secret> {
        let mut filled = secret.clone();

        // A token that the Secret has already is kept, but another authority is replaced.
        let data = filled.data.get_or_insert_default();
        if !self.root_ca.is_empty() {
            data.insert("ca.crt".to_owned(), ByteString(self.root_ca.as_bytes().to_vec()));
        }
        fill(data, "namespace", || secret.metadata.namespace().to_owned());
        fill(data, "token", || self.token(secret, account));
        if filled == *secret {
            return None;
        }

        let annotations = filled.metadata.annotations.get_or_insert_default();
        annotations.insert(ACCOUNT_UID.to_owned(), account.metadata.uid().to_owned());
        Some(filled)
    }

    /// A legacy token: it has no expiry and no audience.
    fn token(&self, secret: &Secret, account: &ServiceAccount) -> String {
        let namespace = account.metadata.namespace();
        let name = account.metadata.name();
        let values = [namespace, secret.metadata.name(), name, account.metadata.uid()];
        let claims = LEGACY_CLAIMS.into_iter().zip(values);
        let mut claims: Map<String, Value> =
            claims.map(|(claim, value)| (claim.to_owned(), value.into())).collect();
        claims.insert("iss".into(), LEGACY_ISSUER.into());
        claims.insert("sub".into(), format!("system:serviceaccount:{namespace}:{name}").into());
        self.key.sign(&Value::Object(claims))
    }
}

/// Sets a key that is missing or empty.
fn fill(data: &mut BTreeMap<String, ByteString>, key: &str, value: impl FnOnce() -> String) {
    if data.get(key).is_none_or(|present| present.0.is_empty()) {
        data.insert(key.to_owned(), ByteString(value().into_bytes()));
    }
}

/// The ServiceAccount of a token Secret; `None` for other Secrets.
fn account_of(secret: &Secret) -> Option<&str> {
    let is_token = secret.type_.as_deref() == Some(TYPE);
    secret
        .metadata
        .annotation(well_known::SERVICE_ACCOUNT_NAME_ANNOTATION)
        .filter(|name| is_token && !name.is_empty())
}

/// A ServiceAccount that was created again under the same name does not inherit the tokens.
fn owns(account: &ServiceAccount, secret: &Secret) -> bool {
    let uid = secret.metadata.annotation(ACCOUNT_UID).unwrap_or_default();
    uid.is_empty() || uid == account.metadata.uid()
}

impl Controller for TokensController {
    fn name(&self) -> &'static str {
        "serviceaccount-token-controller"
    }

    /// It has none: upstream runs it with the credentials of the controller manager itself.
    fn account(&self) -> &'static str {
        ""
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::Secret, Kind::ServiceAccount]
    }

    fn on_change(&mut self, delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        let object = delta.object();
        if let Some(secret) = Secret::of(object) {
            if account_of(secret).is_none() {
                return;
            }
            if delta.is_removal() {
                self.deleted.insert(object.key(), Secret::clone(secret));
            }
            enqueue.add(object.key());
        } else if object.kind() == Kind::ServiceAccount {
            let secrets = caches.list::<Secret>(object.namespace());
            let own = secrets.filter(|secret| account_of(secret) == Some(object.name()));
            for secret in own {
                enqueue.add(key_of(Kind::Secret, &secret.metadata));
            }
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let former = self.deleted.remove(key);
        let Some(secret) = caches.get::<Secret>(&key.namespace, &key.name) else {
            let account = former.and_then(|secret| {
                let account = caches.get::<ServiceAccount>(&key.namespace, account_of(&secret)?);
                account.filter(|account| owns(account, &secret))
            });
            let account = account.and_then(|account| without_secret(account, &key.name));
            return account.map_or_else(Plan::none, |account| {
                Plan::call(ctx.request_with(Verb::Update, account))
            });
        };
        let Some(name) = account_of(secret) else { return Plan::none() };

        match caches.get::<ServiceAccount>(&key.namespace, name) {
            Some(account) if owns(account, secret) => self.fill_in(secret, account, ctx),
            _ => self.look_up(secret, name, ctx),
        }
    }

    fn on_outcome(
        &mut self,
        key: &ObjectKey,
        _: &Call,
        outcome: &Outcome,
        _: &mut Recorder,
        _: &mut Ctx<'_>,
    ) -> Verdict {
        // Without a lookup, this answers the update or the deletion of the Secret.
        let Some(lookup) = self.lookups.get_mut(key) else {
            return self.retry_limit.limit(key, Verdict::from_outcome(outcome, Verdict::Drop));
        };

        // `NotFound` leaves the account empty, and `next_plan` deletes the Secret. Any other error
        // is retried.
        let object = outcome.as_ref().ok().and_then(|response| response.object());
        lookup.account = object.and_then(|object| object.get::<ServiceAccount>()).cloned();
        self.retry_limit.limit(key, Verdict::from_outcome(outcome, Verdict::Continue))
    }

    fn next_plan(
        &mut self,
        key: &ObjectKey,
        verdict: Verdict,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let lookup = self.lookups.remove(key).filter(|_| verdict == Verdict::Continue);
        let Some(Lookup { secret, account }) = lookup else {
            self.retry_limit.count(key, verdict);
            return Plan::none();
        };

        match account {
            Some(account) if owns(&account, &secret) => self.fill_in(&secret, &account, ctx),
            _ => Plan::call(deletion_by_uid(Kind::Secret, &secret.metadata, ctx)),
        }
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}

/// The account without its reference to a deleted Secret; `None` if it has none. Source:
/// `removeSecretReference`.
fn without_secret(account: &ServiceAccount, name: &str) -> Option<ServiceAccount> {
    let mut changed = account.clone();
    changed.secrets.as_mut()?.retain(|secret| secret.name.as_deref() != Some(name));
    changed.secrets.take_if(|secrets| secrets.is_empty());
    (changed != *account).then_some(changed)
}

#[cfg(test)]
mod tests {
    use super::*;
    use podlab_client::{EffectBuffer, Identity, Payload, Response, Status, User};
    use podlab_engine::trace::Recording;
    use podlab_engine::{CauseId, Seed, SimTime, Trace};

    /// The verbs of the requests for a Secret whose ServiceAccount is not in the cache.
    fn verbs_after(lookup: &Outcome) -> Vec<Verb> {
        let identity = Identity {
            actor: "test".into(),
            user: User::new("test", &[]).into(),
            agent: "test".into(),
            host: "test".into(),
        };
        let ctx = &mut Ctx {
            now: SimTime::ZERO,
            cause: CauseId::NONE,
            random: &mut Seed(1).stream("test"),
            trace: &mut Trace::new(Recording::On),
            identity: &identity,
            desk: &mut EffectBuffer::default(),
        };
        let recorder = &mut Recorder::new("test");
        let secret = Arc::new(Secret::default());
        let key = key_of(Kind::Secret, &secret.metadata);

        let mut controller = TokensController::new(&Options::default());
        let first = controller.look_up(&secret, "robot", ctx);
        let verdict = controller.on_outcome(&key, &first.stages[0][0], lookup, recorder, ctx);
        let second = controller.next_plan(&key, verdict, recorder, ctx);
        first.stages.iter().chain(&second.stages).flatten().map(|call| call.request.verb).collect()
    }

    #[test]
    fn a_token_is_deleted_only_if_the_server_lacks_its_account() {
        let payload = Payload::Object(ServiceAccount::default().into());
        let found = Ok(Response { payload, warnings: Vec::new(), is_new: false });
        assert_eq!(verbs_after(&found), [Verb::Get, Verb::Update]);

        let missing = Err(Status::not_found(Kind::ServiceAccount, "robot").into());
        assert_eq!(verbs_after(&missing), [Verb::Get, Verb::Delete]);
    }
}
