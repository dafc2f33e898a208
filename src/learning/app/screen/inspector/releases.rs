//! Releases: the versions behind each Service with their Pods over time, what the rollout waits
//! for, and lost requests.

use podlab_model::{Kind, Meta, ObjectKey};
use podlab_session::releases::releases;
use podlab_session::{Release, RolloutStatus, Session};

use crate::command::Command;
use crate::context::Context;
use crate::remark::Field;
use crate::screen::{Screen, objects, scroll};
use crate::screen_name::ScreenName;
use crate::symbols::Meaning;
use crate::web::board::{Board, BoardBlock};
use crate::web::content::Content;
use crate::wording::{explanation, status};

/// The samples of the ready Pods of a version.
const HISTORY_LENGTH: usize = 30;
/// Around the one that is chosen.
const SHOWN_MAX: usize = 5;

#[derive(Default)]
pub struct ReleasesScreen {
    pub cursor: usize,
}

impl ReleasesScreen {
    pub(super) fn of(context: &Context<'_>, key: &ObjectKey) -> Option<Self> {
        let is_workload =
            matches!(key.kind, Kind::Deployment | Kind::StatefulSet | Kind::DaemonSet);
        let releases = releases(context.cluster().filter(|_| is_workload)?);
        Some(Self { cursor: releases.iter().position(|release| release.workloads.contains(key))? })
    }

    pub(super) fn object(&self, context: &Context<'_>) -> Option<ObjectKey> {
        releases(context.cluster()?).get(self.cursor)?.workloads.first().cloned()
    }
}

impl Screen for ReleasesScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Releases
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("view-releases")
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let releases = context.cluster().map(releases).unwrap_or_default();
        let command = if *command == Command::Cycle { &Command::Down } else { command };
        if let Some(cursor) = scroll::moved(self.cursor, command, releases.len(), 1) {
            self.cursor = cursor;
            return vec![Command::Handled];
        }

        let selected = releases.get(self.cursor).and_then(|release| release.workloads.first());
        selected.map_or_else(Vec::new, |key| objects::commands(command, key))
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let session = context.session()?;
        let releases = releases(session.cluster());
        let mut board = Board::default();
        board.facts(releases.is_empty().then(|| Field::muted(context.text("releases-none"))));

        let shown =
            releases.iter().enumerate().skip(scroll::first(self.cursor, releases.len(), SHOWN_MAX));
        for (first, release) in shown.take(SHOWN_MAX) {
            let rows = vec![title(context, release)];
            board.blocks.push(BoardBlock::Table {
                heads: Vec::new(),
                rows,
                cursor: Some(self.cursor),
                first,
            });
            board.list(versions(context, session, release));
            add_progress(context, session, release, &mut board);
        }
        board.into()
    }
}

/// The workloads, and whether one controller scales the versions or the user does it by hand.
fn title(context: &Context<'_>, release: &Release) -> Vec<Field> {
    let workloads = release.workloads.iter().map(|key| {
        let info = key.kind.info();
        format!("{}/{}", info.short_names.first().unwrap_or(&info.singular), key.name)
    });
    let has_controller = matches!(
        &release.workloads[..],
        [only] if matches!(only.kind, Kind::Deployment | Kind::StatefulSet | Kind::DaemonSet)
    );
    let scaler = if has_controller { "releases-cluster-counts" } else { "releases-hand-counts" };
    vec![
        Field::plain(format!("service/{}", release.service.name)),
        Field::plain(Vec::from_iter(workloads).join(" ")),
        Field::muted(context.text(scaler)),
    ]
}

/// For each: its images, its ready Pods over time, and a mark for each Pod.
fn versions(context: &Context<'_>, session: &Session, release: &Release) -> Vec<Vec<Field>> {
    let count = release.versions.len();
    let all_pods: usize = release.versions.iter().map(|version| version.pods.len()).sum();

    let rows = release.versions.iter().enumerate().map(|(place, version)| {
        // The newest version is emphasised, and old ones are muted.
        let meaning = match count - place {
            1 if count > 1 => Meaning::Good,
            1 | 2 => Meaning::Accent,
            _ => Meaning::Muted,
        };
        let history =
            session.releases().ready(&release.service, &version.id, context.now(), HISTORY_LENGTH);
        let ready = Field::new(format!("{}/{}", version.ready(), version.pods.len()), meaning);
        let marks = version.pods.iter().map(|pod| match pod.metadata.is_terminating() {
            true => context.symbols.symbol(Meaning::Gone),
            false => context.symbols.symbol(status::pod_status(pod).1),
        });
        vec![
            Field::new(&*version.images, meaning),
            ready.with_history(&history, all_pods as u64),
            Field::plain(Vec::from_iter(marks).join(" ")),
        ]
    });
    rows.collect()
}

/// What the rollout waits for, and the requests that have failed since the learner arrived.
fn add_progress(context: &Context<'_>, session: &Session, release: &Release, board: &mut Board) {
    let rollouts = release.workloads.iter().filter_map(|key| session.cluster().rollout_status(key));
    for rollout in rollouts.filter(|rollout| *rollout != RolloutStatus::Complete) {
        let sentences = explanation::rollout_status(context, &rollout).into_iter();
        board.facts(sentences.map(|sentence| Field::new(sentence, Meaning::Warning)));
    }

    let clients = session.cluster().loads().iter();
    let clients = clients
        .filter(|load| names_service(&load.spec.host, &load.spec.namespace, &release.service));
    let counts = clients
        .map(|load| load.since(session.cluster_arrived_at()))
        .map(|stats| (stats.lost(), stats.total()));
    if let Some((lost, total)) = counts.reduce(|sum, own| (sum.0 + own.0, sum.1 + own.1)) {
        let text =
            context.locale.with("releases-lost", &[("lost", lost.into()), ("total", total.into())]);
        board.facts([Field::new(text, if lost == 0 { Meaning::Good } else { Meaning::Bad })]);
    }
}

/// From the namespace `shop`, `web`, `web.shop` and `web.shop.svc.cluster.local` are the same.
fn names_service(host: &str, own_namespace: &str, service: &ObjectKey) -> bool {
    let mut parts = host.split('.');
    parts.next() == Some(&*service.name)
        && *parts.next().unwrap_or(own_namespace) == *service.namespace
}
