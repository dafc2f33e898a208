//! The Pods in one line of a frame, for screens without space for the topology.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_engine::Sort;
use podlab_model::{Kind, Meta, Pod, Resource};

use crate::screen_context::ScreenContext;
use crate::theme::Meaning;
use crate::widget::text;
use crate::wording::status;

/// Longer names are shortened in the middle.
const NAME_MAX: usize = 40;
/// Columns reserved for the number of Pods that do not fit.
const REST: usize = 6;

/// The short text for a Pod.
fn pod_label(context: &ScreenContext<'_>, pod: &Pod) -> (String, Meaning) {
    let (status, meaning) = status::pod_status(pod);
    let name = text::pod_name(pod.metadata.name(), NAME_MAX, context.theme.ellipsis());
    let status = if meaning == Meaning::Good { String::new() } else { format!(" {status}") };
    (format!("{} {name}{status}", context.theme.symbol(meaning)), meaning)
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
pub fn draw(context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
    let Some(active) = context.active else { return };
    let pods = active.object_cache.strip.get_or_init(|| {
        let own = context.objects(Kind::Pod).iter().filter(|pod| pod.namespace() != "kube-system");
        let mut pods: Vec<_> = own.filter_map(Pod::of).cloned().collect();
        pods.stable_sort_by_key(|pod| rank(pod, status::pod_status(pod).1));
        pods
    });

    let available = usize::from(area.width).saturating_sub(4 + REST);
    let mut pieces = Vec::new();
    let mut used = 0;
    let count = pods.len();
    for pod in pods {
        let (label, meaning) = pod_label(context, pod);
        let width = text::width(&label) + 2;
        if used + width > available {
            break;
        }
        used += width;
        pieces.push((format!(" {label} "), context.style(meaning)));
    }

    let rest = count - pieces.len();
    if rest > 0 {
        pieces.push((format!(" +{rest} "), context.style(Meaning::Muted)));
    }

    let line: Line<'static> = text::spans(pieces);
    let edge = Rect {
        x: area.x + 2,
        y: area.bottom().saturating_sub(1),
        width: area.width.saturating_sub(4),
        height: 1,
    };
    text::put(buffer, edge, 0, &line);
}
