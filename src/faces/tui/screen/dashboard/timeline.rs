//! Draws [`timeline`](podlab_app::screen::dashboard::timeline) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::{Line, Span};

use podlab_app::command::Command;
use podlab_app::dashboard::history::History;
use podlab_app::dashboard::scene::Scene;
use podlab_app::dashboard::timeline;
use podlab_app::locale::minutes_and_seconds;
use podlab_app::outcome::lines;
use podlab_app::screen::dashboard::timeline::{TimelineScreen, Window};
use podlab_app::state::time_command::TimeCommand;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_app::view_name::View;

use crate::hit::HitAreas;
use crate::screen::history;
use crate::screen::{Draw, lab};
use crate::screen_context::ScreenContext;
use crate::typeset::line_wrap;
use crate::widget::rule::{chart_rule, line_of, rule};
use crate::widget::{scroll, text};

/// A margin, the pointer, the clock and a gap.
const CLOCK_COLUMNS: usize = 9;
const RESULT_ROWS_MAX: usize = 3;

impl Draw for TimelineScreen {
    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let Some(scene) = Scene::of(context) else { return };
        let history = History::of(&scene);
        let revealed = history.revealed();
        let share = usize::from(area.height / if revealed.is_empty() { 2 } else { 3 });
        let chart =
            timeline::chart(&scene, &history, area.width.into(), share.saturating_sub(2).max(2));
        let drawn = chart.iter().flat_map(|chart| chart.lines(context.symbols));
        let heading = chart.iter().map(|chart| chart_rule(context, chart, area.width));
        let drawn = Vec::from_iter(heading.chain(drawn.map(|parts| line_of(context, parts))));
        text::put_lines(buffer, area, &drawn);

        let columns = usize::from(area.width);
        let mut list = Rect { y: area.y + drawn.len() as u16, ..area }.intersection(area);
        let chosen = self.chosen.and_then(|index| revealed.get(index));
        if !revealed.is_empty() {
            let table =
                Rect { height: (revealed.len() + 1).min(share) as u16, ..list }.intersection(list);
            history::paint(
                context,
                &scene,
                &history,
                chosen.map(|row| row.index),
                table,
                buffer,
                hits,
            );

            let total = history.total_text(&scene, "history-total").filter(|_| chosen.is_none());
            let note =
                chosen.or(history.featured()).map(|row| row.paragraph(&scene)).unwrap_or_default();
            let output = chosen.map(|row| row.output(&scene)).unwrap_or_default();
            let lines = text::wrap(&note, columns.saturating_sub(4).max(1))
                .into_iter()
                .take(RESULT_ROWS_MAX)
                .chain(output)
                .chain(total);
            let lines =
                Vec::from_iter(lines.map(|line| context.line(format!("  {line}"), Meaning::Muted)));
            list = Rect { y: table.bottom(), ..area }.intersection(area);
            text::put_lines(buffer, list, &lines);
            list = Rect { y: list.y + lines.len() as u16, ..area }.intersection(area);
        }

        text::put(
            buffer,
            list,
            0,
            &rule(context, &context.text("view-events"), Vec::new(), columns),
        );
        let list = Rect { y: list.y + 1, ..area }.intersection(area);
        let events = timeline::events(&scene);
        if events.is_empty() {
            return text::put_at(
                buffer,
                list,
                (2, 0),
                &timeline::absence(&scene),
                context.style(Meaning::Muted),
            );
        }

        let is_past = scene.active.session.is_in_the_past();
        let viewed = events.iter().rposition(|event| is_past && event.at <= scene.now());
        let rows = rows(context, &events, viewed, area.width.into());
        let height = usize::from(list.height);
        let last = rows.len().saturating_sub(height);
        let followed = rows
            .iter()
            .position(|row| Some(row.event) == viewed)
            .map(|row| row.saturating_sub(height / 2));
        let of_chosen =
            chosen.and_then(|chosen| rows.iter().position(|row| events[row.event].at >= chosen.at));
        let top = followed.or(self.top).or(of_chosen).unwrap_or(last).min(last);
        self.window.set(Window { top, count: rows.len(), height });

        for (place, row) in list.rows().zip(&rows[top..]) {
            text::put(buffer, place, 0, &row.line);
            let look = TimeCommand::LookAt(timeline::seen_at(events[row.event].at));
            hits.add(
                place,
                Target::Key(Command::Then(vec![Command::Time(look), Command::View(View::Lesson)])),
            );
        }
        scroll::bar(
            buffer,
            Rect { width: list.width.saturating_sub(1), ..list },
            context.theme,
            top,
            rows.len(),
        );
    }
}

/// One row of the list, with the index of its event.
struct Row {
    event: usize,
    line: Line<'static>,
}

fn rows(
    context: &ScreenContext<'_>,
    events: &[lines::Line],
    viewed: Option<usize>,
    columns: usize,
) -> Vec<Row> {
    let zero = context.session().map(|session| session.cluster_arrived_at()).unwrap_or_default();
    let mut rows = Vec::new();
    for (index, event) in events.iter().enumerate() {
        let pieces = lab::pieces(context, &[timeline::sentence(event)]);

        let is_viewed = viewed == Some(index);
        let clock = format!(
            " {}{:>5}  ",
            context.theme.pointer(is_viewed),
            minutes_and_seconds(event.at.since(zero))
        );
        let heads = [clock].into_iter().chain(std::iter::repeat(" ".repeat(CLOCK_COLUMNS)));
        for (head, row) in
            heads.zip(line_wrap::wrap(&pieces, columns.saturating_sub(CLOCK_COLUMNS + 2).max(1)))
        {
            let mut line = text::spans(row);
            line.spans.insert(
                0,
                Span::styled(
                    head,
                    context.style(if is_viewed { Meaning::Key } else { Meaning::Muted }),
                ),
            );
            rows.push(Row { event: index, line });
        }
    }
    rows
}
