//! Chooses the fixes to test for a failure: those for the causes in its account, whichever workload
//! has them, and then the failure's own protections.

use podlab_cluster::{Cluster, stand_ins};
use podlab_engine::SimDuration;
use podlab_explain::diagnosis::unexpanded_variable;
use podlab_model::core::Container;
use podlab_model::{Kind, ObjectKey};
use podlab_scenario::Scenario;
use podlab_scenario::failure::{
    self, Change, Cost, Edit, Failure, Plan, Protection, Survey, Target, cause_fixes,
};
use serde_json::{Value, json};

use super::stop_script;
use crate::account::{Account, HarmKind};
use crate::recording::Fact;

/// Each one makes the setup of a row slower.
const NEIGHBOURS_MAX: usize = 4;

/// A container that stops sooner, as in a loop around `sleep 1`, needs no fix.
const SLOW_STOP: SimDuration = SimDuration::from_secs(5);

#[derive(Clone)]
pub(super) struct Fix {
    pub(super) protection: Protection,
    /// The same failure for the other workloads that it changes.
    pub(super) others: Vec<Plan>,
}

pub(super) fn for_account(
    scenario: &Scenario,
    cluster: &Cluster,
    plan: &Plan,
    account: &Account,
) -> Vec<Fix> {
    let own = |protection: &Protection| Fix { protection: protection.clone(), others: Vec::new() };
    let mut fixes = Vec::from_iter(plan.failure.protections.iter().map(own));
    // Its own protections take back what podlab has added.
    if !plan.failure.prepare.is_empty() {
        return fixes;
    }
    let Ok(failure) = failure::find(scenario, &plan.failure.name) else { return fixes };

    let is_stop_slow = account.outcome.kill.is_some()
        || account.outcome.stop.is_some_and(|stop| stop.took >= SLOW_STOP);
    let mut for_causes = Vec::new();
    for line in &account.lines {
        let Some(workload) = line.who.workload() else { continue };
        let Some(aimed) = aimed_at(failure, cluster, plan, workload) else { continue };
        for protection in for_fact(&line.fact, &aimed, is_stop_slow) {
            let fix = if aimed.site.focus() == plan.site.focus() {
                own(&protection)
            } else {
                for_others(None, &[(aimed.clone(), protection)])
            };
            if !for_causes.iter().any(|known: &Fix| known.protection == fix.protection) {
                for_causes.push(fix);
            }
        }
    }

    // More replicas or a probe do nothing for a container that has to be killed.
    let is_only_killed =
        account.outcome.damage().all(|harm| matches!(harm.kind, HarmKind::Killed { .. }));
    if is_only_killed && !for_causes.is_empty() && plan.failure.cost != Cost::Stopping {
        fixes.clear();
    }

    for_causes.extend(fixes);
    for_causes.extend(for_stuck_pod(plan, account));
    if stand_ins::assumed(cluster).is_some() {
        for_causes.extend(for_neighbours(failure, cluster, plan, account));
    }
    for_causes
}

/// The same failure of the same target, with the variables of another workload.
fn aimed_at(
    failure: &Failure,
    cluster: &Cluster,
    plan: &Plan,
    workload: &ObjectKey,
) -> Option<Plan> {
    if plan.site.focus().as_ref() == Some(workload) {
        return Some(plan.clone());
    }
    let choices =
        Plan::choices(failure, cluster, &Survey::around(cluster, workload), usize::MAX).ok()?;
    choices
        .into_iter()
        .find(|other| other.is_like(plan) && other.site.focus().as_ref() == Some(workload))
}

fn for_fact(fact: &Fact, plan: &Plan, is_stop_slow: bool) -> Vec<Protection> {
    let known = cause_fixes();
    // A fact does not name the only container of a Pod.
    let named = |name: &str| {
        plan.site
            .containers()
            .find(|container| plan.site.containers().count() == 1 || container.name == name)
    };
    // A bare Pod or a Job cannot be rolled out.
    if plan.site.workload_key().is_none() {
        return Vec::new();
    }

    match fact {
        Fact::SignalWaits { container, command, .. } if is_stop_slow => {
            let edit = |script: &str| stop_script::with_wait(script, command);
            Vec::from_iter(
                named(container).and_then(|container| with_script(&known.wait, container, edit)),
            )
        }
        Fact::SignalLost { container, is_assumed: false, .. } if is_stop_slow => {
            let Some(container) = named(container) else { return Vec::new() };
            let by_trap = with_script(&known.trap, container, stop_script::with_trap);
            with_script(&known.exec, container, stop_script::with_exec)
                .into_iter()
                .chain(by_trap)
                .collect()
        }
        Fact::HookVariable { .. } => plan.site.containers().filter_map(with_hook_value).collect(),
        _ => Vec::new(),
    }
}

