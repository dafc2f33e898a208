//! A guest's access to its process and container: command line, files, log and ports.

use std::sync::Arc;

use jiff::Timestamp;
use podlab_engine::{CauseId, SimTime};
use podlab_model::limits::FILE_BYTES;
use podlab_model::time::EPOCH_UNIX_SECONDS;

use super::Output;
use crate::cri::MachineEventKind;
use crate::fs::{Errno, File, Node, View, content, path};
use crate::kernel::Kernel;
use crate::kernel::container::Environment;
use crate::kernel::limits::loses_bytes;
use crate::kernel::process::{HostPid, Process};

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

    /// `None` once the process has been killed and reaped, which can happen during its own step.
    fn process(&self) -> Option<&Process> {
        self.kernel.sandbox.processes.get(&self.host)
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
        self.process().map_or_else(Arc::default, |process| Arc::clone(&process.argv))
    }

    pub fn env(&self) -> Environment {
        self.process().map_or_else(Arc::default, |process| Arc::clone(&process.env))
    }

    /// Whether `dir` itself is a mount point.
    pub fn is_mounted(&self, dir: &str) -> bool {
        self.kernel.container_of(self.host).is_some_and(|container| {
            container.config.mounts.iter().any(|mount| mount.path.trim_end_matches('/') == dir)
        })
    }

    pub fn cwd(&self) -> Arc<str> {
        self.kernel.cwd_of(self.host)
    }

    /// The PID in the container's namespace.
    pub fn pid(&self) -> u32 {
        self.process().map_or(1, |process| process.pid)
    }

    /// Consumes a PID for a notional child process that finishes within this step.
    pub fn allocate_child_pid(&mut self) -> u32 {
        let Some(namespace) = self.process().map(|process| process.namespace) else { return 0 };
        let (_, pid) = self.kernel.allocate_pids(namespace);
        pid
    }

    /// Writes a line to standard output at once. If it cannot be written, it is lost.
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
        if let Some(process) = self.process()
            && let Some(container) = process.container
        {
            self.kernel.emit(
                process.cause,
                MachineEventKind::NotModelled { container, note: note.into() },
            );
        }
    }

    /// Opens a UDP port. If another process has it, that one keeps it.
    pub fn listen_udp(&mut self, port: u16) {
        self.kernel.sandbox.udp_listeners.get_or_insert_with(port, || self.host);
    }

    pub fn listen(&mut self, port: u16) -> Result<(), Errno> {
        self.kernel.listen(self.host, port)
    }

    /// Listens on just these ports; `true` is for loopback only. The error names the port that is
    /// taken.
    pub fn set_listeners(&mut self, wanted: &[(u16, bool)]) -> Result<(), (u16, Errno)> {
        for open in self.kernel.sandbox.ports_of(self.host) {
            if wanted.iter().all(|(port, _)| *port != open) {
                self.kernel.stop_listening(open, CauseId::NONE);
            }
        }

        for &(port, _) in wanted {
            self.listen(port).map_err(|error| (port, error))?;

            // A port may be listed more than once. One listener for all addresses opens it to all.
            let loopback_ports = &mut self.kernel.sandbox.loopback_ports;
            loopback_ports.retain(|other| *other != port);
            if !wanted.contains(&(port, false)) {
                loopback_ports.push(port);
            }
        }
        Ok(())
    }

    /// The files as the process sees them, with its user and umask.
    pub fn view(&mut self) -> Result<View<'_>, Errno> {
        let process = self.process().ok_or(Errno::NoProcess)?;
        let container = process.container.ok_or(Errno::NotFound)?;
        let user = process.user;
        let umask = process.umask;
        self.kernel.view(container, user).map(|view| View { umask, ..view }).ok_or(Errno::NotFound)
    }

    /// Resolves `file` against the working directory.
    pub fn absolute_path(&self, file: &str) -> String {
        path::absolute(&self.cwd(), file)
    }

    /// All bytes of a file. If it is too large for podlab, the process is told so on its standard
    /// error, and the error is [`Errno::TooLong`].
    pub fn read(&mut self, file: &str) -> Result<Arc<Vec<u8>>, Errno> {
        let path = self.absolute_path(file);
        let bytes = content::whole(file, content::open(&self.view()?, &path)?);
        bytes.map_err(|refusal| {
            self.kernel.explain_limit(&refusal.to_string());
            Errno::TooLong
        })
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

        // The scratch file proves that the folder is writable, and gives the owner and mode.
        view.truncate(&scratch)?;
        let Node::File(File { meta, .. }) = view.remove(&scratch)? else {
            return Err(Errno::IsDirectory);
        };
        view.put_node(&file, Node::File(File { meta, ..File::new(bytes, meta.mode) }))
    }

    pub fn append(&mut self, file: &str, bytes: &[u8]) -> Result<(), Errno> {
        let file = self.absolute_path(file);
        let end = self.view()?.write(&file, None, bytes)?;

        // A server that appends to its log hears of it only once.
        if end.saturating_sub(bytes.len() as u64) <= FILE_BYTES && loses_bytes(bytes, end) {
            self.kernel.explain_unstored(&file);
        }
        Ok(())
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

    /// Succeeds too if something is there already.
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

/// RFC 3339 with nanoseconds, as container runtimes write the time of a line of a log.
pub fn format_instant(at: SimTime) -> String {
    let seconds = format_time(unix_millis(at), "%Y-%m-%dT%H:%M:%S");
    format!("{seconds}.{:06}000Z", at.as_micros() % 1_000_000)
}

/// Writes a line to one of the process's descriptors.
pub fn write_line(host: HostPid, descriptor: i32, line: &str, kernel: &mut Kernel<'_>) {
    let process = kernel.sandbox.processes.get(&host);
    if let Some(&open) = process.and_then(|process| process.descriptors.get(&descriptor)) {
        // A program that cannot write its log goes on without it.
        let _unwritten = kernel.write(open, format!("{line}\n").as_bytes());
    }
}
