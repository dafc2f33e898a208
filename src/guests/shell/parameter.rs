//! Parameter expansion: `$x` and `${…}`.

use podlab_machine::image::Dialect;

use super::assign::{ExpandedAssignment, Value};
use super::ast::{Colon, Name, Operation, Parameter, Part, Quotes, Word};
use super::expand::{Expander, Pause, Piece, PieceKind};
use super::state::{State, Subscript};
use super::string_ops::substring;
use super::transform;

impl Expander<'_, '_> {
    /// Expands a parameter; `$@` and arrays give several pieces.
    pub(crate) fn parameter(
        &mut self,
        parameter: &Parameter,
        quotes: Quotes,
    ) -> Result<Vec<Piece>, Pause> {
        let Parameter { name, operation } = parameter;
        if let Name::Indirect(inner) = name {
            let mut named = Parameter { name: self.named_by(inner)?, operation: operation.clone() };
            // An array that is reached in this way is not null if it has any element.
            if let (
                Name::Elements(..),
                Operation::Default(colon, _) | Operation::Alternative(colon, _),
            ) = (&named.name, &mut named.operation)
            {
                *colon = Colon::Without;
            }
            return self.parameter(&named, quotes);
        }
        if self.is_multi_valued(name, operation, quotes) {
            return self.expand_multi_valued(name, operation, quotes);
        }
        // In `"${x[*]:1:2}"` and its like the operator works on the elements, which are then joined.
        if *operation != Operation::Value
            && !has_own_rule(operation)
            && matches!(name, Name::Joined | Name::Elements(_, true))
            && self.state.dialect == Dialect::Bash
        {
            let pieces = self.expand_multi_valued(name, operation, Quotes::Inside)?;
            let values: Vec<String> = pieces.into_iter().map(|piece| piece.text).collect();
            return Ok(vec![Piece::expanded(values.join(&self.join_separator()), quotes)]);
        }
        if *operation == Operation::Length {
            return self
                .length(name)
                .map(|length| vec![Piece::expanded(length.to_string(), quotes)]);
        }
        if *operation == Operation::Indirect {
            let named = Parameter { name: self.named_by(name)?, operation: Operation::Value };
            return self.parameter(&named, quotes);
        }

        let value = self.value_of(name)?;
        // To bash, several fields are not null, even if an empty `IFS` would join them to nothing.
        let has_empty_fields = value.as_deref() == Some("")
            && self.state.dialect == Dialect::Bash
            && self.is_multi_valued(name, &Operation::Value, quotes)
            && self.list_values(name)?.len() > 1;
        // With a colon, as in `${x:-word}`, an empty value counts as unset.
        let is_missing = |colon: &Colon| match colon {
            Colon::With => value.as_ref().is_none_or(String::is_empty) && !has_empty_fields,
            Colon::Without => value.is_none(),
        };

        match operation {
            Operation::Default(colon, word) if is_missing(colon) => {
                return self.operand(word, quotes);
            }
            Operation::Assign(colon, word) if is_missing(colon) => {
                let text = self.text(word)?;
                // Set again on a second attempt, to the same text.
                if let Name::Variable(variable) | Name::Element(variable, _) = name {
                    let subscript = match name {
                        Name::Element(_, at) => Some(self.subscript(variable, at)?),
                        _ => None,
                    };
                    let value = Value::Text(text.clone());
                    let change = ExpandedAssignment {
                        name: variable.clone(),
                        subscript,
                        value,
                        is_append: false,
                    };
                    if !self.state.apply(&change) {
                        return Err(self.read_only_error(variable));
                    }
                }
                return Ok(vec![Piece::expanded(text, quotes)]);
            }
            Operation::ErrorIfUnset(colon, word) if is_missing(colon) => {
                return Err(self.unset_error(name, *colon, word.as_ref())?);
            }
            // Like `"${list[@]}"`, `"${list[@]+word}"` of an empty list is no word at all.
            Operation::Alternative(..)
                if value.is_none()
                    && matches!(name, Name::Each | Name::Elements(_, false))
                    && self.state.dialect == Dialect::Bash =>
            {
                return Ok(Vec::new());
            }
            Operation::Alternative(colon, _) if is_missing(colon) => {
                return Ok(vec![Piece::expanded("", quotes)]);
            }
            Operation::Alternative(_, word) => return self.operand(word, quotes),
            // `"${list[@]:-}"` keeps the elements apart.
            Operation::Default(..) if self.is_multi_valued(name, &Operation::Value, quotes) => {
                return self.expand_multi_valued(name, &Operation::Value, quotes);
            }
            // These deal with an unset parameter themselves, so `set -u` does not apply.
            Operation::Default(..) | Operation::Assign(..) | Operation::ErrorIfUnset(..) => {}
            // `$@` without parameters is no error under `set -u`.
            _ if value.is_none()
                && !matches!(name, Name::Each | Name::Joined | Name::Elements(..)) =>
            {
                self.check_unset(name)?;
            }
            _ => {}
        }

        // What is not set is not quoted either.
        let is_quoting =
            matches!(operation, Operation::Quoted | Operation::Transform('A' | 'K' | 'k'));
        if value.is_none() && is_quoting {
            return Ok(vec![Piece::expanded("", quotes)]);
        }

        let value = self.apply_operation(name, value.unwrap_or_default(), operation)?;
        Ok(vec![Piece::expanded(value, quotes)])
    }

