//! Drives a filter: feeds it its inputs in order (`input`), as lines or as bytes.

mod input;

use std::sync::Arc;

use super::endless::{self, ZEROS_READ_SIZE};
use super::{LINE_COST_FACTOR, State, ToolProcess};
use crate::filter::parse::FileSelection;
use crate::filter::{Filter, FilterCommand, LINE_BYTES};
use podlab_engine::{SimDuration, SimTime};
use podlab_machine::fs::path;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::descriptor::{OpenId, OpenMode, ReadOutcome};
use podlab_machine::kernel::process::{HostPid, WaitReason};
use podlab_machine::kernel::run::Step;
use podlab_model::limits::TOOL_INPUT_BYTES;

/// How often `tail -f` looks at its file.
const FOLLOW_PERIOD: SimDuration = SimDuration::from_secs(1);

/// The cost of one slice of a looping `sed` script, in bytes read.
const SCRIPT_SLICE_COST: u64 = 50_000;

const READ_SIZE: usize = 4_096;

/// The simulated memory of a filter when podlab stops storing its input.
const HOG_START_BYTES: u64 = 1 << 20;

/// The longest line that any filter buffers.
const LINE_MAX: usize = 8 << 20;

/// A filter with its inputs.
#[derive(Clone, Debug)]
pub(super) struct Stream {
    filter: Filter,
    /// For `head` and `tail` of several files, which restart with each.
    initial_filter: Option<Box<Filter>>,
    follows: bool,
    is_recursive: bool,
    selection: FileSelection,
    is_silent: bool,
    files: Vec<String>,
    next_file: usize,
    input: Option<OpenId>,
    tee: Vec<OpenId>,
    line_buffer: Vec<u8>,
    /// The length of the prefix of `line_buffer` known to hold no newline.
    searched: usize,
    error_code: i32,
    is_bytewise: bool,
    /// What a filter that buffers all input holds.
    buffered_bytes: u64,
}

impl Stream {
    pub(super) fn new(command: FilterCommand) -> Self {
        let FilterCommand { filter, files, follows, is_recursive, selection, is_silent } = command;
        let is_bytewise = filter.takes_bytes();
        let resets_per_file = matches!(
            filter,
            Filter::Head(_)
                | Filter::HeadExceptLast(..)
                | Filter::HeadBytes(_)
                | Filter::Tail(..)
                | Filter::TailBytes(..)
                | Filter::TailFrom(..)
        );
        let initial_filter = (resets_per_file && files.len() > 1).then(|| Box::new(filter.clone()));

        Self {
            filter,
            initial_filter,
            follows,
            is_recursive,
            selection,
            is_silent,
            files,
            next_file: 0,
            input: None,
            tee: Vec::new(),
            line_buffer: Vec::new(),
            searched: 0,
            error_code: 0,
            is_bytewise,
            buffered_bytes: 0,
        }
    }

    pub(super) fn held_bytes(&self) -> usize {
        self.buffered_bytes as usize + self.line_buffer.len() + self.filter.held_bytes()
    }

    pub(super) fn only_hashes(&self) -> bool {
        matches!(self.filter, Filter::Checksum(_))
    }

    /// Whether nothing that it does with endless input can ever be seen.
    fn has_no_effect(&self, host: HostPid, kernel: &Kernel<'_>) -> bool {
        let passes_on = matches!(
            self.filter,
            Filter::Cat | Filter::Tr { .. } | Filter::Base64(_) | Filter::Od(_)
        );
        self.tee.is_empty()
            && (self.filter.only_sums_up() || passes_on && endless::is_output_lost(host, kernel))
    }

    /// Feeds complete lines until the filter is busy. Returns `false` if it needs no more.
    fn feed_lines(&mut self, out: &mut Vec<u8>) -> bool {
        let mut from = 0;
        let mut wants_more = true;
        while wants_more && !self.filter.is_busy() {
            let start = from.max(self.searched);
            let Some(length) = self.line_buffer[start..].iter().position(|byte| *byte == b'\n')
            else {
                self.searched = self.line_buffer.len();
                break;
            };
            wants_more = self.filter.feed_line(&self.line_buffer[from..start + length], out);
            from = start + length + 1;
        }
        self.line_buffer.drain(..from);
        self.searched = self.searched.saturating_sub(from);
        wants_more
    }
}

