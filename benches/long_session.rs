//! What a long session and a large application cost, as ratios to the bare simulation in the same run.
//!
//! `cargo bench --bench long_session -- [CASE]...` runs some or all of [`CASES`]. Each has a process of
//! its own, so that its peak memory is its own too.

#![expect(
    clippy::disallowed_methods,
    clippy::print_stdout,
    reason = "it measures wall time, and prints it"
)]

use std::fmt::Write;
use std::process::Command;
use std::sync::Arc;
use std::time::{Duration, Instant};
use std::{env, fs, io, thread};

use crossterm::event::{Event, KeyCode, KeyEvent, KeyModifiers};
// It links the programs that run in containers.
use podlab as _;
use podlab_app::state::attempts::Opening;
use podlab_app::symbols::Glyphs;
use podlab_cli::event_loop::{self, InputSource, Next};
use podlab_cli::play::{Options, app};
use podlab_engine::SimDuration;
use podlab_import::as_written::{Machines, Ways};
use podlab_lab::production::{self, FAILURES, Testbed};
use podlab_lab::{Programme, Recipe};
use podlab_scenario::failure::{self, Plan};
use podlab_scenario::{Run, Scenario, catalog, load};
use podlab_session::attempt::Attempt;
use podlab_tui::app::TerminalApp;
use podlab_tui::theme::{Colours, Theme};
use ratatui::Terminal;
use ratatui::backend::TestBackend;
use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

const AREA: Rect = Rect::new(0, 0, 120, 36);
const CASES: [(&str, fn()); 8] = [
    ("reopen", reopen),
    ("held-key", held_key),
    ("idle", idle),
    ("timeline", timeline),
    ("break-all", break_all),
    ("own-application", own_application),
    ("long-line", long_line),
    ("refusal", refusal),
];

fn main() {
    let names = Vec::from_iter(env::args().skip(1).filter(|word| !word.starts_with('-')));
    let chosen =
        CASES.iter().filter(|(name, _)| names.is_empty() || names.iter().any(|own| own == name));

    for (name, case) in chosen {
        if names.len() == 1 {
            podlab_app::background::use_threads(|work| {
                thread::Builder::new().stack_size(podlab_cli::STACK_BYTES).spawn(work).map(drop)
            });
            case();
        } else {
            let program = env::current_exe().expect("it is running");
            assert!(Command::new(program).arg(name).status().expect("it starts").success());
        }
    }
}

fn timed<T>(work: impl FnOnce() -> T) -> (Duration, T) {
    let began = Instant::now();
    let result = work();
    (began.elapsed(), result)
}

fn peak_memory() -> String {
    let Ok(status) = fs::read_to_string("/proc/self/status") else {
        return "known only on Linux".to_owned();
    };
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:")).expect("Linux has it");
    let kibibytes: u64 = line.trim().trim_end_matches(" kB").parse().expect("it is a number");
    format!("{} MB", kibibytes * 1024 / 1_000_000)
}

fn lab() -> Arc<Scenario> {
    catalog::lab().expect("the lab loads")
}

fn open(scenario: Option<Arc<Scenario>>) -> TerminalApp {
    let theme = Theme { colours: Colours::True, glyphs: Glyphs::Unicode };
    let options = Options { seed: 1, speed: 1_000, language: None, progress: None, theme };
    let mut app = app(scenario, options).expect("the scenario opens");
    app.on(Event::Resize(AREA.width, AREA.height));
    app
}

fn key(code: KeyCode) -> Event {
    Event::Key(KeyEvent::from(code))
}

/// Lets time pass in frames of this length, and draws them if `draws`.
fn pass(app: &mut TerminalApp, seconds: u64, frame_millis: u64, draws: bool) {
    for _ in 0..seconds * 1_000 / frame_millis {
        app.tick(frame_millis * 1_000);
        if draws {
            app.draw(AREA, &mut Buffer::empty(AREA));
        }
    }
}

/// The attempt of a user who does something every 45 seconds.
fn played(minutes: u64) -> String {
    const LINES: [&str; 10] = [
        "fault sigterm",
        "fault no-endpoints",
        "repair",
        "kubectl scale deploy web --replicas=3",
        "fault crash",
        "kubectl scale deploy web --replicas=2",
        "fault node-down",
        "repair",
        "fault wrong-port",
        "repair",
    ];
    let mut app = open(Some(lab()));
    for line in LINES.iter().cycle().take(minutes as usize * 4 / 3) {
        line.chars().for_each(|letter| app.on(key(KeyCode::Char(letter))));
        app.on(key(KeyCode::Enter));
        pass(&mut app, 45, 500, false);
    }
    app.session().expect("it is open").attempt_text()
}

