//! Connects the services of a machine to the cluster: starts and stops their processes as systemd
//! says, and carries the calls of `systemctl` and `journalctl`.

use std::sync::Arc;

use podlab_apiserver::server::CauseVerb;
use podlab_engine::{CauseId, SimDuration, Sort};
use podlab_kubelet::Kubelet;
use podlab_kubelet::config::STATIC_POD_PATH;
use podlab_machine::data::host::{HostCall, HostReply};

use super::journal::journalctl::Journalctl;
use super::journal::{Entry, Message};
use super::kube_proxy::KubeProxy;
use super::kubelet::{Launch, Started};
use super::problem::{ServiceCause, ServiceFailure, ServiceProblem};
use super::systemd::systemctl::{Job, Outcome};
use super::systemd::unit_file::UnitFile;
use super::systemd::{self, Ending, SpawnError, State, Systemd, Unit};
use super::{Host, KUBELET_CONFIGURATION};
use crate::fault::Fault;
use crate::index::NodeIndex;
use crate::input::Input;
use crate::signal::Signal;
use crate::state::Cluster;

/// After `systemctl reboot` has returned, and before the next command of a script.
const SHUTDOWN_DELAY: SimDuration = SimDuration::from_secs(1);
/// From power off to the start of the services; about that of a virtual machine.
const REBOOT_TIME: SimDuration = SimDuration::from_secs(20);
const RUNTIME_CONFIGURATION: &str = "/etc/containerd/config.toml";
/// Files of a scenario below these can change how the services start.
const SERVICE_FILES: [&str; 6] = [
    "/etc/default/",
    "/etc/kubernetes/kubelet.conf",
    "/etc/systemd/",
    "/usr/lib/systemd/",
    "/var/lib/kubelet/config.yaml",
    "/var/lib/kubelet/kubeadm-flags.env",
];

