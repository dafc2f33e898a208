//! A lesson in a team's folder, with its manifests, a kustomization, a chart and its story.

use podlab_cli::disk_folder;
use podlab_scenario::format::Solution;

use super::{Folder, assert_has};
use crate::harness::slow;

const LESSON: &str = include_str!("team/checkout.yaml");

/// A copy of the folder, with some changes to its files.
fn team(changes: &[(&str, &str)]) -> Folder {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/authoring/team");
    let original = disk_folder::open(path.as_ref()).unwrap();
    let names = original.files().unwrap();

    let changed = |name: &String| {
        let text = original.text(name).unwrap();
        changes.iter().fold(text, |text, (from, to)| text.replace(from, to))
    };
    let texts: Vec<String> = names.iter().map(changed).collect();
    Folder::with(&names.iter().zip(&texts).map(|(a, b)| (&**a, &**b)).collect::<Vec<_>>())
}

#[test]
fn the_lesson_of_the_page_passes_and_is_the_only_one_in_its_folder() {
    assert!(include_str!("../../../docs/guides/lesson-folders.md").contains(LESSON));

    let folder = team(&[]);
    assert_has(&folder.podlab("test @"), &[", all pass\n[exit 0]"]);
    assert_has(&folder.podlab("lint @"), &["no wrong answer", "1 file, 1 finding\n"]);
}

#[slow]
#[test]
fn a_solution_that_fails_is_told_why() {
    let output = team(&[("generic payments-v2", "generic payments")]).podlab("test @checkout.yaml");
    assert_has(&output, &["1 of 2", "why pod/checkout-", "needs secret/payments-v2", "[exit 1]"]);
}

#[test]
fn what_fails_before_the_arrival_keeps_the_lesson_from_starting() {
    let output = team(&[("delete secret", "delete configmap")]).podlab("run @checkout.yaml");
    assert_has(&output, &["checkout.yaml:20:5: the timeline's `", "(NotFound)", "[exit 2]"]);
}

#[test]
fn lint_finds_what_is_missing_in_the_file_that_asks_for_it() {
    let folder = team(&[
        ("kind: Namespace\nmetadata: {name: shop}", "kind: Namespace\nmetadata: {name: shops}"),
        ("configMapRef: {name: settings}", "secretRef: {name: database}"),
        ("{name: registry.acme.example/checkout, from", "{name: other, from"),
        ("image: redis:8", "image: acme/cache:8"),
    ]);
    insta::assert_snapshot!(folder.podlab("lint @"));
}

#[test]
fn a_recorded_solution_is_added_to_the_authors_own_text() {
    let solution = Solution { name: "again".into(), run: vec!["wait 1s".into()] };
    let added = "  - name: again\n    run:\n    - wait 1s\n  debrief:";
    assert_eq!(solution.added_to(LESSON).unwrap(), LESSON.replace("  debrief:", added));
}
