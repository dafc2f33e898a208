//! The inputs of jq: its files one after the other, read as JSON or as lines.
//! Source: jq's `util.c`.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_machine::fs::Errno;
use podlab_machine::guest::Output;

use super::options::Options;
use crate::json::{Array, ReadError, Reader, Value};
use crate::limits::check_bytes;
use crate::process::{BYTES_PER_WORK, Host, Stdin};

/// jq reads a line at a time, in pieces of at most this size. The line that it names in an error is
/// the last one that it has read to the end.
const PIECE_BYTES: usize = 4_095;

pub(super) enum Input {
    Value(Value),
    Invalid(ReadError),
    /// Something was read, but no value is complete yet.
    Unfinished,
    /// Standard input is empty for now.
    Pending,
    End,
}

#[derive(Clone, Debug)]
pub(super) struct Inputs {
    files: VecDeque<String>,
    /// The name of the file that is being read, or was read last.
    name: Option<String>,
    is_reading_stdin: bool,
    buffer: Arc<Vec<u8>>,
    /// The part of `buffer` that has been used.
    used: usize,
    lines: usize,
    /// `None` for raw input.
    reader: Option<Reader>,
    /// Raw input that is no whole line yet, or all of it if it is slurped.
    text: Vec<u8>,
    slurped: Option<Array>,
    /// What has been read and not yet handed out.
    ready: VecDeque<Result<Value, ReadError>>,
    is_finished: bool,
    skips_errors: bool,
    pub(super) has_failed_to_open: bool,
    /// Units of work since the owner last took them.
    pub(super) work: u64,
}

impl Inputs {
    pub(super) fn new(options: &Options) -> Self {
        let files =
            if options.files.is_empty() { vec!["-".to_owned()] } else { options.files.clone() };
        Self {
            files: files.into(),
            name: None,
            is_reading_stdin: false,
            buffer: Arc::default(),
            used: 0,
            lines: 0,
            reader: (!options.raw_input).then(|| Reader::new(options.framing)),
            text: Vec::new(),
            slurped: options.slurp.then(Array::default),
            ready: VecDeque::new(),
            is_finished: false,
            skips_errors: options.framing.records,
            has_failed_to_open: false,
            work: 0,
        }
    }

    pub(super) fn file_name(&self) -> Value {
        self.name.as_deref().map_or(Value::Null, Value::from)
    }

    pub(super) fn line_number(&self) -> usize {
        self.lines
    }

    /// As errors give it.
    pub(super) fn position(&self) -> String {
        self.name
            .as_ref()
            .map_or_else(|| "<unknown>".to_owned(), |name| format!("{name}:{}", self.lines))
    }

    pub(super) fn held_bytes(&self) -> u64 {
        let parsing = self.reader.as_ref().map_or(0, Reader::held_bytes);
        parsing + self.text.len() as u64 + self.slurped.as_ref().map_or(0, Array::bytes)
    }

    /// Reads at most one piece.
    pub(super) fn next(&mut self, host: &mut dyn Host, out: &mut Output) -> Input {
        self.work += 1;
        if self.ready.is_empty() && !self.is_finished {
            if self.used < self.buffer.len() {
                self.read_piece();
            } else if self.is_reading_stdin {
                match host.read_stdin() {
                    Stdin::Bytes(bytes) => self.refill(Arc::new(bytes)),
                    Stdin::Pending => return Input::Pending,
                    Stdin::End => self.is_reading_stdin = false,
                }
            } else if let Some(file) = self.files.pop_front() {
                self.open(file, host, out);
            } else {
                self.finish();
            }
        }

        match self.ready.pop_front() {
            Some(Ok(value)) => Input::Value(value),
            Some(Err(error)) => Input::Invalid(error),
            None if self.is_finished => Input::End,
            None => Input::Unfinished,
        }
    }

    fn refill(&mut self, bytes: Arc<Vec<u8>>) {
        self.buffer = bytes;
        self.used = 0;
    }

    fn open(&mut self, file: String, host: &mut dyn Host, out: &mut Output) {
        self.lines = 0;
        self.is_reading_stdin = file == "-";

        if !self.is_reading_stdin {
            match host.read_file(&file) {
                Ok(bytes) => self.refill(bytes),
                Err(errno) => {
                    self.has_failed_to_open = true;
                    out.eprintln(&match errno {
                        Errno::IsDirectory => format!("jq: error: {errno}"),
                        _ => format!("jq: error: Could not open file {file}: {errno}"),
                    });
                }
            }
        }
        self.name = Some(if file == "-" { "<stdin>".to_owned() } else { file });
    }

    fn read_piece(&mut self) {
        let buffer = Arc::clone(&self.buffer);
        let available = &buffer[self.used..buffer.len().min(self.used + PIECE_BYTES)];
        let newline = available.iter().position(|byte| *byte == b'\n');
        let piece = newline.map_or(available, |at| &available[..=at]);

        self.used += piece.len();
        self.lines += usize::from(newline.is_some());
        // Parsing takes about four times as long as copying.
        self.work += 4 * piece.len() as u64 / BYTES_PER_WORK;

        if self.reader.is_some() {
            self.parse(piece);
        } else {
            self.text.extend_from_slice(piece);
            if newline.is_some() && self.slurped.is_none() {
                self.text.pop();
                self.hand_out_text();
            }
        }

        if let Err(refusal) = check_bytes(self.held_bytes()) {
            self.ready.push_back(Err(ReadError::Refused(refusal)));
        }
    }

    fn parse(&mut self, piece: &[u8]) {
        for byte in piece {
            if let Some(Err(error)) = self.reader.as_mut().map(|reader| reader.feed(*byte)) {
                self.hand_out_values();
                self.ready.push_back(Err(error));
                if !self.skips_errors {
                    self.is_finished = true;
                    return;
                }
            }
        }
        self.hand_out_values();
    }

    fn hand_out_values(&mut self) {
        while let Some(value) = self.reader.as_mut().and_then(|reader| reader.ready.pop_front()) {
            match &mut self.slurped {
                Some(slurped) => slurped.push(value),
                None => self.ready.push_back(Ok(value)),
            }
        }
    }

    fn hand_out_text(&mut self) {
        self.ready.push_back(Ok(String::from_utf8_lossy(&self.text).as_ref().into()));
        self.text.clear();
    }

    fn finish(&mut self) {
        self.is_finished = true;

        let Some(reader) = &mut self.reader else {
            if self.slurped.is_some() || !self.text.is_empty() {
                self.hand_out_text();
            }
            return;
        };

        let ended = reader.finish();
        self.hand_out_values();
        self.ready.extend(ended.err().map(Err));
        self.ready.extend(self.slurped.take().map(|slurped| Ok(slurped.into())));
    }
}
