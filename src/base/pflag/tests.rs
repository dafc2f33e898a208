//! Each branch of pflag's parser, and each type of field.

use podlab_engine::SimDuration;

use super::*;

flags! {
    struct Sample {
        args: Args,
        output: Text as 'o',
        namespace: Text as 'n',
        all_namespaces: bool as 'A',
        filename: List as 'f',
        replicas: Option<i64> as 'r',
        width: Option<u64>,
        timeout: Option<SimDuration>,
        dry_run: Text => "unchanged",
        r#for: Text,
        wait: Option<bool>,
    }
}

fn parse_by(line: &str, adjust: fn(Parser<'_>) -> Parser<'_>) -> Result<Sample, Error> {
    let words: Vec<String> = line.split(' ').map(str::to_owned).collect();
    Ok(Sample::from_parsed(&adjust(Parser::new(&Sample::specs())).parse(&words)?))
}

fn parse(line: &str) -> Sample {
    parse_by(line, |parser| parser).unwrap()
}

fn refusal(line: &str) -> Error {
    parse_by(line, |parser| parser).err().unwrap()
}

#[test]
fn every_flag_syntax_is_parsed() {
    let flags = parse(
        "pods -Ao yaml -nkube-system --replicas=3 --dry-run -f a,b -f=c --timeout 1m30s --for=x \
         --for y --wait=false - -test.v -- -x",
    );

    assert_eq!(*flags.args, ["pods", "-", "-x"]);
    assert_eq!(flags.args.dash, Some(2));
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
fn values_have_the_syntax_of_go() {
    assert_eq!(parse("-r 0x10").replicas, Some(16));
    assert_eq!(parse("-r 010").replicas, Some(8));
    assert_eq!(parse("--width 1_000").width, Some(1000));
    assert_eq!(parse("--timeout +1.5s").timeout, Some(SimDuration::from_millis(1500)));
    assert_eq!(parse("--timeout -1s").timeout, Some(SimDuration::ZERO));
    assert!(!parse("-A=0").all_namespaces);
    assert_eq!(parse("-o=").output.get(), Some("="));
    assert_eq!(parse("-o --").output.get(), Some("--"));
}

#[test]
fn errors_match_pflag() {
    for (line, message) in [
        ("--nope=1", "unknown flag: --nope"),
        ("--dry_run", "unknown flag: --dry_run"),
        ("---output", "bad flag syntax: ---output"),
        ("--=x", "bad flag syntax: --=x"),
        ("-Axo", "unknown shorthand flag: 'x' in -xo"),
        ("-A=", "unknown shorthand flag: '=' in -="),
        ("-é", "unknown shorthand flag: 'Ã' in -é"),
        ("--output", "flag needs an argument: --output"),
        ("-Ao", "flag needs an argument: 'o' in -o"),
        (
            "--replicas=x",
            r#"invalid argument "x" for "-r, --replicas" flag: strconv.ParseInt: parsing "x": invalid syntax"#,
        ),
        (
            "-r9223372036854775808",
            r#"invalid argument "9223372036854775808" for "-r, --replicas" flag: strconv.ParseInt: parsing "9223372036854775808": value out of range"#,
        ),
        (
            "--width=-1",
            r#"invalid argument "-1" for "--width" flag: strconv.ParseUint: parsing "-1": invalid syntax"#,
        ),
        (
            "--timeout=5",
            r#"invalid argument "5" for "--timeout" flag: time: missing unit in duration "5""#,
        ),
    ] {
        assert_eq!(refusal(line).to_string(), message);
    }
    assert_eq!(refusal("-Ah").kind, ErrorKind::Help);
    assert_eq!(refusal("pods --nope=1").word, "--nope=1");
}

#[test]
fn flags_may_end_at_the_first_argument() {
    let flags = parse_by("-A image -o -- x", |parser| parser.interspersed(false)).unwrap();
    assert_eq!(*flags.args, ["image", "-o", "--", "x"]);
}

#[test]
fn underscores_may_stand_for_dashes() {
    assert!(
        parse_by("--all_namespaces", |parser| parser.with_underscores()).unwrap().all_namespaces
    );
}

#[test]
fn an_unknown_flag_is_skipped_with_its_value() {
    let line = "--a=1 one --b 2 two --c -A -x=3 three -y 4";
    let flags = parse_by(line, |parser| parser.skipping_unknown()).unwrap();

    assert_eq!(*flags.args, ["one", "two", "three"]);
    assert!(flags.all_namespaces);
}
