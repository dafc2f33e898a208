//! What a scenario says while it plays: its summary, the text of each step, and the object to watch.

use podlab_engine::SimDuration;
use podlab_lab::{Item, Programme, Standing};
use podlab_model::{Kind, ObjectKey};
use podlab_scenario::failure::{self, Plan};
use podlab_scenario::narration;
use podlab_scenario::schedule::Deed;

use super::history::History;
use super::scene::Scene;
use super::{Selection, duration, objects};
use crate::lab::playback::{self, Step};
use crate::lab::results;
use crate::locale::Locale;
use crate::state::active_session::ActiveSession;

/// The step that is running, or that waits for the user.
pub struct Narration {
    /// `Step 2 of 3`
    pub heading: String,
    pub title: String,
    /// One paragraph, with its code in backticks.
    pub say: String,
    pub source: Option<Excerpt>,
    pub clock: Clock,
}

pub struct Excerpt {
    /// `pod-shutdown.yaml:21`
    pub place: String,
    pub yaml: String,
}

/// What the clock does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Clock {
    BeforeStep,
    BeforeEnding,
    /// The step waits on another device of a class, which this one only watches.
    Elsewhere,
    /// Nothing changes, so it runs this many times faster.
    Faster(u64),
    /// It would, but the user has switched that off.
    CouldBeFaster,
    /// The next step is announced after this time.
    NextIn(SimDuration),
    Running,
}

impl Narration {
    /// `None` before the first step, after the ending, and in a scenario without `say`.
    #[must_use]
    pub fn of(scene: &Scene<'_>) -> Option<Self> {
        let (context, active) = (&scene.context, scene.active);
        let timeline = active.view.lab.programme()?;
        let steps = playback::steps(timeline);
        let step = *steps.iter().rfind(|step| step.pause_at <= scene.now())?;
        let clock = Clock::of(scene, step, steps.get(step.number));

        if timeline.is_over() && timeline.ends_at() <= Some(scene.now()) {
            return (clock == Clock::BeforeEnding).then(|| Self {
                heading: context.text("playback-end"),
                title: String::new(),
                say: context.text("playback-end-text"),
                source: None,
                clock,
            });
        }

        let (scenario, item) = (&timeline.scenario, &timeline.items[step.item]);
        let history = History::of(scene);
        let row = history.rows.iter().find(|row| std::ptr::eq(row.item, item))?;
        let source = narration::source_of(scenario, item.cue.entry).map(|source| Excerpt {
            place: format!("{}:{}", narration::file_of(scenario).name, source.lines.start + 1),
            yaml: scene.printable(&source.excerpt),
        });
        Some(Self {
            heading: heading(context.locale, step, steps.len()),
            title: row.title(scene),
            say: results::say(context.locale, timeline, item)?,
            source,
            clock,
        })
    }

    /// Whether the clock stands still so that the user can read.
    #[must_use]
    pub fn is_waiting(&self) -> bool {
        matches!(self.clock, Clock::BeforeStep | Clock::BeforeEnding | Clock::Elsewhere)
    }
}

pub(crate) fn heading(locale: &Locale, step: Step, count: usize) -> String {
    locale.with("playback-step", &[("number", step.number.into()), ("count", count.into())])
}

impl Clock {
    fn of(scene: &Scene<'_>, step: Step, next: Option<&Step>) -> Self {
        let (session, lab) = (&scene.active.session, &scene.active.view.lab);
        let is_due = step.is_due(scene.now()) && !session.is_in_the_past();
        if is_due && scene.context.class.is_some_and(|link| link.follows(session)) {
            return Self::Elsewhere;
        }
        if is_due && session.pace().is_paused() {
            return Self::BeforeStep;
        }
        if lab.playback.is_before_ending(session) && !session.is_in_the_past() {
            return Self::BeforeEnding;
        }

        match (lab.wait_speed(session), next) {
            (Some(_), _) if lab.playback.keeps_speed => Self::CouldBeFaster,
            (Some(speed), _) => Self::Faster(speed),
            (None, Some(next)) => Self::NextIn(next.pause_at.since(scene.now())),
            (None, None) => Self::Running,
        }
    }

    /// What it does, without a key.
    #[must_use]
    pub fn text(self, scene: &Scene<'_>) -> Option<String> {
        let context = &scene.context;
        match self {
            Self::Faster(speed) => {
                let mark = context.symbols.pick("▶▶", ">>");
                let speed = format!("{speed}{}", context.symbols.pick("×", "x"));
                Some(context.sentence("playback-faster", &[("mark", mark), ("speed", &speed)]))
            }
            Self::NextIn(span) => {
                let time = duration(span + SimDuration::from_millis(999));
                Some(context.sentence("playback-next-in", &[("time", &time)]))
            }
            Self::BeforeStep
            | Self::BeforeEnding
            | Self::Elsewhere
            | Self::CouldBeFaster
            | Self::Running => None,
        }
    }

    /// The text id of what its key does.
    #[must_use]
    pub fn offer(self) -> Option<&'static str> {
        match self {
            Self::BeforeStep => Some("playback-run-step"),
            Self::BeforeEnding => Some("playback-show-results"),
            Self::Faster(_) => Some("playback-normal-speed"),
            Self::CouldBeFaster => Some("playback-speed-up"),
            Self::Elsewhere | Self::NextIn(_) | Self::Running => None,
        }
    }
}

