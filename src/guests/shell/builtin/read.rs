//! The `read` and `mapfile` builtins.

use podlab_engine::SimTime;
use podlab_guest_common::escaped_bytes;
use podlab_machine::fs::Errno;
use podlab_machine::image::Dialect;
use podlab_machine::image::units::parse_duration;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::descriptor::{OpenId, PipeId, ReadOutcome};
use podlab_machine::kernel::process::{HostPid, WaitReason};
use podlab_machine::kernel::terminal::TerminalMode;

use super::Outcome;
use super::arguments::Syntax;
use crate::assign::{ExpandedAssignment, Value};
use crate::frame::Frame;
use crate::parse::name_length;
use crate::state::Subscript;
use crate::step::{Flow, HEAP_MAX, die_of_input};
use crate::{Shell, split};

const READ: Syntax = Syntax {
    letters: "rsp:t:n:N:d:u:a:ei:",
    usage: "read [-ers] [-a array] [-d delim] [-i text] [-n nchars] [-N nchars] [-p prompt] \
        [-t timeout] [-u fd] [name ...]",
};
const MAPFILE: Syntax = Syntax {
    letters: "d:n:O:s:tu:C:c:",
    usage: "mapfile [-d delim] [-n count] [-O origin] [-s count] [-t] [-u fd] [-C callback] \
        [-c quantum] [array]",
};

const CTRL_D: u8 = 0x04;
const DELETE: u8 = 0x7f;

/// The options and progress of a `read` or `mapfile`.
#[derive(Clone, Debug)]
pub struct ReadRequest {
    names: Vec<String>,
    /// Set when reading into an array.
    list: Option<ArrayMode>,
    is_raw: bool,
    delimiter: u8,
    /// No more characters than this.
    limit: Option<usize>,
    descriptor: i32,
    deadline: Option<SimTime>,
    /// The bytes read so far, each flagged if it was backslash-escaped.
    line: Vec<(u8, bool)>,
    /// Whether the last character was a backslash that waits for the next.
    is_escaped: bool,
    /// The characters so far; for `mapfile`, the lines.
    count: usize,
    /// What the last character still lacks.
    missing_bytes: u32,
    /// `-N`: no delimiter ends it.
    is_exact: bool,
    /// `-t 0`
    only_looks: bool,
    is_silent: bool,
    /// Empty once it has been printed.
    prompt: String,
    /// The terminal from which it takes single keys.
    terminal: Option<PipeId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ArrayMode {
    Words,
    Lines(Lines),
}

/// The options of `mapfile`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Lines {
    strips_delimiters: bool,
    skipped: usize,
    /// 0 for all.
    wanted: usize,
    origin: Option<usize>,
}

impl Default for ReadRequest {
    fn default() -> Self {
        Self {
            names: Vec::new(),
            list: None,
            is_raw: false,
            delimiter: b'\n',
            limit: None,
            descriptor: 0,
            deadline: None,
            line: Vec::new(),
            is_escaped: false,
            count: 0,
            missing_bytes: 0,
            is_exact: false,
            only_looks: false,
            is_silent: false,
            prompt: String::new(),
            terminal: None,
        }
    }
}

impl Shell {
    /// Parses the options of `read`. The reading is a frame of its own, since it may have to wait.
    pub(super) fn builtin_read(&mut self, argv: &[String], now: SimTime) -> Outcome {
        self.read_request(argv, now).unwrap_or_else(|failure| failure)
    }

    fn read_request(&mut self, argv: &[String], now: SimTime) -> Result<Outcome, Outcome> {
        let letters = self.state.by_dialect("rp:", READ.letters, "rsp:t:n:d:u:");
        let arguments = self.parse_arguments(argv, &Syntax { letters, ..READ });
        let arguments =
            arguments.map_err(|failure| self.read_option_error(argv, letters, failure))?;

        let mut request =
            ReadRequest { names: arguments.operands.to_vec(), ..ReadRequest::default() };
        for &(letter, value) in &arguments.options {
            match letter {
                'r' => request.is_raw = true,
                's' => request.is_silent = true,
                'p' => request.prompt = value.to_owned(),
                't' => {
                    let text = format!("{value}: invalid timeout specification");
                    let duration =
                        parse_duration(value).ok_or_else(|| self.bash_error("read", &text))?;
                    request.deadline = Some(now + duration);
                    request.only_looks =
                        now + duration == now && self.state.dialect == Dialect::Bash;
                }
                'n' | 'N' => request.limit = Some(self.count("read", value, "invalid number")?),
                'd' => request.delimiter = value.bytes().next().unwrap_or(0),
                'u' => request.descriptor = self.descriptor_number("read", value)?,
                'a' => {
                    request.list = Some(ArrayMode::Words);
                    request.names = vec![value.to_owned()];
                }
                // `-e` and `-i` ask for readline; the terminal's own editing stands in for it.
                _ => {}
            }
        }
        request.is_exact = arguments.has('N');
        Ok(self.start_read(request))
    }

