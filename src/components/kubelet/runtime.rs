//! A kubelet whose container runtime does not answer. It renews its Lease and reports the Node, and
//! leaves all that concerns Pods until the runtime is back.
//!
//! Models `pkg/kubelet/runtime.go`, and "Skipping pod synchronization" in `syncLoop`.
//!
//! **Simplified.** Probes pause too, although those over the network need no runtime.

use podlab_client::{Ctx, Incoming};
use podlab_engine::{CauseId, SimDuration, SimTime};
use podlab_machine::{MachineEvent, MachineEventKind};

use crate::host::Host;
use crate::kubelet::{Kubelet, scope};
use crate::log::Line;
use crate::node::lease;
use crate::shared::{Call, purpose};

/// Source: `maxWaitForContainerRuntime` in `pkg/kubelet/kubelet.go`.
const RUNTIME_PATIENCE: SimDuration = SimDuration::from_secs(30);
/// Source: `genericPlegRelistThreshold`, there too.
const RELIST_PATIENCE: SimDuration = SimDuration::from_secs(180);

/// What gRPC says about a socket that is not there.
#[must_use]
pub fn dial_error(socket: &str) -> String {
    format!(
        "rpc error: code = Unavailable desc = connection error: desc = \"transport: Error while \
         dialing: dial unix {socket}: connect: no such file or directory\""
    )
}

#[derive(Clone, Debug)]
pub(crate) struct Outage {
    since: SimTime,
    /// How long it had lasted at the last check. The Ready condition changes only with this.
    lasted: SimDuration,
    /// What every call of the runtime returns.
    pub(crate) error: String,
    held: Vec<Held>,
}

#[derive(Clone, Debug)]
enum Held {
    Message(Incoming, CauseId),
    Events(Vec<MachineEvent>),
}

impl Outage {
    /// For the Ready condition.
    pub(crate) fn errors(&self) -> Vec<String> {
        let mut errors = Vec::new();
        if self.lasted >= RUNTIME_PATIENCE {
            errors.push("container runtime is down".to_owned());
        }
        if self.lasted > RELIST_PATIENCE {
            errors.push(format!(
                "PLEG is not healthy: pleg was last seen active {} ago; threshold is 3m0s",
                self.lasted
            ));
        }
        errors
    }

    pub(crate) fn hold_events(&mut self, mut events: Vec<MachineEvent>) {
        // The output of logins, of which there is no end.
        events.retain(|event| !matches!(event.what, MachineEventKind::ExecOutput { .. }));
        if !events.is_empty() {
            self.held.push(Held::Events(events));
        }
    }
}

impl Kubelet {
    /// The runtime at this socket has stopped.
    pub fn lose_runtime(&mut self, socket: &str, now: SimTime) {
        // A shutdown must come to its end.
        if self.shutdown.is_some() || self.shared.outage.is_some() {
            return;
        }
        self.shared.outage = Some(Box::new(Outage {
            since: now,
            lasted: SimDuration::ZERO,
            error: dial_error(socket),
            held: Vec::new(),
        }));
    }

    /// The runtime answers again.
    pub fn regain_runtime(&mut self, host: &mut Host<'_>, ctx: &mut Ctx<'_>) {
        let Some(outage) = self.shared.outage.take() else { return };
        self.node_status.report(&mut scope(&mut self.shared, host, ctx));

        for held in outage.held {
            match held {
                Held::Message(incoming, cause) => {
                    ctx.cause = cause;
                    self.handle(incoming, host, ctx);
                }
                Held::Events(events) => self.on_machine(events, host, ctx),
            }
        }
        self.check_manifests(host, ctx);
    }

    pub(crate) fn handle_without_runtime(
        &mut self,
        incoming: Incoming,
        host: &mut Host<'_>,
        ctx: &mut Ctx<'_>,
    ) {
        let is_about_node = match &incoming {
            Incoming::Timer(timer)
                if timer.purpose == purpose::LEASE && timer.number != lease::RETRY =>
            {
                return self.check_runtime(host, ctx);
            }
            Incoming::Timer(timer) => {
                matches!(timer.purpose, purpose::NODE_STATUS | purpose::LEASE)
            }
            Incoming::Response { ticket, .. } => {
                matches!(self.shared.calls.get(ticket), Some(Call::Node | Call::Lease))
            }
            _ => false,
        };

        if is_about_node || self.shared.node.expects(&incoming) {
            self.dispatch(incoming, host, ctx);
        } else if let Some(outage) = &mut self.shared.outage {
            outage.held.push(Held::Message(incoming, ctx.cause));
        }
    }

    fn check_runtime(&mut self, host: &mut Host<'_>, ctx: &mut Ctx<'_>) {
        let outage = self.shared.outage.as_mut().expect("the runtime is down");
        outage.lasted = ctx.now.since(outage.since);

        let text = format!("\"Container runtime sanity check failed\" err={:?}", outage.error);
        self.shared.log.push(Line::error("kubelet.go:3262", text));
        let errors = outage.errors();
        if !errors.is_empty() {
            let error = errors.join(", ");
            let error = if errors.len() > 1 { format!("[{error}]") } else { error };
            let text = format!("\"Skipping pod synchronization\" err={error:?}");
            self.shared.log.push(Line::error("kubelet.go:2661", text));
        }

        let mut scope = scope(&mut self.shared, host, ctx);
        self.lease.on_timer(&mut scope);
        self.node_status.report(&mut scope);
    }
}
