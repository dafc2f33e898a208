//! Builtins: commands that the shell runs itself, because they change the shell or because it is
//! faster.

mod alias;
mod arguments;
mod complete;
mod declare;
mod directories;
mod flow;
mod getopts;
mod hash;
mod history;
mod job_control;
mod jobs;
mod limits;
mod options;
pub mod read;
mod settings;
pub(crate) mod shopt;
mod traps;
mod variables;

use std::convert::identity;
use std::sync::Arc;

use podlab_engine::Sort;
use podlab_guest_common::escaped_bytes;
use podlab_machine::guest::{Context, INNER_NEWLINE, run_immediate};
use podlab_machine::image::Dialect;
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;

use super::Shell;
use super::frame::Frame;

/// The result of a builtin.
#[derive(Debug)]
pub enum Outcome {
    Done {
        status: i32,
        out: Vec<u8>,
        err: String,
    },
    /// A failure that exits the shell.
    Fatal {
        status: i32,
        err: String,
    },
    /// Continue with these frames, under the builtin's redirections.
    Push(Vec<Frame>),
    /// `exec > file`
    KeepRedirects,
    /// `exec command`
    Exec(Vec<String>),
    /// Another program is run (`command ls`).
    Run(Vec<String>),
    /// The builtin has unwound the stack itself (`exit`, `break`, `return`).
    Unwound,
}

impl Outcome {
    /// Done, with no output.
    #[must_use]
    pub fn status(status: i32) -> Self {
        Self::Done { status, out: Vec::new(), err: String::new() }
    }

    /// Done, with only a message on stderr.
    pub(crate) fn error(status: i32, err: String) -> Self {
        Self::Done { status, out: Vec::new(), err }
    }

    /// Success, with `out` on stdout.
    #[must_use]
    pub fn output(out: String) -> Self {
        Self::Done { status: 0, out: out.into_bytes(), err: String::new() }
    }
}

/// Builtins of every dialect.
const BUILTINS: &[&str] = &[
    ".", ":", "[", "alias", "bg", "break", "cd", "command", "continue", "echo", "eval", "exec",
    "exit", "export", "false", "fg", "getopts", "hash", "jobs", "kill", "local", "printf", "pwd",
    "read", "readonly", "return", "set", "shift", "test", "times", "trap", "true", "type",
    "ulimit", "umask", "unalias", "unset", "wait",
];

/// Builtins of bash and busybox, but not dash.
const BASHISMS: &[&str] = &["let", "source"];

const BASH_ONLY: &[&str] = &[
    "bind",
    "builtin",
    "compgen",
    "complete",
    "compopt",
    "declare",
    "dirs",
    "disown",
    "enable",
    "fc",
    "history",
    "mapfile",
    "popd",
    "pushd",
    "readarray",
    "shopt",
    "typeset",
];

/// POSIX special builtins. Except in bash, assignments before them persist and their errors exit
/// the shell.
const SPECIAL: &[&str] = &[
    ".", ":", "break", "continue", "eval", "exec", "exit", "export", "local", "readonly", "return",
    "set", "shift", "times", "trap", "unset",
];

#[must_use]
pub fn is_builtin(name: &str, dialect: Dialect) -> bool {
    BUILTINS.contains(&name)
        || (dialect != Dialect::Dash && BASHISMS.contains(&name))
        || (dialect == Dialect::Bash && BASH_ONLY.contains(&name))
}

/// The names of all builtins of bash, sorted.
pub(crate) fn bash_builtins() -> Vec<&'static str> {
    let mut names = [BUILTINS, BASHISMS, BASH_ONLY].concat();
    names.stable_sort();
    names
}

#[must_use]
pub(crate) fn is_special(name: &str) -> bool {
    SPECIAL.contains(&name)
}

/// `builtin` and `command` run the rest of their line by recursion.
const PREFIXES_MAX: usize = 100;

