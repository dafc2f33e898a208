//! Benchmarks of drawing one frame of the app: in lessons, in the hall, and with 3,000 Pods.

use std::cell::RefCell;
use std::sync::Arc;

use crossterm::event::Event;
use divan::Bencher;
// It links the simulated programs.
use podlab as _;
use podlab_app::command::Command;
use podlab_app::symbols::Glyphs;
use podlab_app::view_name::View;
use podlab_cli::play::{Options, app};
use podlab_engine::SimDuration;
use podlab_model::Kind;
use podlab_scenario::load::load;
use podlab_scenario::{Scenario, catalog};
use podlab_tui::TerminalApp;
use podlab_tui::theme::{Colours, Theme};
use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

const AREA: Rect = Rect::new(0, 0, 120, 36);
/// Long enough for every Pod to be running.
const BOOT: SimDuration = SimDuration::from_secs(20);
const FRAME: SimDuration = SimDuration::from_millis(100);

fn main() {
    divan::main();
}

/// The sandbox with a thousand nodes and three thousand Pods, which nothing probes.
fn crowded_sandbox() -> Arc<Scenario> {
    let text = include_str!("../assets/sandbox.yaml");
    let large =
        text.replacen("count: 3,", "count: 1000,", 1).replacen("replicas: 3", "replicas: 3000", 1);
    let probe = "            readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 2}\n";
    assert_eq!(large.len(), text.len() + 6, "the sandbox is not written as this expects");
    Arc::new(load("sandbox.yaml", &large.replacen(probe, "", 1)).expect("the sandbox loads"))
}

fn app_at(scenario: Arc<Scenario>, view: View) -> TerminalApp {
    let theme = Theme { colours: Colours::True, glyphs: Glyphs::Unicode };
    let options = Options { seed: 1, speed: 1_000, language: None, progress: None, theme };
    let mut app = app(Some(scenario), options).expect("the scenario opens");
    let session = app.session_mut().expect("a session is open");
    session.run_for(BOOT);
    session.pace_mut().pause();
    app.on(Event::Resize(AREA.width, AREA.height));
    app.update(Command::View(view));
    app.follow_session();
    app
}

fn draw(bencher: Bencher<'_, '_>, view: View) {
    let mut app = app_at(crowded_sandbox(), view);
    bencher.bench_local(|| {
        let mut buffer = Buffer::empty(AREA);
        app.draw(AREA, &mut buffer);
        buffer
    });
}

/// A frame after time has moved on, so that nothing of the last one can be used again. The
/// simulation between two frames is not timed.
fn draw_while_running(bencher: Bencher<'_, '_>, lesson: &str) {
    let scenario = catalog::find(lesson).expect("the lessons load").expect("the lesson exists");
    let app = RefCell::new(app_at(scenario, View::Lesson));
    let advance = || app.borrow_mut().session_mut().expect("a session is open").run_for(FRAME);

    bencher.with_inputs(advance).bench_local_values(|()| {
        let mut buffer = Buffer::empty(AREA);
        app.borrow_mut().follow_session();
        app.borrow_mut().draw(AREA, &mut buffer);
        buffer
    });
}

#[divan::bench(args = ["hello-pod", "zero-lost", "ha-masters", "opening-the-door"], sample_size = 1)]
fn lesson(bencher: Bencher<'_, '_>, name: &str) {
    draw_while_running(bencher, name);
}

/// The floor of 5,000 servers.
#[divan::bench(sample_size = 1)]
fn hall(bencher: Bencher<'_, '_>) {
    draw_while_running(bencher, "pdu-gone");
}

/// Every node with its Pods.
#[divan::bench(sample_count = 20)]
fn topology(bencher: Bencher<'_, '_>) {
    draw(bencher, View::Topology);
}

/// Every Pod, a line each.
#[divan::bench(sample_count = 20)]
fn table_of_pods(bencher: Bencher<'_, '_>) {
    draw(bencher, View::Table(Kind::Pod));
}
