//! `podlab completions`: the completion script of a shell.

use std::io::Write;

use clap::CommandFactory;

use super::command_line::CommandLine;

/// Prints the script.
pub fn completions(shell: clap_complete::Shell, out: &mut dyn Write) {
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut CommandLine::command(), "podlab", &mut script);
    // A reader that has gone needs no script.
    drop(out.write_all(&script));
}
