//! `pwd`, `basename`, `dirname`, `which`.

use podlab_machine::fs::path;
use podlab_machine::guest::Context;

pub fn pwd(context: &mut Context<'_, '_>) -> i32 {
    let cwd = context.cwd();
    context.print_line(&cwd);
    0
}

/// `basename path [suffix]`
pub fn basename(context: &mut Context<'_, '_>) -> i32 {
    let (_, operands) = context.options();
    let Some(file) = operands.first() else { return 1 };
    let name = path::base_name(file);
    let name = operands.get(1).and_then(|suffix| name.strip_suffix(suffix)).unwrap_or(name);
    context.print_line(name);
    0
}

/// `dirname path`
pub fn dirname(context: &mut Context<'_, '_>) -> i32 {
    let (_, operands) = context.options();
    let Some(file) = operands.first() else { return 1 };
    let directory = match file.trim_end_matches('/').rsplit_once('/') {
        Some(("", _)) => "/",
        Some((directory, _)) => directory,
        None => ".",
    };
    context.print_line(directory);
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
