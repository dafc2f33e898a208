//! `watch` and `record`.

use std::sync::Arc;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab_cli::play::Options;
use podlab_engine::SimDuration;
use podlab_scenario::format::Solution;
use podlab_scenario::load::load;
use podlab_session::Session;
use podlab_tui::TerminalApp;
use podlab_tui::author_pane::AuthorMode;
use podlab_tui::theme::Theme;

use super::{Folder, LESSON, assert_has, lesson_with};
use crate::harness::{new_app, slow};

fn screen(app: &mut TerminalApp) -> String {
    let mut buffer = Buffer::empty(Rect::new(0, 0, 80, 24));
    app.draw(buffer.area, &mut buffer);
    buffer
        .content
        .chunks(80)
        .map(|row| row.iter().map(|cell| cell.symbol()).collect::<String>() + "\n")
        .collect()
}

fn enter(session: &mut Session, line: &str) -> u64 {
    let invocation = session.kubectl_at_terminal(line);
    session.run_for(SimDuration::from_secs(1));
    invocation
}

#[test]
fn a_saved_lesson_goes_on_at_the_same_instant() {
    let options = Options {
        seed: 1,
        speed: 1_000,
        language: None,
        progress: None,
        theme: Theme::detect(|_| None),
    };
    let mut app = new_app(Some(Arc::new(load("a.yaml", LESSON).unwrap())), options).unwrap();
    app.show_author_pane(AuthorMode::Watch);
    enter(app.session_mut().unwrap(), r#"patch cm settings -p '{"data":{"mode":"quick"}}'"#);
    let now = app.session().unwrap().now();
    assert_has(&screen(&mut app), &["false    get(", "\"quick\"    get("]);
    app.reload_scenario(Ok(lesson_with(&[("== 'fast'", "= 'quick'")])));
    assert_has(
        &screen(&mut app),
        &["Not reloaded: a.yaml:15:", "compare with `==`", "Make it fast."],
    );
    app.reload_scenario(Ok(lesson_with(&[("== 'fast'", "== 'quick'")])));
    assert_has(&screen(&mut app), &["version 2", "true     get("]);
    assert!(app.session().unwrap().lesson().is_solved());
    assert_eq!(app.session().unwrap().now(), now);
}

#[test]
fn what_was_played_becomes_a_solution_for_any_seed() {
    let first = "  steps:\n  - {say: Start it., goal: {title: Up, expr: \"pods('default').exists(p, p.ready)\"}}";
    let lesson = lesson_with(&[("  steps:", first)]);
    let folder = Folder::with(&[("a.yaml", &lesson)]);
    let session = &mut Session::open(Arc::new(load("a.yaml", &lesson).unwrap()), 1).unwrap();
    for line in ["get pods", "craete it", "create deployment web --image=nginx:1.27"] {
        enter(session, line);
    }
    session.run_for(SimDuration::from_secs(15));
    let pod =
        session.cluster().find_pod("app=web").unwrap().metadata.expanded().name.clone().unwrap();
    let shell = enter(session, &format!("exec -it {pod} -- sh"));
    session.type_at_terminal(shell, b"touch /tmp/b\x7fa\rexit\r".to_vec());
    let ssh = enter(session, "ssh node-1");
    session.type_at_terminal(ssh, b"touch /tmp/c\rexit\r".to_vec());
    session.write_file("notes/a.txt", "one: 1\n");
    enter(session, "create cm notes --from-file=notes");
    let edit = enter(session, "edit cm settings");
    let text = session
        .cluster()
        .invocation(edit)
        .unwrap()
        .editing()
        .unwrap()
        .replace("mode: slow", "mode: fast");
    session.finish_edit(edit, Some(text));
    session.run_for(SimDuration::from_secs(1));
    let path = folder.0.path().join("a.yaml");
    podlab_cli::record::save(session, "patch", &path, &mut Vec::new()).unwrap();
    let added = r#"  - name: patch-2
    run:
    - kubectl create deployment web --image=nginx:1.27
    - wait-goal 10m
    - kubectl exec $(pod app=web) -- sh -c 'touch /tmp/a'
    - ssh node-1 'touch /tmp/c'
    - |
      write notes/a.txt
      one: 1
    - kubectl create cm notes --from-file=notes
    - kubectl patch configmap settings -p '{"data":{"mode":"fast"}}'

  # The end."#;
    assert_eq!(std::fs::read_to_string(path).unwrap(), lesson.replace("\n  # The end.", added));
    let output = folder.podlab("run @a.yaml --solution patch-2 --seed 2");
    assert!(output.ends_with("[exit 0]") && !output.contains("there is no Pod"), "{output}");
}

#[slow]
#[test]
fn what_was_typed_at_the_shell_becomes_a_solution_too() {
    let mut app = crate::harness::at_home();
    app.open(Arc::new(load("a.yaml", LESSON).unwrap())).unwrap();
    for keys in [
        "'kubectl get pods | grep web' enter",
        "'kubectl craete it' enter",
        "'kubectl get cm 2>&1 | wc -l && helm list' enter",
        "'ssh node-1' enter wait:1s 'ls /tmp' enter wait:1s ctrl-d",
        "'nano a.txt' enter 'one' ctrl-s ctrl-x",
        "'ssh node-1' enter wait:1s 'touch /tmp/b' backspace 'c' enter wait:1s ctrl-d",
        "'kubectl create cm notes --from-file=a.txt' enter",
        "'KUBE_EDITOR=vi' enter 'export KUBE_EDITOR' enter",
        "'kubectl edit cm settings' enter wait:1s ':%s/mode: slow/mode: fast/' enter ':wq' enter",
    ] {
        crate::harness::press(&mut app, &format!("{keys} wait:1s"));
    }

    let recording = app.session().unwrap().recording().unwrap();
    assert_eq!(
        recording.commands,
        [
            "write a.txt\none\n",
            "ssh node-1 'touch /tmp/c'",
            "kubectl create cm notes --from-file=a.txt",
            "KUBE_EDITOR=vi",
            "export KUBE_EDITOR",
            r#"kubectl patch configmap settings -p '{"data":{"mode":"fast"}}'"#,
        ]
    );
    assert!(recording.outcome.is_ok(), "{:?}", recording.outcome);
}

#[test]
fn a_solution_is_added_to_files_of_many_layouts() {
    let solution =
        Solution { name: "no".into(), run: vec!["kubectl annotate cm a 'b=c: d #e'".into()] };
    let (head, _) = LESSON.split_once("  solutions:").unwrap();
    for tail in
        ["", "  solutions: []", "  solutions:\n    - {name: a, run: [next]}\n  debrief: x\n"]
    {
        let edited =
            solution.added_to(&format!("\u{feff}{head}{tail}").replace('\n', "\r\n")).unwrap();
        assert_eq!(load("a.yaml", &edited).unwrap().spec().solutions.last(), Some(&solution));
        assert_eq!(edited.matches('\n').count(), edited.matches("\r\n").count());
    }
    assert_eq!(
        solution.added_to(&format!("{head}  solutions: [{{name: a, run: [next]}}]\n")),
        None
    );
}
