//! `crictl`: inspects the container runtime of a node. Formats: `cmd/crictl` of cri-tools.

use std::cmp::Reverse;

use regex::Regex;

use podlab_engine::{SimTime, Sort};
use podlab_machine::cri::{ContainerState, SignalSender};
use podlab_machine::guest::Context;
use podlab_machine::kernel::{Container, Sandbox};
use podlab_machine::options::Arguments;
use podlab_machine::signal::Signal;

const SHORT_ID_LENGTH: usize = 13;
const COLUMN_WIDTH_MIN: usize = 20;
const COLUMN_PADDING: usize = 3;

/// Why a subcommand has failed. `crictl` logs it as fatal.
#[derive(Debug, thiserror::Error)]
enum Error {
    #[error("podlab's crictl has ps, pods, images, logs and stop, not {0:?}")]
    NotModelled(String),
    #[error(transparent)]
    Pattern(#[from] regex::Error),
    #[error("ID cannot be empty")]
    NoId,
    #[error(
        "rpc error: code = NotFound desc = an error occurred when try to find container \"{0}\": not found"
    )]
    NotFound(String),
}

/// `crictl ps|pods|images|logs|stop`
pub fn crictl(context: &mut Context<'_, '_>) -> i32 {
    // Only a `hostPID` Pod or a login sees the other Pods. Elsewhere there is no socket.
    if !context.kernel.sandbox.config.host_pid {
        let socket = "unix:///run/containerd/containerd.sock";
        let text = format!(
            "level=fatal msg=\"validate service connection: validate CRI v1 runtime API for endpoint \\\"{socket}\\\": rpc error: code = Unavailable desc = connection error: desc = \\\"transport: Error while dialing: dial unix /run/containerd/containerd.sock: connect: no such file or directory\\\"\"\n"
        );
        context.err.extend_from_slice(text.as_bytes());
        return 1;
    }

    // Options may precede the subcommand: `crictl --debug ps`.
    let at = context.argv[1..].iter().position(|arg| !arg.starts_with('-')).map(|at| at + 1);
    let command = at.map_or("help", |at| context.argv[at].as_str());
    let arguments = Arguments::parse(at.map_or(&[][..], |at| &context.argv[at + 1..]), "lnp");
    let result = match command {
        "ps" => ps(context, &arguments),
        "pods" | "p" => pods(context, &arguments),
        "images" | "image" | "img" => images(context, &arguments),
        "logs" => logs(context, &arguments),
        "stop" => stop(context, &arguments),
        other => Err(Error::NotModelled(other.to_owned())),
    };

    match result {
        Ok(()) => 0,
        Err(error) => {
            let line = format!("level=fatal msg={:?}\n", error.to_string());
            context.err.extend_from_slice(line.as_bytes());
            1
        }
    }
}

/// All Pods of the machine.
fn sandboxes<'c>(context: &'c Context<'_, '_>) -> impl Iterator<Item = &'c Sandbox> {
    let others = context.kernel.shared.other_sandboxes.iter().map(|sandbox| &**sandbox);
    std::iter::once(&*context.kernel.sandbox).chain(others).filter(|sandbox| !sandbox.is_login())
}

fn short_id(id: &str) -> String {
    id.trim_start_matches("sha256:").chars().take(SHORT_ID_LENGTH).collect()
}

/// Aligns columns like Go's tabwriter.
fn print_table(context: &mut Context<'_, '_>, rows: &[Vec<String>]) {
    let mut widths = vec![COLUMN_WIDTH_MIN; rows.first().map_or(0, Vec::len)];
    for row in rows {
        for (width, cell) in widths.iter_mut().zip(row) {
            *width = (*width).max(cell.len() + COLUMN_PADDING);
        }
    }

    let mut text = String::new();
    for (last, cells) in rows.iter().filter_map(|row| row.split_last()) {
        for (cell, width) in cells.iter().zip(&widths) {
            text += &format!("{cell:<width$}");
        }
        text += &format!("{last}\n");
    }
    context.print(&text);
}

fn header_row(names: &[&str]) -> Vec<String> {
    names.iter().map(|name| (*name).to_owned()).collect()
}

fn ps(context: &mut Context<'_, '_>, arguments: &Arguments) -> Result<(), Error> {
    let shows_all = arguments.letters.contains('a');
    let name = arguments.value('n').as_deref().map(Regex::new).transpose()?;
    let mut found: Vec<(&Sandbox, &Container)> = sandboxes(context)
        .flat_map(|sandbox| sandbox.containers.values().map(move |container| (sandbox, container)))
        .filter(|(_, container)| shows_all || container.state == ContainerState::Running)
        .filter(|(_, container)| {
            name.as_ref().is_none_or(|name| name.is_match(&container.config.name))
        })
        .collect();
    found.stable_sort_by_key(|(_, container)| Reverse((container.created_at, container.id)));

    if arguments.letters.contains('q') {
        let ids: String =
            found.iter().map(|(_, container)| format!("{}\n", container.id)).collect();
        context.print(&ids);
        return Ok(());
    }

    let now = context.kernel.now;
    let mut rows = vec![header_row(&[
        "CONTAINER",
        "IMAGE",
        "CREATED",
        "STATE",
        "NAME",
        "ATTEMPT",
        "POD ID",
        "POD",
        "NAMESPACE",
    ])];
    rows.extend(found.iter().map(|(sandbox, container)| {
        vec![
            short_id(&container.id.to_string()),
            short_id(&container.image.info.id),
            format_age(container.created_at, now),
            format!("{:?}", container.state),
            container.config.name.to_string(),
            container.config.attempt.to_string(),
            short_id(&sandbox.id.to_string()),
            sandbox.config.name.to_string(),
            sandbox.config.namespace.to_string(),
        ]
    }));

    print_table(context, &rows);
    Ok(())
}

