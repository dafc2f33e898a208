//! Prints the closing table of an experiment.

use std::io::{self, Write};

use podlab_app::outcome::closing::{Row, UNKNOWN, rows};
use podlab_app::symbols::Meaning;
use podlab_app::text::{fit, width};
use podlab_lab::Programme;
use podlab_tui::widget::text::wrap;

use super::page::Page;

/// Longer names of failures and targets are cut.
const NAME_COLUMNS_MAX: usize = 20;
/// Two blanks before each of the six columns, and the sign of the expectations.
const FIXED_COLUMNS: usize = 13;

pub(super) fn write(programme: &Programme, page: &mut Page<'_, '_>) -> io::Result<()> {
    let rows = rows(programme, page.locale);
    let widest = |cell: fn(&Row) -> &str| rows.iter().map(|it| width(cell(it))).fold(0, usize::max);
    let [numbers, losses] = [widest(|it| &it.number), widest(|it| &it.lost)];
    let [names, targets] =
        [widest(|it| &it.name), widest(|it| &it.target)].map(|it| it.min(NAME_COLUMNS_MAX));
    let results = widest(|it| &it.result)
        .min(page.columns - FIXED_COLUMNS - numbers - names - targets - losses);

    for row in &rows {
        let meaning = if row.number.is_empty() { Meaning::Muted } else { Meaning::Text };
        let [name, target] = [(&row.name, names), (&row.target, targets)]
            .map(|(it, columns)| fit(it, columns, page.symbols.ellipsis()));
        let mut lines = wrapped(&row.result, results).into_iter();
        let first = lines.next().unwrap_or_default();
        let is_last_cell = row.lost.is_empty() && row.is_met.is_none();

        page.out.paint(Meaning::Accent, format_args!("  {:>numbers$}", row.number))?;
        let cells = format!("  {name}  {target}  {}", fit(first.trim_end(), results, ""));
        page.out.paint(meaning, if is_last_cell { cells.trim_end() } else { &cells })?;
        if !is_last_cell && losses > 0 {
            let is_loss = row.lost.starts_with(|it| ('1'..='9').contains(&it));
            let gap = " ".repeat(losses + 2 - width(&row.lost));
            page.out.paint(if is_loss { Meaning::Bad } else { meaning }, gap + &row.lost)?;
        }
        if let Some(is_met) = row.is_met {
            let meaning = if is_met { Meaning::Good } else { Meaning::Bad };
            page.out.paint(meaning, format_args!("  {}", page.symbols.symbol(meaning)))?;
        }
        page.gap()?;

        for line in lines {
            write!(page.out, "{}", " ".repeat(numbers + names + targets + 8))?;
            page.out.line(meaning, line.trim_end())?;
        }
    }

    if rows.iter().any(|row| row.lost == UNKNOWN) {
        page.say("  ", Meaning::Muted, &page.locale.text("experiment-unknown-losses"))?;
    }
    if rows.is_empty() { Ok(()) } else { page.gap() }
}

/// Breaks a result between its phrases, and within one only if that is too long.
fn wrapped(result: &str, columns: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for phrase in result.split_inclusive([';', '；']) {
        match lines.last_mut() {
            Some(last) if width(last) + width(phrase) <= columns => *last += phrase,
            _ => lines.extend(wrap(phrase.trim(), columns)),
        }
    }
    lines
}
