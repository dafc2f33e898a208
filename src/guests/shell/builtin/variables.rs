//! Variable builtins: `export`, `readonly`, `local`, `unset`, `shift`, `let`.

use std::sync::Arc;

use podlab_guest_common::escape::quote_always;
use podlab_machine::image::Dialect;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;

use super::Outcome;
use crate::Shell;
use crate::ending::UNSET_PARAMETER;
use crate::expand::{Memo, Pause};
use crate::frame::Frame;
use crate::parse::name_length;
use crate::state::{State, Subscript, Variable};

/// Splits at the first `=`.
pub(super) fn split_assignment(word: &str) -> (&str, Option<&str>) {
    word.split_once('=').map_or((word, None), |(name, value)| (name, Some(value)))
}

impl State {
    /// Assigns `name=value` or `name+=value` of a declaration, where `name` ends in the `+`.
    pub(super) fn set_declared(&mut self, name: &str, value: &str) -> bool {
        let Some(name) = name.strip_suffix('+') else { return self.set(name, value) };
        let value = self.appended(name, &self.value(name).unwrap_or_default(), value);
        self.set(name, &value)
    }
}

impl Shell {
    /// `export` and `readonly`.
    pub(super) fn builtin_export(&mut self, argv: &[String]) -> Outcome {
        let is_export = argv[0] == "export";
        let names: Vec<&String> = argv[1..].iter().filter(|word| !word.starts_with('-')).collect();
        if names.is_empty() {
            return Outcome::output(self.list_exports(is_export));
        }

        if is_export
            && self.state.dialect == Dialect::Bash
            && argv[1].starts_with('-')
            && argv[1].contains('f')
        {
            let is_exported = !argv[1].contains('n');
            return match names.iter().find(|name| !self.state.export_function(name, is_exported)) {
                Some(name) => self.bash_error("export", &format!("{name}: not a function")),
                None => Outcome::status(0),
            };
        }

        // dash has no `export -n`.
        let unexports = is_export && self.state.dialect != Dialect::Dash && argv[1] == "-n";
        for word in names {
            let (name, value) = split_assignment(word);
            if let Some(outcome) = self.invalid_name_error(&argv[0], name, word) {
                return outcome;
            }
            let is_refused = value.is_some_and(|value| !self.state.set_declared(name, value));
            let name = name.trim_end_matches('+');
            if is_refused {
                return self.read_only_error(&argv[0], name);
            }
            // Not `writable`: a read-only variable may still be exported.
            let variable = self.state.variable_mut(name);
            variable.is_exported = (variable.is_exported || is_export) && !unexports;
            variable.is_readonly |= !is_export;
        }
        Outcome::status(0)
    }

    /// `None` if `name` is a valid variable name.
    pub(super) fn invalid_name_error(
        &self,
        builtin: &str,
        name: &str,
        word: &str,
    ) -> Option<Outcome> {
        // The `+` of `name+=value` does not make the name invalid.
        let name = name.trim_suffix('+');
        let message = format!("{name}: bad variable name");
        let is_bad = name.is_empty() || name_length(name) != name.len();
        is_bad.then(|| {
            self.builtin_error(
                builtin,
                &message,
                &format!("`{word}': not a valid identifier"),
                &message,
            )
        })
    }

    /// The exported or the read-only variables, as commands that would declare them again.
    fn list_exports(&self, is_export: bool) -> String {
        let mut out = String::new();
        for (name, variable) in self.state.variables.iter() {
            let is_shown = if is_export { variable.is_exported } else { variable.is_readonly };
            if !is_shown {
                continue;
            }

            let builtin = if is_export { "export" } else { "readonly" };
            out += &match variable.text() {
                _ if self.state.dialect == Dialect::Bash => self.format_declaration(name, variable),
                Some(value) => format!("{builtin} {name}={}\n", quote_always(value)),
                None => format!("{builtin} {name}\n"),
            };
        }
        out
    }

