//! SQL values: parsing, formatting and comparison.

use std::cmp::Ordering;
use std::sync::Arc;

use podlab_engine::Sort;

use super::decimal::Decimal;
use super::error::SqlError;
use super::functions::check_length;
use super::interval::Interval;
use super::time;
use super::types::SqlType;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Value {
    Null,
    Boolean(bool),
    Integer(i64),
    Decimal(Decimal),
    Float(f64),
    Text(Arc<str>),
    /// Days since 1970.
    Date(i64),
    /// Microseconds since 1970.
    Timestamp(i64),
    Interval(Interval),
}

impl SqlType {
    /// Reads a value of this type from its text, as the type's input function does.
    pub(crate) fn parse_value(self, text: &str) -> Result<Value, SqlError> {
        let invalid = || {
            let name = if let Self::Numeric(_) = self { "numeric".to_owned() } else { self.name() };
            SqlError::new(format!("invalid input syntax for type {name}: \"{text}\""))
        };
        let trimmed = text.trim();

        Ok(match self {
            Self::Boolean => match trimmed.to_lowercase().as_str() {
                "t" | "true" | "yes" | "on" | "1" | "y" => Value::Boolean(true),
                "f" | "false" | "no" | "off" | "0" | "n" => Value::Boolean(false),
                _ => return Err(invalid()),
            },
            Self::Small | Self::Integer | Self::Big => match trimmed.parse::<i128>() {
                Ok(number) => self
                    .checked_integer(i64::try_from(number).ok())
                    .map_err(|_| integer_range_error(self, text))?,
                Err(error) => match error.kind() {
                    std::num::IntErrorKind::PosOverflow | std::num::IntErrorKind::NegOverflow => {
                        return Err(integer_range_error(self, text));
                    }
                    _ => return Err(invalid()),
                },
            },
            Self::Numeric(_) => self.apply_modifier(
                Value::Decimal(Decimal::parse(trimmed).ok_or_else(invalid)??),
                false,
            )?,
            Self::Real | Self::Double => {
                let number: f64 = trimmed.parse().map_err(|_| invalid())?;
                // `1e999` parses as infinity, which only the word itself may mean.
                if number.is_infinite() && trimmed.bytes().any(|byte| byte.is_ascii_digit()) {
                    return Err(SqlError::new(format!(
                        "\"{text}\" is out of range for type {}",
                        self.name()
                    )));
                }
                self.checked_float(number)?
            }
            Self::Date | Self::Timestamp | Self::Timestamptz => time::parse(self, text)?,
            Self::Interval => Value::Interval(Interval::parse(text)?),
            Self::Uuid => Value::Text(normalize_uuid(trimmed).ok_or_else(invalid)?.into()),
            Self::Json | Self::Jsonb => {
                let parsed: serde_json::Value = serde_json::from_str(text)
                    .map_err(|_| SqlError::new("invalid input syntax for type json"))?;
                // `json` keeps the text as it was written.
                if self == Self::Json {
                    Value::Text(text.into())
                } else {
                    Value::Text(format_jsonb(&parsed).into())
                }
            }
            Self::Varchar(_) | Self::Char(_) => {
                self.apply_modifier(Value::Text(text.into()), false)?
            }
            Self::Text | Self::Name | Self::Unknown | Self::Void => Value::Text(text.into()),
        })
    }

    /// Rounds to this type's precision; fails on overflow.
    pub(crate) fn checked_float(self, number: f64) -> Result<Value, SqlError> {
        let stored = if self == Self::Real { f64::from(number as f32) } else { number };
        if stored.is_infinite() && number.is_finite() {
            return Err(SqlError::new("value out of range: overflow"));
        }
        Ok(Value::Float(stored))
    }

