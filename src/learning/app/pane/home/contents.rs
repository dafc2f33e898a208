//! What a page of home lists.

use super::rows::{self, Row, Unfolded};
use super::{scenarios, search};
use crate::context::Context;
use crate::state::lesson_list::LessonList;
use crate::state::scenario_folder::FolderListing;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Listing {
    /// Home as a single list. Scripts count its rows, and an author's course needs no more.
    #[default]
    Everything,
    Scenarios,
    Course,
    /// The results of a search that began at the three choices.
    Search,
}

#[derive(Clone, Debug, Default)]
pub struct Contents {
    pub listing: Listing,
    pub folder: FolderListing,
}

impl Listing {
    /// Whether it shows the course, with the learning paths and the review.
    pub fn has_course(self) -> bool {
        matches!(self, Self::Everything | Self::Course)
    }
}

impl Contents {
    pub fn rows<'l>(&self, list: &'l LessonList, unfolded: Unfolded) -> Vec<Row<'l>> {
        match self.listing {
            Listing::Everything => rows::rows(list, unfolded),
            Listing::Scenarios => scenarios::rows(list, &self.folder),
            Listing::Course => {
                let mut rows = rows::rows(list, unfolded);
                rows.retain(|row| match row {
                    Row::Continue(name) => !scenarios::contain(list, &self.folder, name),
                    Row::Experiments { .. } => false,
                    _ => true,
                });
                rows
            }
            Listing::Search => Vec::new(),
        }
    }

    /// A search covers all of home, whichever page it begins on.
    pub fn found<'l>(&self, context: &Context<'l>, words: &str) -> Vec<Row<'l>> {
        let mut others = Vec::new();
        if self.listing != Listing::Everything {
            others.extend(scenarios::files(&self.folder));
            others.extend(scenarios::sandboxes(context.lesson_list));
        }
        search::found(context, words, others)
    }
}
