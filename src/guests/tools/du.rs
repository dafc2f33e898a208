//! `du`: disk usage of files and directories.

use podlab_machine::fs::{Errno, View};
use podlab_machine::guest::Context;
use podlab_machine::image::executable::Flavour;
use podlab_machine::options::Arguments;

use super::ls::child_path;
use super::ls::{FileInfo, lstat};
use super::memory::human_size;

struct Entry {
    name: String,
    depth: usize,
    is_directory: bool,
    bytes: u64,
}

/// `du [-a] [-b] [-c] [-d depth] [-h] [-m] [-s] path…`
pub fn du(context: &mut Context<'_, '_>) -> i32 {
    let arguments = Arguments::parse(&context.argv[1..], "d");
    let has = |letter: char| arguments.letters.contains(letter);
    let is_gnu = context.flavour == Flavour::Gnu;
    let max_depth = if has('s') { 0 } else { arguments.number('d').unwrap_or(usize::MAX) };

    let here = [".".to_owned()];
    let operands = if arguments.operands.is_empty() { &here[..] } else { &arguments.operands };
    let mut status = 0;
    let mut total = 0;
    for operand in operands {
        let file = context.path(operand);
        let size_of_file: fn(&FileInfo) -> u64 =
            if has('b') { |row| row.size } else { FileInfo::disk_usage };
        match context.view().and_then(|view| walk(&view, &file, operand, size_of_file)) {
            Ok(entries) => {
                // The operand itself comes last and holds the sum.
                total += entries.last().map_or(0, |entry| entry.bytes);
                let is_shown = |entry: &&Entry| {
                    entry.depth == 0
                        || (entry.depth <= max_depth && (entry.is_directory || has('a')))
                };
                for entry in entries.iter().filter(is_shown) {
                    context.print_line(&format!(
                        "{}\t{}",
                        format_size(entry.bytes, &arguments.letters, is_gnu),
                        entry.name
                    ));
                }
            }
            Err(error) => {
                let text =
                    if is_gnu { format!("cannot access '{operand}'") } else { operand.clone() };
                context.print_error(&format!("{text}: {error}"));
                status = 1;
            }
        }
    }

    if has('c') {
        context.print_line(&format!("{}\ttotal", format_size(total, &arguments.letters, is_gnu)));
    }
    status
}

/// Lists a tree in post-order. The size of a directory includes its contents.
fn walk(
    view: &View<'_>,
    file: &str,
    name: &str,
    size_of_file: fn(&FileInfo) -> u64,
) -> Result<Vec<Entry>, Errno> {
    let mut pending = vec![(file.to_owned(), name.to_owned(), 0)];
    let mut found = Vec::new();
    while let Some((file, name, depth)) = pending.pop() {
        let row = match lstat(view, &file, &name) {
            Ok(row) => row,
            Err(error) if depth == 0 => return Err(error),
            // The path exists only because something is mounted below it.
            Err(_) => continue,
        };

        let is_directory = row.kind == 'd';
        if is_directory {
            let inner = view.list(&file).unwrap_or_default();
            pending.extend(
                inner
                    .iter()
                    .map(|inner| (child_path(&file, inner), child_path(&name, inner), depth + 1)),
            );
        }
        found.push(Entry { bytes: size_of_file(&row), name, depth, is_directory });
    }

    // Reversing puts each directory after its contents.
    found.reverse();

    // `sums[depth]` collects the entries seen so far of the directory that is still to come.
    let mut sums: Vec<u64> = Vec::new();
    for entry in &mut found {
        sums.resize(sums.len().max(entry.depth + 2), 0);
        entry.bytes += std::mem::take(&mut sums[entry.depth + 1]);
        sums[entry.depth] += entry.bytes;
    }
    Ok(found)
}

fn format_size(bytes: u64, letters: &str, is_gnu: bool) -> String {
    if letters.contains('h') {
        human_size(bytes, is_gnu)
    } else if letters.contains('b') {
        bytes.to_string()
    } else if letters.contains('m') {
        bytes.div_ceil(1 << 20).to_string()
    } else {
        (bytes / 1_024).to_string()
    }
}
