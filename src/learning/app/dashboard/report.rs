//! Chooses the headline: it answers the question that the latest action or the selection raises.

use std::sync::{Arc, Mutex, PoisonError};

use podlab_engine::SimTime;
use podlab_lab::recording::{Requests, Subject};
use podlab_model::ObjectKey;
use podlab_scenario::Language;
use podlab_session::session::Branch;

use super::actions::{self, NumberedAction};
use super::episode::Episode;
use super::problems::{self, Problem};
use super::repair;
use super::scene::Scene;
use super::{headline, outcome, printable};
use crate::lab::words::count;
use crate::locale::Locale;
use crate::symbols::{Meaning, Symbols};

/// A report is worked out again after this much simulated time, or when an object changes.
const LIFETIME_MICROS: u64 = 250_000;

pub struct Report {
    pub headline: Headline,
    /// How many problems the headline does not mention.
    pub more: usize,
    pub actions: Vec<NumberedAction>,
    /// What `0` will do.
    pub repair: Option<String>,
    /// Whether the cluster still has a problem, so that the chart keeps growing.
    pub(super) is_open: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Headline {
    pub text: String,
    pub meaning: Meaning,
    /// Kubernetes' own message, or else one more line of explanation.
    pub message: Option<String>,
    /// The rows of the chart, the most important first.
    pub(super) subjects: Vec<Subject>,
}

impl Headline {
    pub(super) fn new(text: String, meaning: Meaning) -> Self {
        Self { text, meaning, message: None, subjects: Vec::new() }
    }

    pub(super) fn with_message(self, message: Option<String>) -> Self {
        Self { message: message.or(self.message), ..self }
    }

    pub(super) fn charting(mut self, subjects: impl IntoIterator<Item = Subject>) -> Self {
        self.subjects.extend(subjects);
        self
    }
}

#[derive(Default)]
pub(super) struct Cache(Mutex<Option<(Key, Arc<Report>)>>);

/// Everything that a report depends on.
#[derive(PartialEq)]
struct Key {
    branch: Branch,
    moment: u64,
    revision: u64,
    recorded_until: Option<SimTime>,
    steps: usize,
    selected: Option<ObjectKey>,
    has_moved: bool,
    language: Language,
    symbols: Symbols,
}

impl Report {
    #[must_use]
    pub fn of(scene: &Scene<'_>) -> Arc<Self> {
        let key = Key {
            branch: Branch::of(&scene.active.session),
            moment: scene.now().as_micros() / LIFETIME_MICROS,
            revision: scene.cluster.revision(),
            recorded_until: scene.recording().map(|recording| recording.until),
            steps: scene.steps().len(),
            selected: scene.selected.clone(),
            has_moved: has_moved(scene),
            language: scene.context.language(),
            symbols: scene.context.symbols,
        };

        let cache = &scene.active.view.dashboard.reports.0;
        let mut cached = cache.lock().unwrap_or_else(PoisonError::into_inner);
        match &*cached {
            Some((known, report)) if *known == key => Arc::clone(report),
            _ => Arc::clone(&cached.insert((key, Arc::new(Self::work_out(scene)))).1),
        }
    }

    /// The headline, followed by the number of other problems if there are any.
    #[must_use]
    pub fn headline_with_more(&self, locale: &Locale) -> String {
        let text = &self.headline.text;
        match self.more {
            0 => text.clone(),
            more => format!("{text} {}", locale.with("dashboard-more", &[("count", more.into())])),
        }
    }

    fn work_out(scene: &Scene<'_>) -> Self {
        let problems = problems::all(scene);
        let episode = Episode::of(scene);
        let (mut headline, told) = choose(scene, episode.as_ref(), &problems);

        headline.text = printable(scene.recording(), &headline.text);
        headline.message =
            headline.message.as_deref().map(|text| printable(scene.recording(), text));

        let is_other = |(index, problem): &(usize, &Problem<'_>)| {
            Some(*index) != told && !problem.kind.is_transient() && !problem.kind.is_aftermath()
        };
        Self {
            headline,
            more: problems.iter().enumerate().filter(is_other).count(),
            actions: actions::numbered(scene),
            repair: repair::of(scene).map(|repair| repair.label),
            is_open: told.is_some() || problems.iter().any(|it| it.kind.is_aftermath()),
        }
    }
}

/// Whether the user has selected something since the latest step.
fn has_moved(scene: &Scene<'_>) -> bool {
    let selection = scene.active.view.dashboard.selection.as_ref();
    selection.is_some_and(|it| it.steps == scene.active.view.lab.monitor.steps().len())
}

/// Returns the headline with the index of the problem that it is about.
fn choose(
    scene: &Scene<'_>,
    episode: Option<&Episode<'_>>,
    problems: &[Problem<'_>],
) -> (Headline, Option<usize>) {
    if let Some(mistake) = &scene.active.view.lab.draft.mistake {
        return (outcome::of_mistake(scene, mistake), None);
    }

    let about = |index: usize| (headline::of(scene, episode, &problems[index]), Some(index));
    let is_selected = |problem: &Problem<'_>| {
        scene.selected.as_ref().is_some_and(|key| problem.kind.concerns(scene, key))
    };
    let selected = problems.iter().position(|it| is_selected(it) && !it.kind.is_aftermath());

    let Some(episode) = episode else {
        let first = selected.or((!problems.is_empty()).then_some(0));
        return first.map_or_else(|| (outcome::idle(scene), None), about);
    };
    if let Some(index) = selected.filter(|_| has_moved(scene)) {
        return about(index);
    }
    if let Some(headline) = outcome::of_script(scene, episode) {
        return (headline, None);
    }

    let is_new =
        |problem: &Problem<'_>| problem.since >= episode.from && problem.since > SimTime::ZERO;
    let is_news = |problem: &Problem<'_>| is_new(problem) && !problem.kind.is_aftermath();
    let news = problems.iter().position(|it| is_news(it) && is_selected(it));
    let news = news.or_else(|| problems.iter().position(is_news));
    let is_transient = news.is_none_or(|index| problems[index].kind.is_transient());
    if let Some(headline) = outcome::lost_data(scene, episode).filter(|_| is_transient) {
        return (headline, None);
    }
    // The Pods that a repair starts and stops are part of that repair.
    if let Some(index) = news.filter(|_| !(is_transient && episode.is_repair(scene))) {
        return about(index);
    }

    // The cluster has not recovered while an earlier failure is left.
    let is_lasting = |it: &Problem<'_>| !it.kind.is_transient() && !it.kind.is_aftermath();
    if let Some(index) = problems.iter().position(is_lasting).filter(|_| episode.is_repair(scene)) {
        return about(index);
    }

    let aftermath = problems
        .iter()
        .position(|it| is_new(it) || it.kind.is_aftermath() && episode.is_repair(scene));
    match (outcome::of(scene, episode, aftermath.is_some()), aftermath) {
        (Some(headline), _) => (headline, None),
        (None, Some(index)) => about(index),
        (None, None) => (outcome::without_impact(scene, episode), None),
    }
}

/// A sentence with what the clients measured after it, if they sent any request.
pub(super) fn with_impact(scene: &Scene<'_>, text: String, requests: Requests) -> String {
    let values = [
        ("text", text.clone().into()),
        ("lost", requests.lost.into()),
        ("count", count(requests.lost).into()),
    ];
    if requests.sent == 0 { text } else { scene.context.locale.with("dashboard-impact", &values) }
}
