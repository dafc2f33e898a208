//! Shell startup: options, and loading the script from `-c`, a file or standard input.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_guest_common::escaped_bytes;
use podlab_machine::fs::Errno;
use podlab_machine::guest::GuestContext;
use podlab_machine::image::Dialect;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::environment::Variables;
use podlab_machine::kernel::process::HostPid;

use super::Shell;
use super::ast::List;
use super::frame::{Frame, ScriptCursor, ScriptOrigin};
use super::interactive::InputBuffer;
use super::parse::{Parser, SyntaxError, is_name};
use super::readline::Work;
use super::startup::Startup;
use super::state::{Options, State, Variable};

/// A shell's parsed command line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Invocation {
    command: Option<String>,
    options: Options,
    operands: Vec<String>,
    reads_stdin: bool,
    startup: Startup,
}

/// The long options of `bash --help` that are not modelled.
const OTHER_BASH_OPTIONS: &str = "debug debugger dump-po-strings dump-strings help noediting posix \
    pretty-print restricted verbose";

fn refuse(startup: &mut Startup, option: String) {
    startup.invalid_option.get_or_insert(option);
}

fn parse_args(arguments: &[String], dialect: Dialect) -> Invocation {
    let mut invocation = Invocation::default();
    let mut wants_command = false;
    let mut rest = arguments.iter();
    while let Some(argument) = rest.as_slice().first() {
        if argument == "--" {
            rest.next();
            break;
        }
        let is_option =
            argument.len() > 1 && (argument.starts_with('-') || argument.starts_with('+'));
        if !is_option {
            break;
        }
        rest.next();
        if let Some(name) = argument.strip_prefix("--") {
            let startup = &mut invocation.startup;
            match name {
                "login" => startup.is_login = true,
                "noprofile" => startup.skips_profile = true,
                "norc" => startup.skips_rc = true,
                "init-file" | "rcfile" => startup.rc_file = rest.next().cloned(),
                "version" => startup.prints_version = true,
                // busybox skips long options.
                _ if dialect == Dialect::Ash => {}
                _ if dialect == Dialect::Dash => refuse(startup, "--".to_owned()),
                _ if OTHER_BASH_OPTIONS.split(' ').any(|other| other == name) => {
                    startup.other_options.push(argument.clone());
                }
                _ => refuse(startup, argument.clone()),
            }
            continue;
        }

        let on = argument.starts_with('-');
        for letter in argument.chars().skip(1) {
            match letter {
                'c' => wants_command = true,
                's' => invocation.reads_stdin = true,
                'o' => {
                    let name = rest.next().map_or("", String::as_str);
                    let is_known = invocation.options.set_option(name, on, dialect);
                    if !is_known && dialect == Dialect::Bash {
                        invocation.startup.other_options.push(format!("-o {name}"));
                    } else if !is_known && !name.is_empty() {
                        refuse(&mut invocation.startup, format!("-o {name}"));
                    }
                }
                'O' if dialect == Dialect::Bash => {
                    invocation.startup.shopts.extend(rest.next().map(|name| (name.clone(), on)));
                }
                'i' => invocation.startup.is_interactive = on,
                'l' => invocation.startup.is_login = true,
                'D' | 'r' if dialect == Dialect::Bash => {
                    invocation.startup.other_options.push(format!("-{letter}"));
                }
                letter => {
                    if !invocation.options.set_option(&letter.to_string(), on, dialect) {
                        refuse(&mut invocation.startup, format!("-{letter}"));
                    }
                }
            }
        }
    }

    invocation.operands = rest.cloned().collect();
    if wants_command && !invocation.operands.is_empty() {
        invocation.command = Some(invocation.operands.remove(0));
    }
    invocation.startup.lacks_command = wants_command && invocation.command.is_none();
    invocation
}

/// The variables that a new shell takes from its environment.
fn inherited_variables(env: &Variables, dialect: Dialect) -> BTreeMap<String, Variable> {
    let mut variables = BTreeMap::new();
    for (name, value) in env.iter() {
        // dash drops what cannot be the name of a variable, such as `a-b`. So does Debian's
        // busybox, but not that of images, on which Kubernetes' tests rely. `PWD` is set in the
        // first step, from the working directory.
        if name != "PWD" && (dialect != Dialect::Dash || is_name(name)) {
            variables.insert(name.to_owned(), exported(value));
        }
    }

    if dialect != Dialect::Dash {
        let outer = variables.get("SHLVL").and_then(|level| level.value.as_ref()?.parse().ok());
        let level = outer.unwrap_or(0_u32).saturating_add(1);
        variables.insert("SHLVL".into(), exported(&level.to_string()));
    }
    variables
}

