//! Decides which screen is home, and where it opens.

use std::rc::Rc;

use podlab_app::pane::home::contents::Contents;
use podlab_app::state::lesson_list::LessonList;
use podlab_app::state::preferences::Keyboard;
use podlab_app::state::scenario_folder::ScenarioFolder;

use super::App;
use super::ui::Ui;
use crate::screen::Screen;
use crate::screen::class::roster::Roster;
use crate::screen::home::page::Page;
use crate::screen::home::{Arrival, Home};

/// What outlasts the home screen, which is built anew after every session.
#[derive(Default)]
pub(super) struct HomeState {
    pub(super) arrival: Arrival,
    folder: Option<Rc<dyn ScenarioFolder>>,
}

/// Home lists the scenario files of this folder from now on.
pub fn list_scenarios_of(app: &mut App, folder: Rc<dyn ScenarioFolder>) {
    app.ui.home.folder = Some(folder);
    app.ui.renew_home();
}

pub(super) fn screen(ui: &Ui) -> Box<dyn Screen> {
    let list = &ui.lesson_list;
    if ui.class.is_some() {
        return Box::new(Roster::default());
    }
    if ui.preferences.keyboard == Keyboard::Script || list.course().is_own() {
        return single_list(list);
    }

    // Behind a session home is never seen, so it need not read the folder.
    let folder = ui.home.folder.clone().filter(|_| ui.active.is_none());
    Box::new(Home::new(list, folder, &ui.home.arrival))
}

/// The home of scripts and of an author's course.
pub(super) fn single_list(list: &LessonList) -> Box<dyn Screen> {
    Box::new(Page::new(list, Contents::default()))
}
