//! A guest's access to its process and container: command line, files, log and ports.

use std::sync::Arc;

use jiff::Timestamp;

use super::Output;
use crate::cri::MachineEventKind;
use crate::fs::{Errno, File, Node, View, path};
use crate::kernel::Kernel;
use crate::kernel::container::Environment;
use crate::kernel::process::HostPid;
use podlab_engine::SimTime;
use podlab_model::time::EPOCH_UNIX_SECONDS;

/// The guest's process and kernel, borrowed for one step.
#[derive(Debug)]
pub struct GuestContext<'k, 'm> {
    pub host: HostPid,
    pub kernel: &'k mut Kernel<'m>,
    /// What a [`Command`](super::Command) prints. Its runner writes it after the step, and waits
    /// while a pipe is full. Other guests use [`Self::println`].
    pub out: Output,
}

impl<'k, 'm> GuestContext<'k, 'm> {
    pub fn new(host: HostPid, kernel: &'k mut Kernel<'m>) -> Self {
        Self { host, kernel, out: Output::default() }
    }

    /// Borrows the parts one by one.
    pub fn split(&mut self) -> (HostPid, &mut Kernel<'m>, &mut Output) {
        (self.host, self.kernel, &mut self.out)
    }

    pub fn now(&self) -> SimTime {
        self.kernel.now
    }

    pub fn started_at(&self) -> SimTime {
        self.kernel.process_start_time(self.host)
    }

    /// Wall-clock time.
    pub fn unix_millis(&self) -> i64 {
        unix_millis(self.kernel.now)
    }

    pub fn argv(&self) -> Arc<[String]> {
        self.kernel
            .sandbox
            .processes
            .get(&self.host)
            .map_or_else(|| [].into(), |process| Arc::clone(&process.argv))
    }

    pub fn env(&self) -> Environment {
        self.kernel
            .sandbox
            .processes
            .get(&self.host)
            .map(|process| Arc::clone(&process.env))
            .unwrap_or_default()
    }

    /// Whether `dir` itself is a mount point.
    pub fn is_mounted(&self, dir: &str) -> bool {
        let container =
            self.kernel.sandbox.processes.get(&self.host).and_then(|process| process.container);
        let container = container.and_then(|id| self.kernel.sandbox.containers.get(&id));
        container.is_some_and(|container| {
            container.config.mounts.iter().any(|mount| mount.path.trim_end_matches('/') == dir)
        })
    }

    pub fn cwd(&self) -> Arc<str> {
        self.kernel
            .sandbox
            .processes
            .get(&self.host)
            .map_or_else(|| "/".into(), |process| Arc::clone(&process.cwd))
    }

    /// The PID in the container's namespace.
    pub fn pid(&self) -> u32 {
        self.kernel.sandbox.processes.get(&self.host).map_or(1, |process| process.pid)
    }

    /// Consumes a PID for a notional child process that finishes within this step.
    pub fn allocate_child_pid(&mut self) -> u32 {
        let Some(namespace) =
            self.kernel.sandbox.processes.get(&self.host).map(|process| process.namespace)
        else {
            return 0;
        };
        let host = self.kernel.shared.allocate_pid();
        let last = self.kernel.sandbox.last_pids.get_or_insert_with(namespace, || 0);
        *last = if self.kernel.sandbox.config.host_pid { host.0 } else { *last + 1 };
        *last
    }

    pub fn println(&mut self, line: &str) {
        write_line(self.host, 1, line, self.kernel);
    }

    pub fn eprintln(&mut self, line: &str) {
        write_line(self.host, 2, line, self.kernel);
    }

    pub fn hostname(&self) -> &str {
        &self.kernel.sandbox.config.hostname
    }

    /// Tells the user, in an Event, of something that podlab leaves out.
    pub fn note_not_modelled(&mut self, note: &str) {
        if let Some(process) = self.kernel.sandbox.processes.get(&self.host)
            && let Some(container) = process.container
        {
            self.kernel.emit(
                process.cause,
                MachineEventKind::NotModelled { container, note: note.into() },
            );
        }
    }

    pub fn listen_udp(&mut self, port: u16) {
        self.kernel.sandbox.udp_listeners.get_or_insert_with(port, || self.host);
    }

    pub fn listen(&mut self, port: u16) -> Result<(), Errno> {
        self.kernel.listen(self.host, port)
    }

