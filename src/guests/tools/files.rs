//! Making and removing files: `mkdir`, `rmdir`, `rm`, `touch`, `ln`, `mktemp`.

use podlab_guest_common::file_mode::{apply_mode, is_mode};
use podlab_guest_common::operand;
use podlab_machine::fs::view::NodeRef;
use podlab_machine::fs::{Errno, Node, View, path};
use podlab_machine::guest::Context;
use podlab_machine::image::executable::Flavour;

use crate::ls::child_path;
use crate::paced::{EachOperand, Planned, run_to_end};
use crate::usage::{CommandLine, fail_usage};

/// Applies an action to every operand and reports each failure. The status is 1 if any failed.
fn for_each_path(
    operands: &[impl AsRef<str>],
    context: &mut Context<'_, '_>,
    (busybox, gnu): (&'static str, &'static str),
    action: impl Fn(&mut Context<'_, '_>, &str) -> Result<(), Errno> + Send + Sync + 'static,
) -> Planned<EachOperand> {
    if operands.is_empty() {
        let what = if context.name() == "touch" { "file operand" } else { "operand" };
        return Err(fail_usage(&format!("missing {what}"), context));
    }

    Ok(EachOperand::new(operands, move |operand, context, _| {
        let result = check_operand(operand, context).and_then(|()| action(context, operand));
        let Err(error) = result else { return 0 };

        context.print_error(&match (context.flavour, context.name(), error) {
            (Flavour::Busybox, "rm", Errno::IsDirectory) => format!("'{operand}' is a directory"),
            (Flavour::Busybox, "rm", Errno::Invalid) => "can't remove '.' or '..'".to_owned(),
            (Flavour::Busybox, ..) => format!("{}: {error}", busybox.replace("{}", operand)),
            (Flavour::Gnu, "rm", Errno::Invalid) => {
                format!("refusing to remove '.' or '..' directory: skipping '{operand}'")
            }
            (Flavour::Gnu, "rm", Errno::Busy) if operand == "/" => {
                "it is dangerous to operate recursively on '/'\n\
                 rm: use --no-preserve-root to override this failsafe"
                    .to_owned()
            }
            (Flavour::Gnu, ..) => format!("{gnu} {}: {error}", operand::quoted(operand)),
        });
        1
    }))
}

/// See [`operand::check`].
pub(crate) fn check_operand(name: &str, context: &mut Context<'_, '_>) -> Result<(), Errno> {
    let cwd = context.cwd();
    operand::check(name, &cwd, &context.view()?)
}

pub(crate) fn plan_mkdir(context: &mut Context<'_, '_>) -> Planned<EachOperand> {
    let line = CommandLine::of(context);
    if let Some(text) = line.value("-m").filter(|text| !is_mode(text)) {
        context.print_error(&format!("invalid mode '{text}'"));
        return Err(1);
    }
    let mode = line.value("-m").map(|text| apply_mode(0o777, text));
    let operands = line.operands.clone();
    if operands.iter().any(|name| has_too_many_parts(name)) {
        let limit = path::DEPTH_MAX;
        context
            .print_error(&format!("a path has at most {limit} parts, which is podlab's own limit"));
        return Err(1);
    }

    // busybox's wording, then GNU's.
    let templates = ("can't create directory '{}'", "cannot create directory");
    for_each_path(&operands, context, templates, move |context, name| {
        let file = context.path(name);
        let made = if line.has("-p") {
            make_directories(name, context)?
        } else {
            context.view()?.make_directory(&file, 0o777)?;
            vec![name]
        };

        // An explicit mode overrides the umask.
        if let Some(mode) = mode.filter(|_| !made.is_empty()) {
            context.view()?.set_meta(&file, |meta| meta.mode = mode)?;
        }
        for name in made.iter().filter(|_| line.has("-v")) {
            context.print_line(&match context.flavour {
                Flavour::Gnu => format!("mkdir: created directory '{name}'"),
                Flavour::Busybox => format!("created directory: '{name}'"),
            });
        }
        Ok(())
    })
}

fn has_too_many_parts(name: &str) -> bool {
    name.trim_matches('/').split('/').count() > path::DEPTH_MAX
}

/// Makes a directory and those above it, and returns the names of those that were missing.
pub(crate) fn make_directories<'n>(
    name: &'n str,
    context: &mut Context<'_, '_>,
) -> Result<Vec<&'n str>, Errno> {
    if has_too_many_parts(name) {
        return Err(Errno::NoSpace);
    }

    let cwd = context.cwd();
    let mut view = context.view()?;
    let ends = name.match_indices('/').map(|(end, _)| end).chain([name.len()]);

    let mut made = Vec::new();
    for above in ends.filter(|end| *end > 0).map(|end| &name[..end]) {
        let directory = path::absolute(&cwd, above);
        match view.find(&directory) {
            Ok(NodeRef::Directory(_)) => {}
            Ok(_) if above == name => return Err(Errno::Exists),
            Ok(_) => return Err(Errno::NotDirectory),
            Err(_) => {
                view.make_directory(&directory, 0o777)?;
                made.push(above);
            }
        }
    }
    Ok(made)
}

pub(crate) fn plan_rmdir(context: &mut Context<'_, '_>) -> Planned<EachOperand> {
    let (_, operands) = context.options();
    for_each_path(&operands, context, ("'{}'", "failed to remove"), |context, name| {
        let file = context.path(name);
        let mut view = context.view()?;
        match view.find(&file)? {
            NodeRef::Directory(_) if !view.list(&file)?.is_empty() => Err(Errno::NotEmpty),
            NodeRef::Directory(_) => view.remove(&file).map(|_| ()),
            _ => Err(Errno::NotDirectory),
        }
    })
}

