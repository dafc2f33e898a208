//! `podlab export`: the learner's shop as a folder for a real cluster.

use std::fs;
use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use podlab_engine::SimDuration;
use podlab_session::Session;
use tempfile::TempDir;

use crate::harness::{Judge, isolated, podlab, program, real, slow, small_lesson};

/// A data folder with the export in `out`, after these kubectl commands in `first-deployment`.
fn exported(commands: &[&str]) -> TempDir {
    let mut session = Session::open(small_lesson("first-deployment"), 1).unwrap();
    for command in commands {
        session.kubectl(command);
        session.run_for(SimDuration::from_secs(1));
    }
    let data = TempDir::new().unwrap();
    fs::create_dir(data.path().join("attempts")).unwrap();
    fs::write(data.path().join("attempts/first-deployment-1.jsonl"), session.attempt_text())
        .unwrap();

    let (code, printed) = podlab(data.path(), "export out --lang en");
    assert!(code == 0 && printed.contains("what you built in first-deployment"), "{printed}");
    data
}

#[test]
fn the_learners_objects_are_written_with_images_that_nobody_else_can_publish() {
    let data = exported(&[
        "create deployment tea --image=docker.io/podlab/shop:1 --replicas=4",
        "expose deployment tea --port=80 --target-port=8080",
    ]);
    let read = |path| fs::read_to_string(data.path().join("out").join(path)).unwrap();
    insta::assert_snapshot!(
        read("manifests/tea.yaml")
            + "\n"
            + &read("images/shop/Dockerfile")
            + "\n"
            + &read("README.md")
    );

    let (code, printed) = podlab(data.path(), "export out");
    assert!(code == 2 && printed.contains("out is not empty"), "{printed}");
}

#[slow]
#[test]
fn without_an_attempt_the_shop_of_the_course_is_written_and_starts_in_an_empty_cluster() {
    let data = TempDir::new().unwrap();
    let (code, printed) = podlab(data.path(), "export out --lang en");
    assert!(code == 0 && printed.contains("You have not built a shop"), "{printed}");

    let (_, printed) = podlab(data.path(), "check out");
    assert!(!printed.contains("FAIL  kubectl") && !printed.contains("not healthy"), "{printed}");
    assert!(printed.contains("ok    deployment/stock"), "{printed}");
}

/// The program of an exported image, with nothing but busybox in its `PATH`.
struct Program {
    process: Child,
    port: u16,
}

impl Program {
    fn start(data: &Path, name: &str) -> Self {
        let port = TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap().port();
        let process = Command::new(data.join("sh"))
            .arg(data.join(format!("out/images/{name}/{name}.sh")))
            .env_clear()
            .env("PATH", data)
            .env("PORT", port.to_string())
            .env("HOSTNAME", format!("my-{name}"))
            .envs([("VERSION", "1"), ("GREETING", "茶-100%"), ("PASSWORD", "x")])
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        Self { process, port }
    }

    fn request(&self, path: &str) -> TcpStream {
        let mut tries = (0..600).filter_map(|_| {
            std::thread::sleep(Duration::from_millis(50));
            TcpStream::connect(("127.0.0.1", self.port)).ok()
        });
        let mut stream = tries.next().expect("the program listens");
        stream.write_all(format!("GET {path} HTTP/1.1\r\nHost: shop\r\n\r\n").as_bytes()).unwrap();
        stream
    }

    fn terminate(&self) {
        let id = self.process.id().to_string();
        Command::new(real(Judge::Busybox)).args(["kill", &id]).status().unwrap();
    }

    /// Waits until it has ended well, and has left nothing behind that holds its log open.
    fn log(&mut self) -> String {
        assert_eq!(self.process.wait().unwrap().code(), Some(0));
        std::io::read_to_string(self.process.stdout.take().unwrap()).unwrap()
    }
}

impl Drop for Program {
    fn drop(&mut self) {
        if matches!(self.process.try_wait(), Ok(None)) {
            self.terminate();
        }
    }
}

fn body(mut stream: TcpStream) -> String {
    let mut response = String::new();
    stream.read_to_string(&mut response).unwrap();
    let (head, body) = response.split_once("\r\n\r\n").unwrap();
    assert!(
        head.starts_with("HTTP/1.1 200") && head.contains(&format!("Length: {}\r", body.len()))
    );
    body.to_owned()
}

