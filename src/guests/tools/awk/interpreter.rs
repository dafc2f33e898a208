//! The awk interpreter: its state, main loop, and CPU and memory accounting.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_machine::guest::{Guest, GuestContext, Output};
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::container::Environment;
use podlab_machine::kernel::process::{ExitStatus, HostPid, WaitReason};
use podlab_machine::kernel::run::Step;
use podlab_machine::ready;

use super::array::Array;
use super::bytecode::{Code, SPECIAL_VARIABLES, Slot, slot};
use super::record::{FIELDS_MAX, Record};
use super::regex_cache::RegexCache;
use super::streams::{BUFFER_SIZE, Reader, Streams};
use super::value::{Value, to_integer};
use crate::run::{LINGER, is_watched};

/// Work units between two charges of CPU time: one per instruction, and more for long strings.
const SLICE_WORK: usize = 500;
/// mawk is ten times as fast; the higher cost lets podlab keep up with a program that never waits.
const SLICE_COST_MICROS: u64 = 250;
const BYTES_PER_WORK_UNIT: usize = 64;
/// In bytes. A process that uses more ends as out of memory.
pub(super) const MEMORY_MAX: usize = podlab_model::limits::VARIABLE_BYTES;
/// The maximum call depth.
const FRAMES_MAX: usize = 1_000;

/// Why execution does not continue with the next instruction.
pub(super) enum Interrupt {
    /// The instruction is retried after this wait.
    Wait(Step),
    RuntimeError(String),
    /// An input file cannot be opened.
    OpenError(String),
    OutOfMemory,
    /// The program has finished, and its streams are closed.
    End,
}

impl From<Step> for Interrupt {
    fn from(step: Step) -> Self {
        Self::Wait(step)
    }
}

#[derive(Clone, Debug)]
pub(super) struct Frame {
    pub(super) return_address: usize,
    /// The stack index of the first local variable.
    pub(super) base: usize,
    pub(super) iterator_count: usize,
    /// Local arrays, released on return.
    pub(super) arrays: Vec<usize>,
}

/// Which part of the program runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Phase {
    Begin,
    Main,
    End,
    Closing,
}

/// A running awk.
#[derive(Clone, Debug)]
pub(crate) struct Awk {
    pub(super) code: Arc<Code>,
    pub(super) flavour: Flavour,
    pub(super) env: Environment,
    pub(super) pc: usize,
    /// The global variables, then the local variables and operands of each call.
    pub(super) stack: Vec<Value>,
    pub(super) frames: Vec<Frame>,
    /// The keys still to come in each running `for (k in a)`.
    pub(super) iterators: Vec<Vec<Arc<str>>>,
    pub(super) arrays: Vec<Array>,
    free_arrays: Vec<usize>,
    /// Whether each range pattern is active.
    pub(super) ranges: Vec<bool>,
    pub(super) record: Record,
    pub(super) regexes: RegexCache,
    /// The last `RS` that was compiled, and its regex.
    pub(super) record_separator_regex: Option<(Arc<str>, Arc<regex::bytes::Regex>)>,
    pub(super) streams: Streams,
    pub(super) stdout_buffer: Vec<u8>,
    /// When the buffer is written, if no input comes first.
    flush_at: Option<SimTime>,
    pub(super) phase: Phase,
    pub(super) status: i32,
    /// Operands that are still to be read.
    pub(super) files: VecDeque<String>,
    pub(super) input: Option<Reader>,
    pub(super) has_read: bool,
    /// The process that `system` waits for.
    pub(super) child: Option<HostPid>,
    /// The state of `rand`.
    pub(super) random: u64,
    /// What the next `srand` returns.
    pub(super) seed: f64,
    /// Work units since CPU time was last charged.
    work: usize,
    /// Output was written that must not stay buffered.
    needs_flush: bool,
    field_limit: FieldLimit,
}

/// Whether an assignment has run into [`FIELDS_MAX`]. The user is told once.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum FieldLimit {
    Unreached,
    Reached,
    Reported,
}

impl Awk {
    pub(super) fn with_code(code: Arc<Code>, flavour: Flavour, env: Environment) -> Self {
        let stack = vec![Value::Unset; code.globals.len()];
        let ranges = vec![false; code.range_count];
        let mut awk = Self {
            code,
            flavour,
            env: Arc::clone(&env),
            pc: 0,
            stack,
            frames: Vec::new(),
            iterators: Vec::new(),
            arrays: Vec::new(),
            free_arrays: Vec::new(),
            ranges,
            record: Record::default(),
            regexes: RegexCache::default(),
            record_separator_regex: None,
            streams: Streams::default(),
            stdout_buffer: Vec::new(),
            flush_at: None,
            phase: Phase::Begin,
            status: 0,
            files: VecDeque::new(),
            input: None,
            has_read: false,
            child: None,
            random: 1,
            seed: 0.0,
            work: 0,
            needs_flush: false,
            field_limit: FieldLimit::Unreached,
        };

        for (index, text) in [
            (slot::FS, " "),
            (slot::OFS, " "),
            (slot::ORS, "\n"),
            (slot::RS, "\n"),
            (slot::SUBSEP, "\x1c"),
            (slot::CONVFMT, "%.6g"),
            (slot::OFMT, "%.6g"),
        ] {
            awk.stack[index] = Value::from_text(text);
        }
        awk.stack[slot::NR] = Value::Number(0.0);
        awk.stack[slot::FNR] = Value::Number(0.0);

        let environment = awk.array(Slot::Global(slot::ENVIRON));
        for (name, value) in env.iter() {
            awk.arrays[environment].set(name.into(), Value::StrNum(value.as_str().into()));
        }
        awk
    }

