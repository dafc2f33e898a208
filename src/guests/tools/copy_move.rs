//! `cp` and `mv`.

use std::sync::Arc;

use podlab_guest_common::operand;
use podlab_machine::fs::view::NodeRef;
use podlab_machine::fs::{Errno, Meta, Node, View, content, path};
use podlab_machine::guest::{Context, Pace, Step};
use podlab_machine::image::executable::Flavour;

use super::files::{check_operand, destination, link_at};
use crate::paced::{FileWork, Planned};
use crate::usage::{CommandLine, fail_usage};

/// A running `cp` or `mv`.
#[derive(Clone, Debug)]
pub(crate) struct Transfers {
    line: Arc<CommandLine>,
    is_move: bool,
    /// Those that have not been started, the next one last.
    sources: Vec<String>,
    target: String,
    current: Option<Transfer>,
    status: i32,
}

/// The copying or moving of one source.
#[derive(Clone, Debug)]
struct Transfer {
    source: String,
    /// The new name, for messages.
    name: String,
    /// The next one last.
    tasks: Vec<Task>,
}

#[derive(Clone, Debug)]
enum Task {
    Move {
        from: String,
        to: String,
        node: Node,
    },
    Copy {
        from: String,
        to: String,
        node: Node,
    },
    /// Gives a directory that has been made and filled what it takes over from its source.
    Finish {
        to: String,
        source: Meta,
    },
}

pub(crate) fn plan_cp(context: &mut Context<'_, '_>) -> Planned<Transfers> {
    plan(context, false)
}

pub(crate) fn plan_mv(context: &mut Context<'_, '_>) -> Planned<Transfers> {
    plan(context, true)
}

fn plan(context: &mut Context<'_, '_>, is_move: bool) -> Planned<Transfers> {
    let line = CommandLine::of(context);
    let (sources, target) = match (&line.operands[..], line.value("-t")) {
        ([], _) => return Err(fail_usage("missing file operand", context)),
        (all, Some(directory)) => (all, directory),
        ([only], None) => {
            let text = format!("missing destination file operand after '{only}'");
            return Err(fail_usage(&text, context));
        }
        ([sources @ .., target], None) => (sources, target.as_str()),
    };

    // Several files would overwrite each other.
    if sources.len() > 1 || line.has("-t") {
        let directory = context.path(target);
        if let Err(error) = context.view().and_then(|view| view.list(&directory)) {
            context.print_error(&format!("target '{target}': {error}"));
            return Err(1);
        }
    }

    let sources = sources.iter().rev().cloned().collect();
    let target = target.to_owned();
    Ok(Transfers { line: Arc::new(line), is_move, sources, target, current: None, status: 0 })
}

impl FileWork for Transfers {
    fn advance(&mut self, context: &mut Context<'_, '_>, _: &mut Pace) -> Result<(), Step> {
        // A move follows its checks without a pause, in which the source could change.
        let transfer = match self.current.take() {
            Some(transfer) => Ok(Some(transfer)),
            None => {
                let source = self.sources.pop().ok_or(Step::exit(self.status))?;
                prepare(context, &source, &self.target, self.is_move, &self.line)
            }
        };

        match transfer.and_then(|it| it.map_or(Ok(None), |it| self.go_on(it, context))) {
            Ok(transfer) => self.current = transfer,
            Err(message) => {
                context.print_error(&message);
                self.status = 1;
            }
        }
        Ok(())
    }
}

impl Transfers {
    /// Does the next task, and returns the transfer unless that was its last. The error is the
    /// message to print.
    fn go_on(
        &mut self,
        mut transfer: Transfer,
        context: &mut Context<'_, '_>,
    ) -> Result<Option<Transfer>, String> {
        let Transfer { source, name, tasks } = &mut transfer;
        let is_gnu = context.flavour == Flavour::Gnu;
        let preserves = self.line.has("-a") || self.line.has("-p");
        let preserved = if preserves { Preserved::All } else { Preserved::Nothing };

        let mut task = tasks.pop();
        if let Some(Task::Copy { from, node: node @ Node::Link(_), .. }) = &mut task
            && link_option(&self.line, context.flavour) == Some("-L")
        {
            let below = from.strip_prefix(&context.path(source)).unwrap_or("");
            let shown = format!("{}{below}", source.trim_end_matches('/'));
            match behind_link(context, from, &shown) {
                Ok(target) => *node = target,
                Err(message) => {
                    context.print_error(&message);
                    self.status = 1;
                    task = None;
                }
            }
        }

        if let Some(task) = task {
            let below = match &task {
                Task::Move { from, .. } | Task::Copy { from, .. } => {
                    from.strip_prefix(&context.path(source)).map(str::to_owned)
                }
                Task::Finish { .. } => None,
            };
            let done = context.view().and_then(|mut view| task.run(&mut view, preserved, tasks));
            done.map_err(|error| failure_text(source, name, error, self.is_move, context.flavour))?;

            if let Some(below) = below.filter(|_| self.line.has("-v")) {
                let verb = if self.is_move && is_gnu { "renamed " } else { "" };
                let [from, to] = [&*source, &*name].map(|top| match below.as_str() {
                    "" => top.clone(),
                    _ => format!("{}{below}", top.trim_end_matches('/')),
                });
                context.print_line(&format!("{verb}'{from}' -> '{to}'"));
            }
        }
        Ok((!tasks.is_empty()).then_some(transfer))
    }
}

