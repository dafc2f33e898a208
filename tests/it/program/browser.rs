//! The browser version, whose site `PODLAB_SITE` names. The gate builds one.

use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::process::{Command, Stdio};

use podlab_scenario::catalog;
use serde_json::{Value, json};

use crate::harness::{Judge, is_sampled, isolated, needs, play_solution, podlab, real};

fn node(script: &str) -> Command {
    let mut command = Command::new("node");
    command.arg(script).env("PODLAB_SITE", real(Judge::Site));
    command
}

#[needs(site)]
#[test]
fn every_solution_has_the_same_history_in_the_module() {
    let mut node = node("web/tests/histories.mjs");
    let mut node = node.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    let mut replies = BufReader::new(node.stdout.take().unwrap()).lines();
    writeln!(node.stdin.as_ref().unwrap(), "{}", json!({"type": "chooseSize", "isSmall": true}))
        .unwrap();
    replies.next().unwrap().unwrap();

    for scenario in catalog::all().unwrap().iter().filter(|lesson| is_sampled(lesson.name())) {
        for (index, solution) in scenario.spec().solutions.iter().enumerate() {
            let name = format!("{} by {}", scenario.name(), solution.name);
            let request = json!({"type": "history", "name": scenario.name(), "solution": index});
            writeln!(node.stdin.as_ref().unwrap(), "{request}").unwrap();

            // The module plays meanwhile.
            let native = play_solution(scenario.name(), index);

            let reply: Value = serde_json::from_str(&replies.next().unwrap().unwrap()).unwrap();
            let module = reply["response"]["history"]
                .as_array()
                .unwrap_or_else(|| panic!("{name}: {reply}"));
            assert_eq!(
                native.iter().zip(module).find(|(native, module)| native != module),
                None,
                "{name}"
            );
            assert_eq!(native.len(), module.len(), "{name}");
        }
    }
    assert!(node.wait().unwrap().success());
}

#[needs(site)]
#[test]
fn the_page_works_in_chromium() {
    assert_passes("web/tests/page.test.mjs");
}

#[needs(site)]
#[test]
fn lessons_are_played_in_chromium() {
    assert_passes("web/tests/lessons.test.mjs");
}

#[needs(site)]
#[test]
fn files_are_edited_in_chromium() {
    assert_passes("web/tests/editor.test.mjs");
}

#[needs(site)]
#[test]
fn the_page_shares_its_room_in_chromium() {
    assert_passes("web/tests/room.test.mjs");
}

#[needs(site)]
#[test]
fn objects_are_broken_and_repaired_in_chromium() {
    assert_passes("web/tests/dashboard.test.mjs");
}

#[needs(site)]
#[test]
fn a_class_is_played_in_chromium() {
    assert_passes("web/tests/class.test.mjs");
}

#[needs(site)]
#[test]
fn a_course_with_a_roster_is_held_in_chromium() {
    assert_passes("web/tests/course.test.mjs");
}

/// The script builds the manual itself. Of the site it needs only what comes with it: Node,
/// Chromium and `web/node_modules`.
#[needs(site)]
#[test]
fn the_manual_works_in_chromium() {
    assert_passes("web/tests/docs.test.mjs");
}

#[needs(site)]
#[test]
fn a_report_is_accessible_in_chromium() {
    assert_passes("web/tests/report.test.mjs");
}

fn assert_passes(script: &str) {
    let mut node = node(script);
    let output = node.env("PODLAB", crate::harness::program()).output().unwrap();
    assert!(
        output.status.success(),
        "{}",
        String::from_utf8_lossy(&[output.stdout, output.stderr].concat())
    );
}

#[test]
fn podlab_web_exports_the_site_with_own_lessons_and_overwrites_no_other_site() {
    let folder = tempfile::tempdir().unwrap();
    let path = |name: &str| folder.path().join(name);
    for name in ["site", "course", "blog"] {
        fs::create_dir(path(name)).unwrap();
    }
    for name in ["index.html", "service-worker.js", "module-file.js", "lessons.json"] {
        fs::write(path("site").join(name), name).unwrap();
    }
    let lesson = include_str!("../classroom/lesson.yaml");

    // The second export brings the first up to date.
    for text in [&lesson.replace("Welcome", "Hello"), lesson] {
        fs::write(path("course/first.yaml"), text).unwrap();
        let (code, printed) = podlab(folder.path(), "web course --site site --export public");
        assert!(code == 0 && printed.contains("including their solutions"), "{printed}");

        let exported = fs::read_to_string(path("public/lessons.json")).unwrap();
        let expected = json!({"version": 1, "lessons": [{"file": "flag.yaml", "text": text}]});
        assert_eq!(serde_json::from_str::<Value>(&exported).unwrap(), expected);
        assert_eq!(fs::read_to_string(path("public/index.html")).unwrap(), "index.html");
    }

    fs::write(path("blog/index.html"), "mine").unwrap();
    let (code, printed) = podlab(folder.path(), "web course --site site --export blog");
    assert_eq!(code, 2, "{printed}");
    assert!(printed.contains("blog: it already contains a different index.html"), "{printed}");
    assert_eq!(fs::read_dir(path("blog")).unwrap().count(), 1);
}

#[test]
fn podlab_web_prints_its_address_and_serves_only_the_site() {
    let folder = tempfile::tempdir().unwrap();
    let site = folder.path().join("site");
    let mut command = isolated(crate::harness::program());
    command.args(["web", "--no-open", "--listen", "127.0.0.1:0", "--site"]).arg(&site);
    let refused = command.output().unwrap();
    assert_eq!(refused.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&refused.stderr).contains("node web/build.mjs"));

    std::fs::create_dir(&site).unwrap();
    for name in ["site/index.html", "site/service-worker.js", "private.txt"] {
        std::fs::write(folder.path().join(name), name).unwrap();
    }
    let mut server = command.stdout(Stdio::piped()).spawn().unwrap();
    let url = BufReader::new(server.stdout.as_mut().unwrap()).lines().next().unwrap().unwrap();
    let [page, script, outside] = ["/", "/service-worker.js", "/../private.txt"].map(|path| {
        let mut stream = TcpStream::connect(&url["http://".len()..url.len() - 1]).unwrap();
        let mut response = String::new();
        write!(stream, "GET {path} HTTP/1.0\r\n\r\n").unwrap();
        stream.read_to_string(&mut response).unwrap();
        response
    });
    server.kill().unwrap();
    server.wait().unwrap();
    assert!(page.contains("text/html") && page.ends_with("site/index.html"), "{page}");
    assert!(script.contains("text/javascript"), "{script}");
    assert!(outside.starts_with("HTTP/1.0 404"), "{outside}");
}

#[needs(site)]
#[test]
fn a_class_reads_a_lesson_in_other_languages_in_chromium() {
    assert_passes("web/tests/languages.test.mjs");
}
