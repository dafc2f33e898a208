//! What a scenario says while it plays: its summary, the text of each step, and the object to watch.

use podlab_engine::SimDuration;
use podlab_lab::Programme;
use podlab_model::{Kind, ObjectKey};
use podlab_scenario::failure::{self, Plan};
use podlab_scenario::schedule::Deed;
use podlab_scenario::{Lesson, SolutionState, narration, teaching};

use super::history::History;
use super::scene::Scene;
use super::{duration, objects};
use crate::command::Command;
use crate::context::Context;
use crate::locale::Locale;
use crate::state::dashboard::Position;
use crate::state::lab::{LabCommand, awaits_user};
use crate::state::time_command::TimeCommand;

/// The step that is running, or that waits for the user.
pub struct Narration {
    /// From 0.
    pub step: usize,
    /// `Step 2 of 3`
    pub heading: String,
    /// What its entry does. Empty if it does nothing, or has been done.
    pub title: String,
    /// What stands in the place of the step's own text, once the timeline has ended.
    pub last_words: Option<String>,

    pub clock: Clock,
}

/// What the clock does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Clock {
    BeforeStep,
    AtQuestion,
    /// The answer to the last question is being read.
    AtAnswer,
    /// The cluster runs, and the timeline waits for a goal.
    AtGoal,
    /// The same, and the solution is on the screen.
    AtSolution,
    /// The goal has yet to last, or its solution runs.
    Solving,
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
        let (timeline, lesson) = (active.view.lab.programme()?, active.session.lesson());
        let step = lesson.told_step()?;
        let clock = Clock::of(scene);

        if timeline.is_over() && timeline.ends_at() <= Some(scene.now()) {
            return (clock == Clock::BeforeEnding).then(|| Self {
                step,
                heading: context.text("playback-end"),
                title: String::new(),
                last_words: Some(context.text("playback-end-text")),
                clock,
            });
        }

        let item = &timeline.items[timeline.item_of_step(step)?];
        let history = History::of(scene);
        let row = history.rows.iter().find(|row| std::ptr::eq(row.item, item))?;
        let is_users_turn = lesson.awaited_goal() == Some(step);
        let has_title = item.cue.goal.is_none() && !is_users_turn && clock != Clock::AtAnswer;

        let mut heading = heading(context.locale, lesson, step);
        if is_users_turn {
            heading = context.sentence("playback-your-turn", &[("step", &heading)]);
        }
        let title = if has_title { row.title(scene) } else { String::new() };
        Some(Self { step, heading, title, last_words: None, clock })
    }

    /// Whether the timeline stands still so that the user can read.
    #[must_use]
    pub fn is_waiting(&self) -> bool {
        matches!(
            self.clock,
            Clock::BeforeStep
                | Clock::AtQuestion
                | Clock::AtAnswer
                | Clock::BeforeEnding
                | Clock::Elsewhere
        )
    }
}

pub(crate) fn heading(locale: &Locale, lesson: &Lesson, step: usize) -> String {
    let values = [("number", (step + 1).into()), ("count", lesson.steps().len().into())];
    locale.with("playback-step", &values)
}

impl Clock {
    fn of(scene: &Scene<'_>) -> Self {
        let (session, lab) = (&scene.active.session, &scene.active.view.lab);
        let (lesson, is_present) = (session.lesson(), !session.is_in_the_past());
        let is_followed = scene.context.class.is_some_and(|link| link.follows(session));

        if let Some(step) = lesson.awaited_goal() {
            return match lesson.steps()[step].solution {
                _ if !is_present || is_followed => Self::AtGoal,
                _ if !awaits_user(session) => Self::Solving,
                SolutionState::Shown => Self::AtSolution,
                _ => Self::AtGoal,
            };
        }
        if lesson.is_waiting() && is_present {
            return match lesson.shown_question() {
                _ if is_followed => Self::Elsewhere,
                _ if lesson.is_behind() => Self::AtAnswer,
                Some(_) => Self::AtQuestion,
                None => Self::BeforeStep,
            };
        }
        if lab.playback.is_before_ending(session) && is_present {
            return Self::BeforeEnding;
        }

        match (lab.wait_speed(session), lesson.next_announcement()) {
            (Some(_), _) if lab.playback.keeps_speed => Self::CouldBeFaster,
            (Some(speed), _) => Self::Faster(speed),
            (None, Some(next)) => Self::NextIn(next.since(scene.now())),
            (None, None) => Self::Running,
        }
    }

