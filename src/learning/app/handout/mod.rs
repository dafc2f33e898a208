//! Lessons as one HTML page to print, for learners or for their teacher.
//!
//! **Invariants.** The page loads nothing and runs nothing. What is secret is not in a learners'
//! page at all, so all of it is written by `teacher`, but for the notes on the `cover`
//! and the report of an `experiment`.
//!
//! | module | its job |
//! |---|---|
//! | `walkthrough` | plays a lesson, for its pictures |
//! | `cover` | the title, the contents and the terms of several lessons |
//! | `lesson` | the pages of one lesson |
//! | `experiment` | a timeline, and its report |
//! | `teacher` | answers, hints, solutions, mistakes and the debrief |
//! | `writer` [`html`] | words, Markdown and pictures as HTML |

mod cover;
mod experiment;
pub mod html;
mod lesson;
mod teacher;
pub(crate) mod walkthrough;
mod writer;

use std::sync::Arc;

use podlab_picture::{Mark, Picture};
use podlab_scenario::course::Course;
use podlab_scenario::experiment::is_experiment;
use podlab_scenario::{LanguageTag, RunError, Scenario};

use crate::context::{Context, Medium};
use crate::locale::Locale;
use crate::picture::look::Look;
use crate::screen_name::{ScreenName, Sight};
use crate::state::lesson_list::LessonList;
use crate::symbols::{Glyphs, Symbols};
use crate::text::escaped_html;
use html::css_string;
use walkthrough::Walkthrough;
use writer::Writer;

/// How every handout begins, and no other file.
pub const BEGINNING: &str = "<!doctype html>\n<!-- podlab handout -->\n";
const STYLE: &str = include_str!("../../../../assets/handout.css");
const POLICY: &str = "default-src 'none'; img-src data:; style-src 'unsafe-inline'";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Audience {
    Learners,
    Teacher,
}

/// Draws a picture for paper. Its layout is that of a terminal, so the caller brings it.
pub type Printer = fn(&Picture, &Look<'_>) -> Print;

/// A picture as it is printed.
#[derive(PartialEq)]
pub struct Print {
    pub svg: String,
    /// The marks of its Pods.
    pub marks: Vec<Mark>,
    /// Whether there was too much to draw, so that most of it is only counted.
    pub is_squeezed: bool,
}

pub struct Handout {
    pub html: String,
    /// The names of the lessons whose first solution does not solve them. They lack pictures.
    pub unsolved: Vec<String>,
}

#[derive(Debug, thiserror::Error)]
pub enum HandoutError {
    #[error("{lesson}: {error}")]
    Lesson { lesson: String, error: RunError },
    #[error("{0}")]
    Catalogue(String),
}

/// Plays the lessons, and writes their handout.
///
/// # Errors
/// When the cluster of a lesson cannot be set up, or its solution cannot be read.
pub fn handout(
    course: Option<&'static Course>,
    lessons: &[Arc<Scenario>],
    audience: Audience,
    language: LanguageTag,
    seed: u64,
    printer: Printer,
) -> Result<Handout, HandoutError> {
    let mut locale = Locale::new(language.own_words());
    locale.preferred = language;
    let mut lesson_list = LessonList::built_in(None).map_err(HandoutError::Catalogue)?;
    if let Some(course) = course {
        lesson_list.open_course(course, lessons.to_vec());
    }
    let context = Context {
        symbols: Symbols { glyphs: Glyphs::Unicode, has_tints: true },
        locale: &locale,
        lesson_list: &lesson_list,
        active: None,
        class: None,
        front: ScreenName::Lesson,
        sight: Sight::default(),
        rows: 0,
        medium: Medium::Lines,
    };
    let writer = Writer { context: &context, audience, printer };

    let mut body = if lessons.len() > 1 || course.is_some() {
        cover::page(writer, lessons)
    } else {
        String::new()
    };
    let mut unsolved = Vec::new();
    for (number, scenario) in (1..).zip(lessons) {
        let walk = Walkthrough::of(scenario, seed, audience)
            .map_err(|error| HandoutError::Lesson { lesson: scenario.source.to_string(), error })?;
        unsolved.extend(walk.is_stuck().then(|| scenario.name().to_owned()));

        let place = lesson::Place { number, count: lessons.len() };
        body += &lesson::article(writer, &walk, place);
    }

    let html = format!(
        "{BEGINNING}<html lang=\"{}\">\n{}<body>\n{body}</body>\n</html>\n",
        locale.language(),
        head(writer, lessons)
    );
    Ok(Handout { html, unsolved })
}

fn head(writer: Writer<'_>, lessons: &[Arc<Scenario>]) -> String {
    let context = writer.context;
    let edition = writer.edition();
    let title = format!("{} · {edition}", cover::title(writer, lessons));

    // Each lesson has pages of its own, whose foot names it.
    let foot = |words: &str| format!("{{ @bottom-left {{ content: {}; }} }}", css_string(words));
    let mut pages =
        format!("@page {}\n", foot(&format!("{} · {edition}", context.text("handout-contents"))));
    for (number, lesson) in (1..).zip(lessons) {
        let place = if lessons.len() > 1 { format!("{number} · ") } else { String::new() };
        let words = format!("{place}{} · {edition}", writer.plain(&lesson.spec().title));
        pages += &format!("#lesson-{number} {{ page: lesson-{number}; }}\n");
        pages += &format!("@page lesson-{number} {}\n", foot(&words));
    }

    if lessons.iter().any(|it| is_experiment(it)) {
        pages += crate::outcome::report_file::STYLE;
    }

    format!(
        "<head>\n<meta charset=\"utf-8\">\n\
         <meta http-equiv=\"Content-Security-Policy\" content=\"{POLICY}\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <title>{}</title>\n<style>\n{STYLE}{pages}</style>\n</head>\n",
        escaped_html(&title)
    )
}
