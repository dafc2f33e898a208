//! Tools that change something about their process and then exec a command: `env`, `nohup`,
//! `chroot` and `unshare`.

use std::sync::Arc;

use podlab_guest_common::stdio;
use podlab_machine::fs::Errno;
use podlab_machine::fs::view::NodeRef;
use podlab_machine::guest::{CommandError, Context, Guest, GuestContext, Step, write_line};
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::container::Environment;
use podlab_machine::kernel::descriptor::{OpenId, OpenKind, OpenMode};
use podlab_machine::kernel::environment::Variables;
use podlab_machine::options::{Arg, Parser};
use podlab_machine::security::Syscall;
use podlab_machine::signal::Signal;

use crate::run::Completed;
use crate::usage::CommandLine;

/// The exit code for a failure of the tool itself, as opposed to one of its command.
const OWN_FAILURE: i32 = 125;

/// `env [-i] [-u name] [A=b…] [command…]`
pub(crate) fn env(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    let mut env = context.env.to_map();

    // Options end at the first other word, since the rest belongs to the command.
    let mut parser = Parser::new(&context.argv[1..]);
    let mut args = loop {
        match parser.next_option() {
            Some(Arg::Short('i') | Arg::Long("ignore-environment")) => env.clear(),
            Some(Arg::Short('u') | Arg::Long("unset")) => {
                let name = parser.value().map_err(|_| invalid_option(parser.word()))?;
                env.remove(name);
            }
            Some(_) => return Err(invalid_option(parser.word())),
            // A single dash is an old spelling of `-i`.
            None if parser.rest().first().is_some_and(|word| word == "-") => {
                parser.next_word();
                env.clear();
            }
            None => break parser.rest(),
        }
    };

    while let Some((name, value)) = args.first().and_then(|arg| arg.split_once('=')) {
        env.insert(name.to_owned(), value.to_owned());
        args = &args[1..];
    }

    if args.is_empty() {
        for (name, value) in &env {
            context.print_line(&format!("{name}={value}"));
        }
        return Ok(Completed::boxed(context, 0));
    }
    Ok(Box::new(Exec { env: Arc::new(Variables::Own(env)), ..Exec::new(args, "", context) }))
}

fn invalid_option(word: &str) -> CommandError {
    (OWN_FAILURE, format!("invalid option -- '{}'", word.trim_start_matches('-')))
}

/// `nohup command…`: ignores `SIGHUP`, and takes the standard streams off the terminal.
pub(crate) fn nohup(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    let arguments = &context.argv[1..];
    let command = arguments.trim_prefix(&["--".to_owned()]);
    if command.is_empty() {
        return Err((OWN_FAILURE, "missing operand".to_owned()));
    }

    leave_terminal(context)?;
    if let Some(process) = context.kernel.sandbox.processes.get_mut(&context.host) {
        process.ignored = process.ignored.with(Signal::Hup);
    }
    Ok(Box::new(Exec::new(command, "failed to run command ", context)))
}

/// Source of the messages: `nohup` of coreutils 9.1.
fn leave_terminal(context: &mut Context<'_, '_>) -> Result<(), CommandError> {
    let [input, output, errors] =
        [0, 1, 2].map(|number| stdio::terminal(number, context.host, context.kernel).is_some());
    let mut changes = Vec::new();

    if input {
        changes.push("ignoring input".to_owned());
        let null = context.kernel.open_kind(OpenKind::Null);
        replace_descriptor(0, null, context);
    }
    if output {
        let (name, file) = open_nohup_out(context)?;
        changes.push(format!("appending output to '{name}'"));
        replace_descriptor(1, file, context);
    } else if errors {
        changes.push("redirecting stderr to stdout".to_owned());
    }
    if !changes.is_empty() {
        write_line(context.host, 2, &format!("nohup: {}", changes.join(" and ")), context.kernel);
    }

    if errors
        && let Ok(open) = context.kernel.open_path(context.host, "/dev/stdout", OpenMode::Write)
    {
        replace_descriptor(2, open, context);
    }
    Ok(())
}

/// `nohup.out` in the working directory, or else in the home directory.
fn open_nohup_out(context: &mut Context<'_, '_>) -> Result<(String, OpenId), CommandError> {
    let here = "nohup.out".to_owned();
    let at_home = context.env.get("HOME").map(|home| format!("{home}/{here}"));

    let mut failure = String::new();
    for name in [here].into_iter().chain(at_home) {
        let path = context.path(&name);
        match context.kernel.open_path(context.host, &path, OpenMode::Append) {
            Ok(open) => return Ok((name, open)),
            Err(error) => failure = format!("failed to open '{name}': {error}"),
        }
    }
    Err((OWN_FAILURE, failure))
}

