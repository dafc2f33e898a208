//! How `mysql` prints rows.

use unicode_width::UnicodeWidthStr;

use crate::mysql::protocol::ResultSet;

/// Source: `MAX_COLUMN_LENGTH` of the client.
const WIDTH_MAX: usize = 1_024;

fn lines(set: &ResultSet, has_titles: bool) -> Vec<Vec<&str>> {
    let mut lines = Vec::new();
    if has_titles {
        lines.push(set.columns.iter().map(|(title, _)| title.as_str()).collect());
    }
    for row in &set.rows {
        lines.push(row.iter().map(|cell| cell.as_deref().unwrap_or("NULL")).collect());
    }
    lines
}

/// The format for scripts: cells separated by tabs.
pub(super) fn tabbed(set: &ResultSet, has_titles: bool) -> String {
    lines(set, has_titles)
        .iter()
        .map(|line| line.iter().map(|cell| escape(cell)).collect::<Vec<_>>().join("\t") + "\n")
        .collect()
}

fn escape(cell: &str) -> String {
    cell.replace('\\', "\\\\").replace('\n', "\\n").replace('\t', "\\t")
}

/// The format for terminals, with numbers aligned to the right.
pub(super) fn boxed(set: &ResultSet, has_titles: bool) -> String {
    let lines = lines(set, has_titles);
    let widths: Vec<usize> = (0..set.columns.len()).map(|at| column_width(&lines, at)).collect();

    let rule =
        widths.iter().fold("+".to_owned(), |rule, width| rule + &"-".repeat(width + 2) + "+")
            + "\n";

    let mut text = rule.clone();
    for (index, line) in lines.iter().enumerate() {
        let is_title = has_titles && index == 0;
        for ((cell, width), (_, is_number)) in line.iter().zip(&widths).zip(&set.columns) {
            let gap = " ".repeat(width.saturating_sub(cell.width()));
            text += &if *is_number && !is_title {
                format!("| {gap}{cell} ")
            } else {
                format!("| {cell}{gap} ")
            };
        }
        text = text + "|\n" + if is_title { &rule } else { "" };
    }
    text + &rule
}

fn column_width(lines: &[Vec<&str>], at: usize) -> usize {
    lines
        .iter()
        .filter_map(|line| line.get(at))
        .map(|cell| cell.width())
        .max()
        .unwrap_or(0)
        .min(WIDTH_MAX)
}

/// The format of `\G`: a line for each column.
pub(super) fn vertical(set: &ResultSet) -> String {
    let width =
        set.columns.iter().map(|(title, _)| title.width()).max().unwrap_or(0).min(WIDTH_MAX);
    let mut text = String::new();
    for (line, number) in lines(set, false).iter().zip(1..) {
        text += &format!("{0} {number}. row {0}\n", "*".repeat(27));
        text.extend(
            set.columns
                .iter()
                .zip(line)
                .map(|((title, _), cell)| format!("{title:>width$}: {cell}\n")),
        );
    }
    text
}
