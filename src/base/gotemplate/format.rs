//! Go's `fmt`: `Sprint`, `Sprintln` and `Sprintf`.
//!
//! **Not modelled:** `%p`, and `%b` and `%x` of floats, which print as a bad verb; the flags of
//! `% x` and `%#g`.

use crate::limits::{self, Limit, Walk};
use crate::text::{self, quote_with};
use crate::value::{List, Value};

/// Go refuses larger widths and precisions.
const WIDTH_MAX: usize = 1_000_000;
/// Rust formats no more digits of a float.
const PRECISION_MAX: usize = u16::MAX as usize - 8;
/// How far the `]` of an index is looked for. Without a bound, `%[%[%[…` takes quadratic time.
const INDEX_LENGTH_MAX: usize = 32;
/// Rounding to more digits than these changes no float.
const FLOAT_DIGITS: usize = 17;

/// What `%v` prints.
pub fn display(value: &Value) -> Result<String, Limit> {
    print(std::slice::from_ref(value))
}

/// `Sprint`: a space between two values if neither is a string.
pub fn print(values: &[Value]) -> Result<String, Limit> {
    let mut printer = Printer::default();
    for (index, value) in values.iter().enumerate() {
        if index > 0 && value.as_str().is_none() && values[index - 1].as_str().is_none() {
            printer.output.push(' ');
        }
        printer.value(value, 'v', 0)?;
    }
    Ok(printer.output)
}

pub(crate) fn print_line(values: &[Value]) -> Result<String, Limit> {
    printf(&(vec!["%v"; values.len()].join(" ") + "\n"), values)
}

/// `Sprintf`.
pub fn printf(layout: &str, values: &[Value]) -> Result<String, Limit> {
    let mut printer = Printer::default();
    let mut reader =
        Layout { rest: layout, values, next: 0, is_reordered: false, is_index_bad: false };

    while let Some((before, after)) = reader.rest.split_once('%') {
        printer.output += before;
        reader.rest = after;
        printer.options = reader.options(&mut printer.output);

        let Some(verb) = reader.rest.chars().next() else {
            printer.output += "%!(NOVERB)";
            break;
        };
        reader.rest = &reader.rest[verb.len_utf8()..];

        match verb {
            '%' => printer.output.push('%'),
            _ if reader.is_index_bad => printer.output += &format!("%!{verb}(BADINDEX)"),
            _ => match reader.take() {
                Some(value) => printer.value(value, verb, 0)?,
                None => printer.output += &format!("%!{verb}(MISSING)"),
            },
        }
    }
    printer.output += reader.rest;

    if !reader.is_reordered && reader.next < values.len() {
        printer.options = Options::default();
        for (index, value) in values[reader.next..].iter().enumerate() {
            printer.output += if index == 0 { "%!(EXTRA " } else { ", " };
            printer.with_type(value, 0)?;
        }
        printer.output.push(')');
    }
    Ok(printer.output)
}

/// What stands between `%` and the verb.
#[derive(Clone, Copy, Default)]
struct Options {
    plus: bool,
    minus: bool,
    sharp: bool,
    space: bool,
    zero: bool,
    width: usize,
    precision: Option<usize>,
}

/// The unread part of a layout, and the values for it.
struct Layout<'l> {
    rest: &'l str,
    values: &'l [Value],
    next: usize,
    is_reordered: bool,
    is_index_bad: bool,
}

impl<'l> Layout<'l> {
    fn take(&mut self) -> Option<&'l Value> {
        let value = self.values.get(self.next)?;
        self.next += 1;
        Some(value)
    }

    fn skip(&mut self, sign: char) -> bool {
        self.rest.strip_prefix(sign).map(|rest| self.rest = rest).is_some()
    }

    fn options(&mut self, output: &mut String) -> Options {
        let after = self.rest.trim_start_matches(['+', '-', '#', ' ', '0']);
        let flags = &self.rest[..self.rest.len() - after.len()];
        let mut options = Options {
            plus: flags.contains('+'),
            minus: flags.contains('-'),
            sharp: flags.contains('#'),
            space: flags.contains(' '),
            zero: flags.contains('0'),
            ..Options::default()
        };
        self.rest = after;
        self.is_index_bad = false;

        match self.number() {
            Some(width) => {
                options.minus |= width < 0;
                options.width = width.unsigned_abs();
            }
            None => *output += "%!(BADWIDTH)",
        }

        if self.skip('.') {
            options.precision = self.number().and_then(|precision| precision.try_into().ok());
            if options.precision.is_none() {
                *output += "%!(BADPREC)";
            }
        }

        self.index();
        options
    }

    /// Digits or `*`; 0 if there is neither.
    fn number(&mut self) -> Option<isize> {
        self.index();
        let number = if self.skip('*') {
            self.take()?.as_integer()?.try_into().ok()?
        } else {
            let after = self.rest.trim_start_matches(|letter: char| letter.is_ascii_digit());
            let digits = &self.rest[..self.rest.len() - after.len()];
            self.rest = after;
            if digits.is_empty() { 0 } else { digits.parse().ok()? }
        };
        Some(number).filter(|number: &isize| number.unsigned_abs() <= WIDTH_MAX)
    }

    /// Reads `[n]`, which chooses the next value.
    fn index(&mut self) {
        if !self.skip('[') {
            return;
        }
        self.is_reordered = true;

        let end = self.rest.bytes().take(INDEX_LENGTH_MAX).position(|byte| byte == b']');
        let digits = &self.rest[..end.unwrap_or(0)];
        self.rest = &self.rest[end.map_or(0, |end| end + 1)..];
        match digits.parse::<usize>() {
            Ok(number) if (1..=self.values.len()).contains(&number) => self.next = number - 1,
            _ => self.is_index_bad = true,
        }
    }
}

