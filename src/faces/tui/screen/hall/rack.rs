//! The servers of one rack.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::action::Action;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Meaning;
use podlab_app::topology_item::TopologyItem;
use podlab_app::web::board::{Board, Field};
use podlab_app::web::content::Content;
use podlab_app::wording::status;
use podlab_model::core::Node;
use podlab_model::{Kind, ObjectKey, Resource};
use podlab_session::hall::{Server, Unit};

use super::layer::state_meaning;
use super::server::ServerScreen;
use super::summary;
use crate::hit::HitAreas;
use crate::screen::lab::FailureList;
use crate::screen::ui_command::UiCommand;
use crate::screen::{Screen, object_actions};
use crate::screen_context::ScreenContext;
use crate::widget::{pane, scroll, text};

/// A summary and an empty line.
const HEADER_ROWS: u16 = 2;

pub(super) struct RackScreen {
    rack: usize,
    cursor: usize,
}

impl RackScreen {
    pub(super) fn new(rack: usize) -> Self {
        Self { rack, cursor: 0 }
    }
}

pub(super) fn node_key(server: &Server) -> ObjectKey {
    ObjectKey::new(Kind::Node, "", &*server.name)
}

fn server_fields(context: &ScreenContext<'_>, server: &Server) -> [Field; 4] {
    let object = context.cluster().and_then(|cluster| cluster.object(&node_key(server)));
    let status = object.as_ref().and_then(Node::of).map(|node| status::node_status(node));
    let (status, meaning) = status.unwrap_or_else(|| ("<none>".to_owned(), Meaning::Gone));
    [
        Field::plain(&*server.name),
        Field::new(summary::state_text(context, server.state), state_meaning(server.state)),
        Field::muted(format!("CPU {:>3}%  {:<17}", server.load, server.kernel)),
        Field::new(status, meaning),
    ]
}

pub(super) fn server_line(context: &ScreenContext<'_>, server: &Server) -> Line<'static> {
    let [name, state, facts, status] = server_fields(context, server);
    context.spans(vec![
        (format!(" {:<9}", name.text), name.meaning),
        (text::fit(&state.text, 12, ""), state.meaning),
        (facts.text, facts.meaning),
        (status.text, status.meaning),
    ])
}

/// Draws lines with a cursor, below the header of a pane.
pub(super) fn draw_list(
    context: &ScreenContext<'_>,
    lines: Vec<Line<'_>>,
    cursor: usize,
    inside: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let list = Rect {
        y: inside.y + HEADER_ROWS,
        height: inside.height.saturating_sub(HEADER_ROWS),
        ..inside
    };

    let count = lines.len();
    let first = scroll::first(cursor, count, list.height.into());
    for (row, (index, mut line)) in (0..list.height).zip(lines.into_iter().enumerate().skip(first))
    {
        line.spans.insert(0, context.theme.pointer(index == cursor).into());
        if index == cursor {
            for span in &mut line.spans {
                span.style = context.theme.on_selected(span.style);
            }
        }
        text::put(buffer, list, row, &line);
    }
    scroll::bar(buffer, list, context.theme, first, count);
    hits.add_rows(list, first..count, cursor);
}

impl Screen for RackScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Rack
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context
            .hall()
            .map(|hall| Unit::Rack(hall.racks[self.rack].number).to_string())
            .unwrap_or_default()
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let Some(hall) = context.hall() else { return Vec::new() };
        let servers = &hall.racks[self.rack].servers;
        if let Some(cursor) =
            scroll::moved(self.cursor, action, servers.len(), context.body.height.into())
        {
            self.cursor = cursor;
            return vec![UiCommand::Handled];
        }

        let index = servers.start + self.cursor;
        let server = &hall.servers[index];
        match action {
            Action::Back => vec![UiCommand::Close],
            Action::Enter => vec![UiCommand::Open(Box::new(ServerScreen::new(index)))],
            Action::Fault => {
                vec![FailureList::open(Some(TopologyItem::Node(server.name.clone())))]
            }
            _ => object_actions::commands(action, &node_key(server), context),
        }
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let Some(hall) = context.hall() else { return };
        let inside =
            pane::section(buffer, area, context.theme, &self.title(context), pane::Focus::Here);

        let rack = &hall.racks[self.rack];
        text::put(buffer, inside, 0, &summary::line(context, &summary::rack(context, hall, rack)));
        let lines =
            hall.servers_in(rack).iter().map(|server| server_line(context, server)).collect();
        draw_list(context, lines, self.cursor, inside, buffer, hits);
    }

    fn for_page(&self, context: &ScreenContext<'_>) -> Option<Content> {
        let hall = context.hall()?;
        let rack = &hall.racks[self.rack];
        let rows = hall.servers_in(rack).iter().map(|server| server_fields(context, server).into());

        let mut board = Board::default();
        board.facts(summary::rack(context, hall, rack));
        board.table(Vec::new(), rows.collect(), Some(self.cursor));
        board.into()
    }
}
