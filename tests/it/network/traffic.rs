//! Tests of load generators: keep-alive, retries, queueing, concurrency limits and DNS caching.

use std::collections::BTreeMap;

use podlab_cluster::{Cluster, Input};
use podlab_engine::SimDuration;
use podlab_network::{LoadSource, LoadSpec, Outcome};

use crate::harness::{apply_ok, booted, kubectl, kubectl_ok, slow, wait};

fn shop(replicas: u32, env: &str) -> String {
    format!(
        "apiVersion: apps/v1
kind: Deployment
metadata: {{name: web}}
spec:
  replicas: {replicas}
  selector: {{matchLabels: {{app: web}}}}
  template:
    metadata: {{labels: {{app: web}}}}
    spec: {{containers: [{{name: web, image: 'podlab/web:1', env: [{env}]}}]}}
---
apiVersion: v1
kind: Service
metadata: {{name: web}}
spec: {{selector: {{app: web}}, ports: [{{port: 80, targetPort: 8080}}]}}
"
    )
}

fn shop_cluster(replicas: u32, env: &str) -> Cluster {
    let mut cluster = booted(1, 3, 20);
    apply_ok(&mut cluster, &shop(replicas, env));
    wait(&mut cluster, 20);
    cluster
}

fn start_load(cluster: &mut Cluster, spec: LoadSpec) -> usize {
    let stand = LoadSource::Node("node-1".into());
    let load =
        cluster.add_load(LoadSpec { name: "customers".into(), host: "web".into(), stand, ..spec });
    cluster.submit(Input::StartLoad { load });
    load
}

/// How many requests each Pod has answered, by its log.
fn requests_per_pod(cluster: &mut Cluster) -> BTreeMap<String, usize> {
    let names = kubectl(cluster, "get pods -l app=web -o name");
    let count = |name: &str| {
        (name.to_owned(), kubectl(cluster, &format!("logs {name}")).matches("GET /").count())
    };
    names.lines().map(count).collect()
}

#[test]
fn connections_that_are_kept_never_find_new_pods() {
    let mut cluster = shop_cluster(1, "");
    let load =
        start_load(&mut cluster, LoadSpec { rate: 20, connections: 4, ..LoadSpec::default() });
    wait(&mut cluster, 5);
    kubectl_ok(&mut cluster, "scale deployment web --replicas=4");
    wait(&mut cluster, 30);
    let idle = requests_per_pod(&mut cluster).values().filter(|count| **count == 0).count();
    assert_eq!(idle, 3, "the first Pod does all the work");
    // Its connections end with it, and the next ones are spread.
    let busy =
        requests_per_pod(&mut cluster).into_iter().max_by_key(|(_, count)| *count).unwrap().0;
    kubectl_ok(&mut cluster, &format!("delete {busy} --wait=false"));
    wait(&mut cluster, 20);
    let shared = requests_per_pod(&mut cluster).values().filter(|count| **count > 0).count();
    assert!(shared > 1, "{:?}", requests_per_pod(&mut cluster));
    let stats = cluster.loads()[load].total();
    assert!(
        stats.lost() <= 4,
        "at most what a connection met that was opened too early: {stats:?}"
    );
}

#[test]
fn who_tries_again_loses_less_and_waits_longer() {
    let mut cluster = shop_cluster(3, "");
    let hasty = start_load(&mut cluster, LoadSpec { rate: 50, ..LoadSpec::default() });
    let patient =
        start_load(&mut cluster, LoadSpec { rate: 50, retries: 5, ..LoadSpec::default() });
    wait(&mut cluster, 5);
    kubectl_ok(&mut cluster, "rollout restart deployment web");
    wait(&mut cluster, 40);
    let [hasty, patient] = [hasty, patient].map(|load| &cluster.loads()[load]);
    assert!(hasty.total().lost() > 0, "{:?}", hasty.total());
    assert!(
        patient.total().lost() == 0 && patient.retried() > 0,
        "{:?}, {}",
        patient.total(),
        patient.retried()
    );
}