/// `PODLAB_ATTEMPT` may name an attempt to measure instead.
fn reopen() {
    let given =
        env::var_os("PODLAB_ATTEMPT").map(|file| fs::read_to_string(file).expect("it can be read"));
    for text in given.map_or_else(|| vec![played(30), played(90)], |text| vec![text]) {
        let attempt = || Attempt::parse("lab.jsonl", &text).expect("it is an attempt");
        let minutes = attempt().duration().as_micros() / 60_000_000;
        let (bare, _) =
            timed(|| attempt().replay().expect("it opens").without_checkpoints().finish());

        let mut app = open(None);
        let (whole, ()) = timed(|| {
            app.load(attempt(), Opening::Continued).expect("it opens");
            app.finish_loading();
            app.draw(AREA, &mut Buffer::empty(AREA));
        });
        println!(
            "reopen {minutes} minutes: {whole:.1?}, {:.2} times the bare simulation",
            whole.div_duration_f64(bare)
        );
    }
}

/// Keys that arrive at set times, whether or not the app is ready for them.
struct Keyboard {
    began: Instant,
    ticked: Instant,
    /// The last one first.
    keys: Vec<(Duration, Event)>,
}

impl InputSource for Keyboard {
    fn next(&mut self, timeout: Option<Duration>) -> io::Result<Next> {
        let Some((at, _)) = self.keys.last() else { return Ok(Next::End) };
        thread::sleep(
            at.saturating_sub(self.began.elapsed()).min(timeout.unwrap_or(Duration::MAX)),
        );
        Ok(self.pending_event()?.map_or(Next::Nothing, Next::Event))
    }

    fn pending_event(&mut self) -> io::Result<Option<Event>> {
        Ok(self.keys.pop_if(|(at, _)| *at <= self.began.elapsed()).map(|(_, event)| event))
    }

    fn elapsed(&mut self) -> u64 {
        std::mem::replace(&mut self.ticked, Instant::now()).elapsed().as_micros() as u64
    }
}

/// A key repeats 30 times a second for four seconds. Then come ctrl-z and an arrow, as fast as people press them.
fn held_key() {
    const REPEAT: Duration = Duration::from_millis(33);
    const REACTION: Duration = Duration::from_millis(300);
    let undo = Event::Key(KeyEvent::new(KeyCode::Char('z'), KeyModifiers::CONTROL));
    let held = env::var("PODLAB_KEYS").unwrap_or_else(|_| "+-1234790<>".to_owned());

    for sign in held.chars() {
        let mut keys =
            Vec::from_iter((0..120).map(|index| (REPEAT * index, key(KeyCode::Char(sign)))));
        let last_at = REPEAT * 120 + REACTION * 2;
        keys.extend([(last_at - REACTION, undo.clone()), (last_at, key(KeyCode::Down))]);
        keys.reverse();

        let mut app = open(Some(lab()));
        let mut terminal =
            Terminal::new(TestBackend::new(AREA.width, AREA.height)).expect("it is in memory");
        let mut keyboard = Keyboard { began: Instant::now(), ticked: Instant::now(), keys };
        event_loop::run(&mut app, &mut terminal, &mut keyboard).expect("it is in memory");
        println!(
            "held {sign}: the next key is answered after {:.0?}",
            keyboard.began.elapsed() - last_at
        );
    }
}

fn idle() {
    let mut app = open(Some(lab()));
    let hours = env::var("PODLAB_HOURS").map_or(10, |hours| hours.parse().expect("it is a number"));
    for hour in 1..=hours {
        let (took, ()) = timed(|| pass(&mut app, 3_600, 1_000, false));
        println!("idle, hour {hour}: {took:.1?}, peak memory {}", peak_memory());
    }
}

fn application(workloads: usize, spec: &str) -> Arc<Scenario> {
    let mut text = format!(
        "apiVersion: podlab.dev/v1\nkind: Scenario\nmetadata: {{name: day}}\nspec: {spec}\n"
    );
    for number in 0..workloads {
        text += &WORKLOAD.replace("NAME", &format!("app-{number}"));
    }
    Arc::new(load("day.yaml", &text).expect("it loads"))
}

