//! The `print` and `printf` statements of awk, and output flushing.

use std::sync::Arc;

use podlab_guest_common::escaped_bytes;
use podlab_guest_common::format::too_wide;
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;
use podlab_machine::kernel::run::Step;

use super::ast::Redirection;
use super::bytecode::slot;
use super::interpreter::{Awk, Interrupt};
use super::text::{FormatError, format_into};
use super::value::Value;

/// A `printf` or `sprintf` that has failed.
pub(super) struct FormatFailure {
    /// The output before the failure, which `printf` still prints.
    partial: String,
    pub(super) interrupt: Interrupt,
}

impl Awk {
    pub(super) fn print(
        &mut self,
        count: usize,
        is_formatted: bool,
        to: Option<Redirection>,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<(), Interrupt> {
        let name = match to {
            Some(redirection) => {
                let name = self.text(&self.peek(0).clone());
                // What was printed before has to appear ahead of the command's output. The flush
                // may suspend, so it comes before anything is popped.
                if redirection == Redirection::Command && !self.streams.is_open(&name) {
                    self.flush_stdout()?;
                }
                self.pop();
                Some((redirection, name))
            }
            None => None,
        };

        let values = self.stack.split_off(self.stack.len().saturating_sub(count));
        let text = if is_formatted {
            self.sprintf(&values, "printf").map_err(|failure| {
                self.stdout_buffer.extend_from_slice(failure.partial.as_bytes());
                failure.interrupt
            })?
        } else {
            self.format_record(&values)
        };
        self.charge_string(&text)?;

        let mut bytes = Vec::new();
        escaped_bytes::encode(text.as_bytes(), &mut bytes);

        match name {
            None => self.stdout_buffer.extend(bytes),
            Some((_, name)) if &*name == "/dev/stdout" || &*name == "-" => {
                self.stdout_buffer.extend(bytes)
            }
            Some((redirection, name)) => {
                let env = Arc::clone(&self.env);
                if let Err(error) =
                    self.streams.write(redirection, &name, &bytes, &env, host, kernel)
                {
                    return Err(Interrupt::RuntimeError(match self.flavour {
                        Flavour::Gnu => format!("cannot open \"{name}\" for output"),
                        Flavour::Busybox => format!("can't open '{name}': {error}"),
                    }));
                }
                if &*name == "/dev/stderr" {
                    self.request_flush();
                }
            }
        }

        if self.flavour == Flavour::Busybox {
            // busybox does not buffer output.
            self.request_flush();
        }
        Ok(())
    }

    fn format_record(&mut self, values: &[Value]) -> String {
        let end = self.global_text(slot::ORS);
        if values.is_empty() {
            return format!("{}{end}", self.record_text());
        }

        let separator = self.global_text(slot::OFS);
        let format = self.global_text(slot::OFMT);
        let texts: Vec<Arc<str>> =
            values.iter().map(|value| value.text(self.flavour, &format)).collect();
        texts.join(&*separator) + &end
    }

    /// `printf` and `sprintf`; the first value is the format.
    pub(super) fn sprintf(
        &self,
        values: &[Value],
        function: &str,
    ) -> Result<String, FormatFailure> {
        let Some((format, values)) = values.split_first() else { return Ok(String::new()) };
        let format = self.text(format);
        let convfmt = self.global_text(slot::CONVFMT);

        let mut text = String::new();
        let message = match format_into(&format, values, self.flavour, &convfmt, &mut text) {
            Ok(()) => return Ok(text),
            Err(FormatError::TooFewValues) => {
                format!("not enough arguments passed to {function}(\"{format}\")")
            }
            Err(FormatError::TooWide) => too_wide(),
        };
        Err(FormatFailure { partial: text, interrupt: Interrupt::RuntimeError(message) })
    }

    /// Suspends the current instruction until buffered stdout has been written.
    pub(super) fn flush_stdout(&self) -> Result<(), Interrupt> {
        if self.stdout_buffer.is_empty() { Ok(()) } else { Err(Interrupt::Wait(Step::Again)) }
    }

    /// At exit: flushes, closes all streams and waits for piped commands.
    pub(super) fn close_all(
        &mut self,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<(), Interrupt> {
        if self.flavour == Flavour::Busybox {
            self.flush_stdout()?;
        }
        for name in self.streams.names() {
            self.streams.close(&name, host, kernel)?;
        }
        // mawk flushes stdout only after the commands have finished.
        self.flush_stdout()?;
        Err(Interrupt::End)
    }
}