    /// What enter on an empty line does. `None` unless the timeline waits for it.
    #[must_use]
    pub fn way_on(self) -> Option<Command> {
        match self {
            Self::BeforeStep | Self::AtQuestion | Self::AtAnswer | Self::BeforeEnding => {
                Some(Command::Time(TimeCommand::TogglePause))
            }
            Self::AtSolution => Some(Command::Solution),
            Self::Solving => Some(Command::Lab(LabCommand::Skip)),
            _ => None,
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
            _ => None,
        }
    }

    /// The text id of what its key does.
    #[must_use]
    pub fn offer(self) -> Option<&'static str> {
        match self {
            Self::BeforeStep => Some("playback-run-step"),
            Self::AtQuestion => Some("playback-skip-question"),
            Self::AtAnswer => Some("playback-next-step"),
            Self::AtSolution => Some("playback-run-solution"),
            Self::Solving => Some("key-skip"),
            Self::BeforeEnding => Some("playback-show-results"),
            Self::Faster(_) => Some("playback-normal-speed"),
            Self::CouldBeFaster => Some("playback-speed-up"),
            Self::AtGoal | Self::Elsewhere | Self::NextIn(_) | Self::Running => None,
        }
    }
}

/// What a scenario with a timeline opens with, in place of the invitation to break something.
#[must_use]
pub fn introduction(scene: &Scene<'_>) -> Option<String> {
    let timeline = scene.active.view.lab.programme().filter(|own| !own.items.is_empty())?;
    Some(scene.printable(scene.context.read(&timeline.scenario.spec().summary)))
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
        let mask = format!("({})", scene.context.text("playback-hidden"));
        let mut text = narration::masked(scenario, &open_answers(scene), &mask);
        if let Some(recording) = scene.recording() {
            text = recording.secrets.hide(&text);
        }

        let entry = Position::of(scene.active).zip(scene.active.view.lab.programme());
        let marked = entry.and_then(|(position, own)| {
            narration::lines_of(scenario, &format!("/spec/timeline/{}", position.entry(own)))
        });
        Self {
            name: scene.printable(file.name),
            lines: text.lines().map(|line| line.replace(char::is_control, " ")).collect(),
            marked: marked.unwrap_or_default(),
        }
    }
}

/// Whether the right option of a timeline's question may be told.
pub(crate) fn is_answer_revealed(context: &Context<'_>, lesson: &Lesson, step: usize) -> bool {
    let timeline = context.active.and_then(|active| active.view.lab.programme());
    let end = timeline.filter(|timeline| timeline.is_over()).and_then(Programme::ends_at);
    teaching::is_revealed(lesson, step) || end.is_some_and(|end| end <= context.now())
}

/// The pointers of all that would give away an answer or a solution.
fn open_answers(scene: &Scene<'_>) -> Vec<String> {
    let lesson = scene.active.session.lesson();
    let spec = lesson.scenario().spec();
    let mut pointers = Vec::new();

    for (index, step) in spec.steps.iter().enumerate().filter(|_| lesson.is_timed()) {
        let (at, state) = (spec.step_pointer(index), &lesson.steps()[index]);
        let mut fields = Vec::new();
        if step.predict.is_some() && !is_answer_revealed(&scene.context, lesson, index) {
            fields.extend(["predict/answer", "predict/because", "expect"].map(str::to_owned));
            // The option without a reply would be the right one.
            fields.extend(spec.is_prediction(index).then(|| "predict/options".to_owned()));
        }
        if step.goal.is_some()
            && index >= lesson.current()
            && state.solution == SolutionState::Hidden
        {
            fields
                .extend((state.hints.len()..step.hints.len()).map(|hint| format!("hints/{hint}")));
            fields.push("solution".to_owned());
        }
        pointers.extend(fields.iter().map(|field| format!("{at}/{field}")));
    }

    // The takeaways sum up the answers.
    pointers.extend((!pointers.is_empty()).then(|| "/spec/debrief".to_owned()));
    pointers
}

/// The object that the entry at a position hits or names.
#[must_use]
pub fn target_at(position: Position, scene: &Scene<'_>) -> Option<ObjectKey> {
    let timeline = scene.active.view.lab.programme()?;
    let item = &timeline.items[position.item];
    let of_plan = |plan: &Plan| plan.single_pod().or_else(|| plan.target.clone());
    match &item.cue.deed {
        _ if item.cue.goal.is_some() => None,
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
