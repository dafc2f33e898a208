//! Finds which of the learner's own files an attempt reads, and which Secrets it makes. It is replayed
//! in a process of its own, since an attempt that is reported may well crash or hang.

use std::io::{self, Write};
use std::process::{Command, Stdio};
use std::sync::Mutex;
use std::time::Duration;

use podlab_app::outgoing::secrets_made_in;
use podlab_engine::{SortedMap, SortedSet};
use podlab_machine::fs::read_hook;
use podlab_session::attempt::{Attempt, own_files};

use super::failure::Failure;
use super::process_limits::{limit_memory, limit_time};

const TIME_MAX: Duration = Duration::from_secs(120);
/// Without files the report is whole whatever the replay finds, so one that hangs gets less time.
const TIME_MAX_WITHOUT_FILES: Duration = Duration::from_secs(20);
/// Begins a line with the name of a Secret. The other lines are positions of files.
const SECRET_PREFIX: &str = "secret ";

pub(super) struct Findings {
    /// Positions among the attempt's [`own_files()`].
    pub(super) versions_read: SortedSet<usize>,
    pub(super) secrets: Vec<String>,
    /// Whether the replay has reached the end of the attempt.
    pub(super) is_complete: bool,
}

pub(super) fn replay(attempt: &Attempt) -> io::Result<Findings> {
    let mut command = Command::new(std::env::current_exe()?);
    command.arg("report-reads").stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null());
    let mut child = command.spawn()?;

    let text = attempt.header.line() + &attempt.lines();
    let sent = child.stdin.take().expect("it is piped").write_all(text.as_bytes());
    let output = child.wait_with_output()?;

    let printed = String::from_utf8_lossy(&output.stdout);
    let secrets = printed.lines().filter_map(|line| line.strip_prefix(SECRET_PREFIX));
    Ok(Findings {
        secrets: secrets.map(str::to_owned).collect(),
        versions_read: printed.lines().filter_map(|line| line.parse().ok()).collect(),
        is_complete: sent.is_ok() && output.status.success(),
    })
}

/// The hidden command `report-reads`. It prints each position at once, so a crash loses none.
pub(super) fn print_reads() -> Result<u8, Failure> {
    limit_memory();
    let mut attempt =
        Attempt::parse("attempt", &io::read_to_string(io::stdin())?).map_err(Failure::input)?;

    // A file is known by its content, and so also after `cp` or `mv`.
    let mut unread = SortedMap::<Vec<u8>, Vec<usize>>::new();
    for (position, file) in own_files(&mut attempt).enumerate() {
        unread.entry(file.content.clone()).or_default().push(position);
    }
    limit_time(if unread.is_empty() { TIME_MAX_WITHOUT_FILES } else { TIME_MAX })?;

    let unread = Mutex::new(unread);
    read_hook::set(Box::new(move |content| {
        let positions = unread.lock().expect("nothing panics with the lock").remove(content);
        for position in positions.into_iter().flatten() {
            // A parent that has gone needs no answer.
            drop(writeln!(io::stdout(), "{position}"));
        }
    }));

    let session = attempt.replay().map_err(Failure::input)?.without_checkpoints().finish();
    for name in secrets_made_in(&session) {
        writeln!(io::stdout(), "{SECRET_PREFIX}{name}")?;
    }
    Ok(0)
}