#[slow(busybox)]
#[test]
fn with_a_real_busybox_the_programs_answer_and_stop_as_in_the_lessons() {
    let data = exported(&["run tea --image=podlab/shop:1"]);
    let links =
        Command::new(real(Judge::Busybox)).args(["--install", "-s"]).arg(data.path()).status();
    assert!(links.unwrap().success());
    let mut idle = ["visitor", "idle"].map(|name| Program::start(data.path(), name));
    let mut servers =
        ["shop", "stock", "reviews", "web"].map(|name| Program::start(data.path(), name));

    let script = "for it in shop:8080 stock:9000 reviews:7000 web:8080; do name=${it%:*}
        kubectl run my-$name --image=podlab/$name:1 --env=GREETING=茶-100% --env=PASSWORD=x >/dev/null; sleep 10
        for path in ready tea; do kubectl exec my-$name -- wget -qO- localhost:${it#*:}/$path; done
    done";
    let simulated =
        isolated(program()).args(["sh", "--in", "first-deployment", "-c", script]).output();
    let answers =
        servers.iter().flat_map(|it| ["/ready", "/tea"].map(|path| body(it.request(path))));
    assert_eq!(String::from_iter(answers), String::from_utf8(simulated.unwrap().stdout).unwrap());

    // Connections are accepted in order, so the second answer shows that the first is under way.
    let slow = servers[3].request("/slow");
    assert_eq!(body(servers[3].request("/healthz")), "ok\n");
    servers.iter().chain(&idle).for_each(Program::terminate);
    assert_eq!(body(slow), "slow answer of my-web\n");

    let logs = servers.each_mut().map(Program::log);
    assert!(logs.iter().all(|log| log.contains("\"GET /tea\" 200")), "{logs:?}");
    assert!(logs[3].ends_with("\"GET /slow\" 200\nweb: drained, bye\n"), "{logs:?}");
    assert_eq!(idle.each_mut().map(Program::log), ["", ""]);
}

#[slow]
#[test]
fn what_runs_is_taken_and_what_stays_behind_is_named() {
    let lesson = r"apiVersion: podlab.dev/v1
kind: Scenario
metadata: {name: mine}
spec:
  title: Mine
  steps: [{say: Look.}]
  images: [{name: lab/web, from: 'nginx:1.27', tags: ['1']}]
  files:
    app/menu.yaml: '{apiVersion: v1, kind: ConfigMap, metadata: {name: menu}, data: {tea: stale}}'
    own/Dockerfile: FROM nginx:1.27
";
    let scenario = podlab_scenario::load::load("mine.yaml", lesson).unwrap();
    let mut session = Session::open(scenario.into(), 1).unwrap();
    let text = "docker build -t ann/tea:1 own".to_owned();
    let script = podlab_cluster::workstation::ScriptInput { number: 1, text, ..Default::default() };
    session.submit(podlab_cluster::Input::Script(script));
    session.run_for(SimDuration::from_secs(60));
    for command in [
        "create namespace monitoring",
        "create deployment board -n monitoring --image=lab/web:1",
        "run tea --image=ann/tea:1",
        "run plain --image=nginx:1.27",
        "create configmap menu --from-literal=tea=fresh",
        "create clusterrolebinding ann --clusterrole=view --user=ann",
    ] {
        session.kubectl(command);
        session.run_for(SimDuration::from_secs(1));
    }
    let data = TempDir::new().unwrap();
    fs::write(data.path().join("mine.jsonl"), session.attempt_text()).unwrap();

    let (code, printed) = podlab(data.path(), "export out --from mine.jsonl --lang en");
    assert_eq!(code, 0, "{printed}");
    for (path, expected) in [
        ("manifests/00-setup.yaml", "name: monitoring"),
        ("manifests/board.yaml", "image: localhost/lab/web:1"),
        ("manifests/tea.yaml", "image: localhost/ann/tea:1"),
        ("manifests/plain.yaml", "image: nginx:1.27"),
        ("manifests/menu.yaml", "tea: fresh"),
        ("README.md", "no Dockerfile for localhost/ann/tea:1"),
        ("README.md", "not exported: clusterrolebinding/ann."),
        ("README.md", "live versions were exported: configmap/menu."),
    ] {
        let text = fs::read_to_string(data.path().join("out").join(path)).expect(path);
        assert!(text.contains(expected), "{expected}\n{text}");
    }
    assert!(printed.contains("not exported: clusterrolebinding/ann"), "{printed}");
}
