//! Templates in, output or error out. The expected texts are those of Go 1.26; the tests of helm
//! have more.

use podlab_engine::Seed;
use serde_json::json;

use crate::limits::Limit;
use crate::{
    Error, Execution, Functions, MissingKey, Numbers, Parameter, Signature, Templates, Value,
};

/// `list`, `include`, and a method `Twice` of strings.
struct Own;

impl Functions for Own {
    fn signature(&self, name: &str) -> Option<Signature> {
        match name {
            "list" => Some(Signature { parameters: &[], rest: Some(Parameter::Any) }),
            "include" | "string.Twice" => {
                Some(Signature { parameters: &[Parameter::String], rest: None })
            }
            _ => None,
        }
    }

    fn call(
        &self,
        name: &str,
        arguments: &[Value],
        execution: &mut Execution<'_>,
    ) -> Result<Value, Error> {
        let mut output = String::new();
        match (name, arguments) {
            ("list", _) => return Ok(Value::list(arguments.to_vec())),
            ("include", [Value::String(name)]) => {
                execution.execute(name, Value::Nil, &mut output)?
            }
            (_, [Value::String(text), Value::String(between)]) => {
                output = format!("{text}{between}{text}")
            }
            _ => unreachable!("the arguments fit the signature"),
        }
        Ok(output.into())
    }
}

fn run(text: &str) -> Result<String, Error> {
    let data = json!({
        "name": "web", "count": 2, "ports": [80, 443], "labels": {"b": "2", "a": "1"}, "none": null,
    });
    let mut templates = Templates::new("t");
    templates.parse("t", text, &Own)?;

    let mut output = String::new();
    Execution::new(&templates, &Own, MissingKey::Invalid).execute(
        "t",
        Value::from_json(&data, Numbers::Int64),
        &mut output,
    )?;
    Ok(output)
}

