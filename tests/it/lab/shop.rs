//! Each main failure of the lab's shop teaches one thing, and "Harden the shop" keeps the naive one.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::SimDuration;
use podlab_lab::Comparison;
use podlab_model::{Kind, Meta, ObjectKey, Pod};
use podlab_scenario::failure::{Script, Starter};
use podlab_scenario::{Language, Run, catalog};

use super::{
    lab, lab_run, naive_shop, open, plan, plan_at, play, rehearse, requests_failed, trial, web_pods,
};
use crate::harness::{slow, sweep};

fn requests_sent(cluster: &Cluster) -> u64 {
    cluster.loads().iter().map(|load| load.total().total()).sum()
}

/// Counts at the clients, so that it does not matter what a failed request is attributed to.
fn assert_no_request_fails(mut run: Run, lines: &[&str]) -> Run {
    let (sent, failed) = (requests_sent(run.cluster()), requests_failed(run.cluster()));
    play(&mut run, lines);
    play(&mut run, &["wait 90s"]);

    assert!(requests_sent(run.cluster()) - sent >= 980, "{lines:?}");
    assert_eq!(requests_failed(run.cluster()), failed, "{lines:?}");
    run
}

#[test]
fn a_pending_pod_fails_no_request() {
    let run = assert_no_request_fails(lab_run(), &["fault pending"]);
    assert_eq!(run.cluster().count::<Pod>(|pod| pod.phase() == "Pending"), 1);
}

#[test]
fn a_full_quota_fails_no_request() {
    let run = assert_no_request_fails(lab_run(), &["fault quota-full"]);
    let web = run.cluster().object(&ObjectKey::new(Kind::Deployment, "default", "web")).unwrap();
    let web = web.to_value();
    assert_eq!((&web["status"]["readyReplicas"], &web["spec"]["replicas"]), (&6.into(), &7.into()));
}

#[slow]
#[test]
fn no_request_fails_without_any_one_master_or_without_two() {
    for seed in 1..=sweep(2, 6) {
        let start = Run::open(catalog::lab().unwrap(), seed).unwrap();
        for (master, next) in [(1, 2), (2, 3), (3, 1)] {
            let [first, second] =
                [master, next].map(|number| format!("fault master-down master-{number}"));

            let one_off = assert_no_request_fails(start.clone(), &[&first]);
            assert!(!one_off.cluster().is_on(&format!("master-{master}")));
            assert!(one_off.cluster().etcd_summary().has_quorum());

            let two_off = assert_no_request_fails(one_off, &[&second]);
            assert!(!two_off.cluster().etcd_summary().has_quorum());
        }
    }
}

#[slow]
#[test]
fn a_master_failover_that_is_saved_from_the_lab_fails_no_request_either() {
    let failover = plan("master-down", lab()).unwrap();
    let scenario = catalog::lab().unwrap();
    let saved = podlab_lab::variant::experiment_file(&scenario, lab(), &failover, "day").unwrap();

    let others = [
        "wait 15s",
        "fault NodeDown master-1",
        "fault NodeDown master-2",
        "fault NodeDown master-3",
    ];
    assert_no_request_fails(open(&saved), &others);
}

/// How many requests fail when each web Pod is deleted, at each of several instants.
fn failed_by_sigterm(cluster: &Cluster) -> Vec<u64> {
    let mut failed = Vec::new();
    let mut later = cluster.clone();
    for _ in 0..sweep(6, 40) {
        later.run_until(later.now() + SimDuration::from_millis(437));
        for pod in web_pods(&later) {
            let sigterm = plan_at("sigterm", &later, &format!("pod/{}", pod.metadata.name()));
            failed
                .push(requests_failed(trial(&later, &sigterm).cluster()) - requests_failed(&later));
        }
    }
    assert_eq!(failed.len(), 2 * sweep(6, 40));
    failed
}

#[slow]
#[test]
fn sigterm_always_fails_requests_and_never_does_with_its_best_fix() {
    let failed = failed_by_sigterm(lab());
    assert!(!failed.contains(&0), "{failed:?}");

    let sigterm = plan("sigterm", lab()).unwrap();
    let baseline = rehearse(lab(), &sigterm);
    let comparison =
        Comparison::new(catalog::lab().unwrap(), lab(), Arc::clone(&sigterm), &baseline).finish();
    let (best, _) = comparison.best().unwrap();
    assert!(best.title.get(Language::English).contains("preStop"));

    let mut fixed = lab().clone();
    fixed.submit(Script::to_protect(&sigterm, &best.run).into_input(&fixed, Starter::Learner));
    fixed.run_until(fixed.now() + SimDuration::from_secs(60));
    let failed = failed_by_sigterm(&fixed);
    assert!(failed.iter().all(|count| *count == 0), "{failed:?}");
}

#[test]
fn the_file_of_an_empty_dir_is_looked_for_in_the_replacement_and_not_in_a_sibling() {
    let rehearsal = trial(lab(), &plan("emptydir-lost", lab()).unwrap());

    let pods = web_pods(rehearsal.cluster());
    let newest = pods.iter().max_by_key(|pod| pod.metadata.created_at()).unwrap();
    let check = plan("emptydir-lost", lab()).unwrap().causes().pop().unwrap();
    let check = check.replace("ls /lab-notes/order", "hostname");
    let host = crate::workstation::sh(&mut rehearsal.cluster().clone(), &check);
    assert_eq!((pods.len(), host.trim()), (2, newest.metadata.name()));
}

#[test]
fn the_shop_to_harden_has_one_web_pod_without_a_probe_and_a_quick_kube_proxy() {
    let run = naive_shop();
    let [web] = &web_pods(run.cluster())[..] else { panic!("it has one web Pod") };

    assert!(web.spec.containers[0].readiness_probe.is_none());
    assert_eq!(run.cluster().spec().kube_proxy.other_services, 0);
    assert!(["# lab only", "# harden only"].iter().all(|mark| !run.scenario().text.contains(mark)));
}
