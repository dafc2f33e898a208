//! The chart of protections is honest. All tests but the first hold whatever the right answer is.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::SimDuration;
use podlab_lab::{Comparison, Effect, production};
use podlab_scenario::failure::{self, Failure, Plan, Script, Starter};
use podlab_scenario::incident::{Application, Stage};
use podlab_scenario::{Language, Run, catalog};

use super::{kiosk, lab, open, plan, rehearse, trial};
use crate::harness::{slow, sweep};

fn compare(cluster: &Cluster, plan: Arc<Plan>) -> Comparison {
    let baseline = rehearse(cluster, &plan);
    Comparison::new(catalog::lab().unwrap(), cluster, plan, &baseline).finish()
}

/// `None` for a row that could not be tried.
fn effects(comparison: &Comparison) -> Vec<Option<Effect>> {
    let rows = comparison.alternatives.iter().map(|it| it.row.outcomes());
    rows.map(|outcomes| Some(comparison.scale().effect(outcomes?))).collect()
}

fn lab_with_seed(seed: u64) -> Cluster {
    Run::open(catalog::lab().unwrap(), seed).unwrap().cluster().clone()
}

fn applications() -> impl Iterator<Item = Cluster> {
    Application::built_in().iter().map(|it| Stage::new(it).unwrap().install(&[]).unwrap())
}

fn later(cluster: &Cluster, millis: u64) -> Cluster {
    let mut copy = cluster.clone();
    copy.run_until(copy.now() + SimDuration::from_millis(millis));
    copy
}

#[slow]
#[test]
fn in_the_lab_each_protection_helps_or_does_not_as_its_text_says() {
    let mut table = String::new();
    let (mut without_impact, mut without_fix) = (Vec::new(), Vec::new());
    for Failure { name, .. } in failure::built_in() {
        let plan = plan(name, lab()).unwrap();
        let comparison = compare(lab(), Arc::clone(&plan));

        if comparison.baseline.harms.is_empty() {
            without_impact.push(name.as_str());
        }
        if comparison.best().is_none() {
            without_fix.push(name.as_str());
        }

        for (alternative, effect) in comparison.alternatives.iter().zip(effects(&comparison)) {
            let title = plan.fill(alternative.protection.title.get(Language::English));
            let effect = effect.unwrap_or_else(|| panic!("{name}: {:?}", alternative.row.result()));
            table += &format!("{name:21} {:7} {title}\n", format!("{effect:?}"));
        }
    }
    insta::assert_snapshot!(table);

    // The fixes for these are a probe, several replicas and three masters, which the lab has.
    assert_eq!(
        without_fix,
        ["crash", "master-down", "leader-cut-off", "api-server-down", "etcd-slow"]
    );
    assert!(without_impact.iter().all(|name| *name == "api-server-down"), "{without_impact:?}");
}

#[slow]
#[test]
fn a_protection_that_only_sets_an_annotation_makes_no_difference_in_95_of_100_cases() {
    let placebo = serde_json::json!([{
        "title": "an annotation",
        "run": [{"spec": {"template": {"metadata": {"annotations": {"luck": "yes"}}}}}],
    }]);
    let clusters =
        Vec::from_iter((1..=3).map(lab_with_seed).chain(applications()).step_by(sweep(5, 1)));
    let names = ["sigterm", "rollout", "drain", "crash-loop"];
    let short = names[..3].iter().flat_map(|name| [0, 1_300, 4_100].map(|delay| (*name, delay)));

    let mut results = Vec::new();
    for (name, delay) in short.chain([(names[3], 0)]) {
        let mut failure = failure::built_in().iter().find(|it| it.name == name).unwrap().clone();
        failure.protections = serde_json::from_value(placebo.clone()).unwrap();
        for (index, cluster) in clusters.iter().enumerate() {
            let cluster = later(cluster, delay);
            let plan = Arc::new(Plan::new(&failure, &cluster, None).unwrap());
            results.push((name, index, delay, effects(&compare(&cluster, plan))));
        }
    }

    assert_eq!(results.len(), sweep(20, 100));
    results.retain(|(.., effects)| *effects != [Some(Effect::Same)]);
    assert!(results.len() <= sweep(1, 5), "{results:?}");
}

#[slow]
#[test]
fn a_failure_that_does_nothing_has_no_moment_and_no_cost_in_any_application() {
    let nothing = serde_json::json!({"name": "nothing", "title": "Nothing", "say": "Nothing.", "run": ["true"]});
    let nothing: Failure = serde_json::from_value(nothing).unwrap();

    for sound in applications().chain([lab().clone()]) {
        let pending = trial(&sound, &plan("pending-selector", &sound).unwrap());

        // A workload whose rollout is still stuck is not called recovered.
        for (cluster, recovery) in [(&sound, Some(SimDuration::ZERO)), (pending.cluster(), None)] {
            let plan = Arc::new(Plan::new(&nothing, cluster, None).unwrap());
            let account = rehearse(cluster, &plan);
            let outcome = account.outcome;
            assert_eq!(account.lines, []);
            assert_eq!((outcome.requests_lost.own, outcome.recovered_after), (0, recovery));
        }
    }
}

#[slow]
#[test]
fn other_names_give_the_same_verdicts() {
    let text = kiosk("podlab/web", "", 10);
    let renamed = text.replace("town", "market-system").replace("till", "counter");
    let clusters = [text, renamed].map(|it| open(&it).cluster().clone());

    for name in ["sigterm", "rollout", "drain", "crash-loop"] {
        let [one, other] =
            clusters.each_ref().map(|it| effects(&compare(it, plan(name, it).unwrap())));
        assert_eq!(one, other, "{name}");
    }
}

#[slow]
#[test]
fn with_another_seed_no_row_goes_from_better_to_worse() {
    // The applications have one seed, so they are struck at another time instead.
    let of_applications = applications().step_by(sweep(4, 1)).map(|it| [later(&it, 2_300), it]);
    for pair in of_applications.chain([[2, 3].map(lab_with_seed)]) {
        for name in ["sigterm", "rollout"] {
            let [one, other] =
                pair.each_ref().map(|it| effects(&compare(it, plan(name, it).unwrap())));
            let is_reversed = |pair: [Option<Effect>; 2]| {
                pair.contains(&Some(Effect::Better)) && pair.contains(&Some(Effect::Worse))
            };
            assert!(
                !one.iter().zip(&other).any(|(one, other)| is_reversed([*one, *other])),
                "{name}"
            );
        }
    }
}

#[slow]
#[test]
fn the_best_protection_helps_when_it_is_really_applied() {
    let mut applied = 0;
    for cluster in applications().chain([lab().clone()]) {
        let first = plan("sigterm", &cluster).unwrap();
        let mut cluster = production::with_visitors(&cluster, None, None);
        let comparison = compare(&cluster, Arc::clone(&first));
        let Some((best, _)) = comparison.best() else { continue };

        let script = Script::to_protect(&first, &best.run);
        cluster.submit(script.into_input(&cluster, Starter::Learner));
        let cluster = later(&cluster, 120_000);
        let again = Arc::new(first.again(&cluster).unwrap());
        let outcome = rehearse(&cluster, &again).outcome;

        let scale = comparison.scale();
        assert!(scale.range(&[outcome]).most < scale.range(scale.reference).least);
        applied += 1;
    }
    assert!(applied >= 3, "{applied}");
}