fn failure_text(source: &str, name: &str, error: Errno, is_move: bool, flavour: Flavour) -> String {
    match (flavour, is_move) {
        (Flavour::Gnu, true) => format!("cannot move '{source}' to '{name}': {error}"),
        (Flavour::Gnu, false) => format!("cannot create regular file '{name}': {error}"),
        (Flavour::Busybox, true) => format!("can't rename '{source}': {error}"),
        (Flavour::Busybox, false) => format!("can't create '{name}': {error}"),
    }
}

/// Checks one source; `None` if it is left alone. The error is the message to print.
fn prepare(
    context: &mut Context<'_, '_>,
    source: &str,
    target: &str,
    is_move: bool,
    line: &CommandLine,
) -> Result<Option<Transfer>, String> {
    let is_recursive = is_move || line.has("-r") || line.has("-a");
    let is_gnu = context.flavour == Flavour::Gnu;
    let from = context.path(source);
    let follows_link = operand::means_directory(source)
        || source == "."
        || link_option(line, context.flavour)
            .map_or(!is_recursive, |key| key == "-L" || key == "-H");
    let found = check_operand(source, context).and_then(|()| node_at(context, &from, follows_link));
    let node = found.map_err(|error| match (is_gnu, is_move) {
        (true, _) => format!("cannot stat {}: {error}", operand::quoted(source)),
        (false, true) => format!("can't rename '{source}': {error}"),
        (false, false) => format!("can't stat '{source}': {error}"),
    })?;

    let is_directory = matches!(node, Node::Directory(_));
    if is_directory && !is_recursive {
        let why = if is_gnu { "-r not specified; " } else { "" };
        return Err(format!("{why}omitting directory '{source}'"));
    }

    let to =
        if line.has("-T") { context.path(target) } else { destination(context, source, target) };
    let is_inside = to != context.path(target);
    let name = if is_inside {
        format!("{}/{}", target.trim_end_matches('/'), path::base_name(source))
    } else {
        target.into()
    };

    if from == to {
        // rename(2) onto itself succeeds, and busybox's mv makes no check of its own.
        return if is_move && !is_gnu {
            Ok(Some(Transfer { source: source.to_owned(), name, tasks: Vec::new() }))
        } else {
            Err(format!("'{source}' and '{name}' are the same file"))
        };
    }
    if is_directory && to.starts_with(&format!("{from}/")) {
        return Err(match (is_gnu, is_move) {
            (true, true) => format!("cannot move '{source}' to a subdirectory of itself, '{name}'"),
            (true, false) => format!("cannot copy a directory, '{source}', into itself, '{name}'"),
            (false, true) => format!("can't rename '{source}': Invalid argument"),
            (false, false) => format!("recursion detected, omitting directory '{source}'"),
        });
    }

    // A file must not become `backup` because the directory `backup/` is missing.
    if !is_directory && !is_inside && operand::means_directory(target) {
        let error = if is_gnu || is_move { Errno::NotDirectory } else { Errno::IsDirectory };
        return Err(failure_text(source, &name, error, is_move, context.flavour));
    }
    if is_gnu && let Ok(view) = context.view() {
        match view.find(&to) {
            Ok(NodeRef::File(_)) if is_directory => {
                return Err(format!(
                    "cannot overwrite non-directory '{name}' with directory '{source}'"
                ));
            }
            Ok(NodeRef::Directory(_)) if !is_directory && link_at(&view, &to).is_none() => {
                return Err(format!("cannot overwrite directory '{name}' with non-directory"));
            }
            _ => {}
        }
    }

    if let Some(given) = line.last_of(&["-n", "-i"])
        && context.view().is_ok_and(|view| view.find(&to).is_ok())
    {
        let refusal =
            format!("'{name}' exists; podlab does not ask, so leave out -i to replace it");
        return if given.key == "-n" { Ok(None) } else { Err(refusal) };
    }

    if !is_move
        && context.view().is_ok_and(|view| content::open(&view, &from) == Err(Errno::Denied))
    {
        let action = if is_gnu {
            format!("cannot open '{source}' for reading")
        } else {
            format!("can't open '{source}'")
        };
        return Err(format!("{action}: {}", Errno::Denied));
    }

    let task = if is_move { Task::Move { from, to, node } } else { Task::Copy { from, to, node } };
    Ok(Some(Transfer { source: source.to_owned(), name, tasks: vec![task] }))
}

/// What a copy takes over of the owner, mode and time of its source.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Preserved {
    Nothing,
    All,
}

