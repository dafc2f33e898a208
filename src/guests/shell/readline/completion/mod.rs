//! The tab key. Models bash's `attempt_shell_completion` and readline's `rl_complete_internal`.
//!
//! It also does what people know from the package bash-completion: it looks through `sudo` and its
//! like, offers folders to `cd`, and completes variables and redirections in any command.
//!
//! Reading order: [`request`] finds the word, [`spec`] says where its completions come from,
//! [`generation`] and [`sources`] find them, [`insertion`] puts them into the line.

pub(crate) mod generation;
mod insertion;
pub(crate) mod request;
mod sources;
pub(crate) mod spec;

use std::sync::Arc;

use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;

use self::generation::Generation;
use self::request::{Request, Role};
use self::spec::{Action, Flag, Flags, Spec, Subject};
use super::Work;
use super::command::PendingCommand;
use super::editor::Editor;
use super::scanner::Joint;
use super::session::Next;
use crate::Shell;

/// The possible completions of a word, and how to insert them.
#[derive(Clone, Debug, Default)]
struct Matches {
    names: Vec<String>,
    flags: Flags,
}

impl Matches {
    fn files(names: Vec<String>) -> Self {
        Self { names, flags: Flags::of(Flag::Filenames) }
    }
}

impl Shell {
    /// Completes the word before the cursor, or starts what will. `pending` has the lines before.
    pub(super) fn complete(
        &mut self,
        editor: &mut Editor,
        pending: &PendingCommand,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Next {
        // A tab in a here-document is meant as one.
        if pending.scanner.is_in_here_document() {
            editor.replace_text(editor.line.cursor..editor.line.cursor, "\t");
            return Next::Again;
        }

        let before = match pending.scanner.joint() {
            Joint::Backslash => pending.last_lines(),
            _ => "",
        };
        let breaks = self.state.value("COMP_WORDBREAKS").unwrap_or_default();
        let has_spec = |name: &str| self.state.spec_of_command(name).is_some();
        let request = Request::new(before, &editor.line, &breaks, &has_spec);

        if let Some(spec) = self.spec_for(&request) {
            return Next::Run(vec![
                Work::Completion(Generation::for_tab(spec, request)).into_frame(),
            ]);
        }

        let mut matches = self.bash_default(&request, host, kernel);
        if matches.names.is_empty() && !matches!(request.role, Role::Variable | Role::Command) {
            matches = Matches::files(self.file_names(&request.unquoted(), host, kernel));
        }
        let outcome = self.decide(&request, matches, host, kernel);
        editor.apply(&request, outcome);
        Next::Again
    }

    fn spec_for(&self, request: &Request) -> Option<Arc<Spec>> {
        let specs = &self.state.bash.completions;
        match request.role {
            Role::Variable | Role::File => None,
            Role::Command => {
                let is_empty = request.call.line.trim().is_empty();
                let empty = specs.get(&Subject::Empty).filter(|_| is_empty);
                empty.or(specs.get(&Subject::Initial)).cloned()
            }
            Role::Argument => {
                let command = &request.call.command;
                let own = self.state.spec_of_command(command).cloned();
                own.or_else(|| standard_spec(command).filter(|_| !request.call.is_in_value()))
                    .or(specs.get(&Subject::Default).cloned())
            }
        }
    }

    /// What bash completes by itself, before it leaves the word to readline as the name of a file.
    fn bash_default(&self, request: &Request, host: HostPid, kernel: &mut Kernel<'_>) -> Matches {
        let word = request.unquoted();
        if request.role == Role::Variable {
            return self.variable_references(&request.word, host, kernel);
        }
        if let Some(prefix) = word.strip_prefix('~').filter(|name| !name.contains('/')) {
            let users = self.names_of(Action::User, prefix, host, kernel);
            return Matches::files(users.iter().map(|user| format!("~{user}")).collect());
        }
        if request.role != Role::Command {
            return Matches::default();
        }

        let names = self.names_of(Action::Command, &word, host, kernel);
        if names.is_empty() {
            return Matches::files(self.names_of(Action::Directory, &word, host, kernel));
        }
        if word.contains('/') {
            Matches::files(names)
        } else {
            Matches { names, ..Matches::default() }
        }
    }

    /// For `$NA` and `${NA`.
    fn variable_references(&self, word: &str, host: HostPid, kernel: &mut Kernel<'_>) -> Matches {
        let (opening, closing) = if word.starts_with("${") { ("${", "}") } else { ("$", "") };
        let names = self.names_of(Action::Variable, &word[opening.len()..], host, kernel);
        let mut names: Vec<String> =
            names.iter().map(|name| format!("{opening}{name}{closing}")).collect();

        if let [only] = &mut names[..]
            && self.is_directory(only, host, kernel)
        {
            only.push('/');
            return Matches { names, flags: Flags::of(Flag::NoSpace) };
        }
        Matches { names, ..Matches::default() }
    }
}

/// Source: the specifications in bash-completion's main file.
fn standard_spec(command: &str) -> Option<Arc<Spec>> {
    let action = match command {
        "cd" | "pushd" | "rmdir" => Action::Directory,
        "type" | "which" => Action::Command,
        "export" | "readonly" | "unset" => Action::Variable,
        "alias" | "unalias" => Action::Alias,
        _ => return None,
    };
    Some(Arc::new(Spec { actions: vec![action], ..Spec::default() }))
}
