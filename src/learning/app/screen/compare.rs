//! Compares the two copies of a session after a fork: their pictures, and the objects that differ.

use podlab_picture::Picture;

use super::Screen;
use crate::button::{Button, Key, WebCommand};
use crate::command::Command;
use crate::context::Context;
use crate::pane::compare::{Branch, branches, differences, state_in};
use crate::picture::figure::Figure;
use crate::picture::scene;
use crate::remark::Remark;
use crate::screen_name::ScreenName;
use crate::state::time_command::TimeCommand;
use crate::web::content::{self, Content, Difference, View};

#[derive(Default)]
pub struct Compare {
    pub top: usize,
}

impl Screen for Compare {
    fn name(&self) -> ScreenName {
        ScreenName::Compare
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("compare-title")
    }

    /// Tab switches the branches, also while the shell has the focus.
    fn update(&mut self, command: &Command, _: &Context<'_>) -> Vec<Command> {
        Vec::from_iter(
            (*command == Command::NextTab).then_some(Command::Time(TimeCommand::SwapBranches)),
        )
    }

    fn scroll_to(&mut self, top: usize) {
        self.top = top;
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let both = branches(context)?;
        let differences = differences(&both).into_iter().map(|name| {
            let states = both.iter().map(|branch| state_in(context, &branch.states, name));
            Difference {
                name: name.clone(),
                states: states.map(|(text, meaning)| Remark { text, meaning }).collect(),
            }
        });
        let differences: Vec<Difference> = differences.collect();

        let branches = both.iter().map(|Branch { caption, session, is_in_front, .. }| {
            let picture = Picture::of(session.cluster(), &scene::options(context, session));
            let figure = Figure::of(&picture, &scene::look(context, session));
            content::Branch { name: caption.clone(), is_in_front: *is_in_front, figure }
        });
        let button = |text, key| Button::new(context.text(text), WebCommand::Press { key });
        View::Branches {
            branches: branches.collect(),
            summary: context.locale.with("compare-count", &[("count", differences.len().into())]),
            differences,
            buttons: vec![
                button("page-swap", Key::SwapBranches),
                button("page-drop", Key::DropBranch),
            ],
        }
        .into()
    }
}
