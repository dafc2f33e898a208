//! The program in a pseudo-terminal.

use std::io::{Read, Write};
use std::path::Path;
use std::process::Command;

use portable_pty::{Child, CommandBuilder, PtySize, native_pty_system};

use super::program;

/// The program in `folder`, which is its data folder too, for a pseudo-terminal.
pub(crate) fn command(folder: &Path, line: &str) -> CommandBuilder {
    // So that a text that never comes fails the test instead of blocking it.
    let mut command = CommandBuilder::new("perl");
    command.args(["-e", "alarm 90; exec @ARGV"]);
    command.arg(program());
    command.args(line.split_whitespace().chain(["--lang", "en"]));
    command.cwd(folder);
    command.env("TERM", "xterm-256color");
    command.env("PODLAB_DATA", folder);
    // A backtrace would scroll the message of a panic off the screen.
    command.env("RUST_BACKTRACE", "0");
    command
}

/// The program is killed with SIGKILL when this is dropped.
pub(crate) struct Terminal {
    child: Box<dyn Child + Send + Sync>,
    output: Box<dyn Read + Send>,
    input: Box<dyn Write + Send>,
    parser: vt100::Parser,
}

impl Terminal {
    pub(crate) fn start(folder: &Path, line: &str) -> Self {
        Self::run(command(folder, line))
    }

    pub(crate) fn run(command: CommandBuilder) -> Self {
        let pair = native_pty_system().openpty(PtySize::default()).unwrap();
        let child = pair.slave.spawn_command(command).unwrap();
        let output = pair.master.try_clone_reader().unwrap();
        let input = pair.master.take_writer().unwrap();
        Self { child, output, input, parser: vt100::Parser::default() }
    }

    pub(crate) fn types(&mut self, keys: &str) -> &mut Self {
        self.input.write_all(keys.as_bytes()).unwrap();
        self
    }

    #[track_caller]
    pub(crate) fn sees(&mut self, text: &str) -> &mut Self {
        while !self.screen().contains(text) {
            assert!(self.read(), "no {text:?} in\n{}", self.screen());
        }
        self
    }

    #[cfg(unix)]
    pub(crate) fn ends(&mut self) -> &mut Self {
        while self.read() {}
        self
    }

    #[cfg(unix)]
    pub(crate) fn is_restored(&self) -> bool {
        let screen = self.parser.screen();
        !screen.alternate_screen() && !screen.hide_cursor() && !screen.bracketed_paste()
    }

    pub(crate) fn process_id(&self) -> u32 {
        self.child.process_id().unwrap()
    }

    /// Returns whether the program still runs.
    pub(crate) fn read(&mut self) -> bool {
        let mut buffer = [0; 1 << 16];
        let count = self.output.read(&mut buffer).unwrap_or(0);
        self.parser.process(&buffer[..count]);
        count > 0
    }

    pub(crate) fn screen(&self) -> String {
        self.parser.screen().contents()
    }
}

impl Drop for Terminal {
    fn drop(&mut self) {
        Command::new("sh")
            .args(["-c", &format!("kill -9 {}", self.process_id())])
            .output()
            .unwrap();
        self.child.wait().unwrap();
    }
}
