//! The `read` and `mapfile` builtins.

use super::Outcome;
use crate::assign::{ExpandedAssignment, Value};
use crate::frame::Frame;
use crate::parse::name_length;
use crate::step::Flow;
use crate::{Shell, split};
use podlab_engine::SimTime;
use podlab_machine::image::Dialect;
use podlab_machine::image::units::parse_duration;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::descriptor::ReadOutcome;
use podlab_machine::kernel::process::{HostPid, WaitReason};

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
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ArrayMode {
    Words,
    Lines {
        /// `mapfile -t`
        strips_newlines: bool,
    },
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
        }
    }
}

impl Shell {
    /// Parses the options of `read`. The reading is a frame of its own, since it may have to wait.
    pub(super) fn builtin_read(&mut self, arguments: &[String], now: SimTime) -> Outcome {
        let mut request = ReadRequest::default();
        // The options of each dialect, as for getopt: a colon follows those with a value.
        let known = self.state.by_dialect("rp:", "rsp:t:n:N:d:u:a:ei:", "rsp:t:n:d:u:").to_owned();

        let mut rest = arguments.iter();
        while let Some(arg) =
            rest.as_slice().first().filter(|arg| arg.len() > 1 && arg.starts_with('-'))
        {
            rest.next();
            let mut letters = arg[1..].chars();
            while let Some(letter) = letters.next() {
                let Some(at) = known.find(letter).filter(|_| letter != ':') else {
                    let message = format!("Illegal option -{letter}");
                    return self.builtin_error(
                        "read",
                        &message,
                        &format!("-{letter}: invalid option"),
                        &format!("illegal option -{letter}"),
                    );
                };
                if !known[at + 1..].starts_with(':') {
                    request.is_raw |= letter == 'r';
                    continue;
                }

                let value = if letters.as_str().is_empty() {
                    rest.next().cloned().unwrap_or_default()
                } else {
                    letters.as_str().to_owned()
                };
                match letter {
                    't' => request.deadline = parse_duration(&value).map(|duration| now + duration),
                    'n' | 'N' => request.limit = value.parse().ok(),
                    'd' => request.delimiter = value.bytes().next().unwrap_or(0),
                    'u' => request.descriptor = value.parse().unwrap_or(0),
                    'a' => {
                        request.list = Some(ArrayMode::Words);
                        request.names = vec![value];
                    }
                    // A prompt is for terminals.
                    _ => {}
                }
                break;
            }
        }

        if request.list.is_none() {
            request.names = rest.cloned().collect();
        }

        if let Some(name) =
            request.names.iter().find(|name| name_length(name) != name.len() || name.is_empty())
        {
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

    /// `mapfile [-t] [name]`
    pub(super) fn builtin_mapfile(&mut self, arguments: &[String]) -> Outcome {
        let strips_newlines = arguments.iter().any(|arg| arg == "-t");
        let name = arguments
            .iter()
            .find(|arg| !arg.starts_with('-'))
            .map_or("MAPFILE", String::as_str)
            .to_owned();
        let list = Some(ArrayMode::Lines { strips_newlines });
        Outcome::Push(vec![Frame::Read(Box::new(ReadRequest {
            names: vec![name],
            list,
            is_raw: true,
            ..ReadRequest::default()
        }))])
    }

    /// Reads until the end of a line; what comes after it stays for the next reader.
    pub fn step_read(
        &mut self,
        mut request: Box<ReadRequest>,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        let open = crate::open_descriptor(request.descriptor, host, kernel);

        // A last line without its newline is still assigned, but `read` fails.
        let mut status = 1;
        while let Some(open) = open {
            if request.limit == Some(0) {
                status = 0;
                break;
            }
            // Small reads, because input past the line must be pushed back.
            match kernel.read(open, 128) {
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
                Ok(ReadOutcome::Eof) if matches!(request.list, Some(ArrayMode::Lines { .. })) => {
                    status = 0;
                    break;
                }
                Ok(ReadOutcome::Eof | ReadOutcome::Zeros) | Err(_) => break,
            }
        }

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
            Some(ArrayMode::Lines { strips_newlines }) => {
                let bytes: Vec<u8> = request.line.iter().map(|(byte, _)| *byte).collect();
                let text = String::from_utf8_lossy(&bytes).into_owned();
                let lines = text.split_inclusive('\n');
                lines
                    .map(|line| if strips_newlines { line.trim_end_matches('\n') } else { line })
                    .map(str::to_owned)
                    .collect()
            }
            Some(ArrayMode::Words) => split::split_for_read(&request.line, &separators, usize::MAX),
            // `REPLY` gets the line unsplit.
            None if request.names == ["REPLY"] => split::split_for_read(&request.line, "", 1),
            None => split::split_for_read(&request.line, &separators, request.names.len()),
        };

        if request.list.is_some() {
            let list = values.into_iter().map(|value| (None, value)).collect();
            let name = request.names[0].clone();
            let done = self.state.apply(&ExpandedAssignment {
                name,
                subscript: None,
                value: Value::List(list),
                is_append: false,
            });
            return (!done).then(|| request.names[0].clone());
        }

        // Variables without a field become empty.
        values.resize(request.names.len(), String::new());
        request
            .names
            .iter()
            .zip(values)
            .find(|(name, value)| !self.state.set(name, value))
            .map(|(name, _)| name.clone())
    }
}

impl ReadRequest {
    /// Returns how many bytes were consumed, and whether the read is complete.
    fn consume(&mut self, bytes: &[u8]) -> (usize, bool) {
        for (index, byte) in bytes.iter().enumerate() {
            if std::mem::take(&mut self.is_escaped) {
                // A backslash and a newline continue the line.
                if *byte != b'\n' {
                    self.line.push((*byte, true));
                }
            } else if *byte == b'\\' && !self.is_raw {
                self.is_escaped = true;
            } else if *byte == self.delimiter && !matches!(self.list, Some(ArrayMode::Lines { .. }))
            {
                return (index + 1, true);
            } else {
                self.line.push((*byte, false));
            }
            if self.limit.is_some_and(|limit| self.line.len() >= limit) {
                return (index + 1, true);
            }
        }
        (bytes.len(), false)
    }
}
