//! `ls`.
//!
//! **Not modelled.** `LS_COLORS`: colours are the defaults for directories, links and programs.

use std::cmp::Reverse;

use podlab_engine::Sort;
use podlab_guest_common::operand;
use podlab_guest_common::users::{NamesById, group_names, user_names};
use podlab_machine::fs::view::NodeRef;
use podlab_machine::fs::{Errno, Meta, View, path};
use podlab_machine::guest::{CommandError, Context, Pace, Step};
use podlab_machine::image::executable::Flavour;
use podlab_model::time::EPOCH_UNIX_SECONDS;

use super::memory::human_size;
use crate::ls_layout::Layout;
use crate::paced::{FileWork, Planned};
use crate::stat::inode;
use crate::usage::{CommandLine, fail_usage};

/// The allocation unit of files, and the size of a directory.
const BLOCK_SIZE: u64 = 4_096;

/// A file as `ls`, `stat` and `du` show it.
#[derive(Clone, Debug)]
pub(super) struct FileInfo {
    pub(super) name: String,
    /// `-`, `d`, `l`
    pub(super) kind: char,
    pub(super) meta: Meta,
    pub(super) size: u64,
    /// ` -> target` for a symbolic link, otherwise empty.
    pub(super) target: String,
}

impl FileInfo {
    /// In bytes.
    pub(super) fn disk_usage(&self) -> u64 {
        if self.kind == 'l' { 0 } else { self.size.div_ceil(BLOCK_SIZE) * BLOCK_SIZE }
    }
}

/// The options of a listing.
#[derive(Clone, Debug)]
struct Listing {
    letters: String,
    layout: Layout,
    flavour: Flavour,
    users: NamesById,
    groups: NamesById,
}

/// A running `ls`. It looks at all operands, prints the files among them, and then the directories.
#[derive(Clone, Debug)]
pub(crate) struct Ls {
    listing: Listing,
    /// Those that have not been looked at, the next one last.
    operands: Vec<String>,
    files: Vec<FileInfo>,
    /// The names of those that are still to be listed, the next one last.
    directories: Vec<String>,
    has_titles: bool,
    has_printed: bool,
    status: i32,
}

pub(crate) fn plan(context: &mut Context<'_, '_>) -> Planned<Ls> {
    let line = CommandLine::of(context);
    let layout = Layout::new(&line, context).map_err(|text| fail_usage(&text, context))?;
    let letters: String =
        line.options.iter().filter_map(|given| given.key.chars().nth(1)).collect();

    let container =
        context.kernel.sandbox.processes.get(&context.host).and_then(|process| process.container);
    let (users, groups) =
        match container.filter(|_| letters.contains('l') && !letters.contains('n')) {
            Some(container) => {
                (user_names(container, context.kernel), group_names(container, context.kernel))
            }
            None => Default::default(),
        };
    let listing = Listing { letters, layout, flavour: context.flavour, users, groups };

    let mut operands: Vec<String> = line.operands.into_iter().rev().collect();
    if operands.is_empty() {
        operands.push(".".to_owned());
    }
    Ok(Ls {
        has_titles: operands.len() > 1 || listing.has('R'),
        listing,
        operands,
        files: Vec::new(),
        directories: Vec::new(),
        has_printed: false,
        status: 0,
    })
}

impl FileWork for Ls {
    fn advance(&mut self, context: &mut Context<'_, '_>, pace: &mut Pace) -> Result<(), Step> {
        let Some(operand) = self.operands.pop() else {
            let directory = self.directories.pop().ok_or(Step::exit(self.status))?;
            self.list_directory(&directory, context, pace);
            return Ok(());
        };

        self.look_at(operand, context);
        if self.operands.is_empty() {
            self.directories.stable_sort_by(|one, other| other.cmp(one));
            self.listing.sort(&mut self.files);
            context.print(&self.listing.format_rows(&self.files));
            self.has_printed = !self.files.is_empty();
        }
        Ok(())
    }
}

impl Ls {
    fn look_at(&mut self, operand: String, context: &mut Context<'_, '_>) {
        let listing = &self.listing;
        let full = context.path(&operand);
        let cwd = context.cwd();
        let found = context.view().and_then(|view| {
            operand::check(&operand, &cwd, &view)?;
            let row = listing.file_info(&view, &full, &operand)?;
            Ok((row, view.find(&full).is_ok_and(is_directory)))
        });

        match found {
            // The long format shows a link itself; the short format follows it.
            Ok((row, true))
                if !listing.has('d')
                    && (row.kind == 'd' || !listing.has('l') || operand.ends_with('/')) =>
            {
                self.directories.push(operand);
            }
            Ok((row, _)) => self.files.push(row),
            Err(error) => self.fail(&operand, error, context),
        }
    }

