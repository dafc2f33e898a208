//! A custom resource that podlab has no examiner for: whether any program acts on it.

use std::sync::Arc;

use podlab_apiserver::authorization::Attributes;
use podlab_apiserver::{Credentials, User};
use podlab_cluster::Cluster;
use podlab_model::{Meta, Object, ObjectKey, Pod};

use super::lookup::{pod_key, workload_of};
use super::message::findings;
use super::pod::is_stand_in;
use super::remedy::Remedy;
use super::verdict::Verdict;

findings! {
    enum Finding {
        "custom-no-operator" => NoOperator { object: ObjectKey, kind: String },
        "custom-stand-in" => StandIn { object: ObjectKey, operator: ObjectKey },
        "custom-install-operator" => Install {},
    }
}

/// podlab's add-ons act on the kinds of these groups, or of groups below them.
const MODELLED_GROUPS: [&str; 3] = ["k8s.io", "metallb.io", "nginx.org"];

/// `None` if the object has a status, or a real program may read it.
pub(super) fn unattended(cluster: &Cluster, object: &Object) -> Option<Verdict> {
    let kind = object.kind();
    let resource = kind.group_resource();
    let (plural, group) = resource.split_once('.')?;
    let has_status = object.to_value()["status"].as_object().is_some_and(|it| !it.is_empty());
    if has_status || MODELLED_GROUPS.iter().any(|it| group.ends_with(it)) {
        return None;
    }

    let may_read = |pod: &Arc<Pod>| {
        let namespace = pod.metadata.namespace();
        let account = pod.spec.service_account_name.as_deref().unwrap_or("default");
        let groups = ["system:serviceaccounts", &format!("system:serviceaccounts:{namespace}")];
        let user =
            Arc::new(User::new(&format!("system:serviceaccount:{namespace}:{account}"), &groups));
        let action =
            Attributes::resource(&user, "list", group, plural, "").in_namespace(object.namespace());
        let credentials = Credentials { user: Arc::clone(&user), bearer: None, impersonate: None };
        cluster.authorize(&credentials, &action).is_some_and(|decision| decision.is_ok())
    };
    let mut readers = cluster.all::<Pod>();
    readers.retain(|pod| {
        pod.is_active() && pod.metadata.namespace() != "kube-system" && may_read(pod)
    });
    if readers.iter().any(|pod| !is_stand_in(cluster, pod)) {
        return None;
    }

    // Some kinds are only data for others to read, so this need not be a mistake.
    let verdict = match readers.first() {
        Some(pod) => {
            let operator = workload_of(cluster, &pod_key(pod));
            Verdict::unwell(Finding::StandIn { object: object.key(), operator })
        }
        None => Verdict::unwell(Finding::NoOperator {
            object: object.key(),
            kind: kind.name().to_owned(),
        })
        .remedy(Remedy::advice(Finding::Install {})),
    };
    Some(verdict.minor())
}