/// Changes the script of `sh -c`. Any other command becomes such a script.
fn with_script(
    template: &Protection,
    container: &Container,
    edit: impl Fn(&str) -> Option<stop_script::Edited>,
) -> Option<Protection> {
    let (mut command, mut args) = (container.command.clone()?, container.args.clone());
    let words = Vec::from_iter(command.iter().chain(args.iter().flatten()).cloned());

    let (fields, code) = match &words[..] {
        [shell, option, script]
            if shell.ends_with("sh") && option.starts_with('-') && option.ends_with('c') =>
        {
            let edited = edit(script)?;
            match args.as_mut().and_then(|args| args.last_mut()) {
                Some(last) => {
                    *last = edited.script;
                    (json!({"args": args}), edited.code)
                }
                None => {
                    command[2] = edited.script;
                    (json!({"command": command}), edited.code)
                }
            }
        }
        _ if template == &cause_fixes().trap => {
            let line =
                Vec::from_iter(words.iter().map(|word| podlab_session::quoted(word))).join(" ");
            let edited = edit(&line)?;
            (json!({"command": ["sh", "-c", edited.script], "args": null}), edited.code)
        }
        _ => return None,
    };
    Some(in_container(template, container, fields, &code))
}

fn with_hook_value(container: &Container) -> Option<Protection> {
    let name = unexpanded_variable(container)?;
    let value =
        container.env.iter().flatten().find(|variable| variable.name == name)?.value.as_ref()?;
    let words = container.lifecycle.as_ref()?.pre_stop.as_ref()?.exec.as_ref()?.command.as_ref()?;

    let words = Vec::from_iter(words.iter().map(|word| word.replace(&format!("$({name})"), value)));
    let fields = json!({"lifecycle": {"preStop": {"exec": {"command": words}}}});
    Some(in_container(&cause_fixes().hook_value, container, fields, &words.join(" ")))
}

fn in_container(
    template: &Protection,
    container: &Container,
    mut fields: Value,
    code: &str,
) -> Protection {
    fields["name"] = container.name.as_str().into();
    Protection {
        title: template.title.map(|title| title.replace("${code}", code)),
        run: vec![Change::Edit(Edit::Pod(json!({"containers": [fields]})))],
        ..template.clone()
    }
}

/// A StatefulSet's Pod on the failed node stays Terminating, whatever is put in place beforehand.
fn for_stuck_pod(plan: &Plan, account: &Account) -> Option<Fix> {
    stuck_stateful_set(account)?;
    // The taint is for one node, and a rack or a zone has several.
    let is_one_node = plan
        .failure
        .run
        .iter()
        .any(|change| matches!(change, Change::Command(line) if line.contains("${node}")));
    let has_cure = plan.failure.protections.iter().any(|fix| fix.after.is_some());
    let node = plan
        .target
        .as_ref()
        .filter(|_| plan.failure.target == Target::Node && is_one_node && !has_cure)?;

    let template = &cause_fixes().out_of_service;
    let fill = |change: &Change| match change {
        Change::Command(line) => Change::Command(line.replace("${node}", &node.name)),
        Change::Edit(_) => change.clone(),
    };
    Some(Fix {
        protection: Protection { run: template.run.iter().map(fill).collect(), ..template.clone() },
        others: Vec::new(),
    })
}

/// Each protection of the failure once more, for all the workloads that a failed node has taken down.
fn for_neighbours(
    failure: &Failure,
    cluster: &Cluster,
    plan: &Plan,
    account: &Account,
) -> Vec<Fix> {
    let outages = account
        .outcome
        .harms
        .iter()
        .filter(|harm| matches!(harm.kind, HarmKind::NoReadyPod { .. }));
    let keys = outages
        .filter_map(|harm| harm.object.as_ref())
        .filter(|key| plan.site.focus().as_ref() != Some(*key));
    let neighbours = Vec::from_iter(
        keys.filter_map(|key| aimed_at(failure, cluster, plan, key)).take(NEIGHBOURS_MAX),
    );

    let for_all = |protection: &Protection| {
        // No protection makes a StatefulSet replace a Pod on a silent node.
        let helps = |other: &&Plan| {
            other.failure.protections.contains(protection)
                && other.site.workload_key().is_some_and(|key| key.kind == Kind::Deployment)
        };
        let others = Vec::from_iter(
            neighbours.iter().filter(helps).map(|other| (other.clone(), protection.clone())),
        );
        let own = plan.failure.protections.contains(protection).then_some(plan);
        (!others.is_empty()).then(|| for_others(own, &others))
    };
    failure
        .protections
        .iter()
        .filter(|fix| fix.after.is_none() && fix.masters.is_none())
        .filter_map(for_all)
        .collect()
}

/// One protection as commands for other workloads, and for the plan's `own` too if that is given.
fn for_others(own: Option<&Plan>, others: &[(Plan, Protection)]) -> Fix {
    let (first, protection) = &others[0];
    let mut run = if own.is_some() { protection.run.clone() } else { Vec::new() };
    let changes = others.iter().flat_map(|(plan, protection)| plan.commands(&protection.run));
    run.extend(
        changes.chain(others.iter().flat_map(|(plan, _)| plan.settling())).map(Change::Command),
    );

    let plans = own.into_iter().chain(others.iter().map(|(plan, _)| plan));
    let names = Vec::from_iter(plans.filter_map(|plan| Some(plan.site.focus()?.name))).join(", ");
    let title = protection.title.map(|title| format!("{} ({names})", first.fill(title)));
    Fix {
        protection: Protection { title, run, needs: Vec::new(), ..protection.clone() },
        others: others.iter().map(|(plan, _)| plan.clone()).collect(),
    }
}

pub(super) fn stuck_stateful_set(account: &Account) -> Option<&ObjectKey> {
    let stuck = account.lines.iter().filter(|line| matches!(line.fact, Fact::StaysTerminating {}));
    stuck.filter_map(|line| line.who.workload()).find(|key| key.kind == Kind::StatefulSet)
}
