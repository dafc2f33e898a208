//! `printf`.

use podlab_guest_common::escape::{quote, unescape_bytes, unescape_text};
use podlab_guest_common::escaped_bytes;
use podlab_guest_common::format::{
    Spec, format_float, pad_to_width, sign_prefix, too_wide, zero_pad,
};
use podlab_machine::guest::Context;
use podlab_machine::image::Dialect;
use podlab_machine::image::executable::Flavour;
use podlab_model::limits::OUTPUT_BYTES;
use podlab_model::time::EPOCH_UNIX_SECONDS;

const OUT_OF_RANGE: &str = "Numerical result out of range";
/// The buffer that bash has for `%(…)T`. It prints nothing of a time that does not fit.
const TIME_BYTES: usize = 128;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Implementation {
    Dash,
    Bash,
    Busybox,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Signedness {
    Signed,
    Unsigned,
}

/// The state of one `printf` invocation.
struct Printf<'a> {
    kind: Implementation,
    rest: &'a [String],
    out: Vec<u8>,
    err: Vec<String>,
    status: i32,
    /// Set by `\c` or by an invalid directive.
    is_done: bool,
    now: i64,
}

/// `printf [-v name] format [argument…]`: the format is used again until the arguments are used up.
pub(crate) fn printf(context: &mut Context<'_, '_>) -> i32 {
    let kind = match (context.shell, context.flavour) {
        (Some(Dialect::Dash), _) => Implementation::Dash,
        (Some(Dialect::Ash), _) | (None, Flavour::Busybox) => Implementation::Busybox,
        _ => Implementation::Bash,
    };

    let mut args = &context.argv[1..];
    if kind == Implementation::Bash && args.len() > 1 && args[0] == "-v" {
        context.variable = Some(args[1].clone());
        args = &args[2..];
    }
    if kind == Implementation::Dash
        && let Some(word) = args.first()
        && word.len() > 1
        && word.starts_with('-')
        && word != "--"
    {
        context
            .print_error(&format!("Illegal option -{}", word[1..].chars().next().unwrap_or('-')));
        return 2;
    }
    if args.first().is_some_and(|word| word == "--") {
        args = &args[1..];
    }

    let Some((format, rest)) = args.split_first() else {
        context.print_error(match kind {
            Implementation::Dash => "usage: printf format [arg ...]",
            Implementation::Bash => "usage: printf [-v var] format [arguments]",
            Implementation::Busybox => "usage: printf FORMAT [ARGUMENT...]",
        });
        return 2;
    };

    let now = EPOCH_UNIX_SECONDS + i64::try_from(context.kernel.now.as_secs()).unwrap_or(0);
    let mut formatter =
        Printf { kind, rest, out: Vec::new(), err: Vec::new(), status: 0, is_done: false, now };
    loop {
        let before = formatter.rest.len();
        formatter.format_once(format);
        // A format that takes no argument is used only once.
        if formatter.is_done || formatter.rest.is_empty() || formatter.rest.len() == before {
            break;
        }
    }

    let Printf { out, err, status, .. } = formatter;
    for text in &err {
        context.print_error(text);
    }
    context.out.extend(out);
    status
}

