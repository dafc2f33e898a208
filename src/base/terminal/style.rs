//! Colours and attributes of text, and the sequence that sets them (SGR).

/// Colours are numbers in the palette of xterm; `None` is the terminal's own.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Style {
    pub foreground: Option<u8>,
    pub background: Option<u8>,
    pub is_bold: bool,
    pub is_dim: bool,
    pub is_italic: bool,
    pub is_underlined: bool,
    pub is_reversed: bool,
}

impl Style {
    /// Applies the parameters of `CSI … m`.
    pub(crate) fn apply(&mut self, parameters: &str) {
        let mut parameters = parameters.split(';');
        while let Some(parameter) = parameters.next() {
            let (code, details) = parameter.split_once(':').unwrap_or((parameter, ""));
            match number(code) {
                0 => *self = Self::default(),
                1 => self.is_bold = true,
                2 => self.is_dim = true,
                3 => self.is_italic = true,
                4 => self.is_underlined = details != "0",
                7 => self.is_reversed = true,
                22 => *self = Self { is_bold: false, is_dim: false, ..*self },
                23 => self.is_italic = false,
                24 => self.is_underlined = false,
                27 => self.is_reversed = false,
                code @ 30..=37 => self.foreground = Some(code - 30),
                38 => self.foreground = extended_colour(details, &mut parameters),
                39 => self.foreground = None,
                code @ 40..=47 => self.background = Some(code - 40),
                48 => self.background = extended_colour(details, &mut parameters),
                49 => self.background = None,
                // The colour of the underline is not kept, but its parameters are no attributes.
                58 => _ = extended_colour(details, &mut parameters),
                code @ 90..=97 => self.foreground = Some(code - 90 + 8),
                code @ 100..=107 => self.background = Some(code - 100 + 8),
                _ => {}
            }
        }
    }
}

fn number(text: &str) -> u8 {
    if text.is_empty() { 0 } else { text.parse().unwrap_or(u8::MAX) }
}

/// Reads `5;N`, or `2;R;G;B`, which becomes the nearest colour of the palette's cube. They are the
/// `details` behind a colon, or else the `following` parameters.
fn extended_colour(details: &str, following: &mut dyn Iterator<Item = &str>) -> Option<u8> {
    let parts: Vec<u8> = if details.is_empty() {
        let kind = number(following.next()?);
        let count = if kind == 2 { 3 } else { 1 };
        std::iter::once(kind).chain(following.take(count).map(number)).collect()
    } else {
        details.split(':').map(number).collect()
    };

    match parts[..] {
        [5, index] => Some(index),
        [2, .., red, green, blue] => Some(16 + 36 * level(red) + 6 * level(green) + level(blue)),
        _ => None,
    }
}

/// The nearest of the cube's levels, which are 0, 95, 135, 175, 215 and 255.
fn level(intensity: u8) -> u8 {
    match intensity {
        0..48 => 0,
        48..115 => 1,
        _ => (intensity - 35) / 40,
    }
}
