//! Draws a pane of the lab in cells.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::{Line, Span};

use podlab_app::command::Command;
use podlab_app::markup::lab_pane::{LabBlock, Pane, RowLook};
use podlab_app::outcome::chart::Bar;
use podlab_app::outcome::report::Sentence;
use podlab_app::screen::scroll::{Scroll, Window};
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;

use crate::hit::HitAreas;
use crate::matrix::palette;
use crate::screen::panes;
use crate::screen_context::ScreenContext;
use crate::typeset::line_wrap::{self, Piece};
use crate::widget::{scroll, text};

const CLOCK_COLUMNS: usize = 5;
/// Sets the account of an experiment's entry off from the rows around it.
const ENTRY_INDENT: &str = "   ";

#[derive(Default)]
struct Row {
    line: Line<'static>,
    target: Option<Target>,
    is_chosen: bool,
    /// The pane does not scroll past the result by itself.
    is_result: bool,
    /// It tells the cause, and stays in sight.
    is_cause: bool,
    /// Whether it is part of the account below an entry of a programme.
    is_in_entry: bool,
}

impl Row {
    fn paint(self, place: Rect, buffer: &mut Buffer, hits: &mut HitAreas) {
        text::put(buffer, place, 0, &self.line);
        if let Some(target) = self.target {
            hits.add(place, target);
        }
    }
}

pub(in crate::screen) fn pane(
    context: &ScreenContext<'_>,
    pane: &Pane,
    scroll: &Scroll,
    area: Rect,
    buffer: &mut Buffer,
    hits: &mut HitAreas,
) {
    let ground = panes::paint_ground(context, area, buffer);
    let inside =
        Rect { x: area.x + 1, width: area.width.saturating_sub(3), ..area }.intersection(area);
    let setter = Setter {
        context,
        dimmed: &pane.dimmed,
        columns: usize::from(inside.width).max(CLOCK_COLUMNS + 2),
    };

    let margin = u16::from(inside.height > 22);
    text::put(buffer, inside, margin, &setter.heading(pane));
    let head = (1 + 2 * margin).min(inside.height);

    // The details have a fixed height, so that the list does not move while the cursor does.
    let below = if pane.search.is_some() {
        (inside.height * 2 / 5)
            .min(if inside.width >= 70 { 6 } else { 10 })
            .min(inside.height - head)
    } else {
        0
    };
    let mut body = Rect { y: inside.y + head, height: inside.height - head - below, ..inside };
    let mut rows = setter.rows(&pane.blocks);
    let cause_rows = rows.iter().filter(|row| row.is_cause).count();
    let pins_cause =
        rows.len() > body.height.into() && (1..=usize::from(body.height / 4)).contains(&cause_rows);
    if pins_cause {
        for row in rows.extract_if(.., |row| row.is_cause) {
            row.paint(Rect { height: 1, ..body }, buffer, hits);
            body = Rect { y: body.y + 1, height: body.height - 1, ..body };
        }
    }

    // Without a sign of the gap, the cause would run on into the middle of a later sentence.
    let top = first_row(scroll, &rows, usize::from(body.height) - usize::from(pins_cause));
    if pins_cause && top > 0 {
        let gap = format!("{:CLOCK_COLUMNS$}{}", "", context.theme.ellipsis());
        text::put(buffer, body, 0, &context.line(gap, Meaning::Muted));
        body = Rect { y: body.y + 1, height: body.height - 1, ..body };
    }
    scroll::bar(
        buffer,
        Rect { y: body.y, height: body.height, ..ground },
        context.theme,
        top,
        rows.len(),
    );
    hits.seen.must_read_on = top + usize::from(body.height) < rows.len();
    for (place, row) in body.rows().zip(rows.into_iter().skip(top)) {
        row.paint(place, buffer, hits);
    }

    let rule = context.line(context.theme.pick("─", "-").repeat(setter.columns), Meaning::Frame);
    let mut details = Vec::from_iter(
        [rule].into_iter().chain(setter.rows(&pane.details).into_iter().map(|it| it.line)),
    );
    if details.len() > below.into() && below > 0 {
        details[usize::from(below) - 1] =
            context.line(format!("  {}", context.theme.ellipsis()), Meaning::Muted);
    }
    text::put_lines(buffer, Rect { y: body.bottom(), height: below, ..inside }, &details);

    for (_, place) in
        hits.items().filter(|(item, _)| item.key().is_some_and(|key| pane.marked.contains(&key)))
    {
        buffer.set_style(Rect { height: 1, ..place }, palette::selection(context.theme));
    }
    hits.seen.lab_offers.clone_from(&pane.offers);
}

