//! Word expansion: from the words of a script to the arguments of a command.
//!
//! A command substitution needs another process and takes time, so expansion can pause midway. It
//! then restarts from the beginning with a [`Memo`] of the values looked up so far, so that it sees
//! the same values and assigns nothing twice.

use std::sync::Arc;

use podlab_guest_common::glob::{GlobOptions, expand_path_with};
use podlab_guest_common::pattern;
use podlab_machine::image::Dialect;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;

use super::ast::{List, Name, Part, Quotes, Word};
use super::builtin::shopt::Shopt;
use super::frame::Frame;
use super::split::{Field, Fields};
use super::state::{State, Subscript};

#[derive(Clone, Debug, PartialEq)]
pub enum MemoValue {
    /// One value, or none.
    Text(Option<String>),
    /// The positional parameters, or the elements of a list.
    List(Vec<String>),
}

/// The values that an expansion has looked up, in order; replayed when it restarts.
pub type Memo = Vec<MemoValue>;

/// Why expansion stopped.
#[derive(Clone, Debug, PartialEq)]
pub enum Pause {
    /// The output of these commands is needed.
    Substitute(List),
    /// Process substitution: `<(…)` if the flag is set, else `>(…)`.
    ProcessSubstitute(List, bool),
    /// An error message, and the status with which a non-interactive shell exits.
    Fail(String, i32),
}

/// Longer strings fail with the shell's out-of-memory error.
const TEXT_MAX: usize = podlab_model::limits::SHELL_TEXT_BYTES;
/// The `effort` charged per lookup, in bytes, on top of the value's length.
const LOOKUP_COST: usize = 16;
/// More arguments fail with the shell's out-of-memory error.
const ARGUMENTS_MAX: usize = podlab_model::limits::SHELL_WORDS;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PieceKind {
    /// Neither split nor globbed.
    Quoted,
    /// Unquoted script text: globbed but not split.
    Literal,
    /// The result of an unquoted expansion: split and globbed.
    Expanded,
}

/// A piece of a word after expansion.
#[derive(Clone, Debug)]
pub struct Piece {
    pub text: String,
    pub kind: PieceKind,
    pub starts_field: bool,
}

impl Piece {
    /// A piece that continues the current field.
    #[must_use]
    pub fn new(text: impl Into<String>, kind: PieceKind) -> Self {
        Self { text: text.into(), kind, starts_field: false }
    }

    #[must_use]
    pub(crate) fn expanded(text: impl Into<String>, quotes: Quotes) -> Self {
        Self::new(
            text,
            if quotes == Quotes::Inside { PieceKind::Quoted } else { PieceKind::Expanded },
        )
    }
}

/// One attempt to expand words. After a pause, a new one starts again with the same memo.
pub(crate) struct Expander<'a, 'm> {
    pub state: &'a mut State,
    /// The frames below, for `$FUNCNAME`.
    pub frames: &'a [Frame],
    pub memo: &'a mut Memo,
    /// The process that expands.
    pub host: HostPid,
    pub kernel: &'a mut Kernel<'m>,
    /// How many entries of `memo` this attempt has consumed.
    pub memo_cursor: usize,
    /// Whether the result is a single string rather than fields.
    pub is_text: bool,
}

impl Expander<'_, '_> {
    /// Expands with field splitting and globbing.
    pub(crate) fn arguments(&mut self, words: &[Word]) -> Result<Vec<String>, Pause> {
        let mut arguments = Vec::new();
        let mut bytes = 0;
        for word in words {
            // The `a=$b` of `export a=$b` stays one argument.
            if word.is_assignment {
                arguments.push(self.text(word)?);
                continue;
            }

            if arguments.len() > ARGUMENTS_MAX || bytes > 2 * TEXT_MAX {
                return Err(self.out_of_memory());
            }
            for field in self.fields(word)? {
                bytes += field.text.len();
                match self.glob(&field)? {
                    Some(files) => arguments.extend(files),
                    // A pattern that matches no file stays as it is.
                    None => arguments.push(field.text),
                }
            }
        }
        Ok(arguments)
    }

    /// Expands without field splitting or globbing.
    pub(crate) fn text(&mut self, word: &Word) -> Result<String, Pause> {
        self.joined(word).map(|field| field.text)
    }

    /// A pattern for `case` and `${x#…}`.
    pub(crate) fn pattern(&mut self, word: &Word) -> Result<String, Pause> {
        self.joined(word).map(|field| field.pattern)
    }

    /// Expands a word into one field, with spaces between the values of `$@`.
    pub(super) fn joined(&mut self, word: &Word) -> Result<Field, Pause> {
        let was_text = std::mem::replace(&mut self.is_text, true);
        let mut whole = Field::default();
        let pieces = self.pieces(word);
        self.is_text = was_text;

        for piece in pieces? {
            if piece.starts_field {
                whole.add(" ", piece.kind);
            }
            whole.add(&piece.text, piece.kind);
            self.state.effort += piece.text.len();
            if whole.text.len() > TEXT_MAX {
                return Err(self.out_of_memory());
            }
        }
        Ok(whole)
    }

