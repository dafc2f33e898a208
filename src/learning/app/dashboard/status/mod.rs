//! Now: what is wrong in the cluster at the viewed instant, with one row for each root cause.
//!
//! It knows nothing of the user's actions, so a key, a typed command and a scenario that have the
//! same effect give the same status.
//!
//! | module | its job |
//! |---|---|
//! | `rows` | one of the lab's [problems](podlab_lab::problems) as a row |
//! | `wording` `masters` | one group of symptoms in words |
//! | `quotation` | what Kubernetes or a container says about it |

mod masters;
mod quotation;
mod rows;
mod wording;

use std::sync::Arc;

use podlab_lab::problems::{self, Problem};
use podlab_lab::recording::Subject;
use podlab_model::ObjectKey;
use podlab_picture::client::{Client, Loss};
use podlab_picture::{Picture, symptom};

use super::cache;
use super::scene::Scene;
use crate::context::{Context, Medium};
use crate::picture::ink::Ink;
use crate::picture::phrase::Phrase;
use crate::remark::Remark;
use crate::state::lab::draft::{self, Mistake};
use crate::symbols::Meaning;
pub use podlab_lab::problems::Severity;
pub use quotation::Quotation;
pub(super) use wording::list;

pub struct Status {
    /// The worst first.
    pub rows: Vec<StatusRow>,
    /// `None` unless requests are failing.
    pub rate: Option<FailureRate>,
    is_empty_cluster: bool,
    /// The lesson hides some objects, which may have problems.
    is_veiled: bool,
}

#[derive(Clone, Debug, Default)]
pub struct StatusRow {
    pub severity: Severity,
    /// `None` for a mistake in the edited file.
    pub problem: Option<Problem>,
    /// What is wrong and what follows from it, such as `web cannot reach db, so requests to /order fail`.
    pub summary: String,
    /// The same without what follows from it.
    fact: String,
    /// Whether its cause is only a Pod that starts or stops.
    is_passing: bool,
    /// Why, or what happens next.
    pub detail: Option<String>,
    pub quotation: Option<Quotation>,
    /// Where the cause is. A click on the row selects the first.
    pub causes: Vec<ObjectKey>,
    /// Those of the causes that somebody may have changed. It is empty while the cause is unknown.
    pub(super) roots: Vec<ObjectKey>,
    /// What suffers from it.
    pub affected: Vec<ObjectKey>,
    /// The names of the clients whose requests fail or are slow because of it.
    pub clients: Vec<Arc<str>>,
    /// The lanes of the chart, the most important first.
    pub(super) lanes: Vec<Subject>,
}

/// In requests per second, of all clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FailureRate {
    pub failed: u64,
    pub sent: u64,
}

impl Status {
    #[must_use]
    pub fn of(scene: &Scene<'_>) -> Arc<Self> {
        let mistake = scene.active.view.lab.draft.mistake.as_ref();
        cache::recall(scene, mistake.map(|mistake| mistake.message.clone()), || {
            Self::work_out(scene, mistake)
        })
    }

    fn work_out(scene: &Scene<'_>, mistake: Option<&Mistake>) -> Self {
        let problems = problems::all(&scene.sight());
        let mut rows = Vec::from_iter(problems.into_iter().map(|problem| rows::of(scene, problem)));
        rows.splice(..0, mistake.map(|mistake| of_mistake(scene, mistake)));

        let clients = || scene.picture.clients();
        let is_certain = |client: &&Client| client.traffic.loss != Some(Loss::AssumedCall);
        let rate = FailureRate {
            failed: clients().filter(is_certain).map(|client| client.lost_per_second()).sum(),
            sent: clients().map(|client| u64::from(client.rate)).sum(),
        };
        let is_empty_cluster =
            scene.picture.bands.iter().all(|band| band.is_system || band.groups.is_empty());
        let is_veiled = scene.is_veiled;
        Self { rows, rate: (rate.failed > 0).then_some(rate), is_empty_cluster, is_veiled }
    }

    /// There is no other good news.
    #[must_use]
    pub fn is_healthy(&self) -> bool {
        self.rows.is_empty()
    }

    #[must_use]
    pub fn problem_count(&self) -> usize {
        self.rows.iter().filter(|row| row.severity != Severity::Progress).count()
    }

    /// The index of the row about the selected object, or else of the worst.
    #[must_use]
    pub fn highlighted(&self, scene: &Scene<'_>) -> Option<usize> {
        let is_selected = selection_test(scene);
        let rows = &self.rows
            [..if self.problem_count() > 0 { self.problem_count() } else { self.rows.len() }];
        let own = rows.iter().position(|row| row.causes.iter().any(&is_selected));
        let affected = || rows.iter().position(|row| row.affected.iter().any(&is_selected));
        let has_mistake = scene.active.view.lab.draft.mistake.is_some();
        own.or_else(affected).filter(|_| !has_mistake).or((!rows.is_empty()).then_some(0))
    }

    /// Whether any row is about the selected object or its workload.
    #[must_use]
    pub fn concerns_selection(&self, scene: &Scene<'_>) -> bool {
        let mut keys = self.rows.iter().flat_map(|row| row.causes.iter().chain(&row.affected));
        keys.any(selection_test(scene))
    }

