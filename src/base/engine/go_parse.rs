//! Go's parsers for the values of flags, with their error messages.

const SECOND: i64 = 1_000_000_000;

/// Source: `strconv.ParseBool`.
///
/// # Errors
/// Go's message.
pub fn boolean(text: &str) -> Result<bool, String> {
    match text {
        "1" | "t" | "T" | "true" | "TRUE" | "True" => Ok(true),
        "0" | "f" | "F" | "false" | "FALSE" | "False" => Ok(false),
        _ => Err(format!("strconv.ParseBool: parsing {text:?}: invalid syntax")),
    }
}

/// `1h30m` in nanoseconds. Source: `time.ParseDuration`.
///
/// # Errors
/// Go's message.
pub fn duration(text: &str) -> Result<i64, String> {
    let mut rest = text.trim_prefix(['+', '-']);
    if rest == "0" {
        return Ok(0);
    }

    let mut total = 0_i64;
    loop {
        let after = rest.trim_start_matches(is_in_number);
        let number = &rest[..rest.len() - after.len()];
        let number: f64 = number.parse().map_err(|_| invalid_duration(text))?;
        rest = after.trim_start_matches(|letter| !is_in_number(letter));

        let unit = match &after[..after.len() - rest.len()] {
            "ns" => 1,
            "us" | "µs" => 1_000,
            "ms" => 1_000_000,
            "s" => SECOND,
            "m" => 60 * SECOND,
            "h" => 3600 * SECOND,
            "" => return Err(format!("time: missing unit in duration {text:?}")),
            other => return Err(format!("time: unknown unit {other:?} in duration {text:?}")),
        };

        let part = (number * unit as f64).round() as i64;
        total = total
            .checked_add(part)
            .filter(|total| *total < i64::MAX)
            .ok_or_else(|| invalid_duration(text))?;
        if rest.is_empty() {
            return Ok(if text.starts_with('-') { -total } else { total });
        }
    }
}

/// Go's message for a text that [`SimDuration::parse`](crate::SimDuration::parse) refuses.
#[must_use]
pub fn duration_error(text: &str) -> String {
    duration(text).err().unwrap_or_else(|| invalid_duration(text))
}

fn invalid_duration(text: &str) -> String {
    format!("time: invalid duration {text:?}")
}

fn is_in_number(letter: char) -> bool {
    letter == '.' || letter.is_ascii_digit()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wrong_duration_gets_the_message_for_its_mistake() {
        assert_eq!(duration("-1m0.5s"), Ok(-60_500_000_000));
        assert_eq!(duration_error("30"), r#"time: missing unit in duration "30""#);
        assert_eq!(duration_error("7d"), r#"time: unknown unit "d" in duration "7d""#);
        assert_eq!(duration_error("soon"), r#"time: invalid duration "soon""#);
        assert_eq!(duration_error("9999999h"), r#"time: invalid duration "9999999h""#);
    }
}
