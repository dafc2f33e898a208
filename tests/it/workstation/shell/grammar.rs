//! proptest strategies for random shell scripts, occasionally with garbage appended.

use proptest::collection::vec;
use proptest::prelude::*;

/// Arguments, from ordinary ones to edge cases.
const WORDS: &[&str] = &[
    "a",
    "'b c'",
    "\"$x\"",
    "$x",
    "${x:-d}",
    "${x#*a}",
    "${x%%b*}",
    "${#x}",
    "$(echo s)",
    "`echo t`",
    "$((x+1))",
    "*",
    "/tmp/*",
    "$@",
    "\"$@\"",
    "$#",
    "$?",
    "$!",
    "$$",
    "~",
    "-n",
    "-",
    "--",
    "1",
    "0",
    "-1",
    "99999999999999999999",
    "''",
    "\\",
    "{1..9}",
    "${y:=new}",
    "$((1<<x))",
    "é",
    "[",
    "$'\\x41'",
    "a=b",
    "%s",
    "%d",
    "/dev/null",
    "/nope",
    "<(echo p)",
    "${a[1]}",
    "TERM",
    "$((x/0))",
    "$(cat /tmp/f)",
];

/// Commands to which arguments are appended.
const COMMANDS: &[&str] = &[
    "echo",
    "printf",
    "test",
    "[",
    "cd",
    "set",
    "set --",
    "shift",
    "export",
    "unset",
    "local",
    "read",
    "trap",
    "kill",
    "wait",
    "exit",
    "return",
    "break",
    "continue",
    "eval",
    "exec",
    ".",
    "cat",
    "head -n",
    "sleep",
    "grep",
    "sed",
    "ls",
    "rm",
    "mkdir",
    "touch",
    "true",
    "false",
    "f",
    "g",
    "getopts ab:",
    "umask",
    "ulimit -n",
    "command",
    "type",
    "let",
    "declare",
    "env",
    "seq",
    "tr a",
    "sort",
    "wc",
    "tee",
    "yes",
    "kill -9",
    "kill -0",
    "set -e;",
    "set -u;",
    "set -x;",
    "x=$x$x",
    "x=1",
    "mapfile",
    "jobs",
    "alias",
    "xargs",
    "find",
    "date +",
    "cut -c",
    "dd",
    "expr",
    "sh -c",
    "timeout 1",
    "timeout -s KILL 1",
    "xargs -n 1",
    "xargs -I x",
    "awk",
    "awk '{ print $1 }'",
    "find . -exec",
    "find / -name",
    "stat",
    "ps",
    "top -b -n 1",
    "free",
    "df",
    "mount",
    "netstat -ltn",
    "pkill",
    "printf '%5.2f'",
];

const REDIRECTS: &[&str] = &[
    "",
    "",
    "",
    "",
    " > /tmp/f",
    " >> /tmp/f",
    " < /tmp/f",
    " 2>&1",
    " >&2",
    " 2> /dev/null",
    " <<E\n$x\nE\n",
    " <&-",
    " 3>&1",
];

fn word() -> impl Strategy<Value = String> {
    prop_oneof![9 => prop::sample::select(WORDS).prop_map(str::to_owned), 1 => "[ -~]{0,6}"]
}

fn simple() -> impl Strategy<Value = String> {
    let command = prop::sample::select(COMMANDS);
    (command, vec(word(), 0..4), prop::sample::select(REDIRECTS))
        .prop_map(|(command, words, redirect)| format!("{command} {}{redirect}", words.join(" ")))
}

