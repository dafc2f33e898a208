//! `declare` and `typeset` of bash.

use std::sync::Arc;

use super::Outcome;
use super::variables::split_assignment;
use crate::Shell;

use crate::state::{Subscript, Variable};

impl Shell {
    /// `declare [-aAirxpgf] [name[=value]…]`
    pub(super) fn builtin_declare(&mut self, argv: &[String]) -> Outcome {
        let letters: String = argv[1..].iter().filter_map(|arg| arg.strip_prefix('-')).collect();
        let names: Vec<&String> =
            argv[1..].iter().filter(|arg| !arg.starts_with(['-', '+'])).collect();
        if letters.contains('p') || names.is_empty() {
            return self.print_declarations(&names);
        }

        for arg in names {
            let (name, value) = split_assignment(arg);
            if let Some(outcome) = self.invalid_name_error(&argv[0], name, arg) {
                return outcome;
            }
            if self.state.is_readonly(name) {
                return self.read_only_error(&argv[0], name);
            }

            // In a function, `declare` is `local`.
            if self.in_function() && !letters.contains('g') {
                self.save_for_local(name);
                self.state.restore(name, None);
            }
            if let Some(variable) = self.state.writable(name) {
                variable.is_associative |= letters.contains('A');
                if letters.contains(['a', 'A']) && variable.elements.is_none() {
                    variable.elements = Some(Arc::default());
                }
            }
            if let Some(value) = value {
                self.state.set(name, value);
            }
            // Read-only comes last, or the assignment above would fail.
            if let Some(variable) = self.state.writable(name) {
                variable.is_exported |= letters.contains('x');
                variable.is_readonly |= letters.contains('r');
            }
        }

        Outcome::status(0)
    }

    fn print_declarations(&self, names: &[&String]) -> Outcome {
        let mut out = String::new();
        let mut err = String::new();
        let mut status = 0;
        for name in names {
            match self.state.variables.get(*name) {
                Some(variable) => out += &format_declaration(name, variable),
                None => {
                    status = 1;
                    err +=
                        &self.state.format_builtin_error("declare", &format!("{name}: not found"));
                }
            }
        }

        if names.is_empty() {
            out = self
                .state
                .variables
                .iter()
                .map(|(name, variable)| format_declaration(name, variable))
                .collect();
        }
        Outcome::Done { status, out: out.into_bytes(), err }
    }
}

/// `declare -x NAME="value"`
pub(super) fn format_declaration(name: &str, variable: &Variable) -> String {
    let all = [
        (variable.elements.is_some() && !variable.is_associative, 'a'),
        (variable.is_associative, 'A'),
        (variable.is_readonly, 'r'),
        (variable.is_exported, 'x'),
    ];
    let flags: String =
        all.into_iter().filter(|(is_on, _)| *is_on).map(|(_, letter)| letter).collect();
    let flags = if flags.is_empty() { "-".to_owned() } else { flags };

    let value = match (&variable.elements, &variable.value) {
        (Some(elements), _) => {
            let elements: Vec<String> = elements.iter().map(format_element).collect();
            format!("=({})", elements.join(if variable.is_associative { "" } else { " " }))
        }
        (None, Some(value)) => format!("={}", quoted(value)),
        (None, None) => String::new(),
    };
    format!("declare -{flags} {name}{value}\n")
}

/// Puts a value in double quotes, so that the shell can read it again.
fn quoted(text: &str) -> String {
    let mut out = String::from("\"");
    for c in text.chars() {
        if matches!(c, '"' | '\\' | '$' | '`') {
            out.push('\\');
        }
        out.push(c);
    }
    out + "\""
}

/// bash ends each element of an associative array with a space, even the last.
fn format_element((subscript, value): (&Subscript, &Arc<str>)) -> String {
    match subscript {
        Subscript::Index(index) => format!("[{index}]={}", quoted(value)),
        Subscript::Name(name) => format!("[{name}]={} ", quoted(value)),
    }
}
