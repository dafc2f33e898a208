//! Attributes of podlab's integration tests. Rust's test harness knows its tests, and which of them
//! it ignores, only at compile time, so both are decided here.

mod judge;

use std::collections::BTreeSet;
use std::fs;

use proc_macro::{Delimiter, TokenStream, TokenTree};

use judge::Judge;

/// Set by `.ci/run`. No test is ignored for what it needs then, and one without its judge fails.
const GATE: &str = "PODLAB_GATE";

/// The variables that decide what is ignored. The tests are compiled again when one changes.
const VARIABLES: [&str; 6] = [GATE, "KUBECTL", "HELM", "JQ", "PODLAB_POSTGRES", "PODLAB_SITE"];

/// `#[needs(kubectl, helm)]`: the test is ignored, with the reason, on a machine that lacks one of
/// them. `gate` stands for the further seeds and sweeps that only `.ci/run` has the time for.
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

/// `#[each_lesson] fn check(lesson: &str)` makes a test of each file in `scenarios/`, such as
/// `check::hello_pod`. `#[each_lesson(gate)]` gives each of them these [needs](macro@needs).
///
/// # Panics
/// If the item is no function, or `scenarios/` cannot be read.
#[proc_macro_attribute]
pub fn each_lesson(needs: TokenStream, check: TokenStream) -> TokenStream {
    let name = identifiers(check.clone()).skip_while(|word| word != "fn").nth(1);
    let name = name.expect("#[each_lesson] stands before a function");

    let mut tests = String::new();
    for lesson in lessons() {
        let test = lesson.replace('-', "_");
        tests += &format!(
            "#[podlab_test_macros::needs({needs})] #[test]
             fn r#{test}() {{ super::{name}({lesson:?}); }}"
        );
    }

    let mut output = check;
    output.extend(parse(&format!("mod {name} {{ {tests} }}")));
    output
}

fn reason_to_ignore(need: &str) -> Option<&'static str> {
    let judge = match need {
        "gate" => return Some("left to the gate, .ci/run"),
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

fn has_test_attribute(item: TokenStream) -> bool {
    item.into_iter().any(|token| match token {
        TokenTree::Group(group) if group.delimiter() == Delimiter::Bracket => {
            identifiers(group.stream()).any(|word| word == "test")
        }
        _ => false,
    })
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