fn exported(value: &str) -> Variable {
    Variable { is_exported: true, ..unexported(value) }
}

impl Shell {
    /// A shell with this command line; its first step reads the script.
    #[must_use]
    pub fn new(dialect: Dialect, argv: &[String], env: &Variables, pid: u32, now: SimTime) -> Self {
        let invocation = parse_args(&argv[1..], dialect);
        let called = argv.first().map_or("sh", String::as_str).to_owned();

        let mut variables = inherited_variables(env, dialect);
        variables.insert("IFS".into(), unexported(" \t\n"));
        variables.insert("OPTIND".into(), unexported("1"));
        if dialect == Dialect::Bash {
            // Source: `env -i bash -c 'echo $PATH'` on Debian.
            let search = "/usr/local/bin:/usr/local/sbin:/usr/bin:/usr/sbin:/bin:/sbin:.";
            variables.entry("PATH".into()).or_insert_with(|| unexported(search));
        }

        let mut startup = invocation.startup;
        startup.is_login |= called.starts_with('-');

        let mut operands = invocation.operands;
        let mut script = None;
        // `$0` is the operand after `-c text`, or the script's file.
        let name = match (&invocation.command, operands.is_empty() || invocation.reads_stdin) {
            (_, true) => called,
            (Some(_), false) => operands.remove(0),
            (None, false) => {
                script = Some(operands.remove(0));
                script.clone().unwrap_or_default()
            }
        };

        let mut state = State {
            dialect,
            bash: Default::default(),
            name: name.into(),
            pid,
            positional: operands.into(),
            status: 0,
            last_background: None,
            options: invocation.options,
            variables: Arc::new(variables),
            cached_env: None,
            functions: Arc::default(),
            traps: BTreeMap::new(),
            jobs: Vec::new(),
            line: 1,
            is_interactive: false,
            source: None,
            is_command: invocation.command.is_some(),
            subshell_depth: 0,
            substitution_depth: 0,
            random: u32::try_from(now.as_micros() % 1_000_003).unwrap_or(0) ^ pid,
            started_at: now,
            pipe_status: Arc::new([]),
            aliases: Arc::default(),
            getopts_offset: 0,
            limits: Arc::default(),
            bytes_written: 0,
            effort: 0,
        };

        let first = match (invocation.command, script) {
            (Some(text), _) => Frame::Start { text: Some(text), file: None },
            (None, Some(file)) => Frame::Start { text: None, file: Some(file) },
            (None, None) => Frame::Stdin(InputBuffer::default()),
        };

        // Measured: bash and busybox replace themselves by the last command of `-c`, dash on Debian
        // does not.
        let may_replace =
            matches!(&first, Frame::Start { text: Some(_), .. }) && dialect != Dialect::Dash;

        startup.reads_stdin = matches!(first, Frame::Stdin(_));
        state.bash.reads_stdin = startup.reads_stdin;
        state.bash.inherited_directory =
            env.iter().find(|(name, _)| *name == "PWD").map(|(_, value)| value.as_str().into());
        let mut frames = vec![first];
        if dialect == Dialect::Bash || startup.invalid_option.is_some() || startup.lacks_command {
            frames.push(Work::Startup(startup).into_frame());
        }

        Self {
            state,
            frames,
            pending_traps: Vec::new(),
            exited_children: Vec::new(),
            errexit_ignored: false,
            may_exec: may_replace,
            exit_status: None,
            cpu_micros: 0,
            reported_unknown: Vec::new(),
            process_substitutions: Vec::new(),
        }
    }

