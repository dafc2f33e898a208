//! *Why* on a symptom reaches the cause that was planted: for every fault, every incident of a
//! night, every exam task about something broken, and the start of every lesson.

use std::collections::BTreeSet;

use podlab_app::plain::block::Block;
use podlab_app::why::Reader;
use podlab_engine::SimDuration;
use podlab_scenario::{Run, draw, fault_syntax};

use super::{ask, sandbox, sh};
use crate::harness::{each_lesson, lesson_start, slow, sweep};

/// A Pod whose image no node has yet.
const NEW_POD: &str =
    r#"kubectl run new --image=redis:7 --overrides='{"spec": {"nodeName": "node-2"}}'"#;
const SCALE: &str = "sleep 5; kubectl scale deployment web --replicas=4";

/// A fault, what makes it show, the seconds until it does, and the question.
const FAULTS: &[(&str, &str, u64, &str)] = &[
    ("NodeDown node-2", "", 5, "load/visitors"),
    ("BreakNetworkPlugin node-2", NEW_POD, 10, "pod/new"),
    ("StopComponent kube-scheduler", SCALE, 5, "deploy/web"),
    ("NodeShutdown node-2", "", 60, "node/node-2"),
    ("Partition node-2", "", 60, "deploy/web"),
    ("SlowNetwork node-2 3000", "", 15, "load/visitors"),
    ("LossyNetwork node-2 60", "", 15, "load/visitors"),
    ("SmallPackets node-2 500", "", 15, "load/visitors"),
    ("LoseNetworkPlugin node-2", NEW_POD, 10, "pod/new"),
    ("StopComponent kube-controller-manager", SCALE, 5, "deploy/web"),
    ("StopComponent kubelet node-2", NEW_POD, 5, "pod/new"),
    ("StopComponent kube-proxy", "kubectl rollout restart deployment web", 25, "load/visitors"),
    ("StopComponent etcd", "sleep 5; ! kubectl get pods", 0, ""),
    ("StopComponent kube-apiserver", "sleep 5; ! kubectl get pods", 0, ""),
    ("FillDisk node-2", "", 30, "node/node-2"),
    ("FillInodes node-2", "", 30, "node/node-2"),
    ("RegistryDown", NEW_POD, 10, "pod/new"),
    ("RegistryTimesOut", NEW_POD, 40, "pod/new"),
    ("RegistrySlow 1", NEW_POD, 10, "pod/new"),
    ("RegistryRateLimited", NEW_POD, 10, "pod/new"),
    ("RegistryPrivate", NEW_POD, 10, "pod/new"),
    ("LoseEtcdData master-2", "", 30, "etcd"),
    ("FillEtcd", "sleep 30; ! kubectl create namespace new", 0, ""),
    ("AgeCertificates 366", "sleep 5; ! kubectl get pods", 0, ""),
    ("SlowDisk master-1 3000", "", 20, "etcd"),
];

/// The same in the hall of the lesson `patch-tuesday`.
const FAULTS_OF_THE_HALL: &[(&str, &str, u64, &str)] = &[
    ("EquipmentDown pdu-1", "", 5, "node/r1-1"),
    ("EquipmentDown switch-1", "", 5, "node/r1-1"),
    ("EquipmentDown rack-1", "", 5, "rack/1"),
    ("LossySwitch 1 50", "", 5, "node/r1-1"),
    ("BreakServer r1-1", "", 5, "node/r1-1"),
];

/// These act on one object, and have tests of their own below.
const FAULTS_OF_OBJECTS: [&str; 3] = ["KillContainer", "DeletePod", "Cordon"];

const REPAIRS: [&str; 8] = [
    "NodeUp",
    "EquipmentUp",
    "Uncordon",
    "Heal",
    "MendNetworkPlugin",
    "StartComponent",
    "FreeDisk",
    "RegistryUp",
];

#[track_caller]
fn assert_roots(start: &Run, faults: &[(&str, &str, u64, &str)]) {
    for (fault, script, seconds, question) in faults {
        let mut run = start.clone();
        assert_eq!(sh(&mut run, &format!("set -e; fault {fault}\n{script}")), 0, "{fault}");
        run.run_for(SimDuration::from_secs(*seconds));

        let found = ask(&run, question);
        let name = fault.split(' ').next().unwrap();
        let expected = format!("The injected fault {name}");
        assert!(found.root.starts_with(&expected), "{fault}: {}\n{}", found.problem, found.root);
    }
}

#[slow]
#[test]
fn a_fault_is_the_root_of_its_symptom() {
    assert_roots(&sandbox(), &FAULTS[..sweep(3, FAULTS.len())]);
}

#[test]
fn a_fault_of_the_hall_is_the_root_of_its_symptom() {
    assert_roots(&lesson_start("patch-tuesday"), FAULTS_OF_THE_HALL);
}

