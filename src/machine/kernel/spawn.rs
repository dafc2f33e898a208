//! Process creation: command lookup, `fork` and `execve`.

use std::sync::Arc;

use podlab_engine::{CauseId, VecMap};

use super::Kernel;
use super::container::Environment;
use super::cpu::CpuAccount;
use super::descriptor::OpenId;
use super::process::{
    Body, ExitStatus, HostPid, PidNamespace, Process, ProcessState, SignalSet, WaitReason,
};
use crate::cri::{ContainerId, ExecId};
use crate::fs::view::{NodeRef, SETUID};
use crate::fs::{Content, Errno, File, View, path};
use crate::guest::Launch;
use crate::image::Executable;
use crate::image::catalogue::DEFAULT_PATH;
use crate::image::executable::{Flavour, Tool};
use crate::runtime::stand_in::{Lookup, Role};
use crate::security::Syscall;

/// How deep `#!` lines may point at scripts; Linux allows 4.
const INTERPRETERS_MAX: usize = 4;

/// How long a command line and its variables may be together: a quarter of a stack of 8 MiB
/// (execve(2)).
const ARGUMENTS_MAX: usize = 2 << 20;

#[derive(Clone, Debug)]
pub struct ResolvedCommand {
    pub executable: Arc<Executable>,
    /// Its command line; for a script, with the interpreter in front.
    pub argv: Arc<[String]>,
    /// The owner of a setuid file, as whom the command runs.
    pub set_user: Option<u32>,
}

#[derive(Clone, Debug)]
pub struct SpawnConfig {
    /// Its parent; `None` for the first process of a container or an exec.
    pub parent: Option<HostPid>,
    pub namespace: PidNamespace,
    pub container: Option<ContainerId>,
    /// The exec that it is the first process of.
    pub exec: Option<ExecId>,
    pub argv: Arc<[String]>,
    pub env: Environment,
    pub cwd: Arc<str>,
    /// The `chroot` directory.
    pub root: Arc<str>,
    pub user: u32,
    pub umask: u16,
    /// The caller has already counted these references.
    pub descriptors: VecMap<i32, OpenId>,
    pub ignored: SignalSet,
    /// Inherited from the parent.
    pub cpu: CpuAccount,
    pub cause: CauseId,
}

