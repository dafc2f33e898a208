//! Starts background threads.

use std::io;

/// Runs `work` on a thread that nobody waits for.
///
/// `work` is boxed because `Builder::spawn` is compiled anew for each type of closure.
pub(crate) fn spawn(name: &str, work: Box<dyn FnOnce() + Send>) -> io::Result<()> {
    std::thread::Builder::new().name(format!("podlab-{name}")).spawn(work).map(drop)
}
