//! Files of attempts, read but not replayed.
#![no_main]

use podlab_session::attempt::{Attempt, Summary, complete_lines};

libfuzzer_sys::fuzz_target!(|text: &str| {
    let text = complete_lines(text);
    std::hint::black_box(Summary::of(text));

    let Ok(mut attempt) = Attempt::parse("input", text) else { return };
    attempt.pause_at(attempt.duration());
    drop(attempt.into_anonymous_text());
});
