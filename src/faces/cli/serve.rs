//! `podlab serve`: the API of a cluster for the real kubectl.

use std::io::Write;
use std::net::{IpAddr, SocketAddr};
use std::path::Path;
use std::sync::Arc;

use podlab_cluster::{Addon, ClusterSpec, Delays, NetworkSpec, NodePool};
use podlab_engine::SimDuration;
use podlab_model::time;
use podlab_network::Plugin;
use podlab_scenario::{Command as ScriptCommand, Scenario};
use podlab_session::Session;
use podlab_session::quoted;
use podlab_wire::identity::Identity;
use podlab_wire::server::Server;
use podlab_wire::session_channel::SessionSender;
use podlab_wire::{bare, kubeconfig, serving, session_channel, token_key};

use super::args::{self, Like};
use super::failure::{Failure, warn};
use super::kubeconfig::Kubeconfig;
use super::text_lines::TextLines;
use super::{files, signals, sources, threads};

/// The clock of a served cluster starts this long before the real time, so that the two agree once
/// it has booted.
const BOOT_SECONDS: i64 = 25;
/// By then the network plugin and CoreDNS are ready.
const ADDON_SECONDS: u32 = 45;
/// A larger cluster is not for tutorials, and a Pod of the network plugin on each node delays its
/// start by many seconds.
const KIND_NODES_MAX: u32 = 100;
/// A request to a bare cluster takes less simulated time than a real client needs to send the next
/// one. With a data centre's delays, a long run of writes would soon have to wait for the clock.
const NETWORK_MICROS: u64 = 50;
const DISK_MICROS: u64 = 200;

/// Serves until SIGTERM or Ctrl-C.
///
/// # Errors
/// When there is no such scenario, the cluster cannot be built, the address cannot be had or the
/// kubeconfig not be written.
pub(crate) fn serve(args: &args::Serve, out: &mut dyn Write) -> Result<u8, Failure> {
    let mut scenario = scenario(args)?;
    let signing_key = token_key::generate()?;
    Arc::make_mut(&mut scenario).edit(|spec| spec.cluster.signing_key = Some(signing_key));
    let mut session = Session::open(scenario, args.seed).map_err(Failure::input)?;
    // There is no screen here on which to look back, and what old checkpoints hold grows with every
    // write.
    session.disable_history();

    let address = args.listen.unwrap_or_else(|| SocketAddr::from(([127, 0, 0, 1], 0)));
    let identity = Identity::new(address.ip()).map_err(Failure::input)?;
    let (sender, mut receiver) = session_channel::open();
    let server = Server::start(address, &identity, sender.clone()).map_err(|error| {
        Failure::input(format!(
            "cannot listen on {address}: {error}; use --listen to choose another address"
        ))
    })?;

    // Before the kubeconfig is changed, so that no signal can come between that and its undoing.
    signals::catch()?;
    let text = kubeconfig::text(&identity, &format!("https://{}", reachable(server.address())));
    let written = match &args.kubeconfig {
        Some(path) => Kubeconfig::merged(path, &text),
        None => Kubeconfig::temporary(&text),
    };
    let kubeconfig = written.map_err(|error| {
        Failure::input(format!("{error:#}; use --kubeconfig to choose another path"))
    })?;

    // `ready` comes first: whoever waits for that line may read no further.
    writeln!(out, "ready")?;
    writeln!(out, "{}", export_command(&kubeconfig.path))?;
    out.flush()?;
    read_faults(sender);
    serving::serve_and_report(
        &mut session,
        &mut receiver,
        args.speed,
        signals::end_flag(),
        &mut |exceeded| warn(exceeded),
    );

    kubeconfig.remove().map_err(|error| Failure::NotMet(format!("{error:#}")))?;
    Ok(0)
}

