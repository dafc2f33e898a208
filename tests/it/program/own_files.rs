//! `--files` and `save`: a folder of the learner's computer in the home folder.

use std::fs;
use std::path::Path;

use podlab_engine::SimDuration;
use podlab_scenario::catalog;
use podlab_scenario::own_files::Mirror;
use podlab_session::undo::{Reach, Redos, undo};
use podlab_session::{Input, Session};
use serde_json::json;
use tempfile::TempDir;

use crate::harness::{Terminal, isolated, podlab, program, slow};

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

#[slow]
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

#[slow]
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
#[slow]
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
        ("mkdir out; touch out/x; save out/x", "a symlink points outside the folder"),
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

/// The expected files are those that `git ls-files --others --exclude-standard` lists.
#[test]
fn the_ignore_rules_of_the_whole_repository_and_of_the_user_hold() {
    let mut files = vec![
        (".gitignore", "outside\n"),
        (".gitconfig", "[include]\n\tpath = more\n"),
        ("more", "[core]\n\texcludesFile = \"~/my rules\" # mine\n"),
        ("my rules", "*.pem\n"),
        ("repo/.git/info/exclude", "notes\n!public.pem\n"),
        ("repo/.gitignore", ".env\n/top\n/deploy/k8s/local\n*.log\n"),
        ("repo/deploy/.gitignore", "k8s/*.key\n"),
        ("repo/deploy/k8s/.gitignore", "!keep.log\n"),
    ];
    let names = ".env a.key a.log a.pem keep.log local notes outside public.pem top".split(' ');
    let paths = Vec::from_iter(names.map(|name| format!("repo/deploy/k8s/{name}")));
    files.extend(paths.iter().map(|path| (path.as_str(), "")));
    let data = with_files(&files);
    let home = data.path().join("app");

    let output = isolated(program())
        .args(["sh", "--in", "empty-sandbox", "--files", "k8s", "-c", "echo * .en?"])
        .current_dir(home.join("repo/deploy"))
        .envs(["HOME", "USERPROFILE", "PODLAB_DATA"].map(|name| (name, &home)))
        .env_remove("GIT_CONFIG_GLOBAL")
        .output()
        .unwrap();

    assert_eq!(String::from_utf8_lossy(&output.stdout), "keep.log outside public.pem top .en?\n");
}

/// The input that copies a file of the folder, as an attempt has it.
fn copy_of(name: &str, text: &str) -> serde_json::Value {
    json!(Input::WriteFile { name: format!("~/{name}"), bytes: text.into() })
}

#[slow]
#[test]
fn a_report_has_the_content_of_only_those_own_files_that_were_read() {
    let files = [
        (".env", "PASSWORD=hunter2\n"),
        ("copied", "one\n"),
        ("extended", "two\n"),
        ("map.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}\n"),
    ];
    let data = with_files(&files);
    sandbox(&data)
        .types("ls -la; cp copied c; echo >> extended; cat c extended; kubectl apply -f .\r")
        .sees("configmap/a created")
        .types("quit\r")
        .ends();

    let (_, printed) = podlab(data.path(), "report --keep-values");

    let report = read(data.path(), "podlab-report.jsonl");
    let is_packed =
        |(name, text)| report.contains(copy_of(name, text)["writeFile"]["bytes"].as_str().unwrap());
    assert_eq!(files.map(is_packed), [false, true, true, true]);
    assert_eq!(files.map(|(name, _)| printed.contains(name)), [false, true, true, true]);
    Terminal::start(data.path(), "replay podlab-report.jsonl")
        .sees("This replay")
        .types("k\x1bOS") // A letter leads to the shell, and F4 enlarges it.
        .sees("configmap/a created");
}

/// Stores an attempt with these inputs as podlab 0.4 did, which did not note the folder.
fn store_attempt(data: &TempDir, inputs: &[serde_json::Value], padding: usize) {
    let scenario = podlab_scenario::catalog::find("empty-sandbox").unwrap().unwrap();
    let mut text = podlab_session::attempt::Header::new(&scenario, 1).line();
    for input in inputs {
        text +=
            &format!("{{\"at\":0,\"input\":{input},\"padding\":\"{}\"}}\n", "x".repeat(padding));
    }

    fs::create_dir(data.path().join("attempts")).unwrap();
    fs::write(data.path().join("attempts/empty-sandbox-1.jsonl"), text + "{\"at\":1}\n").unwrap();
}

#[slow]
#[test]
fn an_attempt_of_more_than_64_mebibytes_opens() {
    let data = with_files(&[]);
    store_attempt(&data, &[copy_of("a", "")], 65 << 20);

    let (code, printed) = podlab(data.path(), "report");

    assert!(code == 0 && printed.contains("empty-sandbox, seed 1"), "{printed}");
}

