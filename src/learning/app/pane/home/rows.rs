//! The rows of home: lessons, scenarios, incidents and exams, and their headings.

use std::sync::{Arc, LazyLock};

use podlab_scenario::Scenario;
use podlab_scenario::assessment::Score;
use podlab_scenario::draw::{self, card};
use podlab_scenario::incident::IncidentName;
use podlab_scenario::learning_path::{self, LearningPath};
use podlab_session::progress::ExamResult;

use crate::context::Context;
use crate::guidance::exam_report::competency_title;
use crate::state::course::{self, Group, Heading};
use crate::state::incidents;
use crate::state::lesson_list::LessonList;
use crate::state::scenario_folder::ScenarioFile;

static EXPERIMENTS: LazyLock<Vec<Arc<Scenario>>> =
    LazyLock::new(|| podlab_scenario::catalog::experiments().expect("a test loads them"));

pub enum Row<'l> {
    /// The name of an unfinished exam or file that was played last.
    Continue(&'l str),
    /// A chapter folds. The lessons of other groups are always shown.
    Group {
        group: Group<'l>,
        is_open: bool,
    },
    Lesson(&'l Arc<Scenario>),
    /// So many extras of the open chapter are folded away.
    Extras(usize),
    Experiments {
        is_open: bool,
    },
    Experiment(&'l Arc<Scenario>),
    Sandbox(&'l Arc<Scenario>),
    /// A scenario in the current folder.
    File(Arc<ScenarioFile>),
    /// The heading of a part of the scenario list, as text ids.
    Heading {
        title: &'static str,
        note: Option<&'static str>,
    },
    /// The heading of the rest.
    Practice {
        is_open: bool,
    },
    Exam(&'static LearningPath),
    FullExam(&'static LearningPath),
    /// The weakest competency, with its points in the last exam that had it.
    Drill(&'l str, Score),
    Night,
    Harden,
    Incident(IncidentName),
}

/// What is unfolded in the course.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Unfolded {
    #[default]
    Nothing,
    Chapter {
        number: usize,
        with_extras: bool,
    },
    Experiments,
    Practice,
}

impl Row<'_> {
    pub fn is_selectable(&self) -> bool {
        match self {
            Self::Group { group, .. } => matches!(group.heading, Heading::Chapter(..)),
            Self::Heading { .. } => false,
            _ => true,
        }
    }

    /// Whether it is the row of the scenario list that opens the scenario with this name.
    pub fn is_scenario(&self, name: &str) -> bool {
        match self {
            Self::Experiment(scenario) | Self::Sandbox(scenario) => scenario.name() == name,
            Self::File(file) => file.name == name,
            _ => false,
        }
    }
}

/// The rows along the chosen path, or without one those of the course.
pub(super) fn rows(list: &LessonList, unfolded: Unfolded) -> Vec<Row<'_>> {
    let mut rows = Vec::new();
    match list.path {
        // Only a path to a certificate has an exam.
        Some(path) if path.pass_mark.is_some() => {
            rows.extend([Row::Exam(path), Row::FullExam(path)]);
            rows.extend(drill(list, Some(path)));
        }
        Some(_) => {}
        None => {
            let unlisted = list.last_unfinished().filter(|name| list.get(name).is_none());
            rows.extend(unlisted.map(Row::Continue));
        }
    }

    for group in course::groups(list, list.path) {
        let (is_open, with_extras) = match (group.heading, unfolded) {
            (Heading::Chapter(own, _), Unfolded::Chapter { number, with_extras }) => {
                (own == number, with_extras || group.lessons.is_empty())
            }
            (Heading::Chapter(..), _) => (false, false),
            _ => (true, true),
        };

        let count = group.lessons.len() + if with_extras { group.extras.len() } else { 0 };
        let mut below = Vec::from_iter(group.all().take(count).map(Row::Lesson));
        below.extend(
            (!with_extras && !group.extras.is_empty()).then_some(Row::Extras(group.extras.len())),
        );
        rows.push(Row::Group { group, is_open });
        rows.extend(below.into_iter().filter(|_| is_open));
    }

    if list.path.is_none() && !list.course().is_own() {
        let is_open = unfolded == Unfolded::Experiments;
        rows.push(Row::Experiments { is_open });
        if is_open {
            rows.extend(experiments(list));
        }

        let is_open = unfolded == Unfolded::Practice;
        rows.push(Row::Practice { is_open });
        rows.extend(practice(list).into_iter().filter(|_| is_open));
    }
    rows
}

pub(crate) fn experiments(list: &LessonList) -> Vec<Row<'_>> {
    if list.course().is_own() {
        return Vec::new();
    }
    EXPERIMENTS.iter().filter(|it| list.get(it.name()).is_none()).map(Row::Experiment).collect()
}

pub(crate) fn practice(list: &LessonList) -> Vec<Row<'_>> {
    // An author names the exams of a course in its chapters.
    if list.course().is_own() {
        return Vec::new();
    }

    let certificates = learning_path::all().iter().filter(|path| path.pass_mark.is_some());
    let exams = certificates.flat_map(|path| [Row::Exam(path), Row::FullExam(path)]);
    let incidents = incidents::offered(list).into_iter().map(Row::Incident);
    incidents.chain(exams).chain(drill(list, None)).chain([Row::Harden, Row::Night]).collect()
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
pub fn results<'l>(list: &'l LessonList, row: &Row<'_>) -> Vec<(&'l str, &'l ExamResult)> {
    let is_exam = matches!(row, Row::Exam(_) | Row::FullExam(_) | Row::Drill(..));
    let Some(next) = scenario_name(list, row).filter(|_| is_exam) else { return Vec::new() };

    let kind = next.rsplit_once('-').map(|(kind, _)| kind);
    let numbered = list.progress.results().into_iter().filter_map(|(name, result)| {
        let (own, number) = name.rsplit_once('-')?;
        (Some(own) == kind).then_some((number, result))
    });
    numbered.collect()
}

/// The name of the scenario that a row opens. A file is not opened by its name.
pub fn scenario_name(list: &LessonList, row: &Row<'_>) -> Option<String> {
    Some(match row {
        Row::Group { .. }
        | Row::Heading { .. }
        | Row::Extras(_)
        | Row::Experiments { .. }
        | Row::Practice { .. }
        | Row::File(_) => return None,
        Row::Continue(name) => (*name).to_owned(),
        Row::Lesson(scenario) | Row::Experiment(scenario) | Row::Sandbox(scenario) => {
            scenario.name().to_owned()
        }
        Row::Exam(path) => list.next_draw(|seed| draw::exam_name(path, seed)),
        Row::FullExam(path) => list.next_draw(|seed| draw::full_exam_name(path, seed)),
        Row::Drill(competency, _) => list.next_draw(|seed| draw::drill_name(competency, seed)),
        Row::Harden => podlab_scenario::catalog::HARDEN.to_owned(),
        Row::Night => list.next_draw(draw::night_name),
        Row::Incident(name) => name.to_string(),
    })
}

/// The name of the task that takes the place of a row's lesson, for somebody who knows the topic.
pub fn skip_name(list: &LessonList, row: &Row<'_>) -> Option<String> {
    let Row::Lesson(lesson) = row else { return None };
    let is_offered = course::is_of_course(list, lesson.name()) && !list.is_solved(lesson.name());
    let name = card::skip_name(lesson.name(), list.review.next_seed());
    // Each of podlab's lessons has a task, so home need not read its cards.
    let has_task =
        !list.course().is_own() || card::CardDraw::in_course(list.course(), &name).is_some();
    (is_offered && has_task).then_some(name)
}

pub fn row_title(context: &Context<'_>, row: &Row<'_>) -> String {
    let language = context.language();
    match row {
        Row::Continue(name) => {
            let title = context
                .lesson_list
                .get(name)
                .or_else(|| EXPERIMENTS.iter().find(|it| it.name() == *name))
                .map_or(*name, |lesson| context.read(&lesson.spec().title));
            context.sentence("home-continue", &[("title", title)])
        }
        Row::Group { group, .. } => heading_title(context, group.heading),
        Row::Lesson(scenario) | Row::Experiment(scenario) | Row::Sandbox(scenario) => {
            context.read(&scenario.spec().title).to_owned()
        }
        Row::File(file) => {
            let title = context.read(&file.title).trim();
            if title.is_empty() { &file.file_name } else { title }.replace(char::is_control, " ")
        }
        Row::Heading { title, .. } => context.text(title),
        Row::Extras(count) => context.locale.with("home-extras", &[("count", (*count).into())]),
        Row::Experiments { .. } => context.text("home-experiments"),
        Row::Practice { .. } => context.text("track-practice"),
        Row::Exam(path) => context.sentence("home-exam", &[("name", path.title.get(language))]),
        Row::FullExam(path) => {
            context.sentence("home-full-exam", &[("name", path.title.get(language))])
        }
        Row::Drill(competency, _) => {
            context.sentence("home-drill", &[("name", competency_title(context, competency))])
        }
        Row::Harden => context.text("board-home"),
        Row::Night => context.text("home-night"),
        Row::Incident(IncidentName { topic: Some(topic), .. }) => {
            context.text(&format!("home-incident-{}", topic.as_str()))
        }
        Row::Incident(name) => {
            context.locale.with("home-incident", &[("count", name.level.into())])
        }
    }
}

pub(crate) fn heading_title(context: &Context<'_>, heading: Heading<'_>) -> String {
    let language = context.language();
    match heading {
        // A track of the user's has no translation.
        Heading::Track(name) => {
            let id = format!("track-{name}");
            if context.locale.has(&id) { context.text(&id) } else { name.to_owned() }
        }
        Heading::Chapter(_, chapter) => chapter.title.get(language).to_owned(),
        Heading::Section(section) => match section.weight {
            Some(weight) => format!("{} ({weight}%)", section.title.get(language)),
            None => section.title.get(language).to_owned(),
        },
    }
}
