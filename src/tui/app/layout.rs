//! Where the screens are on the terminal.

use ratatui::layout::Rect;

use crate::screen::{BESIDE_MIN, Cover, halves};

/// The area of the screens, without the bars.
pub(super) fn body(area: Rect, has_session: bool) -> Rect {
    let (top, bottom) = if has_session { (2, 2) } else { (0, 1) };
    Rect { y: area.y + top, height: area.height.saturating_sub(top + bottom), ..area }
}

/// The part of the body that a screen covers.
pub(super) fn covered(body: Rect, cover: Cover) -> Rect {
    match cover {
        Cover::Whole => body,
        Cover::Beside if body.width < BESIDE_MIN => body,
        Cover::Beside => halves(body).1,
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
