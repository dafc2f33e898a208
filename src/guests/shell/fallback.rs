//! What bash runs for a command that is no command: an implied program, or
//! `command_not_found_handle`.

use std::sync::Arc;

use podlab_machine::image::Dialect;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;

use crate::Shell;
use crate::ast::{Part, Simple, Word};
use crate::builtin::shopt::Shopt;
use crate::expand::Memo;
use crate::frame::Frame;

const HANDLER: &str = "command_not_found_handle";

impl Shell {
    /// The program that the words of a command leave out.
    pub(crate) fn implied_program(
        &self,
        argv: &[String],
        kernel: &Kernel<'_>,
    ) -> Option<&'static str> {
        let is_explicit = matches!(argv[0].as_str(), "command" | "builtin");
        if is_explicit || !self.state.bash.shopts.has(Shopt::Implied) {
            return None;
        }
        kernel.shared.guests.implied_command(argv)
    }

    /// Whether a function wants to hear of this name, which is not in `$PATH`.
    pub(crate) fn handles_unknown(&self, name: &str) -> bool {
        // A handler that calls an unknown command itself would fork without end.
        let is_handling = self
            .frames
            .iter()
            .any(|frame| matches!(frame, Frame::Function { name, .. } if &**name == HANDLER));

        self.state.dialect == Dialect::Bash
            && !name.contains('/')
            && self.state.functions.contains_key(HANDLER)
            && !is_handling
    }

    /// Calls the handler in a subshell, with the words of the command as its arguments.
    pub(crate) fn handle_unknown(
        &mut self,
        text: &str,
        argv: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        let words = std::iter::once(HANDLER).chain(argv.iter().map(String::as_str));
        let command = Arc::new(Simple {
            assignments: Vec::new(),
            words: words.map(|word| Word::new(vec![Part::Quoted(word.to_owned())])).collect(),
            lists: Vec::new(),
            redirects: Arc::new([]),
            line: self.state.line,
            text: text.into(),
        });

        let frame = Frame::Simple { command, memo: Memo::new(), substituted: None };
        match self.fork(vec![frame], host, kernel) {
            Some(process) => self.run_in_foreground(process, text, host, kernel),
            None => self.fork_failed(host, kernel),
        }
    }
}
