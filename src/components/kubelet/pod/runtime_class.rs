//! The handler that the RuntimeClass of a Pod asks of the container runtime.
//!
//! Source: `LookupRuntimeHandler` in `pkg/kubelet/runtimeclass`, and containerd's `RunPodSandbox`.

use podlab_machine::Lookup;
use podlab_model::node_api::RuntimeClass;
use podlab_model::{Kind, Pod};

use crate::shared::{PodNumber, Scope};

const DEFAULT_HANDLER: &str = "runc";
const RUNTIME_CONFIGURATION: &str = "/etc/containerd/config.toml";

/// `None` while the class is being read.
///
/// # Errors
/// If the class has been deleted since the Pod was admitted.
pub(super) fn handler(
    number: PodNumber,
    pod: &Pod,
    scope: &mut Scope<'_, '_>,
) -> Result<Option<String>, String> {
    let Some(name) = pod.spec.runtime_class_name.as_deref().filter(|name| !name.is_empty()) else {
        return Ok(Some(DEFAULT_HANDLER.to_owned()));
    };

    match scope.shared.objects.lookup(number, Kind::RuntimeClass, "", name, scope.ctx) {
        Lookup::Found(class) => Ok(class.get::<RuntimeClass>().map(|class| class.handler.clone())),
        Lookup::Unknown => Ok(None),
        Lookup::Missing => Err(format!("runtimeclass.node.k8s.io \"{name}\" not found")),
    }
}

/// Whether the Pod has a class that does not exist any more.
pub(super) fn is_missing(number: PodNumber, pod: &Pod, scope: &mut Scope<'_, '_>) -> bool {
    pod.spec.runtime_class_name.is_some() && handler(number, pod, scope).is_err()
}

/// Whether the runtime of this node has the handler. **Simplified:** a table in the configuration
/// counts without a restart of containerd. A pool has no such file, so it names a handler as the
/// value of a label.
pub(super) fn is_configured(handler: &str, scope: &Scope<'_, '_>) -> bool {
    if handler == DEFAULT_HANDLER || scope.shared.config.labels.values().any(|it| it == handler) {
        return true;
    }

    let table = format!(".containerd.runtimes.{handler}]");
    scope.machine.host_files().text(RUNTIME_CONFIGURATION).is_some_and(|text| {
        let mut headers = text.lines().map(str::trim_start).filter(|line| line.starts_with('['));
        headers.any(|header| header.replace(['"', '\''], "").contains(&table))
    })
}