impl Printf<'_> {
    fn format_once(&mut self, format: &str) {
        let mut rest = format;
        while let Some(at) = rest.find('%') {
            self.push_literal(&rest[..at]);
            if self.is_done {
                return;
            }
            rest = &rest[at + 1..];
            if let Some(after) = rest.strip_prefix('%') {
                self.out.push(b'%');
                rest = after;
                continue;
            }

            let (spec, after) = self.parse_spec(rest);
            if spec.is_too_wide() {
                return self.stop_at_limit(too_wide());
            }
            if self.out.len() > OUTPUT_BYTES {
                return self.stop_at_limit(format!(
                    "podlab prints at most {} MiB at once",
                    OUTPUT_BYTES >> 20
                ));
            }

            // `%ld` is `%d`.
            let sizes: &[char] = if self.kind == Implementation::Dash {
                &[]
            } else {
                &['l', 'h', 'j', 'z', 't', 'L']
            };
            let after = after.trim_start_matches(sizes);
            let Some(letter) = after.chars().next() else {
                self.reject_directive(&format!("%{rest}"), "");
                return;
            };
            rest = &after[letter.len_utf8()..];

            if letter == '(' && self.kind == Implementation::Bash {
                let Some((format, after)) = rest.split_once(")T") else {
                    return self.reject_directive("(", "(");
                };
                rest = after;
                let text: String = self
                    .format_time(format)
                    .chars()
                    .take(spec.precision.unwrap_or(usize::MAX))
                    .collect();
                self.out.extend(pad_to_width(&text, &spec).bytes());
                continue;
            }

            if !self.convert(letter, &spec) {
                return self.reject_directive(&format!("%{after}"), &letter.to_string());
            }
            if self.is_done {
                return;
            }
        }

        self.push_literal(rest);
    }

    fn push_literal(&mut self, text: &str) {
        let (bytes, is_cut) = unescape_bytes(text, false, self.kind != Implementation::Dash);
        self.out.extend(bytes);
        self.is_done |= is_cut;
    }

    fn reject_directive(&mut self, whole: &str, letter: &str) {
        self.err.push(match self.kind {
            Implementation::Dash => format!("%{letter}: invalid directive"),
            Implementation::Bash => format!("`{letter}': invalid format character"),
            Implementation::Busybox => format!("{whole}: invalid format"),
        });
        self.status = if self.kind == Implementation::Dash { 2 } else { 1 };
        self.is_done = true;
    }

    fn stop_at_limit(&mut self, message: String) {
        self.err.push(message);
        self.status = 1;
        self.is_done = true;
    }

    fn next_arg(&mut self) -> Option<String> {
        let (first, others) = self.rest.split_first()?;
        self.rest = others;
        Some(first.clone())
    }

    fn parse_spec<'f>(&mut self, text: &'f str) -> (Spec, &'f str) {
        // `'` groups digits as the locale says, and that of C does not.
        let known = if self.kind == Implementation::Bash { "-+ 0#'" } else { "-+ 0#" };
        let flags = text.find(|c: char| !known.contains(c)).unwrap_or(text.len());
        let mut spec = Spec { flags: text[..flags].to_owned(), ..Spec::default() };
        let (width, mut rest) = self.parse_count(&text[flags..]);
        if let Some(width) = width {
            spec.width = usize::try_from(width.unsigned_abs()).unwrap_or(usize::MAX);
            // A negative width from `*` aligns to the left.
            if width < 0 {
                spec.flags.push('-');
            }
        }
        if let Some(after) = rest.strip_prefix('.') {
            let (precision, after) = self.parse_count(after);
            // A negative precision from `*` counts as none.
            let precision = Some(precision.unwrap_or(0)).filter(|precision| *precision >= 0);
            spec.precision = precision.map(|it| usize::try_from(it).unwrap_or(usize::MAX));
            rest = after;
        }
        (spec, rest)
    }

    /// A number in the format, or `*` for the next argument.
    fn parse_count<'f>(&mut self, text: &'f str) -> (Option<i64>, &'f str) {
        if let Some(after) = text.strip_prefix('*') {
            return (self.next_arg().and_then(|word| word.parse().ok()), after);
        }
        let digits = text.bytes().take_while(u8::is_ascii_digit).count();
        (text[..digits].parse().ok(), &text[digits..])
    }

    /// Returns `false` for an unknown conversion.
    fn convert(&mut self, letter: char, spec: &Spec) -> bool {
        let text = match letter {
            'd' | 'i' => {
                let number = self.next_integer(Signedness::Signed);
                zero_pad(sign_prefix(number < 0, spec), &number.unsigned_abs().to_string(), spec)
            }
            'u' | 'o' | 'x' | 'X' => {
                let number = self.next_integer(Signedness::Unsigned);
                let (prefix, digits) = match letter {
                    'u' => ("", (number as u64).to_string()),
                    'o' => ("0", format!("{number:o}")),
                    'x' => ("0x", format!("{number:x}")),
                    _ => ("0X", format!("{number:X}")),
                };
                let has_prefix = spec.flags.contains('#') && number != 0;
                zero_pad(if has_prefix { prefix } else { "" }, &digits, spec)
            }
            'e' | 'E' | 'f' | 'F' | 'g' | 'G' => {
                let number = self.next_float();
                let mut digits = format_float(number.abs(), letter, spec.precision);
                if spec.flags.contains('#') && number.is_finite() {
                    digits = alternate_form(&digits, letter, spec.precision);
                }
                if letter.is_ascii_uppercase() {
                    digits.make_ascii_uppercase();
                }
                zero_pad(
                    sign_prefix(number.is_sign_negative(), spec),
                    &digits,
                    &spec.without_precision(),
                )
            }
            'c' => self.next_arg().unwrap_or_default().chars().take(1).collect(),
            's' => self
                .next_arg()
                .unwrap_or_default()
                .chars()
                .take(spec.precision.unwrap_or(usize::MAX))
                .collect(),
            'b' => {
                let (text, is_cut) = unescape_text(
                    &with_octal_zeros(&self.next_arg().unwrap_or_default()),
                    true,
                    self.kind != Implementation::Dash,
                );
                self.is_done = is_cut;
                text.chars().take(spec.precision.unwrap_or(usize::MAX)).collect()
            }
            'q' if self.kind == Implementation::Bash => {
                let word = self.next_arg().unwrap_or_default();
                let is_plain = quote(&word) == word && !word.contains(',');
                if is_plain {
                    word
                } else if word.is_empty() {
                    "''".into()
                } else if word.contains(char::is_control) {
                    crate::transform::quoted(&word)
                } else {
                    shell_escape(&word)
                }
            }
            _ => return false,
        };

        escaped_bytes::encode(pad_to_width(&text, spec).as_bytes(), &mut self.out);
        true
    }

    /// An unsigned number is returned with the same bits.
    fn next_integer(&mut self, signedness: Signedness) -> i64 {
        let Some(word) = self.next_arg() else {
            // busybox complains of a missing number, but does not fail.
            if self.kind == Implementation::Busybox {
                self.report_invalid_number("", false);
                self.status = 0;
            }
            return 0;
        };

        // After a quote stands a character, whose code is the number.
        if let Some(letter) = word.strip_prefix(['\'', '"']) {
            return letter.chars().next().map_or(0, |letter| i64::from(u32::from(letter)));
        }

        let text = word.trim_start();
        let (sign, digits) =
            text.strip_prefix('-').map_or((1, text.trim_prefix('+')), |digits| (-1, digits));
        let (radix, digits) = match digits.strip_prefix("0x").or_else(|| digits.strip_prefix("0X"))
        {
            Some(hex) => (16, hex),
            None if digits.len() > 1 && digits.starts_with('0') => (8, &digits[1..]),
            None => (10, digits),
        };

        let length = digits.chars().take_while(|c| c.is_digit(radix)).count();
        let fallback = if length > 0 { i128::MAX } else { 0 };
        let value: i128 = sign * i128::from_str_radix(&digits[..length], radix).unwrap_or(fallback);

        if length < digits.len() || length == 0 {
            self.report_invalid_number(&word, length > 0);
        }

        // dash and bash use the digits that they could read.
        if self.kind == Implementation::Busybox && length < digits.len() {
            return 0;
        }

        let fitted = match signedness {
            Signedness::Signed => value.clamp(i64::MIN.into(), i64::MAX.into()),
            Signedness::Unsigned if value.abs() > i128::from(u64::MAX) => i128::from(u64::MAX),
            Signedness::Unsigned => value,
        };
        if fitted != value {
            match self.kind {
                Implementation::Bash => self.err.push(format!("warning: {word}: {OUT_OF_RANGE}")),
                Implementation::Dash => {
                    self.err.push(format!("{word}: {OUT_OF_RANGE}"));
                    self.status = 1;
                }
                Implementation::Busybox => {
                    self.report_invalid_number(&word, true);
                    return 0;
                }
            }
        }
        fitted as i64
    }

    fn next_float(&mut self) -> f64 {
        let Some(word) = self.next_arg() else { return 0.0 };
        word.trim().parse().unwrap_or_else(|_| {
            self.report_invalid_number(&word, false);
            0.0
        })
    }

    fn report_invalid_number(&mut self, word: &str, has_numeric_prefix: bool) {
        if word.is_empty() && self.kind == Implementation::Bash {
            return;
        }
        self.status = 1;
        self.err.push(match self.kind {
            Implementation::Dash if has_numeric_prefix => {
                format!("{word}: not completely converted")
            }
            Implementation::Dash => format!("{word}: expected numeric value"),
            Implementation::Bash => format!("{word}: invalid number"),
            Implementation::Busybox => format!("invalid number '{word}'"),
        });
    }

    /// `%(…)T`
    fn format_time(&mut self, format: &str) -> String {
        // A missing or negative argument means now.
        let requested = self
            .next_arg()
            .and_then(|word| word.parse::<i64>().ok())
            .filter(|seconds| *seconds >= 0);
        let time = jiff::Timestamp::from_second(requested.unwrap_or(self.now))
            .map(|time| time.to_zoned(jiff::tz::TimeZone::UTC));
        time.ok()
            .and_then(|time| jiff::fmt::strtime::format(format, &time).ok())
            .filter(|text| text.len() < TIME_BYTES)
            .unwrap_or_default()
    }
}