    /// Sets `PWD`, and bash's read-only `UID`, `EUID` and `PPID`, in the first step.
    pub(crate) fn set_process_variables(&mut self, host: HostPid, kernel: &mut Kernel<'_>) {
        if std::mem::replace(&mut self.state.bash.knows_process, true) {
            return;
        }

        // Only `PWD` tells a new shell through which links its directory was reached.
        let mut cwd = crate::working_directory(host, kernel);
        if self.state.bash.inherited_directory.as_ref() != Some(&cwd)
            && let Ok(view) = kernel.view_for(host, &[&*cwd])
            && let Ok(physical) = view.canonical(&cwd)
        {
            cwd = physical.into();
        }
        if !self.state.variables.contains_key("PWD") {
            self.state.restore("PWD", Some(exported(&cwd)));
        }

        let Some(process) = kernel.sandbox.processes.get_mut(&host) else { return };
        process.cwd = cwd;
        if self.state.dialect != Dialect::Bash {
            return;
        }

        let (user, parent) = (process.user.to_string(), process.parent);
        let parent = parent.and_then(|parent| kernel.sandbox.processes.get(&parent));
        let parent = parent.map_or(0, |parent| parent.pid).to_string();
        for (name, value) in [("UID", &user), ("EUID", &user), ("PPID", &parent)] {
            // bash believes a `UID` or `EUID` of its environment.
            if name == "PPID" || !self.state.variables.contains_key(name) {
                self.state.restore(name, Some(Variable { is_readonly: true, ..unexported(value) }));
            }
        }
    }

    /// Puts the script on the stack: the text of `-c`, or else that of a file.
    pub(crate) fn load_script(
        &mut self,
        text: Option<String>,
        file: Option<String>,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        if let Some(text) = text {
            return self.run_text(&text, host, kernel);
        }
        let Some(file) = file else { return };
        match read_script(&file, host, kernel) {
            Ok(text) => self.run_text(&text, host, kernel),
            Err(error) => {
                // The script becomes `$0` only once it is open.
                let called = kernel.sandbox.processes.get(&host).and_then(|own| own.argv.first());
                let shell = called.map_or("sh", String::as_str);
                let (text, status) = match (self.state.dialect, error) {
                    (Dialect::Bash, Errno::IsDirectory) => {
                        (format!("{file}: {file}: {error}"), 126)
                    }
                    (Dialect::Bash, Errno::NotFound) => (format!("{shell}: {file}: {error}"), 127),
                    (Dialect::Bash, _) => (format!("{shell}: {file}: {error}"), 126),
                    (Dialect::Dash, Errno::NotFound) => {
                        (format!("{shell}: 0: cannot open {file}: No such file"), 2)
                    }
                    (Dialect::Dash, _) => (format!("{shell}: 0: cannot open {file}: {error}"), 2),
                    (Dialect::Ash, _) => (format!("{shell}: can't open '{file}': {error}"), 2),
                };
                Self::write_stderr(&format!("{text}\n"), host, kernel);
                self.exit(status, host, kernel);
            }
        }
    }

    /// Puts a text on the stack, to be read line by line.
    pub(crate) fn run_text(&mut self, text: &str, _host: HostPid, _kernel: &mut Kernel<'_>) {
        self.frames.push(Frame::parse(text.into(), ScriptOrigin::Main));
    }

    /// Reads the next line of a text and puts its commands on the stack.
    pub(crate) fn step_parse(
        &mut self,
        text: ScriptCursor,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        let ScriptCursor { text, at, line, origin } = text;
        let before = at;
        let mut parser = Parser::of_shell(&text, at, line, &self.state);
        let found = parser.first_line(&text).and_then(|items| {
            Ok(self.parse_with_aliases(&text[before..parser.position().0], line)?.or(items))
        });
        self.state.bash.compound_lines.extend(std::mem::take(&mut parser.compound_lines));

        for (line, warning) in std::mem::take(&mut parser.warnings) {
            if self.state.dialect == Dialect::Bash {
                Self::write_stderr(
                    &format!("{}: line {line}: {warning}\n", self.state.name),
                    host,
                    kernel,
                );
            }
        }

        match found {
            Ok(None) => {}
            Ok(Some(items)) => {
                let (at, line) = parser.position();
                // Parsing costs more than expanding the same text.
                self.state.effort += 4 * (at - before);
                // After a trailing newline, busybox has not yet seen EOF. bash's `eval` keeps its
                // frame, at which an error in its last line stops.
                let is_done = at == text.len()
                    && (self.state.dialect != Dialect::Bash || origin != ScriptOrigin::Eval)
                    && (self.state.dialect != Dialect::Ash || !text.ends_with('\n'));
                if self.state.options.verbose {
                    Self::write_stderr(&format!("{}\n", text[before..at].trim_end()), host, kernel);
                }
                // Without a frame below it, the last command can replace the shell.
                if !is_done {
                    self.frames.push(Frame::Parse(ScriptCursor { text, at, line, origin }));
                }
                if !self.state.options.noexec {
                    self.frames.push(Frame::list(items));
                }
            }
            Err(error) => {
                self.report_syntax_error(&error, origin, host, kernel);
                // bash survives a syntax error in `eval`, `.` or a trap.
                let is_fatal = self.state.dialect != Dialect::Bash || origin == ScriptOrigin::Main;
                self.state.status = 2;
                if is_fatal {
                    self.exit(2, host, kernel);
                }
            }
        }
    }

