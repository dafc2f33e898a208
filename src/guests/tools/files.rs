//! Making and removing files: `mkdir`, `rmdir`, `rm`, `touch`, `ln`, `mktemp`.

use podlab_guest_common::file_mode::apply_mode;
use podlab_machine::fs::view::NodeRef;
use podlab_machine::fs::{Errno, path};
use podlab_machine::guest::Context;
use podlab_machine::image::executable::Flavour;
use podlab_machine::options::Arguments;

/// Applies an action to every operand and reports each failure. The status is 1 if any failed.
fn for_each_operand(
    context: &mut Context<'_, '_>,
    busybox: &str,
    gnu: &str,
    action: impl FnMut(&mut Context<'_, '_>, &str) -> Result<(), Errno>,
) -> i32 {
    let (_, operands) = context.options();
    for_each_path(&operands, context, (busybox, gnu), action)
}

/// Like [`for_each_operand`], with explicit operands.
fn for_each_path(
    operands: &[&str],
    context: &mut Context<'_, '_>,
    (busybox, gnu): (&str, &str),
    mut action: impl FnMut(&mut Context<'_, '_>, &str) -> Result<(), Errno>,
) -> i32 {
    let mut status = 0;
    for operand in operands {
        let file = context.path(operand);
        // An empty operand would otherwise resolve to the working directory.
        let result = if operand.is_empty() { Err(Errno::NotFound) } else { action(context, &file) };
        if let Err(error) = result {
            let template = if context.flavour == Flavour::Busybox { busybox } else { gnu };
            context.print_error(&format!("{}: {error}", template.replace("{}", operand)));
            status = 1;
        }
    }
    status
}

/// `mkdir [-p] [-m mode] path…`
pub fn mkdir(context: &mut Context<'_, '_>) -> i32 {
    let arguments = Arguments::parse(&context.argv[1..], "m");
    let makes_parents = arguments.letters.contains('p');
    let mode = arguments.value('m').map(|text| apply_mode(0o777, &text));
    let operands: Vec<&str> = arguments.operands.iter().map(String::as_str).collect();

    // busybox's wording, then GNU's.
    let templates = ("can't create directory '{}'", "cannot create directory '{}'");
    for_each_path(&operands, context, templates, |context, file| {
        let mut view = context.view()?;
        if !makes_parents {
            view.make_directory(file, 0o777)?;
            // An explicit mode overrides the umask.
            return mode.map_or(Ok(()), |mode| view.set_meta(file, |meta| meta.mode = mode));
        }

        let parts = path::parts("/", file);
        for length in 1..=parts.len() {
            let directory = format!("/{}", parts[..length].join("/"));
            match view.find(&directory) {
                Ok(NodeRef::Directory(_)) => {}
                Ok(_) => return Err(Errno::Exists),
                Err(_) => {
                    view.make_directory(&directory, 0o777)?;
                    if let Some(mode) = mode.filter(|_| length == parts.len()) {
                        view.set_meta(&directory, |meta| meta.mode = mode)?;
                    }
                }
            }
        }
        Ok(())
    })
}

/// `rmdir path…`
pub fn rmdir(context: &mut Context<'_, '_>) -> i32 {
    for_each_operand(context, "'{}'", "failed to remove '{}'", |context, file| {
        let mut view = context.view()?;
        match view.find(file)? {
            NodeRef::Directory(_) if !view.list(file)?.is_empty() => Err(Errno::NotEmpty),
            NodeRef::Directory(_) => view.remove(file).map(|_| ()),
            _ => Err(Errno::NotDirectory),
        }
    })
}

/// `rm [-r] [-f] path…`
pub fn rm(context: &mut Context<'_, '_>) -> i32 {
    let (letters, mut operands) = context.options();
    let is_recursive = letters.contains(['r', 'R']);
    let is_forced = letters.contains('f');
    // `rm -f ""` succeeds, as it does for any missing file.
    operands.retain(|operand| !is_forced || !operand.is_empty());
    for_each_path(
        &operands,
        context,
        ("can't remove '{}'", "cannot remove '{}'"),
        |context, file| {
            let mut view = context.view()?;
            let place = view.resolve_link(file)?;
            match view.node_at(&place) {
                Some(NodeRef::Directory(_)) if !is_recursive => Err(Errno::IsDirectory),
                Some(_) => view.remove(file).map(|_| ()),
                None if is_forced => Ok(()),
                None => Err(Errno::NotFound),
            }
        },
    )
}

/// `touch path…`
pub fn touch(context: &mut Context<'_, '_>) -> i32 {
    for_each_operand(context, "{}", "cannot touch '{}'", |context, file| {
        context.view()?.touch(file)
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
pub fn ln(context: &mut Context<'_, '_>) -> i32 {
    let (letters, operands) = context.options();
    let [target, name] = operands.as_slice() else { return 1 };
    if !letters.contains('s') {
        context.print_error("podlab models symbolic links only (ln -s)");
        return 1;
    }

    let file = destination(context, target, name);
    let result = context.view().and_then(|mut view| {
        if letters.contains('f')
            && view.resolve_link(&file).is_ok_and(|place| view.node_at(&place).is_some())
        {
            view.remove(&file)?;
        }
        view.make_link(&file, target)
    });

    match result {
        Ok(()) => 0,
        Err(error) => {
            context.print_error(&match context.flavour {
                Flavour::Gnu => format!("failed to create symbolic link '{name}': {error}"),
                Flavour::Busybox => format!("{name}: {error}"),
            });
            1
        }
    }
}

/// `mktemp [-d]`
pub fn mktemp(context: &mut Context<'_, '_>) -> i32 {
    let (letters, _) = context.options();
    let number = context.kernel.shared.allocate_id();
    let file = format!("/tmp/tmp.{:06}", number % 1_000_000);
    let result = context.view().and_then(|mut view| {
        if letters.contains('d') { view.make_directory(&file, 0o700) } else { view.touch(&file) }
    });

    match result {
        Ok(()) => {
            context.print_line(&file);
            0
        }
        Err(error) => {
            context.print_error(&format!("{file}: {error}"));
            1
        }
    }
}
