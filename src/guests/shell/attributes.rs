//! What `declare -i`, `-l`, `-u` and `-n` do to a variable, and names with subscripts.

use std::sync::Arc;

use podlab_machine::image::Dialect;

use crate::arithmetic;
use crate::assign::{ExpandedAssignment, Value};
use crate::parse::name_length;
use crate::state::{State, Subscript, Variable};

/// How many references may follow each other. Source: `NAMEREF_MAX` of bash.
const REFERENCES_MAX: usize = 8;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Attribute {
    Integer,
    Lower,
    Upper,
    /// Its value is the name of the variable that it stands for.
    Reference,
}

impl Attribute {
    pub(crate) const BY_LETTER: [(char, Self); 4] =
        [('i', Self::Integer), ('l', Self::Lower), ('n', Self::Reference), ('u', Self::Upper)];
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Attributes {
    /// Those of inner functions last.
    declared: Vec<Declared>,
    /// How many functions are running.
    depth: usize,
}

#[derive(Clone, Debug)]
struct Declared {
    name: Arc<str>,
    depth: usize,
    attribute: Option<Attribute>,
}

impl Attributes {
    pub(crate) fn of(&self, name: &str) -> Option<Attribute> {
        self.declared.iter().rfind(|declared| &*declared.name == name)?.attribute
    }

    /// Changes the variable that is visible, which is a global one unless it is [hidden](Self::hide).
    pub(crate) fn set(&mut self, name: &str, attribute: Option<Attribute>, is_local: bool) {
        let depth = if is_local { self.depth } else { 0 };
        match self.declared.iter_mut().rfind(|declared| &*declared.name == name) {
            Some(declared) => declared.attribute = attribute,
            None if attribute.is_none() => {}
            None => self.declared.push(Declared { name: name.into(), depth, attribute }),
        }
    }

    /// For a new local variable, which has none of the attributes of the outer one.
    pub(crate) fn hide(&mut self, name: &str) {
        if self.declared.iter().any(|declared| &*declared.name == name) {
            self.declared.push(Declared { name: name.into(), depth: self.depth, attribute: None });
        }
    }

    pub(crate) fn enter_function(&mut self) {
        self.depth += 1;
    }

    pub(crate) fn leave_function(&mut self) {
        self.depth = self.depth.saturating_sub(1);
        self.declared.retain(|declared| declared.depth <= self.depth);
    }
}

impl State {
    /// The variable that a reference stands for; `None` for any other name, and in a circle.
    pub(crate) fn referent(&self, name: &str) -> Option<Arc<str>> {
        let mut found: Option<Arc<str>> = None;
        for _ in 0..REFERENCES_MAX {
            let name = found.as_deref().unwrap_or(name);
            if self.bash.attributes.of(name) != Some(Attribute::Reference) {
                return found;
            }
            found = Some(self.variables.get(name)?.value.clone()?);
        }
        None
    }

    /// What a variable with an attribute makes of a value; `None` if it stays as it is.
    pub(crate) fn converted(&mut self, name: &str, value: &str) -> Option<String> {
        Some(match self.bash.attributes.of(name)? {
            Attribute::Integer if value.parse::<i64>().is_ok() => return None,
            Attribute::Integer => {
                arithmetic::evaluate(value, self.dialect, self).unwrap_or(0).to_string()
            }
            Attribute::Lower => value.to_lowercase(),
            Attribute::Upper => value.to_uppercase(),
            Attribute::Reference => return None,
        })
    }

    /// The value that `name+=text` assigns, where `old` is the one before.
    pub(crate) fn appended(&self, name: &str, old: &str, text: &str) -> String {
        let referent = self.referent(name);
        match self.bash.attributes.of(referent.as_deref().unwrap_or(name)) {
            Some(Attribute::Integer) if !text.is_empty() => format!("{old}+({text})"),
            _ => format!("{old}{text}"),
        }
    }

    pub(crate) fn is_associative(&self, name: &str) -> bool {
        self.variable(name).is_some_and(|variable| variable.is_associative)
    }