const WORKLOAD: &str = "---
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME}
spec:
  replicas: 2
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec: {containers: [{name: main, image: nginx, readinessProbe: {httpGet: {path: /, port: 80}}}]}
---
{apiVersion: v1, kind: Service, metadata: {name: NAME}, spec: {selector: {app: NAME}, ports: [{port: 80}]}}
";

fn timeline() {
    let mut entries = String::new();
    for index in 0..100 {
        _ = write!(entries, "{{at: {}s, break: sigterm, target: app-0}},", 30 * index + 1);
    }
    let scenario = application(1, &format!("{{timeline: [{entries}]}}"));
    let (took, _) = timed(|| Programme::finished(Run::open(scenario, 1).expect("it opens")));
    println!("timeline of 100 entries: {took:.1?}, peak memory {}", peak_memory());
}

/// The first row of `podlab break --all`, and each of its cells against one run of that failure.
fn break_all() {
    for count in [10, 30, 100] {
        let scenario = application(count, "{duration: 1s}");
        let (setup, run) = timed(|| Run::open(Arc::clone(&scenario), 1).expect("it opens"));
        let workload = &production::workloads(run.cluster())[0];
        let testbed = Testbed::new(&scenario, run.cluster(), None);

        let (mut row, mut ratios) = (setup, String::new());
        for name in FAILURES {
            let (cell, _) = timed(|| {
                testbed.test(workload, name).and_then(|test| test.finish()).expect("it happens")
            });
            let (alone, _) = timed(|| {
                let failure = failure::find(&scenario, name).expect("it is built in");
                let plan = Plan::new(failure, run.cluster(), Some(&workload.name))
                    .expect("it has all it needs");
                let recipe = Recipe::of_plan(&scenario, Arc::new(plan), None);
                recipe.start(run.cluster(), SimDuration::ZERO).expect("it starts").finish()
            });
            row += cell;
            _ = write!(ratios, ", {name} {:.2} ({cell:.1?})", cell.div_duration_f64(alone));
        }
        println!(
            "break --all, {count} workloads: the first row on one core after {row:.1?}, setup {setup:.1?}{ratios}"
        );
    }
}

/// What a user of `podlab lab PATH` waits for, with 10 and with 100 workloads.
fn own_application() {
    let [small, large] = [10, 100].map(|count| {
        let text = String::from_iter(
            (0..count).map(|number| WORKLOAD.replace("NAME", &format!("app-{number}"))),
        );
        let (opening, mut app) = timed(|| {
            let way = &Ways::of_file("app.yaml", text.into_bytes()).all[0];
            let scenario = way.scenario(Machines::Lab, "app", "app.yaml", "").expect("it loads");
            let mut app = open(Some(Arc::new(scenario)));
            app.draw(AREA, &mut Buffer::empty(AREA));
            app
        });
        let (second, ()) = timed(|| pass(&mut app, 10, 33, true));
        let (failure, ()) = timed(|| {
            app.on(key(KeyCode::Char('1')));
            pass(&mut app, 10, 33, true);
        });
        [opening, second / 10, failure / 10]
    });

    let names = ["opening", "a second of frames", "the same after a failure"];
    for (name, (small, large)) in names.iter().zip(small.iter().zip(large)) {
        println!(
            "own application, {name}: {small:.0?} and {large:.0?}, ratio {:.1}",
            large.div_duration_f64(*small)
        );
    }
}

fn long_line() {
    let idle_time = |line: &str| {
        let mut app = open(Some(lab()));
        app.on(key(KeyCode::Char('e')));
        app.on(Event::Paste(format!("cho {line}")));
        app.on(key(KeyCode::Enter));
        pass(&mut app, 15, 500, true);
        timed(|| pass(&mut app, 30, 150, true)).0
    };
    let ratio = idle_time(&"x".repeat(1 << 20)).div_duration_f64(idle_time("x"));
    println!("idle after a line of 1 MB: {ratio:.2} times that after a short one");
}

fn refusal() {
    let folder = tempfile::tempdir().expect("there is a temporary folder");
    let file = folder.path().join("large.yaml");
    let text = format!("apiVersion: v1\nkind: ConfigMap\ndata: [{}1]\n", "1,".repeat(2_000_000));
    fs::write(&file, text).expect("it can be written");

    let words = ["podlab".into(), "run".into(), file.into()];
    let (took, code) = timed(|| podlab_cli::main(words, &mut io::sink(), &mut io::sink()));
    assert_eq!(code, 2);
    println!("refusing two million values: {took:.1?}, peak memory {}", peak_memory());
}
