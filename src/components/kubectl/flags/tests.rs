//! Tests of what kubectl adds to pflag.

use super::*;

flags! {
    struct Sample {
        all_namespaces: bool,
    }
}

fn parse(line: &str) -> Result<Parsed, String> {
    let words: Vec<String> = line.split(' ').map(str::to_owned).collect();
    super::parse("get", &Sample::specs(), &words).map_err(|failure| failure.stderr_text())
}

#[test]
fn an_underscore_stands_for_a_dash() {
    assert!(Sample::from_parsed(&parse("--all_namespaces").unwrap()).all_namespaces);
}

#[test]
fn an_error_points_to_the_help() {
    let expected = "error: unknown flag: --nope\nSee 'kubectl get --help' for usage.\n";
    assert_eq!(parse("--nope").unwrap_err(), expected);
}

#[test]
fn durations_are_those_of_go() {
    for invalid in ["", "-", "-abc", "-5", "s", "5", "5x", "1..5s", "99999999999999999999s"] {
        assert_eq!(parse_duration(invalid), None, "{invalid}");
    }
    assert_eq!(parse_duration("-1s"), Some(SimDuration::ZERO));
    assert_eq!(parse_duration("1.5s"), Some(SimDuration::from_millis(1500)));
}
