//! How commands find files in a folder that contains links and files that cannot be read.

use std::fs::{self, File};
use std::os::unix::fs::symlink;
use std::path::Path;
use std::process::Command;

use crate::harness::{isolated, podlab, program, slow};

const MANIFEST: &str = "\
apiVersion: v1
kind: Pod
metadata: {name: web}
spec: {containers: [{name: web, image: 'nginx:1.27'}]}
";

const LESSON: &str = include_str!("../released/b96d27fea/flag.yaml");

fn write(folder: &Path, name: &str, text: &str) {
    let path = folder.join(name);
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, text).unwrap();
}

/// The exit code and standard error.
fn with_stderr(folder: &Path, line: &str) -> (i32, String) {
    let mut command = isolated(program());
    command.args(line.split(' ')).current_dir(folder).env("PODLAB_DATA", folder);
    let output = command.output().unwrap();
    (output.status.code().unwrap(), String::from_utf8(output.stderr).unwrap())
}

/// Each package links to all others from its subfolder `links`.
fn workspace(packages: &[&str], links: &str) -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    for package in packages {
        let links = folder.path().join("packages").join(package).join(links);
        fs::create_dir_all(&links).unwrap();
        for other in packages.iter().filter(|other| *other != package) {
            symlink(format!("../../{other}"), links.join(other)).unwrap();
        }
    }
    write(folder.path(), "k8s/web.yaml", MANIFEST);
    folder
}

#[slow]
#[test]
fn packages_that_link_to_each_other_do_not_stop_a_search() {
    let many = ["a", "b", "c", "d", "e", "f", "g", "h", "i"];
    for (packages, links) in [(&many[..], "node_modules"), (&many[..], "deps")] {
        let folder = workspace(packages, links);
        write(folder.path(), "k8s/kustomization.yaml", "resources: [web.yaml]\n");
        for command in ["run .", "check .", "new lesson --from ."] {
            let (code, printed) = podlab(folder.path(), command);
            assert_eq!(code, 0, "{links}, {command}: {printed}");
        }
        if links == "deps" {
            assert_eq!(with_stderr(folder.path(), "play --from . --plain"), (0, String::new()));
        }

        let folder = workspace(packages, links);
        write(folder.path(), "flag.yaml", LESSON);
        let attempt = include_str!("../released/b96d27fea/attempts/flag-1.jsonl");
        write(folder.path(), "ada.jsonl", attempt);
        for command in ["lint .", "test .", "grade ."] {
            let (code, printed) = podlab(folder.path(), command);
            assert_eq!(code, 0, "{links}, {command}: {printed}");
        }
    }
}

#[test]
fn a_scenario_of_an_installed_package_is_not_the_users() {
    let folder = workspace(&[], "");
    write(folder.path(), "node_modules/course/flag.yaml", LESSON);

    let (code, printed) = podlab(folder.path(), "run .");
    assert_eq!(code, 0, "{printed}");
}

#[slow]
#[test]
fn a_file_that_cannot_be_read_is_an_error_that_names_the_reason() {
    type Create = fn(&Path);
    let cases: [(Create, &str); 4] = [
        (|path| symlink("gone.yaml", path).unwrap(), "gone.yaml"),
        (|path| symlink("bad.yaml", path).unwrap(), "symbolic links"),
        (|path| File::create(path).unwrap().set_len(200 << 20).unwrap(), "too large"),
        (|path| assert!(Command::new("mkfifo").arg(path).status().unwrap().success()), "regular"),
    ];

    for (create, reason) in cases {
        let folder = tempfile::tempdir().unwrap();
        create(&folder.path().join("bad.yaml"));
        let reported_code = |command: &str| {
            let (code, printed) = with_stderr(folder.path(), command);
            let words = Vec::from_iter(printed.split_whitespace()).join(" ");
            assert!(words.contains("bad.yaml") && words.contains(reason), "{command}: {printed}");
            code
        };
        assert_eq!(reported_code("run ."), 2);

        write(folder.path(), "web.yaml", MANIFEST);
        let (code, printed) = podlab(folder.path(), "check .");
        assert!(code == 2 && printed.contains("bad.yaml"), "{printed}");
        for command in
            ["run .", "break sigterm --from .", "play --from . --plain", "new lesson --from ."]
        {
            assert_eq!(reported_code(command), 2, "{command}: {reason}");
        }
    }
}

