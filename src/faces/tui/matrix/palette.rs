//! The colours and marks of the picture. A colour never stands alone.

use ratatui::buffer::Buffer;
use ratatui::style::{Color, Modifier, Style};

use podlab_app::picture::ink::Ink;
use podlab_app::picture::phrase::Phrase;
use podlab_picture::Mark;

use crate::theme::{Colours, Theme};

/// The colour behind an area.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Tint {
    Lane,
    DeadLane,
    Header,
    DeadHeader,
    /// Something that lies across the lanes.
    Band,
    Good,
    Busy,
    Bad,
    Link,
    /// Claims and their disks, which often touch the Service below them.
    Disk,
    Grey,
    /// A Pod that the learner's last command has touched.
    Yours,
    /// A part of a quota.
    Share,
    /// A step of a scenario that waits for the user.
    Narration,
}

fn colour(theme: Theme, rgb: u32, indexed: u8, sixteen: Option<Color>) -> Option<Color> {
    match theme.colours {
        Colours::True => Some(Color::from_u32(rgb)),
        Colours::Indexed => Some(Color::Indexed(indexed)),
        Colours::Sixteen => sixteen,
        Colours::None => None,
    }
}

impl Tint {
    pub(crate) fn of(mark: Mark) -> Self {
        match mark {
            Mark::Ready => Self::Good,
            Mark::Veiled | Mark::Done | Mark::Unknown => Self::Grey,
            Mark::Starting | Mark::Waiting | Mark::Terminating => Self::Busy,
            Mark::Missing | Mark::Broken => Self::Bad,
        }
    }

    /// Whether it is the colour of one object.
    pub(crate) fn is_card(self) -> bool {
        !matches!(self, Self::Lane | Self::DeadLane | Self::Header | Self::DeadHeader | Self::Band)
    }

    pub(crate) fn style(self, theme: Theme) -> Style {
        // The dark greens and blues among the 256 colours glare, so most cards are grey there.
        let (rgb, indexed) = match self {
            Self::Lane => (0x1b1e2a, 234),
            Self::DeadLane => (0x2b181d, 233),
            Self::Header | Self::Grey => (0x2b3042, 237),
            Self::Band => (0x232838, 236),
            Self::Good => (0x1f3b30, 237),
            Self::Busy => (0x44371f, 237),
            Self::Bad | Self::DeadHeader => (0x4d232b, 52),
            Self::Link => (0x1b324e, 237),
            Self::Disk => (0x36363c, 236),
            Self::Yours => (0x3d3163, 53),
            Self::Share => (0x2d5a8c, 24),
            Self::Narration => (0x2e2548, 237),
        };
        Style { bg: colour(theme, rgb, indexed, None), ..Style::new() }
    }
}

pub(crate) fn selection(theme: Theme) -> Style {
    match colour(theme, 0x3e2a76, 54, None) {
        Some(violet) => Style::new().bg(violet),
        None => Style::new().add_modifier(Modifier::REVERSED),
    }
}

/// Gives an [`Ink`] its colour in a terminal.
pub(crate) trait InkStyle {
    fn style(self, theme: Theme) -> Style;
}

impl InkStyle for Ink {
    fn style(self, theme: Theme) -> Style {
        let (rgb, indexed, sixteen) = match self {
            Self::Plain => (0xd7dae0, 253, None),
            Self::Strong => (0xffffff, 231, None),
            Self::Muted => (0xa2aabe, 248, None),
            Self::Faint => (0x5f6780, 242, Some(Color::DarkGray)),
            Self::Good => (0x6fd49a, 114, Some(Color::Green)),
            // The yellow of sixteen colours cannot be read on white.
            Self::Busy => (0xf2bd62, 221, None),
            Self::Bad | Self::Alarm => (0xff7a85, 210, Some(Color::Red)),
            Self::Link => (0x6cb6ff, 75, Some(Color::Blue)),
            Self::Yours => (0xc3a6ff, 183, Some(Color::Magenta)),
        };
        let style = Style { fg: colour(theme, rgb, indexed, sixteen), ..Style::new() };
        if matches!(self, Self::Strong | Self::Alarm) {
            style.add_modifier(Modifier::BOLD)
        } else {
            style
        }
    }
}

/// Paints a phrase from `x` up to `end`.
pub(crate) fn paint(
    phrase: &Phrase,
    theme: Theme,
    mut x: u16,
    y: u16,
    end: u16,
    buffer: &mut Buffer,
) {
    // A wide character resets its second cell, which has to keep its tint.
    let columns = x..end.min(x.saturating_add(phrase.width()));
    let tints: Vec<Color> = columns.clone().map(|x| buffer[(x, y)].bg).collect();

    for (words, ink) in phrase.pieces() {
        if x < end {
            (x, _) = buffer.set_stringn(x, y, words, usize::from(end - x), ink.style(theme));
        }
    }
    columns.zip(tints).for_each(|(x, tint)| buffer[(x, y)].bg = tint);
}
