//! Tests of a Pod's processes: zombie reaping, shared namespaces, PID limits and CPU limits.

use podlab_model::Kind;
use serde_json::{Value, json};

use super::harness::World;
use crate::harness::slow;

fn pod(name: &str, script: &str, spec: Value) -> Value {
    let mut pod = json!({"metadata": {"name": name}, "spec": {"terminationGracePeriodSeconds": 2, "containers": [
        {"name": "app", "image": "busybox:1.36", "command": ["sh", "-c", script]}]}});
    for (field, value) in spec.as_object().unwrap() {
        pod["spec"][field] = value.clone();
    }
    pod
}

#[test]
fn orphans_become_zombies_where_pid_1_collects_nobody() {
    let mut world = World::new();
    // The inner shell exits before its child, which is reparented to PID 1.
    let script = "sh -c 'sleep 3 & exit 0'; exec tail -f /dev/null";
    world.apply(Kind::Pod, pod("deaf", script, json!({})));
    world.apply(
        Kind::Pod,
        pod("shell", "sh -c 'sleep 3 & exit 0'; while :; do sleep 1; done", json!({})),
    );
    world.apply(Kind::Pod, pod("shared", script, json!({"shareProcessNamespace": true})));
    world.run_for(10);
    insta::assert_snapshot!(world.transcript("deaf", &["ps -o pid,ppid,stat,args"]), @"
    $ ps -o pid,ppid,stat,args
    PID   PPID  STAT COMMAND
        1     0 S    tail -f /dev/null
        3     1 Z    [sleep]
        4     0 R    ps -o pid,ppid,stat,args
    ");
    insta::assert_snapshot!(world.transcript("shell", &["ps -o pid,ppid,stat,args"]), @"
    $ ps -o pid,ppid,stat,args
    PID   PPID  STAT COMMAND
        1     0 S    sh -c sh -c 'sleep 3 & exit 0'; while :; do sleep 1; done
       14     1 S    sleep 1
       15     0 R    ps -o pid,ppid,stat,args
    ");
    insta::assert_snapshot!(world.transcript("shared", &["ps -o pid,ppid,stat,args"]), @"
    $ ps -o pid,ppid,stat,args
    PID   PPID  STAT COMMAND
        1     0 S    /pause
        2     0 S    tail -f /dev/null
        5     0 R    ps -o pid,ppid,stat,args
    ");
}

#[test]
fn containers_that_share_their_processes_see_and_signal_each_other() {
    let mut world = World::new();
    world.apply(Kind::Pod, json!({"metadata": {"name": "web"}, "spec": {"shareProcessNamespace": true, "containers": [
        {"name": "app", "image": "busybox:1.36", "command": ["sh", "-c", "trap 'echo reload' HUP; while :; do sleep 1; done"]},
        {"name": "side", "image": "busybox:1.36", "command": ["sleep", "3600"]}]}}));
    world.run_for(5);
    let commands = ["ps -o pid,args", "pkill -HUP -f trap", "cat /proc/1/comm"];
    insta::assert_snapshot!(world.transcript_in("web", "side", &commands), @"
    $ ps -o pid,args
    PID   COMMAND
        1 /pause
        2 sh -c trap 'echo reload' HUP; while :; do sleep 1; done
        4 sleep 3600
        8 sleep 1
        9 ps -o pid,args
    $ pkill -HUP -f trap
    $ cat /proc/1/comm
    pause
    ");
    world.run_for(2);
    assert_eq!(world.logs_of("web", "app"), "reload\n");
}

#[test]
fn a_pod_in_the_namespace_of_its_machine_sees_all_pods() {
    let mut world = World::new();
    world.apply(Kind::Pod, pod("victim", "exec sleep 1234", json!({"restartPolicy": "Never"})));
    world.run_for(5);
    world.apply(Kind::Pod, pod("admin", "exec sleep 99", json!({"hostPID": true})));
    world.run_for(5);
    insta::assert_snapshot!(world.transcript("admin", &["ps -o args", "pkill -f 1234", "hostname"]), @"
    $ ps -o args
    COMMAND
    sleep 1234
    sleep 99
    ps -o args
    $ pkill -f 1234
    $ hostname
    admin
    ");
    world.run_for(3);
    assert_eq!(
        world.pod("victim").phase(),
        "Running",
        "a first process without a handler does not feel TERM"
    );
    world.transcript("admin", &["pkill -KILL -f 1234"]);
    world.run_for(3);
    assert_eq!(world.pod("victim").phase(), "Failed");
}

#[test]
fn a_pod_in_the_network_of_its_machine_shares_its_name_and_ports() {
    let mut world = World::new();
    let server = |name: &str| {
        json!({"metadata": {"name": name}, "spec": {"hostNetwork": true, "restartPolicy": "Never", "containers": [
            {"name": "web", "image": "hashicorp/http-echo", "args": ["-text=hi", "-listen=:8080"]}]}})
    };
    world.machine.preload_image("hashicorp/http-echo").unwrap();
    world.apply(Kind::Pod, server("one"));
    world.run_for(5);
    world.apply(Kind::Pod, server("two"));
    world.apply(Kind::Pod, pod("look", "sleep 3600", json!({"hostNetwork": true})));
    world.run_for(5);
    assert_eq!(world.pod("one").ip(), "192.168.56.11");
    assert_eq!((world.pod("one").phase(), world.pod("two").phase()), ("Running", "Failed"));
    assert!(world.logs_of("two", "web").ends_with("bind: address already in use\n"));
    insta::assert_snapshot!(world.transcript("look", &["hostname"]), @"
    $ hostname
    node-1
    ");
}

#[test]
fn a_pod_has_no_more_processes_than_the_kubelet_allows() {
    let mut world = World::with_config("podPidsLimit: 5");
    world.apply(
        Kind::Pod,
        pod(
            "many",
            "for i in 1 2 3 4 5 6; do sleep 600 & done; wait",
            json!({"restartPolicy": "Never"}),
        ),
    );
    world.run_for(5);
    assert_eq!(world.logs_of("many", "app"), "sh: can't fork: Resource temporarily unavailable\n");
}

#[slow]
#[test]
fn a_tenth_of_a_processor_is_ten_times_as_slow() {
    let mut world = World::new();
    let script = "i=0; while [ $i -lt 20000 ]; do i=$((i+1)); done; echo done; exec sleep 3600";
    let limits = |cpu: &str| json!({"limits": {"cpu": cpu, "memory": "64Mi"}});
    for (name, cpu) in [("fast", "1"), ("slow", "100m")] {
        let mut one = pod(name, script, json!({}));
        one["spec"]["containers"][0]["resources"] = limits(cpu);
        world.apply(Kind::Pod, one);
    }
    let start = world.now.as_secs();
    let mut done = Vec::new();
    while done.len() < 2 && world.now.as_secs() < start + 60 {
        world.run_for(1);
        for name in ["fast", "slow"] {
            if !done.iter().any(|(known, _)| *known == name)
                && world.logs_of(name, "app") == "done\n"
            {
                done.push((name, world.now.as_secs() - start));
            }
        }
    }
    insta::assert_snapshot!(format!("{done:?}"), @r#"[("fast", 2), ("slow", 7)]"#);
    insta::assert_snapshot!(world.transcript("slow", &["cat /sys/fs/cgroup/cpu.max", "grep thr /sys/fs/cgroup/cpu.stat", "nproc"]), @"
    $ cat /sys/fs/cgroup/cpu.max
    10000 100000
    $ grep thr /sys/fs/cgroup/cpu.stat
    nr_throttled 49
    throttled_usec 4324833
    $ nproc
    2
    ");
}

#[test]
fn whole_processors_belong_to_guaranteed_pods_alone() {
    let mut world = World::with_config("cpuManagerPolicy: static\nreservedSystemCPUs: \"0\"");
    let mut own = pod("own", "exec sleep 3600", json!({}));
    let whole = json!({"cpu": "1", "memory": "64Mi"});
    own["spec"]["containers"][0]["resources"] = json!({"limits": whole, "requests": whole});
    world.apply(Kind::Pod, own.clone());
    world.apply(Kind::Pod, pod("other", "exec sleep 3600", json!({})));
    world.run_for(5);
    let commands = ["nproc", "cat /sys/fs/cgroup/cpuset.cpus.effective"];
    insta::assert_snapshot!(world.transcript("own", &commands), @"
    $ nproc
    1
    $ cat /sys/fs/cgroup/cpuset.cpus.effective
    1
    ");
    insta::assert_snapshot!(world.transcript("other", &commands), @"
    $ nproc
    1
    $ cat /sys/fs/cgroup/cpuset.cpus.effective
    0
    ");
    insta::assert_snapshot!(world.host_file("/var/lib/kubelet/cpu_manager_state"), @r#"{"defaultCpuSet":"0","entries":{"uid-own":{"app":"1"}},"policyName":"static"}"#);
    world.take_timeline();
    // The remaining CPU is reserved for the system.
    own["metadata"]["name"] = "late".into();
    world.apply(Kind::Pod, own);
    world.run_for(2);
    insta::assert_snapshot!(world.take_timeline(), @"
    15.005 Warning UnexpectedAdmissionError Allocate failed due to not enough cpus available to satisfy request: requested=1, available=0, which is unexpected
    15.005 status Failed
    ");
    world.delete("own", None);
    world.run_for(5);
    insta::assert_snapshot!(world.host_file("/var/lib/kubelet/cpu_manager_state"), @r#"{"defaultCpuSet":"0-1","policyName":"static"}"#);
}

#[test]
fn busybox_serves_a_folder() {
    let mut world = World::new();
    world.apply(
        Kind::Pod,
        json!({"metadata": {"name": "files"}, "spec": {"containers": [{"name": "app", "image": "busybox:1.36",
            "command": ["sh", "-c", "mkdir /www; echo hello > /www/index.html; cd /www; httpd -f -p 8080"]}]}}),
    );
    world.run_for(5);
    insta::assert_snapshot!(world.transcript("files", &["wget -qO- localhost:8080", "wget -qO- localhost:8080/none", "httpd -p 81"]), @r"
    $ wget -qO- localhost:8080
    hello
    $ wget -qO- localhost:8080/none
    wget: server returned error: HTTP/1.1 404 Not Found
    [exit 1]
    $ httpd -p 81
    httpd: podlab knows it in the foreground only: add -f
    [exit 1]
    ");
}

#[test]
fn a_pod_chooses_the_form_of_its_host_name() {
    let mut world = World::new();
    let full = json!({"subdomain": "shop", "setHostnameAsFQDN": true});
    world.apply(Kind::Pod, pod("full", "sleep 99", full));
    let other = json!({"subdomain": "shop", "hostnameOverride": "mail.example.com"});
    world.apply(Kind::Pod, pod("other", "sleep 99", other));
    world.run_for(10);

    let commands = ["hostname", "hostname -f", "hostname -s"];
    insta::assert_snapshot!(world.transcript("full", &commands) + &world.transcript("other", &commands), @"
    $ hostname
    full.shop.default.svc.cluster.local
    $ hostname -f
    full.shop.default.svc.cluster.local
    $ hostname -s
    full
    $ hostname
    mail.example.com
    $ hostname -f
    mail.example.com
    $ hostname -s
    mail
    ");
}
