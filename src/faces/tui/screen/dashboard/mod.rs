//! The [dashboard](podlab_app::dashboard) in a terminal: the cluster, the selection and the result.
//!
//! | module | its job |
//! |---|---|
//! | `navigation` | moves the selection with the arrows |
//! | `selection` `result` [`echo`] | the three panes below and beside the cluster |
//! | `history` | the rows of the history, beside the chart or in the Timeline tab |
//! | `inspector` | what enter opens |
//! | `narration` | the band with the current step of a scenario |
//! | `timeline` `results` `prevent` `source` `views` | the other tabs |

pub(crate) mod echo;
mod history;
mod inspector;
mod narration;
mod navigation;
mod prevent;
mod result;
mod results;
mod selection;
mod source;
mod timeline;
mod views;

use std::cell::Cell;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::action::Action;
use podlab_app::dashboard::Command;
use podlab_app::dashboard::narration::Narration;
use podlab_app::dashboard::scene::{Scene, node_key};
use podlab_app::lab::history_pane;
use podlab_app::lab::saving::Saved;
use podlab_app::lab::state::LabCommand;
use podlab_app::lab::time_chart::TimeChart;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_app::text::width;
use podlab_app::topology_item::TopologyItem;
use podlab_app::why::Situation;
use podlab_explain::diagnosis::Subject;
use podlab_model::{Kind, ObjectKey};

use super::ui_command::UiCommand;
use super::{Screen, object_actions};
use crate::hit::HitAreas;
use crate::matrix::overview::Overview;
use crate::screen_context::ScreenContext;
use crate::theme::Surface;
use crate::widget::text;
pub(crate) use inspector::Inspector;
use narration::Band;
pub(crate) use prevent::PreventScreen;
pub(crate) use results::ResultsScreen;
pub(crate) use source::SourceScreen;
pub(crate) use timeline::TimelineScreen;
pub(crate) use views::ViewsScreen;

/// From this size on, the selection has a panel beside the cluster.
const PANEL_COLUMNS_MIN: u16 = 120;
const PANEL_ROWS_MIN: u16 = 24;
const PANEL_WIDTH: u16 = 31;
const WIDE_PANEL_WIDTH: u16 = 44;
const STRIP_ROWS: u16 = 2;
const RESULT_ROWS_MIN: u16 = 7;
const RESULT_ROWS_MAX: u16 = 16;
/// That of a terminal of 30 rows. Below it, a step that waits has no room for the chart and the actions.
const TALL_ROWS_MIN: u16 = 26;
const CLUSTER_ROWS_MIN: u16 = 7;

#[derive(Default)]
pub(crate) struct DashboardScreen {
    /// The column in which up and down look for the next object.
    column: Option<u16>,
    /// How far the rows of the workloads are scrolled.
    top: Cell<u16>,
}

/// The panes depend only on the size of the terminal, and on the narration of a scenario.
struct Panes {
    cluster: Rect,
    selection: Rect,
    has_panel: bool,
    band: Option<(Band, Rect)>,
    result: Rect,
    has_chart: bool,
}

