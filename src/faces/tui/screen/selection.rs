//! The selected object and its actions: two rows below the cluster, a panel beside it, or with a
//! guide the last rows of the cluster view.

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Position, Rect};
use ratatui::widgets::{Clear, Widget};

use podlab_app::command::Command;
use podlab_app::dashboard::file_fix;
use podlab_app::dashboard::scene::Scene;
use podlab_app::dashboard::{actions, fixes, panel, repair};
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_app::text::{cut, fit, squeeze, width};

use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::theme::Surface;
use crate::widget::rule::{paint_side, rule};
use crate::widget::text;

const GAP: usize = 2;
const NAME_COLUMNS_MIN: usize = 18;
/// The panel has room for this many facts, so that its actions never move.
const FACT_ROWS: u16 = 4;
const ACTION_ROWS: u16 = 5;
const KEY_COLUMNS: usize = 4;

/// A key with what it does. It can be clicked.
struct Button {
    key: String,
    label: String,
    meaning: Meaning,
    action: Command,
}

impl Button {
    fn new(key: &str, label: String, meaning: Meaning, command: Command) -> Self {
        Self { key: key.to_owned(), label, meaning, action: command }
    }

    fn width(&self) -> usize {
        width(&self.key) + 1 + width(&self.label)
    }

    /// Paints it at the beginning of `row`, with its label from the column `indent` on.
    fn paint(
        &self,
        context: &ScreenContext<'_>,
        indent: usize,
        row: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let is_dimmed = self.meaning == Meaning::Gone;
        let key = fit(&self.key, indent.max(width(&self.key) + 1), "");
        // Without colour, parentheses show that it is not available.
        let label = if is_dimmed && !context.theme.has_tints() {
            format!("({})", self.label)
        } else {
            self.label.clone()
        };
        let label = cut(
            &label,
            usize::from(row.width).saturating_sub(width(&key)),
            context.theme.ellipsis(),
        );
        let line = context.spans(vec![
            (key, if is_dimmed { Meaning::Gone } else { Meaning::Key }),
            (label, self.meaning),
        ]);
        text::put(buffer, row, 0, &line);
        hits.add_text(row, Position::ORIGIN, line.width(), Target::Key(self.action.clone()));

        if let (Command::Scale { .. }, Some(column)) = (&self.action, self.key.find('-')) {
            let down = Command::Scale { is_up: false };
            hits.add_text(row, Position::new(column as u16, 0), 1, Target::Key(down));
        }
    }
}

fn actions(scene: &Scene<'_>) -> Vec<Button> {
    let numbered = actions::numbered(scene);
    let numbered = numbered.iter().map(|action| {
        let meaning = if action.is_available { Meaning::Text } else { Meaning::Gone };
        Button::new(
            &action.number.to_string(),
            action.label.clone(),
            meaning,
            Command::Numbered(action.number),
        )
    });
    let scale = actions::scale_label(scene).map(|(keys, label)| {
        Button::new(keys, label, Meaning::Text, Command::Scale { is_up: true })
    });
    numbered.chain(scale).collect()
}

/// The ways back from a failure, the most important first.
fn remedies(scene: &Scene<'_>) -> Vec<Button> {
    let context = &scene.context;
    let repair = repair::of(scene)
        .map(|repair| Button::new("0", repair.label, Meaning::Good, Command::Repair));
    let fix = fixes::Offer::of(scene).map(|offer| {
        let meaning =
            if matches!(offer, fixes::Offer::Testing) { Meaning::Muted } else { Meaning::Good };
        Button::new("9", offer.label(scene), meaning, Command::Fix)
    });
    let undo = scene.steps().next().map(|_| Button {
        key: "ctrl-z".to_owned(),
        label: context.text("key-undo"),
        meaning: Meaning::Muted,
        action: Command::Undo(None),
    });
    let of_file = file_fix::offered(scene)
        .map(|fix| Button::new("7", file_fix::label(scene, &fix), Meaning::Good, Command::FixFile));
    let is_at_start = scene.active.session.scenario().own_manifests().is_some() && undo.is_none();
    let survive = is_at_start
        .then(|| Button::new("6", context.text("key-survive"), Meaning::Text, Command::Survive));
    [repair, fix, of_file, survive, undo].into_iter().flatten().collect()
}

