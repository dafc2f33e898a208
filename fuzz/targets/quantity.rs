//! Quantities such as `1.5Gi`, and arithmetic with them.
#![no_main]

use std::hint::black_box;

use podlab_model::Quantity;

libfuzzer_sys::fuzz_target!(|text: &str| {
    drop(Quantity::canonical(text));

    let Ok(quantity) = Quantity::parse(text) else { return };
    for derived in
        [quantity, -quantity, quantity + quantity, -quantity - quantity, quantity.times(i64::MAX)]
    {
        black_box((derived.value(), derived.milli_value(), derived.to_string()));
    }
});
