//! Tests of the flag parser.

use super::*;

flags! {
    struct Sample {
        args: Args,
        output: Text as 'o',
        namespace: Text as 'n',
        all_namespaces: bool as 'A',
        filename: List as 'f',
        replicas: Option<i64>,
        timeout: Option<SimDuration>,
        dry_run: Text => "unchanged",
        r#for: Text,
        wait: Option<bool>,
    }
}

fn parse(line: &str) -> Result<Flags, String> {
    let words: Vec<String> = line.split(' ').map(str::to_owned).collect();
    Flags::from_words("get", &Sample::specs(), &words).map_err(|failure| failure.stderr_text())
}

#[test]
fn every_flag_syntax_is_parsed() {
    let line = "pods -Ao yaml -nkube-system --replicas=3 --dry-run -f a,b -f=c --timeout 1m30s \
                --for=x --for y --wait=false -- -x";
    let flags = Sample::from_parsed(&parse(line).unwrap());
    assert_eq!(*flags.args, ["pods", "-x"]);
    assert_eq!(flags.args.dash, Some(1));
    assert!(flags.all_namespaces);
    assert_eq!(flags.output.get(), Some("yaml"));
    assert_eq!(flags.namespace.get(), Some("kube-system"));
    assert_eq!(flags.replicas, Some(3));
    assert_eq!(flags.dry_run.get(), Some("unchanged"));
    assert_eq!(flags.filename.split(), ["a", "b", "c"]);
    assert_eq!(flags.timeout, Some(SimDuration::from_secs(90)));
    assert_eq!(flags.r#for.get(), Some("y"));
    assert_eq!(flags.wait, Some(false));
}

#[test]
fn errors_match_pflag() {
    let refused = |line: &str| parse(line).unwrap_err();
    let help = "\nSee 'kubectl get --help' for usage.\n";
    assert_eq!(refused("--nope"), format!("error: unknown flag: --nope{help}"));
    assert_eq!(refused("-x"), format!("error: unknown shorthand flag: 'x' in -x{help}"));
    assert_eq!(refused("--output"), format!("error: flag needs an argument: --output{help}"));
    assert_eq!(refused("-o"), format!("error: flag needs an argument: 'o' in -o{help}"));
    let number = "error: invalid argument \"x\" for \"--replicas\" flag: strconv.ParseInt: parsing \"x\": invalid syntax";
    assert_eq!(refused("--replicas=x"), format!("{number}{help}"));
    for invalid in ["", "-", "-abc", "-5", "s", "5", "5x", "1..5s", "99999999999999999999s"] {
        assert_eq!(parse_duration(invalid), None, "{invalid}");
    }
    assert_eq!(parse_duration("-1s"), Some(SimDuration::ZERO));
    assert_eq!(parse_duration("1.5s"), Some(SimDuration::from_millis(1500)));
}
