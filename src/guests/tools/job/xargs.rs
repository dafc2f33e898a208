//! `xargs`: runs commands with arguments read from stdin.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_guest_common::escaped_bytes;
use podlab_guest_common::stdio::check_line_length;
use podlab_machine::fs::Errno;
use podlab_machine::guest::{CommandError, Context, Guest, GuestContext, Output};
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::descriptor::{OpenKind, ReadOutcome};
use podlab_machine::kernel::process::{ExitStatus, HostPid, WaitReason};
use podlab_machine::kernel::run::Step;
use podlab_machine::options::{Arguments, Syntax};
use podlab_machine::ready;

/// Arguments per command without `-n`; the real limit is 128 KiB.
const DEFAULT_MAX_ARGS: usize = 5_000;

/// The cap on `-P`; a Pod cannot have many more processes.
const PARALLELISM_MAX: usize = 64;

const SYNTAX: Syntax<'static> = Syntax {
    with_value: "nILPds",
    with_optional_value: "i",
    long_options: &[],
    stops_at_operand: true,
};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum SplitMode {
    /// By white space, with quotes.
    Words,
    /// `-L`: the same, but the words of a line stay together.
    Lines,
    /// `-I`: a line is one word, whose quotes are removed.
    WholeLines,
    /// `-0`, `-d`: by one byte.
    Byte(u8),
}

#[derive(Clone, Debug)]
pub(crate) struct Xargs {
    flavour: Flavour,
    split_mode: SplitMode,
    /// `-n`, `-L`
    max_args: usize,
    /// `-I`
    placeholder: Option<String>,
    is_verbose: bool,
    /// `-r`
    no_run_if_empty: bool,
    /// `-P`
    max_procs: usize,
    /// `-P` asks for more than [`PARALLELISM_MAX`], and the user has not been told yet.
    exceeds_limit: bool,
    command: Vec<String>,
    bytes: Vec<u8>,
    is_eof: bool,
    /// What `max_args` counts: a word, or with `-L` the words of a line.
    items: VecDeque<Vec<String>>,
    /// With `-L`, a line that ends with a blank goes on in the next.
    continued_line: Vec<String>,
    running: Vec<HostPid>,
    has_run: bool,
    status: i32,
    is_stopped: bool,
}

impl Xargs {
    pub(crate) fn new(context: &mut Context<'_, '_>) -> Result<Self, CommandError> {
        let arguments = Arguments::parse_with(&context.argv[1..], &SYNTAX);
        let command = arguments.operands.clone();

        let placeholder = arguments
            .value('I')
            .or_else(|| arguments.value('i'))
            .map(|text| if text.is_empty() { "{}".to_owned() } else { text });
        let lines = arguments.number('L');
        let split_mode = if arguments.letters.contains('0') {
            SplitMode::Byte(0)
        } else if let Some(delimiter) = arguments.value('d') {
            SplitMode::Byte(
                podlab_guest_common::escape::unescape(&delimiter, false)
                    .0
                    .bytes()
                    .next()
                    .unwrap_or(b'\n'),
            )
        } else if placeholder.is_some() {
            SplitMode::WholeLines
        } else if lines.is_some() {
            SplitMode::Lines
        } else {
            SplitMode::Words
        };

        let zero = ['n', 'L'].into_iter().find(|letter| arguments.number(*letter) == Some(0));
        if let Some(letter) = zero.filter(|_| context.flavour == Flavour::Gnu) {
            return Err((1, format!("value 0 for -{letter} option should be >= 1")));
        }
        let max_args = if placeholder.is_some() {
            1
        } else {
            arguments.number('n').or(lines).unwrap_or(DEFAULT_MAX_ARGS)
        };

        Ok(Self {
            flavour: context.flavour,
            split_mode,
            max_args: max_args.max(1),
            placeholder,
            is_verbose: arguments.letters.contains('t'),
            no_run_if_empty: arguments.letters.contains('r'),
            // 0 means as many as possible.
            max_procs: arguments.number('P').map_or(1, |count| {
                if count == 0 { PARALLELISM_MAX } else { count.min(PARALLELISM_MAX) }
            }),
            exceeds_limit: arguments
                .number('P')
                .is_some_and(|count| count == 0 || count > PARALLELISM_MAX),
            command: if command.is_empty() { vec!["echo".to_owned()] } else { command },
            bytes: Vec::new(),
            is_eof: false,
            items: VecDeque::new(),
            continued_line: Vec::new(),
            running: Vec::new(),
            has_run: false,
            status: 0,
            is_stopped: false,
        })
    }

