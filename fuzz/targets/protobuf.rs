//! Bodies that clients send to the API server as protobuf.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    drop(podlab_apiserver::endpoints::protobuf::decode(bytes));
});
