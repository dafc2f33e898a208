//! The released trait of screens, which every living screen implements through an adapter.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};

use podlab_app::action::Action as LivingAction;
use podlab_app::compat::action::{Action, to_living_on};
use podlab_app::compat::screen_name::{self, ScreenName};

use super::context::ScreenContext;
use super::ui_command::UiCommand;
use crate::hit::HitAreas;
use crate::screen::home::PreviewPlace;
use crate::screen::ui_command::EditResult;
use crate::screen::{self as living, Cover, PastedKeys};

pub trait Screen {
    fn name(&self) -> ScreenName;

    /// The title in the path at the top.
    fn title(&self, context: &ScreenContext<'_>) -> String;

    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        Cover::Whole
    }

    /// Handles an action. An empty result means that the app handles it by default.
    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand>;

    /// Receives the text typed into a screen in front, such as a filter.
    fn receive_text(&mut self, _word: &str) {}

    /// Once after the shell's pane was opened: the text that it is to begin with.
    fn take_beginning(&mut self) -> Option<String> {
        None
    }

    fn pasted_keys(&self) -> PastedKeys {
        if self.name().takes_text() { PastedKeys::Line } else { PastedKeys::None }
    }

    /// What an editor would save now.
    fn unsaved_edit(&self) -> Option<EditResult> {
        None
    }

    /// Whether it wants [`Self::work`] to be called, even while time is paused.
    fn has_work(&self) -> bool {
        false
    }

    /// Does a small part of something that takes longer than a frame.
    fn work(&self, _context: &ScreenContext<'_>) {}

    /// A screen implements this if nothing on it can be clicked, and else [`Self::paint`].
    fn draw(&self, context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
        self.paint(context, area, buffer, &mut HitAreas::default());
    }

    /// Draws, and adds what can be clicked to `hits`.
    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        _hits: &mut HitAreas,
    ) {
        self.draw(context, area, buffer);
    }

    /// The part of `area` that it leaves to the running cluster of home.
    fn preview_place(&self, _context: &ScreenContext<'_>, _area: Rect) -> Option<PreviewPlace> {
        None
    }

    fn cursor(&self, _context: &ScreenContext<'_>, _area: Rect) -> Option<Position> {
        None
    }
}

/// A living screen, or a released type that holds one.
pub trait Adapter {
    fn living(&self) -> &dyn living::Screen;

    fn living_mut(&mut self) -> &mut dyn living::Screen;

    fn commands(&mut self, action: &LivingAction, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        UiCommand::of_all(self.living_mut().update(action, &context.living()))
    }
}

impl<S: living::Screen> Adapter for S {
    fn living(&self) -> &dyn living::Screen {
        self
    }

    fn living_mut(&mut self) -> &mut dyn living::Screen {
        self
    }
}

/// A screen that another has asked to open.
pub(super) struct Opened(pub(super) Box<dyn living::Screen>);

impl Adapter for Opened {
    fn living(&self) -> &dyn living::Screen {
        self.0.as_ref()
    }

    fn living_mut(&mut self) -> &mut dyn living::Screen {
        self.0.as_mut()
    }
}

impl<S: Adapter> Screen for S {
    fn name(&self) -> ScreenName {
        screen_name::to_released(self.living().name())
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        self.living().title(&context.living())
    }

    fn cover(&self, context: &ScreenContext<'_>) -> Cover {
        self.living().cover(&context.living())
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        match to_living_on(self.living().name(), action) {
            Some(action) => self.commands(&action, context),
            None => Vec::new(),
        }
    }

    fn receive_text(&mut self, word: &str) {
        self.living_mut().receive_text(word)
    }

    fn take_beginning(&mut self) -> Option<String> {
        self.living_mut().take_beginning()
    }

    fn pasted_keys(&self) -> PastedKeys {
        self.living().pasted_keys()
    }

    fn unsaved_edit(&self) -> Option<EditResult> {
        self.living().unsaved_edit()
    }

    fn has_work(&self) -> bool {
        self.living().has_work()
    }

    fn work(&self, context: &ScreenContext<'_>) {
        self.living().work(&context.living())
    }

    fn draw(&self, context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
        let mut context = context.living();
        // The screen of a lesson lays itself out in the whole body.
        if self.living().name() == podlab_app::screen_name::ScreenName::Lesson {
            context.body = area;
        }
        self.living().paint(&context, area, buffer, &mut HitAreas::default())
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        self.living().paint(&context.living(), area, buffer, hits)
    }

    fn preview_place(&self, context: &ScreenContext<'_>, area: Rect) -> Option<PreviewPlace> {
        self.living().preview_place(&context.living(), area)
    }

    fn cursor(&self, context: &ScreenContext<'_>, area: Rect) -> Option<Position> {
        self.living().cursor(&context.living(), area)
    }
}
