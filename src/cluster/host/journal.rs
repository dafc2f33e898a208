//! The journal of a service, and what `journalctl` prints of it.

use std::collections::VecDeque;

use podlab_engine::SimTime;
use podlab_machine::data::host::HostReply;
use podlab_model::time;

const LINES_MAX: usize = 100;

/// The newest lines of one service.
#[derive(Clone, Debug, Default)]
pub(super) struct Journal {
    lines: VecDeque<String>,
}

impl Journal {
    pub(super) fn push(&mut self, line: String) {
        if self.lines.len() == LINES_MAX {
            self.lines.pop_front();
        }
        self.lines.push_back(line);
    }

    pub(super) fn lines(&self) -> Vec<String> {
        self.lines.iter().cloned().collect()
    }
}

pub(super) fn line(host: &str, at: SimTime, unit: &str, text: &str) -> String {
    format!("{} {host} {unit}: {text}\n", time::timestamp(at).strftime("%b %d %H:%M:%S"))
}

/// The output of `journalctl`: all lines, or the last ones with `-n`.
pub(super) fn print(lines: &[String], args: &[&str]) -> HostReply {
    let option = args.windows(2).find(|pair| pair[0] == "-n");
    let count = option.and_then(|pair| pair[1].parse().ok()).unwrap_or(lines.len());
    let text = lines[lines.len().saturating_sub(count)..].concat();
    HostReply::done(if text.is_empty() { "-- No entries --\n" } else { &text })
}