impl Panes {
    fn of(context: &ScreenContext<'_>, scene: &Scene<'_>, area: Rect) -> Self {
        let is_tall = area.height >= TALL_ROWS_MIN;
        let band = Narration::of(scene)
            .map(|narration| Band::new(context, narration, area.width, is_tall));
        let band_rows = band.as_ref().map_or(0, Band::height).min(area.height * 2 / 5);
        let has_chart = is_tall || !band.as_ref().is_some_and(Band::is_waiting);

        let mut rows =
            (area.height * 3 / 8).clamp(RESULT_ROWS_MIN, RESULT_ROWS_MAX).min(area.height / 2);
        if !has_chart {
            // The cluster keeps the height that it has while a step runs, unless the texts need more.
            let usual = (rows + STRIP_ROWS + 1).saturating_sub(band_rows);
            let room = (area.height - band_rows).saturating_sub(CLUSTER_ROWS_MIN);
            rows = result::height_without_chart(context, scene, area.width).max(usual).min(room);
        }
        let upper = Rect { height: area.height - rows - band_rows, ..area };
        let band = band.map(|band| (band, Rect { y: upper.bottom(), height: band_rows, ..area }));
        let result = Rect { y: upper.bottom() + band_rows, height: rows, ..area };

        let has_panel = area.width >= PANEL_COLUMNS_MIN && area.height >= PANEL_ROWS_MIN;
        if has_panel {
            let width = if area.width >= 160 { WIDE_PANEL_WIDTH } else { PANEL_WIDTH };
            let cluster = Rect { width: area.width - width, ..upper };
            let selection = Rect { x: cluster.right(), width, ..upper };
            return Self { cluster, selection, has_panel, band, result, has_chart };
        }

        let strip_rows = if has_chart { STRIP_ROWS } else { 0 };
        let cluster = Rect { height: upper.height.saturating_sub(strip_rows), ..upper };
        let selection =
            Rect { y: cluster.bottom(), height: upper.height - cluster.height, ..upper };
        Self { cluster, selection, has_panel, band, result, has_chart }
    }
}

pub(crate) fn item_of(key: &ObjectKey) -> TopologyItem {
    match key.kind {
        Kind::Node => TopologyItem::Node(key.name.clone()),
        _ => TopologyItem::Pod(key.clone()),
    }
}

/// Until the user selects something, *why* is about whatever is wrong.
fn unselected_problem(context: &ScreenContext<'_>) -> Option<Subject> {
    if context.active?.view().dashboard.selection.is_some() {
        return None;
    }
    Situation::of(context)?.subject(&[])
}

fn key_of(item: &TopologyItem) -> Option<ObjectKey> {
    match item {
        TopologyItem::Component { node, .. } => Some(node_key(node)),
        _ => item.key(),
    }
}

fn select(item: &TopologyItem) -> Vec<UiCommand> {
    Vec::from_iter(key_of(item).map(|key| UiCommand::Dashboard(Command::Select(key))))
}

impl DashboardScreen {
    /// `None` for an action that does not move the selection.
    fn move_selection(
        &mut self,
        action: &Action,
        context: &ScreenContext<'_>,
    ) -> Option<Vec<UiCommand>> {
        navigation::is_move(action).then_some(())?;
        let scene = Scene::of(context)?;
        let overview =
            Overview::draw(&scene, Panes::of(context, &scene, context.body).cluster.as_size());
        let selected = scene.selected.as_ref().map(item_of);
        let next =
            navigation::moved(overview.places(), selected.as_ref(), action, &mut self.column);
        Some(next.map_or_else(|| vec![UiCommand::Handled], |item| select(&item)))
    }
}

impl Screen for DashboardScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Dashboard
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("view-topology")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        if let Some(commands) = self.move_selection(action, context) {
            return commands;
        }
        let command = match action {
            Action::SelectItem(item) => {
                self.column = None;
                return select(item);
            }
            Action::Menu => UiCommand::Dashboard(Command::Inspect),
            Action::RunAgain => UiCommand::Lab(LabCommand::RunAgain),
            Action::SaveReport => UiCommand::Lab(LabCommand::Save(Saved::Report)),
            Action::EditExperiment => UiCommand::Lab(LabCommand::Edit),
            Action::OpenLesson => {
                let lesson =
                    context.active.and_then(|active| history_pane::lesson(context, active));
                return Vec::from_iter(lesson.map(|name| UiCommand::Visit(name.to_owned())));
            }
            Action::Why if let Some(subject) = unselected_problem(context) => {
                UiCommand::Why(subject)
            }
            // Users of vim press ctrl-d to scroll. Deleting has a number.
            Action::Delete => return Vec::new(),
            Action::Focus(_) | Action::Enter | Action::Dashboard(_) | Action::Paste(_) => {
                return Vec::new();
            }
            _ => {
                let selected = Scene::of(context).and_then(|scene| scene.selected);
                return selected
                    .map_or_else(Vec::new, |key| object_actions::commands(action, &key, context));
            }
        };
        vec![command]
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let Some(scene) = Scene::of(context) else { return };
        let panes = Panes::of(context, &scene, area);
        let selected = scene.selected.as_ref().map(item_of);
        paint_cluster(context, &scene, selected, &self.top, panes.cluster, buffer, hits);

        let paint_selection =
            if panes.has_panel { selection::paint_panel } else { selection::paint_strip };
        if !panes.selection.is_empty() {
            paint_selection(context, &scene, panes.selection, buffer, hits);
        }
        if let Some((band, place)) = &panes.band {
            band.paint(context, &scene, *place, buffer, hits);
        }
        result::paint(context, &scene, panes.result, panes.has_chart, buffer, hits);
    }
}

