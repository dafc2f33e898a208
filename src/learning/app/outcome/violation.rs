//! Says which condition of a plain check does not hold, with the expected and the actual value.

use podlab_scenario::goal::Reading;
use podlab_scenario::goal::check::Violation;

use crate::locale::Locale;
use crate::text::cut;

/// A field may hold a whole file.
const VALUE_COLUMNS_MAX: usize = 80;

/// `deployment/web: ready is 1, expected 2.`
#[must_use]
pub(crate) fn sentence(locale: &Locale, violation: &Violation) -> String {
    let Violation { object, field, expected, found } = violation;
    let with_value = if field.is_some() { "check-field-differs" } else { "check-status-differs" };
    let (id, found) = match found {
        Reading::Number(number) => (with_value, number.to_string()),
        Reading::Text(text) => (with_value, shown(text)),
        Reading::Unset if field.as_deref() == Some("exitCode") => ("check-no-exit", String::new()),
        Reading::Unset => ("check-field-unset", String::new()),
        Reading::NoObject => ("check-no-object", String::new()),
        Reading::Ambiguous => ("check-ambiguous", String::new()),
    };

    let field = field.as_deref().unwrap_or_default();
    let expected = shown(expected);
    locale.sentence(
        id,
        &[("object", object), ("field", field), ("expected", &expected), ("found", &found)],
    )
}

/// Adds quotes where the ends of a text would otherwise be unclear.
fn shown(text: &str) -> String {
    let is_clear = !text.is_empty() && text == text.trim() && !text.contains(char::is_control);
    let whole = if is_clear { text.to_owned() } else { format!("{text:?}") };
    cut(&whole, VALUE_COLUMNS_MAX, "...")
}
