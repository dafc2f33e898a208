//! The pod failure policy, the success policy and the back-off limit per index of a Job.
//!
//! Models
//! `pkg/controller/job/{pod_failure_policy,success_policy,backoff_utils,indexed_job_utils}.go`.

use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_model::batch::{
    Job, PodFailurePolicyOnExitCodesRequirement, PodFailurePolicyRule, SuccessPolicyRule,
};
use podlab_model::core::ContainerStatus;
use podlab_model::{Meta, Pod};

use super::backoff;
use super::indexes::{self, Indexes};

/// The annotation with the number of failures of an index. Source:
/// `batch.JobIndexFailureCountAnnotation`.
pub const FAILURES: &str = "batch.kubernetes.io/job-index-failure-count";
/// The annotation with the number of ignored failures. Source:
/// `jobIndexIgnoredFailureCountAnnotation`.
pub(crate) const IGNORED: &str = "batch.kubernetes.io/job-index-ignored-failure-count";

/// What the failure of a Pod means for its Job.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FailureAction {
    /// It counts towards the back-off limit; the default.
    Count,
    Ignore,
    /// Its index fails.
    FailIndex,
    /// The Job fails for this reason.
    FailJob(String),
}

/// Applies `podFailurePolicy` to a failed Pod. Source: `matchPodFailurePolicy`.
#[must_use]
pub(crate) fn match_pod_failure_policy(job: &Job, pod: &Pod) -> FailureAction {
    let policy = job.spec.as_ref().and_then(|spec| spec.pod_failure_policy.as_ref());
    // The first rule that matches decides.
    for (index, rule) in policy.iter().flat_map(|policy| &policy.rules).enumerate() {
        let by_exit = rule.on_exit_codes.as_ref().and_then(|wanted| by_exit_code(pod, wanted));
        let by_condition = by_condition(pod, rule);
        if by_exit.is_none() && by_condition.is_none() {
            continue;
        }

        match rule.action.as_str() {
            "Ignore" => return FailureAction::Ignore,
            "FailIndex" if limit_per_index(job).is_some() => return FailureAction::FailIndex,
            "FailIndex" => {}
            "FailJob" => {
                let name = format!("{}/{}", pod.metadata.namespace(), pod.metadata.name());
                let what = match (by_exit, by_condition) {
                    (Some((container, code)), _) => {
                        format!("Container {container} for pod {name} failed with exit code {code}")
                    }
                    (None, condition) => {
                        format!("Pod {name} has condition {}", condition.unwrap_or_default())
                    }
                };
                return FailureAction::FailJob(format!(
                    "{what} matching FailJob rule at index {index}"
                ));
            }
            _ => return FailureAction::Count,
        }
    }
    FailureAction::Count
}

/// The first container whose exit code matches.
fn by_exit_code<'p>(
    pod: &'p Pod,
    wanted: &PodFailurePolicyOnExitCodesRequirement,
) -> Option<(&'p str, i32)> {
    let init = pod.status.expanded().init_container_statuses.iter().flatten();
    pod.container_statuses()
        .iter()
        .chain(init)
        .find_map(|status| Some((status.name.as_str(), matching_exit_code(status, wanted)?)))
}

fn matching_exit_code(
    status: &ContainerStatus,
    wanted: &PodFailurePolicyOnExitCodesRequirement,
) -> Option<i32> {
    let code = status.state.as_ref()?.terminated.as_ref()?.exit_code;
    let is_meant = wanted.container_name.as_ref().is_none_or(|name| *name == status.name);
    let is_listed = wanted.values.contains(&code);
    let matches = if wanted.operator == "NotIn" { !is_listed } else { is_listed };

    // A container that has succeeded matches no rule, not even one with `NotIn`.
    (code != 0 && is_meant && matches).then_some(code)
}

