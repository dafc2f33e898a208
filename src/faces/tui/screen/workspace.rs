//! Draws the [panes](Panes) of the lab, of a scenario and of a lesson.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_app::command::Command;
use podlab_app::dashboard::scene::Scene;
use podlab_app::guidance::selection::has_guide;
use podlab_app::screen::cluster::LessonScreen;
use podlab_app::screen::hall::HallScreen;
use podlab_app::screen_name::Focus;
use podlab_app::target::{Border, Target};

use super::page::PageView;
use super::panes::{self, Panes, SelectionPane};
use super::{Draw, hall, narration, selection, status, topology};
use crate::hit::{HitAreas, Zone};
use crate::screen_context::ScreenContext;
use crate::widget::pane;

/// What a command means for the guide, if that depends on how much of it is in sight.
pub(crate) fn for_guide(command: &Command, context: &ScreenContext<'_>) -> Option<Vec<Command>> {
    let area = panes::halves(context, context.body).story;
    if context.is_sandbox() {
        return narration::scroll(command, context, area).then(Vec::new);
    }
    if let Some(page) = PageView::new(context, area) {
        return page.handle(command).map(|command| vec![command]);
    }

    let mut story = context.memory.story.get();
    let has_scrolled = story.scroll(command, context, area);
    context.memory.story.set(story);
    has_scrolled.then(Vec::new)
}

/// A lesson in a hall shows `floor` in the place of the cluster.
fn translate(
    floor: Option<&HallScreen>,
    command: &Command,
    context: &ScreenContext<'_>,
) -> Option<Vec<Command>> {
    let has_pages = context.session()?.scenario().pages().is_some();
    let is_paging = matches!(command, Command::PageUp | Command::PageDown);
    let cluster = Panes::of(context, context.body).cluster;
    // After `?`, the arrows choose among the commands of a page.
    let is_for_guide = context.sight.focus == Focus::Shell
        && context.active.is_some_and(has_guide)
        && (has_pages || is_paging || cluster.is_empty());

    match command {
        Command::Hint if has_pages => for_guide(command, context),
        Command::Enter if is_for_guide && has_pages => for_guide(command, context),
        _ if !command.is_move() => None,
        _ if is_for_guide => for_guide(command, context),
        _ if floor.is_some() => None,
        _ => topology::moved(command, context, cluster),
    }
}

/// `area` is the part of the body that no other view covers.
fn paint(
    floor: Option<&HallScreen>,
    context: &ScreenContext<'_>,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let Panes { guide, cluster, selection, status } = Panes::of(context, context.body);
    if !guide.is_empty() {
        paint_guide(context, guide, buffer, hits);
    }
    if !guide.is_empty() && !cluster.is_empty() {
        hits.add(Rect { x: guide.right() - 1, width: 1, ..guide }, Target::Border(Border::Story));
    }
    if !cluster.intersects(area) {
        return;
    }

    hits.begin_zone(Zone::Cluster);
    hits.add(cluster, Target::Pane);
    match floor {
        Some(floor) => {
            let focus = pane::Focus::here_if(topology::has_keys(context));
            hall::paint_in(floor, context, cluster, focus, buffer, hits);
        }
        None => topology::paint(
            context,
            cluster,
            matches!(selection, SelectionPane::InCluster),
            buffer,
            hits,
        ),
    }

    let Some(scene) = (!status.is_empty()).then(|| Scene::of(context)).flatten() else { return };
    match selection {
        SelectionPane::Panel(area) => selection::paint_panel(context, &scene, area, buffer, hits),
        SelectionPane::Strip(area) => selection::paint_strip(context, &scene, area, buffer, hits),
        SelectionPane::InCluster => {}
    }
    status::paint(context, &scene, status, buffer, hits);
}

fn paint_guide(context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer, hits: &mut HitAreas) {
    hits.begin_zone(Zone::Story);
    hits.add(area, Target::Pane);
    if context.is_sandbox() {
        narration::paint(context, area, buffer, hits);
    } else if let Some(page) = PageView::new(context, area) {
        page.paint(area, buffer, hits);
    } else {
        context.memory.story.get().paint(context, area, buffer, hits);
    }
}

impl Draw for LessonScreen {
    fn translate(&self, command: &Command, context: &ScreenContext<'_>) -> Option<Vec<Command>> {
        translate(self.floor(context), command, context)
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        paint(self.floor(context), context, area, buffer, hits);
    }
}
