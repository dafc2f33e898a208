//! The part of a timeline that is over before the learner arrives: its entries with `at: -2m`.

use std::cmp::Reverse;

use podlab_cluster::workstation::{WordCall, word_calls};
use podlab_cluster::{Cluster, Input};
use podlab_engine::{SimDuration, SimTime, Sort};

use super::fault_syntax;
use super::lesson::OBSERVE_INTERVAL;
use super::scenario::Scenario;
use super::timeline::{TimelineWatch, inputs_of};
use super::words::{Answerer, Word, answerer};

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
        run_until(cluster, arrival.saturating_sub(entry.at.0));
        let mut watch = TimelineWatch::default();
        for input in inputs_of(entry, index as u64, scenario) {
            watch.note(&input, cluster);
            cluster.submit(input);
        }
        watches.push((index, watch));
    }
    run_until(cluster, arrival);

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
fn run_until(cluster: &mut Cluster, end: SimTime) {
    while cluster.now() < end {
        cluster.run_until((cluster.now() + OBSERVE_INTERVAL).min(end));

        let calls = word_calls(cluster);
        let open = calls.filter(|call| answerer(call) != Answerer::Nobody);
        for input in open.flat_map(|call| answer(call, cluster)).collect::<Vec<_>>() {
            cluster.submit(input);
        }
    }
}

fn answer(call: &WordCall, cluster: &Cluster) -> Vec<Input> {
    if call.word != Word::Fault {
        let name = call.word.name();
        return vec![call.reply(1, format!("podlab: no `{name}` before the learner arrives\n"))];
    }

    let fault = fault_syntax::parse(&call.arguments.join(" ")).and_then(|fault| {
        cluster.preview(&fault).map_err(|error| error.to_string())?;
        Ok(fault)
    });
    match fault {
        Ok(fault) => vec![Input::Fault(fault), call.reply(0, String::new())],
        Err(message) => vec![call.reply(1, message + "\n")],
    }
}
