//! Execution of compound commands (`if`, `while`, `for`, `case`), and `break`, `continue` and
//! `return`.

use std::sync::Arc;

use podlab_guest_common::escape::quote;
use podlab_machine::image::Dialect;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::cpu::BUILTIN_COST;
use podlab_machine::kernel::process::HostPid;

use super::ast::{CaseTerminator, Command, Compound, Function, Redirect, Word};
use super::ending::UNSET_PARAMETER;
use super::expand::{Expander, Memo, Pause};
use super::frame::Frame;
use super::redirect::Runner;
use super::select::Menu;
use super::step::{Flow, fails_as_a_whole};
use super::{Shell, parse};

impl Shell {
    /// Puts a command on the stack. A function definition takes effect at once.
    pub(crate) fn push_command(
        &mut self,
        command: &Command,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        match command {
            Command::Simple(command) => {
                self.frames.push(Frame::Simple {
                    command: Arc::clone(command),
                    memo: Memo::new(),
                    substituted: None,
                });
                Flow::Continue
            }
            Command::Compound(node, redirects) if redirects.is_empty() => {
                self.push_compound(node, host, kernel)
            }
            Command::Compound(node, redirects) => {
                // The redirections have words to expand, which may pause, so they get a frame.
                let node = Arc::clone(node);
                let redirects = Arc::clone(redirects);
                self.frames.push(Frame::Redirecting { node, redirects, memo: Memo::new() });
                Flow::Continue
            }
            Command::Function(function) => {
                // bash's messages call the file of a function from `-c` "environment".
                let here = if self.state.is_command {
                    "environment".into()
                } else {
                    Arc::clone(&self.state.name)
                };
                let source = Some(self.state.source.clone().unwrap_or(here));
                let function = Function { source, ..(**function).clone() };
                if self.state.bash.exported_functions.contains(&function.name) {
                    self.state.cached_env = None;
                }
                Arc::make_mut(&mut self.state.functions)
                    .insert(Arc::clone(&function.name), Arc::new(function));
                self.state.status = 0;
                Flow::Continue
            }
        }
    }

    /// Starts a compound command. Its own frame goes below its condition, and reads the status.
    pub(crate) fn push_compound(
        &mut self,
        node: &Arc<Compound>,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        if let Some(line) = self.state.bash.compound_lines.of(node) {
            self.state.line = line;
        }
        if fails_as_a_whole(node) {
            self.note_command(&Command::Compound(Arc::clone(node), Arc::new([])));
        }

        match &**node {
            Compound::Group(items) => self.frames.push(Frame::list(Arc::clone(items))),
            Compound::Subshell(items) => return self.subshell(Arc::clone(items), host, kernel),
            Compound::Timed { items, is_portable } => {
                self.start_timing(items, *is_portable, host, kernel);
            }
            Compound::If(arms, _) => {
                self.frames.push(Frame::If { node: Arc::clone(node), arm: 0 });
                if let Some((condition, _)) = arms.first() {
                    self.frames.push(Frame::list(Arc::clone(condition)));
                }
            }
            Compound::Loop { condition, .. } => {
                self.frames.push(Frame::Loop {
                    node: Arc::clone(node),
                    in_condition: true,
                    status: 0,
                });
                self.frames.push(Frame::list(Arc::clone(condition)));
            }
            Compound::For { .. } => {
                let node = Arc::clone(node);
                self.frames.push(Frame::For { node, values: None, next: 0, memo: Memo::new() });
            }
            Compound::Select { .. } => self.frames.push(Menu::frame(Arc::clone(node))),
            Compound::Case { .. } | Compound::Arithmetic(_) | Compound::Test(_) => {
                self.frames.push(Frame::Expanding { node: Arc::clone(node), memo: Memo::new() });
            }
        }
        Flow::Continue
    }

    /// Continues an `if` after a condition has run.
    pub(crate) fn step_if(&mut self, node: &Arc<Compound>, arm: usize) {
        let Compound::If(arms, otherwise) = &**node else { return };
        if self.state.status == 0 {
            self.frames.push(Frame::list(Arc::clone(&arms[arm].1)));
        } else if let Some((condition, _)) = arms.get(arm + 1) {
            let items = Arc::clone(condition);
            self.frames.push(Frame::If { node: Arc::clone(node), arm: arm + 1 });
            self.frames.push(Frame::list(items));
        } else {
            // An `if` that runs no branch succeeds.
            self.state.status = 0;
            self.frames.extend(otherwise.clone().map(Frame::list));
        }
    }

    /// Continues a loop after its condition or body has run.
    pub(crate) fn step_loop(&mut self, node: Arc<Compound>, in_condition: bool, status: i32) {
        let Compound::Loop { is_until, condition, body, step } = &*node else { return };
        let condition = Arc::clone(condition);
        let body = Arc::clone(body);
        let step = step.clone();

        // Even an empty loop has to take time, or the simulation would stand still.
        self.cpu_micros += BUILTIN_COST / 4;

        if !in_condition {
            let status = self.state.status;
            self.frames.push(Frame::Loop { node, in_condition: true, status });
            self.frames.push(Frame::list(condition));
            // On top of the stack, so it runs before the condition.
            self.frames.extend(step.map(Frame::list));
        } else if (self.state.status == 0) != *is_until {
            self.frames.push(Frame::Loop { node, in_condition: false, status });
            self.frames.push(Frame::list(body));
        } else {
            // The status of a loop is that of its last body, not of its condition.
            self.state.status = status;
        }
    }

