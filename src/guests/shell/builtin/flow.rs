//! Builtins for control flow and command lookup: `exit`, `return`, `break`, `continue`, `eval`,
//! `.`, `command`, `type`.

use podlab_machine::fs::{Errno, content};
use podlab_machine::guest::GuestContext;
use podlab_machine::image::Dialect;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;

use super::arguments::{Arguments, Syntax};
use super::{Outcome, is_builtin};
use crate::frame::{Frame, ScriptOrigin};
use crate::start::read_script;
use crate::{Shell, State, is_keyword, load, print};

const TYPE: Syntax = Syntax { letters: "afptP", usage: "type [-afptP] name [name ...]" };

impl Shell {
    pub(super) fn builtin_exit(
        &mut self,
        arguments: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Outcome {
        // In the action of a trap, a bare `exit` means the status before the trap.
        let before_trap = self.frames.iter().rev().find_map(|frame| match frame {
            Frame::Trap { status } => Some(*status),
            _ => None,
        });
        let default = before_trap.unwrap_or(self.state.status);

        if self.state.is_interactive && self.state.dialect == Dialect::Bash {
            Self::write_stderr("exit\n", host, kernel);
        }
        if self.refuses_to_exit(host, kernel) {
            return Outcome::status(1);
        }

        match self.parse_exit_code("exit", arguments, default) {
            Ok(code) => self.exit(code, host, kernel),
            Err(Outcome::Done { err, .. }) => return Outcome::Fatal { status: 2, err },
            Err(outcome) => return outcome,
        }
        Outcome::Unwound
    }

    /// Parses the argument of `exit` or `return`.
    fn parse_exit_code(
        &self,
        builtin: &str,
        arguments: &[String],
        default: i32,
    ) -> Result<i32, Outcome> {
        let Some(arg) = arguments.first().filter(|arg| *arg != "--") else { return Ok(default) };
        match arg.parse::<i64>() {
            // Only bash takes a negative code. An exit status has eight bits.
            Ok(code) if code >= 0 || self.state.dialect == Dialect::Bash => {
                Ok(i32::from(code as u8))
            }
            _ => Err(self.number_error(builtin, arg, &format!("{arg}: numeric argument required"))),
        }
    }

    pub(super) fn builtin_return(
        &mut self,
        arguments: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Outcome {
        let default = self.state.status;
        let status = match self.parse_exit_code("return", arguments, default) {
            Ok(status) => status,
            Err(Outcome::Done { err, .. }) => {
                Self::write_stderr(&err, host, kernel);
                2
            }
            Err(outcome) => return outcome,
        };

        if self.leave_function(status, host, kernel) {
            return Outcome::Unwound;
        }

        if self.state.dialect == Dialect::Bash {
            let text = "can only `return' from a function or sourced script";
            let err = self.state.format_builtin_error("return", text);
            return Outcome::error(2, err);
        }

        // Outside a function, dash and busybox take it for `exit`.
        self.exit(status, host, kernel);
        Outcome::Unwound
    }

    /// `break [levels]` and `continue [levels]`.
    pub(super) fn builtin_break(
        &mut self,
        argv: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Outcome {
        if self.state.dialect == Dialect::Bash && argv.len() > 2 {
            self.report_error(&format!("{}: too many arguments", argv[0]), host, kernel);
            self.give_up(1, host, kernel);
            return Outcome::Unwound;
        }

        let levels = match argv.get(1) {
            None => 1,
            Some(arg) => match arg.parse::<usize>() {
                Ok(levels) if levels > 0 => levels,
                Err(_)
                    if self.state.dialect == Dialect::Bash
                        && arg.parse::<i64>().is_err()
                        && !self.state.is_interactive =>
                {
                    let text = format!("{arg}: numeric argument required");
                    let err = self.state.format_builtin_error(&argv[0], &text);
                    return Outcome::Fatal { status: self.state.status | 128, err };
                }
                _ => {
                    let outcome = self.number_error(
                        &argv[0],
                        arg,
                        &format!("{arg}: loop count out of range"),
                    );
                    let Outcome::Done { status, err, .. } = outcome else { return outcome };
                    // bash leaves all loops then.
                    Self::write_stderr(&err, host, kernel);
                    self.leave_loop(usize::MAX, false, host, kernel);
                    self.state.status = status;
                    return Outcome::Unwound;
                }
            },
        };

        if self.state.dialect == Dialect::Bash && !self.in_loop() {
            let err = self.state.format_builtin_error(
                &argv[0],
                "only meaningful in a `for', `while', or `until' loop",
            );
            return Outcome::error(0, err);
        }

        self.leave_loop(levels, argv[0] == "continue", host, kernel);
        Outcome::Unwound
    }

    fn in_loop(&self) -> bool {
        self.frames.iter().any(Frame::is_loop)
    }

    pub(super) fn builtin_eval(&mut self, arguments: &[String]) -> Outcome {
        let has_dashes =
            self.state.dialect == Dialect::Bash && arguments.first().is_some_and(|it| it == "--");
        let text = arguments[usize::from(has_dashes)..].join(" ").into();
        self.state.status = 0;
        Outcome::Push(vec![Frame::parse(text, ScriptOrigin::Eval)])
    }

    /// `. file [argument…]`
    pub(super) fn builtin_source(
        &mut self,
        argv: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Outcome {
        let operands = &argv[1 + usize::from(argv.get(1).is_some_and(|it| it == "--"))..];
        let Some((file, arguments)) = operands.split_first() else {
            let message = "filename argument required";
            if self.state.dialect == Dialect::Bash {
                let usage = if argv[0] == "." {
                    ". filename [arguments]"
                } else {
                    "source filename [arguments]"
                };
                return self.usage_error(&argv[0], message, &Syntax { letters: "", usage });
            }
            return self.builtin_error(&argv[0], message, message, message);
        };

        let found = if file.contains('/') {
            Some(file.clone())
        } else {
            self.find_readable(file, host, kernel)
        };
        let Some(path) = found else {
            let outcome = self.builtin_error(
                ".",
                &format!("{file}: not found"),
                "",
                &format!("{file}: not found"),
            );
            if self.state.dialect == Dialect::Bash {
                let err = self.state.format_error(&format!("{file}: {}", Errno::NotFound));
                return Outcome::error(1, err);
            }
            return outcome;
        };

        let script = match load::from_descriptor(&path, ScriptOrigin::Source, host, kernel) {
            Some(frame) => Ok(frame),
            None => read_script(&path, host, kernel)
                .map(|text| Frame::parse(text.into(), ScriptOrigin::Source)),
        };
        match script {
            Ok(script) => {
                let State { dialect, source, line, positional, .. } = &mut self.state;
                // dash ignores arguments, and the file sees those of the caller.
                let takes_arguments = !arguments.is_empty() && *dialect != Dialect::Dash;
                let saved_positional =
                    takes_arguments.then(|| std::mem::replace(positional, arguments.into()));
                let before = Frame::Sourced {
                    source: source.replace(file.as_str().into()),
                    line: *line,
                    positional: saved_positional,
                };

                self.state.status = 0;
                Outcome::Push(vec![before, script])
            }
            Err(error) if self.state.dialect == Dialect::Bash => {
                let err = self.state.format_error(&format!("{file}: {error}"));
                Outcome::error(1, err)
            }
            Err(error) => {
                let dash = if error == Errno::NotFound {
                    "No such file".to_owned()
                } else {
                    error.to_string()
                };
                self.builtin_error(
                    ".",
                    &format!("cannot open {file}: {dash}"),
                    "",
                    &format!("can't open '{file}': {error}"),
                )
            }
        }
    }

    /// Searches `$PATH` and, in bash, the working directory.
    fn find_readable(&self, file: &str, host: HostPid, kernel: &mut Kernel<'_>) -> Option<String> {
        let search = self.state.value("PATH").unwrap_or_default();
        let folders = search.split(':').map(|folder| format!("{folder}/{file}"));
        let here = (self.state.dialect == Dialect::Bash).then(|| format!("./{file}"));

        let mut ctx = GuestContext::new(host, kernel);
        folders.chain(here).find(|path| {
            let path = ctx.absolute_path(path);
            ctx.view().is_ok_and(|view| content::open(&view, &path).is_ok())
        })
    }

    /// `command -v name`, or `command name …` which skips functions.
    pub(super) fn builtin_command(
        &mut self,
        arguments: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Outcome {
        let arguments = match arguments.first().map(String::as_str) {
            Some("-p" | "--") => &arguments[1..],
            _ => arguments,
        };

        let Some(first) = arguments.first() else { return Outcome::status(0) };
        if first == "-V" {
            return self.builtin_type(arguments, host, kernel);
        }
        if first != "-v" {
            return if is_builtin(first, self.state.dialect) {
                match self.run_builtin(arguments, host, kernel) {
                    // Under `command`, errors of special builtins are not fatal.
                    Outcome::Fatal { status, err } if first != "exit" => {
                        Outcome::error(status, err)
                    }
                    outcome => outcome,
                }
            } else {
                Outcome::Run(arguments.to_vec())
            };
        }

        let mut out = String::new();
        let mut missing = false;
        // dash and busybox look at the first name only.
        let names = if self.state.dialect == Dialect::Bash {
            &arguments[1..]
        } else {
            arguments.get(1..2).unwrap_or_default()
        };
        for name in names {
            match self.meanings(name, host, kernel).first() {
                Some(found) => out += &format!("{}\n", found.plain),
                None => missing = true,
            }
        }

        // One name that is found is enough for success.
        let status =
            if missing && out.is_empty() { self.state.status_by_dialect(127, 1) } else { 0 };
        Outcome::Done { status, out: out.into_bytes(), err: String::new() }
    }

    /// `type [-afptP] name…`
    pub(super) fn builtin_type(
        &mut self,
        argv: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Outcome {
        let arguments = match self.parse_arguments(argv, &TYPE) {
            _ if self.state.dialect == Dialect::Dash => {
                Arguments { options: Vec::new(), operands: &argv[1..] }
            }
            Ok(arguments) => arguments,
            Err(failure) => return failure,
        };

        let mut out = String::new();
        let mut err = String::new();
        let mut status = 0;
        let wants_kind = arguments.has('t');
        let wants_file = arguments.has('p') || arguments.has('P');
        for name in arguments.operands {
            let mut meanings = self.meanings(name, host, kernel);
            meanings.retain(|found| {
                (!arguments.has('P') || found.is_file())
                    && (!arguments.has('f') || found.kind() != "function")
            });
            if !arguments.has('a') {
                meanings.truncate(1);
            }

            if meanings.is_empty() {
                status = self.state.status_by_dialect(127, 1);
                let text = format!("{name}: not found");
                match self.state.dialect {
                    _ if wants_kind || wants_file => {}
                    Dialect::Bash => err += &self.state.format_builtin_error("type", &text),
                    _ => out += &(text + "\n"),
                }
            }
            for found in meanings {
                if wants_kind {
                    out += &format!("{}\n", found.kind());
                } else if !wants_file {
                    out += &format!("{name} is {}\n", found.description);
                } else if found.is_file() {
                    out += &format!("{}\n", found.plain);
                }
            }
        }

        Outcome::Done { status, out: out.into_bytes(), err }
    }

    /// All that a name stands for, in the order in which the shell looks a command up.
    fn meanings(&self, name: &str, host: HostPid, kernel: &mut Kernel<'_>) -> Vec<FoundCommand> {
        let dialect = self.state.dialect;
        let mut found = Vec::new();
        if let Some(value) = self.state.aliases.get(name) {
            let description = match dialect {
                Dialect::Bash => format!("aliased to `{value}'"),
                Dialect::Dash | Dialect::Ash => format!("an alias for {value}"),
            };
            found.push(FoundCommand::new(&format!("alias {name}='{value}'"), &description));
        }

        if is_keyword(name, dialect) {
            found.push(FoundCommand::new(name, "a shell keyword"));
        }
        if let Some(function) = self.state.functions.get(name) {
            let with_body = format!("a function\n{}", print::function(function));
            let description = self.state.by_dialect("a shell function", &with_body, "a function");
            found.push(FoundCommand::new(name, description));
        }
        if is_builtin(name, dialect) {
            let is_special = super::is_special(name) && name != "local" && dialect != Dialect::Bash;
            let description =
                if is_special { "a special shell builtin" } else { "a shell builtin" };
            found.push(FoundCommand::new(name, description));
        }

        let search = self.state.value("PATH");
        found.extend(
            kernel.which(host, search.as_deref(), name).map(|it| FoundCommand::new(&it, &it)),
        );
        found
    }
}

/// What a name stands for.
struct FoundCommand {
    /// As `command -v` prints it.
    plain: String,
    /// As `type` prints it, after `name is`.
    description: String,
}

impl FoundCommand {
    fn new(plain: &str, description: &str) -> Self {
        Self { plain: plain.to_owned(), description: description.to_owned() }
    }

    fn is_file(&self) -> bool {
        self.description.starts_with('/')
    }

    /// As `type -t` prints it.
    fn kind(&self) -> &'static str {
        let kinds = ["alias", "function", "keyword", "builtin"];
        // An alias or a body may hold any of these words, so only the first few count.
        let head = self.description.split(['\n', '`']).next().unwrap_or_default();
        kinds.into_iter().find(|kind| !self.is_file() && head.contains(kind)).unwrap_or("file")
    }
}
