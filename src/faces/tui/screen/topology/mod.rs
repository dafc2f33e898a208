//! The topology: the picture of the cluster, with the selection that keys and clicks move in it.

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Position, Rect, Size};
use ratatui::widgets::{Clear, Widget};

use podlab_app::command::{Command, entries};
use podlab_app::dashboard;
use podlab_app::guidance::availability;
use podlab_app::guidance::selection::{
    can_act, chosen, current, has_actions, has_guide, most_urgent,
};

use podlab_app::picture::spot::Spot;
use podlab_app::screen::cluster::Topology;
use podlab_app::screen_name::{Focus, ScreenName};
use podlab_app::symbols::Meaning;
use podlab_app::tab::Tab;
use podlab_app::target::Target;
use podlab_app::topology_item::TopologyItem;
use podlab_session::session::Branch;

use super::Draw;
use super::selection::Actions;
use crate::hit::HitAreas;
use crate::matrix::{Place, palette};
use crate::memory::Moment;
use crate::screen_context::ScreenContext;
use crate::widget::pane;
use crate::widget::{scroll, text};
use scene::Scene;

mod navigation;
pub mod recent_events;
pub(crate) mod scene;
pub mod selection;

/// What the actions of an object usually need.
const ACTION_ROWS: u16 = 2;

/// The last column is for the scroll bar. In an overview, the first is for the pointer.
fn picture_area(context: &ScreenContext<'_>, area: Rect) -> Rect {
    if context.is_sandbox() {
        area.inner(Margin::new(1, 0))
    } else {
        Rect { width: area.width.saturating_sub(1), ..pane::below_margin(area) }
    }
}

/// A lesson's picture keeps its size under the actions, so that its cards stay. An overview has gaps
/// to give instead, and then hides nothing.
fn drawing_size(context: &ScreenContext<'_>, inside: Rect) -> Size {
    let shows_actions = has_direct_keys(context) && context.active.is_some_and(has_guide);
    let rows = if shows_actions && context.is_sandbox() { ACTION_ROWS } else { 0 };
    Size::new(inside.width, inside.height.saturating_sub(rows))
}

/// Whether keys would act on the selection.
pub(super) fn has_keys(context: &ScreenContext<'_>) -> bool {
    context.front == ScreenName::Sheet || has_direct_keys(context)
}

/// On the key sheet, `+` and `-` have another meaning.
fn has_direct_keys(context: &ScreenContext<'_>) -> bool {
    context.sight.focus == Focus::Cluster && context.front.has_selection()
}

fn moment(context: &ScreenContext<'_>, size: Size, chosen: Option<TopologyItem>) -> Option<Moment> {
    let session = context.session()?;
    let inputs = session.journal().entries().len();
    Some(Moment { branch: Branch::of(session), at: session.now(), inputs, size, chosen })
}

/// The object that an arrow leads to, with the picture drawn at `area`.
pub(super) fn moved(
    command: &Command,
    context: &ScreenContext<'_>,
    area: Rect,
) -> Option<Vec<Command>> {
    let size = drawing_size(context, picture_area(context, area));
    let moment = moment(context, size, chosen(context))?;
    let stops = match context.memory.stops.take() {
        Some((drawn_at, stops)) if drawn_at == moment => stops,
        _ => {
            let scene =
                Scene::new(context, size, moment.chosen.as_ref(), &context.memory.steadiness)?;
            navigation::stops(scene.drawing.places())
        }
    };

    let mut column = context.memory.column.get();
    let next = navigation::moved(&stops, current(context).as_ref(), command, &mut column);
    context.memory.column.set(column);
    // The first arrow always selects something, also at the edge.
    let next = next.or_else(|| current(context).filter(|_| moment.chosen.is_none()));
    Some(Vec::from_iter(next.map(Command::SelectItem)))
}

