//! `podlab list`: the scenarios that come with podlab.

use std::io::{self, Write};
use std::sync::Arc;

use serde_json::json;

use podlab_app::locale::Locale;
use podlab_app::pane::home::scenarios::subject_heading;
use podlab_app::symbols::Meaning;
use podlab_scenario::course::Course;
use podlab_scenario::experiment::is_stepless;
use podlab_scenario::{Language, Scenario, catalog};

use super::args::{self, Format};
use super::console::Console;
use super::environment;
use super::failure::Failure;
use super::next_steps::NextSteps;

/// All arguments of `list`.
#[derive(Debug, clap::Args)]
pub(crate) struct ListArgs {
    /// List only scenarios whose name, track, title, summary or chapter contains all these words.
    #[arg(value_name = "WORD")]
    pub(crate) words: Vec<String>,
    #[command(flatten)]
    pub(crate) list: args::List,
}

pub(crate) fn list(
    args: &ListArgs,
    language: Option<Language>,
    out: &mut Console<'_>,
) -> Result<u8, Failure> {
    let language = language.unwrap_or_else(environment::language);
    let locale = &Locale::new(language);
    let mut lessons = catalog::all().map_err(Failure::input)?;
    lessons.extend(catalog::experiments().map_err(Failure::input)?);
    lessons.retain(|lesson| has_words(lesson, &args.words, locale));
    if lessons.is_empty() {
        let words = args.words.join(" ");
        return Err(Failure::input(format!(
            "no scenario matches \"{words}\"; `podlab list` shows all scenarios, and `podlab \
             break` all failures"
        )));
    }

    if args.list.output == Format::Text {
        print_table(&lessons, locale, out)?;
        return Ok(0);
    }
    for lesson in &lessons {
        let line = json!({
            "name": lesson.name(),
            "title": lesson.spec().title.get(language),
            "track": track(lesson),
            "level": level(lesson),
            "minutes": lesson.spec().minutes,
        });
        writeln!(out, "{line}")?;
    }
    Ok(0)
}

fn has_words(lesson: &Scenario, words: &[String], locale: &Locale) -> bool {
    let spec = lesson.spec();
    let [title, summary] = [&spec.title, &spec.summary].map(|text| locale.read(text));
    let chapter = chapter(lesson, locale);
    let texts = [lesson.name(), track(lesson), title, summary, &chapter];
    let searched = texts.join("\n").to_lowercase();
    words.iter().all(|word| searched.contains(&word.to_lowercase()))
}

fn print_table(
    lessons: &[Arc<Scenario>],
    locale: &Locale,
    out: &mut Console<'_>,
) -> io::Result<()> {
    let width = lessons.iter().map(|lesson| lesson.name().len()).max().unwrap_or(0);
    let header = format!("{:width$}  {:<13}  LEVEL     TIME  TITLE", "NAME", "TRACK");
    out.line(Meaning::Muted, header)?;

    for group in lessons.chunk_by(|one, other| chapter(one, locale) == chapter(other, locale)) {
        writeln!(out)?;
        out.heading(chapter(&group[0], locale))?;
        for lesson in group {
            let spec = lesson.spec();
            let stars = "*".repeat(level(lesson).parse().unwrap_or(1));
            let facts = match is_stepless(lesson) {
                true => format!("  {:<29}", track(lesson)),
                false => format!("  {:<13}  {stars:<5}  {:>3} min", track(lesson), spec.minutes),
            };
            out.paint(Meaning::Accent, format_args!("{:width$}", lesson.name()))?;
            out.paint(Meaning::Muted, facts)?;
            writeln!(out, "  {}", locale.read(&spec.title))?;
        }
    }

    NextSteps::default()
        .and(format!("play {}", lessons[0].name()), "open it in the app")
        .and("run bad-day", "print the results of a scenario")
        .and("list storage", "search the scenarios by keyword")
        .and("break", "list the failures you can inject")
        .print(out)
}

fn chapter(lesson: &Scenario, locale: &Locale) -> String {
    if is_stepless(lesson) {
        let subject = locale.text(subject_heading(lesson));
        return locale.sentence("home-experiments-on", &[("subject", &subject)]);
    }
    let chapter = Course::get().chapter_of(lesson.name()).expect("the course lists the lessons");
    locale.read(&chapter.title).to_owned()
}

fn track(lesson: &Scenario) -> &str {
    if is_stepless(lesson) { "experiments" } else { lesson.label("track").unwrap_or("-") }
}

fn level(lesson: &Scenario) -> &str {
    lesson.label("level").unwrap_or("1")
}