/// Pieces of programs for `awk`.
const AWK: &[&str] = &[
    "x",
    "x++",
    "--i",
    "$0",
    "$1",
    "$NF",
    "$(i)",
    "$x = 1",
    "NF = 3",
    "a[x]",
    "a[i]++",
    "a[1, 2]",
    "1",
    "0",
    "-1",
    "1e9",
    "\"\"",
    "\"a b\"",
    "/a*/",
    "/[/",
    "x = x x",
    "x += i",
    "x ~ /b/",
    "x / i",
    "x % 0",
    "2 ^ 999",
    "length",
    "length(a)",
    "substr($0, 2)",
    "gsub(/./, \"&&\")",
    "sub(\"\", x)",
    "split($0, a)",
    "split(x, a, \"\")",
    "sprintf(\"%*d\", 9, x)",
    "getline",
    "getline x",
    "\"echo a\" | getline",
    "system(\"exit 1\")",
    "close(\"f\")",
    "f(x)",
    "f(a)",
    "(1, 2) in a",
    "1 ? x : i",
    "RS = \"\"",
    "FS = \"x\"",
    "match(x, /a+/)",
    "!x",
    "rand()",
];

const AWK_FRAMES: &[(&str, &str)] = &[
    ("", ""),
    ("print ", ""),
    ("print ", " > \"f\""),
    ("print ", " | \"cat\""),
    ("printf \"%s %d\\n\", ", ""),
    ("if (", ") next"),
    ("while (", ") i++"),
    ("for (;;) { ", " }"),
    ("for (k in a) print k, ", ""),
    ("do { ", " } while (i++ < 5)"),
    ("return ", ""),
    ("exit ", ""),
    ("delete a; ", ""),
    ("{ ", ""),
];

/// A program for `awk`, as a line of the shell.
pub(super) fn awk() -> impl Strategy<Value = String> {
    let statement = (prop::sample::select(AWK_FRAMES), prop::sample::select(AWK))
        .prop_map(|((before, behind), piece)| format!("{before}{piece}{behind}"));
    let rule = (
        prop::sample::select(&["BEGIN", "END", "", "NR == 2", "/a/", "/a/, /b/"][..]),
        vec(statement, 1..5),
    )
        .prop_map(|(pattern, body)| format!("{pattern} {{ {} }}", body.join("; ")));
    let call = prop::sample::select(
        &[
            "",
            "function f(y) { return f(y) } ",
            "function f(y, z) { z[y] = y; y[1]; return length(z) } ",
        ][..],
    );
    (call, vec(rule, 1..4)).prop_map(|(call, rules)| {
        format!(
            "printf 'a b\\nb c d\\n\\na\\n' | awk '{call}{}'",
            rules.join(" ").replace('\'', "")
        )
    })
}

/// A whole script.
pub(super) fn script() -> impl Strategy<Value = String> {
    let command = simple().prop_recursive(5, 60, 4, |inner| {
        let list = vec(inner.clone(), 1..4).prop_map(|list| list.join("\n"));
        prop_oneof![
            (list.clone(), list.clone()).prop_map(|(a, b)| format!("if {a}\nthen {b}\nfi")),
            (list.clone(), list.clone()).prop_map(|(a, b)| format!("while {a}\ndo {b}\ndone")),
            (word(), list.clone())
                .prop_map(|(word, body)| format!("for x in {word} a b\ndo {body}\ndone")),
            (word(), word(), list.clone()).prop_map(|(word, pattern, body)| format!(
                "case {word} in {pattern}) {body}\n;; *) : ;; esac"
            )),
            list.clone().prop_map(|body| format!("f() {{\n{body}\n}}")),
            list.clone().prop_map(|body| format!("(\n{body}\n)")),
            list.clone().prop_map(|body| format!("{{\n{body}\n}} &")),
            list.clone().prop_map(|body| format!("x=$(\n{body}\n)")),
            list.clone().prop_map(|body| format!("trap '{}' TERM", body.replace('\'', "\""))),
            (inner.clone(), inner.clone()).prop_map(|(a, b)| format!("{{ {a}\n}} | {{ {b}\n}}")),
            (inner.clone(), inner).prop_map(|(a, b)| format!("{{ {a}\n}} && {{ {b}\n}}")),
        ]
    });
    let nonsense = prop_oneof![8 => Just(String::new()), 1 => "[ -~\n]{0,40}", 1 => ".{0,20}"];
    (vec(command, 1..6), nonsense).prop_map(|(commands, nonsense)| commands.join("\n") + &nonsense)
}
