//! The open file table, pipes, and the `open`, `read` and `write` calls.

use std::sync::Arc;

use super::Kernel;
use super::limits::loses_bytes;
pub use super::pipe::Pipe;
use super::process::{HostPid, WaitReason};
use crate::cri::{ContainerId, ExecId, LogStream};
use crate::fs::view::NodeRef;
use crate::fs::{Errno, View, content, device};
use podlab_model::limits::FILE_BYTES;

/// The kernel's parameters, which root on the machine itself may write.
const PARAMETERS: &str = "/proc/sys/";

/// How much one read takes at most.
const READ_MAX: usize = 65_536;

/// An entry of the table of open files.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct OpenId(pub u64);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct PipeId(pub u64);

/// An open file and how many descriptors point at it.
#[derive(Clone, Debug)]
pub struct OpenFile {
    pub kind: OpenKind,
    references: u32,
    /// Whether its writer has been told that the file does not store all that it is given.
    has_lost_bytes: bool,
}

#[derive(Clone, Debug)]
pub enum OpenKind {
    /// `/dev/null`
    Null,
    /// `/dev/zero`
    Zero,
    /// `/dev/urandom`, with the state of its generator.
    Random(u64),
    /// The log of a container.
    Log(ContainerId, LogStream),
    /// The output of an exec.
    Capture(ExecId, LogStream),
    /// Fixed input and the read offset: a here-document, the stdin of an exec.
    Text(Arc<[u8]>, usize),
    /// The reading end of a pipe.
    PipeRead(PipeId),
    /// The writing end of a pipe.
    PipeWrite(PipeId),
    /// A terminal, both ways.
    Terminal(PipeId),
    File(FileHandle),
}

