//! Every text of every lesson fits the story at three sizes in three languages. Only the layout
//! runs, and no cluster.

use pulldown_cmark::{Event, Options, Parser};
use ratatui::layout::Rect;

use podlab_app::locale::Locale;
use podlab_app::state::preferences::Preferences;
use podlab_app::text;
use podlab_scenario::format::{Hint, ScenarioSpec};
use podlab_scenario::text::Text;
use podlab_scenario::{Language, catalog};
use podlab_test_macros::slow;

use super::{LARGE, SMALL, plain};
use crate::screen::{BESIDE_MIN, story_pane};
use crate::typeset::markdown;

/// The most that the bar and the indentation of a wrapped command in a list take from a line.
const INDENT_MAX: usize = 8;

fn widths() -> [usize; 3] {
    [SMALL, (100, 30), LARGE].map(|(width, height)| {
        let area = Rect::new(0, 0, width, height);
        let story = Rect { width: Preferences::default().story_columns(width), ..area };
        story_pane::text_area(if width >= BESIDE_MIN { story } else { area }).width.into()
    })
}

fn texts(spec: &ScenarioSpec) -> Vec<&Text> {
    let mut texts = vec![&spec.title, &spec.summary, &spec.debrief];
    texts.extend(spec.wrong.iter().map(|wrong| &wrong.because));
    for step in &spec.steps {
        texts.push(&step.say);
        texts.extend(step.goal.iter().map(|goal| &goal.title));
        texts.extend(step.predict.iter().flat_map(|it| {
            it.options.iter().map(|option| &option.say).chain([&it.ask, &it.because])
        }));
        texts.extend(step.hints.iter().flat_map(|hint| match hint {
            Hint::Plain(say) => vec![say],
            Hint::When { say, otherwise, .. } => vec![say, otherwise],
        }));
    }
    texts
}

/// Lines that are too wide or show markup, and words that are lost or broken although a line has
/// room for them.
fn damage(source: &str, columns: usize) -> Vec<String> {
    let mut lines: Vec<String> =
        markdown::lines(source, columns, plain()).iter().map(ToString::to_string).collect();
    let shown = lines.join("\n");
    lines.retain(|line| text::width(line.trim_end()) > columns || line.contains("**"));
    for event in Parser::new_ext(source, Options::ENABLE_TABLES) {
        let (Event::Text(words)
        | Event::Code(words)
        | Event::InlineHtml(words)
        | Event::Html(words)) = event
        else {
            continue;
        };
        let words = words
            .split(|letter: char| !letter.is_ascii_graphic())
            .map(|word| word.trim_matches('*'));
        lines.extend(
            words
                .filter(|word| word.len() + INDENT_MAX <= columns && !shown.contains(word))
                .map(str::to_owned),
        );
    }
    lines
}

#[slow]
#[test]
fn every_text_of_every_lesson_fits() {
    let mut found = Vec::new();
    let stride = if option_env!("PODLAB_SWEEPS").is_some() { 1 } else { 10 };
    let lessons = catalog::all().unwrap().into_iter().step_by(stride);
    for scenario in lessons.chain([catalog::sandbox().unwrap()]) {
        let mut texts = texts(scenario.spec());
        for step in 0..scenario.spec().steps.len() {
            texts.extend(scenario.goal_parts(step).iter().map(|part| &part.unmet));
            texts.extend(scenario.broken_text(step));
        }

        for source in texts.iter().flat_map(|text| Language::ALL.map(|language| text.get(language)))
        {
            for columns in widths() {
                found.extend(
                    damage(source, columns)
                        .iter()
                        .map(|it| format!("{} in {columns}: {it}", scenario.name())),
                );
            }
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn awkward_texts_fit_too() {
    let table = "| a | b | c |\n|-|-|-|\n| terminationGracePeriodSeconds | PersistentVolumeClaim | CrashLoopBackOff |";
    for source in [table, "**注意。**然後是**「這個」**。", "It shows <none> there."] {
        assert_eq!(widths().map(|columns| damage(source, columns)).concat(), [""; 0]);
    }
}

#[test]
fn every_instruction_fits_its_row() {
    let ids = include_str!("../../../../assets/locales/en.ftl")
        .lines()
        .filter_map(|line| line.split(' ').next());
    for locale in Language::ALL.map(Locale::new) {
        for id in ids.clone().filter(|id| id.starts_with("lesson-do-")) {
            // The label of the task takes the first columns.
            let row = locale.with(id, &[("seconds", 100.into()), ("hold", 600.into())]);
            assert!(text::width(&row) + 10 <= SMALL.0.into(), "{row}");
        }
    }
}
