//! `kubectl config`: shows and changes kubeconfig files.
//!
//! Source: `kubectl/pkg/cmd/config/`.

pub(crate) mod credentials;
pub(crate) mod entries;
pub(crate) mod names;
pub(crate) mod property;
pub(crate) mod show;

use crate::commands::config_table::help_of;
use crate::failure::Failure;
use crate::kubeconfig::document::{Document, Entry};
use crate::kubeconfig::loading::{Files, Paths};
use crate::kubeconfig::{FileError, Kubeconfig, Source};
use crate::session::Session;

/// Writes the files in which `new` differs, and then prints the message.
fn save(
    session: &mut Session<'_>,
    files: &Files,
    new: &Document,
    paths: Paths,
    message: &str,
) -> Result<(), Failure> {
    let changes = files.changes(new, paths).map_err(|error| error.failure())?;
    session.save_kubeconfig(Kubeconfig::from_source(Source::Changes(changes)));
    session.line(message);
    Ok(())
}

/// Prints the help of a subcommand, and returns the error that follows it.
fn unexpected_args(session: &mut Session<'_>, subcommand: &str, args: &[String]) -> Failure {
    session.out(&help_of(subcommand));
    Failure::client(format!("Unexpected args: [{}]", args.join(" ")))
}

/// Makes a field such as `client-key` name a file, or with `--embed-certs` hold its content.
fn set_file(
    entry: &mut Entry,
    key: &str,
    path: &str,
    embeds: bool,
    files: &Files,
) -> Result<(), Failure> {
    if !embeds {
        entry.refer_to(key, &files.absolute(path));
        return Ok(());
    }

    let content = if path.is_empty() { Ok(&[][..]) } else { files.content(path) };
    if let Err(error @ FileError::NotFound) = content {
        return Err(Failure::client(format!(
            "could not stat {key} file {path}: stat {path}: {error}"
        )));
    }
    // kubectl ignores every other error.
    entry.embed(key, content.unwrap_or_default());
    Ok(())
}
