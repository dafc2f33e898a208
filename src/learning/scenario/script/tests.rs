//! Scripts in, the bash that runs out.

use std::assert_matches;

use super::{ScriptReader, to_bash};
use crate::Command;

/// Each command as bash, in brackets unless it is simple.
fn read(script: &str) -> String {
    let commands = match ScriptReader::default().read_file(script) {
        Ok(commands) => commands,
        Err(error) => return format!("{}: {error}", error.line),
    };

    let lines = commands.iter().map(|command| match command {
        Command::Shell(text) => format!("[{text}]\n"),
        _ => to_bash(command, &|_| Ok("web-1".to_owned())).unwrap() + "\n",
    });
    lines.collect()
}

#[test]
fn the_words_of_a_simple_command_are_not_expanded() {
    let script = r#"
        kubectl patch cm a -p {\"a\":1,\"b\":2} --x=$HOME "${USER}" * ~ (a) # a comment
        kubectl exec $(pod app=web) -- sh -c 'echo $(pod app=web) | cat'
        ssh node-1 echo $HOSTNAME \
          again
        fault {"kind": "NodeDown", "node": "node-1"}
        write a b.sh <<END
echo $HOME `date`
END"#;
    insta::assert_snapshot!(read(script), @r#"
    kubectl patch cm a -p '{"a":1,"b":2}' '--x=$HOME' '${USER}' '*' '~' '(a)'
    kubectl exec web-1 -- sh -c 'echo web-1 | cat'
    ssh node-1 echo '$HOSTNAME' again
    fault 'NodeDown node-1'
    printf %s 'echo $HOME `date`
    ' | write 'a b.sh'
    "#);
}

#[test]
fn a_local_path_may_begin_in_the_home_folder() {
    let script =
        "scp a:~/b ~/.kube/config\nscp a:b $HOME/c\nssh a ls ~/b\nkubectl exec a -- ls ~/b";
    assert_eq!(
        read(script),
        "scp 'a:~/b' /root/.kube/config\nscp a:b /root/c\nssh a ls '~/b'\nkubectl exec a -- ls '~/b'\n"
    );
}

#[test]
fn a_variable_of_the_script_makes_a_line_bash() {
    let script = "kubectl get $kind\nkind=pods\nkubectl get $kind\nkubectl get '$kind' $other\n\
                  fault NodeDown ${kind}-1\nwrite a <<END\n$kind\nEND\nwrite b <<'END'\n$kind\nEND\n\
                  . ./settings\nkubectl get $other";
    insta::assert_snapshot!(read(script), @r"
    kubectl get '$kind'
    [kind=pods]
    [kubectl get $kind]
    kubectl get '$kind' '$other'
    [fault NodeDown ${kind}-1]
    [write a <<END
    $kind
    END]
    printf %s '$kind
    ' | write b
    [. ./settings]
    [kubectl get $other]
    ");
}

#[test]
fn a_command_takes_as_many_lines_as_bash_gives_it() {
    let script = "for n in a b; do\n  kubectl run $n\ndone\nkubectl get pods |\n  wc -l\n\
                  kubectl apply -f - <<EOF\nhint\nEOF\nkubectl exec a -- sh -c 'one\ntwo'\nhint && next\nwait";
    insta::assert_snapshot!(read(script), @r"
    [for n in a b; do
      kubectl run $n
    done]
    [kubectl get pods |
      wc -l]
    [kubectl apply -f - <<EOF
    hint
    EOF]
    [kubectl exec a -- sh -c 'one
    two']
    [hint && next]
    [wait]
    ");
}

#[test]
fn an_entry_of_several_lines_is_one_command_unless_kubectl_follows() {
    let one = Command::parse("kubectl get pods\n  -A").unwrap();
    assert_eq!(to_bash(&one, &|_| Ok(String::new())).unwrap(), "kubectl get pods -A");
    assert_matches!(Command::parse("kubectl get pods\nkubectl get nodes"), Ok(Command::Shell(_)));
}

#[test]
fn typos_are_found_with_their_lines() {
    let scripts = [
        "hint\nkubectl get pods | grpe web",
        "hint\nif true; then\n  get pods -A\nfi",
        "x=$(kubeclt get pods)",
        "hint\nfor n in 1; do\n  fault NodeDwon a\ndone",
        "hint\n\nwhile true; do\n  hint",
        "hint\nkubectl get 'pods\nhint",
        "echo a\nfi",
        "hint\nwrite a <<END\ntext",
        "wait 30",
        "true && answer 0",
        "write",
    ];
    insta::assert_snapshot!(scripts.map(read).join("\n"), @r#"
    2: there is no command `grpe`; did you mean grep?
    3: write `kubectl get pods -A`
    1: there is no command `kubeclt`; did you mean kubectl?
    3: there is no fault `NodeDwon`; did you mean NodeDown?
    3: syntax error: unexpected end of file
    2: unexpected EOF while looking for matching `''
    2: syntax error near unexpected token `fi'
    2: the line END that ends the file is missing
    1: "30" is not a duration; use a value such as 500ms, 30s or 1m30s
    1: answer `0`: options are numbered from 1
    1: write: name the file
    "#);
}

#[test]
fn what_a_script_defines_is_no_typo() {
    for script in [
        "first() { second; }\nsecond() { :; }\nfirst",
        "write /usr/local/bin/mine <<END\n#!/bin/sh\nEND\nmine",
        "command -v docker && docker ps",
        "source ./functions\nmine",
        "./mine",
    ] {
        assert!(Command::parse_script(script).is_ok(), "{}", read(script));
    }
}
