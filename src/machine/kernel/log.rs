//! The log of a container, and its rotation.
//!
//! Models `pkg/kubelet/logs/container_log_manager.go`: the kubelet looks at the logs of running
//! containers at intervals, and begins a new file where one is large. Only the newest file can be
//! read. The older ones are not compressed here.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime};

use crate::cri::{LogLine, LogStream};

/// `containerLogMaxSize`
const FILE_BYTES_MAX: u64 = 10 << 20;
/// `containerLogMaxFiles`
const FILES_MAX: usize = 5;
/// `containerLogMonitorInterval`
const MONITOR_SECONDS: u64 = 10;
/// A file of this size is rotated without waiting for the kubelet, because podlab holds it in
/// memory.
const FLOOD_BYTES: u64 = 3 * FILE_BYTES_MAX;
/// The size of a file while podlab holds as many files as it can.
const SHORT_FILE_BYTES: u64 = 64 << 10;
/// Lines that are so young at a rotation stay for those who follow the log.
const FOLLOWER_LAG: SimDuration = SimDuration::from_millis(200);

/// containerd breaks longer lines (`max_container_log_line_size`).
const LINE_MAX: usize = 16 << 10;
/// The CRI log format puts a time stamp and a stream name before each line, and a newline after it.
const LINE_BYTES_ON_DISK: u64 = 46;
/// A line in the host's memory, without its text.
const LINE_BYTES_HELD: u64 = 64;
const CHUNK_LINES: usize = 256;

/// A container log, in chunks that clones share. Lines are numbered from 0, across rotations.
#[derive(Clone, Debug, Default)]
pub struct Log {
    /// All but the last are full.
    chunks: Vec<Arc<Vec<LogLine>>>,
    /// What each stream has written since its last newline.
    partial: [Vec<u8>; 2],
    /// The number of the first line in `chunks`.
    first_held: u64,
    held_bytes: u64,
    /// The number of the first line of the newest file.
    file_start: u64,
    file_bytes: u64,
    /// When the kubelet will find the newest file too large.
    rotates_at: Option<SimTime>,
    /// The sizes of the older files, oldest first.
    rotated: VecDeque<u64>,
    /// Bytes on the disk.
    pub bytes: u64,
}

impl Log {
    /// Appends output; a line is timestamped when it is complete.
    pub fn write(&mut self, at: SimTime, stream: LogStream, bytes: &[u8]) {
        self.rotate_if_due(at);

        let mut rest = bytes;
        while let Some(end) = rest.iter().position(|byte| *byte == b'\n') {
            let mut line = std::mem::take(&mut self.partial[stream as usize]);
            line.extend_from_slice(&rest[..end]);
            rest = &rest[end + 1..];
            self.push_long_parts(at, stream, &mut line);
            self.push(log_line(at, stream, &line, false));
        }

        let mut partial = std::mem::take(&mut self.partial[stream as usize]);
        partial.extend_from_slice(rest);
        self.push_long_parts(at, stream, &mut partial);
        self.partial[stream as usize] = partial;
    }

    /// Takes partial lines from the front of `line` until the rest fits into one.
    fn push_long_parts(&mut self, at: SimTime, stream: LogStream, line: &mut Vec<u8>) {
        while line.len() > LINE_MAX {
            self.push(log_line(at, stream, &line[..LINE_MAX], true));
            line.drain(..LINE_MAX);
        }
    }

    /// Flushes partial lines when the container exits. From then on the log is not rotated.
    pub fn finish(&mut self, at: SimTime) {
        self.rotate_if_due(at);
        for stream in [LogStream::Stdout, LogStream::Stderr] {
            let rest = std::mem::take(&mut self.partial[stream as usize]);
            if !rest.is_empty() {
                self.push(log_line(at, stream, &rest, true));
            }
        }
        self.rotates_at = None;
    }

