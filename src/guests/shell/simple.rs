//! Simple commands: expand, redirect, then a function, a builtin, or another program.

use std::sync::Arc;

use podlab_guest_common::escape;
use podlab_guest_common::missing_tools;
use podlab_machine::cri::MachineEventKind;
use podlab_machine::fs::{Errno, path};
use podlab_machine::image::Dialect;
use podlab_machine::image::missing::is_missing_from_image;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::cpu::{BUILTIN_COST, FORK_COST};
use podlab_machine::kernel::process::HostPid;
use podlab_machine::runtime::stand_in;

use super::Shell;
use super::assign::{ExpandedAssignment, Value};
use super::ast::{Command, Function, Simple};
use super::bash_state::Call;
use super::builtin::{self, Outcome};
use super::expand::{Memo, Pause};
use super::frame::{Frame, SavedDescriptors, Shadowed};
use super::print;
use super::redirect::{Runner, Target};
use super::step::Flow;

struct ExpandedCommand {
    argv: Vec<String>,
    targets: Vec<Target>,
    assignments: Vec<ExpandedAssignment>,
    /// Array assignments in a declaration.
    lists: Vec<ExpandedAssignment>,
}

impl Shell {
    /// Expands a simple command and runs it. `substituted` is the status of its last `$(…)`.
    pub(crate) fn step_simple(
        &mut self,
        command: Arc<Simple>,
        mut memo: Memo,
        substituted: Option<i32>,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        self.note_command(&Command::Simple(Arc::clone(&command)));
        let is_bash = self.state.dialect == Dialect::Bash;

        let mut expanded = match self.expand(&command, &mut memo, host, kernel) {
            Ok(expanded) => expanded,
            Err(pause) => {
                let frame = Frame::Simple { command, memo, substituted };
                return self.handle_pause(pause, frame, host, kernel);
            }
        };

        self.cpu_micros += BUILTIN_COST;
        self.trace(&expanded.argv, &expanded.assignments, host, kernel);
        if is_bash {
            self.state.bash.last_argument = expanded.argv.last().map_or("", String::as_str).into();
        }
        // `%1` is `fg %1`.
        if self.has_job_control() && expanded.argv.first().is_some_and(|it| it.starts_with('%')) {
            expanded.argv.insert(0, "fg".to_owned());
        }

        let name = expanded.argv.first().cloned();
        let runner = self.runner_of(&expanded);
        let saved = match self.redirect_for(runner, &expanded.targets, host, kernel) {
            Ok(saved) => saved,
            Err((text, saved)) => {
                self.report_error(&text, host, kernel);
                Self::restore_descriptors(saved, host, kernel);
                return self.redirect_failed(name.as_deref(), host, kernel);
            }
        };

        // Without a name there were only assignments and redirections, and both are done.
        let Some(name) = name else {
            Self::restore_descriptors(saved, host, kernel);
            self.close_process_substitutions(host, kernel);
            self.state.status = substituted.unwrap_or(0);
            self.state.note_lone_status(self.state.status);
            return Flow::Continue;
        };

        // A function hides a builtin of the same name.
        let function = self.state.functions.get(name.as_str()).cloned();
        if function.is_none() {
            if let Some(program) = self.implied_program(&expanded.argv, kernel) {
                expanded.argv.insert(0, program.to_owned());
            } else if builtin::is_builtin(&name, self.state.dialect) {
                return self.dispatch_builtin(expanded, saved, host, kernel);
            }
        }

        let mut saved = saved;
        let Some(shadowed) = self.shadow_or_exit(&expanded.assignments, &mut saved, host, kernel)
        else {
            return Flow::Continue;
        };
        if let Some(function) = function {
            self.keep_process_substitutions(&mut saved);
            self.frames.push(Frame::Restore(saved));
            self.frames.push(Frame::Unshadow(shadowed));
            return self.call_function(&function, &expanded.argv, host, kernel);
        }

        // An external command: forked, or run by `exec` if nothing follows.
        let job_text = self.has_job_control().then(|| print::simple(&command));
        let text = job_text.as_deref().unwrap_or(&command.text);
        let flow = self.run_external(text, &expanded.argv, host, kernel);
        if flow == Flow::Replaced {
            Self::make_permanent(saved, kernel);
            return flow;
        }

        self.after_command(saved, shadowed, host, kernel);
        flow
    }