pub(crate) fn plan_rm(context: &mut Context<'_, '_>) -> Planned<EachOperand> {
    let (letters, mut operands) = context.options();
    let is_recursive = letters.contains(['r', 'R']);
    let is_forced = letters.contains('f');
    // `rm -f ""` succeeds, as it does for any missing file.
    operands.retain(|operand| !is_forced || !operand.is_empty());
    if is_forced && operands.is_empty() {
        return Err(0);
    }

    let templates = ("can't remove '{}'", "cannot remove");
    for_each_path(&operands, context, templates, move |context, name| {
        let file = context.path(name);
        let mut view = context.view()?;
        let place = view.resolve_link(&file)?;
        let removed = match view.node_at(&place) {
            Some(NodeRef::Directory(directory)) if !is_recursive => {
                match (letters.contains('d'), directory.is_empty()) {
                    (false, _) => return Err(Errno::IsDirectory),
                    (true, false) => return Err(Errno::NotEmpty),
                    (true, true) => view.remove(&file)?,
                }
            }
            Some(_) if matches!(path::base_name(name), "." | "..") => return Err(Errno::Invalid),
            Some(_) => view.remove(&file)?,
            None if is_forced => return Ok(()),
            None => return Err(Errno::NotFound),
        };

        if letters.contains('v') {
            print_removed(name, &removed, context);
        }
        Ok(())
    })
}

/// Names what was in a directory before the directory itself.
fn print_removed(name: &str, node: &Node, context: &mut Context<'_, '_>) {
    let mut lines = Vec::new();
    let mut pending = vec![(name.to_owned(), node)];
    while let Some((name, node)) = pending.pop() {
        let Node::Directory(directory) = node else {
            lines.push(format!("removed '{name}'"));
            continue;
        };
        let colon = if context.flavour == Flavour::Busybox { ":" } else { "" };
        lines.push(format!("removed directory{colon} '{name}'"));
        pending.extend(directory.iter().map(|(inner, node)| (child_path(&name, inner), node)));
    }

    for line in lines.iter().rev() {
        context.print_line(line);
    }
}

/// `touch [-c] path…`
pub fn touch(context: &mut Context<'_, '_>) -> i32 {
    run_to_end(plan_touch(context), context)
}

pub(crate) fn plan_touch(context: &mut Context<'_, '_>) -> Planned<EachOperand> {
    let (letters, operands) = context.options();
    for_each_path(&operands, context, ("{}", "cannot touch"), move |context, name| {
        let file = context.path(name);
        let mut view = context.view()?;
        match view.find(&file) {
            Err(_) if letters.contains('c') => Ok(()),
            Err(error) if operand::means_directory(name) => Err(error),
            _ => view.touch(&file),
        }
    })
}

/// Where `cp`, `mv` and `ln` put a file: into a folder under its own name, or at the path itself.
pub(super) fn destination(context: &mut Context<'_, '_>, source: &str, target: &str) -> String {
    let file = context.path(target);
    let is_directory =
        context.view().is_ok_and(|view| matches!(view.find(&file), Ok(NodeRef::Directory(_))));
    if is_directory { path::absolute(&file, path::base_name(source)) } else { file }
}

/// `ln -s target name`; hard links are not modelled.
pub(crate) fn ln(context: &mut Context<'_, '_>) -> i32 {
    let (letters, operands) = context.options();
    let (target, name) = match operands[..] {
        [] => return fail_usage("missing file operand", context),
        [target] => (target, "."),
        [target, name] => (target, name),
        _ => return fail_usage("podlab makes one link at a time", context),
    };
    if !letters.contains('s') {
        context.print_error("podlab models symbolic links only (ln -s)");
        return 1;
    }

    let own = context.path(name);
    let is_link = context.view().is_ok_and(|view| {
        view.resolve_link(&own)
            .is_ok_and(|place| matches!(view.node_at(&place), Some(NodeRef::Link(_))))
    });
    let file = if is_link && letters.contains('n') {
        own.clone()
    } else {
        destination(context, target, name)
    };
    let result = context.view().and_then(|mut view| {
        if operand::means_directory(name) {
            view.list(&own)?;
        }
        if letters.contains('f')
            && view.resolve_link(&file).is_ok_and(|place| view.node_at(&place).is_some())
        {
            view.remove(&file)?;
        }
        view.make_link(&file, target)
    });

    match result {
        Ok(()) => {
            if letters.contains('v') {
                context.print_line(&format!("'{name}' -> '{target}'"));
            }
            0
        }
        Err(error) => {
            context.print_error(&match context.flavour {
                Flavour::Gnu => format!("failed to create symbolic link '{name}': {error}"),
                Flavour::Busybox => format!("{name}: {error}"),
            });
            1
        }
    }
}

/// `mktemp [-d] [-p directory] [template]`
pub(crate) fn mktemp(context: &mut Context<'_, '_>) -> i32 {
    crate::utilities::random::mktemp(context)
}

/// The target of the symbolic link at `path`, if it is one.
pub(crate) fn link_at<'v>(view: &'v View<'_>, path: &str) -> Option<&'v str> {
    match view.node_at(&view.resolve_link(path).ok()?)? {
        NodeRef::Link(target) => Some(target),
        _ => None,
    }
}
