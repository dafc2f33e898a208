//! The program as users run it: its command line, terminal, web app, files and limits.

/// The WebAssembly module in Node, the page in Chromium, and `podlab web`.
mod browser;
/// Encodings, YAML tags and sizes of the files that users bring.
mod files;
/// Folders with links and unreadable files.
#[cfg(unix)]
mod finding_files;
/// `podlab fuzz`, and some of its seeds.
mod fuzz;
/// The command line without its manual: names, wrong guesses, colour.
mod guessing;
/// podlab's own limits, log rotation, and tools that never end.
pub(crate) mod limits;
/// Lessons played with the mouse in a terminal.
mod mouse;
/// What the program prints: streams, escape sequences, tables.
mod output;
/// `--files` and `save`: the learner's own folder.
mod own_files;
/// What leaves the computer.
mod privacy;
/// The shipped binary.
mod shipped;
/// Restoring the terminal when the TUI exits.
#[cfg(unix)] // It compares the settings of termios.
mod terminal;
/// Kubeconfigs, progress, attempts and pasted text, however podlab ends.
mod user_data;
/// `podlab lab`, a bare `podlab play`, and the scenario files at home.
mod way_in;
