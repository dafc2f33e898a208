//! Reads the arguments of plugins from the scheduler configuration.
//!
//! Models `staging/src/k8s.io/kube-scheduler/config/v1/types_pluginargs.go`.

use std::sync::Arc;

use podlab_model::core::{NodeAffinity as Affinity, TopologySpreadConstraint};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use super::ConfigurationError;
use crate::framework::Plugin;
use crate::plugins::default_preemption::DefaultPreemption;
use crate::plugins::inter_pod_affinity::InterPodAffinity;
use crate::plugins::node_affinity::NodeAffinity;
use crate::plugins::node_resources_fit::NodeResourcesFit;
use crate::plugins::pod_topology_spread::{Defaults, PodTopologySpread};
use crate::plugins::scoring_strategy::{ScoringStrategy, Strategy};

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct FitArgs {
    ignored_resources: Vec<String>,
    scoring_strategy: Option<StrategyArgs>,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct StrategyArgs {
    r#type: String,
    resources: Vec<ResourceSpec>,
    requested_to_capacity_ratio: Ratio,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct ResourceSpec {
    name: String,
    weight: i64,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Ratio {
    shape: Vec<Point>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Point {
    utilization: i64,
    score: i64,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct AffinityArgs {
    added_affinity: Option<Affinity>,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct SpreadArgs {
    default_constraints: Vec<TopologySpreadConstraint>,
    defaulting_type: String,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct PodAffinityArgs {
    hard_pod_affinity_weight: Option<i32>,
    ignore_preferred_terms_of_existing_pods: bool,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct PreemptionArgs {
    min_candidate_nodes_percentage: Option<usize>,
    min_candidate_nodes_absolute: Option<usize>,
}

/// The plugin with these arguments. `None` if it has no arguments.
pub(super) fn with_args(
    name: &str,
    args: &Value,
) -> Result<Option<Arc<dyn Plugin>>, ConfigurationError> {
    let plugin: Arc<dyn Plugin> = match name {
        "NodeResourcesFit" => Arc::new(fit(read(name, args)?, name)?),
        "NodeAffinity" => {
            Arc::new(NodeAffinity { added: read::<AffinityArgs>(name, args)?.added_affinity })
        }
        "PodTopologySpread" => Arc::new(spread(&read(name, args)?)),
        "InterPodAffinity" => {
            let args: PodAffinityArgs = read(name, args)?;
            let default = InterPodAffinity::default();
            Arc::new(InterPodAffinity {
                hard_affinity_weight: args
                    .hard_pod_affinity_weight
                    .unwrap_or(default.hard_affinity_weight),
                ignores_preferences_of_existing_pods: args.ignore_preferred_terms_of_existing_pods,
            })
        }
        "DefaultPreemption" => {
            let args: PreemptionArgs = read(name, args)?;
            let default = DefaultPreemption::default();
            Arc::new(DefaultPreemption {
                min_candidates_percent: args
                    .min_candidate_nodes_percentage
                    .unwrap_or(default.min_candidates_percent),
                min_candidates: args.min_candidate_nodes_absolute.unwrap_or(default.min_candidates),
            })
        }
        _ => return Ok(None),
    };
    Ok(Some(plugin))
}

fn read<T: DeserializeOwned>(plugin: &str, args: &Value) -> Result<T, ConfigurationError> {
    serde_json::from_value(args.clone()).map_err(|error| invalid_args(plugin, error.to_string()))
}

fn invalid_args(plugin: &str, reason: String) -> ConfigurationError {
    ConfigurationError::Args { plugin: plugin.to_owned(), reason }
}

fn fit(args: FitArgs, name: &str) -> Result<NodeResourcesFit, ConfigurationError> {
    let mut strategy = ScoringStrategy::default();
    if let Some(scoring) = args.scoring_strategy {
        let points = scoring
            .requested_to_capacity_ratio
            .shape
            .iter()
            .map(|point| (point.utilization, point.score));
        strategy.kind = match &*scoring.r#type {
            "" | "LeastAllocated" => Strategy::LeastAllocated,
            "MostAllocated" => Strategy::MostAllocated,
            "RequestedToCapacityRatio" => Strategy::RequestedToCapacityRatio(points.collect()),
            other => {
                return Err(invalid_args(
                    name,
                    format!("scoringStrategy.type: Unsupported value: {other:?}"),
                ));
            }
        };

        if !scoring.resources.is_empty() {
            strategy.resources =
                scoring.resources.into_iter().map(|one| (one.name, one.weight.max(1))).collect();
        }
    }
    Ok(NodeResourcesFit { strategy, ignored: args.ignored_resources })
}

fn spread(args: &SpreadArgs) -> PodTopologySpread {
    // With `System`, the default, the built-in constraints apply.
    if args.defaulting_type != "List" {
        return PodTopologySpread::default();
    }
    let listed = args.default_constraints.iter().map(|one| {
        (
            one.topology_key.clone(),
            i64::from(one.max_skew),
            one.when_unsatisfiable == "DoNotSchedule",
        )
    });
    PodTopologySpread { defaults: Defaults::List(listed.collect()) }
}