impl Kernel<'_> {
    /// Resolves `argv[0]` by path or `$PATH`, following `#!` lines.
    ///
    /// # Errors
    /// [`Errno::NotFound`], [`Errno::Denied`], [`Errno::IsDirectory`], [`Errno::ExecFormat`].
    pub(crate) fn find_command(
        &mut self,
        container: ContainerId,
        user: u32,
        cwd: &str,
        search_path: Option<&str>,
        argv: &[String],
    ) -> Result<ResolvedCommand, Errno> {
        let mut argv = argv.to_vec();
        for _ in 0..INTERPRETERS_MAX {
            let name = argv.first().ok_or(Errno::NotFound)?;
            let (file, File { content, meta }) =
                self.find_executable(container, user, cwd, search_path, name)?;
            let text = match content {
                Content::Executable(executable) => {
                    let is_setuid =
                        meta.mode & SETUID != 0 && self.honours_setuid(container, &executable);
                    return Ok(ResolvedCommand {
                        executable,
                        argv: argv.into(),
                        set_user: is_setuid.then_some(meta.owner),
                    });
                }
                Content::Bytes(text, _) => {
                    crate::fs::read_hook::tell(&text);
                    text
                }
            };

            // A script: as on Linux, all that follows the interpreter is a single argument.
            let line = text.split(|byte| *byte == b'\n').next().unwrap_or_default();
            let line = String::from_utf8_lossy(line).into_owned();
            // Only blanks and tabs are space here, so a carriage return is part of the last word.
            let blanks = [' ', '\t'];
            let interpreter = line.strip_prefix("#!").map(|rest| rest.trim_matches(blanks));
            let interpreter = interpreter.filter(|it| !it.is_empty()).ok_or(Errno::ExecFormat)?;
            let (program, argument) = interpreter.split_once(blanks).unwrap_or((interpreter, ""));
            let mut next = vec![program.to_owned()];
            if !argument.is_empty() {
                next.push(argument.trim_start_matches(blanks).to_owned());
            }
            next.push(if name.contains('/') { name.clone() } else { file });
            next.extend_from_slice(&argv[1..]);
            argv = next;
        }
        Err(Errno::Loop)
    }

    /// Shells and busybox give the privilege up as soon as they start.
    fn honours_setuid(&self, container: ContainerId, executable: &Executable) -> bool {
        let drops_it = matches!(
            executable,
            Executable::Shell(_) | Executable::Tool(Tool { flavour: Flavour::Busybox, .. })
        );
        let container = self.sandbox.containers.get(&container);
        !drops_it
            && container.is_some_and(|container| !container.config.privileges.no_new_privileges)
    }

    /// Looks `name` up by path or `$PATH`; returns the file's path and content.
    pub(crate) fn find_executable(
        &mut self,
        container: ContainerId,
        user: u32,
        cwd: &str,
        search_path: Option<&str>,
        name: &str,
    ) -> Result<(String, File), Errno> {
        let view = self.view(container, user).ok_or(Errno::NotFound)?;
        view.confinement.check(Syscall::Execve)?;
        if name.contains('/') {
            let file = path::absolute(cwd, name);
            return read_executable(&view, &file).map(|content| (file, content));
        }

        // As in `execvp`, a file that may not be executed is skipped, and reported only if no other
        // is found.
        let mut best = Errno::NotFound;
        for folder in search_path.unwrap_or(DEFAULT_PATH).split(':') {
            let file = path::absolute(cwd, &format!("{folder}/{name}"));
            match read_executable(&view, &file) {
                Ok(content) => return Ok((file, content)),
                Err(Errno::Denied) => best = Errno::Denied,
                Err(_) => {}
            }
        }
        Err(best)
    }

    /// [`Self::execve`] with the process's current environment.
    pub fn execv(&mut self, host: HostPid, argv: &[String]) -> Result<(), Errno> {
        let process = self.sandbox.processes.get(&host).ok_or(Errno::NoProcess)?;
        self.execve(host, argv, Arc::clone(&process.env))
    }

    /// Replaces the program of a process, keeping its PID and descriptors.
    pub fn execve(
        &mut self,
        host: HostPid,
        argv: &[String],
        env: Environment,
    ) -> Result<(), Errno> {
        let command = self.resolve_command(host, argv, &env, Role::Main)?;
        self.load_command(host, command, env);
        Ok(())
    }

    /// `fork` followed by `execve`.
    pub fn spawn_command(
        &mut self,
        parent: HostPid,
        argv: &[String],
        env: Environment,
    ) -> Result<HostPid, Errno> {
        self.spawn_in_role(parent, argv, env, Role::Main)
    }

    pub(crate) fn spawn_in_role(
        &mut self,
        parent: HostPid,
        argv: &[String],
        env: Environment,
        role: Role,
    ) -> Result<HostPid, Errno> {
        // The command is found first, so that a failure leaves no child behind.
        let command = self.resolve_command(parent, argv, &env, role)?;
        let child = self.fork(parent, Body::Running).ok_or(Errno::Again)?;
        self.load_command(child, command, env);
        Ok(child)
    }

    /// The part of `execve` that cannot fail.
    pub(crate) fn load_command(
        &mut self,
        host: HostPid,
        command: ResolvedCommand,
        env: Environment,
    ) {
        let Some(process) = self.sandbox.processes.get(&host) else { return };
        let body = self.new_body(&command, &env, process.pid);

        let process = self.sandbox.processes.get_mut(&host).expect("it was just found");
        process.user = command.set_user.unwrap_or(process.user);
        process.argv = command.argv;
        process.env = env;
        process.body = body;
    }

    fn resolve_command(
        &mut self,
        host: HostPid,
        argv: &[String],
        env: &Environment,
        role: Role,
    ) -> Result<ResolvedCommand, Errno> {
        let process = self.sandbox.processes.get(&host).ok_or(Errno::NoProcess)?;
        let container = process.container.ok_or(Errno::NotFound)?;
        let user = process.user;
        let cwd = Arc::clone(&process.cwd);

        let search_path = env.get("PATH").map(String::as_str);

        // Each string counts with its NUL; an argument also with its pointer.
        let sizes = env.iter().map(|(name, value)| name.len() + value.len() + 2);
        if argv.iter().map(|arg| arg.len() + 9).chain(sizes).sum::<usize>() > ARGUMENTS_MAX {
            return Err(Errno::TooLong);
        }
        let lookup = Lookup { container, user, cwd: &cwd, search_path, argv, cause: process.cause };
        self.next_command(host, &lookup, role)
    }

    /// The path of the executable that `name` resolves to.
    pub fn which(
        &mut self,
        host: HostPid,
        search_path: Option<&str>,
        name: &str,
    ) -> Option<String> {
        let process = self.sandbox.processes.get(&host)?;
        let container = process.container?;
        let user = process.user;
        let cwd = Arc::clone(&process.cwd);
        self.find_executable(container, user, &cwd, search_path, name).ok().map(|(file, _)| file)
    }

    /// Asks the registry for the code of a command.
    #[must_use]
    pub(crate) fn new_body(&self, command: &ResolvedCommand, env: &Environment, pid: u32) -> Body {
        let ResolvedCommand { executable, argv, .. } = command;
        let launch = Launch { executable, argv, env, pid, now: self.now };
        Body::Guest(self.shared.guests.load(&launch))
    }

    /// `fork`: a child with the same descriptors, folder and ignored signals.
    pub fn fork(&mut self, parent: HostPid, body: Body) -> Option<HostPid> {
        if !self.may_fork() {
            return None;
        }

        let process = self.sandbox.processes.get(&parent)?;
        let spawn = SpawnConfig {
            parent: Some(parent),
            namespace: process.namespace,
            container: process.container,
            exec: None,
            argv: Arc::clone(&process.argv),
            env: Arc::clone(&process.env),
            cwd: Arc::clone(&process.cwd),
            root: Arc::clone(&process.root),
            user: process.user,
            umask: process.umask,
            descriptors: process.descriptors.clone(),
            ignored: process.ignored,
            cpu: process.cpu.inherited(),
            cause: process.cause,
        };

        // Parent and child share each open file, with its offset.
        for open in spawn.descriptors.values() {
            self.retain(*open);
        }
        Some(self.spawn(spawn, body))
    }

    /// Reaps all zombie children and returns their statuses.
    pub fn reap_children(&mut self, parent: HostPid) -> Vec<(HostPid, ExitStatus)> {
        let mut ended = Vec::new();
        for process in self.sandbox.processes.values() {
            if process.parent == Some(parent)
                && let ProcessState::Zombie(status) = process.state
            {
                ended.push((process.host, status));
            }
        }

        for (child, _) in &ended {
            self.reap(*child);
        }
        ended
    }

    /// The numbers of a new process: in the machine's namespace, and in `namespace`.
    pub(crate) fn allocate_pids(&mut self, namespace: PidNamespace) -> (HostPid, u32) {
        let host = self.shared.allocate_pid();
        let last = self.sandbox.last_pids.get_or_insert_with(namespace, || 0);
        // With `hostPID`, the PID is the host PID.
        *last = if self.sandbox.config.host_pid { host.0 } else { *last + 1 };
        (host, *last)
    }

    /// Makes a process and lets it run.
    pub fn spawn(&mut self, spawn: SpawnConfig, body: Body) -> HostPid {
        let (host, pid) = self.allocate_pids(spawn.namespace);

        // Without job control, a process stays in the group of its first ancestor.
        let parent = spawn.parent.and_then(|parent| self.sandbox.processes.get(&parent));
        let group = parent.map_or(host, |parent| parent.group);
        let process = Process {
            host,
            group,
            pid,
            parent: spawn.parent,
            namespace: spawn.namespace,
            container: spawn.container,
            exec: spawn.exec,
            argv: spawn.argv,
            env: spawn.env,
            cwd: spawn.cwd,
            root: spawn.root,
            user: spawn.user,
            umask: spawn.umask,
            descriptors: spawn.descriptors,
            ignored: spawn.ignored,
            state: ProcessState::Alive,
            waiting: WaitReason::Time,
            body,
            started_at: self.now,
            cause: spawn.cause,
            timer_generation: 0,
            memory: 0,
            cpu: spawn.cpu,
            self_signals: Vec::new(),
        };

        self.sandbox.processes.insert(host, process);
        self.sandbox.make_ready(host);
        host
    }
}

/// The file, if the user may execute it.
fn read_executable(view: &View<'_>, path: &str) -> Result<File, Errno> {
    match view.find(path)? {
        NodeRef::File(file) if view.has_permission(file.meta, 1) => {
            view.check_profile(path, 'x').map(|()| file.clone())
        }
        NodeRef::File(_) => Err(Errno::Denied),
        NodeRef::Directory(_) => Err(Errno::IsDirectory),
        NodeRef::Link(_) => Err(Errno::NotFound),
    }
}
