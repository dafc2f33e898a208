//! What home offers besides the lessons of the course.

use super::rows::{Row, row_title, scenario_name};
use super::{review, rows};
use crate::context::Context;

/// For the plain mode, the name and the title of the rows that are no lessons.
pub(crate) struct OtherEntries {
    /// The attempt to go on with, the review and the lab.
    pub first: Vec<(String, String)>,
    pub practice: Vec<(String, String)>,
}

impl OtherEntries {
    pub(crate) fn of(context: &Context<'_>) -> Self {
        let list = context.lesson_list;
        let entry = |row: Row<'_>| {
            let mut title = row_title(context, &row);
            if let Some((_, last)) = rows::results(list, &row).first() {
                let values = [("title", title.into()), ("percent", last.score.percent().into())];
                title = context.locale.with("plain-listed-result", &values);
            }
            Some((scenario_name(list, &row)?, title))
        };

        let unfinished = list.last_unfinished().map(Row::Continue).and_then(entry);
        let review = review::offer(context).map(|offer| ("review".to_owned(), offer));
        let lab = (podlab_scenario::catalog::LAB.to_owned(), context.text("lab-home"));
        Self {
            first: unfinished.into_iter().chain(review).chain([lab]).collect(),
            practice: rows::practice(list)
                .into_iter()
                .chain(rows::experiments(list))
                .filter_map(entry)
                .collect(),
        }
    }
}
