//! Tests of streaming with the real kubectl (exec, attach, cp, port-forward, debug, `logs -f`) and
//! of replaying it.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::process::{Child, Stdio};
use std::time::Duration;

use podlab_engine::{Journal, SimDuration, Sort};
use podlab_session::history::history;
use podlab_session::{Input, Session};

use super::ServedCluster;
use super::socket::Socket;
use crate::harness::{Judge, isolated, needs, real, slow};

/// What kubectl says before it shows what an attached container writes.
const HINT: &str = "try pressing enter.";
/// The prompt of a shell of busybox.
const ASH: &str = "/ # ";

/// A cluster with one Pod of nginx, ready.
fn with_web() -> ServedCluster {
    let served = ServedCluster::start(real(Judge::Kubectl));
    assert_output(&served, "run web --image=nginx --labels=app=web", "pod/web created");
    assert_output(&served, "wait pod/web --for=condition=Ready --timeout=60s", "condition met");
    served
}

fn assert_output(served: &ServedCluster, line: &str, wanted: &str) -> String {
    let ran = served.run(line);
    assert!(ran.out.contains(wanted) && ran.code == 0, "kubectl {line}\nwanted: {wanted}\n{ran:?}");
    ran.out
}

/// A running kubectl that is killed on drop.
struct BackgroundKubectl {
    child: Child,
    lines: BufReader<std::process::ChildStdout>,
}

impl BackgroundKubectl {
    fn start(served: &ServedCluster, line: &str) -> Self {
        let mut child = isolated("sh")
            .args(["-c", &format!("exec \"$KUBECTL\" {line} 2>&1")])
            .envs(served.env_vars())
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let lines = BufReader::new(child.stdout.take().unwrap());
        Self { child, lines }
    }

    fn read_line_with(&mut self, wanted: &str) -> String {
        let mut all = String::new();
        loop {
            let before = all.len();
            assert!(self.lines.read_line(&mut all).unwrap() > 0, "{wanted:?} never came:\n{all}");
            if all[before..].contains(wanted) {
                return all[before..].trim_end().to_owned();
            }
        }
    }

    /// Forwards to a port of the Pod; the local one is any that is free.
    fn forward(served: &ServedCluster, target: &str) -> (Self, u16) {
        let mut forward = Self::start(served, &format!("port-forward {target}"));
        let output = forward.read_line_with("Forwarding from 127.0.0.1:");
        let port = output
            .split(':')
            .nth(1)
            .and_then(|rest| rest.split(' ').next())
            .unwrap()
            .parse()
            .unwrap();
        (forward, port)
    }
}

impl Drop for BackgroundKubectl {
    fn drop(&mut self) {
        drop(self.child.kill());
        drop(self.child.wait());
    }
}

/// Returns the raw response; empty if the connection was closed.
fn http_get(port: u16, path: &str) -> String {
    let mut stream = TcpStream::connect(("127.0.0.1", port)).unwrap();
    stream.set_read_timeout(Some(Duration::from_secs(20))).unwrap();
    write!(stream, "GET {path} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n").unwrap();
    let mut text = String::new();
    drop(stream.read_to_string(&mut text));
    text
}

#[slow(kubectl)]
#[test]
fn a_command_has_a_terminal_or_pipes() {
    let served = with_web();
    let keys = [
        ("# ", "echo hello there\r"),
        ("\nhello there", "sleep 1000\r"),
        ("sleep 1000", "\x03"),
        ("# ", "cat\r"),
        ("cat", "back\r"),
        ("\nback", "\x04"),
        ("# ", "echo $((20 + 22))\r"),
        ("\n42", "exit 3\r"),
    ];
    let ran = served.in_terminal("exec -it web -- sh", &keys);
    assert!(ran.out.contains("command terminated with exit code 3") && ran.code == 3, "{ran:?}");
    let ran = served.in_terminal(
        "exec -it web -- bash",
        &[("root@web:/# ", "echo $0\r"), ("root@web:/# ", "\x04")],
    );
    // Like the real bash 5.2, it turns bracketed paste off before it runs a line.
    assert!(ran.out.contains("\n\x1b[?2004lbash\r\n") && ran.code == 0, "{ran:?}");

    let ran = served.run("exec web -- sh -c 'echo out; echo err >&2; exit 4'");
    // kubectl copies the two streams side by side.
    assert!(ran.out.contains("out\n") && ran.out.contains("err\n") && ran.code == 4, "{ran:?}");
    assert!(ran.out.ends_with("command terminated with exit code 4\n"), "{ran:?}");
    let ran = served
        .run_with_stdin("exec -i web -- sh -c 'read line; echo \"<$line>\"'", "what is read\n");
    assert_eq!(ran.out, "<what is read>\n");
    let ran = served.run("exec web -- nonsense");
    assert!(ran.out.contains("exec: \"nonsense\": executable file not found in $PATH"), "{ran:?}");
}

