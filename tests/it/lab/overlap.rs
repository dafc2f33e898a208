//! An account tells only what its own failure has caused, whatever else is broken.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_lab::{Account, Comparison, Ending, LabError, Programme};
use podlab_scenario::catalog;
use podlab_scenario::failure::{self, Plan};

use super::{account_in, kiosk, lab_run, naive_shop, open, play, rehearse, repaired, told, trial};
use crate::harness::slow;

/// Each failure, with the sentences that only it can cause.
const FAILURES: [(&str, &[&str]); 5] = [
    ("pending", &["Pending", "Insufficient cpu", "requests 5 cpu"]),
    ("sigterm", &["SIGTERM"]),
    ("no-endpoints", &["selector", "matches no Pod"]),
    ("quota-full", &["exceeded quota", "resourcequota"]),
    ("master-down", &["etcd", "NotReady", "lease", "writes both failed"]),
];

fn plan(name: &str, cluster: &Cluster) -> Arc<Plan> {
    let failure = failure::built_in().iter().find(|it| it.name == name).unwrap();
    Arc::new(Plan::new(failure, cluster, (name != "master-down").then_some("web")).unwrap())
}

/// The lab 25 s after a failure. A master is then gone, but not yet missed by its controller.
fn after(name: &str) -> Cluster {
    let target = if name == "master-down" { "" } else { "web" };
    let mut run = lab_run();
    run.run_all(&[format!("fault {name} {target}"), "wait 25s".to_owned()]).unwrap();
    run.cluster().clone()
}

fn account(name: &str, cluster: &Cluster) -> Account {
    rehearse(cluster, &plan(name, cluster))
}

fn nothing_is_inherited_from(first: &str) {
    let broken = after(first);
    let (_, foreign) = FAILURES.iter().find(|(name, _)| *name == first).unwrap();

    for (second, _) in FAILURES.iter().filter(|(name, _)| *name != first) {
        let account = account(second, &broken);
        let (text, outcome) = (told(&account), &account.outcome);
        let context = format!("{second} after {first}:\n{text}");

        // A master without a scheduler says that a new Pod "would stay Pending".
        let seen = text.replace("would stay Pending", "");
        // Two of them really meet: the new Pods of either run into what the other has set up.
        let do_meet = [first, second].iter().all(|it| matches!(*it, "pending" | "quota-full"));
        assert_eq!(foreign.iter().any(|it| seen.contains(it)), do_meet, "{context}");
        assert_eq!(account.earlier.is_some(), first != "sigterm", "{context}");

        // Whether it recovers is its own matter, and so is what it costs.
        assert_eq!(
            outcome.recovered_after.is_some(),
            matches!(*second, "sigterm" | "master-down"),
            "{context}"
        );
        assert_eq!(outcome.seconds_without_changes.own > 0, *second == "master-down", "{context}");
        let lost = match *second {
            _ if first == "no-endpoints" => 0..=0,
            "pending" | "master-down" => 0..=0,
            "no-endpoints" => 1_100..=1_300,
            _ => 0..=35,
        };
        // These are the visitors of the pages. They are left out if they have never had an answer.
        assert_eq!(account.clients.is_empty(), first == "no-endpoints", "{context}");
        assert!(account.clients.first().is_none_or(|own| lost.contains(&own.lost)), "{context}");

        // Its cure brings back the cluster as the first failure has left it.
        if outcome.recovered_after.is_none() {
            let plan = plan(second, &broken);
            let end = repaired(&broken, &plan, &trial(&broken, &plan));
            let cured = account_in(&end);
            assert!(
                matches!(cured.ending(), Some(Ending::Recovered { .. })),
                "{context}{}",
                told(cured)
            );
        }
    }
}

#[slow]
#[test]
fn no_failure_inherits_from_a_pending_pod() {
    nothing_is_inherited_from("pending");
}

#[slow]
#[test]
fn no_failure_inherits_from_a_deleted_pod() {
    nothing_is_inherited_from("sigterm");
}

#[slow]
#[test]
fn no_failure_inherits_from_a_service_without_endpoints() {
    nothing_is_inherited_from("no-endpoints");
}

#[slow]
#[test]
fn no_failure_inherits_from_a_full_quota() {
    nothing_is_inherited_from("quota-full");
}

#[slow]
#[test]
fn no_failure_inherits_from_a_dead_master() {
    nothing_is_inherited_from("master-down");
}

#[slow]
#[test]
fn a_second_failure_costs_what_it_costs_alone_if_the_first_does_not_matter_to_it() {
    // With two replicas, chance decides how many requests go to the deleted Pod.
    let (healthy, mut broken) = (naive_shop(), naive_shop());
    play(&mut broken, &["fault pending web", "wait 25s"]);
    let [alone, second] = [healthy, broken].map(|run| account("sigterm", run.cluster()).outcome);
    assert!(
        alone.requests_lost.own > 20
            && alone.requests_lost.own.abs_diff(second.requests_lost.own) <= 5
    );

    // Losses are counted by whole seconds.
    let [alone, second] = [alone, second].map(|it| it.recovered_after.unwrap().as_secs());
    assert!(alone.abs_diff(second) <= 1);
}

#[slow]
#[test]
fn no_protection_waits_for_the_rollout_that_an_earlier_failure_blocks() {
    let broken = after("pending");
    let (plan, baseline) = (plan("sigterm", &broken), account("sigterm", &broken));
    let comparison = Comparison::new(catalog::lab().unwrap(), &broken, plan, &baseline).finish();

    assert!(!comparison.alternatives.is_empty());
    for alternative in comparison.alternatives {
        assert_eq!(
            alternative.row.result().unwrap().err(),
            Some(&LabError::BrokenBefore("web".into()))
        );
    }
}

#[slow]
#[test]
fn an_account_mentions_what_later_failures_lose_and_is_otherwise_the_same() {
    let first_of = |later: &str| {
        let timeline = format!("  timeline: [{{at: 1s, break: pending, for: 20s}}{later}]\n");
        let programme = Programme::finished(open(&(kiosk("podlab/web", "", 10) + &timeline)));
        told(programme.items[0].account().unwrap())
    };
    assert_eq!(
        first_of(", {at: 5s, break: no-endpoints, for: 5s}, {at: 6s, break: sigterm}"),
        first_of("").replace(
            "All 302 requests succeeded.",
            "Failed requests with another cause in the same period: 50."
        )
    );
}

#[slow]
#[test]
fn a_failure_that_does_nothing_has_no_moment_and_no_cost_in_a_broken_cluster() {
    let own = "  failures: [{name: nothing, title: Nothing, say: Nothing happens., run: ['true'], target: cluster}]
  timeline:
  - {at: 1s, break: crash-loop}
  - {at: 1s, break: packet-loss, target: box-2}
  - {at: 20s, break: nothing}
";
    let programme = Programme::finished(open(&(kiosk("podlab/web", "nodeName: box-2", 10) + own)));
    let account = programme.items[2].account().unwrap();
    let outcome = &account.outcome;

    assert!(outcome.requests_lost.anyway > 0 && account.earlier.is_some());
    assert_eq!((account.length(), outcome.requests_lost.own), (0, 0), "{}", told(account));
    assert_eq!(outcome.harms, []);
    // The visitors are not served, so nothing is called well.
    assert_eq!(outcome.recovered_after, None);
}