fn name(scene: &Scene<'_>) -> String {
    scene.selected.as_ref().map(panel::name).unwrap_or_default()
}

pub(super) fn paint_strip(
    context: &ScreenContext<'_>,
    scene: &Scene<'_>,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    buffer.set_style(area, context.theme.surface(Surface::Sheet));
    let inside = area.inner(Margin::new(1, 0));
    let mut rows = inside.rows();
    let (Some(first), Some(second)) = (rows.next(), rows.next()) else { return };

    // Undo gives way first, then the middle of the name, and then the end of the last label.
    let columns = usize::from(inside.width);
    let mut remedies = remedies(scene);
    let total =
        |buttons: &[Button]| buttons.iter().map(|button| button.width() + GAP).sum::<usize>();
    let name = name(scene);
    if width(&name) + total(&remedies) > columns {
        remedies.retain(|button| button.action != Command::Undo(None));
    }
    let excess = (width(&name).min(NAME_COLUMNS_MIN) + total(&remedies)).saturating_sub(columns);
    if let Some(last) = remedies.last_mut() {
        last.label =
            cut(&last.label, width(&last.label).saturating_sub(excess), context.theme.ellipsis());
    }
    // The repair stands last, so that it stays in place when the others come and go.
    remedies.reverse();
    let room = columns.saturating_sub(total(&remedies));
    text::put_at(
        buffer,
        first,
        (0, 0),
        &squeeze(&name, room, context.theme.ellipsis()),
        context.theme.strong(),
    );
    hits.add_text(
        first,
        Position::ORIGIN,
        width(&name).min(room),
        Target::Key(Command::OpenInspector),
    );

    paint_row(context, &remedies, room + GAP, first, buffer, hits);
    paint_row(context, &actions(scene), 0, second, buffer, hits);
}

/// The actions and the remedies, in as many rows as a pane of this width needs for them.
pub(super) struct Actions {
    rows: Vec<Vec<Button>>,
}

impl Actions {
    pub(super) fn of(scene: &Scene<'_>, columns: u16) -> Self {
        let mut buttons = actions(scene);
        buttons.extend(
            remedies(scene).into_iter().filter(|button| button.action != Command::Undo(None)),
        );

        let mut rows: Vec<Vec<Button>> = Vec::new();
        let mut used = 0;
        for button in buttons.into_iter().filter(|button| button.meaning != Meaning::Gone) {
            let needed = button.width();
            match rows.last_mut().filter(|_| used + needed <= columns.into()) {
                Some(row) => row.push(button),
                None => {
                    rows.push(vec![button]);
                    used = 0;
                }
            }
            used += needed + GAP;
        }
        Self { rows }
    }

    pub(super) fn height(&self) -> u16 {
        self.rows.len() as u16
    }

    pub(super) fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        Clear.render(area, buffer);
        buffer.set_style(area, context.theme.surface(Surface::Sheet));
        for (buttons, row) in self.rows.iter().zip(area.rows()) {
            paint_row(context, buttons, 0, row, buffer, hits);
        }
    }
}

fn paint_row(
    context: &ScreenContext<'_>,
    buttons: &[Button],
    mut column: usize,
    row: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    for button in buttons {
        let start = row.width.min(column as u16);
        button.paint(
            context,
            0,
            Rect { x: row.x + start, width: row.width - start, ..row },
            buffer,
            hits,
        );
        let parentheses =
            if button.meaning == Meaning::Gone && !context.theme.has_tints() { 2 } else { 0 };
        column += button.width() + parentheses + GAP;
    }
}

