//! Quotas: the limits of each namespace and their usage.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::action::Action;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_model::core::ResourceQuota;
use podlab_model::metav1::WireQuantity;
use podlab_model::{Kind, Meta, Object, Quantity, Resource};
use podlab_session::RolloutStatus;

use super::ui_command::UiCommand;
use super::{Screen, object_actions};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::{gauge, pane, scroll, text};

/// Column widths.
const NAME: usize = 26;
const AMOUNT: usize = 10;

#[derive(Default)]
pub struct QuotaScreen {
    cursor: usize,
}

/// A quantity in thousandths; 0 if it is absent, invalid or negative.
pub(super) fn milli(quantity: Option<&WireQuantity>) -> u64 {
    let read = quantity.and_then(|wire| Quantity::try_from(wire).ok());
    read.map_or(0, |quantity| u64::try_from(quantity.milli_value()).unwrap_or(0))
}

fn lines(
    context: &ScreenContext<'_>,
    quota: &ResourceQuota,
    is_selected: bool,
    columns: usize,
) -> Vec<Line<'static>> {
    let name = format!("{}/{}", quota.metadata.namespace(), quota.metadata.name());
    let symbol = context.theme.pointer(is_selected);
    let style = context.style(if is_selected { Meaning::Selected } else { Meaning::Accent });
    let mut lines = vec![text::line(format!("{symbol} {name}"), style)];

    let hard = quota.spec.as_ref().and_then(|spec| spec.hard.as_ref());
    let used = quota.status.as_ref().and_then(|status| status.used.as_ref());
    for (resource, limit) in hard.into_iter().flatten() {
        let spent = used.and_then(|used| used.get(resource));
        let used_milli = milli(spent);
        let hard_milli = milli(Some(limit));
        let meaning = gauge::meaning(used_milli, hard_milli);
        let width = columns.saturating_sub(NAME + 2 * AMOUNT + 9).clamp(4, 50);
        lines.push(context.spans(vec![
            (format!("    {}", text::fit(resource, NAME, "~")), Meaning::Text),
            (gauge::bar(context.theme, used_milli, hard_milli, width), meaning),
            (format!(" {:>AMOUNT$}", spent.map_or("?", |spent| spent.0.as_str())), meaning),
            (format!(" / {:<AMOUNT$}", limit.0), Meaning::Muted),
        ]));
    }

    for (workload, refused) in refused(context, quota) {
        let text = text::wrap(&format!("{workload}: {refused}"), columns.saturating_sub(6));
        for (row, part) in text.into_iter().enumerate() {
            let symbol = if row == 0 { context.theme.symbol(Meaning::Bad) } else { " " };
            lines.push(context.line(format!("  {symbol} {part}"), Meaning::Bad));
        }
    }

    lines.push(Line::default());
    lines
}

/// The workloads that get no Pods because of this quota, with the error messages.
fn refused(context: &ScreenContext<'_>, quota: &ResourceQuota) -> Vec<(String, String)> {
    let Some(cluster) = context.cluster() else { return Vec::new() };
    // The comma keeps the quota `a` from matching the message of `ab`.
    let marker = format!("exceeded quota: {},", quota.metadata.name());
    let kinds = [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet, Kind::Job];
    let in_namespace = kinds.into_iter().flat_map(|kind| context.objects(kind)).map(Object::key);
    let in_namespace = in_namespace.filter(|key| *key.namespace == *quota.metadata.namespace());
    let refused_workloads = in_namespace.filter_map(|key| match cluster.rollout_status(&key) {
        Some(RolloutStatus::CreateFailed(text)) if text.contains(&marker) => {
            Some((key.to_string(), text))
        }
        _ => None,
    });
    refused_workloads.collect()
}

impl Screen for QuotaScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Quota
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("view-quota")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let quotas = context.objects(Kind::ResourceQuota);
        let action = if *action == Action::Cycle { &Action::Down } else { action };
        if let Some(cursor) = scroll::moved(self.cursor, action, quotas.len(), 4) {
            self.cursor = cursor;
            return vec![UiCommand::Handled];
        }
        quotas
            .get(self.cursor)
            .map(Object::key)
            .map_or_else(Vec::new, |key| object_actions::commands(action, &key, context))
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let quotas = context.objects(Kind::ResourceQuota);
        let inside = pane::section(
            buffer,
            area,
            context.theme,
            &context.text("view-quota"),
            pane::Focus::Here,
        );

        let mut all = Vec::new();
        let mut starts = Vec::new();
        for (index, quota) in quotas.iter().filter_map(ResourceQuota::of).enumerate() {
            starts.push(all.len());
            all.extend(lines(context, quota, index == self.cursor, usize::from(inside.width)));
        }
        if all.is_empty() {
            pane::placeholder(buffer, inside, context.theme, &context.text("quota-none"));
        }

        let start = starts.get(self.cursor).copied().unwrap_or(0);
        let top = start.min(all.len().saturating_sub(inside.height.into()));
        scroll::draw_lines(buffer, inside, context.theme, top, &all);

        for (row, line) in inside.rows().zip(top..) {
            if let Some(index) = starts.iter().position(|start| *start == line) {
                hits.add(row, Target::Row { index, opens: index == self.cursor });
            }
        }
    }
}
