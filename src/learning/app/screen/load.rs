//! Requests: how the requests of each client have ended over time, and what the learner's actions
//! have cost.

use std::sync::atomic::{AtomicU16, Ordering};

use podlab_engine::{SimDuration, SimTime};
use podlab_explain::diagnosis::Subject;
use podlab_session::Load;

use super::{Screen, scroll};
use crate::button::{Button, WebCommand};
use crate::command::Command;
use crate::context::Context;
use crate::locale::minutes_and_seconds;
use crate::pane::load::pod_lines::{self, Lives};
use crate::pane::load::series::{self, Axis, Second};
use crate::pane::load::words;
use crate::pane::trace::digest::Digest;
use crate::pane::trace::origin::{Author, Origins};
use crate::picture::ink::Ink;
use crate::remark::Remark;
use crate::screen_name::ScreenName;
use crate::state::active_session::ActiveSession;
use crate::symbols::Meaning;
use crate::web::content::{Column, Content, Cost, Requests, Stretch, View};

/// A row for each client, and the chart of the chosen one.
#[derive(Default)]
pub struct LoadScreen {
    pub client: usize,
    /// The second that is being read, on the clock of the cluster.
    pub second: Option<u64>,
    /// The width of the chart when it was last drawn, since a key moves by one of its columns.
    pub columns: AtomicU16,
    pub origins: Digest<Origins>,
    pub lives: Digest<Lives>,
}

impl LoadScreen {
    pub fn axis(&self, active: &ActiveSession) -> Axis {
        let session = &active.session;
        let columns = self.columns.load(Ordering::Relaxed);
        Axis::new(session.cluster_arrived_at(), session.cluster().now(), columns)
    }

    pub fn cursor(&self, axis: Axis, columns: &[Option<Second>]) -> Option<(u16, Second)> {
        let column = axis.column(self.second?);
        Some((column, (*columns.get(usize::from(column))?)?))
    }

    fn read_beside(&mut self, command: &Command, active: &ActiveSession, load: &Load) {
        let axis = self.axis(active);
        let columns = series::columns(load, active.session.cluster().now(), axis);
        let here = self.cursor(axis, &columns).map(|(_, second)| second.at);

        let mut seconds = columns.iter().flatten().map(|second| second.at);
        self.second = match command {
            Command::Left => seconds.rfind(|at| here.is_none_or(|here| *at < here)).or(here),
            _ => seconds.find(|at| here.is_some_and(|here| *at > here)),
        };
    }
}

impl Screen for LoadScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Load
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("view-load")
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let Some(active) = context.active else { return Vec::new() };
        let loads = active.session.cluster().loads();

        let Some(load) = loads.get(self.client).or(loads.last()) else { return Vec::new() };

        match command {
            Command::Why => return vec![Command::Explain(Subject::Load(load.spec.name.clone()))],
            Command::Left | Command::Right => self.read_beside(command, active, load),
            _ => match scroll::moved(self.client, command, loads.len(), 3) {
                Some(client) => self.client = client,
                None => return Vec::new(),
            },
        }
        vec![Command::Handled]
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        View::Requests(Box::new(requests(self, context)?)).into()
    }
}

const COLUMNS: u16 = 90;

fn client_tabs(context: &Context<'_>, loads: &[Load], chosen: usize) -> Vec<Button> {
    let tabs = loads.iter().enumerate().map(|(index, load)| {
        let label = words::client(context, load, Ink::Plain).to_string();
        Button::new(label, WebCommand::Row { index, opens: false }).main_if(index == chosen)
    });
    tabs.collect()
}

/// `None` if no client sends any.
pub fn requests(screen: &LoadScreen, context: &Context<'_>) -> Option<Requests> {
    let active = context.active?;
    let (loads, arrived_at) =
        (active.session.cluster().loads(), active.session.cluster_arrived_at());
    let chosen = screen.client.min(loads.len().checked_sub(1)?);
    let load = &loads[chosen];
    let axis = Axis::new(arrived_at, context.now(), COLUMNS);

    let columns = series::columns(load, context.now(), axis).into_iter().map(|second| {
        second.map(|second| Column {
            clock: minutes_and_seconds(SimDuration::from_secs(second.at - axis.first)),
            answered: second.answered(),
            lost: second.stats.lost(),
        })
    });

    let origins = screen.origins.read(active, ());
    let own = Vec::from_iter(origins.0.iter().filter(|it| it.author == Author::Learner));
    let actions = series::costs(load, &own, axis).into_iter().map(|it| {
        let meaning = if it.lost == 0 { Meaning::Good } else { Meaning::Bad };
        let cost = Remark { text: words::counted(context, "load-cost", it.lost), meaning };
        Cost { column: it.column, name: it.action.name(context.locale), cost }
    });

    let column = |at: SimTime| axis.column(at.as_secs());
    let pods = pod_lines::of(context, &screen.lives, &load.spec.name).into_iter().map(|line| {
        Vec::from_iter(line.iter().map(|span| Stretch {
            from: column(span.from),
            to: column(span.until.unwrap_or(context.now())),
            is_new: span.is_new && span.from.as_secs() > axis.first,
        }))
    });

    let stats = load.since(arrived_at);
    Some(Requests {
        clients: client_tabs(context, loads, chosen),
        standing: words::standing(context, load, stats),
        rate: load.spec.rate,
        columns: columns.collect(),
        actions: actions.collect(),
        pods: pods.collect(),
        sentences: vec![words::losses(context, stats), words::figures(context, load)],
    })
}
