//! The tools of a node and of the workstation, against recordings of the real programs.
//!
//! `tools_recording.txt` has scripts after `$ `, each followed by what it printed on Debian 12,
//! with curl 8.5.0, in the C locale. The server that they asked is imitated here. Carriage returns
//! are left out.

use std::net::SocketAddr;
use std::sync::Arc;

use podlab_engine::{CauseId, SimDuration};
use podlab_machine::cri::*;
use podlab_machine::http::format_request;
use podlab_machine::runtime::login::Login;

use super::bench::Bench;

const RECORDING: &str = include_str!("tools_recording.txt");

/// What every script begins with.
const SETUP: &str = "mkdir /t; cd /t; exec 2>&1; H=10.0.0.50; U=http://$H:47180; ";

const PLAIN_PORT: u16 = 47_180;
const TLS_PORT: u16 = 47_181;
/// Packets to it are dropped. All other ports refuse connections.
const FILTERED_PORT: u16 = 47_182;

/// Runs a script on a machine, and returns all that it prints.
fn run_on(mut bench: Bench, live: StreamOptions, script: &str) -> String {
    let argv = vec!["bash".into(), "-c".into(), format!("{SETUP}{script}")];
    let login = Login {
        address: [10, 0, 0, 1].into(),
        dns: DnsConfig { nameservers: vec![[10, 0, 0, 254].into()], ..DnsConfig::default() },
        env: vec![("TERM".into(), "xterm".into())],
        command: ExecConfig { argv, live: Some(live), ..Default::default() },
    };
    bench.machine.log_in(bench.now, login, CauseId::NONE).unwrap();

    let mut output = Vec::new();
    for _ in 0..20_000 {
        bench.advance(SimDuration::from_millis(1));
        for event in std::mem::take(&mut bench.events) {
            match event.what {
                MachineEventKind::ExecOutput { bytes, .. } => output.extend_from_slice(&bytes),
                MachineEventKind::ExecFinished { .. } => {
                    return String::from_utf8_lossy(&output).replace('\r', "");
                }
                MachineEventKind::Outgoing { request, what, .. } => {
                    if let Some(result) = answer(what) {
                        bench.machine.complete_outgoing(bench.now, request, result);
                    }
                }
                _ => {}
            }
        }
    }
    format!("{}[never ended]", String::from_utf8_lossy(&output))
}

pub(super) fn run_in(bench: Bench, script: &str) -> String {
    run_on(bench, StreamOptions::default(), script)
}

pub(super) fn run(script: &str) -> String {
    run_in(Bench::new(), script)
}

fn run_at_terminal(script: &str) -> String {
    run_on(Bench::new(), StreamOptions { stdin: true, tty: true }, script)
}

/// `None` if no answer comes.
fn answer(what: Outgoing) -> Option<OutgoingResult> {
    match what {
        Outgoing::Dns { .. } => Some(OutgoingResult::Dns(DnsOutcome::NoSuchName(Vec::new()))),
        Outgoing::Echo { .. } => Some(OutgoingResult::Echo { routers: 0 }),
        Outgoing::Tcp { to } | Outgoing::Http { to, .. } if to.port() == FILTERED_PORT => None,
        Outgoing::Tcp { to } if is_open(to) => Some(OutgoingResult::Connected),
        Outgoing::Http { to, request } if is_open(to) => serve(&request),
        _ => Some(OutgoingResult::Refused),
    }
}

fn is_open(to: SocketAddr) -> bool {
    [PLAIN_PORT, TLS_PORT].contains(&to.port())
}

fn serve(request: &HttpRequest) -> Option<OutgoingResult> {
    let text = |status, body: &[u8]| {
        HttpResponse::text(status, body).with_header("Content-Type", "text/plain")
    };
    let mut response = match &*request.path {
        "/slow" => return None,
        "/reset" => return Some(OutgoingResult::Reset),
        "/missing" => text(404, b"no\n"),
        "/busy" => text(503, b"busy\n"),
        "/auth" => text(401, b"who\n"),
        "/moved" => HttpResponse::text(302, "moved\n").with_header("Location", "/echo"),
        "/loop" => HttpResponse::text(302, "").with_header("Location", "/loop"),
        path if path.starts_with("/echo") => {
            text(200, &[format_request(request), vec![b'\n']].concat())
        }
        _ => text(200, b"hello\n"),
    };

    response.certificate = (request.port == TLS_PORT).then(|| {
        let name = "CN=shop.example, O=x".to_owned();
        let names = vec!["shop.example".to_owned()];
        let valid = (1_700_000_000, 4_000_000_000);
        Arc::new(Certificate { subject: name.clone(), issuer: name, names, valid })
    });
    Some(OutgoingResult::Http(response))
}

