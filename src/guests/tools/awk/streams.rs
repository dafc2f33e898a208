//! Files and commands that an awk program reads and writes, by their names.

use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_guest_common::stdio::check_line_length;
use podlab_machine::fs::{Errno, path};
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::container::Environment;
use podlab_machine::kernel::descriptor::{OpenId, OpenMode, ReadOutcome, WriteOutcome};
use podlab_machine::kernel::process::{ExitStatus, HostPid, WaitReason};
use podlab_machine::kernel::run::Step;
use regex::bytes::Regex;

use super::ast::Redirection;

/// Output to a file or command is buffered up to this many bytes.
pub(super) const BUFFER_SIZE: usize = 4_096;

#[derive(Clone, Debug)]
pub(super) enum RecordSeparator {
    Byte(u8),
    /// Empty lines.
    Paragraph,
    Regex(Arc<Regex>),
}

#[derive(Clone, Debug)]
pub(super) struct Reader {
    open: OpenId,
    descriptor: Option<i32>,
    child: Option<HostPid>,
    bytes: Vec<u8>,
    /// Where the next record begins in `bytes`.
    at: usize,
    is_eof: bool,
}

#[derive(Clone, Debug)]
struct Writer {
    descriptor: Option<i32>,
    open: OpenId,
    child: Option<HostPid>,
    bytes: Vec<u8>,
}

/// The open streams of a program.
#[derive(Clone, Debug, Default)]
pub(super) struct Streams {
    /// By whether the name is that of a command, and the name.
    readers: SortedMap<(bool, Arc<str>), Reader>,
    writers: SortedMap<(Redirection, Arc<str>), Writer>,
}

impl Reader {
    /// Standard input, or a file that is already open.
    pub(super) fn new(open: OpenId, descriptor: Option<i32>) -> Self {
        Self { open, descriptor, child: None, bytes: Vec::new(), at: 0, is_eof: false }
    }

    /// The next record, or none at the end.
    ///
    /// # Errors
    /// The wait step, if the read blocks.
    pub(super) fn read_record(
        &mut self,
        separator: &RecordSeparator,
        kernel: &mut Kernel<'_>,
    ) -> Result<Option<Vec<u8>>, Step> {
        loop {
            if let Some(record) = self.take_buffered_record(separator) {
                return Ok(Some(record));
            }
            if self.is_eof {
                return Ok(None);
            }

            match kernel.read(self.open, usize::MAX) {
                Ok(ReadOutcome::Bytes(bytes)) => {
                    self.bytes.drain(..self.at);
                    self.at = 0;
                    check_line_length(self.bytes.len(), kernel)?;
                    self.bytes.extend(bytes);
                }
                Ok(ReadOutcome::WouldBlock(pipe)) => {
                    return Err(Step::Wait(WaitReason::Pipe(pipe), None));
                }
                Ok(ReadOutcome::Eof | ReadOutcome::Zeros) | Err(_) => self.is_eof = true,
            }
        }
    }

    fn take_buffered_record(&mut self, separator: &RecordSeparator) -> Option<Vec<u8>> {
        if let RecordSeparator::Paragraph = separator {
            self.at += self.bytes[self.at..].iter().take_while(|byte| **byte == b'\n').count();
        }

        let rest = &self.bytes[self.at..];
        let found = match separator {
            // A long record is searched again after each read, and `contains` is fast.
            RecordSeparator::Byte(delimiter) if !rest.contains(delimiter) => None,
            RecordSeparator::Paragraph if !rest.contains(&b'\n') => None,
            RecordSeparator::Byte(delimiter) => {
                rest.iter().position(|byte| byte == delimiter).map(|at| (at, at + 1))
            }
            RecordSeparator::Paragraph => {
                rest.windows(2).position(|pair| pair == b"\n\n").map(|at| (at, at + 2))
            }
            RecordSeparator::Regex(pattern) => {
                let found = pattern.find(rest).filter(|found| !found.is_empty());
                // A match at the end of the buffer may continue in the next read.
                found
                    .map(|found| (found.start(), found.end()))
                    .filter(|(_, end)| *end < rest.len() || self.is_eof)
            }
        };

        let (end, next) = match found {
            Some(found) => found,
            // The last record needs no separator.
            None if self.is_eof && !rest.is_empty() => {
                let is_ended =
                    matches!(separator, RecordSeparator::Paragraph) && rest.ends_with(b"\n");
                (rest.len() - usize::from(is_ended), rest.len())
            }
            None => return None,
        };

        let record = rest[..end].to_vec();
        self.at += next;
        Some(record)
    }
}

