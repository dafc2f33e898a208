//! The guest around a [`Filter`]: feeds it its inputs in order, as lines or as bytes.
//!
//! Each step does one small piece of work, such as one read, so that the runner can charge for it
//! and write the output before more is made.

use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_guest_common::operand;
use podlab_guest_common::stdio::LINE_MAX;
use podlab_machine::fs::{Errno, View, content};
use podlab_machine::guest::{Guest, GuestContext, Output, Pace, Step};
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::descriptor::{OpenId, OpenKind, OpenMode, ReadOutcome};
use podlab_machine::kernel::process::{ExitStatus, WaitReason};
use podlab_machine::ready;
use podlab_model::limits::TOOL_INPUT_BYTES;

use super::cat::Cat;
use super::follow::FOLLOW_PERIOD;
use super::invocation::{Inputs, Invocation};
use super::{Demand, Effect, Filter, LINE_OVERHEAD, Zeros};
use crate::endless::{self, ZEROS_READ_SIZE};
use crate::run::{LINE_COST_FACTOR, count_lines, standard_input};
use crate::whole_input::{REFUSED, write_file};

const READ_SIZE: usize = 4_096;
/// The cost of resuming a filter, such as a looping `sed` script, in bytes read.
const RESUME_COST: u64 = 50_000;

/// The simulated memory of a filter when podlab stops storing its input.
const HOARD_START_BYTES: u64 = 1 << 20;
/// From then on it grows by this much every `HOARD_PERIOD`.
const HOARD_STEP_BYTES: u64 = 32 << 20;
const HOARD_PERIOD: SimDuration = SimDuration::from_millis(100);

/// A filter with its inputs.
#[derive(Clone, Debug)]
pub(crate) struct Stream {
    /// The tool's name, for messages.
    name: Arc<str>,
    flavour: Flavour,
    filter: Box<dyn Filter>,
    /// What the filter is reset to for each file, if the files have titles.
    initial_filter: Option<Box<dyn Filter>>,
    inputs: Inputs,
    /// How many inputs have been tried.
    next_file: usize,
    /// `None` before the first input, and for one that could not be opened.
    input: Option<OpenId>,
    /// The descriptor of an input that the filter has opened itself.
    descriptor: Option<i32>,
    /// Empty files take time too.
    pace: Pace,
    copies: Vec<OpenId>,
    line_buffer: Vec<u8>,
    /// The length of the prefix of `line_buffer` known to hold no newline.
    searched: usize,
    /// Replaces the filter's exit code, unless it is 0.
    error_code: i32,
    /// What a filter that buffers all input holds.
    buffered_bytes: u64,
    /// The simulated memory, once the input has outgrown what podlab stores.
    hoarded_bytes: Option<u64>,
    /// The work, in bytes read, that the runner has not charged yet.
    pub(crate) uncharged_bytes: u64,
}

impl Guest for Stream {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let step = self.advance(ctx);
        self.uncharged_bytes += self.filter.take_work();
        if let Some(text) = self.filter.take_error() {
            self.print_error(&text, &mut ctx.out);
        }
        step
    }

    fn held_bytes(&self) -> u64 {
        self.buffered_bytes + (self.line_buffer.len() + self.filter.held_bytes()) as u64
    }
}

impl Stream {
    pub(super) fn new(filter: Box<dyn Filter>, invocation: Invocation<'_>) -> Self {
        let Invocation { name, flavour, inputs, .. } = invocation;
        let has_titles = inputs.has_titles && inputs.files.len() > 1;

        Self {
            name: name.into(),
            flavour,
            initial_filter: has_titles.then(|| filter.clone()),
            filter,
            inputs,
            next_file: 0,
            input: None,
            descriptor: None,
            pace: Pace::default(),
            copies: Vec::new(),
            line_buffer: Vec::new(),
            searched: 0,
            error_code: 0,
            buffered_bytes: 0,
            hoarded_bytes: None,
            uncharged_bytes: 0,
        }
    }

    pub(crate) fn only_hashes(&self) -> bool {
        self.filter.profile().effect == Effect::Checksum
    }

