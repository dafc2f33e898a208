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

/// A `yaml` block is the file that its first line names. A `console` block is one command with its
/// output, in which `…` stands for lines that the page leaves out.
#[test]
fn the_first_scenario_prints_what_its_page_shows() {
    let folder = tempfile::tempdir().unwrap();
    let page = read_docs("start/first-scenario.md");
    assert!(page.split_whitespace().count() <= 800);
    let mut commands = 0;

    // Every second piece between fences is code.
    for block in page.split("```").skip(1).step_by(2) {
        if let Some(file) = block.strip_prefix("yaml\n# ") {
            let (name, text) = file.split_once('\n').unwrap();
            let path = folder.path().join(name.trim_end_matches(", continued"));
            let is_continued = name.ends_with(", continued");
            let before =
                if is_continued { fs::read_to_string(&path).unwrap() } else { String::new() };
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, before + text).unwrap();
        } else {
            let session = block.strip_prefix("console\n$ podlab ").expect(block);
            let (command, shown) = session.split_once('\n').unwrap();
            let (code, printed) = podlab(folder.path(), command);
            assert!(
                code == i32::from(shown.contains("FAIL"))
                    && shown.split("…\n").all(|part| printed.contains(part)),
                "{printed}"
            );
            commands += 1;
        }
    }
    assert_eq!(commands, 3);
}
