//! Faults of the machines under an application.

use serde_json::{Value, json};

use podlab_cluster::{ClusterSpec, Fault};

use super::application::Application;
use super::name::Topic;
use super::operator::{Change, Mistake, Operator};
use crate::fault_syntax;

/// Of a large cluster, only so many nodes are broken.
const NODES_MAX: usize = 4;

#[derive(Clone, Debug, PartialEq)]
pub struct MachineFault {
    pub nodes: Vec<String>,
    /// Whether it is there before the application is installed, or strikes it while it runs.
    pub(super) is_early: bool,
    pub(super) cause: Deed,
    pub(super) repair: Deed,
    /// The command that shows it.
    pub(super) evidence: String,
}

/// Something that is done to a cluster.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Deed {
    Script(String),
    Fault(Fault),
}

impl Deed {
    /// As an entry of a solution.
    pub(super) fn command(&self) -> String {
        match self {
            Self::Script(script) => script.clone(),
            Self::Fault(fault) => format!("fault {}", fault_syntax::to_text(fault)),
        }
    }

    pub(super) fn timeline_entry(&self, at: String) -> Value {
        match self {
            Self::Script(script) => json!({"at": at, "run": [script]}),
            Self::Fault(fault) => json!({"at": at, "fault": fault}),
        }
    }
}

impl MachineFault {
    pub(super) fn overlaps(&self, other: &Self) -> bool {
        self.nodes.iter().any(|node| other.nodes.contains(node))
    }

    fn on(node: &str, cause: &str, repair: &str, evidence: &str) -> Self {
        let ssh = |command: &str| format!("ssh {node} '{command}'");
        Self {
            nodes: vec![node.to_owned()],
            is_early: false,
            cause: Deed::Script(ssh(cause)),
            repair: Deed::Script(ssh(repair)),
            evidence: format!("ssh {node} {evidence}"),
        }
    }

    fn stopped(node: &str, unit: &str) -> Self {
        let [stop, start, status] =
            ["stop", "start", "status"].map(|verb| format!("systemctl {verb} {unit}"));
        Self::on(node, &stop, &start, &status)
    }

    fn misconfigured(node: &str) -> Self {
        let edit = |old: &str, new: &str| {
            format!(
                "sed -i s,{old},{new}, /var/lib/kubelet/config.yaml && systemctl restart kubelet"
            )
        };
        let [right, wrong] = ["pki/ca.crt", "pki/ca.pem"];
        Self::on(node, &edit(right, wrong), &edit(wrong, right), "journalctl -u kubelet -n 5")
    }

    /// The kubelet reports pressure for five more minutes, unless it is restarted.
    fn full(node: &str) -> Self {
        let file = "/var/log/debug-dump.log";
        let repair = format!("rm {file} && systemctl restart kubelet");
        Self::on(node, &format!("fallocate -l 46G {file}"), &repair, "du -ah /var/log")
    }

    fn powered_off(node: &str) -> Self {
        let fault = |kind: &str| {
            Deed::Fault(fault_syntax::parse(&format!("{kind} {node}")).expect("it takes a node"))
        };
        Self {
            cause: fault("NodeDown"),
            repair: fault("NodeUp"),
            ..Self::on(node, "", "", "hostname")
        }
    }

    /// Maintenance has ended, and nobody has opened the nodes again.
    fn closed(nodes: &[String], is_tainted: bool) -> Self {
        let names = nodes.join(" ");
        let [cause, repair] = if is_tainted {
            ["", "-"]
                .map(|it| format!("kubectl taint nodes {names} maintenance=true:NoSchedule{it}"))
        } else {
            ["cordon", "uncordon"].map(|verb| format!("kubectl {verb} {names}"))
        };
        Self {
            nodes: nodes.to_vec(),
            is_early: true,
            cause: Deed::Script(cause),
            repair: Deed::Script(repair),
            evidence: format!("kubectl describe nodes {names} | grep -E '^(Name|Taints):'"),
        }
    }
}

pub(super) fn faults(application: &Application) -> Vec<Mistake> {
    let spec: ClusterSpec = podlab_model::from_value(application.setup["cluster"].clone())
        .expect("the application's cluster has been built");
    let nodes: Vec<String> = spec.worker_names().take(NODES_MAX).collect();

    let mut faults = Vec::new();
    for node in &nodes {
        faults.extend([
            (Operator::StopService, MachineFault::stopped(node, "kubelet")),
            (Operator::StopService, MachineFault::stopped(node, "containerd")),
            (Operator::BreakKubelet, MachineFault::misconfigured(node)),
            (Operator::FillDisk, MachineFault::full(node)),
            (Operator::PowerOff, MachineFault::powered_off(node)),
        ]);
    }
    for is_tainted in [false, true] {
        faults.push((Operator::CloseNodes, MachineFault::closed(&nodes, is_tainted)));
    }

    let mistake =
        |(operator, it)| Mistake { operator, topic: Topic::Nodes, change: Change::Machine(it) };
    faults.into_iter().map(mistake).collect()
}
