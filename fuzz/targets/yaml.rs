//! The bytes of a file to text, to YAML documents, to objects, and back to YAML.
#![no_main]

use podlab_model::{text, yaml};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let Ok(text) = text::decode(bytes) else { return };
    drop(yaml::highlight(&text));

    let Ok(documents) = yaml::read("input", &text) else { return };
    for document in documents {
        drop(yaml::write(&document.value));
        drop(podlab_model::decode(document.value, &mut Vec::new()));
    }
});
