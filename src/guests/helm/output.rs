//! Tables, and `-o json` and `-o yaml`.

use podlab_gotemplate::Value;

use crate::encoding;
use crate::flags::Flags;

/// The value as `-o` asks for it; `None` for a table.
pub(crate) fn structured(flags: &Flags, value: &dyn Fn() -> Value) -> Option<String> {
    match flags.output.or_empty() {
        "json" => Some(encoding::write_json(&value()) + "\n"),
        "yaml" => Some(encoding::write_yaml(encoding::to_json(&value()))),
        _ => None,
    }
}

/// A column: its heading in a table, and its key in JSON.
pub(crate) type Column = (&'static str, &'static str);

/// Rows as `-o`, `--no-headers` and `--max-col-width` ask for them.
pub(crate) fn rows(flags: &Flags, columns: &[Column], rows: &[Vec<Value>]) -> String {
    let keys = columns.iter().map(|(_, key)| *key);
    let as_list = || {
        Value::list(
            rows.iter()
                .map(|row| encoding::ordered(keys.clone().zip(row.iter().cloned()).collect()))
                .collect(),
        )
    };
    if let Some(text) = structured(flags, &as_list) {
        return text;
    }

    let mut cells = Vec::new();
    if !flags.no_headers {
        cells.push(columns.iter().map(|(heading, _)| (*heading).to_owned()).collect());
    }
    cells.extend(rows.iter().map(|row| row.iter().map(cell_text).collect()));
    table(
        &cells,
        flags.max_col_width.map_or(0, |width| usize::try_from(width).unwrap_or(usize::MAX)),
    )
}

fn cell_text(value: &Value) -> String {
    podlab_gotemplate::format::display(value).unwrap_or_else(|limit| limit.to_string())
}

/// Cells are padded, the last too, and parted by tabs. A `width_max` of 0 is no limit.
///
/// Source: `github.com/gosuri/uitable`.
fn table(rows: &[Vec<String>], width_max: usize) -> String {
    let mut widths = vec![0; rows.first().map_or(0, Vec::len)];
    for (column, cell) in rows.iter().flat_map(|row| row.iter().enumerate()) {
        let lengths = cell.lines().map(|line| line.chars().count());
        widths[column] = lengths.fold(widths[column], usize::max);
    }
    if width_max > 0 {
        widths.iter_mut().for_each(|width| *width = width_max.min(*width));
    }

    let mut text = String::new();
    for row in rows {
        let cells: Vec<String> =
            row.iter().zip(&widths).map(|(cell, width)| resize(cell, *width)).collect();
        let height = cells.iter().map(|cell| cell.split('\n').count()).max().unwrap_or(1);
        for line in 0..height {
            let parts = cells.iter().zip(&widths).map(|(cell, width)| {
                cell.split('\n').nth(line).map_or_else(|| " ".repeat(*width), str::to_owned)
            });
            text += &parts.collect::<Vec<_>>().join("\t");
            text.push('\n');
        }
    }
    if text.is_empty() { "\n".to_owned() } else { text }
}

fn resize(cell: &str, width: usize) -> String {
    match width.checked_sub(cell.chars().count()) {
        Some(lacking) => cell.to_owned() + &" ".repeat(lacking),
        None => cell.chars().take(width.saturating_sub(3)).chain("...".chars()).collect(),
    }
}
