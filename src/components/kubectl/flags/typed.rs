//! Flags as the fields of a struct, so that the compiler warns of one that is never read.

use std::marker::PhantomData;
use std::ops::Deref;

use podlab_engine::{SimDuration, go_parse};

use super::{FlagSpec, Flags, Name, ValueKind, parse_duration};

/// Declares a struct whose fields are flags, in the order in which `--help` lists them.
///
/// ```text
/// flags! {
///     pub(crate) struct DeleteFlags {
///         args: Args,                        the positional arguments
///         files: FileFlags,                  all flags of another such struct
///         all_namespaces: bool as 'A',       --all-namespaces, or -A
///         wait: Option<bool>,                a switch that is not simply off by default
///         cascade: Text => "background",     --cascade alone means --cascade=background
///         _chunk_size: Ignored<Option<i64>>, --chunk-size is accepted, but not modelled
///     }
/// }
/// ```
///
/// The generated code only writes the fields, and the struct can derive nothing: a field that the
/// verb does not read is dead code.
macro_rules! flags {
    (
        $(#[doc = $doc:literal])*
        $vis:vis struct $name:ident {
            $(
                $(#[doc = $field_doc:literal])*
                $field_vis:vis $field:ident: $type:ty $(as $letter:literal)? $(=> $implied:literal)?
            ),* $(,)?
        }
    ) => {
        $(#[doc = $doc])*
        $vis struct $name {
            $($(#[doc = $field_doc])* $field_vis $field: $type,)*
        }

        impl $crate::flags::FlagSet for $name {
            fn declare_all(specs: &mut Vec<$crate::flags::FlagSpec>) {
                $(
                    let spec = $crate::flags::FlagSpec::new(
                        stringify!($field),
                        $crate::flags::flags!(@option $($letter)?),
                        $crate::flags::flags!(@option $($implied)?),
                    );
                    <$type as $crate::flags::Field>::declare(spec, specs);
                )*
            }

            fn from_parsed(parsed: &$crate::flags::Flags) -> Self {
                use $crate::flags::{Field, Name};
                Self { $($field: Field::read(Name::new(stringify!($field)), parsed),)* }
            }
        }
    };
    (@option) => { None };
    (@option $value:literal) => { Some($value) };
}

pub(crate) use flags;

/// The flags of a verb, or a group that several verbs share. [`flags!`] implements it.
pub(crate) trait FlagSet: Sized {
    fn declare_all(specs: &mut Vec<FlagSpec>);

    /// A flag that the line does not have, or that its command does not know, is unset.
    fn from_parsed(parsed: &Flags) -> Self;

    fn specs() -> Vec<FlagSpec> {
        let mut specs = Vec::new();
        Self::declare_all(&mut specs);
        specs
    }
}

/// A type that a field in [`flags!`] may have.
pub(crate) trait Field {
    fn declare(spec: FlagSpec, specs: &mut Vec<FlagSpec>);

    /// The parser has checked that the values are of the declared kind.
    fn read(name: Name, parsed: &Flags) -> Self;
}

/// A group adds its own flags; the name of the field that holds it is no flag.
impl<T: FlagSet> Field for T {
    fn declare(_: FlagSpec, specs: &mut Vec<FlagSpec>) {
        Self::declare_all(specs);
    }

    fn read(_: Name, parsed: &Flags) -> Self {
        Self::from_parsed(parsed)
    }
}

impl Field for bool {
    fn declare(spec: FlagSpec, specs: &mut Vec<FlagSpec>) {
        specs.push(spec.of_kind(ValueKind::Switch));
    }

    fn read(name: Name, parsed: &Flags) -> Self {
        parsed.last(name).is_some_and(|text| go_parse::boolean(text) == Ok(true))
    }
}

impl Field for Option<bool> {
    fn declare(spec: FlagSpec, specs: &mut Vec<FlagSpec>) {
        specs.push(spec.of_kind(ValueKind::Switch));
    }

    fn read(name: Name, parsed: &Flags) -> Self {
        go_parse::boolean(parsed.last(name)?).ok()
    }
}

impl Field for Option<i64> {
    fn declare(spec: FlagSpec, specs: &mut Vec<FlagSpec>) {
        specs.push(spec.of_kind(ValueKind::Integer));
    }

    fn read(name: Name, parsed: &Flags) -> Self {
        parsed.last(name)?.parse().ok()
    }
}

/// A negative duration is zero.
impl Field for Option<SimDuration> {
    fn declare(spec: FlagSpec, specs: &mut Vec<FlagSpec>) {
        specs.push(spec.of_kind(ValueKind::Duration));
    }

    fn read(name: Name, parsed: &Flags) -> Self {
        parse_duration(parsed.last(name)?)
    }
}

/// A duration for a flag that gives negative values a meaning of their own.
#[derive(Clone, Copy)]
pub(crate) enum SignedDuration {
    Negative,
    NonNegative(SimDuration),
}

impl Field for Option<SignedDuration> {
    fn declare(spec: FlagSpec, specs: &mut Vec<FlagSpec>) {
        specs.push(spec.of_kind(ValueKind::Duration));
    }

    fn read(name: Name, parsed: &Flags) -> Self {
        match parsed.last(name)? {
            text if text.starts_with('-') => Some(SignedDuration::Negative),
            text => parse_duration(text).map(SignedDuration::NonNegative),
        }
    }
}

/// The last value of a flag that takes a string.
#[derive(Default)]
pub(crate) struct Text(Option<String>);

impl Text {
    pub(crate) fn get(&self) -> Option<&str> {
        self.0.as_deref()
    }

    pub(crate) fn is_given(&self) -> bool {
        self.0.is_some()
    }

    pub(crate) fn or_empty(&self) -> &str {
        self.get().unwrap_or("")
    }

    /// For the many flags of which kubectl takes an empty value as none.
    pub(crate) fn non_empty(&self) -> Option<&str> {
        self.get().filter(|text| !text.is_empty())
    }
}

impl Field for Text {
    fn declare(spec: FlagSpec, specs: &mut Vec<FlagSpec>) {
        specs.push(spec);
    }

    fn read(name: Name, parsed: &Flags) -> Self {
        Self(parsed.last(name).map(str::to_owned))
    }
}

/// All values of a flag that can be repeated.
#[derive(Clone)]
pub(crate) struct List(Vec<String>);

impl List {
    pub(crate) fn is_given(&self) -> bool {
        !self.0.is_empty()
    }

    /// The values as they were given, like pflag's `StringArray`.
    pub(crate) fn all(&self) -> &[String] {
        &self.0
    }

    /// The values split at commas, like pflag's `StringSlice`.
    pub(crate) fn split(&self) -> Vec<&str> {
        self.0.iter().flat_map(|value| value.split(',')).filter(|part| !part.is_empty()).collect()
    }
}

impl Field for List {
    fn declare(spec: FlagSpec, specs: &mut Vec<FlagSpec>) {
        specs.push(spec.of_kind(ValueKind::List));
    }

    fn read(name: Name, parsed: &Flags) -> Self {
        Self(parsed.values(name).to_vec())
    }
}

/// A flag of the real kubectl that podlab parses as a `T` and does not act on. Whoever gives it is
/// warned, and the help lists it as not modelled. The name of its field begins with `_`, since
/// nothing reads it.
pub(crate) struct Ignored<T>(PhantomData<T>);

impl<T: Field> Field for Ignored<T> {
    fn declare(spec: FlagSpec, specs: &mut Vec<FlagSpec>) {
        T::declare(FlagSpec { is_ignored: true, ..spec }, specs);
    }

    fn read(_: Name, _: &Flags) -> Self {
        Self(PhantomData)
    }
}

/// The positional arguments; alone, the flags of a verb that has none.
pub(crate) struct Args {
    words: Vec<String>,
    /// The number of arguments before `--`, if there is one.
    pub(crate) dash: Option<usize>,
}

impl Args {
    /// The arguments before `--`, and those after it.
    pub(crate) fn split_at_dash(&self) -> (&[String], &[String]) {
        self.words.split_at(self.dash.unwrap_or(self.words.len()))
    }
}

impl Deref for Args {
    type Target = [String];

    fn deref(&self) -> &[String] {
        &self.words
    }
}

impl FlagSet for Args {
    fn declare_all(_: &mut Vec<FlagSpec>) {}

    fn from_parsed(parsed: &Flags) -> Self {
        Self { words: parsed.args.clone(), dash: parsed.dash }
    }
}