struct Setter<'a> {
    context: &'a ScreenContext<'a>,
    columns: usize,
    dimmed: &'a [usize],
}

impl Setter<'_> {
    fn piece(&self, text: impl Into<String>, meaning: Meaning) -> Piece {
        (text.into(), self.context.style(meaning))
    }

    fn heading(&self, pane: &Pane) -> Line<'static> {
        let search = match pane.search.as_deref() {
            None => self.piece("", Meaning::Muted),
            Some("") if text::width(&pane.title) + 16 > self.columns => {
                self.piece("", Meaning::Muted)
            }
            Some("") => self.piece(self.context.text("lab-search"), Meaning::Muted),
            Some(typed) => self.piece(format!("{typed}_"), Meaning::Key),
        };
        self.spread(
            self.piece("", Meaning::Text),
            (pane.title.clone(), self.context.theme.strong()),
            search,
        )
    }

    /// One line with a title at the left and a detail at the right. If both do not fit, the detail
    /// keeps at least half of it.
    fn spread(
        &self,
        head: Piece,
        (title, title_style): Piece,
        (detail, style): Piece,
    ) -> Line<'static> {
        let ellipsis = self.context.theme.ellipsis();
        let room = self.columns.saturating_sub(text::width(&head.0));
        let detail = text::squeeze(
            &detail,
            room.saturating_sub(text::width(&title) + 1).max(room / 2),
            ellipsis,
        );
        let detail = if detail.is_empty() { detail } else { format!(" {detail}") };
        let title = text::fit(&title, room.saturating_sub(text::width(&detail)), ellipsis);
        text::spans(vec![head, (title, title_style), (detail, style)])
    }

    fn rows(&self, blocks: &[LabBlock]) -> Vec<Row> {
        let mut rows: Vec<Row> = Vec::new();
        let mut is_in_entry = false;
        for (place, block) in blocks.iter().enumerate() {
            let follows_text =
                matches!(blocks[..place].last(), Some(LabBlock::Paragraph { .. })) || is_in_entry;
            let is_apart = matches!(
                block,
                LabBlock::Paragraph { .. }
                    | LabBlock::ChartHeading { .. }
                    | LabBlock::Moment { index: None, .. }
            ) || follows_text && matches!(block, LabBlock::Row { .. });
            // The remark on a failure in the list belongs to what is said of it.
            let is_apart =
                is_apart && !matches!(blocks[..place].last(), Some(LabBlock::Remark { .. }));
            // The explanation of a protection belongs to its bar.
            let is_explanation = rows.last().is_some_and(|above| {
                above.is_chosen && matches!(above.target, Some(Target::Button(Command::Answer(_))))
            });
            if is_apart && !is_explanation && !rows.is_empty() {
                rows.push(Row::default());
            }

            if let LabBlock::Row { look, is_chosen, .. } = *block {
                is_in_entry = is_chosen
                    && matches!(look, RowLook::Begun | RowLook::Ended | RowLook::Survived);
            }

            let (target, is_chosen) = match *block {
                LabBlock::Row {
                    index,
                    look: RowLook::Begun | RowLook::Ended | RowLook::Survived | RowLook::Coming,
                    is_chosen,
                    ..
                } => (Some(Target::Button(Command::Select(index))), is_chosen),
                // The first click shows what a failure would hit, and only the second causes it.
                LabBlock::Row { index, look, is_chosen, .. } => {
                    let opens = is_chosen || !matches!(look, RowLook::Failure | RowLook::Repair);
                    (Some(Target::Row { index, opens }), is_chosen)
                }
                LabBlock::Moment { index, is_chosen, .. } => {
                    (Some(Target::Button(index.map_or(Command::Enter, Command::Select))), is_chosen)
                }
                LabBlock::Bar { index, is_chosen, .. } => {
                    (index.map(|it| Target::Button(Command::Answer(it))), is_chosen)
                }
                // The change of a protection comes into view with it.
                _ => (None, rows.last().is_some_and(|above| above.is_chosen)),
            };
            let is_indented = is_in_entry && !matches!(block, LabBlock::Row { .. });
            let lines = if is_indented { self.indented(block) } else { self.lines(block) };
            let cause_rows = match block {
                LabBlock::Moment { index: Some(0), clock, sentences, .. } => {
                    self.moment(clock, &sentences[..sentences.len().min(1)], false).len()
                }
                _ => 0,
            };
            rows.extend(lines.into_iter().enumerate().map(|(index, line)| Row {
                is_cause: index < cause_rows,
                line,
                target: target.clone(),
                is_chosen: is_chosen || is_in_entry,
                is_in_entry,
                is_result: matches!(block, LabBlock::Paragraph { .. }),
            }));
        }
        rows
    }

    fn indented(&self, block: &LabBlock) -> Vec<Line<'static>> {
        let columns = self.columns.saturating_sub(ENTRY_INDENT.len()).max(CLOCK_COLUMNS + 2);
        let mut lines = Self { columns, ..*self }.lines(block);
        lines.iter_mut().for_each(|line| line.spans.insert(0, Span::raw(ENTRY_INDENT)));
        lines
    }

    fn lines(&self, block: &LabBlock) -> Vec<Line<'static>> {
        match block {
            LabBlock::Row { index, title, detail, is_chosen, .. }
                if self.dimmed.contains(index) =>
            {
                vec![self.dimmed_row(title, detail, *is_chosen)]
            }
            LabBlock::Row {
                look: RowLook::Folded | RowLook::Unfolded,
                title,
                detail,
                is_chosen: false,
                ..
            } => {
                vec![self.group_rule(title, detail)]
            }
            LabBlock::Row { look, title, detail, is_chosen, .. } => {
                vec![self.list_row(*look, title, detail, *is_chosen)]
            }
            LabBlock::Moment { clock, sentences, is_chosen, .. } => {
                self.moment(clock, sentences, *is_chosen)
            }
            LabBlock::Paragraph { sentences } => {
                self.hanging(self.piece("", Meaning::Text), &pieces(self.context, sentences))
            }
            LabBlock::Remark { text } => {
                let remark = Sentence::new(text.clone(), Meaning::Muted);
                self.hanging(self.piece("", Meaning::Text), &pieces(self.context, &[remark]))
            }
            LabBlock::Commands { lines } => {
                let command = |line| {
                    self.hanging(
                        self.piece("$ ", Meaning::Muted),
                        &[self.piece(line, Meaning::Key)],
                    )
                };
                lines.iter().flat_map(command).collect()
            }
            // YAML that wraps would read as other YAML.
            LabBlock::Manifest { text: yaml } => {
                let cut = |line| {
                    text::cut(&format!("+ {line}"), self.columns, self.context.theme.ellipsis())
                };
                yaml.lines().map(|line| self.context.line(cut(line), Meaning::Good)).collect()
            }
            LabBlock::ChartHeading { title, measure } => {
                let (nothing, measure) =
                    (self.piece("", Meaning::Text), self.piece(measure, Meaning::Muted));
                let title = (title.clone(), self.context.theme.strong());
                match text::width(&title.0) + text::width(&measure.0) + 2 < self.columns {
                    true => vec![self.spread(nothing, title, measure)],
                    false => vec![
                        text::spans(vec![title]),
                        self.spread(nothing.clone(), nothing, measure),
                    ],
                }
            }
            LabBlock::Bar { index, bar, is_chosen } => self.bar(*index, bar, *is_chosen),
        }
    }

    /// Each fact begins a line.
    fn moment(&self, clock: &str, facts: &[Sentence], is_chosen: bool) -> Vec<Line<'static>> {
        let clock = text::fit(clock, text::width(clock).max(CLOCK_COLUMNS - 1), "")
            + self.context.theme.pointer(is_chosen);
        let blank = self.piece(" ".repeat(text::width(&clock)), Meaning::Text);
        let first = self.piece(clock, if is_chosen { Meaning::Selected } else { Meaning::Accent });

        let heads = [first].into_iter().chain(std::iter::repeat(blank));
        heads
            .zip(facts.chunks(1))
            .flat_map(|(head, fact)| self.hanging(head, &pieces(self.context, fact)))
            .collect()
    }

    fn group_rule(&self, title: &str, detail: &str) -> Line<'static> {
        let title = format!(" {title} ");
        let detail = if detail.is_empty() { String::new() } else { format!(" {detail}") };
        let room = self.columns.saturating_sub(text::width(&title) + text::width(&detail));
        text::spans(vec![
            self.piece(title, Meaning::Accent),
            self.piece(self.context.theme.pick("─", "-").repeat(room), Meaning::Frame),
            self.piece(detail, Meaning::Muted),
        ])
    }

    /// The reason gives way to the title, since the details below repeat it.
    fn dimmed_row(&self, title: &str, reason: &str, is_chosen: bool) -> Line<'static> {
        let theme = self.context.theme;
        let head = format!("{}  ", theme.pointer(is_chosen));
        let room = self.columns.saturating_sub(text::width(&head) + text::width(title) + 2);
        let reason = text::cut(reason, room, theme.ellipsis());

        let meaning = if is_chosen { Meaning::Selected } else { Meaning::Gone };
        self.spread(
            self.piece(head, meaning),
            self.piece(title, meaning),
            self.piece(reason, meaning),
        )
    }

    fn list_row(&self, look: RowLook, title: &str, detail: &str, is_chosen: bool) -> Line<'static> {
        let theme = self.context.theme;
        let pointer = theme.pointer(is_chosen);
        let (head, meaning) = match look {
            RowLook::Coming => (pointer.to_owned(), Meaning::Muted),
            RowLook::Folded
            | RowLook::Unfolded
            | RowLook::Elsewhere
            | RowLook::Begun
            | RowLook::Ended => (pointer.to_owned(), Meaning::Accent),
            RowLook::Survived => (pointer.to_owned(), Meaning::Good),
            RowLook::Failure | RowLook::Command => (format!("{pointer}  "), Meaning::Text),
            RowLook::Repair => {
                (format!("{pointer}{} ", theme.symbol(Meaning::Good)), Meaning::Good)
            }
        };

        let piece =
            |text, meaning| self.piece(text, if is_chosen { Meaning::Selected } else { meaning });
        self.spread(piece(&*head, meaning), piece(title, meaning), piece(detail, Meaning::Muted))
    }

    fn bar(&self, index: Option<usize>, bar: &Bar, is_chosen: bool) -> Vec<Line<'static>> {
        let number =
            self.piece(index.map_or("   ".to_owned(), |it| format!("{}) ", it + 1)), Meaning::Key);
        let title =
            self.piece(&bar.title, if is_chosen { Meaning::Selected } else { Meaning::Text });
        let mut lines = self.hanging(number, &[title]);

        let drawn = self.context.theme.pick("▇", "#").repeat(bar.columns(self.columns / 3));
        let figure = format!("{drawn} {} ", bar.figure);
        let pieces =
            [self.piece(figure.trim_start(), bar.meaning), self.piece(&bar.note, Meaning::Muted)];
        lines.extend(self.hanging(self.piece("   ", Meaning::Text), &pieces));
        lines
    }

    fn hanging(&self, (head, style): Piece, pieces: &[Piece]) -> Vec<Line<'static>> {
        let indent = text::width(&head);
        let rows = line_wrap::wrap(pieces, self.columns.saturating_sub(indent).max(1));
        let heads = [Span::styled(head, style)]
            .into_iter()
            .chain(std::iter::repeat(Span::raw(" ".repeat(indent))));
        let lines = rows.into_iter().zip(heads).map(|(row, head)| {
            let mut line = text::spans(row);
            line.spans.insert(0, head);
            line
        });
        lines.collect()
    }
}

