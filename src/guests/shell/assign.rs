//! Variable assignments: scalars, array elements and whole arrays.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::ast::{AssignedValue, Assignment, Part, Word};
use super::expand::{Expander, MemoValue, Pause, text_of};
use super::frame::Shadowed;
use super::parameter::source_text;
use super::state::{State, Subscript, Variable};

#[derive(Clone, Debug, PartialEq)]
pub struct ExpandedAssignment {
    pub name: String,
    pub subscript: Option<Subscript>,
    pub value: Value,
    /// `+=`
    pub is_append: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Value {
    Text(String),
    /// Array elements with optional subscripts.
    List(Vec<(Option<Subscript>, String)>),
}

impl ExpandedAssignment {
    /// `name=text`
    #[must_use]
    pub fn text(name: &str, text: &str) -> Self {
        Self {
            name: name.to_owned(),
            subscript: None,
            value: Value::Text(text.to_owned()),
            is_append: false,
        }
    }
}

impl Expander<'_, '_> {
    /// With `applies` (no command follows), each assignment takes effect at once, so that later
    /// ones see it.
    pub(crate) fn expand_assignments(
        &mut self,
        assignments: &[Assignment],
        applies: bool,
    ) -> Result<Vec<ExpandedAssignment>, Pause> {
        let mut hidden = Shadowed::new();
        let changes = self.expand_in_order(assignments, applies, &mut hidden);
        for (name, variable) in hidden.into_iter().rev() {
            self.state.restore(&name, variable);
        }
        changes
    }

    /// Assignments before a command are seen by the later ones only; `hidden` gets what to put back.
    fn expand_in_order(
        &mut self,
        assignments: &[Assignment],
        applies: bool,
        hidden: &mut Shadowed,
    ) -> Result<Vec<ExpandedAssignment>, Pause> {
        let mut changes = Vec::new();
        for assignment in assignments {
            let flat = if applies { None } else { flattened(assignment) };
            let change = self.expand_assignment(flat.as_ref().unwrap_or(assignment), false)?;
            if applies {
                // Memoized, so that a resumed expansion does not assign twice.
                self.memoized(|this| {
                    let done = this.state.apply(&change);
                    if done {
                        Ok(MemoValue::Text(None))
                    } else {
                        Err(this.read_only_error(&change.name))
                    }
                })?;
            } else if let Value::Text(text) = &change.value
                && changes.len() + 1 < assignments.len()
            {
                hidden.push((change.name.clone(), self.state.variables.get(&change.name).cloned()));
                let variable =
                    Variable { value: Some(text.as_str().into()), ..Variable::default() };
                self.state.restore(&change.name, Some(variable));
            }
            changes.push(change);
        }
        Ok(changes)
    }

    /// The arrays in `declare a=(…)`, where `argv` is the declaration.
    pub(crate) fn expand_declared_lists(
        &mut self,
        lists: &[Assignment],
        argv: &[String],
    ) -> Result<Vec<ExpandedAssignment>, Pause> {
        let has_names = !lists.is_empty()
            && argv.iter().any(|word| word.starts_with('-') && word.contains('A'));
        lists.iter().map(|list| self.expand_assignment(list, has_names)).collect()
    }

