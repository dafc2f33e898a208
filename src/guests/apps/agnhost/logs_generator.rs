//! `agnhost logs-generator`: a number of lines, spread evenly over a duration.

use podlab_engine::{SimDuration, SimTime};
use podlab_guest_common::server::{Started, fail};
use podlab_machine::guest::{Guest, GuestContext, format_time};
use podlab_machine::kernel::run::Step;
use podlab_pflag::flags;

/// The shortest pause between two lines; podlab's own limit, so that time passes.
const PAUSE_MIN: SimDuration = SimDuration::from_millis(1);

#[derive(Clone, Debug)]
struct LogsGenerator {
    written: u32,
    total: u32,
    pause: SimDuration,
    due: SimTime,
}

flags! {
    pub(super) struct Flags {
        log_lines_total: Option<i64> as 't',
        run_duration: Option<SimDuration> as 'd',
    }
}

pub(super) fn start(flags: &Flags, ctx: &mut GuestContext<'_, '_>) -> Started {
    let total = flags.log_lines_total.unwrap_or(5).clamp(0, u32::MAX.into()) as u32;
    if total == 0 {
        return Err(fail("Invalid total number of lines: 0", ctx));
    }

    let duration = flags.run_duration.unwrap_or(SimDuration::from_secs(5));
    Ok(Box::new(LogsGenerator {
        written: 0,
        total,
        pause: (duration / u64::from(total)).max(PAUSE_MIN),
        due: ctx.now(),
    }))
}

impl Guest for LogsGenerator {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        if ctx.now() >= self.due {
            if self.written == self.total {
                return Step::exit(0);
            }

            let number = self.written;
            // Multiplicative hashing stands in for the random choices.
            let [method, namespace, pod, status] =
                number.wrapping_mul(0x9e37_79b9).to_be_bytes().map(usize::from);
            let method = ["GET", "POST", "PUT"][method % 3];
            let namespace = ["kube-system", "default", "ns"][namespace % 3];

            let time = format_time(ctx.unix_millis(), "%m%d %H:%M:%S%.6f");
            let request =
                format!("{method} /api/v1/namespaces/{namespace}/pods/p{pod:02x} {}", 200 + status);
            ctx.eprintln(&format!(
                "I{time} {:>7} logs_generator.go:76] {number} {request}",
                ctx.pid()
            ));
            self.written += 1;
            self.due = ctx.now() + self.pause;
        }
        Step::until(Some(self.due))
    }
}