    /// Rounds, pads and checks a value against the type's length or precision. A cast truncates
    /// text instead of failing.
    pub(crate) fn apply_modifier(self, value: Value, is_cast: bool) -> Result<Value, SqlError> {
        Ok(match (self, value) {
            (Self::Numeric(Some((precision, scale))), Value::Decimal(number)) => {
                let rounded = number.rounded(scale)?;
                let limit = i64::from(precision) - i64::from(scale);
                if rounded.integer_digits() > limit {
                    let limit = if limit == 0 { "1".to_owned() } else { format!("10^{limit}") };
                    let detail = format!(
                        "A field with precision {precision}, scale {scale} must round to an absolute value less than {limit}."
                    );
                    return Err(SqlError::new("numeric field overflow").with_detail(detail));
                }
                Value::Decimal(rounded)
            }
            (Self::Varchar(Some(length)) | Self::Char(length), Value::Text(text)) => {
                let count = text.chars().count();
                let length = length as usize;
                // Excess characters that are all spaces are cut off without an error.
                if count > length
                    && !is_cast
                    && text.chars().skip(length).any(|letter| letter != ' ')
                {
                    return Err(SqlError::new(format!("value too long for type {}", self.name())));
                }

                check_length(if let Self::Char(_) = self { length } else { text.len() })?;
                let mut stored: String = text.chars().take(length).collect();
                if let Self::Char(_) = self {
                    stored += &" ".repeat(length.saturating_sub(count));
                }
                Value::Text(stored.into())
            }
            (_, value) => value,
        })
    }
}

fn integer_range_error(kind: SqlType, text: &str) -> SqlError {
    SqlError::new(format!("value \"{text}\" is out of range for type {}", kind.name()))
}

/// Returns the canonical hyphenated form.
fn normalize_uuid(text: &str) -> Option<String> {
    let text = text.strip_circumfix('{', '}').unwrap_or(text);
    let digits = text.replace('-', "").to_lowercase();
    let is_fine = digits.len() == 32 && digits.bytes().all(|byte| byte.is_ascii_hexdigit());
    is_fine.then(|| {
        [&digits[..8], &digits[8..12], &digits[12..16], &digits[16..20], &digits[20..]].join("-")
    })
}

/// JSON as `jsonb` writes it: a space after each comma and colon.
fn format_jsonb(value: &serde_json::Value) -> String {
    match value {
        serde_json::Value::Array(list) => {
            format!("[{}]", list.iter().map(format_jsonb).collect::<Vec<_>>().join(", "))
        }
        serde_json::Value::Object(map) => {
            let mut pairs: Vec<_> = map.iter().collect();
            // `jsonb` orders keys by length first.
            pairs.stable_sort_by_key(|(name, _)| (name.len(), name.as_str()));
            let pairs: Vec<String> = pairs
                .into_iter()
                .map(|(name, value)| {
                    format!("{}: {}", serde_json::Value::from(name.as_str()), format_jsonb(value))
                })
                .collect();
            format!("{{{}}}", pairs.join(", "))
        }
        other => other.to_string(),
    }
}

/// As `float8out` writes it: the shortest text that means the same number.
fn format_float(number: f64, kind: SqlType) -> String {
    let size = number.abs();
    let is_real = kind == SqlType::Real;
    // `real` has fewer digits and switches to exponent notation earlier.
    let limit = if is_real { 1e6 } else { 1e15 };
    match number {
        _ if number.is_nan() => "NaN".into(),
        f64::INFINITY => "Infinity".into(),
        f64::NEG_INFINITY => "-Infinity".into(),
        _ if size == 0.0 || (1e-4..limit).contains(&size) => {
            if is_real {
                (number as f32).to_string()
            } else {
                number.to_string()
            }
        }
        _ => {
            let text = if is_real { format!("{:e}", number as f32) } else { format!("{number:e}") };
            let (digits, exponent) = text.split_once('e').unwrap_or((&text, "0"));
            let power: i32 = exponent.parse().unwrap_or(0);
            format!("{digits}e{}{:02}", if power < 0 { '-' } else { '+' }, power.abs())
        }
    }
}

fn lowercase_chars(text: &str) -> impl Iterator<Item = char> {
    text.chars().flat_map(char::to_lowercase)
}

impl Value {
    pub(crate) fn is_null(&self) -> bool {
        *self == Self::Null
    }

