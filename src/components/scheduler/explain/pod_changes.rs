//! Changes of the Pod that would make it schedulable.

use std::cell::RefCell;
use std::sync::Arc;

use podlab_model::Pod;
use podlab_model::core::{PodAffinityTerm, Taint, Toleration, TopologySpreadConstraint};
use podlab_model::quantity::Quantity;
use podlab_model::toleration::taint_text;

use super::Counterfactual;
use super::fit_check::FitCheck;
use crate::framework::{Diagnosis, PostFilterContext};
use crate::node_info::NodeInfo;
use crate::plugins::node_resources_fit::shortages;
use crate::plugins::node_unschedulable::TAINT_KEY;
use crate::plugins::taint_toleration::untolerated;
use crate::preemption::preempt;

/// Greater values are not tried: one could just as well remove the constraint.
const MAX_SKEW: i32 = 32;
/// The highest number of nodes on which preemption is tried.
const MAX_TRIED: usize = 100;
/// The highest priority of a user-defined class. Source: `pkg/apis/scheduling/types.go`.
const HIGHEST_PRIORITY: i32 = 1_000_000_000;

/// Lower requests with which the Pod fits on a node.
struct Offer {
    /// In thousandths of the requests, summed over the resources.
    reduction: i64,
    node: Arc<str>,
    /// What is left of each scarce resource.
    amounts: Vec<(String, i64)>,
}

