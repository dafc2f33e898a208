//! Draws [`inspect`](podlab_app::screen::inspect) in a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::command::Command;
use podlab_app::gauge;
use podlab_app::screen::inspect::InspectScreen;
use podlab_app::symbols::Meaning;
use podlab_explain::inspect::inspect_pod;
use podlab_explain::{ContainerInspection, PodInspection};
use podlab_model::ObjectKey;
use podlab_session::{ContainerState, ProcessInfo, Sample, SignalOutcome};

use super::Draw;
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::{pane, scroll, sparkline, text};

/// The smallest width for two columns.
const TWO_COLUMNS: u16 = 104;
/// The width of the label before a gauge.
const LABEL: usize = 8;
/// Without a limit, a full bar is at least one CPU or 256Mi, so that an idle container looks idle.
const CPU_SCALE_MIN: u64 = 1_000;
const MEMORY_SCALE_MIN: u64 = 256 << 20;

impl Draw for InspectScreen {
    fn translate(&self, command: &Command, context: &ScreenContext<'_>) -> Option<Vec<Command>> {
        let inside = inspect_pod(context.cluster()?, &self.key)?;
        let available = available(context.body);
        let count =
            columns(self, context, &inside, available).iter().map(Vec::len).max().unwrap_or(0);
        scroll::to(self.top, command, count, available.height.into())
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        _: &mut HitAreas,
    ) {
        let inspection = context.cluster().and_then(|cluster| inspect_pod(cluster, &self.key));
        let place = inspection
            .as_ref()
            .map(|inspection| format!("  {}  {}", inspection.node, inspection.ip))
            .unwrap_or_default();
        let caption = format!("{}{place}", self.key.name);
        let frame = pane::section(buffer, area, context.theme, &caption, pane::Focus::Here);
        let Some(inspection) = inspection else {
            pane::placeholder(buffer, frame, context.theme, &context.text("inside-none"));
            return;
        };
        let mut column = 1;
        for (number, container) in inspection.containers.iter().enumerate() {
            let is_selected = number == self.container % inspection.containers.len();
            let meaning = if is_selected { Meaning::Selected } else { Meaning::Muted };
            let name = format!(" {} ", container.name);
            text::put_at(buffer, frame, (column, 0), &name, context.style(meaning));
            column += text::width(&name) as u16 + 1;
        }

        let available = available(area);
        let columns = columns(self, context, &inspection, available);
        let count = columns.iter().map(Vec::len).max().unwrap_or(0);
        let top = self.top.min(count.saturating_sub(usize::from(available.height)));
        let width = available.width / columns.len().max(1) as u16;
        for (number, lines) in (0..).zip(&columns) {
            let part = Rect {
                x: available.x + number * width + number,
                width: width.saturating_sub(number),
                ..available
            };
            text::put_lines(buffer, part, lines.get(top..).unwrap_or_default());
        }
        scroll::bar(buffer, available, context.theme, top, count);
    }
}

fn columns(
    screen: &InspectScreen,
    context: &ScreenContext<'_>,
    inside: &PodInspection,
    area: Rect,
) -> Vec<Vec<Line<'static>>> {
    let Some(container) = inside.containers.get(screen.container % inside.containers.len().max(1))
    else {
        return vec![vec![context.line(context.text("inside-none"), Meaning::Muted)]];
    };

    let is_wide = area.width >= TWO_COLUMNS;
    let width = usize::from(if is_wide { area.width / 2 - 1 } else { area.width });
    let mut left = state(context, container, width);
    left.extend(resource_usage(context, &screen.key, container, width));
    left.extend(processes(context, container, width));
    left.extend(signals(context, container, width));
    let mut right = ports_and_files(context, container, width);
    right.extend(log(context, container, width));

    if is_wide {
        vec![left, right]
    } else {
        left.extend(right);
        vec![left]
    }
}

fn available(area: Rect) -> Rect {
    let inside = pane::inside(area);
    Rect { y: inside.y + 1, height: inside.height.saturating_sub(1), ..inside }
}

/// A heading with its lines, or with a note that there are none.
fn section(context: &ScreenContext<'_>, id: &str, lines: Vec<Line<'static>>) -> Vec<Line<'static>> {
    let mut all = vec![Line::default(), context.line(context.text(id), Meaning::Accent)];
    if lines.is_empty() {
        all.push(context.line(format!("  {}", context.text("inside-nothing")), Meaning::Muted));
    }
    all.extend(lines);
    all
}