    fn runner_of(&self, command: &ExpandedCommand) -> Runner {
        // Without redirections it makes no difference, and the search is saved.
        let name = command.argv.first().filter(|_| !command.targets.is_empty());
        let is_own = name.is_none_or(|name| {
            self.state.functions.contains_key(name.as_str())
                || (name != "command" && builtin::is_builtin(name, self.state.dialect))
        });
        if is_own { Runner::Shell } else { Runner::Child }
    }

    /// Sets `$LINENO` and `$BASH_COMMAND`. In a trap, the latter stays the interrupted command.
    pub(crate) fn note_command(&mut self, command: &Command) {
        if let Command::Simple(simple) = command {
            self.state.line = simple.line;
        }
        if self.state.dialect == Dialect::Bash && !self.is_in_trap() {
            self.state.bash.command = Some(command.clone());
        }
    }

    fn expand(
        &mut self,
        command: &Simple,
        memo: &mut Memo,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<ExpandedCommand, Pause> {
        let status = self.state.status;
        let mut expander = self.expander(memo, host, kernel);
        // The order is POSIX's: words, redirections, assignments. So `a=1 echo $a` shows the old
        // value.
        let argv = expander.arguments(&command.words)?;
        let targets = expander.expand_redirects(&command.redirects)?;
        let assignments = expander.expand_assignments(&command.assignments, argv.is_empty())?;
        let lists = expander.expand_declared_lists(&command.lists, &argv)?;
        expander.state.status = status;
        Ok(ExpandedCommand { argv, targets, assignments, lists })
    }

    /// A failed redirection of a special builtin exits the shell, except in bash.
    fn redirect_failed(
        &mut self,
        name: Option<&str>,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        self.close_process_substitutions(host, kernel);
        self.state.status = self.redirect_failure_status();
        if self.state.dialect != Dialect::Bash && name.is_some_and(builtin::is_special) {
            let status = self.state.status;
            self.exit(status, host, kernel);
        }
        Flow::Continue
    }

    /// Reports an assignment to a read-only variable and exits.
    pub(crate) fn exit_read_only(&mut self, name: &str, host: HostPid, kernel: &mut Kernel<'_>) {
        let text = format!(
            "{name}: {}",
            self.state.by_dialect("is read only", "readonly variable", "is read only")
        );
        self.report_error(&text, host, kernel);
        let status = self.state.status_by_dialect(2, 1);
        self.give_up(status, host, kernel);
    }

    /// Sets variables for one command only. The error is the name of a read-only one.
    fn shadow(&mut self, assignments: &[ExpandedAssignment]) -> Result<Shadowed, String> {
        let mut shadowed = Shadowed::new();
        for ExpandedAssignment { name, value, subscript, .. } in assignments {
            let (Value::Text(value), None) = (value, subscript) else { continue };
            if self.state.is_readonly(name) {
                self.unshadow(shadowed);
                return Err(name.clone());
            }
            shadowed.push((name.clone(), self.state.variables.get(name).cloned()));
            self.state.set(name, value);
            self.state.variable_mut(name).is_exported = true;
        }
        Ok(shadowed)
    }

    /// Like [`Self::shadow`], but reports failure: dash and busybox exit, bash still runs the
    /// command.
    fn shadow_or_exit(
        &mut self,
        assignments: &[ExpandedAssignment],
        saved: &mut SavedDescriptors,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Option<Shadowed> {
        match self.shadow(assignments) {
            Ok(shadowed) => Some(shadowed),
            Err(name) if self.state.dialect == Dialect::Bash => {
                let text = format!("{name}: readonly variable");
                self.report_error(&text, host, kernel);
                Some(Shadowed::new())
            }
            Err(name) => {
                Self::restore_descriptors(std::mem::take(saved), host, kernel);
                self.exit_read_only(&name, host, kernel);
                None
            }
        }
    }

    fn call_function(
        &mut self,
        function: &Function,
        argv: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        self.state.bytes_written += argv.iter().map(String::len).sum::<usize>();
        let arguments = argv[1..].into();
        let positional = std::mem::replace(&mut self.state.positional, arguments);

        let name = Arc::clone(&function.name);
        let source = self.state.source.clone();
        // bash's messages name the file in which the function was defined.
        if self.state.dialect == Dialect::Bash {
            self.state.source = function.source.clone();
        }
        self.state.bash.attributes.enter_function();
        self.state.bash.calls.push(Call {
            locals: Vec::new(),
            name: Arc::clone(&name),
            line: self.state.line,
            has_err_trap: false,
            outer_options: None,
        });
        self.frames.push(Frame::Function { name, positional, locals: Shadowed::new(), source });

        if !function.redirects.is_empty() {
            let node = Arc::clone(&function.body);
            let redirects = Arc::clone(&function.redirects);
            self.frames.push(Frame::Redirecting { node, redirects, memo: Memo::new() });
            return Flow::Continue;
        }
        self.push_compound(&function.body, host, kernel)
    }

    fn dispatch_builtin(
        &mut self,
        expanded: ExpandedCommand,
        mut saved: SavedDescriptors,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        let is_special =
            builtin::is_special(&expanded.argv[0]) && self.state.dialect != Dialect::Bash;
        // Assignments before a special builtin stay; before any other they last for it alone.
        let shadowed = if is_special {
            if let Some(assignment) =
                expanded.assignments.iter().find(|assignment| !self.state.apply(assignment))
            {
                Self::restore_descriptors(saved, host, kernel);
                self.exit_read_only(&assignment.name.clone(), host, kernel);
                return Flow::Continue;
            }
            if expanded.argv[0] == "exec" {
                // Assignments before `exec` are exported to the new program.
                for assignment in &expanded.assignments {
                    if let Some(variable) = self.state.writable(&assignment.name) {
                        variable.is_exported = true;
                    }
                }
            }
            Shadowed::new()
        } else {
            match self.shadow_or_exit(&expanded.assignments, &mut saved, host, kernel) {
                Some(shadowed) => shadowed,
                None => return Flow::Continue,
            }
        };

        let outcome = self.run_builtin(&expanded.argv, host, kernel);
        // `local a=(x y)`: the builtin has declared the variable, and now it gets its elements.
        if matches!(outcome, Outcome::Done { status: 0, .. }) {
            for list in &expanded.lists {
                self.state.initialize(list);
            }
        }

        let flow = match outcome {
            Outcome::Done { status, out, err } => {
                Self::write_stderr(&err, host, kernel);
                self.state.note_lone_status(status);
                self.write_output(1, out, status, host, kernel)
            }
            Outcome::Fatal { status, err } => {
                Self::write_stderr(&err, host, kernel);
                Self::restore_descriptors(saved, host, kernel);
                self.exit(status, host, kernel);
                return Flow::Continue;
            }
            Outcome::Push(frames) => {
                // The pushed frames still need the redirections.
                self.keep_process_substitutions(&mut saved);
                self.frames.push(Frame::Restore(saved));
                self.frames.push(Frame::Unshadow(shadowed));
                self.frames.extend(frames);
                return Flow::Continue;
            }
            Outcome::KeepRedirects => {
                Self::make_permanent(saved, kernel);
                self.state.status = 0;
                return Flow::Continue;
            }
            Outcome::Exec(argv) => return self.exec_command(&argv, saved, host, kernel),
            Outcome::Run(argv) => {
                let text = argv.join(" ");
                let flow = self.run_external(&text, &argv, host, kernel);
                if flow == Flow::Replaced {
                    Self::make_permanent(saved, kernel);
                    return flow;
                }
                flow
            }
            Outcome::Unwound => Flow::Continue,
        };

        self.after_command(saved, shadowed, host, kernel);
        flow
    }

    /// Undoes a command's redirections and assignments. Children and pending writes hold their own
    /// references.
    fn after_command(
        &mut self,
        saved: SavedDescriptors,
        shadowed: Shadowed,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        Self::restore_descriptors(saved, host, kernel);
        self.unshadow(shadowed);
        self.close_process_substitutions(host, kernel);
    }

    fn run_external(
        &mut self,
        text: &str,
        argv: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        let env = self.state.environment();
        let is_last = self.can_exec_in_place();
        let result = if is_last {
            kernel.execve(host, argv, env).map(|()| None)
        } else {
            kernel.charge_cpu(host, FORK_COST);
            if self.frames.iter().any(Frame::has_more_commands) {
                stand_in::spawn_step(kernel, host, argv, env).map(Some)
            } else {
                kernel.spawn_command(host, argv, env).map(Some)
            }
        };

        match result {
            Ok(None) => Flow::Replaced,
            Ok(Some(process)) => {
                self.remember_program(&argv[0]);
                self.run_in_foreground(process, text, host, kernel);
                Flow::Continue
            }
            Err(Errno::Again) => {
                self.fork_failed(host, kernel);
                Flow::Continue
            }
            // A text without `#!` is a script for this shell.
            Err(Errno::ExecFormat) if argv[0] != "sh" && argv[0] != "bash" => {
                let shell = self.state.by_dialect("sh", "bash", "sh").to_owned();
                let argv: Vec<String> = [shell].into_iter().chain(argv.iter().cloned()).collect();
                self.run_external(text, &argv, host, kernel)
            }
            Err(Errno::NotFound) if self.handles_unknown(&argv[0]) => {
                self.handle_unknown(text, argv, host, kernel);
                Flow::Continue
            }
            Err(error) => self.cannot_run("", &argv[0], error, host, kernel),
        }
    }

    /// `exec command`
    fn exec_command(
        &mut self,
        argv: &[String],
        saved: SavedDescriptors,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        let env = self.state.environment();
        let Err(error) = kernel.execve(host, argv, env) else {
            Self::make_permanent(saved, kernel);
            return Flow::Replaced;
        };

        if self.state.dialect == Dialect::Bash && error == Errno::Denied {
            let cwd = crate::working_directory(host, kernel);
            let file = path::absolute(&cwd, &argv[0]);
            self.report_error(&format!("{file}: {error}"), host, kernel);
            self.report_error(&format!("exec: {file}: cannot execute: {error}"), host, kernel);
            self.state.status = 126;
        } else {
            let prefix =
                if self.state.dialect == Dialect::Ash { "exec: line 0: " } else { "exec: " };
            self.cannot_run(prefix, &argv[0], error, host, kernel);
        }

        // A script whose `exec` fails does not go on.
        Self::restore_descriptors(saved, host, kernel);
        if !self.has_job_control() {
            self.exit(self.state.status, host, kernel);
        }
        Flow::Continue
    }

    /// A command that cannot be run: 127 when it is not there, 126 when it may not be run.
    fn cannot_run(
        &mut self,
        prefix: &str,
        name: &str,
        error: Errno,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        let (text, status) = match (error, self.state.dialect) {
            (_, Dialect::Dash | Dialect::Ash) if name.is_empty() => {
                (Errno::Denied.to_string(), 127)
            }
            (Errno::NotFound, Dialect::Bash) if prefix.is_empty() && !name.contains('/') => {
                ("command not found".to_owned(), 127)
            }
            (Errno::NotFound, Dialect::Bash) if name.contains('/') => {
                (Errno::NotFound.to_string(), 127)
            }
            (Errno::NotFound, _) => ("not found".to_owned(), 127),
            (Errno::IsDirectory, Dialect::Dash | Dialect::Ash) => (Errno::Denied.to_string(), 126),
            (error, _) => (error.to_string(), 126),
        };

        // A script on a machine has no `command_not_found_handle` that could explain this.
        if status == 127
            && kernel.sandbox.is_login()
            && let Some(note) = missing_tools::explanation(name)
        {
            Self::write_stderr(&note, host, kernel);
        } else if status == 127 && is_missing_from_image(name, self.state.dialect == Dialect::Ash) {
            let note = format!("podlab: {name} is not part of this simulation.\n");
            Self::write_stderr(&note, host, kernel);
        } else {
            let is_searched = self.state.dialect == Dialect::Bash && !name.contains('/');
            let shown = if is_searched { escape::visible(name) } else { name.to_owned() };
            self.report_error(&format!("{prefix}{shown}: {text}"), host, kernel);
        }
        self.state.status = status;
        if status == 127 && !name.contains('/') && !name.is_empty() {
            self.report_unknown(name, host, kernel);
        }
        Flow::Continue
    }

    /// Emits a `NotModelled` event, once per name: the real image may have the command.
    fn report_unknown(&mut self, name: &str, host: HostPid, kernel: &mut Kernel<'_>) {
        if self.reported_unknown.iter().any(|known| known == name) {
            return;
        }
        self.reported_unknown.push(name.to_owned());
        let Some(process) = kernel.sandbox.processes.get(&host) else { return };
        let (cause, Some(container)) = (process.cause, process.container) else { return };
        let note = format!(
            "The image has no command `{name}` in podlab; a real image of this name may have it."
        );
        kernel.emit(cause, MachineEventKind::NotModelled { container, note: note.into() });
    }
}
