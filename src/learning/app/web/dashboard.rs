//! The [dashboard](crate::dashboard) in the web app: the actions of the clicked object, and the
//! status and the chart below the picture.

use podlab_model::ObjectKey;
use schemars::JsonSchema;
use serde::Serialize;

use super::buttons;
use super::command::{Button, Command, Key};
use super::content::Remark;
use crate::context::Context;
use crate::dashboard::fixes::Offer;
use crate::dashboard::history::History;
use crate::dashboard::scene::{Scene, node_key};
use crate::dashboard::status::Status;
use crate::dashboard::{actions, chart, fixes, repair};
use crate::guidance::timed_event;
use crate::lab::time_chart::TimeChart;
use crate::topology_item::{TopologyItem, TopologyItemExt};

const CHART_COLUMNS: usize = 110;
/// With the row of requests. A hint takes the place of one row.
const CHART_ROWS: usize = 4;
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
pub struct ProblemRow {
    pub sentence: Remark,
    /// What Kubernetes or the container says. Only the highlighted row has it.
    pub quotation: Option<String>,
}

/// The object that a click on an item selects. A component stands for its master.
#[must_use]
pub fn object_of(item: &TopologyItem) -> Option<ObjectKey> {
    match item {
        TopologyItem::Component { node, .. } => Some(node_key(node)),
        item => item.key(),
    }
}

/// `None` in a lesson.
fn scene<'a>(context: &Context<'a>) -> Option<Scene<'a>> {
    context.session().filter(|session| session.lesson().is_sandbox())?;
    Scene::of(context)
}

impl ObjectActions {
    /// `None` in a lesson.
    #[must_use]
    pub fn of(context: &Context<'_>, item: &TopologyItem) -> Option<Self> {
        let object = object_of(item)?;
        let scene = Scene { selected: Some(object.clone()), ..scene(context)? };

        let actions = actions::numbered(&scene);
        let numbered = actions.iter().map(|action| NumberedButton {
            button: Button::new(action.label.clone(), Command::Act { number: action.number })
                .with_keys(action.number.to_string()),
            is_available: action.is_available,
        });
        let scaling = actions::scale_choices(&scene).into_iter().map(|choice| {
            Button::new(choice.label, Command::Scale { is_up: choice.is_up }).with_keys(choice.key)
        });
        let others = scaling.chain(remedies(&scene)).collect();
        Some(Self { object, numbered: numbered.collect(), others })
    }
}

impl Outcome {
    /// `None` while the cluster is empty and untouched, and in a lesson unless its step has released
    /// a failure.
    #[must_use]
    pub fn of(context: &Context<'_>) -> Option<Self> {
        if timed_event::shows_status(context) {
            let scene = Scene::of(context)?;
            let status = Status::of(&scene);
            return Some(Self {
                title: None,
                verdict: None,
                problems: vec![ProblemRow {
                    sentence: timed_event::headline(&scene, &status),
                    quotation: None,
                }],
                result: None,
                hint: None,
                chart: chart::of(
                    &scene,
                    &status,
                    &History::of(&scene),
                    CHART_COLUMNS,
                    LESSON_CHART_ROWS,
                ),
                buttons: Vec::new(),
            });
        }

        let scene =
            scene(context).filter(|it| !it.picture.is_empty() || it.steps().next().is_some())?;
        let (status, history) = (Status::of(&scene), History::of(&scene));
        let highlighted = status.highlighted(&scene);
        let problems = status.rows.iter().enumerate().map(|(index, row)| ProblemRow {
            sentence: Remark { text: row.text(&scene), meaning: row.severity.meaning() },
            quotation: row
                .quotation
                .as_ref()
                .filter(|_| highlighted == Some(index))
                .map(ToString::to_string),
        });
        let result = match history.featured() {
            Some(row) => row.paragraph(&scene),
            None => status.invitation(&scene),
        };
        let hint = fixes::hint(&scene).map(|(text, meaning)| Remark { text, meaning });

        // Digits go to the shell unless the menu of an object is open, so no key is named here.
        let undo = buttons::press(context, "page-undo", Key::Undo, "");
        let buttons = remedies(&scene).chain(undo.filter(|_| scene.steps().next().is_some()));
        Some(Self {
            title: Some(status.title(&scene)),
            verdict: status.verdict(&scene).map(|(text, meaning)| Remark { text, meaning }),
            problems: problems.collect(),
            result: Some(result).filter(|_| status.is_healthy()),
            chart: chart::of(
                &scene,
                &status,
                &history,
                CHART_COLUMNS,
                CHART_ROWS - usize::from(hint.is_some()),
            ),
            hint,
            buttons: buttons.map(|button| Button { keys: None, ..button }).collect(),
        })
    }
}

fn remedies(scene: &Scene<'_>) -> impl Iterator<Item = Button> {
    let repair = repair::of(scene).map(|repair| Button::new(repair.label, Command::Repair));
    let fix =
        Offer::of(scene).map(|offer| Button::new(offer.label(scene), Command::Fix).with_keys("9"));
    repair.map(|button| button.with_keys("0").main_if(true)).into_iter().chain(fix)
}