#[test]
fn scripts_print_what_the_real_tools_print() {
    let recording = format!("\n{}", RECORDING.replace('\r', ""));
    let mut differences = String::new();

    for case in recording.split("\n$ ").skip(1) {
        let (script, expected) = case.split_once('\n').unwrap_or((case, ""));
        let printed = match script.strip_prefix(": at a terminal; ") {
            Some(script) => run_at_terminal(script),
            None => run(script),
        };
        if printed.trim_end_matches('\n') != expected.trim_end_matches('\n') {
            differences += &format!("$ {script}\n{expected}\n-- but podlab prints --\n{printed}\n");
        }
    }
    assert!(differences.is_empty(), "{differences}");
}

#[test]
fn every_client_honours_the_hosts_file_of_the_machine() {
    let script = "curl Shop.example:47180; echo \"$H shop.example shop # the shop\" >> /etc/hosts
        curl Shop.example:47180; wget -qO- shop:47180; getent hosts shop; getent hosts the
        nc -zv shop 47180; ping -c1 shop | head -1";
    insta::assert_snapshot!(run(script), @r"
    curl: (6) Could not resolve host: Shop.example
    hello
    hello
    10.0.0.50       shop.example shop
    Connection to shop (10.0.0.50) 47180 port [tcp/*] succeeded!
    PING shop (10.0.0.50) 56(84) bytes of data.
    ");
}

#[test]
fn sudo_and_su_change_the_variables_the_directory_and_the_user() {
    let script = r#"export A=1; echo 'ann:x:1000:0::/tmp:/bin/sh' >> /etc/passwd
        sudo B=2 sh -c 'echo "$A.$B.$SUDO_USER"'; sudo -E printenv A; sudo --preserve-env=A printenv A
        echo a | sudo tee -a f; sudo -i pwd; sudo -s echo 'a  b' '$HOME'; echo pwd | sudo su -
        sudo -Hu ann sh -c 'whoami; echo $HOME; sudo true'; su - ann -c pwd
        sudo -u bob true; sudo nope; echo $?"#;
    insta::assert_snapshot!(run(script), @r"
    .2.root
    1
    1
    a
    /root
    a  b /root
    /root
    ann
    /tmp
    ann is not in the sudoers file.
    /tmp
    sudo: unknown user bob
    sudo: nope: command not found
    1
    ");
}

#[test]
fn plain_ps_lists_only_the_processes_of_its_user_at_its_terminal() {
    let script = "echo 'ann:x:1000:0::/tmp:/bin/sh' >> /etc/passwd; sudo -u ann sleep 99 & sleep 1
        for options in '' x a ax -e; do ps $options | grep -c 'pts/0.*[0-9] sleep'; done";
    assert_eq!(run_at_terminal(script).replace('\r', ""), "0\n0\n1\n1\n1\n");
}

#[test]
fn cp_cannot_copy_what_its_user_cannot_read() {
    let script = "echo 'ann:x:1000:0::/tmp:/bin/sh' >> /etc/passwd; echo a > key; chmod 600 key
        sudo -u ann cp key /tmp/key";
    assert_eq!(run(script), "cp: cannot open 'key' for reading: Permission denied\n");
}

#[test]
fn a_missing_tool_is_explained_and_a_typo_corrected() {
    let script =
        "for name in kustomize gerp xyzzy; do /usr/lib/command-not-found -- $name; echo $?; done
        command -v kustomize python3 command-not-found";
    insta::assert_snapshot!(run(script), @r"
    podlab: kustomize is not part of this simulation.
    kubectl has it built in: kubectl kustomize DIR, kubectl apply -k DIR.
    127
    gerp: command not found
    podlab: did you mean grep?
    127
    xyzzy: command not found
    127
    ");
}

#[test]
fn help_lists_the_options_that_have_an_effect() {
    insta::assert_snapshot!(run("man basename; basename -z a; echo $?"), @r"
    Usage: basename [OPTION]... NAME [SUFFIX]
    Print a path without its directories.

      -a, --multiple                every operand is a name
      -s, --suffix=SUFFIX           remove SUFFIX; implies -a

    This is podlab's model of basename. The real one has more options.
    podlab: basename -z is not modelled; 'basename --help' lists the options that are
    1
    ");
}

#[test]
fn chance_is_the_same_in_every_run_and_differs_between_calls() {
    let script = "uuidgen; uuidgen; mktemp; mktemp; shuf -i 1-999999999999 -n 2";
    let printed = run(script);
    assert_eq!(printed, run(script));

    let lines: Vec<&str> = printed.lines().collect();
    assert!(lines.chunks(2).all(|pair| pair[0] != pair[1]), "{printed}");
}

#[test]
fn patterns_and_urls_that_explode_are_refused() {
    let script = r"echo aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaab | grep -P '^(a+)+$'; echo $?
        grep -P '((a{999}){999}){999}'; curl -s $U/'[1-999][1-999]'";
    insta::assert_snapshot!(run(script), @r"
    grep: (standard input): exceeded PCRE's backtracking limit
    2
    grep: regular expression is too large
    curl: (3) podlab expands a URL to at most 10000
    ");
}

#[test]
fn a_back_reference_that_explodes_is_an_error_and_changes_nothing() {
    let script = r#"a=$(printf %040d 0); p='\(0\+\)\+\1b'; echo $a > $a
        sed "/$p/!d" $a; echo $?; sed -i "s/$p//" $a 2>&1 | cut -c 1-19; wc -c < $a
        expr $a : "$p"; echo $?; find . ! -regex "./$p" -type f -delete; echo $?; ls | wc -l
        p='(0+)+\1b'; ([[ $a =~ $p ]]) 2>&1 | grep -c 'podlab gave up'"#;
    insta::assert_snapshot!(run(script), @"
    sed: podlab gave up on a regular expression that takes too many steps
    4
    sed: podlab gave up
    41
    expr: podlab gave up on a regular expression that takes too many steps
    3
    find: podlab gave up on a regular expression that takes too many steps
    1
    1
    1
    ");
}

#[test]
fn long_urls_are_refused_without_filling_the_memory() {
    let script = r#"long=$(printf %09000d {1..8}); curl "$long}" 2>&1 | head -1
        curl "$U/$long[1-9999]""#;
    insta::assert_snapshot!(run(script), @"
    curl: (3) unmatched close brace/bracket in URL position 72001:
    curl: (3) these URLs are more than podlab stores
    ");
}

#[test]
fn curl_names_its_files_after_the_choices_in_a_url() {
    let script = r#"curl -s -o 'f#2-#1#3' "$U/{a,b}[1-2]"; ls"#;
    assert_eq!(run(script), "f1-a#3\nf1-b#3\nf2-a#3\nf2-b#3\n");
}

/// The parts have the headers that curl 7.88.1 gives them.
#[test]
fn curl_posts_forms() {
    let script = r#"echo hi > a.txt; echo x > b.bin
        echo in | curl -s $U/echo -F 'a= b ' -F f=@a.txt -F 'g=<a.txt' -F 'h=@b.bin;filename=n"n' \
            -F 'k="v;w";type=text/x; charset=y' --form-string 's=@a;b' -F m=@- | grep -v ^--- | tr -d '\r' | grep .
        curl -F a $U; curl -F a=@none $U; curl -F a=b -d c $U; curl -F 'a=b;encoder=base64' $U
        curl --capath certs $U"#;
    insta::assert_snapshot!(run(script), @r#"
    POST /echo HTTP/1.1
    Host: 10.0.0.50:47180
    User-Agent: curl/8.5.0
    Accept: */*
    Content-Length: 892
    Content-Type: multipart/form-data; boundary=------------------------5cbng7ntxv876x5df8lmzp
    Content-Disposition: form-data; name="a"
    b
    Content-Disposition: form-data; name="f"; filename="a.txt"
    Content-Type: text/plain
    hi
    Content-Disposition: form-data; name="g"
    hi
    Content-Disposition: form-data; name="h"; filename="n%22n"
    Content-Type: application/octet-stream
    x
    Content-Disposition: form-data; name="k"
    Content-Type: text/x; charset=y
    v;w
    Content-Disposition: form-data; name="s"
    @a;b
    Content-Disposition: form-data; name="m"; filename="-"
    in
    Warning: Illegally formatted input field
    curl: option -F: is badly used here
    curl: try 'curl --help' or 'curl --manual' for more information
    curl: (26) Failed to open/read local data from file/application
    Warning: You can only select one HTTP request method! You asked for both POST 
    Warning: (-d, --data) and multipart formpost (-F, --form).
    podlab: curl -F does not model the parameter ;encoder=base64
    podlab: curl --capath is not modelled; 'curl --help' lists the options that are
    "#);
}