    fn read_input(
        &mut self,
        host: HostPid,
        kernel: &mut Kernel<'_>,
        out: &mut Output,
    ) -> Result<(), Step> {
        let input = kernel
            .sandbox
            .processes
            .get(&host)
            .and_then(|process| process.descriptors.get(&0))
            .copied();

        // What is left of earlier reads has no delimiter.
        let searched = self.bytes.len();
        check_line_length(searched, kernel)?;

        let read = input.map_or(Ok(ReadOutcome::Eof), |input| kernel.read(input, usize::MAX));
        match read {
            Ok(ReadOutcome::Bytes(bytes)) => self.bytes.extend(bytes),
            Ok(ReadOutcome::WouldBlock(pipe)) => {
                return Err(Step::Wait(WaitReason::Pipe(pipe), None));
            }
            Ok(ReadOutcome::Eof | ReadOutcome::Zeros) | Err(_) => self.is_eof = true,
        }

        // Only complete lines are split, because an item may continue in the next read.
        let delimiter = if let SplitMode::Byte(byte) = self.split_mode { byte } else { b'\n' };
        let end = match self.bytes[searched..].iter().rposition(|byte| *byte == delimiter) {
            _ if self.is_eof => self.bytes.len(),
            Some(at) => searched + at + 1,
            None => 0,
        };
        let piece: Vec<u8> = self.bytes.drain(..end).collect();
        let text = escaped_bytes::decode(&piece);

        if let Err(kind) = self.add_items(&text) {
            let rest = match self.flavour {
                Flavour::Gnu => {
                    "; by default quotes are special to xargs unless you use the -0 option"
                }
                Flavour::Busybox => "",
            };
            out.eprint(&format!("xargs: unmatched {kind} quote{rest}\n"));
            self.is_stopped = true;
            self.status = 1;
        }
        Ok(())
    }

    /// # Errors
    /// The kind of an unmatched quote.
    fn add_items(&mut self, text: &str) -> Result<(), &'static str> {
        // To GNU's, a carriage return is part of a word.
        let blanks = if self.flavour == Flavour::Gnu { " \t\n" } else { " \t\n\r\x0b\x0c" };
        let lines = text.split('\n').map(str::trim_start).filter(|line| !line.is_empty());

