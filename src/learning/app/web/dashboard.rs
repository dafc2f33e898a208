//! The [dashboard](crate::dashboard) in the web app: the actions of the clicked object, and the
//! status and the chart below the picture.

use podlab_model::ObjectKey;
use schemars::JsonSchema;
use serde::Serialize;

use super::buttons;
use crate::button::{Button, Key, WebCommand};
use crate::context::Context;
use crate::dashboard::fixes::{self, Offer};
use crate::dashboard::history::History;
use crate::dashboard::narration::{self, Clock, Narration};
use crate::dashboard::scene::Scene;
use crate::dashboard::status::Status;
use crate::dashboard::{actions, chart, file_fix, own_notice, repair};
use crate::guidance::{selection, timed_event};
use crate::outcome::time_chart::TimeChart;
use crate::remark::Remark;
use crate::symbols::Meaning;
use crate::text::width;
use crate::topology_item::TopologyItem;

const CHART_COLUMNS: usize = 110;
/// The texts and the rows of the chart share these lines, so that the picture above stays in place.
const LINES: usize = 6;
/// Further problems are counted.
const PROBLEMS_MAX: usize = 3;
/// The result of an action may take two lines, and so may the highlighted problem if there is room.
const PARAGRAPH_LINES: usize = 2;
const LESSON_CHART_ROWS: usize = 2;

/// What can be done to the clicked object.
#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub struct ObjectActions {
    #[serde(skip)]
    pub object: ObjectKey,
    pub numbered: Vec<NumberedButton>,
    /// Scaling, the repair and the fix.
    pub others: Vec<Button>,
}

/// One that is not available still has its command, which answers with the reason.
#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct NumberedButton {
    pub button: Button,
    pub is_available: bool,
}

/// What is wrong now, and the result of the latest action while nothing is.
#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub struct Outcome {
    /// `Now: 3 problems`; `None` in a lesson.
    pub title: Option<String>,
    /// That everything is healthy, or how many requests fail.
    pub verdict: Option<Remark>,
    pub problems: Vec<ProblemRow>,
    /// The result of the latest action, or else what to do first.
    pub result: Option<String>,
    /// What podlab is busy with, or what the timeline does next.
    pub hint: Option<Remark>,
    pub chart: Option<TimeChart>,
    pub buttons: Vec<Button>,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct ProblemRow {
    pub sentence: Remark,
    pub is_highlighted: bool,
    /// The sentence is cut after this many lines.
    pub lines: usize,
    #[serde(skip)]
    pub cause: Option<ObjectKey>,
    /// The key of the card that a click on the row selects.
    pub card: Option<String>,
    /// What Kubernetes or the container says. Only the highlighted row has it.
    pub quotation: Option<String>,
}

impl ObjectActions {
    #[must_use]
    pub fn of(context: &Context<'_>, item: &TopologyItem) -> Option<Self> {
        let object = selection::key_of(item).filter(|_| selection::has_actions(context))?;
        let scene = Scene { selected: Some(object.clone()), ..Scene::of(context)? };

        let actions = actions::numbered(&scene);
        let numbered = actions.iter().map(|action| NumberedButton {
            button: Button::new(action.label.clone(), WebCommand::Act { number: action.number })
                .with_keys(action.number.to_string()),
            is_available: action.is_available,
        });
        let scaling = actions::scale_choices(&scene).into_iter().map(|choice| {
            Button::new(choice.label, WebCommand::Scale { is_up: choice.is_up })
                .with_keys(choice.key)
        });
        let others = scaling.chain(remedies(&scene)).collect();
        Some(Self { object, numbered: numbered.collect(), others })
    }
}

