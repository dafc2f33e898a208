//! Keeps `assets/released-lessons.txt`, by which `podlab grade` recognises the lessons of earlier
//! releases. After `release COMMIT` come the lines that no earlier release has:
//!
//! | Line | Hashes of |
//! |---|---|
//! | `lesson NAME HASH` | what is played in one size of a lesson |
//! | `base HASH…` | the settings that exams have without any task |
//! | `task HASH…` | the goal or question of one variant of a pool's task, and then what it sets up |

use std::fs;
use std::process::Command;
use std::sync::Arc;

use serde_json::{Value, json};

use podlab_cli::played::{Played, hashes_of_pool_entry};
use podlab_cli::provenance::Provenance;
use podlab_model::yaml;
use podlab_scenario::{Size, catalog, draw, load_stored};

use super::RELEASES;
use crate::harness::slow;

const ROOT: &str = env!("CARGO_MANIFEST_DIR");

fn list_path() -> String {
    format!("{ROOT}/assets/released-lessons.txt")
}

/// The files of a release.
struct Tree<'c>(&'c str);

impl Tree<'_> {
    fn git(arguments: &[&str]) -> String {
        let output = Command::new("git").args(arguments).current_dir(ROOT).output().unwrap();
        assert!(output.status.success(), "{output:?}");
        String::from_utf8(output.stdout).unwrap()
    }

    /// The texts of the YAML files that `path` names: a file, or the files directly in `FOLDER/`.
    fn texts(&self, path: &str) -> Vec<String> {
        let paths = Self::git(&["ls-tree", "--name-only", self.0, path]);
        let paths = paths.lines().filter(|path| path.ends_with(".yaml"));
        paths.map(|path| Self::git(&["show", &format!("{}:{path}", self.0)])).collect()
    }

    fn documents(&self, path: &str) -> Vec<Value> {
        self.texts(path).iter().map(|text| document(text)).collect()
    }

    fn lesson_lines(&self) -> Vec<String> {
        let mut texts = self.texts("scenarios/");
        for harden in self.texts("assets/harden.yaml") {
            texts.push(catalog::harden_text(&harden, &self.texts("assets/lab.yaml")[0]));
        }

        let mut lines = Vec::new();
        for text in texts {
            let full = document(&text);
            let name = full["metadata"]["name"].as_str().unwrap().to_owned();
            let small = full["spec"].get("small").map(|_| {
                let lesson = Arc::new(load_stored(&name, &text).unwrap());
                Played::of(&lesson.in_size(Size::Small).unwrap())
            });

            let sizes = [Played::of_document(full)].into_iter().chain(small);
            lines.extend(sizes.map(|size| format!("lesson {name} {}", size.fingerprint())));
        }
        lines
    }

    fn exam_lines(&self) -> Vec<String> {
        let Some(mut exam) = self.documents("assets/pools/exam.yaml").pop() else {
            return Vec::new();
        };
        let mut pools = self.documents("assets/pools/exam/");
        pools.extend(self.documents("assets/pools/questions/"));
        // 0.2 had its tasks in the same file.
        if exam.get("base").is_some() {
            pools.push(exam["tasks"].take());
            exam = exam["base"].take();
        }

        let forms = self.documents("assets/pools/forms.yaml");
        let forms = forms.iter().flat_map(|forms| forms.as_object().unwrap().values());
        let bases = [&exam].into_iter().chain(forms).filter(|it| it.get("assessment").is_some());
        let bases = bases.map(|spec| {
            let pieces = Played::of_document(json!({"spec": spec})).pieces();
            format!("base {}", Vec::from_iter(pieces).join(" "))
        });

        let entries = pools.iter().flat_map(|pool| pool.as_array().unwrap());
        let tasks = entries.flat_map(draw::variants_of).map(|it| hashes_of_pool_entry(&it));
        bases.chain(tasks.map(|hashes| format!("task {}", hashes.join(" ")))).collect()
    }
}

fn document(text: &str) -> Value {
    let mut documents = yaml::read("released", text).unwrap();
    assert_eq!(documents.len(), 1);
    documents.remove(0).value
}

fn is_listed(list: &str, commit: &str) -> bool {
    list.lines().any(|line| line.strip_prefix("release ") == Some(commit))
}

/// 0.1 has no samples, but its lesson files can still be played.
fn commits() -> impl Iterator<Item = &'static str> {
    ["4d062ad"].into_iter().chain(RELEASES.map(|release| release.commit))
}

#[test]
#[ignore = "it writes to the source tree, and requires the git history"]
fn add_missing_releases() {
    let mut list = fs::read_to_string(list_path()).unwrap();
    for commit in commits() {
        if is_listed(&list, commit) {
            continue;
        }

        list += &format!("release {commit}\n");
        for line in [Tree(commit).lesson_lines(), Tree(commit).exam_lines()].concat() {
            if !list.lines().any(|earlier| earlier == line) {
                list += &format!("{line}\n");
            }
        }
    }
    fs::write(list_path(), list).unwrap();
}

#[test]
fn every_release_is_listed() {
    let list = fs::read_to_string(list_path()).unwrap();
    for commit in commits() {
        assert!(is_listed(&list, commit), "run: cargo test --test it -- --ignored add_missing_rel");
    }
}

#[slow]
#[test]
fn what_a_class_of_any_release_has_handed_out_is_recognised() {
    let mut built_in = 0;
    for release in RELEASES {
        let seat: Value = serde_json::from_str(&release.read("seat.json")).unwrap();
        let handout = load_stored("seat", seat["attempt"]["scenario"].as_str().unwrap()).unwrap();

        let provenance = Provenance::of(&handout, env!("CARGO_PKG_VERSION"));
        assert_ne!(provenance, Provenance::Altered, "{}", release.commit);
        built_in += usize::from(provenance == Provenance::Released);
    }
    assert!(built_in >= 3, "{built_in}");
}
