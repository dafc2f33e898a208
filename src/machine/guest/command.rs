//! What a tool is given when it starts: its command line, environment and output buffers.

use std::sync::Arc;

use super::Run;
use crate::fs::{Errno, View, path};
use crate::image::Dialect;
use crate::image::executable::Flavour;
use crate::kernel::Kernel;
use crate::kernel::container::Environment;
use crate::kernel::process::HostPid;

/// Placeholder for a newline inside an error message, so that the shell prefixes only the first
/// line with its name.
pub const INNER_NEWLINE: &str = "\u{1}";

/// The exit code and error message of a tool that cannot start.
pub type CommandError = (i32, String);

/// The execution context of a tool: its process, arguments, environment and output buffers.
#[derive(Debug)]
pub struct Context<'a, 'm> {
    pub kernel: &'a mut Kernel<'m>,
    /// The process that runs the tool.
    pub host: HostPid,
    pub argv: &'a [String],
    /// The implementation to imitate.
    pub flavour: Flavour,
    pub env: Environment,
    /// The shell that runs it as a builtin, if one does.
    pub shell: Option<Dialect>,
    /// The variable that receives the output instead of stdout (`printf -v`).
    pub variable: Option<String>,
    /// Buffered stdout.
    pub out: Vec<u8>,
    /// Buffered stderr.
    pub err: Vec<u8>,
}

impl<'a, 'm> Context<'a, 'm> {
    #[must_use]
    pub fn new(
        kernel: &'a mut Kernel<'m>,
        host: HostPid,
        argv: &'a [String],
        flavour: Flavour,
        env: Environment,
    ) -> Self {
        Self {
            kernel,
            host,
            argv,
            flavour,
            env,
            shell: None,
            variable: None,
            out: Vec::new(),
            err: Vec::new(),
        }
    }

    /// Makes the tool run as a shell builtin.
    #[must_use]
    pub fn in_shell(mut self, dialect: Dialect) -> Self {
        self.shell = Some(dialect);
        self
    }

    /// The base name of `argv[0]`.
    #[must_use]
    pub fn name(&self) -> &'a str {
        path::base_name(self.argv.first().map_or("", String::as_str))
    }

    pub fn print(&mut self, text: &str) {
        self.out.extend_from_slice(text.as_bytes());
    }

    pub fn print_line(&mut self, text: &str) {
        self.print(text);
        self.out.push(b'\n');
    }

    /// Writes `name: text` to stderr. A builtin writes only the text, because the shell adds the
    /// prefix.
    pub fn print_error(&mut self, text: &str) {
        let name = self.name();
        let line = if self.shell.is_some() {
            text.replace('\n', INNER_NEWLINE) + "\n"
        } else {
            format!("{name}: {text}\n")
        };
        self.err.extend_from_slice(line.as_bytes());
    }

    /// Splits the arguments into option letters and operands.
    #[must_use]
    pub fn options(&self) -> (String, Vec<&'a str>) {
        let mut letters = String::new();
        let mut operands = Vec::new();
        let mut only_operands = false;
        for arg in &self.argv[1..] {
            match arg.strip_prefix('-') {
                Some("-") => only_operands = true,
                Some(found) if !only_operands && !found.is_empty() => letters.push_str(found),
                _ => operands.push(arg.as_str()),
            }
        }
        (letters, operands)
    }

    /// Makes a path absolute, relative to the working directory.
    #[must_use]
    pub fn path(&self, file: &str) -> String {
        path::absolute(&self.cwd(), file)
    }

    #[must_use]
    pub fn cwd(&self) -> Arc<str> {
        self.kernel.cwd_of(self.host)
    }

    /// The file system as the process sees it.
    ///
    /// # Errors
    /// [`Errno::NotFound`] outside a container.
    pub fn view(&mut self) -> Result<View<'_>, Errno> {
        self.kernel.view_for(self.host, self.argv)
    }
}

/// Runs a tool that needs neither time nor input; `None` when `argv[0]` is no such tool.
pub fn run_immediate(context: &mut Context<'_, '_>) -> Option<i32> {
    match context.kernel.shared.guests.command(context.name())?.run {
        Run::Immediate(run) => Some(run(context)),
        Run::Guest(_) => None,
    }
}