pub(super) fn paint_panel(
    context: &ScreenContext<'_>,
    scene: &Scene<'_>,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    paint_side(context, area, buffer);
    let inside = Rect { x: area.x + 2, width: area.width.saturating_sub(3), ..area };
    let columns = usize::from(inside.width);
    let row = |number: u16| Rect { y: inside.y + number, height: 1, ..inside }.intersection(inside);
    let short =
        |text: &str, meaning| context.line(cut(text, columns, context.theme.ellipsis()), meaning);

    // A second row of the name takes the place of the last fact.
    let name = name_rows(&name(scene), columns).into_iter();
    let mut head = Vec::from_iter(name.map(|part| text::line(part, context.theme.strong())));
    head.extend(panel::facts(scene).iter().map(|fact| short(fact, Meaning::Muted)));
    text::put_lines(
        buffer,
        Rect { y: inside.y + 1, height: 1 + FACT_ROWS, ..inside }.intersection(inside),
        &head,
    );

    let mut y = FACT_ROWS + 3;
    for (number, button) in (y..).zip(actions(scene)) {
        button.paint(context, KEY_COLUMNS, row(number), buffer, hits);
    }
    y += ACTION_ROWS;
    let others = [
        Button::new("/", context.text("dashboard-more-actions"), Meaning::Muted, Command::Menu),
        Button::new(
            "enter",
            context.text("dashboard-key-inspect"),
            Meaning::Muted,
            Command::OpenInspector,
        ),
    ];
    let remedies = remedies(scene);
    for button in
        others.iter().chain(remedies.iter().filter(|button| button.action != Command::Undo(None)))
    {
        // The name of a fix may need a second row.
        let mut parts = text::wrap(&button.label, columns.saturating_sub(KEY_COLUMNS).max(1));
        let rest = parts.split_off(1.min(parts.len())).join(" ");
        let keys = [button.key.clone(), String::new()];
        let labels = if button.key == "9" {
            [parts.concat(), rest]
        } else {
            [button.label.clone(), String::new()]
        };
        for (key, label) in keys.into_iter().zip(labels).filter(|(_, label)| !label.is_empty()) {
            let part = Button { key, label, action: button.action.clone(), ..*button };
            part.paint(context, KEY_COLUMNS, row(y), buffer, hits);
            y += 1;
        }
    }

    let log = Rect { y: inside.y + y + 1, ..inside }.intersection(inside);
    paint_log(context, scene, log, buffer);
}

/// The end of the log. A long line continues indented, since its beginning is often only a time.
fn paint_log(context: &ScreenContext<'_>, scene: &Scene<'_>, area: Rect, buffer: &mut Buffer) {
    let (columns, room) = (usize::from(area.width), usize::from(area.height.saturating_sub(1)));
    let mut rows = Vec::new();
    let mut line_starts = Vec::new();
    for line in panel::log(scene, room) {
        line_starts.push(rows.len());
        if width(&line) <= columns {
            rows.push(line);
            continue;
        }
        let mut parts = text::wrap(&line, columns.saturating_sub(2).max(1)).into_iter();
        rows.extend(parts.next());
        rows.extend(parts.map(|part| format!("  {part}")));
    }
    // The pane starts with the beginning of a line, even if the last line alone does not fit.
    let Some(last) = line_starts.last() else { return };
    let first = line_starts.iter().find(|start| rows.len() - **start <= room).unwrap_or(last);

    text::put(buffer, area, 0, &rule(context, &context.text("dashboard-log"), Vec::new(), columns));
    for (number, row) in (1..).zip(rows[*first..].iter().take(room)) {
        text::put_at(buffer, area, (0, number), row, context.style(Meaning::Muted));
    }
}

/// A long name continues on the next row, if possible after a hyphen.
fn name_rows(name: &str, columns: usize) -> Vec<String> {
    let ends = name.match_indices('-').map(|(at, _)| at + 1);
    let end = ends.filter(|end| *end <= columns && name.len() - end <= columns).max();
    match end.filter(|_| name.len() > columns) {
        Some(end) => vec![name[..end].to_owned(), name[end..].to_owned()],
        None => podlab_app::text::folded(name, columns),
    }
}
