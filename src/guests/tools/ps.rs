//! `ps`, `pidof`, `pgrep` and `pkill`: the processes of the namespace.

use podlab_engine::Sort;
use podlab_guest_common::users::user_names;
use podlab_machine::cri::SignalSender;
use podlab_machine::guest::Context;
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::host_system::Daemon;
use podlab_machine::kernel::process::{HostPid, ProcessState};
use podlab_machine::kernel::{Kernel, Process, Sandbox};
use podlab_machine::options::Arguments;
use podlab_machine::signal::Signal;
use podlab_model::time::EPOCH_UNIX_SECONDS;

use crate::ps_selection::{Selection, Session};
use crate::usage::CommandLine;

/// A process as tools show it.
pub(super) struct ProcessRow {
    pub(super) host: HostPid,
    pub(super) pid: u32,
    pub(super) parent: u32,
    pub(super) user: String,
    /// `pts/0`; `None` for a process without a terminal.
    pub(super) terminal: Option<String>,
    pub(super) name: String,
    /// The command line, or the name in brackets for a zombie.
    pub(super) command: String,
    /// `R` running, `S` sleeping, `T` stopped, `Z` zombie.
    pub(super) state: char,
    pub(super) cpu_milli: u64,
    pub(super) cpu_micros: u64,
    pub(super) memory: u64,
    /// Unix time, in seconds.
    started_at: i64,
}

/// Every process that `host` can see, sorted by PID.
pub(super) fn process_rows(host: HostPid, kernel: &mut Kernel<'_>) -> Vec<ProcessRow> {
    let Some(caller) = kernel.sandbox.processes.get(&host) else { return Vec::new() };
    let namespace = caller.namespace;
    let names = caller.container.map(|container| user_names(container, kernel)).unwrap_or_default();

    let mut rows: Vec<ProcessRow> = Vec::new();
    let add = |sandbox: &Sandbox,
               rows: &mut Vec<ProcessRow>,
               is_visible: &dyn Fn(&Process) -> bool| {
        let parent_of = |host: HostPid| sandbox.processes.get(&host).map_or(0, |parent| parent.pid);
        for process in sandbox.processes.values().filter(|process| is_visible(process)) {
            let name = process.name().to_owned();
            let cpu_milli =
                if process.is_alive() { process.cpu_milli(&sandbox.config.hostname) } else { 0 };

            let state = match process.state {
                ProcessState::Zombie(_) => 'Z',
                ProcessState::Stopped => 'T',
                ProcessState::Alive if process.host == host || cpu_milli >= 500 => 'R',
                ProcessState::Alive => 'S',
            };

            rows.push(ProcessRow {
                host: process.host,
                pid: process.pid,
                parent: process.parent.map_or(0, parent_of),
                user: names.get(&process.user).cloned().unwrap_or_else(|| process.user.to_string()),
                command: if process.is_alive() {
                    process.command().to_string()
                } else {
                    format!("[{name}]")
                },
                terminal: None,
                name,
                state,
                cpu_milli,
                cpu_micros: process.cpu_spent(kernel.now, &sandbox.config.hostname),
                memory: process.memory,
                started_at: EPOCH_UNIX_SECONDS
                    + i64::try_from(process.started_at.as_secs()).unwrap_or(0),
            });
        }
    };

    add(kernel.sandbox, &mut rows, &|process| process.namespace == namespace);
    for row in &mut rows {
        let terminal = kernel.controlling_terminal(row.host);
        let number = kernel.sandbox.terminals.keys().position(|one| Some(*one) == terminal);
        row.terminal = number.map(|number| format!("pts/{number}"));
    }

    for other in &kernel.shared.other_sandboxes {
        let first = rows.len();
        add(other, &mut rows, &|_| true);
        // Processes of other Pods appear with their host PIDs.
        for row in &mut rows[first..] {
            row.pid = row.host.0;
            let parent = other.processes.get(&row.host).and_then(|process| process.parent);
            row.parent = parent.map_or(0, |parent| parent.0);
        }
    }

    rows.extend(kernel.daemons().into_iter().map(daemon_row));
    rows.stable_sort_by_key(|row| row.pid);
    rows
}

/// Services use none of the machine's memory or CPU.
fn daemon_row(daemon: Daemon) -> ProcessRow {
    ProcessRow {
        host: HostPid(daemon.pid),
        pid: daemon.pid,
        parent: 1,
        user: "root".to_owned(),
        terminal: None,
        name: daemon.name.to_owned(),
        command: daemon.command,
        state: 'S',
        cpu_milli: 0,
        cpu_micros: 0,
        memory: 0,
        started_at: EPOCH_UNIX_SECONDS + i64::try_from(daemon.started_at.as_secs()).unwrap_or(0),
    }
}