#[derive(Clone, Debug)]
pub struct FileHandle {
    /// The container of the process that opened it.
    pub container: ContainerId,
    pub user: u32,
    /// Its absolute path. A file that is replaced while it is open is followed by its name, unlike
    /// on Linux.
    pub path: Arc<str>,
    /// Where the next byte is read or written.
    pub offset: u64,
    /// Writes go to the end.
    pub is_append: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OpenMode {
    /// `<`
    Read,
    /// `>`
    Write,
    /// `>` after `set -C`: fails if the file exists.
    NoClobber,
    /// `>>`
    Append,
    /// `<>`
    ReadWrite,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReadOutcome {
    Bytes(Vec<u8>),
    Eof,
    /// Endless zeros (`/dev/zero`).
    Zeros,
    /// Retry when this pipe changes.
    WouldBlock(PipeId),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriteOutcome {
    /// The number of bytes written.
    Bytes(usize),
    /// Retry when this pipe changes.
    WouldBlock(PipeId),
}

impl Kernel<'_> {
    /// Puts something into the table of open files, with one reference.
    pub fn open_kind(&mut self, kind: OpenKind) -> OpenId {
        match kind {
            OpenKind::PipeRead(pipe) => {
                self.sandbox.pipes.get_or_insert_with(pipe, Default::default).readers += 1
            }
            OpenKind::PipeWrite(pipe) => {
                self.sandbox.pipes.get_or_insert_with(pipe, Default::default).writers += 1
            }
            _ => {}
        }

        let id = OpenId(self.shared.allocate_id());
        self.sandbox.open.insert(id, OpenFile { kind, references: 1, has_lost_bytes: false });
        id
    }

    /// A new pipe: its reading and its writing end.
    pub fn pipe(&mut self) -> (OpenId, OpenId) {
        let pipe = PipeId(self.shared.allocate_id());
        (self.open_kind(OpenKind::PipeRead(pipe)), self.open_kind(OpenKind::PipeWrite(pipe)))
    }

    /// Increments the reference count.
    pub fn retain(&mut self, id: OpenId) {
        if let Some(open) = self.sandbox.open.get_mut(&id) {
            open.references += 1;
        }
    }

    /// Decrements the reference count, and closes the file at zero.
    pub fn release(&mut self, id: OpenId) {
        let Some(open) = self.sandbox.open.get_mut(&id) else { return };
        open.references -= 1;
        if open.references > 0 {
            return;
        }

        // Only the ends of a pipe have anything to do when they are closed.
        let Some(open) = self.sandbox.open.remove(&id) else { return };
        let (OpenKind::PipeRead(pipe) | OpenKind::PipeWrite(pipe)) = open.kind else { return };
        if let Some(ends) = self.sandbox.pipes.get_mut(&pipe) {
            match open.kind {
                OpenKind::PipeRead(_) => ends.readers -= 1,
                _ => ends.writers -= 1,
            }
            if ends.readers == 0 && ends.writers == 0 {
                self.sandbox.pipes.remove(&pipe);
            }
        }

        // A reader may now see the end of the file, and a writer a broken pipe.
        self.wake_pipe(pipe);
    }

    /// Wakes all processes blocked on `pipe`.
    pub(super) fn wake_pipe(&mut self, pipe: PipeId) {
        let mut waiting = Vec::new();
        for process in self.sandbox.processes.values() {
            if process.waiting == WaitReason::Pipe(pipe) {
                waiting.push(process.host);
            }
        }
        for process in waiting {
            self.sandbox.make_ready(process);
        }
    }

    /// Opens `path` (absolute) for a process of `container`.
    pub fn open_path(
        &mut self,
        opener: HostPid,
        path: &str,
        mode: OpenMode,
    ) -> Result<OpenId, Errno> {
        let process = self.sandbox.processes.get(&opener).ok_or(Errno::NoProcess)?;
        let container = process.container.ok_or(Errno::NotFound)?;
        let user = process.user;
        let umask = process.umask;

        // Devices and generated files come first, because no tree holds their content.
        match path {
            "/dev/null" => return Ok(self.open_kind(OpenKind::Null)),
            "/dev/zero" => return Ok(self.open_kind(OpenKind::Zero)),
            "/dev/random" | "/dev/urandom" => {
                let seed = self.shared.allocate_id();
                return Ok(self.open_kind(OpenKind::Random(seed)));
            }
            "/dev/tty" => {
                let terminal = self.controlling_terminal(opener).ok_or(Errno::NoDevice)?;
                return Ok(self.open_kind(OpenKind::Terminal(terminal)));
            }
            "/dev/stdin" => return self.dup_from(opener, 0),
            "/dev/stdout" => return self.dup_from(opener, 1),
            "/dev/stderr" => return self.dup_from(opener, 2),
            _ => {}
        }
        if let Some(descriptor) =
            path.strip_prefix("/dev/fd/").and_then(|number| number.parse().ok())
        {
            return self.dup_from(opener, descriptor);
        }
        if let Some((target, descriptor)) = self.proc_descriptor(opener, path) {
            return self.dup_from(target, descriptor);
        }
        if let Some(text) = self.pseudo_file(opener, path) {
            return if mode == OpenMode::Read {
                Ok(self.open_kind(OpenKind::Text(text.into_bytes().into(), 0)))
            } else if path.starts_with(PARAMETERS) && self.sandbox.is_login() && user == 0 {
                let path = path.into();
                let handle = FileHandle { container, user, path, offset: 0, is_append: false };
                Ok(self.open_kind(OpenKind::File(handle)))
            } else {
                Err(Errno::ReadOnly)
            };
        }

        let (container, path) = self.proc_root(opener, path)?.unwrap_or((container, path));
        let mut view = self.view(container, user).ok_or(Errno::NotFound)?;
        view.umask = umask;
        if let Err(error) = apply_open_mode(&mut view, path, mode) {
            return Err(self.explained(error));
        }

        // The handle keeps the whole path, because a process with another root may inherit it.
        let path =
            if self.root.is_empty() { path.into() } else { format!("{}{path}", self.root).into() };
        let handle =
            FileHandle { container, user, path, offset: 0, is_append: mode == OpenMode::Append };
        Ok(self.open_kind(OpenKind::File(handle)))
    }

    /// `/proc/<pid>/fd/<n>`: a descriptor of another process, which is how hooks write into the
    /// container's log.
    fn proc_descriptor(&self, opener: HostPid, path: &str) -> Option<(HostPid, i32)> {
        let (pid, descriptor) = path.strip_prefix("/proc/")?.split_once("/fd/")?;
        let descriptor = descriptor.parse().ok()?;
        if pid == "self" {
            return Some((opener, descriptor));
        }
        let namespace = self.sandbox.processes.get(&opener)?.namespace;
        Some((self.sandbox.find(namespace, pid.parse().ok()?)?.host, descriptor))
    }

    fn dup_from(&mut self, owner: HostPid, descriptor: i32) -> Result<OpenId, Errno> {
        let process = self.sandbox.processes.get(&owner).ok_or(Errno::NotFound)?;
        let id = *process.descriptors.get(&descriptor).ok_or(Errno::NotFound)?;
        self.retain(id);
        Ok(id)
    }

    /// Reads up to `limit` bytes.
    pub fn read(&mut self, id: OpenId, limit: usize) -> Result<ReadOutcome, Errno> {
        // The bound keeps a reader of an endless or huge file from taking it in one piece.
        let limit = limit.min(READ_MAX);
        let open = self.sandbox.open.get_mut(&id).ok_or(Errno::BadDescriptor)?;
        match &mut open.kind {
            OpenKind::Null => Ok(ReadOutcome::Eof),
            OpenKind::Zero => Ok(ReadOutcome::Zeros),
            OpenKind::Random(state) => Ok(ReadOutcome::Bytes(device::random_bytes(state, limit))),
            OpenKind::Log(..) | OpenKind::Capture(..) | OpenKind::PipeWrite(_) => {
                Err(Errno::BadDescriptor)
            }
            OpenKind::Text(bytes, offset) => {
                let end = bytes.len().min(*offset + limit);
                let chunk = bytes[*offset..end].to_vec();
                *offset = end;
                Ok(if chunk.is_empty() { ReadOutcome::Eof } else { ReadOutcome::Bytes(chunk) })
            }
            OpenKind::PipeRead(pipe) => {
                let pipe = *pipe;
                self.read_pipe(pipe, limit)
            }
            OpenKind::Terminal(id) => {
                let id = *id;
                Ok(self.read_terminal(id, limit))
            }
            OpenKind::File(handle) => {
                let handle = handle.clone();
                self.read_file(id, &handle, limit)
            }
        }
    }

    fn read_pipe(&mut self, pipe: PipeId, limit: usize) -> Result<ReadOutcome, Errno> {
        let ends = self.sandbox.pipes.get_mut(&pipe).ok_or(Errno::BadDescriptor)?;
        if ends.is_empty() {
            let is_closed = ends.writers == 0;
            return Ok(if is_closed { ReadOutcome::Eof } else { ReadOutcome::WouldBlock(pipe) });
        }

        let chunk = ends.take(limit);
        self.wake_pipe(pipe);
        Ok(ReadOutcome::Bytes(chunk))
    }

    fn read_file(
        &mut self,
        id: OpenId,
        handle: &FileHandle,
        limit: usize,
    ) -> Result<ReadOutcome, Errno> {
        let view = self.view(handle.container, handle.user).ok_or(Errno::NotFound)?;
        // The path of a handle already includes the `chroot` directory.
        let view = View { base: Arc::default(), ..view };
        let file = content::open(&view, &handle.path)?;
        let start = handle.offset.min(file.len());
        let chunk = content::part(file, start, limit);

        self.seek(id, start + chunk.len() as u64);
        Ok(if chunk.is_empty() { ReadOutcome::Eof } else { ReadOutcome::Bytes(chunk) })
    }

    fn seek(&mut self, id: OpenId, offset: u64) {
        if let Some(OpenFile { kind: OpenKind::File(handle), .. }) = self.sandbox.open.get_mut(&id)
        {
            handle.offset = offset;
        }
    }

    /// Pushes back excess input. Real shells get the same effect in `read` by reading one byte at a
    /// time.
    pub fn unread(&mut self, id: OpenId, bytes: &[u8]) {
        let Some(open) = self.sandbox.open.get_mut(&id) else { return };
        match &mut open.kind {
            OpenKind::Text(_, offset) => *offset -= bytes.len().min(*offset),
            OpenKind::File(handle) => {
                handle.offset = handle.offset.saturating_sub(bytes.len() as u64)
            }
            OpenKind::PipeRead(pipe) => {
                if let Some(ends) = self.sandbox.pipes.get_mut(pipe) {
                    ends.put_back(bytes);
                }
            }
            OpenKind::Terminal(id) => {
                let id = *id;
                self.unread_terminal(id, bytes);
            }
            _ => {}
        }
    }

    /// On [`Errno::BrokenPipe`] the caller must raise `SIGPIPE`.
    pub fn write(&mut self, id: OpenId, bytes: &[u8]) -> Result<WriteOutcome, Errno> {
        let open = self.sandbox.open.get_mut(&id).ok_or(Errno::BadDescriptor)?;
        match &mut open.kind {
            OpenKind::Null | OpenKind::Zero | OpenKind::Random(_) => {
                Ok(WriteOutcome::Bytes(bytes.len()))
            }
            OpenKind::Text(..) | OpenKind::PipeRead(_) => Err(Errno::BadDescriptor),
            OpenKind::Log(container, stream) => {
                let container = *container;
                let stream = *stream;
                self.write_log(container, stream, bytes);
                Ok(WriteOutcome::Bytes(bytes.len()))
            }
            OpenKind::Capture(exec, stream) => {
                let exec = *exec;
                let stream = *stream;

                // A full buffer acts like a closed pipe, which ends a program that prints for ever.
                let session = self.sandbox.execs.get_mut(&exec);
                if session.is_some_and(|session| session.close_if_full(bytes.len())) {
                    return Err(Errno::BrokenPipe);
                }
                self.write_session(exec, stream, bytes);
                Ok(WriteOutcome::Bytes(bytes.len()))
            }
            OpenKind::PipeWrite(pipe) => {
                let pipe = *pipe;
                self.write_pipe(pipe, bytes)
            }
            OpenKind::Terminal(id) => {
                let id = *id;
                self.write_terminal(id, bytes);
                Ok(WriteOutcome::Bytes(bytes.len()))
            }
            OpenKind::File(handle) => {
                let handle = handle.clone();
                self.write_file(id, &handle, bytes)
            }
        }
    }

    fn write_file(
        &mut self,
        id: OpenId,
        handle: &FileHandle,
        bytes: &[u8],
    ) -> Result<WriteOutcome, Errno> {
        if let Some(name) = handle.path.strip_prefix(PARAMETERS).filter(|_| self.sandbox.is_login())
        {
            // The newline may come by itself.
            let text = String::from_utf8_lossy(bytes);
            if !text.trim().is_empty() {
                self.shared.settings.set_parameter(&name.replace('/', "."), text.trim());
            }
            return Ok(WriteOutcome::Bytes(bytes.len()));
        }

        let view = self.view(handle.container, handle.user).ok_or(Errno::NotFound)?;
        let mut view = View { base: Arc::default(), ..view };
        let at = if handle.is_append { None } else { Some(handle.offset) };
        let end = view.write(&handle.path, at, bytes).map_err(|error| self.explained(error))?;

        // The first write may copy what the file shared with another, or store its zeros.
        self.shared.activity += end.saturating_sub(handle.offset).min(FILE_BYTES);
        if let Some(open) = self.sandbox.open.get_mut(&id)
            && !open.has_lost_bytes
            && loses_bytes(bytes, end)
        {
            open.has_lost_bytes = true;
            self.explain_unstored(&handle.path);
        }

        self.seek(id, end);
        Ok(WriteOutcome::Bytes(bytes.len()))
    }

    /// Says so if an error is due to podlab and not to the simulated disk.
    fn explained(&mut self, error: Errno) -> Errno {
        if error == Errno::NoSpace && self.shared.restrictions.are_files_full {
            self.explain_full_files();
        }
        error
    }

    /// Puts bytes into a container's log, as far as the machine's disk has room.
    pub fn write_log(&mut self, container: ContainerId, stream: LogStream, bytes: &[u8]) {
        // Attached clients get the output even if the disk is full.
        self.write_attached(container, stream, bytes);
        let now = self.now;

        let Some(container) = self.sandbox.containers.get_mut(&container) else { return };

        // On a full disk the runtime loses the line; the program sees no error.
        if self.shared.disk.free() == 0 {
            return;
        }

        let before = container.log.bytes;
        if self.shared.restrictions.are_files_full {
            container.log.rotate_early();
        }
        container.log.write(now, stream, bytes);
        self.shared.disk.used =
            (self.shared.disk.used + container.log.bytes).saturating_sub(before);
        self.shared.activity += bytes.len() as u64;
    }

    /// Writes a client's input into a pipe, ignoring its capacity: a real network would apply
    /// backpressure instead.
    pub(super) fn push_pipe(&mut self, writing: OpenId, bytes: &[u8]) {
        let Some(OpenFile { kind: OpenKind::PipeWrite(pipe), .. }) =
            self.sandbox.open.get(&writing)
        else {
            return;
        };
        let pipe = *pipe;
        if let Some(ends) = self.sandbox.pipes.get_mut(&pipe).filter(|ends| ends.readers > 0) {
            ends.push(bytes);
        }
        self.wake_pipe(pipe);
    }

    fn write_pipe(&mut self, pipe: PipeId, bytes: &[u8]) -> Result<WriteOutcome, Errno> {
        let ends = self.sandbox.pipes.get_mut(&pipe).ok_or(Errno::BrokenPipe)?;
        if ends.readers == 0 {
            return Err(Errno::BrokenPipe);
        }

        // A write that does not fit is cut short; the caller writes the rest later.
        let count = bytes.len().min(ends.free());
        if count == 0 && !bytes.is_empty() {
            return Ok(WriteOutcome::WouldBlock(pipe));
        }
        ends.push(&bytes[..count]);
        self.wake_pipe(pipe);
        Ok(WriteOutcome::Bytes(count))
    }
}

/// Checks, creates or truncates the file, as `mode` requires.
fn apply_open_mode(view: &mut View<'_>, path: &str, mode: OpenMode) -> Result<(), Errno> {
    match mode {
        OpenMode::Read => content::open(view, path).map(drop),
        OpenMode::NoClobber if matches!(view.find(path), Ok(NodeRef::File(_))) => {
            Err(Errno::Exists)
        }
        OpenMode::Write | OpenMode::NoClobber => view.truncate(path),
        OpenMode::Append | OpenMode::ReadWrite => view.touch(path),
    }
}
