//! The output of a command: text that is always escaped, with colour and progress on a terminal.

use std::fmt::Display;
use std::io::{self, IsTerminal, Write};

use podlab_app::symbols::Meaning;

use super::environment;
use super::escaping_writer::EscapingWriter;
use super::progress_line::{self, Doing, Progress};

/// Sentences are wrapped to this width.
const COLUMNS: usize = 100;
/// Charts are no narrower and no wider.
const CHART_COLUMNS: [usize; 2] = [80, 140];

/// Where a writer leads.
#[derive(Clone, Copy)]
pub(crate) enum Stream {
    Stdout,
    Stderr,
    /// A writer of the caller's own, which is never taken for a terminal.
    Other,
}

impl Stream {
    /// Whether it is a terminal that understands escape sequences.
    fn is_terminal(self) -> bool {
        let is_terminal = match self {
            Self::Stdout => io::stdout().is_terminal(),
            Self::Stderr => io::stderr().is_terminal(),
            Self::Other => false,
        };
        #[cfg(windows)]
        let is_terminal = is_terminal && crossterm::ansi_support::supports_ansi();
        is_terminal && environment::variable("TERM").as_deref() != Some("dumb")
    }

    /// Source: the convention as CMake's manual gives it, in `envvar/CLICOLOR_FORCE`.
    fn has_colour(self) -> bool {
        let is_refused = environment::variable("NO_COLOR").is_some_and(|value| !value.is_empty());
        if is_refused || matches!(self, Self::Other) {
            return false;
        }

        let force = environment::variable("CLICOLOR_FORCE");
        self.is_terminal() || force.is_some_and(|value| !value.is_empty() && value != "0")
    }
}

/// Escapes all that is written to it. Only its own colours reach the terminal as sequences.
pub(crate) struct Console<'w> {
    raw: &'w mut dyn Write,
    is_terminal: bool,
    has_colour: bool,
    shows_progress: bool,
}

impl<'w> Console<'w> {
    pub(crate) fn new(raw: &'w mut dyn Write, stream: Stream) -> Self {
        let is_terminal = stream.is_terminal();
        let shows_progress = !matches!(stream, Stream::Other) && Stream::Stderr.is_terminal();
        Self { raw, is_terminal, has_colour: stream.has_colour(), shows_progress }
    }

    /// Without colour and progress.
    pub(crate) fn plain(raw: &'w mut dyn Write) -> Self {
        Self::new(raw, Stream::Other)
    }

    /// The width for charts: that of `COLUMNS` or of the terminal, and the least in a pipe.
    pub(crate) fn columns(&self) -> usize {
        let [least, most] = CHART_COLUMNS;
        let mut columns = environment::variable("COLUMNS").and_then(|it| it.parse().ok());
        if columns.is_none() && self.is_terminal {
            columns = crossterm::terminal::size().ok().map(|(columns, _)| usize::from(columns));
        }
        columns.map_or(least, |it: usize| it.clamp(least, most))
    }

    /// Writes a part of a line in the colour of its meaning.
    pub(crate) fn paint(&mut self, meaning: Meaning, text: impl Display) -> io::Result<()> {
        let code = match meaning {
            Meaning::Bad => "31",
            Meaning::Good => "32",
            Meaning::Warning => "33",
            Meaning::Accent | Meaning::Busy => "36",
            Meaning::Muted => "2",
            _ => return write!(self, "{text}"),
        };
        self.styled(code, &text)
    }

    /// Like [`Self::paint`], and ends the line.
    pub(crate) fn line(&mut self, meaning: Meaning, text: impl Display) -> io::Result<()> {
        self.paint(meaning, text)?;
        writeln!(self)
    }

    pub(crate) fn heading(&mut self, text: impl Display) -> io::Result<()> {
        self.styled("1", &text)?;
        writeln!(self)
    }

    /// Wraps sentences behind a head, which only their first line has.
    pub(crate) fn wrapped(&mut self, head: &str, meaning: Meaning, text: &str) -> io::Result<()> {
        let indent = head.len();
        let lines = podlab_tui::widget::text::wrap(text, COLUMNS - indent);
        for (index, line) in lines.iter().enumerate() {
            let head = if index == 0 { head } else { "" };
            self.paint(Meaning::Muted, format_args!("{head:indent$}"))?;
            self.line(meaning, line.trim_end())?;
        }
        Ok(())
    }

    /// Until the result is dropped, standard error says what podlab does whenever the output stands
    /// still. Nothing may ask the user a question meanwhile.
    pub(crate) fn progress(&self, doing: Doing) -> io::Result<Option<Progress>> {
        self.shows_progress.then(|| Progress::begin(doing)).transpose()
    }

    fn styled(&mut self, code: &str, text: &dyn Display) -> io::Result<()> {
        if !self.has_colour {
            return write!(self, "{text}");
        }

        let mut bytes = format!("\x1b[{code}m").into_bytes();
        write!(EscapingWriter(&mut bytes), "{text}")?;
        bytes.extend(b"\x1b[0m");
        progress_line::give_way(|| self.raw.write_all(&bytes))
    }
}

impl Write for Console<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if !self.is_terminal {
            return EscapingWriter(self.raw).write(bytes);
        }

        progress_line::give_way(|| {
            EscapingWriter(self.raw).write_all(bytes)?;
            // Somebody watches, and should see each line when it is known.
            if bytes.contains(&b'\n') {
                self.raw.flush()?;
            }
            Ok(bytes.len())
        })
    }

    fn flush(&mut self) -> io::Result<()> {
        // A pipe may lead to the terminal that shows the progress.
        if self.shows_progress {
            progress_line::give_way(|| self.raw.flush())
        } else {
            self.raw.flush()
        }
    }
}
