//! Asks for confirmation before an action that cannot be undone with a key.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};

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
pub struct Confirm {
    question: String,
    command: Option<UiCommand>,
}

impl Confirm {
    #[must_use]
    pub fn new(question: String, command: UiCommand) -> Self {
        Self { question, command: Some(command) }
    }
}

impl Screen for Confirm {
    fn name(&self) -> ScreenName {
        ScreenName::Confirm
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("confirm-title")
    }

    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        Cover::Box { width: 50, height: 20 }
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
        let lines = text::wrap(&self.question, usize::from(area.width).saturating_sub(4));
        let height = (lines.len() as u16 + 4).min(area.height);
        let used = Rect { height, ..area };
        let inside = pane::popup(buffer, used, context.theme, &context.text("confirm-title"));
        hits.shrink_box(area, used);

        for (row, line) in (0..).zip(&lines) {
            text::put_at(buffer, inside, (1, row), line, context.style(Meaning::Text));
        }

        let mut at = Position::new(1, lines.len() as u16 + 1);
        for (key, id, action) in
            [("enter", "key-yes", Action::Enter), ("esc", "key-no", Action::Back)]
        {
            let label = format!("{key} {}", context.text(id));
            text::put_at(buffer, inside, at.into(), &label, context.style(Meaning::Key));
            hits.add_text(inside, at, text::width(&label), Target::Button(action));
            at.x += text::width(&label) as u16 + 3;
        }
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        let button = |text, key| Button::new(context.text(text), Command::ToFront { key });
        let remarks = vec![Remark { text: self.question.clone(), meaning: Meaning::Text }];
        let buttons =
            vec![button("page-no", Key::Back), button("page-yes", Key::Enter).main_if(true)];
        Dialog { title: self.title(context), remarks, buttons, ..Dialog::default() }.into()
    }
}
