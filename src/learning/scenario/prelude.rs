//! The part of a timeline that is over before the learner arrives: its entries with `at: -2m`.

use std::cmp::Reverse;
use std::fmt::Display;

use podlab_cluster::workstation::{WordCall, word_calls};
use podlab_cluster::{Cluster, Input};
use podlab_engine::{SimDuration, SimTime, Sort, SortedMap};

use super::failure::TimedFailure;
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
    let mut entries: Vec<_> = timeline.filter(|(_, entry)| entry.at.is_before_arrival).collect();
    entries.stable_sort_by_key(|(_, entry)| Reverse(entry.at.span));

    let length = entries.first().map_or(SimDuration::ZERO, |(_, entry)| entry.at.span.0);
    let arrival = cluster.now() + length;
    let mistake = |index: usize, message: &dyn Display| {
        format!("{}: {message}", scenario.place(&format!("/spec/timeline/{index}")))
    };
    let mut watches = Vec::new();
    let mut failures = SortedMap::new();

    for (index, entry) in entries {
        run_until(scenario, cluster, &mut failures, arrival.saturating_sub(entry.at.span.0));
        let mut inputs = inputs_of(entry, index as u64, scenario);
        if let Some(wanted) = scenario.break_of(index) {
            let begun = TimedFailure::begin(&wanted, index, scenario, cluster);
            let (failure, input) = begun.map_err(|error| mistake(index, &error))?;
            failures.insert(index, failure);
            inputs.push(input);
        }

        let mut watch = TimelineWatch::default();
        for input in inputs {
            watch.note(&input, cluster);
            cluster.submit(input);
        }
        watches.push((index, watch));
    }
    run_until(scenario, cluster, &mut failures, arrival);

    for (index, watch) in watches {
        if let Some(failure) = watch.failures(cluster).first() {
            return Err(mistake(index, failure));
        }
        if failures.get(&index).is_some_and(TimedFailure::awaits_repair) {
            let message = "a failure that begins before the arrival has to be repaired before it \
                           too; shorten `for`, or repair it with a later entry";
            return Err(mistake(index, &message));
        }
    }
    Ok(())
}

/// There is no lesson yet that would repair failures and answer the words of scripts.
fn run_until(
    scenario: &Scenario,
    cluster: &mut Cluster,
    failures: &mut SortedMap<usize, TimedFailure>,
    end: SimTime,
) {
    while cluster.now() < end {
        cluster.run_until((cluster.now() + OBSERVE_INTERVAL).min(end));
        for failure in failures.values_mut() {
            if let Some(repair) = failure.repair_if_due(cluster) {
                cluster.submit(repair);
            }
        }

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
