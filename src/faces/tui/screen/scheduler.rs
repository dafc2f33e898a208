//! The scheduler's decisions: the result of each plugin for each node, the scores, and what would
//! have to be different.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::Style;
use ratatui::text::{Line, Span};

use podlab_app::action::Action;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_app::wording::{explanation, status};
use podlab_engine::Sort;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod};
use podlab_session::{Attempt, AttemptOutcome, Counterfactual, FilterRejection, Verdict};

use super::ui_command::UiCommand;
use super::{Screen, object_actions};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::{pane, scroll, text};

const LIST_WIDTH: u16 = 30;

#[derive(Default)]
pub(crate) struct SchedulerScreen {
    cursor: usize,
    /// If set, only this Pod is listed.
    pod: Option<ObjectKey>,
    /// Which attempt is shown, counted back from the last one.
    earlier: usize,
    top: usize,
}

impl SchedulerScreen {
    #[must_use]
    pub(crate) fn of(pod: ObjectKey) -> Self {
        Self { pod: Some(pod), ..Self::default() }
    }

    /// The Pods with a decision of the scheduler, pending ones first.
    fn pods<'a>(&self, context: &ScreenContext<'a>) -> Vec<&'a Pod> {
        let pods =
            context.objects(Kind::Pod).iter().filter_map(Object::get::<Pod>).map(|pod| &**pod);
        let mut pods: Vec<&Pod> = pods.filter(|pod| self.is_listed(context, pod)).collect();
        // Within each group, the newest first.
        pods.stable_sort_by_key(|pod| {
            (!pod.node_name().is_empty(), std::cmp::Reverse(pod.metadata.created_at()))
        });
        pods
    }

    fn is_listed(&self, context: &ScreenContext<'_>, pod: &Pod) -> bool {
        let namespace = pod.metadata.namespace();
        let name = pod.metadata.name();
        match &self.pod {
            Some(key) => name == &*key.name && namespace == &*key.namespace,
            None => {
                context.cluster().is_some_and(|cluster| cluster.decision(namespace, name).is_some())
            }
        }
    }

    fn lines(&self, context: &ScreenContext<'_>, pod: &Pod, columns: usize) -> Vec<Line<'static>> {
        let Some(cluster) = context.cluster() else { return Vec::new() };
        let Some(decision) = cluster.decision(pod.metadata.namespace(), pod.metadata.name()) else {
            return vec![context.line(context.text("scheduler-none"), Meaning::Muted)];
        };
        let attempts: Vec<&Attempt> = decision.attempts().collect();
        let Some(attempt) =
            attempts.iter().rev().nth(self.earlier.min(attempts.len().saturating_sub(1)))
        else {
            return Vec::new();
        };

        let mut lines = outcome(context, attempt, columns);
        if let AttemptOutcome::Preempting { room: info, .. } = &attempt.outcome {
            let name = format!("{}/{}", pod.metadata.namespace(), pod.metadata.name());
            let description = explanation::preemption(context.locale, &name, info);
            let wrapped = description.iter().flat_map(|sentence| text::wrap(sentence, columns));
            lines.extend(wrapped.map(|line| context.line(line, Meaning::Busy)));
        }

        lines.push(Line::default());
        lines.extend(matrix(context, attempt, columns));

        lines.extend(score_table(context, attempt, columns));
        // What would have to change is of interest only while the Pod is still pending.
        if pod.node_name().is_empty() {
            lines.extend(remedies(context, &cluster.counterfactuals(pod), columns));
        }
        lines
    }
}

/// A table of nodes and plugins with the weighted scores; empty if no node was scored.
fn score_table(
    context: &ScreenContext<'_>,
    attempt: &Attempt,
    columns: usize,
) -> Vec<Line<'static>> {
    let Some(scores) = &attempt.scores else { return Vec::new() };
    let name_width = name_width(columns);

    let heads = scores.plugins.iter().map(|plugin| {
        format!("{}{}{}", short(plugin.plugin), context.theme.pick("×", "x"), plugin.weight)
    });
    let mut lines = vec![
        Line::default(),
        context.line(context.text("scheduler-scores"), Meaning::Accent),
        head(context, name_width, heads.chain([context.text("scheduler-total")])),
    ];

    for (index, node) in scores.nodes.iter().enumerate() {
        let total = scores.totals.get(index);
        // Several nodes may share the best score.
        let is_best = scores.totals.iter().max() == total;
        let style = context.style(if is_best { Meaning::Good } else { Meaning::Text });

        let mut cells = vec![(text::fit(node, name_width, context.theme.ellipsis()), style)];
        for plugin in &scores.plugins {
            // As in the scheduler, a plugin counts with its normalized score times its weight.
            let score = plugin.normalized.get(index).copied().unwrap_or(0) * plugin.weight;
            cells.push((format!("{score:>9}"), context.style(Meaning::Text)));
        }
        cells.push((format!("{:>9}", total.copied().unwrap_or(0)), style));
        lines.push(text::spans(cells));
    }
    lines
}

