//! Text is readable: WCAG's contrast of 4.5:1, and 3:1 for what is disabled.

use ratatui::style::{Color, Modifier};

use podlab_app::symbols::{Glyphs, Meaning};
use podlab_engine::SortedSet;
use podlab_scenario::Language;
use podlab_test_macros::slow;

use super::{LAB, open_in};
use crate::capture::picture;
use crate::tests::LARGE;
use crate::theme::{Colours, Theme};

/// Source: WCAG 2.2, "relative luminance".
fn luminance(colour: Color) -> f64 {
    let hex = picture::colour(colour).expect("every cell has both colours");
    let channel = |at: usize| {
        let value = f64::from(u8::from_str_radix(&hex[at..at + 2], 16).unwrap()) / 255.0;
        if value <= 0.040_45 { value / 12.92 } else { ((value + 0.055) / 1.055).powf(2.4) }
    };
    0.2126 * channel(1) + 0.7152 * channel(3) + 0.0722 * channel(5)
}

fn contrast(one: Color, other: Color) -> f64 {
    let (one, other) = (luminance(one) + 0.05, luminance(other) + 0.05);
    one.max(other) / one.min(other)
}

#[slow]
#[test]
fn every_letter_and_digit_stands_out_from_its_ground() {
    let steps = [
        "",
        "1",
        "4 wait:3s",
        "/",
        "'zone'",
        "esc enter",
        "w",
        "esc tab",
        "tab",
        "tab",
        "tab",
        "tab down down 2 wait:1s",
        "?",
    ];
    let mut weak = SortedSet::new();
    for colours in [Colours::True, Colours::Indexed] {
        let theme = Theme { colours, glyphs: Glyphs::Unicode };
        let disabled = theme.style(Meaning::Gone).fg;
        let mut user = open_in(&LAB, LARGE, Language::English, theme);

        for keys in steps {
            user.press(keys);
            let frame = user.frame();
            let cells = frame.content().iter();
            for cell in cells.filter(|cell| cell.symbol().chars().any(char::is_alphanumeric)) {
                let least = if Some(cell.fg) == disabled { 3.0 } else { 4.5 };
                if contrast(cell.fg, cell.bg) < least || cell.modifier.contains(Modifier::DIM) {
                    weak.insert(format!("after {keys:?}: {} on {}", cell.fg, cell.bg));
                }
            }
        }
    }
    assert_eq!(weak, SortedSet::new());
}
