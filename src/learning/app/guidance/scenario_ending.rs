//! The Results tab of a scenario: its steps side by side, its variants, and what to do next.

use podlab_lab::Programme;

use super::availability;
use super::ending::next_lesson;
use crate::dashboard::history::{History, HistoryRow, Impact};
use crate::dashboard::scene::Scene;
use crate::outcome::report::Sentence;
use crate::outcome::results::{self, Summary};
use crate::outcome::table::Table;
use crate::outcome::variants::{self, Compared};
use crate::outcome::{verdict, words};
use crate::state::lab::draft;
use crate::symbols::Meaning;

pub struct Ending {
    pub verdict: Vec<Sentence>,
    pub steps: Vec<StepResult>,
    /// What is still wrong, the checks that failed, and warnings about the file.
    pub notes: Vec<Sentence>,
    /// The totals of this run beside those of the run before an edit.
    pub last_run: Option<Table>,
    pub variants: Option<Compared>,
    pub takeaways: Vec<String>,
}

pub struct StepResult {
    /// That of its row in the history.
    pub index: usize,
    /// `#2`
    pub label: String,
    pub title: String,
    pub result: String,
    /// `None` without expectations and checks.
    pub is_met: Option<bool>,
    /// The failed requests that it has caused. Empty if none could have.
    pub failed: String,
}

/// What the user can do next.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Sequel {
    BreakIt,
    Edit,
    /// With its name.
    Lesson(String),
    NextScenario,
}

pub struct Offer {
    pub label: String,
    pub sequel: Sequel,
}

impl Ending {
    /// `None` until the timeline has ended.
    #[must_use]
    pub fn of(scene: &Scene<'_>) -> Option<Self> {
        let (locale, view) = (scene.context.locale, &scene.active.view);
        let played = view.lab.timeline().filter(|played| played.is_over() && !scene.is_secret())?;
        let history = History::of(scene);

        let verdict = verdict(scene, played);
        let mut notes = results::ending(locale, played);
        notes.retain(|note| note.meaning != Meaning::Good && !verdict.contains(note));
        for item in played.items.iter().filter(|item| item.has_passed() == Some(false)) {
            if item.checked().is_some() {
                notes.extend(results::report(locale, played, item).result);
            }
            notes.extend(item.mishaps().iter().map(|mishap| verdict::mishap(locale, mishap)));
        }

        let last_run = view.lab.draft.last_run.as_deref().map(|before| {
            let set_up = |id, run| variants::SetUp { name: locale.text(id), runs: vec![run] };
            let runs = [set_up("lanes-last-run", before), set_up("lanes-this-run", played)];
            variants::table_of_totals(locale, &runs)
        });

        let entries = Vec::from_iter(history.rows.iter().filter(|row| row.item.step().is_none()));
        let steps = entries.chunk_by(|_, next| next.number.is_none());
        Some(Self {
            verdict,
            steps: steps.map(|rows| StepResult::of(scene, rows)).collect(),
            notes,
            last_run,
            variants: view.dashboard.fixes.compared(locale, played),
            takeaways: results::takeaways(locale, played),
        })
    }
}

impl StepResult {
    /// `rows` are those of a step and of the entries without `say` that follow it.
    fn of(scene: &Scene<'_>, rows: &[&HistoryRow<'_>]) -> Self {
        let (locale, first) = (scene.context.locale, rows[0]);
        // A command that only looks is there to show the result.
        let looks = rows.iter().filter(|row| row.item.only_looks() && row.item.checked().is_none());
        let mut results = Vec::from_iter(looks.map(|row| in_one_line(&row.output(scene))));
        let has_look = !results.is_empty();
        for row in rows.iter().filter(|row| row.has_news() || !row.has_begun()) {
            if !has_look || row.item.plan().is_some() {
                results.push(Summary::of(locale, row.item).result);
            }
        }
        results.retain(|result| !result.is_empty());

        // What a harmless command has achieved is in the checks after it, or else in its output.
        if results.is_empty() {
            let holds =
                |row: &&&HistoryRow<'_>| row.item.checked().is_some_and(|own| own.has_passed());
            results.extend(rows.iter().filter(holds).map(|row| match row.index == first.index {
                true => row.state(scene).text,
                false => row.title(scene),
            }));
        }
        if results.is_empty() {
            results.push(in_one_line(&first.output(scene)));
        }

        let counts = rows.iter().filter_map(|row| match row.impact {
            Impact::Count(count) | Impact::Compared { after: count, .. } => Some(count),
            Impact::None | Impact::Unknown => None,
        });
        let failed = match rows.iter().find(|row| row.impact == Impact::Unknown) {
            Some(unknown) => unknown.figure(scene),
            None => counts.reduce(|all, own| all + own).map(words::count).unwrap_or_default(),
        };

        let passes = rows.iter().filter_map(|row| row.item.has_passed());
        Self {
            index: first.index,
            label: first.number.map(|number| format!("#{number}")).unwrap_or_default(),
            title: first.title(scene),
            result: scene.printable(&results.join("; ")),
            is_met: passes.reduce(|all, own| all && own),
            failed,
        }
    }
}

fn in_one_line(output: &[String]) -> String {
    let lines = output.iter().map(|line| Vec::from_iter(line.split_whitespace()).join(" "));
    Vec::from_iter(lines).join(", ")
}

/// The result of a whole timeline.
pub(crate) fn verdict(scene: &Scene<'_>, played: &Programme) -> Vec<Sentence> {
    let context = &scene.context;
    let mut sentences =
        results::headline(context.locale, &scene.active.view.dashboard.fixes.verdict(played));
    // What was done for a goal is part of the scenario.
    let own_until = scene.active.session.lesson().handed_over_at().or(played.ends_at());
    if scene.steps().any(|step| Some(step.at) < own_until) {
        sentences.push(Sentence::new(context.text("playback-disturbed"), Meaning::Warning));
    }

    // The app plays an edited experiment only once, so it may have lost nothing by luck.
    let requests = played.recording().requests_in(played.recording().period());
    if requests.sent > 0 && requests.lost == 0 && draft::written(&scene.active.session).is_some() {
        sentences.push(Sentence::new(context.text("experiment-is-one-run"), Meaning::Muted));
    }
    sentences
}

#[must_use]
pub fn offers(scene: &Scene<'_>) -> Vec<Offer> {
    let context = &scene.context;
    // A lesson's guide says what comes next.
    if !context.is_sandbox() {
        return Vec::new();
    }
    let offer = |id, title: &str, sequel| Offer {
        label: context.sentence(id, &[("title", title)]),
        sequel,
    };

    let mut offers = vec![offer("playback-break-it", "", Sequel::BreakIt)];
    if availability::is_editable(context) {
        offers.push(offer("playback-edit", "", Sequel::Edit));
    }
    if let Some(lesson) = lesson(scene).and_then(|name| context.lesson_list.get(name)) {
        let title = context.read(&lesson.spec().title);
        offers.push(offer("playback-lesson", title, Sequel::Lesson(lesson.name().to_owned())));
    }
    if let Some(next) = next_lesson(context) {
        offers.push(offer("playback-next", next.title, Sequel::NextScenario));
    }
    offers
}

/// The lesson that the scenario's label names, or else that of its first failure that has one.
fn lesson<'a>(scene: &Scene<'a>) -> Option<&'a str> {
    let view = &scene.active.view;
    let played =
        view.lab.programme().filter(|_| scene.context.class.is_none() && !view.is_only_lesson)?;
    let of_failure = || played.items.iter().find_map(|item| item.plan()?.failure.lesson.as_deref());
    played.scenario.label("lesson").or_else(of_failure)
}