    /// Whether the expansion gives one piece for each value, as `"$@"` does.
    fn is_multi_valued(&self, name: &Name, operation: &Operation, quotes: Quotes) -> bool {
        let is_each = match name {
            Name::Each | Name::Elements(_, false) => true,
            // `$*` gives several fields too, unless it is quoted or one string is wanted.
            Name::Joined | Name::Elements(_, true) => quotes == Quotes::Outside && !self.is_text,
            _ => false,
        };
        is_each && !has_own_rule(operation)
    }

    fn expand_multi_valued(
        &mut self,
        name: &Name,
        operation: &Operation,
        quotes: Quotes,
    ) -> Result<Vec<Piece>, Pause> {
        let mut values = match (operation, name) {
            (Operation::Keys, Name::Elements(name, _)) => self
                .state
                .elements(name)
                .into_iter()
                .map(|(subscript, _)| subscript_text(subscript))
                .collect(),
            (_, Name::Elements(prefix, _)) if *operation == Operation::Names => {
                let set = self
                    .state
                    .variables
                    .iter()
                    .filter(|(_, it)| it.value.is_some() || it.has_assigned_elements());
                set.map(|(name, _)| name.clone())
                    .filter(|name| name.starts_with(prefix.as_str()))
                    .collect()
            }
            _ => self.list_values(name)?,
        };

        // Of a list, `${x[@]:1:2}` selects elements, not characters.
        if let Operation::Substring(offset, length) = operation {
            let offset = self.number(offset)?;
            let length = length.as_ref().map(|length| self.number(length)).transpose()?;
            // `${@:0}` begins with the name of the shell.
            let is_positional = matches!(name, Name::Each | Name::Joined);
            if is_positional {
                values.insert(0, self.state.name.to_string());
            }

            if let Some(length) =
                length.filter(|length| *length < 0 && self.state.dialect == Dialect::Bash)
            {
                return Err(Pause::Fail(format!("{length}: substring expression < 0"), 1));
            }

            let start = self.position_of(name, offset, values.len());
            let length = usize::try_from(length.unwrap_or(i64::MAX).max(0)).unwrap_or(usize::MAX);
            values = match usize::try_from(start) {
                Ok(start) => values.into_iter().skip(start).take(length).collect(),
                Err(_) => Vec::new(),
            };
        } else if !matches!(operation, Operation::Value | Operation::Keys) {
            // Any other operation applies to each value by itself.
            values = values
                .into_iter()
                .map(|value| self.apply_operation(name, value, operation))
                .collect::<Result<_, _>>()?;
        }

        // bash joins the values and splits them again, which keeps empty ones between separators.
        let separator = self.join_separator();
        let is_split = quotes == Quotes::Outside && !self.is_text;
        if is_split && self.state.dialect == Dialect::Bash && !separator.trim().is_empty() {
            return Ok(vec![Piece::expanded(values.join(&separator), quotes)]);
        }

        // With an empty `IFS`, `${!prefix*}` and `${!list[*]}` stay one word.
        if is_split && separator.is_empty() && matches!(name, Name::Elements(_, true)) {
            if *operation == Operation::Keys {
                return Ok(vec![Piece::expanded(values.join(" "), quotes)]);
            }
            if *operation == Operation::Names {
                return Ok(vec![Piece::expanded(values.concat(), quotes)]);
            }
        }

        let pieces = values.into_iter().enumerate().map(|(index, value)| Piece {
            starts_field: index > 0,
            ..Piece::expanded(value, quotes)
        });
        Ok(pieces.collect())
    }

