//! The limits of a child process that runs somebody else's inputs.

use std::io;
use std::time::Duration;

use super::threads;

/// The exit code of a child whose time is over, as that of `timeout(1)`.
pub(crate) const TIMED_OUT: i32 = 124;
/// Address space, of which the allocator reserves a gigabyte at a time.
#[cfg(unix)]
const MEMORY_BYTES_MAX: u64 = 2 << 30;

pub(crate) fn limit_memory() {
    // macOS refuses the limit; there and on Windows the time bounds the memory.
    #[cfg(unix)]
    drop(rlimit::Resource::AS.set(MEMORY_BYTES_MAX, MEMORY_BYTES_MAX));
}

/// Ends the process after `time`, whatever it is doing.
pub(crate) fn limit_time(time: Duration) -> io::Result<()> {
    let watchdog = move || {
        std::thread::sleep(time);
        std::process::exit(TIMED_OUT);
    };
    threads::spawn("watchdog", Box::new(watchdog))
}
