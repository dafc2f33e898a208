//! `complete`, `compgen` and `compopt`.

use std::sync::Arc;

use podlab_guest_common::escape::quote;

use super::Outcome;
use super::arguments::{Arguments, Syntax};
use crate::Shell;
use crate::readline::Work;
use crate::readline::completion::generation::Generation;
use crate::readline::completion::spec::{
    ACTIONS, FLAGS, Flag, Flags, Spec, Subject, UNMODELLED_ACTIONS,
};

const COMPLETE: Syntax = Syntax {
    letters: "abcdefgjko:prsuvA:C:DEF:G:IP:S:W:X:",
    usage: "complete [-abcdefgjksuv] [-pr] [-DEI] [-o option] [-A action] [-G globpat] \
        [-W wordlist] [-F function] [-C command] [-X filterpat] [-P prefix] [-S suffix] [name ...]",
};
const COMPGEN: Syntax = Syntax {
    letters: "abcdefgjko:suvA:C:F:G:P:S:W:X:",
    usage: "compgen [-abcdefgjksuv] [-o option] [-A action] [-G globpat] [-W wordlist] \
        [-F function] [-C command] [-X filterpat] [-P prefix] [-S suffix] [word]",
};
const COMPOPT: Syntax =
    Syntax { letters: "o:DEI", usage: "compopt [-o|+o option] [-DEI] [name ...]" };

impl Shell {
    pub(super) fn builtin_complete(&mut self, argv: &[String]) -> Result<Outcome, Outcome> {
        let arguments = self.parse_arguments(argv, &COMPLETE)?;
        let spec = Arc::new(self.read_spec("complete", &arguments)?);
        let mut subjects = subjects_of(&arguments);
        let prints = arguments.has('p') || (arguments.options.is_empty() && subjects.is_empty());

        if !prints && !arguments.has('r') {
            if subjects.is_empty() {
                return Err(Outcome::error(2, format!("complete: usage: {}\n", COMPLETE.usage)));
            }
            for subject in subjects {
                Arc::make_mut(&mut self.state.bash.completions).insert(subject, Arc::clone(&spec));
            }
            return Ok(Outcome::status(0));
        }

        if subjects.is_empty() {
            subjects = self.state.bash.completions.keys().cloned().collect();
        }
        let mut out = String::new();
        let mut err = String::new();
        for subject in subjects {
            match self.state.bash.completions.get(&subject) {
                Some(spec) if prints => out += &format_spec(&subject, spec),
                Some(_) => drop(Arc::make_mut(&mut self.state.bash.completions).remove(&subject)),
                None => err += &self.no_spec("complete", &subject),
            }
        }
        Ok(Outcome::Done { status: i32::from(!err.is_empty()), out: out.into_bytes(), err })
    }

    pub(super) fn builtin_compgen(&mut self, argv: &[String]) -> Result<Outcome, Outcome> {
        let arguments = self.parse_arguments(argv, &COMPGEN)?;
        let spec = self.read_spec("compgen", &arguments)?;
        if arguments.options.is_empty() {
            return Ok(Outcome::status(0));
        }

        let word = arguments.operands.first().map_or("", String::as_str);
        let generation = Generation::new(Arc::new(spec), word);
        Ok(Outcome::Push(vec![Work::Completion(generation).into_frame()]))
    }

    pub(super) fn builtin_compopt(&mut self, argv: &[String]) -> Result<Outcome, Outcome> {
        // The parser of options knows no plus sign, so it moves to the value.
        let mut words = argv.to_vec();
        for index in 1..words.len().saturating_sub(1) {
            if words[index] == "+o" {
                words[index] = "-o".to_owned();
                words[index + 1].insert(0, '+');
            }
        }

        let arguments = self.parse_arguments(&words, &COMPOPT)?;
        let mut changes = Vec::new();
        for (_, value) in arguments.options.iter().filter(|(letter, _)| *letter == 'o') {
            let name = value.trim_prefix('+');
            changes.push((self.flag_named("compopt", name)?, !value.starts_with('+')));
        }

        let subjects = subjects_of(&arguments);
        if subjects.is_empty() {
            let Some((command, flags)) = self.running_completion() else {
                let text = "not currently executing completion function";
                return Err(self.bash_error("compopt", text));
            };
            return Ok(Outcome::output(change_flags(flags, &changes, command)));
        }

        let mut out = String::new();
        let mut err = String::new();
        for subject in subjects {
            match Arc::make_mut(&mut self.state.bash.completions).get_mut(&subject) {
                Some(spec) => {
                    let flags = &mut Arc::make_mut(spec).flags;
                    out += &change_flags(flags, &changes, &format_subject(&subject));
                }
                None => err += &self.no_spec("compopt", &subject),
            }
        }
        Ok(Outcome::Done { status: i32::from(!err.is_empty()), out: out.into_bytes(), err })
    }

