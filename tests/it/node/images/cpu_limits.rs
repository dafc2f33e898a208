//! Under a CPU limit, the work of a request and of a start waits for its quota.

use insta::assert_snapshot;
use podlab_cluster::Cluster;

use crate::harness::{slow, wait};
use crate::workstation::{empty_sandbox, run, sh};

/// `start NAME IMAGE LIMIT [FIELDS]` starts a Pod, in which a limit of 0 is none. `ask` prints how long
/// a request takes, and `opens` after how many seconds a Pod takes the first.
const TOOLS: &str = r#"
    start() {
        echo "{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {containers: [
            {name: app, image: '$2', resources: {limits: {cpu: $3}}, $4}]}}" | k apply -f - > /dev/null
    }
    url() { k get pod $1 -o "jsonpath=http://{.status.podIP}:${2:-8080}"; }
    ask() { k exec client -- curl -m 60 -so /dev/null -w "$1: %{http_code} after %{time_total}\n" $(url $1 $2); }
    opens() {
        k wait --for=condition=Ready pod/$1 --timeout=60s > /dev/null
        k exec client -- sh -c "n=0; until curl -so /dev/null $(url $1); do sleep 1; n=\$((n+1)); done; echo $1 opens after \$n s"
    }
    throttled() { echo "$1: $(k exec $1 -- grep nr_throttled /sys/fs/cgroup/cpu.stat)"; }
    k run client --image=acme/client -- sleep 1d > /dev/null; sleep 10
"#;

fn play(script: &str) -> String {
    run(&format!("{TOOLS}{script}"))
}

/// The naive shop, one minute after `web` has got this limit.
fn lab_with_limit(limit: &str) -> Cluster {
    let mut lab = crate::lab::naive_shop().cluster().clone();
    let script = format!(
        "k set resources deploy web --requests=cpu={limit} --limits=cpu={limit} > /dev/null; sleep 60"
    );
    assert_eq!(sh(&mut lab, &script), "");
    lab
}

