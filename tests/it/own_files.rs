//! `--files` and `save`: a folder of the learner's computer in the home folder.

use std::fs;
use std::path::Path;

use tempfile::TempDir;

use crate::harness::{Terminal, podlab};

/// A data folder that has the folder `app` with these files.
fn with_files(files: &[(&str, &str)]) -> TempDir {
    let data = TempDir::new().unwrap();
    for (name, text) in files {
        let path = data.path().join("app").join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }
    data
}

fn read(data: &Path, name: &str) -> String {
    fs::read_to_string(data.join(name)).unwrap()
}

fn sandbox(data: &TempDir) -> Terminal {
    let mut terminal = Terminal::start(data.path(), "play empty-sandbox --files app");
    terminal.sees("from app to your home folder");
    terminal
}

#[test]
fn a_file_is_edited_on_the_disk_applied_changed_in_vim_and_saved_back() {
    let map = |colour| {
        format!(
            "{{apiVersion: v1, kind: ConfigMap, metadata: {{name: a}}, data: {{c: {colour}}}}}\n"
        )
    };
    let data = with_files(&[("k8s/map.yaml", &map("red"))]);
    let mut terminal = sandbox(&data);

    fs::write(data.path().join("app/k8s/map.yaml"), map("green")).unwrap();
    terminal.sees("Updated k8s/map.yaml from app.");
    terminal.types("kubectl apply -f k8s -o jsonpath='it is {.data.c}'\r").sees("it is green");

    terminal.types("clear; vim k8s/map.yaml\r").sees("ConfigMap");
    terminal.types(":s/green/blue/\r").sees("blue").types(":wq\r").sees("~ $");
    terminal.types("save k8s\r").sees("Saved k8s/map.yaml to app.");
    assert_eq!(read(data.path(), "app/k8s/map.yaml"), map("blue"));

    // The attempt has all that it needs, also without the folder.
    drop(terminal);
    fs::remove_dir_all(data.path().join("app")).unwrap();
    let mut terminal = Terminal::start(data.path(), "play empty-sandbox");
    terminal
        .sees("You are back")
        .types("clear; kubectl get cm a -o jsonpath='still {.data.c}'\r")
        .sees("still green");
}

#[test]
fn a_file_that_has_changed_on_both_sides_is_replaced_only_after_a_question() {
    let data = with_files(&[("note", "first\n"), ("old/gone", "")]);
    let mut terminal = sandbox(&data);
    terminal.types("echo inside > note; echo done$?\r").sees("done0");

    fs::write(data.path().join("app/note"), "outside\n").unwrap();
    fs::remove_dir_all(data.path().join("app/old")).unwrap();
    terminal.sees("note has changed both in app and here");
    terminal.types("echo $(ls) is $(cat note)\r").sees("note is inside");
    assert!(!terminal.screen().contains("old is"));

    terminal
        .types("save note\r")
        .sees("Saving would replace note")
        .types("\r")
        .sees("nothing was saved");
    assert_eq!(read(data.path(), "app/note"), "outside\n");

    terminal
        .types("clear; save note\r")
        .sees("Saving would replace note")
        .types("\x1b[B\r")
        .sees("Saved note");
    assert_eq!(read(data.path(), "app/note"), "inside\n");
}

#[cfg(unix)]
#[test]
fn save_works_only_when_it_is_typed_and_only_inside_the_folder() {
    let data = with_files(&[("keep.sh", "#!/bin/bash\nsave new\n")]);
    fs::create_dir(data.path().join("elsewhere")).unwrap();
    std::os::unix::fs::symlink("../elsewhere", data.path().join("app/out")).unwrap();
    let mut terminal = sandbox(&data);

    for (line, answer) in [
        ("touch new; ./keep.sh", "only when you type it yourself"),
        ("save /etc/passwd", "is not in your home folder"),
        ("mkdir .git; touch .git/config; save .git/config", ".git/config cannot be saved"),
        ("mkdir out; touch out/x; save out/x", "a link leads out of the folder"),
    ] {
        terminal.types(&format!("clear; {line}\r")).sees(answer);
    }
    assert_eq!(fs::read_dir(data.path().join("app")).unwrap().count(), 2);
    assert_eq!(fs::read_dir(data.path().join("elsewhere")).unwrap().count(), 0);
}

#[test]
fn a_script_has_the_files_as_they_are_but_cannot_save() {
    let data = with_files(&[(".gitignore", "*.key\n"), ("a.key", ""), ("b/c.txt", "one\r\n")]);
    fs::write(data.path().join("script"), "ls -R; od -An -c b/c.txt; echo two > b/c.txt; save b")
        .unwrap();

    let (code, printed) = podlab(data.path(), "sh --in empty-sandbox --files app script");
    assert_eq!(code, 1);
    insta::assert_snapshot!(printed, @r"
    .:
    b

    ./b:
    c.txt
       o   n   e  \r  \n
    podlab: `save` is not available here; it needs `podlab play`
    ");
    assert_eq!(read(data.path(), "app/b/c.txt"), "one\r\n");
}
