//! `diff` of two directories, entry by entry.

use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_machine::fs::path;
use podlab_machine::fs::view::NodeRef;
use podlab_machine::guest::{Context, FileReader, GuestContext, ReadError, Step};
use podlab_machine::image::executable::Flavour;
use podlab_machine::ready;
use podlab_model::limits::TOOL_INPUT_BYTES;

use super::diff::{compare, file_header};
use super::{Input, TextTool};
use crate::ls::child_path;

const DIFFERENT: i32 = 1;
const TROUBLE: i32 = 2;

#[derive(Clone, Debug)]
pub(super) struct Walk {
    /// As given on the command line.
    roots: [String; 2],
    /// The next one last.
    pending: Vec<Entry>,
    reader: FileReader,
    status: i32,
}

#[derive(Clone, Debug)]
struct Entry {
    /// The path below both roots.
    path: String,
    exists: [bool; 2],
}

/// `Some` if both operands are directories. If only one is, it is replaced by its file that has the
/// name of the other.
pub(super) fn plan(operands: &mut [String], context: &mut Context<'_, '_>) -> Option<Walk> {
    let [one, two] = operands else { return None };
    let ctx = &mut GuestContext::new(context.host, context.kernel);

    match (is_directory(one, ctx), is_directory(two, ctx)) {
        (true, true) => {
            let roots = [one.clone(), two.clone()];
            let reader = FileReader::new(TOOL_INPUT_BYTES);
            let mut walk = Walk { roots, pending: Vec::new(), reader, status: 0 };
            walk.enter("", ctx);
            return Some(walk);
        }
        (true, false) if two != "-" => *one = child_path(one, path::base_name(two)),
        (false, true) if one != "-" => *two = child_path(two, path::base_name(one)),
        _ => {}
    }
    None
}

fn is_directory(name: &str, ctx: &mut GuestContext<'_, '_>) -> bool {
    let path = ctx.absolute_path(name);
    ctx.view().is_ok_and(|view| matches!(view.find(&path), Ok(NodeRef::Directory(_))))
}

impl Walk {
    pub(super) fn advance(&mut self, tool: &TextTool, ctx: &mut GuestContext<'_, '_>) -> Step {
        while let Some(entry) = self.pending.pop() {
            self.compare_entry(&entry, tool, ctx);
            self.reader.pace.count_files(1);
            ready!(self.reader.pace.pause(ctx.host, ctx.kernel));
        }
        Step::exit(self.status)
    }

    /// The names of a path below the roots, on both sides.
    fn names(&self, below: &str) -> [String; 2] {
        self.roots.each_ref().map(|root| {
            if root.ends_with('/') { format!("{root}{below}") } else { child_path(root, below) }
        })
    }

    /// Adds the entries of a directory, whose path is empty or ends with a slash.
    fn enter(&mut self, below: &str, ctx: &mut GuestContext<'_, '_>) {
        let mut entries: SortedMap<Arc<str>, [bool; 2]> = SortedMap::new();
        for (side, directory) in self.names(below).iter().enumerate() {
            for name in ctx.list(directory).unwrap_or_default() {
                entries.entry(name).or_default()[side] = true;
            }
        }

        for (name, exists) in entries.into_iter().rev() {
            self.pending.push(Entry { path: format!("{below}{name}"), exists });
        }
    }

    fn compare_entry(&mut self, entry: &Entry, tool: &TextTool, ctx: &mut GuestContext<'_, '_>) {
        let names = self.names(&entry.path);
        let are_directories = names.each_ref().map(|name| is_directory(name, ctx));
        let takes_missing = tool.has('N') && !are_directories.contains(&true);
        let [one, two] = &names;

        let difference = match are_directories {
            // With `-N`, a directory that one side lacks is an empty one there.
            _ if entry.exists != [true, true]
                && !takes_missing
                && tool.has('N')
                && tool.has('r') =>
            {
                return self.enter(&format!("{}/", entry.path), ctx);
            }
            _ if entry.exists != [true, true] && !takes_missing => self.only_in(entry, tool),
            [true, true] if tool.has('r') => return self.enter(&format!("{}/", entry.path), ctx),
            [true, true] => {
                return ctx.out.print(&format!("Common subdirectories: {one} and {two}\n"));
            }
            [false, false] => return self.compare_files(&names, entry, tool, ctx),
            [true, false] => {
                format!("File {one} is a directory while file {two} is a regular file")
            }
            [false, true] => {
                format!("File {one} is a regular file while file {two} is a directory")
            }
        };
        ctx.out.print(&format!("{difference}\n"));
        self.status = self.status.max(DIFFERENT);
    }

    fn only_in(&self, entry: &Entry, tool: &TextTool) -> String {
        let root = self.roots[usize::from(!entry.exists[0])].trim_end_matches('/');
        match entry.path.rsplit_once('/').filter(|_| tool.flavour == Flavour::Gnu) {
            Some((below, name)) => format!("Only in {root}/{below}: {name}"),
            None => format!("Only in {root}: {}", entry.path),
        }
    }

    fn compare_files(
        &mut self,
        names: &[String; 2],
        entry: &Entry,
        tool: &TextTool,
        ctx: &mut GuestContext<'_, '_>,
    ) {
        self.reader.release();
        let inputs = [0, 1].map(|side| self.read(&names[side], entry.exists[side], tool, ctx));
        let [Some(one), Some(two)] = &inputs else {
            self.status = TROUBLE;
            return;
        };

        let now = ctx.unix_millis();
        let view = ctx.view().ok();
        let headers = [one, two].map(|text| file_header(text, view.as_ref(), now, tool));

        let mut found = Vec::new();
        if compare(one, two, headers, tool, &mut found) {
            self.status = self.status.max(DIFFERENT);
            if tool.flavour == Flavour::Gnu && !tool.has('q') && !found.starts_with(b"Binary") {
                ctx.out.print(&format!("diff {}{} {}\n", tool.options, one.name, two.name));
            }
        }
        ctx.out.stdout.extend(found);
    }

    /// `None` after a message. With `-N`, a file that does not exist is empty.
    fn read(
        &mut self,
        name: &str,
        exists: bool,
        tool: &TextTool,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Option<Input> {
        if !exists {
            let name = if tool.flavour == Flavour::Busybox { "/dev/null" } else { name };
            return Some(Input::missing(name.to_owned()));
        }

        let message = match self.reader.read(name, ctx) {
            Ok(bytes) => {
                return Some(Input {
                    name: name.to_owned(),
                    path: Some(ctx.absolute_path(name)),
                    bytes: Arc::unwrap_or_clone(bytes),
                    is_missing: false,
                });
            }
            Err(ReadError::System(error)) => format!("diff: {}", tool.cannot_read(name, error)),
            Err(ReadError::TooLarge(refusal)) => format!("podlab: {refusal}"),
        };
        ctx.out.eprintln(&message);
        None
    }
}
