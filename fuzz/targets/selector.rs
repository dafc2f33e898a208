//! Selectors of labels and of fields.
#![no_main]

use podlab_model::{FieldSelector, Selector};

libfuzzer_sys::fuzz_target!(|text: &str| {
    if let Ok(selector) = Selector::parse(text) {
        let labels =
            [("app".to_owned(), "web".to_owned()), ("a".to_owned(), "1".to_owned())].into();
        let printed = Selector::parse(&selector.to_string()).expect("what is printed can be read");
        assert_eq!(printed.matches(&labels), selector.matches(&labels));
    }

    if let Ok(selector) = FieldSelector::parse(text) {
        drop(selector.check(&["metadata.name"]));
        selector.matches(|_| Some("web".into()));
    }
});