    fn advance(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        if let Some(bytes) = &mut self.hoarded_bytes {
            *bytes += HOARD_STEP_BYTES;
            if ctx.kernel.set_memory_usage(ctx.host, *bytes) {
                return Step::Exit(ExitStatus::OomKilled);
            }
            return Step::until(Some(ctx.now() + HOARD_PERIOD));
        }
        if !self.inputs.copies.is_empty() {
            return self.open_copies(ctx);
        }

        if self.filter.has_overflowed() {
            return self.give_up_storing(HOARD_START_BYTES, ctx);
        }
        if self.filter.is_suspended() {
            self.uncharged_bytes += RESUME_COST;
            self.filter.on_resume(&mut ctx.out.stdout);
            return Step::Again;
        }
        if self.feed_lines(&mut ctx.out.stdout) == Demand::Enough {
            return self.stop_reading(ctx);
        }

        match self.input {
            Some(input) => self.read(input, ctx),
            None => self.next_input(ctx),
        }
    }

    fn print_error(&self, text: &str, out: &mut Output) {
        out.eprintln(&format!("{}: {text}", self.name));
    }

    fn open_copies(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let mode = if self.inputs.appends_to_copies { OpenMode::Append } else { OpenMode::Write };
        for file in std::mem::take(&mut self.inputs.copies) {
            let path = ctx.absolute_path(&file);
            match ctx.kernel.open_path(ctx.host, &path, mode) {
                Ok(open) => self.copies.push(open),
                Err(error) => {
                    self.error_code = 1;
                    self.print_error(&format!("{file}: {error}"), &mut ctx.out);
                }
            }
        }
        Step::Again
    }

    /// Feeds complete lines until the filter is suspended or has had enough.
    fn feed_lines(&mut self, out: &mut Vec<u8>) -> Demand {
        let line_end = self.filter.line_end();
        let mut line_start = 0;
        let mut demand = Demand::More;
        while demand == Demand::More && !self.filter.is_suspended() {
            // A long line arrives in many reads, and is not searched again for each.
            let from = line_start.max(self.searched);
            let Some(length) = self.line_buffer[from..].iter().position(|byte| *byte == line_end)
            else {
                self.searched = self.line_buffer.len();
                break;
            };
            demand = self.filter.on_input(&self.line_buffer[line_start..from + length], out);
            line_start = from + length + 1;
        }

        self.line_buffer.drain(..line_start);
        self.searched = self.searched.saturating_sub(line_start);
        demand
    }

    fn read(&mut self, input: OpenId, ctx: &mut GuestContext<'_, '_>) -> Step {
        if endless::is_endless(input, ctx.kernel) && self.has_no_effect(ctx) {
            return endless::burn_a_while(ctx);
        }

        match ctx.kernel.read(input, READ_SIZE) {
            Ok(ReadOutcome::Bytes(bytes)) => {
                let step = self.on_bytes(&bytes, ctx);
                if self.filter.profile().effect == Effect::Count && bytes.last() == Some(&0) {
                    self.filter.on_more_zeros(skip_unstored_zeros(input, ctx));
                }
                step
            }
            Ok(ReadOutcome::Zeros) => self.on_zeros(ctx),
            Ok(ReadOutcome::WouldBlock(pipe)) => Step::Wait(WaitReason::Pipe(pipe), None),
            Ok(ReadOutcome::Eof) if self.inputs.follows => {
                if self.filter.on_pause(&mut ctx.out.stdout) {
                    return Step::Again;
                }
                Step::until(Some(ctx.now() + FOLLOW_PERIOD))
            }
            Ok(ReadOutcome::Eof) => self.next_input(ctx),
            Err(error) => {
                self.error_code = 1;
                self.print_error(&format!("read error: {error}"), &mut ctx.out);
                self.next_input(ctx)
            }
        }
    }

    /// Whether nothing that it does with endless input can ever be seen.
    fn has_no_effect(&self, ctx: &GuestContext<'_, '_>) -> bool {
        self.copies.is_empty()
            && match self.filter.profile().effect {
                Effect::Count | Effect::Checksum => true,
                Effect::Output => endless::is_output_lost(ctx),
                Effect::Other => false,
            }
    }

