//! HTTP/1 over a forwarded port, and between containers.
#![no_main]

#[path = "../../src/faces/wire/http1.rs"]
pub mod http1;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    if let http1::Parsed::Request { length, .. } = http1::parse(bytes) {
        assert!(
            (1..=bytes.len()).contains(&length),
            "the caller removes `length` bytes from its buffer"
        );
    }

    podlab_machine::fuzzing::http(bytes);
});
