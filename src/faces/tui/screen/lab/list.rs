//! The keys of the list of failures.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::action::Action;
use podlab_app::lab::list::{Choice, List};
use podlab_app::lab::state::LabCommand;
use podlab_app::screen_name::ScreenName;
use podlab_app::topology_item::TopologyItem;
use podlab_app::web::content::Content;
use podlab_scenario::catalog;

use super::paint::{self, Scroll};
use crate::hit::HitAreas;
use crate::screen::Screen;
use crate::screen::fault::FaultPalette;
use crate::screen::ui_command::UiCommand;
use crate::screen_context::ScreenContext;
use crate::widget::input::Input;
use crate::widget::scroll;

const PAGE_ROWS: usize = 10;

pub(crate) struct FailureList {
    list: List,
    filter: Input,
    scroll: Scroll,
}

impl FailureList {
    /// With an item, the list has only what can happen to that.
    pub(crate) fn open(around: Option<TopologyItem>) -> UiCommand {
        UiCommand::Open(Box::new(Self {
            list: List::around(around),
            filter: Input::default(),
            scroll: Scroll::default(),
        }))
    }

    fn commands(&self, choice: Option<Choice>) -> Vec<UiCommand> {
        let command = match choice {
            None => return vec![UiCommand::Handled],
            Some(Choice::PickTarget(caption)) => {
                let targets =
                    FaultPalette::for_targets(caption, self.filter.as_str(), self.list.selected());
                return vec![UiCommand::Open(Box::new(targets))];
            }
            Some(Choice::Break(plan)) => UiCommand::Lab(LabCommand::Break(plan)),
            Some(Choice::RepairAndBreak(next)) => UiCommand::Lab(LabCommand::RepairAndBreak(next)),
            Some(Choice::Repair(plan)) => UiCommand::Lab(LabCommand::Repair(plan)),
            Some(Choice::ShowAccount) => UiCommand::Lab(LabCommand::ShowAccount),
            Some(Choice::Inject(fault)) => UiCommand::InjectFault(fault),
            Some(Choice::OpenHarden) => UiCommand::Visit(catalog::HARDEN.to_owned()),
            Some(Choice::OpenLab) => UiCommand::Visit(catalog::LAB.to_owned()),
        };
        vec![command]
    }
}

impl Screen for FailureList {
    fn name(&self) -> ScreenName {
        ScreenName::Failures
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("fault-title")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        match action {
            Action::Enter if self.list.is_empty(context) => return vec![UiCommand::Close],
            Action::Enter => {
                let choice = self.list.enter(context);
                return self.commands(choice);
            }
            Action::Cycle => {
                let choice = self.list.combine(context);
                return self.commands(choice);
            }
            Action::Back | Action::Interrupt => return vec![UiCommand::Close],
            Action::Left => self.list.turn(context, -1),
            Action::Right => self.list.turn(context, 1),
            Action::Key(key) => _ = self.filter.key(key),
            Action::Paste(text) => self.filter.insert(text),
            _ if self
                .list
                .move_cursor(context, |at, count| scroll::moved(at, action, count, PAGE_ROWS)) => {}
            _ => return Vec::new(),
        }
        self.list.search(self.filter.search_text());
        vec![UiCommand::Handled]
    }

    fn receive_text(&mut self, words: &str) {
        self.filter = Input::of(words);
        self.list.search(self.filter.search_text());
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        paint::pane(context, &self.list.pane(context), &self.scroll, area, buffer, hits);
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        Some(Content::Document(self.list.pane(context).into_document(context)))
    }
}
