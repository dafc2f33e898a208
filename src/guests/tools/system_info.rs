//! System information: `hostname`, `hostnamectl`, `id`, `whoami`, `uname`, `nproc`, `printenv`.

use podlab_engine::Sort;
use podlab_guest_common::users::{NamesById, group_names, user_names};
use podlab_machine::guest::Context;
use podlab_machine::image::executable::Flavour;
use podlab_machine::security::Syscall;

use crate::usage::CommandLine;

const KERNEL_RELEASE: &str = "6.8.0";

/// `hostname [-fdsi]`
pub(crate) fn hostname(context: &mut Context<'_, '_>) -> i32 {
    if let Some(name) = context.argv.get(1).filter(|arg| !arg.starts_with('-')) {
        return set_hostname(name, context);
    }

    let config = &context.kernel.sandbox.config;
    let text = match context.argv.get(1).map(String::as_str) {
        Some("-i" | "-I") => config.ip.map(|ip| ip.to_string()).unwrap_or_default(),
        Some("-d") => config.domain.to_string(),
        Some("-f" | "--fqdn") if !config.domain.is_empty() => {
            format!("{}.{}", config.short_hostname(), config.domain)
        }
        Some("-s" | "--short") => config.hostname.split('.').next().unwrap_or_default().to_owned(),
        _ => config.hostname.to_string(),
    };
    context.print_line(&text);
    0
}

/// `hostnamectl [--static] [status|hostname [NAME]|set-hostname NAME]`
pub(crate) fn hostnamectl(context: &mut Context<'_, '_>) -> i32 {
    const FILE: &str = "/etc/hostname";

    let line = CommandLine::of(context);
    let stored = context.view().and_then(|view| view.read(FILE));
    let name = match stored {
        Ok(bytes) => String::from_utf8_lossy(&bytes).trim().to_owned(),
        Err(_) => context.kernel.sandbox.config.hostname.to_string(),
    };

    match line.operands.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        [] | ["status"] if !line.has("--static") => context.print(&format!(
            " Static hostname: {name}\n          Kernel: Linux {KERNEL_RELEASE}\n    Architecture: x86-64\n"
        )),
        [] | ["status" | "hostname"] => context.print_line(&name),
        ["hostname" | "set-hostname", new] => {
            let text = format!("{new}\n");
            let written = context.view().and_then(|mut view| view.write(FILE, None, text.as_bytes()));
            if let Err(error) = written {
                context.print_error(&format!("Could not set static hostname: {error}"));
                return 1;
            }
            context.err.extend(b"podlab: the new name has no effect on the Node or on other logins\n");
            return set_hostname(new, context);
        }
        _ => {
            context.print_error("podlab models only: hostnamectl status|hostname|set-hostname");
            return 1;
        }
    }
    0
}

fn set_hostname(name: &str, context: &mut Context<'_, '_>) -> i32 {
    if let Err(error) =
        context.kernel.check_privileged_call(context.host, Syscall::SetHostname, "SYS_ADMIN")
    {
        context.print_error(&match context.flavour {
            Flavour::Busybox => format!("sethostname: {error}"),
            Flavour::Gnu => "you must be root to change the host name".into(),
        });
        return 1;
    }
    std::sync::Arc::make_mut(&mut context.kernel.sandbox.config).hostname = name.into();
    0
}

fn current_uid(context: &Context<'_, '_>) -> u32 {
    context.kernel.sandbox.processes.get(&context.host).map_or(0, |process| process.user)
}

fn user_name(context: &mut Context<'_, '_>, number: u32) -> Option<String> {
    let container = context.kernel.sandbox.processes.get(&context.host)?.container?;
    user_names(container, context.kernel).remove(&number)
}

