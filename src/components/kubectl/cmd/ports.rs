//! The `[LOCAL:]REMOTE` arguments of `port-forward`, and the ports of a Pod that they mean.
//!
//! Source: `kubectl/pkg/cmd/portforward/portforward.go`, `kubectl/pkg/util/{pod,service}_port.go`,
//! `client-go/tools/portforward/portforward.go`.

use podlab_model::core::{ContainerPort, Service, ServicePort};
use podlab_model::metav1::IntOrString;
use podlab_model::{Meta, Pod};

use crate::failure::Failure;

/// An argument whose remote port is that of the Pod. Neither number has been checked.
pub(super) struct Mapping {
    local: String,
    remote: String,
}

impl Mapping {
    /// The remote port of the argument is one of the Service, if there is one.
    pub(super) fn resolve(
        arg: &str,
        service: Option<&Service>,
        pod: &Pod,
    ) -> Result<Self, Failure> {
        let (local, remote) = match arg.split(':').collect::<Vec<_>>()[..] {
            [local, remote] => (local, remote),
            // Of more than two parts, the real kubectl takes only the first.
            [only, ..] => (only, only),
            [] => unreachable!("a split has a first part"),
        };

        let number = match (remote.parse(), service) {
            (Ok(number), _) => number,
            (Err(_), Some(service)) => named_service_port(service, remote)?,
            (Err(_), None) => named_container_port(pod, remote)?,
        };
        if is_udp_only(number, service, pod) {
            return Err(Failure::client(format!("UDP protocol is not supported for {remote}")));
        }

        // An empty name has got this far only as that of a port without one.
        if remote.is_empty() && service.is_none() {
            return Err(Failure::client("remote port cannot be empty"));
        }

        // A number is passed on as it is written, also with a sign.
        let written = remote.parse::<i64>().map_or(number.to_string(), |_| remote.to_owned());
        Ok(Self {
            local: if local == remote { written.clone() } else { local.to_owned() },
            remote: match service {
                Some(service) => target_port(service, pod, number)?.to_string(),
                None => written,
            },
        })
    }

    /// The local port, which is 0 if any will do, and the remote one.
    pub(super) fn numbers(&self) -> Result<(u16, u16), Failure> {
        let local = if self.local.is_empty() { 0 } else { parse_port("local", &self.local)? };
        match parse_port("remote", &self.remote)? {
            0 => Err(Failure::client("remote port must be > 0")),
            remote => Ok((local, remote)),
        }
    }
}

fn parse_port(side: &str, text: &str) -> Result<u16, Failure> {
    parse_number(text)
        .map_err(|why| Failure::client(format!("error parsing {side} port '{text}': {why}")))
}

/// The error is that of Go's `ParseUint`.
pub(super) fn parse_number(text: &str) -> Result<u16, String> {
    let is_number = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    text.parse().ok().filter(|_| is_number).ok_or_else(|| {
        let why = if is_number { "value out of range" } else { "invalid syntax" };
        format!("strconv.ParseUint: parsing {text:?}: {why}")
    })
}

pub(super) fn service_ports(service: &Service) -> impl Iterator<Item = &ServicePort> {
    service.spec.iter().flat_map(|spec| spec.ports.iter().flatten())
}

pub(super) fn container_ports(pod: &Pod) -> impl Iterator<Item = &ContainerPort> {
    let containers = pod.spec.containers.iter().chain(pod.spec.init_containers.iter().flatten());
    containers.flat_map(|container| container.ports.iter().flatten())
}

fn named_service_port(service: &Service, name: &str) -> Result<i64, Failure> {
    let found =
        service_ports(service).find(|port| port.name.as_deref().unwrap_or_default() == name);
    found.map(|port| port.port.into()).ok_or_else(|| {
        let service = service.metadata.name();
        Failure::client(format!("Service '{service}' does not have a named port '{name}'"))
    })
}

fn named_container_port(pod: &Pod, name: &str) -> Result<i64, Failure> {
    let found = container_ports(pod).find(|port| port.name.as_deref().unwrap_or_default() == name);
    found.map(|port| port.container_port.into()).ok_or_else(|| {
        let pod = pod.metadata.name();
        Failure::client(format!("Pod '{pod}' does not have a named port '{name}'"))
    })
}

fn is_udp_only(number: i64, service: Option<&Service>, pod: &Pod) -> bool {
    let protocols: Vec<Option<&str>> = match service {
        Some(service) => service_ports(service)
            .filter(|port| i64::from(port.port) == number)
            .map(|port| port.protocol.as_deref())
            .collect(),
        // Those of init containers are not looked at.
        None => pod
            .spec
            .containers
            .iter()
            .flat_map(|container| container.ports.iter().flatten())
            .filter(|port| i64::from(port.container_port) == number)
            .map(|port| port.protocol.as_deref())
            .collect(),
    };
    protocols.contains(&Some("UDP")) && !protocols.contains(&Some("TCP"))
}

fn target_port(service: &Service, pod: &Pod, number: i64) -> Result<i64, Failure> {
    let Some(port) = service_ports(service).find(|port| i64::from(port.port) == number) else {
        let name = service.metadata.name();
        return Err(Failure::client(format!(
            "Service {name} does not have a service port {number}"
        )));
    };

    // A headless Service translates no ports.
    let cluster_ip = service.spec.as_ref().and_then(|spec| spec.cluster_ip.as_deref());
    match port.target_port.as_ref().filter(|_| cluster_ip != Some("None")) {
        None | Some(IntOrString::Int(0)) => Ok(number),
        Some(IntOrString::Int(target)) => Ok((*target).into()),
        Some(IntOrString::String(name)) => named_container_port(pod, name),
    }
}
