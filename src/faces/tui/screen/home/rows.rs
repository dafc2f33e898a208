//! The rows of home: the lessons by track or along a path, with the exams and the attempt to go on
//! with.

use std::sync::Arc;

use podlab_scenario::assessment::Score;
use podlab_scenario::learning_path::{LearningPath, Section};
use podlab_scenario::{Scenario, draw, learning_path};
use podlab_session::progress::ExamResult;

use crate::guidance::exam_report::competency_title;
use crate::screen_context::ScreenContext;
use crate::state::lesson_list::LessonList;

pub(super) enum Row<'l> {
    /// With how many of the lessons below it are solved, and how many there are.
    Heading {
        title: Heading<'l>,
        solved: usize,
        count: usize,
    },
    /// The name of the lesson that was played last and is not finished.
    Continue(&'l str),
    Lesson(&'l Arc<Scenario>, Option<&'static Section>),
    Exam(&'static LearningPath),
    FullExam(&'static LearningPath),
    /// The weakest competency, with its points in the last exam that had it.
    Drill(&'l str, Score),
    Night,
}

pub(super) enum Heading<'l> {
    Track(&'l str),
    Section(&'static Section),
}

impl Row<'_> {
    pub(super) fn is_selectable(&self) -> bool {
        !matches!(self, Self::Heading { .. })
    }
}

/// The rows along a path, or without one by track.
pub(super) fn rows<'l>(list: &'l LessonList, path: Option<&'static LearningPath>) -> Vec<Row<'l>> {
    match path {
        Some(path) => along_path(list, path),
        None => by_track(list),
    }
}

fn by_track(list: &LessonList) -> Vec<Row<'_>> {
    let mut rows = Vec::from_iter(list.last_unfinished().map(Row::Continue));
    for track in list.tracks() {
        let lessons = track.scenarios.iter().map(|index| &list.scenarios[*index]).collect();
        rows.extend(group(list, Heading::Track(track.name), lessons));
    }

    rows.push(Row::Heading { title: Heading::Track("practice"), solved: 0, count: 0 });
    let certificates = learning_path::all().iter().filter(|path| path.pass_mark.is_some());
    rows.extend(certificates.flat_map(|path| [Row::Exam(path), Row::FullExam(path)]));
    rows.extend(drill(list, None));
    rows.push(Row::Night);
    rows
}

fn along_path<'l>(list: &'l LessonList, path: &'static LearningPath) -> Vec<Row<'l>> {
    // Only a path to a certificate has an exam.
    let mut rows = Vec::new();
    if path.pass_mark.is_some() {
        rows.extend([Row::Exam(path), Row::FullExam(path)]);
        rows.extend(drill(list, Some(path)));
    }
    for section in &path.sections {
        let lessons = list.scenarios.iter().filter(|lesson| section.contains(lesson)).collect();
        rows.extend(group(list, Heading::Section(section), lessons));
    }
    rows
}

/// The drill of the weakest competency of one certificate, or of all.
fn drill<'l>(list: &'l LessonList, path: Option<&LearningPath>) -> Option<Row<'l>> {
    let is_offered = |competency: &str| {
        let is_on_path =
            |path: &LearningPath| path.sections.iter().any(|it| it.has_map(competency));
        draw::competency_title(competency).is_some() && path.is_none_or(is_on_path)
    };

    let mut weak = list.progress.weak_competencies().into_iter();
    let (competency, score) = weak.find(|(competency, _)| is_offered(competency))?;
    Some(Row::Drill(competency, score))
}

/// The results of the exams or drills that a row stands for, with their numbers; the latest first.
pub(super) fn results<'l>(list: &'l LessonList, row: &Row<'_>) -> Vec<(&'l str, &'l ExamResult)> {
    if !matches!(row, Row::Exam(_) | Row::FullExam(_) | Row::Drill(..)) {
        return Vec::new();
    }

    let next = scenario_name(list, row);
    let kind = next.rsplit_once('-').map(|(kind, _)| kind);
    let numbered = list.progress.results().into_iter().filter_map(|(name, result)| {
        let (own, number) = name.rsplit_once('-')?;
        (Some(own) == kind).then_some((number, result))
    });
    numbered.collect()
}