    fn out_of_memory(&self) -> Pause {
        let error = self.state.by_dialect(
            "Out of space",
            "xrealloc: cannot allocate memory",
            "out of memory",
        );
        let size = TEXT_MAX >> 20;
        Pause::Fail(
            format!("{error} (podlab's limits: {size} MiB in a string, {ARGUMENTS_MAX} words)"),
            2,
        )
    }

    /// The expanded parts of a word, before they are joined or split.
    pub(crate) fn pieces(&mut self, word: &Word) -> Result<Vec<Piece>, Pause> {
        let mut pieces = Vec::new();
        for part in &word.parts {
            pieces.extend(self.part(part)?);
        }
        Ok(pieces)
    }

    /// Expands a word and splits it at `$IFS`.
    fn fields(&mut self, word: &Word) -> Result<Vec<Field>, Pause> {
        let was_text = std::mem::replace(&mut self.is_text, false);
        let separators = self.separators();
        let mut fields = Fields::new(&separators);

        for part in &word.parts {
            let pieces = self.part(part)?;
            let bytes = pieces.iter().map(|piece| piece.text.len()).sum::<usize>();
            self.state.effort += bytes;
            if fields.bytes + bytes > 2 * TEXT_MAX {
                return Err(self.out_of_memory());
            }
            if pieces.is_empty() {
                // "$@" without parameters is no word at all, not an empty one.
                fields.discard_empty();
            }
            for piece in pieces {
                fields.add(piece);
            }
        }
        self.is_text = was_text;
        Ok(fields.finish())
    }

    /// `$IFS`
    pub(super) fn separators(&self) -> String {
        // Only an unset `IFS` means the default; an empty one turns splitting off.
        self.state.value("IFS").map_or(" \t\n".to_owned(), |value| value.to_string())
    }

    fn part(&mut self, part: &Part) -> Result<Vec<Piece>, Pause> {
        Ok(match part {
            Part::Text(text) => vec![Piece::new(text, PieceKind::Literal)],
            Part::Quoted(text) => vec![Piece::new(text, PieceKind::Quoted)],
            // A home directory is not split, even if it has a space in its name.
            Part::Tilde(name) => vec![Piece::new(self.expand_tilde(name)?, PieceKind::Quoted)],
            Part::Bad(text) => {
                let text = self
                    .state
                    .by_dialect(
                        "Bad substitution",
                        &format!("{text}: bad substitution"),
                        "syntax error: bad substitution",
                    )
                    .to_owned();
                return Err(Pause::Fail(text, self.state.status_by_dialect(2, 1)));
            }
            Part::Substitution(list, quotes) => {
                // The shell runs the list, adds its output to the memo, and starts again.
                let output = self.memoized(|_| Err(Pause::Substitute(Arc::clone(list))))?;
                let text = text_of(output).unwrap_or_default();
                // The newlines at the end of the output are dropped, and all others stay.
                vec![Piece::expanded(text.trim_end_matches('\n'), *quotes)]
            }
            Part::Process(list, is_input) => {
                let file =
                    self.memoized(|_| Err(Pause::ProcessSubstitute(Arc::clone(list), *is_input)))?;
                vec![Piece::new(text_of(file).unwrap_or_default(), PieceKind::Quoted)]
            }
            Part::Arithmetic(word, quotes) => {
                let text = self.text(word)?;
                // Memoized, because `$((n += 1))` assigns.
                let value = self.memoized(|this| {
                    this.eval_arithmetic(&text)
                        .map(|value| MemoValue::Text(Some(value.to_string())))
                })?;
                vec![Piece::expanded(text_of(value).unwrap_or_default(), *quotes)]
            }
            Part::Parameter(parameter, quotes) => self.parameter(parameter, *quotes)?,
        })
    }

    /// `~` is `$HOME`, and `~name` the home of that user. An unknown one stays as it is.
    fn expand_tilde(&mut self, name: &str) -> Result<String, Pause> {
        if name.is_empty() {
            return Ok(self.variable("HOME")?.unwrap_or_else(|| "~".into()));
        }
        if let ("+" | "-", Dialect::Bash) = (name, self.state.dialect) {
            let value = self.variable(if name == "+" { "PWD" } else { "OLDPWD" })?;
            return Ok(value.unwrap_or_else(|| format!("~{name}")));
        }
        Ok(self.home_of(name).unwrap_or_else(|| format!("~{name}")))
    }

    fn home_of(&mut self, name: &str) -> Option<String> {
        let process = self.kernel.sandbox.processes.get(&self.host)?;
        let container = process.container?;
        let user = process.user;
        let passwd = self.kernel.view(container, user)?.read("/etc/passwd").ok()?;

        let passwd = String::from_utf8_lossy(&passwd);
        let entry = passwd.lines().find(|line| line.split(':').next() == Some(name))?;
        entry.split(':').nth(5).map(str::to_owned)
    }

    /// Replays the next memo entry, or runs `look_up` and records its result.
    pub(super) fn memoized(
        &mut self,
        look_up: impl FnOnce(&mut Self) -> Result<MemoValue, Pause>,
    ) -> Result<MemoValue, Pause> {
        self.memo_cursor += 1;
        self.state.effort += LOOKUP_COST;
        if let Some(known) = self.memo.get(self.memo_cursor - 1) {
            return Ok(known.clone());
        }
        let value = look_up(self)?;
        self.memo.push(value.clone());
        Ok(value)
    }

