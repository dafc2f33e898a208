//! `podlab bench`: how long a cluster of a given size takes, in wall time and memory.

use std::io::Write;
use std::time::{Duration, Instant};

use crossterm::event::{Event, KeyCode};
use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use serde_json::{Value, json};

use podlab_app::symbols::Glyphs;
use podlab_engine::SimDuration;
use podlab_model::Pod;
use podlab_session::bench::{Bench, PODS_PER_NODE, scenario};
use podlab_tui::TerminalApp;
use podlab_tui::theme::{Colours, Theme};

use super::args::{self, Format};
use super::failure::Failure;
use super::play;

/// What the 5,000 nodes of the largest cluster hold.
const PODS_MAX: u32 = 5_000 * PODS_PER_NODE;
const SCREEN: Rect = Rect::new(0, 0, 120, 36);
/// The time of a frame is the mean of this many frames, with this much simulated time between them.
const FRAMES: u32 = 30;
const FRAME_INTERVAL: SimDuration = SimDuration::from_millis(33);
/// The figures whose growth is shown: JSON field and label.
const GROWING: [(&str, &str); 5] = [
    ("bootSeconds", "boot"),
    ("runSeconds", "run"),
    ("openSeconds", "open"),
    ("minuteSeconds", "minute"),
    ("peakKiB", "peak"),
];

/// The figures of one size, for programs and for people.
struct Measurement {
    json: Value,
    lines: Vec<String>,
}

/// Runs the measurement.
///
/// # Errors
/// When no such cluster can be built, or the Pods never all run.
pub(crate) fn bench(args: &args::Bench, out: &mut dyn Write) -> Result<u8, Failure> {
    if args.pods > PODS_MAX {
        let message =
            format!("--pods: no cluster can hold {} Pods; the maximum is {PODS_MAX}", args.pods);
        return Err(Failure::input(message));
    }

    // The smallest first, since the peak of a process never falls.
    let divisors: &[u32] = if args.growth { &[4, 2, 1] } else { &[1] };
    let mut smaller = None;
    for divisor in divisors {
        let measure = if args.app { measure_app } else { measure_cluster };
        let mut measurement = measure(
            args.nodes.div_ceil(*divisor),
            args.control_planes,
            args.pods.div_ceil(*divisor),
        )?;

        let peak = peak_memory_kib();
        measurement.json["peakKiB"] = json!(peak);
        measurement.lines.extend(peak.map(|peak| format!("peak       {} MiB", peak / 1_024)));
        if let Some(smaller) = &smaller {
            measurement.add_growth(smaller);
        }

        match args.output {
            Format::Json => writeln!(out, "{}", measurement.json)?,
            Format::Text => writeln!(out, "{}", measurement.lines.join("\n  "))?,
        }
        out.flush()?;
        smaller = Some(measurement);
    }
    Ok(0)
}

impl Measurement {
    fn add_growth(&mut self, smaller: &Self) {
        let mut factors = Vec::new();
        for (field, label) in GROWING {
            let before = smaller.json[field].as_f64().filter(|before| *before > 0.0);
            let Some((before, after)) = before.zip(self.json[field].as_f64()) else { continue };
            self.json["growth"][field] = json!(rounded(after / before));
            factors.push(format!("{label} ×{:.2}", after / before));
        }
        self.lines.push(format!("growth     {}", factors.join(", ")));
    }
}