#[test]
fn a_server_that_takes_a_few_at_a_time_makes_the_others_wait_and_turns_the_rest_away() {
    // Two at a time, 100 ms each: twenty a second.
    let env =
        "{name: LATENCY, value: 100ms}, {name: CAPACITY, value: '2'}, {name: QUEUE, value: '10'}";
    let mut cluster = shop_cluster(1, env);
    let easy = start_load(&mut cluster, LoadSpec { rate: 15, ..LoadSpec::default() });
    wait(&mut cluster, 20);
    let p99 = cluster.loads()[easy].percentile(99).unwrap();
    assert!(
        cluster.loads()[easy].total().lost() == 0 && p99 < SimDuration::from_millis(130),
        "{p99}"
    );
    let rush = start_load(&mut cluster, LoadSpec { rate: 25, ..LoadSpec::default() });
    wait(&mut cluster, 60);
    let stats = cluster.loads()[rush].total();
    let share = stats.of(Outcome::Ok) * 100 / stats.total();
    assert!((40..=60).contains(&share), "40 come where 20 can be served: {stats:?}");
    let p99 = cluster.loads()[rush].percentile(99).unwrap();
    assert!(
        (SimDuration::from_millis(550)..SimDuration::from_millis(750)).contains(&p99),
        "ten wait before it: {p99}"
    );
}

#[test]
fn a_client_that_waits_for_its_answers_sends_no_more_than_it_gets() {
    let mut cluster = shop_cluster(1, "{name: LATENCY, value: 500ms}");
    let load =
        start_load(&mut cluster, LoadSpec { rate: 50, concurrency: 5, ..LoadSpec::default() });
    wait(&mut cluster, 30);
    let load = &cluster.loads()[load];
    let each_second = load.total().total() / 30;
    assert!((8..=10).contains(&each_second), "five at a time, half a second each: {each_second}");
    assert!(load.throttled() > 1_000);
}

#[test]
fn an_address_that_is_remembered_outlives_its_service() {
    let mut cluster = shop_cluster(2, "");
    let uncached = start_load(&mut cluster, LoadSpec { rate: 10, ..LoadSpec::default() });
    let dns_cache = SimDuration::from_secs(30);
    let cached = start_load(&mut cluster, LoadSpec { rate: 10, dns_cache, ..LoadSpec::default() });
    wait(&mut cluster, 5);
    kubectl_ok(&mut cluster, "delete service web");
    kubectl_ok(&mut cluster, "expose deployment web --port=80 --target-port=8080");
    wait(&mut cluster, 60);
    let [uncached, cached] = [uncached, cached].map(|load| cluster.loads()[load].total());
    assert!(uncached.lost() < 20, "{uncached:?}");
    assert!(
        (150..400).contains(&cached.of(Outcome::TimedOut)),
        "until half a minute is over: {cached:?}"
    );
    assert!(cached.of(Outcome::Ok) > 250, "{cached:?}");
}

/// The same load, simulated per request and in batches, while the Deployment scales down.
#[slow]
#[test]
fn a_crowd_fares_the_same_whether_it_is_sent_one_by_one_or_in_bundles() {
    let measure = |one_by_one: u32| {
        let env = "{name: LATENCY, value: 50ms}, {name: CAPACITY, value: '10'}, {name: QUEUE, value: '50'}";
        let mut cluster = shop_cluster(3, env);
        let load =
            start_load(&mut cluster, LoadSpec { rate: 450, one_by_one, ..LoadSpec::default() });
        wait(&mut cluster, 20);
        let calm = cluster.loads()[load].total();
        kubectl_ok(&mut cluster, "scale deployment web --replicas=1");
        wait(&mut cluster, 30);
        let stats = cluster.loads()[load].total();
        (
            calm,
            stats.of(Outcome::Wrong) * 100 / stats.total(),
            stats.total(),
            cluster.loads()[load].percentile(50).unwrap(),
        )
    };
    let (calm, turned_away, total, median) = measure(500);
    let (calm_bundled, turned_away_bundled, total_bundled, median_bundled) = measure(90);
    assert_eq!((calm.lost(), calm_bundled.lost()), (0, 0));
    assert!(total.abs_diff(total_bundled) < 100, "{total} and {total_bundled}");
    assert!(
        turned_away > 20 && turned_away.abs_diff(turned_away_bundled) <= 5,
        "{turned_away}% and {turned_away_bundled}%"
    );
    let one = median.as_millis();
    let other = median_bundled.as_millis();
    assert!(one.abs_diff(other) <= 10, "{median} and {median_bundled}");
}