    /// Passes bytes to a filter that takes them, or adds them to the line buffer.
    fn on_bytes(&mut self, bytes: &[u8], ctx: &mut GuestContext<'_, '_>) -> Step {
        let profile = self.filter.profile();
        self.uncharged_bytes += bytes.len() as u64;

        if profile.buffers_all_input {
            let lines = if profile.takes_bytes { 0 } else { count_lines(bytes) };
            self.buffered_bytes += (bytes.len() + lines * LINE_OVERHEAD) as u64;
            if self.buffered_bytes > TOOL_INPUT_BYTES {
                return self.give_up_storing(HOARD_START_BYTES, ctx);
            }
        }
        for copy in &self.copies {
            // A copy that cannot be written does not stop the others, nor standard output.
            let _unwritten = ctx.kernel.write(*copy, bytes);
        }

        if profile.takes_bytes {
            return match self.filter.on_input(bytes, &mut ctx.out.stdout) {
                Demand::More => Step::Again,
                Demand::Enough => self.stop_reading(ctx),
            };
        }

        self.uncharged_bytes += bytes.len() as u64 * (LINE_COST_FACTOR - 1);
        self.line_buffer.extend_from_slice(bytes);
        if self.line_buffer.len() > LINE_MAX {
            return self.give_up_storing(LINE_MAX as u64, ctx);
        }
        Step::Again
    }

    fn on_zeros(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        match self.filter.profile().zeros {
            Zeros::Read(wanted) => self.on_bytes(&vec![0; wanted.min(ZEROS_READ_SIZE)], ctx),
            Zeros::Hoard => self.start_hoarding(0),
            Zeros::NotModelled => {
                self.print_error("podlab does not model endless zeros here", &mut ctx.out);
                Step::exit(1)
            }
        }
    }

    fn give_up_storing(&mut self, bytes: u64, ctx: &mut GuestContext<'_, '_>) -> Step {
        let name = &self.name;
        // On a machine itself there is no memory limit to learn about.
        if ctx.kernel.sandbox.is_login() {
            let [line, all] = [LINE_MAX as u64 >> 20, TOOL_INPUT_BYTES >> 20];
            ctx.out.eprintln(&format!(
                "podlab: {name} holds at most {line} MiB of one line and {all} MiB in all, which \
                 is podlab's own limit"
            ));
            return Step::exit(REFUSED);
        }

        ctx.kernel.explain_limit(&format!(
            "{name} holds more than podlab stores; from here on it only takes memory"
        ));
        self.start_hoarding(bytes)
    }

    /// Simulates unbounded buffering: memory use grows from `bytes`, and no output follows.
    fn start_hoarding(&mut self, bytes: u64) -> Step {
        self.hoarded_bytes = Some(bytes);

        // What was really stored is not needed any more.
        self.filter = Box::new(Cat);
        self.line_buffer = Vec::new();
        self.buffered_bytes = 0;
        Step::Again
    }

    /// The filter needs no more input: moves on to the next file, or exits.
    fn stop_reading(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        self.line_buffer = Vec::new();
        self.searched = 0;
        if self.initial_filter.is_some() {
            return self.next_input(ctx);
        }
        Step::exit(self.filter.on_end(&mut ctx.out.stdout))
    }

    /// Ends the current input, if there is one, and opens the next or exits.
    fn next_input(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        // The last line may lack a newline.
        if !self.line_buffer.is_empty() {
            let line = std::mem::take(&mut self.line_buffer);
            self.searched = 0;
            let demand = self.filter.on_unended_line(&line, &mut ctx.out.stdout);
            if demand == Demand::Enough && self.initial_filter.is_none() {
                return self.stop_reading(ctx);
            }
            if self.filter.is_suspended() {
                return Step::Again;
            }
        }

        let has_started = self.next_file > 0;
        if has_started && self.next_file >= self.inputs.files.len() {
            let code = self.filter.on_end(&mut ctx.out.stdout);
            // Once it has been resumed, the next read finds the end again.
            if self.filter.is_suspended() {
                return Step::Again;
            }
            self.redirect_output(ctx);
            return Step::exit(if self.error_code > 0 { self.error_code } else { code });
        }
        if has_started && let Some(initial) = &self.initial_filter {
            self.filter.on_end(&mut ctx.out.stdout);
            self.filter = initial.clone();
        }

        if std::mem::take(&mut self.inputs.is_recursive) {
            let cwd = ctx.cwd();
            if let Ok(view) = ctx.view() {
                self.inputs.files = self.inputs.selection.expand(&self.inputs.files, &cwd, &view);
            }
            // An empty list must not be taken for standard input.
            if self.inputs.files.is_empty() {
                return Step::exit(1);
            }
        }

        self.open_input(ctx);
        if self.input.is_none() && self.inputs.stops_at_open_error {
            return Step::exit(self.error_code);
        }

        self.pace.count_files(1);
        ready!(self.pace.pause(ctx.host, ctx.kernel));
        Step::Again
    }

