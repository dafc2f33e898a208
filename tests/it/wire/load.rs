//! Load test with many concurrent watches and requests: no lost events, bounded memory growth, low
//! latency.
//!
//! The measurement proper takes a minute and an optimised build:
//! `cargo test --release --test it -- --ignored --nocapture wire::load`.

use std::collections::BTreeMap;
use std::io::{BufRead, BufReader};
use std::process::{Child, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use futures_util::StreamExt;
use k8s_openapi::api::core::v1::{ConfigMap, Namespace};
use kube::api::{
    DeleteParams, ListParams, Patch, PatchParams, PostParams, WatchEvent, WatchParams,
};
use kube::config::{KubeConfigOptions, Kubeconfig};
use kube::{Api, Client, Config, ResourceExt};
use podlab_engine::Sort;
use serde_json::json;
use tokio::sync::watch;

use crate::harness::{isolated, slow};

/// Each watch covers one of these namespaces.
const NAMESPACES: usize = 20;

#[derive(Clone, Copy)]
struct LoadPlan {
    watches: usize,
    /// Requests per second.
    rate: usize,
    seconds: usize,
}

#[derive(Default)]
struct Report {
    /// Sorted, by verb.
    latencies: BTreeMap<&'static str, Vec<Duration>>,
    failures: Vec<String>,
    /// Events that watches should have seen, and those that they did.
    expected: usize,
    seen: usize,
    /// Memory of the server, in KiB, each second.
    memory: Vec<u64>,
    /// How long the requests took to be sent.
    took: Duration,
}

/// Runs in a separate process so that its memory can be measured.
struct Server {
    child: Child,
    folder: tempfile::TempDir,
}

impl Server {
    fn start() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let program =
            std::env::var("PODLAB").unwrap_or_else(|_| env!("CARGO_BIN_EXE_podlab").to_owned());
        let mut child = isolated(program)
            .args(["serve", "--nodes", "3", "--kubeconfig"])
            .arg(folder.path().join("config"))
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let mut lines = BufReader::new(child.stdout.take().unwrap()).lines();
        assert_eq!(lines.next().unwrap().unwrap(), "ready");
        Self { child, folder }
    }

    /// Resident memory in KiB; `None` without `/proc`.
    fn memory(&self) -> Option<u64> {
        let status = std::fs::read_to_string(format!("/proc/{}/status", self.child.id())).ok()?;
        let line = status.lines().find(|line| line.starts_with("VmRSS:"))?;
        line.split_whitespace().nth(1)?.parse().ok()
    }

    async fn client(&self) -> Client {
        let file = Kubeconfig::read_from(self.folder.path().join("config")).unwrap();
        let config =
            Config::from_custom_kubeconfig(file, &KubeConfigOptions::default()).await.unwrap();
        Client::try_from(config).unwrap()
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        drop(self.child.kill());
        drop(self.child.wait());
    }
}

fn namespace_name(namespace: usize) -> String {
    format!("load-{namespace}")
}

fn config(name: &str) -> ConfigMap {
    podlab_model::from_value(
        json!({"metadata": {"name": name}, "data": {"number": "0", "text": "x".repeat(200)}}),
    )
    .unwrap()
}

fn run_plan(plan: LoadPlan) -> Report {
    let server = Server::start();
    let runtime =
        tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build().unwrap();
    runtime.block_on(async { run_against(plan, &server).await })
}