    pub(super) fn set_global(&mut self, index: usize, value: Value) {
        self.stack[index] = value;
    }

    pub(super) fn set_arguments(&mut self, args: &[String]) {
        let arguments = self.array(Slot::Global(slot::ARGV));
        for (index, arg) in args.iter().enumerate() {
            self.arrays[arguments]
                .set(index.to_string().into(), Value::StrNum(arg.as_str().into()));
        }
        self.stack[slot::ARGC] = Value::Number(args.len() as f64);
    }

    /// `-v name=value`, or an assignment operand.
    pub(super) fn assign(&mut self, name: &str, value: &str) {
        // A variable that the program does not name makes no difference.
        if let Some(index) = self.code.globals.iter().position(|global| global == name) {
            self.stack[index] = Value::StrNum(super::lexer::unescape(value).into());
        }
    }

    pub(super) fn global_text(&self, index: usize) -> Arc<str> {
        self.stack[index].text(self.flavour, "%.6g")
    }

    pub(super) fn text(&self, value: &Value) -> Arc<str> {
        match value {
            Value::Text(text) | Value::StrNum(text) => Arc::clone(text),
            other => other.text(self.flavour, &self.global_text(slot::CONVFMT)),
        }
    }

    pub(super) fn frame_base(&self) -> usize {
        self.frames.last().map_or(0, |frame| frame.base)
    }

    /// The index of the array in a slot, which is created if necessary.
    pub(super) fn array(&mut self, slot: Slot) -> usize {
        self.array_at(slot.stack_index(self.frame_base()))
    }

    fn array_at(&mut self, index: usize) -> usize {
        let array = match self.stack[index] {
            Value::Array(array) => return array,
            // The caller's variable becomes the same array.
            Value::Reference(origin) => self.array_at(origin),
            _ => {
                let array = self.free_arrays.pop().unwrap_or_else(|| {
                    self.arrays.push(Array::default());
                    self.arrays.len() - 1
                });
                // A local array belongs to the call whose frame holds the variable, and is released
                // on its return.
                let owner = self.frames.iter_mut().rev().find(|frame| frame.base <= index);
                if let Some(owner) = owner.filter(|_| index >= self.code.globals.len()) {
                    owner.arrays.push(array);
                }
                array
            }
        };

        self.stack[index] = Value::Array(array);
        array
    }

    /// Makes the arrays of a finished call available for reuse.
    pub(super) fn release_arrays(&mut self, arrays: Vec<usize>) {
        for array in arrays {
            self.arrays[array].clear();
            self.free_arrays.push(array);
        }
    }

    pub(super) fn may_call(&self) -> bool {
        self.frames.len() < FRAMES_MAX
    }

    fn run_out_of_memory(&self, host: HostPid, kernel: &mut Kernel<'_>) -> Step {
        kernel.kill_for_variables(host);
        Step::Exit(ExitStatus::OomKilled)
    }

    /// Ends the slice, so that output is handled before the next instruction.
    pub(super) fn request_flush(&mut self) {
        self.needs_flush = true;
    }

    /// Notes that the record is to have `count` fields, which may be more than it gets.
    pub(super) fn note_field_limit(&mut self, count: usize) {
        if count > FIELDS_MAX
            && count > self.record.field_count()
            && self.field_limit == FieldLimit::Unreached
        {
            self.field_limit = FieldLimit::Reached;
            // The program may exit before its slice is used up.
            self.request_flush();
        }
    }

    /// Accounts for the work of processing a string. Fails if it exceeds the memory limit.
    pub(super) fn charge_string(&mut self, text: &str) -> Result<(), Interrupt> {
        self.work += text.len() / BYTES_PER_WORK_UNIT;
        if text.len() > MEMORY_MAX { Err(Interrupt::OutOfMemory) } else { Ok(()) }
    }

    /// Writes buffered output, then the error message, and returns the exit code.
    fn fail(&self, message: &str, out: &mut Output) -> i32 {
        out.stdout.extend_from_slice(&self.stdout_buffer);
        out.stderr.extend_from_slice(message.as_bytes());
        if self.flavour == Flavour::Gnu { 2 } else { 1 }
    }

