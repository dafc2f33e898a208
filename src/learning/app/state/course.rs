//! The learner's way through the lessons: their groups, how far each is, and which comes next.

use std::sync::Arc;

use schemars::JsonSchema;
use serde::Serialize;

use podlab_scenario::Scenario;
use podlab_scenario::course::Chapter;
use podlab_scenario::learning_path::{LearningPath, Section};

use super::lesson_list::LessonList;

/// The lessons below one heading.
pub struct Group<'l> {
    pub heading: Heading<'l>,
    pub lessons: Vec<&'l Arc<Scenario>>,
    pub extras: Vec<&'l Arc<Scenario>>,
}

#[derive(Clone, Copy)]
pub enum Heading<'l> {
    /// Lessons outside the course, such as the user's own.
    Track(&'l str),
    /// With its number, from 1.
    Chapter(usize, &'static Chapter),
    Section(&'static Section),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "LessonMark")]
pub enum Mark {
    NotYet,
    Begun,
    Solved,
    Mastered,
}

impl<'l> Group<'l> {
    pub fn all(&self) -> impl Iterator<Item = &'l Arc<Scenario>> {
        self.lessons.iter().chain(&self.extras).copied()
    }

    pub fn has(&self, name: &str) -> bool {
        self.all().any(|lesson| lesson.name() == name)
    }
}

/// The sections of a path, or without one the user's own lessons and then the chapters.
pub fn groups<'l>(list: &'l LessonList, path: Option<&'static LearningPath>) -> Vec<Group<'l>> {
    if let Some(path) = path {
        let group = |section: &'static Section| Group {
            heading: Heading::Section(section),
            lessons: list.scenarios.iter().filter(|lesson| section.contains(lesson)).collect(),
            extras: Vec::new(),
        };
        return path.sections.iter().map(group).collect();
    }

    let mut groups = Vec::new();
    for track in list.tracks() {
        let lessons = track.scenarios.iter().map(|index| &list.scenarios[*index]);
        let lessons = lessons.filter(|lesson| !is_of_course(list, lesson.name())).collect();
        groups.push(Group { heading: Heading::Track(track.name), lessons, extras: Vec::new() });
    }
    for (number, chapter) in (1..).zip(&list.course().chapters) {
        let [lessons, extras] = [&chapter.lessons, &chapter.extras].map(|names| {
            names
                .iter()
                .filter(|name| !list.is_own(name))
                .filter_map(|name| list.get(name))
                .collect()
        });
        groups.push(Group { heading: Heading::Chapter(number, chapter), lessons, extras });
    }
    groups.retain(|group| group.all().next().is_some());
    groups
}

/// Only such a lesson has cards.
pub(crate) fn is_of_course(list: &LessonList, name: &str) -> bool {
    !list.is_own(name) && list.course().lessons().any(|lesson| lesson == name)
}

pub fn mark(list: &LessonList, name: &str) -> Mark {
    match list.is_solved(name) {
        true if list.review.standing().mastered.contains(name) => Mark::Mastered,
        true => Mark::Solved,
        false if list.is_begun(name) => Mark::Begun,
        false => Mark::NotYet,
    }
}

/// The lesson to play: the one that was left unfinished, or else the first unsolved one from the
/// last on.
pub fn next(list: &LessonList) -> Option<&Arc<Scenario>> {
    let unfinished = list.last_unfinished().and_then(|name| list.get(name));
    let last = list.progress.last.as_deref().and_then(|name| list.get(name));
    let first = || groups(list, list.path).first()?.all().next();

    let start = unfinished.or(last).or_else(first)?;
    let is_open = unfinished.is_some() || !list.is_solved(start.name());
    if is_open { Some(start) } else { next_after(list, start.name()) }
}

/// The next unsolved lesson in the order of home, and after the last one the first. Extras come
/// after an extra of their chapter, or when nothing else is left.
pub(crate) fn next_after<'l>(list: &'l LessonList, name: &str) -> Option<&'l Arc<Scenario>> {
    let has_it = |groups: &Vec<Group<'_>>| groups.iter().any(|group| group.has(name));
    let groups = [list.path, None].into_iter().map(|path| groups(list, path)).find(has_it)?;
    let own = groups.iter().find(|group| group.has(name))?;

    let mut order = Vec::from_iter(groups.iter().flat_map(Group::all));
    let place = order.iter().position(|lesson| lesson.name() == name)?;
    order.rotate_left(place);
    order.retain(|lesson| lesson.name() != name && !list.is_solved(lesson.name()));

    let is_extra = |name: &str| groups.iter().flat_map(|it| &it.extras).any(|it| it.name() == name);
    let is_wanted = |next: &str| !is_extra(next) || is_extra(name) && own.has(next);
    order.iter().find(|lesson| is_wanted(lesson.name())).or(order.first()).copied()
}