    /// Which of the `count` values of a list is the first at or after an offset; negative if none.
    fn position_of(&self, name: &Name, offset: i64, count: usize) -> i64 {
        let elements = match name {
            Name::Elements(name, _) => {
                self.state.variable(name).and_then(|it| it.elements.as_ref())
            }
            _ => None,
        };
        // The offset into an array is an index, and the indexes may have gaps.
        if let Some(elements) = elements
            && let Some((Subscript::Index(last), _)) = elements.last_key_value()
        {
            let index = if offset < 0 { last.saturating_add(offset + 1) } else { offset };
            return if index < 0 {
                index
            } else {
                elements.range(..Subscript::Index(index)).count() as i64
            };
        }
        match name {
            _ if offset < 0 => count as i64 + offset,
            // bash counts the values of an associative array from 1.
            Name::Elements(name, _) if self.state.is_associative(name) => (offset - 1).max(0),
            _ => offset,
        }
    }

    /// `${#x}`: the characters of a value, or the elements of a list.
    fn length(&mut self, name: &Name) -> Result<usize, Pause> {
        if matches!(name, Name::Each | Name::Joined | Name::Elements(..)) {
            return self.list_values(name).map(|values| values.len());
        }
        let value = self.value_of(name)?;
        if value.is_none() {
            self.check_unset(name)?;
        }
        Ok(value.map_or(0, |value| value.chars().count()))
    }

    /// `set -u`
    fn check_unset(&self, name: &Name) -> Result<(), Pause> {
        if !self.state.options.nounset {
            return Ok(());
        }
        let text =
            self.state.by_dialect("parameter not set", "unbound variable", "parameter not set");
        let sign = if matches!(name, Name::Positional(_)) && self.state.dialect == Dialect::Bash {
            "$"
        } else {
            ""
        };
        Err(Pause::Fail(
            format!("{sign}{}: {text}", display_name(name)),
            self.state.status_by_dialect(2, 127),
        ))
    }

    /// `${!x}`: the parameter that `x` names.
    pub(super) fn named_by(&mut self, name: &Name) -> Result<Name, Pause> {
        let target = self.value_of(name)?;
        // An array without an element 0 names nothing, which is no error.
        if let (None, Name::Variable(list)) = (&target, name)
            && self.state.variable(list).is_some_and(|it| it.has_assigned_elements())
        {
            return Ok(Name::Variable(String::new()));
        }

        let target = target.unwrap_or_default();
        if target.is_empty() {
            return Err(Pause::Fail(
                format!("{}: invalid indirect expansion", display_name(name)),
                1,
            ));
        }

        Ok(match (self.state.split_place(&target), target.parse::<usize>()) {
            (Some((list, all @ ("@" | "*"))), _) => Name::Elements(list.to_owned(), all == "*"),
            (Some((list, at)), _) => Name::Element(
                list.to_owned(),
                Box::new(Word::new(vec![Part::Quoted(self.state.expanded_subscript(at))])),
            ),
            (None, Ok(0)) => Name::Shell,
            (None, Ok(number)) => Name::Positional(number),
            (None, _) => Name::Variable(target.clone()),
        })
    }

    /// The failure of `${x?word}`. The outer error is a pause in the expansion of the word.
    fn unset_error(
        &mut self,
        name: &Name,
        colon: Colon,
        word: Option<&Word>,
    ) -> Result<Pause, Pause> {
        let text = match word {
            Some(word) => self.text(word)?,
            None if colon == Colon::With && self.state.dialect == Dialect::Bash => {
                "parameter null or not set".into()
            }
            None if colon == Colon::With => "parameter not set or null".into(),
            None => "parameter not set".into(),
        };
        Ok(Pause::Fail(
            format!("{}: {text}", display_name(name)),
            self.state.status_by_dialect(2, 127),
        ))
    }

    pub(super) fn read_only_error(&self, name: &str) -> Pause {
        let text = self.state.by_dialect("is read only", "readonly variable", "is read only");
        Pause::Fail(format!("{name}: {text}"), self.state.status_by_dialect(2, 1))
    }

