//! Tests of cluster DNS: the Corefile, CoreDNS outages and NodeLocal DNSCache.

use podlab_cluster::trace::{Source, Trace};
use podlab_cluster::{Addon, Cluster, DnsSpec, Fault, Input};

use crate::harness::{apply_ok, booted_with, kubectl, kubectl_ok, wait};

const MANIFESTS: &str = "\
apiVersion: v1
kind: Pod
metadata: {name: tools}
spec: {containers: [{name: shell, image: 'nicolaka/netshoot:v0.13', command: [sleep, infinity]}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{name: http, port: 80, targetPort: 8080}]}
---
apiVersion: v1
kind: Service
metadata: {name: pay}
spec: {type: ExternalName, externalName: pay.bank.example}
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {clusterIP: None, selector: {app: db}, ports: [{name: sql, port: 5432}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  replicas: 2
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: db, image: 'podlab/web:1', ports: [{containerPort: 8080}]}]}
";

fn dns_cluster(addons: &[Addon], domain: &str) -> Cluster {
    let mut cluster = booted_with(1, 2, 60, |spec| {
        spec.addons = addons.to_vec();
        spec.dns = DnsSpec { domain: domain.into(), ..DnsSpec::default() };
        spec.dns.names.insert("pay.bank.example".into(), [203, 0, 113, 80].into());
        spec.dns.servers.insert(
            [10, 150, 0, 1].into(),
            [("ldap.corp.example".into(), [10, 150, 0, 9].into())].into(),
        );
    });
    apply_ok(&mut cluster, MANIFESTS);
    wait(&mut cluster, 40);
    cluster
}

/// What a command in `tools` prints, and how many seconds it took.
fn exec(cluster: &mut Cluster, command: &str) -> (String, u64) {
    let number = cluster.steps() + 1;
    let line = format!("exec tools -- {command}");
    let started = cluster.now();
    cluster.submit(Input::Kubectl {
        invocation: number,
        line,
        files: std::sync::Arc::default(),
        stdin: None,
    });
    while cluster.outcome_of(number).is_none() {
        assert!(cluster.step());
    }
    (cluster.outcome_of(number).unwrap().1.to_owned(), cluster.now().since(started).as_secs())
}

fn trace(cluster: &Cluster, host: &str) -> Trace {
    cluster.trace_request(&Source::Pod("default".into(), "tools".into()), host, 80).unwrap()
}

fn edit_corefile(cluster: &mut Cluster, change: impl Fn(&str) -> String) {
    let map = kubectl(cluster, "get configmap coredns -n kube-system -o yaml");
    apply_ok(cluster, &change(&map));
}

#[test]
fn coredns_answers_in_its_pods_as_the_schema_says() {
    let mut cluster = dns_cluster(&[Addon::CoreDns], "corp.local");
    let pods = kubectl(&mut cluster, "get pods -n kube-system -l k8s-app=kube-dns");
    assert_eq!(pods.matches("1/1     Running").count(), 2, "{pods}");
    let mut output = String::new();
    for query in [
        "dig +short web.default.svc.corp.local",
        "dig +short SRV _http._tcp.web.default.svc.corp.local",
        "dig +short SRV _sql._tcp.db.default.svc.corp.local",
        "dig +short db-1.db.default.svc.corp.local",
        "dig +short pay.default.svc.corp.local",
        "dig +short 10-244-1-5.default.pod.corp.local",
        "dig +short web.default.svc.cluster.local",
        "cat /etc/resolv.conf",
    ] {
        output.push_str(&format!("$ {query}\n{}", exec(&mut cluster, query).0));
    }
    insta::assert_snapshot!(output);
    let trace = trace(&cluster, "web");
    assert!(
        trace.hops[0].what.contains("web.default.svc.corp.local -> 10.")
            && trace.hops[0].what.contains("(pod/coredns-")
    );
}