async fn run_against(plan: LoadPlan, server: &Server) -> Report {
    let client = server.client().await;
    let namespaces: Api<Namespace> = Api::all(client.clone());
    for number in 0..NAMESPACES {
        let namespace =
            podlab_model::from_value(json!({"metadata": {"name": namespace_name(number)}}))
                .unwrap();
        namespaces.create(&PostParams::default(), &namespace).await.unwrap();
        let configs: Api<ConfigMap> = Api::namespaced(client.clone(), &namespace_name(number));
        configs.create(&PostParams::default(), &config("shared")).await.unwrap();
    }
    // Each watch counts the events in its namespace until it is stopped.
    let seen = Arc::new(AtomicUsize::new(0));
    let (stop, stopped) = watch::channel(());
    let opened = Arc::new(AtomicUsize::new(0));
    let ready = plan.watches;
    let watches: Vec<_> = (0..plan.watches)
        .map(|number| {
            let (configs, seen, opened, mut stopped): (Api<ConfigMap>, _, _, _) = (
                Api::namespaced(client.clone(), &namespace_name(number % NAMESPACES)),
                Arc::clone(&seen),
                Arc::clone(&opened),
                stopped.clone(),
            );
            tokio::spawn(async move {
                let from = configs.list(&ListParams::default()).await.unwrap().metadata.resource_version.unwrap();
                let mut events = configs.watch(&WatchParams::default(), &from).await.unwrap().boxed();
                opened.fetch_add(1, Ordering::SeqCst);
                let mut last = 0;
                let mut failures = Vec::new();
                loop {
                    let event = tokio::select! { event = events.next() => event, _ = stopped.changed() => break };
                    match event {
                        Some(Ok(WatchEvent::Added(one) | WatchEvent::Modified(one) | WatchEvent::Deleted(one))) => {
                            let revision = one.resource_version().unwrap_or_default().parse::<u64>().unwrap_or(0);
                            if revision <= last {
                                failures.push(format!("revision {revision} after {last}"));
                            }
                            last = revision;
                            seen.fetch_add(1, Ordering::SeqCst);
                        }
                        Some(Ok(WatchEvent::Bookmark(_))) => {}
                        other => {
                            failures.push(format!("a watch said {other:?}"));
                            break;
                        }
                    }
                }
                failures
            })
        })
        .collect();
    while opened.load(Ordering::SeqCst) < ready {
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    let mut report = Report::default();
    send_requests(plan, server, &client, &mut report).await;
    // Wait for the events still in flight.
    let per_namespace = |namespace: usize| {
        (0..plan.watches).filter(|watch| watch % NAMESPACES == namespace).count()
    };
    report.expected = (0..plan.rate * plan.seconds)
        .filter(|number| is_write(*number))
        .map(|number| per_namespace(number % NAMESPACES) * event_count(number))
        .sum();
    let started = Instant::now();
    while seen.load(Ordering::SeqCst) < report.expected
        && started.elapsed() < Duration::from_secs(20)
    {
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    tokio::time::sleep(Duration::from_millis(500)).await;
    drop(stop);
    for watch in watches {
        report.failures.extend(watch.await.unwrap());
    }
    report.seen = seen.load(Ordering::SeqCst);
    report
}

/// Every third request is a write; every fifth write creates and deletes an object.
fn is_write(number: usize) -> bool {
    number.is_multiple_of(3)
}

fn event_count(number: usize) -> usize {
    if number.is_multiple_of(15) { 2 } else { 1 }
}

/// Sends requests on schedule, without waiting for earlier responses.
async fn send_requests(plan: LoadPlan, server: &Server, client: &Client, report: &mut Report) {
    let started = Instant::now();
    let total = plan.rate * plan.seconds;
    let mut in_flight = Vec::with_capacity(total);
    for number in 0..total {
        let at = Duration::from_micros(1_000_000 * number as u64 / plan.rate as u64);
        tokio::time::sleep(at.saturating_sub(started.elapsed())).await;
        if number % plan.rate == 0 {
            report.memory.extend(server.memory());
        }
        let configs: Api<ConfigMap> =
            Api::namespaced(client.clone(), &namespace_name(number % NAMESPACES));
        in_flight.push(tokio::spawn(send_request(configs, number)));
    }
    report.took = started.elapsed();
    for request in in_flight {
        match request.await.unwrap() {
            Ok((verb, took)) => report.latencies.entry(verb).or_default().push(took),
            Err(error) => report.failures.push(error.to_string()),
        }
    }
    report.memory.extend(server.memory());
    report.latencies.values_mut().for_each(|latencies| latencies.stable_sort());
}

async fn send_request(
    configs: Api<ConfigMap>,
    number: usize,
) -> kube::Result<(&'static str, Duration)> {
    let started = Instant::now();
    let verb = match number {
        _ if number.is_multiple_of(15) => {
            let name = format!("one-{number}");
            configs.create(&PostParams::default(), &config(&name)).await?;
            let took = started.elapsed();
            configs.delete(&name, &DeleteParams::default()).await?;
            return Ok(("create", took));
        }
        _ if is_write(number) => {
            let patch = Patch::Merge(json!({"data": {"number": number.to_string()}}));
            configs.patch("shared", &PatchParams::default(), &patch).await?;
            "patch"
        }
        _ if number % 3 == 1 => {
            configs.get("shared").await?;
            "get"
        }
        _ => {
            configs.list(&ListParams::default()).await?;
            "list"
        }
    };
    Ok((verb, started.elapsed()))
}

impl Report {
    fn text(&self) -> String {
        let at = |latencies: &[Duration], percent: usize| {
            latencies[(latencies.len() - 1) * percent / 100].as_secs_f64() * 1e3
        };
        let mut text = format!(
            "sent in {:.1} s; {} of {} events seen\n",
            self.took.as_secs_f64(),
            self.seen,
            self.expected
        );
        for (verb, latencies) in &self.latencies {
            text += &format!(
                "{verb:>7}: {:>6} times; p50 {:.1} ms, p90 {:.1} ms, p99 {:.1} ms, longest {:.1} ms\n",
                latencies.len(),
                at(latencies, 50),
                at(latencies, 90),
                at(latencies, 99),
                at(latencies, 100)
            );
        }
        let memory: Vec<_> = self.memory.iter().map(|kib| (kib / 1024).to_string()).collect();
        text + &format!("memory of the server, MiB each second: {}\n", memory.join(" "))
    }

    fn assert_nothing_lost(&self) {
        assert!(
            self.failures.is_empty(),
            "{} failures: {:?}",
            self.failures.len(),
            &self.failures[..1]
        );
        assert_eq!(self.seen, self.expected, "{}", self.text());
    }
}

#[slow]
#[test]
fn nothing_is_lost_in_a_few_seconds() {
    run_plan(LoadPlan { watches: 40, rate: 40, seconds: 3 }).assert_nothing_lost();
}

#[test]
#[ignore = "takes more than a minute, and an optimised build"]
fn two_hundred_watches_and_five_hundred_requests_a_second_for_a_minute() {
    let report = run_plan(LoadPlan { watches: 200, rate: 500, seconds: 60 });
    eprintln!("{}", report.text());
    report.assert_nothing_lost();
    // History, journal and causes are kept on purpose, so that a run can be rewound: a request
    // costs some KiB (a third of these write), and no more later than at the start.
    let grown =
        report.memory.last().unwrap_or(&0).saturating_sub(*report.memory.first().unwrap_or(&0));
    assert!(grown / 30 < 6 * 1024, "{} KiB for each thousand requests", grown / 30);
    let slowest = report
        .latencies
        .values()
        .map(|latencies| latencies[(latencies.len() - 1) * 99 / 100])
        .max()
        .unwrap();
    assert!(slowest < Duration::from_millis(500), "{}", report.text());
}
