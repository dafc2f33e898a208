//! Requests: how the requests of each client have ended over time, and what the learner's actions
//! have cost.
//!
//! | module | its job |
//! |---|---|
//! | `series` `pod_lines` | the requests, the costs and the Pods, as plain data |
//! | `words` `chart` | the lines of text; the chart between them |
//! | `lanes` | where the lab has a recording: the requests with all that has changed beside them |
//! | `page` | the same as data for a web page |

mod chart;
pub(super) mod lanes;
mod page;

use std::sync::atomic::{AtomicU16, Ordering};

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::action::Action;
use podlab_app::pane::load::pod_lines::Lives;
use podlab_app::pane::load::series::{Axis, Second};
use podlab_app::pane::load::{pod_lines, series, words};
use podlab_app::pane::trace::digest::Digest;
use podlab_app::pane::trace::origin::{Author, Origins};
use podlab_app::picture::ink::Ink;
use podlab_app::picture::phrase::Phrase;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::active_session::ActiveSession;
use podlab_app::target::Target;
use podlab_app::web::content::{Content, View};
use podlab_explain::diagnosis::Subject;
use podlab_session::Load;

use super::Screen;
use super::canvas::Canvas;
use super::ui_command::UiCommand;
use super::why::WhyScreen;
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::scroll;
use chart::Chart;

/// The losses and the figures below the chart.
const TEXT_ROWS: u16 = 2;
/// From this height on, blank rows set off the list of clients.
const TALL: u16 = 20;
/// From this width on, the row of a client also has the total of its losses.
const WIDE: u16 = 64;

/// A row for each client, and the chart of the chosen one.
#[derive(Default)]
pub(crate) struct LoadScreen {
    client: usize,
    /// Until then the lanes are shown, if there are any.
    has_chosen_client: bool,
    lanes: lanes::LanesView,
    /// The second that is being read, on the clock of the cluster.
    second: Option<u64>,
    /// The width of the chart when it was last drawn, since a key moves by one of its columns.
    columns: AtomicU16,
    origins: Digest<Origins>,
    lives: Digest<Lives>,
}

impl LoadScreen {
    fn axis(&self, active: &ActiveSession) -> Axis {
        let session = &active.session;
        let columns = self.columns.load(Ordering::Relaxed);
        Axis::new(session.cluster_arrived_at(), session.cluster().now(), columns)
    }

    /// The column that is being read, and its second.
    fn cursor(&self, axis: Axis, columns: &[Option<Second>]) -> Option<(u16, Second)> {
        let column = axis.column(self.second?);
        Some((column, (*columns.get(usize::from(column))?)?))
    }

    /// Left begins at the latest second, and right of that one the reading ends.
    fn read_beside(&mut self, action: &Action, active: &ActiveSession, load: &Load) {
        let axis = self.axis(active);
        let columns = series::columns(load, active.session.cluster().now(), axis);
        let here = self.cursor(axis, &columns).map(|(_, second)| second.at);

        let mut seconds = columns.iter().flatten().map(|second| second.at);
        self.second = match action {
            Action::Left => seconds.rfind(|at| here.is_none_or(|here| *at < here)).or(here),
            _ => seconds.find(|at| here.is_some_and(|here| *at > here)),
        };
    }

    /// Returns the first row below the list.
    fn list(
        &self,
        context: &ScreenContext<'_>,
        active: &ActiveSession,
        canvas: &mut Canvas<'_>,
        hits: &mut HitAreas,
    ) -> u16 {
        let loads = active.session.cluster().loads();
        let chosen = self.client.min(loads.len() - 1);
        let Rect { width, height, .. } = canvas.area;
        let gap = u16::from(height >= TALL);
        let room = height.saturating_sub(2 * gap + chart::ROWS_MIN + TEXT_ROWS).clamp(1, 6);
        let shown = loads.len().min(room.into());

        let first = scroll::first(chosen, loads.len(), shown);
        for (y, index) in (gap..).zip(first..first + shown) {
            let load = &loads[index];
            let mut lead = Phrase::default();
            if loads.len() > 1 {
                lead = Ink::Yours.say(if index == chosen {
                    canvas.theme.pick("▸ ", "> ")
                } else {
                    "  "
                });
            }
            if shown < loads.len() {
                lead = lead.join(Ink::Muted.say(format!("{}/{} ", index + 1, loads.len())));
            }

            let ink = if index == chosen { Ink::Strong } else { Ink::Plain };
            let client = words::client(context, load, ink);
            let stats = load.since(active.session.cluster_arrived_at());
            let spare = width.saturating_sub(lead.width() + client.width() + 2).max(width / 3);
            let spare = if width < WIDE { width / 3 } else { spare };
            let standing = words::standing(context, load, stats).fit(spare, canvas.theme.symbols());
            let x = width.saturating_sub(standing.width());

            let client = client.fit(x.saturating_sub(lead.width() + 1), canvas.theme.symbols());
            canvas.say(0, y, lead.join(client));
            canvas.say(x, y, standing);
            hits.add(canvas.row(y), Target::Row { index, opens: false });
        }
        2 * gap + shown as u16
    }

