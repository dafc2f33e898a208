//! Asks for confirmation before an action that cannot be undone with a key.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::widgets::{Clear, Widget};

use podlab_app::action::Action;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_app::web::command::{Button, Command, Key};
use podlab_app::web::content::{Content, Dialog, Remark};

use super::ui_command::UiCommand;
use super::{Cover, Screen};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::{pane, text};

/// A question, and the command to execute if the answer is yes.
pub(crate) struct Confirm {
    paragraphs: Vec<String>,
    /// `None` for a question that is answered with yes or no.
    offer: Option<Offer>,
    command: Option<UiCommand>,
}

/// The words of a dialog that offers to begin something.
pub(crate) struct Offer {
    pub(crate) title: String,
    /// The text ids of its buttons.
    pub(crate) accept: &'static str,
    pub(crate) decline: &'static str,
}

impl Confirm {
    #[must_use]
    pub(crate) fn new(question: String, command: UiCommand) -> Self {
        Self { paragraphs: vec![question], offer: None, command: Some(command) }
    }

    pub(crate) fn offering(offer: Offer, paragraphs: Vec<String>, command: UiCommand) -> Self {
        Self { paragraphs, offer: Some(offer), command: Some(command) }
    }

    fn answers_or(&self, usual: [&'static str; 2]) -> [&'static str; 2] {
        self.offer.as_ref().map_or(usual, |offer| [offer.accept, offer.decline])
    }
}

impl Screen for Confirm {
    fn name(&self) -> ScreenName {
        ScreenName::Confirm
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        self.offer.as_ref().map_or_else(|| context.text("confirm-title"), |it| it.title.clone())
    }

    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        Cover::Box { width: 50, height: if self.offer.is_some() { 75 } else { 20 } }
    }

    fn update(&mut self, action: &Action, _context: &ScreenContext<'_>) -> Vec<UiCommand> {
        match (action, self.command.take()) {
            (Action::Enter, Some(command)) => vec![UiCommand::Close, command],
            (Action::Back | Action::Interrupt | Action::Quit, _) => vec![UiCommand::Close],
            // Every other key is swallowed, so that nothing happens behind the question.
            (_, command) => {
                self.command = command;
                vec![UiCommand::Handled]
            }
        }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let columns = usize::from(area.width).saturating_sub(4);
        let paragraphs = Vec::from_iter(self.paragraphs.iter().map(|it| text::wrap(it, columns)));
        let lines = paragraphs.join(&String::new());
        let height = (lines.len() as u16 + 4).min(area.height);
        let mut used = Rect { height, ..area };
        if self.offer.is_some() {
            // What is behind has nothing to do with what is about to begin.
            Clear.render(buffer.area, buffer);
            used.y += (area.height - height) / 2;
        }
        let inside = pane::popup(buffer, used, context.theme, &self.title(context));
        hits.shrink_box(area, used);

        for (row, line) in (0..).zip(&lines) {
            text::put_at(buffer, inside, (1, row), line, context.style(Meaning::Text));
        }

        let [yes, no] = self.answers_or(["key-yes", "key-no"]);
        let mut at = Position::new(1, lines.len() as u16 + 1);
        for (key, id, action) in [("enter", yes, Action::Enter), ("esc", no, Action::Back)] {
            let label = format!("{key} {}", context.text(id));
            text::put_at(buffer, inside, at.into(), &label, context.style(Meaning::Key));
            hits.add_text(inside, at, text::width(&label), Target::Button(action));
            at.x += text::width(&label) as u16 + 3;
        }
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        let button = |text, key| Button::new(context.text(text), Command::ToFront { key });
        let remark = |text: &String| Remark { text: text.clone(), meaning: Meaning::Text };
        let remarks = self.paragraphs.iter().map(remark).collect();
        let [yes, no] = self.answers_or(["page-yes", "page-no"]);
        let buttons = vec![button(no, Key::Back), button(yes, Key::Enter).main_if(true)];
        Dialog { title: self.title(context), remarks, buttons, ..Dialog::default() }.into()
    }
}