    fn apply_operation(
        &mut self,
        name: &Name,
        value: String,
        operation: &Operation,
    ) -> Result<String, Pause> {
        self.state.effort += value.len();
        Ok(match operation {
            Operation::TrimPrefix(extent, word) => self.without_prefix(value, word, *extent)?,
            Operation::TrimSuffix(extent, word) => self.without_suffix(value, word, *extent)?,
            Operation::Substring(offset, length) => {
                let offset = self.number(offset)?;
                let length = length.as_ref().map(|length| self.number(length)).transpose()?;
                // An offset before the start selects nothing.
                let count = value.chars().count() as i64;
                let is_outside = offset < -count;
                let start = if offset < 0 { count + offset } else { offset };
                if let Some(length @ ..0) = length
                    && self.state.dialect == Dialect::Bash
                    && (0..=count).contains(&start)
                    && count + length < start
                {
                    return Err(Pause::Fail(format!("{length}: substring expression < 0"), 1));
                }
                if is_outside { String::new() } else { substring(&value, offset, length) }
            }
            Operation::Replace { pattern, replacement, is_everywhere, anchor } => {
                self.replaced(value, pattern, replacement, *is_everywhere, *anchor)?
            }
            Operation::Upper(false) => value.to_uppercase(),
            Operation::Lower(false) => value.to_lowercase(),
            Operation::Upper(true) => {
                map_first_char(&value, |first| first.to_uppercase().collect())
            }
            Operation::Lower(true) => {
                map_first_char(&value, |first| first.to_lowercase().collect())
            }
            Operation::ChangeCase { sign, is_all, pattern } => {
                self.with_changed_case(&value, *sign, *is_all, pattern)?
            }
            Operation::Quoted => transform::quoted(&value),
            Operation::Transform(letter) => self.transformed(name, value, *letter)?,
            _ => value,
        })
    }

    /// An offset or a length, which is an arithmetic expression.
    fn number(&mut self, word: &Word) -> Result<i64, Pause> {
        let text = self.text(word)?;
        self.eval_arithmetic(&text)
    }

    /// Expands the word after `:-` or `:+`. Outside quotes, its unquoted parts are split.
    fn operand(&mut self, word: &Word, quotes: Quotes) -> Result<Vec<Piece>, Pause> {
        let mut pieces = self.pieces(word)?;
        for piece in &mut pieces {
            piece.kind = match piece.kind {
                _ if quotes == Quotes::Inside => PieceKind::Quoted,
                PieceKind::Literal => PieceKind::Expanded,
                kind => kind,
            };
        }
        // `"${x:-}"` is still one field.
        if pieces.is_empty() {
            pieces.push(Piece::expanded("", quotes));
        }
        Ok(pieces)
    }
}

/// Whether an operator is about a list as a whole, not about each of its values.
fn has_own_rule(operation: &Operation) -> bool {
    matches!(
        operation,
        Operation::Length
            | Operation::Default(..)
            | Operation::Assign(..)
            | Operation::ErrorIfUnset(..)
            | Operation::Alternative(..)
            | Operation::Indirect
    )
}

fn subscript_text(subscript: Subscript) -> String {
    match subscript {
        Subscript::Index(index) => i64::to_string(&index),
        Subscript::Name(name) => name.to_string(),
    }
}

impl State {
    /// `others` is for dash and busybox.
    #[must_use]
    pub(crate) fn status_by_dialect(&self, others: i32, bash: i32) -> i32 {
        if self.dialect == Dialect::Bash { bash } else { others }
    }
}

fn map_first_char(value: &str, change: impl Fn(char) -> String) -> String {
    let mut rest = value.chars();
    rest.next().map_or(String::new(), |first| change(first) + rest.as_str())
}

pub(crate) fn display_name(name: &Name) -> String {
    match name {
        Name::Variable(name) | Name::Elements(name, _) => name.clone(),
        Name::Element(name, subscript) => format!("{name}[{}]", source_text(subscript)),
        Name::Positional(number) => number.to_string(),
        Name::LastBackground => "!".into(),
        Name::Each => "@".into(),
        Name::Joined => "*".into(),
        Name::Count => "#".into(),
        Name::Status => "?".into(),
        Name::Flags => "-".into(),
        Name::Pid => "$".into(),
        Name::Shell => "0".into(),
        Name::Indirect(inner) => format!("!{}", display_name(inner)),
    }
}

/// An approximation of a word's source text, for error messages.
pub(super) fn source_text(word: &Word) -> String {
    word.parts.iter().map(part_text).collect()
}

fn part_text(part: &Part) -> String {
    match part {
        Part::Text(text) | Part::Quoted(text) => text.clone(),
        Part::Parameter(parameter, _) => format!("${}", display_name(&parameter.name)),
        _ => String::new(),
    }
}
