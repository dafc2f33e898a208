//! The two views: the page, and the terminal. Each remembers what it has sent, and sends only what has changed.

use podlab_page::{Occasion, Page};
use podlab_tui::TerminalApp;

use crate::ansi::AnsiScreen;
use crate::protocol::{HitArea, Response};

pub(crate) enum View {
    Terminal(TerminalView),
    Page(Box<Page>),
}

pub(crate) struct TerminalView {
    screen: AnsiScreen,
    hit_areas: Vec<HitArea>,
}

impl View {
    pub(crate) fn terminal(columns: u16, rows: u16) -> Self {
        Self::Terminal(TerminalView {
            screen: AnsiScreen::new(columns, rows),
            hit_areas: Vec::new(),
        })
    }

    pub(crate) fn update(
        &mut self,
        app: &mut TerminalApp,
        occasion: Occasion,
        response: &mut Response,
    ) {
        match self {
            Self::Terminal(view) if app.take_dirty() => view.draw(app, response),
            Self::Terminal(_) => {}
            Self::Page(page) => response.changes = page.update(app, occasion),
        }
    }
}

impl TerminalView {
    fn draw(&mut self, app: &mut TerminalApp, response: &mut Response) {
        response.ansi = self.screen.draw(|buffer| app.draw(buffer.area, buffer));

        let areas = app.hit_areas().gestures().map(|(area, gesture)| HitArea {
            column: area.x,
            row: area.y,
            width: area.width,
            height: area.height,
            gesture,
        });
        let areas: Vec<HitArea> = areas.collect();
        if areas != self.hit_areas {
            self.hit_areas.clone_from(&areas);
            response.hit_areas = Some(areas);
        }
    }
}