    fn details(
        &self,
        context: &ScreenContext<'_>,
        active: &ActiveSession,
        load: &Load,
        canvas: &mut Canvas<'_>,
        top: u16,
    ) {
        let axis = self.axis(active);
        let origins = self.origins.read(active, ());
        let actions: Vec<_> = origins.0.iter().filter(|it| it.author == Author::Learner).collect();
        let columns = series::columns(load, context.now(), axis);
        let cursor = self.cursor(axis, &columns);
        let chart = Chart {
            context,
            axis,
            rate: load.spec.rate.into(),
            columns: &columns,
            costs: &series::costs(load, &actions, axis),
            pods: &pod_lines::of(context, &self.lives, &load.spec.name),
            cursor: cursor.map(|(column, _)| column),
        };
        let bottom = canvas.area.height.saturating_sub(TEXT_ROWS).max(top + 4);
        chart.paint(canvas, top..bottom);

        let sentence = match cursor {
            Some((_, second)) => words::reading(context, second, axis.first),
            None => words::losses(context, load.since(active.session.cluster_arrived_at())),
        };
        canvas.say(0, bottom, sentence.clone());
        canvas.say(0, bottom + 1, words::figures(context, load));

        let dot = Ink::Good.say(canvas.theme.pick("●", "*"));
        let legend = dot.and(Ink::Muted.say(context.text("load-takeover")));
        let x = canvas.area.width.saturating_sub(legend.width());
        let has_dots = chart.pods.iter().flatten().any(|span| chart.is_takeover(span));
        if has_dots && x >= sentence.width() + 2 && bottom - top > chart::ROWS_MIN {
            canvas.say(x, bottom, legend);
        }
    }
}

impl Screen for LoadScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Load
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("view-load")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let Some(active) = context.active else { return Vec::new() };
        let loads = active.session.cluster().loads();
        let has_lanes = podlab_app::lab::lanes::exist(context);
        let shows_lanes = has_lanes && !self.has_chosen_client;
        if shows_lanes && let Some(commands) = self.lanes.update(action, context) {
            return commands;
        }
        let Some(load) = loads.get(self.client).or(loads.last()) else { return Vec::new() };

        match action {
            Action::Down if shows_lanes => (self.client, self.has_chosen_client) = (0, true),
            Action::Up if has_lanes && self.client == 0 => self.has_chosen_client = false,
            Action::Select(index) if has_lanes => {
                (self.client, self.has_chosen_client) = (*index, *index < loads.len())
            }
            Action::Why => return WhyScreen::open(Subject::Load(load.spec.name.clone())),
            Action::Left | Action::Right => self.read_beside(action, active, load),
            _ => match scroll::moved(self.client, action, loads.len(), 3) {
                Some(client) => self.client = client,
                None => return Vec::new(),
            },
        }
        vec![UiCommand::Handled]
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        if !self.has_chosen_client
            && let Some(lanes) = lanes::of(context, area)
        {
            return self.lanes.paint(context, &lanes, area, buffer, hits);
        }

        let mut canvas = Canvas::new(context.theme, area, buffer);
        let loads = context.cluster().map_or(&[][..], |cluster| cluster.loads());
        let (Some(active), Some(load)) = (context.active, loads.get(self.client).or(loads.last()))
        else {
            return canvas.paragraph(1, area.height, &context.text("load-none"), Ink::Muted);
        };

        let columns = canvas.area.width.saturating_sub(chart::GUTTER + 1);
        self.columns.store(columns, Ordering::Relaxed);
        let top = self.list(context, active, &mut canvas, hits);
        self.details(context, active, load, &mut canvas, top);
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        if !self.has_chosen_client
            && let Some(lanes) = lanes::of(context, context.body)
        {
            return View::Lanes { clients: page::tabs(context, None), lanes: Box::new(lanes) }
                .into();
        }
        View::Requests(Box::new(page::requests(self, context)?)).into()
    }
}
