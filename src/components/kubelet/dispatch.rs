//! Passes request outcomes, timers and events of the machine to the part of the kubelet that waits
//! for them.

use podlab_client::{CauseDetail, Ctx, EventType, Outcome, Timer};
use podlab_engine::CauseId;
use podlab_machine::{ContainerId, MachineEventKind};

use crate::container::hook::HookRun;
use crate::host::Host;
use crate::image::gc::{self, ImageGc};
use crate::kubelet::{Kubelet, scope};
use crate::node::lease;
use crate::pod::worker::{PodWorker, Stage};
use crate::server::streams::{self, StreamId};
use crate::shared::{Call, Requester, Scope, purpose};
use crate::status::first_status;
use crate::{eviction, log, probe, static_pods};

impl Kubelet {
    pub(crate) fn on_outcome(
        &mut self,
        call: Call,
        outcome: &Outcome,
        host: &mut Host<'_>,
        ctx: &mut Ctx<'_>,
    ) {
        if let Err(status) = outcome {
            log::request_failed(&call, status, &mut self.shared);
        }

        match call {
            Call::Node => {
                self.node_status.on_outcome(outcome, &mut scope(&mut self.shared, host, ctx))
            }
            Call::CsiNode => {
                self.csi_node.on_outcome(outcome, &mut scope(&mut self.shared, host, ctx))
            }
            Call::Lease => self.lease.on_outcome(outcome, &mut scope(&mut self.shared, host, ctx)),
            Call::Status(number) => {
                self.with_worker(number, host, ctx, |worker, scope| {
                    worker.on_status_outcome(outcome, scope)
                });
            }
            Call::Delete(number) => {
                self.with_worker(number, host, ctx, |worker, scope| {
                    worker.on_delete_outcome(outcome, scope)
                });
            }
            Call::Mirror(number) => {
                self.with_worker(number, host, ctx, |worker, scope| {
                    static_pods::on_outcome(worker, outcome, scope)
                });
                if outcome.is_err() {
                    // The mirror Pod may exist already.
                    self.adopt_mirror(number, host, ctx);
                }
            }
        }
    }

    /// The purpose of a timer says what its number means: a Pod, a probe or a stream.
    pub(crate) fn on_timer(&mut self, timer: Timer, host: &mut Host<'_>, ctx: &mut Ctx<'_>) {
        match timer.purpose {
            purpose::POD => {
                self.with_worker(timer.number, host, ctx, |worker, scope| {
                    // What a worker does after a wait belongs, in the trace, to what made it wait.
                    scope.ctx.cause = worker.cause;
                    worker.on_wake(scope);
                });
            }
            purpose::PLEG => {
                // Each Pod whose containers have changed since the last relist is synced.
                for (number, cause) in self.shared.pleg.relist() {
                    ctx.cause = cause;
                    self.with_worker(number, host, ctx, |worker, scope| worker.sync(scope));
                }

                // New images are otherwise reported with the next renewal of the Lease.
                if ctx.tuning().image_report.is_skipped() {
                    self.node_status.report_image_changes(&mut scope(&mut self.shared, host, ctx));
                }
            }
            purpose::FIRST_STATUS => self.publish_held_back(host, ctx),
            purpose::PROBE => {
                if let Some((number, slot, kind)) = probe::parse_timer_number(timer.number) {
                    // A probe runs on its own clock, so it has no cause in the trace.
                    ctx.cause = CauseId::NONE;
                    self.with_worker(number, host, ctx, |worker, scope| {
                        worker.on_probe_timer(slot, kind, scope)
                    });
                }
            }
            purpose::CSI_NODE => self.csi_node.report(&mut scope(&mut self.shared, host, ctx)),
            purpose::LEASE if timer.number == lease::RETRY => {
                self.lease.renew(&mut scope(&mut self.shared, host, ctx));
            }
            purpose::LEASE => {
                let mut scope = scope(&mut self.shared, host, ctx);
                self.lease.on_timer(&mut scope);
                gc::with_collector(&mut scope, ImageGc::run_if_due);
                // This timer fires about every ten seconds, so other periodic duties ride on it.
                self.node_status.report_image_changes(&mut scope);
                self.check_manifests(host, ctx);
                self.delete_orphaned_mirrors(host, ctx);
                self.evict_pods(host, ctx);
                self.log_lasting_problems();
            }
            purpose::SHUTDOWN => {
                let mut scope = scope(&mut self.shared, host, ctx);
                let Some(shutdown) = &mut self.shutdown else { return };
                for (number, termination) in shutdown.check(&self.workers, &mut scope) {
                    self.with_worker(number, host, ctx, |worker, scope| {
                        worker.kill_pod(termination, scope)
                    });
                }
            }
            purpose::NODE_STATUS => {
                self.node_status.on_timer(timer.number, &mut scope(&mut self.shared, host, ctx))
            }
            purpose::FOLLOW => {
                streams::on_follow_timer(
                    StreamId(timer.number),
                    &mut scope(&mut self.shared, host, ctx),
                );
            }
            _ => {}
        }
    }

