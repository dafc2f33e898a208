//! Whether an HTTP probe and its server agree on TLS.
//!
//! There is no handshake: the request goes out as it is, and a server that speaks TLS sends its
//! certificate with the response.

use podlab_machine::{HttpResponse, Machine};
use podlab_model::Pod;
use podlab_model::core::{Container, HTTPGetAction};

use super::target::Target;
use super::{ProbeResult, control_plane};

/// The failure of a probe whose scheme is not that of the server that sent `response`.
pub(super) fn mismatch(
    target: Target<'_>,
    response: &HttpResponse,
    pod: &Pod,
    machine: &Machine,
) -> Option<ProbeResult> {
    let get = target.probe.http_get.as_ref()?;
    if !is_https(get) {
        // Both nginx and Go's server answer plain text on a port for TLS with this status.
        return response.certificate.is_some().then(|| control_plane::bad_status(400));
    }

    lacks_tls(&target.address(), response, pod, machine).then(|| {
        let url = target.url();
        ProbeResult::Failure(format!(
            "Get \"{url}\": http: server gave HTTP response to HTTPS client"
        ))
    })
}

pub(crate) fn is_https(get: &HTTPGetAction) -> bool {
    get.scheme.as_deref() == Some("HTTPS")
}

/// Whether the server at `address`, which has sent `response`, speaks only plain HTTP.
pub(crate) fn lacks_tls(
    address: &str,
    response: &HttpResponse,
    pod: &Pod,
    machine: &Machine,
) -> bool {
    let sidecars = pod.spec.init_containers.iter().flatten();
    let mut containers = pod.spec.containers.iter().chain(sidecars);
    response.certificate.is_none()
        && !address.ends_with("443")
        && !containers.any(|container| stands_for_tls_server(container, machine))
}

/// Whether the real program may serve TLS, although its imitation has no certificate.
fn stands_for_tls_server(container: &Container, machine: &Machine) -> bool {
    const SIGNS: [&str; 4] = ["--secure-port", "webhook", "kube-scheduler", "controller-manager"];

    let image = container.image.as_deref().unwrap_or_default();
    let arguments = container.command.iter().chain(&container.args).flatten();
    let mut words = arguments.map(String::as_str).chain([image]);
    matches!(machine.image_status(image), Ok(Some(info)) if info.is_stand_in)
        || words.any(|word| SIGNS.iter().any(|sign| word.contains(sign)))
}