impl Shell {
    /// Runs the builtin `argv[0]`. Its output is in the outcome, and has not been written yet.
    pub(crate) fn run_builtin(
        &mut self,
        argv: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Outcome {
        let mut prefixes = argv
            .iter()
            .take_while(|word| matches!(word.as_str(), "builtin" | "command" | "-p" | "--"));
        if prefixes.nth(PREFIXES_MAX).is_some() {
            let err = self.state.format_builtin_error(&argv[0], "nested too deeply for podlab");
            return Outcome::error(2, err);
        }

        if let Some(refusal) = self.refusal_of_options(argv) {
            return refusal;
        }

        let arguments = &argv[1..];
        let is_bash = self.state.dialect == Dialect::Bash;
        match argv[0].as_str() {
            ":" => Outcome::status(0),
            "enable" => Outcome::error(1, "podlab: its bash does not model enable\n".to_owned()),
            "[" | "test" if self.state.dialect == Dialect::Bash => {
                self.builtin_test(argv, host, kernel)
            }
            "dirs" | "popd" | "pushd" => self.builtin_directories(argv, host, kernel),
            "alias" if is_bash => self.bash_alias(argv).unwrap_or_else(identity),
            "unalias" if is_bash => self.bash_unalias(argv).unwrap_or_else(identity),
            "alias" | "unalias" => self.builtin_alias(argv),
            "bg" | "fg" | "disown" | "jobs" => self.builtin_jobs(argv, host, kernel),
            name @ ("bind" | "fc") => {
                Outcome::error(1, format!("podlab: its bash does not model {name}\n"))
            }
            "break" | "continue" => self.builtin_break(argv, host, kernel),
            "builtin" => self.builtin_builtin(arguments, host, kernel),
            "cd" => self.builtin_cd(arguments, host, kernel),
            "command" => self.builtin_command(arguments, host, kernel),
            "compgen" => self.builtin_compgen(argv).unwrap_or_else(identity),
            "complete" => self.builtin_complete(argv).unwrap_or_else(identity),
            "compopt" => self.builtin_compopt(argv).unwrap_or_else(identity),
            "declare" | "typeset" => self.builtin_declare(argv),
            "eval" => self.builtin_eval(arguments),
            "exec" => {
                let argv: Vec<String> =
                    arguments.iter().skip_while(|arg| *arg == "--").cloned().collect();
                if argv.is_empty() { Outcome::KeepRedirects } else { Outcome::Exec(argv) }
            }
            "exit" => self.builtin_exit(arguments, host, kernel),
            "export" | "readonly" => self.builtin_export(argv),
            "getopts" => self.builtin_getopts(arguments),
            "hash" => self.builtin_hash(argv, host, kernel),
            "history" => self.builtin_history(argv, host, kernel),
            "kill" => self.builtin_kill(argv, host, kernel),
            "let" => self.builtin_let(arguments, host, kernel),
            "local" => self.builtin_local(argv),
            "mapfile" | "readarray" => self.builtin_mapfile(argv),
            "printf" if is_bash => self
                .refusal_of_zone(argv)
                .unwrap_or_else(|| self.run_tool_as_builtin(argv, host, kernel)),
            "read" => self.builtin_read(argv, kernel.now),
            "return" => self.builtin_return(arguments, host, kernel),
            "set" => self.builtin_set(arguments),
            "shift" => self.builtin_shift(arguments),
            "shopt" => self.builtin_shopt(argv),
            "." | "source" => self.builtin_source(argv, host, kernel),
            "times" => Outcome::output("0m0.000000s 0m0.000000s\n0m0.000000s 0m0.000000s\n".into()),
            "trap" => self.builtin_trap(arguments, host, kernel),
            "type" => self.builtin_type(argv, host, kernel),
            "ulimit" => self.builtin_ulimit(arguments),
            "umask" => self.builtin_umask(arguments, host, kernel),
            "unset" => self.builtin_unset(arguments),
            "wait" => self.builtin_wait(arguments, host, kernel),
            _ => self.run_tool_as_builtin(argv, host, kernel),
        }
    }

    /// `builtin name [argument…]`, which skips functions and never runs a program.
    fn builtin_builtin(
        &mut self,
        arguments: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Outcome {
        match arguments.first() {
            None => Outcome::status(0),
            Some(name) if is_builtin(name, self.state.dialect) => {
                self.run_builtin(arguments, host, kernel)
            }
            Some(name) => {
                self.builtin_error("builtin", "", &format!("{name}: not a shell builtin"), "")
            }
        }
    }

    /// bash's `test`. The program cannot know variables and options, so `-v` and `-o` are answered here.
    fn builtin_test(&mut self, argv: &[String], host: HostPid, kernel: &mut Kernel<'_>) -> Outcome {
        let words: Vec<&str> = argv.iter().map(String::as_str).collect();
        let (operator, name, is_negated) = match words[..] {
            ["test", it @ ("-v" | "-o"), name] | ["[", it @ ("-v" | "-o"), name, "]"] => {
                (it, name, false)
            }
            ["test", "!", it @ "-v", name] | ["[", "!", it @ "-v", name, "]"] => (it, name, true),
            _ => return self.run_tool_as_builtin(argv, host, kernel),
        };
        let holds = match operator {
            "-v" => self.state.place_value(name).is_some(),
            _ => self.state.is_option_on(name),
        };
        Outcome::status(i32::from(holds == is_negated))
    }

    /// The refusal of a `printf` that would need a time zone.
    fn refusal_of_zone(&self, argv: &[String]) -> Option<Outcome> {
        let zone = self.state.variable("TZ").filter(|it| it.is_exported)?.text()?;
        let is_utc = matches!(&**zone, "" | "UTC" | "UTC0" | "Etc/UTC" | "GMT");
        let prints_time = argv.iter().any(|word| word.contains("%(") && word.contains(")T"));
        (prints_time && !is_utc).then(|| {
            Outcome::error(1, "podlab: its printf does not model time zones; unset TZ\n".to_owned())
        })
    }

    /// Builtins that exist as programs too: `echo`, `printf`, `test`, `pwd`, `kill`, `true`,
    /// `false`.
    fn run_tool_as_builtin(
        &mut self,
        argv: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Outcome {
        let flavour =
            if self.state.dialect == Dialect::Ash { Flavour::Busybox } else { Flavour::Gnu };
        // None of these reads the environment, so it is not built for them.
        let env = Arc::default();
        let mut context =
            Context::new(kernel, host, argv, flavour, env).in_shell(self.state.dialect);
        let status = run_immediate(&mut context).unwrap_or(127);
        let out = std::mem::take(&mut context.out);
        let err = std::mem::take(&mut context.err);
        let target = context.variable.take();

        let err = String::from_utf8_lossy(&err)
            .split_terminator('\n')
            .map(|line| self.prefix_tool_error(&argv[0], line))
            .collect();

        if let Some(name) = target {
            // `printf -v name`
            if !self.is_assignable(&name) {
                let text = format!("`{name}': not a valid identifier");
                return Outcome::error(2, self.state.format_builtin_error("printf", &text));
            }
            self.state.set_place(&name, &escaped_bytes::decode(&out));
            return Outcome::error(status, err);
        }
        Outcome::Done { status, out, err }
    }

    /// A tool writes bare messages; each shell puts its own prefix before them.
    fn prefix_tool_error(&self, builtin: &str, line: &str) -> String {
        let text = match self.state.dialect {
            Dialect::Bash if line.starts_with("usage: ") => format!("{builtin}: {line}\n"),
            Dialect::Ash => self.state.format_error(line),
            _ => self.state.format_builtin_error(builtin, line),
        };
        text.replace(INNER_NEWLINE, "\n")
    }

    /// Fails because `word` is not a number. Only bash has different words for each builtin.
    fn number_error(&self, builtin: &str, word: &str, bash: &str) -> Outcome {
        let message = format!("Illegal number: {word}");
        self.builtin_error(builtin, &message, bash, &message)
    }

    fn in_function(&self) -> bool {
        !self.state.bash.calls.is_empty()
    }

    /// Fails with the dialect's message. Fatal for special builtins, except in bash.
    fn builtin_error(&self, builtin: &str, dash: &str, bash: &str, ash: &str) -> Outcome {
        let err = self.state.format_builtin_error(builtin, self.state.by_dialect(dash, bash, ash));
        if self.state.dialect != Dialect::Bash && is_special(builtin) {
            return Outcome::Fatal { status: 2, err };
        }
        Outcome::error(self.state.status_by_dialect(2, 1), err)
    }

    fn read_only_error(&self, builtin: &str, name: &str) -> Outcome {
        let message = format!("{name}: is read only");
        let outcome =
            self.builtin_error(builtin, &message, &format!("{name}: readonly variable"), &message);

        // bash names the builtin only for `local`.
        match outcome {
            Outcome::Done { out, .. }
                if self.state.dialect == Dialect::Bash && builtin != "local" =>
            {
                let err = self.state.format_error(&format!("{name}: readonly variable"));
                Outcome::Done { status: 1, out, err }
            }
            outcome => outcome,
        }
    }
}
