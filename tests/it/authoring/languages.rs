//! Lessons in languages that podlab itself does not speak.

use std::process::Stdio;

use podlab_scenario::lint_text;

use super::{Folder, assert_has, lesson_with};
use crate::harness::{isolated, program, slow};

const BILINGUAL: [(&str, &str); 2] = [
    ("title: Small", "title: {de: Klein, en: Small}"),
    ("Make it fast.", "{de: Mach es schnell., en: Make it fast.}"),
];

fn findings(changes: &[(&str, &str)]) -> String {
    let found = lint_text("a.yaml", &lesson_with(changes)).into_iter();
    found.filter(|it| it.path != "spec.wrong").map(|it| format!("{it}\n")).collect()
}

/// What the plain mode prints at the start of `a.yaml`.
fn played(folder: &Folder, locale: &str, options: &[&str]) -> String {
    let output = isolated(program())
        .args(["play", "--plain", "a.yaml"])
        .args(options)
        .current_dir(folder.0.path())
        .env("PODLAB_DATA", folder.0.path())
        .env("LC_ALL", locale)
        .stdin(Stdio::null())
        .output()
        .unwrap();
    String::from_utf8([output.stdout, output.stderr].concat()).unwrap()
}

#[slow]
#[test]
fn a_lesson_in_german_alone_lints_and_is_shown_to_everybody() {
    let changes = [("title: Small", "title: {de: Klein}"), ("Make it fast.", "{de: story.md}")];
    let lesson = lesson_with(&changes);
    let folder = Folder::with(&[("a.yaml", &lesson), ("story.md", "Mach es schnell.\n")]);

    let linted = folder.podlab("lint @a.yaml");
    assert!(linted.ends_with("[exit 0]") && !linted.contains("translations"), "{linted}");
    for locale in ["C", "de_DE.UTF-8", "zh_TW.UTF-8"] {
        assert_has(&played(&folder, locale, &[]), &["Klein", "Mach es schnell."]);
    }
}

#[slow]
#[test]
fn the_option_or_else_the_locale_chooses_among_the_languages_of_a_lesson() {
    let folder = Folder::with(&[("a.yaml", &lesson_with(&BILINGUAL))]);

    assert_has(&played(&folder, "de_CH.UTF-8", &[]), &["Mach es schnell.", "Step 1"]);
    assert_has(&played(&folder, "C", &["--lang", "de"]), &["Mach es schnell."]);
    assert_has(&played(&folder, "de_CH.UTF-8", &["--lang", "en"]), &["Make it fast."]);
    assert_has(&played(&folder, "fr_FR.UTF-8", &[]), &["Make it fast."]);

    folder.podlab("shot @a.yaml --lang de -o @a.txt");
    let screen = std::fs::read_to_string(folder.0.path().join("a.txt")).unwrap();
    assert_has(&screen, &["Klein", "Mach es schnell."]);
    assert_has(&folder.podlab("list --lang deu"), &["did you mean de?", "[exit 2]"]);
}

#[test]
fn a_misspelt_language_gets_a_suggestion() {
    for (typo, hint) in [
        ("zh-hant", "did you mean zh-Hant?"),
        ("zh-Hnat", "did you mean zh-Hant?"),
        ("zh-TW", "did you mean zh-Hant?"),
        ("eng", "did you mean en?"),
        ("German", "did you mean de?"),
        ("pt_br", "did you mean pt-BR?"),
        ("jp", "did you mean ja?"),
        ("no", "write \"no\" in quotes"),
        ("xx", "write a tag such as"),
    ] {
        let found = findings(&[("title: Small", &format!("title: {{en: Small, {typo}: x}}"))]);
        assert_has(&found, &["is not a language tag", hint]);
    }
}

#[test]
fn lint_names_the_texts_that_lack_a_language_of_the_title() {
    assert_has(&findings(&BILINGUAL), &["warning: missing translations: de (lines 14, 16, 23)"]);

    let only_french = [("title: Small", "title: {de: Klein}"), ("Make it fast.", "{fr: Vite.}")];
    assert_has(&findings(&only_french), &["a.yaml:12:10: error: the text is missing de"]);
}