    /// Listens on just these ports; `true` is for loopback only. The error names the port that is
    /// taken.
    pub fn set_listeners(&mut self, wanted: &[(u16, bool)]) -> Result<(), (u16, Errno)> {
        let own = self
            .kernel
            .sandbox
            .listeners
            .iter()
            .filter(|(_, owner)| **owner == self.host)
            .map(|(port, _)| *port);
        for stale in
            own.filter(|port| wanted.iter().all(|(other, _)| other != port)).collect::<Vec<_>>()
        {
            self.kernel.stop_listening(stale, podlab_engine::CauseId::NONE);
        }
        for &(port, _) in wanted {
            self.listen(port).map_err(|error| (port, error))?;
            self.kernel.sandbox.loopback_ports.retain(|other| *other != port);
            self.kernel
                .sandbox
                .loopback_ports
                .extend((!wanted.contains(&(port, false))).then_some(port));
        }
        Ok(())
    }

    pub fn view(&mut self) -> Result<View<'_>, Errno> {
        let process = self.kernel.sandbox.processes.get(&self.host).ok_or(Errno::NoProcess)?;
        let container = process.container.ok_or(Errno::NotFound)?;
        let user = process.user;
        let umask = process.umask;
        self.kernel.view(container, user).map(|view| View { umask, ..view }).ok_or(Errno::NotFound)
    }

    /// Resolves `file` against the working directory.
    pub fn absolute_path(&self, file: &str) -> String {
        path::absolute(&self.cwd(), file)
    }

    pub fn read(&mut self, file: &str) -> Result<Arc<Vec<u8>>, Errno> {
        let file = self.absolute_path(file);
        self.view()?.read(&file)
    }

    /// Without a byte order mark.
    pub fn read_text(&mut self, file: &str) -> Result<String, Errno> {
        Ok(String::from_utf8_lossy(&self.read(file)?).trim_start_matches('\u{feff}').to_owned())
    }

    /// Replaces a file atomically, as if by writing `scratch` and renaming it.
    pub fn replace_file(&mut self, file: &str, scratch: &str, bytes: Vec<u8>) -> Result<(), Errno> {
        let file = self.absolute_path(file);
        let scratch = self.absolute_path(scratch);
        let mut view = self.view()?;
        view.truncate(&scratch)?;
        let node = view.remove(&scratch)?;
        let meta = match node {
            Node::File(File { meta, .. }) => meta,
            _ => return Err(Errno::IsDirectory),
        };
        view.put_node(&file, Node::File(File { meta, ..File::new(bytes, meta.mode) }))
    }

    pub fn append(&mut self, file: &str, bytes: &[u8]) -> Result<(), Errno> {
        let file = self.absolute_path(file);
        self.view()?.write(&file, None, bytes).map(|_| ())
    }

    /// The entry names of a directory.
    pub fn list(&mut self, dir: &str) -> Result<Vec<Arc<str>>, Errno> {
        let dir = self.absolute_path(dir);
        self.view()?.list(&dir)
    }

    /// Creates a zero-filled file of the given size.
    pub fn allocate_file(&mut self, file: &str, bytes: u64) -> Result<(), Errno> {
        let file = self.absolute_path(file);
        let mut view = self.view()?;
        view.truncate(&file)?;
        match view.write_zeros(&file, bytes)? {
            written if written == bytes => Ok(()),
            _ => Err(Errno::NoSpace),
        }
    }

    /// Removes a file if it exists.
    pub fn remove(&mut self, file: &str) {
        let file = self.absolute_path(file);
        if let Ok(mut view) = self.view() {
            let _missing = view.remove(&file);
        }
    }

    pub fn make_directory(&mut self, dir: &str, mode: u16) -> Result<(), Errno> {
        let dir = self.absolute_path(dir);
        match self.view()?.make_directory(&dir, mode) {
            Err(Errno::Exists) => Ok(()),
            other => other,
        }
    }
}

/// Converts simulation time to wall-clock time.
pub fn unix_millis(now: SimTime) -> i64 {
    EPOCH_UNIX_SECONDS * 1_000 + i64::try_from(now.as_micros() / 1_000).unwrap_or(0)
}

/// Formats Unix milliseconds in UTC with a `strftime` format.
pub fn format_time(millis: i64, format: &str) -> String {
    let time = Timestamp::from_millisecond(millis).unwrap_or_default();
    time.strftime(format).to_string()
}

/// Writes a line to one of the process's descriptors.
pub fn write_line(host: HostPid, descriptor: i32, line: &str, kernel: &mut Kernel<'_>) {
    let open = kernel
        .sandbox
        .processes
        .get(&host)
        .and_then(|process| process.descriptors.get(&descriptor))
        .copied();
    if let Some(open) = open {
        // A program that cannot write its log goes on without it.
        let _unwritten = kernel.write(open, format!("{line}\n").as_bytes());
    }
}
