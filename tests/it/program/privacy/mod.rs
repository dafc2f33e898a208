//! Nothing private leaves the computer unless the user agrees to it.

mod attempts;
mod errors;
mod ignored_files;
#[cfg(unix)]
mod marker;
mod saved_sessions;

use std::fs;
use std::path::Path;
use std::sync::Arc;

use k8s_openapi::ByteString;
use podlab_engine::SimDuration;
use podlab_scenario::Scenario;
use podlab_session::Session;
use tempfile::TempDir;

/// Every private value in these tests has this in it.
const MARKER: &str = "zq7marker";

/// A lesson that names the folder `app`.
const LESSON: &str = "apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: mine}
spec:
  title: Mine
  settle: 0s
  manifests: [app]
  steps: [{say: Look.}]
";

/// The least that `podlab web` takes for its web app.
const SITE: [(&str, &str); 2] = [("site/service-worker.js", ""), ("site/lessons.json", "")];

/// `MARKER` in the texts stands for the marker.
fn folder_with(files: &[(&str, &str)]) -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    for (name, text) in files {
        write(folder.path(), name, text);
    }
    folder
}

fn write(folder: &Path, name: &str, text: &str) {
    let path = folder.join(name);
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, text.replace("MARKER", MARKER)).unwrap();
}

/// Whether the marker is in a text, also in base64 at any depth, and in folded lines.
fn has_marker(text: &str) -> bool {
    let joined = String::from_iter(text.replace("\\n", "").split_whitespace());
    if joined.contains(MARKER) {
        return true;
    }

    let runs = [text, &joined]
        .map(|text| text.split(|sign: char| !sign.is_ascii_alphanumeric() && !"+/".contains(sign)));
    let mut runs = runs.into_iter().flatten().filter(|run| run.len() >= MARKER.len() + 3);
    runs.any(|run| {
        (0..4).any(|start| {
            let part = &run[start..];
            let padded =
                format!("{part}{}", "A".repeat(part.len().next_multiple_of(4) - part.len()));
            let bytes: ByteString = serde_json::from_value(padded.into()).unwrap();
            has_marker(&String::from_utf8_lossy(&bytes.0))
        })
    })
}

fn session_of(scenario: Arc<Scenario>, lines: &[&str]) -> Session {
    let mut session = Session::open(scenario, 1).unwrap();
    session.resize_terminal(0, 120, 40);
    session.run_for(SimDuration::from_secs(1));
    for line in lines {
        session.type_keys(0, format!("{}\r", line.replace("MARKER", MARKER)).into_bytes());
        session.run_for(SimDuration::from_secs(2));
    }
    session
}

#[test]
fn the_search_finds_the_marker_in_base64() {
    assert!(has_marker("password: YWJ6cTdtYXJrZXI=") && !has_marker("password: YWJ6cTdtYXJrZQ=="));
}