fn measure_cluster(nodes: u32, control_planes: u32, pods: u32) -> Result<Measurement, Failure> {
    let start = now();
    let mut bench = Bench::new(nodes, control_planes).map_err(Failure::input)?;
    let booted = start.elapsed().as_secs_f64();

    let needed = pods.div_ceil(PODS_PER_NODE);
    if needed > nodes {
        let message = format!(
            "{pods} Pods cannot all run: a node holds {PODS_PER_NODE}; use --nodes {needed} or more"
        );
        return Err(Failure::NotMet(message));
    }

    let steps = bench.cluster().steps();
    let start = now();
    bench.apply(pods);
    let Some(simulated) = bench.run() else {
        let message = format!(
            "only {} of {pods} Pods were running after an hour of simulated time",
            bench.running()
        );
        return Err(Failure::NotMet(message));
    };
    let ran = start.elapsed().as_secs_f64();
    let steps = bench.cluster().steps() - steps;
    let rate = f64::from(pods) / ran;

    Ok(Measurement {
        json: json!({
            "nodes": nodes,
            "pods": pods,
            "bootSeconds": rounded(booted),
            "runSeconds": rounded(ran),
            "simulatedSeconds": simulated.as_secs(),
            "signals": steps,
            "podsPerSecond": rate.round(),
        }),
        lines: vec![
            format!("{nodes} nodes, {pods} Pods, apply to all Running"),
            format!("boot       {booted:.3} s"),
            format!("run        {ran:.3} s  ({rate:.0} Pods/s, {steps} signals)"),
            format!("simulated  {simulated}"),
        ],
    })
}

fn measure_app(nodes: u32, control_planes: u32, pods: u32) -> Result<Measurement, Failure> {
    let start = now();
    let scenario = scenario(nodes, control_planes, pods).map_err(Failure::input)?;
    let theme = Theme { colours: Colours::True, glyphs: Glyphs::Unicode };
    let options = play::Options { seed: 1, speed: 1_000, language: None, progress: None, theme };
    let mut app = play::app(Some(scenario.into()), options)?;
    draw_after(&mut app, Some(Event::Resize(SCREEN.width, SCREEN.height)));
    let open = start.elapsed().as_secs_f64();
    let open_peak = peak_memory_kib();

    let running = app
        .session_mut()
        .map_or(0, |session| session.cluster().count::<Pod>(|pod| pod.phase() == "Running"));
    let minute = simulate(&mut app, SimDuration::from_secs(60)).as_secs_f64();

    let frame = mean_frame_millis(&mut app, None);
    let key = mean_frame_millis(&mut app, Some(&Event::Key(KeyCode::Down.into())));

    let memory = open_peak.map(|peak| format!(", {} MiB", peak / 1_024)).unwrap_or_default();
    Ok(Measurement {
        json: json!({
            "nodes": nodes,
            "pods": pods,
            "running": running,
            "openSeconds": rounded(open),
            "openPeakKiB": open_peak,
            "minuteSeconds": rounded(minute),
            "frameMillis": rounded(frame),
            "keyMillis": rounded(key),
        }),
        lines: vec![
            format!("{nodes} nodes, {pods} Pods, in the app"),
            format!("open       {open:.3} s  ({running} Pods running{memory})"),
            format!("minute     {minute:.3} s"),
            format!("frame      {frame:.1} ms"),
            format!("key        {key:.1} ms"),
        ],
    })
}

/// The time to handle `event` and draw. The simulation between the frames is not counted.
fn mean_frame_millis(app: &mut TerminalApp, event: Option<&Event>) -> f64 {
    let mut total = Duration::ZERO;
    for _ in 0..FRAMES {
        simulate(app, FRAME_INTERVAL);
        total += draw_after(app, event.cloned());
    }
    (total / FRAMES).as_secs_f64() * 1_000.0
}

/// Returns the wall time that it took.
fn simulate(app: &mut TerminalApp, span: SimDuration) -> Duration {
    let start = now();
    app.session_mut().expect("the app was opened in a scenario").run_for(span);
    start.elapsed()
}

/// Returns the wall time that it took.
fn draw_after(app: &mut TerminalApp, event: Option<Event>) -> Duration {
    let start = now();
    if let Some(event) = event {
        app.on(event);
    }
    app.follow_session();
    app.draw(SCREEN, &mut Buffer::empty(SCREEN));
    start.elapsed()
}

fn rounded(number: f64) -> f64 {
    (number * 1_000.0).round() / 1_000.0
}

#[expect(clippy::disallowed_methods, reason = "a measurement of wall time needs wall time")]
fn now() -> Instant {
    Instant::now()
}

/// The most memory this process ever had, in KiB; only Linux tells.
fn peak_memory_kib() -> Option<u64> {
    let status = std::fs::read_to_string("/proc/self/status").ok()?;
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"))?;
    line.trim().strip_suffix(" kB")?.trim().parse().ok()
}
