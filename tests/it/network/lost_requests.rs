//! A rolling update loses as many requests as the propagation delays predict, and none with a
//! preStop hook and a long enough grace period.

use std::collections::BTreeMap;
use std::net::IpAddr;

use podlab_cluster::{Cluster, Input};
use podlab_engine::{SimDuration, SimTime};
use podlab_network::{LoadSource, LoadSpec, Mode, Outcome};

use crate::harness::{apply_ok, booted_with, kubectl, kubectl_ok, slow, wait};

/// How long the server works on a request.
const LATENCY: SimDuration = SimDuration::from_secs(4);
/// Requests per second.
const RATE: u32 = 100;

/// A server that takes no new requests after SIGTERM and answers those under way, if it is given
/// the time.
fn shop(pre_stop: &str, grace: u32) -> String {
    format!(
        "apiVersion: apps/v1
kind: Deployment
metadata: {{name: web}}
spec:
  replicas: 3
  selector: {{matchLabels: {{app: web}}}}
  template:
    metadata: {{labels: {{app: web}}}}
    spec:
      terminationGracePeriodSeconds: {grace}
      containers:
      - name: web
        image: podlab/web:1
        env: [{{name: LATENCY, value: 4s}}]
        readinessProbe: {{httpGet: {{path: /ready, port: 8080}}, periodSeconds: 1}}
        {pre_stop}
---
apiVersion: v1
kind: Service
metadata: {{name: web}}
spec: {{selector: {{app: web}}, ports: [{{port: 80, targetPort: 8080}}]}}
"
    )
}

/// When a server stopped listening and when it exited.
#[derive(Clone, Copy, Debug, Default)]
struct Shutdown {
    listened: bool,
    closed_at: Option<SimTime>,
    exited_at: Option<SimTime>,
}

/// Samples the servers and the client node's proxy rules at the request rate.
#[derive(Default)]
struct Observer {
    shutdowns: BTreeMap<IpAddr, Shutdown>,
    /// The ready endpoints in the rules at each sample.
    endpoints_over_time: Vec<(SimTime, Vec<IpAddr>)>,
}

impl Observer {
    fn sample(&mut self, cluster: &Cluster) {
        let now = cluster.now();
        let mut present = BTreeMap::new();
        for node in cluster.nodes() {
            for sandbox in
                node.machine.sandboxes().filter(|one| one.config.name.starts_with("web-"))
            {
                let Some(ip) = sandbox.config.ip else { continue };
                let listens = node.machine.listening_ports(sandbox.id).contains(&8080);
                present.insert(ip, (listens, !sandbox.processes.is_empty()));
            }
        }
        for (ip, (listens, _)) in &present {
            self.shutdowns.entry(*ip).or_default().listened |= listens;
        }
        for (ip, shutdown) in self.shutdowns.iter_mut().filter(|(_, shutdown)| shutdown.listened) {
            let (listens, is_alive) = present.get(ip).copied().unwrap_or_default();
            shutdown.closed_at = shutdown.closed_at.or((!listens).then_some(now));
            shutdown.exited_at = shutdown.exited_at.or((!is_alive).then_some(now));
        }
        let rules =
            cluster.network().programmed(&("default".into(), "web".into()), "node-1", now).unwrap();
        let ready = rules.endpoints.iter().filter(|one| one.is_ready).map(|one| one.ip).collect();
        self.endpoints_over_time.push((now, ready));
    }

    /// The predicted numbers of refused requests and of requests cut off by their server's exit.
    fn expected(&self) -> (f64, f64) {
        let mut refused = 0.0;
        let mut cut = 0.0;
        for (at, ready) in &self.endpoints_over_time {
            for shutdown in ready.iter().filter_map(|ip| self.shutdowns.get(ip)) {
                let share = 1.0 / ready.len() as f64;
                if shutdown.closed_at.is_some_and(|closed_at| *at >= closed_at) {
                    refused += share;
                } else if shutdown.exited_at.is_some_and(|exited_at| *at + LATENCY > exited_at) {
                    cut += share;
                }
            }
        }
        (refused, cut)
    }
}

/// Returns the actual and the predicted numbers of (refused, cut off) requests.
fn run_rolling_update(pre_stop: &str, grace: u32) -> ((u64, u64), (f64, f64)) {
    // IPVS balances round-robin rather than at random, so the shares are exact.
    let mut cluster = booted_with(1, 3, 20, |spec| spec.kube_proxy.mode = Mode::Ipvs);
    apply_ok(&mut cluster, &shop(pre_stop, grace));
    wait(&mut cluster, 20);
    let load = cluster.add_load(LoadSpec {
        name: "customers".into(),
        host: "web".into(),
        rate: RATE,
        timeout: SimDuration::from_secs(8),
        stand: LoadSource::Node("node-1".into()),
        ..LoadSpec::default()
    });
    cluster.submit(Input::StartLoad { load });
    kubectl_ok(&mut cluster, "rollout restart deployment web");
    let mut observer = Observer::default();
    for _ in 0..RATE * 15 {
        cluster.run_until(cluster.now() + SimDuration::from_secs(1) / u64::from(RATE));
        observer.sample(&cluster);
    }
    wait(&mut cluster, 10);
    assert!(
        kubectl(&mut cluster, "rollout status deployment web").contains("successfully rolled out")
    );
    let stats = cluster.loads()[load].total();
    assert!(stats.total() > 1_500, "{stats:?}");
    let cut = stats.of(Outcome::Reset);
    ((stats.lost() - cut, cut), observer.expected())
}

const PRE_STOP: &str = "lifecycle: {preStop: {sleep: {seconds: 2}}}";

#[slow]
#[test]
fn a_rolling_update_loses_what_the_delays_predict_and_nothing_when_it_is_done_right() {
    let mut report = String::new();
    for (title, pre_stop, grace) in [
        ("neither waits nor has time to finish", "", 1),
        ("has time to finish, but leaves before everybody knows", "", 30),
        ("waits until everybody knows, but is killed over its work", PRE_STOP, 2),
        ("waits and has time to finish", PRE_STOP, 30),
    ] {
        let ((refused, cut), (should_refuse, should_cut)) = run_rolling_update(pre_stop, grace);
        report.push_str(&format!("{title}: {refused} refused, {cut} cut off\n"));
        for (happened, expected) in [(refused, should_refuse), (cut, should_cut)] {
            // Allow one request of error at each boundary of the three Pod shutdowns.
            assert!(
                (happened as f64 - expected).abs() <= 6.0,
                "{title}: {happened} where {expected:.1} had to be"
            );
        }
        assert_eq!(refused + cut == 0, title.starts_with("waits and"), "{report}");
    }
}