    /// dash and busybox have words of their own for an option that they lack.
    fn read_option_error(&self, argv: &[String], known: &str, of_bash: Outcome) -> Outcome {
        let mut letters =
            argv[1..].iter().filter_map(|word| word.strip_prefix('-')).flat_map(str::chars);
        match letters.find(|letter| !known.contains(*letter)) {
            Some(letter) if self.state.dialect != Dialect::Bash => self.builtin_error(
                "read",
                &format!("Illegal option -{letter}"),
                "",
                &format!("illegal option -{letter}"),
            ),
            _ => of_bash,
        }
    }

    fn count(&self, builtin: &str, word: &str, complaint: &str) -> Result<usize, Outcome> {
        let count = word.parse::<u32>().map(|count| count as usize);
        count.map_err(|_| self.bash_error(builtin, &format!("{word}: {complaint}")))
    }

    fn descriptor_number(&self, builtin: &str, word: &str) -> Result<i32, Outcome> {
        let text = format!("{word}: invalid file descriptor specification");
        word.parse().map_err(|_| self.bash_error(builtin, &text))
    }

    pub(super) fn is_assignable(&self, place: &str) -> bool {
        let name = self.state.split_place(place).map_or(place, |(name, _)| name);
        !name.is_empty() && name_length(name) == name.len()
    }

    fn start_read(&self, mut request: ReadRequest) -> Outcome {
        if let Some(name) = request.names.iter().find(|name| !self.is_assignable(name)) {
            if self.state.dialect == Dialect::Ash {
                let err = self.state.format_error(&format!("read: '{name}': bad variable name"));
                return Outcome::error(1, err);
            }
            let message = format!("{name}: bad variable name");
            return self.builtin_error(
                "read",
                &message,
                &format!("`{name}': not a valid identifier"),
                "",
            );
        }

        if request.names.is_empty() {
            if self.state.dialect == Dialect::Dash {
                return self.builtin_error("read", "arg count", "", "");
            }
            request.names.push("REPLY".to_owned());
        }

        Outcome::Push(vec![Frame::Read(Box::new(request))])
    }

    pub(super) fn builtin_mapfile(&mut self, argv: &[String]) -> Outcome {
        self.mapfile_request(argv)
            .map_or_else(|failure| failure, |request| self.start_read(request))
    }

    fn mapfile_request(&self, argv: &[String]) -> Result<ReadRequest, Outcome> {
        let builtin = &argv[0];
        let arguments = self.parse_arguments(argv, &MAPFILE)?;
        let name = arguments.operands.first().map_or("MAPFILE", String::as_str).to_owned();

        let mut request = ReadRequest { names: vec![name], is_raw: true, ..ReadRequest::default() };
        let mut lines = Lines::default();
        for &(letter, value) in &arguments.options {
            match letter {
                't' => lines.strips_delimiters = true,
                'd' => request.delimiter = value.bytes().next().unwrap_or(0),
                'u' => request.descriptor = self.descriptor_number(builtin, value)?,
                'n' => lines.wanted = self.count(builtin, value, "invalid line count")?,
                's' => lines.skipped = self.count(builtin, value, "invalid line count")?,
                'O' => lines.origin = Some(self.count(builtin, value, "invalid array origin")?),
                _ => {
                    return Err(Outcome::error(
                        1,
                        "podlab: its mapfile has no callbacks\n".to_owned(),
                    ));
                }
            }
        }
        Ok(ReadRequest { list: Some(ArrayMode::Lines(lines)), ..request })
    }

