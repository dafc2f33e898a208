//! Splits a line into arguments as Redis and `redis-cli` do: `"…"` with escapes, `'…'` without.

/// `None` if a quote is unclosed or directly followed by text. Source: `sdssplitargs` in `sds.c`.
pub fn split_args(line: &str) -> Option<Vec<Vec<u8>>> {
    let mut args = Vec::new();
    // A C string ends at the first NUL.
    let mut rest = line.split('\0').next().unwrap_or_default().trim_ascii_start().as_bytes();
    while !rest.is_empty() {
        let (arg, after) = next_arg(rest)?;
        args.push(arg);
        rest = after.trim_ascii_start();
    }
    Some(args)
}

fn next_arg(mut rest: &[u8]) -> Option<(Vec<u8>, &[u8])> {
    let mut arg = Vec::new();
    loop {
        match rest {
            [] => return Some((arg, rest)),
            [space, ..] if space.is_ascii_whitespace() => return Some((arg, rest)),
            [quote @ (b'"' | b'\''), after @ ..] => {
                rest = read_quoted(*quote, after, &mut arg)?;
                // A closing quote ends the argument.
                let is_end = rest.first().is_none_or(u8::is_ascii_whitespace);
                return is_end.then_some((arg, rest));
            }
            [byte, after @ ..] => {
                arg.push(*byte);
                rest = after;
            }
        }
    }
}

/// Appends what is between the quotes to `arg`, and returns what follows the closing one.
fn read_quoted<'r>(quote: u8, mut rest: &'r [u8], arg: &mut Vec<u8>) -> Option<&'r [u8]> {
    loop {
        rest = match rest {
            [] => return None,
            [byte, after @ ..] if *byte == quote => return Some(after),
            [b'\\', b'\'', after @ ..] if quote == b'\'' => {
                arg.push(b'\'');
                after
            }
            [b'\\', b'x', high, low, after @ ..]
                if quote == b'"' && high.is_ascii_hexdigit() && low.is_ascii_hexdigit() =>
            {
                arg.push(hex_digit(*high)? * 16 + hex_digit(*low)?);
                after
            }
            [b'\\', escaped, after @ ..] if quote == b'"' => {
                arg.push(match escaped {
                    b'n' => b'\n',
                    b'r' => b'\r',
                    b't' => b'\t',
                    b'b' => 8,
                    b'a' => 7,
                    other => *other,
                });
                after
            }
            [byte, after @ ..] => {
                arg.push(*byte);
                after
            }
        }
    }
}

fn hex_digit(digit: u8) -> Option<u8> {
    char::from(digit).to_digit(16).and_then(|value| u8::try_from(value).ok())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quotes_hold_words_together() {
        let words = |line: &str| {
            split_args(line).map(|words| {
                words
                    .iter()
                    .map(|word| String::from_utf8_lossy(word).into_owned())
                    .collect::<Vec<_>>()
            })
        };
        assert_eq!(
            words(r#"set a "x \"y\"\x41\n" 'it\'s'"#).unwrap(),
            ["set", "a", "x \"y\"A\n", "it's"]
        );
        assert_eq!(words(r#"set a "x"#), None);
        assert_eq!(words(r#"set a "x"y"#), None);
        assert_eq!(words("   ").unwrap(), [""; 0]);
        assert_eq!(words("get a\0 b").unwrap(), ["get", "a"]);
    }
}