    /// With `has_names` the array is about to become an associative one.
    fn expand_assignment(
        &mut self,
        assignment: &Assignment,
        has_names: bool,
    ) -> Result<ExpandedAssignment, Pause> {
        let name = assignment.name.to_string();
        let subscript = assignment
            .subscript
            .as_ref()
            .map(|subscript| self.subscript(&name, subscript))
            .transpose()?;
        if let Some(at) = &assignment.subscript {
            let complaint = match (&assignment.value, &subscript) {
                (AssignedValue::List(_), _) => Some("cannot assign list to array member"),
                (_, Some(Subscript::Index(index))) if *index < 0 || at.parts.is_empty() => {
                    Some("bad array subscript")
                }
                _ => None,
            };
            if let Some(complaint) = complaint {
                return Err(Pause::Fail(format!("{name}[{}]: {complaint}", source_text(at)), 1));
            }
        }

        let value = match &assignment.value {
            AssignedValue::Text(word) => {
                let mut text = self.text(word)?;
                if assignment.is_append {
                    // The old value is remembered, because a `$(…)` makes the expansion start
                    // again.
                    let before = self.memoized(|this| {
                        let old = match &subscript {
                            None => this.state.value(&name),
                            Some(subscript) => this.state.element(&name, subscript),
                        };
                        Ok(MemoValue::Text(old.map(|old| old.to_string())))
                    })?;
                    text = self.state.appended(&name, &text_of(before).unwrap_or_default(), &text);
                }
                Value::Text(text)
            }
            AssignedValue::List(words) => {
                let mut list = Vec::new();
                for (subscript, word) in words {
                    match subscript {
                        Some(key) if has_names => {
                            let key = Subscript::named(&self.text(key)?);
                            list.push((Some(key), self.text(word)?))
                        }
                        Some(subscript) => {
                            list.push((Some(self.subscript(&name, subscript)?), self.text(word)?))
                        }
                        None => list.extend(
                            self.arguments(std::slice::from_ref(word))?
                                .into_iter()
                                .map(|text| (None, text)),
                        ),
                    }
                }
                Value::List(list)
            }
        };

        Ok(ExpandedAssignment { name, subscript, value, is_append: assignment.is_append })
    }
}

/// The environment has no arrays, so `name=(a b) command` passes the text `(a b)`.
fn flattened(assignment: &Assignment) -> Option<Assignment> {
    let AssignedValue::List(elements) = &assignment.value else { return None };
    let text = |text: &str| Part::Quoted(text.to_owned());

    let mut parts = vec![text("(")];
    for (index, (subscript, word)) in elements.iter().enumerate() {
        if index > 0 {
            parts.push(text(" "));
        }
        if let Some(subscript) = subscript {
            parts.push(text("["));
            parts.extend_from_slice(&subscript.parts);
            parts.push(text("]="));
        }
        parts.extend_from_slice(&word.parts);
    }
    parts.push(text(")"));
    Some(Assignment { value: AssignedValue::Text(Word::new(parts)), ..assignment.clone() })
}

impl State {
    /// Gives an array that has just been declared its elements, even if it is read-only.
    pub(crate) fn initialize(&mut self, list: &ExpandedAssignment) {
        let is_readonly = std::mem::take(&mut self.variable_mut(&list.name).is_readonly);
        self.apply(list);
        self.variable_mut(&list.name).is_readonly = is_readonly;
    }

    /// Makes an assignment; `false` when the variable is read-only.
    pub fn apply(&mut self, change: &ExpandedAssignment) -> bool {
        let ExpandedAssignment { name, subscript, value, is_append } = change;
        if let (Value::Text(text), None) = (value, subscript) {
            return self.set(name, text);
        }

        let referent = self.referent(name);
        let name = referent.as_deref().unwrap_or(name);

        // A scalar that becomes an array is its element 0.
        let Some(variable) = self.writable(name) else { return false };
        let old = variable.value.take().map(|value| (Subscript::Index(0), value));
        let mut elements = BTreeMap::new();
        match variable.elements.take() {
            Some(held) => elements = Arc::unwrap_or_clone(held),
            None => elements.extend(old),
        }

        match (value, subscript) {
            (Value::Text(text), Some(subscript)) => {
                elements.insert(subscript.clone(), text.as_str().into());
            }
            (Value::Text(_), None) => {}
            // `(key value key value)`
            (Value::List(list), _)
                if variable.is_associative && matches!(list.first(), Some((None, _))) =>
            {
                if !is_append {
                    elements.clear();
                }
                for pair in list.chunks(2) {
                    let value = pair.get(1).map_or("", |(_, value)| value.as_str());
                    elements.insert(Subscript::Name(pair[0].1.as_str().into()), value.into());
                }
            }
            (Value::List(list), _) => {
                if !is_append {
                    elements.clear();
                }

                // Elements without a subscript follow the one before them.
                let mut next = match elements.last_key_value() {
                    Some((Subscript::Index(last), _)) => last.saturating_add(1),
                    _ => 0,
                };
                for (subscript, text) in list {
                    let subscript = subscript.clone().unwrap_or(Subscript::Index(next));
                    if let Subscript::Index(index) = subscript {
                        next = index.saturating_add(1);
                    }
                    elements.insert(subscript, text.as_str().into());
                }
            }
        }

        variable.elements = Some(Arc::new(elements));
        true
    }
}