    /// Reads until the end of a line; what comes after it stays for the next reader.
    pub(crate) fn step_read(
        &mut self,
        mut request: Box<ReadRequest>,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        let open = crate::open_descriptor(request.descriptor, host, kernel);
        let is_bash = self.state.dialect == Dialect::Bash;
        if open.is_none() && is_bash {
            let text = format!(
                "read: {}: invalid file descriptor: {}",
                request.descriptor,
                Errno::BadDescriptor
            );
            self.report_error(&text, host, kernel);
        }
        if let Some(open) = open.filter(|_| request.only_looks) {
            self.state.status = i32::from(!has_input(open, kernel));
            return Flow::Continue;
        }
        if let Some(terminal) = open.and_then(|open| kernel.terminal_of(open)) {
            request.prepare_terminal(terminal, is_bash, host, kernel);
        }

        // A last line without its newline is still assigned, but `read` fails.
        let mut status = 1;
        while let Some(open) = open {
            if request.limit == Some(0) {
                status = 0;
                break;
            }
            // Small reads, because input past the line must be pushed back.
            match kernel.read(open, if request.terminal.is_some() { 1 } else { 128 }) {
                Ok(ReadOutcome::Bytes(_)) if request.line.len() > HEAP_MAX => {
                    return die_of_input(host, kernel);
                }
                Ok(ReadOutcome::Bytes(key)) if request.terminal.is_some() => {
                    if let Some(end) = request.press(key[0], open, kernel) {
                        status = end;
                        break;
                    }
                }
                Ok(ReadOutcome::Bytes(bytes)) => {
                    let (used, is_complete) = request.consume(&bytes);
                    kernel.unread(open, &bytes[used..]);
                    if is_complete {
                        status = 0;
                        break;
                    }
                }
                Ok(ReadOutcome::WouldBlock(pipe)) => {
                    if request.deadline.is_some_and(|deadline| deadline <= kernel.now) {
                        // bash exits as if by `SIGALRM`.
                        status = self.state.status_by_dialect(1, 142);
                        break;
                    }
                    let deadline = request.deadline;
                    self.frames.push(Frame::Read(request));
                    return Flow::BlockUntil(WaitReason::Pipe(pipe), deadline);
                }
                Ok(ReadOutcome::Eof) | Err(_)
                    if matches!(request.list, Some(ArrayMode::Lines(_))) =>
                {
                    status = 0;
                    break;
                }
                Err(error @ Errno::IsDirectory) if is_bash => {
                    let text = format!("read: read error: {}: {error}", request.descriptor);
                    self.report_error(&text, host, kernel);
                    self.state.status = 1;
                    return Flow::Continue;
                }
                Ok(ReadOutcome::Eof | ReadOutcome::Zeros) | Err(_) => break,
            }
        }

        request.release_terminal(host, kernel);
        self.state.status = status;
        if let Some(name) = self.assign_read_fields(&request) {
            let outcome = self.read_only_error("read", &name);
            if let Outcome::Done { status, err, .. } = outcome {
                Self::write_stderr(&err, host, kernel);
                self.state.status = status;
            }
        }
        Flow::Continue
    }

    /// Assigns one field per variable; the last takes the rest. Returns the name of a read-only
    /// variable, if it meets one.
    fn assign_read_fields(&mut self, request: &ReadRequest) -> Option<String> {
        let separators =
            self.state.value("IFS").map_or(" \t\n".to_owned(), |value| value.to_string());
        let mut values = match request.list {
            Some(ArrayMode::Lines(lines)) => request.split_lines(lines),
            Some(ArrayMode::Words) => split::split_for_read(&request.line, &separators, usize::MAX),
            // `REPLY` gets the line unsplit.
            None if request.names == ["REPLY"] => split::split_for_read(&request.line, "", 1),
            None => split::split_for_read(&request.line, &separators, request.names.len()),
        };

        if request.list.is_some() {
            // `mapfile -O` keeps the other elements.
            let origin = match request.list {
                Some(ArrayMode::Lines(lines)) => lines.origin,
                _ => None,
            };
            let mut first = origin.map(|origin| Subscript::Index(origin as i64));
            let list = values.into_iter().map(|value| (first.take(), value)).collect();
            let name = request.names[0].clone();
            let done = self.state.apply(&ExpandedAssignment {
                name,
                subscript: None,
                value: Value::List(list),
                is_append: origin.is_some(),
            });
            return (!done).then(|| request.names[0].clone());
        }

        // Variables without a field become empty.
        values.resize(request.names.len(), String::new());
        request
            .names
            .iter()
            .zip(values)
            .find(|(name, value)| !self.state.set_place(name, value))
            .map(|(name, _)| name.clone())
    }
}