#[slow]
#[test]
fn an_attempt_without_a_noted_folder_is_resumed_only_with_the_files_that_it_has() {
    for (on_disk, expected) in [("mine", "has a made."), ("another project's", "has a.")] {
        let data = with_files(&[("a", on_disk)]);
        let made = json!(Input::WriteFile { name: "made".into(), bytes: Vec::new() });
        store_attempt(&data, &[copy_of("a", "mine"), made], 0);

        let mut terminal = Terminal::start(data.path(), "play empty-sandbox --files app");
        terminal.sees("Cluster").types("echo has $(ls). end$?\r").sees("end0");
        assert!(terminal.screen().contains(expected), "{}", terminal.screen());
    }
}

#[slow]
#[test]
fn each_folder_has_its_own_attempt() {
    let data = with_files(&[("one/a", "a"), ("two/b", "b")]);
    let play = |options: &str, line: &str| {
        let mut terminal = Terminal::start(data.path(), &format!("play empty-sandbox{options}"));
        terminal.sees("Cluster").types(&format!("{line}; quit\r")).ends();
    };

    play(" --files app/one", "echo first > made");
    play("", "echo without >> made");
    play(" --files app/two", "save .");
    play(" --files ./app/one/", "save .");

    assert!(!data.path().join("app/two/made").exists());
    assert_eq!(read(data.path(), "app/one/made"), "first\nwithout\n");
}

#[test]
fn the_warning_that_nothing_is_saved_outlasts_the_notice_about_copied_files() {
    let data = with_files(&[("a", "")]);
    // Unlike a read-only folder, this stops root too.
    fs::write(data.path().join("attempts"), "").unwrap();

    let mut terminal = Terminal::start(data.path(), "play empty-sandbox --files app");
    terminal.sees("Cluster").types("typed").sees("typed");

    assert!(terminal.screen().contains("cannot be saved"), "{}", terminal.screen());
}

#[slow]
#[test]
fn undo_passes_over_a_file_that_was_deleted_on_the_disk() {
    let data = with_files(&[("gone", ""), ("kept", "")]);
    let mut terminal = sandbox(&data);
    terminal.types("kubectl create cm first\r").sees("first created");

    terminal.types("kubectl create cm slip").sees("cm slip");
    fs::remove_file(data.path().join("app/gone")).unwrap();
    terminal.types("\r").sees("slip created");

    terminal.types("undo\r").sees("You are back before: kubectl create cm slip");
    terminal.types("undo\r").sees("You are back before: kubectl create cm first");
}

#[test]
fn undoing_what_was_not_typed_brings_no_line_back_to_the_prompt() {
    let mut session = Session::open(catalog::find("empty-sandbox").unwrap().unwrap(), 1).unwrap();
    session.resize_terminal(0, 80, 24);
    session.type_keys(0, b"echo half".to_vec());
    session.run_for(SimDuration::from_secs(1));
    session.kubectl("create configmap slip");
    session.run_for(SimDuration::from_secs(1));

    undo(&mut session, Reach::LastChange, &mut Redos::default()).unwrap();

    assert!(session.cluster().workstation().terminal(0).unwrap().screen().is_free());
}

#[slow]
#[test]
fn a_saved_file_follows_the_disk_after_a_resume() {
    let data = with_files(&[("a", "first\n")]);
    sandbox(&data).types("echo second | tee a > b; save a b; quit\r").ends();
    for name in ["app/a", "app/b"] {
        fs::write(data.path().join(name), "third\n").unwrap();
    }

    let mut terminal = Terminal::start(data.path(), "play empty-sandbox --files app");
    terminal.sees("Cluster").types("echo $(cat a b) end$?\r").sees("end0");

    assert!(terminal.screen().contains("third third"), "{}", terminal.screen());
}

#[slow]
#[test]
fn saving_leaves_the_files_of_the_workstation_as_they_are_even_if_git_ignores_them() {
    let data = with_files(&[(".gitignore", "*.key\n")]);
    let mut terminal = sandbox(&data);

    terminal.types("echo x | tee a > b.key; chmod 600 *; save .\r").sees("Saved a, b.key");
    terminal.types("sleep 1; echo $(stat -c %a *) end$?\r").sees("end0");

    assert!(terminal.screen().contains("600 600"), "{}", terminal.screen());
}

#[test]
fn a_large_file_is_followed_only_while_the_attempt_has_room_for_its_versions() {
    let scenario = podlab_scenario::catalog::find("empty-sandbox").unwrap().unwrap();
    let cluster = crate::workstation::empty_sandbox();
    let version = Input::WriteFile { name: "~/large".into(), bytes: vec![0; 5 << 20] };
    let files = [("large", 5 << 20), ("small", 100)];
    let files = files.map(|(name, length)| (name.to_owned(), vec![1; length].into())).into();
    let update_after = |count| {
        Mirror::after(std::iter::repeat_n(&version, count), &cluster)
            .update(&files, &scenario, &cluster)
    };

    assert_eq!(update_after(24).written, ["large", "small"]);
    assert_eq!(update_after(25).written, ["small"]);
    assert_eq!(update_after(25).too_large, ["large"]);
}

