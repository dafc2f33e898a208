//! Draws [`roster`](podlab_app::screen::class::roster) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Rect};

use podlab_app::class::ClassLink;
use podlab_app::class::situation::Situation;
use podlab_app::class::teacher::Teacher;
use podlab_app::locale::minutes_and_seconds;
use podlab_app::screen::Screen;
use podlab_app::screen::class::answers::answers;
use podlab_app::screen::class::roster::Roster;
use podlab_app::symbols::Meaning;
use podlab_engine::SimDuration;

use crate::hit::HitAreas;
use crate::screen::Draw;
use crate::screen_context::ScreenContext;
use crate::widget::grid::{Cell, Grid};
use crate::widget::{pane, scroll, text};

const CAPTIONS: [&str; 7] = [
    "class-name",
    "class-state",
    "class-step",
    "class-idle",
    "class-hints",
    "class-mistakes",
    "class-lesson",
];

impl Draw for Roster {
    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        let teacher = context.class.and_then(ClassLink::teacher);
        let Some(teacher) = teacher.filter(|teacher| teacher.shows_list()) else {
            let style = context.style(Meaning::Muted);
            return text::put_at(buffer, area, (2, 1), &waiting_text(context), style);
        };

        let client = &teacher.client;
        let ranking = Situation::of_all(teacher);
        let lesson = client
            .lessons
            .get(client.class.lesson)
            .map_or("", |lesson| context.read(&lesson.spec().title));
        let caption = format!("{} {}: {lesson}", self.title(context), client.class.code);
        let inside = pane::frame(buffer, area, context.theme, &caption, pane::Focus::Here);

        let values = [
            ("seats", ranking.len().into()),
            ("finished", client.seats.values().filter(|seat| seat.is_finished).count().into()),
            ("median", minutes_and_seconds(SimDuration::from_secs(client.median_seconds())).into()),
            ("code", client.class.code.as_str().into()),
        ];
        let summary = context
            .locale
            .with(if ranking.is_empty() { "class-empty" } else { "class-summary" }, &values);
        text::put_at(buffer, inside, (2, 0), &summary, context.style(Meaning::Accent));
        let inside = draw_answers(context, inside, buffer);

        let cursor = Roster::cursor(self, &ranking);
        let notes = ranking.get(cursor).map_or_else(Vec::new, |it| notes(context, it, inside));
        let height = inside.height.saturating_sub(3 + notes.len() as u16);
        let table = Rect { height, ..inside.inner(Margin::new(0, 1)) };
        let height = usize::from(table.height.saturating_sub(1));
        let first = scroll::first(cursor, ranking.len(), height);
        let rows: Vec<_> = ranking
            .iter()
            .skip(first)
            .take(height)
            .map(|seat| cells(context, teacher, seat))
            .collect();

        let mut captions = CAPTIONS.map(|id| context.text(id));
        captions[0].insert_str(0, "  ");
        let selected = cursor.checked_sub(first);
        let grid = Grid { captions: &captions, rows: &rows, selected, shift: 0, keep: 0 };
        grid.paint(context.theme, (table, first), buffer, hits);
        scroll::bar(buffer, table, context.theme, first, ranking.len() + 1);
        let Some(seat) = ranking.get(cursor) else { return };
        let reason = seat.reason(context.locale).map(|it| (it.replace('`', ""), Meaning::Busy));
        let command = Some(seat.command()).filter(|it| !it.is_empty());
        let lines = reason.into_iter().chain(command.map(|it| (format!("$ {it}"), Meaning::Text)));
        let lines = lines.chain(notes.into_iter().map(|row| (row, Meaning::Muted)));
        for (row, (line, meaning)) in (table.height + 1..).zip(lines) {
            text::put_at(buffer, inside, (2, row), &line, context.style(meaning));
        }
    }
}

fn cells(context: &ScreenContext<'_>, teacher: &Teacher, situation: &Situation<'_>) -> Vec<Cell> {
    let state = situation.state(context.locale);
    let hints = situation.seat.hints;
    let mark = if teacher.marked.contains(&situation.id) { "*" } else { " " };

    let cells = [
        (format!("{mark} {}", situation.name(context.locale)), Meaning::Text),
        (state.text, state.meaning),
        (situation.progress(context.locale), Meaning::Text),
        (situation.time(context.locale), state.meaning),
        (if hints == 0 { String::new() } else { hints.to_string() }, Meaning::Text),
        (situation.mistakes(), Meaning::Warning),
        (situation.lesson.map_or("", |lesson| lesson.name()).to_owned(), Meaning::Muted),
    ];
    cells.map(|(text, meaning)| (text, context.style(meaning))).into()
}

/// Draws the counts of the answers to the last failure below the first row. Returns the rest of
/// `area`, which begins with the last row that was drawn.
fn draw_answers(context: &ScreenContext<'_>, area: Rect, buffer: &mut Buffer) -> Rect {
    let Some(answers) = answers(context) else { return area };
    let title = context.locale.with("class-answers-key", &[("title", answers.title.into())]);
    text::put_at(buffer, area, (2, 1), &title, context.style(Meaning::Text));

    let (mut x, mut y) = (2, 2);
    for count in answers.counts {
        let width = text::width(&count.text) as u16;
        if x + width > area.width {
            (x, y) = (2, y + 1);
        }
        text::put_at(buffer, area, (x, y), &count.text, context.style(count.meaning));
        x += width + 2;
    }

    let taken = y.min(area.height);
    Rect { y: area.y + taken, height: area.height - taken, ..area }
}

/// The trainer's notes on the step that a participant is at. They take at most a third of `area`.
fn notes(context: &ScreenContext<'_>, situation: &Situation<'_>, area: Rect) -> Vec<String> {
    let Some(notes) = situation.notes(context.locale) else { return Vec::new() };
    let words = Vec::from_iter(notes.split_whitespace()).join(" ").replace(['`', '*'], "");
    let columns = usize::from(area.width.saturating_sub(4)).max(1);

    let mut rows = text::wrap(&context.sentence("class-notes", &[("text", &words)]), columns);
    let most = usize::from(area.height / 3).max(1);
    if rows.len() > most {
        let rest = rows.split_off(most - 1).join(" ");
        rows.push(podlab_app::text::cut(&rest, columns, context.theme.ellipsis()));
    }
    rows
}

/// For a seat, and for a teacher who waits for the server or for a replay.
fn waiting_text(context: &ScreenContext<'_>) -> String {
    let opening = context.class.and_then(|link| link.teacher()?.watched());
    match (opening, context.class.and_then(|link| link.loading_percent)) {
        (Some(seat), percent) => {
            let values =
                [("name", seat.name.as_str().into()), ("percent", percent.unwrap_or(0).into())];
            context.locale.with("class-opening", &values)
        }
        (None, Some(percent)) => format!("{percent} %"),
        (None, None) => context.text("class-connecting"),
    }
}