    fn redirect_output(&mut self, ctx: &mut GuestContext<'_, '_>) {
        let Some(file) = self.inputs.output.take() else { return };
        let bytes = std::mem::take(&mut ctx.out.stdout);
        if let Err(error) = write_file(&file, OpenMode::Write, &bytes, ctx) {
            self.error_code = self.inputs.failure_code;
            self.print_error(&format!("open failed: {file}: {error}"), &mut ctx.out);
        }
    }

    /// Opens the next file; without any it is standard input.
    fn open_input(&mut self, ctx: &mut GuestContext<'_, '_>) {
        let file = self.inputs.files.get(self.next_file).cloned();
        self.next_file += 1;

        let opened = match file.as_deref() {
            None | Some("-") => standard_input(ctx.host, ctx.kernel),
            Some(file) => self.open_file(file, ctx),
        };
        self.input = opened.ok();
        if let Err(error) = opened {
            self.report_open_error(file.as_deref().unwrap_or(""), error, &mut ctx.out);
            return;
        }

        if self.inputs.skips_own_output && self.input.is_some_and(|it| is_own_output(it, ctx)) {
            let name = file.as_deref().unwrap_or("-");
            self.print_error(&format!("{name}: input file is output file"), &mut ctx.out);
            self.error_code = 1;
            self.input = None;
            return;
        }

        self.filter.on_open(file.as_deref(), &mut ctx.out.stdout);
        if self.initial_filter.is_some() && !self.inputs.hides_titles {
            let gap = if self.next_file > 1 { "\n" } else { "" };
            let title = file.as_deref().unwrap_or("standard input");
            ctx.out.print(&format!("{gap}==> {title} <==\n"));
        }
    }

    fn open_file(&mut self, file: &str, ctx: &mut GuestContext<'_, '_>) -> Result<OpenId, Errno> {
        if let Some(previous) = self.descriptor.take() {
            ctx.kernel.close(ctx.host, previous);
        }

        let cwd = ctx.cwd();
        operand::check(file, &cwd, &ctx.view()?)?;
        let path = ctx.absolute_path(file);
        let open = ctx.kernel.open_path(ctx.host, &path, OpenMode::Read)?;
        // With a descriptor, the file is closed when the process exits.
        self.descriptor = ctx.kernel.install_descriptor(ctx.host, open);
        Ok(open)
    }

    fn report_open_error(&mut self, file: &str, error: Errno, out: &mut Output) {
        self.error_code = self.inputs.failure_code;
        if self.inputs.is_silent {
            return;
        }

        // A real directory can be opened; busybox only notices when it reads.
        let text = match (self.flavour, error) {
            (Flavour::Busybox, Errno::IsDirectory) => "read error: Is a directory".to_owned(),
            _ => (self.inputs.open_error)(file, error, self.flavour),
        };
        self.print_error(&text, out);
    }
}

/// Whether the input is the file to which the standard output goes, and is not empty.
fn is_own_output(input: OpenId, ctx: &mut GuestContext<'_, '_>) -> bool {
    let sandbox = &ctx.kernel.sandbox;
    let path_of = |open: &OpenId| match &sandbox.open.get(open)?.kind {
        OpenKind::File(handle) => Some(handle.path.clone()),
        _ => None,
    };
    let output = sandbox.processes.get(&ctx.host).and_then(|own| own.descriptors.get(&1));
    let Some(path) = path_of(&input).filter(|path| output.and_then(path_of).as_ref() == Some(path))
    else {
        return false;
    };
    ctx.view().is_ok_and(|view| content::open(&view, &path).is_ok_and(|file| !file.is_empty()))
}

/// Moves to the end of a file of which only zeros that are not stored are left. Returns how many.
fn skip_unstored_zeros(input: OpenId, ctx: &mut GuestContext<'_, '_>) -> u64 {
    let kind = ctx.kernel.sandbox.open.get(&input).map(|open| open.kind.clone());
    let Some(OpenKind::File(mut handle)) = kind else { return 0 };
    let Some(view) = ctx.kernel.view(handle.container, handle.user) else { return 0 };

    // The path of a handle already includes the `chroot` directory.
    let view = View { base: Arc::default(), ..view };
    let zeros = match content::open(&view, &handle.path) {
        Ok(file) if handle.offset >= file.bytes().len() as u64 => {
            file.len().saturating_sub(handle.offset)
        }
        _ => return 0,
    };

    handle.offset += zeros;
    if let Some(open) = ctx.kernel.sandbox.open.get_mut(&input) {
        open.kind = OpenKind::File(handle);
    }
    zeros
}
