//! The worker processes of nginx. They can be seen and killed, but the master answers the requests
//! and holds the memory.

use std::sync::Arc;

use super::config::Config;
use super::log;
use podlab_guest_common::users::user_names;
use podlab_machine::guest::GuestContext;
use podlab_machine::kernel::process::{Body, ExitStatus, HostPid, SignalSet};
use podlab_machine::signal::Signal;

/// podlab's own limits, which keep many Pods on large nodes cheap.
const AUTO_MAX: u64 = 4;
const COUNT_MAX: u64 = 64;
const NOBODY: u32 = 65_534;

#[derive(Clone, Debug, Default)]
pub(super) struct Workers {
    /// Each with its PID in the container.
    running: Vec<(HostPid, u32)>,
    /// Taken on if the master is root.
    user: u32,
}

impl Workers {
    pub(super) fn restart(&mut self, config: &Config, ctx: &mut GuestContext<'_, '_>) {
        let setting = |name, default| config.main.get(name).map_or(default, |it| it.arg(0));
        let master =
            ctx.kernel.sandbox.processes.get_mut(&ctx.host).expect("the master is running");
        if master.argv[0] != "nginx:" {
            master.argv = ["nginx:", "master process"]
                .map(str::to_owned)
                .iter()
                .chain(&*master.argv)
                .cloned()
                .collect();
        }

        let names =
            master.container.map(|container| user_names(container, ctx.kernel)).unwrap_or_default();
        self.user = names
            .iter()
            .find(|(_, name)| *name == setting("user", "nginx"))
            .map_or(NOBODY, |(id, _)| *id);

        self.stop(ctx);
        log("notice", "start worker processes", ctx);
        let count = setting("worker_processes", "1")
            .parse()
            .unwrap_or(ctx.kernel.shared.processors.min(AUTO_MAX));
        self.start(count.min(COUNT_MAX), ctx);
    }

    fn start(&mut self, count: u64, ctx: &mut GuestContext<'_, '_>) {
        let title: Arc<[String]> = ["nginx:", "worker process"].map(str::to_owned).into();
        for _ in 0..count {
            let Some(worker) = ctx
                .kernel
                .fork(ctx.host, Body::Idle)
                .and_then(|host| ctx.kernel.sandbox.processes.get_mut(&host))
            else {
                return log(
                    "alert",
                    "fork() failed while spawning \"worker process\" (11: Resource temporarily unavailable)",
                    ctx,
                );
            };
            (worker.argv, worker.ignored) =
                (Arc::clone(&title), SignalSet::default().with(Signal::Hup).with(Signal::Usr1));
            if worker.user == 0 {
                worker.user = self.user;
            }
            self.running.push((worker.host, worker.pid));
            log("notice", &format!("start worker process {}", worker.pid), ctx);
        }
    }

    pub(super) fn replace_dead(&mut self, ctx: &mut GuestContext<'_, '_>) {
        for (host, status) in ctx.kernel.reap_children(ctx.host) {
            let Some(at) = self.running.iter().position(|(worker, _)| *worker == host) else {
                continue;
            };
            let (level, how) = if status == ExitStatus::Signal(Signal::Kill) {
                ("alert", "on signal 9")
            } else {
                ("notice", "with code 0")
            };
            log(level, &format!("worker process {} exited {how}", self.running.remove(at).1), ctx);
            self.start(1, ctx);
        }
    }

    pub(super) fn stop(&mut self, ctx: &mut GuestContext<'_, '_>) {
        for (worker, _) in self.running.drain(..) {
            ctx.kernel.exit_process(worker, ExitStatus::Code(0), podlab_engine::CauseId::NONE);
            ctx.kernel.reap(worker);
        }
    }
}
