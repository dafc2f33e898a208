//! `pwd`, `basename`, `dirname`, `which`.

use podlab_machine::fs::path;
use podlab_machine::guest::Context;

use crate::usage::{CommandLine, fail_usage};

pub(crate) fn pwd(context: &mut Context<'_, '_>) -> i32 {
    let mut cwd = context.cwd();
    if CommandLine::of(context).has("-P")
        && let Ok(physical) = context.view().and_then(|view| view.canonical(&cwd))
    {
        cwd = physical.into();
    }
    context.print_line(&cwd);
    0
}

/// `basename path [suffix]`, `basename -a [-s suffix] path…`
pub(crate) fn basename(context: &mut Context<'_, '_>) -> i32 {
    let line = CommandLine::of(context);
    let (files, suffix) = match &line.operands[..] {
        [] => return fail_usage("missing operand", context),
        all if !line.options.is_empty() => (all, line.value("-s")),
        [_, _, extra, ..] => return fail_usage(&format!("extra operand '{extra}'"), context),
        all => (&all[..1], all.get(1).map(String::as_str)),
    };

    for file in files {
        let name = match path::base_name(file) {
            "" if !file.is_empty() => "/",
            name => name,
        };
        let stem = suffix.and_then(|suffix| name.strip_suffix(suffix));
        context.print_line(stem.filter(|stem| !stem.is_empty()).unwrap_or(name));
    }
    0
}

/// `dirname path…`
pub(crate) fn dirname(context: &mut Context<'_, '_>) -> i32 {
    let (_, operands) = context.options();
    if operands.is_empty() {
        return fail_usage("missing operand", context);
    }

    for file in operands {
        context.print_line(match file.trim_end_matches('/').rsplit_once('/') {
            Some(("", _)) => "/",
            Some((directory, _)) => directory,
            None if file.starts_with('/') => "/",
            None => ".",
        });
    }
    0
}

/// `which name…`
pub fn which(context: &mut Context<'_, '_>) -> i32 {
    let search = context.env.get("PATH").cloned();
    let mut status = 0;
    for name in &context.argv[1..] {
        match context.kernel.which(context.host, search.as_deref(), name) {
            Some(file) => context.print_line(&file),
            None => status = 1,
        }
    }
    status
}
