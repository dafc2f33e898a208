//! The app in this process, driven by keys.

use std::sync::Arc;

use podlab_cli::play::Options;
use podlab_cluster::Input;
use podlab_scenario::Scenario;
use podlab_session::attempt::complete_lines;
use podlab_tui::capture::screenshot::Keys;
use podlab_tui::capture::screenshot::run_keys;
use podlab_tui::theme::Theme;
use podlab_tui::{TerminalApp, picture};

use super::new_app;

pub(crate) fn at_home() -> TerminalApp {
    app_with(None)
}

pub(crate) fn app_with(scenario: Option<Arc<Scenario>>) -> TerminalApp {
    new_app(
        scenario,
        Options {
            seed: 1,
            speed: 1_000,
            language: None,
            progress: None,
            theme: Theme::detect(|name| (name == "LANG").then(|| "C.UTF-8".to_owned())),
        },
    )
    .unwrap()
}

/// The keys that an attempt, with or without its header, has sent to the workstation's terminals.
pub(crate) fn keys_in(attempt: &str) -> String {
    let lines = complete_lines(attempt).split_inclusive('\n');
    let lines: String = lines.filter(|line| !line.starts_with(r#"{"format""#)).collect();

    let mut keys = Vec::new();
    for line in lines.lines() {
        let mut entry: serde_json::Value = serde_json::from_str(line).unwrap();
        if let Some(run) = entry["input"]["keyRun"]["keys"].as_str() {
            keys.extend(run.bytes());
        } else if let Ok(Input::Keys { bytes, .. }) = serde_json::from_value(entry["input"].take())
        {
            keys.extend(bytes);
        }
    }
    String::from_utf8(keys).unwrap()
}

/// Returns the screen afterwards, at 80×24. Letters go to the shell, and podlab's keys follow `?`.
pub(crate) fn press(app: &mut TerminalApp, keys: &str) -> String {
    picture::text(&run_keys(app, Keys::parse(keys).unwrap(), (80, 24)))
}

#[track_caller]
pub(crate) fn assert_shows(app: &mut TerminalApp, keys: &str, expected: &str) {
    let screen = press(app, keys);
    assert!(screen.contains(expected), "no {expected:?} in\n{screen}");
}