/// What stands between backticks is set off, without them.
pub(crate) fn pieces(context: &ScreenContext<'_>, sentences: &[Sentence]) -> Vec<Piece> {
    let mut pieces = Vec::new();
    for Sentence { text, meaning } in sentences {
        let parts = text.split('`').zip([*meaning, Meaning::Key].into_iter().cycle());
        pieces.extend(parts.map(|(part, meaning)| (part.to_owned(), context.style(meaning))));
        pieces.push((" ".to_owned(), context.style(Meaning::Text)));
    }
    pieces.pop();
    pieces
}

fn first_row(scroll: &Scroll, rows: &[Row], height: usize) -> usize {
    let old = scroll.0.get();
    let (count, chosen) = (rows.len(), rows.iter().position(|row| row.is_chosen));
    let last = rows.iter().rposition(|row| row.is_chosen);

    let top = match chosen.zip(last) {
        _ if (count, chosen, height) == (old.count, old.chosen, old.height) => old.top,
        // An account that grows below its row is read at its end.
        Some((_, last))
            if chosen == old.chosen
                && count > old.count
                && old.height > 0
                && rows[last].is_in_entry =>
        {
            old.top.max((last + 2).saturating_sub(height))
        }
        // The row above it is often its heading.
        Some((first, last)) => {
            old.top.max((last + 2).saturating_sub(height)).min(first.saturating_sub(1))
        }
        None => rows.iter().position(|row| row.is_result).unwrap_or(count),
    };
    let top = top.min(count.saturating_sub(height));
    scroll.0.set(Window { top, height, count, chosen });
    top
}
