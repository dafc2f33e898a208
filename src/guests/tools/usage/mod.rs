//! Checks the command line of every tool before the tool sees it, so that no option is swallowed.
//!
//! `assets/tools.txt` lists each tool's options: those that have their effect, those that change
//! nothing here, and those that only the real tool has. The tool is given the first kind alone, by
//! their letters and with their values attached. `--help` and `man` print the same list.

mod command_line;
mod entry;
mod help;
#[cfg(test)]
mod tests;

use std::sync::Arc;

pub(crate) use self::command_line::{CommandLine, Given};
use self::command_line::{Refusal, Request};
pub(crate) use self::entry::Usage;
use self::entry::Wording;
use crate::run::Completed;
use crate::table::TOOLS;
use podlab_machine::guest::{Command, CommandError, Context, Guest, Installed, Run};
use podlab_machine::image::executable::Flavour;

/// The same tools, each behind the check. `N` is their number.
pub(crate) const fn checked<const N: usize>(tools: &[Command]) -> [Command; N] {
    let mut checked = [tools[0]; N];
    let mut at = 0;
    while at < N {
        let run = match tools[at].run {
            Run::Immediate(_) => Run::Immediate(run_immediate),
            Run::Guest(_) => Run::Guest(start_guest),
        };
        checked[at] = Command { run, ..tools[at] };
        at += 1;
    }
    checked
}

/// What comes of a command line.
enum Verdict {
    /// The tool runs with it as it is.
    Unchanged,
    Rewritten(Vec<String>),
    /// All has been said; with the exit code.
    Answered(i32),
}

fn run_immediate(context: &mut Context<'_, '_>) -> i32 {
    let Some(Run::Immediate(run)) = tool(context.name()).map(|tool| tool.run) else {
        unreachable!("the registry has found the tool under this name");
    };
    match check(context) {
        Verdict::Unchanged => run(context),
        Verdict::Rewritten(argv) => with_arguments(&argv, context, run),
        Verdict::Answered(code) => code,
    }
}

fn start_guest(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    let Some(Run::Guest(start)) = tool(context.name()).map(|tool| tool.run) else {
        unreachable!("the registry has found the tool under this name");
    };
    match check(context) {
        Verdict::Unchanged => start(context),
        Verdict::Rewritten(argv) => with_arguments(&argv, context, start),
        Verdict::Answered(code) => Ok(Completed::boxed(context, code)),
    }
}

fn tool(name: &str) -> Option<&'static Command> {
    TOOLS.iter().find(|tool| tool.name == name)
}

/// Runs a tool's code with another command line.
pub(crate) fn with_arguments<T>(
    argv: &[String],
    context: &mut Context<'_, '_>,
    run: impl FnOnce(&mut Context<'_, '_>) -> T,
) -> T {
    let env = Arc::clone(&context.env);
    let mut inner = Context::new(context.kernel, context.host, argv, context.flavour, env);
    let result = run(&mut inner);

    context.out.append(&mut inner.out);
    context.err.append(&mut inner.err);
    result
}

/// An image with busybox may have other tools as well, such as curl, which stay what they are.
fn flavour_of(name: &str, image: Flavour) -> Flavour {
    match tool(name).map(|tool| tool.installed) {
        Some(Installed::Gnu | Installed::Nodes | Installed::OnRequest) => Flavour::Gnu,
        _ => image,
    }
}

fn check(context: &mut Context<'_, '_>) -> Verdict {
    let args = &context.argv[1..];
    // The shell has its own rules for the builtins that share their code with a tool.
    if context.shell.is_some() || !args.iter().any(|arg| arg.starts_with('-')) {
        return Verdict::Unchanged;
    }

    let name = context.name();
    let flavour = flavour_of(name, context.flavour);
    let Some(usage) = Usage::of(name, flavour) else { return Verdict::Unchanged };
    match usage.read(args, flavour) {
        Ok(Request::AsTyped) => Verdict::Unchanged,
        // curl takes no value after an equals sign, which is how the plain spelling has them.
        Ok(Request::Run(_)) if usage.wording == Wording::Curl => Verdict::Unchanged,
        Ok(Request::Run(line)) => Verdict::Rewritten(line.argv(&context.argv[0])),
        Ok(Request::Help) => {
            context.print(&usage.help(name, flavour));
            Verdict::Answered(0)
        }
        Ok(Request::Version) => {
            context.print(&help::version(usage, context));
            Verdict::Answered(0)
        }
        Err(refusal) => Verdict::Answered(refuse(usage, &refusal, context)),
    }
}

fn refuse(usage: &Usage, refusal: &Refusal, context: &mut Context<'_, '_>) -> i32 {
    let name = context.name();
    let flavour = flavour_of(name, context.flavour);
    context.err.extend(usage.refusal(name, refusal, flavour).bytes());
    usage.failure_code(flavour)
}

/// The error of a tool whose operands are wrong, with GNU's pointer to `--help`.
pub(crate) fn usage_error(text: &str, name: &str, flavour: Flavour) -> String {
    match flavour {
        Flavour::Gnu => format!("{text}\nTry '{name} --help' for more information."),
        Flavour::Busybox => text.to_owned(),
    }
}

/// Prints a [`usage_error`], and returns the usual exit code.
pub(crate) fn fail_usage(text: &str, context: &mut Context<'_, '_>) -> i32 {
    context.print_error(&usage_error(text, context.name(), context.flavour));
    1
}
