//! `column`: aligns a table, or arranges lines in columns. Judged by util-linux 2.38.1.
//!
//! **Not modelled.** A table that is wider than the terminal is not cut.

use podlab_machine::guest::{CommandError, Context, Guest};
use podlab_model::limits::TOOL_INPUT_BYTES;
use unicode_width::UnicodeWidthStr;

use crate::terminal::output_width;
use crate::usage::CommandLine;
use crate::whole_input::{Input, WholeInput};

const TAB_WIDTH: usize = 8;

pub(crate) fn start(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    let line = CommandLine::of(context);
    if !line.has("-t") && (line.has("-N") || line.has("-R")) {
        return Err((1, "option --table required for all --table-*".to_owned()));
    }
    Ok(WholeInput::of_operands(context, run))
}

fn run(line: &CommandLine, inputs: Vec<Input>, context: &mut Context<'_, '_>) -> i32 {
    let mut status = 0;
    let mut text = String::new();
    for Input { name, bytes } in inputs {
        match bytes {
            Ok(bytes) => text += &format!("{}\n", String::from_utf8_lossy(&bytes)),
            Err(error) => {
                context.print_error(&format!("{name}: {error}"));
                status = 1;
            }
        }
    }

    let lines: Vec<&str> = text.split('\n').filter(|line| !line.trim().is_empty()).collect();
    let arranged = if line.has("-t") {
        table(&lines, line)
    } else {
        let width = line.number("-c").unwrap_or_else(|| output_width(context));
        Some(fill(&lines, width.min(u16::MAX.into()), line.has("-x")))
    };

    let Some(arranged) = arranged else {
        context.print_error("the table is larger than podlab stores");
        return 1;
    };
    context.print(&arranged);
    status
}

/// `None` if the padding would make it too large.
fn table(lines: &[&str], line: &CommandLine) -> Option<String> {
    let heading: Vec<&str> =
        line.value("-N").map_or_else(Vec::new, |list| list.split(',').collect());
    let mut rows = Vec::new();
    if !heading.is_empty() && !lines.is_empty() {
        rows.push(heading.clone());
    }
    rows.extend(lines.iter().map(|text| match line.value("-s") {
        Some(separators) => text.split(|c| separators.contains(c)).collect(),
        None => text.split([' ', '\t']).filter(|field| !field.is_empty()).collect(),
    }));

    let mut widths = vec![0; rows.iter().map(Vec::len).max().unwrap_or(0)];
    for row in &rows {
        for (width, cell) in widths.iter_mut().zip(row) {
            *width = cell.width().max(*width);
        }
    }

    let separator = line.value("-o").unwrap_or("  ");
    let row_bytes: u64 = widths.iter().map(|width| (width + separator.len() + 1) as u64).sum();
    if row_bytes * rows.len() as u64 > TOOL_INPUT_BYTES {
        return None;
    }

    let right: Vec<&str> = line.value("-R").unwrap_or_default().split(',').collect();
    let mut text = String::new();
    for row in &rows {
        for (at, width) in widths.iter().enumerate() {
            let cell = row.get(at).copied().unwrap_or_default();
            let padding = " ".repeat(width - cell.width());
            let is_last = at + 1 == widths.len();
            let is_right = right.iter().any(|name| {
                name.parse() == Ok(at + 1) || heading.get(at).is_some_and(|own| own == name)
            });

            text.extend(match (is_right, is_last) {
                (true, false) => [&padding, cell, separator],
                (true, true) => [&padding, cell, "\n"],
                (false, false) => [cell, &padding, separator],
                (false, true) => [cell, "", "\n"],
            });
        }
    }
    Some(text)
}

/// All columns are as wide as the longest line, up to the next tab stop.
fn fill(lines: &[&str], width: usize, fills_rows: bool) -> String {
    let longest = lines.iter().map(|line| line.width()).max().unwrap_or(0);
    let stops = longest / TAB_WIDTH + 1;
    let columns = (width / (stops * TAB_WIDTH)).max(1);
    let rows = lines.len().div_ceil(columns);

    let mut text = String::new();
    for row in 0..rows {
        let (first, step) = if fills_rows { (row * columns, 1) } else { (row, rows) };
        let mut tabs = 0;
        for cell in lines.iter().skip(first).step_by(step).take(columns) {
            text += &"\t".repeat(tabs);
            text += cell;
            tabs = stops - cell.width() / TAB_WIDTH;
        }
        text.push('\n');
    }
    text
}