impl Cluster {
    fn systemd(&mut self, index: NodeIndex) -> Systemd<'_> {
        let node = &mut self.nodes[index];
        Systemd { host: self.hosts.host(node), node, now: self.now }
    }

    /// Whether the first kubelet of a machine may take its settings from the spec. That spares a
    /// large cluster the reading of files that say the same.
    pub(crate) fn is_as_kubeadm_left_it(&self, index: NodeIndex) -> bool {
        let mut written = self.spec.host_files.keys();
        self.nodes[index].machine.host_files().follow(KUBELET_CONFIGURATION).is_some()
            && !written.any(|path| SERVICE_FILES.iter().any(|start| path.starts_with(start)))
    }

    /// Starts the enabled services of a machine that has been switched on.
    pub(crate) fn boot_services(&mut self, index: NodeIndex) {
        let name = Arc::clone(&self.nodes[index].name);
        let had_proxy = self.hosts.host(&self.nodes[index]).service(Unit::KubeProxy).state;
        self.systemd(index).boot();

        for unit in Unit::ALL {
            let node = &self.nodes[index];
            if unit.exists_on(node) && unit.is_enabled(node.machine.host_files()) {
                self.systemd(index).forget_restarts(unit);
                // Nobody waits for this job, and the journal has its error.
                drop(self.spawn_service(index, unit, CauseId::NONE));
            }
        }

        let proxy = self.nodes[index].machine.host_system().kube_proxy;
        if had_proxy == State::Running && proxy.is_some_and(|proxy| !proxy.is_running) {
            self.networking.services.stop_proxy(&name, self.now);
        }
        if !self.actors[self.nodes[index].actor].is_up {
            self.stop_static_components(index);
        }
    }

    /// Does nothing for a service that runs.
    ///
    /// # Errors
    /// What `systemctl start` says if its job fails. It does not wait to see a process fail.
    pub(crate) fn start_service(
        &mut self,
        index: NodeIndex,
        unit: Unit,
        cause: CauseId,
    ) -> Result<(), String> {
        let node = &self.nodes[index];
        let state = self.hosts.host(node).service(unit).state;
        if !node.is_on || state == State::Running {
            return Ok(());
        }

        self.systemd(index).forget_restarts(unit);
        let reason = match self.spawn_service(index, unit, cause) {
            Err(SpawnError::Refused(failure)) => {
                return Err(format!("Failed to start {unit}: {}", failure.message));
            }
            Err(SpawnError::Resources(_)) => "of unavailable resources or another system error",
            // containerd has `Type=notify`, so systemd waits for it.
            Err(_) if unit == Unit::Containerd => "the control process exited with error code",
            _ => return Ok(()),
        };
        Err(format!(
            "Job for {unit} failed because {reason}.\nSee \"systemctl status {unit}\" and \
             \"journalctl -xeu {unit}\" for details."
        ))
    }

    pub(crate) fn stop_service(&mut self, index: NodeIndex, unit: Unit, cause: CauseId) {
        let name = Arc::clone(&self.nodes[index].name);
        let kubelet = self.nodes[index].actor;
        self.systemd(index).stop(unit);

        match unit {
            Unit::Kubelet => self.transport().stop_actor(kubelet),
            Unit::KubeProxy => self.networking.services.stop_proxy(&name, self.now),
            Unit::Containerd => {
                let node = &mut self.nodes[index];
                let socket = &self.hosts.host(node).kubelet.runtime_socket;
                node.kubelet.lose_runtime(socket, self.now);
            }
        }
        self.record(cause, unit.name(), CauseVerb::Stop.as_str(), &name, "");
    }

    /// `RestartSec` of a service that has failed may be over.
    pub(crate) fn on_service_restart(&mut self, index: NodeIndex, unit: Unit) {
        let node = &self.nodes[index];
        if node.is_on && self.hosts.host(node).service(unit).restart_at == Some(self.now) {
            self.systemd(index).count_restart(unit);
            drop(self.spawn_service(index, unit, CauseId::NONE));
        }
    }

    fn spawn_service(
        &mut self,
        index: NodeIndex,
        unit: Unit,
        cause: CauseId,
    ) -> Result<(), SpawnError> {
        let result = self.systemd(index).spawn(unit).map(|words| match unit {
            Unit::Kubelet => self.launch_kubelet(index, &words[1..]),
            Unit::KubeProxy | Unit::Containerd => self.launch_daemon(index, unit, &words, cause),
        });

        if let Some(at) = self.hosts.host(&self.nodes[index]).service(unit).restart_at {
            self.schedule_after(at.since(self.now), Signal::ServiceRestart { node: index, unit });
        }
        result
    }

    fn launch_daemon(&mut self, index: NodeIndex, unit: Unit, words: &[String], cause: CauseId) {
        let node = &self.nodes[index];
        let name = Arc::clone(&node.name);
        let usual = unit.installed_command(&name);
        let mut ignored: Vec<&str> = words[1..].iter().map(String::as_str).collect();
        ignored.retain(|word| !usual.split(' ').any(|own| own == *word));
        if unit == Unit::Containerd && node.read_file(RUNTIME_CONFIGURATION).is_some() {
            ignored.push(RUNTIME_CONFIGURATION);
        }

        let host = self.hosts.host(node);
        for what in ignored {
            let text = format!("podlab does not model {what}; it has no effect");
            host.journal.push(self.now, Message::of_process(unit, host.service(unit).pid, text));
        }

        if unit == Unit::KubeProxy {
            self.networking.services.start_proxy(&name);
        } else if self.actors[node.actor].is_up {
            self.with_kubelet(index, cause, Kubelet::regain_runtime);
        }
    }

    fn launch<'a>(&'a self, index: NodeIndex, host: &Host, unit: &'a UnitFile) -> Launch<'a> {
        Launch {
            node: &self.nodes[index],
            unit,
            version: host.packages.version("kubelet"),
            router: self.router(),
            now: self.now,
            log: Vec::new(),
        }
    }

    fn launch_kubelet(&mut self, index: NodeIndex, args: &[String]) {
        let host = self.hosts.find(&self.nodes[index]).expect("systemd has just run");
        let mut launch = self.launch(index, host, &host.service(Unit::Kubelet).file);
        let result = launch.run(args);
        for line in launch.log {
            self.hosts.log_kubelet(&self.nodes[index], self.now, line);
        }

        let failure = match result {
            Ok(started) => return self.run_kubelet(index, started),
            Err(failure) => failure,
        };
        if failure.cause == ServiceCause::ExpiredCertificate {
            // So that it is listed among the certificates that have expired.
            let actor = self.nodes[index].actor;
            self.pki.load_client(&mut self.actors[actor], &self.nodes);
        }
        self.systemd(index).end(Unit::Kubelet, Ending::ExitCode(1));
    }

    /// Starts a fresh kubelet, which recovers the running containers from its machine.
    fn run_kubelet(&mut self, index: NodeIndex, started: Started) {
        let node = &mut self.nodes[index];
        self.hosts.host(node).kubelet = started.process;
        node.machine.set_serial_pulls(started.config.settings.serialize_pulls);
        node.config = Arc::new(started.config);
        self.notice_network_file(index, CauseId::NONE);

        let node = &mut self.nodes[index];
        let mut config = started.own_config;
        config.network = node.config.network.clone();
        let has_usual_manifests = config.static_pod_path == STATIC_POD_PATH;
        node.kubelet = Kubelet::new(config);

        // Only a later incarnation reads its certificate.
        let id = node.actor;
        if self.actors[id].incarnation == 0 {
            self.actors[id].stop();
        }
        self.on_start(id, self.actors[id].incarnation);
        if !has_usual_manifests {
            self.sync_components_with_manifests(index);
        }
    }

    /// `systemctl`, `service` and `reboot`.
    pub(super) fn control_services(
        &mut self,
        index: NodeIndex,
        call: &HostCall,
        cause: CauseId,
    ) -> HostReply {
        let mut systemd = self.systemd(index);
        let Outcome { mut reply, jobs } = match call.tool.as_str() {
            "service" => systemd.service_command(&call.args),
            "reboot" if call.args.is_empty() || call.args == ["now"] => {
                systemd.systemctl(&["reboot".to_owned()])
            }
            "reboot" => return super::only_modelled("reboot, without options"),
            _ => systemd.systemctl(&call.args),
        };

        for job in jobs {
            if let Err(error) = self.run_job(index, job, cause) {
                reply.stderr += &format!("{error}\n");
                reply.exit_code = 1;
            }
        }
        reply
    }

    fn run_job(&mut self, index: NodeIndex, job: Job, cause: CauseId) -> Result<(), String> {
        match job {
            Job::Start(unit) => return self.start_service(index, unit, cause),
            Job::Stop(unit) => self.stop_service(index, unit, cause),
            Job::Restart(unit) => {
                // systemd refuses the job as a whole, so a running process stays.
                let node = &self.nodes[index];
                let file = &self.hosts.host(node).service(unit).file;
                if let Err(SpawnError::Refused(failure)) = systemd::command_line(unit, file, node) {
                    return Err(format!("Failed to restart {unit}: {}", failure.message));
                }
                self.stop_service(index, unit, cause);
                return self.start_service(index, unit, cause);
            }
            Job::Reboot | Job::PowerOff => self.schedule_shutdown(index, job),
        }
        Ok(())
    }

    fn schedule_shutdown(&mut self, index: NodeIndex, job: Job) {
        let machine = &self.nodes[index];
        let node = machine.name.to_string();
        let groups = machine.config.settings.shutdown.iter();
        let grace = groups.map(|group| group.shutdown_grace_period_seconds.min(86_400)).sum();

        let mut faults = vec![(SHUTDOWN_DELAY, Fault::NodeShutdown { node: node.clone() })];
        if let Job::Reboot = job {
            faults.push((SimDuration::from_secs(grace) + REBOOT_TIME, Fault::NodeUp { node }));
        }
        for (delay, fault) in faults {
            self.schedule_after(delay, Signal::Input(Box::new(Input::Fault(fault))));
        }
    }

    pub(super) fn journalctl(&mut self, index: NodeIndex, call: &HostCall) -> HostReply {
        let node = &self.nodes[index];
        let host = self.hosts.host(node);
        let boot = host.journal.boot();
        let pid = host.service(Unit::KubeProxy).pid;

        let mut entries: Vec<Entry> = host.journal.entries().cloned().collect();
        let proxy = KubeProxy { network: &self.networking.services, node, now: self.now };
        for (at, text) in proxy.log() {
            let message = Arc::new(Message::of_process(Unit::KubeProxy, pid, text));
            entries.push(Entry { at, boot, message });
        }
        entries.stable_sort_by_key(|entry| entry.at);

        Journalctl { machine: &node.name, entries, boot, now: self.now }.run(call)
    }

    /// What keeps a service of a machine from its work. `None` if nothing does, or there is none.
    #[must_use]
    pub fn service_problem(&self, machine: &str, unit: Unit) -> Option<ServiceProblem> {
        let index = self.nodes.find(machine)?;
        let node = &self.nodes[index];
        let host = self.hosts.find(node).filter(|_| unit.exists_on(node))?;
        let service = host.service(unit);
        let is_misled = unit == Unit::Kubelet && host.kubelet.obstacle.is_some();
        if service.state == State::Running && !is_misled {
            return None;
        }

        let files = node.machine.host_files();
        Some(ServiceProblem {
            failure: self.try_start(index, host, unit).err(),
            is_outdated: service.state != State::Dead || service.needs_reload(unit, files),
            is_enabled: unit.is_enabled(files),
            needs_reload: service.needs_reload(unit, files),
        })
    }

    /// Whether a service would work after `daemon-reload` and `restart`.
    fn try_start(&self, index: NodeIndex, host: &Host, unit: Unit) -> Result<(), ServiceFailure> {
        let node = &self.nodes[index];
        let file = UnitFile::load(unit, node.machine.host_files());
        let words = systemd::command_line(unit, &file, node).map_err(SpawnError::into_failure)?;
        if unit != Unit::Kubelet {
            return Ok(());
        }

        let started = self.launch(index, host, &file).run(&words[1..])?;
        started.process.obstacle.map_or(Ok(()), |obstacle| Err(obstacle.failure))
    }
}
