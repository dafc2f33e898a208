//! The Pods in one line of a frame, as released versions drew them on a narrow terminal.

use std::sync::Arc;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::{Modifier, Style};

use podlab_app::state::active_session::ActiveSessionExt;
use podlab_app::symbols::Meaning;
use podlab_app::wording::{activity, status};
use podlab_engine::Sort;
use podlab_model::{Kind, Meta, Pod, Resource};

use super::context as released;
use crate::screen_context::ScreenContext;
use crate::widget::text;
use podlab_picture::flows::Flows;

/// Longer names are shortened in the middle.
const NAME_MAX: usize = 40;
/// Columns reserved for the number of Pods that do not fit.
const REST: usize = 6;

/// A piece of the strip.
struct Label {
    text: String,
    style: Style,
}

fn pod_label(context: &ScreenContext<'_>, pod: &Pod) -> Label {
    let (status, meaning) = status::pod_status(pod);
    let name = text::pod_name(pod.metadata.name(), NAME_MAX, context.theme.ellipsis());
    let status = if meaning == Meaning::Good { String::new() } else { format!(" {status}") };

    let mut style = context.style(meaning);
    if context.active.is_some_and(|active| active.view().pod_changes.of(pod).is_some()) {
        style = style.add_modifier(Modifier::REVERSED);
    }
    let text = format!(" {} {name}{status} ", context.theme.symbol(meaning));
    Label { text, style }
}

/// The counts of what has just changed, and of the requests that are being lost.
fn news(context: &ScreenContext<'_>) -> Vec<Label> {
    let mut labels = Vec::new();
    for (words, meaning) in activity::change_summary(context) {
        let style = context.style(meaning).add_modifier(Modifier::REVERSED);
        labels.push(Label { text: format!(" {words} "), style });
    }

    let flows = context.cluster().into_iter().flat_map(|cluster| Flows::of(cluster).by_load);
    if let lost @ 1.. = flows.map(|flow| flow.lost_per_second()).sum::<u64>() {
        let text = format!(
            " {} {lost}/s {} ",
            context.theme.symbol(Meaning::Bad),
            context.text("load-lost")
        );
        labels.push(Label { text, style: context.style(Meaning::Bad) });
    }
    labels
}

/// The order: unhealthy Pods first, ended ones last, since a workload may leave many of them.
fn rank(pod: &Pod, meaning: Meaning) -> u8 {
    match meaning {
        _ if pod.phase() == "Failed" => 4,
        Meaning::Bad => 0,
        Meaning::Warning => 1,
        Meaning::Good => 3,
        Meaning::Gone => 5,
        _ => 2,
    }
}

/// Draws the Pods into the lower edge of the frame at `area`.
#[deprecated(note = "draw the lesson's screen with `Screen::draw`")]
pub fn draw(context: &released::ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
    let context = &context.living();
    let Some(active) = context.active else { return };
    let all = context.objects(Kind::Pod).iter();
    let own = all.filter(|pod| !status::is_system_namespace(pod.namespace()));
    let mut pods: Vec<Arc<Pod>> = own.filter_map(Pod::of).cloned().collect();
    pods.stable_sort_by_key(|pod| rank(pod, status::pod_status(pod).1));

    let mut labels = news(context);
    let mut used: usize = labels.iter().map(|label| text::width(&label.text)).sum();
    let available = usize::from(area.width).saturating_sub(4 + REST);
    let mut rest = pods.len();

    // Those that have just changed come first.
    let changed = pods.iter().filter(|pod| active.view().pod_changes.of(pod).is_some());
    let changed = changed.take(active.view().pod_changes.all().count());
    for pod in changed.chain(pods.iter().filter(|pod| active.view().pod_changes.of(pod).is_none()))
    {
        let label = pod_label(context, pod);
        used += text::width(&label.text);
        if used > available {
            break;
        }
        labels.push(label);
        rest -= 1;
    }
    if rest > 0 {
        labels.push(Label { text: format!(" +{rest} "), style: context.style(Meaning::Muted) });
    }

    let y = area.bottom().saturating_sub(1);
    let edge = Rect { x: area.x + 2, y, width: area.width.saturating_sub(4), height: 1 };
    let mut column = 0;
    for Label { text, style } in labels {
        text::put_at(buffer, edge, (column, 0), &text, style);
        column += text::width(&text) as u16;
    }
}