impl Outcome {
    /// `None` while the cluster is empty and untouched, and in a lesson without a recent failure.
    #[must_use]
    pub fn of(context: &Context<'_>) -> Option<Self> {
        if timed_event::shows_status(context) {
            return Some(Self::in_lesson(&Scene::of(context)?));
        }

        let scene = context.is_sandbox().then(|| Scene::of(context))?.filter(|it| {
            !it.picture.is_empty() || it.steps().next().is_some() || it.sight().own.is_some()
        })?;
        let (status, history) = (Status::of(&scene), History::of(&scene));
        let clock = Narration::of(&scene).map(|narration| narration.clock);
        let of_clock = clock.and_then(|clock| Some((clock.text(&scene)?, Meaning::Accent)));
        let notice = || Some((own_notice::of(&scene)?, Meaning::Muted));
        let hint = fixes::hint(&scene)
            .or(of_clock)
            .or_else(notice)
            .map(|(text, meaning)| Remark { text, meaning });
        let result = status.is_healthy().then(|| match history.featured() {
            Some(row) => row.paragraph(&scene),
            None => narration::introduction(&scene).unwrap_or_else(|| status.invitation(&scene)),
        });

        let room = LINES - usize::from(hint.is_some());
        let problems = problem_rows(&scene, &status, room - 1);
        let text_lines = match result {
            Some(_) => PARAGRAPH_LINES,
            None => problems.iter().map(ProblemRow::height).sum(),
        };

        // Digits go to the shell unless the menu of an object is open, so no key is named here.
        let undo = buttons::press(context, "page-undo", Key::Undo);
        let speed = clock.filter(|clock| matches!(clock, Clock::Faster(_) | Clock::CouldBeFaster));
        let speed = speed.and_then(Clock::offer);
        let speed = speed.map(|id| Button::new(context.text(id), WebCommand::ToggleFasterWaits));
        let undo = undo.filter(|_| scene.steps().next().is_some());
        let of_file = file_fix::offered(&scene).map(|fix| {
            Button::new(file_fix::label(&scene, &fix), WebCommand::Press { key: Key::FixFile })
        });
        let survive =
            scene.sight().own.and_then(|_| buttons::press(context, "view-survival", Key::Survive));
        let buttons = remedies(&scene).chain(of_file).chain(survive).chain(undo).chain(speed);
        Some(Self {
            title: Some(title(&scene, &status)),
            verdict: status.verdict(&scene).map(|(text, meaning)| Remark { text, meaning }),
            problems,
            result,
            hint,
            chart: chart::of(&scene, &status, &history, CHART_COLUMNS, room - text_lines),
            buttons: buttons.map(|button| Button { keys: None, ..button }).collect(),
        })
    }

    fn in_lesson(scene: &Scene<'_>) -> Self {
        let status = Status::of(scene);
        let headline = ProblemRow {
            sentence: timed_event::headline(scene, &status),
            is_highlighted: true,
            lines: PARAGRAPH_LINES,
            cause: None,
            card: None,
            quotation: None,
        };
        Self {
            title: None,
            verdict: None,
            problems: vec![headline],
            result: None,
            hint: None,
            chart: chart::of(scene, &status, &History::of(scene), CHART_COLUMNS, LESSON_CHART_ROWS),
            buttons: Vec::new(),
        }
    }
}

impl ProblemRow {
    fn height(&self) -> usize {
        self.lines + usize::from(self.quotation.is_some())
    }
}

fn title(scene: &Scene<'_>, status: &Status) -> String {
    let title = status.title(scene);
    match status.problem_count().saturating_sub(PROBLEMS_MAX) {
        0 => title,
        hidden => scene.context.sentence(
            "status-title-with-hidden",
            &[("title", &title), ("count", &hidden.to_string())],
        ),
    }
}

/// The worst rows and the highlighted one, in at most `room` lines.
fn problem_rows(scene: &Scene<'_>, status: &Status, room: usize) -> Vec<ProblemRow> {
    let Some(highlighted) = status.highlighted(scene) else { return Vec::new() };
    let mut shown = Vec::from_iter(0..status.rows.len().min(PROBLEMS_MAX));
    if highlighted >= PROBLEMS_MAX {
        shown[PROBLEMS_MAX - 1] = highlighted;
    }

    let rows = shown.iter().map(|&index| {
        let (row, is_highlighted) = (&status.rows[index], index == highlighted);
        let quotation = row.quotation.as_ref().filter(|_| is_highlighted).map(ToString::to_string);
        let text = row.text(scene);
        let has_room = shown.len() + usize::from(quotation.is_some()) < room;
        let wraps = is_highlighted && has_room && width(&text) > CHART_COLUMNS;
        ProblemRow {
            sentence: Remark { text, meaning: Meaning::from(row.severity) },
            is_highlighted,
            lines: if wraps { PARAGRAPH_LINES } else { 1 },
            cause: row.causes.first().cloned(),
            card: None,
            quotation,
        }
    });
    rows.collect()
}

fn remedies(scene: &Scene<'_>) -> impl Iterator<Item = Button> {
    let repair = repair::of(scene).map(|repair| Button::new(repair.label, WebCommand::Repair));
    let fix = Offer::of(scene)
        .map(|offer| Button::new(offer.label(scene), WebCommand::Fix).with_keys("9"));
    repair.map(|button| button.with_keys("0").main_if(true)).into_iter().chain(fix)
}