    fn list_directory(&mut self, name: &str, context: &mut Context<'_, '_>, pace: &mut Pace) {
        let gap = if std::mem::replace(&mut self.has_printed, true) { "\n" } else { "" };
        let title = if self.has_titles { format!("{gap}{name}:\n") } else { String::new() };

        let listing = &self.listing;
        let full = context.path(name);
        let rows = match context.view().and_then(|view| listing.read_directory(&view, &full)) {
            Ok(rows) => rows,
            Err(error) => return self.fail(name, error, context),
        };
        pace.count_files(rows.len());

        // What lies below is listed next.
        if listing.has('R') {
            let inner = rows.iter().rev().filter(|row| row.kind == 'd');
            let inner = inner.filter(|row| row.name != "." && row.name != "..");
            self.directories.extend(inner.map(|row| child_path(name, &row.name)));
        }
        context.print(&(title + &listing.total_line(&rows) + &listing.format_rows(&rows)));
    }

    fn fail(&mut self, name: &str, error: Errno, context: &mut Context<'_, '_>) {
        let (code, text) = self.listing.access_error(name, error);
        self.status = code;
        context.print_error(&text);
    }
}

fn is_directory(found: NodeRef<'_>) -> bool {
    matches!(found, NodeRef::Directory(_))
}

impl Listing {
    fn has(&self, letter: char) -> bool {
        self.letters.contains(letter)
    }

    fn access_error(&self, name: &str, error: Errno) -> CommandError {
        match (self.flavour, error) {
            (Flavour::Busybox, Errno::Denied) => (1, format!("can't open '{name}': {error}")),
            (Flavour::Busybox, _) => (1, format!("{name}: {error}")),
            (Flavour::Gnu, Errno::Denied) => {
                (2, format!("cannot open directory '{name}': {error}"))
            }
            (Flavour::Gnu, _) => (2, format!("cannot access {}: {error}", operand::quoted(name))),
        }
    }

    /// Follows symbolic links only with `-L`.
    fn file_info(&self, view: &View<'_>, file: &str, name: &str) -> Result<FileInfo, Errno> {
        if self.has('L') {
            view.find(file).map(|found| to_file_info(found, name))
        } else {
            lstat(view, file, name)
        }
    }

    /// The sorted entries of a directory.
    fn read_directory(&self, view: &View<'_>, directory: &str) -> Result<Vec<FileInfo>, Errno> {
        let names = view.list(directory)?;
        let dot_entries = [".", ".."].into_iter().filter(|_| self.has('a'));
        let visible = names
            .iter()
            .map(|name| &**name)
            .filter(|name| self.has('a') || self.has('A') || !name.starts_with('.'));
        let mut rows: Vec<FileInfo> = dot_entries
            .chain(visible)
            .map(|name| self.file_info(view, &path::absolute(directory, name), name))
            .collect::<Result<_, _>>()?;
        self.sort(&mut rows);
        Ok(rows)
    }

    fn sort(&self, rows: &mut [FileInfo]) {
        if self.has('U') {
            // The directory's own order.
        } else if self.has('t') {
            rows.stable_sort_by(|one, other| {
                (Reverse(one.meta.modified), &one.name)
                    .cmp(&(Reverse(other.meta.modified), &other.name))
            });
        } else if self.has('S') {
            rows.stable_sort_by(|one, other| {
                (Reverse(one.size), &one.name).cmp(&(Reverse(other.size), &other.name))
            });
        } else {
            rows.stable_sort_by(|one, other| one.name.cmp(&other.name));
        }

        if self.has('r') {
            rows.reverse();
        }
    }

    /// The `total` line that starts the long format.
    fn total_line(&self, rows: &[FileInfo]) -> String {
        let disk_usage: u64 = rows.iter().map(FileInfo::disk_usage).sum();
        match (self.has('l') || self.has('n'), self.has('h')) {
            (false, _) => String::new(),
            (true, true) => {
                format!("total {}\n", human_size(disk_usage, self.flavour == Flavour::Gnu))
            }
            (true, false) => format!("total {}\n", disk_usage / 1_024),
        }
    }