/// `tells_selection` says that no other pane does.
pub(super) fn paint(
    context: &ScreenContext<'_>,
    area: Rect,
    tells_selection: bool,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let (inside, chosen) = (picture_area(context, area), chosen(context));
    let size = drawing_size(context, inside);
    let Some(mut scene) = Scene::new(context, size, chosen.as_ref(), &context.memory.steadiness)
    else {
        return;
    };
    let stops = navigation::stops(scene.drawing.places());
    context
        .memory
        .stops
        .replace(moment(context, size, chosen.clone()).map(|moment| (moment, stops)));

    let is_chosen = chosen.is_some();
    let is_guided = context.active.is_some_and(has_guide);
    // With a guide, the keys that break have no object until the user selects one, so none is marked.
    let selected =
        if context.front == ScreenName::Sheet || !is_guided { current(context) } else { chosen };

    let actions = tells_selection.then(|| actions(context, inside.width)).flatten();
    let actions = actions.filter(|actions| 2 * actions.height() < inside.height);
    // The selection is summed up in the place of the headline.
    let has_summary = selected.is_some() && !context.is_sandbox() && inside.height > 0;
    let action_rows = actions.as_ref().map_or(0, Actions::height);
    let free = inside.height - action_rows - u16::from(has_summary);
    scene.drawing.give_up(scene.drawing.rows().1.saturating_sub(free));

    // A change is brought into view, unless the learner is looking at something else.
    let changed = context.active.and_then(|active| active.view().pod_changes.latest());
    let changed = changed.map(|pod| TopologyItem::of_pod(pod)).filter(|_| is_guided && !is_chosen);
    let top = scene.drawing.top_for(
        changed
            .or_else(|| selected.clone())
            .or_else(|| most_urgent(&scene.picture, &scene.named))
            .as_ref(),
    );

    let selected = selected.as_ref();
    let places = scene.drawing.paint(context.theme, selected, top, inside, buffer);
    if let Some(place) = places.iter().find(|place| selected.is_some() && place.item() == selected)
    {
        point_at(context, place.area, area, buffer);
    }
    for Place { area, spot } in places {
        let target = match spot {
            Spot::Item(item) => Target::Item { is_selected: selected == Some(&item), item },
            Spot::Client => Target::Tab(Tab::Requests),
        };
        hits.add(area, target);
    }
    let (rows, seen) = scene.drawing.rows();
    scroll::bar(buffer, Rect { height: seen, ..inside }, context.theme, top.into(), rows.into());

    if let Some(actions) = actions {
        actions.paint(
            context,
            Rect { y: inside.y + free, height: action_rows, ..inside },
            buffer,
            hits,
        );
    }

    if has_summary {
        let row = Rect { y: inside.bottom() - 1, height: 1, ..inside };
        Clear.render(row, buffer);
        let used = selection::paint(context, selected, row, buffer);
        if is_chosen {
            let rest = Rect { x: row.x + used, width: row.width - used, ..row };
            draw_buttons(context, rest, buffer, hits);
        }
    }
}

/// What the keys do to the selection.
fn actions(context: &ScreenContext<'_>, columns: u16) -> Option<Actions> {
    let is_offered =
        has_direct_keys(context) && context.active.is_some_and(can_act) && has_actions(context);
    let scene = is_offered.then(|| dashboard::scene::Scene::of(context))??;
    Some(Actions::of(&scene, columns))
}

/// Colour alone does not show the selection, so it also gets a pointer.
fn point_at(context: &ScreenContext<'_>, chosen: Rect, pane: Rect, buffer: &mut Buffer) {
    if chosen.x <= pane.x || buffer[(chosen.x - 1, chosen.y)].symbol() != " " {
        return;
    }

    let (theme, margin) = (context.theme, &mut buffer[(chosen.x - 1, chosen.y)]);
    if theme.has_tints() {
        margin.set_style(palette::selection(theme));
    }
    margin.set_symbol(theme.pointer(true)).set_style(theme.style(Meaning::Key));
}

/// At the right end of `edge`.
fn draw_buttons(context: &ScreenContext<'_>, edge: Rect, buffer: &mut Buffer, hits: &mut HitAreas) {
    let mut column = edge.width;
    for command in [Command::Fault, Command::Describe, Command::Why] {
        let entry = entries::of(&command).filter(|_| availability::is_available(context, &command));
        let Some(entry) = entry else { continue };
        let line = context.line(format!(" [{}]", context.text(entry.label)), Meaning::Key);
        let Some(start) = column.checked_sub(line.width() as u16) else { return };

        column = start;
        text::put(
            buffer,
            Rect { x: edge.x + column, width: edge.width - column, ..edge },
            0,
            &line,
        );
        hits.add_text(edge, Position::new(column, 0), line.width(), Target::Button(command));
    }
}

impl Draw for Topology {
    fn translate(&self, command: &Command, context: &ScreenContext<'_>) -> Option<Vec<Command>> {
        command.is_move().then(|| moved(command, context, context.body))?
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        paint(context, area, true, buffer, hits);
    }
}
