//! The list of earlier commands, and its file. Models bash's `bashhist.c`.

use std::collections::VecDeque;
use std::ops::Range;
use std::sync::Arc;

use podlab_guest_common::pattern;
use podlab_machine::fs::{Errno, path};
use podlab_machine::guest::unix_millis;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;

use crate::start::read_script;
use crate::{Shell, State};

/// What is kept at most, whatever `HISTSIZE` says.
const ENTRIES_MAX: usize = 10_000;
const BYTES_MAX: usize = 8 << 20;

#[derive(Clone, Debug)]
pub(crate) struct Entry {
    pub(crate) text: Arc<str>,
    pub(crate) unix_millis: i64,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct History {
    entries: VecDeque<Entry>,
    /// How many have fallen off the front. The others keep their numbers.
    dropped: usize,
    bytes: usize,
    /// How many of the last entries are not in the file.
    unsaved: usize,
    /// How many lines of the file have been read or written.
    file_lines: usize,
    /// Whether the last entry is the command that is running.
    pub(crate) ends_with_current: bool,
}

/// Which part of the history or of its file is meant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Portion {
    All,
    New,
}

impl History {
    pub(crate) fn len(&self) -> usize {
        self.entries.len()
    }

    pub(crate) fn get(&self, index: usize) -> Option<&str> {
        self.entries.get(index).map(|entry| &*entry.text)
    }

    pub(crate) fn entries(&self) -> &VecDeque<Entry> {
        &self.entries
    }

    pub(crate) fn number_of(&self, index: usize) -> usize {
        self.dropped + index + 1
    }

    /// A negative number counts from the end.
    pub(crate) fn index_of(&self, number: i64) -> Option<usize> {
        let distance = usize::try_from(number.unsigned_abs()).ok()?;
        let index = if number < 0 {
            self.len().checked_sub(distance)?
        } else {
            distance.checked_sub(self.dropped + 1)?
        };
        (index < self.len()).then_some(index)
    }

    pub(crate) fn remove(&mut self, range: Range<usize>) {
        let first_unsaved = self.len() - self.unsaved;
        self.unsaved -= range.end.saturating_sub(range.start.max(first_unsaved));
        self.ends_with_current &= range.end < self.len();
        self.bytes -= self.entries.drain(range).map(|entry| entry.text.len()).sum::<usize>();
    }

    pub(crate) fn clear(&mut self) {
        *self = Self { file_lines: self.file_lines, ..Self::default() };
    }

    fn push(&mut self, entry: Entry, size: usize) {
        self.bytes += entry.text.len();
        self.entries.push_back(entry);
        self.unsaved += 1;
        while self.len() > size || self.bytes > BYTES_MAX {
            self.remove(0..1);
            self.dropped += 1;
        }
    }
}

impl State {
    pub(crate) fn history_mut(&mut self) -> &mut History {
        Arc::make_mut(&mut self.bash.history)
    }

    /// The value of `HISTSIZE` or `HISTFILESIZE`. What is no count means no limit.
    fn history_limit(&self, variable: &str) -> usize {
        let limit = self.value(variable).and_then(|value| value.parse().ok());
        limit.unwrap_or(ENTRIES_MAX).min(ENTRIES_MAX)
    }

    /// Adds a command, unless `HISTCONTROL` or `HISTIGNORE` objects. Returns whether it did.
    pub(crate) fn remember(&mut self, text: &str, kernel: &Kernel<'_>) -> bool {
        let control = self.value("HISTCONTROL").unwrap_or_default();
        let control: Vec<&str> = control.split(':').collect();
        let ignores_both = control.contains(&"ignoreboth");
        let patterns = self.value("HISTIGNORE").unwrap_or_default();
        let is_repeated = self.bash.history.entries.back().is_some_and(|last| &*last.text == text);

        let is_ignored = text.is_empty()
            || (text.starts_with(' ') && (ignores_both || control.contains(&"ignorespace")))
            || (is_repeated && (ignores_both || control.contains(&"ignoredups")))
            || patterns.split(':').any(|pattern| match pattern {
                "" => false,
                "&" => is_repeated,
                _ => pattern::matches(pattern, text),
            });
        if is_ignored {
            return false;
        }

        let size = self.history_limit("HISTSIZE");
        let history = self.history_mut();
        if control.contains(&"erasedups") {
            for index in (0..history.len()).rev() {
                if history.get(index) == Some(text) {
                    history.remove(index..index + 1);
                }
            }
        }
        history.push(Entry { text: text.into(), unix_millis: unix_millis(kernel.now) }, size);
        history.len() > 0
    }
}

impl Shell {
    pub(crate) fn read_history(
        &mut self,
        file: &str,
        portion: Portion,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<(), Errno> {
        let text = read_script(file, host, kernel)?;
        self.state.effort += text.len();
        let size = self.state.history_limit("HISTSIZE");
        let history = self.state.history_mut();
        let known = if portion == Portion::New { history.file_lines } else { 0 };
        let unsaved = history.unsaved;

        let lines = text.trim_start_matches('\u{feff}').lines().skip(known);
        for line in lines.filter(|line| is_command(line)) {
            history.push(Entry { text: line.into(), unix_millis: unix_millis(kernel.now) }, size);
            history.ends_with_current = false;
        }
        history.unsaved = unsaved.min(history.len());
        history.file_lines = text.lines().count();
        Ok(())
    }

    /// Replaces the file with all entries, or appends the new ones.
    pub(crate) fn write_history(
        &mut self,
        file: &str,
        portion: Portion,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<(), Errno> {
        let history = self.state.history_mut();
        let known = if portion == Portion::New { history.len() - history.unsaved } else { 0 };
        let mut text = String::new();
        for entry in history.entries.range(known..) {
            text.push_str(&entry.text);
            text.push('\n');
        }

        write_file(file, &text, portion, host, kernel)?;
        history.unsaved = 0;
        history.file_lines *= usize::from(portion == Portion::New);
        history.file_lines += text.lines().count();
        self.state.effort += text.len();
        Ok(())
    }

    /// At the end of a session: appends its commands to `HISTFILE`, cut to `HISTFILESIZE`.
    pub(super) fn save_history(
        &mut self,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<(), Errno> {
        let has_news = self.state.bash.history.unsaved > 0;
        let Some(file) = self.state.value("HISTFILE").filter(|_| has_news) else { return Ok(()) };
        self.write_history(&file, Portion::New, host, kernel)?;

        let text = read_script(&file, host, kernel)?;
        let lines: Vec<&str> = text.split_inclusive('\n').collect();
        match lines.len().saturating_sub(self.state.history_limit("HISTFILESIZE")) {
            0 => Ok(()),
            surplus => write_file(&file, &lines[surplus..].concat(), Portion::All, host, kernel),
        }
    }
}

/// In the file, a hash sign with a number is the time of the next line.
fn is_command(line: &str) -> bool {
    !line.is_empty() && line.strip_prefix('#').is_none_or(|rest| rest.parse::<u64>().is_err())
}

fn write_file(
    file: &str,
    text: &str,
    portion: Portion,
    host: HostPid,
    kernel: &mut Kernel<'_>,
) -> Result<(), Errno> {
    let file = path::absolute(&crate::working_directory(host, kernel), file);
    if file == "/dev/null" {
        return Ok(());
    }

    let mut view = kernel.view_for(host, &[&file])?;
    // Commands may hold passwords.
    view.umask = 0o077;
    if portion == Portion::All || view.find(&file).is_err() {
        view.truncate(&file)?;
    }
    view.write(&file, None, text.as_bytes()).map(drop)
}