    fn push(&mut self, line: LogLine) {
        if self.file_bytes >= FLOOD_BYTES {
            self.rotate(line.at.saturating_sub(FOLLOWER_LAG));
        }

        let length = line.text.len() as u64;
        self.bytes += length + LINE_BYTES_ON_DISK;
        self.file_bytes += length + LINE_BYTES_ON_DISK;
        self.held_bytes += length + LINE_BYTES_HELD;
        // The file grows beyond its limit until the kubelet looks next.
        if self.file_bytes >= FILE_BYTES_MAX && self.rotates_at.is_none() {
            let next_look = (line.at.as_secs() / MONITOR_SECONDS + 1) * MONITOR_SECONDS;
            self.rotates_at = Some(SimTime::from_secs(next_look));
        }

        match self.chunks.last_mut() {
            // Only the last chunk is ever copied, so a checkpoint shares all others.
            Some(chunk) if chunk.len() < CHUNK_LINES => Arc::make_mut(chunk).push(line),
            _ => self.chunks.push(Arc::new(vec![line])),
        }
    }

    /// Whether the kubelet has begun a new file since the last write. The log needs no timer: it
    /// catches up at the next one.
    #[must_use]
    pub fn is_rotated_by(&self, now: SimTime) -> bool {
        self.rotates_at.is_some_and(|at| at <= now)
    }

    fn rotate_if_due(&mut self, now: SimTime) {
        if self.is_rotated_by(now) {
            self.rotate(now.saturating_sub(FOLLOWER_LAG));
        }
    }

    /// Drops the lines of a long log at once, because podlab is short of memory.
    pub(super) fn rotate_early(&mut self) {
        if self.file_bytes >= SHORT_FILE_BYTES {
            self.rotate(SimTime::MAX);
        }
    }

    /// Begins a new file, and forgets the lines from before `held_since`.
    fn rotate(&mut self, held_since: SimTime) {
        self.rotated.push_back(std::mem::take(&mut self.file_bytes));
        // The newest file counts towards the limit too.
        if self.rotated.len() == FILES_MAX {
            self.rotated.pop_front();
        }
        self.bytes = self.rotated.iter().sum();
        self.rotates_at = None;

        // However young they are, the lines of the file before this one go.
        let of_older_files = self.file_start.saturating_sub(self.first_held) as usize / CHUNK_LINES;
        // Whole chunks go, so that a line's number still tells in which chunk it is.
        let old = self
            .chunks
            .partition_point(|chunk| chunk.last().is_some_and(|line| line.at < held_since));
        self.file_start = self.lines_written();
        for chunk in self.chunks.drain(..old.max(of_older_files)) {
            self.first_held += chunk.len() as u64;
            self.held_bytes -=
                chunk.iter().map(|line| line.text.len() as u64 + LINE_BYTES_HELD).sum::<u64>();
        }
    }

    /// The lines of the newest file, oldest first.
    pub fn lines(&self) -> impl DoubleEndedIterator<Item = &LogLine> {
        self.lines_from(self.file_start)
    }

    /// The lines from this number on, as far as they are held.
    pub fn lines_from(&self, number: u64) -> impl DoubleEndedIterator<Item = &LogLine> {
        let skipped =
            (number.clamp(self.first_held, self.lines_written()) - self.first_held) as usize;
        let chunks = self.chunks[skipped / CHUNK_LINES..].iter().enumerate();
        chunks.flat_map(move |(index, chunk)| {
            &chunk[if index == 0 { skipped % CHUNK_LINES } else { 0 }..]
        })
    }

    /// The number that the next line will have.
    #[must_use]
    pub fn lines_written(&self) -> u64 {
        let held =
            self.chunks.last().map_or(0, |last| (self.chunks.len() - 1) * CHUNK_LINES + last.len());
        self.first_held + held as u64
    }

    /// The number of lines in the newest file.
    #[must_use]
    pub fn len(&self) -> usize {
        (self.lines_written() - self.file_start) as usize
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    pub(crate) fn held_bytes(&self) -> u64 {
        self.held_bytes
    }
}

fn log_line(at: SimTime, stream: LogStream, bytes: &[u8], is_partial: bool) -> LogLine {
    LogLine { at, stream, text: String::from_utf8_lossy(bytes).into(), is_partial }
}
