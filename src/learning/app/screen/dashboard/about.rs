//! What the scenario says about itself, and what podlab has assumed about it.

use podlab_scenario::experiment::is_stepless;

use crate::context::Context;
use crate::outcome::{assumptions, overview};
use crate::screen::Screen;
use crate::screen_name::ScreenName;
use crate::view_name::View;

#[derive(Default)]
pub struct AboutScreen {
    pub top: usize,
}

/// In Markdown.
#[must_use]
pub fn text(context: &Context<'_>) -> String {
    let Some(session) = context.session() else { return String::new() };
    let (scenario, cluster) = (session.scenario(), session.cluster());
    let spec = scenario.spec();
    // A timeline tells its steps when their time has come.
    let steps = spec.steps.iter().filter(|step| step.entry.is_none());
    let texts = [&spec.summary].into_iter().chain(steps.map(|step| &step.say));
    let mut paragraphs = Vec::from_iter(texts.map(|text| context.read(text).to_owned()));
    if is_stepless(scenario) {
        paragraphs.extend(overview::sentences(context.locale, scenario, cluster));
        paragraphs.extend(assumptions::sentences(context.locale, cluster));
    }
    paragraphs.retain(|paragraph| !paragraph.is_empty());
    paragraphs.dedup();
    paragraphs.join("\n\n")
}

impl Screen for AboutScreen {
    fn name(&self) -> ScreenName {
        ScreenName::About
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text(View::About.caption())
    }

    fn scroll_to(&mut self, top: usize) {
        self.top = top;
    }
}