/// The scenario that is named, or one without steps around the cluster that the flags describe.
fn scenario(args: &args::Serve) -> Result<Arc<Scenario>, Failure> {
    if let Some(name) = &args.scenario {
        return sources::scenario(name).and_then(sources::with_one_cluster).map(starting_now);
    }

    let mut spec = ClusterSpec {
        control_planes: args.control_planes,
        control_plane_nodes: false,
        nodes: vec![pool(args)],
        born: Some(start_time(0)),
        addons: args.addons.clone(),
        delays: Delays { network: NETWORK_MICROS, disk: DISK_MICROS, ..Delays::default() },
        ..ClusterSpec::default()
    };

    if let Some(path) = &args.cluster {
        let name = path.display().to_string();
        let bytes = files::read_bytes(path)
            .map_err(|error| Failure::input(format!("cannot read {error:#}")))?;
        let text = files::decode(&name, &bytes)?;
        let (nodes, addons) = bare::read(&name, &text).map_err(Failure::input)?;
        spec.nodes = nodes;
        spec.addons.extend(addons);
    }

    let is_like_kind = args.cluster.is_none()
        && args.like.map_or(args.nodes <= KIND_NODES_MAX, |like| like == Like::Kind);
    if is_like_kind {
        equip_like_kind(&mut spec);
    }

    spec.check().map_err(Failure::input)?;
    let mut scenario = bare::scenario(&spec).map_err(Failure::input)?;
    if is_like_kind {
        scenario.edit(|spec| spec.settle.0 = SimDuration::from_secs(ADDON_SECONDS.into()));
    }
    Ok(Arc::new(scenario))
}

/// Adds what tutorials take for granted, because kind has it.
fn equip_like_kind(spec: &mut ClusterSpec) {
    spec.born = Some(start_time(ADDON_SECONDS));
    spec.stand_in_images = true;
    spec.network = Some(NetworkSpec { plugin: Some(Plugin::Calico), mtu: None });

    // Unlike in kind, the manifest of metrics-server works as it is published.
    for pool in &mut spec.nodes {
        pool.kubelet.get_or_insert_default().server_tls_bootstrap = true;
    }

    let dns = if spec.addons.contains(&Addon::SkyDns) { Addon::SkyDns } else { Addon::CoreDns };
    for addon in [Addon::DefaultStorageClass, dns] {
        if !spec.addons.contains(&addon) {
            spec.addons.insert(0, addon);
        }
    }
}

/// Gives the real time to a scenario that names no start time.
fn starting_now(scenario: Arc<Scenario>) -> Arc<Scenario> {
    if scenario.spec().cluster.born.is_some() {
        return scenario;
    }
    let mut scenario = Scenario::clone(&scenario);
    scenario.edit(|spec| spec.cluster.born = Some(start_time(0)));
    Arc::new(scenario)
}

fn pool(args: &args::Serve) -> NodePool {
    let images = bare::DEFAULT_IMAGES.map(str::to_owned).to_vec();
    let mut pool = NodePool { count: args.nodes, images, ..NodePool::default() };
    for (resource, amount) in
        [("cpu", &args.node_cpu), ("memory", &args.node_memory), ("pods", &args.node_pods)]
    {
        pool.allocatable.insert(resource.to_owned(), amount.clone());
    }
    pool
}

/// Real time in the simulated calendar, so that ages that clients compute are right.
#[expect(
    clippy::disallowed_methods,
    reason = "the birth of a served cluster is an input of the run, taken from the clock once"
)]
fn start_time(settle_seconds: u32) -> String {
    let now = time::Timestamp::now().as_second() - BOOT_SECONDS - i64::from(settle_seconds);
    time::Timestamp::from_second(now).expect("the present is a valid time").to_string()
}

/// The address as a client on this machine reaches it.
pub(super) fn reachable(address: SocketAddr) -> SocketAddr {
    let loopback = if address.is_ipv4() {
        IpAddr::from([127, 0, 0, 1])
    } else {
        IpAddr::from(std::net::Ipv6Addr::LOCALHOST)
    };
    if address.ip().is_unspecified() { SocketAddr::new(loopback, address.port()) } else { address }
}

/// The line that sets `KUBECONFIG`: for PowerShell on Windows, else for a POSIX shell.
fn export_command(path: &Path) -> String {
    let text = path.display().to_string();
    if cfg!(windows) {
        format!("$env:KUBECONFIG = '{}'", text.replace('\'', "''"))
    } else {
        format!("export KUBECONFIG={}", quoted(&text))
    }
}

/// Waits for Ctrl-C, for SIGTERM on Unix, or for the console to be closed on Windows.
pub(super) async fn termination_signal() -> std::io::Result<()> {
    #[cfg(unix)]
    let mut terminate = tokio::signal::unix::signal(tokio::signal::unix::SignalKind::terminate())?;
    #[cfg(windows)]
    let mut terminate = tokio::signal::windows::ctrl_close()?;
    tokio::select! { _ = terminate.recv() => Ok(()), result = tokio::signal::ctrl_c() => result }
}