    fn variable(&mut self, name: &str) -> Result<Option<String>, Pause> {
        let looked_up = self.memoized(|this| {
            let value = this.state.value(name).map(|value| value.to_string());
            Ok(MemoValue::Text(value.or_else(|| this.dynamic_variable(name))))
        })?;
        Ok(text_of(looked_up))
    }

    /// The positional parameters, or the elements of a list.
    pub(super) fn list_values(&mut self, name: &Name) -> Result<Vec<String>, Pause> {
        let looked_up = self.memoized(|this| {
            Ok(MemoValue::List(match name {
                Name::Elements(list, _) if this.state.variables.contains_key(list) => this
                    .state
                    .elements(list)
                    .into_iter()
                    .map(|(_, value)| value.to_string())
                    .collect(),
                Name::Elements(list, _) => this.dynamic_array(list),
                _ => this.state.positional.to_vec(),
            }))
        })?;
        match looked_up {
            MemoValue::List(values) => Ok(values),
            MemoValue::Text(value) => Ok(value.into_iter().collect()),
        }
    }

    /// The separator of `$*`: the first character of `$IFS`.
    pub(super) fn join_separator(&self) -> String {
        match self.state.value("IFS") {
            Some(separators) => separators.chars().take(1).collect(),
            None => " ".to_owned(),
        }
    }

    /// The value of a parameter as one string; `None` if it is unset.
    pub(super) fn value_of(&mut self, name: &Name) -> Result<Option<String>, Pause> {
        let special = match name {
            Name::Variable(name) => return self.variable(name),
            Name::Each | Name::Elements(_, false) => {
                return self
                    .list_values(name)
                    .map(|values| (!values.is_empty()).then(|| values.join(" ")));
            }
            Name::Joined | Name::Elements(_, true) => {
                let join_separator = self.join_separator();
                return self
                    .list_values(name)
                    .map(|values| (!values.is_empty()).then(|| values.join(&join_separator)));
            }
            Name::Element(name, subscript) => {
                let subscript = self.subscript(name, subscript)?;
                let found = self.state.element(name, &subscript).map(|value| value.to_string());
                found.or_else(|| match subscript {
                    Subscript::Index(index) => {
                        self.dynamic_array(name).into_iter().nth(usize::try_from(index).ok()?)
                    }
                    Subscript::Name(_) => None,
                })
            }
            Name::Positional(number) => self.state.positional.get(number - 1).cloned(),
            Name::Count => Some(self.state.positional.len().to_string()),
            Name::Status => Some(self.state.status.to_string()),
            Name::Flags => Some(self.state.flags()),
            Name::Indirect(inner) => {
                let name = self.named_by(inner)?;
                return self.value_of(&name);
            }
            Name::Pid => Some(self.state.pid.to_string()),
            Name::LastBackground => self.state.last_background.map(|pid| pid.to_string()),
            Name::Shell => Some(self.state.name.to_string()),
        };

        // `$?` and `$!` may have changed by the time that the expansion starts again.
        Ok(text_of(self.memoized(|_| Ok(MemoValue::Text(special)))?))
    }

    /// Evaluates the subscript of `name[subscript]`.
    pub(super) fn subscript(&mut self, name: &str, subscript: &Word) -> Result<Subscript, Pause> {
        let text = self.text(subscript)?;
        let subscript = self.state.subscript(name, &text);
        subscript.map_err(|error| Pause::Fail(error, self.state.status_by_dialect(2, 1)))
    }

    /// The files that a pattern stands for; `None` when the word stays as it is.
    fn glob(&mut self, field: &Field) -> Result<Option<Vec<String>>, Pause> {
        if self.state.options.noglob {
            return Ok(None);
        }
        let extended = self.state.extended_pattern(field)?;
        if extended.is_none() && !pattern::is_pattern(&field.pattern) {
            return Ok(None);
        }

        let shopts = &self.state.bash.shopts;
        let options = GlobOptions {
            includes_hidden: shopts.has(Shopt::DotGlob),
            is_recursive: shopts.has(Shopt::GlobStar),
        };
        let cwd = crate::working_directory(self.host, self.kernel);
        let Ok(view) = self.kernel.view_for(self.host, &[&field.pattern]) else { return Ok(None) };
        let found = match extended {
            Some(extended) => extended.expand_path(&view, &cwd, options, &mut self.state.effort)?,
            None => expand_path_with(&view, &cwd, &field.pattern, options),
        };

        if found.is_empty() && shopts.has(Shopt::FailGlob) {
            return Err(Pause::Fail(format!("no match: {}", field.text), 1));
        }
        Ok((!found.is_empty() || shopts.has(Shopt::NullGlob)).then_some(found))
    }
}

pub(super) fn text_of(value: MemoValue) -> Option<String> {
    match value {
        MemoValue::Text(text) => text,
        MemoValue::List(values) => Some(values.join(" ")),
    }
}
