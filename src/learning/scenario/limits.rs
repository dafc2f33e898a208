//! Finds the numbers in a scenario with which it would take hours to open, or even to be checked.

use podlab_cluster::{ClusterSpec, SpecError};
use podlab_engine::SimDuration;

use crate::format::{ScenarioSpec, TimelineEntry};
use crate::load_failure::Flaw;

/// No cluster with more can be built, so it is refused before anything lists their names.
const MACHINES_MAX: u64 = 5_000;
/// podlab's own limit for `settle`, and for the part of a timeline that is before the arrival.
const PAST_MAX: SimDuration = SimDuration::from_secs(7 * 24 * 3_600);

/// That of the scenario itself, or of the host of a task.
struct SetUp<'s> {
    pointer: String,
    cluster: Option<&'s ClusterSpec>,
    timeline: &'s [TimelineEntry],
}

pub(crate) fn too_many_machines(spec: &ScenarioSpec) -> Option<Flaw> {
    set_ups(spec).into_iter().find_map(|set_up| {
        let cluster = set_up.cluster?;
        let nodes: u64 = cluster.nodes.iter().map(|pool| u64::from(pool.count)).sum();
        let (field, error) = if u64::from(cluster.control_planes) > MACHINES_MAX {
            ("controlPlanes", SpecError::ControlPlanes(cluster.control_planes))
        } else if nodes > MACHINES_MAX {
            ("nodes", SpecError::TooManyNodes(nodes))
        } else {
            return None;
        };

        let pointer = format!("{}/cluster/{field}", set_up.pointer);
        Some(Flaw { pointer, message: error.to_string(), hint: None })
    })
}

pub(crate) fn too_long_a_past(spec: &ScenarioSpec) -> Option<Flaw> {
    if spec.settle.0 > PAST_MAX {
        let message = format!("a cluster settles for at most {PAST_MAX}");
        return Some(Flaw { pointer: "/spec/settle".to_owned(), message, hint: None });
    }

    let is_too_early = |it: &TimelineEntry| it.at.is_before_arrival && it.at.span.0 > PAST_MAX;
    set_ups(spec).into_iter().find_map(|set_up| {
        let index = set_up.timeline.iter().position(is_too_early)?;
        Some(Flaw {
            pointer: format!("{}/timeline/{index}/at", set_up.pointer),
            message: format!("a timeline begins at most {PAST_MAX} before the arrival"),
            hint: None,
        })
    })
}

fn set_ups(spec: &ScenarioSpec) -> Vec<SetUp<'_>> {
    let pointer = "/spec".to_owned();
    let mut all = vec![SetUp { pointer, cluster: Some(&spec.cluster), timeline: &spec.timeline }];
    for (index, step) in spec.steps.iter().enumerate() {
        if let Some(host) = step.task.as_ref().and_then(|task| task.host.as_ref()) {
            let pointer = format!("/spec/steps/{index}/task/host");
            all.push(SetUp { pointer, cluster: host.cluster.as_ref(), timeline: &host.timeline });
        }
    }
    all
}
