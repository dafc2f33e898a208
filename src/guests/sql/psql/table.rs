//! Tables as `psql` prints them. Source: recordings of psql 18; `print.c` for the layout.

use crate::postgres::protocol::StatementResult;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OutputFormat {
    Aligned,
    /// `-A`
    Unaligned,
    /// `--csv`
    Csv,
}

/// The print options.
#[derive(Clone, Debug)]
pub(crate) struct Style {
    pub(crate) format: OutputFormat,
    /// `-t`: rows only.
    pub(crate) is_tuples_only: bool,
    /// `-x`: each row on lines of its own.
    pub(crate) is_expanded: bool,
    pub(crate) separator: String,
    pub(crate) null: String,
}

impl Default for Style {
    fn default() -> Self {
        Self {
            format: OutputFormat::Aligned,
            is_tuples_only: false,
            is_expanded: false,
            separator: "|".into(),
            null: String::new(),
        }
    }
}

/// Each name, and whether the column holds numbers, which are aligned to the right.
type Columns = [(String, bool)];

/// Empty for a result without columns.
pub(crate) fn format_table(table: &StatementResult, style: &Style) -> String {
    let Some(columns) = &table.columns else { return String::new() };
    let rows: Vec<Vec<String>> = table
        .rows
        .iter()
        .map(|row| row.iter().map(|cell| cell.as_ref().unwrap_or(&style.null).clone()).collect())
        .collect();

    let footer = match &table.footer {
        _ if style.is_tuples_only => String::new(),
        Some(lines) => {
            lines.iter().filter(|line| !line.is_empty()).map(|line| format!("{line}\n")).collect()
        }
        None if style.is_expanded => String::new(),
        None if rows.len() == 1 => "(1 row)\n".into(),
        None => format!("({} rows)\n", rows.len()),
    };

    match style.format {
        OutputFormat::Csv => csv(columns, &rows, style),
        OutputFormat::Unaligned if style.is_expanded => expanded_unaligned(columns, &rows, style),
        OutputFormat::Unaligned => unaligned(&table.title, columns, &rows, style) + &footer,
        OutputFormat::Aligned if style.is_expanded => expanded(columns, &rows) + "\n",
        OutputFormat::Aligned => aligned(&table.title, columns, &rows, style) + &footer + "\n",
    }
}

fn width(text: &str) -> usize {
    text.lines().map(unicode_width::UnicodeWidthStr::width).max().unwrap_or(0)
}

fn centered(text: &str, column_width: usize) -> String {
    let padding = column_width.saturating_sub(width(text));
    format!("{}{text}{}", " ".repeat(padding / 2), " ".repeat(padding - padding / 2))
}

fn aligned(title: &str, columns: &Columns, rows: &[Vec<String>], style: &Style) -> String {
    let widths: Vec<usize> = columns
        .iter()
        .enumerate()
        .map(|(at, (name, _))| width(name).max(widest(rows, at)))
        .collect();

    let mut text = String::new();
    if !style.is_tuples_only {
        if !title.is_empty() {
            // Each column has a space on both sides, and all but the last a bar.
            let total = widths.iter().map(|width| width + 3).sum::<usize>().saturating_sub(1);
            text += &format!("{}{title}\n", " ".repeat(total.saturating_sub(width(title)) / 2));
        }
        let names = columns
            .iter()
            .zip(&widths)
            .map(|((name, _), width)| format!(" {} ", centered(name, *width)));
        text += &(names.collect::<Vec<_>>().join("|") + "\n");
        text += &(widths.iter().map(|width| "-".repeat(width + 2)).collect::<Vec<_>>().join("+")
            + "\n");
    }

    for row in rows {
        text += &aligned_row(columns, &widths, row);
    }
    text
}

fn widest(rows: &[Vec<String>], index: usize) -> usize {
    rows.iter().map(|row| width(&row[index])).max().unwrap_or(0)
}

/// A row is as high as its tallest multi-line cell.
fn aligned_row(columns: &Columns, widths: &[usize], row: &[String]) -> String {
    let cells: Vec<Vec<&str>> = row.iter().map(|cell| cell.split('\n').collect()).collect();
    let height = cells.iter().map(Vec::len).max().unwrap_or(1);

    let mut text = String::new();
    for at in 0..height {
        let mut parts = Vec::new();
        for (index, ((_, is_right), column_width)) in columns.iter().zip(widths).enumerate() {
            let cell_line = cells[index].get(at).copied().unwrap_or_default();
            let continues = at + 1 < cells[index].len();
            let padding = " ".repeat(column_width.saturating_sub(width(cell_line)));
            let is_last = index + 1 == columns.len();
            parts.push(match (is_right, continues) {
                (true, _) => format!(" {padding}{cell_line}{}", if is_last { "" } else { " " }),
                // A `+` marks a cell that continues on the next line.
                (false, true) => format!(" {cell_line}{padding}+"),
                (false, false) if is_last => format!(" {cell_line}"),
                (false, false) => format!(" {cell_line}{padding} "),
            });
        }
        text += &(parts.join("|") + "\n");
    }
    text
}

fn expanded(columns: &Columns, rows: &[Vec<String>]) -> String {
    let names = columns.iter().map(|(name, _)| width(name)).max().unwrap_or(0);
    let values = rows.iter().flatten().map(|cell| width(cell)).max().unwrap_or(0);

    let mut text = String::new();
    for (row, number) in rows.iter().zip(1..) {
        let head = format!("-[ RECORD {number} ]");
        let rule = format!("{}+{}", "-".repeat(names + 1), "-".repeat(values + 1));
        // The heading overwrites the start of the rule.
        text += &format!("{head}{}\n", rule.get(head.len()..).unwrap_or_default());
        for ((name, _), cell) in columns.iter().zip(row) {
            text += &format!("{name:<names$} | {cell}\n");
        }
    }
    text
}

fn expanded_unaligned(columns: &Columns, rows: &[Vec<String>], style: &Style) -> String {
    rows.iter().map(|row| unaligned_record(columns, row, style)).collect::<Vec<_>>().join("\n")
}

fn unaligned_record(columns: &Columns, row: &[String], style: &Style) -> String {
    let pairs = columns
        .iter()
        .zip(row)
        .map(|((name, _), cell)| format!("{name}{}{cell}\n", style.separator));
    pairs.collect::<String>()
}

fn csv(columns: &Columns, rows: &[Vec<String>], style: &Style) -> String {
    let mut text = String::new();
    if !style.is_tuples_only {
        text += &csv_line(columns.iter().map(|(name, _)| name));
    }
    text.extend(rows.iter().map(|row| csv_line(row.iter())));
    text
}

fn csv_line<'a>(cells: impl Iterator<Item = &'a String>) -> String {
    let quoted = cells.map(|cell| {
        if cell.contains(['"', ',', '\n']) {
            format!("\"{}\"", cell.replace('"', "\"\""))
        } else {
            cell.clone()
        }
    });
    quoted.collect::<Vec<_>>().join(",") + "\n"
}

fn unaligned(title: &str, columns: &Columns, rows: &[Vec<String>], style: &Style) -> String {
    let mut text = String::new();
    if !style.is_tuples_only {
        if !title.is_empty() {
            text += &format!("{title}\n");
        }
        let names: Vec<&str> = columns.iter().map(|(name, _)| name.as_str()).collect();
        text += &(names.join(&style.separator) + "\n");
    }

    text.extend(rows.iter().map(|row| row.join(&style.separator) + "\n"));
    text
}
