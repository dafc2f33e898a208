//! The environment in which tests run podlab. It is the same for every user, whatever their
//! terminal, language and data folder.

use std::ffi::{OsStr, OsString};
use std::io::{self, Write};
use std::process::Command;
use std::sync::Arc;

use podlab_cli::play::{self, Options};
use podlab_scenario::Scenario;
use podlab_tui::TerminalApp;
use portable_pty::CommandBuilder;

const HOME: &str = concat!(env!("CARGO_TARGET_TMPDIR"), "/home");
const FIXED: [(&str, &str); 4] =
    [("LANG", "C.UTF-8"), ("TERM", "xterm-256color"), ("HOME", HOME), ("PODLAB_DATA", HOME)];

/// What the operating system needs to start a program, and the clients that CI has installed.
const INHERITED: [&str; 7] = ["PATH", "SystemRoot", "TMPDIR", "TEMP", "TMP", "KUBECTL", "HELM"];

#[expect(clippy::disallowed_methods, reason = "tests look at the machine that they run on")]
fn variables() -> impl Iterator<Item = (&'static str, OsString)> {
    let inherited = INHERITED.into_iter().filter_map(|name| Some((name, std::env::var_os(name)?)));
    inherited.chain(FIXED.map(|(name, value)| (name, value.into())))
}

/// Prepares to start podlab, or a shell that starts it.
pub(crate) fn isolated(program: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new(program);
    command.env_clear().envs(variables());
    command
}

/// Like [`isolated`], for a pseudo-terminal.
pub(crate) fn isolated_in_terminal(program: impl AsRef<OsStr>) -> CommandBuilder {
    let mut command = CommandBuilder::new(program);
    command.env_clear();
    command.cwd(env!("CARGO_MANIFEST_DIR"));
    for (name, value) in variables() {
        command.env(name, value);
    }
    command
}

fn isolate_this_process() {
    podlab_cli::environment::replace_with(|wanted| {
        FIXED.iter().find(|(name, _)| *name == wanted).map(|(_, value)| (*value).to_owned())
    });
}

/// Runs a command line in this process, and returns its exit code.
pub(crate) fn cli_main(
    words: impl IntoIterator<Item = OsString>,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> u8 {
    isolate_this_process();
    podlab_cli::main(words, out, err)
}

/// Builds the app in this process.
pub(crate) fn new_app(
    scenario: Option<Arc<Scenario>>,
    options: Options,
) -> io::Result<TerminalApp> {
    isolate_this_process();
    play::app(scenario, options)
}
