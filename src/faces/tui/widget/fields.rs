//! Rows of fields in columns that fit a width. Sentences wrap, and names are shortened.

use ratatui::text::Line;

use podlab_app::gauge;
use podlab_app::remark::Field;
use podlab_app::symbols::Meaning;
use podlab_app::text::{cut, fit, squeeze, width};

use super::{sparkline, text};
use crate::screen_context::ScreenContext;

const GAP: usize = 2;
const GAUGE_COLUMNS: usize = 20;
/// A column is made no narrower than this.
const COLUMNS_MIN: usize = 6;
/// The lines of a row in a list, which has to stay short.
const BRIEF_LINES: usize = 2;
/// Two small charts of this length fit beside a name in 80 columns.
const SHORT_HISTORY: usize = 14;
const WIDE: usize = 110;

pub(crate) struct Columns<'a> {
    context: &'a ScreenContext<'a>,
    heads: &'a [String],
    rows: &'a [Vec<Field>],
    /// The text of each field, with its mark and its bars.
    texts: Vec<Vec<String>>,
    /// A column without any text has none.
    widths: Vec<usize>,
}

impl<'a> Columns<'a> {
    pub(crate) fn fit(
        context: &'a ScreenContext<'a>,
        heads: &'a [String],
        rows: &'a [Vec<Field>],
        room: usize,
    ) -> Self {
        let longest = rows.iter().flatten().map(|field| field.percents.len()).max().unwrap_or(0);
        let history = if room < WIDE { longest.min(SHORT_HISTORY) } else { longest };
        let texts_of = |row: &Vec<Field>| {
            Vec::from_iter(row.iter().map(|field| text_of(context, field, history)))
        };
        let texts = Vec::from_iter(rows.iter().map(texts_of));

        let count = texts.iter().map(Vec::len).fold(heads.len(), usize::max);
        let natural = |column: usize| {
            let cells = texts.iter().filter_map(|row| row.get(column)).chain(heads.get(column));
            cells.map(|text| width(text)).max().unwrap_or(0).min(room)
        };
        let mut widths = Vec::from_iter((0..count).map(natural));

        let used = |widths: &[usize]| {
            widths.iter().filter(|own| **own > 0).map(|own| own + GAP).sum::<usize>()
        };
        while used(&widths) > room + GAP
            && let Some(widest) =
                widths.iter_mut().filter(|own| **own > COLUMNS_MIN).max_by_key(|own| **own)
        {
            *widest -= 1;
        }
        Self { context, heads, rows, texts, widths }
    }

    /// `None` for a table without heads.
    pub(crate) fn head(&self) -> Option<Line<'static>> {
        let heads = self.heads.iter().map(|head| (head.as_str(), Meaning::Muted));
        (!self.heads.is_empty()).then(|| self.line(heads))
    }

    /// Those of the row with this index. If it `is_brief`, a long sentence is cut.
    pub(crate) fn lines(&self, index: usize, is_brief: bool) -> Vec<Line<'static>> {
        let ellipsis = self.context.theme.ellipsis();
        let fields = self.rows[index].iter().zip(&self.texts[index]).zip(&self.widths);
        let cells = Vec::from_iter(fields.map(|((field, text), &columns)| {
            let mut parts = match field.text.is_ascii() && !field.text.contains(' ') {
                _ if width(text) <= columns => vec![text.clone()],
                // Names differ at their end.
                true => vec![squeeze(text, columns, ellipsis)],
                false => text::wrap(text, columns),
            };
            if is_brief && parts.len() > BRIEF_LINES {
                let rest = parts.split_off(BRIEF_LINES - 1).join(" ");
                parts.push(cut(&rest, columns, ellipsis));
            }
            (parts, field.meaning)
        }));

        let height = cells.iter().map(|(parts, _)| parts.len()).max().unwrap_or(0);
        let line =
            |place: usize| {
                self.line(cells.iter().map(|(parts, meaning)| {
                    (parts.get(place).map_or("", String::as_str), *meaning)
                }))
            };
        (0..height).map(line).collect()
    }

    fn line<'t>(&self, cells: impl Iterator<Item = (&'t str, Meaning)>) -> Line<'static> {
        let ellipsis = self.context.theme.ellipsis();
        let shown = cells.zip(&self.widths).filter(|(_, columns)| **columns > 0);
        let padded = shown.map(|((text, meaning), columns)| {
            (fit(text, *columns, ellipsis) + &" ".repeat(GAP), meaning)
        });
        self.context.spans(padded.collect())
    }
}

/// Its bars take `history` columns.
fn text_of(context: &ScreenContext<'_>, field: &Field, history: usize) -> String {
    let words = context.words_of(field).replace(char::is_control, " ");
    if let Some(percent) = field.gauge {
        return format!(
            "{} {words}",
            gauge::bar(context.symbols, percent.into(), 100, GAUGE_COLUMNS)
        );
    }
    if field.percents.is_empty() {
        return words;
    }

    let latest = &field.percents[field.percents.len().saturating_sub(history)..];
    let values = Vec::from_iter(latest.iter().copied().map(u64::from));
    format!("{:>history$} {words}", sparkline::bars(context.theme, &values, 100).concat())
}
