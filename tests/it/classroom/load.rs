//! Many seats that type at once, while servers are killed. `docs/how-it-works/performance.md` has
//! the figures of the large runs.

use std::io::Write;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use podlab_classroom::protocol::PODLAB_VERSION;
use podlab_engine::Sort;
use serde_json::{Value, json};
use tokio::net::{TcpSocket, TcpStream};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep, sleep_until};

use podlab_class_server::client::Client;

use super::server::{Postgres, RUNTIME, Server};
use crate::harness::slow;

/// The pace of the real clients.
const CALL_INTERVAL: Duration = Duration::from_millis(100);
const RETRY_INTERVAL: Duration = Duration::from_secs(1);
const RETRY_DELAY_MIN: Duration = Duration::from_millis(300);
/// How often a seat enters a command. The watched one types every 200 ms.
const INPUT_INTERVAL: Duration = Duration::from_secs(3);

struct Observations {
    began: Instant,
    last_acknowledged: Vec<Instant>,
    failures_in_a_row_max: usize,
    /// From the watched seat's key to the teacher.
    delays: Vec<Duration>,
}

#[derive(Clone)]
struct Actor {
    client: Client,
    secret: String,
    seen: Arc<Mutex<Observations>>,
}

impl Actor {
    async fn call(&self, path: &str, view: &Value, action: Value) -> Value {
        let (attempt, rest) = (&view["attempt"], &view["attempt"]["delta"]["rest"]);
        let position = json!({"generation": rest["generation"], "bytes": stored_bytes(view)});
        let have = attempt
            .is_object()
            .then(|| json!({"id": attempt["id"], "position": position, "disclosed": {}}));
        for failures in 0.. {
            let since = view["version"].as_u64().filter(|_| failures == 0).unwrap_or(0);
            let body = json!({
                "podlab": PODLAB_VERSION, "client": 1, "since": since, "have": have, "action": action,
            });
            let start = Instant::now();
            if let Ok((200, answer)) =
                self.client.request(path, &self.secret, Some(body.to_string())).await
            {
                let mut seen = self.seen.lock().unwrap();
                seen.failures_in_a_row_max = seen.failures_in_a_row_max.max(failures);
                return serde_json::from_str::<Value>(&answer).unwrap()["view"].take();
            }
            sleep_until((start + RETRY_INTERVAL).max(Instant::now() + RETRY_DELAY_MIN)).await;
        }
        unreachable!()
    }

    async fn poll(self, mut view: Value) {
        loop {
            view = self.call("api/seat", &view, Value::Null).await;
        }
    }

    async fn play(self, index: usize, mut view: Value) {
        sleep(INPUT_INTERVAL * (index as u32 % 1_000) / 1_000).await;
        loop {
            let at = self.seen.lock().unwrap().began.elapsed().as_micros();
            let keep = stored_bytes(&view);
            let input = json!({"atTerminal": {"invocation": keep, "line": "describe pod -l app=web", "files": {}}});
            let text = format!("{}\n", json!({"at": at, "input": input}));
            let base = &view["attempt"]["delta"]["rest"]["revision"];
            let splice = json!({"base": base, "keep": keep, "text": text, "clock": format!("{{\"at\":{at}}}\n")});
            view = self
                .call(
                    "api/seat",
                    &view,
                    json!({"upload": {"number": 0, "splice": splice, "status": {}}}),
                )
                .await;
            assert_eq!(
                stored_bytes(&view),
                keep + text.len(),
                "an acknowledged input was lost, or stored twice"
            );
            self.seen.lock().unwrap().last_acknowledged[index] = Instant::now();
            sleep(if index == 0 { 2 * CALL_INTERVAL } else { INPUT_INTERVAL }).await;
        }
    }

    async fn teach(self, seat: Value) {
        let mut view = self.call("api/teacher", &Value::Null, json!({"watch": seat})).await;
        loop {
            let start = Instant::now();
            view = self.call("api/teacher", &view, Value::Null).await;
            for line in view["attempt"]["delta"]["rest"]["inputs"].as_str().unwrap().lines() {
                let mut seen = self.seen.lock().unwrap();
                let line = serde_json::from_str::<Value>(line).unwrap();
                let delay =
                    seen.began.elapsed() - Duration::from_micros(line["at"].as_u64().unwrap());
                seen.delays.push(delay);
            }
            sleep_until(start + CALL_INTERVAL).await;
        }
    }
}

fn stored_bytes(view: &Value) -> usize {
    let delta = &view["attempt"]["delta"];
    delta["keep"].as_u64().unwrap_or(0) as usize
        + delta["rest"]["inputs"].as_str().map_or(0, str::len)
}

struct Load {
    seen: Arc<Mutex<Observations>>,
    tasks: JoinSet<()>,
}