    /// Starts the next iteration of a `for`.
    pub(crate) fn step_for(
        &mut self,
        node: Arc<Compound>,
        values: Option<Vec<String>>,
        next: usize,
        mut memo: Memo,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        let Compound::For { name, line, words, body } = &*node else { return Flow::Continue };
        self.cpu_micros += BUILTIN_COST / 4;

        // The words are expanded once, before the first iteration.
        let values = match (values, words) {
            (Some(values), _) => values,
            // `for x; do` goes through the positional parameters.
            (None, None) => self.state.positional.to_vec(),
            (None, Some(words)) => {
                self.state.line = *line;
                let found = self.expander(&mut memo, host, kernel).arguments(words);
                match found {
                    Ok(values) => {
                        // A loop over no words succeeds.
                        self.state.status = 0;
                        values
                    }
                    Err(pause) => {
                        let frame =
                            Frame::For { node: Arc::clone(&node), values: None, next: 0, memo };
                        return self.handle_pause(pause, frame, host, kernel);
                    }
                }
            }
        };

        if let Some(value) = values.get(next) {
            if parse::name_length(name) != name.len() {
                self.report_error(&format!("`{name}': not a valid identifier"), host, kernel);
                self.state.status = 1;
                return Flow::Continue;
            }
            if self.state.options.xtrace && words.is_some() {
                self.state.line = *line;
                let words: Vec<String> = values.iter().map(|word| quote(word)).collect();
                self.trace_compound(&format!("for {name} in {}", words.join(" ")), host, kernel);
            }

            if !self.state.set(name, value) {
                self.exit_read_only(name, host, kernel);
                return Flow::Continue;
            }
            let items = Arc::clone(body);
            // The stack runs from its top: first the body, then the loop again.
            self.frames.push(Frame::For { node, values: Some(values), next: next + 1, memo });
            self.frames.push(Frame::list(items));
        }
        Flow::Continue
    }

    /// An expander that replays `memo` from its start.
    pub(crate) fn expander<'a, 'm>(
        &'a mut self,
        memo: &'a mut Memo,
        host: HostPid,
        kernel: &'a mut Kernel<'m>,
    ) -> Expander<'a, 'm> {
        Expander {
            state: &mut self.state,
            frames: &self.frames,
            memo,
            host,
            kernel,
            memo_cursor: 0,
            is_text: false,
        }
    }

    /// Handles an interrupted expansion: starts the substitution that it needs, or exits with its
    /// error.
    pub(crate) fn handle_pause(
        &mut self,
        pause: Pause,
        frame: Frame,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        match pause {
            Pause::Substitute(items) => {
                self.frames.push(frame);
                self.start_command_substitution(items, host, kernel)
            }
            Pause::ProcessSubstitute(items, is_input) => {
                self.frames.push(frame);
                self.start_process_substitution(items, is_input, host, kernel)
            }
            Pause::Fail(text, code) => {
                self.unwind_frame(frame, host, kernel);
                self.report_error(&text, host, kernel);
                self.close_process_substitutions(host, kernel);
                self.give_up(code, host, kernel);
                Flow::Continue
            }
        }
    }

    /// `case`, `((…))` and `[[…]]`.
    pub(crate) fn step_expanding(
        &mut self,
        node: Arc<Compound>,
        mut memo: Memo,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        self.cpu_micros += BUILTIN_COST;
        let mut trace = Vec::new();
        let mut expander = self.expander(&mut memo, host, kernel);
        let outcome = match &*node {
            Compound::Case { .. } => select_case_bodies(&mut expander, &node, &mut trace),
            Compound::Arithmetic(word) => {
                eval_arithmetic(&mut expander, word, &mut trace).map(|status| (status, Vec::new()))
            }
            Compound::Test(test) => {
                expander.test_status(test, &mut trace).map(|status| (status, Vec::new()))
            }
            _ => Ok((0, Vec::new())),
        };

        for text in trace.iter().filter(|_| outcome.is_ok()) {
            self.trace_compound(text, host, kernel);
        }

        match outcome {
            // An invalid expression fails the command without exiting the shell.
            Err(Pause::Fail(text, code))
                if code != UNSET_PARAMETER && matches!(&*node, Compound::Arithmetic(_)) =>
            {
                self.report_error(&format!("((: {text}"), host, kernel);
                self.state.status = 1;
                if let Some(index) = self.counting_loop() {
                    self.frames.truncate(index);
                }
                Flow::Continue
            }
            Ok((status, bodies)) => {
                self.state.status = if self.counting_loop().is_some() { 0 } else { status };
                if fails_as_a_whole(&node) {
                    self.state.note_lone_status(status);
                }
                // In reverse, so that the first body is on top of the stack.
                self.frames.extend(bodies.into_iter().rev().map(Frame::list));
                Flow::Continue
            }
            Err(pause) => self.handle_pause(pause, Frame::Expanding { node, memo }, host, kernel),
        }
    }

