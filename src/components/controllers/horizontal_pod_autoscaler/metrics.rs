//! Evaluates the metrics of an autoscaler: the number of replicas that each asks for, or its error.
//!
//! Models `computeReplicasForMetric` of `pkg/controller/podautoscaler/horizontal.go` and
//! `metrics/client.go`.

use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_model::autoscaling::{
    ContainerResourceMetricSource, ContainerResourceMetricStatus, ExternalMetricSource,
    HorizontalPodAutoscalerBehavior, MetricIdentifier, MetricSpec, MetricStatus, MetricTarget,
    MetricValueStatus, ObjectMetricSource, PodsMetricSource, ResourceMetricSource,
    ResourceMetricStatus,
};
use podlab_model::metav1::WireQuantity;
use podlab_model::metrics::PodMetrics;
use podlab_model::quantity::Format;
use podlab_model::{Pod, Quantity};

use super::ratio::Tolerances;
use super::replica_calculator::{Calculation, Proposal, Samples, samples};

/// Why a metric could not be evaluated.
#[derive(Clone, Debug)]
pub struct Failure {
    /// The reason of the event and of the condition.
    pub reason: &'static str,
    pub why: String,
    /// The context that precedes the error in messages.
    pub of: String,
}

/// The number of replicas that one metric asks for.
#[derive(Clone, Debug)]
pub struct MetricProposal {
    pub replicas: i32,
    /// The name of the metric in events.
    pub name: String,
    pub status: MetricStatus,
}

/// The input for the evaluation of metrics.
#[derive(Clone, Copy, Debug)]
pub struct Evaluation<'a> {
    pub namespace: &'a str,
    pub pods: &'a [Arc<Pod>],
    /// The answer of the metrics API, or its error.
    pub podmetrics: &'a Result<Vec<PodMetrics>, String>,
    pub current: i32,
    pub behavior: Option<&'a HorizontalPodAutoscalerBehavior>,
    pub now: SimTime,
}

impl Evaluation<'_> {
    /// The number of replicas that one metric asks for.
    pub fn evaluate(&self, spec: &MetricSpec) -> Result<MetricProposal, Failure> {
        match (spec.type_.as_str(), &spec.resource, &spec.container_resource) {
            ("Resource", Some(source), _) => self.evaluate_resource(source),
            ("ContainerResource", _, Some(source)) => self.evaluate_container_resource(source),
            // The other types need an adapter, which the cluster does not have.
            ("Pods", ..) => Err(pods_failure(spec.pods.as_ref())),
            ("Object", ..) => Err(object_failure(spec.object.as_ref(), self.namespace)),
            _ => Err(external_failure(spec.external.as_ref(), self.namespace)),
        }
    }

    fn evaluate_resource(&self, source: &ResourceMetricSource) -> Result<MetricProposal, Failure> {
        let (proposal, current) =
            self.resource(&source.name, "", &source.target).map_err(|why| Failure {
                reason: "FailedGetResourceMetric",
                why,
                of: format!("failed to get {} resource metric value", source.name),
            })?;

        let status = MetricStatus {
            type_: "Resource".to_owned(),
            resource: Some(ResourceMetricStatus { name: source.name.clone(), current }),
            ..MetricStatus::default()
        };
        let name = name(&source.name, "", &source.target);
        Ok(MetricProposal { replicas: proposal.replicas, name, status })
    }

    fn evaluate_container_resource(
        &self,
        source: &ContainerResourceMetricSource,
    ) -> Result<MetricProposal, Failure> {
        let container = &source.container;
        let (proposal, current) =
            self.resource(&source.name, container, &source.target).map_err(|why| Failure {
                reason: "FailedGetContainerResourceMetric",
                why,
                of: format!("failed to get {container} container metric value"),
            })?;

        let status = MetricStatus {
            type_: "ContainerResource".to_owned(),
            container_resource: Some(ContainerResourceMetricStatus {
                name: source.name.clone(),
                container: container.clone(),
                current,
            }),
            ..MetricStatus::default()
        };
        let name = name(&source.name, "container ", &source.target);
        Ok(MetricProposal { replicas: proposal.replicas, name, status })
    }

    /// The samples of a resource, or why the metrics API has none.
    fn samples(&self, resource: &str, container: &str) -> Result<Samples, String> {
        let why = match self.podmetrics {
            Ok(metrics) if !metrics.is_empty() => return Ok(samples(metrics, resource, container)),
            Ok(_) => "no metrics returned from resource metrics API".to_owned(),
            Err(why) => format!("unable to fetch metrics from resource metrics API: {why}"),
        };
        Err(format!("unable to get metrics for resource {resource}: {why}"))
    }

    /// The proposal for a resource of one container, or of whole Pods if `container` is empty.
    fn resource(
        &self,
        resource: &str,
        container: &str,
        target: &MetricTarget,
    ) -> Result<(Proposal, MetricValueStatus), String> {
        let what = if target.average_value.is_some() { "usage" } else { "utilization" };
        let failed = |why: String| format!("failed to get {resource} {what}: {why}");

        let samples = self.samples(resource, container).map_err(failed)?;
        let calculation = Calculation {
            pods: self.pods,
            resource,
            container,
            current: self.current,
            tolerances: Tolerances::of(self.behavior),
            now: self.now,
        };

        if let Some(wanted) =
            target.average_value.as_ref().and_then(|value| Quantity::try_from(value).ok())
        {
            let proposal = calculation.by_average(samples, wanted.milli_value()).map_err(failed)?;
            let status = MetricValueStatus {
                average_value: Some(quantity(resource, proposal.average)),
                ..MetricValueStatus::default()
            };
            return Ok((proposal, status));
        }

        // Utilization is relative to the requests, so a container without one makes the metric
        // fail.
        let Some(percent) = target.average_utilization else {
            return Err(
                "invalid resource metric source: neither an average utilization target nor an \
                 average value (usage) target was set"
                    .to_owned(),
            );
        };

        let proposal = calculation.by_utilization(samples, percent).map_err(failed)?;
        let status = MetricValueStatus {
            average_utilization: Some(proposal.utilization),
            average_value: Some(quantity(resource, proposal.average)),
            ..MetricValueStatus::default()
        };
        Ok((proposal, status))
    }
}

