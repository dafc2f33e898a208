//! Reads the data behind the screen. No other part of the judge knows the status or the history.

use std::sync::Arc;

use podlab_app::dashboard::history::{History, Impact};
use podlab_app::dashboard::scene::Scene;
use podlab_app::dashboard::status::Status;
use podlab_app::dashboard::{objects, repair};
use podlab_engine::{SimDuration, SimTime};
use podlab_lab::Standing;
use podlab_lab::timers::{self, TimerKind};
use podlab_model::{Kind, ObjectKey};

use crate::tests::learner::Learner;

#[derive(Clone, Debug, Default)]
pub(super) struct Claims {
    pub(super) is_healthy: bool,
    /// The causes of the problems, and what suffers from them.
    pub(super) named: Vec<ObjectKey>,
    /// The clients whose requests are said to fail or to be slow.
    pub(super) clients: Vec<Arc<str>>,
    /// In each second.
    pub(super) rate: Option<Requests>,
    pub(super) total: Requests,
    /// The failed requests that are said to belong to no row.
    pub(super) rest: Option<u64>,
    pub(super) quotations: Vec<Quotation>,
    /// Those that do not say "about".
    pub(super) countdowns: Vec<Countdown>,
    /// What `0` offers.
    pub(super) repair: Option<String>,
    pub(super) rows: Vec<Row>,
    /// For the reader of a transcript. It is not judged.
    pub(super) words: String,
}

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Requests {
    pub(super) lost: u64,
    pub(super) sent: u64,
}

#[derive(Clone, Debug)]
pub(super) struct Quotation {
    pub(super) object: ObjectKey,
    pub(super) label: String,
    pub(super) text: String,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Countdown {
    pub(super) object: ObjectKey,
    pub(super) ends_at: SimTime,
    pub(super) is_sigkill: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Row {
    /// Since the session began.
    pub(super) at: SimDuration,
    pub(super) title: String,
    pub(super) is_finished: bool,
    /// The failed requests that it is blamed for.
    pub(super) lost: Option<u64>,
}

/// Waits for the replays first, as a user who looks at `…` would.
pub(super) fn read(user: &mut Learner) -> Claims {
    user.app.active.as_mut().unwrap().with_lab(|lab, session| lab.finish_measuring(session));
    user.scene(|scene| {
        let (status, history) = (Status::of(scene), History::of(scene));
        let all = || status.rows.iter();
        let quotation = |shown: &podlab_app::dashboard::status::Quotation| Quotation {
            object: shown.object.clone(),
            label: shown.label.clone(),
            text: shown.text.clone(),
        };

        let repair = repair::of(scene).map(|repair| repair.label);
        let briefs = history.rows.iter().map(|row| {
            format!(
                "#{} {}",
                row.index + 1,
                row.item.refusal.clone().unwrap_or_else(|| row.brief(scene))
            )
        });
        let words = all().map(|row| row.text(scene)).chain(repair.clone()).chain(briefs);
        Claims {
            is_healthy: status.is_healthy(),
            named: all().flat_map(|row| row.causes.iter().chain(&row.affected)).cloned().collect(),
            clients: all().flat_map(|row| row.clients.clone()).collect(),
            rate: status.rate.map(|rate| Requests { lost: rate.failed, sent: rate.sent }),
            total: Requests { lost: history.total.lost, sent: history.total.sent },
            quotations: all().filter_map(|row| row.quotation.as_ref()).map(quotation).collect(),
            countdowns: objects::all(scene)
                .into_iter()
                .filter_map(|key| countdown(scene, key))
                .collect(),
            rest: history.rest(),
            rows: rows(scene, &history),
            words: Vec::from_iter(words).join(" | "),
            repair,
        }
    })
}

fn countdown(scene: &Scene<'_>, object: ObjectKey) -> Option<Countdown> {
    scene.countdown(&object)?;
    let timer = match object.kind {
        Kind::Pod => timers::of_pod(scene.cluster, &object),
        _ => timers::of_node(scene.cluster, &object.name),
    };
    let timer = timer.filter(|timer| timer.is_exact)?;
    Some(Countdown { object, ends_at: timer.ends_at, is_sigkill: timer.kind == TimerKind::Sigkill })
}

fn rows(scene: &Scene<'_>, history: &History<'_>) -> Vec<Row> {
    let rows = history.rows.iter().map(|row| Row {
        at: row.at.since(scene.active.session.arrived_at()),
        title: row.title(scene),
        is_finished: row.item.is_final(),
        lost: match row.impact {
            Impact::Count(count) | Impact::Compared { after: count, .. } => Some(count),
            Impact::None | Impact::Unknown => None,
        },
    });
    rows.collect()
}

/// Whether the commands of a repair are still running.
pub(super) fn is_repairing(user: &Learner) -> bool {
    let live = &user.app.active.as_ref().unwrap().view().lab.live;
    live.last_repair().is_some_and(|item| item.standing() == Standing::Running)
}