    /// The subscript of `name[text]`, or the error in its arithmetic.
    pub(crate) fn subscript(&mut self, name: &str, text: &str) -> Result<Subscript, String> {
        if self.is_associative(name) {
            return Ok(Subscript::named(text));
        }

        let index = arithmetic::evaluate(text, self.dialect, self)?;
        let elements = self.variable(name).and_then(|variable| variable.elements.as_ref());
        Ok(Subscript::Index(match elements.and_then(|elements| elements.last_key_value()) {
            // Negative indexes count from the end.
            Some((Subscript::Index(last), _)) if index < 0 => last.saturating_add(1 + index),
            None if index == -1 && elements.is_none() => 0,
            _ => index,
        }))
    }

    /// Expands `$key` and `${key}` in a subscript that a builtin is given, as in `unset 'a[$key]'`.
    pub(crate) fn expanded_subscript(&self, text: &str) -> String {
        if text.starts_with('\'') {
            return text.to_owned();
        }

        let mut pieces = text.split('$');
        let mut expanded = pieces.next().unwrap_or_default().to_owned();
        for piece in pieces {
            let braced = piece.strip_prefix('{').and_then(|inner| inner.split_once('}'));
            let digit = usize::from(piece.starts_with(|c: char| c.is_ascii_digit()));
            let (name, after) =
                braced.unwrap_or_else(|| piece.split_at(name_length(piece).max(digit)));
            match name.parse::<usize>() {
                _ if name.is_empty() => expanded.push('$'),
                Ok(number @ 1..) => {
                    expanded += self.positional.get(number - 1).map_or("", String::as_str)
                }
                _ => expanded += &self.value(name).unwrap_or_default(),
            }
            expanded += after;
        }
        expanded
    }

    /// The options of `declare` that would give a variable its attributes.
    pub(crate) fn attribute_letters(&self, name: &str, variable: &Variable) -> String {
        let attribute = self.bash.attributes.of(name);
        let arrays = [
            (variable.elements.is_some() && !variable.is_associative, 'a'),
            (variable.is_associative, 'A'),
        ];
        let others = Attribute::BY_LETTER.map(|(letter, own)| (attribute == Some(own), letter));
        let flags = [(variable.is_readonly, 'r'), (variable.is_exported, 'x')];

        let all = arrays.into_iter().chain(others).chain(flags);
        all.filter(|(is_on, _)| *is_on).map(|(_, letter)| letter).collect()
    }

    /// The value of `name` or `name[subscript]`.
    pub(crate) fn place_value(&mut self, place: &str) -> Option<Arc<str>> {
        match self.split_place(place) {
            Some((name, "@" | "*")) => self.elements(name).into_iter().next().map(|(_, it)| it),
            Some((name, text)) => {
                let subscript = self.subscript(name, &self.expanded_subscript(text)).ok()?;
                self.element(name, &subscript)
            }
            None => self.value(place),
        }
    }

    /// Assigns to `name` or `name[subscript]`; `false` if that is impossible.
    pub(crate) fn set_place(&mut self, place: &str, value: &str) -> bool {
        let Some((name, text)) = self.split_place(place) else { return self.set(place, value) };
        let Ok(subscript) = self.subscript(name, &self.expanded_subscript(text)) else {
            return false;
        };
        self.apply(&ExpandedAssignment {
            name: name.to_owned(),
            subscript: Some(subscript),
            value: Value::Text(value.to_owned()),
            is_append: false,
        })
    }

    /// The name and the subscript of `name[subscript]`.
    pub(crate) fn split_place<'p>(&self, place: &'p str) -> Option<(&'p str, &'p str)> {
        place.strip_suffix(']')?.split_once('[').filter(|_| self.dialect == Dialect::Bash)
    }
}

impl Subscript {
    /// The key of an associative array, without the quotes that survive its expansion.
    pub(crate) fn named(key: &str) -> Self {
        let inner = ['\'', '"'].into_iter().find_map(|it| key.strip_prefix(it)?.strip_suffix(it));
        Self::Name(inner.unwrap_or(key).into())
    }
}