#[test]
fn lessons_behind_a_link_to_another_folder_are_found() {
    let folder = tempfile::tempdir().unwrap();
    write(folder.path(), "elsewhere/flag.yaml", &LESSON.replace("steps:", "stpes:"));
    fs::create_dir(folder.path().join("lessons")).unwrap();
    symlink("../elsewhere", folder.path().join("lessons/shared")).unwrap();

    let (code, printed) = podlab(folder.path(), "lint lessons");
    assert!(code != 0 && printed.contains("lessons/shared/flag.yaml"), "{printed}");
}

#[test]
fn a_broken_link_is_an_error_even_with_the_name_of_a_chart() {
    let folder = workspace(&[], "");
    symlink("gone", folder.path().join("k8s/Chart.yaml")).unwrap();

    let (code, printed) = podlab(folder.path(), "check .");
    assert_eq!((code, printed.matches("k8s/Chart.yaml").count()), (2, 1), "{printed}");
}

#[slow]
#[test]
fn the_lock_of_an_editor_is_ignored() {
    let folder = workspace(&[], "");
    write(folder.path(), "lessons/flag.yaml", LESSON);
    for lock in ["k8s/.#web.yaml", "lessons/.#flag.yaml"] {
        symlink("ada@laptop.1234", folder.path().join(lock)).unwrap();
    }

    for command in ["check k8s", "run k8s", "new x --from k8s", "lint lessons", "test lessons"] {
        let (code, printed) = podlab(folder.path(), command);
        assert!(code == 0 && !printed.contains(".#"), "{command}: {printed}");
    }
}

#[test]
fn a_folder_is_searched_once_and_by_its_real_path() {
    let folder = tempfile::tempdir().unwrap();
    write(folder.path(), "real/flag.yaml", &LESSON.replace("steps:", "stpes:"));
    write(folder.path(), "real/web.yaml", MANIFEST);
    write(folder.path(), "course/real/index.json", "");
    for link in ["alias", "synonym", "course/alias", "course/synonym"] {
        symlink("real", folder.path().join(link)).unwrap();
    }

    for command in ["lint course", "check .", "lint ."] {
        let (_, printed) = podlab(folder.path(), command);
        let has_link = printed.contains("alias") || printed.contains("synonym");
        assert!(printed.contains("real") && !has_link, "{command}: {printed}");
    }
}

#[test]
fn manifests_behind_a_link_to_a_hidden_folder_are_imported() {
    let folder = tempfile::tempdir().unwrap();
    write(folder.path(), ".store/web.yaml", MANIFEST);
    symlink(".store", folder.path().join("k8s")).unwrap();

    let (code, printed) = podlab(folder.path(), "new lesson --from .");
    assert_eq!(code, 0, "{printed}");
}

#[slow]
#[test]
fn a_folder_below_node_modules_is_searched_if_it_is_named() {
    let folder = tempfile::tempdir().unwrap();
    let attempt = include_str!("../released/b96d27fea/attempts/flag-1.jsonl");
    write(folder.path(), "node_modules/course/one/flag.yaml", LESSON);
    write(folder.path(), "node_modules/course/one/ada.jsonl", attempt);
    write(folder.path(), "node_modules/app/k8s/web.yaml", MANIFEST);

    for command in [
        "lint node_modules",
        "test node_modules/course",
        "grade node_modules/course",
        "check node_modules/app",
        "run node_modules/app",
    ] {
        let (code, printed) = podlab(folder.path(), command);
        assert_eq!(code, 0, "{command}: {printed}");
    }
}

#[test]
fn a_course_opens_with_a_warning_about_a_broken_link() {
    let folder = tempfile::tempdir().unwrap();
    let course = "\
apiVersion: podlab.dev/v1
kind: Course
title: Flags
chapters: [{title: First, lessons: [flag]}]
";
    write(folder.path(), "course/course.yaml", course);
    write(folder.path(), "course/flag.yaml", LESSON);
    symlink("gone", folder.path().join("course/bad.yaml")).unwrap();

    let (code, stderr) = with_stderr(folder.path(), "play course --plain");
    assert_eq!((code, stderr.matches("bad.yaml").count()), (0, 1), "{stderr}");
}
