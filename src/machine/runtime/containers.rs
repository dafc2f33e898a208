//! Container calls: create, start, signal, status, exec, logs and remove.

use std::sync::Arc;

use podlab_engine::{CauseId, SimTime};

use super::Machine;
use super::bind_mounts::is_below_file;
use super::stand_in::StandIns;
use crate::cri::{
    Cgroup, ContainerConfig, ContainerId, ContainerState, ContainerStatus, ExecConfig, ExecId,
    LogLine, MachineEvent, MachineEventKind, MountSource, ProcessInfo, RuntimeError, SandboxId,
    SignalRecord, SignalSender,
};
use crate::fs::{File, Node, content, path};
use crate::image::Image;
use crate::kernel::bandwidth::Bandwidth;
use crate::kernel::container::{Container, Log};
use crate::kernel::environment::Variables;
use crate::kernel::process::{ExitStatus, ProcessState};
use crate::security::Confinement;
use crate::signal::Signal;

/// The termination message is the last this many bytes. Source: `pkg/kubelet/container/runtime.go`.
const TERMINATION_MESSAGE_MAX: usize = 4096;
const DEFAULT_TERMINATION_FILE: &str = "/dev/termination-log";

impl Machine {
    /// Makes a container; it does not run yet.
    ///
    /// # Errors
    /// [`RuntimeError::NotFound`], [`RuntimeError::ImageMissing`], [`RuntimeError::NoCommand`],
    /// [`RuntimeError::Mount`].
    pub fn create_container(
        &mut self,
        now: SimTime,
        sandbox: SandboxId,
        config: ContainerConfig,
        _cause: CauseId,
    ) -> Result<ContainerId, RuntimeError> {
        self.catch_up(now);
        if !self.is_on {
            return Err(RuntimeError::Down);
        }
        // The runtime never pulls by itself; the kubelet has to do that first.
        let image = self.images.get(&config.image).map(Arc::clone);
        let image = image.ok_or_else(|| RuntimeError::ImageMissing(config.image.to_string()))?;
        self.create_from_image(now, sandbox, config, image)
    }

    /// Like [`Self::create_container`], for an image that need not be in the machine's store.
    ///
    /// # Errors
    /// As there.
    pub fn create_from_image(
        &mut self,
        now: SimTime,
        sandbox: SandboxId,
        config: ContainerConfig,
        image: Arc<Image>,
    ) -> Result<ContainerId, RuntimeError> {
        let argv = command_line(&config, &image);
        if argv.is_empty() {
            return Err(RuntimeError::NoCommand);
        }
        if image.is_user_unknown && config.user.is_none() {
            return Err(RuntimeError::UnknownUser);
        }

        for mount in &config.mounts {
            if let MountSource::Volume(handle) = &mount.source
                && !self.shared.volumes.contains_key(handle)
            {
                return Err(RuntimeError::Mount(format!(
                    "volume {} is not mounted on the node",
                    handle.0
                )));
            }
            if let MountSource::HostPath(source) = &mount.source
                && is_below_file(&self.shared.host, source)
            {
                let text = format!("failed to stat {source:?}: stat {source}: not a directory");
                return Err(RuntimeError::Mount(text));
            }
        }

        let confinement = Confinement::load(&config, &self.shared.host)?;
        let id = ContainerId(self.allocate_id());
        let behaviour = self.sandboxes.get(&sandbox).and_then(|holder| {
            let mut behaviours = self.catalogue().behaviours().iter();
            behaviours.find(|behaviour| behaviour.applies_to(&holder.config, &config)).cloned()
        });
        let Some(holder) = self.sandboxes.get_mut(&sandbox) else {
            return Err(RuntimeError::NotFound(sandbox.to_string()));
        };
        let holder = Arc::make_mut(holder);

        let config = Arc::new(config);
        let env = Arc::new(Variables::of_container(
            Arc::clone(&config),
            Arc::clone(&image),
            &holder.config.hostname,
        ));

        // The clone shares every folder with the image until the container writes to it.
        let mut root = image.root.clone();
        if let Some(file) = &config.termination_message_path
            && file != DEFAULT_TERMINATION_FILE
        {
            // The kubelet mounts a file there that every user may write.
            let made = root.put(&path::parts("/", file), Node::File(File::new("", 0o666)));
            made.map_err(|error| RuntimeError::Mount(format!("{file}: {error}")))?;
        }

        let container = Container {
            id,
            sandbox,
            behaviour,
            stand_ins: StandIns::default(),
            bandwidth: Bandwidth::default(),
            root,
            argv: argv.into(),
            env,
            config,
            image,
            confinement,
            layer_bytes: 0,
            state: ContainerState::Created,
            created_at: now,
            started_at: None,
            init: None,
            stdin_sink: None,
            exit: None,
            log: Log::default(),
            signal_records: Vec::new(),
            process_exits: Vec::new(),
            memory: 0,
            tmpfs_bytes: 0,
            exited_cpu_micros: 0,
        };

        holder.containers.insert(id, container);
        self.containers.insert(id, sandbox);
        Ok(id)
    }

