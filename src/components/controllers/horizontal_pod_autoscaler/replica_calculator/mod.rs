//! Computes the number of replicas from the usage of a resource.
//!
//! Models `pkg/controller/podautoscaler/replica_calculator.go`. What a Pod uses is counted in
//! thousandths of the resource's unit.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime, SortedMap, SortedSet};
use podlab_model::core::ResourceRequirements;
use podlab_model::metav1::WireQuantity;
use podlab_model::metrics::{PodMetrics, SampleWindow};
use podlab_model::resources::{is_sidecar, pod_requests};
use podlab_model::{Meta, Pod, PodPhase, Quantity, time};

use super::ratio::{Ratio, Tolerances};

/// `--horizontal-pod-autoscaler-cpu-initialization-period`.
const CPU_INITIALIZATION: SimDuration = SimDuration::from_secs(300);
/// `--horizontal-pod-autoscaler-initial-readiness-delay`.
const INITIAL_READINESS: SimDuration = SimDuration::from_secs(30);

/// The usage of one Pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sample {
    /// In thousandths of the unit.
    pub value: i64,
    pub measured: SampleWindow,
}

/// Samples by the name of the Pod.
pub(crate) type Samples = BTreeMap<String, Sample>;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Calculation<'a> {
    pub pods: &'a [Arc<Pod>],
    /// `cpu` or `memory`.
    pub resource: &'a str,
    /// Only this container; empty for the whole Pod.
    pub container: &'a str,
    pub current: i32,
    pub tolerances: Tolerances,
    pub now: SimTime,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Proposal {
    pub replicas: i32,
    /// Percent of the requests; 0 for a target of type AverageValue.
    pub utilization: i32,
    /// The average usage of a Pod, in thousandths.
    pub average: i64,
}

/// The Pods of the target, by how they count.
#[derive(Default)]
struct Groups {
    ready: usize,
    unready: SortedSet<String>,
    missing: SortedSet<String>,
    ignored: SortedSet<String>,
}

/// The samples of a resource from the answer of the metrics API.
#[must_use]
pub(crate) fn samples(metrics: &[PodMetrics], resource: &str, container: &str) -> Samples {
    let mut samples = Samples::new();
    for pod in metrics {
        if let Some(value) = usage(pod, resource, container) {
            let sample = Sample { value, measured: pod.sample_window };
            samples.insert(pod.metadata.name().to_owned(), sample);
        }
    }
    samples
}

/// What a container uses, or the whole Pod if `container` is empty.
fn usage(pod: &PodMetrics, resource: &str, container: &str) -> Option<i64> {
    if !container.is_empty() {
        return Some(pod.containers.get(container)?.amount(resource)?.milli_value());
    }
    if pod.containers.is_empty() {
        return None;
    }

    // One container without a value makes the sum unknown.
    pod.containers.values().map(|usage| usage.amount(resource).map(Quantity::milli_value)).sum()
}

/// The usage of the Pods that have both a sample and a request.
struct Utilization {
    /// Of their requests.
    percent: i32,
    average: i64,
}

impl Utilization {
    fn of(samples: &Samples, requests: &SortedMap<String, i64>) -> Result<Self, String> {
        let mut used = 0_i64;
        let mut requested = 0_i64;
        let mut count = 0;
        for (name, sample) in samples {
            let Some(request) = requests.get(name) else { continue };
            used = used.wrapping_add(sample.value);
            requested = requested.wrapping_add(*request);
            count += 1;
        }
        if requested == 0 {
            return Err("no metrics returned matched known pods".to_owned());
        }

        let percent = used.wrapping_mul(100).wrapping_div(requested);
        Ok(Self { percent: i32::try_from(percent).unwrap_or(i32::MAX), average: used / count })
    }

    fn ratio_to(&self, target: i32) -> Ratio {
        Ratio::of(self.percent.into(), target.into())
    }
}

fn average(samples: &Samples) -> i64 {
    let count = i64::try_from(samples.len()).unwrap_or(i64::MAX).max(1);
    samples.values().map(|sample| sample.value).fold(0, i64::wrapping_add) / count
}

