//! The objects that belong with a workload: what its Pods read, and the rules that apply to them.

use serde::Serialize;

use podlab_model::core::PodSpec;
use podlab_model::metav1::LabelSelector;
use podlab_model::policy::PodDisruptionBudget;
use podlab_model::selector::Labels;
use podlab_model::{Kind, Meta, Selector};

use crate::mark::{Id, Mark};
use crate::source::Source;

/// Every Pod mounts it.
const ROOT_CERTIFICATE: &str = "kube-root-ca.crt";

/// A ConfigMap, a Secret, a ServiceAccount or a PodDisruptionBudget.
#[derive(Clone, Debug, Serialize)]
pub struct Attachment {
    pub id: Id,
    /// [`Mark::Missing`] if the Pods need it and it does not exist; [`Mark::Waiting`] for a budget
    /// that allows no eviction.
    pub mark: Mark,
    pub budget: Option<Budget>,
}

/// The status of a PodDisruptionBudget, in Pods.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Budget {
    pub healthy: i32,
    pub needed: i32,
    /// So many may be evicted now.
    pub allowed: i32,
}

impl Attachment {
    #[must_use]
    pub fn is_missing(&self) -> bool {
        self.mark == Mark::Missing
    }
}

pub(crate) fn all(
    source: &Source<'_>,
    namespace: &str,
    spec: &PodSpec,
    labels: &Labels,
) -> Vec<Attachment> {
    let mut all: Vec<Attachment> = Vec::new();
    for (kind, name, optional) in references(spec) {
        let id = Id::new(kind, namespace, name);
        if name == ROOT_CERTIFICATE || all.iter().any(|other| other.id == id) {
            continue;
        }
        // The cluster is asked, since an object that the user may not list is not missing.
        match source.cluster.object(&id) {
            Some(_) => all.push(Attachment { id, mark: Mark::Ready, budget: None }),
            None if optional == Some(true) => {}
            None => all.push(Attachment { id, mark: Mark::Missing, budget: None }),
        }
    }

    let selects = |selector: Option<&LabelSelector>| {
        Selector::from_typed(selector).is_ok_and(|selector| selector.matches(labels))
    };
    for budget in source.all::<PodDisruptionBudget>(namespace) {
        if selects(budget.spec.as_ref().and_then(|spec| spec.selector.as_ref())) {
            let id = Id::new(Kind::PodDisruptionBudget, namespace, budget.metadata.name());
            let budget = budget.status.as_ref().map(|status| Budget {
                healthy: status.current_healthy.unwrap_or(0),
                needed: status.desired_healthy.unwrap_or(0),
                allowed: status.disruptions_allowed.unwrap_or(0),
            });
            let mark =
                if budget.is_some_and(|it| it.allowed > 0) { Mark::Ready } else { Mark::Waiting };
            all.push(Attachment { id, mark, budget });
        }
    }
    all
}

/// The kind and the name of each object that a Pod names, and whether that is optional.
fn references(spec: &PodSpec) -> Vec<(Kind, &str, Option<bool>)> {
    let mut found = Vec::new();

    for container in spec.init_containers.iter().flatten().chain(&spec.containers) {
        for from in container.env_from.iter().flatten() {
            found.extend(
                from.config_map_ref.iter().map(|it| (Kind::ConfigMap, &*it.name, it.optional)),
            );
            found.extend(from.secret_ref.iter().map(|it| (Kind::Secret, &*it.name, it.optional)));
        }
        for from in container.env.iter().flatten().filter_map(|it| it.value_from.as_ref()) {
            let map = from.config_map_key_ref.iter();
            found.extend(map.map(|it| (Kind::ConfigMap, &*it.name, it.optional)));
            found.extend(
                from.secret_key_ref.iter().map(|it| (Kind::Secret, &*it.name, it.optional)),
            );
        }
    }

    for volume in spec.volumes.iter().flatten() {
        found.extend(volume.config_map.iter().map(|it| (Kind::ConfigMap, &*it.name, it.optional)));
        let secret = volume.secret.iter();
        found.extend(
            secret.filter_map(|it| Some((Kind::Secret, it.secret_name.as_deref()?, it.optional))),
        );
        for from in volume.projected.iter().flat_map(|it| it.sources.iter().flatten()) {
            found
                .extend(from.config_map.iter().map(|it| (Kind::ConfigMap, &*it.name, it.optional)));
            found.extend(from.secret.iter().map(|it| (Kind::Secret, &*it.name, it.optional)));
        }
    }

    let account =
        spec.service_account_name.as_deref().filter(|name| !["", "default"].contains(name));
    found.extend(account.map(|name| (Kind::ServiceAccount, name, None)));
    found
}
