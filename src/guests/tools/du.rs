//! `du`: disk usage of files and directories.

use podlab_machine::guest::{Context, Pace, Step};
use podlab_machine::image::executable::Flavour;
use podlab_machine::options::Arguments;

use super::ls::{child_path, lstat};
use super::memory::human_size;
use crate::files::check_operand;
use crate::paced::{FileWork, Planned};

/// A running `du`.
#[derive(Clone, Debug)]
pub(crate) struct Du {
    letters: String,
    max_depth: usize,
    /// The directories that are being summed up, the innermost last. The first one stands for the
    /// command line.
    open: Vec<OpenDirectory>,
    status: i32,
}

#[derive(Clone, Debug)]
struct OpenDirectory {
    name: String,
    /// The paths of the entries that are not counted yet, the next one last.
    unvisited: Vec<String>,
    bytes: u64,
}

pub(crate) fn plan(context: &mut Context<'_, '_>) -> Planned<Du> {
    let arguments = Arguments::parse(&context.argv[1..], "d");
    let is_summary = arguments.letters.contains('s');
    let max_depth = if is_summary { 0 } else { arguments.number('d').unwrap_or(usize::MAX) };

    let mut unvisited: Vec<String> = arguments.operands.into_iter().rev().collect();
    if unvisited.is_empty() {
        unvisited.push(".".to_owned());
    }
    let all = OpenDirectory { name: "total".to_owned(), unvisited, bytes: 0 };
    Ok(Du { letters: arguments.letters, max_depth, open: vec![all], status: 0 })
}

impl FileWork for Du {
    fn advance(&mut self, context: &mut Context<'_, '_>, _: &mut Pace) -> Result<(), Step> {
        if let Some(name) = self.open.last_mut().and_then(|directory| directory.unvisited.pop()) {
            self.visit(name, context);
            return Ok(());
        }

        let OpenDirectory { name, bytes, .. } = self.open.pop().ok_or(Step::exit(self.status))?;
        let is_total = self.open.is_empty();
        self.add(&name, bytes, !is_total || self.letters.contains('c'), context);
        Ok(())
    }
}

impl Du {
    fn visit(&mut self, name: String, context: &mut Context<'_, '_>) {
        let is_operand = self.open.len() == 1;
        let path = context.path(&name);
        let found = check_operand(&name, context).and_then(|()| context.view());
        let row = match found.and_then(|view| lstat(&view, &path, &name)) {
            Ok(row) => row,
            Err(error) if is_operand => {
                let is_gnu = context.flavour == Flavour::Gnu;
                let text = if is_gnu { format!("cannot access '{name}'") } else { name };
                context.print_error(&format!("{text}: {error}"));
                self.status = 1;
                return;
            }
            // The path exists only because something is mounted below it.
            Err(_) => return,
        };

        let bytes = if self.letters.contains('b') { row.size } else { row.disk_usage() };
        if row.kind != 'd' {
            return self.add(&name, bytes, is_operand || self.letters.contains('a'), context);
        }

        let names = context.view().and_then(|view| view.list(&path)).unwrap_or_default();
        let unvisited = names.iter().rev().map(|inner| child_path(&name, inner)).collect();
        self.open.push(OpenDirectory { name, unvisited, bytes });
    }

    /// Adds an entry to the directory that it is in.
    fn add(&mut self, name: &str, bytes: u64, has_line: bool, context: &mut Context<'_, '_>) {
        if has_line && self.open.len().saturating_sub(1) <= self.max_depth {
            let size = format_size(bytes, &self.letters, context.flavour == Flavour::Gnu);
            context.print_line(&format!("{size}\t{name}"));
        }
        if let Some(directory) = self.open.last_mut() {
            directory.bytes = directory.bytes.saturating_add(bytes);
        }
    }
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
