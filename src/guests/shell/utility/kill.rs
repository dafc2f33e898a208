//! `kill`.

use podlab_machine::cri::SignalSender;
use podlab_machine::fs::Errno;
use podlab_machine::guest::Context;
use podlab_machine::image::Dialect;
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::process::HostPid;
use podlab_machine::signal::Signal;

/// The `kill` to imitate: the shell's builtin, or the one that matches the image's executable.
fn dialect(context: &Context<'_, '_>) -> Dialect {
    match (context.shell, context.flavour) {
        (Some(dialect), _) => dialect,
        (None, Flavour::Busybox) => Dialect::Ash,
        (None, Flavour::Gnu) => Dialect::Bash,
    }
}

/// Sends a signal to processes of the same namespace; a negative number means a process group.
pub(crate) fn kill(context: &mut Context<'_, '_>) -> i32 {
    // `None` after an invalid name; `Some(None)` for signal 0.
    let mut signal = Some(Some(Signal::Term));
    let mut operands: Vec<&str> = context.argv[1..].iter().map(String::as_str).collect();
    match operands.first().copied() {
        Some("-l") => return list_signals(context, &operands[1..]),
        Some("-s" | "-n") if operands.len() > 1 => {
            signal = parse_signal(context, operands[1]);
            operands.drain(..2);
        }
        Some("--") => drop(operands.remove(0)),
        Some(word) if word.starts_with('-') && operands.len() > 1 => {
            signal = parse_signal(context, &word[1..]);
            operands.remove(0);
        }
        _ => {}
    }

    let kind = dialect(context);
    let Some(signal) = signal else { return if kind == Dialect::Dash { 2 } else { 1 } };
    if operands.is_empty() {
        context.print_error(match kind {
            Dialect::Dash => "Usage: kill [-s sigspec | -signum | -sigspec] [pid | job]... or\nkill -l [exitstatus]",
            Dialect::Bash => "usage: kill [-s sigspec | -n signum | -sigspec] pid | jobspec ... or kill -l [sigspec]",
            Dialect::Ash => "you need to specify whom to kill",
        });
        return if kind == Dialect::Ash { 1 } else { 2 };
    }

    // All are tried; the last failure is the status.
    let mut status = 0;
    for operand in operands {
        if let Err(code) = send(context, operand, signal) {
            status = code;
        }
    }
    status
}

/// `kill -l [status…]`
fn list_signals(context: &mut Context<'_, '_>, operands: &[&str]) -> i32 {
    let kind = dialect(context);
    if operands.is_empty() {
        let text: String = Signal::ALL.iter().map(|signal| format_signal(*signal, kind)).collect();
        context.print(&text);
        return 0;
    }

    for operand in operands {
        // An exit status above 128 also identifies a signal.
        let number = operand.parse::<i32>().ok();
        let found = match number {
            Some(number) => {
                Signal::from_number(number & 127).map(|signal| signal.short_name().to_owned())
            }
            None if kind == Dialect::Dash => None,
            None => operand.parse::<Signal>().ok().map(|signal| signal.number().to_string()),
        };
        match found {
            Some(text) => context.print_line(&text),
            None => {
                context.print_error(&format!("Illegal number: {operand}"));
                return 2;
            }
        }
    }
    0
}

fn format_signal(signal: Signal, kind: Dialect) -> String {
    match kind {
        Dialect::Bash => format!("{:>2}) {signal}\n", signal.number()),
        Dialect::Dash => format!("{}\n", signal.short_name()),
        Dialect::Ash => format!("{:>2}) {}\n", signal.number(), signal.short_name()),
    }
}

/// `Some(None)` is signal `0`, which only checks that the process exists.
fn parse_signal(context: &mut Context<'_, '_>, word: &str) -> Option<Option<Signal>> {
    if word == "0" {
        return Some(None);
    }
    let parsed = word.parse().ok();
    if parsed.is_none() {
        let text = match dialect(context) {
            Dialect::Dash => format!("Illegal option -{}", word.chars().next().unwrap_or('-')),
            Dialect::Bash => format!("{word}: invalid signal specification"),
            Dialect::Ash => format!("bad signal name '{word}'"),
        };
        context.print_error(&crate::unmodelled_signals::note(word).unwrap_or(text));
    }
    parsed.map(Some)
}

/// Sends the signal to the processes that one operand names.
///
/// # Errors
/// The exit code, if the operand is invalid or names no process.
fn send(context: &mut Context<'_, '_>, operand: &str, signal: Option<Signal>) -> Result<(), i32> {
    let Some(caller) = context.kernel.sandbox.processes.get(&context.host) else { return Err(1) };

    let own_pid = caller.pid;
    let own_host = caller.host;
    let cause = caller.cause;

    let kind = dialect(context);
    let Ok(number) = operand.parse::<i64>() else {
        let (text, code) = match kind {
            Dialect::Dash => (format!("Illegal number: {operand}"), 2),
            Dialect::Bash => (format!("{operand}: arguments must be process or job IDs"), 1),
            Dialect::Ash => (format!("invalid number '{operand}'"), 1),
        };
        context.print_error(&text);
        return Err(code);
    };

    let pid = u32::try_from(number.unsigned_abs()).unwrap_or(u32::MAX);
    if let Some(error) = context.kernel.daemon_signal_error(pid) {
        if signal.is_none() {
            return Ok(());
        }
        context.print_error(&error);
        return Err(1);
    }

    let target = find_process(context, pid);

    let targets: Vec<HostPid> = match (target, number) {
        // `kill 0`: the whole group.
        (_, 0) => context.kernel.process_group(own_host),
        // Everything, and not the group of PID 1.
        (_, -1) => context.kernel.broadcast_targets(own_host),
        (Some(target), 1..) => vec![target],
        // Only the PID of a group leader is a process group ID.
        (Some(target), _) if is_group_leader(context, target) => {
            context.kernel.process_group(target)
        }
        (_, _) => return Err(report(context, number, Errno::NoProcess)),
    };

    // It fails only if none of them may be signalled.
    let (targets, refused): (Vec<_>, Vec<_>) =
        targets.into_iter().partition(|target| context.kernel.may_signal(own_host, *target));
    if targets.is_empty() && !refused.is_empty() {
        return Err(report(context, number, Errno::NotPermitted));
    }

    if let Some(signal) = signal {
        for target in targets {
            context.kernel.signal_any(target, signal, SignalSender::Process(own_pid), cause);
        }
    }
    Ok(())
}

/// Prints the error and returns the exit code.
fn report(context: &mut Context<'_, '_>, pid: i64, error: Errno) -> i32 {
    context.print_error(&match dialect(context) {
        Dialect::Bash => format!("({pid}) - {error}"),
        Dialect::Dash => format!("{error}\n"),
        Dialect::Ash => format!("can't kill pid {pid}: {error}"),
    });
    1
}

/// The living process with this PID, in the caller's namespace or in another sandbox that it sees.
fn find_process(context: &Context<'_, '_>, pid: u32) -> Option<HostPid> {
    let sandbox = &context.kernel.sandbox;
    let namespace = sandbox.processes.get(&context.host)?.namespace;
    if let Some(process) = sandbox.find(namespace, pid)
        && process.is_alive()
    {
        return Some(process.host);
    }

    let mut others =
        context.kernel.shared.other_sandboxes.iter().flat_map(|other| other.processes.values());
    others.find(|process| process.host.0 == pid && process.is_alive()).map(|process| process.host)
}

fn is_group_leader(context: &Context<'_, '_>, host: HostPid) -> bool {
    context.kernel.sandbox.processes.get(&host).is_some_and(|process| process.group == host)
}
