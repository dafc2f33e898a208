//! The tutorials: their pictures are current, and their commands print what the page shows.

use std::fs;
use std::path::Path;

use crate::harness::{isolated, podlab, program, slow, sweep};

fn read_docs(name: &str) -> String {
    fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("docs").join(name)).unwrap()
}

#[slow]
#[test]
fn the_pictures_are_current() {
    let folder = tempfile::tempdir().unwrap();
    let list = read_docs("pictures/pictures.txt");
    let commands: Vec<&str> =
        list.lines().filter_map(|line| line.strip_prefix("podlab ")).collect();
    assert!(!commands.is_empty());

    // The later ones open large clusters, such as the hall.
    for command in commands.into_iter().take(sweep(7, usize::MAX)) {
        let (options, keys) = command.split_once(" --keys ").unwrap_or((command, ""));
        let name = options.split(' ').skip_while(|word| *word != "-o").nth(1).unwrap();

        // The program, since the colours depend on the environment.
        let mut shot = isolated(program());
        let root = concat!(env!("CARGO_MANIFEST_DIR"), "/");
        shot.args(options.split(' ').map(|word| word.replace("../../", root)));
        shot.arg("--keys").arg(keys.trim_matches('"'));
        let output = shot.current_dir(folder.path()).env_remove("NO_COLOR").output().unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));

        let made = fs::read_to_string(folder.path().join(name)).unwrap();
        let is_current = made.lines().eq(read_docs(&format!("pictures/{name}")).lines());
        assert!(is_current, "make {name} again, as docs/pictures/pictures.txt says");
    }
}

/// Applies a `diff` block of a page to a file.
fn edit(file: &Path, diff: &str) {
    let side = |omitted: char| -> String {
        let lines = diff.split_inclusive('\n').filter(|line| !line.starts_with(omitted));
        lines.map(|line| line.split_at(1).1).collect()
    };
    let before = side('+');
    let after = side('-');

    let text = fs::read_to_string(file).unwrap();
    assert_eq!(text.matches(before.as_str()).count(), 1, "{diff}");
    fs::write(file, text.replace(before.as_str(), &after)).unwrap();
}

/// Each `console` block is one command with its output. Other commands need a terminal.
#[test]
fn the_first_lesson_prints_what_its_page_shows() {
    let folder = tempfile::tempdir().unwrap();
    let page = read_docs("start/first-lesson.md");
    let mut last_code = None;

    // Every second piece between fences is code.
    for block in page.split("```").skip(1).step_by(2) {
        if let Some(diff) = block.strip_prefix("diff\n") {
            edit(&folder.path().join("shop-down.yaml"), diff);
        } else if let Some(session) = block.strip_prefix("console\n") {
            let (command, shown) = session.split_once('\n').unwrap();
            let (code, printed) = podlab(folder.path(), command.strip_prefix("$ podlab ").unwrap());
            assert_eq!(printed, shown, "{command}");
            last_code = Some(code);
        }
    }
    assert_eq!(last_code, Some(0), "the tutorial ends with a passing test");
}