    /// `Now`, or `Now: 3 problems`.
    #[must_use]
    pub fn title(&self, scene: &Scene<'_>) -> String {
        scene.context.locale.with("status-title", &[("count", self.problem_count().into())])
    }

    /// That everything is healthy, or how many requests fail.
    #[must_use]
    pub fn verdict(&self, scene: &Scene<'_>) -> Option<(String, Meaning)> {
        if self.is_healthy() && self.is_veiled {
            return Some((scene.context.text("status-nothing-visible"), Meaning::Muted));
        }
        if self.is_healthy() {
            let id = if self.is_empty_cluster { "status-empty" } else { "status-healthy" };
            return Some((scene.context.text(id), Meaning::Good));
        }
        let FailureRate { failed, sent } = self.rate?;
        let text = scene
            .context
            .locale
            .with("status-rate", &[("failed", failed.into()), ("sent", sent.into())]);
        Some((text, if failed == sent { Meaning::Bad } else { Meaning::Warning }))
    }

    /// The whole status in one line: its worst row, and how many more problems there are.
    #[must_use]
    pub(crate) fn headline(&self, scene: &Scene<'_>) -> Remark {
        let Some(worst) = self.rows.first() else {
            let (text, meaning) = self.verdict(scene).expect("a status without rows has one");
            return Remark { text, meaning };
        };
        let values = [
            ("text", worst.text(scene).into()),
            ("count", self.problem_count().saturating_sub(1).into()),
        ];
        Remark {
            text: scene.context.locale.with("status-with-more", &values),
            meaning: Meaning::from(worst.severity),
        }
    }

    /// What to do first, for a healthy cluster without a history.
    #[must_use]
    pub fn invitation(&self, scene: &Scene<'_>) -> String {
        scene.context.text(if self.is_empty_cluster {
            "status-invitation-empty"
        } else if scene.context.medium == Medium::Page {
            "status-invitation-on-page"
        } else {
            "status-invitation"
        })
    }
}

/// For the last row of a lesson's picture: what is worst. Its cause is left to *why*, since it may
/// be what the lesson asks next.
#[must_use]
pub fn in_one_line(context: &Context<'_>, drawn: &Picture) -> Option<Phrase> {
    // Most pictures show nothing wrong, and then need no diagnosis.
    if symptom::all(drawn).is_empty() {
        return None;
    }
    let status = Status::of(&Scene::of(context)?);

    // What goes wrong in another team's namespace is no news while the picture is about this one.
    let has_subject = drawn.groups().any(|group| group.is_subject);
    let is_elsewhere = |key: &ObjectKey| {
        drawn
            .bands
            .iter()
            .any(|band| band.id.name == key.namespace && !band.has_subject && !band.is_system)
    };
    let is_near = |row: &&StatusRow| {
        !has_subject || !row.clients.is_empty() || !row.causes.first().is_some_and(is_elsewhere)
    };
    // A Pod that is on its way alarms no learner, unless requests fail meanwhile.
    let mut problems =
        status.rows.iter().filter(|row| !row.is_passing || !row.clients.is_empty()).filter(is_near);
    let worst = problems.next()?;

    let ink = if worst.severity == Severity::Error { Ink::Alarm } else { Ink::Busy };
    let mark = context.symbols.symbol(Meaning::from(worst.severity));
    let values = [("text", worst.summary.as_str().into()), ("count", problems.count().into())];
    let wordings = [
        context.locale.with("status-with-more", &values),
        worst.summary.clone(),
        worst.fact.clone(),
    ];
    wordings
        .into_iter()
        .filter(|text| !text.is_empty())
        .map(|text| ink.say(format!("{mark} {text}")))
        .reduce(Phrase::or)
}

impl StatusRow {
    /// The summary, and then the detail.
    #[must_use]
    pub fn text(&self, scene: &Scene<'_>) -> String {
        match &self.detail {
            Some(detail) => scene
                .context
                .sentence("status-with-detail", &[("summary", &self.summary), ("detail", detail)]),
            None => self.summary.clone(),
        }
    }
}

impl From<Severity> for Meaning {
    fn from(severity: Severity) -> Self {
        match severity {
            Severity::Error => Self::Bad,
            Severity::Warning => Self::Warning,
            Severity::Progress => Self::Busy,
        }
    }
}

/// Tests whether an object is the selected one, or its workload.
fn selection_test(scene: &Scene<'_>) -> impl Fn(&ObjectKey) -> bool {
    let selected = scene.selected.as_ref();
    let owner = selected.and_then(|key| scene.workload(key)).map(|workload| &workload.id.0);
    move |key| Some(key) == selected || Some(key) == owner
}

/// The edited file of an experiment does not load.
fn of_mistake(scene: &Scene<'_>, mistake: &Mistake) -> StatusRow {
    let (summary, advice) = if mistake.is_on_disk {
        (
            mistake.message.clone(),
            mistake.hint.clone().unwrap_or_else(|| scene.context.text("saved-file-mistake")),
        )
    } else {
        let line = String::from_iter(mistake.line.map(|line| format!(":{line}")));
        (
            format!("{}{line}: {}", draft::FILE, mistake.message),
            scene.context.text("dashboard-mistake"),
        )
    };
    StatusRow {
        summary: scene.printable(&summary),
        detail: Some(scene.printable(&advice)),
        ..StatusRow::default()
    }
}
