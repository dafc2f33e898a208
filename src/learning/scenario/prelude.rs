//! The part of a timeline that is over before the learner arrives: its entries with `at: -2m`.

use std::cmp::Reverse;

use podlab_cluster::workstation::{WordCall, word_calls};
use podlab_cluster::{Cluster, Input};
use podlab_engine::{SimDuration, SimTime, Sort};

use super::lesson::OBSERVE_INTERVAL;
use super::scenario::Scenario;
use super::timeline::{TimelineWatch, inputs_of};
use super::words::{Answerer, Word, answer_fault, answerer};

/// Begins with the earliest entry, and runs the cluster up to the arrival.
///
/// # Errors
/// For the first entry that has failed: the cluster is then not the one that the story is about.
pub(super) fn play(scenario: &Scenario, cluster: &mut Cluster) -> Result<(), String> {
    let timeline = scenario.spec().timeline.iter().enumerate();
    let mut entries: Vec<_> = timeline.filter(|(index, _)| scenario.is_early(*index)).collect();
    entries.stable_sort_by_key(|(_, entry)| Reverse(entry.at));

    let length = entries.first().map_or(SimDuration::ZERO, |(_, entry)| entry.at.0);
    let arrival = cluster.now() + length;
    let mut watches = Vec::new();

    for (index, entry) in entries {
        run_until(scenario, cluster, arrival.saturating_sub(entry.at.0));
        let mut watch = TimelineWatch::default();
        for input in inputs_of(entry, index as u64, scenario) {
            watch.note(&input, cluster);
            cluster.submit(input);
        }
        watches.push((index, watch));
    }
    run_until(scenario, cluster, arrival);

    for (index, watch) in watches {
        if let Some(failure) = watch.failures(cluster).first() {
            return Err(format!(
                "{}: {failure}",
                scenario.place(&format!("/spec/timeline/{index}"))
            ));
        }
    }
    Ok(())
}

/// There is no lesson yet that would answer the words of scripts.
fn run_until(scenario: &Scenario, cluster: &mut Cluster, end: SimTime) {
    while cluster.now() < end {
        cluster.run_until((cluster.now() + OBSERVE_INTERVAL).min(end));

        let open = word_calls(cluster).filter(|call| answerer(call) != Answerer::Nobody);
        for call in Vec::from_iter(open.cloned()) {
            for input in answer(&call, scenario, cluster) {
                // The script of a failure has to take its number before the next one asks.
                let is_script = matches!(input, Input::Script(_));
                cluster.submit(input);
                if is_script {
                    cluster.run_until(cluster.now());
                }
            }
        }
    }
}

fn answer(call: &WordCall, scenario: &Scenario, cluster: &Cluster) -> Vec<Input> {
    if call.word != Word::Fault {
        let name = call.word.name();
        return vec![call.reply(1, format!("podlab: no `{name}` before the learner arrives\n"))];
    }

    answer_fault(call, Some(scenario), cluster)
}
