//! The Timeline tab: the chart of the whole session, its history and its events. Selecting a row
//! shows the cluster as it was then.

use std::cell::Cell;

use crate::command::Command;
use crate::context::Context;
use crate::dashboard::history::History;
use crate::dashboard::scene::Scene;
use crate::dashboard::timeline;
use crate::locale::minutes_and_seconds;
use crate::outcome::time_chart::TimeChart;
use crate::remark::Field;
use crate::screen::{Screen, scroll};
use crate::screen_name::ScreenName;
use crate::tab::Tab;
use crate::web::board::{Board, BoardBlock, ROWS_MAX};
use crate::web::content::Content;

/// A page draws the lanes itself, and has room for finer cells than a terminal.
const CHART_COLUMNS: usize = 110;
const CHART_ROWS: usize = 12;

#[derive(Default)]
pub struct TimelineScreen {
    /// `None` while the list follows the viewed instant.
    pub top: Option<usize>,
    /// The index of the history row that the arrows have chosen.
    pub chosen: Option<usize>,
    /// The list as it was last painted.
    pub window: Cell<Window>,
}

#[derive(Clone, Copy, Default)]
pub struct Window {
    pub top: usize,
    pub count: usize,
    pub height: usize,
}

impl Screen for TimelineScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Timeline
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text(Tab::Timeline.caption())
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let rows = Scene::of(context).map_or(0, |scene| History::of(&scene).revealed().len());
        self.chosen = self.chosen.filter(|index| *index < rows);
        match (command, self.chosen) {
            (Command::Enter, None) => return vec![Command::Handled],
            (&Command::Select(index), _) if index < rows => {
                (self.chosen, self.top) = (Some(index), None);
                return vec![Command::Handled];
            }
            (Command::Enter, Some(index)) => {
                return vec![Command::ShowRow(index)];
            }
            (Command::Up | Command::Down, _) if rows > 0 => {
                let next = self.chosen.and_then(|index| scroll::moved(index, command, rows, 1));
                (self.chosen, self.top) = (next.or(Some(rows - 1)), None);
                return vec![Command::Handled];
            }
            _ => {}
        }

        let Window { top, count, height } = self.window.get();
        if let Some(top) = scroll::scrolled(top, command, count, height) {
            self.top = (top + height < count || self.chosen.is_some()).then_some(top);
            return vec![Command::Handled];
        }

        let is_past = context.session().is_some_and(|session| session.is_in_the_past());
        match command {
            Command::Left => vec![Command::PreviousEvent],
            Command::Right if is_past => vec![Command::NextEvent],
            _ => Vec::new(),
        }
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let (scene, mut board) = (Scene::of(context)?, Board::default());
        let history = History::of(&scene);
        if let Some(chart) = timeline::chart(&scene, &history, CHART_COLUMNS, CHART_ROWS) {
            let keys = TimeChart::keys(&[&chart], context.locale);
            board.blocks.push(BoardBlock::Chart { chart: Box::new(chart), keys });
        }

        let chosen = self.chosen.and_then(|index| history.rows.get(index));
        if let Some(row) = chosen.or(history.featured()) {
            board.heading(context.text("history-title"));
            board.choices(Vec::new(), history.revealed(), row.index, |row| {
                let name = format!("{} {}", row.label(&scene), row.title(&scene));
                vec![Field::plain(name), Field::new(row.brief(&scene), row.state(&scene).meaning)]
            });
            board.paragraph(row.result(&scene));
            board.listing(row.output(&scene));
            board.facts(history.total_text(&scene, "history-total").map(Field::muted));
        }

        let (events, zero) = (timeline::events(&scene), scene.active.session.cluster_arrived_at());
        board.heading(context.text("view-events"));
        board.facts(events.is_empty().then(|| Field::muted(timeline::absence(&scene))));
        board.list(events[events.len().saturating_sub(ROWS_MAX)..].iter().map(|event| {
            let sentence = timeline::sentence(event);
            vec![
                Field::muted(minutes_and_seconds(event.at.since(zero))),
                Field::new(sentence.text.replace('`', ""), sentence.meaning),
            ]
        }));
        board.into()
    }
}
