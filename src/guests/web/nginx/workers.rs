//! The worker processes of nginx. They can be seen and killed, but the master answers the requests
//! and holds the memory.

use std::sync::Arc;

use podlab_engine::CauseId;
use podlab_guest_common::users::user_names;
use podlab_machine::guest::GuestContext;
use podlab_machine::kernel::process::{Body, ExitStatus, HostPid, SignalSet};
use podlab_machine::signal::Signal;

use super::config::Config;
use super::log;

/// podlab's own limits, which keep many Pods on large nodes cheap.
const AUTO_MAX: u64 = 4;
const COUNT_MAX: u64 = 64;
const NOBODY: u32 = 65_534;

#[derive(Clone, Debug, Default)]
pub(super) struct Workers {
    running: Vec<Worker>,
    /// Taken on if the master is root.
    user: u32,
}

#[derive(Clone, Copy, Debug)]
struct Worker {
    host: HostPid,
    /// Its PID in the container.
    pid: u32,
}

fn setting<'a>(config: &'a Config, name: &'static str) -> Option<&'a str> {
    config.main.get(name).map(|directive| directive.arg(0))
}

impl Workers {
    pub(super) fn restart(&mut self, config: &Config, ctx: &mut GuestContext<'_, '_>) {
        // The master sets its title once; a reload finds it set.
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

        let names = master.container.map(|container| user_names(container, ctx.kernel));
        let user = setting(config, "user").unwrap_or("nginx");
        let found = names.iter().flatten().find(|(_, name)| *name == user);
        self.user = found.map_or(NOBODY, |(id, _)| *id);

        self.stop(ctx);
        log("notice", "start worker processes", ctx);
        let auto = ctx.kernel.shared.processors.min(AUTO_MAX);
        let count = setting(config, "worker_processes").unwrap_or("1").parse().unwrap_or(auto);
        if count > COUNT_MAX {
            ctx.kernel.explain_limit(&format!(
                "nginx starts {COUNT_MAX} of its {count} worker processes, which is podlab's own limit"
            ));
        }
        self.start(count.min(COUNT_MAX), ctx);
    }

    fn start(&mut self, count: u64, ctx: &mut GuestContext<'_, '_>) {
        let title: Arc<[String]> = ["nginx:", "worker process"].map(str::to_owned).into();
        for _ in 0..count {
            let host = ctx.kernel.fork(ctx.host, Body::Idle);
            let Some(worker) = host.and_then(|host| ctx.kernel.sandbox.processes.get_mut(&host))
            else {
                let message = "fork() failed while spawning \"worker process\" (11: Resource temporarily unavailable)";
                return log("alert", message, ctx);
            };

            // `pkill -HUP nginx` reaches the workers too, and must not end them.
            worker.argv = Arc::clone(&title);
            worker.ignored = SignalSet::default().with(Signal::Hup).with(Signal::Usr1);
            if worker.user == 0 {
                worker.user = self.user;
            }

            self.running.push(Worker { host: worker.host, pid: worker.pid });
            log("notice", &format!("start worker process {}", worker.pid), ctx);
        }
    }

    pub(super) fn replace_dead(&mut self, ctx: &mut GuestContext<'_, '_>) {
        for (host, status) in ctx.kernel.reap_children(ctx.host) {
            let Some(at) = self.running.iter().position(|worker| worker.host == host) else {
                continue;
            };
            let Worker { pid, .. } = self.running.remove(at);

            let (level, how) = if status == ExitStatus::Signal(Signal::Kill) {
                ("alert", "on signal 9")
            } else {
                ("notice", "with code 0")
            };
            log(level, &format!("worker process {pid} exited {how}"), ctx);
            self.start(1, ctx);
        }
    }

    pub(super) fn stop(&mut self, ctx: &mut GuestContext<'_, '_>) {
        for Worker { host, .. } in self.running.drain(..) {
            ctx.kernel.exit_process(host, ExitStatus::Code(0), CauseId::NONE);
            ctx.kernel.reap(host);
        }
    }
}
