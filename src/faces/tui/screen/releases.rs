//! Releases: the versions behind each Service with their Pods over time, what the rollout waits
//! for, and lost requests.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::action::Action;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_app::wording::{explanation, status};
use podlab_model::{Kind, Meta, ObjectKey};
use podlab_session::releases::releases;
use podlab_session::{Release, RolloutStatus, Version};

use super::ui_command::UiCommand;
use super::{Screen, object_actions};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::{pane, scroll, sparkline, text};

/// The smallest width of a release.
const WIDTH_MIN: u16 = 36;
/// The number of lines reserved for text.
const TEXT_ROWS: usize = 10;

#[derive(Default)]
pub(crate) struct ReleasesScreen {
    cursor: usize,
}

/// The newest version is emphasised, old ones are muted.
fn meaning(place: usize, count: usize) -> Meaning {
    match count - place {
        1 if count > 1 => Meaning::Good,
        1 | 2 => Meaning::Accent,
        _ => Meaning::Muted,
    }
}

fn lines(
    context: &ScreenContext<'_>,
    release: &Release,
    (columns, height): (usize, usize),
) -> Vec<Line<'static>> {
    let mut lines = counted_by(context, release, columns);
    lines.push(Line::default());

    let count = release.versions.len();
    let most =
        release.versions.iter().map(|version| version.pods.len()).sum::<usize>().max(1) as u64;
    // The charts get the rows that the text does not need.
    let rows = (height.saturating_sub(TEXT_ROWS) / count).saturating_sub(2).clamp(1, 5) as u64;
    for (place, version) in release.versions.iter().enumerate() {
        let meaning = meaning(place, count);
        let ready = format!(" {}/{}", version.ready(), version.pods.len());
        let name = text::fit(
            &version.images,
            columns.saturating_sub(text::width(&ready)),
            context.theme.ellipsis(),
        );
        lines.push(context.spans(vec![(name, meaning), (ready, meaning)]));
        lines.push(pods(context, version, columns));
        let ready = context.session().map(|session| {
            session.releases().ready(&release.service, &version.id, context.now(), columns)
        });
        let drawn = sparkline::bar_rows(context.theme, &ready.unwrap_or_default(), most, rows);
        lines.extend(drawn.into_iter().map(|row| context.line(row, meaning)));
    }

    lines.push(Line::default());
    for key in &release.workloads {
        let rollout = context.cluster().and_then(|cluster| cluster.rollout_status(key));
        let Some(rollout) = rollout.filter(|status| *status != RolloutStatus::Complete) else {
            continue;
        };
        for sentence in explanation::rollout_status(context, &rollout) {
            lines.extend(text::paragraph(&sentence, columns, context.style(Meaning::Warning)));
        }
    }

    if let Some((lost, total)) = requests(context, release) {
        let text =
            context.locale.with("releases-lost", &[("lost", lost.into()), ("total", total.into())]);
        let meaning = if lost == 0 { Meaning::Good } else { Meaning::Bad };
        lines.extend(text::paragraph(&text, columns, context.style(meaning)));
    }
    lines
}

/// The workloads, and whether one controller scales the versions or the user does it by hand.
fn counted_by(
    context: &ScreenContext<'_>,
    release: &Release,
    columns: usize,
) -> Vec<Line<'static>> {
    let named = release.workloads.iter().map(|key| {
        let info = key.kind.info();
        format!("{}/{}", info.short_names.first().unwrap_or(&info.singular), key.name)
    });
    let named = text::cut(&named.collect::<Vec<_>>().join(" "), columns, context.theme.ellipsis());

    let is_counted = matches!(
        &release.workloads[..],
        [only] if matches!(only.kind, Kind::Deployment | Kind::StatefulSet | Kind::DaemonSet)
    );
    let who =
        context.text(if is_counted { "releases-cluster-counts" } else { "releases-hand-counts" });
    vec![context.line(named, Meaning::Text), context.line(who, Meaning::Muted)]
}

/// One symbol for each Pod.
fn pods(context: &ScreenContext<'_>, version: &Version, columns: usize) -> Line<'static> {
    let symbols = version.pods.iter().take(columns / 2).map(|pod| {
        let meaning =
            if pod.metadata.is_terminating() { Meaning::Gone } else { status::pod_status(pod).1 };
        (format!("{} ", context.theme.symbol(meaning)), context.style(meaning))
    });
    text::spans(symbols.collect())
}

/// Lost and total requests to the Service since the learner arrived.
fn requests(context: &ScreenContext<'_>, release: &Release) -> Option<(u64, u64)> {
    let arrived = context.session()?.cluster_arrived_at();
    let mut sums = None;
    for load in context.cluster()?.loads() {
        if names_service(&load.spec.host, &load.spec.namespace, &release.service) {
            let stats = load.since(arrived);
            let (lost, total) = sums.get_or_insert((0, 0));
            *lost += stats.lost();
            *total += stats.total();
        }
    }
    sums
}

/// From the namespace `shop`, `web`, `web.shop` and `web.shop.svc.cluster.local` are the same.
fn names_service(host: &str, own_namespace: &str, service: &ObjectKey) -> bool {
    let mut parts = host.split('.');
    parts.next() == Some(&*service.name)
        && *parts.next().unwrap_or(own_namespace) == *service.namespace
}

impl Screen for ReleasesScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Releases
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("view-releases")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let releases = context.cluster().map(releases).unwrap_or_default();
        let action = match action {
            Action::Left => &Action::Up,
            Action::Right | Action::Cycle => &Action::Down,
            other => other,
        };
        if let Some(cursor) = scroll::moved(self.cursor, action, releases.len(), 1) {
            self.cursor = cursor;
            return vec![UiCommand::Handled];
        }

        let selected = releases.get(self.cursor).and_then(|release| release.workloads.first());
        selected.map_or_else(Vec::new, |key| object_actions::commands(action, key, context))
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let releases = context.cluster().map(releases).unwrap_or_default();
        if releases.is_empty() {
            let inside =
                pane::section(buffer, area, context.theme, &self.title(context), pane::Focus::Here);
            pane::placeholder(buffer, inside, context.theme, &context.text("releases-none"));
            return;
        }

        let shown = usize::from((area.width / WIDTH_MIN).max(1)).min(releases.len()).min(3);
        let first = scroll::first(self.cursor, releases.len(), shown);
        let width = area.width / shown as u16;
        for (column, (index, release)) in
            (0..).zip(releases.iter().enumerate().skip(first).take(shown))
        {
            // The last pane takes the columns that the division has left over.
            let is_last = usize::from(column) + 1 == shown;
            let x = area.x + column * width;
            let pane = Rect { x, width: if is_last { area.right() - x } else { width }, ..area };
            let focus = pane::Focus::here_if(index == self.cursor);
            let caption = format!("service/{}", release.service.name);

            let inside = pane::section(buffer, pane, context.theme, &caption, focus);
            hits.add(Rect { height: 1, ..pane }, Target::Row { index, opens: false });
            let available =
                Rect { x: inside.x + 1, width: inside.width.saturating_sub(2), ..inside };
            let size = (usize::from(available.width), usize::from(available.height));
            text::put_lines(buffer, available, &lines(context, release, size));
        }
    }
}
