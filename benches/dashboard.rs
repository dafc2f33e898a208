//! Benchmarks of the dashboard: a key and the frame that follows it.

use std::cell::RefCell;
use std::sync::Arc;

use crossterm::event::{Event, KeyCode, KeyEvent};
use divan::Bencher;
// It links the programs that run in containers.
use podlab as _;
use podlab_app::symbols::Glyphs;
use podlab_cli::play::{Options, app};
use podlab_engine::SimDuration;
use podlab_scenario::{Scenario, catalog, load};
use podlab_tui::app::TerminalApp;
use podlab_tui::theme::{Colours, Theme};
use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

const AREA: Rect = Rect::new(0, 0, 120, 36);
/// The time between two keys. It is simulated, but not timed.
const PAUSE: SimDuration = SimDuration::from_millis(100);

fn main() {
    divan::main();
}

/// The cluster of `podlab bench --app --nodes 5000 --pods 50000`, as a sandbox.
fn large_sandbox() -> Arc<Scenario> {
    let lesson = podlab_session::bench::scenario(5_000, 1, 50_000).expect("the lesson loads");
    let lines = lesson.text.lines().filter(|line| !line.trim_start().starts_with("goal:"));
    let text = Vec::from_iter(lines).join("\n");
    let text = text.replacen("{name: bench}", "{name: bench, labels: {track: sandbox}}", 1);
    Arc::new(load("bench.yaml", &text).expect("the sandbox loads"))
}

fn open(scenario: Arc<Scenario>) -> TerminalApp {
    let theme = Theme { colours: Colours::True, glyphs: Glyphs::Unicode };
    let options = Options { seed: 1, speed: 1_000, language: None, progress: None, theme };
    let mut app = app(Some(scenario), options).expect("the scenario opens");
    assert!(app.session().is_some_and(|session| session.lesson().is_sandbox()));

    app.on(Event::Resize(AREA.width, AREA.height));
    app
}

fn press_and_draw(app: &mut TerminalApp, key: KeyCode) -> Buffer {
    let mut buffer = Buffer::empty(AREA);
    app.on(Event::Key(KeyEvent::from(key)));
    app.follow_session();
    app.draw(AREA, &mut buffer);
    buffer
}

/// Moves the selection while the clock runs.
fn select(bencher: Bencher<'_, '_>, app: TerminalApp) {
    let app = RefCell::new(app);
    let pause = || app.borrow_mut().session_mut().expect("a session is open").run_for(PAUSE);
    bencher
        .with_inputs(pause)
        .bench_local_values(|()| press_and_draw(&mut app.borrow_mut(), KeyCode::Down));
}

#[divan::bench(sample_size = 1)]
fn healthy_lab(bencher: Bencher<'_, '_>) {
    select(bencher, open(catalog::lab().expect("the lab loads")));
}

#[divan::bench(sample_size = 1)]
fn lab_with_a_pending_pod(bencher: Bencher<'_, '_>) {
    let mut app = open(catalog::lab().expect("the lab loads"));
    press_and_draw(&mut app, KeyCode::Char('4'));
    select(bencher, app);
}

#[divan::bench(sample_size = 1, sample_count = 30)]
fn fifty_thousand_pods(bencher: Bencher<'_, '_>) {
    select(bencher, open(large_sandbox()));
}
