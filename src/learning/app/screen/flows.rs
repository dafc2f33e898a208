//! API Priority and Fairness: the seats and queues of each priority level, and who uses them.

use std::cmp::Reverse;

use podlab_engine::Sort;
use podlab_session::access::FlowControl;

use super::Screen;
use crate::context::Context;
use crate::remark::Field;
use crate::screen_name::ScreenName;
use crate::symbols::Meaning;
use crate::web::board::{Board, BoardBlock};
use crate::web::content::Content;

pub struct FlowsScreen;

fn levels(context: &Context<'_>, flow_control: &FlowControl) -> BoardBlock {
    let [level, seats, waiting] =
        ["flows-level", "flows-seats", "flows-waiting"].map(|id| context.text(id));
    let heads = vec![level, seats, waiting, "429".into()];
    let mut rows = Vec::new();

    for (name, level) in flow_control.levels() {
        let used = level.seats_in_use();
        let seats = level.seats();

        let cells = [
            name.to_string(),
            format!("{used}/{seats}"),
            level.waiting().to_string(),
            level.rejected().to_string(),
        ];
        let meaning = if level.waiting() > 0 { Meaning::Bad } else { Meaning::Text };
        let [name, load, waiting, rejected] = cells.map(|text| Field::new(text, meaning));
        rows.push(vec![name, load.with_gauge(used, seats), waiting, rejected]);
    }
    BoardBlock::Table { heads, rows, cursor: None, first: 0 }
}

/// The users of the API server: those with rejected requests first, then by seat time.
fn users(context: &Context<'_>, flow_control: &FlowControl) -> BoardBlock {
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

fn board(context: &Context<'_>) -> Board {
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

impl Screen for FlowsScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Flows
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("view-flows")
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        board(context).into()
    }
}