    pub(super) fn builtin_local(&mut self, argv: &[String]) -> Outcome {
        if !self.in_function() {
            return self.builtin_error(
                "local",
                "not in a function",
                "can only be used in a function",
                "not in a function",
            );
        }

        // `local -` makes the options of `set` local.
        if argv.iter().any(|word| word == "-")
            && let Some(call) = self.state.bash.calls.last_mut()
        {
            call.outer_options.get_or_insert(self.state.options);
            let others: Vec<String> = argv.iter().filter(|word| *word != "-").cloned().collect();
            return if others.len() > 1 { self.builtin_local(&others) } else { Outcome::status(0) };
        }

        if self.state.dialect == Dialect::Bash {
            return self.builtin_declare(argv);
        }

        for word in argv[1..].iter().filter(|word| !word.starts_with('-')) {
            let (name, value) = split_assignment(word);
            if let Some(outcome) = self.invalid_name_error("local", name, word) {
                return outcome;
            }
            if self.state.is_readonly(name) {
                return self.read_only_error("local", name);
            }

            self.save_for_local(name);
            match value {
                Some(value) => drop(self.state.set(name, value)),
                // In dash the local keeps the outer value.
                None if self.state.dialect != Dialect::Dash => self.state.restore(name, None),
                None => {}
            }
        }
        Outcome::status(0)
    }

    /// Saves a variable, to be restored when the function returns.
    pub(super) fn save_for_local(&mut self, name: &str) {
        let before = self.state.variables.get(name).cloned();
        let function = self.frames.iter_mut().rev().find_map(|frame| match frame {
            Frame::Function { locals, .. } => Some(locals),
            _ => None,
        });
        if let Some(locals) = function {
            locals.push((name.to_owned(), before));
        }
        if let Some(call) = self.state.bash.calls.last_mut() {
            call.locals.push(name.into());
        }
    }

    /// The names of the variables that the running function has made local.
    pub(super) fn local_names(&self) -> Vec<&str> {
        let call = self.state.bash.calls.last();
        call.into_iter().flat_map(|call| &call.locals).map(|name| &**name).collect()
    }

    pub(super) fn builtin_unset(&mut self, arguments: &[String]) -> Outcome {
        let is_function = arguments.first().is_some_and(|word| word == "-f");
        let is_variable = arguments.first().is_some_and(|word| word == "-v");
        for name in arguments.iter().filter(|word| !word.starts_with('-')) {
            if is_function {
                self.state.export_function(name, false);
                Arc::make_mut(&mut self.state.functions).remove(name.as_str());
                continue;
            }

            let is_bash = self.state.dialect == Dialect::Bash;
            // `unset 'a[1]'` removes one element.
            if is_bash
                && let Some((list, subscript)) =
                    name.strip_suffix(']').and_then(|name| name.split_once('['))
            {
                if subscript.contains("$(") || subscript.contains('`') {
                    let text = "podlab: its bash does not model a substitution in a quoted \
                                subscript; use double quotes\n";
                    return Outcome::error(1, text.to_owned());
                }

                let variable = self.state.variable(list);
                if variable.is_some_and(|it| it.is_readonly) {
                    let text = format!("{list}: cannot unset: readonly variable");
                    return self.bash_error("unset", &text);
                }
                if variable.is_some_and(|it| it.elements.is_none()) {
                    let index = self.state.expanded_subscript(subscript).replace('"', "");
                    if self.state.subscript(list, &index) != Ok(Subscript::Index(0)) {
                        return self.bash_error("unset", &format!("{list}: not an array variable"));
                    }
                    self.state.restore(list, None);
                } else if self.unset_element(list, subscript).is_none() {
                    return self
                        .bash_error("unset", &format!("[{subscript}]: bad array subscript"));
                }
                continue;
            }
            // Without `-n`, a reference stands for its variable here too.
            let referent = self.state.referent(name).filter(|_| arguments[0] != "-n");
            let name = referent.as_deref().unwrap_or(name);
            if (!is_bash || is_variable)
                && let Some(outcome) = self.invalid_name_error("unset", name, name)
            {
                return outcome;
            }

            if self.state.is_readonly(name) {
                let message = format!("{name}: is read only");
                return self.builtin_error(
                    "unset",
                    &message,
                    &format!("{name}: cannot unset: readonly variable"),
                    &message,
                );
            }

            if is_bash && !is_variable && !self.state.variables.contains_key(name) {
                // bash takes a function when there is no variable of that name.
                Arc::make_mut(&mut self.state.functions).remove(name);
            }
            self.state.bash.attributes.set(name, None, false);
            let outer = self.uncover(name);
            self.state.restore(name, outer);
        }
        Outcome::status(0)
    }