#[test]
fn a_fault_of_one_object_is_the_root_of_its_state() {
    let mut run = sandbox();
    let script = "set -e; kubectl run a --image=busybox:1.36 -- sleep 999
        kubectl run b --image=nginx; sleep 8
        fault KillContainer a; fault DeletePod b; fault Cordon node-3; sleep 8";
    assert_eq!(sh(&mut run, script), 0);

    assert_eq!(ask(&run, "pod/a").root, "The injected fault KillContainer default/a");
    assert_eq!(ask(&run, "pod/b").root, "The deletion of pod/b");
    assert_eq!(ask(&run, "node/node-3").root, "node/node-3 has spec.unschedulable: true");
}

#[test]
fn no_fault_is_left_out() {
    let tried = FAULTS.iter().chain(FAULTS_OF_THE_HALL).map(|(fault, ..)| *fault);
    let known: Vec<&str> = tried.chain(FAULTS_OF_OBJECTS).chain(REPAIRS).collect();

    for syntax in fault_syntax::FAULTS.iter() {
        let usage = syntax.usage();
        let name = usage.split(' ').next();
        assert!(known.iter().any(|fault| fault.split(' ').next() == name), "{usage}");
    }
}

/// Words of the report's explanation of each incident, and its root.
const INCIDENTS: [(&str, &str); 12] = [
    ("host port 9100", "hostPort: 9100"),
    ("every Pod slot", "deployment/load-test has spec.replicas"),
    ("named a scheduler", "schedulerName"),
    ("Service named `cache`", "enableServiceLinks"),
    ("127.0.0.1 only", "configmap/web has data.BIND"),
    ("deleted the Service", "The deletion of service/db"),
    ("takes two seconds", "readinessProbe.timeoutSeconds"),
    ("subnet.env", "The injected fault BreakNetworkPlugin"),
    ("kube-proxy stopped", "The injected fault StopComponent kube-proxy"),
    ("was rotated", "data.password in secret/db"),
    ("deleted the claim", "The deletion of persistentvolumeclaim/thumbnails"),
    ("admission webhook", "validatingwebhookconfiguration/image-policy"),
];

/// Four nights in a row have every incident once.
#[slow]
#[test]
fn an_incident_is_found_from_the_customers_errors() {
    let mut seen = BTreeSet::new();
    let nights = sweep(1, 4);
    for night in 1..=nights {
        let scenario = draw::find(&draw::night_name(night as u64)).unwrap();
        let mut run = Run::open(scenario.clone(), 1).unwrap();
        run.run_for(SimDuration::from_secs(270));

        for task in scenario.spec().steps.iter().map(|step| step.task.as_ref().unwrap()) {
            let explanation = task.explanation.get(podlab_scenario::Language::English);
            let (words, root) = INCIDENTS.iter().find(|it| explanation.contains(it.0)).unwrap();
            let found = ask(&run, &format!("load/{}", task.load.as_ref().unwrap()));
            assert!(found.root.contains(root), "{explanation}\n{}\n{}", found.problem, found.root);
            seen.insert(words);
        }
    }

    assert_eq!(seen.len(), 3 * nights);
}

#[slow]
#[test]
fn an_exam_task_about_something_broken_is_found_from_its_symptom() {
    let mut run = Run::open(draw::all_exam_tasks(), 1).unwrap();
    run.run_for(SimDuration::from_secs(30));

    let tasks = [
        ("deployment/web -n birch", "containers[0].image"),
        ("deployment/web -n holly", "resources.requests.memory"),
        ("deployment/web -n larch", "resources.limits.memory"),
        ("deployment/web -n laurel", "readinessProbe.httpGet"),
        ("deployment/web -n myrtle", "configMapKeyRef"),
        ("deployment/web -n olive", "resourcequota/"),
        ("service/web -n teak", "service/web has spec."),
        ("load/teak", "service/web has spec."),
        ("deployment/green -n cedar", "spec.replicas: 0"),
        ("persistentvolumeclaim/archive -n zelkova", "spec.storageClassName"),
    ];
    for (question, root) in tasks {
        let found = ask(&run, question);
        assert!(found.root.contains(root), "{question}: {}\n{}", found.problem, found.root);
    }

    // What else is unwell is a client that waits for the learner to create or repair its way.
    let mut others = unwell(&run);
    others.retain(|question| {
        let namespace = question.rsplit(' ').next().unwrap();
        !tasks.iter().any(|task| task.0.ends_with(namespace))
    });
    let clients = "spruce catalpa peony flax flax-direct flax-guest foxglove-front foxglove-api \
        foxglove-status foxglove-history freesia";
    assert_eq!(others, clients.split(' ').map(|name| format!("load/{name}")).collect::<Vec<_>>());
    assert!(ask(&run, "load/spruce").problem.contains("there is no Service web"));
}

