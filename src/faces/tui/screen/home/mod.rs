//! Home offers three choices: the lab, the scenarios and the course. The last two open a page with
//! a list.
//!
//! | file | what it holds |
//! |---|---|
//! | `front` | the three cards, and the running cluster below them |
//! | `page` | a list, with a description of the selected row and its cluster |
//! | `header` `about` `list` `review` `preview` | the parts of both |
//! | `shortcuts` | the keys that do the same everywhere at home |
//! | `footer` | the keys that are offered |

mod about;
mod footer;
mod front;
mod header;
mod list;
pub(crate) mod page;
pub(crate) mod preview;
mod review;
mod shortcuts;

use std::rc::Rc;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::action::Action;
use podlab_app::guidance::keys::Key;
use podlab_app::pane::home::choices::Choice;
use podlab_app::pane::home::contents::{Contents, Listing};
use podlab_app::pane::home::scenarios;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::lesson_list::LessonList;
use podlab_app::state::scenario_folder::{FolderListing, ScenarioFolder};
use podlab_session::Session;

use super::Screen;
use crate::hit::HitAreas;
use crate::screen::ui_command::UiCommand;
use crate::screen_context::ScreenContext;
use crate::widget::scroll;
use page::Page;
pub use preview::PreviewPlace;

/// How the user came home, which decides what is open and selected.
#[derive(Default)]
pub(crate) enum Arrival {
    #[default]
    Start,
    /// The user has named a folder of lessons.
    OwnLessons,
    /// The user has left a scenario, which may have had no task.
    From { name: String, is_sandbox: bool },
}

impl Arrival {
    pub(crate) fn leaving(session: &Session) -> Self {
        let name = session.scenario().name().to_owned();
        Self::From { name, is_sandbox: session.lesson().is_sandbox() }
    }
}

pub(crate) struct Home {
    selected: Choice,
    /// `None` while the three choices are shown.
    page: Option<Page>,
    /// `None` where there is no current folder, as in a browser.
    folder: Option<Rc<dyn ScenarioFolder>>,
    files: FolderListing,
}

impl Home {
    pub(crate) fn new(
        list: &LessonList,
        folder: Option<Rc<dyn ScenarioFolder>>,
        arrival: &Arrival,
    ) -> Self {
        let files = folder.as_ref().map(|folder| folder.list()).unwrap_or_default();
        let mut home =
            Self { selected: Choice::suggested(list, &files), page: None, folder, files };

        match arrival {
            Arrival::Start => {}
            Arrival::OwnLessons => home.open(Listing::Course, list).select(list, |_| true),
            Arrival::From { name, .. } if scenarios::contain(list, &home.files, name) => {
                home.open(Listing::Scenarios, list).select(list, |row| row.is_scenario(name));
            }
            Arrival::From { is_sandbox: true, .. } => home.selected = Choice::Lab,
            Arrival::From { .. } => _ = home.open(Listing::Course, list),
        }
        home
    }

    fn open(&mut self, listing: Listing, list: &LessonList) -> &mut Page {
        match listing {
            Listing::Scenarios => self.selected = Choice::Scenarios,
            Listing::Course => self.selected = Choice::Course,
            Listing::Everything | Listing::Search => {}
        }
        self.page.insert(Page::new(list, Contents { listing, folder: self.files.clone() }))
    }

    fn choose(&mut self, choice: Choice, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let listing = match choice {
            Choice::Lab => return Vec::from_iter(shortcuts::command(&Action::OpenLab, context)),
            Choice::Scenarios => Listing::Scenarios,
            Choice::Course => Listing::Course,
        };

        // A file may have been written since home was opened.
        if let Some(folder) = self.folder.as_ref().filter(|_| choice == Choice::Scenarios) {
            self.files = folder.list();
        }
        self.open(listing, context.lesson_list);
        vec![UiCommand::Handled]
    }

    fn update_front(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let (index, count) = (self.selected as usize, Choice::ALL.len());
        let moved = match action {
            Action::Enter => return self.choose(self.selected, context),
            Action::Filter => return vec![shortcuts::search("")],
            Action::NextPane => Some((index + 1) % count),
            Action::Left | Action::WheelUp => scroll::moved(index, &Action::Up, count, count),
            Action::Right | Action::WheelDown => scroll::moved(index, &Action::Down, count, count),
            _ => scroll::moved(index, action, count, count),
        };

        let Some(moved) = moved else { return Vec::from_iter(shortcuts::command(action, context)) };
        self.selected = Choice::ALL[moved];
        vec![UiCommand::Handled]
    }

    /// Loads the selected file, if the action opens one.
    fn open_file(&self, action: &Action, context: &ScreenContext<'_>) -> Option<UiCommand> {
        let command = match action {
            Action::Enter | Action::Right => UiCommand::Play,
            Action::StartOver => UiCommand::Begin,
            _ => return None,
        };
        let file = self.page.as_ref()?.selected_file(context)?;
        Some(self.folder.as_ref()?.load(&file).map_or_else(UiCommand::ShowMessage, command))
    }
}

impl Screen for Home {
    fn name(&self) -> ScreenName {
        ScreenName::Home
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("home-title")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        if let Some(command) = self.open_file(action, context) {
            return vec![command];
        }

        match (action, &mut self.page) {
            (Action::Choose(choice), _) => self.choose(*choice, context),
            (Action::ListExperiments, _) => self.choose(Choice::Scenarios, context),
            (_, Some(page)) if page.is_closed_by(action) => {
                self.page = None;
                vec![UiCommand::Handled]
            }
            (_, Some(page)) => page.update(action, context),
            (_, None) => self.update_front(action, context),
        }
    }

    fn receive_text(&mut self, words: &str) {
        let page = self.page.get_or_insert_with(|| Page::for_search(self.files.clone()));
        page.receive_text(words);
        if page.listing() == Listing::Search && words.trim().is_empty() {
            self.page = None;
        }
    }

    fn footer_keys(&self, context: &ScreenContext<'_>) -> Option<Vec<Key>> {
        Some(footer::keys(context, self.page.as_ref().map(Page::listing)))
    }

    fn preview_place(&self, context: &ScreenContext<'_>, area: Rect) -> Option<PreviewPlace> {
        match &self.page {
            Some(page) => page.preview_place(context, area),
            None => Some(PreviewPlace { area: front::tour_area(area)?, lesson: None }),
        }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        match &self.page {
            Some(page) => page.paint(context, area, buffer, hits),
            None => front::paint(context, self.selected, &self.files, area, buffer, hits),
        }
    }
}

/// Cuts the first rows off `rest`, as far as it has them.
fn take_rows(rest: &mut Rect, rows: u16) -> Rect {
    let taken = Rect { height: rows.min(rest.height), ..*rest };
    *rest = Rect { y: taken.bottom(), height: rest.height - taken.height, ..*rest };
    taken
}
