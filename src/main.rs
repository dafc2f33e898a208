//! podlab, the program: arguments in, exit code out.

use std::io::{self, BufWriter, Write};
use std::process::ExitCode;

/// Clusters are made of millions of small objects.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// The limits on nesting in scripts and expressions assume the stack of Linux and macOS. Windows
/// gives the main thread 1 MiB.
const STACK_BYTES: usize = 8 << 20;

fn main() -> io::Result<ExitCode> {
    if !cfg!(windows) {
        return Ok(run());
    }
    let thread = std::thread::Builder::new().stack_size(STACK_BYTES).spawn(run)?;
    Ok(thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)))
}

fn run() -> ExitCode {
    podlab::cli::panic_hook::install();
    // Not locked: another thread that panics or gets a signal has to restore the terminal.
    let mut out = BufWriter::new(io::stdout());
    let code = podlab::cli::main(std::env::args_os(), &mut out, &mut io::stderr());
    // A closed pipe is not an error.
    drop(out.flush());
    ExitCode::from(code)
}
