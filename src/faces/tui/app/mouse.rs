//! Turns presses, drags and moves of the mouse into clicks, selections of text, and drags of the
//! time bar and of borders.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::style::Modifier;

use podlab_app::App;
use podlab_app::command::Command;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::target::{Gesture, Target};

use super::selection::Selection;
use super::{Tui, click};
use crate::event::MouseAction;
use crate::hit::{HitArea, HitAreas};
use crate::theme::{Surface, Theme};

/// Two clicks within this time are a double click.
const DOUBLE_CLICK_MICROS: u64 = 400_000;

#[derive(Default)]
pub(super) struct Mouse {
    /// `None` after a key, so that nothing is underlined while the user types.
    position: Option<Position>,
    held: Option<Held>,
    /// It counts until the mouse moves or a key is pressed.
    last_click: Option<LastClick>,
    /// It stays visible until the next click or key.
    selection: Option<Selection>,
    /// The text of a selection, until the caller takes it to the clipboard.
    pub(super) copied: Option<String>,
}

/// What the button went down on.
enum Held {
    /// A click or the beginning of a selection.
    Text(Selection),
    /// The time bar or a border.
    Handle(HitArea),
}

struct LastClick {
    position: Position,
    hit: HitArea,
    micros_ago: u64,
}

impl Mouse {
    /// Returns whether the next frame may differ. `seen` are the hit areas of the last one.
    pub(super) fn handle(
        &mut self,
        tui: &mut Tui,
        app: &mut App,
        action: MouseAction,
        position: Position,
        seen: &HitAreas,
    ) -> bool {
        let before = self.position.replace(position);
        self.last_click.take_if(|last| last.position != position);

        match action {
            MouseAction::Move => return hover(tui, app, seen, before, position),
            MouseAction::Press => self.press(tui, app, position),
            MouseAction::Drag => self.drag(tui, app, position),
            MouseAction::Release => self.release(tui, app, position),
            MouseAction::RightPress => {
                if let Some(hit) = hit_at(tui, app, position) {
                    tui.perform_all(app, click::open_menu(app, &hit));
                }
            }
            MouseAction::WheelUp => self.wheel(tui, app, position, Command::WheelUp),
            MouseAction::WheelDown => self.wheel(tui, app, position, Command::WheelDown),
        }
        true
    }

    /// For keys, pastes and a new size.
    pub(super) fn forget(&mut self) {
        *self = Self { copied: self.copied.take(), ..Self::default() };
    }

    pub(super) fn tick(&mut self, wall_micros: u64) {
        if let Some(last) = &mut self.last_click {
            last.micros_ago = last.micros_ago.saturating_add(wall_micros);
        }
    }

    fn press(&mut self, tui: &mut Tui, app: &mut App, position: Position) {
        self.selection = None;
        self.held = None;

        let (_, hits) = tui.redraw(app);
        match hits.at(position) {
            Some(hit) if matches!(hit.target, Target::Time | Target::Border(_)) => {
                app.notifier.dismiss();
                if hit.target == Target::Time {
                    tui.drag(app, hit, position);
                }
                self.held = Some(Held::Handle(hit.clone()));
            }
            Some(hit) if !hit.target.is_text() => self.click(tui, app, position),
            _ => {
                let pane = hits.pane_at(position).map_or(tui.area, |pane| pane.area);
                self.held = Some(Held::Text(Selection::new(pane, position)));
            }
        }
    }

    fn drag(&mut self, tui: &mut Tui, app: &mut App, position: Position) {
        match &mut self.held {
            Some(Held::Handle(hit)) => tui.drag(app, hit, position),
            Some(Held::Text(selection)) => {
                selection.extend_to(position);
                self.selection = selection.has_grown().then_some(*selection);
            }
            None => {}
        }
    }

