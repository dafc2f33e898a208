//! The line in which the teacher writes to seats.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};

use podlab_app::action::{Action, ClassCommand};
use podlab_app::guidance::keys;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::web::command::{Button, Command, Key};
use podlab_app::web::content::{Content, Dialog, Remark};
use podlab_classroom::protocol::Order;

use crate::hit::HitAreas;
use crate::screen::ui_command::UiCommand;
use crate::screen::{Cover, Screen};
use crate::screen_context::ScreenContext;
use crate::widget::input::Input;
use crate::widget::{pane, text};

/// As much as fits into three rows of a seat's bar.
const COLUMNS_MAX: usize = 200;

pub(crate) struct MessageLine {
    recipients: String,
    input: Input,
}

impl MessageLine {
    pub(crate) fn new(recipients: String) -> Self {
        Self { recipients, input: Input::default() }
    }

    /// The visible text, and the column of the cursor in it.
    fn window(&self, area: Rect) -> (String, usize) {
        self.input.window(area.width.saturating_sub(5).into())
    }
}

impl Screen for MessageLine {
    fn name(&self) -> ScreenName {
        ScreenName::Message
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        format!("{}: {}", context.text("class-write"), self.recipients)
    }

    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        Cover::Bottom(3)
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let line = self.input.text();
        match action {
            Action::Enter if text::width(&line) > COLUMNS_MAX => {
                return vec![UiCommand::ShowMessage(context.text("class-too-long"))];
            }
            Action::Enter if !line.is_empty() => {
                return vec![
                    UiCommand::Close,
                    UiCommand::Class(ClassCommand::Order(Order::Message(line))),
                ];
            }
            Action::Enter | Action::Back | Action::Interrupt => return vec![UiCommand::Close],
            Action::Key(key) => _ = self.input.key(key),
            Action::Paste(pasted) => self.input.insert(pasted),
            _ => {}
        }
        vec![UiCommand::Handled]
    }

    fn footer_keys(&self, _context: &ScreenContext<'_>) -> Option<Vec<keys::Key>> {
        Some(vec![
            keys::Key::button("enter", "key-class-send", Action::Enter),
            keys::Key::button("esc", "key-back", Action::Back),
        ])
    }

    fn receive_text(&mut self, text: &str) {
        self.input = Input::of(text);
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        let remark = match text::width(&self.input.text()) > COLUMNS_MAX {
            true => Remark { text: context.text("class-too-long"), meaning: Meaning::Bad },
            false => Remark { text: context.text("class-message-note"), meaning: Meaning::Muted },
        };
        let send = Button::new(context.text("class-send"), Command::ToFront { key: Key::Enter });
        Some(Content::Dialog(Dialog {
            title: self.title(context),
            filter: Some(context.text("class-write")),
            rows: Vec::new(),
            remarks: vec![remark],
            buttons: vec![send.main_if(true)],
        }))
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        _: &mut HitAreas,
    ) {
        let inside = pane::popup(buffer, area, context.theme, &self.title(context));
        let (shown, _) = self.window(area);
        text::put_at(buffer, inside, (1, 0), &shown, context.style(Meaning::Input));
    }

    fn cursor(&self, _context: &ScreenContext<'_>, area: Rect) -> Option<Position> {
        let (_, column) = self.window(area);
        Some(Position::new(area.x + 2 + column as u16, area.y + 1))
    }
}