#[slow(kubectl)]
#[test]
fn people_attach_to_what_runs() {
    let served = with_web();
    let keys = [(HINT, "\r"), (ASH, "echo $HOSTNAME\r"), ("\nbox\r", "exit\r")];
    let ran = served.in_terminal("run box --image=busybox -it --rm -- sh", &keys);
    assert!(ran.out.contains("pod \"box\" deleted") && ran.code == 0, "{ran:?}");

    assert_output(
        &served,
        "run shell --image=busybox -i --tty --attach=false -- sh",
        "pod/shell created",
    );
    assert_output(&served, "wait pod/shell --for=condition=Ready --timeout=60s", "condition met");
    let keys = [(HINT, "\r"), (ASH, "name=value\r"), (ASH, "echo it is $name; exit\r")];
    let ran = served.in_terminal("attach -it shell", &keys);
    assert!(ran.out.contains("it is value"), "{ran:?}");

    // Ctrl-P Ctrl-Q detaches and leaves the container running, if this kubectl supports it.
    assert_output(
        &served,
        "run stays --image=busybox -i --tty --attach=false -- sh",
        "pod/stays created",
    );
    assert_output(&served, "wait pod/stays --for=condition=Ready --timeout=60s", "condition met");
    if served.run("attach --help").out.contains("--detach-keys") {
        let ran = served.in_terminal("attach -it stays", &[(HINT, "\r"), (ASH, "\x10\x11")]);
        assert_eq!(ran.code, 0, "{ran:?}");
        assert_output(&served, "get pod stays", "1/1     Running   0");
    }

    let ran = served.run(
        "run once --image=busybox --restart=Never --attach -- sh -c 'sleep 1; echo told; exit 5'",
    );
    assert!(ran.out.contains("told") && ran.code == 5, "{ran:?}");
    let counts = "run counter --image=busybox -- sh -c 'while sleep 1; do echo again; done'";
    assert_output(&served, counts, "pod/counter created");
    assert_output(&served, "wait pod/counter --for=condition=Ready --timeout=60s", "condition met");
    assert_eq!(
        BackgroundKubectl::start(&served, "attach counter").read_line_with("again"),
        "again"
    );
}

#[slow(kubectl)]
#[test]
fn files_are_copied_both_ways() {
    let served = with_web();
    let here = |name: &str| served.folder.path().join(name);
    let bytes: Vec<u8> =
        (0..200_000u32).map(|number| (number.wrapping_mul(2_654_435_761) >> 13) as u8).collect();
    std::fs::create_dir_all(here("there/deep")).unwrap();
    std::fs::write(here("there/deep/noise"), &bytes).unwrap();
    std::fs::write(here("there/page"), "a page\n").unwrap();
    assert_output(&served, "cp there web:/tmp/", "");
    assert_output(&served, "exec web -- cat /tmp/there/page", "a page\n");
    assert_output(&served, "cp web:/tmp/there back", "");
    assert_eq!(std::fs::read(here("back/deep/noise")).unwrap(), bytes);
    assert_output(&served, "cp there/page web:/usr/share/nginx/html/index.html", "");
    assert_output(&served, "cp web:/usr/share/nginx/html/index.html again", "");
    assert_eq!(std::fs::read_to_string(here("again")).unwrap(), "a page\n");
    // What kubectl cp says of it depends on whether it sees the end of the archive or that of the
    // command first.
    let ran = served.run("exec web -- tar cf - /none");
    assert!(
        ran.out.contains("tar: /none: Cannot stat: No such file or directory") && ran.code == 2,
        "{ran:?}"
    );
}