/// `top` is how far the workloads are scrolled. It follows the selection.
fn paint_cluster(
    context: &ScreenContext<'_>,
    scene: &Scene<'_>,
    selected: Option<TopologyItem>,
    top: &Cell<u16>,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let overview = Overview::draw(scene, area.as_size());
    top.set(overview.top_for(selected.as_ref(), top.get()));
    for place in overview.paint(context.theme, selected.as_ref(), top.get(), area, buffer) {
        // A click only ever selects, so that clicking a selected object twice does no harm.
        if let Some(item) = place.item() {
            hits.add(place.area, Target::Button(Action::SelectItem(item.clone())));
        }
    }
    hits.seen.selected = selected;
}

/// The ground of a pane beside the cluster. Without tints, its first column is a line.
fn paint_side(context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) {
    buffer.set_style(area, context.theme.surface(Surface::Story));
    if !context.theme.has_tints() {
        let (edge, style) = (context.theme.pick("│", "|"), context.style(Meaning::Frame));
        (0..area.height).for_each(|row| text::put_at(buffer, area, (0, row), edge, style));
    }
}

/// Chart and table lines, each in parts of one colour.
fn line_of(
    context: &ScreenContext<'_>,
    parts: Vec<podlab_app::lab::report::Sentence>,
) -> Line<'static> {
    context.spans(parts.into_iter().map(|part| (part.text, part.meaning)).collect())
}

/// The heading of a chart, which explains its signs.
fn chart_rule(context: &ScreenContext<'_>, chart: &TimeChart, columns: u16) -> Line<'static> {
    let signs = chart.unlabelled_signs(&chart.rows, context.locale, context.symbols);
    // The signs of trouble come last, and need explaining most.
    let signs = Vec::from_iter(signs.into_iter().rev().map(|sign| (sign.text, sign.meaning)));
    rule(context, &context.text("dashboard-chart"), signs, columns.into())
}

/// `─ left ──── right ─`, which heads a pane. The last parts on the right give way if it is too narrow.
fn rule(
    context: &ScreenContext<'_>,
    left: &str,
    mut right: Vec<(String, Meaning)>,
    columns: usize,
) -> Line<'static> {
    let dash = context.theme.pick("─", "-");
    let used = |right: &[(String, Meaning)]| {
        width(left) + 3 + right.iter().map(|(text, _)| width(text) + 3).sum::<usize>()
    };
    while !right.is_empty() && used(&right) >= columns {
        right.pop();
    }

    let frame = |text: String| (text, context.style(Meaning::Frame));
    let mut parts = vec![frame(format!("{dash} ")), (left.to_owned(), context.theme.strong())];
    parts.push(frame(format!(" {}", dash.repeat(columns.saturating_sub(used(&right))))));
    for (index, (text, meaning)) in right.into_iter().enumerate().rev() {
        let end = if index == 0 { dash } else { " " };
        parts.extend([(format!(" {text} "), context.style(meaning)), frame(end.to_owned())]);
    }
    text::spans(parts)
}
