//! `tree`: shows directories as a tree, in the order of the C locale. Judged by tree 2.1.0.

use podlab_engine::Sort;
use podlab_guest_common::pattern::matches;
use podlab_machine::fs::View;
use podlab_machine::fs::view::NodeRef;
use podlab_machine::guest::Context;

use crate::ls::{FileInfo, child_path, lstat};
use crate::usage::CommandLine;

/// An entry that is still to be printed.
struct Branch {
    info: FileInfo,
    path: String,
    /// The path as it was typed.
    shown: String,
    /// The lines of the directories above it.
    indent: String,
    depth: usize,
    is_last: bool,
}

#[derive(Default)]
struct Drawing {
    text: String,
    directories: usize,
    files: usize,
}

pub(crate) fn tree(context: &mut Context<'_, '_>) -> i32 {
    let line = CommandLine::of(context);
    if line.number("-L") == Some(0) {
        context.print_error("Invalid level, must be greater than 0.");
        return 1;
    }

    let here = [".".to_owned()];
    let roots = if line.operands.is_empty() { &here[..] } else { &line.operands };
    let mut drawing = Drawing::default();
    let mut status = 0;
    for root in roots {
        let path = context.path(root);
        match context.view().and_then(|view| view.list(&path).map(|_| view)) {
            Ok(view) => drawing.draw(root, &path, &line, &view),
            Err(_) => {
                drawing.text += &format!("{root}  [error opening dir]\n");
                status = 2;
            }
        }
    }

    let Drawing { text, directories, files } = drawing;
    context.print(&text);
    if !line.has("--noreport") {
        let ending = if directories == 1 { "y" } else { "ies" };
        context.print(&format!("\n{directories} director{ending}"));
        if !line.has("-d") {
            context.print(&format!(", {files} file{}", if files == 1 { "" } else { "s" }));
        }
        context.print("\n");
    }
    status
}

impl Drawing {
    fn draw(&mut self, root: &str, path: &str, line: &CommandLine, view: &View<'_>) {
        self.text += &format!("{root}\n");
        let mut pending = branches(path, root, "", 1, line, view);
        self.directories += usize::from(!pending.is_empty());

        while let Some(Branch { info, path, shown, indent, depth, is_last }) = pending.pop() {
            let (own, below) =
                if is_last { ("└── ", "    ") } else { ("├── ", "│\u{a0}\u{a0} ") };
            let name = if line.has("-f") { &shown } else { &info.name };
            self.text += &format!("{indent}{own}{name}{}\n", info.target);

            if is_directory(&path, view) {
                self.directories += 1;
            } else {
                self.files += 1;
            }
            if info.kind == 'd' && line.number("-L").is_none_or(|levels| depth < levels) {
                pending.extend(branches(&path, &shown, &(indent + below), depth + 1, line, view));
            }
        }
    }
}

fn is_directory(path: &str, view: &View<'_>) -> bool {
    matches!(view.find(path), Ok(NodeRef::Directory(_)))
}

/// The entries of a directory, the last one first.
fn branches(
    directory: &str,
    shown: &str,
    indent: &str,
    depth: usize,
    line: &CommandLine,
    view: &View<'_>,
) -> Vec<Branch> {
    let ignored = line.values("-I").join("|");
    let mut branches = Vec::new();
    for name in view.list(directory).unwrap_or_default() {
        let path = child_path(directory, &name);
        let is_hidden = (name.starts_with('.') && !line.has("-a"))
            || (line.has("-d") && !is_directory(&path, view))
            || ignored.split('|').any(|pattern| matches(pattern, &name));

        if !is_hidden && let Ok(info) = lstat(view, &path, &name) {
            let shown = child_path(shown, &name);
            let indent = indent.to_owned();
            branches.push(Branch { info, path, shown, indent, depth, is_last: false });
        }
    }

    branches.stable_sort_by(|one, other| other.info.name.cmp(&one.info.name));
    if line.has("--dirsfirst") {
        branches.stable_sort_by_key(|branch| is_directory(&branch.path, view));
    }
    if let Some(last) = branches.first_mut() {
        last.is_last = true;
    }
    branches
}
