//! Starts the main process of a container or an exec, and sets up its standard streams.

use std::sync::Arc;

use crate::cri::{
    ContainerId, ContainerState, ExecConfig, ExecId, Exit, ExitReason, LogStream, MachineEventKind,
    RuntimeError,
};
use crate::fs::{Directory, Errno, Node, path};
use crate::image::spec::{EndSpec, LogSpec, ProgramSpec, Template};
use crate::image::{Executable, stand_in};
use crate::kernel::container::Container;
use crate::kernel::cpu::CpuAccount;
use crate::kernel::descriptor::{OpenId, OpenKind};
use crate::kernel::exec::{Session, SessionIo, StdinSink};
use crate::kernel::process::{PidNamespace, SignalSet};
use crate::kernel::spawn::{ResolvedCommand, SpawnConfig};
use crate::kernel::terminal::TerminalOwner;
use crate::kernel::{Kernel, Timer, UMASK};
use podlab_engine::{CauseId, VecMap};

/// The architecture of every machine; the kubelet reports it as `kubernetes.io/arch`.
const ARCHITECTURE: &str = "amd64";

/// Stands in for a binary of another architecture or a script without `#!`: runc prints the error
/// and exits with 255.
fn exec_format_error_command(argv: Arc<[String]>) -> ResolvedCommand {
    let named = argv.first().map_or("", String::as_str);
    let text = format!("exec {named}: exec format error");
    let log = vec![LogSpec { text, stderr: true, ..LogSpec::default() }];
    let ends = Some(EndSpec {
        after: Template("0s".into()),
        exit: Template("255".into()),
        log: Vec::new(),
    });
    let program = ProgramSpec { log, ends, ..ProgramSpec::default() };
    ResolvedCommand {
        executable: Arc::new(Executable::Program(Arc::new(program))),
        argv,
        set_user: None,
    }
}

/// runc's message for a command that cannot be run.
fn start_error_message(command: &str, error: Errno) -> String {
    match error {
        Errno::NotFound if command.contains('/') => {
            format!("exec: \"{command}\": stat {command}: no such file or directory")
        }
        Errno::NotFound => format!("exec: \"{command}\": executable file not found in $PATH"),
        Errno::IsDirectory => format!("exec: \"{command}\": is a directory"),
        error => format!("exec: \"{command}\": {}", error.to_string().to_lowercase()),
    }
}