/// A heading and its lessons.
fn group<'l>(
    list: &LessonList,
    title: Heading<'l>,
    lessons: Vec<&'l Arc<Scenario>>,
) -> Vec<Row<'l>> {
    let section = match title {
        Heading::Section(section) => Some(section),
        Heading::Track(_) => None,
    };
    let solved = lessons.iter().filter(|lesson| list.is_solved(lesson.name())).count();

    let mut rows = vec![Row::Heading { title, solved, count: lessons.len() }];
    rows.extend(lessons.into_iter().map(|lesson| Row::Lesson(lesson, section)));
    rows
}

/// The lessons and exams that have all of these words, by track.
pub(super) fn found<'l>(context: &ScreenContext<'l>, search: &str) -> Vec<Row<'l>> {
    let search = search.to_lowercase();
    let is_found = |row: &Row<'_>| {
        let text = match row {
            Row::Lesson(lesson, _) => searched_text(context, lesson),
            _ => row_title(context, row).to_lowercase(),
        };
        search.split_whitespace().all(|word| text.contains(word))
    };

    let mut rows = by_track(context.lesson_list);
    rows.retain(|row| !row.is_selectable() || !matches!(row, Row::Continue(_)) && is_found(row));

    // A heading stays only above something that was found.
    let mut found: Vec<Row<'l>> = Vec::new();
    for row in rows {
        if !row.is_selectable() {
            found.pop_if(|last| !last.is_selectable());
        }
        found.push(row);
    }
    found.pop_if(|last| !last.is_selectable());
    found
}

/// What a search looks at, in lower case. The debrief has the terms that a lesson teaches.
pub(crate) fn searched_text(context: &ScreenContext<'_>, lesson: &Scenario) -> String {
    let spec = lesson.spec();
    let language = context.language();
    let track = track_title(context, lesson.label("track").unwrap_or_default());

    let texts = [&spec.title, &spec.summary, &spec.debrief].map(|text| text.get(language));
    [lesson.name(), &track, &spec.maps.join(" "), &texts.join(" ")].join(" ").to_lowercase()
}

/// The name of the scenario that a row opens; empty for a heading.
pub(super) fn scenario_name(list: &LessonList, row: &Row<'_>) -> String {
    match row {
        Row::Heading { .. } => String::new(),
        Row::Continue(name) => (*name).to_owned(),
        Row::Lesson(scenario, _) => scenario.name().to_owned(),
        Row::Exam(path) => list.next_draw(|seed| draw::exam_name(path, seed)),
        Row::FullExam(path) => list.next_draw(|seed| draw::full_exam_name(path, seed)),
        Row::Drill(competency, _) => list.next_draw(|seed| draw::drill_name(competency, seed)),
        Row::Night => list.next_draw(draw::night_name),
    }
}

pub(super) fn row_title(context: &ScreenContext<'_>, row: &Row<'_>) -> String {
    let language = context.language();
    match row {
        Row::Heading { title: Heading::Track(name), .. } => track_title(context, name),
        Row::Heading { title: Heading::Section(section), .. } => match section.weight {
            Some(weight) => format!("{} ({weight} %)", section.title.get(language)),
            None => section.title.get(language).to_owned(),
        },
        Row::Continue(name) => {
            let title = context
                .lesson_list
                .get(name)
                .map_or(*name, |lesson| lesson.spec().title.get(language));
            context.locale.with("home-continue", &[("title", title.into())])
        }
        Row::Lesson(scenario, _) => scenario.spec().title.get(language).to_owned(),
        Row::Exam(path) => {
            context.locale.with("home-exam", &[("name", path.title.get(language).into())])
        }
        Row::FullExam(path) => {
            context.sentence("home-full-exam", &[("name", path.title.get(language))])
        }
        Row::Drill(competency, _) => {
            context.sentence("home-drill", &[("name", competency_title(context, competency))])
        }
        Row::Night => context.text("home-night"),
    }
}

/// The translated name of a track, or else its label.
pub(crate) fn track_title(context: &ScreenContext<'_>, name: &str) -> String {
    let id = format!("track-{name}");
    if context.locale.has(&id) { context.text(&id) } else { name.to_owned() }
}
