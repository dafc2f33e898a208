//! `top`: CPU and memory usage by process.
//!
//! It sees the processes of its own namespace, and the memory of the whole machine, as in a real
//! container. **Not modelled.** Keys (Ctrl-C ends it); the load is that of these processes alone.

use std::fmt::Write as _;

use podlab_engine::{SimDuration, Sort};
use podlab_machine::guest::{CommandError, Context, Guest, GuestContext};
use podlab_machine::image::executable::Flavour;
use podlab_machine::image::spec::parse_duration;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::WaitReason;
use podlab_machine::kernel::run::Step;
use podlab_machine::options::Arguments;
use podlab_model::time::EPOCH_UNIX_SECONDS;

use crate::ps::{ProcessRow, process_rows};

/// The default refresh intervals. Source: procps 4 (`DEF_DELAY`), busybox `top.c`.
const GNU_DELAY: SimDuration = SimDuration::from_secs(3);
const BUSYBOX_DELAY: SimDuration = SimDuration::from_secs(5);

#[derive(Clone, Debug)]
pub(crate) struct Top {
    flavour: Flavour,
    is_batch: bool,
    iterations_left: Option<usize>,
    delay: SimDuration,
}

impl Top {
    pub(crate) fn new(context: &mut Context<'_, '_>) -> Result<Self, CommandError> {
        let arguments = Arguments::parse(&context.argv[1..], "ndpuo");
        let process = context.kernel.sandbox.processes.get(&context.host);
        let output = process.and_then(|process| process.descriptors.get(&1)).copied();
        let is_terminal = output.is_some_and(|output| context.kernel.terminal_of(output).is_some());
        let is_batch = arguments.letters.contains('b');
        if !is_batch && !is_terminal && context.flavour == Flavour::Gnu {
            return Err((1, "failed tty get".to_owned()));
        }
        let default_delay = if context.flavour == Flavour::Gnu { GNU_DELAY } else { BUSYBOX_DELAY };
        Ok(Self {
            flavour: context.flavour,
            is_batch: is_batch || !is_terminal,
            iterations_left: arguments.number('n'),
            delay: arguments
                .value('d')
                .and_then(|text| parse_duration(&text))
                .unwrap_or(default_delay),
        })
    }

    fn render_procps(&self, rows: &[ProcessRow], kernel: &Kernel<'_>) -> String {
        let shared = &*kernel.shared;
        let seconds = kernel.now.as_secs();
        let clock =
            jiff::Timestamp::from_second(EPOCH_UNIX_SECONDS + i64::try_from(seconds).unwrap_or(0));
        let clock = clock
            .map(|time| time.to_zoned(jiff::tz::TimeZone::UTC).strftime("%H:%M:%S").to_string());

        let busy: u64 = rows.iter().map(|row| row.cpu_milli).sum();
        let running = rows.iter().filter(|row| row.state == 'R').count();
        let zombies = rows.iter().filter(|row| row.state == 'Z').count();
        let load = fixed_point(busy / 10, 2);
        let share = (busy / shared.processors.max(1)).min(1_000);
        let total = shared.memory_capacity;
        let used = shared.memory_used;
        let free = total.saturating_sub(used);

        let mut text = format!(
            "top - {} up {}:{:02},  0 user,  load average: {load}, {load}, {load}\n",
            clock.unwrap_or_default(),
            seconds / 3_600,
            seconds / 60 % 60
        );
        let sleeping = rows.len() - running - zombies;
        let lines = [
            format!(
                "Tasks: {:>3} total, {running:>3} running, {sleeping:>3} sleeping,   0 stopped, {zombies:>3} zombie",
                rows.len()
            ),
            format!(
                "%Cpu(s): {:>4} us,  0.0 sy,  0.0 ni, {:>4} id,  0.0 wa,  0.0 hi,  0.0 si,  0.0 st ",
                fixed_point(share, 1),
                fixed_point(1_000 - share, 1)
            ),
            format!(
                "MiB Mem : {:>8} total, {:>8} free, {:>8} used,      0.0 buff/cache     ",
                format_mib(total),
                format_mib(free),
                format_mib(used)
            ),
            format!(
                "MiB Swap:      0.0 total,      0.0 free,      0.0 used. {:>8} avail Mem ",
                format_mib(free)
            ),
            String::new(),
            "    PID USER      PR  NI    VIRT    RES    SHR S  %CPU  %MEM     TIME+ COMMAND"
                .to_owned(),
        ];
        for line in &lines {
            text += &format!("{line}\n");
        }

        for row in rows {
            let name: String = row.name.chars().take(15).collect();
            let kib = row.memory / 1_024;
            let hundredths = row.cpu_micros / 10_000;
            let time = format!(
                "{}:{:02}.{:02}",
                hundredths / 6_000,
                hundredths / 100 % 60,
                hundredths % 100
            );
            let cpu = fixed_point(row.cpu_milli, 1);
            let memory = fixed_point(row.memory * 1_000 / total.max(1), 1);
            writeln!(
                text,
                "{:>7} {:<8}  20   0 {kib:>7} {kib:>6}      0 {} {cpu:>5} {memory:>5} {time:>9} {name}",
                row.pid, row.user, row.state
            )
            .unwrap_or_default();
        }
        text + if self.iterations_left == Some(1) || !self.is_batch { "" } else { "\n" }
    }
}