#[derive(Default)]
struct Printer {
    output: String,
    options: Options,
    walk: Walk,
}

impl Printer {
    fn value(&mut self, value: &Value, verb: char, depth: usize) -> Result<(), Limit> {
        self.walk.visit(depth, 0)?;
        if self.output.len() > limits::TEXT_BYTES {
            return Err(Limit::Text);
        }

        let options = self.options;
        let is_source = options.sharp && verb == 'v';
        let text = match value {
            _ if verb == 'T' => Some(value.type_name().to_owned()),
            Value::Missing | Value::Nil if depth > 0 && is_source => {
                Some("interface {}(nil)".to_owned())
            }
            Value::Missing | Value::Nil => (verb == 'v' || depth > 0).then(|| "<nil>".to_owned()),
            Value::Bool(flag) => matches!(verb, 'v' | 't').then(|| flag.to_string()),
            Value::Int(number) | Value::Int64(number) => integer(*number, verb, options),
            Value::Float(number) => float(*number, verb, options),
            Value::String(text) => string(text, verb, options),
            Value::Record(record) if record.text.is_some() => {
                record.text.as_ref().and_then(|text| string(text, verb, options))
            }
            Value::List(list) if list.type_name == List::BYTES && "sqxX".contains(verb) => {
                let bytes: Vec<u8> = list
                    .items
                    .iter()
                    .filter_map(|item| item.as_integer()?.try_into().ok())
                    .collect();
                string(&text::from_bytes(&bytes), verb, options)
            }
            Value::List(_) | Value::Map(_) | Value::Record(_) => {
                return self.collection(value, verb, depth);
            }
        };

        match text {
            Some(text) => self.pad(&text, value),
            None => {
                self.output += &format!("%!{verb}(");
                self.with_type(value, depth)?;
                self.output.push(')');
            }
        }
        Ok(())
    }

    fn with_type(&mut self, value: &Value, depth: usize) -> Result<(), Limit> {
        if !value.is_nil() {
            self.output += value.type_name();
            self.output.push('=');
        }
        self.value(value, 'v', depth)
    }

    fn collection(&mut self, value: &Value, verb: char, depth: usize) -> Result<(), Limit> {
        let is_source = self.options.sharp && verb == 'v';
        let mut entries: Vec<(Option<Value>, Value)> = Vec::new();
        let (open, close) = match value {
            Value::List(list) => {
                entries.extend(list.items.iter().map(|item| (None, item.clone())));
                ("[", ']')
            }
            Value::Map(map) => {
                entries.extend(
                    map.entries().into_iter().map(|(key, item)| (Some(Value::String(key)), item)),
                );
                ("map[", ']')
            }
            Value::Record(record) => {
                let has_names = self.options.plus || is_source;
                entries.extend(
                    record
                        .fields
                        .iter()
                        .map(|(name, item)| (has_names.then(|| (*name).into()), item.clone())),
                );
                (if record.type_name.starts_with('*') { "&{" } else { "{" }, '}')
            }
            _ => unreachable!("only collections come here"),
        };

        self.output.extend(if is_source { [value.type_name(), "{"] } else { [open, ""] });
        for (index, (key, item)) in entries.iter().enumerate() {
            if index > 0 {
                self.output += if is_source { ", " } else { " " };
            }
            if let Some(key) = key {
                self.value(key, verb, depth + 1)?;
                self.output.push(':');
            }
            self.value(item, verb, depth + 1)?;
        }
        self.output.push(if is_source { '}' } else { close });
        Ok(())
    }

