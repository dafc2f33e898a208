//! The user's editor, run on a temporary file.
//!
//! Source: `kubectl/pkg/cmd/util/editor/{editor,launcher_others}.go`.

use podlab_machine::fs::Errno;

use crate::failure::Failure;
use crate::session::Session;
use crate::system::{Answer, SystemCall};

pub(super) struct Editor {
    words: Vec<String>,
    /// Whether the last word is a command line for a shell.
    is_shell: bool,
    /// Where the files are made.
    folder: String,
}

/// A file that the editor has left.
#[derive(Clone)]
pub(super) struct Saved {
    pub(super) path: String,
    pub(super) text: String,
}

impl Editor {
    pub(super) fn from_environment(session: &mut Session<'_>) -> Result<Self, Failure> {
        let folder = variable_or(session, "TMPDIR", "/tmp")?;
        let general = variable_or(session, "EDITOR", "vi")?;
        let command = variable_or(session, "KUBE_EDITOR", &general)?;

        let is_shell = command.contains(' ') && command.contains(['"', '\'', '\\']);
        let words = if is_shell {
            vec![variable_or(session, "SHELL", "/bin/bash")?, "-c".to_owned(), command]
        } else {
            command.split(' ').map(str::to_owned).collect()
        };
        Ok(Self { words, is_shell, folder })
    }

    /// Lets the user edit `text` in a new file, which stays.
    pub(super) fn edit(
        &self,
        session: &mut Session<'_>,
        text: &str,
        extension: &str,
    ) -> Result<Saved, Failure> {
        let pattern = format!("{}/kubectl-edit-*.{extension}", self.folder.trim_end_matches('/'));
        let call =
            SystemCall::WriteTemporary { pattern: pattern.clone(), bytes: text.as_bytes().into() };
        let path = session.file_call("open", &pattern, call)?.into_text();

        let command = self.words.join(" ");
        let problem = match session.system_call(SystemCall::Run(self.command_line(&path)))? {
            Answer::Number(0) => {
                let text = String::from_utf8_lossy(&session.read_file(&path)?).into_owned();
                return Ok(Saved { path, text });
            }
            Answer::Failed(Errno::NotFound) if !self.words[0].contains('/') => "unable to launch",
            _ => "there was a problem with",
        };
        Err(Failure::client(format!("{problem} the editor {command:?}")))
    }

    fn command_line(&self, path: &str) -> Vec<String> {
        let mut words = self.words.clone();
        match words.last_mut() {
            Some(script) if self.is_shell => script.push_str(&format!(" {path:?}")),
            _ => words.push(path.to_owned()),
        }
        words
    }
}

fn variable_or(
    session: &mut Session<'_>,
    name: &'static str,
    default: &str,
) -> Result<String, Failure> {
    let value = session.variable(name)?;
    Ok(if value.is_empty() { default.to_owned() } else { value })
}
