//! The first page of several lessons: the title, the contents, and the terms of an author's course.

use std::sync::Arc;

use podlab_scenario::{Scenario, Text};

use super::Audience;
use super::teacher::labelled;
use super::writer::Writer;
use crate::text::escaped_html;

/// That of the course, or else one made of those of the lessons. This is text, not HTML.
pub(super) fn title(writer: Writer<'_>, lessons: &[Arc<Scenario>]) -> String {
    let course = writer.context.course();
    let of = |lesson: &Scenario| writer.plain(&lesson.spec().title);
    match lessons {
        [only] if !course.is_own() => of(only),
        [first, .., last] if !course.is_own() => writer
            .context
            .sentence("handout-from-to", &[("first", &of(first)), ("last", &of(last))]),
        _ => writer.plain(&course.title),
    }
}

/// For the teacher it is a timetable too.
pub(super) fn page(writer: Writer<'_>, lessons: &[Arc<Scenario>]) -> String {
    let course = writer.context.course();
    let mut entries = String::new();
    let mut minutes = 0;
    for (number, lesson) in (1..).zip(lessons) {
        let spec = lesson.spec();
        let mut time = writer.counted("handout-minutes", spec.minutes.into());
        if writer.audience == Audience::Teacher {
            let start = format!("{}:{:02}", minutes / 60, minutes % 60);
            time += &format!("<br>{}", writer.sentence("handout-starts-at", &[("time", &start)]));
        }
        minutes += u64::from(spec.minutes);

        entries.extend(chapter_before(writer, lesson.name()));
        entries += &format!(
            "<li><b>{number}</b><div {}><a href=\"#lesson-{number}\">{}</a><p>{}</p></div>\
             <small>{time}</small></li>\n",
            writer.language_of(&spec.title),
            writer.inline(&spec.title),
            writer.inline(&spec.summary),
        );
    }

    format!(
        "<nav>\n<header><p class=\"eyebrow\">podlab · {}</p><h1>{}</h1><div class=\"summary\">{}</div>\
         <p class=\"facts\"><span>{}</span><span>{}</span></p></header>\n{}{}\
         <ol class=\"contents\">\n{entries}</ol>\n{}</nav>\n",
        escaped_html(&writer.edition()),
        escaped_html(&title(writer, lessons)),
        writer.prose(&course.summary),
        writer.counted("handout-lessons", lessons.len() as u64),
        writer.counted("handout-minutes", minutes),
        writer.name_and_date(),
        notes(writer, &course.notes),
        terms(writer),
    )
}

/// The heading of a chapter of an author's course, if this lesson is its first.
fn chapter_before(writer: Writer<'_>, lesson: &str) -> Option<String> {
    let course = writer.context.course();
    let chapter = course.chapter_of(lesson).filter(|_| course.is_own())?;
    let is_first = chapter.lessons.iter().chain(&chapter.extras).next()? == lesson;
    is_first.then(|| {
        format!(
            "<li class=\"chapter\"><h2>{}</h2><p>{}</p>{}</li>\n",
            writer.inline(&chapter.title),
            writer.inline(&chapter.about),
            notes(writer, &chapter.notes)
        )
    })
}

fn notes(writer: Writer<'_>, notes: &Text) -> String {
    match writer.audience {
        Audience::Teacher => labelled(&writer.word("handout-trainer-notes"), &writer.prose(notes)),
        Audience::Learners => String::new(),
    }
}

fn terms(writer: Writer<'_>) -> String {
    let entries = writer.context.course().glossary().own.iter().flat_map(|it| &it.entries);
    let terms: String =
        entries.map(|it| labelled(&writer.inline(&it.title), &writer.prose(&it.is))).collect();
    if terms.is_empty() {
        terms
    } else {
        format!("<section><h2>{}</h2>{terms}</section>\n", writer.word("handout-terms"))
    }
}
