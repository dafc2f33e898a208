//! The bar at the top: the path of the open screens, and the tabs.

use podlab_scenario::assessment::AssessmentKind;
use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::style::Modifier;
use ratatui::text::{Line, Span};

use super::text;
use crate::action::View;
#[expect(deprecated, reason = "the released path has to resolve")]
pub use crate::compat::drawing::top_bar as draw;
use crate::guidance::assessment::running;
use crate::guidance::{tabs, waits};
use crate::hit::{HitAreas, Target};
use crate::screen_context::ScreenContext;
use crate::state::access;
use crate::theme::Meaning;

/// The most columns for the name of a tab.
const TAB_NAME_MAX: usize = 24;

/// Draws the path of the open screens into the first line and the tabs into the second.
pub(crate) fn paint(
    context: &ScreenContext<'_>,
    path: &[String],
    view: Option<View>,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    buffer.set_style(Rect { height: area.height.min(1), ..area }, context.style(Meaning::Bar));
    let mut line = Line::from(Span::styled(
        " podlab ",
        context.style(Meaning::Accent).add_modifier(Modifier::REVERSED),
    ));
    hits.add_text(area, Position::ORIGIN, line.width(), Target::Screen(0));

    if let Some(user) = context.cluster().and_then(access::acting_as) {
        let user = text::cut(user.trim_start_matches("system:serviceaccount:"), 24, "~");
        let badge = context.locale.with("users-badge", &[("user", user.into())]);
        line.push_span(Span::styled(
            format!(" {badge} "),
            context.style(Meaning::Warning).add_modifier(Modifier::REVERSED),
        ));
    }

    let health = health(context);
    let taken = line.width() + health.as_ref().map_or(0, |(text, _)| text::width(text));
    let depth = path.len().saturating_sub(1);
    let path =
        shortened(path, usize::from(area.width).saturating_sub(taken), context.theme.ellipsis());
    for (number, part) in path.iter().enumerate() {
        let last = number + 1 == path.len();
        line.push_span(Span::styled(
            context.theme.pick(" › ", " > "),
            context.style(Meaning::Muted),
        ));
        // The title comes first and stands for the view. Only the last part is never left out.
        let screen = if last { depth } else { number }.max(1);
        let at = Position::new(line.width() as u16, 0);
        hits.add_text(area, at, text::width(part), Target::Screen(screen));
        line.push_span(Span::styled(
            part.clone(),
            context.style(if last { Meaning::Text } else { Meaning::Muted }),
        ));
    }
    text::put(buffer, area, 0, &line);

    if let Some((text, meaning)) = health {
        let column = area.width.saturating_sub(text::width(&text) as u16);
        text::put_at(buffer, area, (column, 0), &text, context.style(meaning));
    }

    if area.height > 1 {
        views(context, view, Rect { y: area.y + 1, height: 1, ..area }, buffer, hits);
    }
}

/// The columns of a path, with a separator of three columns before each part.
fn path_width(path: &[String]) -> usize {
    path.iter().map(|part| text::width(part) + 3).sum()
}

/// Shortens the path: its last part is kept longest.
fn shortened(path: &[String], columns: usize, ellipsis: &str) -> Vec<String> {
    let mut path = path.to_vec();
    for number in (0..path.len().saturating_sub(1)).rev() {
        if path_width(&path) > columns {
            ellipsis.clone_into(&mut path[number]);
        }
    }
    path.dedup_by(|later, earlier| later == ellipsis && earlier == ellipsis);

    let before = path_width(&path[..path.len().saturating_sub(1)]);
    if let Some(last) = path.last_mut() {
        *last = text::cut(last, columns.saturating_sub(before + 3), ellipsis);
    }
    path
}

/// A warning about the control plane, shown at the right in every view.
fn health(context: &ScreenContext<'_>) -> Option<(String, Meaning)> {
    // In an exam, finding what is down is the task.
    let session = context.session().filter(|it| running(it) != Some(AssessmentKind::Exam))?;
    if session.lesson().is_at_base() {
        return None;
    }

    let cluster = session.cluster();
    let states = cluster.components();
    // In a hall some server is always down, and its view counts them.
    let down = states
        .iter()
        .filter(|component| !component.is_up)
        .filter(|component| {
            cluster.hall().is_none_or(|hall| hall.find_server(&component.node).is_none())
        })
        .count();
    let has_leader = cluster
        .control_plane_nodes()
        .iter()
        .any(|control_plane| control_plane.is_etcd_running() && control_plane.etcd.is_leader());

    let (id, meaning) = match (has_leader, down) {
        (false, _) if !cluster.has_control_plane() => ("health-no-cluster", Meaning::Warning),
        (false, _) => ("health-no-quorum", Meaning::Bad),
        (true, _) if let Some((component, seconds)) = waits::lease(context, &states) => {
            let values = [
                ("component", component.as_str().trim_start_matches("kube-").into()),
                ("seconds", seconds.into()),
            ];
            let text = context.locale.with("health-lease", &values);
            return Some((
                format!(" {} {text} ", context.theme.symbol(Meaning::Busy)),
                Meaning::Busy,
            ));
        }
        (true, 0) => return None,
        (true, _) => ("health-down", Meaning::Warning),
    };
    let text = context.locale.with(id, &[("count", down.into())]);
    Some((format!(" {} {text} ", context.theme.symbol(meaning)), meaning))
}