    /// The text that a client receives; `None` for NULL.
    pub(crate) fn format(&self, kind: SqlType) -> Option<String> {
        Some(match self {
            Self::Null => return None,
            Self::Boolean(true) => "t".into(),
            Self::Boolean(false) => "f".into(),
            Self::Integer(number) => number.to_string(),
            Self::Decimal(number) => number.to_string(),
            Self::Float(number) => format_float(*number, kind),
            Self::Text(text) => text.to_string(),
            Self::Date(days) => time::format_date(*days),
            Self::Timestamp(micros) if kind == SqlType::Timestamptz => {
                time::format_timestamp(*micros) + "+00"
            }
            Self::Timestamp(micros) => time::format_timestamp(*micros),
            Self::Interval(interval) => interval.to_string(),
        })
    }

    /// Empty for anything but text.
    pub(crate) fn text(&self) -> &str {
        match self {
            Self::Text(text) => text,
            _ => "",
        }
    }

    /// What the value costs of the session's step budget.
    pub(crate) fn step_cost(&self) -> usize {
        1 + self.text().len() / 8
    }

    /// Zero for anything but integers and decimals.
    pub(crate) fn to_decimal(&self) -> Decimal {
        match self {
            Self::Integer(number) => Decimal::from_integer(*number),
            Self::Decimal(number) => *number,
            _ => Decimal::from_integer(0),
        }
    }

    pub(crate) fn to_float(&self) -> f64 {
        match self {
            Self::Float(number) => *number,
            other => other.to_decimal().to_float(),
        }
    }

    pub(crate) fn to_integer(&self) -> Option<i64> {
        match self {
            Self::Integer(number) => Some(*number),
            Self::Float(number) => {
                // Unlike `numeric`, a float rounds ties to even.
                let rounded = number.round_ties_even();
                (rounded.abs() < 9.2e18).then_some(rounded as i64)
            }
            Self::Decimal(number) => number.to_integer(),
            _ => None,
        }
    }

    /// Orders values of different type categories.
    fn type_rank(&self) -> u8 {
        match self {
            Self::Boolean(_) => 0,
            Self::Integer(_) | Self::Decimal(_) | Self::Float(_) => 1,
            Self::Text(_) => 2,
            Self::Date(_) | Self::Timestamp(_) => 3,
            Self::Interval(_) => 4,
            // NULL comes last.
            Self::Null => 5,
        }
    }

    /// Text follows the `en_US.utf8` collation: letters first, case as a tie-breaker.
    pub(crate) fn sql_cmp(&self, other: &Self) -> Ordering {
        match (self, other) {
            (Self::Boolean(one), Self::Boolean(two)) => one.cmp(two),
            (Self::Integer(one), Self::Integer(two)) => one.cmp(two),
            (Self::Text(one), Self::Text(two)) if one == two => Ordering::Equal,
            (Self::Text(one), Self::Text(two)) => {
                // Lowercase sorts before uppercase.
                lowercase_chars(one).cmp(lowercase_chars(two)).then_with(|| two.cmp(one))
            }
            (Self::Date(one), Self::Date(two)) => one.cmp(two),
            (Self::Date(day), Self::Timestamp(stamp)) => time::date_to_timestamp(*day).cmp(stamp),
            (Self::Timestamp(stamp), Self::Date(day)) => stamp.cmp(&time::date_to_timestamp(*day)),
            (Self::Timestamp(one), Self::Timestamp(two)) => one.cmp(two),
            (Self::Interval(one), Self::Interval(two)) => one.sql_cmp(two),
            (one, two) if one.type_rank() != two.type_rank() => {
                one.type_rank().cmp(&two.type_rank())
            }
            (Self::Float(_), _) | (_, Self::Float(_)) => {
                // Adding zero turns -0 into 0, which `total_cmp` would tell apart.
                (self.to_float() + 0.0).total_cmp(&(other.to_float() + 0.0))
            }
            _ => self.to_decimal().cmp(&other.to_decimal()),
        }
    }
}