/// The changes that would let the Pod be scheduled, if there are any.
fn remedies(
    context: &ScreenContext<'_>,
    counterfactuals: &[Counterfactual],
    columns: usize,
) -> Vec<Line<'static>> {
    if counterfactuals.is_empty() {
        return Vec::new();
    }

    let mut lines = vec![Line::default(), context.line(context.text("why-if"), Meaning::Accent)];
    for counterfactual in counterfactuals {
        let sentence = explanation::counterfactual(context.locale, counterfactual);
        for (row, part) in text::wrap(&sentence, columns.saturating_sub(3)).iter().enumerate() {
            let head = if row == 0 { context.theme.pick("• ", "* ") } else { "  " };
            lines.push(context.line(format!("{head}{part}"), Meaning::Good));
        }
    }
    lines
}

/// The head of an attempt: when it ran, how many nodes it examined, and how it ended.
fn outcome(context: &ScreenContext<'_>, attempt: &Attempt, columns: usize) -> Vec<Line<'static>> {
    let (meaning, text) = match &attempt.outcome {
        AttemptOutcome::Assigned { node } => {
            (Meaning::Good, format!("{} {node}", context.text("scheduler-assigned")))
        }
        AttemptOutcome::Unschedulable { message } => (Meaning::Warning, message.to_string()),
        AttemptOutcome::Preempting { message, .. } => (Meaning::Busy, message.to_string()),
        AttemptOutcome::Failed { message } => (Meaning::Bad, message.to_string()),
    };

    let counts = context.locale.with(
        "scheduler-counts",
        &[
            ("number", attempt.number.into()),
            ("nodes", attempt.nodes.into()),
            ("examined", attempt.examined.into()),
            ("feasible", attempt.feasible.into()),
        ],
    );
    let counts = text::wrap(&format!("{}  {counts}", context.clock(attempt.at)), columns);
    let mut lines: Vec<_> =
        counts.into_iter().map(|line| context.line(line, Meaning::Muted)).collect();

    let text = format!("{} {text}", context.theme.symbol(meaning));
    lines.extend(text::wrap(&text, columns).into_iter().map(|line| context.line(line, meaning)));
    // A rejection before the filters holds for all nodes, so the table cannot show it.
    if let Some(answer) = &attempt.pre_filter {
        lines.push(context.line(reasons(answer), Meaning::Warning));
    }
    lines
}

/// The short name of a plugin for its column.
fn short(plugin: &str) -> String {
    let short = match plugin {
        "NodeUnschedulable" => "Unsched",
        "NodeName" => "Name",
        "TaintToleration" => "Taints",
        "NodeAffinity" => "Affinity",
        "NodePorts" => "Ports",
        "NodeResourcesFit" => "Fit",
        "NodeResourcesBalancedAllocation" => "Balanc",
        "VolumeRestrictions" => "VolRestr",
        "NodeVolumeLimits" => "VolLimit",
        "VolumeBinding" => "Volumes",
        "VolumeZone" => "VolZone",
        "DynamicResources" => "Claims",
        "NodeDeclaredFeatures" => "Features",
        "ImageLocality" => "Images",
        "InterPodAffinity" => "PodAff",
        "PodTopologySpread" => "Spread",
        other => other,
    };
    text::cut(short, 8, "")
}

fn name_width(columns: usize) -> usize {
    (columns / 4).clamp(10, 24)
}

/// The row of captions of a table whose first column has the names of nodes.
fn head(
    context: &ScreenContext<'_>,
    name_width: usize,
    names: impl Iterator<Item = String>,
) -> Line<'static> {
    let mut line = Line::from(Span::styled(" ".repeat(name_width), Style::new()));
    for name in names {
        line.push_span(Span::styled(
            format!("{:>9}", text::cut(&name, 8, "")),
            context.style(Meaning::Muted),
        ));
    }
    line
}

fn reasons(answer: &FilterRejection) -> String {
    let reasons: Vec<String> = answer.reasons.iter().map(ToString::to_string).collect();
    reasons.join(", ")
}

/// The plugins with a column, in order: all that rejected a node, and as many others as there is
/// space for.
fn shown(attempt: &Attempt, nodes: usize, available: usize) -> Vec<&'static str> {
    let rejects: Vec<bool> = attempt
        .plugins
        .iter()
        .map(|plugin| {
            (0..nodes).any(|node| matches!(attempt.verdict(plugin, node), Verdict::Rejected(_)))
        })
        .collect();
    let mut spare =
        available.max(1).saturating_sub(rejects.iter().filter(|rejects| **rejects).count());

    let mut shown = Vec::new();
    for (plugin, rejects) in attempt.plugins.iter().zip(rejects) {
        if rejects {
            shown.push(*plugin);
        } else if spare > 0 {
            shown.push(*plugin);
            spare -= 1;
        }
    }
    // Even the plugins that rejected may be more than fit.
    shown.truncate(available.max(1));
    shown
}