/// An amount in thousandths, in the notation that is usual for the resource.
fn quantity(resource: &str, milli: i64) -> WireQuantity {
    let format = if resource == "memory" { Format::BinarySi } else { Format::DecimalSi };
    Quantity::from_milli(milli).with_format(format).into()
}

/// The name of the metric in events.
fn name(resource: &str, container: &str, target: &MetricTarget) -> String {
    match target.average_value {
        Some(_) => format!("{resource} resource"),
        None => format!("{resource} {container}resource utilization (percentage of request)"),
    }
}

fn pods_failure(source: Option<&PodsMetricSource>) -> Failure {
    let name = source.map_or("", |source| source.metric.name.as_str());
    Failure {
        reason: "FailedGetPodsMetric",
        why: format!("unable to get metric {name}: {CUSTOM}"),
        of: "failed to get pods metric value".to_owned(),
    }
}

fn object_failure(source: Option<&ObjectMetricSource>, namespace: &str) -> Failure {
    let name = source.map_or("", |source| source.metric.name.as_str());

    // The original has the values in this order, too. Source: `replica_calculator.go`,
    // `GetObjectMetricReplicas`.
    let about = match source.map(|source| &source.described_object) {
        Some(object) => format!("{} on {namespace} {}", object.kind, object.name),
        None => String::new(),
    };
    let why = format!("unable to get metric {name}: {about}/{CUSTOM}");

    let mut of = "failed to get object metric value".to_owned();
    if source.is_some_and(|source| source.target.type_ == "AverageValue") {
        of += &format!(": failed to get {name} object metric");
    }
    Failure { reason: "FailedGetObjectMetric", why, of }
}

fn external_failure(source: Option<&ExternalMetricSource>, namespace: &str) -> Failure {
    let name = source.map_or("", |source| source.metric.name.as_str());
    let what = if source.is_some_and(|source| source.target.average_value.is_some()) {
        format!("{name} external metric")
    } else {
        format!("external metric {name}")
    };

    Failure {
        reason: "FailedGetExternalMetric",
        why: source.map_or_else(String::new, |source| external(&source.metric, namespace)),
        of: format!("failed to get {name} external metric value: failed to get {what}"),
    }
}

/// The error of the client for custom metrics in a cluster without an adapter.
const CUSTOM: &str = "unable to fetch metrics from custom metrics API: no custom metrics API \
    (custom.metrics.k8s.io) registered";

/// The error of the client for external metrics, with the selector as Go prints it.
fn external(metric: &MetricIdentifier, namespace: &str) -> String {
    let name = &metric.name;
    let labels = metric.selector.iter().flat_map(|selector| selector.match_labels.iter().flatten());
    let labels: Vec<String> = labels.map(|(key, value)| format!("{key}: {value},")).collect();
    let selector = match &metric.selector {
        None => "nil".to_owned(),
        Some(_) => format!(
            "&LabelSelector{{MatchLabels:map[string]string{{{}}},MatchExpressions:[]LabelSelectorRequirement{{}},}}",
            labels.concat()
        ),
    };

    format!(
        "unable to get external metric {namespace}/{name}/{selector}: unable to fetch metrics from \
         external metrics API: the server could not find the requested resource (get \
         {name}.external.metrics.k8s.io)"
    )
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn evaluate(spec: serde_json::Value, podmetrics: &Result<Vec<PodMetrics>, String>) -> Failure {
        let spec: MetricSpec = podlab_model::from_value(spec).unwrap();
        let evaluation = Evaluation {
            namespace: "shop",
            pods: &[],
            podmetrics,
            current: 1,
            behavior: None,
            now: SimTime::ZERO,
        };
        evaluation.evaluate(&spec).unwrap_err()
    }

    #[test]
    fn a_cluster_without_a_metrics_server_says_so() {
        let missing =
            Err("the server could not find the requested resource (get pods.metrics.k8s.io)"
                .to_owned());
        let spec = json!({"type": "Resource",
            "resource": {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 60}}});
        let failure = evaluate(spec.clone(), &missing);
        assert_eq!(failure.reason, "FailedGetResourceMetric");
        insta::assert_snapshot!(failure.why, @"failed to get cpu utilization: unable to get metrics for resource cpu: unable to fetch metrics from resource metrics API: the server could not find the requested resource (get pods.metrics.k8s.io)");
        insta::assert_snapshot!(evaluate(spec, &Ok(Vec::new())).why, @"failed to get cpu utilization: unable to get metrics for resource cpu: no metrics returned from resource metrics API");
    }

    #[test]
    fn a_cluster_without_an_adapter_says_so() {
        let spec = json!({"type": "Pods", "pods": {"metric": {"name": "hits"}, "target": {"type": "AverageValue", "averageValue": "5"}}});
        let failure = evaluate(spec, &Ok(Vec::new()));
        assert_eq!(failure.reason, "FailedGetPodsMetric");
        insta::assert_snapshot!(failure.why, @"unable to get metric hits: unable to fetch metrics from custom metrics API: no custom metrics API (custom.metrics.k8s.io) registered");
    }
}
