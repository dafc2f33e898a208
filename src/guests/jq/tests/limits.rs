//! What podlab refuses, and how work grows.

use super::bench::Bench;

/// What podlab says, without its prefix and the exit code.
fn refusal(argv: &[&str], input: &str) -> String {
    let transcript = Bench::with_input(input).run(argv);
    let prefix = format!("podlab: {}: ", argv[0]);
    let line = transcript.lines().find_map(|line| line.strip_prefix(&prefix));
    line.unwrap_or(&transcript).replace(" is beyond podlab's limit", "")
}

fn jq(filter: &str) -> String {
    refusal(&["jq", "-n", filter], "")
}

#[test]
fn jq_refuses_what_would_exhaust_podlab() {
    assert_eq!(jq("def f: 1 + f; try f catch 0"), "recursion more than 100000 deep");
    assert_eq!(jq("def f: f, 1; f"), "recursion more than 100000 deep");
    assert_eq!(jq("def f: [.] | f; f"), "a value nested more than 300 deep");
    assert_eq!(jq("def f: [., .] | f; f"), "a value of more than 64 MiB");
    assert_eq!(jq(r#""x" * 1e10"#), "a value of more than 64 MiB");
    assert_eq!(jq(".[1e9] = 1"), "a value of more than 64 MiB");
    assert_eq!(jq(r#"def f: ("x" * 1e7) as $s | f, $s; f"#), "holding more than 256 MiB");
    assert_eq!(jq(&"[".repeat(500)), "an expression nested more than 128 deep");
    assert_eq!(jq(&"1,".repeat(100_000)), "an expression of more than 128 KiB");
}

#[test]
fn yq_refuses_what_would_exhaust_podlab() {
    assert_eq!(refusal(&["yq", "-oj"], "a: &a [*a]"), "a value nested more than 300 deep");
    assert_eq!(
        refusal(&["yq", "eval(.a)"], "a: eval(.a)"),
        "an expression nested more than 128 deep"
    );

    let copies = r#"("x" * 10000000) as $s | [.[] | [$s]]"#;
    assert_eq!(refusal(&["yq", copies], &"- 1\n".repeat(50)), "holding more than 256 MiB");
}

#[test]
fn what_is_not_modelled_is_named() {
    assert_eq!(jq(r#"import "a" as a; 1"#), "`import` is not modelled");
    assert!(jq(r#""a" | test("(a)?(?(1)b)")?"#).starts_with("the regex `(a)?(?(1)b)` ("));
    assert!(jq(r#""ab" | test("(?<=a+)b")"#).starts_with("the regex `(?<=a+)b` (lookbehind"));
    assert_eq!(refusal(&["yq", "shuffle"], ""), "the operator `shuffle` is not modelled");
    assert_eq!(refusal(&["yq", "-o", "xml"], ""), "the format xml is not modelled");
    for flag in ["-s", "--split-exp"] {
        assert_eq!(refusal(&["yq", flag, ".a"], ""), format!("the flag {flag} is not modelled"));
    }
}

#[test]
fn a_regular_expression_that_explodes_is_refused_and_not_caught() {
    let filter = r#""a" * 40 | try test("^(a+)+\\1b") catch false"#;
    assert_eq!(jq(filter), "a regular expression that takes this many steps");
}

#[test]
fn yq_does_not_backtrack() {
    for pattern in [r"(a)\1", "a(?=a)", "a++"] {
        let transcript = Bench::with_input("aa").run(&["yq", &format!(r#"test("{pattern}")"#)]);
        assert!(transcript.contains("error parsing regexp"), "{transcript}");
    }
}

#[test]
fn an_endless_filter_only_uses_time() {
    for filter in ["until(false; . // 1)", "repeat(empty)", "def f(g): f(g | g); f(.)"] {
        let mut bench = Bench::default();
        bench.work_max = Some(400_000);
        assert_eq!(bench.run(&["jq", "-n", filter]), "[still running]\n", "{filter}");
    }
}

/// The work for an array of items that have the size of a Pod.
fn work(filter: &str, count: usize) -> u64 {
    let mut bench = Bench::default();
    let filter = format!(r#"("x" * 3000) as $a | [range({count}) | {{n: ., $a}}] | {filter}"#);
    assert_eq!(bench.run(&["jq", "-n", &format!("{filter} | length")]), format!("{count}\n"));
    bench.work
}

#[test]
fn twice_the_items_take_about_twice_the_work() {
    for filter in
        ["reduce .[] as $n ([]; . + [$n])", ".[].n += 1", ".[].b = 1", "INDEX(.n)", "unique"]
    {
        assert!(work(filter, 2_000) * 10 < work(filter, 1_000) * 23, "{filter}");
    }
}

fn work_of_deleting(count: usize) -> u64 {
    let mut bench = Bench::with_input(&"- 1\n".repeat(count));
    assert_eq!(bench.run(&["yq", "del(.[]) | length"]), "0\n");
    bench.work
}

#[test]
fn yq_deletes_twice_the_items_with_about_twice_the_work() {
    assert!(work_of_deleting(2_000) * 10 < work_of_deleting(1_000) * 23);
}
