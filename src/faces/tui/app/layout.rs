//! Where the screens and a long message are on the terminal.

use ratatui::layout::Rect;

use crate::screen::{BESIDE_MIN, Cover, Screen, ScreenName};
use crate::screen_context::ScreenContext;

/// The rows that the screens keep, however long a message is.
const BODY_ROWS_MIN: u16 = 4;

/// The rows between the bars at the top and those at the bottom.
#[derive(Clone, Copy)]
pub(super) struct Layout {
    /// The area of the screens.
    pub(super) body: Rect,
    /// The rows of a long message, below the screens. Without any, the message is shown in the
    /// last line, instead of the key hints.
    pub(super) message: Rect,
}

impl Layout {
    pub(super) fn new(area: Rect, has_session: bool, message_rows: usize) -> Self {
        // A session has two rows of tabs above, and the time bar and the key hints below.
        let (top, bottom) = if has_session { (2, 2) } else { (0, 1) };
        let height = area.height.saturating_sub(top + bottom);

        let fitting = message_rows.min(height.saturating_sub(BODY_ROWS_MIN).into()) as u16;
        let message_rows = if fitting > 1 { fitting } else { 0 };

        let body = Rect { y: area.y + top, height: height - message_rows, ..area };
        Self { body, message: Rect { y: body.bottom(), height: message_rows, ..area } }
    }
}

/// The part of the body that is left for the screens behind the one in front.
pub(super) fn behind(body: Rect, front: &dyn Screen, context: &ScreenContext<'_>) -> Rect {
    match front.cover(context) {
        cover @ Cover::Bottom(_) => {
            Rect { height: body.height - covered(body, cover, context).height, ..body }
        }
        // The task has to be wrapped to the half that an editor leaves.
        Cover::Beside if front.name() == ScreenName::Prompt => context.preferences().halves(body).0,
        _ => body,
    }
}

/// The part of the body that a screen covers.
pub(super) fn covered(body: Rect, cover: Cover, context: &ScreenContext<'_>) -> Rect {
    match cover {
        Cover::Whole => body,
        Cover::Beside if body.width < BESIDE_MIN => body,
        Cover::Beside => context.preferences().halves(body).1,
        // On a small terminal a large box covers everything, to save space.
        Cover::Box { width, .. } if width > 80 && body.width < 100 => body,
        Cover::Box { width, height } => {
            let width = (body.width * width / 100).max(70.min(body.width));
            let height = (body.height * height / 100).max(12.min(body.height));
            Rect {
                x: body.x + (body.width - width) / 2,
                y: body.y + (body.height - height) / 2,
                width,
                height,
            }
        }
        Cover::Bottom(rows) => {
            let height = rows.min(body.height);
            Rect { y: body.bottom() - height, height, ..body }
        }
        Cover::Line => {
            Rect { y: body.bottom().saturating_sub(1), height: body.height.min(1), ..body }
        }
    }
}
