//! ExtendedResourceToleration: a Pod that requests a resource such as `nvidia.com/gpu` tolerates the
//! taint of that name.
//!
//! Source: `plugin/pkg/admission/extendedresourcetoleration/admission.go`.

use podlab_engine::SortedSet;
use podlab_model::Pod;
use podlab_model::core::Toleration;

use crate::registry::is_native;

pub(super) fn admit(pod: &mut Pod) {
    let containers = pod.spec.containers.iter().chain(pod.spec.init_containers.iter().flatten());
    let requests = containers.filter_map(|one| one.resources.as_ref()?.requests.as_ref());
    let extended: SortedSet<String> =
        requests.flat_map(|all| all.keys()).filter(|name| !is_native(name)).cloned().collect();

    for resource in extended {
        let toleration = Toleration {
            key: Some(resource),
            operator: Some("Exists".into()),
            effect: Some("NoSchedule".into()),
            ..Toleration::default()
        };
        if !pod.spec.tolerations.iter().flatten().any(|known| *known == toleration) {
            pod.spec_mut().tolerations.get_or_insert_default().push(toleration);
        }
    }
}