impl Calculation<'_> {
    /// The number of replicas for a target in percent of the requests.
    pub(crate) fn by_utilization(
        &self,
        mut samples: Samples,
        target: i32,
    ) -> Result<Proposal, String> {
        let groups = self.prepare(&mut samples)?;
        let requests = self.requests()?;
        let measured = Utilization::of(&samples, &requests)?;

        // A Pod without a sample is assumed to use all that it requests, or the target if that is
        // higher.
        let share = i64::from(target.max(100));
        let replicas = self.decide(
            samples,
            &groups,
            measured.ratio_to(target),
            &|name| requests.get(name).copied().unwrap_or(0).wrapping_mul(share) / 100,
            &|samples| Ok(Utilization::of(samples, &requests)?.ratio_to(target)),
        )?;
        Ok(Proposal { replicas, utilization: measured.percent, average: measured.average })
    }

    /// The number of replicas for an average usage in thousandths.
    pub(crate) fn by_average(&self, mut samples: Samples, target: i64) -> Result<Proposal, String> {
        let groups = self.prepare(&mut samples)?;
        let used = average(&samples);
        let replicas =
            self.decide(samples, &groups, Ratio::of(used, target), &|_| target, &|samples| {
                Ok(Ratio::of(average(samples), target))
            })?;
        Ok(Proposal { replicas, utilization: 0, average: used })
    }

    /// Groups the Pods, and removes the samples of those that do not count.
    fn prepare(&self, samples: &mut Samples) -> Result<Groups, String> {
        if self.pods.is_empty() {
            return Err("no pods returned by selector while calculating replica count".to_owned());
        }

        let groups = self.group(samples);
        samples.retain(|name, _| !groups.ignored.contains(name) && !groups.unready.contains(name));
        if samples.is_empty() {
            return Err(
                "did not receive metrics for targeted pods (pods might be unready)".to_owned()
            );
        }
        Ok(groups)
    }

    fn group(&self, samples: &Samples) -> Groups {
        let mut groups = Groups::default();
        for pod in self.pods {
            let name = pod.metadata.name().to_owned();
            if pod.metadata.is_terminating() || pod.has_phase(PodPhase::Failed) {
                groups.ignored.insert(name);
            } else if pod.has_phase(PodPhase::Pending) {
                groups.unready.insert(name);
            } else if let Some(sample) = samples.get(&name) {
                // A starting process burns CPU, which says nothing about the load.
                if self.resource == "cpu" && self.is_unready(pod, sample) {
                    groups.unready.insert(name);
                } else {
                    groups.ready += 1;
                }
            } else {
                groups.missing.insert(name);
            }
        }
        groups
    }

    /// Whether the CPU usage of a Pod must be ignored, because it is starting or has never been
    /// ready.
    fn is_unready(&self, pod: &Pod, sample: &Sample) -> bool {
        let condition =
            pod.status.expanded().conditions.iter().flatten().find(|one| one.type_ == "Ready");
        let (Some(condition), Some(started)) =
            (condition, pod.status.expanded().start_time.as_ref())
        else {
            return true;
        };

        let started = time::sim_time(started.0);
        let changed = condition
            .last_transition_time
            .as_ref()
            .map_or(SimTime::ZERO, |at| time::sim_time(at.0));
        let is_false = condition.status == "False";

        // While a Pod starts, its sample counts only if all of it was taken after it became ready.
        if started + CPU_INITIALIZATION > self.now {
            return is_false || sample.measured.timestamp < changed + sample.measured.window;
        }

        // Later, only a Pod that has never been ready is left out.
        is_false && started + INITIAL_READINESS > changed
    }

    /// The number of replicas for a ratio. Pods without a sample are assumed to use `assumed` when
    /// scaling down and nothing when scaling up, so they never increase the change.
    fn decide(
        &self,
        mut samples: Samples,
        groups: &Groups,
        ratio: Ratio,
        assumed: &dyn Fn(&str) -> i64,
        recompute: &dyn Fn(&Samples) -> Result<Ratio, String>,
    ) -> Result<i32, String> {
        let counts_unready = !groups.unready.is_empty() && ratio.is_above();
        if !counts_unready && groups.missing.is_empty() {
            let is_close = self.tolerances.include(ratio);
            return Ok(if is_close { self.current } else { ratio.times(groups.ready) });
        }

        let sample = |value| Sample { value, measured: SampleWindow::default() };
        if ratio.is_below() {
            samples.extend(groups.missing.iter().map(|name| (name.clone(), sample(assumed(name)))));
        } else if ratio.is_above() {
            samples.extend(groups.missing.iter().map(|name| (name.clone(), sample(0))));
        }
        if counts_unready {
            samples.extend(groups.unready.iter().map(|name| (name.clone(), sample(0))));
        }

        // The assumptions may only dampen the change. If they reverse it, the size stays.
        let new = recompute(&samples)?;
        let changes_direction =
            ratio.is_below() && new.is_above() || ratio.is_above() && new.is_below();
        let replicas = new.times(samples.len());
        let contradicts =
            new.is_below() && replicas > self.current || new.is_above() && replicas < self.current;
        Ok(if self.tolerances.include(new) || changes_direction || contradicts {
            self.current
        } else {
            replicas
        })
    }

    /// What each Pod requests, in thousandths. Source: `calculateRequests`.
    fn requests(&self) -> Result<SortedMap<String, i64>, String> {
        self.pods
            .iter()
            .map(|pod| Ok((pod.metadata.name().to_owned(), self.request(pod)?)))
            .collect()
    }

    fn request(&self, pod: &Pod) -> Result<i64, String> {
        let resource = self.resource;
        let name = pod.metadata.name();

        // Requests of the Pod as a whole replace the sum over its containers, resource by resource.
        if let Some(own) = requests_of(pod.spec.resources.as_ref())
            && !own.is_empty()
            && self.container.is_empty()
        {
            let amount = pod_requests(&pod.spec).amount(resource);
            if amount == 0 && !own.contains_key(resource) {
                return Err(format!("missing pod-level request for {resource} in Pod {name}"));
            }
            return Ok(if resource == "cpu" { amount } else { amount.wrapping_mul(1000) });
        }

        let sidecars = pod.spec.init_containers.iter().flatten().filter(|init| is_sidecar(init));
        let containers: Vec<_> = pod
            .spec
            .containers
            .iter()
            .chain(sidecars)
            .filter(|container| self.container.is_empty() || container.name == self.container)
            .collect();
        if containers.is_empty() {
            return Err(format!("container {} not found in Pod {name}", self.container));
        }

        let mut sum = 0_i64;
        for container in containers {
            let requests = requests_of(container.resources.as_ref());
            let Some(amount) = requests.and_then(|requests| milli_value(requests, resource)) else {
                let container = &container.name;
                return Err(format!(
                    "missing request for {resource} in container {container} of Pod {name}"
                ));
            };
            sum = sum.wrapping_add(amount);
        }
        Ok(sum)
    }
}

fn requests_of(
    resources: Option<&ResourceRequirements>,
) -> Option<&BTreeMap<String, WireQuantity>> {
    resources?.requests.as_ref()
}

fn milli_value(amounts: &BTreeMap<String, WireQuantity>, resource: &str) -> Option<i64> {
    Quantity::try_from(amounts.get(resource)?).ok().map(Quantity::milli_value)
}

#[cfg(test)]
mod tests;
