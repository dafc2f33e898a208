//! podlab, the program: arguments in, exit code out.

use std::io;
use std::process::ExitCode;

// It links the simulated programs.
use podlab as _;

/// Clusters are made of millions of small objects.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> io::Result<ExitCode> {
    if !cfg!(windows) {
        return Ok(run());
    }
    let thread = std::thread::Builder::new().stack_size(podlab_cli::STACK_BYTES).spawn(run)?;
    Ok(thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)))
}

fn run() -> ExitCode {
    podlab_cli::panic_hook::install();
    ExitCode::from(podlab_cli::main_of_process())
}
