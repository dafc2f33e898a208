//! The directory stack: `pushd`, `popd` and `dirs`.

use std::sync::Arc;

use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;

use super::Outcome;
use super::arguments::Syntax;
use crate::Shell;

const DIRS: Syntax = Syntax { letters: "clpv", usage: "dirs [-clpv] [+N] [-N]" };
const PUSHD: Syntax = Syntax { letters: "n", usage: "pushd [-n] [+N | -N | dir]" };
const POPD: Syntax = Syntax { letters: "n", usage: "popd [-n] [+N | -N]" };
/// podlab's own limit.
const STACK_MAX: usize = 1_000;

/// Whether a word is `+N` or `-N`.
fn is_position(word: &str) -> bool {
    word.strip_prefix(['+', '-']).is_some_and(|digits| digits.parse::<usize>().is_ok())
}

impl Shell {
    pub(super) fn builtin_directories(
        &mut self,
        argv: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Outcome {
        self.change_stack(argv, host, kernel).unwrap_or_else(|failure| failure)
    }

    fn change_stack(
        &mut self,
        argv: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<Outcome, Outcome> {
        let builtin = argv[0].as_str();
        let (positions, words): (Vec<String>, Vec<String>) =
            argv.iter().cloned().partition(|word| is_position(word));
        let mut stack = vec![crate::working_directory(host, kernel)];
        stack.extend(self.state.bash.directories.iter().cloned());
        let index = positions.last().map(|it| self.stack_index(builtin, it, &stack)).transpose()?;
        if builtin == "dirs" {
            return self.list_stack(&words, &stack, index);
        }

        let arguments =
            self.parse_arguments(&words, if builtin == "popd" { &POPD } else { &PUSHD })?;
        // With `-n` the working directory stays on top.
        let top = usize::from(arguments.has('n'));
        let before = Arc::clone(&stack[0]);
        match (builtin, arguments.operands, index) {
            ("popd", [word, ..], _) => {
                return Err(self.usage_error(builtin, &format!("{word}: invalid argument"), &POPD));
            }
            ("popd", ..) if stack.len() == 1 => {
                return Err(self.bash_error(builtin, "directory stack empty"));
            }
            ("popd", ..) => drop(stack.remove(index.unwrap_or(0).max(top))),
            (_, [_, _, ..], _) => return Err(self.bash_error(builtin, "too many arguments")),
            (_, [_], _) if stack.len() > STACK_MAX => {
                let text = format!("podlab keeps at most {STACK_MAX} directories");
                return Err(self.bash_error(builtin, &text));
            }
            (_, [folder], _) => stack.insert(top, folder.as_str().into()),
            (_, [], Some(index)) => stack.rotate_left(index),
            (_, [], None) if stack.len() == 1 => {
                return Err(self.bash_error(builtin, "no other directory"));
            }
            (_, [], None) => stack.swap(0, 1),
        }

        if top == 0 && stack[0] != before {
            match self.change_directory(builtin, &[stack[0].to_string()], host, kernel) {
                Outcome::Done { status: 0, .. } => {}
                failure => return Err(failure),
            }
        }
        stack[0] = crate::working_directory(host, kernel);
        self.state.bash.directories = stack[1..].to_vec();
        self.list_stack(&words[..1], &stack, None)
    }

    /// `+N` counts from the top, and `-N` from the bottom.
    fn stack_index(&self, builtin: &str, word: &str, stack: &[Arc<str>]) -> Result<usize, Outcome> {
        match word[1..].parse::<usize>() {
            Ok(count) if count < stack.len() && word.starts_with('+') => Ok(count),
            Ok(count) if count < stack.len() => Ok(stack.len() - 1 - count),
            _ if stack.len() == 1 => Err(self.bash_error(builtin, "directory stack empty")),
            _ => {
                Err(self
                    .bash_error(builtin, &format!("{word}: directory stack index out of range")))
            }
        }
    }

    fn list_stack(
        &mut self,
        argv: &[String],
        stack: &[Arc<str>],
        only: Option<usize>,
    ) -> Result<Outcome, Outcome> {
        let arguments = self.parse_arguments(argv, &DIRS)?;
        if let Some(word) = arguments.operands.first() {
            return Err(self.usage_error("dirs", &format!("{word}: invalid option"), &DIRS));
        }
        if arguments.has('c') {
            self.state.bash.directories.clear();
            return Ok(Outcome::status(0));
        }

        let mut entries = Vec::new();
        for (index, folder) in stack.iter().enumerate() {
            let name = if arguments.has('l') {
                folder.to_string()
            } else {
                self.state.abbreviated(folder)
            };
            if only.is_none_or(|only| only == index) {
                entries.push(if arguments.has('v') { format!("{index:>2}  {name}") } else { name });
            }
        }
        let separator = if arguments.has('p') || arguments.has('v') { "\n" } else { " " };
        Ok(Outcome::output(entries.join(separator) + "\n"))
    }
}