#[slow(kubectl)]
#[test]
fn ports_are_forwarded() {
    let served = with_web();
    let (mut forward, port) = BackgroundKubectl::forward(&served, "pod/web :80");
    let text = http_get(port, "/");
    assert!(
        text.starts_with("HTTP/1.1 200 OK\r\n") && text.contains("Welcome to nginx!"),
        "{text}"
    );
    assert!(http_get(port, "/none").starts_with("HTTP/1.1 404 Not Found\r\n"));
    forward.read_line_with("Handling connection for");
    // Concurrent connections.
    let several: Vec<_> = (0..8).map(|_| std::thread::spawn(move || http_get(port, "/"))).collect();
    for one in several {
        assert!(one.join().unwrap().contains("Welcome to nginx!"));
    }
    assert_output(&served, "expose pod web --port=8080 --target-port=80", "service/web exposed");
    let (_service, port) = BackgroundKubectl::forward(&served, "service/web :8080");
    assert!(http_get(port, "/").contains("Welcome to nginx!"));

    // Through the API server's `proxy` subresource.
    let service = "get --raw /api/v1/namespaces/default/services/web:8080/proxy/";
    assert_output(&served, service, "Welcome to nginx!");
    assert_output(
        &served,
        "get --raw /api/v1/namespaces/default/pods/web/proxy/index.html",
        "Welcome to nginx!",
    );
    let ran = served.run("get --raw /api/v1/namespaces/default/pods/web:81/proxy/");
    let refused =
        "Error from server (ServiceUnavailable): error trying to reach service: dial tcp 10.244.";
    assert!(
        ran.out.contains(refused) && ran.out.contains(":81: connect: connection refused"),
        "{ran:?}"
    );
    let ran = served.run("get --raw /api/v1/namespaces/default/services/web:9/proxy/");
    assert!(ran.out.contains("no service port \"9\" found for service \"web\""), "{ran:?}");

    let (mut refused, port) = BackgroundKubectl::forward(&served, "pod/web :81");
    assert_eq!(http_get(port, "/"), "");
    let output = refused.read_line_with("an error occurred forwarding");
    assert!(output.contains("connection refused"), "{output}");
}

#[needs(kubectl)]
#[test]
fn a_server_behind_a_forwarded_port_sees_a_connection_open_and_close() {
    let served = ServedCluster::start(real(Judge::Kubectl));
    let tester = "--image=registry.k8s.io/e2e-test-images/agnhost:2.53 --restart=Never \
                  --env=BIND_PORT=80 --env=CHUNKS=2 --env=CHUNK_SIZE=3 --env=CHUNK_INTERVAL=1";
    served.run_ok(&format!("run talker {tester} -- port-forward-tester"));
    served.run_ok(&format!(
        "run reader {tester} --env=EXPECTED_CLIENT_DATA=a -- port-forward-tester"
    ));
    served.skip(30);

    let (_forward, port) = BackgroundKubectl::forward(&served, "talker :80");
    let stream = TcpStream::connect(("127.0.0.1", port)).unwrap();
    stream.set_read_timeout(Some(Duration::from_secs(20))).unwrap();
    assert_eq!(std::io::read_to_string(stream).unwrap(), "xxxxxx");

    let (_forward, port) = BackgroundKubectl::forward(&served, "reader :80");
    drop(TcpStream::connect(("127.0.0.1", port)).unwrap());
    served.run_until("logs reader", "Expected to read 1 bytes from client, but got 0");
}

#[needs(kubectl)]
#[test]
fn a_forwarded_port_passes_on_each_part_of_a_slow_response_when_it_is_written() {
    let served = ServedCluster::start(real(Judge::Kubectl));
    served.run_ok(
        "run talker --image=registry.k8s.io/e2e-test-images/agnhost:2.53 --env=BIND_PORT=80 \
         --env=CHUNKS=2 --env=CHUNK_SIZE=3 --env=CHUNK_INTERVAL=60000 -- port-forward-tester",
    );
    served.skip(30);

    let (_forward, port) = BackgroundKubectl::forward(&served, "talker :80");
    let mut stream = TcpStream::connect(("127.0.0.1", port)).unwrap();
    stream.set_read_timeout(Some(Duration::from_secs(20))).unwrap();
    let mut first = [0; 6];
    assert_eq!(stream.read(&mut first).unwrap(), 3);

    served.skip(60);
    assert_eq!(std::io::read_to_string(stream).unwrap(), "xxx");
}

#[slow(kubectl)]
#[test]
fn forwarded_ports_carry_other_protocols() {
    let served = ServedCluster::start(real(Judge::Kubectl));
    for line in [
        "web --image=nginx",
        "cache --image=redis",
        "db --image=postgres --env=POSTGRES_PASSWORD=secret",
    ] {
        served.run_ok(&format!("run {line}"));
    }
    served.skip(30);
    let talk = |target: &str, dialogue: &[(&str, &str)]| {
        let (_forward, port) = BackgroundKubectl::forward(&served, target);
        let mut stream = TcpStream::connect(("127.0.0.1", port)).unwrap();
        stream.set_read_timeout(Some(Duration::from_secs(20))).unwrap();
        for (sent, wanted) in dialogue {
            stream.write_all(sent.as_bytes()).unwrap();
            let mut received = Vec::new();
            let mut byte = [0];
            while !received.ends_with(wanted.as_bytes()) {
                assert!(
                    stream.read_exact(&mut byte).is_ok(),
                    "{sent:?}: {}",
                    received.escape_ascii()
                );
                received.extend(byte);
            }
        }
    };
    talk("web :80", &[("hello\n", "400 Bad Request")]);
    talk(
        "cache :6379",
        &[
            ("MULTI\r\nINC", "+OK\r\n"),
            ("R visits\r\n", "+QUEUED\r\n"),
            ("EXEC\r\n", "*1\r\n:1\r\n"),
        ],
    );
    let login = ("\0\0\0\x17\0\x03\0\0user\0postgres\0\0", "Z\0\0\0\x05I");
    talk("db :5432", &[login, ("Q\0\0\0\x0fselect 6*7\0", "42C\0\0\0\x0dSELECT 1\0")]);
}

