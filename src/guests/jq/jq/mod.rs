//! `jq`: runs a filter on each input, prints the results, and does what builtins ask of the world.
//!
//! A filter is [parsed](parse) into a [`program`], which the [`machine`] runs in steps, so that it
//! uses CPU time and waits for input like any other process. Source: jq's `main.c`.

mod builtins;
mod error;
mod inputs;
mod machine;
mod options;
mod parse;
mod program;

use podlab_machine::guest::Output;

use self::builtins::Effect;
use self::error::{Error, describe};
use self::inputs::{Input, Inputs};
use self::machine::{Event, Machine};
use self::options::{Options, Stop};
use self::parse::CompileError;
use crate::json::{Colours, Indent, Object, ReadError, Style, Value};
use crate::limits::{Refusal, check_bytes};
use crate::process::{BYTES_PER_WORK, Exit, Host, Progress, Tool};

/// Units of work between two charges of CPU time.
const SLICE_WORK: u64 = 2_000;
/// What the C library collects before it writes to a pipe or a file.
const BUFFER_BYTES: usize = 4_096;

const USAGE_ERROR: Exit = Exit(2);
const COMPILE_ERROR: Exit = Exit(3);
const RUNTIME_ERROR: Exit = Exit(5);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    Reading,
    Filtering,
    /// Only the buffer remains to be written.
    Ending(Exit),
}

#[derive(Clone, Debug)]
pub(crate) struct Jq {
    options: Options,
    environment: Value,
    inputs: Inputs,
    machine: Machine,
    phase: Phase,
    /// Results that have not been written. Unlike the real jq, it writes them before it waits.
    buffer: Vec<u8>,
    /// Whether the last result was neither false nor null.
    was_last_true: Option<bool>,
    /// Whether the filter has failed on the last input. Earlier ones do not count.
    has_failed: bool,
}

fn refuse(refusal: &Refusal, out: &mut Output) {
    out.eprintln(&format!("podlab: jq: {refusal}"));
}

fn report_compile_error(error: CompileError, filter: &str, out: &mut Output) {
    let reports = match error {
        CompileError::Refused(refusal) => return refuse(&refusal, out),
        CompileError::NoProgram => {
            vec!["jq: error: Top-level program not given (try \".\")".to_owned()]
        }
        CompileError::Mistakes(mistakes) => mistakes.iter().map(|it| it.report(filter)).collect(),
    };
    let plural = if reports.len() > 1 { "s" } else { "" };
    out.eprintln(&reports.join("\n"));
    out.eprintln(&format!("jq: {} compile error{plural}", reports.len()));
}

/// The variables that a filter finds defined.
fn globals(options: &Options, environment: &Value) -> Object {
    let arguments = [
        ("positional", options.positional.clone().into()),
        ("named", options.named.clone().into()),
    ];
    let mut globals = options.named.clone();
    globals.insert("ARGS".into(), Value::object(&arguments));
    globals.insert("ENV".into(), environment.clone());
    globals
}

impl Tool for Jq {
    fn start(args: &[String], host: &mut dyn Host, out: &mut Output) -> Result<Self, Exit> {
        let mut options = Options::parse(args, host).map_err(|stop| {
            match &stop {
                Stop::Answer(text) => out.print(text),
                Stop::Failure(message) => out.eprintln(message),
                Stop::Refused(refusal) => refuse(refusal, out),
            }
            if matches!(stop, Stop::Answer(_)) { Exit(0) } else { USAGE_ERROR }
        })?;
        options.unbuffered |= host.is_terminal(1);

        let mut variables = Object::default();
        for (name, value) in host.variables() {
            variables.insert(name.into(), value.into());
        }
        let colours = variables
            .get("JQ_COLORS")
            .and_then(Value::as_str)
            .map_or(Some(Colours::default()), Colours::parse);
        if colours.is_none() {
            out.eprintln("Failed to set $JQ_COLORS");
        }
        options.style.colours = options.colour.then(|| colours.unwrap_or_default());

        let environment = Value::from(variables);
        let program = parse::compile(&options.filter, &globals(&options, &environment));
        let mut machine = Machine::new(program.map_err(|error| {
            report_compile_error(error, &options.filter, out);
            COMPILE_ERROR
        })?);
        machine.start(Value::Null);

        Ok(Self {
            inputs: Inputs::new(&options),
            phase: if options.null_input { Phase::Filtering } else { Phase::Reading },
            options,
            environment,
            machine,
            buffer: Vec::new(),
            was_last_true: None,
            has_failed: false,
        })
    }