#[test]
fn unusual_patterns_and_a_comment_in_latin_1_are_read_as_git_reads_them() {
    let rules = (".gitignore", &b"# caf\xe9\nspace\\  \n***/stars\na\\/b\n"[..]);
    let files = ["space ", "space", "stars", "a/b"].map(|name| (name, &b""[..]));
    let folder = podlab_scenario::Folder::in_memory("app", files.into_iter().chain([rules]));

    let own = podlab_scenario::own_files::read(&folder).unwrap();

    assert_eq!(Vec::from_iter(own.files.into_keys()), [".gitignore", "a/", "space"]);
}

#[slow]
#[test]
fn the_attempt_of_a_renamed_folder_is_named_and_can_be_resumed() {
    let data = with_files(&[("a", "")]);
    sandbox(&data).types("echo work > made; quit\r").ends();
    fs::rename(data.path().join("app"), data.path().join("shop")).unwrap();
    let file = fs::read_dir(data.path().join("attempts")).unwrap().next().unwrap().unwrap();
    let name = file.file_name().into_string().unwrap();

    let play = "play empty-sandbox --files shop";
    Terminal::start(data.path(), play).sees(&name).types("quit\r").ends();
    let resume = format!("{play} --resume {name}");
    Terminal::start(data.path(), &resume).sees("Cluster").types("echo more >> made; quit\r").ends();

    Terminal::start(data.path(), play)
        .sees("Cluster")
        .types("echo $(cat made)\r")
        .sees("work more");
    assert!(file.path().exists());
}

#[slow]
#[test]
fn a_file_that_is_too_large_is_named_and_skipped_while_other_edits_arrive() {
    let data = with_files(&[("small", "one"), ("grows", "old")]);
    let mut terminal = sandbox(&data);

    let large = fs::File::options().write(true).open(data.path().join("app/grows")).unwrap();
    large.set_len(17 << 20).unwrap();
    terminal.sees("Skipped grows");
    fs::write(data.path().join("app/small"), "second").unwrap();

    terminal.sees("Updated small from app. Skipped grows");
    terminal.types("echo $(cat small grows)\r").sees("secondold");
}

#[test]
fn a_folder_in_which_git_ignores_everything_is_named() {
    let data = with_files(&[(".git/HEAD", ""), (".gitignore", "out/*\n"), ("out/a.yaml", "")]);

    Terminal::start(data.path(), "play empty-sandbox --files app/out")
        .sees("Cluster")
        .sees("Git ignores every file in app/out");
}

/// Two courses of the same title, each with a lesson `intro`.
fn two_courses(titles: [&str; 2]) -> TempDir {
    let course = "apiVersion: podlab.dev/v1\nkind: Course\ntitle: Mine\n\
        chapters: [{title: One, lessons: [intro]}]\n";
    let lesson = |title, drink| {
        format!(
            "apiVersion: podlab.dev/v1\nkind: Scenario\nmetadata: {{name: intro}}\nspec:\n  \
             title: {title}\n  steps: [{{say: Brew {drink}., goal: {{title: Done, expr: 'false'}}}}]\n"
        )
    };
    with_files(&[
        ("tea/course.yaml", course),
        ("tea/intro.yaml", &lesson(titles[0], "tea")),
        ("coffee/course.yaml", course),
        ("coffee/intro.yaml", &lesson(titles[1], "coffee")),
    ])
}

#[slow]
#[test]
fn attempts_belong_to_their_course() {
    let data = two_courses(["Intro"; 2]);
    let play = |course| Terminal::start(data.path(), &format!("play app/{course}/intro.yaml"));

    play("tea").sees("~ $").types("echo leaves > pot; quit\r").ends();
    play("coffee").sees("Brew coffee").sees("--resume").types("quit\r").ends();
    fs::rename(data.path().join("app/tea"), data.path().join("app/moved")).unwrap();
    play("moved").sees("You are back").types("echo has $(cat pot)\r").sees("has leaves");

    assert_eq!(podlab(data.path(), "report intro").0, 0);
}

#[slow]
#[test]
fn an_attempt_without_a_noted_course_opens_in_the_course_that_has_its_title() {
    let data = two_courses(["Tea", "Coffee"]);
    let play = |file| Terminal::start(data.path(), &format!("play {file}"));
    let earlier = read(data.path(), "app/tea/intro.yaml").replace("Brew", "Make");
    fs::write(data.path().join("earlier.yaml"), earlier).unwrap();
    play("earlier.yaml").sees("~ $").types("echo leaves > pot; quit\r").ends();

    play("app/coffee/intro.yaml").sees("intro-1.jsonl").sees("Brew coffee");
    play("app/tea/intro.yaml").sees("You are back").sees("Make tea");
}