impl Task {
    /// Adds the tasks that follow from it to `tasks`.
    fn run(
        self,
        view: &mut View<'_>,
        preserved: Preserved,
        tasks: &mut Vec<Self>,
    ) -> Result<(), Errno> {
        match self {
            Self::Move { from, to, node } => {
                // Source: rename(2). It replaces a link itself, and a directory only if it is empty.
                let is_replaced = match (view.node_at(&view.resolve_link(&to)?), &node) {
                    (Some(NodeRef::Link(_) | NodeRef::File(_)), Node::Directory(_)) => {
                        return Err(Errno::NotDirectory);
                    }
                    (Some(NodeRef::Directory(old)), Node::Directory(_)) if !old.is_empty() => {
                        return Err(Errno::NotEmpty);
                    }
                    (Some(NodeRef::Directory(_)), Node::Directory(_)) => true,
                    (old, _) => matches!(old, Some(NodeRef::Link(_))),
                };
                if is_replaced {
                    view.remove(&to)?;
                }
                view.put_node(&to, node)?;
                view.remove(&from).map(drop)
            }
            Self::Copy { to, node: Node::File(mut file), .. } => {
                let mode = file.meta.mode & 0o777 & !view.umask;
                let group = view.group_for_new_file(&to);
                let fresh = Meta { mode, owner: view.user, group, modified: view.now };
                let target = meta_at(view, &to).unwrap_or(fresh);
                file.meta = meta_of_copy(file.meta, target, preserved, view);
                view.put_node(&to, Node::File(file))
            }
            // It merges into a directory that exists.
            Self::Copy { from, to, node: Node::Directory(directory) } => {
                if meta_at(view, &to).is_none() {
                    // Its owner must be able to fill it, whatever mode it has in the end.
                    view.make_directory(&to, directory.meta.mode & 0o777 | 0o700)?;
                    tasks.push(Self::Finish { to: to.clone(), source: directory.meta });
                }

                let first = tasks.len();
                for (name, node) in directory.iter() {
                    tasks.push(Self::Copy {
                        from: path::absolute(&from, name),
                        to: path::absolute(&to, name),
                        node: node.clone(),
                    });
                }
                tasks[first..].reverse();
                Ok(())
            }
            Self::Copy { to, node: link @ Node::Link(_), .. } => view.put_node(&to, link),
            Self::Finish { to, source } => {
                let Some(made) = meta_at(view, &to) else { return Ok(()) };
                let mode = made.mode & (source.mode | !0o700);
                let meta = meta_of_copy(source, Meta { mode, ..made }, preserved, view);

                // A seccomp profile may forbid chmod, so it is called only if something differs.
                if meta == made { Ok(()) } else { view.set_meta(&to, |own| *own = meta) }
            }
        }
    }
}

fn meta_at(view: &View<'_>, path: &str) -> Option<Meta> {
    match view.find(path) {
        Ok(NodeRef::File(file)) => Some(file.meta),
        Ok(NodeRef::Directory(directory)) => Some(directory.meta),
        _ => None,
    }
}

/// `target` is that of the file that the copy replaces, or of a new one.
fn meta_of_copy(source: Meta, target: Meta, preserved: Preserved, view: &View<'_>) -> Meta {
    let own = Meta { modified: view.now, ..target };
    match preserved {
        Preserved::Nothing => own,
        // Only root may give a file away; for others cp leaves the owner without a message.
        Preserved::All if view.user == 0 => source,
        Preserved::All => Meta { owner: own.owner, group: own.group, ..source },
    }
}

/// The option that decides which symbolic links are followed.
fn link_option(line: &CommandLine, flavour: Flavour) -> Option<&'static str> {
    let keys = ["-L", "-H", "-P", "-a"];
    match flavour {
        Flavour::Gnu => line.last_of(&keys).map(|given| given.key),
        Flavour::Busybox => keys.into_iter().find(|key| line.has(key)),
    }
}

/// What `-L` copies in place of a link. The error is the message to print.
fn behind_link(context: &mut Context<'_, '_>, link: &str, shown: &str) -> Result<Node, String> {
    let verb = if context.flavour == Flavour::Gnu { "cannot" } else { "can't" };
    let failure = |error: Errno| format!("{verb} stat '{shown}': {error}");

    // A link to a directory that is being copied would never end.
    let is_cyclic = context.view().and_then(|view| {
        let target = view.canonical(link)?;
        let mut above = link.match_indices('/').map(|(at, _)| &link[..at.max(1)]);
        Ok(above.any(|directory| view.canonical(directory).is_ok_and(|real| real == target)))
    });
    if is_cyclic.map_err(failure)? {
        return Err(format!("{verb} copy cyclic symbolic link '{shown}'"));
    }
    node_at(context, link, true).map_err(failure)
}

fn node_at(context: &mut Context<'_, '_>, file: &str, follows_link: bool) -> Result<Node, Errno> {
    let view = context.view()?;
    if !follows_link && let Some(target) = link_at(&view, file) {
        return Ok(Node::Link(target.into()));
    }

    Ok(match view.find(file)? {
        NodeRef::File(file) => Node::File(file.clone()),
        NodeRef::Directory(directory) => Node::Directory(directory.clone()),
        NodeRef::Link(target) => Node::Link(target.into()),
    })
}
