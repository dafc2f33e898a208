//! All that home lists, as data for a web page.

use podlab_scenario::Scenario;
use schemars::JsonSchema;
use serde::Serialize;

use super::cover::Cover;
use super::rows::{self, Row, heading_title, row_title};
use super::{about, paths, review, scenarios, search, totals};
use crate::button::{Button, WebCommand};
use crate::context::Context;
use crate::state::course::{self, Group, Heading, Mark};
use crate::text::is_default;

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub struct Catalogue {
    /// Of an author's course.
    cover: Option<Cover>,
    /// The lesson to play now.
    next: Option<Next>,
    total: String,
    /// The course, and the learning paths.
    paths: Vec<Button>,
    chapters: Vec<Chapter>,
    /// The best matches, while something is searched for.
    found: Option<Vec<Entry>>,
    review: Review,
    experiments: Vec<Entry>,
    sandboxes: Vec<Entry>,
    practice: Vec<Entry>,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct Next {
    button: Button,
    /// Whether the visitor has never played.
    is_first: bool,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct Chapter {
    title: String,
    /// Empty for what is not a chapter of the course.
    about: String,
    /// Its place in podlab's course, from 1, which gives it its icon.
    number: Option<usize>,
    count: String,
    has_next: bool,
    /// For the user's own lessons, which are never folded away.
    is_open: bool,
    entries: Vec<Entry>,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
struct Entry {
    /// What a link to it has in its address.
    name: String,
    title: String,
    about: String,
    /// How long it takes, or the results so far.
    note: String,
    mark: Mark,
    command: WebCommand,
    #[serde(skip_serializing_if = "is_default")]
    others: Vec<Button>,
    /// The heading under which an experiment is listed.
    #[serde(skip_serializing_if = "is_default")]
    subject: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
struct Review {
    summary: String,
    cards: Vec<DueCard>,
    start: Option<Button>,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
struct DueCard {
    title: String,
    reason: String,
}

impl Catalogue {
    pub fn of(context: &Context<'_>, search: &str) -> Self {
        let list = context.lesson_list;
        let next = course::next(list).map(|lesson| lesson.as_ref());
        let entries =
            |rows: Vec<Row<'_>>| rows.iter().filter_map(|row| entry(context, row)).collect();

        let paths = paths::paths(list).enumerate().map(|(index, path)| {
            let title = path
                .map_or(context.text("home-course"), |it| it.title.get(context.language()).into());
            Button::new(title, WebCommand::Path { index }).main_if(paths::is_shown(list, path))
        });
        let groups = course::groups(list, list.path);
        Self {
            cover: Cover::of(context),
            next: Next::of(context, next),
            total: totals::total(context),
            paths: paths.collect(),
            chapters: groups.iter().map(|group| Chapter::of(context, group, next)).collect(),
            found: (!search.is_empty())
                .then(|| entries(search::found(context, search, scenarios::sandboxes(list)))),
            review: Review::of(context),
            experiments: entries(rows::experiments(list)),
            sandboxes: entries(scenarios::sandboxes(list)),
            practice: entries(rows::practice(list)),
        }
    }
}

impl Next {
    fn of(context: &Context<'_>, lesson: Option<&Scenario>) -> Option<Self> {
        let list = context.lesson_list;
        let is_first = list.progress.last.is_none() && list.last_unfinished().is_none();

        let (name, label) = match list.last_unfinished() {
            Some(name) => (name, row_title(context, &Row::Continue(name))),
            None => {
                let title = context.read(&lesson?.spec().title);
                let next = context.sentence("page-next-lesson", &[("title", title)]);
                (lesson?.name(), if is_first { title.to_owned() } else { next })
            }
        };
        let button = Button::new(label, WebCommand::Play { name: name.to_owned() }).main_if(true);
        Some(Self { button, is_first })
    }
}

impl Chapter {
    fn of(context: &Context<'_>, group: &Group<'_>, next: Option<&Scenario>) -> Self {
        let mut entries =
            Vec::from_iter(group.all().filter_map(|it| entry(context, &Row::Lesson(it))));
        for extra in entries.iter_mut().skip(group.lessons.len()) {
            extra.note = format!("{}, {}", context.text("home-extra"), extra.note);
        }
        let (number, about) = match group.heading {
            Heading::Chapter(number, chapter) => (
                (!context.course().is_own()).then_some(number),
                chapter.about.get(context.language()),
            ),
            _ => (None, ""),
        };
        Self {
            about: about.to_owned(),
            title: heading_title(context, group.heading),
            number,
            count: context.locale.with("home-lessons", &[("count", entries.len().into())]),
            has_next: next.is_some_and(|next| group.has(next.name())),
            is_open: matches!(group.heading, Heading::Track(_)),
            entries,
        }
    }
}

fn entry(context: &Context<'_>, row: &Row<'_>) -> Option<Entry> {
    let list = context.lesson_list;
    let name = rows::scenario_name(list, row)?;
    let is_kept = list.unfinished(&name).is_some();

    let (about, note, mark) = match row {
        Row::Lesson(lesson) => {
            let spec = lesson.spec();
            let minutes = context.locale.with("home-minutes", &[("minutes", spec.minutes.into())]);
            (context.read(&spec.summary).to_owned(), minutes, course::mark(list, &name))
        }
        Row::Experiment(it) => {
            (context.read(&it.spec().summary).to_owned(), String::new(), course::mark(list, &name))
        }
        _ => {
            let about = about::About::of(context, row);
            (about.text, about.place, if is_kept { Mark::Begun } else { Mark::NotYet })
        }
    };

    let button = |text, command| Button::new(context.text(text), command);
    let start_over =
        is_kept.then(|| button("page-start-over", WebCommand::StartOver { name: name.clone() }));
    let skip =
        rows::skip_name(list, row).map(|name| button("page-skip", WebCommand::Card { name }));
    let subject = match row {
        Row::Experiment(experiment) => Some(context.text(scenarios::subject_heading(experiment))),
        _ => None,
    };
    Some(Entry {
        subject,
        title: row_title(context, row),
        about: about.replace('`', "").replace('\n', " ").trim().to_owned(),
        note,
        mark,
        command: WebCommand::Play { name: name.clone() },
        others: start_over.into_iter().chain(skip).collect(),
        name,
    })
}

impl Review {
    fn of(context: &Context<'_>) -> Self {
        let list = context.lesson_list;
        let standing = list.review.standing();
        let cards = standing.due.iter().map(|due| DueCard {
            title: due.card.title.get(context.language()).to_owned(),
            reason: review::reason(context, due),
        });
        let start =
            |name| Button::new(context.text("home-review-start"), WebCommand::Card { name });
        Self {
            summary: review::summary(context),
            cards: cards.collect(),
            start: list.next_card().map(|name| start(name).main_if(true)),
        }
    }
}

/// The title of the chapter that has a lesson of the course.
pub(crate) fn chapter_of(context: &Context<'_>, lesson: &str) -> Option<String> {
    let chapter =
        context.course().chapter_of(lesson).filter(|_| !context.lesson_list.is_own(lesson))?;
    Some(chapter.title.get(context.language()).to_owned())
}
