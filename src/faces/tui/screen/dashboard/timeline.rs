//! The Timeline tab: the chart of the whole session, its history and its events. Selecting a row
//! shows the cluster as it was then.

use std::cell::Cell;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::{Line, Span};

use podlab_app::action::{Action, TimeCommand, View};
use podlab_app::dashboard::history::History;
use podlab_app::dashboard::scene::Scene;
use podlab_app::dashboard::{Command, timeline};
use podlab_app::lab::lines;
use podlab_app::locale::minutes_and_seconds;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::tab::Tab;
use podlab_app::target::Target;

use super::{chart_rule, history, line_of, rule};
use crate::hit::HitAreas;
use crate::screen::ui_command::UiCommand;
use crate::screen::{Screen, lab};
use crate::screen_context::ScreenContext;
use crate::typeset::line_wrap;
use crate::widget::{scroll, text};

/// A margin, the pointer, the clock and a gap.
const CLOCK_COLUMNS: usize = 9;
const RESULT_ROWS_MAX: usize = 3;

#[derive(Default)]
pub(crate) struct TimelineScreen {
    /// `None` while the list follows the viewed instant.
    top: Option<usize>,
    /// The index of the history row that the arrows have chosen.
    chosen: Option<usize>,
    /// The list as it was last painted.
    window: Cell<Window>,
}

#[derive(Clone, Copy, Default)]
struct Window {
    top: usize,
    count: usize,
    height: usize,
}

/// One row of the list, with the index of its event.
struct Row {
    event: usize,
    line: Line<'static>,
}

fn rows(
    context: &ScreenContext<'_>,
    events: &[lines::Line],
    viewed: Option<usize>,
    columns: usize,
) -> Vec<Row> {
    let zero = context.session().map(|session| session.cluster_arrived_at()).unwrap_or_default();
    let mut rows = Vec::new();
    for (index, event) in events.iter().enumerate() {
        let mut sentence = event.sentence();
        sentence.text.extend(event.repeats.iter().map(|repeats| format!(" {repeats}")));
        let pieces = lab::pieces(context, &[sentence]);

        let is_viewed = viewed == Some(index);
        let clock = format!(
            " {}{:>5}  ",
            context.theme.pointer(is_viewed),
            minutes_and_seconds(event.at.since(zero))
        );
        let heads = [clock].into_iter().chain(std::iter::repeat(" ".repeat(CLOCK_COLUMNS)));
        for (head, row) in
            heads.zip(line_wrap::wrap(&pieces, columns.saturating_sub(CLOCK_COLUMNS + 2).max(1)))
        {
            let mut line = text::spans(row);
            line.spans.insert(
                0,
                Span::styled(
                    head,
                    context.style(if is_viewed { Meaning::Key } else { Meaning::Muted }),
                ),
            );
            rows.push(Row { event: index, line });
        }
    }
    rows
}

