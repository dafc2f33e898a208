//! How commands find files in a folder that contains links and files that cannot be read.

use std::fs::{self, File};
use std::os::unix::fs::symlink;
use std::path::Path;
use std::process::Command;

use crate::harness::{podlab, slow};

const MANIFEST: &str = "\
apiVersion: v1
kind: Pod
metadata: {name: web}
spec: {containers: [{name: web, image: 'nginx:1.27'}]}
";

const LESSON: &str = include_str!("released/b96d27fea/flag.yaml");

fn write(folder: &Path, name: &str, text: &str) {
    let path = folder.join(name);
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, text).unwrap();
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
    for (packages, links) in [(&many[..], "node_modules"), (&many[..3], "deps")] {
        let folder = workspace(packages, links);
        write(folder.path(), "k8s/kustomization.yaml", "resources: [web.yaml]\n");
        for command in ["run .", "check .", "new lesson --from ."] {
            let (code, printed) = podlab(folder.path(), command);
            assert_eq!(code, 0, "{links}, {command}: {printed}");
        }

        let folder = workspace(packages, links);
        write(folder.path(), "flag.yaml", LESSON);
        let attempt = include_str!("released/b96d27fea/attempts/flag-1.jsonl");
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
fn a_file_that_cannot_be_read_is_named_with_the_reason() {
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
            let (code, printed) = podlab(folder.path(), command);
            let words = Vec::from_iter(printed.split_whitespace()).join(" ");
            assert!(words.contains("bad.yaml") && words.contains(reason), "{command}: {printed}");
            code
        };
        assert_eq!(reported_code("run ."), 2);

        write(folder.path(), "web.yaml", MANIFEST);
        assert_eq!(reported_code("check ."), 2);
        for command in ["run .", "break sigterm --from .", "new lesson --from ."] {
            assert_eq!(reported_code(command), 0, "{command}: {reason}");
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