    /// Sends the first status of Pods that still have no container when their wait is over.
    fn publish_held_back(&mut self, host: &mut Host<'_>, ctx: &mut Ctx<'_>) {
        for number in first_status::take_due(&mut self.shared, ctx.now) {
            self.with_worker(number, host, ctx, |worker, scope| {
                if worker.stage == Stage::Sync {
                    worker.publish(scope);
                }
            });
        }
    }

    /// Evicts Pods if the node is under pressure.
    fn evict_pods(&mut self, host: &mut Host<'_>, ctx: &mut Ctx<'_>) {
        let mut scope = scope(&mut self.shared, host, ctx);
        let before = scope.shared.pressure;
        let victims = self.eviction.synchronize(&mut self.workers, &mut scope);
        // The node controller taints the node by its conditions, which keeps new Pods away.
        if scope.shared.pressure != before {
            self.node_status.report(&mut scope);
        }

        for (number, termination) in victims {
            self.with_worker(number, host, ctx, |worker, scope| {
                eviction::manager::evict(worker, termination, scope)
            });
        }
    }

    pub(crate) fn on_machine_event(
        &mut self,
        event: &MachineEventKind,
        host: &mut Host<'_>,
        ctx: &mut Ctx<'_>,
    ) {
        let owners = &mut self.shared.owners;
        match event {
            MachineEventKind::ImagePulled { pull, .. }
            | MachineEventKind::ImagePullFailed { pull, .. } => {
                // The pull may be one of the kubelet before a restart.
                let Some(number) = owners.pulls.remove(pull) else { return };
                self.with_worker(number, host, ctx, |worker, scope| worker.on_pull(event, scope));
            }
            MachineEventKind::ContainerExited { container, exit } => {
                let Some(number) = owners.containers.get(container).copied() else { return };
                self.with_worker(number, host, ctx, |worker, scope| {
                    let reason = exit.reason.as_str();
                    let detail = CauseDetail::ContainerExited { code: exit.code, reason };
                    scope.ctx.record_detail(worker.path(), detail);
                    worker.on_exit(*container, scope);
                });
            }
            MachineEventKind::ExecOutput { exec, .. } => {
                // Only a user's session needs output as it comes. Probes and hooks get it at the
                // end.
                if let Some(Requester::Session(stream)) = owners.execs.get(exec).copied() {
                    self.shared.streams.on_exec(stream, event);
                }
            }
            MachineEventKind::ExecFinished { exec, .. }
            | MachineEventKind::ExecFailed { exec, .. }
            | MachineEventKind::ExecTimedOut { exec, .. } => {
                let Some(requester) = owners.execs.remove(exec) else { return };
                self.on_exec_or_socket_done(requester, HookRun::Exec(*exec), event, host, ctx);
            }
            MachineEventKind::SocketDone { socket, .. } => {
                let Some(requester) = owners.sockets.remove(socket) else { return };
                self.on_exec_or_socket_done(requester, HookRun::Http(*socket), event, host, ctx);
            }
            MachineEventKind::SystemOom { process, .. } => {
                let message = format!("System OOM encountered, victim process: {process}, pid: 1");
                let mut scope = scope(&mut self.shared, host, ctx);
                scope.node_event(EventType::Warning, "SystemOOM", message);
            }
            MachineEventKind::NotModelled { container, note } => {
                let Some(number) = owners.containers.get(container).copied() else { return };
                self.with_worker(number, host, ctx, |worker, scope| {
                    note_not_modelled(worker, *container, note, scope)
                });
            }
            MachineEventKind::ContainerStarted { .. }
            | MachineEventKind::SocketData { .. }
            | MachineEventKind::Outgoing { .. }
            | MachineEventKind::ChannelMessage { .. }
            | MachineEventKind::ChannelClosed { .. }
            | MachineEventKind::Listening { .. } => {}
        }
    }

    /// Passes the result of a command or connection to the probe, hook or session that started it.
    fn on_exec_or_socket_done(
        &mut self,
        requester: Requester,
        run: HookRun,
        event: &MachineEventKind,
        host: &mut Host<'_>,
        ctx: &mut Ctx<'_>,
    ) {
        match requester {
            Requester::Probe(number, slot, kind) => {
                self.with_worker(number, host, ctx, |worker, scope| {
                    let verdict = worker.prober(slot).on_event(kind, event, scope);
                    worker.on_probe_verdict(slot, verdict, scope);
                    worker.prober(slot).run_if_due(kind, scope);
                });
            }
            Requester::Hook(number, slot) => {
                self.with_worker(number, host, ctx, |worker, scope| {
                    worker.on_hook_event(slot, run, event, scope)
                });
            }
            Requester::Session(stream) => self.shared.streams.on_exec(stream, event),
        }
    }
}

/// Writes an Event about something in a container that podlab does not simulate.
pub(crate) fn note_not_modelled(
    worker: &PodWorker,
    id: ContainerId,
    note: &str,
    scope: &mut Scope<'_, '_>,
) {
    let Some(slot) = worker.slots.iter().find(|slot| slot.current == Some(id)) else { return };
    let message = format!("podlab: {note}");
    scope.container_event(&worker.pod, slot, EventType::Normal, "NotModelled", message);
}
