//! `-o go-template`, on a small object.
#![no_main]

use std::sync::LazyLock;

use podlab_kubectl::go_template::GoTemplate;
use serde_json::Value;

static OBJECT: LazyLock<Value> =
    LazyLock::new(|| include_str!("object.json").parse().expect("the file is JSON"));

libfuzzer_sys::fuzz_target!(|text: &str| {
    let allows_missing_keys = text.len().is_multiple_of(2);
    if let Ok(template) = GoTemplate::parse(text, allows_missing_keys) {
        template.output(&OBJECT);
    }
});
