//! The program in a pseudo-terminal.

use std::io::{Read, Write};
use std::path::Path;
use std::process::Command;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use portable_pty::{ChildKiller, CommandBuilder, PtyPair, PtySize, native_pty_system};

use super::{isolated_in_terminal, program};

/// The program ends after this time, so that a text that never comes fails the test instead of
/// blocking it.
const TIME_LIMIT: Duration = Duration::from_secs(90);

/// The program in `folder`, which is its data folder too, for a pseudo-terminal.
pub(crate) fn command(folder: &Path, line: &str) -> CommandBuilder {
    let mut command = isolated_in_terminal(program());
    command.args(line.split_whitespace().chain(["--lang", "en"]));
    command.cwd(folder);
    command.env("PODLAB_DATA", folder);
    // A backtrace would scroll the message of a panic off the screen.
    command.env("RUST_BACKTRACE", "0");
    command
}

/// The answers that the terminal owes. The pseudo-console of Windows starts no program before it
/// has been told where the cursor is.
#[derive(Default)]
struct Answers(String);

impl vt100::Callbacks for Answers {
    fn unhandled_csi(
        &mut self,
        screen: &mut vt100::Screen,
        prefix: Option<u8>,
        _: Option<u8>,
        parameters: &[&[u16]],
        letter: char,
    ) {
        if let (None, [[6]], 'n') = (prefix, parameters, letter) {
            let (row, column) = screen.cursor_position();
            self.0 += &format!("\x1b[{};{}R", row + 1, column + 1);
        }
    }
}

/// The program is killed without warning when this is dropped.
pub(crate) struct Terminal {
    process_id: u32,
    killer: Box<dyn ChildKiller + Send + Sync>,
    /// Gets a message when the program has ended.
    ended: Receiver<()>,
    output: Box<dyn Read + Send>,
    input: Box<dyn Write + Send>,
    parser: vt100::Parser<Answers>,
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

    #[expect(clippy::disallowed_methods, reason = "the program runs beside the test")]
    fn run_in(command: CommandBuilder, size: PtySize) -> Self {
        let PtyPair { master, slave } = native_pty_system().openpty(size).unwrap();
        let mut child = slave.spawn_command(command).unwrap();
        drop(slave);
        let output = master.try_clone_reader().unwrap();
        let input = master.take_writer().unwrap();
        let (process_id, killer) = (child.process_id().unwrap(), child.clone_killer());

        let (running, finished) = mpsc::channel::<()>();
        let mut watchdog = child.clone_killer();
        thread::spawn(move || {
            if finished.recv_timeout(TIME_LIMIT) == Err(RecvTimeoutError::Timeout) {
                kill(process_id, &mut *watchdog);
            }
        });

        // On Windows, closing the terminal ends the program, and nothing else ends the output.
        let (end, ended) = mpsc::channel();
        thread::spawn(move || {
            child.wait().unwrap();
            drop(running);
            end.send(()).unwrap();
            drop(master);
        });

        let [rows, columns] = [size.rows, size.cols].map(|it| it.try_into().unwrap());
        let parser = vt100::Parser::new_with_callbacks(rows, columns, 0, Answers::default());
        Self { process_id, killer, ended, output, input, parser }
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

    #[cfg(unix)]
    pub(crate) fn process_id(&self) -> u32 {
        self.process_id
    }

    /// Returns whether the program still runs.
    pub(crate) fn read(&mut self) -> bool {
        let mut buffer = [0; 1 << 16];
        let count = self.output.read(&mut buffer).unwrap_or(0);
        self.parser.process(&buffer[..count]);

        let answers = std::mem::take(&mut self.parser.callbacks_mut().0);
        // The program may have ended since it asked.
        drop(self.input.write_all(answers.as_bytes()));
        count > 0
    }

    pub(crate) fn screen(&self) -> String {
        self.parser.screen().contents()
    }
}

impl Drop for Terminal {
    fn drop(&mut self) {
        if self.ended.try_recv().is_ok() {
            return;
        }

        kill(self.process_id, &mut *self.killer);
        self.ended.recv().unwrap();
    }
}

fn kill(process_id: u32, killer: &mut dyn ChildKiller) {
    if cfg!(unix) {
        // The killer would send SIGHUP, on which podlab saves its work.
        Command::new("sh").args(["-c", &format!("kill -9 {process_id}")]).output().unwrap();
    } else {
        // portable-pty 0.9 reports an error when this succeeds.
        drop(killer.kill());
    }
}

#[test]
#[cfg(unix)]
fn the_terminal_says_where_its_cursor_is() {
    let mut command = isolated_in_terminal("sh");
    command.args(["-c", r"printf '\nab\033[6n'; read line"]);
    // The terminal echoes the answer.
    Terminal::run(command).sees("ab^[[2;3R");
}
