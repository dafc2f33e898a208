//! Tests of arithmetic evaluation.

use podlab_engine::SortedMap;

use super::*;

impl Variables for SortedMap<String, String> {
    fn get(&self, name: &str) -> String {
        SortedMap::get(self, name).cloned().unwrap_or_default()
    }

    fn set(&mut self, name: &str, value: i64) {
        self.insert(name.to_owned(), value.to_string());
    }
}

#[test]
fn expressions_have_the_values_they_have_in_bash() {
    let mut variables = SortedMap::from([("n".to_owned(), "4".to_owned())]);
    for (text, value) in [
        ("3*4+2", 14),
        ("7/2 - 1", 2),
        ("1<2&&3", 1),
        ("n+1", 5),
        ("n++ + n", 9),
        ("m = n > 4 ? 10 : 20", 10),
        ("m += 5", 15),
        ("-(2-5) % 2", 1),
        ("0x10 + 010", 24),
        ("0 && 1/0", 0),
        ("1 << 4 | 1", 17),
        ("n == 5 && m != 3", 1),
    ] {
        assert_eq!(evaluate(text, Dialect::Bash, &mut variables), Ok(value), "{text}");
    }
    assert!(evaluate("1/0", Dialect::Bash, &mut variables).is_err());
    assert!(evaluate("1 +", Dialect::Dash, &mut variables).is_err());
}
