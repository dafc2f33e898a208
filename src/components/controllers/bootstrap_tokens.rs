//! The two controllers of bootstrap tokens: one signs `cluster-info` with each token, and one
//! deletes the tokens that have expired. kubeadm turns both on.
//!
//! Models `pkg/controller/bootstrap/{bootstrapsigner,tokencleaner}.go`.

use podlab_client::{Caches, Controller, Ctx, Delta, Enqueue, Plan, Recorder, Verb};
use podlab_model::bootstrap_token::{
    self, BootstrapToken, CLUSTER_INFO, CLUSTER_INFO_NAMESPACE, KUBECONFIG_KEY, SIGNATURE_PREFIX,
    SIGNING,
};
use podlab_model::core::{ConfigMap, Secret};
use podlab_model::{Kind, ObjectKey, time};

#[derive(Clone, Copy, Debug)]
pub struct BootstrapSigner;

impl Controller for BootstrapSigner {
    fn name(&self) -> &'static str {
        "bootstrap-signer-controller"
    }

    fn account(&self) -> &'static str {
        "bootstrap-signer"
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::Secret, Kind::ConfigMap]
    }

    fn on_change(&mut self, delta: &Delta, _: &Caches, enqueue: &mut Enqueue) {
        let object = delta.object();
        let is_concerned = match object.get::<Secret>() {
            Some(secret) => bootstrap_token::is_token(secret),
            None => object.name() == CLUSTER_INFO && object.namespace() == CLUSTER_INFO_NAMESPACE,
        };
        if is_concerned {
            enqueue.add(ObjectKey::new(Kind::ConfigMap, CLUSTER_INFO_NAMESPACE, CLUSTER_INFO));
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(old) = caches.get::<ConfigMap>(&key.namespace, &key.name) else {
            return Plan::none();
        };
        let mut new = (**old).clone();
        let data = new.data.get_or_insert_default();
        let Some(kubeconfig) = data.get(KUBECONFIG_KEY).cloned() else { return Plan::none() };

        data.retain(|name, _| !name.starts_with(SIGNATURE_PREFIX));
        let secrets = caches.list::<Secret>(bootstrap_token::NAMESPACE);
        for token in secrets.filter_map(|secret| BootstrapToken::of(secret)) {
            if token.is_good_for(SIGNING, time::timestamp(ctx.now)) {
                data.insert(format!("{SIGNATURE_PREFIX}{}", token.id), token.sign(&kubeconfig));
            }
        }

        if new == **old { Plan::none() } else { Plan::call(ctx.request_with(Verb::Update, new)) }
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(*self)
    }
}

#[derive(Clone, Copy, Debug)]
pub struct TokenCleaner;

impl Controller for TokenCleaner {
    fn name(&self) -> &'static str {
        "token-cleaner-controller"
    }

    fn account(&self) -> &'static str {
        "token-cleaner"
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::Secret]
    }

    fn on_change(&mut self, delta: &Delta, _: &Caches, enqueue: &mut Enqueue) {
        let secret = delta.object().get::<Secret>();
        if !delta.is_removal() && secret.is_some_and(|secret| bootstrap_token::is_token(secret)) {
            enqueue.add(delta.object().key());
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let secret = caches.get::<Secret>(&key.namespace, &key.name);
        let token = secret.filter(|secret| bootstrap_token::is_token(secret));
        let Some(end) = token.and_then(|secret| bootstrap_token::expiration(secret)) else {
            return Plan::none();
        };

        let end = time::sim_time(end);
        if end > ctx.now {
            return Plan::after(end.since(ctx.now));
        }
        Plan::call(ctx.request(Verb::Delete, Kind::Secret, &key.namespace).named(&*key.name))
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(*self)
    }
}
