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

    pub(crate) fn at_home(folder: &Path, columns: u16, rows: u16) -> Self {
        Self::run_in(command(folder, ""), PtySize { rows, cols: columns, ..PtySize::default() })
    }

    pub(crate) fn run(command: CommandBuilder) -> Self {
        Self::run_in(command, PtySize::default())
    }

    fn run_in(command: CommandBuilder, size: PtySize) -> Self {
        let pair = native_pty_system().openpty(size).unwrap();
        let child = pair.slave.spawn_command(command).unwrap();
        let output = pair.master.try_clone_reader().unwrap();
        let input = pair.master.take_writer().unwrap();
        let [rows, columns] = [size.rows, size.cols].map(|it| it.try_into().unwrap());
        Self { child, output, input, parser: vt100::Parser::new(rows, columns, 0) }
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

    /// Waits for a text, and clicks its first letter so many times.
    #[track_caller]
    pub(crate) fn clicks(&mut self, text: &str, count: usize) -> &mut Self {
        self.sees(text);
        let screen = self.parser.screen();
        let lines: Vec<String> = screen.rows(0, screen.size().1.get()).collect();
        let (row, line) = (1..).zip(lines).find(|(_, line)| line.contains(text)).unwrap();
        let column = line[..line.find(text).unwrap()].chars().count() + 1;

        // Press and release, as an xterm reports them.
        self.types(&format!("\x1b[<0;{column};{row}M\x1b[<0;{column};{row}m").repeat(count))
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

    #[cfg(unix)]
    pub(crate) fn has_colour(&self) -> bool {
        let formatted = self.parser.screen().contents_formatted();
        regex::Regex::new(r"\x1b\[3\d[;m]").unwrap().is_match(&formatted)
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
