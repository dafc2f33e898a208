//! The line in which the teacher writes to seats.

use podlab_classroom::protocol::Order;

use crate::button::{Button, Key, WebCommand};
use crate::command::Command;
use crate::command::class::ClassCommand;
use crate::context::Context;
use crate::input::Input;
use crate::remark::Remark;
use crate::screen::Screen;
use crate::screen_name::ScreenName;
use crate::symbols::Meaning;
use crate::text;
use crate::web::content::{Content, Dialog};

/// As much as fits into three rows of a seat's bar.
const COLUMNS_MAX: usize = 200;

pub struct MessageLine {
    recipients: String,
    pub input: Input,
}

impl MessageLine {
    pub fn new(recipients: String) -> Self {
        Self { recipients, input: Input::default() }
    }
}

impl Screen for MessageLine {
    fn name(&self) -> ScreenName {
        ScreenName::Message
    }

    fn title(&self, context: &Context<'_>) -> String {
        format!("{}: {}", context.text("class-write"), self.recipients)
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let line = self.input.text();
        match command {
            Command::Enter if text::width(&line) > COLUMNS_MAX => {
                return vec![Command::ShowMessage(context.text("class-too-long"))];
            }
            Command::Enter if !line.is_empty() => {
                return vec![
                    Command::Close,
                    Command::Class(ClassCommand::Order(Order::Message(line))),
                ];
            }
            Command::Enter | Command::Back | Command::Interrupt => return vec![Command::Close],
            Command::Key(key) => _ = self.input.key(key),
            Command::Paste(pasted) => self.input.insert(pasted),
            _ => return Vec::new(),
        }
        vec![Command::Handled]
    }

    fn receive_text(&mut self, text: &str) {
        self.input = Input::of(text);
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let remark = match text::width(&self.input.text()) > COLUMNS_MAX {
            true => Remark { text: context.text("class-too-long"), meaning: Meaning::Bad },
            false => Remark { text: context.text("class-message-note"), meaning: Meaning::Muted },
        };
        let send = Button::new(context.text("class-send"), WebCommand::ToFront { key: Key::Enter });
        Some(Content::Dialog(Dialog {
            listing: Vec::new(),
            title: self.title(context),
            filter: Some(context.text("class-write")),
            rows: Vec::new(),
            remarks: vec![remark],
            buttons: vec![send.main_if(true)],
        }))
    }
}