impl FitCheck<'_> {
    /// Lower requests for the node that needs the smallest reduction. Only scarce resources are
    /// reduced.
    pub(super) fn with_smaller_requests(&self) -> Option<Counterfactual> {
        let offers = self.snapshot.nodes().filter_map(|node| self.with_smaller_requests_on(node));
        let Offer { node, amounts, .. } = offers.min_by_key(|offer| offer.reduction)?;
        let shown = amounts.into_iter().map(|(name, amount)| {
            let text = amount_text(&name, amount);
            (name, text)
        });
        Some(Counterfactual::RequestAtMost { node, amounts: shown.collect() })
    }

    fn with_smaller_requests_on(&self, node: &Arc<NodeInfo>) -> Option<Offer> {
        let mut smaller = (**self.pod).clone();
        let mut amounts = Vec::new();
        let mut reduction = 0;
        let demand = Arc::make_mut(&mut smaller.demand);
        for shortage in shortages(self.pod, node) {
            // With nothing left of a resource, only a request of 0 would fit, which is no advice.
            if shortage.free <= 0 {
                return None;
            }
            let wanted = self.pod.demand.requests.amount(shortage.resource);
            reduction +=
                (i128::from(wanted - shortage.free) * 1_000 / i128::from(wanted.max(1))) as i64;
            demand.requests.set(shortage.resource, shortage.free);
            amounts.push((shortage.resource.to_owned(), shortage.free));
        }

        // The smaller Pod must pass the other plugins too.
        (!amounts.is_empty() && self.fits_changed_pod(&smaller, node)).then(|| Offer {
            reduction,
            node: Arc::clone(&node.name),
            amounts,
        })
    }

    /// Each set of taints that is the only reason why a node is not feasible.
    pub(super) fn with_tolerations(&self) -> Vec<Counterfactual> {
        let mut distinct: Vec<Vec<Taint>> = Vec::new();
        for node in self.snapshot.nodes() {
            // A cordon has an answer of its own: to uncordon the node.
            let taints: Vec<Taint> = untolerated(self.pod, node)
                .filter(|taint| taint.key != TAINT_KEY)
                .cloned()
                .collect();
            if !taints.is_empty() && !distinct.contains(&taints) {
                distinct.push(taints);
            }
        }

        distinct.iter().filter_map(|taints| self.tolerating(taints)).collect()
    }

    fn tolerating(&self, taints: &[Taint]) -> Option<Counterfactual> {
        let nodes = self.nodes_for(&self.changed(|pod| {
            let tolerations = pod.spec_mut().tolerations.get_or_insert_default();
            tolerations.extend(taints.iter().map(toleration_of));
        }));
        let taints = taints.iter().map(taint_text).collect();
        (!nodes.is_empty()).then_some(Counterfactual::Tolerating { taints, nodes })
    }

    /// Drops `nodeSelector` and the node affinity together.
    pub(super) fn without_selector(&self) -> Option<Counterfactual> {
        let spec = &self.pod.pod.spec;
        let has_affinity =
            spec.affinity.as_ref().is_some_and(|affinity| affinity.node_affinity.is_some());
        let has_selector = spec.node_selector.as_ref().is_some_and(|selector| !selector.is_empty());
        if !has_affinity && !has_selector {
            return None;
        }

        let nodes = self.nodes_for(&self.changed(|pod| {
            let spec = pod.spec_mut();
            spec.node_selector = None;
            if let Some(affinity) = &mut spec.affinity {
                affinity.node_affinity = None;
            }
        }));
        (!nodes.is_empty()).then_some(Counterfactual::WithoutSelector { nodes })
    }

    /// The lowest `maxSkew` for each hard constraint.
    pub(super) fn with_greater_skew(&self) -> Vec<Counterfactual> {
        let constraints =
            self.pod.pod.spec.topology_spread_constraints.iter().flatten().enumerate();
        let hard = constraints.filter(|(_, one)| one.when_unsatisfiable == "DoNotSchedule");
        hard.filter_map(|(index, constraint)| self.lowest_skew(index, constraint)).collect()
    }

    fn lowest_skew(
        &self,
        index: usize,
        constraint: &TopologySpreadConstraint,
    ) -> Option<Counterfactual> {
        // One try tells whether the skew is the obstacle at all.
        if self.nodes_with_skew(index, MAX_SKEW).is_empty() {
            return None;
        }

        (constraint.max_skew.saturating_add(1)..=MAX_SKEW).find_map(|skew| {
            let nodes = self.nodes_with_skew(index, skew);
            let key = constraint.topology_key.clone();
            (!nodes.is_empty()).then_some(Counterfactual::MaxSkewAtLeast { key, skew, nodes })
        })
    }

    /// The nodes on which the Pod fits if the constraint with this index has another `maxSkew`.
    fn nodes_with_skew(&self, index: usize, skew: i32) -> Vec<Arc<str>> {
        self.nodes_for(&self.changed(|pod| {
            if let Some(constraints) = &mut pod.spec_mut().topology_spread_constraints {
                constraints[index].max_skew = skew;
            }
        }))
    }

    /// Each required term of affinity and anti-affinity.
    pub(super) fn without_pod_affinity(&self) -> Vec<Counterfactual> {
        let terms = &self.pod.demand.terms;
        let affinity = (0..terms.affinity.len()).map(|index| self.without_term(false, index));
        let anti_affinity =
            (0..terms.anti_affinity.len()).map(|index| self.without_term(true, index));
        affinity.chain(anti_affinity).flatten().collect()
    }

    fn without_term(&self, is_anti: bool, index: usize) -> Option<Counterfactual> {
        let mut key = String::new();
        let nodes = self.nodes_for(&self.changed(|pod| {
            if let Some(terms) = required_terms(pod, is_anti) {
                key = terms.remove(index).topology_key;
            }
        }));
        (!nodes.is_empty()).then_some(Counterfactual::WithoutPodAffinity { is_anti, key, nodes })
    }

    pub(super) fn without_host_ports(&self) -> Option<Counterfactual> {
        let ports: Vec<i32> = self.pod.demand.host_ports.iter().map(|port| port.port).collect();
        if ports.is_empty() {
            return None;
        }

        let nodes = self.nodes_for(&self.changed(|pod| {
            for port in pod
                .spec_mut()
                .containers
                .iter_mut()
                .flat_map(|container| container.ports.iter_mut().flatten())
            {
                port.host_port = None;
            }
        }));
        (!nodes.is_empty()).then_some(Counterfactual::WithoutHostPorts { ports, nodes })
    }

    /// Tries the highest priority, and returns the lowest one that evicts the same victims.
    pub(super) fn with_higher_priority(&self) -> Option<Counterfactual> {
        if self.pod.pod.spec.preemption_policy.as_deref() == Some("Never")
            || self.pod.priority() >= HIGHEST_PRIORITY
        {
            return None;
        }

        let prioritized = Arc::new(self.changed(|pod| {
            pod.spec_mut().priority = Some(HIGHEST_PRIORITY);
            pod.status_mut().nominated_node_name = None;
        }));

        // Preemption works from the rejections of a cycle, so the Filter plugins run first.
        let mut diagnosis = Diagnosis::new(self.snapshot.len());
        let mut tried = 0;
        for (node_index, node) in self.snapshot.nodes().enumerate() {
            let answer = self.profile.filter_with_nominated(
                &self.pre_filter_state().state,
                &prioritized,
                node,
                self.snapshot,
            );
            // A node without Pods has no victims.
            if let Err((plugin, rejection)) = answer
                && tried < MAX_TRIED
                && !node.pods.is_empty()
            {
                diagnosis.reject(node_index, Some(plugin), rejection);
                tried += 1;
            }
        }

        let dry_runs = RefCell::default();
        let context = PostFilterContext {
            profile: self.profile,
            state: &self.pre_filter_state().state,
            pod: &prioritized,
            snapshot: self.snapshot,
            diagnosis: &diagnosis,
            offset: 0,
            dry_runs: Some(&dry_runs),
        };

        let candidate = preempt(&context, |nodes| nodes).ok()?;
        let priority = candidate.victims.iter().map(|victim| victim.priority()).max()?;
        let victims = candidate.victims.iter().map(|victim| victim.full_name()).collect();

        // If all victims rank below the Pod already, its priority is not what it lacks.
        (priority >= self.pod.priority()).then_some(Counterfactual::PriorityAbove {
            priority,
            node: candidate.node,
            victims,
        })
    }
}

fn required_terms(pod: &mut Pod, is_anti: bool) -> Option<&mut Vec<PodAffinityTerm>> {
    let affinity = pod.spec_mut().affinity.as_mut()?;
    let terms = if is_anti {
        &mut affinity
            .pod_anti_affinity
            .as_mut()?
            .required_during_scheduling_ignored_during_execution
    } else {
        &mut affinity.pod_affinity.as_mut()?.required_during_scheduling_ignored_during_execution
    };
    terms.as_mut()
}

fn toleration_of(taint: &Taint) -> Toleration {
    Toleration {
        key: Some(taint.key.clone()),
        operator: Some("Equal".into()),
        value: taint.value.clone(),
        effect: Some(taint.effect.clone()),
        ..Toleration::default()
    }
}

/// As in a manifest.
fn amount_text(resource: &str, amount: i64) -> String {
    match resource {
        "cpu" => Quantity::from_milli(amount).to_string(),
        "memory" | "ephemeral-storage" => Quantity::from_bytes(amount).to_string(),
        _ => amount.to_string(),
    }
}
