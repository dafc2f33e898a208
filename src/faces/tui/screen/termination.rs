//! The termination of a Pod as a chart and a list of events; another termination can be shown
//! beside it for comparison.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::action::Action;
use podlab_app::pane::termination::{Row, rows};
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::web::board::{Board, Field};
use podlab_app::web::content::Content;
use podlab_app::web::termination::time_lines;
use podlab_engine::{SimDuration, SimTime, Sort};
use podlab_explain::PodTermination;
use podlab_explain::pod_termination::{counterpart, pod_terminations};
use podlab_model::ObjectKey;

use super::ui_command::UiCommand;
use super::{Screen, object_actions};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::{pane, scroll, termination_lanes, text};

/// The termination of a Pod; without one, the newest termination.
#[derive(Default)]
pub(crate) struct TerminationScreen {
    /// The selected termination: its Pod and its start.
    pod: Option<ObjectKey>,
    started_at: Option<SimTime>,
    /// The second termination of the same run, if one is shown beside it.
    beside: Option<usize>,
    top: usize,
}

/// One half of the screen, or all of it.
struct Side {
    /// `A` or `B` after a fork, else empty.
    branch: &'static str,
    termination: PodTermination,
    /// The viewed instant of that branch.
    now: SimTime,
}

impl Side {
    fn new(branch: &'static str, termination: &PodTermination, now: SimTime) -> Self {
        Self { branch, termination: termination.clone(), now }
    }

    /// How many requests it has cost, in words.
    fn losses(&self, context: &ScreenContext<'_>) -> String {
        context
            .locale
            .with("ending-lost-all", &[("count", self.termination.lost_requests().into())])
    }
}

struct Shown {
    sides: Vec<Side>,
    /// The position of the selected termination among all, of which there are `count`.
    index: usize,
    count: usize,
}

impl Shown {
    /// The sides share one time axis, so that they can be compared.
    fn axis(&self) -> SimDuration {
        let spans = self.sides.iter().map(|side| span(&side.termination, side.now));
        spans.fold(SimDuration::from_secs(1), SimDuration::max)
    }

    /// `2/3` for the second oldest of three.
    fn place(&self) -> String {
        format!("{}/{}", self.count - self.index, self.count)
    }
}

impl TerminationScreen {
    #[must_use]
    pub(crate) fn of(pod: ObjectKey) -> Self {
        Self { pod: Some(pod), ..Self::default() }
    }

    fn index(&self, terminations: &[PodTermination]) -> Option<usize> {
        terminations.iter().position(|termination| {
            self.pod.as_ref().is_none_or(|pod| *pod == termination.pod)
                && self.started_at.is_none_or(|started_at| started_at == termination.started_at)
        })
    }

