//! Scripts, arithmetic and patterns of the shell. The first byte chooses the dialect.
#![no_main]

use podlab_guest_common::pattern;
use podlab_guest_shell::{arithmetic, parse};
use podlab_machine::image::executable::Dialect;

/// `a` names itself, and `b` holds the smallest number.
struct Variables;

impl arithmetic::Variables for Variables {
    fn get(&self, name: &str) -> String {
        match name {
            "a" => "a".to_owned(),
            "b" => i64::MIN.to_string(),
            _ => String::new(),
        }
    }

    fn set(&mut self, _: &str, _: i64) {}
}

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let Some((choice, text)) = bytes.split_first() else { return };
    let Ok(text) = str::from_utf8(text) else { return };
    let dialect = [Dialect::Dash, Dialect::Bash, Dialect::Ash][usize::from(choice % 3)];

    drop(parse::parse(text, dialect));
    drop(arithmetic::evaluate(text, dialect, &mut Variables));
    std::hint::black_box(pattern::matches(text, "ab/é.c"));
});
