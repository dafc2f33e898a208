//! `cp` and `mv`.

use podlab_machine::fs::view::NodeRef;
use podlab_machine::fs::{Errno, Meta, Node, View, path};
use podlab_machine::guest::Context;
use podlab_machine::image::executable::Flavour;

use super::files::destination;
use crate::usage::{CommandLine, fail_usage};

/// `cp [-r] source… target`
pub fn cp(context: &mut Context<'_, '_>) -> i32 {
    transfer_all(context, false)
}

/// `mv source… target`
pub fn mv(context: &mut Context<'_, '_>) -> i32 {
    transfer_all(context, true)
}

fn transfer_all(context: &mut Context<'_, '_>, is_move: bool) -> i32 {
    let line = CommandLine::of(context);
    let (sources, target) = match (&line.operands[..], line.value("-t")) {
        ([], _) => return fail_usage("missing file operand", context),
        (all, Some(directory)) => (all, directory),
        ([only], None) => {
            return fail_usage(
                &format!("missing destination file operand after '{only}'"),
                context,
            );
        }
        ([sources @ .., target], None) => (sources, target.as_str()),
    };

    // Several files would overwrite each other.
    if sources.len() > 1 || line.has("-t") {
        let directory = context.path(target);
        if let Err(error) = context.view().and_then(|view| view.list(&directory)) {
            context.print_error(&format!("target '{target}': {error}"));
            return 1;
        }
    }

    let mut status = 0;
    for source in sources {
        match transfer(context, source, target, is_move, &line) {
            Ok(Some(name)) if line.has("-v") => {
                let verb = if is_move && context.flavour == Flavour::Gnu { "renamed " } else { "" };
                context.print_line(&format!("{verb}'{source}' -> '{name}'"));
            }
            Ok(_) => {}
            Err(message) => {
                context.print_error(&message);
                status = 1;
            }
        }
    }
    status
}

/// Copies or moves one source and returns its new name, unless it is left alone. The error is the message to print.
fn transfer(
    context: &mut Context<'_, '_>,
    source: &str,
    target: &str,
    is_move: bool,
    line: &CommandLine,
) -> Result<Option<String>, String> {
    let is_recursive = is_move || line.has("-r") || line.has("-a");
    let is_gnu = context.flavour == Flavour::Gnu;
    let from = context.path(source);
    let found = if source.is_empty() { Err(Errno::NotFound) } else { node_at(context, &from) };
    let node = found.map_err(|error| match (is_gnu, is_move) {
        (true, _) => format!("cannot stat '{source}': {error}"),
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
            Ok(Some(name))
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

    if let Some(given) = line.last_of(&["-n", "-i"])
        && context.view().is_ok_and(|view| view.find(&to).is_ok())
    {
        let refusal =
            format!("'{name}' exists; podlab does not ask, so leave out -i to replace it");
        return if given.key == "-n" { Ok(None) } else { Err(refusal) };
    }

    if !is_move && context.view().is_ok_and(|view| view.read(&from) == Err(Errno::Denied)) {
        let action = if is_gnu {
            format!("cannot open '{source}' for reading")
        } else {
            format!("can't open '{source}'")
        };
        return Err(format!("{action}: {}", Errno::Denied));
    }

    let preserved =
        if line.has("-a") || line.has("-p") { Preserved::All } else { Preserved::Nothing };
    let placed = context.view().and_then(|mut view| {
        if is_move { view.put_node(&to, node) } else { copy(&mut view, &to, node, preserved) }
    });
    let moved = placed
        .and_then(|()| if is_move { context.view()?.remove(&from).map(drop) } else { Ok(()) });

    moved.map(|()| Some(name.clone())).map_err(|error| match (is_gnu, is_move) {
        (true, true) => format!("cannot move '{source}' to '{name}': {error}"),
        (true, false) => format!("cannot create regular file '{name}': {error}"),
        (false, _) => format!("can't create '{name}': {error}"),
    })
}

/// What a copy takes over of the owner, mode and time of its source.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Preserved {
    Nothing,
    All,
}

/// Merges into the target directory if it already exists.
fn copy(view: &mut View<'_>, to: &str, node: Node, preserved: Preserved) -> Result<(), Errno> {
    let present = meta_at(view, to);
    match node {
        Node::File(mut file) => {
            let mode = file.meta.mode & 0o777 & !view.umask;
            let group = view.group_for_new_file(to);
            let fresh = Meta { mode, owner: view.user, group, modified: view.now };
            file.meta = meta_of_copy(file.meta, present.unwrap_or(fresh), preserved, view);
            view.put_node(to, Node::File(file))
        }
        Node::Directory(directory) => {
            if present.is_none() {
                // Its owner must be able to fill it, whatever mode it has in the end.
                view.make_directory(to, directory.meta.mode & 0o777 | 0o700)?;
            }
            for (name, node) in directory.iter() {
                copy(view, &path::absolute(to, name), node.clone(), preserved)?;
            }

            // A seccomp profile may forbid chmod, so it is called only if something differs.
            let Some(made) = meta_at(view, to).filter(|_| present.is_none()) else { return Ok(()) };
            let mode = made.mode & (directory.meta.mode | !0o700);
            let meta = meta_of_copy(directory.meta, Meta { mode, ..made }, preserved, view);
            if meta == made { Ok(()) } else { view.set_meta(to, |own| *own = meta) }
        }
        link @ Node::Link(_) => view.put_node(to, link),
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

fn node_at(context: &mut Context<'_, '_>, file: &str) -> Result<Node, Errno> {
    let view = context.view()?;
    Ok(match view.find(file)? {
        NodeRef::File(file) => Node::File(file.clone()),
        NodeRef::Directory(directory) => Node::Directory(directory.clone()),
        NodeRef::Link(target) => Node::Link(target.into()),
    })
}
