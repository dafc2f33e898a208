//! The table `assets/api/unread-fields.txt`, whose head describes its format.

use std::net::IpAddr;
use std::sync::LazyLock;

use podlab_engine::SortedMap;

use serde_json::Value;

const TEXT: &str = include_str!("../../../../../../assets/api/unread-fields.txt");

pub(super) static ROWS: LazyLock<Vec<Row>> = LazyLock::new(|| {
    let mut rows = Vec::new();
    let mut is_silent = false;
    for line in TEXT.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        match line {
            "[warning]" => is_silent = false,
            "[silent]" => is_silent = true,
            _ => rows.push(Row::parse(line, is_silent)),
        }
    }
    rows
});

#[derive(Debug)]
pub(super) struct Row {
    pub(super) types: Vec<&'static str>,
    /// Empty in a row for whole objects.
    pub(super) fields: Vec<&'static str>,
    pub(super) condition: Condition,
    /// What does not happen, or why a silent row needs no warning.
    pub(super) text: &'static str,
    pub(super) is_silent: bool,
}

/// The values that a row is about.
#[derive(Debug)]
pub(super) enum Condition {
    Set,
    Is(&'static str),
    Not(Vec<&'static str>),
    Without(&'static str),
    Named,
}

impl Row {
    fn parse(line: &'static str, is_silent: bool) -> Self {
        let (head, text) = line.split_once("  ").expect("every row has a text");
        let words: Vec<&str> = head.split(' ').collect();
        let condition = match words[1..] {
            [] => Condition::Set,
            ["is", value] => Condition::Is(value),
            ["not", values] => Condition::Not(values.split('|').collect()),
            ["without", value] => Condition::Without(value),
            ["named"] => Condition::Named,
            _ => unreachable!("unknown condition in {line:?}"),
        };

        let (types, fields) = words[0].split_once('.').unwrap_or((words[0], ""));
        let types = types.split('|').collect();
        let fields = fields.split_terminator('|').collect();
        Self { types, fields, condition, text, is_silent }
    }

    pub(super) fn of_kind(kind: &str) -> Option<&'static Self> {
        ROWS.iter().find(|row| row.fields.is_empty() && row.types.contains(&kind))
    }

    pub(super) fn of_field(type_name: &str, field: &str) -> Option<&'static Self> {
        static BY_TYPE: LazyLock<SortedMap<&str, Vec<&Row>>> = LazyLock::new(|| {
            let mut by_type = SortedMap::<_, Vec<_>>::new();
            for row in ROWS.iter() {
                for name in &row.types {
                    by_type.entry(*name).or_default().push(row);
                }
            }
            by_type
        });
        BY_TYPE.get(type_name)?.iter().copied().find(|row| row.fields.contains(&field))
    }
}

impl Condition {
    pub(super) fn holds_for(&self, value: &Value) -> bool {
        match (self, value) {
            (Self::Set, _) => is_set(value),
            (Self::Is(wanted), Value::Bool(given)) => given.to_string() == *wanted,
            (Self::Is(wanted), _) => value == wanted,
            (Self::Not(_), Value::Array(items)) => items.iter().any(|item| self.holds_for(item)),
            (Self::Not(known), Value::Object(map)) => {
                map.keys().any(|key| !known.contains(&key.as_str()))
            }
            (Self::Not(known), _) => is_set(value) && known.iter().all(|one| value != one),
            (Self::Named, _) => value.as_str().is_some_and(|host| {
                !["", "localhost"].contains(&host) && host.parse::<IpAddr>().is_err()
            }),
            (Self::Without(wanted), _) => {
                value.as_array().is_some_and(|items| items.iter().all(|item| item != wanted))
            }
        }
    }
}

/// Whether it is more than a zero value. Charts write `seLinuxOptions: {}`, and mean nothing by it.
fn is_set(value: &Value) -> bool {
    match value {
        Value::Null => false,
        Value::Bool(is_on) => *is_on,
        Value::Number(number) => number.as_i64() != Some(0),
        Value::String(text) => !text.is_empty(),
        Value::Array(items) => !items.is_empty(),
        Value::Object(map) => map.values().any(is_set),
    }
}