    fn shown(&self, context: &ScreenContext<'_>) -> Option<Shown> {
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
                // A stands on the left, whichever branch is in front.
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

    /// Why there is nothing to show.
    fn absence(&self, context: &ScreenContext<'_>) -> String {
        match &self.pod {
            Some(pod) => context.sentence("ending-not-yet", &[("pod", &pod.name)]),
            None => context.text("ending-none"),
        }
    }

    fn select(&mut self, context: &ScreenContext<'_>, step: isize) {
        let Some(cluster) = context.cluster() else { return };
        let terminations = pod_terminations(cluster);
        let index = self.index(&terminations).unwrap_or(0);
        // Left is earlier, while the list begins with the newest.
        let wanted = index.saturating_add_signed(-step).min(terminations.len().saturating_sub(1));
        if let Some(termination) = terminations.get(wanted) {
            self.pod = Some(termination.pod.clone());
            self.started_at = Some(termination.started_at);
            self.top = 0;
        }
    }
}

fn lines(
    context: &ScreenContext<'_>,
    termination: &PodTermination,
    width: usize,
) -> Vec<Line<'static>> {
    let lines_of = |row| match row {
        Row::Event { when, text, meaning } => {
            let head = format!("{when:>8} {} ", context.theme.symbol(meaning));
            let indent = text::width(&head);
            let heads = std::iter::once(head).chain(std::iter::repeat(" ".repeat(indent)));
            let parts = heads.zip(text::wrap(&text, width.saturating_sub(indent)));
            parts
                .map(|(head, part)| context.spans(vec![(head, Meaning::Muted), (part, meaning)]))
                .collect()
        }
        Row::Repeats(text) => vec![context.line(format!("{:>11}{text}", ""), Meaning::Muted)],
        Row::GoesOn(text) => vec![context.line(text, Meaning::Busy)],
    };
    rows(context, termination).into_iter().flat_map(lines_of).collect()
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

fn draw_termination(
    context: &ScreenContext<'_>,
    side @ Side { branch, termination, now }: &Side,
    (axis, top, focus): (SimDuration, usize, pane::Focus),
    area: Rect,
    buffer: &mut Buffer,
) {
    let lost = side.losses(context);
    let branch = if branch.is_empty() { String::new() } else { format!("{branch}  ") };
    let name = text::pod_name(
        &termination.pod.name,
        usize::from(area.width).saturating_sub(30).max(12),
        context.theme.ellipsis(),
    );
    let caption = format!("{branch}{name}  {}  {lost}", context.clock(termination.started_at));
    let inside = pane::section(buffer, area, context.theme, &caption, focus);

    let drawn = termination_lanes::draw(context, termination, *now, axis, inside, buffer);
    let list = Rect { y: inside.y + drawn, height: inside.height.saturating_sub(drawn), ..inside };
    let all = lines(context, termination, usize::from(list.width));
    scroll::draw_lines(buffer, list, context.theme, top, &all);
}

impl Screen for TerminationScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Termination
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("ending-title")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let shown = self.shown(context);
        let width = usize::from(context.body.width)
            / shown.as_ref().map_or(1, |shown| shown.sides.len().max(1));
        let sides = shown.iter().flat_map(|shown| &shown.sides);
        let lengths =
            sides.map(|side| lines(context, &side.termination, width.saturating_sub(2)).len());
        let count = lengths.max().unwrap_or(0);
        let height = usize::from(context.body.height)
            .saturating_sub(usize::from(termination_lanes::ROWS) + 2);

        if let Some(top) = scroll::scrolled(self.top, action, count, height) {
            self.top = top;
            return vec![UiCommand::Handled];
        }

        match action {
            Action::Left => self.select(context, -1),
            Action::Right => self.select(context, 1),
            Action::Cycle => {
                let count = shown.map_or(0, |shown| shown.count);
                if count < 2 {
                    return Vec::new();
                }
                let next = self.beside.map_or(0, |beside| beside + 1);
                // After the last of the other terminations, the comparison closes.
                self.beside = (next + 1 < count).then_some(next);
            }
            Action::Enter | Action::Why => {
                let pod = shown
                    .and_then(|shown| shown.sides.into_iter().next())
                    .map(|side| side.termination.pod);
                return pod.map_or_else(Vec::new, |pod| {
                    object_actions::commands(&Action::Why, &pod, context)
                });
            }
            Action::Termination => return vec![UiCommand::Close],
            _ => return Vec::new(),
        }
        vec![UiCommand::Handled]
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        _: &mut HitAreas,
    ) {
        let Some(shown) = self.shown(context) else {
            let inside = pane::section(
                buffer,
                area,
                context.theme,
                &context.text("ending-title"),
                pane::Focus::Here,
            );
            let text = self.absence(context);
            let text = text::wrap(&text, usize::from(inside.width).saturating_sub(4));
            for (row, line) in (1..).zip(text) {
                text::put_at(buffer, inside, (2, row), &line, context.style(Meaning::Muted));
            }
            return;
        };

        let axis = shown.axis();
        let width = area.width / shown.sides.len() as u16;
        for (number, side) in (0..).zip(&shown.sides) {
            let x = area.x + number * width;
            let is_last = usize::from(number) + 1 == shown.sides.len();
            let part = Rect { x, width: if is_last { area.right() - x } else { width }, ..area };
            let focus = pane::Focus::here_if(number == 0);
            draw_termination(context, side, (axis, self.top, focus), part, buffer);
        }

        let index = format!(" {} ", shown.place());
        let column = area.width.saturating_sub(text::width(&index) as u16 + 2);
        text::put_at(
            buffer,
            area,
            (column, area.height.saturating_sub(1)),
            &index,
            context.style(Meaning::Muted),
        );
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        let mut board = Board::default();
        let Some(shown) = self.shown(context) else {
            board.facts([Field::muted(self.absence(context))]);
            return board.into();
        };

        // The charts stand together, so that they can be compared.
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