fn views(
    context: &ScreenContext<'_>,
    view: Option<View>,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let here = tab_of(view);
    let mut line = Line::default();
    for (tab, caption) in captions(context, view, area.width) {
        let style = if Some(tab) == here {
            context.style(Meaning::Selected)
        } else {
            context.style(Meaning::Muted)
        };
        let at = Position::new(line.width() as u16, 0);
        hits.add_text(area, at, text::width(&caption), Target::View(tab));
        line.push_span(Span::styled(caption, style));
    }
    text::put(buffer, area, 0, &line);
}

/// The tab of a view; all tables have the same tab.
fn tab_of(view: Option<View>) -> Option<View> {
    View::TABS.into_iter().find(|tab| match (tab, view) {
        (View::Table(_), Some(View::Table(_))) => true,
        (tab, view) => view == Some(*tab),
    })
}

fn tab_name(context: &ScreenContext<'_>, tab: View, view: Option<View>) -> String {
    match (tab, view) {
        (View::Table(_), Some(View::Table(kind))) | (View::Table(kind), _) => {
            kind.plural().to_owned()
        }
        (View::Topology, _) if context.hall().is_some() => context.text("view-hall"),
        _ => context.text(tab.caption()),
    }
}

/// A tab that is shown.
struct Tab {
    /// The key that opens it.
    number: usize,
    view: View,
    name: String,
}

/// The captions of the tabs, each name cut to `columns` and followed by `padding`.
fn cut_captions(shown: &[Tab], columns: usize, padding: &str) -> Vec<(View, String)> {
    shown
        .iter()
        .map(|tab| {
            (tab.view, format!(" {} {}{padding}", tab.number, text::cut(&tab.name, columns, "")))
        })
        .collect()
}

/// The tabs with their captions, shortened so that all of them fit.
fn captions(context: &ScreenContext<'_>, view: Option<View>, width: u16) -> Vec<(View, String)> {
    // The open view always has its tab, even if the lesson does not offer it.
    let shown: Vec<Tab> = (1..)
        .zip(View::TABS)
        .filter(|&(number, tab)| {
            tab_of(view) == Some(tab) || tabs::is_offered(context, tab, number)
        })
        .map(|(number, tab)| Tab { number, view: tab, name: tab_name(context, tab, view) })
        .collect();

    // Drop the padding first, then shorten the longest names.
    let unpadded = (1..=TAB_NAME_MAX).rev().map(|columns| (columns, ""));
    for (columns, padding) in [(TAB_NAME_MAX, " ")].into_iter().chain(unpadded) {
        let captions = cut_captions(&shown, columns, padding);
        let used: usize = captions.iter().map(|(_, caption)| text::width(caption)).sum();
        if used <= usize::from(width) {
            return captions;
        }
    }
    cut_captions(&shown, 0, "")
}

/// The tab at a column of the second line.
#[must_use]
pub fn view_at(
    context: &ScreenContext<'_>,
    view: Option<View>,
    width: u16,
    column: u16,
) -> Option<View> {
    let mut x = 0;
    captions(context, view, width).into_iter().find_map(|(tab, caption)| {
        x += text::width(&caption) as u16;
        (column < x).then_some(tab)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_path_keeps_where_one_is() {
        let path = ["The Pod that would not come back", "Lesson", "Logs of web"].map(str::to_owned);
        assert_eq!(shortened(&path, 60, "…"), path);
        assert_eq!(
            shortened(&path, 54, "…").join(" › "),
            "The Pod that would not come back › … › Logs of web"
        );
        assert_eq!(shortened(&path, 30, "…").join(" › "), "… › Logs of web");
        assert_eq!(shortened(&path, 14, "…").join(" › "), "… › Logs o…");
    }
}