    fn release(&mut self, tui: &mut Tui, app: &mut App, position: Position) {
        let Some(Held::Text(selection)) = self.held.take() else { return };
        if !selection.has_grown() {
            return self.click(tui, app, position);
        }

        let (buffer, _) = tui.redraw(app);
        let text = selection.text(&buffer);
        if !text.trim().is_empty() {
            self.copied = Some(text);
            app.notifier.show(app.clipboard.after_drag(&app.locale), Meaning::Accent);
        }
    }

    fn click(&mut self, tui: &mut Tui, app: &mut App, position: Position) {
        let hit = hit_at(tui, app, position);
        app.notifier.dismiss();

        // The first click may have moved things: a list centres its cursor, and the shell takes
        // rows from the story. The second one still means the same thing.
        if let Some(last) = self.last_click.take() {
            let is_double = app.is_running() && last.micros_ago < DOUBLE_CLICK_MICROS;
            if let Some(commands) = click::repeated(app, &last.hit, is_double) {
                return tui.perform_all(app, commands);
            }
        }

        if let Some(hit) = hit {
            tui.perform_all(app, click::commands(app, &hit));
            self.last_click = Some(LastClick { position, hit, micros_ago: 0 });
        }
    }

    fn wheel(&mut self, tui: &mut Tui, app: &mut App, position: Position, direction: Command) {
        self.selection = None;
        self.last_click = None;

        let (_, hits) = tui.redraw(app);
        tui.wheel(app, hits.pane_at(position), direction);
    }

    /// Marks the selected text, or else what a click would hit.
    pub(super) fn draw(&self, hits: &HitAreas, theme: Theme, buffer: &mut Buffer) {
        if let Some(selection) = &self.selection {
            return selection.draw(buffer);
        }

        let parts = self.position.map(|position| hits.parts_at(position)).unwrap_or_default();
        for hit in parts {
            match hit.target {
                Target::Row { .. } | Target::Choice(_) => shade(hit.area, theme, buffer),
                // Of a node, only the name.
                Target::Item { .. } => underline(Rect { height: 1, ..hit.area }, buffer),
                Target::Border(_) => buffer.set_style(hit.area, theme.style(Meaning::Key)),
                Target::Cluster(_) => {}
                _ if hit.target.gesture() == Gesture::Click => underline(hit.area, buffer),
                _ => {}
            }
        }
    }
}

fn hit_at(tui: &Tui, app: &App, position: Position) -> Option<HitArea> {
    let (_, hits) = tui.redraw(app);
    hits.at(position).cloned()
}

/// Returns whether the mouse has come to something else.
fn hover(
    tui: &mut Tui,
    app: &mut App,
    seen: &HitAreas,
    before: Option<Position>,
    position: Position,
) -> bool {
    let hit = seen.at(position);
    if before.and_then(|before| seen.at(before)) == hit {
        return false;
    }

    // A click on a lesson opens it, so pointing at it has to show what it is about.
    if let Some(HitArea { target: Target::Choice(index), screen: Some(0), .. }) = hit
        && app.workspace.front() == ScreenName::Home
    {
        tui.perform(app, Command::Select(*index));
    }
    true
}

fn shade(area: Rect, theme: Theme, buffer: &mut Buffer) {
    let Some(background) = theme.surface(Surface::Sheet).bg else { return underline(area, buffer) };
    let selected = theme.style(Meaning::Selected).bg;
    for position in area.positions() {
        if let Some(cell) = buffer.cell_mut(position).filter(|cell| Some(cell.bg) != selected) {
            cell.bg = background;
        }
    }
}

/// Without the blanks at both ends.
fn underline(area: Rect, buffer: &mut Buffer) {
    let is_ink = |at: &Position| buffer.cell(*at).is_some_and(|cell| cell.symbol() != " ");
    let mut inked = area.positions().filter(is_ink);
    let Some(first) = inked.next() else { return };
    let last = inked.last().unwrap_or(first);

    let inked = Rect { x: first.x, width: (last.x + 1).saturating_sub(first.x), ..area };
    buffer.set_style(inked, Modifier::UNDERLINED);
}
