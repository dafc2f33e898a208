//! Input events of the app. They are independent of any terminal library, so that the app also runs
//! in a browser.

use schemars::JsonSchema;

use podlab_app::key::KeyEvent;

#[cfg(feature = "crossterm")]
mod crossterm;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Event {
    Key(KeyEvent),
    Paste(String),
    /// The left mouse button went down and came up again. Cells count from 0.
    Click {
        column: u16,
        row: u16,
    },
    Mouse {
        action: MouseAction,
        column: u16,
        row: u16,
    },
    /// The wheel, where the position of the mouse is not known.
    ScrollUp,
    ScrollDown,
    /// Whether the window has the focus now.
    Focus(bool),
    /// Columns and rows.
    Resize(u16, u16),
    /// Something that the app has no use for, such as a key release.
    Ignored,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum MouseAction {
    /// Of the left button, as are the next two.
    Press,
    Drag,
    Release,
    /// With no button held.
    Move,
    RightPress,
    WheelUp,
    WheelDown,
}
