//! Tools that change something about their process and then exec a command: `env`, `nohup`,
//! `chroot` and `unshare`.

use std::sync::Arc;

use crate::run::Completed;
use podlab_machine::fs::Errno;
use podlab_machine::fs::view::NodeRef;
use podlab_machine::guest::{CommandError, Context, Guest, GuestContext, Step};
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::container::Environment;
use podlab_machine::kernel::environment::Variables;
use podlab_machine::security::Syscall;

/// The exit code for a failure of the tool itself, as opposed to one of its command.
const OWN_FAILURE: i32 = 125;

/// `env [-i] [-u name] [A=b…] [command…]`
pub(crate) fn env(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    let mut env = context.env.to_map();

    // Options end at the first other word, since the rest belongs to the command.
    let mut args = &context.argv[1..];
    while let Some(option) = args.first().filter(|arg| arg.starts_with('-')) {
        match (option.as_str(), args.get(1)) {
            ("-i" | "-", _) => env.clear(),
            ("-u", Some(name)) => {
                env.remove(name);
                args = &args[1..];
            }
            ("--", _) => {}
            _ => {
                let letters = option.trim_start_matches('-');
                return Err((OWN_FAILURE, format!("invalid option -- '{letters}'")));
            }
        }
        args = &args[1..];
    }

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

/// `nohup command…`. It only runs the command: SIGHUP is not ignored.
pub(crate) fn nohup(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    if context.argv.len() == 1 {
        return Err((OWN_FAILURE, "missing operand".to_owned()));
    }
    env(context)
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
    let args = &context.argv[1..];
    let (options, command) =
        args.split_at(args.iter().take_while(|arg| arg.starts_with('-')).count());

    let allowed =
        if options.is_empty() || options.iter().any(|option| asks_for_user_namespace(option)) {
            context.kernel.check_call(context.host, Syscall::Unshare)
        } else {
            context.kernel.check_privileged_call(context.host, Syscall::Unshare, "SYS_ADMIN")
        };
    allowed.map_err(|error| (1, format!("unshare failed: {error}")))?;

    GuestContext::new(context.host, context.kernel)
        .note_not_modelled("unshare is permitted, but its command runs in the same namespaces.");
    let shell = ["/bin/sh".to_owned()];
    let command = if command.is_empty() { &shell } else { command };
    Ok(Box::new(Exec::new(command, "failed to execute ", context)))
}

fn asks_for_user_namespace(option: &str) -> bool {
    match option.strip_prefix("--") {
        Some(long) => long.ends_with("user"),
        None => option.contains(['U', 'r']),
    }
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
        Self {
            command: command.to_vec(),
            env: Arc::clone(&context.env),
            failure: format!("{}: {prefix}'{}'", context.name(), command[0]),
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