    /// Writes `text`, which is that of `value`, in the width.
    fn pad(&mut self, text: &str, value: &Value) {
        let Options { width, minus, zero, precision, .. } = self.options;
        let lacking = if width == 0 { 0 } else { width.saturating_sub(text.chars().count()) };

        if minus {
            self.output.extend([text, &" ".repeat(lacking)]);
        } else if zero && (precision.is_none() || value.as_integer().is_none()) {
            let has_sign = value.as_str().is_none() && text.starts_with(['+', '-', ' ']);
            let (sign, digits) = text.split_at(has_sign.into());
            self.output.extend([sign, &"0".repeat(lacking), digits]);
        } else {
            self.output.extend([&" ".repeat(lacking), text]);
        }
    }
}

fn sign(is_negative: bool, verb: char, options: Options) -> &'static str {
    match options {
        _ if is_negative => "-",
        Options { plus: true, .. } if verb != 'v' => "+",
        Options { space: true, .. } => " ",
        _ => "",
    }
}

fn integer(number: i64, verb: char, options: Options) -> Option<String> {
    let magnitude = number.unsigned_abs();
    let letter =
        u32::try_from(number).ok().and_then(char::from_u32).unwrap_or(char::REPLACEMENT_CHARACTER);
    let (prefix, digits) = match verb {
        'v' | 'd' => ("", magnitude.to_string()),
        'b' => ("0b", format!("{magnitude:b}")),
        'o' => ("0", format!("{magnitude:o}")),
        'O' => ("0o", format!("{magnitude:o}")),
        'x' => ("0x", format!("{magnitude:x}")),
        'X' => ("0X", format!("{magnitude:X}")),
        'c' => return Some(letter.to_string()),
        'q' => return Some(quote_with(&letter.to_string(), '\'', options.plus)),
        'U' => return Some(format!("U+{number:04X}")),
        _ => return None,
    };

    let prefix = if options.sharp || verb == 'O' { prefix } else { "" };
    let zeros = "0".repeat(options.precision.unwrap_or(0).saturating_sub(digits.len()));
    Some([sign(number < 0, verb, options), prefix, &zeros, &digits].concat())
}

fn float(number: f64, verb: char, options: Options) -> Option<String> {
    let magnitude = number.abs();
    let precision = options.precision.map(|precision| precision.min(PRECISION_MAX));
    let digits = match verb.to_ascii_lowercase() {
        _ if !"veEfFgG".contains(verb) => return None,
        _ if number.is_nan() => return Some("NaN".to_owned()),
        _ if number.is_infinite() => {
            return Some(if number < 0.0 { "-Inf" } else { "+Inf" }.to_owned());
        }
        'f' => format!("{magnitude:.*}", precision.unwrap_or(6)),
        'e' => go_exponent(&format!("{magnitude:.*e}", precision.unwrap_or(6))),
        _ => general(magnitude, precision),
    };

    let digits = if verb.is_ascii_uppercase() { digits.to_ascii_uppercase() } else { digits };
    Some(sign(number.is_sign_negative(), verb, options).to_owned() + &digits)
}

/// `%g`: with an exponent only if the number is large or small.
fn general(magnitude: f64, precision: Option<usize>) -> String {
    let rounded = match precision {
        Some(digits) => {
            let places = digits.clamp(1, FLOAT_DIGITS) - 1;
            format!("{magnitude:.places$e}").parse().expect("a float was printed")
        }
        None => magnitude,
    };

    let scientific = format!("{rounded:e}");
    let exponent: i64 =
        scientific.split_once('e').and_then(|(_, exponent)| exponent.parse().ok()).unwrap_or(0);
    let threshold = precision.map_or(6, |digits| digits.max(1) as i64);
    if exponent < -4 || exponent >= threshold {
        go_exponent(&scientific)
    } else {
        rounded.to_string()
    }
}

/// Turns Rust's `1.5e7` into Go's `1.5e+07`.
fn go_exponent(scientific: &str) -> String {
    let Some((mantissa, exponent)) = scientific.split_once('e') else {
        return scientific.to_owned();
    };
    match exponent.strip_prefix('-') {
        Some(digits) => format!("{mantissa}e-{digits:0>2}"),
        None => format!("{mantissa}e+{exponent:0>2}"),
    }
}

fn string(text: &str, verb: char, options: Options) -> Option<String> {
    let end = options.precision.and_then(|count| text.char_indices().nth(count));
    let text = end.map_or(text, |(end, _)| &text[..end]);

    Some(match verb {
        'v' if options.sharp => text::quote(text),
        'v' | 's' => text.to_owned(),
        'q' if options.sharp
            && !text.contains(|letter: char| letter == '`' || letter.is_control()) =>
        {
            format!("`{text}`")
        }
        'q' => quote_with(text, '"', options.plus),
        'x' => podlab_engine::hex::encode(&text::to_bytes(text)),
        'X' => podlab_engine::hex::encode(&text::to_bytes(text)).to_ascii_uppercase(),
        _ => return None,
    })
}
