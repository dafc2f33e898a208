//! The current awk record and its fields: split on demand, and rejoined after a field changes.

use std::sync::Arc;

use podlab_machine::image::executable::Flavour;

use super::regex_cache::Pattern;
use super::value::Value;

#[derive(Clone, Debug)]
pub(super) enum FieldSeparator {
    Whitespace,
    Char(char),
    /// The empty separator: each character is a field.
    Empty,
    Regex(Arc<Pattern>),
}

/// The upper limit for assignments that extend a record.
pub(super) const FIELDS_MAX: usize = 100_000;

#[derive(Clone, Debug)]
pub(super) struct Record {
    text: Arc<str>,
    fields: Vec<Value>,
    separator: FieldSeparator,
    /// With an empty `RS`, newlines also separate fields.
    is_paragraph_mode: bool,
    /// `fields` is up to date.
    is_split: bool,
    /// `text` is up to date.
    is_joined: bool,
}

impl Default for Record {
    fn default() -> Self {
        Self {
            text: "".into(),
            fields: Vec::new(),
            separator: FieldSeparator::Whitespace,
            is_paragraph_mode: false,
            is_split: true,
            is_joined: true,
        }
    }
}

pub(super) fn split(text: &str, separator: &FieldSeparator) -> Vec<Value> {
    if text.is_empty() {
        return Vec::new();
    }

    match separator {
        FieldSeparator::Whitespace => {
            text.split([' ', '\t', '\n']).filter(|part| !part.is_empty()).map(to_field).collect()
        }
        FieldSeparator::Char(delimiter) => text.split(*delimiter).map(to_field).collect(),
        FieldSeparator::Empty => text.split_inclusive(|_| true).map(to_field).collect(),
        FieldSeparator::Regex(pattern) => {
            let mut parts = Vec::new();
            let mut from = 0;
            for found in pattern.find_all(text).into_iter().filter(|found| !found.is_empty()) {
                parts.push(to_field(&text[from..found.start]));
                from = found.end;
            }
            parts.push(to_field(&text[from..]));
            parts
        }
    }
}

fn to_field(part: &str) -> Value {
    Value::StrNum(part.into())
}

impl Record {
    pub(super) fn set(
        &mut self,
        text: Arc<str>,
        separator: FieldSeparator,
        is_paragraph_mode: bool,
    ) {
        *self = Self {
            text,
            fields: Vec::new(),
            separator,
            is_paragraph_mode,
            is_split: false,
            is_joined: true,
        };
    }

    fn ensure_split(&mut self) {
        if std::mem::replace(&mut self.is_split, true) {
            return;
        }
        self.fields = match &self.separator {
            FieldSeparator::Whitespace => split(&self.text, &FieldSeparator::Whitespace),
            other if self.is_paragraph_mode => {
                self.text.split('\n').flat_map(|line| split(line, other)).collect()
            }
            other => split(&self.text, other),
        };
    }

    pub(super) fn field_count(&mut self) -> usize {
        self.ensure_split();
        self.fields.len()
    }

    /// `NF = n`
    pub(super) fn set_field_count(&mut self, count: usize) {
        self.ensure_split();
        self.fields.resize(count.min(FIELDS_MAX), Value::StrNum("".into()));
        self.is_joined = false;
    }

    /// `$0`
    pub(super) fn text(&mut self, ofs: &str, flavour: Flavour, format: &str) -> Arc<str> {
        if !std::mem::replace(&mut self.is_joined, true) {
            let fields: Vec<Arc<str>> =
                self.fields.iter().map(|field| field.text(flavour, format)).collect();
            self.text = fields.join(ofs).into();
        }
        Arc::clone(&self.text)
    }

    /// `$n`, from 1.
    pub(super) fn field(&mut self, index: usize) -> Value {
        self.ensure_split();
        // Unlike an unset variable, a missing field is not equal to 0.
        self.fields.get(index.wrapping_sub(1)).cloned().unwrap_or_else(|| Value::from_text(""))
    }

    /// `$n = …`, from 1.
    pub(super) fn set_field(&mut self, index: usize, value: Value) {
        if index > self.field_count() {
            self.set_field_count(index);
        }
        if let Some(field) = self.fields.get_mut(index.wrapping_sub(1)) {
            *field = value;
        }
        self.is_joined = false;
    }
}
