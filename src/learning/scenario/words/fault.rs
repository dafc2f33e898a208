//! The word `fault`, which takes a single fault or a failure of the lab.

use podlab_cluster::workstation::WordCall;
use podlab_cluster::{Cluster, Fault, Input};
use podlab_engine::SortedSet;

use super::{Refusal, is_of_scenario};
use crate::failure::{self, Plan, Script, Starter};
use crate::fault_syntax::{self, DISCONNECT, RECONNECT};
use crate::scenario::Scenario;

/// The inputs that carry out a call and reply to it, where there is no lesson: before the learner
/// arrives, or in a copy of the cluster.
#[must_use]
pub(crate) fn answer_fault(
    call: &WordCall,
    scenario: Option<&Scenario>,
    cluster: &Cluster,
) -> Vec<Input> {
    match input_for(call, scenario, cluster) {
        Ok(input) => vec![input, call.reply(0, String::new())],
        Err(Refusal { code, message }) => vec![call.reply(code, message + "\n")],
    }
}

/// Without a scenario there are only single faults.
pub(super) fn input_for(
    call: &WordCall,
    scenario: Option<&Scenario>,
    cluster: &Cluster,
) -> Result<Input, Refusal> {
    // `fault node-down node-2` has always been the single fault, so that is tried first.
    let text = call.arguments.join(" ");
    let refusal = match single_fault(&text, cluster) {
        Ok(input) => return Ok(input),
        Err(refusal) => refusal,
    };
    // A failure that could name failures could name itself.
    let Some(scenario) = scenario.filter(|_| !call.script.is_some_and(Script::has_number)) else {
        return Err(refusal);
    };

    let (name, target) = text.split_once(' ').map_or((&*text, None), |(name, it)| (name, Some(it)));
    let failure = match failure::find(scenario, name) {
        Ok(failure) => failure,
        Err(_) if fault_syntax::is_meant(name) => return Err(refusal),
        Err(unknown) => return Err(Refusal::usage(unknown.to_string())),
    };

    let plan = Plan::new(failure, cluster, target).map_err(|error| Refusal::new(&error))?;
    let starter = if is_of_scenario(call) { Starter::Scenario } else { Starter::Learner };
    Ok(Script::to_break(&plan).into_input(cluster, starter))
}

fn single_fault(text: &str, cluster: &Cluster) -> Result<Input, Refusal> {
    let fault = match text.split_once(' ') {
        Some((DISCONNECT, machine)) => partition_with(machine, Link::Cut, cluster)?,
        Some((RECONNECT, machine)) => partition_with(machine, Link::Restored, cluster)?,
        _ => fault_syntax::parse(text).map_err(Refusal::usage)?,
    };
    cluster.preview(&fault).map_err(|error| Refusal::new(&error))?;
    Ok(Input::Fault(fault))
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Link {
    Cut,
    Restored,
}

/// The fault that changes the link of one machine and leaves the others as they are now. A
/// `Partition` replaces the previous one, so a script that was written earlier cannot spell it out.
fn partition_with(machine: &str, link: Link, cluster: &Cluster) -> Result<Fault, Refusal> {
    // This also rejects an unknown machine that is to be reconnected.
    let alone = Fault::Partition { nodes: vec![machine.to_owned()] };
    cluster.preview(&alone).map_err(|error| Refusal::new(&error))?;

    let masters = cluster.control_plane_nodes().iter().map(|master| &*master.name);
    let machines = masters.chain(cluster.nodes().iter().map(|node| &*node.name));
    let others = machines.filter(|name| *name != machine && cluster.is_named_in_partition(name));
    let cut_off = SortedSet::from_iter(others.chain((link == Link::Cut).then_some(machine)));

    // `Heal` would also repair slow and lossy links.
    Ok(if cut_off.is_empty() && cluster.degraded_links().is_empty() {
        Fault::Heal
    } else {
        Fault::Partition { nodes: cut_off.iter().map(|name| (*name).to_owned()).collect() }
    })
}