/// The flag `#`: a number always has a point, and `%g` keeps its trailing zeros.
fn alternate_form(number: &str, letter: char, precision: Option<usize>) -> String {
    let (digits, exponent) = number.split_at(number.find('e').unwrap_or(number.len()));
    let point = if digits.contains('.') { "" } else { "." };
    let significant = digits.replace('.', "").trim_start_matches('0').len().max(1);
    let wanted = if matches!(letter, 'g' | 'G') { precision.unwrap_or(6) } else { 0 };
    format!("{digits}{point}{}{exponent}", "0".repeat(wanted.saturating_sub(significant)))
}

/// `%b` reads `\101` as well as the `\0101` of `echo`.
fn with_octal_zeros(text: &str) -> String {
    let mut out = String::new();
    let mut is_escaped = false;
    for c in text.chars() {
        if is_escaped && matches!(c, '1'..='7') {
            out.push('0');
        }
        out.push(c);
        is_escaped = c == '\\' && !is_escaped;
    }
    out
}

/// A backslash before everything special: `%q`.
fn shell_escape(word: &str) -> String {
    let mut escaped = String::new();
    for c in word.chars() {
        if !c.is_alphanumeric() && !"_-./:=+@%".contains(c) {
            escaped.push('\\');
        }
        escaped.push(c);
    }
    escaped
}