    fn read_spec(&self, builtin: &str, arguments: &Arguments<'_>) -> Result<Spec, Outcome> {
        let mut spec = Spec::default();
        for &(letter, value) in &arguments.options {
            let text = Some(value.to_owned());
            match letter {
                'C' => spec.command = text,
                'F' if value.contains(|letter| " \t\n;&|()<>".contains(letter)) => {
                    return Err(self.misuse(builtin, &format!("`{value}': not a valid identifier")));
                }
                'F' => spec.function = text,
                'G' => spec.glob = text,
                'P' => spec.prefix = text,
                'S' => spec.suffix = text,
                'W' => spec.words = text,
                'X' => spec.filter = text,
                'o' => spec.flags.set(self.flag_named(builtin, value)?, true),
                'D' | 'E' | 'I' | 'p' | 'r' => {}
                _ => {
                    let name = if letter == 's' { "service" } else { value };
                    let found = ACTIONS.iter().find(|it| it.1 == name || it.2 == Some(letter));
                    let Some((action, ..)) = found else {
                        return Err(self.unknown_action(builtin, name));
                    };
                    spec.actions.retain(|other| other != action);
                    spec.actions.push(*action);
                }
            }
        }
        Ok(spec)
    }

    fn flag_named(&self, builtin: &str, name: &str) -> Result<Flag, Outcome> {
        match FLAGS.iter().find(|(own, _)| *own == name) {
            Some((_, flag)) => Ok(*flag),
            None => Err(self.misuse(builtin, &format!("{name}: invalid option name"))),
        }
    }

    fn unknown_action(&self, builtin: &str, name: &str) -> Outcome {
        if UNMODELLED_ACTIONS.contains(&name) {
            return Outcome::error(
                2,
                format!("podlab: its bash does not model {builtin} -A {name}\n"),
            );
        }
        self.misuse(builtin, &format!("{name}: invalid action name"))
    }

    fn misuse(&self, builtin: &str, text: &str) -> Outcome {
        Outcome::error(2, self.state.format_builtin_error(builtin, text))
    }

    fn no_spec(&self, builtin: &str, subject: &Subject) -> String {
        // Source: bash's `pcomplete.h`.
        let name = match subject {
            Subject::Command(name) => name.as_str(),
            Subject::Default => "_DefaultCmD_",
            Subject::Empty => "_EmptycmD_",
            Subject::Initial => "_InitialWorD_",
        };
        self.state.format_builtin_error(builtin, &format!("{name}: no completion specification"))
    }
}

fn subjects_of(arguments: &Arguments<'_>) -> Vec<Subject> {
    let special = [('D', Subject::Default), ('E', Subject::Empty), ('I', Subject::Initial)];
    match special.into_iter().find(|(letter, _)| arguments.has(*letter)) {
        Some((_, subject)) => vec![subject],
        None => arguments.operands.iter().cloned().map(Subject::Command).collect(),
    }
}

/// Without changes, it returns the line that shows them all.
fn change_flags(flags: &mut Flags, changes: &[(Flag, bool)], subject: &str) -> String {
    for (flag, on) in changes {
        flags.set(*flag, *on);
    }
    if !changes.is_empty() {
        return String::new();
    }

    let all = FLAGS.map(|(name, it)| format!("{}o {name}", if flags.has(it) { '-' } else { '+' }));
    format!("compopt {} {subject}\n", all.join(" "))
}

fn format_subject(subject: &Subject) -> String {
    match subject {
        Subject::Command(name) => quote(name),
        Subject::Default => "-D".to_owned(),
        Subject::Empty => "-E".to_owned(),
        Subject::Initial => "-I".to_owned(),
    }
}

/// The command that would install it.
fn format_spec(subject: &Subject, spec: &Spec) -> String {
    let mut out = String::from("complete ");
    for (name, _) in FLAGS.iter().filter(|(_, flag)| spec.flags.has(*flag)) {
        out += &format!("-o {name} ");
    }
    for (_, name, letter) in ACTIONS.iter().filter(|(action, ..)| spec.actions.contains(action)) {
        out += &letter.map_or_else(|| format!("-A {name} "), |letter| format!("-{letter} "));
    }

    let values = [
        ('G', &spec.glob),
        ('W', &spec.words),
        ('P', &spec.prefix),
        ('S', &spec.suffix),
        ('X', &spec.filter),
        ('C', &spec.command),
    ];
    for (letter, value) in values {
        if let Some(value) = value {
            out += &format!("-{letter} '{}' ", value.replace('\'', "'\\''"));
        }
    }
    if let Some(function) = &spec.function {
        out += &format!("-F {function} ");
    }
    format!("{out}{}\n", format_subject(subject))
}
