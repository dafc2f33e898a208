//! The requests of a client as data for a web page, which draws the chart itself.

use podlab_app::locale::minutes_and_seconds;
use podlab_app::pane::load::series::{self, Axis};
use podlab_app::pane::load::{pod_lines, words};
use podlab_app::pane::trace::origin::Author;
use podlab_app::picture::ink::Ink;
use podlab_app::symbols::Meaning;
use podlab_app::web::command::{Button, Command};
use podlab_app::web::content::{Column, Cost, Remark, Requests, Stretch};
use podlab_engine::{SimDuration, SimTime};

use super::LoadScreen;
use crate::screen_context::ScreenContext;

const COLUMNS: u16 = 90;

/// One for the lanes, if there are any, and one for each client.
pub(super) fn tabs(context: &ScreenContext<'_>, chosen: Option<usize>) -> Vec<Button> {
    let loads = context.cluster().map_or(&[][..], |it| it.loads());
    let tab = |index, label| {
        Button::new(label, Command::Row { index, opens: false })
            .main_if(index == chosen.unwrap_or(loads.len()))
    };

    let all = podlab_app::lab::lanes::exist(context)
        .then(|| tab(loads.len(), context.text("experiment-whole-run")));
    let clients = loads
        .iter()
        .enumerate()
        .map(|(index, load)| tab(index, words::client(context, load, Ink::Plain).to_string()));
    all.into_iter().chain(clients).collect()
}

/// `None` if no client sends any.
pub(super) fn requests(screen: &LoadScreen, context: &ScreenContext<'_>) -> Option<Requests> {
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
        clients: tabs(context, Some(chosen)),
        standing: words::standing(context, load, stats),
        rate: load.spec.rate,
        columns: columns.collect(),
        actions: actions.collect(),
        pods: pods.collect(),
        sentences: vec![words::losses(context, stats), words::figures(context, load)],
    })
}
