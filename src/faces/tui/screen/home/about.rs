//! The pane of home that describes the selected row.

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Rect};

use podlab_engine::SimDuration;
use podlab_scenario::Scenario;

use super::list::stars;
use super::rows::{Row, results, row_title, scenario_name};
use crate::screen_context::{ScreenContext, minutes_and_seconds};
use crate::theme::Meaning;
use crate::widget::{pane, text};

/// Of the results of an exam, the latest.
const RESULTS_SHOWN: usize = 5;

type Paragraph = (String, Meaning);

pub(super) fn draw(context: &ScreenContext<'_>, row: &Row<'_>, area: Rect, buffer: &mut Buffer) {
    let name = scenario_name(context.lesson_list, row);
    let mut paragraphs = Vec::new();
    if let Some(summary) = context.lesson_list.unfinished(&name) {
        let values = [("time", minutes_and_seconds(summary.at).into())];
        paragraphs.push((context.locale.with("home-kept", &values), Meaning::Busy));
    }
    paragraphs.extend(about_results(context, row));
    match row {
        Row::Exam(_) => paragraphs.push((context.text("home-exam-about"), Meaning::Text)),
        Row::FullExam(path) => {
            let about = context.sentence("home-full-exam-about", &[("path", &path.name)]);
            paragraphs.push((about, Meaning::Text));
        }
        Row::Drill(competency, score) => {
            let values = [
                ("exam", competency.split('/').next().unwrap_or_default().into()),
                ("points", score.points.into()),
                ("most", score.points_max.into()),
            ];
            paragraphs.push((context.locale.with("home-drill-about", &values), Meaning::Text));
        }
        Row::Night => paragraphs.push((context.text("home-night-about"), Meaning::Text)),
        Row::Lesson(_, Some(section)) if !section.about.is_empty() => {
            paragraphs.push((section.about.get(context.language()).to_owned(), Meaning::Accent));
        }
        _ => {}
    }
    if let Some(lesson) = context.lesson_list.get(&name) {
        paragraphs.extend(about_lesson(context, lesson));
    }

    let inside =
        pane::frame(buffer, area, context.theme, &row_title(context, row), pane::Focus::Elsewhere);
    let inside = inside.inner(Margin::new(1, 0));
    let lines = paragraphs.iter().flat_map(|(paragraph, meaning)| {
        text::wrap(paragraph, inside.width.into())
            .into_iter()
            .map(|line| context.line(line, *meaning))
    });
    text::put_lines(buffer, inside, &lines.collect::<Vec<_>>());
}

fn about_results(context: &ScreenContext<'_>, row: &Row<'_>) -> Option<Paragraph> {
    let results = results(context.lesson_list, row);
    let meaning = if results.first()?.1.is_passed() { Meaning::Good } else { Meaning::Warning };

    let entries = results.iter().take(RESULTS_SHOWN).map(|(number, result)| {
        let symbol =
            context.theme.symbol(if result.is_passed() { Meaning::Good } else { Meaning::Bad });
        format!("#{number} {} % {symbol}", result.score.percent())
    });
    let entries = entries.collect::<Vec<_>>().join(", ");
    Some((context.sentence("home-results", &[("results", &entries)]), meaning))
}

fn about_lesson(context: &ScreenContext<'_>, scenario: &Scenario) -> Vec<Paragraph> {
    let spec = scenario.spec();
    let locale = context.locale;
    let mut paragraphs = vec![(spec.summary.get(context.language()).to_owned(), Meaning::Text)];
    if let Some(record) = context
        .lesson_list
        .progress
        .scenarios
        .get(scenario.name())
        .filter(|record| record.is_solved)
    {
        let time = minutes_and_seconds(SimDuration::from_secs(record.best_seconds.unwrap_or(0)));
        paragraphs.push((
            locale.with("home-solved", &[("time", time.into()), ("hints", record.hints.into())]),
            Meaning::Good,
        ));
    }

    let steps = scenario.pages().map_or(spec.steps.len(), |pages| pages.step_count());
    let nodes = spec.cluster.worker_count();
    let machines = [("controlPlanes", spec.cluster.control_planes.into()), ("nodes", nodes.into())];
    let facts = [
        format!("{} {} min", stars(context.theme, scenario), spec.minutes),
        locale.with("home-steps", &[("steps", steps.into())]),
        locale.with("home-cluster", &machines),
    ];
    paragraphs.push((facts.join(context.theme.pick(" · ", " - ")), Meaning::Muted));
    paragraphs.push((spec.maps.join(", "), Meaning::Muted));
    paragraphs
}
