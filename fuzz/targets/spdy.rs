//! The frames of port-forward, arriving in two pieces.
#![no_main]

#[path = "../../src/faces/wire/spdy.rs"]
pub mod spdy;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let mut reader = spdy::Reader::default();
    let (first, second) = bytes.split_at(bytes.len() / 2);

    for piece in [first, second] {
        reader.feed(piece);
        loop {
            match reader.next_frame() {
                Ok(Some(_)) => {}
                Ok(None) => break,
                Err(_) => return,
            }
        }
    }
});