/// Faults come in as lines: `node-down node-1`.
#[expect(clippy::print_stderr, reason = "a line that cannot be read is answered where errors go")]
fn read_faults(sender: SessionSender) {
    let read = move || {
        for line in TextLines::of_stdin() {
            match line {
                Ok(line) if line.trim().is_empty() => {}
                Ok(line) => sender.act(move |session| inject_fault(session, line.trim())),
                Err(error) => eprintln!("{error}"),
            }
        }
    };
    // Without that thread faults cannot be given; everything else works.
    drop(threads::spawn("faults", Box::new(read)));
}

#[expect(
    clippy::print_stderr,
    reason = "a line that cannot be carried out is answered where errors go"
)]
fn inject_fault(session: &mut Session, line: &str) {
    // On standard input `node-down` stops only the kubelet; `NodeDown` powers the machine off.
    let fault = match line.split_once(' ') {
        Some(("node-down", node)) => format!("StopComponent kubelet {node}"),
        Some(("node-up", node)) => format!("StartComponent kubelet {node}"),
        _ => line.to_owned(),
    };

    let outcome =
        ScriptCommand::parse(&format!("fault {fault}")).and_then(|command| match command {
            ScriptCommand::Fault(fault) => session.fault(fault).map_err(|error| error.to_string()),
            _ => Err("not a fault".to_owned()),
        });
    if let Err(error) = outcome {
        eprintln!("error: {line}: {error}");
    }
}

#[cfg(test)]
mod tests {
    use clap::Parser;
    use podlab_cluster::{Cluster, Input};

    use super::*;
    use crate::command_line::{Command, CommandLine};

    fn served(flags: &str) -> Cluster {
        let arguments =
            CommandLine::parse_from(format!("podlab serve --nodes 1 {flags}").split_whitespace());
        let Some(Command::Serve(serve)) = arguments.command else { panic!("{flags}") };
        Session::open(scenario(&serve).unwrap(), 1).unwrap().cluster().clone()
    }

    /// The output after 10 s.
    fn kubectl(cluster: &mut Cluster, line: &str, stdin: Option<&str>) -> String {
        let invocation = cluster.steps() + 1;
        let stdin = stdin.map(str::to_owned);
        cluster.submit(Input::Kubectl {
            invocation,
            line: line.to_owned(),
            files: Arc::default(),
            stdin,
        });
        cluster.run_until(cluster.now() + SimDuration::from_secs(10));
        cluster.outcome_of(invocation).unwrap().1.to_owned()
    }

    #[test]
    fn a_bare_cluster_enforces_network_policies_unless_it_is_like_kubeadm() {
        let policy = "apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: access}\n\
                      spec: {podSelector: {}, ingress: [{from: [{podSelector: {matchLabels: {access: a}}}]}]}";
        for (flags, without_label) in [("", "timed out"), ("--like kubeadm", "file exists")] {
            let cluster = &mut served(flags);
            kubectl(cluster, "run web --image=nginx --port=80 --expose", None);
            kubectl(cluster, "run client --image=busybox:1.36 -- sleep 1d", None);
            kubectl(cluster, "apply -f -", Some(policy));
            for expected in [without_label, "file exists"] {
                let output = kubectl(cluster, "exec client -- wget --spider --timeout=1 web", None);
                assert!(output.contains(expected), "{flags}: {output}");
                kubectl(cluster, "label pod client access=a", None);
            }
        }
    }

    #[test]
    fn a_thousand_writes_to_a_bare_cluster_take_less_than_a_simulated_second() {
        let cluster = &mut served("");
        let object =
            |it| format!("apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: c{it}}}\n---\n");
        let stdin = Some((0..1_000).map(object).collect());
        let line = "create -f -".to_owned();
        cluster.submit(Input::Kubectl { invocation: 1, line, files: Arc::default(), stdin });

        cluster.run_until(cluster.now() + SimDuration::from_secs(1));
        assert!(cluster.outcome_of(1).unwrap().1.ends_with("configmap/c999 created\n"));
    }

    #[test]
    fn metrics_server_can_verify_the_kubelets_of_a_bare_cluster() {
        let manifest = include_str!("../../../assets/addons/metrics-server.yaml")
            .replace("- --kubelet-insecure-tls", "");
        let cluster = &mut served("");
        kubectl(cluster, "apply -f -", Some(&manifest));
        cluster.run_until(cluster.now() + SimDuration::from_secs(45));
        let output = kubectl(cluster, "top nodes --no-headers", None);
        assert!(output.starts_with("node-1 "), "{output}");
    }
}