fn state(
    context: &ScreenContext<'_>,
    container: &ContainerInspection,
    width: usize,
) -> Vec<Line<'static>> {
    let (meaning, text) = match (&container.exit, container.state) {
        (Some((at, code, reason)), _) => {
            let values = [
                ("code", (*code).into()),
                ("reason", (*reason).into()),
                ("at", context.clock(*at).into()),
            ];
            (
                if *code == 0 { Meaning::Gone } else { Meaning::Bad },
                context.locale.with("inside-ended", &values),
            )
        }
        (None, ContainerState::Running) => {
            let since = container.started_at.map(|at| context.clock(at)).unwrap_or_default();
            (Meaning::Good, context.locale.with("inside-runs", &[("since", since.into())]))
        }
        (None, _) => (Meaning::Busy, context.text("inside-made")),
    };

    let restarts = context.locale.with("inside-restarts", &[("count", container.attempt.into())]);
    let symbol = context.theme.symbol(meaning);
    let image = text::squeeze(&container.image, width.saturating_sub(4), context.theme.ellipsis());
    vec![
        context.line(format!("{symbol} {text}  {restarts}"), meaning),
        context.line(format!("  {image}"), Meaning::Muted),
    ]
}

/// With a decimal below 10Mi.
fn mebibytes(bytes: u64) -> String {
    let tenths = u128::from(bytes) * 10 / (1 << 20);
    if tenths < 100 {
        format!("{}.{}Mi", tenths / 10, tenths % 10)
    } else {
        format!("{}Mi", tenths / 10)
    }
}

/// A gauge of a value and its limit, with a sparkline of the last minutes.
fn gauge_line(
    context: &ScreenContext<'_>,
    id: &str,
    (used, limit): (u64, Option<u64>),
    text: &str,
    values: &[u64],
    scale_min: u64,
    width: usize,
) -> Line<'static> {
    let meaning = limit.map_or(Meaning::Text, |limit| gauge::meaning(used, limit));
    let bar = limit.map_or_else(
        || " ".repeat(10),
        |limit| gauge::bar(context.theme.symbols(), used, limit, 10),
    );
    let available = width.saturating_sub(LABEL + 10 + 20 + 3);
    // The sparkline is scaled to the limit, so that it shows how close the container came.
    let most = limit.unwrap_or(scale_min).max(values.iter().copied().max().unwrap_or(0));
    let line =
        sparkline::bars(context.theme, &values[values.len().saturating_sub(available)..], most)
            .concat();

    context.spans(vec![
        (format!("  {}", text::fit(&context.text(id), LABEL, "")), Meaning::Muted),
        (bar, meaning),
        (format!(" {}", text::fit(text, 19, "")), meaning),
        (line, Meaning::Accent),
    ])
}

/// `120m / 500m`, or without a limit only what is used.
fn usage_text((used, limit): (u64, Option<u64>), format: fn(u64) -> String) -> String {
    match limit {
        Some(limit) => format!("{} / {}", format(used), format(limit)),
        None => format(used),
    }
}

fn resource_usage(
    context: &ScreenContext<'_>,
    key: &ObjectKey,
    container: &ContainerInspection,
    width: usize,
) -> Vec<Line<'static>> {
    let samples: Vec<Sample> = context.session().map_or_else(Vec::new, |session| {
        session.usage().of_container(&key.namespace, &key.name, &container.name, context.now())
    });
    let cpu: Vec<u64> = samples.iter().map(|sample| sample.cpu).collect();
    let memory: Vec<u64> = samples.iter().map(|sample| sample.memory).collect();

    let cpu_text = usage_text(container.cpu, |millis| format!("{millis}m"));
    let memory_text = usage_text(container.memory, mebibytes);

    let lines = vec![
        gauge_line(context, "inside-cpu", container.cpu, &cpu_text, &cpu, CPU_SCALE_MIN, width),
        gauge_line(
            context,
            "inside-memory",
            container.memory,
            &memory_text,
            &memory,
            MEMORY_SCALE_MIN,
            width,
        ),
        gauge_line(
            context,
            "inside-disk",
            (container.disk, None),
            &mebibytes(container.disk),
            &[],
            0,
            width,
        ),
    ];
    section(context, "inside-uses", lines)
}

fn processes(
    context: &ScreenContext<'_>,
    container: &ContainerInspection,
    width: usize,
) -> Vec<Line<'static>> {
    let lines = container
        .processes
        .iter()
        .map(|(depth, process)| process_line(context, process, *depth, width));
    section(context, "inside-processes", lines.collect())
}

