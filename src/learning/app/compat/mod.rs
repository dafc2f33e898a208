//! Released types that the app has outgrown, with their conversions. They never change, and a new
//! action or screen needs no line here.

/// Writes the two functions that convert the variants which a released enum shares with the living
/// one. They return `None` for any other variant.
macro_rules! shared_variants {
    ($enum:ident, $to_living:ident, $to_released:ident: $($variant:ident $(($value:ident))?)*) => {
        fn $to_living(released: &$enum) -> Option<living::$enum> {
            $(if let $enum::$variant $(($value))? = released {
                return Some(living::$enum::$variant $((Clone::clone($value)))?);
            })*
            None
        }

        fn $to_released(living: &living::$enum) -> Option<$enum> {
            $(if let living::$enum::$variant $(($value))? = living {
                return Some($enum::$variant $((Clone::clone($value)))?);
            })*
            None
        }
    };
}

pub mod action;
pub mod cause_sentence;
pub mod console;
pub mod keymap;
pub mod screen_name;
pub mod text_view;
