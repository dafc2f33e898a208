//! Variable builtins: `export`, `readonly`, `local`, `unset`, `shift`, `let`.

use std::sync::Arc;

use super::Outcome;
use crate::frame::Frame;
use crate::parse::name_length;
use crate::state::Subscript;
use crate::{Shell, arithmetic};
use podlab_guest_common::escape::quote_always;
use podlab_machine::image::Dialect;

/// Splits at the first `=`.
pub(super) fn split_assignment(word: &str) -> (&str, Option<&str>) {
    word.split_once('=').map_or((word, None), |(name, value)| (name, Some(value)))
}

impl Shell {
    /// `export` and `readonly`.
    pub(super) fn builtin_export(&mut self, argv: &[String]) -> Outcome {
        let is_export = argv[0] == "export";
        let names: Vec<&String> = argv[1..].iter().filter(|word| !word.starts_with('-')).collect();
        if names.is_empty() {
            return Outcome::output(self.list_exports(is_export));
        }

        let unexports = is_export && self.state.dialect != Dialect::Dash && argv[1] == "-n";
        for word in names {
            let (name, value) = split_assignment(word);
            if let Some(outcome) = self.invalid_name_error(&argv[0], name, word) {
                return outcome;
            }
            if value.is_some_and(|value| !self.state.set(name, value)) {
                return self.read_only_error(&argv[0], name);
            }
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
        // `name+=value` appends.
        let name = name.strip_suffix('+').unwrap_or(name);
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

    fn list_exports(&self, is_export: bool) -> String {
        let mut out = String::new();
        for (name, variable) in self.state.variables.iter() {
            let is_shown = if is_export { variable.is_exported } else { variable.is_readonly };
            if !is_shown {
                continue;
            }

            let builtin = if is_export { "export" } else { "readonly" };
            out += &match variable.text() {
                _ if self.state.dialect == Dialect::Bash => {
                    super::declare::format_declaration(name, variable)
                }
                Some(value) => format!("{builtin} {name}={}\n", quote_always(value)),
                None => format!("{builtin} {name}\n"),
            };
        }
        out
    }

    pub(super) fn builtin_local(&mut self, arguments: &[String]) -> Outcome {
        if !self.in_function() {
            return self.builtin_error(
                "local",
                "not in a function",
                "can only be used in a function",
                "not in a function",
            );
        }

        for word in arguments.iter().filter(|word| !word.starts_with('-')) {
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

        let is_associative =
            arguments.first().is_some_and(|word| word.starts_with('-') && word.contains('A'));
        for word in arguments.iter().filter(|word| is_associative && !word.starts_with('-')) {
            if let Some(variable) = self.state.writable(split_assignment(word).0) {
                variable.is_associative = true;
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
    }

    pub(super) fn builtin_unset(&mut self, arguments: &[String]) -> Outcome {
        let is_function = arguments.first().is_some_and(|word| word == "-f");
        let is_variable = arguments.first().is_some_and(|word| word == "-v");
        for name in arguments.iter().filter(|word| !word.starts_with('-')) {
            if is_function {
                Arc::make_mut(&mut self.state.functions).remove(name.as_str());
                continue;
            }

            let is_bash = self.state.dialect == Dialect::Bash;
            if is_bash
                && let Some((list, subscript)) =
                    name.strip_suffix(']').and_then(|name| name.split_once('['))
            {
                self.unset_element(list, subscript);
                continue;
            }
            if !is_bash && let Some(outcome) = self.invalid_name_error("unset", name, name) {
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
                Arc::make_mut(&mut self.state.functions).remove(name.as_str());
            }
            self.state.restore(name, None);
        }
        Outcome::status(0)
    }

    fn unset_element(&mut self, name: &str, subscript: &str) {
        let Some(variable) = self.state.writable(name) else { return };
        let subscript = match subscript.trim_matches(['"', '\'']) {
            name if variable.is_associative => Subscript::Name(name.into()),
            index => Subscript::Index(index.parse().unwrap_or(0)),
        };
        if let Some(elements) = &mut variable.elements {
            Arc::make_mut(elements).remove(&subscript);
        }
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
    pub(super) fn builtin_let(&mut self, arguments: &[String]) -> Outcome {
        let mut value = 0;
        for expression in arguments {
            match arithmetic::evaluate(expression, self.state.dialect, &mut self.state) {
                Ok(result) => value = result,
                Err(error) => return self.builtin_error("let", "", &error, &error),
            }
        }
        Outcome::status(i32::from(value == 0))
    }
}