#[test]
fn a_request_waits_under_a_tight_limit_and_not_under_a_generous_one() {
    assert_snapshot!(play("
        start none podlab/web 0; start tight podlab/web 10m; start generous podlab/web 500m; sleep 20
        for pod in none tight generous; do ask $pod; done
        throttled tight; throttled generous"), @"
    none: 200 after 0.021229
    tight: 200 after 0.129693
    generous: 200 after 0.020100
    tight: nr_throttled 27
    generous: nr_throttled 0
    ");
}

#[test]
fn a_start_takes_longer_under_a_tight_limit() {
    assert_snapshot!(play("
        for cpu in 0 500m 100m; do start spring-$cpu podlab/spring $cpu; opens spring-$cpu; done
        k logs spring-100m --timestamps | tail -3 | cut -c15-19,31- | cut -d' ' -f1-3"), @"
    spring-0 opens after 9 s
    spring-500m opens after 9 s
    spring-100m opens after 23 s
    01:38 Starting Application
    01:45 Tomcat initialized
    01:57 Tomcat started
    ");
}

#[test]
fn a_limit_that_is_raised_in_place_speeds_up_the_rest_of_the_start() {
    assert_snapshot!(play(r#"
        start spring podlab/spring 10m; sleep 100
        k patch pod spring --subresource=resize -p '{"spec":{"containers":[{"name":"app","resources":{"limits":{"cpu":"1"}}}]}}'
        opens spring; ask spring"#), @"
    pod/spring patched
    spring opens after 6 s
    spring: 200 after 0.031229
    ");
}

#[test]
fn a_stand_in_feels_only_a_limit_below_100m() {
    assert_snapshot!(play("
        for cpu in 0 100m 10m; do start any-$cpu acme/shop $cpu; opens any-$cpu; sleep 1; ask any-$cpu; done
        start declared acme/shop 10m 'ports: [{containerPort: 8080}]'; opens declared
        throttled any-100m; throttled any-10m"), @"
    any-0 opens after 0 s
    any-0: 200 after 0.003229
    any-100m opens after 0 s
    any-100m: 200 after 0.003229
    any-10m opens after 5 s
    any-10m: 200 after 0.075497
    declared opens after 5 s
    any-100m: nr_throttled 0
    any-10m: nr_throttled 52
    ");
}

#[test]
fn a_server_with_code_of_its_own_waits_too() {
    assert_snapshot!(play(r#"
        start free nginx 0; start tight nginx 10m; sleep 20
        for pod in free tight; do
            k exec client -- sh -c "for i in \$(seq 30); do curl -so /dev/null -w '%{time_total}\n' $(url $pod 80) & done; wait" | sort | tail -1
        done"#), @"
    0.002229
    0.745162
    ");
}

#[slow]
#[test]
fn an_overloaded_server_fails_its_http_probe_but_not_its_tcp_probe_and_recovers() {
    assert_snapshot!(play(r#"
        start http podlab/web 10m 'readinessProbe: {httpGet: {path: /healthz, port: 8080}}'
        start tcp podlab/web 10m 'readinessProbe: {tcpSocket: {port: 8080}}'; sleep 30
        k get pods http tcp
        k exec client -- sh -c "for i in \$(seq 400); do curl -sm 2 $(url http) & curl -sm 2 $(url tcp) & sleep 0.1; done" > /dev/null
        k get pods http tcp
        k get events -o custom-columns=:.message --field-selector reason=Unhealthy | grep -o 'context deadline exceeded' | uniq
        sleep 60; k get pods http tcp"#), @"
    NAME   READY   STATUS    RESTARTS   AGE
    http   1/1     Running   0          30s
    tcp    1/1     Running   0          30s
    NAME   READY   STATUS    RESTARTS   AGE
    http   0/1     Running   0          70s
    tcp    1/1     Running   0          70s
    context deadline exceeded
    NAME   READY   STATUS    RESTARTS   AGE
    http   1/1     Running   0          2m10s
    tcp    1/1     Running   0          2m10s
    ");
}

#[slow]
#[test]
fn in_the_lab_the_losses_and_the_metrics_agree() {
    let script = "
        usage() { k exec deploy/web -- cat /sys/fs/cgroup/cpu.stat | awk '/usage|nr_thr/ {print $2}' | xargs; }
        read used throttled <<< $(usage); sleep 30; read used2 throttled2 <<< $(usage)
        echo top $(k top pod -l app=web --no-headers | awk '{print $2}'), cpu.stat $(((used2 - used) / 30000))m, \
            throttled in $(((throttled2 - throttled) / 3))% of the periods";

    let mut table = String::new();
    for limit in ["0", "500m", "30m", "10m"] {
        let mut lab = lab_with_limit(limit);
        let since = lab.now();
        let metrics = sh(&mut lab, script);
        let visitors = lab.loads()[0].since(since);
        let lost = visitors.lost() * 100 / visitors.total();
        table += &format!("limit {limit}: {lost}% lost, {metrics}");
    }
    assert_snapshot!(table, @"
    limit 0: 0% lost, top 49m, cpu.stat 48m, throttled in 0% of the periods
    limit 500m: 0% lost, top 49m, cpu.stat 48m, throttled in 0% of the periods
    limit 30m: 40% lost, top 30m, cpu.stat 32m, throttled in 100% of the periods
    limit 10m: 98% lost, top 10m, cpu.stat 10m, throttled in 100% of the periods
    ");
}

#[test]
fn constant_usage_above_the_limit_is_throttled_in_every_period() {
    let mut cluster = empty_sandbox();
    let start = "start hog podlab/web 200m 'env: [{name: CPU, value: 900m}]'; k wait --for=condition=Ready pod/hog";
    assert_eq!(sh(&mut cluster, &format!("{TOOLS}{start}")), "pod/hog condition met\n");
    wait(&mut cluster, 10);
    assert_snapshot!(sh(&mut cluster, "k exec hog -- grep -v '^user\\|^system' /sys/fs/cgroup/cpu.stat"), @"
    usage_usec 2149160
    nr_periods 108
    nr_throttled 107
    throttled_usec 8560000
    ");
}

#[slow]
#[test]
fn periods_are_counted_while_anything_runs_however_little_of_the_quota_it_uses() {
    assert_snapshot!(play(r#"
        start server podlab/web 500m 'env: [{name: CPU, value: 50m}]'
        start ticking busybox 500m 'command: [sh, -c, "while sleep 1; do :; done"]'
        start asleep busybox 500m 'command: [sleep, 1d]'
        start two-loops busybox 10m 'command: [sh, -c, "spin() { while :; do :; done; }; spin & spin"]'
        sleep 20
        periods() { k exec $1 -- cat /sys/fs/cgroup/cpu.stat | awk '/nr_periods/ {print $2}'; }
        for pod in two-loops server ticking asleep; do
            before=$(periods $pod); sleep 20
            echo "$pod: $((($(periods $pod) - before + 10) / 20)) a second"
        done
    "#), @"
    two-loops: 10 a second
    server: 10 a second
    ticking: 2 a second
    asleep: 0 a second
    ");
}