#[slow(kubectl)]
#[test]
fn what_runs_can_be_looked_into() {
    let served = with_web();
    let keys = [
        (HINT, "\r"),
        (ASH, "ps\r"),
        ("nginx", "wget -qO- localhost | grep Thank\r"),
        ("Thank you", "exit\r"),
    ];
    let ran = served.in_terminal("debug -it web --image=busybox --target=web -c looker", &keys);
    assert!(
        ran.out.contains("the ephemeral container will not be restarted") && ran.code == 0,
        "{ran:?}"
    );
    served.run_until("describe pod web", "Completed");
    assert_output(&served, "get pod web -o jsonpath={.spec.ephemeralContainers[*].name}", "looker");
    assert_output(&served, "get pod web", "1/1     Running");

    let line = "debug -it web --image=busybox --copy-to=copy --share-processes";
    let keys = [(HINT, "\r"), (ASH, "ps\r"), ("nginx", "exit\r")];
    let ran = served.in_terminal(line, &keys);
    assert_eq!(ran.code, 0, "{ran:?}");
    assert_output(&served, "get pod copy -o jsonpath={.spec.containers[*].image}", "nginx busybox");

    let keys = [(HINT, "\r"), (ASH, "ls /host\r"), ("etc", "exit\r")];
    let ran = served.in_terminal("debug node/node-1 -it --image=busybox", &keys);
    assert!(
        ran.out.contains("Creating debugging pod node-debugger-node-1-") && ran.code == 0,
        "{ran:?}"
    );
}

#[slow(kubectl)]
#[test]
fn logs_go_on_and_are_cut() {
    let served = with_web();
    let counts = "run counter --image=busybox -- sh -c 'while true; do i=$((i+1)); echo line $i; sleep 1; done'";
    assert_output(&served, counts, "pod/counter created");
    assert_output(&served, "wait pod/counter --for=condition=Ready --timeout=60s", "condition met");
    let mut follows = BackgroundKubectl::start(&served, "logs -f counter");
    for number in 1..=3 {
        assert_eq!(follows.read_line_with("line"), format!("line {number}"));
    }
    let all = served.run("logs counter").out;
    assert!(all.starts_with("line 1\nline 2\nline 3\n"), "{all}");
    assert_eq!(served.run("logs counter --tail=1").out.lines().count(), 1);
    assert!(served.run("logs counter --since=2s").out.lines().count() <= 3);
    let stamped =
        assert_output(&served, "logs counter --timestamps --limit-bytes=60", "Z line 1\n");
    assert_eq!(stamped.len(), 60, "{stamped}");
    let labelled = assert_output(
        &served,
        "logs -l app=web --all-containers --prefix --tail=1",
        "[pod/web/web] ",
    );
    assert_eq!(labelled.lines().count(), 1);
    let ran = served.run("logs counter --previous");
    assert!(
        ran.out.contains("previous terminated container \"counter\" in pod \"counter\" not found"),
        "{ran:?}"
    );
    let ends = "run fails --image=busybox -- sh -c 'echo once more; exit 1'";
    assert_output(&served, ends, "pod/fails created");
    served.run_until("get pod fails", "CrashLoopBackOff");
    assert_output(&served, "logs fails --previous", "once more\n");
}

