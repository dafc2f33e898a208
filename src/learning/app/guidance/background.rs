//! How a command with `&` has ended. Its own exit code only says that it was started.

use podlab_explain::diagnosis::is_complaint;
use podlab_terminal::{Command, Terminal};

/// So many lines after a command are searched for what bash says of its job.
const LINES_MAX: u64 = 500;

pub(super) fn has_failed(terminal: &Terminal, command: &Command) -> bool {
    if !command.line.trim_end().ends_with('&') {
        return false;
    }

    // The first notice is `[1] 57`, and a later one `[1]+  Exit 1  kubectl …`.
    let text = terminal.text(command.output_start..command.output_start + LINES_MAX);
    let mut notices = text.lines().filter_map(notice);
    let Some(job) = notices.find_map(|(job, word)| word.parse::<u32>().is_ok().then_some(job))
    else {
        return false;
    };

    match notices.find(|(other, state)| *other == job && !matches!(*state, "Running" | "Stopped")) {
        Some((_, state)) => state == "Exit",
        // bash tells of a job's end only before its next prompt. Until then its own words have to.
        None => {
            let is_last = terminal.commands().back().is_some_and(|it| it.number == command.number);
            is_last && text.lines().any(is_complaint)
        }
    }
}

/// The number of a job, and the first word about it.
fn notice(line: &str) -> Option<(u32, &str)> {
    let (job, rest) = line.split_once('[')?.1.split_once(']')?;
    Some((job.parse().ok()?, rest.trim_start_matches(['+', '-']).split_whitespace().next()?))
}