/// A table of nodes and plugins: passed, rejected, not asked.
fn matrix(context: &ScreenContext<'_>, attempt: &Attempt, columns: usize) -> Vec<Line<'static>> {
    let nodes = attempt.node_names();
    let mut lines = vec![context.line(context.text("scheduler-filters"), Meaning::Accent)];
    // Without results for single nodes, there are only the counts of each reason.
    if nodes.is_empty() {
        lines.extend(attempt.answers.iter().map(|answer| {
            let text = format!(
                "{:>6} {}: {}",
                answer.count,
                answer.plugin.unwrap_or("framework"),
                reasons(answer)
            );
            context.line(text, Meaning::Text)
        }));
        return lines;
    }

    let name_width = name_width(columns);
    let plugins = shown(attempt, nodes.len(), columns.saturating_sub(name_width) / 9);
    lines.push(head(context, name_width, plugins.iter().map(|plugin| short(plugin))));
    for (index, node) in nodes.iter().enumerate() {
        let rejection = attempt.rejection(index);
        let name_style =
            context.style(if rejection.is_some() { Meaning::Muted } else { Meaning::Text });
        let mut cells = vec![(text::fit(node, name_width, context.theme.ellipsis()), name_style)];
        for plugin in &plugins {
            let (symbol, meaning) = match attempt.verdict(plugin, index) {
                Verdict::Passed => (context.theme.symbol(Meaning::Good), Meaning::Good),
                Verdict::Rejected(_) => (context.theme.symbol(Meaning::Bad), Meaning::Bad),
                Verdict::NotAsked => (context.theme.symbol(Meaning::Gone), Meaning::Gone),
            };
            cells.push((format!("{:>8} ", symbol), context.style(meaning)));
        }
        lines.push(text::spans(cells));

        if let Some(answer) = rejection {
            let text = format!("{}: {}", answer.plugin.unwrap_or("framework"), reasons(answer));
            let wrapped = text::wrap(&text, columns.saturating_sub(4));
            lines.extend(wrapped.into_iter().enumerate().map(|(row, part)| {
                let head = if row == 0 { context.theme.pick("└", "`") } else { " " };
                context.line(format!("  {head} {part}"), Meaning::Warning)
            }));
        }
    }
    lines
}

impl Screen for SchedulerScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Scheduler
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("view-scheduler")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let pods = self.pods(context);
        match action {
            Action::PageUp => self.top = self.top.saturating_sub(5),
            Action::PageDown => self.top += 5,
            Action::Cycle => self.earlier = (self.earlier + 1) % 4,
            _ => {
                if let Some(cursor) = scroll::moved(self.cursor, action, pods.len(), 10) {
                    self.cursor = cursor;
                    self.top = 0;
                    self.earlier = 0;
                    return vec![UiCommand::Handled];
                }
                let key = pods.get(self.cursor.min(pods.len().saturating_sub(1)));
                let key = key.map(|pod| {
                    ObjectKey::new(Kind::Pod, pod.metadata.namespace(), pod.metadata.name())
                });
                return key
                    .map_or_else(Vec::new, |key| object_actions::commands(action, &key, context));
            }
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
        let pods = self.pods(context);
        let cursor = self.cursor.min(pods.len().saturating_sub(1));
        let list = Rect { width: LIST_WIDTH.min(area.width / 3), ..area };
        let inside = pane::section(
            buffer,
            list,
            context.theme,
            &context.text("scheduler-pods"),
            pane::Focus::Here,
        );

        let first = scroll::first(cursor, pods.len(), usize::from(inside.height));
        for (row, (index, pod)) in (0..inside.height).zip(pods.iter().enumerate().skip(first)) {
            let (_, meaning) = status::pod_status(pod);
            let name = text::pod_name(
                pod.metadata.name(),
                usize::from(inside.width).saturating_sub(2),
                context.theme.ellipsis(),
            );
            let style = if index == cursor {
                context.style(Meaning::Selected)
            } else {
                context.style(meaning)
            };
            text::put_at(
                buffer,
                inside,
                (0, row),
                &format!("{} {name}", context.theme.symbol(meaning)),
                style,
            );
        }

        hits.add_rows(inside, first..pods.len(), cursor);

        let right = Rect { x: list.right(), width: area.width - list.width, ..area };
        let caption = pods
            .get(cursor)
            .map_or_else(|| context.text("view-scheduler"), |pod| pod.metadata.name().to_owned());
        let inside = pane::section(buffer, right, context.theme, &caption, pane::Focus::Elsewhere);
        hits.add(right, Target::Pane);
        let Some(pod) = pods.get(cursor) else {
            pane::placeholder(buffer, inside, context.theme, &context.text("scheduler-none"));
            return;
        };

        let lines = self.lines(context, pod, usize::from(inside.width).saturating_sub(1));
        scroll::draw_lines(buffer, inside, context.theme, self.top, &lines);
    }
}