#[slow(kubectl)]
#[test]
fn a_user_who_may_only_create_streams_gets_them_over_spdy() {
    let served = with_web();
    grant_streams(&served, "create");

    let ran =
        served.run_with_stdin("--as=ann exec -i web -- sh -c 'cat; echo b >&2; exit 3'", "a\n");
    let mut lines: Vec<&str> = ran.out.lines().collect();
    lines.stable_sort();
    assert_eq!((ran.code, lines), (3, vec!["a", "b", "command terminated with exit code 3"]));

    served.run_ok("--as=ann cp web:/etc/nginx/nginx.conf copy");
    assert!(std::fs::read_to_string(served.folder.path().join("copy")).unwrap().contains("http {"));

    let (_forward, port) = BackgroundKubectl::forward(&served, "--as=ann web :80");
    let mut connection = TcpStream::connect(("127.0.0.1", port)).unwrap();
    connection.write_all(b"GET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n").unwrap();
    let page = std::io::read_to_string(connection).unwrap();
    assert!(page.contains("Welcome to nginx"), "{page}");
}

/// Lets the user `ann` read Pods, and use `verb` on their streams.
fn grant_streams(served: &ServedCluster, verb: &str) {
    let streams = "pods/exec,pods/attach,pods/portforward";
    served.run_ok(&format!("create role streams --verb={verb} --resource={streams}"));
    served.run_ok("create rolebinding streams --role=streams --user=ann");
    served.run_ok("create rolebinding view --clusterrole=view --user=ann");
}

#[slow(kubectl)]
#[test]
fn a_user_who_may_only_get_streams_is_refused() {
    let served = with_web();
    grant_streams(&served, "get");

    for line in ["exec web -- ls", "attach web", "port-forward web :80"] {
        let ran = served.run(&format!("--as=ann {line}"));
        assert!(ran.out.contains("cannot create resource") && ran.code != 0, "{line}: {ran:?}");
    }
}

#[slow(kubectl)]
#[test]
fn a_text_frame_is_input_like_a_binary_one() {
    let served = with_web();
    let mut socket = Socket::open(&served);
    let path = "/api/v1/namespaces/default/pods/web/exec?command=sh&stdin=true&stdout=true";
    let headers = "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n\
        Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\nSec-WebSocket-Protocol: v4.channel.k8s.io";
    assert_eq!(socket.request_with(&served, "GET", path, headers).code, 101);

    // A final text frame with a mask of zeros, for channel 0.
    let text = b"\0echo $((6 * 7))\n";
    assert!(socket.send(&[&[0x81, 0x80 | text.len() as u8, 0, 0, 0, 0], &text[..]].concat()));
    let output = socket.read_until(b"\n");
    assert!(output.ends_with(b"\x0142\n"), "{output:?}");
}

#[slow(kubectl)]
#[test]
fn what_was_typed_and_forwarded_can_be_replayed() {
    let served = with_web();
    let typed = [("# ", "echo written > /tmp/file; sleep 1\r"), ("# ", "exit\r")];
    assert_eq!(served.in_terminal("exec -it web -- sh", &typed).code, 0);
    let keys = [(HINT, "\r"), (ASH, "echo attached; exit\r")];
    assert_eq!(
        served.in_terminal("run box --image=busybox -it --restart=Never -- sh", &keys).code,
        0
    );
    let (forward, port) = BackgroundKubectl::forward(&served, "pod/web :80");
    assert!(http_get(port, "/").contains("Welcome"));
    drop(forward);
    let keys = [(HINT, "\r"), (ASH, "exit\r")];
    assert_eq!(served.in_terminal("debug -it web --image=busybox --target=web", &keys).code, 0);
    assert_output(&served, "logs web --tail=1", "");

    let (live, again, middle) = served.with_session(|session| {
        let text = serde_json::to_string(session.journal()).unwrap();
        let journal: Journal<Input> = serde_json::from_str(&text).unwrap();
        let has = |is: fn(&Input) -> bool| journal.entries().iter().any(|entry| is(&entry.input));
        assert!(has(|input| matches!(input, Input::StreamData { .. })));
        assert!(has(|input| matches!(input, Input::Forward { request: Some(_), .. })));
        assert!(has(|input| matches!(input, Input::Resize { .. })));
        let mut replay =
            Session::open(std::sync::Arc::clone(session.scenario()), session.seed()).unwrap();
        for entry in journal.entries() {
            replay.run_until(entry.at);
            replay.submit(entry.input.clone());
        }
        replay.run_until(session.present());
        let live = history(session.cluster());
        // Viewing a past instant must match too.
        let at = session.present().saturating_sub(SimDuration::from_secs(3));
        session.look_at(at);
        let past = history(session.cluster());
        session.look_at_present();
        let upto: Vec<_> = live.entries().iter().filter(|mark| mark.at <= at).cloned().collect();
        let middle = past.entries().to_vec() == upto;
        (live, history(replay.cluster()), middle)
    });
    assert_eq!(live.first_divergence(&again).map(|divergence| divergence.to_string()), None);
    assert!(middle, "looking back shows another past");
}
