//! C `printf` formatting of numbers and strings: flags, width, precision.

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
    match spec {
        _ if is_negative => "-",
        Spec { flags, .. } if flags.contains('+') => "+",
        Spec { flags, .. } if flags.contains(' ') => " ",
        _ => "",
    }
}

/// Joins sign and digits, with leading zeros if the specification asks for them.
pub fn zero_pad(sign: &str, digits: &str, spec: &Spec) -> String {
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
        _ => {
            // `%g`: the precision counts significant digits, and the exponent chooses the form.
            let places = places.max(1);
            let scientific = format_exponential(number, places - 1);
            let exponent: i32 = scientific
                .split_once('e')
                .and_then(|(_, exponent)| exponent.parse().ok())
                .unwrap_or(0);
            let text = if exponent < -4 || exponent >= i32::try_from(places).unwrap_or(i32::MAX) {
                scientific
            } else {
                let behind =
                    usize::try_from(i32::try_from(places).unwrap_or(0) - 1 - exponent).unwrap_or(0);
                format!("{number:.behind$}")
            };

            // Trailing zeros go, and the point with them.
            let (digits, tail) =
                text.split_once('e').map_or((text.as_str(), String::new()), |(digits, tail)| {
                    (digits, format!("e{tail}"))
                });
            let digits = if digits.contains('.') {
                digits.trim_end_matches('0').trim_end_matches('.')
            } else {
                digits
            };
            format!("{digits}{tail}")
        }
    }
}

fn format_exponential(number: f64, places: usize) -> String {
    let text = format!("{number:.places$e}");
    let Some((digits, exponent)) = text.split_once('e') else { return text };
    let (sign, exponent) =
        exponent.strip_prefix('-').map_or(("+", exponent), |exponent| ("-", exponent));
    format!("{digits}e{sign}{exponent:0>2}")
}