impl Screen for TimelineScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Timeline
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text(Tab::Timeline.caption())
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let rows = Scene::of(context).map_or(0, |scene| History::of(&scene).rows.len());
        self.chosen = self.chosen.filter(|index| *index < rows);
        match (action, self.chosen) {
            (Action::Enter, None) => return vec![UiCommand::Handled],
            (Action::Enter, Some(index)) => {
                return vec![UiCommand::Dashboard(Command::ShowRow(index))];
            }
            (Action::Up | Action::Down, _) if rows > 0 => {
                let next = self.chosen.and_then(|index| scroll::moved(index, action, rows, 1));
                (self.chosen, self.top) = (next.or(Some(rows - 1)), None);
                return vec![UiCommand::Handled];
            }
            _ => {}
        }

        let Window { top, count, height } = self.window.get();
        if let Some(top) = scroll::scrolled(top, action, count, height) {
            self.top = (top + height < count || self.chosen.is_some()).then_some(top);
            return vec![UiCommand::Handled];
        }

        let is_past = context.session().is_some_and(|session| session.is_in_the_past());
        match action {
            Action::Left => vec![UiCommand::Dashboard(Command::PreviousEvent)],
            Action::Right if is_past => vec![UiCommand::Dashboard(Command::NextEvent)],
            Action::Select(index) => {
                let events = Scene::of(context).map(|scene| timeline::events(&scene));
                let at = events.and_then(|events| Some(timeline::seen_at(events.get(*index)?.at)));
                at.into_iter()
                    .flat_map(|at| {
                        [UiCommand::Time(TimeCommand::LookAt(at)), UiCommand::View(View::Lesson)]
                    })
                    .collect()
            }
            _ => Vec::new(),
        }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let Some(scene) = Scene::of(context) else { return };
        let history = History::of(&scene);
        let share = usize::from(area.height / if history.rows.is_empty() { 2 } else { 3 });
        let chart =
            timeline::chart(&scene, &history, area.width.into(), share.saturating_sub(2).max(2));
        let drawn = chart.iter().flat_map(|chart| chart.lines(context.symbols));
        let heading = chart.iter().map(|chart| chart_rule(context, chart, area.width));
        let drawn = Vec::from_iter(heading.chain(drawn.map(|parts| line_of(context, parts))));
        text::put_lines(buffer, area, &drawn);

        let columns = usize::from(area.width);
        let mut list = Rect { y: area.y + drawn.len() as u16, ..area }.intersection(area);
        let chosen = self.chosen.and_then(|index| history.rows.get(index));
        if !history.rows.is_empty() {
            let table = Rect { height: (history.rows.len() + 1).min(share) as u16, ..list }
                .intersection(list);
            history::paint(
                context,
                &scene,
                &history,
                chosen.map(|row| row.index),
                table,
                buffer,
                hits,
            );

            let total = history.total_text(&scene, "history-total");
            let note = chosen.map(|row| row.paragraph(&scene)).or(total).unwrap_or_default();
            let output = chosen.map(|row| row.output(&scene)).unwrap_or_default();
            let lines = text::wrap(&note, columns.saturating_sub(4).max(1))
                .into_iter()
                .take(RESULT_ROWS_MAX)
                .chain(output);
            let lines =
                Vec::from_iter(lines.map(|line| context.line(format!("  {line}"), Meaning::Muted)));
            list = Rect { y: table.bottom(), ..area }.intersection(area);
            text::put_lines(buffer, list, &lines);
            list = Rect { y: list.y + lines.len() as u16, ..area }.intersection(area);
        }

        text::put(
            buffer,
            list,
            0,
            &rule(context, &context.text("view-events"), Vec::new(), columns),
        );
        let list = Rect { y: list.y + 1, ..area }.intersection(area);
        let events = timeline::events(&scene);
        if events.is_empty() {
            return text::put_at(
                buffer,
                list,
                (2, 0),
                &context.text("dashboard-timeline-empty"),
                context.style(Meaning::Muted),
            );
        }

        let is_past = scene.active.session.is_in_the_past();
        let viewed = events.iter().rposition(|event| is_past && event.at <= scene.now());
        let rows = rows(context, &events, viewed, area.width.into());
        let height = usize::from(list.height);
        let last = rows.len().saturating_sub(height);
        let followed = rows
            .iter()
            .position(|row| Some(row.event) == viewed)
            .map(|row| row.saturating_sub(height / 2));
        let of_chosen =
            chosen.and_then(|chosen| rows.iter().position(|row| events[row.event].at >= chosen.at));
        let top = followed.or(self.top).or(of_chosen).unwrap_or(last).min(last);
        self.window.set(Window { top, count: rows.len(), height });

        for (place, row) in list.rows().zip(&rows[top..]) {
            text::put(buffer, place, 0, &row.line);
            hits.add(place, Target::Button(Action::Select(row.event)));
        }
        scroll::bar(
            buffer,
            Rect { width: list.width.saturating_sub(1), ..list },
            context.theme,
            top,
            rows.len(),
        );
    }
}
