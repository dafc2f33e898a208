//! The three choices with which home begins, and what their cards say.

use super::rows::{self, Row, row_title};
use super::{scenarios, totals};
use crate::command::choice::HomeChoice;
use crate::context::Context;
use crate::state::course;
use crate::state::lesson_list::LessonList;
use crate::state::scenario_folder::FolderListing;

pub struct Card {
    pub title: String,
    /// What the choice is for.
    pub purpose: String,
    /// What it contains, or how far the learner is.
    pub facts: Vec<String>,
}

impl HomeChoice {
    pub const ALL: [Self; 3] = [Self::Lab, Self::Scenarios, Self::Course];

    /// The lab, unless the learner has begun the course.
    pub fn suggested(list: &LessonList, folder: &FolderListing) -> Self {
        let has_begun = list.progress.last.is_some() || unfinished(list, folder).is_some();
        if has_begun { Self::Course } else { Self::Lab }
    }

    pub fn card(self, context: &Context<'_>, folder: &FolderListing) -> Card {
        let (title, purpose, facts) = match self {
            Self::Lab => ("home-lab", "home-lab-purpose", vec![context.text("home-lab-subjects")]),
            Self::Scenarios => {
                ("home-scenarios", "home-scenarios-purpose", scenario_facts(context, folder))
            }
            Self::Course => ("home-course", "home-course-purpose", course_facts(context, folder)),
        };
        Card { title: context.text(title), purpose: context.text(purpose), facts }
    }
}

fn scenario_facts(context: &Context<'_>, folder: &FolderListing) -> Vec<String> {
    let counts = [
        ("home-experiment-count", rows::experiments(context.lesson_list).len()),
        ("home-sandbox-count", scenarios::sandboxes(context.lesson_list).len()),
        ("home-file-count", folder.files.len()),
    ];
    let present = counts.into_iter().filter(|(_, count)| *count > 0);
    present.map(|(id, count)| context.locale.with(id, &[("count", count.into())])).collect()
}

fn course_facts(context: &Context<'_>, folder: &FolderListing) -> Vec<String> {
    let list = context.lesson_list;
    let [solved, _] = totals::tally(&totals::marks(list));
    let id = if solved > 0 { "home-some-solved" } else { "home-lessons" };
    let values = [("done", solved.into()), ("count", list.scenarios.len().into())];

    let next = match unfinished(list, folder) {
        Some(name) if list.get(name).is_none() => Some(row_title(context, &Row::Continue(name))),
        _ => course::next(list).map(|lesson| {
            context.sentence("page-next-lesson", &[("title", context.read(&lesson.spec().title))])
        }),
    };
    [context.locale.with(id, &values)].into_iter().chain(next).collect()
}

/// The lesson or exam that was left unfinished.
fn unfinished<'l>(list: &'l LessonList, folder: &FolderListing) -> Option<&'l str> {
    list.last_unfinished().filter(|name| !scenarios::contain(list, folder, name))
}
