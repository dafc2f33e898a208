//! Attributes of podlab's integration tests. Rust's test harness knows its tests, and which of them
//! it ignores, only at compile time, so both are decided here.

mod judge;
mod sample;

use std::collections::BTreeSet;
use std::fs;

use proc_macro::{Delimiter, TokenStream, TokenTree};

use judge::Judge;
use sample::{MAIN_LESSONS, is_sampled};

/// Set by `.ci/run`. No test is ignored for what it needs then, and one without its judge fails.
const GATE: &str = "PODLAB_GATE";

/// Set by `cargo test-all` and `.ci/run`.
const SLOW: &str = "PODLAB_SLOW_TESTS";

/// The variables that decide what runs. The tests are compiled again when one changes.
const VARIABLES: [&str; 7] =
    [GATE, SLOW, "KUBECTL", "HELM", "JQ", "PODLAB_POSTGRES", "PODLAB_SITE"];

/// `#[needs(kubectl, helm)]`: the test is ignored, with the reason, on a machine that lacks one of
/// them.
///
/// # Panics
/// Unless `#[test]` comes after it. One that comes before has made the test already, and nothing
/// can have it ignored any more.
#[proc_macro_attribute]
#[expect(clippy::disallowed_methods, reason = "tests look at the machine that they run on")]
pub fn needs(needs: TokenStream, test: TokenStream) -> TokenStream {
    assert!(has_test_attribute(test.clone()), "write #[needs] above #[test]");
    let reason = identifiers(needs).filter_map(|need| reason_to_ignore(&need)).next();

    let mut output = match reason {
        Some(reason) if std::env::var_os(GATE).is_none() => {
            parse(&format!("#[ignore = {reason:?}]"))
        }
        _ => TokenStream::new(),
    };
    output.extend(test);

    // Cargo learns from `option_env!` that the result depends on a variable.
    for variable in VARIABLES {
        output.extend(parse(&format!("const _: Option<&str> = option_env!({variable:?});")));
    }
    output
}

/// `#[slow]`: only `cargo test-all` has this test. `#[slow(kubectl)]` gives it [needs](macro@needs).
///
/// In the quick suite it is a function that nobody calls. That gets no machine code, and what only
/// it uses is not reported as unused.
///
/// # Panics
/// Unless `#[test]` comes after it.
#[proc_macro_attribute]
#[expect(clippy::disallowed_methods, reason = "the suite is chosen by a variable")]
pub fn slow(judges: TokenStream, test: TokenStream) -> TokenStream {
    assert!(has_test_attribute(test.clone()), "write #[slow] above #[test]");
    if std::env::var_os(SLOW).is_some() {
        return needs(judges, test);
    }

    let mut tokens = Vec::from_iter(test);
    let place = tokens.iter().position(is_test_attribute).expect("it has one");
    tokens.splice(place..=place, parse("[allow(dead_code)]"));
    tokens.into_iter().collect()
}

/// `#[each_lesson] fn check(lesson: &str)` makes a test of each file in `scenarios/`, such as
/// `check::hello_pod`. Those of the first chapter and of the main subjects are in the quick suite.
/// With `#[each_lesson(slow)]` none is, and those outside the sample are ignored.
///
/// # Panics
/// If the item is no function, or `scenarios/` cannot be read.
#[proc_macro_attribute]
pub fn each_lesson(suite: TokenStream, check: TokenStream) -> TokenStream {
    let name = identifiers(check.clone()).skip_while(|word| word != "fn").nth(1);
    let name = name.expect("#[each_lesson] stands before a function");

    let quick = if suite.is_empty() { quick_lessons() } else { BTreeSet::new() };
    let mut tests = String::new();
    for lesson in lessons() {
        let test = lesson.replace('-', "_");
        let attribute = if quick.contains(&lesson) {
            ""
        } else if suite.is_empty() || is_sampled(&lesson) {
            "#[podlab_test_macros::slow]"
        } else {
            r#"#[podlab_test_macros::slow] #[ignore = "not in the sample"]"#
        };
        tests += &format!("{attribute} #[test] fn r#{test}() {{ super::{name}({lesson:?}); }}");
    }

    let mut output = check;
    output.extend(parse(&format!("mod {name} {{ {tests} }}")));
    output
}

fn reason_to_ignore(need: &str) -> Option<&'static str> {
    let judge = match need {
        "kubectl" => Judge::Kubectl,
        "helm" => Judge::Helm,
        "jq" => Judge::Jq,
        "postgres" => Judge::Postgres,
        "site" => Judge::Site,
        "dash" => Judge::Dash,
        "bash" => Judge::Bash,
        "busybox" => Judge::Busybox,
        _ => panic!("#[needs] does not know `{need}`"),
    };
    judge.find().is_none().then(|| judge.advice())
}

/// A new lesson needs a line in the catalogue, which has the tests compiled again.
fn lessons() -> BTreeSet<String> {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../scenarios");
    let entries = fs::read_dir(folder).expect("scenarios/ can be read");

    let lessons: BTreeSet<String> = entries
        .map(|entry| entry.expect("scenarios/ can be read").file_name())
        .filter_map(|file| Some(file.to_str()?.strip_suffix(".yaml")?.to_owned()))
        .collect();

    assert!(!lessons.is_empty(), "{folder} has no lesson");
    lessons
}

fn quick_lessons() -> BTreeSet<String> {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../assets/course.yaml");
    let course = fs::read_to_string(file).expect("the course can be read");
    let (_, chapters) = course.split_once("\nchapters:").expect("the course has chapters");
    let (_, list) = chapters.split_once("lessons: [").expect("a chapter has lessons");

    let first = list.split(']').take(1).flat_map(|list| list.split(',')).map(str::trim);
    let quick = BTreeSet::from_iter(first.chain(MAIN_LESSONS).map(str::to_owned));
    assert!(quick.is_subset(&lessons()), "not all of these are lessons: {quick:?}");
    quick
}

fn has_test_attribute(item: TokenStream) -> bool {
    item.into_iter().any(|token| is_test_attribute(&token))
}

/// The part of `#[test]` or `#[tokio::test]` in brackets.
fn is_test_attribute(token: &TokenTree) -> bool {
    matches!(token, TokenTree::Group(group) if group.delimiter() == Delimiter::Bracket
        && identifiers(group.stream()).any(|word| word == "test"))
}

fn identifiers(tokens: TokenStream) -> impl Iterator<Item = String> {
    tokens.into_iter().filter_map(|token| match token {
        TokenTree::Ident(identifier) => Some(identifier.to_string()),
        _ => None,
    })
}

fn parse(code: &str) -> TokenStream {
    code.parse().expect("the generated code is Rust")
}
