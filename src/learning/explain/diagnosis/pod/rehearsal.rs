//! Runs a container in a copy of its machine, to see what it does: which ports it opens, whom it
//! calls, how much memory it takes, and how it ends.
//!
//! The copy has no network. Every name resolves and every call succeeds with an empty answer, so
//! the container gets as far as it can. Whether those calls would really succeed is a question for
//! the cluster.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::sync::Arc;

use podlab_engine::{CauseId, SimDuration, SimTime};
use podlab_machine::kernel::{Container as Instance, Sandbox};
use podlab_machine::{
    ContainerConfig, ContainerId, DnsData, DnsOutcome, DnsRecord, Exit, HttpResponse, Machine,
    MachineEventKind, MountSource, Outgoing, OutgoingId, OutgoingResult, RecordType, SandboxId,
};

use super::references;
use super::site::Member;

/// podlab's own limit on the instants at which something happens in one rehearsal.
const STEPS_MAX: u32 = 600;
/// Only this many different calls are noted.
const CALLS_MAX: usize = 8;
/// Names resolve to this network, which is reserved for documentation. Source: RFC 5737.
const MADE_UP_NETWORK: [u8; 3] = [192, 0, 2];
/// The time that an answer takes, so that a loop of calls lets time pass.
const ROUND_TRIP: SimDuration = SimDuration::from_millis(1);

#[derive(Clone)]
pub(super) struct Rehearsal {
    pub(super) machine: Machine,
    pub(super) now: SimTime,
    pub(super) sandbox: SandboxId,
    pub(super) container: ContainerId,
    /// Whom it has called, in that order.
    pub(super) calls: Vec<Call>,
    /// The names that it has looked up. The address of each ends in its position.
    names: Vec<String>,
    /// In bytes.
    pub(super) peak_memory: u64,
    /// When it last took more memory than ever before.
    pub(super) peak_at: SimTime,
    steps_left: u32,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Call {
    /// A name as the program has it, or an address.
    pub(super) host: String,
    /// `None` if it has only looked the name up.
    pub(super) port: Option<u16>,
    /// Empty unless it is HTTP.
    pub(super) path: Arc<str>,
    pub(super) is_secure: bool,
}

/// A copy of a machine on which a container can be started again.
#[derive(Clone)]
pub(super) struct Stage {
    machine: Machine,
    now: SimTime,
    sandbox: SandboxId,
    /// As the kubelet would make it now.
    pub(super) config: ContainerConfig,
}

impl Stage {
    /// The other containers of the Pod run on; other Pods are gone.
    pub(super) fn new(member: Member<'_>, instance: &Instance) -> Option<Self> {
        let now = member.cluster().now();
        let mut machine = copy_for(member, instance.sandbox);

        let own = machine.containers().filter(|other| other.config.name == instance.config.name);
        for id in own.map(|other| other.id).collect::<Vec<_>>() {
            machine.remove_container(now, id, CauseId::NONE);
        }

        // A Pod that has ended has lost its network, and its volumes.
        let old = machine.sandbox(instance.sandbox)?;
        let sandbox = if old.is_ready {
            old.id
        } else {
            let config = (*old.config).clone();
            machine.run_sandbox(now, config, CauseId::NONE).ok()?
        };
        let mut config = (*instance.config).clone();
        config.mounts.retain(|mount| match &mount.source {
            MountSource::Volume(handle) => machine.volume(handle).is_some(),
            MountSource::HostPath(_) => true,
        });

        // Of two variables with one name, the later counts.
        let changed = references::changed_variables(member, instance).into_iter();
        config.env.extend(changed.map(|variable| (variable.name, variable.value)));
        Some(Self { machine, now, sandbox, config })
    }

    /// Whether the container has all the volumes that `instance` had.
    pub(super) fn is_complete(&self, instance: &Instance) -> bool {
        self.config.mounts.len() == instance.config.mounts.len()
    }

    /// The same without the other containers of the Pod.
    pub(super) fn alone(&self) -> Self {
        let mut stage = self.clone();
        for other in self.machine.containers() {
            stage.machine.remove_container(self.now, other.id, CauseId::NONE);
        }
        stage
    }

    pub(super) fn start(&self) -> Option<Rehearsal> {
        self.start_with(self.config.clone())
    }

    /// `None` if the runtime refuses to create the container.
    pub(super) fn start_with(&self, config: ContainerConfig) -> Option<Rehearsal> {
        let mut machine = self.machine.clone();
        machine.advance(self.now);
        let id = machine.create_container(self.now, self.sandbox, config, CauseId::NONE).ok()?;

        // A start that fails leaves the container with an exit, which tells of it.
        let _ = machine.start_container(self.now, id, CauseId::NONE);
        Some(Rehearsal::new(machine, self.now, self.sandbox, id))
    }
}

/// A copy of the machine with only one Pod, so that the others cost nothing.
fn copy_for(member: Member<'_>, sandbox: SandboxId) -> Machine {
    let mut machine = member.site.machine().clone();
    for other in member.site.machine().sandboxes().filter(|other| other.id != sandbox) {
        machine.remove_sandbox(member.cluster().now(), other.id, CauseId::NONE);
    }
    machine
}

impl Rehearsal {
    /// Lets a running instance go on from where it is.
    pub(super) fn go_on(member: Member<'_>, instance: &Instance) -> Self {
        let machine = copy_for(member, instance.sandbox);
        Self::new(machine, member.cluster().now(), instance.sandbox, instance.id)
    }

