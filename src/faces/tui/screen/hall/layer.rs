//! Draws [`layer`](podlab_app::screen::hall::layer) in a terminal.

use ratatui::text::Line;

use podlab_app::screen::hall::layer::Layer;
use podlab_app::symbols::Meaning;

use crate::screen_context::ScreenContext;

pub(super) fn tabs(shown: Layer, context: &ScreenContext<'_>) -> Line<'static> {
    let tabs = Layer::ALL.map(|layer| {
        let meaning = if layer == shown { Meaning::Selected } else { Meaning::Muted };
        (format!(" {} ", context.text(layer.caption())), meaning)
    });
    context.spans(tabs.into())
}