#[test]
fn actions_print_as_in_go() {
    for (template, expected) in [
        ("a {{- .name -}} \n b {{/* c */}} {{- /* d */ -}} e", "awebb e"),
        (
            "{{.no}} {{.no.deeper}} {{.none}} {{.ports}} {{.labels}}",
            "<no value> <no value> <no value> [80 443] map[a:1 b:2]",
        ),
        ("{{range $k, $v := .labels}}{{$k}}={{$v}};{{end}}", "a=1;b=2;"),
        (
            "{{range 5}}{{if eq . 1}}{{continue}}{{else if eq . 3}}{{break}}{{end}}{{.}}{{end}}",
            "02",
        ),
        ("{{with .no}}a{{else with .name}}{{.}}{{end}}{{range .no}}b{{else}}c{{end}}", "webc"),
        ("{{$x := 1}}{{if true}}{{$x = 2}}{{$x := 3}}{{end}}{{$x}}", "2"),
        (
            r#"{{define "row"}}<{{.}}{{$}}>{{end}}{{template "row" .count}}{{block "b" 1}}{{.}}{{end}}"#,
            "<22>1",
        ),
        (r#"{{.name.Twice "-"}} {{"+" | .name.Twice | len}}"#, "web-web 7"),
        (r#"{{or 0 "" "x" (index .no 1)}} {{and 1 0 (index .no 1)}}"#, "x 0"),
        (
            r#"{{printf "%-5s|%03d|%6.2f|%q|%x|%v" .name 7 3.14159 "a\n" 255 1e6}}"#,
            r#"web  |007|  3.14|"a\n"|ff|1e+06"#,
        ),
        (r#"{{printf "%05.2d|%05d|%[2]d|%[" 1 -2}}"#, "   01|-0002|-2|%!(NOVERB)"),
        (
            r#"{{printf "%d %s" .name}}{{printf "" 1}}"#,
            "%!d(string=web) %!s(MISSING)%!(EXTRA int=1)",
        ),
        (
            r#"{{slice "é" 0 1 | printf "%q"}} {{len "é"}} {{'a'}} {{0x10}} {{`\n`}}"#,
            r#""\xc3" 2 97 16 \n"#,
        ),
    ] {
        assert_eq!(run(template).as_deref(), Ok(expected), "{template}");
    }
}

#[test]
fn errors_name_the_line_and_column() {
    for (template, expected) in [
        ("\n{{nope}}", r#"t:2: function "nope" not defined"#),
        ("{{if 1}}\n", "t:2: unexpected EOF"),
        ("{{.name\n", "t:2: unclosed action started at t:1"),
        ("{{.a-b}}", "t:1: bad character U+002D '-'"),
        ("{{break}}", "t:1: {{break}} outside {{range}}"),
        (
            "\n {{.name.x}}",
            r#"t:2:8: executing "t" at <.name.x>: can't evaluate field x in type interface {}"#,
        ),
        (
            "{{.none.x}}",
            r#"t:1:7: executing "t" at <.none.x>: nil pointer evaluating interface {}.x"#,
        ),
        (
            "{{index  .ports 5}}",
            r#"t:1:2: executing "t" at <index .ports 5>: error calling index: index out of range: 5"#,
        ),
        ("{{len}}", r#"t:1:2: executing "t" at <len>: wrong number of args for len: want 1 got 0"#),
        (
            "{{printf .count}}",
            r#"t:1:9: executing "t" at <.count>: wrong type for value; expected string; got int64"#,
        ),
    ] {
        assert_eq!(
            run(template).map_err(|error| error.to_string()),
            Err(format!("template: {expected}"))
        );
    }
}

#[test]
fn runaway_templates_meet_a_limit() {
    for (template, limit) in [
        (r#"{{define "a"}}{{template "a"}}{{end}}{{template "a"}}"#, Limit::Depth),
        (r#"{{define "a"}}{{include "a"}}{{end}}{{include "a"}}"#, Limit::Depth),
        (&format!("{{{{{}1{}}}}}", "(".repeat(9999), ")".repeat(9999)), Limit::Depth),
        (&"{{if 1}}".repeat(9999), Limit::Depth),
        ("{{range 999999999}}{{end}}", Limit::Steps),
        (&"{{$x := 1}}".repeat(10_001), Limit::Variables),
        (r#"{{$x := "x"}}{{range 99}}{{$x = print $x $x}}{{end}}"#, Limit::Text),
        ("{{$x := 1}}{{range 99}}{{$x = list $x $x}}{{end}}{{$x}}", Limit::Text),
        (
            &format!("{{{{range 999}}}}{{{{$x := `{}`}}}}{{{{end}}}}", "x".repeat(1 << 20)),
            Limit::Work,
        ),
        (&format!("{{{{range 999}}}}{{{{$.{}}}}}{{{{end}}}}", "x".repeat(1 << 20)), Limit::Work),
        ("{{$x := 1}}{{range 50000}}{{$x = list $x}}{{end}}{{$x}}", Limit::ValueDepth),
    ] {
        assert_eq!(run(template), Err(limit.into()), "{template:.60}");
    }
}

#[test]
fn a_list_that_is_handed_through_is_not_counted_again() {
    let template = "{{$all := list (list ZEROS)}}{{range 2000}}{{$_ := index $all 0}}{{end}}";
    let template = template.replace("ZEROS", &"0 ".repeat(10_000));

    assert_eq!(run(&template).as_deref(), Ok(""));
}

#[test]
fn no_template_panics() {
    const PIECES: &str = r#"
        {{ {{ {{- }} }} -}} ( ) | := = , $ $x . .name .ports .labels if else end range with define
        template "t" "%[2]*.3d" 'é' "\u12" ` 1 -1 0x 1e9 nil index slice printf eq len and list
        /* */ é \"#;

    let pieces: Vec<&str> = PIECES.split_whitespace().collect();
    let mut random = Seed(1).stream("templates");
    for _ in 0..10_000 {
        let mut template = "{{".to_owned();
        for _ in 0..=random.below(6) {
            template += pieces[random.below(pieces.len() as u64) as usize];
            template += if random.below(4) == 0 { "" } else { " " };
        }
        let _ = run(&(template + "}}"));
    }
}