#[test]
fn without_coredns_names_fail_with_the_words_and_the_patience_of_each_tool() {
    let mut cluster = dns_cluster(&[Addon::CoreDns], "cluster.local");
    kubectl_ok(&mut cluster, "scale deployment coredns -n kube-system --replicas=0");
    wait(&mut cluster, 30);
    // The rule of a Service without endpoints refuses at once.
    let (output, secs) = exec(&mut cluster, "curl -sS http://web");
    assert_eq!((output.lines().next(), secs), (Some("curl: (6) Could not resolve host: web"), 0));
    let (output, _) = exec(&mut cluster, "dig web.default.svc.cluster.local");
    assert!(
        output.contains(";; communications error to 10.96.0.10#53: connection refused"),
        "{output}"
    );
    // Addresses go on working.
    let ip = kubectl(&mut cluster, "get service web -o jsonpath={.spec.clusterIP}");
    assert!(trace(&cluster, &ip).hops[0].what.contains("Service default/web"));
    assert!(
        trace(&cluster, "web").end.contains("Service kube-system/kube-dns, which has no endpoints"),
        "{:?}",
        trace(&cluster, "web")
    );

    // Without the Service there is no reject rule, so queries time out.
    kubectl_ok(&mut cluster, "delete service kube-dns -n kube-system");
    wait(&mut cluster, 3);
    let (output, secs) = exec(&mut cluster, "curl -sS http://web");
    assert_eq!(output.lines().next(), Some("curl: (6) Could not resolve host: web"));
    assert!((5..=20).contains(&secs), "{secs}");
    let (output, secs) = exec(&mut cluster, "nslookup web.default.svc.cluster.local");
    assert!(
        output.contains(";; communications error to 10.96.0.10#53: timed out") && secs == 15,
        "{output}{secs}"
    );
}

#[test]
fn the_corefile_is_read_again_and_a_wrong_one_is_not_used() {
    let mut cluster = dns_cluster(&[Addon::CoreDns], "cluster.local");
    assert_eq!(exec(&mut cluster, "dig +short ldap.corp.example").0, "");
    edit_corefile(&mut cluster, |map| {
        map.replace(
            "    .:53 {",
            "    corp.example:53 {\n        forward . 10.150.0.1\n    }\n    .:53 {\n        log",
        )
    });
    wait(&mut cluster, 150);
    assert_eq!(exec(&mut cluster, "dig +short ldap.corp.example").0, "10.150.0.9\n");
    exec(&mut cluster, "dig +short nosuch.default.svc.cluster.local");
    let log = kubectl(&mut cluster, "logs -n kube-system -l k8s-app=kube-dns --tail=50");
    assert!(log.contains("[INFO] Reloading complete"), "{log}");
    assert!(log.contains("\"A IN nosuch.default.svc.cluster.local. udp "), "{log}");

    edit_corefile(&mut cluster, |map| map.replace("forward . /etc", "forwrd . /etc"));
    wait(&mut cluster, 150);
    let log = kubectl(&mut cluster, "logs -n kube-system -l k8s-app=kube-dns --tail=50");
    assert!(
        log.contains(
            "Corefile changed but reload failed: starting with listener file descriptors: /etc/coredns/Corefile:"
        ),
        "{log}"
    );
    assert_eq!(exec(&mut cluster, "dig +short ldap.corp.example").0, "10.150.0.9\n");
    // A Pod that starts with the broken Corefile crashes.
    kubectl_ok(&mut cluster, "rollout restart deployment coredns -n kube-system");
    wait(&mut cluster, 30);
    let pods = kubectl(&mut cluster, "get pods -n kube-system -l k8s-app=kube-dns");
    assert!(pods.contains("Error") || pods.contains("CrashLoopBackOff"), "{pods}");
}

#[test]
fn a_cache_on_the_node_outlives_coredns_for_a_while() {
    let mut cluster = dns_cluster(&[Addon::CoreDns, Addon::NodeLocalDns], "cluster.local");
    let known = exec(&mut cluster, "dig +short web.default.svc.cluster.local").0;
    assert!(known.starts_with("10."), "{known}");
    kubectl_ok(&mut cluster, "scale deployment coredns -n kube-system --replicas=0");
    wait(&mut cluster, 10);
    assert_eq!(exec(&mut cluster, "dig +short web.default.svc.cluster.local").0, known);
    wait(&mut cluster, 30);
    assert_eq!(exec(&mut cluster, "dig +short web.default.svc.cluster.local").0, "");
}

#[test]
fn what_coredns_has_heard_it_goes_on_saying_without_an_api_server() {
    let mut cluster = dns_cluster(&[Addon::CoreDns], "cluster.local");
    kubectl_ok(&mut cluster, "create service clusterip late --tcp=80");
    cluster.submit(Input::Fault(Fault::StopComponent {
        node: Some("master-1".into()),
        component: podlab_cluster::ComponentName::KubeApiserver,
    }));
    wait(&mut cluster, 60);
    assert!(trace(&cluster, "late").hops[0].what.contains("-> 10."));
}