impl Kernel<'_> {
    /// Starts the first process of a container.
    pub(super) fn start(&mut self, id: ContainerId, cause: CauseId) -> Result<(), RuntimeError> {
        let Some(container) = self.sandbox.containers.get(&id) else {
            return Err(RuntimeError::NotFound(id.to_string()));
        };
        if container.state != ContainerState::Created {
            return Err(RuntimeError::WrongState("CONTAINER_EXITED"));
        }

        let is_wrong_arch =
            container.image.spec.architecture.as_deref().is_some_and(|built| built != ARCHITECTURE);
        let argv = Arc::clone(&container.argv);
        let env = Arc::clone(&container.env);
        let user = container.user();
        let cwd = working_dir(container);

        if let Some(container) = self.sandbox.containers.get_mut(&id) {
            // runc creates the working directory (`prepareRootfs` in
            // `libcontainer/rootfs_linux.go`).
            let parts = path::parts("/", &cwd);
            if !parts.is_empty() && container.root.get(&parts).is_none() {
                let folder = Node::Directory(Directory::default());
                container.root.put(&parts, folder).map(drop).unwrap_or_default();
            }
        }

        let search = env.get("PATH").map(String::as_str);
        let found = self.find_command(id, user, &cwd, search, &argv);
        let command = match self.stand_in_command(id, found.is_ok(), cause).map_or(found, Ok) {
            Ok(command) if is_wrong_arch => exec_format_error_command(command.argv),
            Err(Errno::ExecFormat) => exec_format_error_command(argv),
            Ok(command) => command,
            Err(error) => return Err(self.fail_start(id, &argv[0], error, cause)),
        };

        let namespace = self.namespace_of(id);
        let (stdin_sink, descriptors) = self.container_descriptors(id);
        // The first process of a container is PID 1 unless the Pod shares its namespace.
        let body = self.new_body(&command, &env, self.next_pid(namespace));
        let ignored = SignalSet::default();
        let spawn = SpawnConfig {
            parent: None,
            namespace,
            container: Some(id),
            exec: None,
            argv: command.argv,
            env,
            cwd,
            root: Arc::default(),
            user: command.set_user.unwrap_or(user),
            umask: UMASK,
            descriptors,
            ignored,
            cpu: CpuAccount::default(),
            cause,
        };
        let first = self.spawn(spawn, body);

        let now = self.now;
        if let Some(container) = self.sandbox.containers.get_mut(&id) {
            container.init = Some(first);
            container.stdin_sink = stdin_sink;
            container.state = ContainerState::Running;
            container.started_at = Some(now);
        }
        self.emit(cause, MachineEventKind::ContainerStarted { container: id });
        Ok(())
    }

    /// What runs in a container of an unknown image. A command that somebody types into, such as a
    /// shell, runs as it is, and so does one that the catalogue describes.
    fn stand_in_command(
        &mut self,
        id: ContainerId,
        has_command: bool,
        cause: CauseId,
    ) -> Option<ResolvedCommand> {
        let Container { config, argv, image, .. } = self.sandbox.containers.get(&id)?;
        let mut expected = config
            .stand_in
            .clone()
            .filter(|_| !(has_command && (config.stdin || image.spec.stand_in)))?;
        // A sidecar is often probed on its neighbour's port.
        expected.ports.retain(|port| !self.sandbox.listeners.contains_key(port));
        let program = Executable::Program(Arc::new(stand_in::program(&config.image, &expected)));
        let command = ResolvedCommand {
            executable: Arc::new(program),
            argv: Arc::clone(argv),
            set_user: None,
        };
        let note = stand_in::note(&config.image, &expected).into();
        self.emit(cause, MachineEventKind::NotModelled { container: id, note });
        Some(command)
    }

    fn fail_start(
        &mut self,
        id: ContainerId,
        command: &str,
        error: Errno,
        cause: CauseId,
    ) -> RuntimeError {
        let failure = RuntimeError::Start(start_error_message(command, error));
        let now = self.now;
        let reason = ExitReason::StartError;
        let exit = Exit {
            code: 128,
            signal: None,
            reason,
            message: failure.to_string().into(),
            at: now,
            cause,
        };
        if let Some(container) = self.sandbox.containers.get_mut(&id) {
            container.mark_exited(exit);
        }
        failure
    }

    fn next_pid(&self, namespace: PidNamespace) -> u32 {
        if self.sandbox.config.host_pid {
            return self.shared.next_host_pid();
        }
        self.sandbox.last_pids.get(&namespace).copied().unwrap_or(0) + 1
    }

    fn standard_descriptors(&mut self, kinds: [OpenKind; 3]) -> VecMap<i32, OpenId> {
        (0..).zip(kinds).map(|(number, kind)| (number, self.open_kind(kind))).collect()
    }

    fn namespace_of(&self, id: ContainerId) -> PidNamespace {
        if self.sandbox.config.share_processes || self.sandbox.config.host_pid {
            return PidNamespace::Pod;
        }
        let target = self.sandbox.containers.get(&id).and_then(|container| container.config.target);
        PidNamespace::Container(target.unwrap_or(id))
    }

    /// The standard streams of a container's first process.
    fn container_descriptors(
        &mut self,
        id: ContainerId,
    ) -> (Option<StdinSink>, VecMap<i32, OpenId>) {
        let config = self
            .sandbox
            .containers
            .get(&id)
            .map(|container| Arc::clone(&container.config))
            .unwrap_or_default();
        if config.tty {
            let terminal = self.new_terminal(TerminalOwner::Container(id));
            let kinds = [0; 3].map(|_| OpenKind::Terminal(terminal));
            return (Some(StdinSink::Terminal(terminal)), self.standard_descriptors(kinds));
        }
        let outputs = [OpenKind::Log(id, LogStream::Stdout), OpenKind::Log(id, LogStream::Stderr)];
        let (stdin_sink, input) =
            if config.stdin { self.stdin_pipe() } else { (None, self.open_kind(OpenKind::Null)) };
        (stdin_sink, self.with_outputs(input, outputs))
    }

    /// The standard streams of an exec's first process.
    fn exec_descriptors(
        &mut self,
        exec: ExecId,
        config: &ExecConfig,
    ) -> (SessionIo, VecMap<i32, OpenId>) {
        let outputs = [
            OpenKind::Capture(exec, LogStream::Stdout),
            OpenKind::Capture(exec, LogStream::Stderr),
        ];

        match config.live {
            None => {
                let input = self.open_kind(OpenKind::Text(config.stdin.as_slice().into(), 0));
                (SessionIo::Buffered, self.with_outputs(input, outputs))
            }
            Some(live) if live.tty => {
                let terminal = self.new_terminal(TerminalOwner::Exec(exec));
                let kinds = [0; 3].map(|_| OpenKind::Terminal(terminal));
                (
                    SessionIo::Streaming(Some(StdinSink::Terminal(terminal))),
                    self.standard_descriptors(kinds),
                )
            }
            Some(live) if live.stdin => {
                let (stdin_sink, input) = self.stdin_pipe();
                (SessionIo::Streaming(stdin_sink), self.with_outputs(input, outputs))
            }
            Some(_) => {
                let input = self.open_kind(OpenKind::Null);
                (SessionIo::Streaming(None), self.with_outputs(input, outputs))
            }
        }
    }

    fn stdin_pipe(&mut self) -> (Option<StdinSink>, OpenId) {
        let (reading, writing) = self.pipe();
        (Some(StdinSink::Pipe(writing)), reading)
    }

    fn with_outputs(&mut self, input: OpenId, outputs: [OpenKind; 2]) -> VecMap<i32, OpenId> {
        let [out, err] = outputs.map(|kind| self.open_kind(kind));
        VecMap::from([(0, input), (1, out), (2, err)])
    }

    /// Starts the first process of an exec.
    pub(super) fn start_exec(
        &mut self,
        exec: ExecId,
        id: ContainerId,
        config: ExecConfig,
        cause: CauseId,
    ) {
        let ready = self.sandbox.containers.get(&id).filter(|container| container.init.is_some());
        let Some(container) = ready else {
            let error = RuntimeError::WrongState("CONTAINER_EXITED");
            return self.emit(cause, MachineEventKind::ExecFailed { exec, error });
        };

        let env = Arc::clone(&container.env);
        let user = container.user();
        let cwd = working_dir(container);
        let search = env.get("PATH").map(String::as_str);

        // A stand-in lacks the commands of the real image's probes, so they are made to pass.
        let is_expected =
            container.config.stand_in.as_ref().is_some_and(|it| it.commands.contains(&config.argv));
        let config = if is_expected {
            ExecConfig { argv: vec!["/bin/true".into()], ..config }
        } else {
            config
        };

        let command = match self.find_command(id, user, &cwd, search, &config.argv) {
            Ok(command) => command,
            Err(Errno::ExecFormat) => exec_format_error_command(config.argv.as_slice().into()),
            Err(error) => {
                let reason =
                    start_error_message(config.argv.first().map_or("", String::as_str), error);
                let error = RuntimeError::Exec { exec: exec.to_string(), reason };
                return self.emit(cause, MachineEventKind::ExecFailed { exec, error });
            }
        };

        let deadline = config.timeout.map(|timeout| self.now + timeout);
        let (io, descriptors) = self.exec_descriptors(exec, &config);
        self.sandbox.execs.insert(exec, Session::new(id, deadline, io, cause));
        if let Some(at) = deadline {
            self.shared.schedule(at, Timer::ExecTimeout(self.sandbox.id, exec));
        }

        let namespace = self.namespace_of(id);
        let body = self.new_body(&command, &env, self.next_pid(namespace));
        let ignored = SignalSet::default();
        let spawn = SpawnConfig {
            parent: None,
            namespace,
            container: Some(id),
            exec: Some(exec),
            argv: command.argv,
            env,
            cwd,
            root: Arc::default(),
            user: command.set_user.unwrap_or(user),
            umask: UMASK,
            descriptors,
            ignored,
            cpu: CpuAccount::default(),
            cause,
        };
        self.spawn(spawn, body);
    }
}

fn working_dir(container: &Container) -> Arc<str> {
    let image = container.image.spec.working_dir.as_str();
    let folder = container.config.working_dir.as_deref().unwrap_or(image);
    if folder.is_empty() { "/".into() } else { folder.into() }
}
