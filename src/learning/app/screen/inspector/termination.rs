//! The termination of a Pod as a chart and a list of events; another termination can be shown
//! beside it for comparison.

use podlab_engine::{SimDuration, SimTime, Sort};
use podlab_explain::PodTermination;
use podlab_explain::pod_termination::{counterpart, pod_terminations};
use podlab_model::{Kind, ObjectKey};

use crate::command::Command;
use crate::context::Context;
use crate::pane::termination::{Row, rows};
use crate::remark::Field;
use crate::screen::{Screen, objects};
use crate::screen_name::ScreenName;
use crate::symbols::Meaning;
use crate::web::board::Board;
use crate::web::content::Content;
use crate::web::termination::time_lines;

/// The termination of a Pod; without one, the newest termination.
#[derive(Default)]
pub struct TerminationScreen {
    /// The selected termination: its Pod and its start.
    pub pod: Option<ObjectKey>,
    pub started_at: Option<SimTime>,
    /// The second termination of the same run, if one is shown beside it.
    beside: Option<usize>,
    pub top: usize,
}

/// One half of the screen, or all of it.
pub struct Side {
    /// `A` or `B` after a fork, else empty.
    pub branch: &'static str,
    pub termination: PodTermination,
    /// The viewed instant of that branch.
    pub now: SimTime,
}

impl Side {
    pub fn new(branch: &'static str, termination: &PodTermination, now: SimTime) -> Self {
        Self { branch, termination: termination.clone(), now }
    }

    pub fn losses(&self, context: &Context<'_>) -> String {
        context
            .locale
            .with("ending-lost-all", &[("count", self.termination.lost_requests().into())])
    }
}

pub struct Shown {
    pub sides: Vec<Side>,
    /// The position of the selected termination among all, of which there are `count`.
    pub index: usize,
    pub count: usize,
}

impl Shown {
    pub fn axis(&self) -> SimDuration {
        let spans = self.sides.iter().map(|side| span(&side.termination, side.now));
        spans.fold(SimDuration::from_secs(1), SimDuration::max)
    }

    pub fn place(&self) -> String {
        format!("{}/{}", self.count - self.index, self.count)
    }
}

impl TerminationScreen {
    /// `None` unless the Pod is terminating, or has terminated.
    pub(super) fn of(context: &Context<'_>, key: &ObjectKey) -> Option<Self> {
        let terminations = pod_terminations(context.cluster().filter(|_| key.kind == Kind::Pod)?);
        let screen = Self { pod: Some(key.clone()), ..Self::default() };
        screen.index(&terminations).map(|_| screen)
    }

    pub(super) fn object(&self, context: &Context<'_>) -> Option<ObjectKey> {
        let terminations = pod_terminations(context.cluster()?);
        Some(terminations.get(self.index(&terminations)?)?.pod.clone())
    }

    pub fn index(&self, terminations: &[PodTermination]) -> Option<usize> {
        terminations.iter().position(|termination| {
            self.pod.as_ref().is_none_or(|pod| *pod == termination.pod)
                && self.started_at.is_none_or(|started_at| started_at == termination.started_at)
        })
    }

    pub fn shown(&self, context: &Context<'_>) -> Option<Shown> {
        let active = context.active?;
        let terminations = pod_terminations(active.session.cluster());
        let index = self.index(&terminations)?;
        let selected = terminations.get(index)?;

        let (mine, theirs) = if active.is_fork { ("B", "A") } else { ("A", "B") };
        let now = context.now();
        let mut sides = Vec::new();
        match (&active.other, self.beside) {
            (Some(other), None) => {
                sides.push(Side::new(mine, selected, now));
                let there = pod_terminations(other.cluster());
                let second = counterpart(&there, &selected.pod);
                sides.extend(second.map(|second| Side::new(theirs, second, other.cluster().now())));
                sides.stable_sort_by_key(|side| side.branch);
            }
            (_, Some(beside)) => {
                sides.push(Side::new("", selected, now));
                let second = terminations.get((index + 1 + beside) % terminations.len());
                sides.extend(second.map(|second| Side::new("", second, now)));
            }
            (None, None) => sides.push(Side::new("", selected, now)),
        }

        Some(Shown { sides, index, count: terminations.len() })
    }

    fn select(&mut self, context: &Context<'_>, step: isize) {
        let Some(cluster) = context.cluster() else { return };
        let terminations = pod_terminations(cluster);
        let index = self.index(&terminations).unwrap_or(0);
        let wanted = index.saturating_add_signed(-step).min(terminations.len().saturating_sub(1));
        if let Some(termination) = terminations.get(wanted) {
            self.pod = Some(termination.pod.clone());
            self.started_at = Some(termination.started_at);
            self.top = 0;
        }
    }
}

fn fields(row: Row) -> Vec<Field> {
    match row {
        Row::Event { when, text, meaning } => {
            vec![Field::muted(when), Field::marked(text, meaning)]
        }
        Row::Repeats(text) => vec![Field::plain(""), Field::muted(text)],
        Row::GoesOn(text) => vec![Field::plain(""), Field::marked(text, Meaning::Busy)],
    }
}

/// The length of the time axis for a termination.
fn span(termination: &PodTermination, now: SimTime) -> SimDuration {
    // The axis covers the grace period only while that runs, or if it ran out. Otherwise a quick
    // exit would be too narrow to see.
    let killed = termination.killed_at().is_some();
    let deadline = termination
        .deadline()
        .filter(|_| termination.ended_at.is_none() || killed)
        .unwrap_or(termination.started_at);
    let until = termination.ended_at.unwrap_or(now).max(termination.last_event_at()).max(deadline);
    until.since(termination.started_at)
}

impl Screen for TerminationScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Termination
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("ending-title")
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let shown = self.shown(context);
        match command {
            Command::Down => self.select(context, -1),
            Command::Up => self.select(context, 1),
            Command::Cycle => {
                let count = shown.map_or(0, |shown| shown.count);
                if count < 2 {
                    return Vec::new();
                }
                let next = self.beside.map_or(0, |beside| beside + 1);
                self.beside = (next + 1 < count).then_some(next);
            }
            Command::Enter | Command::Why => {
                let pod = shown
                    .and_then(|shown| shown.sides.into_iter().next())
                    .map(|side| side.termination.pod);
                return pod.map_or_else(Vec::new, |pod| objects::commands(&Command::Why, &pod));
            }
            Command::Termination => return vec![Command::Close],
            _ => return Vec::new(),
        }
        vec![Command::Handled]
    }

    fn scroll_to(&mut self, top: usize) {
        self.top = top;
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let mut board = Board::default();
        let Some(shown) = self.shown(context) else {
            board.facts([Field::muted(context.text("ending-none"))]);
            return board.into();
        };
        let (sides, axis) = (&shown.sides, shown.axis());
        let name = |side: &Side| format!("{} {}", side.branch, side.termination.pod.name);
        for side @ Side { termination, now, .. } in sides {
            let lost = side.losses(context);
            board.heading(format!(
                "{} · {} · {lost}",
                name(side),
                context.clock(termination.started_at)
            ));
            board.blocks.push(time_lines(context, termination, *now, axis));
        }

        for side in sides {
            if sides.len() > 1 {
                board.heading(name(side));
            }
            board.list(rows(context, &side.termination).into_iter().map(fields));
        }
        board.facts([Field::muted(shown.place())]);
        board.into()
    }
}