/// What a scenario with a timeline opens with, in place of the invitation to break something.
#[must_use]
pub fn introduction(scene: &Scene<'_>) -> Option<String> {
    let timeline = scene.active.view.lab.programme().filter(|own| !own.items.is_empty())?;
    Some(scene.printable(scene.context.read(&timeline.scenario.spec().summary)))
}

/// Moves the selection to the object that each entry of a timeline is about.
#[derive(Default)]
pub struct Follower {
    followed: Option<Position>,
    /// What it has selected last. Any other selection is the user's.
    selection: Option<Selection>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Position {
    item: usize,
    /// An entry may create its object, so that is looked for again when its commands have ended.
    has_acted: bool,
    is_step: bool,
}

impl Position {
    /// The step that is announced, or else the latest entry that is no check.
    #[must_use]
    pub fn of(active: &ActiveSession) -> Option<Self> {
        let (timeline, now) = (active.view.lab.programme()?, active.session.now());
        let steps = playback::steps(timeline);
        let is_deed = |item: &Item| {
            timeline.started_at + item.cue.at <= now && !matches!(item.cue.deed, Deed::Check(_))
        };
        let announced = steps.iter().rfind(|step| step.pause_at <= now).map(|step| step.item);
        let item = announced.or_else(|| timeline.items.iter().rposition(is_deed))?;

        let has_acted =
            !matches!(timeline.items[item].standing(), Standing::Coming | Standing::Running);
        Some(Self { item, has_acted, is_step: announced.is_some() })
    }

    /// The index of its entry in the file.
    pub(super) fn entry(self, timeline: &Programme) -> usize {
        timeline.items[self.item].cue.entry
    }

    /// The object that the entry hits or names.
    #[must_use]
    pub fn target(self, scene: &Scene<'_>) -> Option<ObjectKey> {
        let timeline = scene.active.view.lab.programme()?;
        let item = &timeline.items[self.item];
        let of_plan = |plan: &Plan| plan.single_pod().or_else(|| plan.target.clone());
        match &item.cue.deed {
            Deed::Break(_) if item.has_begun() => item.plan().and_then(of_plan),
            Deed::Break(wanted) => {
                let failure = failure::find(&timeline.scenario, &wanted.failure).ok()?;
                of_plan(&Plan::new(failure, scene.cluster, wanted.target.as_deref()).ok()?)
            }
            Deed::Fault(fault) => named_in(scene, &fault.target()),
            Deed::Change(texts) | Deed::AddNodes(texts) => named_in(scene, &texts.join(" ")),
            Deed::Check(check) => named_in(scene, &check.to_string()),
        }
    }
}

impl Follower {
    /// The position that it has not followed yet. Only a new step takes the selection from the user.
    #[must_use]
    pub fn news(active: &ActiveSession) -> Option<Position> {
        let dashboard = &active.view.dashboard;
        let own = &dashboard.follower;
        let position = Position::of(active).filter(|position| own.followed != Some(*position))?;
        let is_new_step =
            position.is_step && own.followed.is_none_or(|old| old.item != position.item);
        (is_new_step || dashboard.selection == own.selection).then_some(position)
    }

    pub fn note(&mut self, position: Position, selection: Option<Selection>) {
        (self.followed, self.selection) = (Some(position), selection);
    }
}

/// The first object that a command names with its kind, or else by its name alone.
fn named_in(scene: &Scene<'_>, text: &str) -> Option<ObjectKey> {
    let is_separator = |sign: char| !sign.is_ascii_alphanumeric() && !matches!(sign, '-' | '.');
    let words = Vec::from_iter(text.split(is_separator).filter(|word| !word.is_empty()));
    let all = objects::all(scene);

    let with_kind = words.windows(2).find_map(|pair| {
        let kind = Kind::from_word(pair[0])?;
        all.iter().find(|key| key.kind == kind && *key.name == *pair[1])
    });
    let by_name = || words.iter().find_map(|word| all.iter().find(|key| *key.name == **word));
    with_kind.or_else(by_name).cloned()
}

/// The file of a scenario, for the Source tab.
pub struct Source {
    pub name: String,
    pub lines: Vec<String>,
    /// The indices of the lines of the current entry.
    pub marked: std::ops::Range<usize>,
}

impl Source {
    #[must_use]
    pub fn of(scene: &Scene<'_>) -> Self {
        let scenario = scene.active.session.scenario();
        let file = narration::file_of(scenario);
        let text = match scene.recording() {
            Some(recording) => recording.secrets.hide(file.text),
            None => file.text.to_owned(),
        };

        let entry = Position::of(scene.active).zip(scene.active.view.lab.programme());
        let source =
            entry.and_then(|(position, own)| narration::source_of(scenario, position.entry(own)));
        Self {
            name: scene.printable(file.name),
            lines: text.lines().map(|line| line.replace(char::is_control, " ")).collect(),
            marked: source.map(|source| source.lines).unwrap_or_default(),
        }
    }
}