    /// The commands of a text that begins in line `line`; `None` if it has no alias.
    fn parse_with_aliases(&mut self, text: &str, line: usize) -> Result<Option<List>, SyntaxError> {
        let Some(expanded) = self.state.expand_aliases(text, line)? else { return Ok(None) };
        let mut parser = Parser::of_shell(&expanded, 0, line, &self.state);
        let items = parser.all_lines()?;
        self.state.bash.compound_lines.extend(parser.compound_lines);
        Ok(Some(items))
    }

    pub(crate) fn report_syntax_error(
        &mut self,
        error: &SyntaxError,
        origin: ScriptOrigin,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        self.state.line = error.line;
        let State { dialect, name, source, .. } = &self.state;
        let line = error.line;
        let prefix = match (dialect, origin, source) {
            (Dialect::Bash, ScriptOrigin::Eval, _) => format!("{name}: eval: line {line}: "),
            (Dialect::Bash, ScriptOrigin::Trap, _) => format!("{name}: trap: line {line}: "),
            (Dialect::Bash, ScriptOrigin::ExitTrap, _) => {
                format!("{name}: exit trap: line {line}: ")
            }
            (Dialect::Bash, ScriptOrigin::Source, Some(file)) => format!("{file}: line {line}: "),
            (Dialect::Bash, ..) if self.state.is_command => format!("{name}: -c: line {line}: "),
            (Dialect::Bash, ..) => format!("{name}: line {line}: "),
            (Dialect::Dash, ScriptOrigin::Eval, _) => format!("{name}: {line}: eval: "),
            (Dialect::Dash, _, Some(file)) => format!("{name}: {line}: {file}: "),
            (Dialect::Dash, ..) => format!("{name}: {line}: "),
            (Dialect::Ash, ScriptOrigin::Eval, _) => format!("{name}: eval: line 0: "),
            (Dialect::Ash, _, Some(file)) => format!("{name}: {file}: line {line}: "),
            (Dialect::Ash, ..) if self.state.is_command => format!("{name}: "),
            (Dialect::Ash, ..) => format!("{name}: line {line}: "),
        };

        let text: String =
            error.message_lines(*dialect).iter().map(|text| format!("{prefix}{text}\n")).collect();
        Self::write_stderr(&text, host, kernel);
    }
}

fn unexported(value: &str) -> Variable {
    Variable { value: Some(value.into()), ..Variable::default() }
}

/// The text of a script file, as the process sees it.
pub(crate) fn read_script(
    file: &str,
    host: HostPid,
    kernel: &mut Kernel<'_>,
) -> Result<String, Errno> {
    let bytes = GuestContext::new(host, kernel).read(file)?;
    // Shells skip NUL bytes.
    Ok(escaped_bytes::decode(&bytes).split('\0').collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn short_options_can_be_combined() {
        let words = |text: &str| text.split(' ').map(str::to_owned).collect::<Vec<_>>();
        let invocation = parse_args(&words("-ec hello name one"), Dialect::Dash);
        assert_eq!(
            (invocation.command.as_deref(), invocation.options.errexit),
            (Some("hello"), true)
        );
        assert_eq!(invocation.operands, ["name", "one"]);
        let invocation = parse_args(&words("-o pipefail script.sh"), Dialect::Bash);
        assert!(invocation.options.pipefail && invocation.operands == ["script.sh"]);
    }
}