    /// Starts a container's first process.
    ///
    /// # Errors
    /// [`RuntimeError::Start`] when the command cannot be run: the container has then exited with
    /// code 128.
    pub fn start_container(
        &mut self,
        now: SimTime,
        id: ContainerId,
        cause: CauseId,
    ) -> Result<(), RuntimeError> {
        self.catch_up(now);
        let sandbox = self.sandbox_id_of(id)?;
        // This comes first, because the command may read its own cgroup through a `hostPath`.
        self.update_host_cgroups(Some(id));
        let mut result = Ok(());
        self.with_kernel(now, sandbox, |kernel| result = kernel.start(id, cause));
        result
    }

    /// Sends a signal to a container's first process from outside its namespace.
    ///
    /// # Errors
    /// [`RuntimeError::NotFound`], [`RuntimeError::WrongState`].
    pub fn signal(
        &mut self,
        now: SimTime,
        id: ContainerId,
        signal: Signal,
        cause: CauseId,
    ) -> Result<(), RuntimeError> {
        self.catch_up(now);
        let sandbox = self.sandbox_id_of(id)?;
        let first = self.container(id).and_then(|container| container.init);
        let first = first.ok_or(RuntimeError::WrongState("CONTAINER_EXITED"))?;
        self.with_kernel(now, sandbox, |kernel| {
            kernel.send_signal(first, signal, SignalSender::Runtime, cause)
        });
        Ok(())
    }

    /// Resizes a running container (`UpdateContainerResources`).
    ///
    /// # Errors
    /// [`RuntimeError::NotFound`].
    pub fn update_container(
        &mut self,
        now: SimTime,
        id: ContainerId,
        cgroup: Cgroup,
    ) -> Result<(), RuntimeError> {
        self.catch_up(now);
        // Usage so far is accounted under the old limits.
        self.settle_cpu(now);
        let sandbox = self.sandbox_id_of(id)?;
        self.with_kernel(now, sandbox, |kernel| {
            let Some(container) = kernel.sandbox.containers.get_mut(&id) else { return };
            let config = Arc::make_mut(&mut container.config);
            config.memory_limit = cgroup.memory_limit;
            config.cpu_limit_milli = cgroup.cpu_limit_milli;
            config.cpu_request_milli = cgroup.cpu_request_milli;
            kernel.shared.run_queue.resize(now, container);

            // Described programs take up the new pace in their next step.
            let programs = kernel.sandbox.processes_of(id).filter(|it| it.body.service().is_some());
            for host in programs.map(|it| it.host).collect::<Vec<_>>() {
                kernel.sandbox.make_ready(host);
            }
        });
        self.update_host_cgroups(None);
        Ok(())
    }

    /// Removes a container with its files and log, killing it if it still runs.
    pub fn remove_container(&mut self, now: SimTime, id: ContainerId, cause: CauseId) {
        self.catch_up(now);
        let Ok(sandbox) = self.sandbox_id_of(id) else { return };
        // A record stays, so that its end can still be explained when it is gone.
        if let Some(home) = self.sandboxes.get(&sandbox)
            && let Some(container) = home.containers.get(&id)
        {
            self.terminated.record(home, container);
        }

        self.with_kernel(now, sandbox, |kernel| {
            kernel.exit_container(id, ExitStatus::Signal(Signal::Kill), cause);
            if let Some(container) = kernel.sandbox.containers.remove(&id) {
                container.free_disk(&mut kernel.shared.disk);
            }
        });

        self.containers.remove(&id);
        self.cpu.remove(id);
        self.shared.run_queue.remove(id);
        self.shared.removed_containers.retain(|removed| *removed != id);
    }