    /// In bash, unsetting a variable that a caller has set for this function brings back the one
    /// that it hides, which this returns.
    fn uncover(&mut self, name: &str) -> Option<Variable> {
        if self.state.dialect != Dialect::Bash || self.local_names().contains(&name) {
            return None;
        }
        let mut calls = self.state.bash.calls.iter_mut().rev();
        let found = self.frames.iter_mut().rev().find_map(|frame| {
            let (hidden, call) = match frame {
                Frame::Function { locals, .. } => (locals, calls.next()),
                Frame::Unshadow(hidden) => (hidden, None),
                _ => return None,
            };
            let at = hidden.iter().position(|(own, _)| own == name)?;
            if let Some(call) = call {
                call.locals.retain(|local| **local != *name);
            }
            Some(hidden.remove(at))
        });
        found?.1
    }

    /// `None` for a bad subscript.
    fn unset_element(&mut self, name: &str, subscript: &str) -> Option<()> {
        let is_all = matches!(subscript, "@" | "*") && !self.state.is_associative(name);
        let text = if is_all { "0".to_owned() } else { self.state.expanded_subscript(subscript) };
        let text = if self.state.is_associative(name) { text } else { text.replace('"', "") };
        let subscript = self.state.subscript(name, &text).ok()?;
        if matches!(subscript, Subscript::Index(..0)) {
            return None;
        }

        let referent = self.state.referent(name);
        let variable = self.state.writable(referent.as_deref().unwrap_or(name));
        match variable.and_then(|variable| variable.elements.as_mut()) {
            Some(elements) if is_all => *elements = Arc::default(),
            Some(elements) => drop(Arc::make_mut(elements).remove(&subscript)),
            None => {}
        }
        Some(())
    }

    pub(super) fn builtin_shift(&mut self, arguments: &[String]) -> Outcome {
        let count = match arguments.first() {
            None => 1,
            Some(word) => match word.parse::<usize>() {
                Ok(count) => count,
                Err(_) => {
                    return self.number_error(
                        "shift",
                        word,
                        &format!("{word}: numeric argument required"),
                    );
                }
            },
        };

        if count > self.state.positional.len() {
            // busybox is silent, and so is bash without `shopt -s shift_verbose`.
            if self.state.dialect == Dialect::Dash {
                return self.builtin_error("shift", "can't shift that many", "", "");
            }
            return Outcome::status(1);
        }

        self.state.positional.shift(count);
        Outcome::status(0)
    }

    /// `let expression…`: fails if the last value is 0.
    pub(super) fn builtin_let(
        &mut self,
        arguments: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Outcome {
        if arguments.is_empty() {
            return self.builtin_error("let", "", "expression expected", "expression expected");
        }

        let mut value = 0;
        for expression in arguments {
            let result = self.expander(&mut Memo::new(), host, kernel).eval_arithmetic(expression);
            match result {
                Ok(result) => value = result,
                Err(Pause::Fail(error, UNSET_PARAMETER)) => {
                    self.report_error(&error, host, kernel);
                    self.give_up(UNSET_PARAMETER, host, kernel);
                    return Outcome::Unwound;
                }
                Err(Pause::Fail(error, _)) => return self.builtin_error("let", "", &error, &error),
                Err(_) => unreachable!("arithmetic starts no substitution"),
            }
        }
        Outcome::status(i32::from(value == 0))
    }
}
