//! Go's literals of numbers, characters and strings.

use crate::text;

#[derive(Clone, Copy, Debug)]
pub(crate) enum Number {
    Int(i64),
    Float(f64),
}

/// Go's `strconv.ParseInt` with base 0: `-12`, `0x1F`, `0o17`, `017`, `0b11`, `1_000`.
#[must_use]
pub fn parse_integer(written: &str) -> Option<i64> {
    let unsigned = written.trim_prefix(['+', '-']).to_ascii_lowercase();
    if unsigned.starts_with('_')
        || unsigned.ends_with('_')
        || unsigned.contains("__")
        || unsigned.contains(['+', '-'])
    {
        return None;
    }

    let digits = unsigned.replace('_', "");
    let magnitude = match digits.as_bytes() {
        [b'0', b'x', ..] => i128::from_str_radix(&digits[2..], 16),
        [b'0', b'o', ..] => i128::from_str_radix(&digits[2..], 8),
        [b'0', b'b', ..] => i128::from_str_radix(&digits[2..], 2),
        [b'0', ..] => i128::from_str_radix(&digits, 8),
        _ => digits.parse(),
    };

    let sign = if written.starts_with('-') { -1 } else { 1 };
    (sign * magnitude.ok()?).try_into().ok()
}

/// The number, or Go's message.
pub(crate) fn number(written: &str) -> Result<Number, String> {
    if written.starts_with('\'') {
        let text = unquote(written).ok_or("invalid syntax")?;
        let mut letters = text.chars();
        return match (letters.next(), letters.next()) {
            (Some(letter), None) => Ok(Number::Int(u32::from(letter).into())),
            _ => Err(format!("malformed character constant: {written}")),
        };
    }

    if let Some(whole) = parse_integer(written) {
        return Ok(Number::Int(whole));
    }

    if let Some(float) = hexadecimal_float(written) {
        return Ok(Number::Float(float));
    }

    match written.replace('_', "").parse::<f64>() {
        Ok(float) if float.is_finite() && written.contains(['.', 'e', 'E']) => {
            Ok(Number::Float(float))
        }
        Ok(float) if float.is_finite() => {
            Err(format!("integer overflow: {}", text::quote(written)))
        }
        _ if written.ends_with('i') => Err("podlab: complex numbers are not modelled".to_owned()),
        _ => Err(format!("illegal number syntax: {}", text::quote(written))),
    }
}

/// `0x1.8p10`: the digits times a power of two.
fn hexadecimal_float(written: &str) -> Option<f64> {
    let (digits, exponent) = written.split_once(['p', 'P'])?;
    let places = digits.split_once('.').map_or(0, |(_, fraction)| fraction.len());
    let mantissa = parse_integer(&digits.replace('.', ""))?;

    // The bits of a power of two are its biased exponent alone.
    let biased = i64::from(exponent.parse::<i16>().ok()?) - 4 * i64::try_from(places).ok()? + 1023;
    let power = f64::from_bits(
        u64::try_from(biased).ok().filter(|biased| (1..2047).contains(biased))? << 52,
    );
    Some(mantissa as f64 * power).filter(|float| float.is_finite())
}

/// Go's `strconv.Unquote`, of a token that starts and ends with its mark.
pub(crate) fn unquote(written: &str) -> Option<String> {
    let mark = written.chars().next()?;
    let mut rest = written.get(1..written.len() - 1)?;
    if mark == '`' {
        return Some(rest.replace('\r', ""));
    }

    let mut bytes = Vec::new();
    while let Some((before, after)) = rest.split_once('\\') {
        bytes.extend(before.bytes());
        let letter = after.chars().next()?;
        let length = match letter {
            'x' | '0'..='7' => 3,
            'u' => 5,
            'U' => 9,
            _ => 1,
        };

        let escape = after.get(..length).filter(|escape| !escape.contains('+'))?;
        match letter {
            'x' => bytes.push(u8::from_str_radix(&escape[1..], 16).ok()?),
            '0'..='7' => bytes.push(u8::from_str_radix(escape, 8).ok()?),
            'u' | 'U' => {
                let letter = char::from_u32(u32::from_str_radix(&escape[1..], 16).ok()?)?;
                bytes.extend(letter.to_string().bytes());
            }
            _ if letter == mark || letter == '\\' => bytes.extend(escape.bytes()),
            _ => bytes.push(b"\x07\x08\t\n\x0b\x0c\r"["abtnvfr".find(letter)?]),
        }
        rest = &after[length..];
    }

    bytes.extend(rest.bytes());
    Some(text::from_bytes(&bytes))
}
