//! API Priority and Fairness: the seats and queues of each priority level, and who uses them.

use std::cmp::Reverse;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::action::Action;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::text;
use podlab_app::web::board::{Board, BoardBlock, Field};
use podlab_app::web::content::Content;
use podlab_engine::Sort;
use podlab_session::access::FlowControl;

use super::Screen;
use super::ui_command::UiCommand;
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::{gauge, pane, scroll};

/// Column widths that fill 80 columns; a wider terminal widens the first.
const WIDTHS: [usize; 5] = [27, 17, 10, 10, 7];

#[derive(Default)]
pub(crate) struct FlowsScreen {
    top: usize,
}

fn row(context: &ScreenContext<'_>, cells: &[Field]) -> Line<'static> {
    let meaning = cells.first().map_or(Meaning::Text, |first| first.meaning);
    let mut widths = WIDTHS;
    widths[0] += usize::from(context.body.width).saturating_sub(80).min(20);
    let cells: Vec<_> = cells
        .iter()
        .zip(widths)
        .map(|(cell, width)| text::fit(&cell.text, width, context.theme.ellipsis()))
        .collect();
    context.line(format!(" {}", cells.join(" ")), meaning)
}

fn levels(context: &ScreenContext<'_>, flow_control: &FlowControl) -> BoardBlock {
    let [level, seats, waiting] =
        ["flows-level", "flows-seats", "flows-waiting"].map(|id| context.text(id));
    let heads = vec![level, String::new(), seats, waiting, "429".into()];
    let mut rows = Vec::new();

    for (name, level) in flow_control.levels() {
        let used = level.seats_in_use();
        let seats = level.seats();
        let bar = gauge::bar(context.theme, used, seats, WIDTHS[1] - 1);
        let cells = [
            name.to_string(),
            bar,
            format!("{used}/{seats}"),
            level.waiting().to_string(),
            level.rejected().to_string(),
        ];
        let meaning = if level.waiting() > 0 { Meaning::Bad } else { Meaning::Text };
        rows.push(cells.map(|text| Field::new(text, meaning)).into());
    }
    BoardBlock::Table { heads, rows, cursor: None, first: 0 }
}

/// The users of the API server: those with rejected requests first, then by seat time.
fn users(context: &ScreenContext<'_>, flow_control: &FlowControl) -> BoardBlock {
    let [user, time, list] =
        ["flows-user", "flows-seat-time", "flows-last-list"].map(|id| context.text(id));
    let heads = vec![user, "FLOWSCHEMA".into(), time, list, "429".into()];
    let mut rows = Vec::new();

    let mut users: Vec<_> = flow_control.usage().iter().collect();
    users.stable_sort_by_key(|(_, usage)| Reverse((usage.rejected > 0, usage.seat_time)));
    for (name, usage) in users {
        let name = name.trim_start_matches("system:serviceaccount:").to_owned();
        let tenths = usage.seat_time.as_millis() / 100;
        let cells = [
            name,
            usage.schema.to_string(),
            format!("{}.{}s", tenths / 10, tenths % 10),
            usage.last_list.to_string(),
            usage.rejected.to_string(),
        ];
        let meaning = if usage.rejected > 0 { Meaning::Warning } else { Meaning::Text };
        rows.push(cells.map(|text| Field::new(text, meaning)).into());
    }
    BoardBlock::Table { heads, rows, cursor: None, first: 0 }
}

fn board(context: &ScreenContext<'_>) -> Board {
    let mut board = Board::default();
    for node in context.cluster().iter().flat_map(|cluster| cluster.control_plane_nodes()) {
        let flow_control = node.server.flow_control();
        board.heading(format!("kube-apiserver {}", node.name));
        if flow_control.levels().is_empty() {
            let why = if node.is_server_running() { "flows-off" } else { "flows-down" };
            board.facts([Field::muted(context.text(why))]);
        } else {
            board.blocks.extend([levels(context, flow_control), users(context, flow_control)]);
        }
    }
    board
}

fn lines(context: &ScreenContext<'_>) -> Vec<Line<'static>> {
    let mut lines = Vec::new();
    for block in board(context).blocks {
        match block {
            BoardBlock::Heading { text } => {
                lines.push(context.line(format!(" {text}"), Meaning::Accent))
            }
            BoardBlock::Facts { fields } => {
                lines.extend(
                    fields.iter().map(|it| context.line(format!(" {}", it.text), it.meaning)),
                );
                lines.push(Line::default());
            }
            BoardBlock::Table { heads, rows, .. } => {
                lines.push(row(context, &Vec::from_iter(heads.into_iter().map(Field::muted))));
                lines.extend(rows.iter().map(|cells| row(context, cells)));
                lines.push(Line::default());
            }
            _ => {}
        }
    }
    lines
}

impl Screen for FlowsScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Flows
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("view-flows")
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let height = usize::from(pane::inside(context.body).height);
        // There is no cursor here: the keys move the first visible line.
        let positions = lines(context).len().saturating_sub(height) + 1;
        let Some(top) = scroll::moved(self.top, action, positions, height) else {
            return Vec::new();
        };
        self.top = top;
        vec![UiCommand::Handled]
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        _: &mut HitAreas,
    ) {
        let inside =
            pane::section(buffer, area, context.theme, &self.title(context), pane::Focus::Here);
        let lines = lines(context);
        scroll::draw_lines(buffer, inside, context.theme, self.top, &lines);
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        board(context).into()
    }
}