    /// Applies a compound command's redirections, to be restored after it.
    pub(crate) fn step_redirecting(
        &mut self,
        node: Arc<Compound>,
        redirects: Arc<[Redirect]>,
        mut memo: Memo,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        let targets = self.expander(&mut memo, host, kernel).expand_redirects(&redirects);
        let runner =
            if matches!(*node, Compound::Subshell(_)) { Runner::Child } else { Runner::Shell };
        match targets {
            Err(pause) => {
                self.handle_pause(pause, Frame::Redirecting { node, redirects, memo }, host, kernel)
            }
            Ok(targets) => match self.redirect_for(runner, &targets, host, kernel) {
                Ok(saved) => {
                    self.close_process_substitutions(host, kernel);
                    self.frames.push(Frame::Restore(saved));
                    self.push_compound(&node, host, kernel)
                }
                Err((text, saved)) => {
                    // The message names the command's last line, but `$LINENO` stays.
                    let line = self.state.line;
                    self.state.line = self.state.bash.compound_lines.last_of(&node).unwrap_or(line);
                    self.report_error(&text, host, kernel);
                    self.state.line = line;

                    Self::restore_descriptors(saved, host, kernel);
                    self.state.status = self.redirect_failure_status();
                    // None of its parts has run, so nothing else would notice the failure.
                    let is_negated = matches!(self.frames.last(), Some(Frame::Not));
                    if !fails_as_a_whole(&node) && !is_negated && self.state.dialect != Dialect::Ash
                    {
                        self.handle_failure(host, kernel);
                    }
                    Flow::Continue
                }
            },
        }
    }

    /// `break` and `continue`: leaves `levels` loops, or goes on with the last of them.
    pub(crate) fn leave_loop(
        &mut self,
        levels: usize,
        is_continue: bool,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        self.state.status = 0;
        // Loops outside the function cannot be left from inside it. From a trap they can.
        let reachable =
            self.frames.iter().rev().take_while(|frame| !matches!(frame, Frame::Function { .. }));
        let depth = reachable.filter(|frame| frame.is_loop()).count();

        // `break 5` in two loops leaves both, and is no error.
        let mut left = levels.min(depth);
        while left > 0 {
            let Some(frame) = self.frames.pop() else { return };
            if !frame.is_loop() {
                self.unwind_frame(frame, host, kernel);
                continue;
            }
            left -= 1;
            if left == 0 && is_continue {
                // The loop goes on as if its body had ended.
                self.frames.push(match frame {
                    Frame::Loop { node, status, .. } => {
                        Frame::Loop { node, in_condition: false, status }
                    }
                    other => other,
                });
            }
        }
    }

    /// `return`: `false` when there is nothing to return from.
    pub(crate) fn leave_function(
        &mut self,
        status: i32,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> bool {
        if !self.frames.iter().any(Frame::is_call) {
            // In a subshell of a function or of a sourced file, it ends the subshell.
            let is_inherited = self.state.subshell_depth > 0
                && (!self.state.bash.calls.is_empty() || self.state.source.is_some());
            if is_inherited {
                self.exit(status, host, kernel);
            }
            return is_inherited;
        }
        while let Some(frame) = self.frames.pop() {
            let found = frame.is_call();
            self.unwind_frame(frame, host, kernel);
            if found {
                break;
            }
        }
        self.state.status = status;
        true
    }
}

/// The bodies of a `case` that are to be run.
fn select_case_bodies(
    expander: &mut Expander<'_, '_>,
    node: &Compound,
    trace: &mut Vec<String>,
) -> Result<(i32, Vec<super::ast::List>), Pause> {
    let Compound::Case { word, branches } = node else { return Ok((0, Vec::new())) };
    let subject = expander.text(word)?;
    trace.push(format!("case {} in", quote(&subject)));

    let is_extended = expander.state.has_extended_globs();
    let mut bodies = Vec::new();
    let mut falls_through = false;
    for branch in branches {
        let mut is_match = falls_through;
        for pattern in &branch.patterns {
            // Patterns after the one that matches are not expanded.
            is_match = is_match || expander.matches_pattern(&subject, pattern, is_extended)?;
        }
        if is_match {
            bodies.extend(branch.body.clone());
            // `;&` runs the next body without a test, and `;;&` goes on testing.
            falls_through = branch.next == CaseTerminator::FallThrough;
            if branch.next == CaseTerminator::End {
                break;
            }
        }
    }
    Ok((0, bodies))
}

/// `((…))`: its status is 0 if the value is not 0.
fn eval_arithmetic(
    expander: &mut Expander<'_, '_>,
    word: &Word,
    trace: &mut Vec<String>,
) -> Result<i32, Pause> {
    let text = expander.text(word)?;
    trace.push(format!("(( {} ))", text.trim()));
    Ok(i32::from(expander.eval_arithmetic(&text)? == 0))
}