/// `ps`: the processes of the namespace, as busybox shows them, or as procps does with `-ef`, `aux`
/// and `-o`.
pub(crate) fn ps(context: &mut Context<'_, '_>) -> i32 {
    let line = CommandLine::of(context);
    let mut rows = process_rows(context.host, context.kernel);
    let arguments = Arguments::parse(&context.argv[1..], "opC");
    let selection = Selection::of(&line, &arguments.operands, context.flavour);
    let own = rows.iter().find(|row| row.host == context.host).map(Session::of);
    rows.retain(|row| selection.includes(row, own.as_ref()));

    let columns: Vec<String> = arguments
        .values
        .iter()
        .filter(|(letter, _)| *letter == 'o')
        .flat_map(|(_, list)| list.split(',').map(str::to_owned))
        .collect();
    let has = |letter| arguments.letters.contains(letter);
    // BSD options have no dash, so `aux` arrives as an operand.
    let is_bsd = has('u') || arguments.operands.iter().any(|arg| arg.contains('u'));
    if has('u') && !arguments.operands.is_empty() {
        context.print_error("podlab does not model selecting by user");
        return 1;
    }

    let text = if !columns.is_empty() {
        format_columns(&rows, &columns, context.flavour == Flavour::Busybox)
    } else if context.flavour == Flavour::Busybox {
        "PID   USER     TIME  COMMAND\n".to_owned()
            + &rows.iter().map(busybox_line).collect::<String>()
    } else if is_bsd {
        let total = context.kernel.shared.memory_capacity.max(1);
        "USER         PID %CPU %MEM    VSZ   RSS TTY      STAT START   TIME COMMAND\n".to_owned()
            + &rows.iter().map(|row| user_format_line(row, total)).collect::<String>()
    } else if arguments.operands.iter().any(|arg| arg.contains(['a', 'x'])) {
        "    PID TTY      STAT   TIME COMMAND\n".to_owned()
            + &rows.iter().map(bsd_line).collect::<String>()
    } else if has('f') && has('l') {
        "F S UID          PID    PPID  C PRI  NI ADDR SZ WCHAN  STIME TTY          TIME CMD\n"
            .to_owned()
            + &rows.iter().map(long_format_line).collect::<String>()
    } else if has('f') {
        "UID          PID    PPID  C STIME TTY          TIME CMD\n".to_owned()
            + &rows.iter().map(full_format_line).collect::<String>()
    } else {
        "    PID TTY          TIME CMD\n".to_owned()
            + &rows.iter().map(default_line).collect::<String>()
    };

    let body = text.split_once('\n').filter(|_| line.has("--no-headers"));
    context.print(body.map_or(&text, |(_, body)| body));
    i32::from(rows.is_empty())
}

fn terminal_name(row: &ProcessRow) -> &str {
    row.terminal.as_deref().unwrap_or("?")
}

/// Marks zombies as procps does.
fn mark_defunct(row: &ProcessRow, command: &str) -> String {
    if row.state == 'Z' { format!("{command} <defunct>") } else { command.to_owned() }
}

fn format_cpu_time(micros: u64) -> String {
    let seconds = micros / 1_000_000;
    format!("{:02}:{:02}:{:02}", seconds / 3_600, seconds / 60 % 60, seconds % 60)
}

fn format_start_time(seconds: i64) -> String {
    let time = jiff::Timestamp::from_second(seconds);
    time.map(|time| time.to_zoned(jiff::tz::TimeZone::UTC).strftime("%H:%M").to_string())
        .unwrap_or_default()
}

fn bsd_line(row: &ProcessRow) -> String {
    let ProcessRow { pid, state, .. } = row;
    let terminal = terminal_name(row);
    let seconds = row.cpu_micros / 1_000_000;
    let command = mark_defunct(row, &row.command);
    format!("{pid:>7} {terminal:<8} {state:<4} {:>3}:{:02} {command}\n", seconds / 60, seconds % 60)
}

fn full_format_line(row: &ProcessRow) -> String {
    let percent = row.cpu_milli / 10;
    let start = format_start_time(row.started_at);
    let terminal = terminal_name(row);
    let time = format_cpu_time(row.cpu_micros);
    let command = mark_defunct(row, &row.command);
    format!(
        "{:<8} {:>7} {:>7} {percent:>2} {start} {terminal:<8} {time} {command}\n",
        short_user(row),
        row.pid,
        row.parent
    )
}

