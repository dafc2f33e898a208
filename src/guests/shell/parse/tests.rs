//! Tests of syntax errors in each dialect.

use podlab_machine::image::Dialect;

use super::parse;

fn error_message(dialect: Dialect, script: &str) -> String {
    match parse(script, dialect) {
        Ok(_) => "fine".into(),
        Err(error) => format!("{}: {}", error.line, error.message_lines(dialect).join(" / ")),
    }
}

#[test]
fn each_dialect_has_its_own_syntax_errors() {
    let all = |script: &str| {
        [Dialect::Dash, Dialect::Bash, Dialect::Ash]
            .map(|dialect| error_message(dialect, script))
            .join("\n")
    };
    insta::assert_snapshot!(all("while true; do echo; fi"), @r#"
    1: Syntax error: "fi" unexpected (expecting "done")
    1: syntax error near unexpected token `fi' / `while true; do echo; fi'
    1: syntax error: unexpected "fi" (expecting "done")
    "#);
    insta::assert_snapshot!(all("function shutdown {\n  echo bye\n}"), @r#"
    3: Syntax error: "}" unexpected
    fine
    fine
    "#);
    insta::assert_snapshot!(all("echo 'abc"), @r"
    1: Syntax error: Unterminated quoted string
    1: unexpected EOF while looking for matching `''
    1: syntax error: unterminated quoted string
    ");
}

#[test]
fn excessive_nesting_is_rejected() {
    for unit in ["(", "{ ", "$(", "${x:-", "if ", "\"$(", "$((", "while ", "f() ", "case x in x) "]
    {
        assert_ne!(error_message(Dialect::Bash, &unit.repeat(5_000)), "fine", "{unit}");
        assert_ne!(error_message(Dialect::Dash, &unit.repeat(5_000)), "fine", "{unit}");
    }
}
