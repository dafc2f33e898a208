//! Flags as the fields of a struct, so that the compiler warns of one that is never read.

use std::marker::PhantomData;
use std::ops::Deref;

use podlab_engine::{SimDuration, go_parse};

use crate::parsed::split_at_commas;
use crate::{FlagSpec, GivenFlag, Line, Name, ValueKind};

/// Declares a struct whose fields are flags, in the order in which `--help` lists them.
///
/// ```text
/// flags! {
///     struct DeleteFlags {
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
/// The generated code only writes the fields, so one that the command does not read is dead code.
/// Derive nothing but `Clone`, `Debug` and `Default`, which do not count as reading.
#[macro_export]
macro_rules! flags {
    (
        $(#[$attribute:meta])*
        $vis:vis struct $name:ident {
            $(
                $(#[doc = $field_doc:literal])*
                $field_vis:vis $field:ident: $type:ty $(as $letter:literal)? $(=> $implied:literal)?
            ),* $(,)?
        }
    ) => {
        $(#[$attribute])*
        $vis struct $name {
            $($(#[doc = $field_doc])* $field_vis $field: $type,)*
        }

        impl $crate::FlagSet for $name {
            fn declare_all(specs: &mut Vec<$crate::FlagSpec>) {
                $(
                    let spec = $crate::FlagSpec::new(
                        stringify!($field),
                        $crate::flags!(@option $($letter)?),
                        $crate::flags!(@option $($implied)?),
                    );
                    <$type as $crate::Field>::declare(spec, specs);
                )*
            }

            fn from_parsed(parsed: &dyn $crate::Line) -> Self {
                use $crate::{Field, Name};
                Self { $($field: Field::read(Name::new(stringify!($field)), parsed),)* }
            }
        }
    };
    (@option) => { None };
    (@option $value:literal) => { Some($value) };
}

/// The flags of a command, or a group that several commands share. [`flags!`] implements it.
pub trait FlagSet: Sized {
    fn declare_all(specs: &mut Vec<FlagSpec>);

    /// A flag that the line does not have, or that its command does not know, is unset.
    fn from_parsed(parsed: &dyn Line) -> Self;

    fn specs() -> Vec<FlagSpec> {
        let mut specs = Vec::new();
        Self::declare_all(&mut specs);
        specs
    }
}

/// A type that a field in [`flags!`] may have.
pub trait Field {
    fn declare(spec: FlagSpec, specs: &mut Vec<FlagSpec>);

    /// The parser has checked that the values are of the declared kind.
    fn read(name: Name, parsed: &dyn Line) -> Self;
}

fn find(name: Name, parsed: &dyn Line) -> Option<&GivenFlag> {
    parsed.given().iter().find(|given| given.name == name)
}

fn last(name: Name, parsed: &dyn Line) -> Option<&str> {
    find(name, parsed).map(|given| given.value.as_str())
}

/// A group adds its own flags; the name of the field that holds it is no flag.
impl<T: FlagSet> Field for T {
    fn declare(_: FlagSpec, specs: &mut Vec<FlagSpec>) {
        Self::declare_all(specs);
    }

    fn read(_: Name, parsed: &dyn Line) -> Self {
        Self::from_parsed(parsed)
    }
}

impl Field for bool {
    fn declare(spec: FlagSpec, specs: &mut Vec<FlagSpec>) {
        specs.push(spec.of_kind(ValueKind::Switch));
    }

    fn read(name: Name, parsed: &dyn Line) -> Self {
        last(name, parsed) == Some("true")
    }
}

impl Field for Option<bool> {
    fn declare(spec: FlagSpec, specs: &mut Vec<FlagSpec>) {
        specs.push(spec.of_kind(ValueKind::Switch));
    }

    fn read(name: Name, parsed: &dyn Line) -> Self {
        last(name, parsed).map(|value| value == "true")
    }
}

impl Field for Option<i64> {
    fn declare(spec: FlagSpec, specs: &mut Vec<FlagSpec>) {
        specs.push(spec.of_kind(ValueKind::Integer));
    }

    fn read(name: Name, parsed: &dyn Line) -> Self {
        last(name, parsed)?.parse().ok()
    }
}

impl Field for Option<u64> {
    fn declare(spec: FlagSpec, specs: &mut Vec<FlagSpec>) {
        specs.push(spec.of_kind(ValueKind::Unsigned));
    }

    fn read(name: Name, parsed: &dyn Line) -> Self {
        last(name, parsed)?.parse().ok()
    }
}

/// A negative duration is zero.
impl Field for Option<SimDuration> {
    fn declare(spec: FlagSpec, specs: &mut Vec<FlagSpec>) {
        specs.push(spec.of_kind(ValueKind::Duration));
    }

    fn read(name: Name, parsed: &dyn Line) -> Self {
        Option::read(name, parsed).map(|duration| match duration {
            SignedDuration::Negative => SimDuration::ZERO,
            SignedDuration::NonNegative(duration) => duration,
        })
    }
}

/// A duration for a flag that gives negative values a meaning of their own.
#[derive(Clone, Copy)]
pub enum SignedDuration {
    Negative,
    NonNegative(SimDuration),
}

impl Field for Option<SignedDuration> {
    fn declare(spec: FlagSpec, specs: &mut Vec<FlagSpec>) {
        specs.push(spec.of_kind(ValueKind::Duration));
    }

    fn read(name: Name, parsed: &dyn Line) -> Self {
        Some(match u64::try_from(go_parse::duration(last(name, parsed)?).ok()?) {
            Ok(nanos) => SignedDuration::NonNegative(SimDuration::from_micros(nanos / 1000)),
            Err(_) => SignedDuration::Negative,
        })
    }
}

/// The last value of a flag that takes a string.
#[derive(Clone, Debug, Default)]
pub struct Text(Option<String>);

impl Text {
    pub fn get(&self) -> Option<&str> {
        self.0.as_deref()
    }

    pub fn is_given(&self) -> bool {
        self.0.is_some()
    }

    pub fn or_empty(&self) -> &str {
        self.get().unwrap_or("")
    }

    /// For the many flags of which a program takes an empty value as none.
    pub fn non_empty(&self) -> Option<&str> {
        self.get().filter(|text| !text.is_empty())
    }
}

impl Field for Text {
    fn declare(spec: FlagSpec, specs: &mut Vec<FlagSpec>) {
        specs.push(spec);
    }

    fn read(name: Name, parsed: &dyn Line) -> Self {
        Self(last(name, parsed).map(str::to_owned))
    }
}

/// All values of a flag that can be repeated.
#[derive(Clone, Debug, Default)]
pub struct List(Vec<String>);

impl List {
    pub fn is_given(&self) -> bool {
        !self.0.is_empty()
    }

    /// The values as they were given, like pflag's `StringArray`.
    pub fn all(&self) -> &[String] {
        &self.0
    }

    /// The values split at commas, like pflag's `StringSlice`.
    pub fn split(&self) -> Vec<&str> {
        split_at_commas(&self.0)
    }
}

impl Field for List {
    fn declare(spec: FlagSpec, specs: &mut Vec<FlagSpec>) {
        specs.push(spec.of_kind(ValueKind::List));
    }

    fn read(name: Name, parsed: &dyn Line) -> Self {
        Self(find(name, parsed).map_or_else(Vec::new, |given| given.values.clone()))
    }
}

/// A flag of the real program that podlab parses as a `T` and does not act on, which the command
/// should warn of. The name of its field begins with `_`, since nothing reads it.
pub struct Ignored<T>(PhantomData<T>);

impl<T: Field> Field for Ignored<T> {
    fn declare(spec: FlagSpec, specs: &mut Vec<FlagSpec>) {
        T::declare(FlagSpec { is_ignored: true, ..spec }, specs);
    }

    fn read(_: Name, _: &dyn Line) -> Self {
        Self(PhantomData)
    }
}

/// The positional arguments; alone, the flags of a command that has none.
#[derive(Clone, Debug, Default)]
pub struct Args {
    words: Vec<String>,
    /// The number of arguments before `--`, if there is one.
    pub dash: Option<usize>,
}

impl Args {
    /// The arguments before `--`, and those after it.
    pub fn split_at_dash(&self) -> (&[String], &[String]) {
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

    fn from_parsed(parsed: &dyn Line) -> Self {
        let (words, dash) = parsed.args();
        Self { words: words.to_vec(), dash }
    }
}