fn long_format_line(row: &ProcessRow) -> String {
    let ProcessRow { state, pid, parent, .. } = row;
    let user = short_user(row);
    let percent = row.cpu_milli / 10;
    let pages = row.memory / 4_096;
    let start = format_start_time(row.started_at);
    let terminal = terminal_name(row);
    let time = format_cpu_time(row.cpu_micros);
    let command = mark_defunct(row, &row.command);

    format!(
        "4 {state} {user:<8} {pid:>7} {parent:>7} {percent:>2}  80   0 - {pages:>5} -      {start} {terminal:<8} {time} {command}\n"
    )
}

/// procps cuts a name that does not fit its column.
fn short_user(row: &ProcessRow) -> String {
    if row.user.len() > 8 { format!("{:.7}+", row.user) } else { row.user.clone() }
}

fn user_format_line(row: &ProcessRow, total: u64) -> String {
    let cpu = format_percent(row.cpu_milli);
    let memory = format_percent(row.memory * 1_000 / total);
    let kib = row.memory / 1_024;
    let seconds = row.cpu_micros / 1_000_000;
    let terminal = terminal_name(row);

    format!(
        "{:<8} {:>7} {cpu:>4} {memory:>4} {kib:>6} {kib:>5} {terminal:<8} {:<4} {} {:>3}:{:02} {}\n",
        short_user(row),
        row.pid,
        row.state,
        format_start_time(row.started_at),
        seconds / 60,
        seconds % 60,
        mark_defunct(row, &row.command)
    )
}

/// A column that `-o` can show: its names, its title, its width in procps and in busybox, and
/// whether it is a number.
type Column = (&'static [&'static str], &'static str, usize, usize, bool);

/// Source: procps 4, `output.c`; busybox, `procps/ps.c`.
const COLUMNS: &[Column] = &[
    (&["pid"], "PID", 7, 5, true),
    (&["ppid"], "PPID", 7, 5, true),
    (&["user", "euser", "ruser"], "USER", 8, 8, false),
    (&["comm", "ucomm"], "COMMAND", 15, 16, false),
    (&["args", "command"], "COMMAND", 27, 27, false),
    (&["cmd"], "CMD", 27, 27, false),
    (&["stat"], "STAT", 4, 4, false),
    (&["s", "state"], "S", 1, 1, false),
    (&["time"], "TIME", 8, 6, true),
    (&["rss"], "RSS", 5, 4, true),
    (&["vsz", "vsize"], "VSZ", 6, 4, true),
    (&["pcpu", "%cpu"], "%CPU", 4, 4, true),
];

/// `-o pid,ppid,comm`, and `-o pid=` without a title.
fn format_columns(rows: &[ProcessRow], wanted: &[String], is_busybox: bool) -> String {
    let columns: Vec<(&str, &str, usize, bool)> = wanted
        .iter()
        .map(|arg| {
            // `pid=ID` renames a column, and `pid=` leaves it without a title.
            let (name, title) = arg
                .split_once('=')
                .map_or((arg.as_str(), None), |(name, title)| (name, Some(title)));
            let known = COLUMNS.iter().find(|(names, ..)| names.contains(&name));
            let (_, default_title, procps, busybox, is_number) =
                known.copied().unwrap_or((&[], "?", 5, 5, false));
            (
                name,
                title.unwrap_or(default_title),
                if is_busybox { busybox } else { procps },
                is_number,
            )
        })
        .collect();

    let line = |cell: &dyn Fn(&str, &str) -> String, is_title: bool| {
        let cells = columns.iter().enumerate().map(|(at, column)| {
            let (name, title, width, is_number) = *column;
            let text = cell(name, title);
            match (at + 1 == columns.len(), is_number && !(is_title && is_busybox)) {
                (_, true) => format!("{text:>width$}"),
                (true, false) => text,
                (false, false) => format!("{text:<width$.width$}"),
            }
        });
        cells.collect::<Vec<_>>().join(" ") + "\n"
    };

    let has_titles = columns.iter().any(|(_, title, ..)| !title.is_empty());
    let titles = if has_titles { line(&|_, title| title.to_owned(), true) } else { String::new() };
    titles
        + &rows
            .iter()
            .map(|row| line(&|name, _| column_value(row, name, is_busybox), false))
            .collect::<String>()
}