    #[must_use]
    pub fn container_status(&self, id: ContainerId) -> Option<ContainerStatus> {
        self.container(id).map(Container::status)
    }

    #[must_use]
    pub fn container(&self, id: ContainerId) -> Option<&Container> {
        self.sandboxes.get(self.containers.get(&id)?)?.containers.get(&id)
    }

    /// All containers, ended ones included.
    pub fn containers(&self) -> impl Iterator<Item = &Container> {
        self.sandboxes.values().flat_map(|sandbox| sandbox.containers.values())
    }

    /// What a container wrote, oldest line first.
    pub fn logs(&self, id: ContainerId) -> impl DoubleEndedIterator<Item = &LogLine> {
        self.container(id).into_iter().flat_map(|container| container.log.lines())
    }

    /// The signals sent to a container's processes, oldest first.
    #[must_use]
    pub fn signal_records(&self, id: ContainerId) -> &[SignalRecord] {
        self.container(id).map_or(&[], |container| &container.signal_records)
    }

    #[must_use]
    pub fn processes(&self, id: SandboxId) -> Vec<ProcessInfo> {
        let Some(sandbox) = self.sandboxes.get(&id) else { return Vec::new() };

        let mut all = Vec::new();
        for process in sandbox.processes.values() {
            // As in `ps`, a parent outside the namespace is 0.
            let parent = process.parent.and_then(|host| sandbox.processes.get(&host));
            let handles =
                Signal::ALL.into_iter().filter(|signal| process.body.handles(*signal).is_some());
            all.push(ProcessInfo {
                pid: process.pid,
                parent: parent.map_or(0, |parent| parent.pid),
                container: process.container,
                command: process.command(),
                is_zombie: matches!(process.state, ProcessState::Zombie(_)),
                since: process.started_at,
                handles: handles.collect(),
            });
        }
        all
    }

    /// The contents of the termination message file; empty if there is none.
    #[must_use]
    pub fn termination_message(&self, id: ContainerId) -> String {
        let Some(container) = self.container(id) else { return String::new() };
        let path = container.config.termination_message_path.as_deref();
        let parts = path::parts("/", path.unwrap_or(DEFAULT_TERMINATION_FILE));
        let Some(Node::File(file)) = container.root.get(&parts) else { return String::new() };

        // The end of a long message is kept, as the kubelet does.
        let start = file.len().saturating_sub(TERMINATION_MESSAGE_MAX as u64);
        String::from_utf8_lossy(&content::part(file, start, TERMINATION_MESSAGE_MAX)).into_owned()
    }

    /// Runs a command in a running container. Completes with [`MachineEventKind::ExecFinished`],
    /// [`MachineEventKind::ExecFailed`] or [`MachineEventKind::ExecTimedOut`].
    pub fn exec(
        &mut self,
        now: SimTime,
        id: ContainerId,
        config: ExecConfig,
        cause: CauseId,
    ) -> ExecId {
        self.catch_up(now);
        let exec = ExecId(self.allocate_id());
        match self.sandbox_id_of(id) {
            Ok(sandbox) => {
                self.execs.insert(exec, sandbox);
                self.with_kernel(now, sandbox, |kernel| kernel.start_exec(exec, id, config, cause));
            }
            Err(error) => {
                let what = MachineEventKind::ExecFailed { exec, error };
                self.shared.events.push(MachineEvent { at: now, cause, what });
            }
        }
        exec
    }

    /// The sandbox of a container. It also fails while the machine is off.
    pub(super) fn sandbox_id_of(&self, id: ContainerId) -> Result<SandboxId, RuntimeError> {
        if !self.is_on {
            return Err(RuntimeError::Down);
        }
        self.containers.get(&id).copied().ok_or_else(|| RuntimeError::NotFound(id.to_string()))
    }
}

/// Entrypoint and arguments: a Pod's `command` replaces both, its `args` only the arguments.
fn command_line(config: &ContainerConfig, image: &Image) -> Vec<String> {
    let spec = &image.spec;
    match (config.command.is_empty(), config.args.is_empty()) {
        (false, _) => [config.command.as_slice(), &config.args].concat(),
        (true, false) => [spec.entrypoint.as_slice(), &config.args].concat(),
        (true, true) => [spec.entrypoint.as_slice(), &spec.cmd].concat(),
    }
}