/// The lessons that begin with something broken: the question, and words of its root. Where nobody
/// wrote or broke anything, because the learner has yet to create it, words of the problem.
const LESSONS: &[(&str, &str, &str)] = &[
    ("bare-machines", "machine/master-1", "There is no cluster yet"),
    ("black-start", "node/r1-1", "The injected fault EquipmentDown feed-"),
    ("capstone-production", "load/customers", "the certificate is not accepted"),
    ("claims", "deployment/notes", "persistentvolumeclaim/notes has no spec.storageClassName"),
    ("config", "deployment/shop", "secretKeyRef.key: \"password\""),
    ("crash-loop", "deployment/api", "needs the variable DB_HOST"),
    ("disk-elsewhere", "deployment/ledger", "spec.template.spec.nodeSelector"),
    ("eight-a-day", "node/r2-1", "The injected fault BreakServer r2-1"),
    ("everything-unknown", "deployment/shop", "dcim runs: power off uplink"),
    ("five-seconds", "load/shoppers", "compete for one entry"),
    ("health-check", "service/db", "deployment/db has spec.replicas: 0"),
    ("heapster", "deployment/heapster", "spec.replicas: 0"),
    ("hello-pod", "pod/greeter", "spec.restartPolicy: \"Always\""),
    ("hot-pod", "load/brokers", "balances connections, not requests"),
    ("hpa", "hpa/shop", "each kubelet has signed its certificate itself"),
    ("dns-outage", "load/shoppers", "resources.limits.cpu: \"10m\""),
    ("image-pull", "deployment/vault", "has no spec.template.spec.imagePullSecrets"),
    ("jobs", "job/migrate", "needs the variable DATABASE"),
    ("new-door", "load/readers", "spec.gatewayClassName: \"traefik\""),
    ("newline", "deployment/app", "data.password in secret/db"),
    ("not-ready", "node/node-1", "10-kubeadm.conf"),
    ("nothing-answers", "load/visitors", "service/shop has spec.selector"),
    ("one-roof", "pod/market", "containers[1].env[0]"),
    ("oom", "deployment/worker", "resources.limits.memory: \"128Mi\""),
    ("opening-the-door", "service/cart", "spec.ports[0].targetPort: 8000"),
    ("pdu-gone", "deployment/checkout", "The injected fault EquipmentDown pdu-2"),
    ("pending-cpu", "deployment/web", "resources.requests.cpu: \"1\""),
    ("pod-life", "service/shop", "no Pod in its namespace has these labels"),
    ("probes", "load/customers", "containers[0].livenessProbe"),
    ("quota", "deployment/web -n team", "resourcequota/team-quota has spec.hard"),
    ("rack-117", "node/r116-1", "The injected fault LossySwitch switch-116"),
    ("real-cluster", "deployment/shop", "the cluster has no default one"),
    ("service", "load/shop", "there is no Service web"),
    ("statefulset", "statefulset/db", "spec.serviceName: \"db\""),
    ("surge", "deployment/shop", "podAntiAffinity"),
    ("taints", "deployment/db", "nodeSelector.disk: \"ssd\""),
    ("ten-thousand-services", "load/via-haproxy", "no Ingress has a rule"),
    ("tls", "load/customers", "ingress/shop has no tls entry for shop.example"),
    ("typos", "deployment/web", "image: \"ngnix:1.27\""),
    ("worker-dies", "load/customers", "The injected fault NodeDown node-1"),
];

/// In these, a StatefulSet has no headless Service, because the story needs no DNS names.
const WITHOUT_HEADLESS_SERVICE: [&str; 3] = ["trap", "which-volume", "will-not-die"];

#[each_lesson]
fn the_trouble_at_the_start_is_found(lesson: &str) {
    let mut run = lesson_start(lesson);
    // The timeline has acted by then, and in `hpa` the metrics have come.
    run.run_for(SimDuration::from_secs(if lesson == "hpa" { 60 } else { 15 }));

    let Some((_, question, words)) = LESSONS.iter().find(|row| row.0 == lesson) else {
        let mut unwell = unwell(&run);
        unwell.retain(|question| {
            !WITHOUT_HEADLESS_SERVICE.contains(&lesson) || !question.starts_with("statefulset/")
        });
        return assert_eq!(unwell, Vec::<String>::new(), "nothing is planted here");
    };

    let found = ask(&run, question);
    let text = format!("{}\n{}", found.problem, found.root);
    assert!(text.contains(words), "{text}");
}

/// The questions that a bare `why` offers about what is unwell.
fn unwell(run: &Run) -> Vec<String> {
    let locale = podlab_app::locale::Locale::new(podlab_scenario::Language::English);
    let cluster = run.cluster();
    let reader = Reader { cluster, locale: &locale, arrived_at: run.lesson().arrived_at() };

    let offers = podlab_app::plain::why::reply(&reader, &[]).unwrap_err();
    if offers[0] != Block::Text(locale.text("plain-why-unwell")) {
        return Vec::new();
    }
    offers[1..].iter().map(|offer| offer.to_string().trim().replace("why ", "")).collect()
}