        match self.split_mode {
            SplitMode::Words => {
                self.items.extend(split_words(text, blanks)?.into_iter().map(|word| vec![word]));
            }
            SplitMode::Lines => {
                for line in lines {
                    self.continued_line.extend(split_words(line, blanks)?);
                    if !line.ends_with([' ', '\t']) {
                        self.items.push_back(std::mem::take(&mut self.continued_line));
                    }
                }
                if self.is_eof && !self.continued_line.is_empty() {
                    self.items.push_back(std::mem::take(&mut self.continued_line));
                }
            }
            SplitMode::WholeLines => {
                for line in lines {
                    // busybox leaves the quotes of such a line.
                    self.items.push_back(match self.flavour {
                        Flavour::Gnu => vec![split_words(line, "")?.concat()],
                        Flavour::Busybox => vec![line.to_owned()],
                    });
                }
            }
            SplitMode::Byte(delimiter) if !text.is_empty() => {
                let delimiter = char::from(delimiter);
                let text = text.trim_suffix(delimiter);
                self.items.extend(text.split(delimiter).map(|word| vec![word.to_owned()]));
            }
            SplitMode::Byte(_) => {}
        }
        Ok(())
    }

    fn spawn_command(&mut self, host: HostPid, kernel: &mut Kernel<'_>, out: &mut Output) {
        self.has_run = true;
        let count = self.max_args.min(self.items.len());
        let items: Vec<String> = self.items.drain(..count).flatten().collect();
        let argv: Vec<String> = match &self.placeholder {
            Some(placeholder) => {
                self.command.iter().map(|word| word.replace(placeholder, &items[0])).collect()
            }
            None => self.command.iter().cloned().chain(items).collect(),
        };

        if self.is_verbose {
            out.eprint(&format!("{}\n", argv.join(" ")));
        }
        let Some(env) = kernel.sandbox.processes.get(&host).map(|process| Arc::clone(&process.env))
        else {
            return;
        };
        // The command must not read the items that are still to come.
        let null = kernel.open_kind(OpenKind::Null);
        match kernel.start_child(host, &argv, env, &[(0, null)]) {
            Ok(child) => self.running.push(child),
            Err(error) => {
                out.eprint(&format!("xargs: {}: {error}\n", argv[0]));
                (self.is_stopped, self.status) =
                    (true, if error == Errno::NotFound { 127 } else { 126 });
            }
        }
    }

    fn reap_children(&mut self, kernel: &mut Kernel<'_>, out: &mut Output) {
        let name = &self.command[0];
        for child in std::mem::take(&mut self.running) {
            match kernel.try_wait(child) {
                None => self.running.push(child),
                Some(ExitStatus::Code(0)) => {}
                Some(ExitStatus::Code(255)) => {
                    out.eprint(&format!("xargs: {name}: exited with status 255; aborting\n"));
                    self.is_stopped = true;
                    self.status = 124;
                }
                Some(ExitStatus::Code(_)) => self.status = 123,
                Some(exit_status) => {
                    let signal = exit_status.code() - 128;
                    out.eprint(&match self.flavour {
                        Flavour::Gnu => {
                            format!("xargs: {name}: terminated by signal {signal}\n")
                        }
                        Flavour::Busybox => {
                            format!("xargs: '{name}' terminated by signal {signal}\n")
                        }
                    });
                    self.is_stopped = true;
                    self.status = 125;
                }
            }
        }
    }
}

impl Guest for Xargs {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let (host, kernel, out) = ctx.split();

        loop {
            self.reap_children(kernel, out);
            let is_held_back = self.running.len() >= self.max_procs && !self.items.is_empty();
            if is_held_back && std::mem::take(&mut self.exceeds_limit) {
                kernel.explain_limit(&format!(
                    "xargs runs at most {PARALLELISM_MAX} commands at once"
                ));
            }
            if self.running.len() >= self.max_procs || (self.is_stopped && !self.running.is_empty())
            {
                return Step::Wait(WaitReason::Child, None);
            }
            if self.is_stopped {
                return Step::exit(self.status);
            }
            let is_full = self.items.len() >= self.max_args;
            if !is_full && !self.is_eof {
                ready!(self.read_input(host, kernel, out));
                continue;
            }
            // Without any input it runs the command once, unless it is asked not to.
            let runs_empty = !self.has_run && !self.no_run_if_empty && self.placeholder.is_none();
            if self.items.is_empty() && !runs_empty {
                return if self.running.is_empty() {
                    Step::exit(self.status)
                } else {
                    Step::Wait(WaitReason::Child, None)
                };
            }
            self.spawn_command(host, kernel, out);
        }
    }
}

/// Words as in a shell: quotes and backslashes keep blanks.
///
/// # Errors
/// The kind of the unmatched quote.
fn split_words(text: &str, blanks: &str) -> Result<Vec<String>, &'static str> {
    let mut words = Vec::new();
    let mut word = None::<String>;
    let mut quote = None;
    let mut chars = text.chars();
    while let Some(c) = chars.next() {
        match (c, quote) {
            ('\n', Some(_)) => break,
            (c, Some(open)) if c == open => quote = None,
            ('\'' | '"', None) => {
                quote = Some(c);
                word.get_or_insert_default();
            }
            ('\\', None) => word.get_or_insert_default().extend(chars.next()),
            (c, None) if blanks.contains(c) => words.extend(word.take()),
            (c, _) => word.get_or_insert_default().push(c),
        }
    }

    words.extend(word);
    match quote {
        None => Ok(words),
        Some('"') => Err("double"),
        Some(_) => Err("single"),
    }
}
