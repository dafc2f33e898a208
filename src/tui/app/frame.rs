//! Draws a frame: the bars and the visible screens.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::widgets::{Clear, Widget};

use super::App;
use crate::guidance::assessment;
use crate::screen::{BESIDE_MIN, Cover, Screen, ScreenName, halves};
use crate::screen_context::ScreenContext;
use crate::theme::Meaning;
use crate::widget::{footer, text, time_bar, top_bar};

const MESSAGE_ROWS_MAX: usize = 3;

impl App {
    /// What a screen may read, if the screen `front` is in front.
    pub(crate) fn context(&self, front: ScreenName) -> ScreenContext<'_> {
        let body = self.body();
        ScreenContext {
            theme: self.theme,
            locale: &self.locale,
            lesson_list: &self.lesson_list,
            active: self.active.as_ref(),
            class: self.class.as_ref(),
            body,
            is_front: true,
            front,
        }
    }

    /// What a screen may read while it is in front.
    pub(crate) fn context_of(&self, screen: &dyn Screen) -> ScreenContext<'_> {
        let context = self.context(screen.name());
        ScreenContext { body: covered(context.body, screen.cover(&context)), ..context }
    }

    /// The area of the screens, without the bars.
    fn body(&self) -> Rect {
        let (top, bottom) = if self.active.is_some() { (2, 2) } else { (0, 1) };
        let height = self.area.height.saturating_sub(top + bottom);
        Rect { y: self.area.y + top, height, ..self.area }
    }

    /// Draws everything; returns the position of the text cursor.
    pub fn draw(&mut self, area: Rect, buffer: &mut Buffer) -> Option<Position> {
        self.area = self.draw_class(self.draw_author_pane(area, buffer), buffer)?;
        if let Some(percent) = self.loading_percent() {
            self.draw_loading(percent, buffer);
            return None;
        }

        let cursor = self.frame(buffer);
        self.share_frame(buffer);
        cursor
    }

    fn frame(&self, buffer: &mut Buffer) -> Option<Position> {
        if self.area.width < 20 || self.area.height < 8 {
            buffer.set_stringn(
                self.area.x,
                self.area.y,
                "80x24, please",
                usize::from(self.area.width),
                self.theme.style(Meaning::Warning),
            );
            return None;
        }

        let context = self.context(self.front().name());
        // Drawing begins with the last screen that covers everything behind it.
        let is_whole = |cover| {
            cover == Cover::Whole || cover == Cover::Beside && context.body.width < BESIDE_MIN
        };
        let first =
            self.stack.iter().rposition(|screen| is_whole(screen.cover(&context))).unwrap_or(0);

        let last = self.front().cover(&context);
        // The screen behind a bottom pane gets the rows above it, so that both are visible.
        let taken =
            if matches!(last, Cover::Bottom(_)) { covered(context.body, last).height } else { 0 };
        let left = Rect { height: context.body.height - taken, ..context.body };

        let mut cursor = None;
        let front = self.stack.len() - 1;
        for (place, screen) in self.stack.iter().enumerate().skip(first) {
            let cover = screen.cover(&context);
            // A bottom pane that is not in front would hide the story.
            let is_between = place < front && matches!(cover, Cover::Bottom(_));
            if is_between && matches!(last, Cover::Beside | Cover::Bottom(_)) {
                continue;
            }

            let body = if matches!(cover, Cover::Bottom(_)) { context.body } else { left };
            let area = covered(body, cover);
            let context = ScreenContext { body: area, is_front: place == front, ..context };
            screen.draw(&context, area, buffer);
            cursor = screen.cursor(&context, area);
        }

        self.bars(&context, buffer);
        cursor
    }

    fn bars(&self, context: &ScreenContext<'_>, buffer: &mut Buffer) {
        let area = self.area;
        if let Some(session) = self.session() {
            let title = session.scenario().spec().title.get(context.language());
            let mut path = vec![
                assessment::time_left(context, session)
                    .map_or(title.to_owned(), |left| format!("{title} ({left})")),
            ];
            path.extend(self.stack.iter().skip(1).map(|screen| screen.title(context)));
            top_bar::draw(context, &path, self.view, Rect { height: 2, ..area }, buffer);
            time_bar::draw(context, Rect { y: area.bottom() - 2, height: 1, ..area }, buffer);
        }

        let line = Rect { y: area.bottom() - 1, height: 1, ..area };
        match &self.notification {
            Some(notification) => {
                let head = format!(" {} ", context.theme.symbol(notification.meaning));
                let rows = text::hanging(
                    &head,
                    notification.text.lines().next().unwrap_or_default(),
                    area.width.into(),
                );
                // A long message covers the rows above.
                for (y, row) in
                    (area.y..area.bottom()).rev().zip(rows.iter().take(MESSAGE_ROWS_MAX).rev())
                {
                    let line = Rect { y, ..line };
                    Clear.render(line, buffer);
                    buffer.set_style(line, context.style(Meaning::Bar));
                    text::put_at(buffer, line, (0, 0), row, context.style(notification.meaning));
                }
            }
            None => footer::draw(context, self.front().name(), line, buffer),
        }
    }
}

fn covered(body: Rect, cover: Cover) -> Rect {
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
