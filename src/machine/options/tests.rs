//! Tests of both ways to read a command line.

use super::Arg::{Long, Operand, Short};
use super::*;

fn words(line: &str) -> Vec<String> {
    line.split(' ').map(str::to_owned).collect()
}

#[test]
fn options_and_operands_may_be_mixed_up_to_two_dashes() {
    let args = words("-aé - --all=x -- -b --");
    let expected =
        [Short('a'), Short('é'), Operand("-"), Long("all"), Operand("-b"), Operand("--")];
    assert_eq!(Parser::new(&args).collect::<Vec<_>>(), expected);
}

#[test]
fn a_value_is_attached_or_the_next_word() {
    for (line, expected) in [
        ("-n3", Ok("3")),
        ("-n -3", Ok("-3")),
        ("--lines=a=b", Ok("a=b")),
        ("--lines= 3", Ok("")),
        ("--lines --", Ok("--")),
        ("-n", Err(OptionError::ShortWithoutValue('n'))),
        ("--lines", Err(OptionError::LongWithoutValue("--lines".to_owned()))),
    ] {
        let args = words(line);
        let mut parser = Parser::new(&args);
        parser.next();
        assert_eq!(parser.value(), expected, "{line}");
        assert_eq!(parser.attached(), None, "{line}");
    }
}

#[test]
fn the_options_of_a_command_are_left_alone() {
    for line in ["-a ls -l", "-a -- ls -l"] {
        let args = words(line);
        let mut parser = Parser::new(&args);
        assert_eq!((parser.next_option(), parser.next_option()), (Some(Short('a')), None));
        assert_eq!(parser.rest(), ["ls", "-l"]);
    }
}

#[test]
fn arguments_collects_what_it_knows() {
    let parsed = Arguments::parse(&words("-12 a --follow=name --nonsense -qc"), "nc");
    assert_eq!(parsed.letters, "fq");
    assert_eq!(parsed.values, [('n', "12".into()), ('f', "name".into()), ('c', String::new())]);
    assert_eq!(parsed.operands, ["a"]);
}