    fn advance(&mut self, host: &mut dyn Host, out: &mut Output) -> Progress {
        // What goes to standard error ends a slice, so that it keeps its place among the results.
        while self.machine.work < SLICE_WORK && out.stderr.is_empty() {
            let is_waiting = match self.phase {
                Phase::Reading => self.read(host, out),
                Phase::Filtering => self.filter(host, out),
                Phase::Ending(exit) => {
                    out.stdout.append(&mut self.buffer);
                    return Progress::Done(exit);
                }
            };
            self.machine.work += std::mem::take(&mut self.inputs.work);

            if self.options.unbuffered || self.buffer.len() >= BUFFER_BYTES || is_waiting {
                out.stdout.append(&mut self.buffer);
            }
            if is_waiting && out.is_empty() {
                return Progress::NeedsInput;
            }
            if is_waiting {
                break;
            }
        }
        Progress::Worked(std::mem::take(&mut self.machine.work))
    }

    fn held_bytes(&self) -> u64 {
        self.machine.held_bytes() + self.inputs.held_bytes()
    }
}

impl Jq {
    /// Looks for the next input. Returns whether it has to wait for it.
    fn read(&mut self, host: &mut dyn Host, out: &mut Output) -> bool {
        match self.inputs.next(host, out) {
            Input::Pending => return true,
            Input::Unfinished => {}
            Input::End => self.phase = Phase::Ending(self.exit()),
            Input::Value(input) => {
                self.machine.start(input);
                self.has_failed = false;
                self.phase = Phase::Filtering;
            }
            Input::Invalid(ReadError::Refused(refusal)) => self.fail(refusal.into(), out),
            Input::Invalid(ReadError::Syntax(message)) if self.options.framing.records => {
                out.eprintln(&format!("jq: ignoring parse error: {message}"));
            }
            Input::Invalid(ReadError::Syntax(message)) => {
                out.eprintln(&format!("jq: parse error: {message}"));
                self.has_failed = true;
                self.phase = Phase::Ending(self.exit());
            }
        }
        false
    }

    /// Runs the filter up to its next event. Returns whether it has to wait for input.
    fn filter(&mut self, host: &mut dyn Host, out: &mut Output) -> bool {
        match self.machine.run(SLICE_WORK) {
            Event::Paused => {}
            Event::Output(result) => self.print(&result, out),
            Event::Finished => self.finish_input(),
            Event::Failed(error) => self.fail(error, out),
            Event::Effect(effect @ (Effect::Input | Effect::NextInput), _) => {
                return self.supply_input(effect, host, out);
            }
            Event::Effect(effect, value) => self.perform(effect, value, host, out),
        }
        false
    }

    fn finish_input(&mut self) {
        let is_last = self.options.null_input || self.inputs.has_failed_to_open;
        self.phase = if is_last { Phase::Ending(self.exit()) } else { Phase::Reading };
    }

    fn exit(&self) -> Exit {
        match self.was_last_true {
            _ if self.inputs.has_failed_to_open => USAGE_ERROR,
            _ if self.has_failed => RUNTIME_ERROR,
            None if self.options.exit_status => Exit(4),
            Some(false) if self.options.exit_status => Exit(1),
            _ => Exit(0),
        }
    }

