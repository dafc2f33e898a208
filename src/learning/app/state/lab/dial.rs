//! The number in a protection that a learner can change, such as the seconds of a preStop sleep.

use podlab_scenario::failure::{Change, Plan, Protection};
use serde_json::Value;

/// The arrows go through these.
const STEPS: [u32; 17] = [0, 1, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 45, 60, 120, 300, 600];
/// As many as a scenario may have.
const MASTERS: std::ops::RangeInclusive<u32> = 1..=5;
/// Another number in these fields would break the protection, and not make it weaker or stronger.
const FIXED: [&str; 4] = ["port", "targetPort", "containerPort", "labelSelector"];

/// A protection, with its first number as the learner has set it.
#[derive(Clone)]
pub struct Dial {
    /// Its place in the chart.
    pub index: usize,
    pub protection: Protection,
    /// Whether the learner has changed the value with which its bar was measured.
    pub is_turned: bool,
}

/// The name of a number's field, and its value.
pub struct Reading {
    pub name: String,
    pub value: u32,
}

impl Dial {
    pub(crate) fn new(index: usize, protection: &Protection, plan: &Plan) -> Self {
        let mut protection = protection.clone();
        for change in &mut protection.run {
            if let Change::Edit(edit) = change {
                let fields = edit.fields_mut();
                *fields = plan.fill_value(fields);
            }
        }
        Self { index, protection, is_turned: false }
    }

    /// `None` if the protection has no number.
    #[must_use]
    pub fn reading(&self) -> Option<Reading> {
        if let Some(value) = self.protection.masters {
            return Some(Reading { name: "controlPlanes".to_owned(), value });
        }
        let mut protection = self.protection.clone();
        let (name, field) = first_number(&mut protection)?;
        Some(Reading { name: name.to_owned(), value: number_in(field)? })
    }

    /// Returns whether it takes this value.
    pub(crate) fn set(&mut self, value: u32) -> bool {
        if let Some(masters) = &mut self.protection.masters {
            *masters = if MASTERS.contains(&value) { value } else { *masters };
            return *masters == value;
        }

        let Some((_, field)) = first_number(&mut self.protection) else { return false };
        *field = match field.as_str() {
            Some(text) => {
                format!("{value}{}", text.trim_start_matches(|it: char| it.is_ascii_digit())).into()
            }
            None => value.into(),
        };
        true
    }

    pub(crate) fn turn(&mut self, is_up: bool) {
        let Some(Reading { value, .. }) = self.reading() else { return };
        let next = match is_up {
            true => STEPS.into_iter().find(|step| *step > value),
            false => STEPS.into_iter().rfind(|step| *step < value),
        };
        next.into_iter().for_each(|next| self.is_turned |= self.set(next));
    }
}

fn first_number(protection: &mut Protection) -> Option<(&str, &mut Value)> {
    protection.run.iter_mut().find_map(|change| match change {
        Change::Edit(edit) => first_in("", edit.fields_mut()),
        Change::Command(_) => None,
    })
}

fn first_in<'v>(name: &'v str, value: &'v mut Value) -> Option<(&'v str, &'v mut Value)> {
    match value {
        _ if FIXED.contains(&name) => None,
        Value::Object(fields) => fields.iter_mut().find_map(|(name, it)| first_in(name, it)),
        Value::Array(items) => items.iter_mut().find_map(|it| first_in(name, it)),
        _ => number_in(value).map(|_| (name, value)),
    }
}

/// Of a number, or of a quantity such as `128Mi`.
fn number_in(value: &Value) -> Option<u32> {
    match value {
        Value::String(text) => {
            text.trim_end_matches(|it: char| it.is_ascii_alphabetic()).parse().ok()
        }
        _ => value.as_u64()?.try_into().ok(),
    }
}