#[test]
fn an_address_leads_back_to_its_name() {
    let mut cluster = dns_cluster(&[Addon::CoreDns], "cluster.local");
    let service = kubectl(&mut cluster, "get service web -o jsonpath={.spec.clusterIP}");
    let pod = kubectl(&mut cluster, "get pod db-1 -o jsonpath={.status.podIP}");
    let lonely = kubectl(&mut cluster, "get pod tools -o jsonpath={.status.podIP}");
    let reverse_lookup =
        |cluster: &mut Cluster, ip: &str| exec(cluster, &format!("dig +short -x {ip}")).0;
    assert_eq!(reverse_lookup(&mut cluster, &service), "web.default.svc.cluster.local.\n");
    assert_eq!(reverse_lookup(&mut cluster, &pod), "db-1.db.default.svc.cluster.local.\n");
    assert_eq!(reverse_lookup(&mut cluster, &lonely), "", "no Service has this Pod");
}

#[test]
fn a_name_that_is_rewritten_is_found_only_where_the_answer_speaks_of_it() {
    let mut cluster = dns_cluster(&[Addon::CoreDns], "cluster.local");
    edit_corefile(&mut cluster, |map| {
        let rules = "        rewrite name exact shop.corp web.default.svc.cluster.local\n        rewrite name suffix .lost .default.svc.cluster.local\n        rewrite name suffix .found .default.svc.cluster.local answer auto";
        map.replace("        ready", &format!("        ready\n{rules}"))
    });
    wait(&mut cluster, 150);
    let ip = kubectl(&mut cluster, "get service web -o jsonpath={.spec.clusterIP}");
    for name in ["shop.corp", "web.lost", "web.found"] {
        assert_eq!(
            exec(&mut cluster, &format!("dig +short {name}")).0,
            format!("{ip}\n"),
            "{name}"
        );
    }
    // dig prints any answer; a resolver accepts only records for the name that it queried.
    let mut curl = |name: &str| exec(&mut cluster, &format!("curl -sS -m 3 http://{name}")).0;
    assert!(curl("web.lost").contains("Could not resolve host"), "{}", curl("web.lost"));
    assert!(!curl("web.found").contains("Could not resolve host"), "{}", curl("web.found"));
}

#[test]
fn with_autopath_the_first_question_is_enough() {
    let mut cluster = dns_cluster(&[Addon::CoreDns], "cluster.local");
    let total_queries = |cluster: &Cluster| {
        cluster.name_servers().iter().map(|one| one.effort.questions).sum::<u64>()
    };
    let count_queries = |cluster: &mut Cluster| {
        let before = total_queries(cluster);
        exec(cluster, "curl -sS -m 3 http://pay.bank.example");
        total_queries(cluster) - before
    };
    assert_eq!(
        count_queries(&mut cluster),
        4,
        "three entries of the search list, then the name itself"
    );
    edit_corefile(&mut cluster, |map| {
        map.replace("pods insecure", "pods verified")
            .replace("        ready", "        ready\n        autopath @kubernetes")
    });
    kubectl_ok(&mut cluster, "rollout restart deployment coredns -n kube-system");
    wait(&mut cluster, 40);
    assert_eq!(count_queries(&mut cluster), 1);
}

#[test]
fn the_cache_of_a_node_keeps_questions_out_of_the_table_where_they_race() {
    let slow = |addons: &[Addon]| {
        let mut cluster = booted_with(1, 2, 60, |spec| {
            spec.addons = addons.to_vec();
            spec.kube_proxy.dns_race = 50;
        });
        apply_ok(&mut cluster, MANIFESTS);
        wait(&mut cluster, 40);
        let node = kubectl(&mut cluster, "get pod tools -o jsonpath={.spec.nodeName}");
        let slow = (0..8)
            .filter(|_| exec(&mut cluster, "dig +short web.default.svc.cluster.local").1 >= 5)
            .count();
        let look = format!(
            "debug node/{node} -i --profile=sysadmin --image=nicolaka/netshoot:v0.13 -- conntrack -S"
        );
        (slow, kubectl(&mut cluster, &look))
    };
    let (lost, table) = slow(&[Addon::CoreDns]);
    assert!(
        lost > 0 && !table.contains(" insert_failed=0 ") && table.contains(" insert_failed="),
        "{lost} {table}"
    );
    let (lost, table) = slow(&[Addon::CoreDns, Addon::NodeLocalDns]);
    assert!(lost == 0 && table.contains(" insert_failed=0 "), "{lost} {table}");
}

