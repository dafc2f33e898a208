//! `install`: copies files or makes directories, and sets their permissions.

use podlab_guest_common::file_mode::{apply_mode, is_mode};
use podlab_machine::fs::view::NodeRef;
use podlab_machine::fs::{Errno, Node, path};
use podlab_machine::guest::Context;

use crate::files::{destination, make_directories};
use crate::paced::{EachOperand, Planned};
use crate::permissions::parse_owner;
use crate::usage::{CommandLine, fail_usage};

/// What the installed files get.
#[derive(Clone, Copy)]
struct Attributes {
    mode: u16,
    user: Option<u32>,
    group: Option<u32>,
}

impl Attributes {
    fn parse(line: &CommandLine, context: &mut Context<'_, '_>) -> Result<Self, String> {
        let mode = line.value("-m").unwrap_or("755");
        if !is_mode(mode) {
            return Err(format!("invalid mode '{mode}'"));
        }

        let user = line.value("-o").unwrap_or_default();
        let group = line.value("-g").unwrap_or_default();
        let (user, _) = parse_owner(context, user).map_err(|_| format!("invalid user '{user}'"))?;
        let (_, group) = parse_owner(context, &format!(":{group}"))
            .map_err(|_| format!("invalid group '{group}'"))?;
        Ok(Self { mode: apply_mode(0, mode), user, group })
    }

    fn apply(self, file: &str, context: &mut Context<'_, '_>) -> Result<(), Errno> {
        let mut view = context.view()?;
        view.set_meta(file, |meta| meta.mode = self.mode)?;
        if self.user.is_some() || self.group.is_some() {
            view.set_owner(file, self.user, self.group)?;
        }
        Ok(())
    }
}

pub(crate) fn plan(context: &mut Context<'_, '_>) -> Planned<EachOperand> {
    let line = CommandLine::of(context);
    let (sources, target) = match (&line.operands[..], line.value("-t")) {
        ([], _) => return Err(fail_usage("missing file operand", context)),
        (all, _) if line.has("-d") => (all, ""),
        (all, Some(directory)) => (all, directory),
        ([only], None) => {
            let text = format!("missing destination file operand after '{only}'");
            return Err(fail_usage(&text, context));
        }
        ([sources @ .., target], None) => (sources, target.as_str()),
    };

    let attributes = Attributes::parse(&line, context).map_err(|text| fail(&text, context))?;
    let target = target.to_owned();
    let sources = sources.to_vec();

    Ok(EachOperand::new(&sources, move |source, context, _| {
        let result = if line.has("-d") {
            install_directory(source, attributes, context)
        } else {
            install_file(source, &target, attributes, &line, context)
        };
        result.map_or_else(|text| fail(&text, context), |()| 0)
    }))
}

fn fail(text: &str, context: &mut Context<'_, '_>) -> i32 {
    context.print_error(text);
    1
}

fn install_directory(
    name: &str,
    attributes: Attributes,
    context: &mut Context<'_, '_>,
) -> Result<(), String> {
    let path = context.path(name);
    let made = make_directories(name, context).and_then(|_| attributes.apply(&path, context));
    made.map_err(|error| format!("cannot create directory '{name}': {error}"))
}

fn install_file(
    source: &str,
    target: &str,
    attributes: Attributes,
    line: &CommandLine,
    context: &mut Context<'_, '_>,
) -> Result<(), String> {
    let from = context.path(source);
    let found = context.view().and_then(|view| match view.find(&from)? {
        NodeRef::File(file) => Ok(Some(file.clone())),
        _ => Ok(None),
    });
    let found = found.map_err(|error| format!("cannot stat '{source}': {error}"))?;
    let mut file = found.ok_or_else(|| format!("omitting directory '{source}'"))?;

    if line.has("-D") {
        let above = if line.has("-t") { target } else { target.trim_end_matches(|c| c != '/') };
        make_directories(above, context)
            .map_err(|error| format!("cannot create directory '{above}': {error}"))?;
    }

    let to = destination(context, source, target);
    let name = if to == context.path(target) {
        target.to_owned()
    } else {
        format!("{}/{}", target.trim_end_matches('/'), path::base_name(source))
    };

    file.meta.modified = context.kernel.now;
    let placed = context.view().and_then(|mut view| {
        file.meta.owner = view.user;
        file.meta.group = view.group;
        view.put_node(&to, Node::File(file))
    });
    placed
        .and_then(|()| attributes.apply(&to, context))
        .map_err(|error| format!("cannot create regular file '{name}': {error}"))?;

    if line.has("-v") {
        context.print_line(&format!("'{source}' -> '{name}'"));
    }
    Ok(())
}
