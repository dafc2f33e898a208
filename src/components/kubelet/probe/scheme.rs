//! Whether an HTTP probe and its server agree on TLS.
//!
//! There is no handshake: the request goes out as it is, and a server that speaks TLS sends its
//! certificate with the response.

use podlab_machine::{HttpResponse, Machine};
use podlab_model::Pod;
use podlab_model::core::Container;

use super::target::Target;
use super::{ProbeResult, control_plane};

/// The failure of a probe whose scheme is not that of the server that sent `response`.
pub(super) fn mismatch(
    target: Target<'_>,
    response: &HttpResponse,
    pod: &Pod,
    machine: &Machine,
) -> Option<ProbeResult> {
    let is_https = target.probe.http_get.as_ref()?.scheme.as_deref() == Some("HTTPS");
    if response.certificate.is_some() {
        // Both nginx and Go's server answer plain text on a port for TLS with this status.
        return (!is_https).then(|| control_plane::bad_status(400));
    }

    let sidecars = pod.spec.init_containers.iter().flatten();
    let mut containers = pod.spec.containers.iter().chain(sidecars);
    if !is_https
        || target.address().ends_with("443")
        || containers.any(|container| stands_for_tls_server(container, machine))
    {
        return None;
    }

    let url = target.url();
    let text = format!("Get \"{url}\": http: server gave HTTP response to HTTPS client");
    Some(ProbeResult::Failure(text))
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