fn process_line(
    context: &ScreenContext<'_>,
    process: &ProcessInfo,
    depth: usize,
    width: usize,
) -> Line<'static> {
    let branch = if depth == 0 {
        String::new()
    } else {
        format!("{}{} ", "  ".repeat(depth - 1), context.theme.pick("└", "`"))
    };
    let handles: Vec<String> = process
        .handles
        .iter()
        .map(|signal| signal.to_string().trim_start_matches("SIG").to_owned())
        .collect();
    let traps = if handles.is_empty() {
        String::new()
    } else {
        format!("  {} {}", context.text("inside-traps"), handles.join(" "))
    };

    // `ps` writes a zombie this way.
    let command = if process.is_zombie {
        format!("[{}] <defunct>", process.command)
    } else {
        process.command.to_string()
    };
    let meaning = if process.is_zombie { Meaning::Gone } else { Meaning::Text };
    let available = width.saturating_sub(8 + text::width(&branch) + text::width(&traps));

    context.spans(vec![
        (format!("  {:>4} ", process.pid), Meaning::Key),
        (branch, Meaning::Muted),
        (text::cut(&command, available.max(12), context.theme.ellipsis()), meaning),
        (traps, Meaning::Muted),
    ])
}

fn signals(
    context: &ScreenContext<'_>,
    container: &ContainerInspection,
    width: usize,
) -> Vec<Line<'static>> {
    let mut lines = Vec::new();
    for record in &container.signals {
        let meaning = match record.outcome {
            SignalOutcome::Handled | SignalOutcome::NoEffect => Meaning::Text,
            SignalOutcome::Terminated => Meaning::Gone,
            // The process lives on, although the signal was meant to end it.
            SignalOutcome::WaitsForCommand { .. }
            | SignalOutcome::Ignored
            | SignalOutcome::IgnoredByPidOne => Meaning::Warning,
        };
        let when = format!("  {:>9} ", context.clock(record.at));
        let description = podlab_app::wording::signal_outcome::describe(context.locale, record);
        for (row, part) in
            text::wrap(&description, width.saturating_sub(13)).into_iter().enumerate()
        {
            let head = if row == 0 { when.clone() } else { " ".repeat(text::width(&when)) };
            lines.push(context.spans(vec![(head, Meaning::Muted), (part, meaning)]));
        }
    }
    section(context, "inside-signals", lines)
}

fn ports_and_files(
    context: &ScreenContext<'_>,
    container: &ContainerInspection,
    width: usize,
) -> Vec<Line<'static>> {
    let ports = container.ports.iter().map(|(port, pid)| {
        let text = context.locale.with(
            "inside-port",
            &[("port", port.to_string().into()), ("pid", pid.to_string().into())],
        );
        context.line(format!("  {text}"), Meaning::Text)
    });
    let mut lines = section(context, "inside-ports", ports.collect());

    let available = width.saturating_sub(14);
    let ellipsis = context.theme.ellipsis();
    let mut files: Vec<Line<'static>> = Vec::new();
    for (path, is_read_only) in &container.mounts {
        let text = format!(
            "  {} {}",
            text::fit(&text::squeeze(path, available, ellipsis), available, ""),
            if *is_read_only { "ro" } else { "rw" }
        );
        files.push(context.spans(vec![
            (text, Meaning::Text),
            (format!(" {}", context.text("inside-mount")), Meaning::Muted),
        ]));
    }

    for (path, size) in &container.files {
        let text = format!(
            "  {} {size:>9}",
            text::fit(&text::squeeze(path, available, ellipsis), available, "")
        );
        files.push(context.line(text, Meaning::Text));
    }
    lines.extend(section(context, "inside-files", files));
    lines
}

fn log(
    context: &ScreenContext<'_>,
    container: &ContainerInspection,
    width: usize,
) -> Vec<Line<'static>> {
    // The newest first, since only the top may fit on the screen.
    let lines = container.log.iter().rev().map(|line| {
        let text = line.text.replace('\t', " ");
        let text = text::cut(&text, width.saturating_sub(13), context.theme.ellipsis());
        context.spans(vec![
            (format!("  {:>9} ", context.clock(line.at)), Meaning::Muted),
            (text, Meaning::Text),
        ])
    });
    section(context, "inside-log", lines.collect())
}
