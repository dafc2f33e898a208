//! The word `fault`, which takes a single fault or a failure of the lab.

use podlab_cluster::workstation::WordCall;
use podlab_cluster::{Cluster, Input};

use super::{Refusal, is_of_scenario};
use crate::failure::{self, Plan, Script, Starter};
use crate::fault_syntax;
use crate::scenario::Scenario;

/// The inputs that carry out a call and reply to it, where there is no lesson: before the learner
/// arrives, or in a copy of the cluster.
#[must_use]
pub fn answer_fault(call: &WordCall, scenario: Option<&Scenario>, cluster: &Cluster) -> Vec<Input> {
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
    let fault = fault_syntax::parse(text).map_err(Refusal::usage)?;
    cluster.preview(&fault).map_err(|error| Refusal::new(&error))?;
    Ok(Input::Fault(fault))
}
