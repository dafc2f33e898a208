//! C `printf` formatting of numbers and strings: flags, width, precision. And ages in words.

/// The upper limit for width and precision.
pub const WIDTH_MAX: usize = 65_000;

/// The error for a width or a precision beyond [`WIDTH_MAX`].
pub fn too_wide() -> String {
    format!("podlab does not model a width or precision above {WIDTH_MAX}")
}

/// A parsed conversion specification such as `%-5.2f`.
#[derive(Clone, Debug, Default)]
pub struct Spec {
    /// `-`, `+`, a space, `0`, `#`.
    pub flags: String,
    pub width: usize,
    pub precision: Option<usize>,
}

impl Spec {
    pub fn is_too_wide(&self) -> bool {
        self.width.max(self.precision.unwrap_or(0)) > WIDTH_MAX
    }

    /// For padding a number to which the precision has already been applied.
    pub fn without_precision(&self) -> Self {
        Self { precision: None, flags: self.flags.clone(), width: self.width }
    }
}

pub fn sign_prefix(is_negative: bool, spec: &Spec) -> &'static str {
    if is_negative {
        "-"
    } else if spec.flags.contains('+') {
        "+"
    } else if spec.flags.contains(' ') {
        " "
    } else {
        ""
    }
}

/// Joins sign and digits, with leading zeros if the specification asks for them.
pub fn zero_pad(sign: &str, digits: &str, spec: &Spec) -> String {
    // As in C, a precision or the flag `-` cancels the flag `0`.
    let zeros = match spec.precision {
        Some(precision) => precision,
        None if spec.flags.contains('0') && !spec.flags.contains('-') => {
            spec.width.saturating_sub(sign.len())
        }
        None => 0,
    };
    format!("{sign}{digits:0>zeros$}")
}

pub fn pad_to_width(text: &str, spec: &Spec) -> String {
    let width = spec.width;
    if spec.flags.contains('-') { format!("{text:<width$}") } else { format!("{text:>width$}") }
}

/// Implements `%f`, `%e` and `%g`.
pub fn format_float(number: f64, letter: char, precision: Option<usize>) -> String {
    let places = precision.unwrap_or(6).min(WIDTH_MAX);
    match letter {
        'f' | 'F' => format!("{number:.places$}"),
        'e' | 'E' => format_exponential(number, places),
        _ => format_general(number, places.max(1)),
    }
}

/// `%g`: the precision counts significant digits, and the exponent chooses the form.
fn format_general(number: f64, significant: usize) -> String {
    let scientific = format_exponential(number, significant - 1);
    let exponent = scientific.split_once('e').and_then(|(_, exponent)| exponent.parse().ok());
    let exponent: isize = exponent.unwrap_or(0);
    let text = match (significant - 1).checked_add_signed(-exponent) {
        Some(places) if exponent >= -4 => format!("{number:.places$}"),
        _ => scientific,
    };

    // Trailing zeros go, and the point with them.
    let (mut digits, tail) = text.split_at(text.find('e').unwrap_or(text.len()));
    if digits.contains('.') {
        digits = digits.trim_end_matches('0').trim_end_matches('.');
    }
    format!("{digits}{tail}")
}

/// `%e`. C gives the exponent a sign and at least two digits; Rust does neither.
fn format_exponential(number: f64, places: usize) -> String {
    let text = format!("{number:.places$e}");
    let Some((digits, exponent)) = text.split_once('e') else { return text };
    let (sign, exponent) =
        exponent.strip_prefix('-').map_or(("+", exponent), |exponent| ("-", exponent));
    format!("{digits}e{sign}{exponent:0>2}")
}

/// `About a minute`. Source: docker/go-units, `HumanDuration`.
#[must_use]
pub fn human_duration(seconds: u64) -> String {
    let hours = (seconds + 1_800) / 3_600;
    match seconds {
        0 => "Less than a second".to_owned(),
        1 => "1 second".to_owned(),
        2..60 => format!("{seconds} seconds"),
        60..120 => "About a minute".to_owned(),
        120..3_600 => format!("{} minutes", seconds / 60),
        _ if hours == 1 => "About an hour".to_owned(),
        _ if hours < 48 => format!("{hours} hours"),
        _ if hours < 24 * 14 => format!("{} days", hours / 24),
        _ if hours < 24 * 60 => format!("{} weeks", hours / 24 / 7),
        _ if hours < 24 * 365 * 2 => format!("{} months", hours / 24 / 30),
        _ => format!("{} years", hours / 24 / 365),
    }
}
