//! `kubectl port-forward`: passes the connections to local ports on to a Pod.
//!
//! Source: `kubectl/pkg/cmd/portforward/portforward.go`,
//! `client-go/tools/portforward/portforward.go`.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};

use podlab_apiserver::{Body, Subresource};
use podlab_engine::{SimDuration, Sort, SortedMap};
use podlab_machine::cri::{HttpRequest, SocketId};
use podlab_model::core::Service;
use podlab_model::{Kind, Meta, ObjectKey, Pod};

use super::listen::{self, Listener, PENDING_MAX};
use super::ports::Mapping;
use super::{exec, streams, target_pods};
use crate::failure::Failure;
use crate::flags::{Args, List, flags};
use crate::journal::{Arrival, Handle};
use crate::resources;
use crate::session::Session;
use crate::system::{Answer, Destination, SystemCall, Tunnel, TunnelError};

/// Where the real kubectl logs an error of a connection.
const LOG_PLACE: &str = "portforward.go:522";

flags! {
    pub(crate) struct PortForwardFlags {
        args: Args,
        address: List,
        pod_running_timeout: Option<SimDuration>,
    }
}

#[derive(Clone, Copy)]
struct Forward {
    listener: Listener,
    remote: u16,
}

/// The connections that wait for the Pod, by their tunnels.
type Pending = SortedMap<Handle, (SocketId, Forward)>;

pub(crate) fn run(session: &mut Session<'_>, flags: &PortForwardFlags) -> Result<(), Failure> {
    let [arg, _, ..] = &flags.args[..] else {
        return Err(Failure::usage(
            "port-forward",
            "TYPE/NAME and list of ports are required for port-forward",
        ));
    };

    target_pods::running_timeout(flags.pod_running_timeout, SimDuration::ZERO)
        .map_err(|failure| Failure::usage("port-forward", &failure.message()))?;

    let key = target_pods::resolve_key(session, arg)?;
    let object = resources::get_named(session, &key)?;
    let pod = target_pods::attachable(session, &object, flags.pod_running_timeout)?;

    let service = object.get::<Service>().map(|service| &**service);
    let mappings = flags.args[1..].iter().map(|arg| Mapping::resolve(arg, service, &pod));
    let mappings: Vec<Mapping> = mappings.collect::<Result<_, _>>()?;
    if pod.phase() != "Running" {
        let message = format!(
            "unable to forward port because pod is not running. Current status={}",
            pod.phase()
        );
        return Err(Failure::client(message));
    }

    listen_and_forward(session, flags, &mappings, &pod)
}

fn listen_and_forward(
    session: &mut Session<'_>,
    flags: &PortForwardFlags,
    mappings: &[Mapping],
    pod: &Pod,
) -> Result<(), Failure> {
    let addresses = parse_addresses(flags)?;
    let ports: Vec<(u16, u16)> = mappings.iter().map(Mapping::numbers).collect::<Result<_, _>>()?;

    let stream = streams::open(session, pod, Subresource::PortForward, Body::PortForward);
    exec::next_chunk(session, stream).map_err(|failure| {
        Failure::client(format!("error upgrading connection: {}", failure.message()))
    })?;

    let forwards = session.try_each(&ports, |session, (local, remote)| {
        open_port(session, &addresses, *local, *remote)
    })?;
    let forwards: Vec<Forward> = forwards.iter().flatten().copied().collect();
    if forwards.is_empty() {
        let all: Vec<String> =
            ports.iter().map(|(local, remote)| format!("{{{local} {remote}}}")).collect();
        let all = all.join(" ");
        return Err(Failure::client(format!(
            "unable to listen on any of the requested ports: [{all}]"
        )));
    }

    let key = ObjectKey::new(Kind::Pod, pod.metadata.namespace(), pod.metadata.name());
    let destination = Destination::Pod { key, uid: pod.metadata.uid().to_owned() };
    serve(session, stream, &forwards, &destination)?;
    Err(Failure::client("lost connection to pod"))
}

