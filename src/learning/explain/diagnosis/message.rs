//! Findings as data: the id of a text and the values in it. The faces put them into a language.

use std::sync::Arc;

use podlab_cluster::ComponentName;
use podlab_engine::SimDuration;
use podlab_model::ObjectKey;

/// A list in a sentence shows this many items.
const ITEMS_SHOWN: usize = 5;

/// A sentence, before it is put into a language.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    /// Its id in [`TEXTS`](super::TEXTS), and its `reason` in JSON.
    pub id: &'static str,
    pub values: Vec<(&'static str, Value)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Value {
    Text(String),
    /// Texts can choose a plural by it.
    Number(i64),
}

/// A line of one of the user's files.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Place {
    pub file: String,
    /// From 1.
    pub line: usize,
}

impl std::fmt::Display for Place {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "{}:{}", self.file, self.line)
    }
}

impl Message {
    /// Whether it is a note that says where the root is written, or what else could be the root.
    #[must_use]
    pub fn is_about_root(&self) -> bool {
        ["origin-", "other-side"].iter().any(|prefix| self.id.starts_with(prefix))
    }

    /// The file and the line that it names, if it does.
    #[must_use]
    pub fn place(&self) -> Option<Place> {
        let value = |name| self.values.iter().find(|(own, _)| *own == name).map(|(_, value)| value);
        match (value("file")?, value("line")?) {
            (Value::Text(file), Value::Number(line)) => {
                Some(Place { file: file.clone(), line: usize::try_from(*line).ok()? })
            }
            _ => None,
        }
    }

    /// Whether both quote the same error. Unlike a name, that has a colon and a space in it.
    pub(super) fn quotes_the_same_as(&self, other: &Self) -> bool {
        let is_quotation = |value: &Value| matches!(value, Value::Text(it) if it.contains(": "));
        let mut quotations =
            self.values.iter().map(|(_, value)| value).filter(|it| is_quotation(it));
        quotations.any(|own| other.values.iter().any(|(_, value)| value == own))
    }
}

/// Declares an enum of sentences and its conversion to a [`Message`].
#[macro_export]
macro_rules! messages {
    (
        $(#[$doc:meta])*
        $visibility:vis enum $name:ident {
            $($(#[$variant_doc:meta])* $id:literal => $variant:ident { $($field:ident: $type:ty),* $(,)? }),* $(,)?
        }
    ) => {
        $(#[$doc])*
        $visibility enum $name {
            $($(#[$variant_doc])* $variant { $($field: $type),* }),*
        }

        impl From<$name> for $crate::diagnosis::Message {
            fn from(finding: $name) -> Self {
                match finding {
                    $($name::$variant { $($field),* } => Self {
                        id: $id,
                        values: Vec::from([$((stringify!($field), $field.into())),*]),
                    }),*
                }
            }
        }

        impl $crate::diagnosis::Sentences for $name {
            const ALL: &[(&str, &[&str])] = &[$(($id, &[$(stringify!($field)),*])),*];
        }
    };
}

/// An enum that [`messages!`](crate::messages) has declared.
pub trait Sentences {
    /// The id of each sentence with the names of its values, for the tests of its texts.
    const ALL: &[(&str, &[&str])];
}

/// Declares the findings of an examiner, and a test that every language has each text and uses
/// only the values that it is given.
macro_rules! findings {
    ($(#[$doc:meta])* $visibility:vis enum $name:ident { $($variants:tt)* }) => {
        $crate::messages! { $(#[$doc])* $visibility enum $name { $($variants)* } }

        #[cfg(test)]
        #[test]
        fn every_finding_has_its_text_in_every_language() {
            for (id, values) in <$name as $crate::diagnosis::Sentences>::ALL {
                $crate::diagnosis::lab::check_text(id, values);
            }
        }
    };
}

pub(super) use findings;

impl From<String> for Value {
    fn from(text: String) -> Self {
        Self::Text(text)
    }
}

impl From<&str> for Value {
    fn from(text: &str) -> Self {
        Self::Text(text.to_owned())
    }
}

impl From<Arc<str>> for Value {
    fn from(text: Arc<str>) -> Self {
        Self::Text(text.to_string())
    }
}

/// `pod/web`
impl From<ObjectKey> for Value {
    fn from(key: ObjectKey) -> Self {
        Self::Text(key.to_string())
    }
}

impl From<ComponentName> for Value {
    fn from(component: ComponentName) -> Self {
        component.as_str().into()
    }
}

/// `1m30s`; from a second on, without a fraction.
impl From<SimDuration> for Value {
    fn from(span: SimDuration) -> Self {
        let seconds = SimDuration::from_secs(span.as_secs());
        let millis = SimDuration::from_millis(span.as_millis());
        Self::Text(if span.as_secs() > 0 { seconds } else { millis }.to_string())
    }
}

/// `yes` or `no`, for a text to choose by.
impl From<bool> for Value {
    fn from(is_so: bool) -> Self {
        if is_so { "yes" } else { "no" }.into()
    }
}

/// `a, b, c`; a long list ends in `… (+7)`.
impl From<Vec<String>> for Value {
    fn from(items: Vec<String>) -> Self {
        let shown = items[..items.len().min(ITEMS_SHOWN)].join(", ");
        match items.len().saturating_sub(ITEMS_SHOWN) {
            0 => Self::Text(shown),
            more => Self::Text(format!("{shown} … (+{more})")),
        }
    }
}

macro_rules! number_values {
    ($($type:ty),*) => {$(
        impl From<$type> for Value {
            fn from(number: $type) -> Self {
                Self::Number(i64::try_from(i128::from(number)).unwrap_or(i64::MAX))
            }
        }
    )*};
}

number_values!(u16, u32, u64, i32, i64);

impl From<usize> for Value {
    fn from(number: usize) -> Self {
        Self::Number(i64::try_from(number).unwrap_or(i64::MAX))
    }
}