/// The type of the first condition of the Pod that the rule names.
fn by_condition(pod: &Pod, rule: &PodFailurePolicyRule) -> Option<String> {
    let held = pod.status.expanded().conditions.as_deref().unwrap_or_default();
    let condition = held.iter().find(|condition| {
        rule.on_pod_conditions.iter().flatten().any(|pattern| {
            let wanted = pattern.status.as_deref().unwrap_or("True");
            condition.type_ == pattern.type_ && condition.status == wanted
        })
    })?;
    Some(condition.type_.clone())
}

/// `backoffLimitPerIndex` of an Indexed Job.
#[must_use]
pub(crate) fn limit_per_index(job: &Job) -> Option<i32> {
    job.spec
        .as_ref()
        .and_then(|spec| spec.backoff_limit_per_index)
        .filter(|_| indexes::is_indexed(job))
}

/// Why the Job has succeeded before all completions. Source: `matchSuccessPolicy`.
#[must_use]
pub fn success(job: &Job, succeeded: &Indexes) -> Option<String> {
    // Even a rule with a count of zero waits for the first success.
    if succeeded.is_empty() {
        return None;
    }

    let policy = job.spec.as_ref()?.success_policy.as_ref().filter(|_| indexes::is_indexed(job))?;
    let index = policy.rules.iter().position(|rule| is_met(rule, succeeded))?;
    Some(format!("Matched rules at index {index}"))
}

fn is_met(rule: &SuccessPolicyRule, succeeded: &Indexes) -> bool {
    let Some(text) = &rule.succeeded_indexes else {
        return rule.succeeded_count.is_some_and(|count| succeeded.len() >= count);
    };

    // Without a count, all listed indexes must have succeeded.
    let wanted = Indexes::parse(text);
    let needed = rule.succeeded_count.unwrap_or_else(|| wanted.len());
    !wanted.is_empty() && wanted.intersection_len(succeeded) >= needed
}

/// The failures of an Indexed Job with `backoffLimitPerIndex`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct IndexFailures {
    /// Indexes that have reached their limit.
    pub failed: Indexes,
    /// The other indexes that have failed.
    counts: SortedMap<i32, FailureCount>,
}

/// The greatest is that of the latest Pod of an index.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct FailureCount {
    counted: i32,
    ignored: i32,
    last_at: SimTime,
}

impl IndexFailures {
    /// Starts from the failed indexes in the status.
    #[must_use]
    pub(crate) fn from_status(text: &str) -> Self {
        Self { failed: Indexes::parse(text), counts: SortedMap::new() }
    }

    /// Adds a failed Pod of this index.
    pub(crate) fn add(&mut self, job: &Job, index: i32, pod: &Pod) {
        let Some(limit) = limit_per_index(job) else { return };

        let action = match_pod_failure_policy(job, pod);
        let ignored = i32::from(action == FailureAction::Ignore);
        let failures = carried_count(pod, FAILURES).wrapping_add(1 - ignored);
        let ignored = carried_count(pod, IGNORED).wrapping_add(ignored);
        if action == FailureAction::FailIndex || failures > limit {
            self.failed.insert(index);
            return;
        }

        let last_at = backoff::finished_at(pod).unwrap_or_else(|| pod.metadata.created_at());
        let entry =
            self.counts.entry(index).or_insert(FailureCount { last_at, ..FailureCount::default() });
        *entry = (*entry).max(FailureCount { counted: failures, ignored, last_at });
    }

    /// The earliest time for the next Pod of this index.
    #[must_use]
    pub(crate) fn next_try(&self, index: i32) -> Option<SimTime> {
        let count = self.counts.get(&index)?;
        Some(count.last_at + backoff::wait(count.counted.wrapping_add(count.ignored)))
    }

    /// The annotations of the next Pod of this index.
    #[must_use]
    pub(crate) fn annotations(&self, index: i32) -> Vec<(&'static str, String)> {
        let FailureCount { counted, ignored, .. } =
            self.counts.get(&index).copied().unwrap_or_default();
        let mut carried = vec![(FAILURES, counted.to_string())];
        if ignored > 0 {
            carried.push((IGNORED, ignored.to_string()));
        }
        carried
    }

