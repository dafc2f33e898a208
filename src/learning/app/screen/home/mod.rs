//! Home offers three choices: the lab, the scenarios and the course. The last two open a page with
//! a list.

pub mod page;
pub mod shortcuts;

use std::rc::Rc;

use podlab_session::Session;

use super::{Screen, scroll};
use crate::command::Command;
use crate::command::choice::HomeChoice;
use crate::context::Context;
use crate::pane::home::contents::{Contents, Listing};
use crate::pane::home::scenarios;
use crate::screen_name::ScreenName;
use crate::state::lesson_list::LessonList;
use crate::state::scenario_folder::{FolderListing, ScenarioFolder};
use page::Page;

/// How the user came home, which decides what is open and selected.
#[derive(Default)]
pub enum Arrival {
    #[default]
    Start,
    /// The user has named a folder of lessons.
    OwnLessons,
    /// The user has left a scenario, which may have had no task.
    From { name: String, is_sandbox: bool },
}

impl Arrival {
    pub fn leaving(session: &Session) -> Self {
        let name = session.scenario().name().to_owned();
        Self::From { name, is_sandbox: session.lesson().is_sandbox() }
    }
}

pub struct Home {
    pub selected: HomeChoice,
    /// `None` while the three choices are shown.
    pub page: Option<Page>,
    /// `None` where there is no current folder, as in a browser.
    pub folder: Option<Rc<dyn ScenarioFolder>>,
    pub files: FolderListing,
}

impl Home {
    pub fn new(
        list: &LessonList,
        folder: Option<Rc<dyn ScenarioFolder>>,
        arrival: &Arrival,
    ) -> Self {
        let files = folder.as_ref().map(|folder| folder.list()).unwrap_or_default();
        let mut home =
            Self { selected: HomeChoice::suggested(list, &files), page: None, folder, files };

        match arrival {
            Arrival::Start => {}
            Arrival::OwnLessons => home.open(Listing::Course, list).select(list, |_| true),
            Arrival::From { name, .. } if scenarios::contain(list, &home.files, name) => {
                home.open(Listing::Scenarios, list).select(list, |row| row.is_scenario(name));
            }
            Arrival::From { is_sandbox: true, .. } => home.selected = HomeChoice::Lab,
            Arrival::From { .. } => _ = home.open(Listing::Course, list),
        }
        home
    }

    fn open(&mut self, listing: Listing, list: &LessonList) -> &mut Page {
        match listing {
            Listing::Scenarios => self.selected = HomeChoice::Scenarios,
            Listing::Course => self.selected = HomeChoice::Course,
            Listing::Everything | Listing::Search => {}
        }
        self.page.insert(Page::new(list, Contents { listing, folder: self.files.clone() }))
    }

    fn choose(&mut self, choice: HomeChoice, context: &Context<'_>) -> Vec<Command> {
        let listing = match choice {
            HomeChoice::Lab => {
                return Vec::from_iter(shortcuts::command(&Command::OpenLab, context));
            }
            HomeChoice::Scenarios => Listing::Scenarios,
            HomeChoice::Course => Listing::Course,
        };
        if let Some(folder) = self.folder.as_ref().filter(|_| choice == HomeChoice::Scenarios) {
            self.files = folder.list();
        }
        self.open(listing, context.lesson_list);
        vec![Command::Handled]
    }

    fn update_front(&mut self, action: &Command, context: &Context<'_>) -> Vec<Command> {
        let (index, count) = (self.selected as usize, HomeChoice::ALL.len());
        let moved = match action {
            Command::Enter => return self.choose(self.selected, context),
            Command::Filter => return vec![shortcuts::search("")],
            Command::Cycle => Some((index + 1) % count),
            Command::Left | Command::WheelUp => scroll::moved(index, &Command::Up, count, count),
            Command::Right | Command::WheelDown => {
                scroll::moved(index, &Command::Down, count, count)
            }
            _ => scroll::moved(index, action, count, count),
        };

        let Some(moved) = moved else { return Vec::from_iter(shortcuts::command(action, context)) };
        self.selected = HomeChoice::ALL[moved];
        vec![Command::Handled]
    }

    fn open_file(&self, action: &Command, context: &Context<'_>) -> Option<Command> {
        let command = match action {
            Command::Enter | Command::Right => Command::play,
            Command::StartOver => Command::begin,
            _ => return None,
        };
        let file = self.page.as_ref()?.selected_file(context)?;
        Some(self.folder.as_ref()?.load(&file).map_or_else(Command::ShowMessage, command))
    }
}

impl Screen for Home {
    fn name(&self) -> ScreenName {
        ScreenName::Home
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("home-title")
    }

    fn update(&mut self, action: &Command, context: &Context<'_>) -> Vec<Command> {
        if let Some(command) = self.open_file(action, context) {
            return vec![command];
        }

        match (action, &mut self.page) {
            (Command::Choose(choice), _) => self.choose(*choice, context),
            (Command::ListExperiments, _) => self.choose(HomeChoice::Scenarios, context),
            (_, Some(page)) if page.is_closed_by(action) => {
                self.page = None;
                vec![Command::Handled]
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

    fn footer(&self) -> Option<Vec<Command>> {
        let listing = self.page.as_ref().map(Page::listing);
        let mut commands = vec![Command::Enter];
        commands.extend(listing.map(|_| Command::Back));
        commands.push(Command::Filter);
        commands.extend((listing == Some(Listing::Course)).then_some(Command::Cycle));
        commands.push(Command::Language);
        Some(commands)
    }
}