/// `id [-u] [-g] [-G] [-n]`
pub(crate) fn id(context: &mut Context<'_, '_>) -> i32 {
    let user = current_uid(context);
    let Some(container) =
        context.kernel.sandbox.processes.get(&context.host).and_then(|process| process.container)
    else {
        return 1;
    };

    let users = user_names(container, context.kernel);
    let known_groups = group_names(container, context.kernel);
    let Some((group, mut groups)) = context
        .kernel
        .sandbox
        .containers
        .get(&container)
        .map(|container| (container.group(), container.config.groups.clone()))
    else {
        return 1;
    };

    groups.push(group);
    groups.stable_sort();
    groups.dedup();
    if context.flavour == Flavour::Gnu {
        // GNU lists the primary group first.
        groups.retain(|other| *other != group);
        groups.insert(0, group);
    }

    let (letters, operands) = context.options();
    if let Some(other) =
        operands.iter().find(|name| users.get(&user).is_none_or(|own| own != *name))
    {
        if users.values().any(|name| name == other) {
            context.print_error("podlab shows only your own user here");
        } else {
            context.print_error(&format!("'{other}': no such user"));
        }
        return 1;
    }

    let one =
        |number: u32, names: &NamesById| match names.get(&number).filter(|_| letters.contains('n'))
        {
            Some(name) => name.clone(),
            None => number.to_string(),
        };
    let all = |show: &dyn Fn(u32) -> String, separator| {
        groups.iter().map(|group| show(*group)).collect::<Vec<_>>().join(separator)
    };

    let text = match letters.chars().find(|letter| "ugG".contains(*letter)) {
        Some('u') => one(user, &users),
        Some('g') => one(group, &known_groups),
        Some(_) => all(&|group| one(group, &known_groups), " "),
        None => {
            format!(
                "uid={} gid={} groups={}",
                id_with_name(user, &users),
                id_with_name(group, &known_groups),
                all(&|group| id_with_name(group, &known_groups), ",")
            )
        }
    };
    context.print_line(&text);
    0
}

fn id_with_name(number: u32, names: &NamesById) -> String {
    match names.get(&number) {
        Some(name) => format!("{number}({name})"),
        None => number.to_string(),
    }
}

pub(crate) fn whoami(context: &mut Context<'_, '_>) -> i32 {
    let number = current_uid(context);
    match user_name(context, number) {
        Some(name) => {
            context.print_line(&name);
            0
        }
        None => {
            context.print_error(&format!("unknown uid {number}"));
            1
        }
    }
}

/// `uname [-amnoprsv]`
pub(crate) fn uname(context: &mut Context<'_, '_>) -> i32 {
    let node = context.kernel.sandbox.config.hostname.to_string();
    let (letters, _) = context.options();
    let facts = [
        ("s", "Linux"),
        ("n", &node),
        ("r", KERNEL_RELEASE),
        ("v", "#1 SMP"),
        ("mp", "x86_64"),
        ("o", "GNU/Linux"),
    ];

    let letters = if letters.is_empty() { "s" } else { &letters };
    let wanted = facts.iter().filter(|(own, _)| letters.contains(|c| c == 'a' || own.contains(c)));
    let wanted: Vec<&str> = wanted.map(|(_, fact)| *fact).collect();
    context.print_line(&wanted.join(" "));
    0
}

/// `nproc`: the processors that it may use; a CPU limit does not show here, as on Linux.
pub(crate) fn nproc(context: &mut Context<'_, '_>) -> i32 {
    if context.argv.iter().any(|arg| arg == "--all") {
        context.print_line(&context.kernel.shared.processors.to_string());
        return 0;
    }

    let container =
        context.kernel.sandbox.processes.get(&context.host).and_then(|process| process.container);
    let container =
        container.and_then(|container| context.kernel.sandbox.containers.get(&container));
    let count =
        container.map_or(1, |container| context.kernel.effective_cpus(container).len().max(1));
    context.print_line(&count.to_string());
    0
}

/// `printenv [name…]`
pub(crate) fn printenv(context: &mut Context<'_, '_>) -> i32 {
    let env = std::sync::Arc::clone(&context.env);
    if context.argv.len() < 2 {
        for (name, value) in env.iter() {
            context.print_line(&format!("{name}={value}"));
        }
        return 0;
    }

    let mut status = 0;
    for name in &context.argv[1..] {
        match env.get(name) {
            Some(value) => context.print_line(value),
            None => status = 1,
        }
    }
    status
}