fn pods(context: &mut Context<'_, '_>, arguments: &Arguments) -> Result<(), Error> {
    let mut found: Vec<&Sandbox> = sandboxes(context).collect();
    found.stable_sort_by_key(|sandbox| Reverse((sandbox.created_at, sandbox.id)));

    if arguments.letters.contains('q') {
        let ids: String = found.iter().map(|sandbox| format!("{}\n", sandbox.id)).collect();
        context.print(&ids);
        return Ok(());
    }

    let now = context.kernel.now;
    let mut rows = vec![header_row(&[
        "POD ID",
        "CREATED",
        "STATE",
        "NAME",
        "NAMESPACE",
        "ATTEMPT",
        "RUNTIME",
    ])];
    rows.extend(found.iter().map(|sandbox| {
        vec![
            short_id(&sandbox.id.to_string()),
            format_age(sandbox.created_at, now),
            if sandbox.is_ready { "Ready" } else { "NotReady" }.to_owned(),
            sandbox.config.name.to_string(),
            sandbox.config.namespace.to_string(),
            "0".to_owned(),
            "(default)".to_owned(),
        ]
    }));

    print_table(context, &rows);
    Ok(())
}

fn images(context: &mut Context<'_, '_>, arguments: &Arguments) -> Result<(), Error> {
    let images = &context.kernel.shared.images;
    if arguments.letters.contains('q') {
        let ids: String = images.iter().map(|image| format!("{}\n", image.info.id)).collect();
        context.print(&ids);
        return Ok(());
    }

    let mut rows = vec![header_row(&["IMAGE", "TAG", "IMAGE ID", "SIZE"])];
    for image in images {
        let tag = image.reference.tag.as_deref().unwrap_or("<none>").to_owned();
        rows.push(vec![
            image.reference.name(),
            tag,
            short_id(&image.info.id),
            format_size(image.info.size),
        ]);
    }

    print_table(context, &rows);
    Ok(())
}

/// Finds a container by ID prefix.
fn find_container<'c>(context: &'c Context<'_, '_>, id: &str) -> Result<&'c Container, Error> {
    let mut all = sandboxes(context).flat_map(|sandbox| sandbox.containers.values());
    let found = all.find(|container| container.id.to_string().starts_with(id));
    found.ok_or_else(|| Error::NotFound(id.to_owned()))
}

fn logs(context: &mut Context<'_, '_>, arguments: &Arguments) -> Result<(), Error> {
    let container = find_container(context, arguments.operands.first().ok_or(Error::NoId)?)?;

    // The shared parser files `--tail` under `n`.
    let last = arguments.number('n').unwrap_or(usize::MAX);
    let lines: Vec<String> =
        container.log.lines().rev().take(last).map(|line| format!("{}\n", line.text)).collect();
    let text: String = lines.into_iter().rev().collect();
    context.print(&text);
    Ok(())
}

/// Without a timeout the runtime does not wait: the container is killed.
fn stop(context: &mut Context<'_, '_>, arguments: &Arguments) -> Result<(), Error> {
    if arguments.operands.is_empty() {
        return Err(Error::NoId);
    }
    arguments.operands.iter().try_for_each(|id| stop_container(context, id))
}

fn stop_container(context: &mut Context<'_, '_>, id: &str) -> Result<(), Error> {
    let Container { id, init, .. } = *find_container(context, id)?;
    if let Some(init) = init {
        let cause = context.kernel.cause_of(context.host);
        context.kernel.signal_any(init, Signal::Kill, SignalSender::Runtime, cause);
    }
    context.print_line(&id.to_string());
    Ok(())
}

/// `About a minute ago`. Source: `HumanDuration` of docker/go-units.
fn format_age(since: SimTime, now: SimTime) -> String {
    let seconds = now.since(since).as_secs();
    let minutes = seconds / 60;
    let hours = (seconds + 1_800) / 3_600;

    let text = match (seconds, minutes, hours) {
        (0, ..) => "Less than a second".to_owned(),
        (1, ..) => "1 second".to_owned(),
        (..60, ..) => format!("{seconds} seconds"),
        (_, 1, _) => "About a minute".to_owned(),
        (_, ..60, _) => format!("{minutes} minutes"),
        (.., 1) => "About an hour".to_owned(),
        (_, _, ..48) => format!("{hours} hours"),
        _ if hours < 24 * 14 => format!("{} days", hours / 24),
        _ => format!("{} weeks", hours / 24 / 7),
    };
    text + " ago"
}

/// `72.1MB`: three significant digits, decimal units.
fn format_size(bytes: u64) -> String {
    let mut unit = 0;
    let mut size = 1_u64;
    while unit < 4 && bytes / size >= 1_000 {
        unit += 1;
        size *= 1_000;
    }

    let name = ["B", "kB", "MB", "GB", "TB"][unit];
    let digits = match bytes / size {
        100.. => 0,
        10.. => 1,
        _ => 2,
    };
    let text = format!("{:.digits$}", bytes as f64 / size as f64);
    let text =
        if text.contains('.') { text.trim_end_matches('0').trim_end_matches('.') } else { &text };
    format!("{text}{name}")
}
