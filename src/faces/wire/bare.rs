//! A bare cluster without a scenario: a number of identical nodes, or the nodes listed in a cluster
//! file.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::{Value, json};

use podlab_cluster::{Addon, ClusterSpec, KubeletConfiguration, NodePool};
use podlab_model::yaml;
use podlab_scenario::{LoadError, Scenario, decode, load};

/// A cluster file:
///
/// ```yaml
/// nodes:
/// - {name: node, count: 2, cpu: "4", memory: 8Gi, labels: {zone: a}, taints: [k=v:NoSchedule]}
/// ```
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct ClusterFile {
    pub nodes: Vec<NodeLine>,
    /// Add-ons to install: `[metrics-server]`.
    #[serde(default)]
    pub addons: Vec<Addon>,
}

/// A group of identical nodes.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct NodeLine {
    /// With a count, the nodes are NAME-1 to NAME-N; without, there is one and this is its name.
    #[serde(default = "default_name")]
    pub name: String,
    pub count: Option<u32>,
    /// Processors, 4 when absent.
    pub cpu: Option<Value>,
    /// Memory, 8Gi when absent.
    pub memory: Option<Value>,
    /// Pods, 110 when absent.
    pub pods: Option<Value>,
    /// In addition to the standard node labels.
    #[serde(default)]
    pub labels: BTreeMap<String, String>,
    /// `key=value:Effect` or `key:Effect`.
    #[serde(default)]
    pub taints: Vec<String>,
    /// Pre-pulled images; [`DEFAULT_IMAGES`] when absent.
    pub images: Option<Vec<String>>,
    /// How their kubelets are set up, as in `/var/lib/kubelet/config.yaml`.
    pub kubelet: Option<KubeletConfiguration>,
}

/// Pre-pulled on the nodes of a bare cluster, so that a shell is available without waiting for a
/// registry.
pub const DEFAULT_IMAGES: [&str; 1] = ["busybox:1.36"];

#[derive(Debug, thiserror::Error)]
pub enum ClusterFileError {
    #[error("{0}")]
    Yaml(String),
    /// The YAML does not match the file format.
    #[error(
        "{0}\n  a file of nodes is like `nodes: [{{name: node, count: 3, cpu: \"4\", memory: 8Gi}}]`"
    )]
    Content(LoadError),
    /// Such a cluster cannot be built.
    #[error(transparent)]
    Scenario(#[from] LoadError),
}

fn default_name() -> String {
    "node".to_owned()
}

/// Parses a cluster file.
pub fn read(file: &str, text: &str) -> Result<(Vec<NodePool>, Vec<Addon>), ClusterFileError> {
    let mut reader = yaml::Reader::default();
    let documents =
        reader.read(file, text).map_err(|error| ClusterFileError::Yaml(error.to_string()))?;
    podlab_scenario::load::refuse_losses(&reader).map_err(ClusterFileError::Content)?;

    let Some(document) = documents.first() else { return Ok(Default::default()) };
    let read: ClusterFile = decode(file, document).map_err(ClusterFileError::Content)?;
    Ok((read.nodes.iter().map(NodeLine::pool).collect(), read.addons))
}

impl NodeLine {
    fn pool(&self) -> NodePool {
        let mut pool = NodePool { name: self.name.clone(), ..NodePool::default() };
        pool.keeps_name = self.count.is_none();
        pool.count = self.count.unwrap_or(1);

        let given = [("cpu", &self.cpu), ("memory", &self.memory), ("pods", &self.pods)];
        for (resource, amount) in given {
            if let Some(amount) = amount {
                // YAML reads `cpu: 4` as a number.
                let text = amount.as_str().map_or_else(|| amount.to_string(), str::to_owned);
                pool.allocatable.insert(resource.to_owned(), text);
            }
        }

        pool.kubelet.clone_from(&self.kubelet);
        pool.labels.clone_from(&self.labels);
        pool.taints.clone_from(&self.taints);
        pool.images =
            self.images.clone().unwrap_or_else(|| DEFAULT_IMAGES.map(str::to_owned).to_vec());
        pool
    }
}

/// Wraps a cluster in a scenario without steps. Fails if the cluster is invalid.
pub fn scenario(cluster: &ClusterSpec) -> Result<Scenario, ClusterFileError> {
    let text = json!({
        "apiVersion": "podlab.dev/v1",
        "kind": "Scenario",
        "metadata": {"name": "cluster"},
        "spec": {
            "title": {"en": "Cluster"},
            "settle": "0s",
            "cluster": cluster,
            "steps": [],
            "solutions": [],
        },
    });

    let mut scenario = load("cluster", &text.to_string())?;
    // Restore the parts of the spec that the scenario format does not carry.
    scenario.edit(|spec| spec.cluster.clone_from(cluster));
    Ok(scenario)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_of_nodes_becomes_machines() {
        let text = "addons: [metrics-server]\nnodes: [{name: node, count: 2, cpu: 2, labels: {zone: a}}, \
                    {name: big, memory: 64Gi, taints: ['gpu=yes:NoSchedule']}]";
        let (pools, addons) = read("cluster.yaml", text).unwrap();
        assert_eq!(addons, [Addon::MetricsServer]);
        let names: Vec<String> = pools.iter().flat_map(NodePool::names).collect();
        assert_eq!(names, ["node-1", "node-2", "big"]);
        assert_eq!(pools[0].allocatable["cpu"], "2");
        assert_eq!(pools[1].allocatable["memory"], "64Gi");
    }

    #[test]
    fn errors_report_their_position() {
        let error = read("cluster.yaml", "nodes: [{name: a, cores: 2}]").unwrap_err().to_string();
        assert!(error.starts_with("cluster.yaml:1:19: "), "{error}");
        assert!(error.contains("unknown field `cores`"), "{error}");
    }
}