    /// The same with the other Pods of the machine, which is cheaper for a short look.
    pub(super) fn glance(member: Member<'_>, instance: &Instance) -> Self {
        let machine = member.site.machine().clone();
        Self::new(machine, member.cluster().now(), instance.sandbox, instance.id)
    }

    fn new(machine: Machine, now: SimTime, sandbox: SandboxId, container: ContainerId) -> Self {
        Self {
            machine,
            now,
            sandbox,
            container,
            calls: Vec::new(),
            names: Vec::new(),
            peak_memory: 0,
            peak_at: now,
            steps_left: STEPS_MAX,
        }
    }

    pub(super) fn instance(&self) -> &Instance {
        self.machine.container(self.container).expect("a rehearsal never removes its container")
    }

    pub(super) fn home(&self) -> &Sandbox {
        self.machine.sandbox(self.sandbox).expect("a rehearsal never removes its sandbox")
    }

    pub(super) fn exit(&self) -> Option<&Exit> {
        self.instance().exit.as_ref()
    }

    /// How long the container has run.
    pub(super) fn age(&self) -> SimDuration {
        let end = self.exit().map_or(self.now, |exit| exit.at);
        end.since(self.instance().started_at.unwrap_or(end))
    }

    /// Whether it cannot go on: the container has ended, or has been too busy.
    pub(super) fn is_over(&self) -> bool {
        self.exit().is_some() || self.steps_left == 0
    }

    pub(super) fn run_for(mut self, span: SimDuration) -> Self {
        self.run_until(self.now + span, &|_| false);
        self
    }

    /// Runs until `end`, or until an event that is awaited, which it returns.
    pub(super) fn run_until(
        &mut self,
        end: SimTime,
        is_awaited: &dyn Fn(&MachineEventKind) -> bool,
    ) -> Option<MachineEventKind> {
        loop {
            let mut awaited = None;
            for event in self.machine.advance(self.now) {
                if let MachineEventKind::Outgoing { request, what, .. } = &event.what {
                    self.answer(*request, what);
                } else if is_awaited(&event.what) {
                    awaited = Some(event.what);
                }
            }

            self.note_memory();
            if awaited.is_some() || self.is_over() {
                return awaited;
            }

            let Some(next) = self.machine.next_at().filter(|next| *next <= end) else {
                self.now = self.now.max(end);
                return None;
            };
            self.now = self.now.max(next);
            self.steps_left -= 1;
        }
    }

    fn note_memory(&mut self) {
        let used = self.instance().memory + self.instance().tmpfs_bytes;
        if used > self.peak_memory {
            self.peak_memory = used;
            self.peak_at = self.now;
        }
    }

    fn answer(&mut self, request: OutgoingId, outgoing: &Outgoing) {
        let pending = self.home().pending_requests.get(&request);
        let process = pending.and_then(|pending| self.home().processes.get(&pending.process));
        let is_own = process.is_some_and(|process| process.container == Some(self.container));

        let (call, result) = match outgoing {
            Outgoing::Dns { name, record, .. } => self.resolve(name, *record),
            Outgoing::Http { to, request } => {
                let is_secure = request.tls.is_some();
                let path = Arc::clone(&request.path);
                let response = HttpResponse::text(200, "");
                (Call { path, is_secure, ..self.call_to(*to) }, OutgoingResult::Http(response))
            }
            Outgoing::Tcp { to } => (self.call_to(*to), OutgoingResult::Connected),
            Outgoing::Echo { .. } | Outgoing::Conntrack => return,
        };

        if is_own {
            self.note_call(call);
        }
        self.now += ROUND_TRIP;
        self.machine.complete_outgoing(self.now, request, result);
    }

    /// A connection says more than the look-up before it, and takes its place.
    fn note_call(&mut self, call: Call) {
        match self.calls.iter().position(|known| known.host == call.host) {
            Some(index) if self.calls[index].port.is_none() => self.calls[index] = call,
            Some(_) if call.port.is_none() => {}
            _ if self.calls.len() < CALLS_MAX && !self.calls.contains(&call) => {
                self.calls.push(call);
            }
            _ => {}
        }
    }

    fn resolve(&mut self, asked: &str, record: RecordType) -> (Call, OutgoingResult) {
        // The resolver has appended a domain of its search list to the name that it was given.
        let mut domains = self.home().config.dns.searches.iter();
        let short = domains.find_map(|it| asked.strip_suffix(it.as_str())?.strip_suffix('.'));
        let host = short.unwrap_or(asked).to_owned();

        let known = self.names.iter().position(|name| *name == host);
        let index = known.unwrap_or_else(|| {
            self.names.push(host.clone());
            self.names.len() - 1
        });
        let records = match (record, made_up_address(index)) {
            (RecordType::A, Some(address)) => {
                vec![DnsRecord { name: asked.to_owned(), data: DnsData::Address(address) }]
            }
            _ => Vec::new(),
        };

        let call = Call { host, port: None, path: "".into(), is_secure: false };
        (call, OutgoingResult::Dns(DnsOutcome::Records(records)))
    }

    fn call_to(&self, to: SocketAddr) -> Call {
        let index = (0..self.names.len()).find(|index| made_up_address(*index) == Some(to.ip()));
        let host = index.map_or_else(|| to.ip().to_string(), |index| self.names[index].clone());
        Call { host, port: Some(to.port()), path: "".into(), is_secure: false }
    }
}

fn made_up_address(index: usize) -> Option<IpAddr> {
    let [first, second, third] = MADE_UP_NETWORK;
    Some(Ipv4Addr::new(first, second, third, u8::try_from(index + 1).ok()?).into())
}