fn format_mib(bytes: u64) -> String {
    fixed_point(bytes * 10 / (1 << 20), 1)
}

impl Guest for Top {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let (host, kernel, out) = ctx.split();

        if self.iterations_left == Some(0) {
            return Step::exit(0);
        }
        let mut rows = process_rows(host, kernel);
        rows.stable_sort_by_key(|row| (std::cmp::Reverse(row.cpu_milli), row.pid));
        if !self.is_batch {
            out.print("\x1b[H\x1b[J");
        }
        out.print(&match self.flavour {
            Flavour::Gnu => self.render_procps(&rows, kernel),
            Flavour::Busybox => render_busybox(&rows, kernel),
        });
        self.iterations_left = self.iterations_left.map(|iterations_left| iterations_left - 1);
        if self.iterations_left == Some(0) {
            return Step::exit(0);
        }
        Step::Wait(WaitReason::Time, Some(kernel.now + self.delay))
    }
}

fn render_busybox(rows: &[ProcessRow], kernel: &Kernel<'_>) -> String {
    let shared = &*kernel.shared;
    let total = shared.memory_capacity;
    let used = shared.memory_used;
    let busy: u64 = rows.iter().map(|row| row.cpu_milli).sum();
    let percent = |milli: u64| (milli / 10 / shared.processors.max(1)).min(100);
    let load = fixed_point(busy / 10, 2);
    let running = rows.iter().filter(|row| row.state == 'R').count();
    let last = rows.iter().map(|row| row.pid).max().unwrap_or(0);

    let mut text = format!(
        "Mem: {}K used, {}K free, 0K shrd, 0K buff, 0K cached\nCPU: {:>3}% usr   0% sys   0% nic {:>3}% idle   0% io   0% irq   0% sirq\nLoad average: {load} {load} {load} {running}/{} {last}\n  PID  PPID USER     STAT   VSZ %VSZ CPU %CPU COMMAND\n",
        used / 1_024,
        total.saturating_sub(used) / 1_024,
        percent(busy),
        100 - percent(busy),
        rows.len(),
    );

    for row in rows {
        let kib = row.memory / 1_024;
        let size = if kib < 100_000 { kib.to_string() } else { format!("{}m", kib / 1_024) };
        writeln!(
            text,
            "{:>5}{:>6} {:<8} {:<4}{size:>6}{:>4}%   0{:>4}% {}",
            row.pid,
            row.parent,
            row.user,
            row.state,
            row.memory * 100 / total.max(1),
            percent(row.cpu_milli),
            row.command
        )
        .unwrap_or_default();
    }
    text
}

/// Formats `number / 10^places`.
fn fixed_point(number: u64, places: u32) -> String {
    let unit = 10_u64.pow(places);
    let width = places as usize;
    format!("{}.{:0width$}", number / unit, number % unit)
}
