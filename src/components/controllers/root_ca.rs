//! The root CA publisher: keeps the ConfigMap `kube-root-ca.crt` in every active namespace.
//!
//! Models `pkg/controller/certificates/rootcacertpublisher/publisher.go`.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_client::{
    Caches, Call, Controller, Ctx, Delta, Enqueue, Outcome, Plan, Recorder, Verb, Verdict,
};
use podlab_model::core::{ConfigMap, Namespace};
use podlab_model::{Kind, Meta, ObjectKey};

use super::rejection::namespace_default_verdict;
use super::service_account::is_active;

/// The ConfigMap and its key.
const NAME: &str = "kube-root-ca.crt";
const KEY: &str = "ca.crt";
const DESCRIPTION_KEY: &str = "kubernetes.io/description";
const DESCRIPTION: &str = "Contains a CA bundle that can be used to verify the kube-apiserver when \
    using internal endpoints such as the internal service IP or kubernetes.default.svc. No other \
    usage is guaranteed across distributions of Kubernetes clusters.";

#[derive(Clone, Debug)]
pub(crate) struct RootCaPublisher {
    root_ca: Arc<str>,
}

impl RootCaPublisher {
    #[must_use]
    pub(crate) fn new(root_ca: Arc<str>) -> Self {
        Self { root_ca }
    }
}

impl Controller for RootCaPublisher {
    fn name(&self) -> &'static str {
        "root-ca-certificate-publisher-controller"
    }

    fn account(&self) -> &'static str {
        "root-ca-cert-publisher"
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::Namespace, Kind::ConfigMap]
    }

    fn on_change(&mut self, delta: &Delta, _: &Caches, enqueue: &mut Enqueue) {
        let object = delta.object();
        if object.kind() == Kind::Namespace && !delta.is_removal() {
            enqueue.add(object.key());
        } else if object.kind() == Kind::ConfigMap && object.name() == NAME && delta.old.is_some() {
            enqueue.add(ObjectKey::new(Kind::Namespace, "", object.namespace()));
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(namespace) = caches.get::<Namespace>("", &key.name) else { return Plan::none() };
        if !is_active(namespace) {
            return Plan::none();
        }

        let mut data = BTreeMap::new();
        data.insert(KEY.to_owned(), self.root_ca.to_string());
        let description = (DESCRIPTION_KEY.to_owned(), DESCRIPTION.to_owned());

        match caches.get::<ConfigMap>(&key.name, NAME) {
            None => {
                let mut map = ConfigMap { data: Some(data), ..ConfigMap::default() };
                map.metadata.name = Some(NAME.to_owned());
                map.metadata.namespace = Some(key.name.to_string());
                map.metadata.annotations.get_or_insert_default().extend([description]);
                Plan::call(ctx.request_with(Verb::Create, map))
            }
            Some(map)
                if map.data.as_ref() == Some(&data)
                    && map
                        .metadata
                        .annotation(DESCRIPTION_KEY)
                        .is_some_and(|text| !text.is_empty()) =>
            {
                Plan::none()
            }
            // Every Pod mounts this ConfigMap with its token, so an edit is undone.
            Some(map) => {
                let mut map = (**map).clone();
                map.data = Some(data);
                map.metadata.annotations.get_or_insert_default().extend([description]);
                Plan::call(ctx.request_with(Verb::Update, map))
            }
        }
    }

    fn on_outcome(
        &mut self,
        _: &ObjectKey,
        _: &Call,
        outcome: &Outcome,
        _: &mut Recorder,
        _: &mut Ctx<'_>,
    ) -> Verdict {
        namespace_default_verdict(outcome)
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}