    /// The shortest remaining back-off of these indexes.
    #[must_use]
    pub(crate) fn shortest_wait(&self, indexes: &[i32], now: SimTime) -> Option<SimDuration> {
        let waits = indexes.iter().filter_map(|index| self.next_try(*index)).filter(|at| *at > now);
        waits.min().map(|at| at.since(now))
    }
}

/// How many Pods of the same index have failed before this one. Source:
/// `getIndexAbsoluteFailureCount`.
pub(super) fn earlier_failures(pod: &Pod) -> i32 {
    carried_count(pod, FAILURES).wrapping_add(carried_count(pod, IGNORED))
}

/// A count of earlier failures. It travels from Pod to Pod in an annotation, since the status could
/// not hold one for each index.
fn carried_count(pod: &Pod, annotation: &str) -> i32 {
    pod.metadata.annotation(annotation).and_then(|text| text.parse().ok()).unwrap_or(0).max(0)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn job(spec: serde_json::Value) -> Job {
        podlab_model::from_value(json!({"metadata": {"name": "j", "namespace": "n"}, "spec": spec}))
            .unwrap()
    }

    fn failed(code: i32) -> Pod {
        let mut pod = Pod::default();
        pod.metadata.make_mut().name = Some("p".into());
        pod.metadata.make_mut().namespace = Some("n".into());
        let status = json!({"phase": "Failed", "containerStatuses": [{
            "name": "c", "image": "i", "imageID": "", "ready": false, "restartCount": 0,
            "state": {"terminated": {"exitCode": code}}}]});
        *pod.status_mut() = podlab_model::from_value(status).unwrap();
        pod
    }

    #[test]
    fn the_first_rule_that_matches_decides() {
        let job = job(json!({"template": {}, "podFailurePolicy": {"rules": [
            {"action": "Ignore", "onExitCodes": {"operator": "In", "values": [7]}},
            {"action": "FailJob", "onExitCodes": {"containerName": "c", "operator": "NotIn", "values": [1, 2]}}]}}));
        assert_eq!(match_pod_failure_policy(&job, &failed(7)), FailureAction::Ignore);
        assert_eq!(match_pod_failure_policy(&job, &failed(1)), FailureAction::Count);
        let text =
            "Container c for pod n/p failed with exit code 42 matching FailJob rule at index 1";
        assert_eq!(
            match_pod_failure_policy(&job, &failed(42)),
            FailureAction::FailJob(text.into())
        );
    }

    #[test]
    fn an_index_fails_after_its_own_back_off_limit() {
        let job = job(json!({
            "template": {}, "completionMode": "Indexed", "completions": 3, "parallelism": 3, "backoffLimitPerIndex": 1}));
        let mut failures = IndexFailures::default();
        let mut pod = failed(1);
        failures.add(&job, 0, &pod);
        assert!(failures.failed.is_empty());
        assert_eq!(failures.annotations(0), [(FAILURES, "1".to_owned())]);
        pod.metadata.make_mut().annotations = Some([(FAILURES.to_owned(), "1".to_owned())].into());
        failures.add(&job, 0, &pod);
        assert_eq!(failures.failed.to_string(), "0");
    }

    #[test]
    fn a_rule_of_the_success_policy_may_be_enough() {
        let job = job(
            json!({"template": {}, "completionMode": "Indexed", "completions": 5, "successPolicy": {"rules": [
            {"succeededIndexes": "0,2-3"}, {"succeededCount": 4}]}}),
        );
        assert_eq!(success(&job, &Indexes::parse("0,2")), None);
        assert_eq!(
            success(&job, &Indexes::parse("0,2-3")).as_deref(),
            Some("Matched rules at index 0")
        );
        assert_eq!(
            success(&job, &Indexes::parse("0-1,3-4")).as_deref(),
            Some("Matched rules at index 1")
        );
    }
}
