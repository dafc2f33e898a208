//! `man`: there are no manual pages, so it shows what `--help` says.

use std::sync::Arc;

use podlab_guest_common::missing_tools;
use podlab_machine::guest::{CommandError, Context, Guest, GuestContext, Step};

use crate::run::Completed;
use crate::usage::{CommandLine, Usage};

/// Source: man(1), "Exit Status".
const NO_PAGE: i32 = 16;

pub(crate) fn start(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    let operands = CommandLine::of(context).operands;
    let words: Vec<&String> =
        operands.iter().skip_while(|word| word.parse::<u8>().is_ok()).collect();
    let Some(name) = words.first() else {
        context.err.extend(b"What manual page do you want?\nFor example, try 'man man'.\n");
        return Ok(Completed::boxed(context, 1));
    };

    if let Some(usage) = Usage::of(name, context.flavour) {
        context.print(&usage.help(name, context.flavour));
        return Ok(Completed::boxed(context, 0));
    }

    // Only podlab's own tools are asked: a script of the user's might do anything with `--help`.
    if context.kernel.shared.guests.command(name).is_some() {
        let command = words.into_iter().cloned().chain(["--help".to_owned()]).collect();
        return Ok(Box::new(AskForHelp(command)));
    }

    context.err.extend(format!("No manual entry for {name}\n").bytes());
    context.err.extend(missing_tools::explanation(name).unwrap_or_default().bytes());
    Ok(Completed::boxed(context, NO_PAGE))
}

/// Becomes a command that prints its own help.
#[derive(Clone, Debug)]
struct AskForHelp(Arc<[String]>);

impl Guest for AskForHelp {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        if ctx.kernel.execv(ctx.host, &self.0).is_ok() {
            return Step::Exec;
        }
        ctx.out.eprintln(&format!("No manual entry for {}", self.0[0]));
        Step::exit(NO_PAGE)
    }
}