fn replace_descriptor(number: i32, open: OpenId, context: &mut Context<'_, '_>) {
    context.kernel.close(context.host, number);
    if let Some(process) = context.kernel.sandbox.processes.get_mut(&context.host) {
        process.descriptors.insert(number, open);
    }
}

/// `chroot directory [command…]`, for example into the node's files at `/host`. The default command
/// is a shell.
pub(crate) fn chroot(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    let [_, directory, command @ ..] = context.argv else {
        return Err((OWN_FAILURE, "missing operand".to_owned()));
    };

    if let Err(error) = change_root(directory, context) {
        let (code, verb) = match context.flavour {
            Flavour::Gnu => (OWN_FAILURE, "cannot"),
            Flavour::Busybox => (1, "can't"),
        };
        return Err((code, format!("{verb} change root directory to '{directory}': {error}")));
    }

    let shell = [context.env.get("SHELL").cloned().unwrap_or_else(|| "/bin/sh".to_owned())];
    let command = if command.is_empty() { &shell } else { command };
    Ok(Box::new(Exec::new(command, "failed to run command ", context)))
}

fn change_root(directory: &str, context: &mut Context<'_, '_>) -> Result<(), Errno> {
    let path = context.path(directory);
    let view = context.view()?;
    let is_directory = matches!(view.find(&path)?, NodeRef::Directory(_));
    if !view.is_capable("SYS_CHROOT") || view.confinement.check(Syscall::Chroot).is_err() {
        return Err(Errno::NotPermitted);
    }
    if !is_directory {
        return Err(Errno::NotDirectory);
    }
    let inner_root = view.canonical(&path)?;

    // The path is relative to the old root, which may come from an earlier `chroot`.
    let process =
        context.kernel.sandbox.processes.get_mut(&context.host).ok_or(Errno::NoProcess)?;
    let root = format!("{}{}", process.root, inner_root.trim_end_matches('/'));
    process.root = root.as_str().into();
    process.cwd = "/".into();
    context.kernel.root = root.into();
    Ok(())
}

/// `unshare [options] [command…]`. Anyone may make a user namespace, unless seccomp forbids it.
pub(crate) fn unshare(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    let line = CommandLine::of(context);
    if let Some(given) = line.options.iter().find(|given| given.value.is_some()) {
        return Err((1, format!("podlab does not model the value of {}", given.key)));
    }

    let namespaces: Vec<_> = line.options.iter().filter(|given| given.key != "-f").collect();
    let has_own_users = namespaces.iter().any(|given| ["-U", "-r", "-c"].contains(&given.key));
    let allowed = if namespaces.is_empty() || has_own_users {
        context.kernel.check_call(context.host, Syscall::Unshare)
    } else {
        context.kernel.check_privileged_call(context.host, Syscall::Unshare, "SYS_ADMIN")
    };
    allowed.map_err(|error| (1, format!("unshare failed: {error}")))?;

    // A Pod gets an Event, but a login belongs to no Pod.
    let note = "unshare is permitted, but its command runs in the same namespaces.";
    if context.kernel.sandbox.is_login() {
        write_line(context.host, 2, &format!("podlab: {note}"), context.kernel);
    } else {
        GuestContext::new(context.host, context.kernel).note_not_modelled(note);
    }

    let shell = ["/bin/sh".to_owned()];
    let command = if line.operands.is_empty() { &shell[..] } else { &line.operands };
    let mut exec = Exec::new(command, "", context);
    if context.flavour == Flavour::Gnu {
        exec.failure = format!("unshare: failed to execute {}", command[0]);
    }
    Ok(Box::new(exec))
}

/// Replaces the process with a command.
#[derive(Clone, Debug)]
struct Exec {
    command: Vec<String>,
    env: Environment,
    /// The message if that fails, up to the reason.
    failure: String,
}

impl Exec {
    /// `gnu_prefix` comes before the name of the command in GNU's error message.
    fn new(command: &[String], gnu_prefix: &str, context: &Context<'_, '_>) -> Self {
        let prefix = match context.flavour {
            Flavour::Gnu => gnu_prefix,
            Flavour::Busybox => "can't execute ",
        };
        // GNU's shows the carriage return in the first line of a script that was saved on Windows.
        let shown = match context.flavour {
            Flavour::Gnu => command[0].replace('\r', "\\r"),
            Flavour::Busybox => command[0].clone(),
        };
        Self {
            command: command.to_vec(),
            env: Arc::clone(&context.env),
            failure: format!("{}: {prefix}'{}'", context.name(), shown),
        }
    }
}

impl Guest for Exec {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let Err(error) = ctx.kernel.execve(ctx.host, &self.command, Arc::clone(&self.env)) else {
            return Step::Exec;
        };
        ctx.out.eprintln(&format!("{}: {error}", self.failure));
        Step::exit(if error == Errno::NotFound { 127 } else { 126 })
    }
}
