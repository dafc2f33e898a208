//! The loader, the schema and the lint all know the same fields.

use super::*;
use crate::{Language, catalog, decode, lint_text, load};

fn lesson(spec: &str) -> String {
    format!(
        "apiVersion: podlab.dev/v1\nkind: Scenario\nmetadata: {{name: a}}\nspec:\n  title: A\n  {spec}\n"
    )
}

#[test]
fn the_types_alone_decode_every_lesson() {
    for scenario in catalog::all().unwrap() {
        let documents = podlab_model::yaml::read("lesson", &scenario.text).unwrap();
        let file: ScenarioFile = decode("lesson", &documents[0]).unwrap();
        assert_eq!(file.spec.steps.len(), scenario.spec().steps.len());
    }
}

#[test]
fn the_lint_lists_the_fields_that_the_schema_has() {
    let schema = schemars::schema_for!(ScenarioFile).to_value();

    for (name, spec) in [("ScenarioSpec", "xyzzy: 1"), ("Step", "steps: [{say: A, xyzzy: 1}]")] {
        let mut hints = lint_text("a.yaml", &lesson(spec)).into_iter().filter_map(|it| it.hint);
        let hint = hints.find(|hint| hint.starts_with("valid here: ")).unwrap();
        let listed: Vec<&str> = hint["valid here: ".len()..].split(", ").collect();

        let fields = schema["$defs"][name]["properties"].as_object().unwrap();
        assert!(fields.keys().all(|field| listed.contains(&field.as_str())), "{hint}");
        assert!(listed.len() == fields.len() && listed.contains(&"picture"), "{hint}");
    }
}

#[test]
fn a_misspelt_field_is_recognised_in_its_line() {
    for (spec, meant) in [
        ("steps: []\n  teachs: [pod]", "teaches"),
        ("steps:\n  - {say: A, unaded: true}", "unaided"),
        ("images: [{from: nginx,\n    nme: shop}]", "name"),
    ] {
        let error = load("a.yaml", &lesson(spec)).unwrap_err();
        assert_eq!((error.line, error.hint), (7, Some(format!("did you mean `{meant}`?"))));
    }
}

#[test]
fn an_option_is_read_in_each_of_its_forms() {
    let options = "[a, {en: b}, {say: c}, {say: d, reply: D}, {en: e, reply: E}]";
    let spec = format!("steps: [{{say: A, predict: {{ask: Q, options: {options}, answer: c}}}}]");
    let scenario = load("a.yaml", &lesson(&spec)).unwrap();

    let question = scenario.spec().steps[0].predict.as_ref().unwrap();
    let texts = question.options.iter().flat_map(|option| [&option.say, &option.reply]);
    assert_eq!(String::from_iter(texts.map(|text| text.get(Language::English))), "abcdDeE");
    assert_eq!(question.answer, 2);
}

#[test]
fn a_file_with_solutions_is_a_lesson_and_needs_steps() {
    let error = load("a.yaml", &lesson("solutions: []")).unwrap_err();
    assert_eq!(error.message, "`spec` is missing `steps`");
}

#[test]
fn the_small_size_cannot_set_its_own_fields() {
    let text = lesson("steps: []\n  small: {say: A, set: {/small/say: B}}");
    assert_eq!(load("a.yaml", &text).unwrap_err().message, "spec has no value at \"/small/say\"");
}