impl ToolProcess {
    /// `tee [-a] [file…]`
    pub(super) fn tee(
        &mut self,
        args: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Option<Step> {
        let mode =
            if args.iter().any(|arg| arg == "-a") { OpenMode::Append } else { OpenMode::Write };
        let mut tee = Vec::new();
        let cwd = Arc::clone(&kernel.sandbox.processes.get(&host)?.cwd);
        let mut error_code = 0;
        for file in args.iter().filter(|arg| !arg.starts_with('-')) {
            match kernel.open_path(host, &path::absolute(&cwd, file), mode) {
                Ok(open) => tee.push(open),
                Err(error) => {
                    error_code = 1;
                    self.unwritten.eprint(&format!("tee: {file}: {error}\n"));
                }
            }
        }

        let files = Vec::new();
        let selection = FileSelection::default();
        let command = FilterCommand {
            filter: Filter::Cat,
            files,
            follows: false,
            is_recursive: false,
            selection,
            is_silent: false,
        };
        let stream = Stream { tee, error_code, is_bytewise: true, ..Stream::new(command) };
        self.state = State::Filter(Box::new(stream));
        None
    }

    /// Reads a piece of the input and works on it.
    pub(super) fn step_filter(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Option<Step> {
        let State::Filter(stream) = &mut self.state else { return None };
        if stream.filter.is_out_of_memory() {
            return self.give_up_storing(HOG_START_BYTES, kernel);
        }
        if stream.filter.is_busy() {
            // A looping script is charged like a read.
            self.uncharged_bytes += SCRIPT_SLICE_COST;
            stream.filter.resume(&mut self.unwritten.stdout);
            return None;
        }
        if !stream.feed_lines(&mut self.unwritten.stdout) {
            return self.stop_reading(host, kernel);
        }

        let Some(input) = stream.input else { return self.next_input(host, kernel) };
        if endless::is_endless(input, kernel) && stream.has_no_effect(host, kernel) {
            return endless::burn_a_while(host, kernel);
        }

        match kernel.read(input, READ_SIZE) {
            Ok(ReadOutcome::Bytes(bytes)) => self.on_bytes(&bytes, host, kernel),
            Ok(ReadOutcome::Zeros) => self.on_zeros(host, kernel),
            Ok(ReadOutcome::WouldBlock(pipe)) => Some(Step::Wait(WaitReason::Pipe(pipe), None)),
            Ok(ReadOutcome::Eof) if stream.follows => self.follow(kernel.now),
            Ok(ReadOutcome::Eof) => self.next_input(host, kernel),
            Err(error) => {
                stream.error_code = 1;
                self.unwritten.eprint(&format!("{}: read error: {error}\n", self.tool.name));
                self.next_input(host, kernel)
            }
        }
    }

    /// Passes bytes to a bytewise filter, or adds them to the line buffer.
    fn on_bytes(&mut self, bytes: &[u8], host: HostPid, kernel: &mut Kernel<'_>) -> Option<Step> {
        let State::Filter(stream) = &mut self.state else { return None };
        self.uncharged_bytes += bytes.len() as u64;
        if stream.filter.buffers_all_input() {
            let lines = if stream.is_bytewise {
                0
            } else {
                bytes.iter().filter(|byte| **byte == b'\n').count()
            };
            stream.buffered_bytes += (bytes.len() + lines * LINE_BYTES) as u64;
            if stream.buffered_bytes > TOOL_INPUT_BYTES {
                return self.give_up_storing(HOG_START_BYTES, kernel);
            }
        }
        for open in &stream.tee {
            let _unwritten = kernel.write(*open, bytes);
        }
        if stream.is_bytewise {
            stream.filter.feed_bytes(bytes, &mut self.unwritten.stdout);
            return if stream.filter.is_done() { self.stop_reading(host, kernel) } else { None };
        }
        self.uncharged_bytes += bytes.len() as u64 * (LINE_COST_FACTOR - 1);
        stream.line_buffer.extend_from_slice(bytes);
        if stream.line_buffer.len() > LINE_MAX {
            self.give_up_storing(LINE_MAX as u64, kernel)
        } else {
            None
        }
    }

    /// `/dev/zero`: an endless line.
    fn on_zeros(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Option<Step> {
        let State::Filter(stream) = &mut self.state else { return None };
        match stream.filter {
            Filter::HeadBytes(left) => {
                let count = left.min(ZEROS_READ_SIZE);
                self.uncharged_bytes += count as u64;
                stream.filter.feed_bytes(&vec![0; count], &mut self.unwritten.stdout);
                if stream.filter.is_done() { self.stop_reading(host, kernel) } else { None }
            }
            Filter::Cat | Filter::Tr { .. } | Filter::TailBytes(..) => {
                self.on_bytes(&vec![0; ZEROS_READ_SIZE], host, kernel)
            }
            Filter::Head(_) => self.finish(1, "podlab does not model endless zeros here"),
            // The others keep the whole line in memory.
            _ => self.become_memory_hog(0),
        }
    }

    /// `tail -f` at EOF: prints the last lines, then copies whatever is appended.
    fn follow(&mut self, now: SimTime) -> Option<Step> {
        let State::Filter(stream) = &mut self.state else { return None };
        if let Filter::Tail(..) = stream.filter {
            stream.filter.finish(&mut self.unwritten.stdout);
            stream.filter = Filter::Cat;
            stream.is_bytewise = true;
            return None;
        }
        Some(Step::Wait(WaitReason::Time, Some(now + FOLLOW_PERIOD)))
    }

    fn give_up_storing(&mut self, bytes: u64, kernel: &mut Kernel<'_>) -> Option<Step> {
        let name = &self.tool.name;
        kernel.explain_limit(&format!(
            "{name} holds more than podlab stores; from here on it only takes memory"
        ));
        self.become_memory_hog(bytes)
    }

    /// Simulates unbounded buffering: memory use grows from `bytes`, and no output follows.
    fn become_memory_hog(&mut self, bytes: u64) -> Option<Step> {
        self.state = State::Hog(bytes);
        None
    }

    /// The filter needs no more input: moves on to the next file, or exits.
    fn stop_reading(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Option<Step> {
        let State::Filter(stream) = &mut self.state else { return None };
        (stream.line_buffer, stream.searched) = (Vec::new(), 0);
        if stream.initial_filter.is_some() {
            return self.next_input(host, kernel);
        }
        let code = stream.filter.finish(&mut self.unwritten.stdout);
        self.finish(code, "")
    }
}
