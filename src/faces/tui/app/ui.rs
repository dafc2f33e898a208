//! The app as a terminal of a certain size sees it.

use std::ops::Deref;

use ratatui::layout::Rect;

use podlab_app::App;
use podlab_app::context::Context;
use podlab_app::screen_name::ScreenName;

use super::layout::Layout;
use crate::memory::Memory;
use crate::screen::PreviewPlace;
use crate::screen::open::drawing;
use crate::screen_context::ScreenContext;
use crate::theme::Theme;

#[derive(Clone, Copy)]
pub(crate) struct Ui<'a> {
    pub(crate) app: &'a App,
    pub(crate) theme: Theme,
    /// Without the bars of a class.
    pub(crate) area: Rect,
    pub(crate) memory: &'a Memory,
}

impl Deref for Ui<'_> {
    type Target = App;

    fn deref(&self) -> &App {
        self.app
    }
}

impl<'a> Ui<'a> {
    pub(crate) fn layout(&self) -> Layout {
        Layout::of(&self.context_in(self.area, self.workspace.front()), &self.workspace)
    }

    /// What a screen may read, if the screen `front` has the keys.
    pub(crate) fn context(&self, front: ScreenName) -> ScreenContext<'a> {
        self.context_in(self.layout().body, front)
    }

    pub(crate) fn context_in(&self, body: Rect, front: ScreenName) -> ScreenContext<'a> {
        let app = Context { front, ..self.app.context() };
        ScreenContext { app, theme: self.theme, body, is_front: true, memory: self.memory }
    }

    /// The same for the screen at a depth, in its own area.
    pub(crate) fn context_at(&self, depth: usize) -> ScreenContext<'a> {
        let layout = self.layout();
        let context = self.context_in(layout.body, self.workspace.front());
        ScreenContext {
            body: layout.area_of(&self.workspace.screens()[depth], &context),
            ..context
        }
    }

    /// Where home has room for its running cluster, while no session is open.
    pub(super) fn preview_place(&self) -> Option<PreviewPlace> {
        let home = self.workspace.screens().first().filter(|_| self.active.is_none())?;
        let context = self.context(home.name());
        drawing(home).preview_place(&context, context.body)
    }
}