fn parse_addresses(flags: &PortForwardFlags) -> Result<Vec<IpAddr>, Failure> {
    let given = if flags.address.is_given() { flags.address.split() } else { vec!["localhost"] };
    if given.is_empty() {
        return Err(Failure::client("you must specify at least 1 address"));
    }

    let mut addresses: Vec<IpAddr> = Vec::new();
    for text in given {
        if text == "localhost" {
            addresses.extend([IpAddr::V4(Ipv4Addr::LOCALHOST), IpAddr::V6(Ipv6Addr::LOCALHOST)]);
        } else {
            let address =
                text.parse().map_err(|_| Failure::client(format!("{text} is not a valid IP")));
            addresses.push(address?);
        }
    }

    addresses.stable_sort_by_key(IpAddr::to_string);
    addresses.dedup();
    Ok(addresses)
}

/// `None` if the port cannot be opened, which does not stop the others.
fn open_port(
    session: &mut Session<'_>,
    addresses: &[IpAddr],
    local: u16,
    remote: u16,
) -> Result<Option<Forward>, Failure> {
    let error = match listen::open(session, addresses, local)? {
        Ok(listener) => {
            for address in addresses {
                let place = SocketAddr::new(*address, listener.port);
                session.line(&format!("Forwarding from {place} -> {remote}"));
            }
            return Ok(Some(Forward { listener, remote }));
        }
        Err(error) => error.go_message(),
    };

    let errors = addresses.iter().map(|address| {
        let network = if address.is_ipv4() { "tcp4" } else { "tcp6" };
        let place = SocketAddr::new(*address, local);
        format!("unable to create listener: Error listen {network} {place}: bind: {error}")
    });
    session.err_line(&format!(
        "Unable to listen on port {local}: Listeners failed to create with the following errors: \
         [{}]",
        errors.collect::<Vec<_>>().join(" ")
    ));
    Ok(None)
}

/// Returns when the connection to the Pod is lost.
fn serve(
    session: &mut Session<'_>,
    stream: Handle,
    forwards: &[Forward],
    destination: &Destination,
) -> Result<(), Failure> {
    let mut pending: Pending = session.restore_checkpoint().unwrap_or_default();
    loop {
        let listeners = forwards.iter().map(|forward| forward.listener.handle);
        let handles: Vec<Handle> =
            listeners.chain(pending.keys().copied()).chain([stream]).collect();
        let (handle, arrival) = session.next(&handles)?;

        // The stream itself carries nothing but its end.
        let Arrival::System(answer) = &*arrival else { return Ok(()) };
        match (answer, pending.remove(&handle)) {
            (Answer::Request(socket, request), _) => {
                let forward = forwards.iter().find(|forward| forward.listener.handle == handle);
                let forward = *forward.expect("requests come from listeners");
                let tunnel = pass_on(session, forward, request, destination);
                pending.insert(tunnel, (*socket, forward));
            }
            (Answer::Response(response), Some((socket, _))) => {
                listen::respond(session, socket, Some(response.clone()));
            }
            (Answer::TunnelFailed(TunnelError::Closed), Some((socket, _))) => {
                listen::respond(session, socket, None);
            }
            (Answer::TunnelFailed(TunnelError::Runtime(why)), Some((_, forward))) => {
                return log_error(session, forward, why);
            }
            _ => return Ok(()),
        }

        if pending.len() > PENDING_MAX
            && let Some((_, (socket, _))) = pending.pop_first()
        {
            listen::respond(session, socket, None);
        }
        session.save_checkpoint(&pending);
    }
}

fn pass_on(
    session: &mut Session<'_>,
    forward: Forward,
    request: &HttpRequest,
    destination: &Destination,
) -> Handle {
    session.line(&format!("Handling connection for {}", forward.listener.port));

    let request = HttpRequest { port: forward.remote, ..request.clone() };
    let tunnel = Tunnel { destination: destination.clone(), request };
    session.start_system_call(SystemCall::Tunnel(Box::new(tunnel)))
}

/// A line in klog's format.
fn log_error(session: &mut Session<'_>, forward: Forward, why: &str) -> Result<(), Failure> {
    let local = forward.listener.port;
    let error = format!("an error occurred forwarding {local} -> {}: {why}", forward.remote);
    let text = format!("\"Unhandled Error\" err={error:?}");
    session.log('E', LOG_PLACE, &text)
}
