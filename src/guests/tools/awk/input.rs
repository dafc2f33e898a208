//! The main input of awk: reads the file operands in order, record by record.

use std::sync::Arc;

use podlab_guest_common::escaped_bytes;
use podlab_machine::fs::Errno;
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::descriptor::OpenMode;
use podlab_machine::kernel::process::HostPid;

use super::bytecode::{Target, slot};
use super::interpreter::{Awk, Interrupt};
use super::options::parse_assignment;
use super::record::FieldSeparator;
use super::regex_cache::compile_bytes_regex;
use super::streams::{Reader, RecordSeparator, open};
use super::value::{Value, to_integer};

impl Awk {
    pub(super) fn field_separator(&mut self) -> Result<FieldSeparator, Interrupt> {
        let text = self.global_text(slot::FS);
        self.parse_field_separator(&text)
    }

    pub(super) fn parse_field_separator(
        &mut self,
        text: &Arc<str>,
    ) -> Result<FieldSeparator, Interrupt> {
        let mut chars = text.chars();
        match (chars.next(), chars.next()) {
            (None, _) => Ok(FieldSeparator::Empty),
            (Some(' '), None) => Ok(FieldSeparator::Whitespace),
            // A single character stands for itself, even if it is special in a regex.
            (Some(delimiter), None) if delimiter != '\\' => Ok(FieldSeparator::Char(delimiter)),
            _ => self
                .regexes
                .get(text, self.flavour)
                .map(FieldSeparator::Regex)
                .map_err(Interrupt::RuntimeError),
        }
    }

    pub(super) fn record_separator(&mut self) -> Result<RecordSeparator, Interrupt> {
        let text = self.global_text(slot::RS);
        match text.as_bytes() {
            [] => Ok(RecordSeparator::Paragraph),
            [delimiter] => Ok(RecordSeparator::Byte(*delimiter)),
            _ => {
                if let Some((known, pattern)) = &self.record_separator_regex
                    && *known == text
                {
                    return Ok(RecordSeparator::Regex(Arc::clone(pattern)));
                }
                let pattern = Arc::new(
                    compile_bytes_regex(&text, self.flavour).map_err(Interrupt::RuntimeError)?,
                );
                self.record_separator_regex = Some((text, Arc::clone(&pattern)));
                Ok(RecordSeparator::Regex(pattern))
            }
        }
    }

    /// The next record of the main input, or none at its end.
    pub(super) fn read_input(
        &mut self,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<Option<Arc<str>>, Interrupt> {
        let record_separator = self.record_separator()?;
        loop {
            if let Some(input) = &mut self.input {
                if let Some(bytes) = input.read_record(&record_separator, kernel)? {
                    return Ok(Some(escaped_bytes::decode(&bytes).into()));
                }
                self.input = None;
            }
            if !self.open_next(host, kernel)? {
                return Ok(None);
            }
        }
    }

    /// `nextfile`
    pub(super) fn skip_file(&mut self) {
        self.input = None;
    }

    /// Returns `false` if no input is left.
    fn open_next(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Result<bool, Interrupt> {
        let file = loop {
            match self.files.pop_front() {
                Some(operand) => match parse_assignment(&operand) {
                    // An assignment among the operands takes effect when its turn comes.
                    Some((name, value)) => self.assign(name, value),
                    None if operand.is_empty() => {}
                    None => break operand,
                },
                None if self.has_read => return Ok(false),
                // Without any file operand, the input is stdin.
                None => break "-".to_owned(),
            }
        };

        self.has_read = true;
        match open(&file, OpenMode::Read, host, kernel) {
            Ok(open) => {
                self.input = Some(Reader::new(open, kernel.install_descriptor(host, open)));
                self.stack[slot::FNR] = Value::Number(0.0);
                self.stack[slot::FILENAME] = if file == "-" {
                    Value::from_text("")
                } else {
                    Value::from_text(file.as_str())
                };
                Ok(true)
            }
            Err(error) => Err(self.cannot_open(&file, error)),
        }
    }

    fn cannot_open(&self, file: &str, error: Errno) -> Interrupt {
        match self.flavour {
            Flavour::Gnu => Interrupt::OpenError(format!("cannot open {file} ({error})")),
            Flavour::Busybox => Interrupt::OpenError(format!("{file}: {error}")),
        }
    }

    /// Refuses a negative number on top of the stack, as of `$(NF-1)` in an empty line.
    pub(super) fn check_field_index(&self, target: Target) -> Result<(), Interrupt> {
        if !matches!(target, Target::Field) {
            return Ok(());
        }
        let text = match (to_integer(self.peek(0).number()), self.flavour) {
            (0.., _) => return Ok(()),
            (index, Flavour::Gnu) => format!("negative field index ${index}"),
            (_, Flavour::Busybox) => "Access to negative field".to_owned(),
        };
        Err(Interrupt::RuntimeError(text))
    }

    /// Sets `$0`.
    pub(super) fn set_record(&mut self, line: Arc<str>) -> Result<(), Interrupt> {
        let separator = self.field_separator()?;
        let is_paragraph_mode = self.global_text(slot::RS).is_empty();
        self.record.set(line, separator, is_paragraph_mode);
        Ok(())
    }

    pub(super) fn count_record(&mut self, is_in_file: bool) {
        self.stack[slot::NR] = Value::Number(self.stack[slot::NR].number() + 1.0);
        if is_in_file {
            self.stack[slot::FNR] = Value::Number(self.stack[slot::FNR].number() + 1.0);
        }
    }
}
