//! `podlab lint` reports all mistakes of a file in one run, and nothing that only follows from them.

use podlab_scenario::lint_text;

use super::{Folder, assert_has, lesson_with};

/// Without the remark that the small lesson has no wrong answer.
fn findings(changes: &[(&str, &str)]) -> Vec<String> {
    let all = lint_text("a.yaml", &lesson_with(changes)).into_iter();
    all.filter(|it| it.path != "spec.wrong").map(|finding| finding.to_string()).collect()
}

/// Mistakes of different kinds, each in a line of its own, in the order of the file.
const MISTAKES: [(&str, &str); 9] = [
    ("title: Small", "titel: Small"),
    ("minutes: 0", "minutes: five"),
    ("settle: 1s", "author: me"),
    ("count: 1", "count: \"1\""),
    ("mode: slow", "mode: off"),
    ("Make it fast.", "Your task: make it fast."),
    ("== 'fast'", "= 'fast'"),
    ("[a, b, c]", "[a, b, Yes]"),
    ("kubectl patch", "kubectl pacth"),
];

#[test]
fn mistakes_together_are_told_as_each_is_alone() {
    let alone: Vec<String> = MISTAKES.iter().flat_map(|mistake| findings(&[*mistake])).collect();

    assert_eq!(alone.len(), MISTAKES.len(), "{alone:#?}");
    assert_eq!(findings(&MISTAKES), alone);
}

#[test]
fn nothing_is_reported_that_only_follows_from_a_mistake() {
    for mistake in [
        ("steps:", "stpes:"),
        ("- say:", "- story:"),
        ("hints:", "advice:"),
        ("    hints:", "      hints:"),
        ("[a, b, c]", "Try it."),
        ("solutions:", "answers:"),
        ("- name: patch\n   ", "-"),
        ("      title: Fast\n", ""),
        ("debrief: Done.", "debrief: [Done.]"),
        ("manifests:", "manifests:\n  - gone.yaml"),
        (
            "[{name: node, count: 1}]}",
            "three}\n  timeline: [{at: 1s, fault: {kind: NodeDown, node: node-3}}]",
        ),
        ("settle: 1s", "load: [customers]"),
        ("podlab.dev/v1", "apps/v1"),
    ] {
        let found = findings(&[mistake]);
        assert_eq!(found.len(), 1, "{mistake:?}: {found:#?}");
    }
}

#[test]
fn mistakes_below_and_behind_a_misspelt_field_have_their_own_place() {
    let found = findings(&[(
        "cluster: {nodes: [{name: node, count",
        "clustr: {nodes: [{name: node, cuont",
    )]);

    let expected =
        ["a.yaml:8:3: error: unknown field `clustr`", "a.yaml:8:33: error: unknown field `cuont`"];
    assert_has(&found.join("\n"), &expected);
}

#[test]
fn each_word_that_yaml_takes_for_a_boolean_is_explained() {
    let question =
        "predict: {ask: Is it?, options: [Yes, {en: No}], answer: No, because: So.}\n    goal:";
    let found = findings(&[
        ("goal:", question),
        ("mode: slow", "mode: on, cache: OFF"),
        (
            "settle: 1s",
            "files: {a.txt: y}\n  timeline: [{at: 1s, fault: {kind: DeletePod, pod: n}}]",
        ),
        ("- kubectl patch", "- answer No\n    - kubectl patch"),
    ]);

    let words = found.iter().map(|finding| {
        let (_, rest) = finding.split_once("YAML reads an unquoted ").expect(finding);
        rest.split_once(" as the boolean ").unwrap().0
    });
    assert_eq!(Vec::from_iter(words), ["y", "n", "on", "OFF", "Yes", "No", "No"]);
}

#[test]
fn a_picture_that_cannot_be_shown_is_found_where_it_is_named() {
    let lesson = lesson_with(&[
        ("Make it fast.", "text/one.md"),
        ("[a, b, c]", "['![](map.svg)', '`![](code.png)`', '![](mpa.svg)']"),
        ("Done.", "Done. ![](https://example.org/end.png)"),
    ]);
    let story = "Make it fast.\n\n![The map](map.svg)\n";
    let folder =
        Folder::with(&[("a.yaml", &lesson), ("text/one.md", story), ("map.svg", "<svg/>")]);

    assert_has(
        &folder.podlab("lint @a.yaml"),
        &[
            "a.yaml:16:53: warning: the picture mpa.svg does not exist\n  did you mean map.svg?",
            "a.yaml:23:22: warning: the picture https://example.org/end.png is not downloaded",
            "text/one.md:3:12: warning: the picture map.svg does not exist",
            "1 file, 4 findings\n[exit 0]",
        ],
    );
}

#[test]
fn a_missing_picture_is_found_in_a_text_that_lacks_its_quotes() {
    let lesson = lesson_with(&[("Make it fast.", "Task: be fast. ![](plan.png)")]);

    assert_has(
        &Folder::with(&[("a.yaml", &lesson)]).podlab("lint @a.yaml"),
        &["a.yaml:12:14: error: invalid YAML", "a.yaml:12:29: warning: the picture plan.png"],
    );
}
