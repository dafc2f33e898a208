//! `readlink` and `realpath`: resolve symbolic links.

use podlab_machine::fs::view::NodeRef;
use podlab_machine::fs::{Errno, path};
use podlab_machine::guest::Context;

use crate::files::check_operand;
use crate::paced::{EachOperand, Planned};
use crate::usage::{CommandLine, fail_usage};

pub(crate) fn plan(context: &mut Context<'_, '_>) -> Planned<EachOperand> {
    let line = CommandLine::of(context);
    if line.operands.is_empty() {
        return Err(fail_usage("missing operand", context));
    }

    let is_realpath = context.name() == "realpath";
    Ok(EachOperand::new(&line.operands.clone(), move |operand, context, _| {
        let target = if is_realpath || line.last_of(&["-f", "-e", "-m"]).is_some() {
            real_path(operand, &line, context)
        } else {
            link_target(operand, context)
        };

        match target {
            Ok(target) if line.has("-n") => context.print(&target),
            Ok(target) => context.print_line(&target),
            Err(error) => {
                // `readlink` fails without a word.
                if is_realpath && !line.has("-q") {
                    context.print_error(&format!("{operand}: {error}"));
                }
                return 1;
            }
        }
        0
    }))
}

fn link_target(name: &str, context: &mut Context<'_, '_>) -> Result<String, Errno> {
    let file = context.path(name);
    let view = context.view()?;
    match view.node_at(&view.resolve_link(&file)?) {
        Some(NodeRef::Link(target)) => Ok(target.to_owned()),
        _ => Err(Errno::NotFound),
    }
}

fn real_path(
    name: &str,
    line: &CommandLine,
    context: &mut Context<'_, '_>,
) -> Result<String, Errno> {
    let file = canonical(name, line, context)?;
    let Some(base) = line.value("--relative-to") else { return Ok(file) };

    let base = path::parts("/", &canonical(base, line, context)?);
    let file = path::parts("/", &file);
    let shared = base.iter().zip(&file).take_while(|(one, other)| one == other).count();
    let up = base[shared..].iter().map(|_| "..");
    let parts: Vec<&str> = up.chain(file[shared..].iter().map(String::as_str)).collect();
    Ok(if parts.is_empty() { ".".to_owned() } else { parts.join("/") })
}

fn canonical(
    name: &str,
    line: &CommandLine,
    context: &mut Context<'_, '_>,
) -> Result<String, Errno> {
    check_operand(name, context)?;
    let file = context.path(name);
    let view = context.view()?;
    if line.has("-e") {
        view.find(&file)?;
    }
    if line.has("-s") {
        return Ok(file);
    }
    if !line.has("-m") {
        return view.canonical(&file);
    }

    // Links are followed as far as the path exists.
    let mut resolved = "/".to_owned();
    let parts = path::parts("/", &file);
    let (may_exist, too_deep) = parts.split_at(parts.len().min(path::DEPTH_MAX));
    for part in may_exist {
        let next = path::absolute(&resolved, part);
        resolved = view.canonical(&next).unwrap_or(next);
    }
    Ok(path::absolute(&resolved, &too_deep.join("/")))
}
