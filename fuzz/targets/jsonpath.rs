//! `-o jsonpath` and `-o custom-columns`, on a small object.
#![no_main]

use std::sync::LazyLock;

use podlab_model::jsonpath::Template;
use podlab_model::jsonpath::custom_columns::CustomColumns;
use serde_json::Value;

static OBJECT: LazyLock<Value> =
    LazyLock::new(|| include_str!("object.json").parse().expect("the file is JSON"));

libfuzzer_sys::fuzz_target!(|text: &str| {
    if let Ok(template) = Template::parse(text) {
        drop(template.print(&OBJECT));
    }

    if let Ok(columns) = CustomColumns::parse(text) {
        drop(columns.cells(&OBJECT));
    }
});
