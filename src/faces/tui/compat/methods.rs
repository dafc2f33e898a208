//! The methods of living types whose released signatures name released types.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::compat::action::{Action, to_living};
use podlab_app::compat::screen_name::ScreenName;
use podlab_app::compat::text_view::{Device, PageBlock, page_block};
use podlab_app::plain::block::Block;
use podlab_model::ObjectKey;

use super::context::ScreenContext;
use super::transcript::Transcript;
use super::ui_command::UiCommand;
use crate::app::App;
use crate::plain::PlainMode;
use crate::screen::hall::HallScreen;
use crate::screen::help::Help;
use crate::screen::route::RouteScreen;
use crate::screen::story_pane::StoryPane;
use crate::screen::topology::Topology;
use crate::widget::plot::Plot;

impl Topology {
    /// Handles an action while it is drawn in `area`.
    pub fn handle(
        &mut self,
        action: &Action,
        context: &ScreenContext<'_>,
        area: Rect,
    ) -> Vec<UiCommand> {
        let Some(action) = to_living(action) else { return Vec::new() };
        UiCommand::of_all(self.update_in(&action, &context.living(), area))
    }
}

impl HallScreen {
    /// Handles an action while it is drawn in `area`.
    pub fn handle(
        &mut self,
        action: &Action,
        context: &ScreenContext<'_>,
        area: Rect,
    ) -> Vec<UiCommand> {
        let Some(action) = to_living(action) else { return Vec::new() };
        UiCommand::of_all(self.update_in(&action, &context.living(), area))
    }
}

impl StoryPane {
    /// Handles an action while it is drawn in `area`.
    pub fn handle(
        &mut self,
        action: &Action,
        context: &ScreenContext<'_>,
        area: Rect,
    ) -> Option<UiCommand> {
        self.update_in(&to_living(action)?, &context.living(), area).map(UiCommand::of)
    }
}

impl Help {
    #[must_use]
    pub fn new(screen: ScreenName) -> Self {
        Self::of(screen.into())
    }
}

impl RouteScreen {
    #[must_use]
    pub fn to_service(context: &ScreenContext<'_>, key: &ObjectKey) -> Self {
        Self::of_service(&context.living(), key)
    }
}

impl Plot<'_> {
    pub fn draw(&self, context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
        self.paint(&context.living(), area, buffer);
    }
}

impl Transcript {
    #[must_use]
    pub fn new(context: &ScreenContext<'_>, columns: usize) -> Self {
        Self::of(&context.living(), columns)
    }
}

impl PlainMode {
    /// For a program that shows the blocks as a web page.
    #[must_use]
    pub fn on_page(device: Device) -> Self {
        Self::with_device(Some(device))
    }

    /// Turns the keys and commands that blocks name into buttons.
    #[must_use]
    pub fn for_page(&self, app: &App, blocks: Vec<Block>) -> Vec<PageBlock> {
        let device = self.device.unwrap_or(Device::Other);
        blocks.into_iter().map(|block| page_block(block, &app.ui.locale, device)).collect()
    }
}