/// `read -t 0`: whether a read would not wait.
fn has_input(open: OpenId, kernel: &mut Kernel<'_>) -> bool {
    let outcome = kernel.read(open, 1);
    if let Ok(ReadOutcome::Bytes(bytes)) = &outcome {
        kernel.unread(open, bytes);
    }
    !matches!(outcome, Ok(ReadOutcome::WouldBlock(_)))
}

impl ReadRequest {
    /// That of a bare `read`.
    pub(crate) fn of_reply() -> Self {
        Self { names: vec!["REPLY".to_owned()], ..Self::default() }
    }

    /// Prints the prompt, and asks for single keys if whole lines with their echo will not do.
    fn prepare_terminal(
        &mut self,
        id: PipeId,
        is_bash: bool,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        Shell::write_stderr(&std::mem::take(&mut self.prompt), host, kernel);
        let wants_keys = self.is_silent || self.limit.is_some() || self.delimiter != b'\n';
        if is_bash && wants_keys && self.terminal.replace(id).is_none() {
            kernel.set_terminal_mode(id, TerminalMode::Keys, host);
        }
    }

    pub(crate) fn release_terminal(&self, host: HostPid, kernel: &mut Kernel<'_>) {
        if let Some(terminal) = self.terminal {
            kernel.set_terminal_mode(terminal, TerminalMode::Lines, host);
        }
    }

    /// Takes one byte from a terminal that hands over single keys. Returns the status at the end.
    fn press(&mut self, key: u8, open: OpenId, kernel: &mut Kernel<'_>) -> Option<i32> {
        // Only `-s` leaves the line to be edited.
        let is_edited = self.limit.is_none() && self.delimiter == b'\n';
        let byte = match key {
            CTRL_D if is_edited => return self.line.is_empty().then_some(1),
            DELETE if is_edited => {
                while self.line.pop().is_some_and(|(byte, _)| is_continuation(byte)) {}
                return None;
            }
            b'\r' => b'\n',
            byte => byte,
        };

        if !self.is_silent {
            let _hung_up = kernel.write(open, &[byte]);
        }
        self.consume(&[byte]).1.then_some(0)
    }

    /// Returns how many bytes were consumed, and whether the read is complete.
    fn consume(&mut self, bytes: &[u8]) -> (usize, bool) {
        let is_complete = bytes.iter().position(|byte| self.take(*byte));
        is_complete.map_or((bytes.len(), false), |index| (index + 1, true))
    }

    /// Returns whether the read is complete.
    fn take(&mut self, byte: u8) -> bool {
        if let Some(ArrayMode::Lines(lines)) = self.list {
            self.line.push((byte, false));
            self.count += usize::from(byte == self.delimiter);
            return lines.wanted > 0 && self.count.saturating_sub(lines.skipped) == lines.wanted;
        }

        let is_escaped = std::mem::take(&mut self.is_escaped);
        match byte {
            // A backslash and a newline continue the line.
            b'\n' if is_escaped => return false,
            _ if is_escaped => {}
            b'\\' if !self.is_raw => {
                self.is_escaped = true;
                return false;
            }
            _ if byte == self.delimiter && !self.is_exact => return true,
            _ => {}
        }

        // What `-N` has read is not split.
        self.line.push((byte, is_escaped || self.is_exact));
        if is_continuation(byte) && self.missing_bytes > 0 {
            self.missing_bytes -= 1;
        } else {
            self.missing_bytes = byte.leading_ones().saturating_sub(1);
            self.count += 1;
        }
        self.missing_bytes == 0 && self.limit.is_some_and(|limit| self.count >= limit)
    }

    fn split_lines(&self, lines: Lines) -> Vec<String> {
        let bytes: Vec<u8> = self.line.iter().map(|(byte, _)| *byte).collect();
        let strips = lines.strips_delimiters || self.delimiter == 0;
        let texts =
            bytes.split_inclusive(|byte| *byte == self.delimiter).skip(lines.skipped).map(|line| {
                let bare = line.strip_suffix(&[self.delimiter]).filter(|_| strips);
                escaped_bytes::decode(bare.unwrap_or(line)).into_owned()
            });
        texts.collect()
    }
}

/// Whether a byte goes on with a character of UTF-8.
fn is_continuation(byte: u8) -> bool {
    byte.leading_ones() == 1
}