impl Load {
    /// Seats join thirty at a time. Each has its own two TLS connections.
    async fn start(server: &Server, socket: &str, seats: usize) -> Self {
        let began = Instant::now();
        let mut tasks = JoinSet::new();
        let seen = Observations {
            began,
            last_acknowledged: vec![began; seats],
            failures_in_a_row_max: 0,
            delays: Vec::new(),
        };
        let seen = Arc::new(Mutex::new(seen));
        let actor = |secret: &str| Actor {
            client: server.client_through(socket),
            secret: secret.to_owned(),
            seen: Arc::clone(&seen),
        };
        for group in (0..seats).collect::<Vec<_>>().chunks(30) {
            let join = async |index: &usize| {
                let mut seat = actor("");
                seat.secret = seat
                    .client
                    .join(server.printed("Code"), &format!("Seat {index}"))
                    .await
                    .unwrap();
                (*index, seat.call("api/seat", &Value::Null, json!("claim")).await, seat)
            };
            for (index, view, seat) in futures_util::future::join_all(group.iter().map(join)).await
            {
                if index == 0 {
                    report(
                        &format!(
                            "{} seats have their lesson after {:?}",
                            group.len(),
                            began.elapsed()
                        ),
                        seats,
                    );
                    tasks.spawn(
                        actor(server.teacher_secret()).teach(view["attempt"]["id"]["seat"].clone()),
                    );
                }
                tasks.spawn(seat.clone().poll(view.clone()));
                tasks.spawn(seat.play(index, view));
            }
        }
        Self { seen, tasks }
    }

    /// Returns how long after `since` every seat had one more input acknowledged.
    async fn all_acknowledged(&mut self, since: Instant) -> Duration {
        let now = Instant::now();
        while self.seen.lock().unwrap().last_acknowledged.iter().any(|at| *at < now) {
            assert!(
                self.tasks.try_join_next().is_none() && since.elapsed() < Duration::from_secs(90)
            );
            sleep(CALL_INTERVAL).await;
        }
        since.elapsed()
    }

    async fn measure(&mut self, time: Duration) -> String {
        self.seen.lock().unwrap().delays.clear();
        sleep(time).await;
        self.all_acknowledged(Instant::now()).await;
        let mut delays = self.seen.lock().unwrap().delays.clone();
        delays.stable_sort();
        let [median, high, most] =
            [50, 99, 100].map(|percent| delays[(delays.len() - 1) * percent / 100]);
        format!(
            "key to teacher: median {median:?}, 99 % {high:?}, longest {most:?} of {}",
            delays.len()
        )
    }
}

fn report(line: &str, seats: usize) {
    if seats > 100 {
        // Not `eprintln!`, which the test harness hides.
        std::io::stderr().write_all(format!("{line}\n").as_bytes()).unwrap();
    }
}

fn peak_memory(server: &Server) -> String {
    let status =
        std::fs::read_to_string(format!("/proc/{}/status", server.child.id())).unwrap_or_default();
    status.lines().filter(|line| line.starts_with("VmHWM")).collect()
}

async fn kill_the_server(seats: usize, time: Duration) {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Server::start(folder.path(), &["--seats", "3000"]);
    let mut load = Load::start(&server, server.socket(), seats).await;
    report(&format!("{}; {}", load.measure(time).await, peak_memory(&server)), seats);
    let killed = Instant::now();
    server.restart();
    report(
        &format!(
            "all are back {:?} after the kill; {}",
            load.all_acknowledged(killed).await,
            peak_memory(&server)
        ),
        seats,
    );
}

/// Gives each connection to the next server that takes it.
fn balancer(sockets: [String; 3]) -> String {
    let socket = TcpSocket::new_v4().unwrap();
    socket.bind(([127, 0, 0, 1], 0).into()).unwrap();
    let address = socket.local_addr().unwrap();
    let listener = socket.listen(8192).unwrap();
    tokio::spawn(async move {
        let mut sockets: [std::net::SocketAddr; 3] = sockets.map(|socket| socket.parse().unwrap());
        while let Ok((mut client, _)) = listener.accept().await {
            sockets.rotate_left(1);
            tokio::spawn(async move {
                let mut server = TcpStream::connect(&sockets[..]).await?;
                client.set_nodelay(true).and(server.set_nodelay(true))?;
                tokio::io::copy_bidirectional(&mut client, &mut server).await
            });
        }
    });
    address.to_string()
}

async fn kill_a_replica(seats: usize, time: Duration) {
    let postgres = Postgres::start();
    let folder = tempfile::tempdir().unwrap();
    let start =
        || Server::start(folder.path(), &["--seats", "3000", "--database", &postgres.url()]);
    let mut servers = std::thread::scope(|scope| {
        [(); 3].map(|()| scope.spawn(start)).map(|thread| thread.join().unwrap())
    });
    let socket = balancer(servers.each_ref().map(|server| server.socket().to_owned()));
    let mut load = Load::start(&servers[0], &socket, seats).await;
    report(&load.measure(time).await, seats);
    servers[0].kill();
    report(&format!("after the kill, {}", load.measure(time).await), seats);
    // The app says nothing of one failure on each channel.
    assert!(load.seen.lock().unwrap().failures_in_a_row_max <= 1);

    postgres.control("restart -m immediate");
    report(
        &format!("all are back {:?} after PostgreSQL", load.all_acknowledged(Instant::now()).await),
        seats,
    );
    assert_eq!(std::fs::read_dir(&folder).unwrap().count(), 0);
}

#[slow]
#[test]
fn a_killed_server_loses_nothing_that_it_has_acknowledged() {
    RUNTIME.block_on(kill_the_server(30, Duration::from_secs(1)));
}

#[slow(postgres)]
#[test]
#[cfg(unix)]
fn three_replicas_share_a_class_and_survive_the_loss_of_one_and_a_crash_of_postgres() {
    RUNTIME.block_on(kill_a_replica(30, Duration::from_secs(1)));
}

#[test]
#[ignore = "a measurement; see docs/how-it-works/performance.md"]
fn three_thousand_seats() {
    RUNTIME.block_on(kill_the_server(3_000, Duration::from_secs(60)));
    RUNTIME.block_on(kill_a_replica(1_000, Duration::from_secs(10)));
}
