//! The keys of the menu of failures. It is a box over the dashboard, and otherwise replaces the story.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::action::Action;
use podlab_app::dashboard;
use podlab_app::lab::list::{Choice, List};
use podlab_app::lab::state::LabCommand;
use podlab_app::screen_name::ScreenName;
use podlab_app::topology_item::TopologyItem;
use podlab_app::web::content::Content;
use podlab_scenario::catalog;

use super::paint::{self, Scroll};
use crate::hit::HitAreas;
use crate::screen::fault::FaultPalette;
use crate::screen::ui_command::UiCommand;
use crate::screen::{Cover, Screen};
use crate::screen_context::ScreenContext;
use crate::widget::input::Input;
use crate::widget::{pane, scroll};

const PAGE_ROWS: usize = 10;

pub(crate) struct FailureList {
    list: List,
    filter: Input,
    scroll: Scroll,
}

impl FailureList {
    /// What can happen to the item comes first.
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
            Some(Choice::ShowHistory) => UiCommand::Lab(LabCommand::ShowHistory),
            Some(Choice::Action(action)) => {
                return vec![UiCommand::Close, UiCommand::Action(action)];
            }
            Some(Choice::Restart) => return vec![UiCommand::Close, UiCommand::Restart],
            Some(Choice::Inject(fault)) => UiCommand::InjectFault(fault),
            Some(Choice::OpenHarden) => UiCommand::Visit(catalog::HARDEN.to_owned()),
            Some(Choice::OpenLab) => UiCommand::Visit(catalog::LAB.to_owned()),
        };
        vec![command]
    }
}

fn is_box(context: &ScreenContext<'_>) -> bool {
    context.active.is_some_and(dashboard::is_shown)
}

impl Screen for FailureList {
    fn name(&self) -> ScreenName {
        ScreenName::Failures
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("fault-title")
    }

    fn cover(&self, context: &ScreenContext<'_>) -> Cover {
        if is_box(context) { Cover::Box { width: 90, height: 95 } } else { Cover::Whole }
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
        let area =
            if is_box(context) { pane::popup(buffer, area, context.theme, "") } else { area };
        paint::pane(context, &self.list.pane(context), &self.scroll, area, buffer, hits);
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        Some(Content::Document(self.list.pane(context).into_document(context)))
    }
}
