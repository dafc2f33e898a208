//! Refusals that have nothing to do with the request: the control plane is down or overloaded.

use podlab_apiserver::{Reason, Status, Subresource};
use podlab_cluster::{Cluster, ComponentName, ControlPlaneNode, ControlPlaneProblem};

use super::Attempt;
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Remedy, Subject};

findings! {
    enum Finding {
        "server-failed" => Failed { message: String },
        "server-overloaded" => Overloaded { level: String, seats: u64, waiting: u64 },
        "server-busiest-user" => BusiestUser { user: String, schema: String },
        "server-limit-user" => LimitUser {},
    }
}

pub(super) fn explain(cluster: &Cluster, attempt: &Attempt<'_>) -> Option<Verdict> {
    let status = attempt.status;
    if is_failure_of_server(status)
        && let Some(part) = failing_part(cluster)
    {
        let finding = Finding::Failed { message: status.message.clone() };
        return Some(attempt.because_of_itself(finding).because_of(part));
    }

    // A budget refuses an eviction with the same code.
    let is_throttled =
        status.is(Reason::TooManyRequests) && attempt.request.subresource != Subresource::Eviction;
    let mut servers = cluster.control_plane_nodes().iter().filter(|_| is_throttled);
    servers.find_map(|node| overload(node, attempt))
}

/// An error of etcd is passed on without a reason.
pub(super) fn is_failure_of_server(status: &Status) -> bool {
    matches!(status.reason, Reason::NoConnection | Reason::Timeout | Reason::ServerTimeout)
        || (status.code == 500 && status.is(Reason::Unknown))
        || status.is(Reason::TooManyRequests)
}

fn component(component: ComponentName, node: Option<&ControlPlaneNode>) -> Subject {
    Subject::Component { component, node: node.map(|node| node.name.clone()) }
}

fn answers(cluster: &Cluster, node: &ControlPlaneNode) -> bool {
    node.is_server_running() && !cluster.is_partitioned(&node.name)
}

/// Why nothing answers at a URL of the cluster; `None` if something does by now.
pub(super) fn silent_part(cluster: &Cluster, url: &str) -> Option<Subject> {
    let nodes = cluster.control_plane_nodes();
    match nodes.iter().find(|node| url.contains(&format!("//{}:", node.name))) {
        Some(node) if !answers(cluster, node) => {
            Some(component(ComponentName::KubeApiserver, Some(node)))
        }
        _ => failing_part(cluster),
    }
}

/// `None` if the control plane serves reads and writes.
fn failing_part(cluster: &Cluster) -> Option<Subject> {
    let nodes = cluster.control_plane_nodes();
    if !nodes.iter().any(|node| answers(cluster, node)) {
        return Some(component(ComponentName::KubeApiserver, None));
    }

    let is_etcd_unwell = cluster.control_plane_problems().iter().any(|problem| {
        matches!(
            problem,
            ControlPlaneProblem::NoQuorum { .. }
                | ControlPlaneProblem::NoSpace { .. }
                | ControlPlaneProblem::SlowDisk { .. }
        )
    });
    is_etcd_unwell.then(|| component(ComponentName::Etcd, None))
}

/// API Priority and Fairness has a level whose seats are all taken.
fn overload(node: &ControlPlaneNode, attempt: &Attempt<'_>) -> Option<Verdict> {
    let flow = node.server.flow_control();
    let full = flow.levels().iter().filter(|(_, level)| {
        level.rejected() > 0 && (level.waiting() > 0 || level.seats_in_use() >= level.seats())
    });
    let (name, level) = full.max_by_key(|(_, level)| level.rejected())?;

    let busiest = flow.usage().iter().max_by_key(|(_, usage)| usage.seat_time);
    let note = busiest.map(|(user, usage)| Finding::BusiestUser {
        user: user.to_string(),
        schema: usage.schema.to_string(),
    });
    let finding = Finding::Overloaded {
        level: name.to_string(),
        seats: level.seats(),
        waiting: level.waiting(),
    };

    let verdict = attempt.because(component(ComponentName::KubeApiserver, Some(node)), finding);
    Some(verdict.note_if(note).remedy(Remedy::advice(Finding::LimitUser {})))
}
