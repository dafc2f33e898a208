//! The screen of *why*: its parts, its links, and its trials.

use insta::assert_snapshot;
use podlab_scenario::Language;

use super::{SMALL, app, frame, plain};
use crate::app::App;
use crate::capture::picture;
use crate::event::Event;

/// The lesson `pending-cpu`, paused, with *why* open on the Deployment.
fn asked(language: Language) -> App {
    let mut app = app(language, plain());
    app.open(podlab_scenario::catalog::find("pending-cpu").unwrap().unwrap()).unwrap();
    screen(&mut app, "space : 'deploy' enter down w");
    app
}

fn screen(app: &mut App, keys: &str) -> String {
    picture::text(&frame(app, keys, SMALL))
}

#[test]
fn a_remedy_is_tried_between_frames_while_time_stands_still() {
    let mut app = asked(Language::English);
    let before = app.session().unwrap().cluster().revision();
    assert!(screen(&mut app, "").contains("Trying that in a copy"));
    assert!(app.needs_ticks());

    assert_snapshot!(screen(&mut app, "wait:10s"), @r#"
     podlab  › Full but idle › deployments › why deployment/web
     1 Lesson  2 Topology  3 deployments  4 Events  6 Scheduler
    ╭ why deployment/web ──────────────────────────────────────────────────────────╮
    │ deployment/web has 0 of 1 Pod ready.                                         ┃
    │ pod/web-bf8d8c599-chlvf: The Pod requests 1 cpu. The most that is free on a  ┃
    │ node that could take it is 500m, on node-1.                                  ┃
    │ • On those nodes, deployment/reports has requested 4500m cpu.                ┃
    │ • The scheduler says: 0/4 nodes are available: 1 node(s) had untolerated     ┃
    │   taint(s), 3 Insufficient cpu.                                              ┃
    │                                                                              ┃
    │ Where it comes from                                                          │
    │ ↓ pod/web-bf8d8c599-chlvf                                                    │
    │ ● deployment/web has                                                         │
    │   spec.template.spec.containers[0].resources.requests.cpu: "1"               │
    │   That is how the scenario begins.                                           │
    │                                                                              │
    │ What would have to be different                                              │
    │ • Request 500m cpu, if that is enough for the program.                       │
    │   Tried in a copy of the cluster: the problem is gone after 4s.              │
    │   $ kubectl patch deployment/web --type=json -p \                            │
    │     '[{"op":"replace","path":"/spec/template/spec/containers/0/'\            │
    ╰──────────────────────────────────────────────────────────────────────────────╯
     ‖ paused  0:00.000  1×  ●──────────────────────────────────────────── 0:00.000
     ? help  space resume  enter open  tab next object  ; shell  esc back  w why
    "#);
    assert!(!app.needs_ticks());
    assert_eq!(app.session().unwrap().cluster().revision(), before);
}

#[test]
fn a_link_opens_by_key_or_click_and_a_command_goes_to_the_prompt() {
    let mut app = asked(Language::English);
    let top = |screen: String| screen.lines().next().unwrap().to_owned();
    assert!(top(screen(&mut app, "tab enter")).contains("why pod/web-"));
    assert!(screen(&mut app, "esc y").contains("kind: Pod"));

    let row = screen(&mut app, "esc").lines().position(|line| line.contains("▶ pod/web-"));
    app.on(Event::Click { column: 10, row: row.unwrap() as u16 });
    assert!(top(screen(&mut app, "")).contains("why pod/web-"));

    let prompt = screen(&mut app, "esc tab enter wait:1s");
    assert!(prompt.contains("$ kubectl patch deployment/web"), "{prompt}");
    assert!(!prompt.contains("patched"), "{prompt}");
}

#[test]
fn the_answer_is_in_the_learners_language() {
    for language in [Language::TraditionalChinese, Language::SimplifiedChinese] {
        let screen = screen(&mut asked(language), "wait:10s");
        assert!(screen.contains("副本") && !screen.contains("requests 1 cpu"), "{screen}");
    }
}