fn column_value(row: &ProcessRow, column: &str, is_busybox: bool) -> String {
    let kib = row.memory / 1_024;
    match column {
        "pid" => row.pid.to_string(),
        "ppid" => row.parent.to_string(),
        "user" | "euser" | "ruser" => row.user.clone(),
        "comm" | "ucomm" => row.name.clone(),
        "args" | "cmd" | "command" if is_busybox => row.command.clone(),
        "args" | "cmd" | "command" => mark_defunct(row, &row.command),
        "stat" | "s" | "state" => row.state.to_string(),
        "time" => format_cpu_time(row.cpu_micros),
        "rss" | "vsz" | "vsize" if is_busybox && kib > 9_999 => format!("{}m", kib / 1_024),
        "rss" | "vsz" | "vsize" => kib.to_string(),
        "pcpu" | "%cpu" => format_percent(row.cpu_milli),
        _ => "-".to_owned(),
    }
}

/// `pidof name…`: the newest first.
pub(crate) fn pidof(context: &mut Context<'_, '_>) -> i32 {
    let (_, names) = context.options();
    let rows = process_rows(context.host, context.kernel);
    let found =
        rows.iter().rev().filter(|row| names.contains(&row.name.as_str()) && row.state != 'Z');
    let pids: Vec<String> = found.map(|row| row.pid.to_string()).collect();
    if pids.is_empty() {
        return 1;
    }
    context.print_line(&pids.join(" "));
    0
}

/// `pgrep`, `pkill` and `killall`: processes by name, or by their whole command line with `-f`.
pub(crate) fn pgrep(context: &mut Context<'_, '_>) -> i32 {
    let sends_signal = context.name() != "pgrep";
    let mut signal = Signal::Term;
    let mut args = Vec::new();
    for arg in &context.argv[1..] {
        match arg.strip_prefix('-').map(str::parse) {
            Some(Ok(named)) if sends_signal => signal = named,
            _ => args.push(arg.clone()),
        }
    }

    let arguments = Arguments::parse(&args, "u");
    let Some(pattern) = arguments.operands.first() else {
        context.print_error("no matching criteria specified");
        return 2;
    };

    let has = |letter| arguments.letters.contains(letter);
    let is_exact = has('x') || context.name() == "killall";
    let Ok(pattern) =
        regex::Regex::new(&if is_exact { format!("^(?:{pattern})$") } else { pattern.clone() })
    else {
        context.print_error("bad regex");
        return 2;
    };

    let caller = context.host;
    let rows = process_rows(caller, context.kernel);
    let text = |row: &ProcessRow| if has('f') { row.command.clone() } else { row.name.clone() };
    let found: Vec<&ProcessRow> = rows
        .iter()
        .filter(|row| row.host != caller && row.state != 'Z' && pattern.is_match(&text(row)))
        .collect();

    let sender =
        context.kernel.sandbox.processes.get(&caller).map(|process| (process.pid, process.cause));
    for row in &found {
        if sends_signal && let Some(error) = context.kernel.daemon_signal_error(row.pid) {
            context.print_error(&error);
            continue;
        }

        match sender {
            Some(_) if sends_signal && !context.kernel.may_signal(context.host, row.host) => {
                context.print_error(&format!(
                    "killing pid {} failed: {}",
                    row.pid,
                    podlab_machine::fs::Errno::NotPermitted
                ))
            }
            Some((pid, cause)) if sends_signal => {
                context.kernel.signal_any(row.host, signal, SignalSender::Process(pid), cause)
            }
            _ if has('a') => context.print_line(&format!("{} {}", row.pid, row.command)),
            _ if has('l') => context.print_line(&format!("{} {}", row.pid, row.name)),
            _ => context.print_line(&row.pid.to_string()),
        }
    }

    if found.is_empty() && context.name() == "killall" {
        let name = &arguments.operands[0];
        match context.flavour {
            Flavour::Busybox => context.print_error(&format!("{name}: no process killed")),
            Flavour::Gnu => context.err.extend(format!("{name}: no process found\n").bytes()),
        }
    }
    i32::from(found.is_empty())
}

fn default_line(row: &ProcessRow) -> String {
    let time = format_cpu_time(row.cpu_micros);
    format!("{:>7} {:<8} {time} {}\n", row.pid, terminal_name(row), mark_defunct(row, &row.name))
}

fn busybox_line(row: &ProcessRow) -> String {
    let seconds = row.cpu_micros / 1_000_000;
    format!(
        "{:>5} {:<8} {:>2}:{:02} {}\n",
        row.pid,
        row.user,
        seconds / 60,
        seconds % 60,
        row.command
    )
}

fn format_percent(thousandths: u64) -> String {
    format!("{}.{}", thousandths / 10, thousandths % 10)
}
