//! `declare`, `typeset` and `local` of bash.

use std::sync::Arc;

use podlab_guest_common::escape::quote;

use super::Outcome;
use super::arguments::Syntax;
use super::variables::split_assignment;
use crate::attributes::Attribute;
use crate::state::{Subscript, Variable};
use crate::{Shell, print};

const SYNTAX: Syntax = Syntax {
    letters: "aAfFgilnprux",
    usage: "declare [-aAfFgiIlnrtux] [name[=value] ...] or declare -p [-aAfFilnrtux] [name ...]",
};

/// The letters after `-`, and those after `+`.
#[derive(Default)]
struct Letters {
    on: String,
    off: String,
}

impl Shell {
    pub(super) fn builtin_declare(&mut self, argv: &[String]) -> Outcome {
        let builtin = &argv[0];
        let count = argv[1..].iter().take_while(|word| word.starts_with(['-', '+'])).count();
        let (options, words) = argv[1..].split_at(count);

        let mut letters = Letters::default();
        for option in options.iter().filter(|option| *option != "--") {
            let (sign, own) = option.split_at(1);
            if let Some(letter) = own.chars().find(|letter| !SYNTAX.letters.contains(*letter)) {
                return self.usage_error(
                    builtin,
                    &format!("{sign}{letter}: invalid option"),
                    &SYNTAX,
                );
            }
            *if sign == "-" { &mut letters.on } else { &mut letters.off } += own;
        }

        if letters.on.contains(['f', 'F']) {
            return self.declare_functions(words, &letters.on);
        }
        if argv.len() == 1 && builtin != "local" {
            return self.builtin_set(&[]);
        }
        if words.is_empty() {
            return Outcome::output(self.list_declarations(builtin, &letters.on));
        }
        if letters.on.contains('p') {
            return self.print_declarations(builtin, words);
        }

        let mut failures = words.iter().filter_map(|word| self.declare(builtin, word, &letters));
        failures.next().unwrap_or(Outcome::status(0))
    }

    /// Returns the failure, if there is one.
    fn declare(&mut self, builtin: &str, word: &str, letters: &Letters) -> Option<Outcome> {
        let Letters { on, off } = letters;
        let (target, value) = split_assignment(word);
        if let (Some((name, _)), Some(value)) = (self.state.split_place(target), value) {
            let failure = self.declare(builtin, name, letters);
            return failure.or_else(|| {
                (!self.state.set_place(target, value))
                    .then(|| self.bash_error(builtin, &format!("{target}: bad array subscript")))
            });
        }
        if let Some(feature) = value.and_then(|value| unmodelled(on, value)) {
            return Some(Outcome::error(1, format!("podlab: its bash does not model {feature}\n")));
        }
        if let Some(failure) = self.invalid_name_error(builtin, target, word) {
            return Some(failure);
        }
        let name = target.trim_end_matches('+');
        if self.state.is_readonly(name) {
            return Some(self.read_only_error(builtin, name));
        }

        // In a function, `declare` is `local`.
        let is_local = self.in_function() && !on.contains('g');
        if is_local && !self.local_names().contains(&name) {
            self.save_for_local(name);
            self.state.bash.attributes.hide(name);
            let variable = self.state.variable_mut(name);
            *variable = Variable { is_exported: variable.is_exported, ..Variable::default() };
        }

        for (letter, attribute) in Attribute::BY_LETTER {
            if on.contains(letter) || off.contains(letter) {
                let attribute = on.contains(letter).then_some(attribute);
                self.state.bash.attributes.set(name, attribute, is_local);
            }
        }

        let variable = self.state.writable(name)?;
        variable.is_associative |= on.contains('A');
        if on.contains(['a', 'A']) && variable.elements.is_none() {
            variable.make_array();
        }
        match value {
            Some(value) if on.contains('n') => variable.value = Some(value.into()),
            Some(value) => drop(self.state.set_declared(target, value)),
            None => {}
        }

        // Read-only comes last, or the assignment above would fail.
        let variable = self.state.writable(name)?;
        variable.is_exported = (variable.is_exported || on.contains('x')) && !off.contains('x');
        variable.is_readonly |= on.contains('r');
        None
    }

    /// `-f` prints definitions and `-F` names; with `-x` they are exported.
    fn declare_functions(&mut self, names: &[String], letters: &str) -> Outcome {
        let wants_names = letters.contains('F');
        let mut out = String::new();
        if names.is_empty() {
            for function in self.state.functions.values() {
                out += &if wants_names {
                    format!("declare -f {}", function.name)
                } else {
                    print::function(function)
                };
                out.push('\n');
            }
        }

        let mut status = 0;
        for name in names {
            match self.state.functions.get(name.as_str()) {
                None => status = 1,
                Some(_) if letters.contains('x') => drop(self.state.export_function(name, true)),
                Some(_) if wants_names => out += &format!("{name}\n"),
                Some(function) => out += &(print::function(function) + "\n"),
            }
        }
        Outcome::Done { status, out: out.into_bytes(), err: String::new() }
    }

    /// The variables that have all the attributes among `letters`.
    fn list_declarations(&self, builtin: &str, letters: &str) -> String {
        let locals = self.local_names();
        let mut out = String::new();
        for (name, variable) in self.state.variables.iter() {
            let own = self.state.attribute_letters(name, variable);
            let is_wanted =
                letters.chars().all(|letter| "pg".contains(letter) || own.contains(letter));
            if is_wanted && (builtin != "local" || locals.contains(&name.as_str())) {
                out += &self.format_declaration(name, variable);
            }
        }
        out
    }

    fn print_declarations(&self, builtin: &str, names: &[String]) -> Outcome {
        let mut out = String::new();
        let mut err = String::new();
        for name in names {
            let is_hidden = builtin == "local" && !self.local_names().contains(&name.as_str());
            match self.state.variables.get(name).filter(|_| !is_hidden) {
                Some(variable) => out += &self.format_declaration(name, variable),
                None => {
                    err += &self.state.format_builtin_error(builtin, &format!("{name}: not found"))
                }
            }
        }
        Outcome::Done { status: i32::from(!err.is_empty()), out: out.into_bytes(), err }
    }

    /// `declare -x NAME="value"`
    pub(super) fn format_declaration(&self, name: &str, variable: &Variable) -> String {
        let flags = self.state.attribute_letters(name, variable);
        let flags = if flags.is_empty() { "-" } else { &flags };

        format!("declare -{flags} {name}{}\n", format_value(variable))
    }
}

/// What podlab lacks of a declaration with these letters and this value.
fn unmodelled(letters: &str, value: &str) -> Option<&'static str> {
    if letters.contains('n') && value.contains('[') {
        return Some("a reference to an element of an array");
    }
    let is_list = letters.contains(['a', 'A']) && value.starts_with('(') && value.ends_with(')');
    is_list.then_some("the elements of an array in a quoted word; use eval")
}

/// What follows the name in a declaration.
pub(super) fn format_value(variable: &Variable) -> String {
    match (&variable.elements, &variable.value) {
        (Some(_), _) if !variable.has_assigned_elements() => String::new(),
        (Some(_), _) => {
            let elements: Vec<String> =
                variable.listed_elements().into_iter().map(format_element).collect();
            format!("=({})", elements.join(if variable.is_associative { "" } else { " " }))
        }
        (None, Some(value)) => format!("={}", quoted(value)),
        (None, None) => String::new(),
    }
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
        Subscript::Name(name) if quote(name) != **name => {
            format!("[{}]={} ", quoted(name), quoted(value))
        }
        Subscript::Name(name) => format!("[{name}]={} ", quoted(value)),
    }
}