#[test]
fn a_socket_that_is_kept_goes_on_asking_the_dead_where_nobody_tells_the_kernel() {
    let mut cluster = dns_cluster(&[Addon::CoreDns], "cluster.local");
    let node = kubectl(&mut cluster, "get pod tools -o jsonpath={.spec.nodeName}");
    let fixed_port_query = "dig +short -b 0.0.0.0#4000 web.default.svc.cluster.local";
    assert!(exec(&mut cluster, fixed_port_query).0.starts_with("10."));
    // Only the server that answered has received a query.
    let busy = cluster.name_servers().into_iter().find(|one| one.effort.questions > 0).unwrap().pod;
    let proxy = |is_up: bool| {
        let node = Some(node.as_str().into());
        let component = podlab_cluster::ComponentName::KubeProxy;
        if is_up {
            Fault::StartComponent { node, component }
        } else {
            Fault::StopComponent { node, component }
        }
    };
    cluster.submit(Input::Fault(proxy(false)));
    kubectl_ok(&mut cluster, &format!("delete pod -n kube-system {} --now", busy.name));
    wait(&mut cluster, 20);
    let count_answered = |cluster: &mut Cluster, command: &str| {
        (0..4).filter(|_| exec(cluster, command).0.starts_with("10.")).count()
    };
    assert_eq!(
        count_answered(&mut cluster, fixed_port_query),
        0,
        "this socket has its place in the table"
    );
    assert!(
        count_answered(&mut cluster, "dig +short web.default.svc.cluster.local") > 0,
        "others find the one that is left, now and then"
    );
    cluster.submit(Input::Fault(proxy(true)));
    wait(&mut cluster, 3);
    assert_eq!(count_answered(&mut cluster, fixed_port_query), 4);
}

#[test]
fn in_old_clusters_one_writes_names_down_and_another_one_reads_them() {
    let mut cluster = dns_cluster(&[Addon::SkyDns], "cluster.local");
    let dig = |cluster: &mut Cluster, name: &str| {
        exec(cluster, &format!("dig +short {name}.default.svc.cluster.local")).0
    };
    assert!(dig(&mut cluster, "web").starts_with("10."));
    let pods = kubectl(&mut cluster, "get pods -n kube-system -l k8s-app=kube-dns");
    assert!(pods.contains("kube-dns-v9-") && pods.contains("3/3"), "{pods}");
    // kube2sky, the writer, goes into crash-loop back-off; the DNS server keeps running.
    let pod = kubectl(
        &mut cluster,
        "get pods -n kube-system -l k8s-app=kube-dns -o jsonpath={.items[0].metadata.name}",
    );
    for _ in 0..3 {
        cluster.submit(Input::Fault(Fault::KillContainer {
            namespace: "kube-system".into(),
            pod: pod.as_str().into(),
            container: Some("kube2sky".into()),
        }));
        wait(&mut cluster, 1);
    }
    kubectl_ok(&mut cluster, "create service clusterip late --tcp=80");
    wait(&mut cluster, 2);
    // The Pod is not ready, so it is reachable by its IP but not through the Service.
    assert!(dig(&mut cluster, "web").starts_with(";; communications error"));
    let ip = kubectl(
        &mut cluster,
        &format!("get pod -n kube-system {pod} -o jsonpath={{.status.podIP}}"),
    );
    let direct_query = |name: &str| format!("dig +short @{ip} {name}.default.svc.cluster.local");
    assert!(exec(&mut cluster, &direct_query("web")).0.starts_with("10."), "what is written stays");
    assert_eq!(exec(&mut cluster, &direct_query("late")).0, "", "nobody has written this one down");
    wait(&mut cluster, 60);
    assert!(dig(&mut cluster, "late").starts_with("10."));
}

#[test]
fn a_repeated_query_follows_its_service_at_once() {
    let script = r#"kubectl run client --image=busybox:1.36 -- sleep 999 >/dev/null; sleep 20
ask() { sleep 1; for try in $(seq 8); do kubectl exec client -- nslookup db.default.svc.cluster.local; done 2>&1 | grep -oE 'NXDOMAIN|10.96.7.[0-9]' | uniq; }
ask
for ip in 10.96.7.1 10.96.7.2; do
  kubectl create service clusterip db --tcp=80 --clusterip=$ip >/dev/null; ask
  kubectl delete service db >/dev/null
done
ask"#;
    assert_eq!(crate::workstation::run(script), "NXDOMAIN\n10.96.7.1\n10.96.7.2\nNXDOMAIN\n");
}
