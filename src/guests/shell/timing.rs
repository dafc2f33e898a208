//! bash's keyword `time`.

use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;

use crate::Shell;
use crate::ast::List;
use crate::frame::Frame;

/// Source: `TIMEFORMAT` in bash(1), and what `time -p` prints.
const FORMAT: &str = "\nreal\t%3lR\nuser\t%3lU\nsys\t%3lS";
const PORTABLE_FORMAT: &str = "real %2R\nuser %2U\nsys %2S";

impl Shell {
    pub(crate) fn start_timing(
        &mut self,
        items: &List,
        is_portable: bool,
        host: HostPid,
        kernel: &Kernel<'_>,
    ) {
        let cpu_micros = cpu_micros(host, kernel);
        self.frames.push(Frame::Time { started_at: kernel.now, cpu_micros, is_portable });
        self.frames.push(Frame::list(Arc::clone(items)));
    }

    pub(crate) fn report_time(
        &self,
        started_at: SimTime,
        cpu_before: u64,
        is_portable: bool,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        let own = self.state.value("TIMEFORMAT");
        let format = if is_portable { PORTABLE_FORMAT } else { own.as_deref().unwrap_or(FORMAT) };
        if format.is_empty() {
            return;
        }

        let real = kernel.now.since(started_at).as_micros();
        let user = cpu_micros(host, kernel).saturating_sub(cpu_before);
        Self::write_stderr(&(expand(format, real, user) + "\n"), host, kernel);
    }
}

/// The CPU time of the shell, and of all that has ended in its container.
fn cpu_micros(host: HostPid, kernel: &Kernel<'_>) -> u64 {
    let own = kernel.sandbox.processes.get(&host).map_or(0, |shell| shell.cpu.spent(kernel.now));
    own + kernel.container_of(host).map_or(0, |container| container.exited_cpu_micros)
}

/// The times are in microseconds. None is spent in the kernel.
fn expand(format: &str, real: u64, user: u64) -> String {
    let mut out = String::new();
    let mut rest = format.chars().peekable();
    while let Some(c) = rest.next() {
        if c != '%' {
            out.push(c);
            continue;
        }

        let digits = rest.next_if(char::is_ascii_digit).and_then(|digit| digit.to_digit(10));
        let digits = digits.unwrap_or(3).min(3);
        let is_long = rest.next_if_eq(&'l').is_some();
        out += &match rest.next() {
            Some('R') => seconds(real, digits, is_long),
            Some('U') => seconds(user, digits, is_long),
            Some('S') => seconds(0, digits, is_long),
            Some('P') => seconds(user.saturating_mul(100_000_000) / real.max(1), 2, false),
            other => other.unwrap_or('%').to_string(),
        };
    }
    out
}

fn seconds(micros: u64, digits: u32, is_long: bool) -> String {
    let whole = micros / 1_000_000;
    let fraction = match digits {
        0 => String::new(),
        _ => format!(".{:01$}", micros % 1_000_000 / 10_u64.pow(6 - digits), digits as usize),
    };
    if is_long {
        format!("{}m{}{fraction}s", whole / 60, whole % 60)
    } else {
        format!("{whole}{fraction}")
    }
}
