//! `kubectl port-forward`. Without a machine there are no local ports, so it then validates the
//! command and suggests alternatives.
//!
//! Source of the checks: `kubectl/pkg/cmd/portforward/portforward.go`.

use serde_json::json;

use podlab_engine::SimDuration;
use podlab_model::{Meta, Object};

use super::target_pods;
use crate::failure::Failure;
use crate::flags::{Args, Ignored, List, flags};
use crate::session::Session;

flags! {
    pub(crate) struct PortForwardFlags {
        pub(super) args: Args,
        pub(super) address: List,
        _pod_running_timeout: Ignored<Option<SimDuration>>,
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &PortForwardFlags) -> Result<(), Failure> {
    let [arg, port, ..] = &flags.args[..] else {
        return Err(Failure::usage(
            "port-forward",
            "TYPE/NAME and list of ports are required for port-forward",
        ));
    };

    let key = target_pods::parse_key(session, arg)?;
    let object = session.get(&key)?;
    let pods = target_pods::for_object(session, &object, "port-forward")?;
    let Some(pod) = target_pods::best(pods) else {
        return Err(Failure::client("no Pod is there to forward to"));
    };
    if pod.phase() != "Running" {
        let message = format!(
            "unable to forward port because pod is not running. Current status={}",
            pod.phase()
        );
        return Err(Failure::client(message));
    }

    if session.is_process() {
        return super::process::port_forward::run(session, flags, &object, &pod);
    }

    let remote = port.rsplit(':').next().unwrap_or_default();
    let remote = target_port(&object, remote);
    Err(Failure::client(format!(
        "port-forward has nothing to forward to inside podlab: the port would be one of a machine \
         of yours. Ask from within: kubectl exec {} -- curl -s localhost:{remote} (or wget -qO-), \
         or serve the cluster (K in the app, podlab serve) and use the real kubectl, whose \
         port-forward works",
        pod.metadata.name()
    )))
}

/// The port of the Pod behind the port of a Service.
fn target_port(object: &Object, port: &str) -> String {
    let Object::Service(service) = object else { return port.to_owned() };
    let ports = service.spec.as_ref().and_then(|spec| spec.ports.as_ref());
    let found = ports.into_iter().flatten().find(|declared| {
        declared.port.to_string() == port || declared.name.as_deref() == Some(port)
    });
    match found.and_then(|declared| declared.target_port.as_ref()) {
        // The target is a number or a name.
        Some(target) => json!(target).to_string().trim_matches('"').to_owned(),
        None => port.to_owned(),
    }
}