    fn format_rows(&self, rows: &[FileInfo]) -> String {
        let number = |row: &FileInfo| match self.has('i') {
            true => format!("{:>7} ", inode(&row.name)),
            false => String::new(),
        };

        if !self.has('l') && !self.has('n') {
            if !self.has('i') {
                return self.layout.arrange(rows);
            }
            let line = |row| format!("{}{}\n", number(row), self.layout.label(row, false).text);
            return rows.iter().map(line).collect();
        }

        let cells: Vec<[String; 3]> = rows
            .iter()
            .map(|row| {
                let size = if self.has('h') {
                    human_size(row.size, self.flavour == Flavour::Gnu)
                } else {
                    row.size.to_string()
                };
                [
                    name_or_id(&self.users, row.meta.owner),
                    name_or_id(&self.groups, row.meta.group),
                    size,
                ]
            })
            .collect();

        // busybox has fixed columns, GNU's are as wide as they must be.
        let width = |at: usize, fixed: usize| match self.flavour {
            Flavour::Gnu => cells.iter().map(|cells| cells[at].len()).max().unwrap_or(0),
            Flavour::Busybox => fixed,
        };
        let users = width(0, 8);
        let groups = width(1, 8);
        let sizes = width(2, if self.has('h') { 7 } else { 9 });
        let links = if self.flavour == Flavour::Gnu { "1" } else { "   1" };

        let line = |(row, [user, group, size]): (&FileInfo, &[String; 3])| {
            let bits = format_mode(row);
            let time = format_mtime(row);
            let name = self.layout.label(row, true).text;
            let target = &row.target;
            let number = number(row);
            format!(
                "{number}{bits} {links} {user:<users$} {group:<groups$} {size:>sizes$} {time} {name}{target}\n"
            )
        };
        rows.iter().zip(&cells).map(line).collect()
    }
}

fn format_mtime(row: &FileInfo) -> String {
    let seconds = EPOCH_UNIX_SECONDS + i64::try_from(row.meta.modified.as_secs()).unwrap_or(0);
    let time =
        jiff::Timestamp::from_second(seconds).map(|time| time.to_zoned(jiff::tz::TimeZone::UTC));
    time.ok()
        .and_then(|time| jiff::fmt::strtime::format("%b %e %H:%M", &time).ok())
        .unwrap_or_default()
}

/// Does not follow a final symbolic link.
pub(super) fn lstat(view: &View<'_>, file: &str, name: &str) -> Result<FileInfo, Errno> {
    let place = view.resolve_link(file)?;
    view.node_at(&place).map_or_else(|| view.find(file), Ok).map(|found| to_file_info(found, name))
}

fn to_file_info(found: NodeRef<'_>, name: &str) -> FileInfo {
    let name = name.to_owned();
    match found {
        NodeRef::File(file) if file.meta.is_device() => FileInfo {
            name,
            kind: 'c',
            meta: Meta::root(file.meta.mode & 0o777),
            size: 0,
            target: String::new(),
        },
        NodeRef::File(file) => {
            FileInfo { name, kind: '-', meta: file.meta, size: file.len(), target: String::new() }
        }
        NodeRef::Directory(directory) => FileInfo {
            name,
            kind: 'd',
            meta: directory.meta,
            size: BLOCK_SIZE,
            target: String::new(),
        },
        NodeRef::Link(target) => FileInfo {
            name,
            kind: 'l',
            meta: Meta::root(0o777),
            size: target.len() as u64,
            target: format!(" -> {target}"),
        },
    }
}

/// `-rw-r--r--`
pub(super) fn format_mode(row: &FileInfo) -> String {
    let has = |bit: u16| row.meta.mode >> bit & 1 == 1;
    let mut text = String::from(row.kind);
    // The setuid, setgid and sticky bits take the place of `x`, in upper case if `x` is not set.
    for (shift, special_bit, special) in [(6, 11, 's'), (3, 10, 's'), (0, 9, 't')] {
        text.push(if has(shift + 2) { 'r' } else { '-' });
        text.push(if has(shift + 1) { 'w' } else { '-' });
        text.push(match (has(special_bit), has(shift)) {
            (true, true) => special,
            (true, false) => special.to_ascii_uppercase(),
            (false, true) => 'x',
            (false, false) => '-',
        });
    }
    text
}

/// Joins with one slash and resolves nothing, so that a path is shown as it was typed.
pub(super) fn child_path(directory: &str, name: &str) -> String {
    format!("{}/{name}", directory.trim_end_matches('/'))
}

fn name_or_id(names: &NamesById, id: u32) -> String {
    names.get(&id).cloned().unwrap_or_else(|| id.to_string())
}
