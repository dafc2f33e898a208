//! `ssh`, `scp` and `dcim` for a program that hosts an [`Invocation`](crate::Invocation) itself: the
//! line becomes a request, and the host carries it out. In a cluster they are programs of their own.

use std::sync::Arc;

use crate::cmd::exec::next_chunk;
pub use crate::words::is_ssh;
use crate::{Failure, Session, Step, words};

#[derive(Clone, Debug)]
pub enum SshRequest {
    /// Without a command, a shell reads the terminal or else `stdin`.
    Run { host: String, command: Option<String>, stdin: Option<Arc<str>>, has_terminal: bool },
    /// `text` is the content of a local source, if it exists.
    Copy { from: Location, to: Location, text: Option<Arc<str>> },
    /// The arguments of the tool that manages the hall.
    Dcim(Vec<String>),
}

#[derive(Clone, Debug)]
pub struct Location {
    /// `None` for the user's workspace.
    pub host: Option<String>,
    pub path: String,
}

pub(crate) fn run(line: &str, session: &mut Session<'_>) -> Result<(), Failure> {
    let request = parse(&words::split(line)?, session)?;
    let handle = session.issue(|id| Step::Ssh { id, request });

    session.restore_checkpoint::<()>();
    loop {
        let chunk = next_chunk(session, handle)?;
        session.out(&chunk.stdout_text());
        session.err(&chunk.stderr_text());
        match chunk.exit_code {
            None => session.save_checkpoint(&()),
            Some(0) => return Ok(()),
            Some(code) => return Err(Failure::Exit(code)),
        }
    }
}

fn parse(words: &[String], session: &Session<'_>) -> Result<SshRequest, Failure> {
    let workspace = session.workspace();
    match words {
        [tool, args @ ..] if tool == "dcim" => Ok(SshRequest::Dcim(args.to_vec())),
        [tool, option, ..] if option.starts_with('-') => {
            Err(Failure::not_modelled(&format!("{tool} {option}")))
        }
        [tool, host, command @ ..] if tool == "ssh" => {
            let command = command.strip_prefix(&["--".to_owned()]).unwrap_or(command);
            Ok(SshRequest::Run {
                host: without_user(host),
                command: (!command.is_empty()).then(|| command.join(" ")),
                stdin: workspace.stdin.clone(),
                has_terminal: workspace.has_terminal && command.is_empty(),
            })
        }
        [_, from, to] => {
            let text = workspace.file(from).cloned();
            Ok(SshRequest::Copy { from: location(from), to: location(to), text })
        }
        _ => Err(Failure::Plain(
            "usage: ssh MACHINE [COMMAND]\n       scp [MACHINE:]FILE [MACHINE:]FILE".into(),
        )),
    }
}

fn without_user(destination: &str) -> String {
    destination.split_once('@').map_or(destination, |(_, host)| host).to_owned()
}

fn location(word: &str) -> Location {
    match word.split_once(':') {
        Some((host, path)) => Location { host: Some(without_user(host)), path: path.to_owned() },
        None => Location { host: None, path: word.trim_start_matches("./").to_owned() },
    }
}