    fn fail(&mut self, error: Error, out: &mut Output) {
        let position = self.inputs.position();
        match error {
            Error::Refused(refusal) => {
                refuse(&refusal, out);
                self.phase = Phase::Ending(RUNTIME_ERROR);
                return;
            }
            Error::Thrown(Value::String(text)) => {
                out.eprintln(&format!("jq: error (at {position}): {text}"))
            }
            Error::Thrown(other) => {
                out.eprintln(&format!("jq: error (at {position}) (not a string): {other}"))
            }
        }
        self.has_failed = true;
        self.finish_input();
    }

    fn print(&mut self, result: &Value, out: &mut Output) {
        let Options { style, terminator, raw_output, framing, .. } = &self.options;

        let text = match result.as_str().filter(|_| *raw_output) {
            Some(_) if style.ascii => Style { ascii: true, ..Style::default() }.format(result),
            Some(text) if *terminator == "\0" && text.contains('\0') => {
                let message = "Cannot dump a string containing NUL with --raw-output0 option";
                return self.fail(Error::new(message), out);
            }
            Some(text) => text.to_owned(),
            None if framing.records => format!("\x1e{}", style.format(result)),
            None => style.format(result),
        };

        if let Err(refusal) = check_bytes(text.len() as u64) {
            return self.fail(refusal.into(), out);
        }

        self.buffer.extend_from_slice(text.as_bytes());
        self.buffer.extend_from_slice(terminator.as_bytes());
        self.machine.work += 2 * text.len() as u64 / BYTES_PER_WORK;
        self.was_last_true = Some(result.is_true());
    }

    /// Answers `input` if it can. Returns whether it has to wait.
    fn supply_input(&mut self, effect: Effect, host: &mut dyn Host, out: &mut Output) -> bool {
        match self.inputs.next(host, out) {
            Input::Pending => return true,
            Input::Unfinished => {}
            Input::Value(input) => self.machine.answer(Ok(Some(input))),
            Input::End if effect == Effect::NextInput => self.machine.answer(Ok(None)),
            Input::End => self.machine.answer(Err("break".into())),
            Input::Invalid(ReadError::Syntax(message)) => self.machine.answer(Err(message.into())),
            Input::Invalid(ReadError::Refused(refusal)) => self.fail(refusal.into(), out),
        }
        false
    }

    fn perform(&mut self, effect: Effect, value: Value, host: &dyn Host, out: &mut Output) {
        let result = match effect {
            Effect::InputFilename => self.inputs.file_name(),
            Effect::InputLineNumber => self.inputs.line_number().into(),
            Effect::Environment => self.environment.clone(),
            Effect::Now => (host.unix_millis() as f64 / 1_000.0).into(),
            Effect::Debug => {
                let style = Style { indent: Indent::Compact, ..self.options.style.clone() };
                out.eprintln(&style.format(&vec!["DEBUG:".into(), value.clone()].into()));
                value
            }
            Effect::Stderr => {
                out.eprint(&value.as_str().map_or_else(|| value.to_string(), str::to_owned));
                value
            }
            Effect::Halt => return self.halt(&vec![Value::Null, 0.into()].into(), out),
            Effect::HaltError => return self.halt(&value, out),
            Effect::Input | Effect::NextInput => unreachable!("inputs are supplied elsewhere"),
        };
        self.machine.work += out.stderr.len() as u64 / BYTES_PER_WORK;
        self.machine.answer(Ok(Some(result)));
    }

    fn halt(&mut self, message_and_code: &Value, out: &mut Output) {
        let message = message_and_code.child(0).unwrap_or(&Value::Null);
        let Some(code) = message_and_code.child(1).and_then(Value::as_number) else {
            let complaint = format!("{} halt_error/1: number required", describe(message));
            return self.machine.answer(Err(complaint.into()));
        };

        match message {
            Value::Null => {}
            Value::String(text) => out.eprint(text),
            other => out.eprintln(&other.to_string()),
        }
        self.phase = Phase::Ending(Exit((code as i32).max(0) & 0xff));
    }
}