    fn format_runtime_error(&self, text: &str) -> String {
        if self.flavour == Flavour::Busybox {
            return format!("awk: cmd. line:1: {text}\n");
        }

        let place = format!(
            "\tFILENAME=\"{}\" FNR={} NR={}\n",
            self.global_text(slot::FILENAME),
            self.stack[slot::FNR].number(),
            self.stack[slot::NR].number()
        );
        format!("awk: run time error: {text}\n{place}")
    }

    /// The bytes in variables and arrays.
    pub(super) fn memory_used(&self) -> usize {
        let texts = self.stack.iter().map(|value| match value {
            Value::Text(text) | Value::StrNum(text) => text.len(),
            _ => 0,
        });
        texts.sum::<usize>() + self.arrays.iter().map(|array| array.bytes).sum::<usize>()
    }

    /// Unwinds all calls and iterations, and jumps to `pc`.
    pub(super) fn enter_phase(&mut self, phase: Phase, pc: usize) {
        let calls = std::mem::take(&mut self.frames);
        for frame in calls {
            self.release_arrays(frame.arrays);
        }
        self.stack.truncate(self.code.globals.len());
        self.iterators.clear();
        self.phase = phase;
        self.pc = pc;
    }

    /// Converts a field number, `NF` or string position.
    pub(super) fn to_index(value: f64) -> usize {
        usize::try_from(to_integer(value)).unwrap_or(0)
    }
}

impl Awk {
    /// Makes a wait end soon, to write the buffered lines if somebody watches for them.
    fn linger(&mut self, step: Step, host: HostPid, kernel: &Kernel<'_>, out: &mut Output) -> Step {
        let Step::Wait(reason @ WaitReason::Pipe(_), None) = step else { return step };
        if self.stdout_buffer.is_empty() || !is_watched(host, kernel) {
            self.flush_at = None;
            return step;
        }

        let due = *self.flush_at.get_or_insert(kernel.now + LINGER);
        if kernel.now < due {
            return Step::Wait(reason, Some(due));
        }
        self.flush_at = None;
        out.stdout.append(&mut self.stdout_buffer);
        step
    }
}

impl Guest for Awk {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let (host, kernel, out) = ctx.split();

        let code = Arc::clone(&self.code);
        loop {
            ready!(self.streams.flush(BUFFER_SIZE, kernel));
            self.needs_flush = false;
            while self.work < SLICE_WORK && !self.needs_flush {
                self.work += 1;
                match self.execute(&code.instructions[self.pc], host, kernel) {
                    Ok(()) => {}
                    Err(Interrupt::OutOfMemory) => return self.run_out_of_memory(host, kernel),
                    Err(Interrupt::Wait(step)) => {
                        // `Step::Again` requests a flush of stdout.
                        if step == Step::Again {
                            out.stdout.append(&mut self.stdout_buffer);
                        }
                        return self.linger(step, host, kernel, out);
                    }
                    Err(Interrupt::OpenError(text)) => {
                        return Step::exit(self.fail(&format!("awk: {text}\n"), out));
                    }
                    Err(Interrupt::RuntimeError(text)) => {
                        return Step::exit(self.fail(&self.format_runtime_error(&text), out));
                    }
                    Err(Interrupt::End) => return Step::exit(self.status),
                }
            }

            if self.field_limit == FieldLimit::Reached {
                self.field_limit = FieldLimit::Reported;
                kernel
                    .explain_limit(&format!("awk extends a record to at most {FIELDS_MAX} fields"));
            }
            if self.memory_used() > MEMORY_MAX {
                return self.run_out_of_memory(host, kernel);
            }

            let work = std::mem::take(&mut self.work) as u64;
            if let Some(until) =
                kernel.charge_cpu(host, work * SLICE_COST_MICROS / SLICE_WORK as u64)
            {
                return Step::Wait(WaitReason::Time, Some(until));
            }

            let buffer_limit = if self.flavour == Flavour::Busybox || is_terminal(host, kernel) {
                0
            } else {
                BUFFER_SIZE
            };
            if self.stdout_buffer.len() > buffer_limit {
                out.stdout.append(&mut self.stdout_buffer);
                return Step::Again;
            }
        }
    }

    fn held_bytes(&self) -> u64 {
        self.memory_used() as u64
    }
}

/// Output to a terminal is not buffered.
fn is_terminal(host: HostPid, kernel: &Kernel<'_>) -> bool {
    let process = kernel.sandbox.processes.get(&host);
    process
        .and_then(|process| process.descriptors.get(&1))
        .is_some_and(|open| kernel.terminal_of(*open).is_some())
}

// The names of the special variables must match the slot constants.
const _: () = assert!(SPECIAL_VARIABLES.len() == slot::ARGV + 1);