impl Streams {
    /// The reader for a file or a command's output, opened on first use.
    pub(super) fn reader(
        &mut self,
        is_command: bool,
        name: &Arc<str>,
        env: &Environment,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<&mut Reader, Errno> {
        let key = (is_command, Arc::clone(name));
        if !self.readers.contains_key(&key) {
            let reader = if is_command {
                let (reading, writing) = kernel.pipe();
                let child = spawn_shell(name, &[(1, writing)], env, host, kernel)
                    .inspect_err(|_| kernel.release(reading))?;
                Reader {
                    child: Some(child),
                    ..Reader::new(reading, kernel.install_descriptor(host, reading))
                }
            } else {
                let open = open(name, OpenMode::Read, host, kernel)?;
                Reader::new(open, kernel.install_descriptor(host, open))
            };
            self.readers.insert(key.clone(), reader);
        }
        self.readers.get_mut(&key).ok_or(Errno::NotFound)
    }

    /// Buffers bytes for a file or command, which is opened on first use.
    pub(super) fn write(
        &mut self,
        redirection: Redirection,
        name: &Arc<str>,
        bytes: &[u8],
        env: &Environment,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<(), Errno> {
        let key = (redirection, Arc::clone(name));
        if !self.writers.contains_key(&key) {
            let (open, child) = match redirection {
                Redirection::Command => {
                    let (reading, writing) = kernel.pipe();
                    let child = spawn_shell(name, &[(0, reading)], env, host, kernel)
                        .inspect_err(|_| kernel.release(writing))?;
                    (writing, Some(child))
                }
                Redirection::File => (open(name, OpenMode::Write, host, kernel)?, None),
                Redirection::Append => (open(name, OpenMode::Append, host, kernel)?, None),
            };
            let descriptor = kernel.install_descriptor(host, open);
            self.writers.insert(key.clone(), Writer { descriptor, open, child, bytes: Vec::new() });
        }

        if let Some(writer) = self.writers.get_mut(&key) {
            writer.bytes.extend_from_slice(bytes);
        }
        Ok(())
    }

    /// Flushes the writers that hold more than `threshold` bytes.
    ///
    /// # Errors
    /// The wait step, if a write blocks.
    pub(super) fn flush(&mut self, threshold: usize, kernel: &mut Kernel<'_>) -> Result<(), Step> {
        for writer in self.writers.values_mut().filter(|writer| writer.bytes.len() > threshold) {
            writer.flush(kernel)?;
        }
        Ok(())
    }

    pub(super) fn is_open(&self, name: &str) -> bool {
        self.readers.keys().any(|(_, known)| **known == *name)
            || self.writers.keys().any(|(_, known)| **known == *name)
    }

    pub(super) fn names(&self) -> Vec<Arc<str>> {
        let writers = self.writers.keys().map(|(_, name)| name);
        writers.chain(self.readers.keys().map(|(_, name)| name)).map(Arc::clone).collect()
    }

    /// Closes the streams with this name. Returns the exit code if it is a command.
    ///
    /// # Errors
    /// The wait step, while output is pending or the command still runs.
    pub(super) fn close(
        &mut self,
        name: &str,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<i32, Step> {
        let mut status = 0;
        for ((_, known), writer) in self.writers.iter_mut() {
            if **known == *name {
                writer.flush(kernel)?;
                status = close_and_wait(&mut writer.descriptor, writer.child, host, kernel)?;
            }
        }
        for ((_, known), reader) in self.readers.iter_mut() {
            if **known == *name {
                status = close_and_wait(&mut reader.descriptor, reader.child, host, kernel)?;
            }
        }

        // Only now are they forgotten: after a wait, the call is repeated and has to find them.
        self.writers.retain(|(_, known), _| **known != *name);
        self.readers.retain(|(_, known), _| **known != *name);
        Ok(status)
    }
}

impl Writer {
    fn flush(&mut self, kernel: &mut Kernel<'_>) -> Result<(), Step> {
        while !self.bytes.is_empty() {
            match kernel.write(self.open, &self.bytes) {
                Ok(WriteOutcome::Bytes(count)) => drop(self.bytes.drain(..count)),
                Ok(WriteOutcome::WouldBlock(pipe)) => {
                    return Err(Step::Wait(WaitReason::Pipe(pipe), None));
                }
                // Output that cannot be written is discarded.
                Err(_) => self.bytes.clear(),
            }
        }
        Ok(())
    }
}

/// Closes a descriptor and waits for its command, if any.
fn close_and_wait(
    descriptor: &mut Option<i32>,
    child: Option<HostPid>,
    host: HostPid,
    kernel: &mut Kernel<'_>,
) -> Result<i32, Step> {
    if let Some(number) = descriptor.take() {
        kernel.close(host, number);
    }
    let Some(child) = child else { return Ok(0) };
    kernel.try_wait(child).map(ExitStatus::code).ok_or(Step::Wait(WaitReason::Child, None))
}

pub(super) fn open(
    name: &str,
    mode: OpenMode,
    host: HostPid,
    kernel: &mut Kernel<'_>,
) -> Result<OpenId, Errno> {
    let process = kernel.sandbox.processes.get(&host).ok_or(Errno::NoProcess)?;
    let file = match (name, mode) {
        ("-", OpenMode::Read) => "/dev/stdin".to_owned(),
        ("-", _) => "/dev/stdout".to_owned(),
        _ => path::absolute(&process.cwd, name),
    };
    kernel.open_path(host, &file, mode)
}

/// Starts `sh -c command`.
pub(super) fn spawn_shell(
    command: &str,
    streams: &[(i32, OpenId)],
    env: &Environment,
    host: HostPid,
    kernel: &mut Kernel<'_>,
) -> Result<HostPid, Errno> {
    let argv = ["/bin/sh", "-c", command].map(str::to_owned);
    kernel.start_child(host, &argv, Arc::clone(env), streams)
}
